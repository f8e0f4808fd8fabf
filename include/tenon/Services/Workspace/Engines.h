//===- tenon/Services/Workspace/Engines.h - The table of engines ----------===//

#ifndef TENON_SERVICES_WORKSPACE_ENGINES_H
#define TENON_SERVICES_WORKSPACE_ENGINES_H

#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Search/Walk.h"
#include "tenon/Engines/AssumeGuarantee/Verifier.h"
#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Tuning options for individual engines. No option can turn "holds" into "violated", or the reverse.
struct EngineOptions {
  SearchOptions search = {};
  VerifyOptions assumeGuarantee = {};
  InterfaceOptions interface = {};
  uint64_t seed = DefaultSeed; ///< The seed of random walks.
};

/// Returns all engines of Tenon, with their schedule for the method `auto`.
std::shared_ptr<const EngineTable> standardEngines(const EngineOptions &options = {});

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_ENGINES_H
