//===- Surroundings.h - All that can happen before the next event ---------===//

#ifndef TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H
#define TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H

#include "Subject.h"

namespace tenon::logs {

/// Visits the states that unseen steps lead to, breadth first and without a reduction. Each has a value for all that
/// its steps read. `isStable` says that it has no silent step. Returns false if more than `most` were found.
bool visitSurroundings(Subject &subject, llvm::ArrayRef<NodeRef> starts, size_t most,
                       llvm::function_ref<void(const NodeRef &, const Row &, bool isStable)> visit);

/// The rules whose leaders are where they begin.
std::vector<const StepRule *> rulesAt(const Rules &rules, const Row &row);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SURROUNDINGS_H
