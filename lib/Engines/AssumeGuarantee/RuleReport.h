//===- RuleReport.h - Code shared by the assume-guarantee rules -----------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H

#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// Returns a spelling of a hidden label that is valid in FSP: `lock._1` for `lock#1`. Systems with operations or
/// buffers mark hidden labels with their scope in this way.
std::string hiddenLabelText(const LabelParts &label);

/// Returns the assumption with its labels renamed; `rename` must be injective. The result has its own label table,
/// because other engines may be reading the system's.
Lts withLabels(const Lts &assumption, llvm::function_ref<LabelId(Action, LabelTable &)> rename);

/// Returns the network of these components in parallel, with nothing hidden.
Network networkOf(llvm::StringRef name, const std::shared_ptr<LabelTable> &table, std::vector<LtsRef> components);

/// Returns the parallel composition of one or more components.
llvm::Expected<LtsRef> composeAll(llvm::StringRef name, std::vector<LtsRef> components, const Budget &budget);

/// Searches the composition of the components for ERROR.
SafetySearch searchForError(std::vector<LtsRef> components, const Budget &budget, unsigned jobs = 1);

/// Returns the report of an assumption, including its source text.
AssumptionReport describe(Lts assumption, std::string about);

/// The base class of the assume-guarantee rules. An object applies one rule to a system of two or more sides.
class RuleApplication {
public:
  RuleApplication(const Decomposition &system, const VerifyOptions &verifyOptions, const Budget &limits)
      : decomposition(system), options(verifyOptions), budget(limits) {}

protected:
  /// Returns a label of the form `stem.1` that no component has.
  LabelId unusedLabel(llvm::StringRef stem, size_t number) const;
  /// Replaces the ERROR of a side by a fresh action that then stays enabled, so that a failure of the side can be told
  /// from one of the property. A side without ERROR is returned unchanged.
  LtsRef withErrorAsAction(const LtsRef &side);
  /// Returns a monitor that goes to ERROR on the actions made by withErrorAsAction(), or null if there are none.
  LtsRef errorMonitor() const;
  /// Composes the components of a side. A side with threads has many internal steps, so it is minimized, unless the
  /// proof is to be certified.
  llvm::Expected<LtsRef> composedSide(const Decomposition::Side &side) const;
  /// Validates the user's numbered assumptions (VerifyOptions::assumptionsOfSides). Fails if there is no side with such
  /// a number, or if the assumption has an action outside `actionsOf(side)`.
  llvm::Error validateGivenAssumptions(llvm::function_ref<const Alphabet &(size_t side)> actionsOf) const;
  /// Returns the actions of a run as user-visible text.
  std::string textOfWord(const Alphabet &alphabet, llvm::ArrayRef<Action> word) const;
  /// Composes each side without its ERROR, and returns the property composed with errorMonitor().
  llvm::Expected<LtsRef> composeAllSides(std::vector<LtsRef> &sides);

  /// Returns the evidence to report when a composition has exhausted the budget.
  AssumeGuaranteeEvidence outOfBudgetEvidence(llvm::Error error);
  /// Reports that the property holds, but that certifying it exceeds the budget.
  void reportUncertified();
  /// Certifies that none of the listed compositions can reach ERROR, with an interpreter that is independent of the
  /// learners and searches. If the budget runs out first, the result is unknown.
  void certifyPremises(std::vector<std::vector<LtsRef>> premises);
  /// Reports a run of the system into ERROR.
  void reportTrace(const SafetySearch::Finding &finding);
  /// Reports a violation, given that some run of the system into ERROR projects to this word over `interface`. Actions
  /// that the system lacks are skipped. The trace is a shortest one if the system is small enough to search.
  void reportViolation(const Alphabet &interface, llvm::ArrayRef<Action> word);

  const Decomposition &decomposition;
  const VerifyOptions &options;
  const Budget &budget;
  std::vector<LabelId>
      errorLabels; ///< The actions that withErrorAsAction() has substituted for the ERROR states of sides.
  AssumeGuaranteeEvidence result;
};

/// Each of these functions applies one assume-guarantee rule. The caller, verify(), adds the rule's name to the result.
llvm::Expected<AssumeGuaranteeEvidence> applyAsymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                            const Budget &budget);
llvm::Expected<AssumeGuaranteeEvidence> applySymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                           const Budget &budget);
llvm::Expected<AssumeGuaranteeEvidence> applyCircularRule(const Decomposition &system, const VerifyOptions &options,
                                                          const Budget &budget);
/// Unlike the other rules, this one also accepts a single side.
llvm::Expected<AssumeGuaranteeEvidence> applySimulationRule(const Decomposition &system, const VerifyOptions &options,
                                                            const Budget &budget);

/// Returns how the options ask to divide the operands of a composition into sides.
Split splitFor(llvm::ArrayRef<Operand> operands, const VerifyOptions &options);

inline std::string undividedSystemNote(const std::string &cause) {
  return "the whole system is one side, so the rule saves nothing: " + cause;
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H
