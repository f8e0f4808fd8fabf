//===- Refusal.h - Explaining why the model cannot take an event ----------===//

#ifndef TENON_LIB_SERVICES_LOGS_REFUSAL_H
#define TENON_LIB_SERVICES_LOGS_REFUSAL_H

#include "LogSearch.h"

namespace tenon::logs {

/// Records in `result` which event a failed search is stuck at, what blocks it, what the model allows instead, and a
/// run that gets there.
void explainRejectedEvent(ValidationContext &context, LogSearch &search, llvm::ArrayRef<LogSource> sources,
                          LogResult &result);

/// If no event can follow these states, records the cause in `result`: a step to ERROR, a violated goal or a deadlock.
void explainDeadEnd(ValidationContext &context, llvm::ArrayRef<NodeRef> states, LogResult &result);
/// If a step leads from this state to ERROR, records its statement in `result`.
void explainErrorStep(ValidationContext &context, const NodeRef &state, const Row &row, LogResult &result);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_REFUSAL_H
