//===- AutomataProof.h - A proof from the automata of the parts -----------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H

#include "WatchedSystem.h"

namespace tenon {

/// Answers a question that has a plain property or conditions, by the rule of the options. The error is an obstacle.
llvm::Expected<Finding> proveByAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                        const Budget &budget);

/// The same within a few seconds of work, for a rule that has another way. There is a result only if that decides.
std::optional<Finding> proveBySmallAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                            const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_AUTOMATAPROOF_H
