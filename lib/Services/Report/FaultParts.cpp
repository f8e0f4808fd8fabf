//===- FaultParts.cpp - Keys that identify a fault ------------------------===//

#include "FaultParts.h"

#include "tenon/Check/Runs/StepUses.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

static std::string withoutIndices(StringRef name) {
  return name.take_until([](char c) { return c == '[' || c == '('; }).str();
}

static std::string keyOfPlace(const SourcePlace &place) {
  const void *start = place.range.Start.getPointer();
  return formatv(" at {0}:{1}:{2}", place.file, place.line, start).str();
}

std::string keyOfWait(const Run &run, const Run::Leaf &leaf) {
  std::string key = leaf.statement.empty() ? leaf.name + " in " + leaf.state : withoutIndices(run.shown(leaf.name));
  key += " with " + withoutIndices(StringRef(awaitedValuesOf(run, leaf)).split(" =").first);
  for (const Run::Wait &wait : run.waits)
    if (wait.thread == leaf.name) {
      key += " for " + withoutIndices(run.shown(wait.resource));
      for (const Run::Wait::Holder &holder : wait.holders)
        key += " of " + withoutIndices(run.shown(holder.name));
    }
  return key;
}

std::set<std::string> keysOfFault(const Run &run, bool isAboutEnd) {
  if (run.failure)
    return {withoutIndices(run.shown(run.culprit)) + keyOfPlace(run.failure->source) + " fails " +
            (run.failure->kind ? std::to_string(static_cast<int>(*run.failure->kind)) : "")};
  std::set<std::string> parts;
  for (const Run::Leaf &leaf : isAboutEnd ? ArrayRef(run.leaves) : ArrayRef<Run::Leaf>())
    if (leaf.standing != Run::Leaf::Standing::Ended && leaf.standing != Run::Leaf::Standing::Idle)
      parts.insert(keyOfWait(run, leaf) + (leaf.statement.empty() ? "" : keyOfPlace(leaf.source)));
  return parts;
}

} // namespace tenon
