//===- tenon/Repair/TraceRemoval/TraceRemoval.h - Assume-guarantee repair of a source text -===//
//
// These functions lower a system of a model, run the loop of the paper cited in AssumeGuaranteeRepair.h on one of its
// components, and express the result in the source language. They do not judge whether a repair is useful.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_TRACEREMOVAL_TRACEREMOVAL_H
#define TENON_REPAIR_TRACEREMOVAL_TRACEREMOVAL_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Lower/LoadedModel.h"
#include "tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h"

namespace tenon {

/// The error for a component that cannot be repaired, possibly because another file defines it.
class NotInFileError : public llvm::ErrorInfo<NotInFileError, llvm::StringError> {
public:
  static inline char ID = 0;
  explicit NotInFileError(const llvm::Twine &text)
      : ErrorInfo(text, std::make_error_code(std::errc::invalid_argument)) {}
};

/// The component whose error traces are removed, and the property that defines them. The model must have the system and
/// the property.
struct RemovalQuestion {
  std::string system;
  /// A definition, or the name of one of its instances in the system. If empty, the first editable one is used.
  std::string component;
  std::string property; ///< A safety property or an observer. If empty, ERROR must be unreachable.
  ConstraintReading reading;
};

/// Which components of a system trace removal may edit, and whether the basic assume-guarantee repair loop applies.
struct RemovalScope {
  std::vector<std::string> editableDefinitions; ///< The definitions of components that the text may change.
  bool usesOnlyBasicFeatures = true; ///< True if the system uses no priority, and nothing that assume-guarantee repair
                                     ///< lacks, such as operations or shared variables.
};

/// Lowers the system to find its editable components. Fails if lowering fails, or if the question's component is
/// unknown or may not be edited.
llvm::Expected<RemovalScope> scopeOfRemoval(LoadedModel &loaded, const RemovalQuestion &question);

/// The outcome of learning an assumption about a component.
struct LearnedProof {
  std::string component;            ///< The name of the component's definition.
  uint64_t componentStateCount = 0; ///< The number of states of the component, including its repairs.
  uint64_t membershipQueries = 0, equivalenceQueries = 0;
  std::optional<AssumptionReport> assumption; ///< Empty if the loop did not reach a proof with an assumption.
};

/// Learns an assumption about the question's component, and repairs nothing. Returns nullopt where scopeOfRemoval()
/// fails, and for a system with priority.
std::optional<LearnedProof> learnProof(LoadedModel &loaded, const RemovalQuestion &question, AgrOptions options,
                                       const Budget &budget);

/// A model in which a component was changed.
struct RepairedText {
  std::string text;
  std::vector<std::string> changes = {}; ///< Descriptions of the changes.
  bool addsRejectingStates = false;      ///< True if some accepting states have become rejecting.
  bool changesBehavior = false;          ///< False if the component has the same runs, and only accepts fewer of them.
  bool replacesDefinition = false;       ///< True if the definition is replaced by a generated state machine.
  bool unfoldsIndices = false; ///< True if that definition had indexed local processes, which could carry a guard.
};

struct RemovalOptions {
  AgrOptions repairLoopOptions; ///< The options of the assume-guarantee repair loop. removeTraces() fills in the
                                ///< callbacks that say where constraints can be inserted.
  SemaOptions sema;
  bool allowTrivial = false; ///< If true, a repair is written even if it leaves the component nothing to do.
};

struct RemovalResult {
  AgrResult::Outcome outcome = AgrResult::Outcome::Unknown;
  std::string reason;
  LearnedProof proof; ///< It has no assumption if the text has other steps than the automaton that the loop repaired.
  std::vector<RepairStepReport> steps;
  std::vector<std::string> details; ///< A sentence for each entry of `steps`.
  std::vector<std::string>
      repeatedSteps; ///< The cycle of steps that the error traces repeat, if there are infinitely many error traces.
  std::optional<RepairedText> repairedText; ///< The repair, if there is one. The caller has to prove and certify it.
  std::string whyUnwritable;                ///< Why the repair cannot be expressed in the definition, if it cannot.
};

/// Removes error traces from the question's component, and writes the result into its definition. If the definition has
/// several instances, each iteration removes one trace and parses the text again, up to
/// tuning::MaxTraceRemovalIterations times. `budget` limits parsing and writing, and `limits` the repair loop. Fails as
/// scopeOfRemoval() does.
///
/// In a system with operations, shared variables or other constructs that assume-guarantee repair lacks, the component
/// gets guards, and no assumption is learned. This enumerates the states of the whole system, up to a million or the
/// limit of the budget. The same is tried if the loop's repair of a component is no local edit of its text.
llvm::Expected<RemovalResult> removeTraces(llvm::StringRef text, llvm::StringRef file, const RemovalQuestion &question,
                                           const RemovalOptions &options, const Budget &budget, const Budget &limits);

/// Returns the conditions that abduction finds for a few error traces of the question's component, as source text in
/// the component's scope. Returns none if the assume-guarantee repair loop does not apply.
std::vector<std::string> abducedConditions(LoadedModel &loaded, const RemovalQuestion &question, const Budget &budget);

} // namespace tenon

#endif // TENON_REPAIR_TRACEREMOVAL_TRACEREMOVAL_H
