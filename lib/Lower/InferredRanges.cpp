//===- InferredRanges.cpp - The ranges of integers in a closed system -----===//

#include "tenon/Lower/InferredRanges.h"

#include "CounterRanges.h"
#include "DataTerms.h"

#include "tenon/Lower/FiniteProgram.h"
#include "tenon/Lower/ModelFeatures.h"

using namespace llvm;

namespace tenon {

namespace {
/// For each system, the variables by their qualified names. There are none unless all are finite.
struct RangesOfSystems : StringMap<StringMap<TermBounds>> {};
} // namespace

static const StringMap<TermBounds> &rangesOf(const SystemModel &system, Lowering &lowering) {
  RangesOfSystems &known = lowering.memo<RangesOfSystems>();
  if (auto [entry, isNew] = known.try_emplace(system.name); !isNew)
    return entry->second;
  StringMap<TermBounds> ranges;
  Lowered<ProgramSystem> whole =
      lowerSystem(system, lowering, {.keepsChoices = true, .isClosed = true, .isHasty = true});
  if (whole && !findInfiniteVariable(whole->variables))
    for (const ProgramVariable &variable : whole->variables)
      ranges[variable.name] = {variable.low, variable.high};
  return known[system.name] = std::move(ranges);
}

/// By itself, a component has to take each value of the type of a message.
static bool receivesIntegers(const SystemLeaf &leaf) {
  return leaf.component && any_of(leaf.component->received, [](const VariableModel &message) {
           return findInfiniteVariable(variableOf({}, message.type)) != nullptr;
         });
}

std::string whyNotFiniteParts(const SystemModel &system, Lowering &lowering) {
  std::string why = whyNotExplicit(system);
  if (why.empty() || !featuresOf(system).isSubsetOf(FeaturesOfParts) || any_of(system.leaves, receivesIntegers))
    return why;
  return rangesOf(system, lowering).empty() ? why : "";
}

void addInferredRanges(ProgramSystem &parts, const SystemModel &system, Lowering &lowering) {
  const StringMap<TermBounds> &ranges = rangesOf(system, lowering);
  for (Program &part : parts.components)
    for (ProgramVariable &variable : part.variables)
      if (auto found = ranges.find(variable.isShared ? variable.name : part.name + "." + variable.name);
          found != ranges.end() && !variable.low)
        std::tie(variable.low, variable.high) = std::tie(found->second.low, found->second.high);
}

} // namespace tenon
