//===- tenon/Repair/Selection/RepairGoals.h - From a model to a repaired source -===//
//
// A question is answered by the search for edits (RepairSearch.h) or by the loop of the paper
// (AssumeGuaranteeRepair.h). The repaired text is read again, proved and certified before it counts.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_SELECTION_REPAIRGOALS_H
#define TENON_REPAIR_SELECTION_REPAIRGOALS_H

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Front/Sema/Sema.h"
#include "tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h"

namespace tenon {

class JoinedSource;

/// The first three are those of the paper, in the order of SyntacticMethod.
enum class RepairMethod {
  Exact,
  Approximate,
  Aggressive,
  Restriction, ///< The search, with only the edits that take behavior away.
  Best,        ///< The search; if that finds nothing that counts, Approximate.
  Mutation,    ///< The search alone.
};
llvm::StringRef repairMethodName(RepairMethod method);
std::optional<RepairMethod> findRepairMethod(llvm::StringRef name);
/// The names of all methods, in their order.
llvm::ArrayRef<llvm::StringLiteral> repairMethodNames();

/// What is to be repaired. All names are the source's.
struct RepairQuestion {
  std::string system;
  /// A definition, or the name of one of its copies in the system. Empty: whichever can be repaired best.
  std::string component;
  /// A property, observer, assertion or progress test, or what the system refines or simulates. Empty: no ERROR.
  std::string property;
  Goal::Kind kind = Goal::Kind::Satisfies;
  Goal::Fairness fairness = Goal::Fairness::Default;

  /// What a goal asks, without a component. A `repair` goal asks that its system satisfies its property.
  static RepairQuestion of(const Goal &goal);
  /// Whether the two differ at most in their components.
  bool asksTheSame(const RepairQuestion &other) const;

  /// What a repair is for, as in `repair Client for Encrypts`: a name, `deadlockfree`, `refines Spec`,
  /// `reaches Done` or `Served fair weak`.
  std::string aim() const;
  /// `Protocol satisfies Encrypts`
  std::string statement() const;
};

struct RepairSettings {
  RepairMethod method = RepairMethod::Best;
  Placement place = Placement::Early;
  bool allowTrivial = false;
  bool allowsGuess = true;
  unsigned alternatives = 1;    ///< How many repairs are reported at most.
  unsigned guesses = 3;         ///< If the best is a guess, so many are reported even if `alternatives` is less.
  bool needsAssumption = false; ///< Unless this is set, the search adds an assumption only if it is quickly learned.
  bool showsAssumption = true;  ///< Without this, it adds none that is not needed.
  bool hasFailed = false; ///< A search has just failed for another goal of this system, so that this one is shorter.
  LearnerKind learner = LearnerKind::ObservationTable;
  SemaOptions sema;
  CheckOptions check;                   ///< How each version of the model is checked.
  const JoinedSource *joined = nullptr; ///< It is set if the text is a version of its text.
  size_t lastWrittenLine = SIZE_MAX;    ///< Tenon has added the lines behind this one.

  /// Says where the user finds a line of a version of the text: `line 4` or `lock.fsp:2`. It is empty for an added
  /// line.
  std::string nameOfLine(size_t line, llvm::StringRef version) const;
};

/// Verifies or repairs one component. `text` is the file's, `file` its name, for the diff and for what it includes. The
/// result's kind is Repair and it has a RepairReport. Its verdict: Holds if the property holds, now or before; Violated
/// if nothing could be repaired; Unknown at a limit. It fails if the question or the text is wrong. A goal that is not
/// a safety property (deadlock, progress, formulas, refinement, simulation) is repaired by the search, whatever the
/// settings say.
llvm::Expected<Answer> repairSource(llvm::StringRef text, llvm::StringRef file, const RepairQuestion &question,
                                    const RepairSettings &settings, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_SELECTION_REPAIRGOALS_H
