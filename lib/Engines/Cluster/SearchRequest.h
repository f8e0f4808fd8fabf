//===- SearchRequest.h - The search request that rank 0 broadcasts --------===//

#ifndef TENON_LIB_ENGINES_CLUSTER_SEARCHREQUEST_H
#define TENON_LIB_ENGINES_CLUSTER_SEARCHREQUEST_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/Compose.h"

namespace tenon::detail {

struct SearchRequest {
  Network network;
  SafetyOptions options;
  std::optional<ProgramSystem> programs = {}; ///< If set, these are searched instead of the network.
  StepPasses passes = {};
};

/// Serializes a request to search a network, without names. Labels and states keep their numbers, so that all ranks
/// pack a state in the same way.
std::vector<uint64_t> encodeRequest(const Network &network, const SafetyOptions &options);
/// Serializes a request to search programs, without the data that only serves to explain a run.
std::vector<uint64_t> encodeRequest(const ProgramSystem &system, const StepPasses &passes,
                                    const SafetyOptions &options);
SearchRequest decodeRequest(llvm::ArrayRef<uint64_t> words);

} // namespace tenon::detail

#endif // TENON_LIB_ENGINES_CLUSTER_SEARCHREQUEST_H
