//===- LoopInvariants.cpp - A proof in the terms of C ---------------------===//

#include "LoopInvariants.h"

#include "tenon/C/Run/BoundedChecker.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

std::vector<std::string> describeLoopInvariants(const ProgramSystem &system, const ProgramInvariant &invariant,
                                                const SourceMgr &sources) {
  ProgramSystem shown = system;
  for (tenon::Program &thread : shown.components)
    for (ProgramLocation &location : thread.locations)
      if (location.range.isValid())
        location.name = placeOf(sources, location.range);
  ProgramInvariant atLoops;
  for (const ProgramInvariant::Entry &entry : invariant.entries) {
    auto isAtLoop = [&](const auto &thread) {
      Location location = entry.place[thread.index()];
      return location != ErrorLocation && thread.value().locations[location].range.isValid();
    };
    if (any_of(enumerate(system.components), isAtLoop))
      atLoops.entries.push_back(entry);
  }
  return describeInvariant(shown, atLoops);
}

} // namespace tenon::seq
