//===- CompositionalRuns.cpp - Expanding a run of groups to components ----===//
//
// The search of a group's two parts can ignore that neighbors have pruned the group's product. It follows only labels
// that the other groups perform in the run, so it takes no pruned step. And it ends only where another group refuses
// all that the parts offer.
//
//===----------------------------------------------------------------------===//

#include "CompositionalRuns.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

#include <cassert>

namespace tenon::detail {

RunRefiner::RunRefiner(const CommonAlphabet &alphabet, llvm::ArrayRef<GroupRef> made, WorkMeter &workMeter)
    : states(alphabet.network().components.size()), commonAlphabet(alphabet), history(made), meter(workMeter),
      steps(alphabet) {
  groupTraces[nullptr];
  for (const GroupRef &group : history)
    for (const Group *member : {group.get(), group->left.get(), group->right.get()})
      groupTraces[member];
}

void RunRefiner::begin(llvm::ArrayRef<const Group *> groups) {
  topLevelGroups = groups;
  events.clear();
  for (const GroupRef &group : history) {
    for (const Group *part : {group->left.get(), group->right.get()})
      if (part && part->component)
        traceOf(part).first = states[*part->component];
    StateId first =
        group->stateOfPair.lookup(packStatePair(traceOf(group->left.get()).first, traceOf(group->right.get()).first));
    traceOf(group.get()) = {first, first, {}};
  }
}

void RunRefiner::appendStep(Action action, llvm::ArrayRef<uint32_t> movers, llvm::ArrayRef<StateId> targets) {
  if (action != TauAction)
    events.push_back({action});
  for (auto [mover, target] : llvm::zip(movers, targets)) {
    GroupTrace &role = traceOf(topLevelGroups[mover]);
    role.last = target;
    if (action != TauAction)
      role.events.push_back(std::prev(events.end()));
  }
}

void RunRefiner::countRefusals(const Group &group, int change) {
  if (StateId last = traceOf(&group).last; last != ErrorState)
    for (const Group::Label &label : group.labels)
      if (group.lts.successors(last, label.action).empty())
        refusalCountOfAction[label.action] += change;
}

bool RunRefiner::satisfiesEnding(const Group &group, const Node &node, Ending ending) {
  bool isError = node.left == ErrorState || node.right == ErrorState;
  if (ending == Ending::Error)
    return isError || traceOf(&group).last != ErrorState;
  if (isError)
    return false;
  if (ending == Ending::SameState)
    return group.stateOfPair.at(packStatePair(node.left, node.right)) == traceOf(&group).last;
  bool isStuck = true;
  steps.expand(node.left, node.right, [&](Action action, bool, bool, StateId, StateId) {
    isStuck &=
        refusalCountOfAction[action] != 0 || (ending == Ending::ValidEndState && action == commonAlphabet.endMark());
  });
  return isStuck;
}

/// Finds a path of the group's two parts that performs the group's events and ends as `ending` requires. The search is
/// breadth-first over the parts' states and the number of events done.
std::optional<std::vector<RunRefiner::Node>> RunRefiner::pathOfParts(const Group &group, Ending ending) {
  const std::vector<EventRef> &wanted = traceOf(&group).events;
  std::vector<Node> nodes{{traceOf(group.left.get()).first, traceOf(group.right.get()).first}};
  llvm::DenseSet<std::pair<uint64_t, uint32_t>> seen;
  seen.insert({packStatePair(nodes[0].left, nodes[0].right), 0});
  for (size_t next = 0; next < nodes.size(); ++next) {
    Node node = nodes[next];
    bool isDone = node.completedEventCount == wanted.size();
    if (isDone && satisfiesEnding(group, node, ending)) {
      std::vector<Node> path{node};
      while (next != 0)
        path.push_back(nodes[next = nodes[next].parent]);
      std::reverse(path.begin(), path.end());
      return path;
    }
    if (node.left == ErrorState || node.right == ErrorState)
      continue;
    Action awaited = isDone ? Blocked : wanted[node.completedEventCount]->action;
    Work work = 100;
    work +=
        4 * steps.expand(node.left, node.right, [&](Action a, bool leftMoves, bool rightMoves, StateId l, StateId r) {
          Action outside = steps.newLabel(a);
          if (outside != TauAction && outside != awaited)
            return;
          // Count the group's next event as done if this step performs it. A silent step of a minimized part does not
          // count as the divergence event, because it may not correspond to any step of a component.
          bool counts = outside == awaited || (awaited == commonAlphabet.divergenceMark() &&
                                               (a != TauAction || (leftMoves ? group.left : group.right)->component));
          work += 80;
          if (seen.insert({packStatePair(l, r), node.completedEventCount + counts}).second)
            nodes.push_back({l, r, node.completedEventCount + counts, next, a, leftMoves, rightMoves});
        });
    if (!meter.spend(work))
      return std::nullopt;
  }
  llvm::report_fatal_error("internal error: a trace of minimized parts is no run of the system; this is a fault in "
                           "Tenon, and --method=direct may still answer");
}

/// Replaces the group's events in the run by the steps of its two parts along `path`. Hidden steps concern no other
/// group, so they are inserted just before this group's next event. Existing events get back the labels that they had
/// in the parts, which the other groups cannot tell apart.
void RunRefiner::distributeToParts(const Group &group, llvm::ArrayRef<Node> path) {
  const std::vector<EventRef> &own = traceOf(&group).events;
  for (size_t i = 1; i < path.size(); ++i) {
    const Node &node = path[i];
    uint32_t position = path[i - 1].completedEventCount;
    if (node.action == TauAction && !(node.leftMoves ? group.left : group.right)->component)
      continue;
    auto event = position < own.size() ? own[position] : events.end();
    if (node.completedEventCount == position)
      event = events.insert(event, Event{});
    event->action = node.action;
    auto hand = [&](const Group &part, StateId target) {
      if (part.component)
        event->targets.emplace_back(*part.component, target);
      else
        traceOf(&part).events.push_back(event);
    };
    if (node.leftMoves)
      hand(*group.left, node.left);
    if (node.rightMoves)
      hand(*group.right, node.right);
  }
  traceOf(group.left.get()).last = path.back().left;
  traceOf(group.right.get()).last = path.back().right;
}

std::optional<SafetySearch::Finding> RunRefiner::refine(Ending ending) {
  refusalCountOfAction.assign(commonAlphabet.actionCount(), 0);
  for (const Group *group : topLevelGroups)
    countRefusals(*group, 1);
  for (const GroupRef &group : llvm::reverse(history)) {
    steps.selectGroup(*group);
    countRefusals(*group, -1);
    std::optional<std::vector<Node>> path = pathOfParts(*group, ending);
    if (!path || !meter.spend(1000 + 60 * group->labelMappings.size() + 100 * path->size()))
      return std::nullopt;
    distributeToParts(*group, *path);
    countRefusals(*group->left, 1);
    if (group->right)
      countRefusals(*group->right, 1);
  }
  SafetySearch::Finding finding;
  for (Event &event : events) {
    Step &step = finding.trace.steps.emplace_back();
    if (event.action != TauAction)
      step.visibleLabel = commonAlphabet.label(event.action);
    step.label = commonAlphabet.network().visibleLabelOf(step.visibleLabel);
    llvm::sort(event.targets);
    for (auto [component, target] : event.targets) {
      step.movers.push_back(component);
      step.targets.push_back(target);
      states[component] = target;
      if (target == ErrorState && !finding.culprit)
        finding.culprit = component;
    }
    if (finding.culprit)
      break;
  }
  return finding;
}

} // namespace tenon::detail
