//===- tenon/Repair/Selection/RepairGoals.h - From a model to a repaired source -===//
//
// A model is repaired by the search for edits (RepairSearch.h), or by the assume-guarantee-repair loop of the paper
// cited in AssumeGuaranteeRepair.h. The repaired text is parsed again, proved and certified before it is accepted.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_REPAIRGOALS_H
#define TENON_REPAIR_SELECTION_REPAIRGOALS_H

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Front/Sema/Sema.h"
#include "tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h"

namespace tenon {

class JoinedSource;

/// The first three methods are those of the assume-guarantee-repair paper, in the order of SyntacticMethod.
enum class RepairMethod {
  Exact,
  Approximate,
  Aggressive,
  Restriction, ///< The search, with only the edits that take behavior away.
  Best,        ///< The search, and then Approximate if it finds no acceptable repair.
  Mutation,    ///< The search alone.
};
llvm::StringRef repairMethodName(RepairMethod method);
std::optional<RepairMethod> findRepairMethod(llvm::StringRef name);
/// Returns the names of all methods, in the order of RepairMethod.
llvm::ArrayRef<llvm::StringLiteral> repairMethodNames();

/// The component and the goal that a repair is about. All names are as written in the source.
struct RepairQuestion {
  std::string system;
  /// A definition, or the name of one of its instances in the system. If empty, any component may be repaired.
  std::string component;
  /// A property, observer, assertion or progress test, or the system that is refined or simulated. If empty, the goal
  /// is that ERROR is unreachable.
  std::string property;
  Goal::Kind kind = Goal::Kind::Satisfies;
  Goal::Fairness fairness = Goal::Fairness::Default;

  /// Returns a goal's question, without a component. A `repair` goal asks that its system satisfies its property.
  static RepairQuestion of(const Goal &goal);
  /// Returns true if the two questions differ at most in their components.
  bool hasSameGoal(const RepairQuestion &other) const;

  /// Returns the text after `for` in `repair Client for Encrypts`: a name, `deadlockfree`, `refines Spec`, `reaches
  /// Done` or `Served fair weak`.
  std::string aim() const;
  /// Returns the question as a statement, such as `Protocol satisfies Encrypts`.
  std::string statement() const;
};

struct RepairSettings {
  RepairMethod method = RepairMethod::Best;
  Placement place = Placement::Early;
  bool allowTrivial = false;
  bool allowsGuess = true;
  unsigned alternatives = 1; ///< How many repairs are reported at most.
  unsigned guesses = 3; ///< The number of repairs to report if the best is a guess, even if `alternatives` is less.
  /// If true, an assumption is learned however long that takes, and otherwise only if it is quick.
  bool needsAssumption = false;
  bool showsAssumption = true; ///< If false, no assumption is learned unless `needsAssumption` is set.
  /// True if a search has just failed for another goal of this system. This search then gets less work.
  bool hasFailedBefore = false;
  LearnerKind learner = LearnerKind::ObservationTable;
  SemaOptions sema;
  CheckOptions check;                   ///< How each version of the model is checked.
  const JoinedSource *joined = nullptr; ///< Set if the text is a version of this joined source's text.
  size_t lastWrittenLine = SIZE_MAX;    ///< The last line of the user's text. Later lines were added by Tenon.

  /// Returns the user-visible name of a line of `version`, such as `line 4` or `lock.fsp:2`. Empty for a line that
  /// Tenon added.
  std::string nameOfLine(size_t line, llvm::StringRef version) const;
};

/// Verifies or repairs one component. `text` is the file's content, and `file` its name, which is used for the diff and
/// for includes. The answer has the kind Repair and a RepairReport. Its verdict is Holds if the property holds before
/// or after the repair, Violated if no repair was found, and Unknown at a limit. Fails if the question or the text is
/// invalid. A goal that is not a safety property (deadlock, progress, formulas, refinement, simulation) is always
/// repaired by the search, whatever the settings say.
llvm::Expected<Answer> repairSource(llvm::StringRef text, llvm::StringRef file, const RepairQuestion &question,
                                    const RepairSettings &settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_REPAIRGOALS_H
