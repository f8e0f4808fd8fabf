//===- tenon/Ask/Engines.h - The table of engines -------------------------===//

#ifndef TENON_ASK_ENGINES_H
#define TENON_ASK_ENGINES_H

#include "tenon/AssumeGuarantee/Verifier.h"
#include "tenon/Check/SearchEngines.h"
#include "tenon/Interface/InterfaceGoals.h"
#include "tenon/Search/Walk.h"

namespace tenon {

/// What tunes single engines. Nothing here turns one verdict into the opposite one.
struct EngineOptions {
  SearchOptions search = {};
  VerifyOptions rules = {};
  InterfaceOptions interface = {};
  uint64_t seed = DefaultSeed; ///< Of random walks.
};

/// All engines of Tenon, with their turns in `auto`.
std::shared_ptr<const EngineTable> standardEngines(const EngineOptions &options = {});

} // namespace tenon

#endif // TENON_ASK_ENGINES_H
