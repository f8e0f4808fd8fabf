//===- AutomataProof.h - A proof from the automata of the parts -----------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H

#include "MonitoredSystem.h"

namespace tenon {

/// Lowers each part of the system to an automaton, and applies the assume-guarantee rule in the options. The question
/// must satisfy hasPlainProperty() or hasVariableConditions(). An error explains why the rule does not apply.
llvm::Expected<Finding> proveByAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                        const Budget &budget);

/// Like proveByAutomata(), but limited to a few seconds of work, for rules that have a fallback. Returns nullopt if the
/// question stays undecided.
std::optional<Finding> proveBySmallAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                            const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H
