//===- PartialRun.cpp - Extends a run of a subset to more components ------===//

#include "PartialRun.h"

#include "tenon/Support/SearchTree.h"

using namespace llvm;

namespace tenon {

PartialRun::PartialRun(const PartsSystem &parts, Trace steps, DenseSet<LabelId> labels, bool mayFail,
                       const Budget &budget)
    : system(parts), run(std::move(steps)), fixedLabels(std::move(labels)), allowsError(mayFail), meter(budget) {}

PartialRun::ComponentPath PartialRun::findPath(uint32_t component, bool toError) {
  const Lts &lts = system.lts(component);
  enum class Use : uint8_t { Free, Settled, Excluded };
  std::vector<Use> uses{Use::Free};
  for (LabelId label : lts.alphabet().labels())
    uses.push_back(system.isLabelExcluded(label) ? Use::Excluded
                   : fixedLabels.contains(label) ? Use::Settled
                                                 : Use::Free);
  std::vector<std::pair<Action, size_t>> word;
  for (auto [index, step] : enumerate(run.steps))
    if (Action action = lts.alphabet().find(step.visibleLabel).value_or(TauAction); action != TauAction)
      word.emplace_back(action, index);
  meter.spend(1000 + 20 * (uses.size() + run.size()));

  ComponentPath path;
  SearchTree<std::pair<StateId, uint32_t>, Transition> tree({Lts::initial(), 0});
  for (size_t node = 0; node < tree.size(); ++node) {
    auto [state, done] = tree[node];
    if (done == word.size() && !toError)
      return {tree.pathTo(node)};
    if (done < word.size())
      path.firstRefusedStep = std::max(path.firstRefusedStep, word[done].second);
    if (!meter.spend(60 + 15 * lts.successors(state).size()))
      return {};
    for (const Transition &t : lts.successors(state)) {
      bool isNext = done < word.size() && t.action == word[done].first;
      if (!isNext && uses[t.action] != Use::Free)
        continue;
      if (t.target != ErrorState)
        tree.add({t.target, done + isNext}, node, t);
      else if (toError)
        return {tree.pathTo(node, {t})};
      else if (allowsError && isNext && done + 1 == word.size() && !path.transitions)
        path.transitions = tree.pathTo(node, {t}); // Use this path to ERROR only if no other is found.
    }
  }
  return path;
}

bool PartialRun::extendToComponent(uint32_t component, bool toError) {
  std::optional<std::vector<Transition>> path = findPath(component, toError).transitions;
  if (!path)
    return false;
  const Alphabet &alphabet = system.lts(component).alphabet();
  auto isOwn = [&](const Step &step) {
    return step.visibleLabel != LabelTable::Tau && alphabet.contains(step.visibleLabel);
  };
  auto fails = [](const Step &step) { return is_contained(step.targets, ErrorState); };
  std::vector<Step> steps;
  auto next = run.steps.begin();
  for (const Transition &t : *path) {
    // Insert the component's step as late as possible, but before any step to ERROR.
    for (; next != run.steps.end() && !isOwn(*next) && !fails(*next); ++next)
      steps.push_back(std::move(*next));
    LabelId label = alphabet.label(t.action);
    Step &step =
        steps.emplace_back(fixedLabels.contains(label) ? std::move(*next++) : Step{LabelTable::Tau, label, {}});
    auto place = lower_bound(step.movers, component) - step.movers.begin();
    step.movers.insert(step.movers.begin() + place, component);
    step.targets.insert(step.targets.begin() + place, t.target);
  }
  if (steps.empty() || !fails(steps.back()))
    std::move(next, run.steps.end(), std::back_inserter(steps));
  run.steps = std::move(steps);
  for (LabelId label : alphabet.labels())
    fixedLabels.insert(label);
  meter.spend(60 * run.size() + 30 * alphabet.size());
  return true;
}

/// Returns the components that share a label of the run and are not yet marked in `isKnown`, and marks them.
std::vector<uint32_t> PartialRun::markNewlyInvolvedComponents(std::vector<bool> &isKnown) {
  std::vector<uint32_t> found;
  for (const Step &step : run.steps) {
    if (step.visibleLabel == LabelTable::Tau)
      continue;
    ArrayRef<uint32_t> componentsWithLabel = system.componentsWithLabel(step.visibleLabel);
    for (uint32_t holder : componentsWithLabel)
      if (!isKnown[holder]) {
        isKnown[holder] = true;
        found.push_back(holder);
      }
    meter.spend(15 + 2 * componentsWithLabel.size());
  }
  return found;
}

std::vector<uint32_t> PartialRun::refutingComponents(const std::vector<bool> &isInside) {
  std::vector<bool> isKnown = isInside;
  std::vector<std::tuple<size_t, StateId, uint32_t>> found;
  for (uint32_t component : markNewlyInvolvedComponents(isKnown))
    if (ComponentPath path = findPath(component, /*toError=*/false); !path.transitions)
      found.emplace_back(path.firstRefusedStep, system.lts(component).stateCount(), component);
  llvm::sort(found);
  std::vector<uint32_t> components;
  components.reserve(found.size());
  for (const auto &entry : found)
    components.push_back(std::get<2>(entry));
  return components;
}

std::vector<uint32_t> PartialRun::extendToInvolvedComponents(std::vector<bool> isInside) {
  // Limit the length of the run, because each joining component may multiply it, like a digit of a counter.
  const size_t longest = 64 * (run.size() + system.size());
  std::vector<uint32_t> queue = markNewlyInvolvedComponents(isInside);
  std::vector<std::optional<size_t>> cause(queue.size());
  for (size_t i = 0; i < queue.size(); ++i) {
    if (!extendToComponent(queue[i]) || run.size() > longest) {
      std::vector<uint32_t> chain;
      for (std::optional<size_t> link = i; link; link = cause[*link])
        chain.insert(chain.begin(), queue[*link]);
      return chain;
    }
    append_range(queue, markNewlyInvolvedComponents(isInside));
    cause.resize(queue.size(), i);
  }
  for (Step &step : run.steps)
    step.label = system.network.visibleLabelOf(step.visibleLabel);
  return {};
}

} // namespace tenon
