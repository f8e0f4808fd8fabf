//===- RuleReport.h - What rules have in common -----------------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H

#include "tenon/Engines/AssumeGuarantee/Verifier.h"

namespace tenon {

/// A system with operations or buffers marks a hidden label with its scope, `lock#1`. FSP can spell `lock._1`.
std::string spellHidden(const LabelParts &label);

/// The assumption with other labels, of which no two are the same. It has a table of its own, because other
/// engines may be reading that of the system.
Lts withLabels(const Lts &assumption, llvm::function_ref<LabelId(Action, LabelTable &)> rename);

/// Components beside each other, nothing hidden.
Network networkOf(llvm::StringRef name, const std::shared_ptr<LabelTable> &table, std::vector<LtsRef> components);

/// The composition of one or more components.
llvm::Expected<LtsRef> composeAll(llvm::StringRef name, std::vector<LtsRef> components, const Budget &budget);

/// Searches their composition for ERROR.
SafetySearch searchForError(std::vector<LtsRef> components, const Budget &budget, unsigned jobs = 1);

/// An assumption, with its source.
AssumptionReport describe(Lts assumption, std::string about);

/// One application of a rule to a system of two or more sides. Each rule derives from it.
class RuleApplication {
public:
  RuleApplication(const Decomposition &system, const VerifyOptions &verifyOptions, const Budget &limits)
      : decomposition(system), options(verifyOptions), budget(limits) {}

protected:
  /// A label of the form `stem.1` that no component has.
  LabelId unusedLabel(llvm::StringRef stem, size_t number) const;
  /// ERROR of the side becomes an action of its own, which then stays possible, so that sides can be told apart from
  /// the property. A side without ERROR is left alone.
  LtsRef withoutError(const LtsRef &side);
  /// What takes these actions to ERROR; null if there are none.
  LtsRef errorWatcher() const;
  /// The composition of a side. Threads have many steps that nobody else sees, so a side with threads is minimized,
  /// unless the proof is to be certified.
  llvm::Expected<LtsRef> composedSide(const Decomposition::Side &side) const;
  /// Fails unless VerifyOptions::assumptionsOfSides are about existing sides, and have only their `actionsOf`.
  llvm::Error checkGivenSides(llvm::function_ref<const Alphabet &(size_t side)> actionsOf) const;
  /// The actions of a run, as people read them.
  std::string textOfWord(const Alphabet &alphabet, llvm::ArrayRef<Action> word) const;
  /// Composes each side, without ERROR, and returns the property together with what watches for their ERROR.
  llvm::Expected<LtsRef> composeAllSides(std::vector<LtsRef> &sides);

  /// The evidence if a composition has failed because the budget has ended.
  RuleEvidence outOfBudget(llvm::Error error);
  /// It holds, but the certificate does not fit the budget.
  void reportUncertified();
  /// Whether no composition in the list can come to ERROR, by the interpreter that knows nothing of learners and
  /// searches. What could not be certified within the budget is unknown.
  void certifyPremises(std::vector<std::vector<LtsRef>> premises);
  /// Reports a run of the system into ERROR.
  void reportTrace(const SafetySearch::Finding &finding);
  /// Reports a violation: some run of the system into ERROR does this word, of actions of the interface; those that the
  /// system does not have are passed over. The trace is a shortest one if the system is small enough to be searched.
  void reportViolation(const Alphabet &interface, llvm::ArrayRef<Action> word);

  const Decomposition &decomposition;
  const VerifyOptions &options;
  const Budget &budget;
  std::vector<LabelId> errorLabels; ///< Those that withoutError() has made.
  RuleEvidence result;
};

/// The rules. Their evidence lacks what verify() fills in.
llvm::Expected<RuleEvidence> applyAsymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                 const Budget &budget);
llvm::Expected<RuleEvidence> applySymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                const Budget &budget);
llvm::Expected<RuleEvidence> applyCircularRule(const Decomposition &system, const VerifyOptions &options,
                                               const Budget &budget);
/// This one also takes a single side.
llvm::Expected<RuleEvidence> applySimulationRule(const Decomposition &system, const VerifyOptions &options,
                                                 const Budget &budget);

/// The division that the options ask for.
Split splitFor(llvm::ArrayRef<Operand> operands, const VerifyOptions &options);

inline std::string oneSideNote(const std::string &cause) {
  return "the whole system is one side, so the rule saves nothing: " + cause;
}

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_RULEREPORT_H
