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

/// The repair algorithms. The first three remove error traces (AssumeGuaranteeRepair.h), and must keep the order of
/// SyntacticMethod.
enum class RepairMethod {
  Exact,
  Approximate,
  Aggressive,
  Restriction, ///< The search for edits, limited to edits that remove behavior.
  Best,        ///< The search for edits, followed by Approximate if it finds no acceptable repair.
  Mutation,    ///< The search for edits, with no fallback.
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

  /// Converts a goal to a RepairQuestion with an empty `component`. A `repair` goal becomes a `satisfies` question.
  static RepairQuestion of(const Goal &goal);
  /// Returns true if the two questions differ at most in their components.
  bool hasSameGoal(const RepairQuestion &other) const;

  /// Returns the text after `for` in `repair Client for Encrypts`: a name, `deadlockfree`, `refines Spec`, `reaches
  /// Done` or `Served fair weak`.
  std::string goalText() const;
  /// Returns the question as a statement, such as `Protocol satisfies Encrypts`.
  std::string statement() const;
};

struct RepairSettings {
  RepairMethod method = RepairMethod::Best;
  Placement constraintPlacement = Placement::Early;
  bool allowTrivial = false;
  bool allowsGuess = true;
  unsigned maxAlternatives = 1; ///< How many repairs are reported at most.
  unsigned maxGuesses =
      3; ///< The number of repairs to report if the best is a guess, even if `maxAlternatives` is less.
  /// If true, an assumption about the component is learned for the report without a short time limit.
  bool needsAssumption = false;
  bool showsAssumption = true; ///< If false, no assumption is learned unless `needsAssumption` is set.
  /// True if a repair search has just failed for another goal of the same system. The next search then gets a lower
  /// work limit.
  bool hasEarlierSearchFailed = false;
  bool followsEarlierRepair = false; ///< True if the text is the result of a repair for another goal.
  LearnerKind learner = LearnerKind::ObservationTable;
  SemaOptions sema;
  CheckOptions check;                         ///< How each version of the model is checked.
  const JoinedSource *joinedSource = nullptr; ///< Set if the text under repair was concatenated from several files.
                                              ///< Used to map lines back to those files.
  size_t lastUserLine = SIZE_MAX;             ///< The last line of the user's text. Later lines were added by Tenon.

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
