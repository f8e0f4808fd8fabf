//===- InferredRanges.cpp - The ranges of integers in a closed system -----===//

#include "tenon/Lower/Ranges/InferredRanges.h"

#include "../Components/DataTerms.h"
#include "CounterRanges.h"

#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

using namespace llvm;

namespace tenon {

namespace {

struct SystemRanges {
  StringMap<TermBounds>
      rangeByVariableName; ///< The range for each qualified name. Empty unless all variables are finite.
  std::string whyInfinite; ///< A message that names a variable for which no range was found.
};

} // namespace

/// Returns true if a component receives a message with too many values. In isolation it must accept them all, even if
/// it discards the message.
static bool hasInputWithTooManyValues(const Program &component) {
  return any_of(component.transitions, [](const ProgramTransition &step) {
    return step.action.communicates() &&
           any_of(step.action.inputs, [](const StepInput &input) { return !smallDomainOf(input.asVariable()); });
  });
}

static const SystemRanges &rangesOf(const SystemModel &system, Lowering &lowering) {
  auto &known = lowering.memo<StringMap<SystemRanges>>();
  if (auto [entry, isNew] = known.try_emplace(system.name); !isNew)
    return entry->second;
  SystemRanges ranges;
  Lowered<ProgramSystem> whole =
      lowerSystem(system, lowering, {.keepsChoices = true, .isClosed = true, .isHasty = true});
  if (const ProgramVariable *infinite = whole ? findInfiniteVariable(whole->variables) : nullptr)
    ranges.whyInfinite = infinite->sourcePath ? missingRangeMessage(*infinite) : "";
  else if (whole && none_of(whole->components, hasInputWithTooManyValues))
    for (const ProgramVariable &variable : whole->variables)
      ranges.rangeByVariableName[variable.name] = {variable.low, variable.high};
  return known[system.name] = std::move(ranges);
}

/// Returns true if a leaf declares a received message with too many values. This finds most cases without lowering.
static bool declaresUnboundedMessage(const SystemLeaf &leaf) {
  return leaf.component && any_of(leaf.component->received, [](const VariableModel &message) {
           return findInfiniteVariable(programVariableOfType({}, message.type)) != nullptr;
         });
}

std::string whyPartsAreNotFinite(const SystemModel &system, Lowering &lowering) {
  std::string why = whyNotExplicit(system);
  if (why.empty() || !featuresOf(system).isSubsetOf(FeaturesKeptByDecomposition) ||
      any_of(system.leaves, declaresUnboundedMessage))
    return why;
  const SystemRanges &ranges = rangesOf(system, lowering);
  return ranges.rangeByVariableName.empty() && ranges.whyInfinite.empty() ? why : ranges.whyInfinite;
}

void addInferredRanges(ProgramSystem &parts, const SystemModel &system, Lowering &lowering) {
  const StringMap<TermBounds> &ranges = rangesOf(system, lowering).rangeByVariableName;
  for (Program &part : parts.components)
    for (ProgramVariable &variable : part.variables)
      if (auto found = ranges.find(variable.isShared ? variable.name : part.name + "." + variable.name);
          found != ranges.end() && !variable.low)
        std::tie(variable.low, variable.high) = std::tie(found->second.low, found->second.high);
}

} // namespace tenon
