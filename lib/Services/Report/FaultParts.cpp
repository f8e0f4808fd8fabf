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

std::string keyOfWait(const Run &run, const Run::ComponentStatus &leaf) {
  std::string key =
      leaf.statement.empty() ? leaf.name + " in " + leaf.state : withoutIndices(run.displayNameOf(leaf.name));
  key += " with " + withoutIndices(StringRef(describeBlockingValues(run, leaf)).split(" =").first);
  for (const Run::ResourceWait &wait : run.resourceWaits)
    if (wait.thread == leaf.name) {
      key += " for " + withoutIndices(run.displayNameOf(wait.resource));
      for (const Run::ResourceWait::Holder &holder : wait.holders)
        key += " of " + withoutIndices(run.displayNameOf(holder.name));
    }
  return key;
}

std::set<std::string> keysOfFault(const Run &run, bool isAboutEnd) {
  if (run.failure)
    return {withoutIndices(run.displayNameOf(run.failingComponent)) + keyOfPlace(run.failure->source) + " fails " +
            (run.failure->kind ? std::to_string(static_cast<int>(*run.failure->kind)) : "")};
  std::set<std::string> parts;
  for (const Run::ComponentStatus &leaf :
       isAboutEnd ? ArrayRef(run.componentStatuses) : ArrayRef<Run::ComponentStatus>())
    if (leaf.kind != Run::ComponentStatus::Kind::Ended && leaf.kind != Run::ComponentStatus::Kind::Idle)
      parts.insert(keyOfWait(run, leaf) + (leaf.statement.empty() ? "" : keyOfPlace(leaf.source)));
  return parts;
}

} // namespace tenon
