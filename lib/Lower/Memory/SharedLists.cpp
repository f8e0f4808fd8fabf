//===- SharedLists.cpp - Systems that are not worth decomposing -----------===//

#include "tenon/Lower/Memory/SharedLists.h"

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Tuning.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {
struct WholeSearchDecisionCache : std::map<std::pair<std::string, uint64_t>, bool> {};
} // namespace

static bool sharesLists(const SystemModel &system) {
  return any_of(system.leaves, [](const SystemLeaf &leaf) {
    return leaf.component && any_of(leaf.component->shared, [](const VariableModel &column) {
             return ir::containsSequence(column.sourcePath.variableType);
           });
  });
}

/// Returns true if a component passes lists over a channel. In isolation, it would have a label for every possible
/// list.
static bool passesLists(const SystemModel &system, const Model &model) {
  auto hasList = [&](uint32_t channel) {
    const MessageType *message = model.channels[channel].message.get();
    return message && any_of(partsOfMessage(*message), [](DataType part) { return ir::containsSequence(part); });
  };
  return any_of(system.leaves, [&](const SystemLeaf &leaf) {
    return leaf.component && (any_of(leaf.component->reads, hasList) || any_of(leaf.component->writes, hasList));
  });
}

static bool isWholeCheaperThanParts(const SystemModel &system, Lowering &lowering, uint64_t maxStates) {
  auto graph = lowering.graph(system, {.maxStates = maxStates});
  if (!graph)
    return false;
  // Decomposing may still be worthwhile: separate parts give better explanations of runs to ERROR, and are often small
  // if their lists are short.
  const Component &whole = (*graph)->network.components.front();
  bool mayPay = whole.lts->hasError() || !hasLongLists(whole.origin->system->variables);
  return !mayPay || (!lowering.hasSmallParts(system, tuning::MaxListPartTransitions) &&
                     lowering.whyIndivisible(system.name).empty());
}

bool isBetterSearchedWhole(StringRef system, Lowering &lowering, uint64_t maxStates) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  if (!data || !(sharesLists(*data) || passesLists(*data, lowering.theModel())) ||
      !whyUnbounded(*data, lowering).empty())
    return false;
  auto [known, isNew] = lowering.memo<WholeSearchDecisionCache>().try_emplace({system.str(), maxStates});
  if (isNew)
    known->second = isWholeCheaperThanParts(*data, lowering, maxStates);
  return known->second;
}

} // namespace tenon
