//===- SearchOrder.h - What rank 0 asks of the others ---------------------===//

#ifndef TENON_LIB_ENGINES_CLUSTER_SEARCHORDER_H
#define TENON_LIB_ENGINES_CLUSTER_SEARCHORDER_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/Compose.h"

namespace tenon::detail {

struct SearchOrder {
  Network network;
  SafetyOptions options;
  std::optional<ProgramSystem> programs = {}; ///< If there are some, they take the place of the network.
  StepPasses passes = {};
};

/// Labels and states keep their numbers, so that all ranks pack a state in the same way. Names are left out.
std::vector<uint64_t> encodeOrder(const Network &network, const SafetyOptions &options);
/// Of the programs, it leaves out what only explains a run.
std::vector<uint64_t> encodeOrder(const ProgramSystem &system, const StepPasses &passes, const SafetyOptions &options);
SearchOrder decodeOrder(llvm::ArrayRef<uint64_t> words);

} // namespace tenon::detail

#endif // TENON_LIB_ENGINES_CLUSTER_SEARCHORDER_H
