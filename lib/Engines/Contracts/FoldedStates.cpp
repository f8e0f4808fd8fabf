//===- FoldedStates.cpp - States that differ only in a value --------------===//

#include "FoldedStates.h"

#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FormatVariadic.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Actions that differ only in one index with consecutive values, such as `in[0]` to `in[3]`.
struct IndexedActionRange {
  LabelPath labelPrefix, labelSuffix; ///< The parts of the label before and after the varying index.
  int64_t firstIndex = 0;
  std::vector<Action> actions;

  std::string labelWithIndex(StringRef index) const {
    bool needsDot = !labelSuffix.empty() && !labelSuffix.front().isNumber();
    return join_items("", sourceName(labelPrefix), "[", index, needsDot ? "]." : "]", sourceName(labelSuffix));
  }
};

std::vector<IndexedActionRange> findIndexedActionRanges(const Alphabet &alphabet) {
  using Around = std::pair<LabelPath, LabelPath>;
  auto isBefore = [](const Around &a, const Around &b) {
    return (a.first != b.first ? comparePaths(a.first, b.first) : comparePaths(a.second, b.second)) < 0;
  };
  std::map<Around, std::map<int64_t, Action>, decltype(isBefore)> alike;
  for (Action action : alphabet.actions())
    for (LabelPath path = alphabet.path(action); auto [position, part] : enumerate(path))
      if (std::optional<int64_t> index = part.number())
        alike[{path.take_front(position), path.drop_front(position + 1)}][*index] = action;
  std::vector<IndexedActionRange> all;
  for (const auto &[around, actions] : alike)
    if (int64_t low = actions.begin()->first;
        actions.size() > 1 && actions.rbegin()->first - low + 1 == std::ssize(actions)) {
      all.push_back({around.first, around.second, low, {}});
      append_range(all.back().actions, make_second_range(actions));
    }
  return all;
}

class StateFolder {
public:
  StateFolder(const Lts &lts, StringRef name)
      : lts(lts), name(name), actionRanges(findIndexedActionRanges(lts.alphabet())) {
    for (StateId s = 0; s < lts.stateCount(); ++s)
      for (const Transition &t : lts.successors(s)) {
        firstTransitionOfAction.try_emplace(t.action, s, t.target);
        firstActionIntoState.try_emplace(t.target, t.action);
      }
  }

  std::string run() {
    // Try the series in the order of their first use, so that the earliest actions name the local processes.
    std::vector<const IndexedActionRange *> done;
    copy_if(make_pointer_range(actionRanges), std::back_inserter(done), [&](const IndexedActionRange *one) {
      return all_of(one->actions, [&](Action action) { return firstTransitionOfAction.contains(action); });
    });
    std::ranges::stable_sort(
        done, {}, [&](const IndexedActionRange *one) { return firstTransitionOfAction.at(one->actions.front()); });
    for (const IndexedActionRange *one : done)
      tryFoldingTargetsAndSources(*one);
    if (localProcesses.empty())
      return "";
    std::vector<std::string> texts;
    if (localProcessAndIndexOfState.contains(Lts::initial()))
      texts.push_back(name.str() + " = " + referenceTo(Lts::initial()));
    for (StateId s = 0; s < lts.stateCount(); ++s)
      if (!localProcessAndIndexOfState.contains(s)) {
        addLocalProcess(
            {s}, 0, s == Lts::initial() ? LabelPath(PathPart(name)) : lts.alphabet().path(firstActionIntoState.at(s)));
        collectStepsOfLocalProcess(localProcesses.size() - 1);
      }
    for (const auto &[local, position] : make_second_range(localProcessAndIndexOfState))
      if (position == 0)
        texts.push_back(textOf(localProcesses[local]));
    std::vector<std::string> unused;
    for (Action action : lts.alphabet().actions())
      if (!firstTransitionOfAction.contains(action))
        unused.push_back(lts.alphabet().text(action).str());
    return "property " + join(texts, ",\n") + (unused.empty() ? "" : " + {" + formatLabelSet(unused) + "}") + ".\n";
  }

private:
  using States = std::vector<StateId>;
  /// An indexed local process. It has one state per index value, and each of its steps lists one target per state.
  struct LocalProcess {
    std::string name;
    int64_t firstIndex = 0;
    States states;
    std::map<Action, States> targetsOfCommonAction;
    std::vector<std::pair<const IndexedActionRange *, States>> targetsOfIndexedActions;
  };

  /// Tries to turn the target states of actions like `in[0]` to `in[3]` into one indexed local process, which remembers
  /// the value. Then tries the same for their source states, which may form a counter.
  void tryFoldingTargetsAndSources(const IndexedActionRange &one) {
    States sources, targets;
    for (Action action : one.actions) {
      sources.push_back(firstTransitionOfAction.at(action).first);
      targets.push_back(firstTransitionOfAction.at(action).second);
    }
    for (const States &states : {targets, sources}) {
      size_t known = localProcesses.size();
      bool fits = addLocalProcess(states, one.firstIndex, joinedPath(one.labelPrefix, one.labelSuffix));
      for (size_t next = known; fits && next < localProcesses.size(); ++next)
        fits = collectStepsOfLocalProcess(next);
      for (; !fits && localProcesses.size() > known; localProcesses.pop_back()) {
        usedNames.erase(localProcesses.back().name);
        for (StateId s : localProcesses.back().states)
          localProcessAndIndexOfState.erase(s);
      }
    }
  }

  /// Creates a local process for the states, named after a label. Returns false if a state is repeated or already
  /// belongs to one.
  bool addLocalProcess(const States &states, int64_t low, LabelPath label) {
    if (std::set(states.begin(), states.end()).size() != states.size() ||
        any_of(states, [&](StateId s) { return localProcessAndIndexOfState.contains(s); }))
      return false;
    std::string stem;
    for (const PathPart &part : label)
      if (StringRef word = part.text().ltrim("_-"); !word.empty())
        stem += toUpper(word.front()) + word.drop_front().str();
    if (stem.empty() || !isUpper(stem.front()))
      stem.insert(0, "S");
    std::string fresh = stem;
    for (unsigned number = 2; !usedNames.insert(fresh).second; ++number)
      fresh = stem + std::to_string(number);
    for (auto [position, s] : enumerate(states))
      localProcessAndIndexOfState[s] = {localProcesses.size(), position};
    localProcesses.push_back({fresh, low, states, {}, {}});
    return true;
  }

  /// Returns the successor of each state under the corresponding action, or an empty list if one has no such step.
  States successorsOf(const States &states, ArrayRef<Action> actions) const {
    States targets;
    for (auto [s, action] : zip(states, actions)) {
      if (lts.successors(s, action).empty())
        return {};
      targets.push_back(lts.successors(s, action).front().target);
    }
    return targets;
  }

  /// Returns true if `states` lists the states of one indexed local process, cyclically shifted, as in `P[1], P[2],
  /// P[0]`.
  bool isRotationOfLocalProcess(States states) const {
    auto place = localProcessAndIndexOfState.find(states.front());
    if (place == localProcessAndIndexOfState.end() ||
        localProcesses[place->second.first].states.size() != states.size())
      return false;
    std::rotate(states.begin(), states.end() - static_cast<ptrdiff_t>(place->second.second), states.end());
    return states == localProcesses[place->second.first].states;
  }

  /// Collects the steps of a local process, and returns true if they cover all transitions of its states. May create
  /// further local processes for their targets.
  bool collectStepsOfLocalProcess(size_t number) {
    LocalProcess local = localProcesses[number];
    std::set<std::pair<StateId, Action>> covered;
    auto follow = [&](ArrayRef<Action> actions, LabelPath label) {
      States targets = successorsOf(local.states, actions);
      if (targets.empty() ||
          any_of(zip(local.states, actions),
                 [&](auto step) {
                   return covered.contains({std::get<0>(step), std::get<1>(step)});
                 }) ||
          !(all_equal(targets) || isRotationOfLocalProcess(targets) ||
            addLocalProcess(targets, local.firstIndex, label)))
        return States();
      for (auto [s, action] : zip(local.states, actions))
        covered.emplace(s, action);
      return targets;
    };
    for (const Transition &t : lts.successors(local.states.front()))
      if (States targets = follow(std::vector(local.states.size(), t.action), lts.alphabet().path(t.action));
          !targets.empty())
        local.targetsOfCommonAction[t.action] = targets;
    for (const IndexedActionRange &one : actionRanges)
      if (one.actions.size() == local.states.size())
        if (States targets = follow(one.actions, joinedPath(one.labelPrefix, one.labelSuffix)); !targets.empty())
          local.targetsOfIndexedActions.emplace_back(&one, targets);
    localProcesses[number] = local;
    return all_of(local.states, [&](StateId s) {
      return lts.successors(s).size() == local.targetsOfCommonAction.size() + local.targetsOfIndexedActions.size();
    });
  }

  std::string referenceTo(StateId s) const {
    auto [number, position] = localProcessAndIndexOfState.at(s);
    const LocalProcess &local = localProcesses[number];
    return local.states.size() == 1
               ? local.name
               : formatv("{0}[{1}]", local.name, local.firstIndex + static_cast<int64_t>(position)).str();
  }

  /// Prints the targets as one indexed reference, such as `In[v+1]`, where the values of `variable` start at `low`.
  std::string referenceTo(const States &targets, const std::string &variable, int64_t low) const {
    if (all_equal(targets))
      return referenceTo(targets.front());
    auto [number, shift] = localProcessAndIndexOfState.at(targets.front());
    int64_t offset = static_cast<int64_t>(shift) - low;
    std::string position = formatv(offset == 0 ? "{0}%{1}" : "({0})%{1}", withOffset(variable, offset), targets.size());
    const LocalProcess &local = localProcesses[number];
    return formatv("{0}[{1}]", local.name,
                   shift == 0 ? withOffset(variable, local.firstIndex - low) : withOffset(position, local.firstIndex));
  }

  std::string textOf(LocalProcess local) const {
    auto range = [](StringRef variable, int64_t low, const States &states) {
      return formatv("{0}:{1}..{2}", variable, low, low + std::ssize(states) - 1).str();
    };
    std::vector<std::string> steps;
    steps.reserve(local.targetsOfIndexedActions.size());
    for (const auto &[one, targets] : local.targetsOfIndexedActions)
      steps.push_back(one->labelWithIndex(withOffset("v", one->firstIndex - local.firstIndex)) + " -> " +
                      referenceTo(targets, "v", local.firstIndex));
    std::string chosen = local.states.size() == 1 ? "v" : "w";
    for (const IndexedActionRange &one : actionRanges) {
      States targets;
      for (Action action : one.actions)
        if (auto step = local.targetsOfCommonAction.find(action);
            step != local.targetsOfCommonAction.end() && all_equal(step->second))
          targets.push_back(step->second.front());
      if (targets.size() != one.actions.size() || !isRotationOfLocalProcess(targets))
        continue;
      steps.push_back(one.labelWithIndex(range(chosen, one.firstIndex, targets)) + " -> " +
                      referenceTo(targets, chosen, one.firstIndex));
      for (Action action : one.actions)
        local.targetsOfCommonAction.erase(action);
    }
    std::map<States, std::vector<std::string>> labelsTo;
    for (const auto &[action, targets] : local.targetsOfCommonAction)
      labelsTo[targets].push_back(lts.alphabet().text(action).str());
    for (const auto &[targets, labels] : labelsTo)
      steps.push_back(formatLabelSet(labels) + " -> " + referenceTo(targets, "v", local.firstIndex));
    return local.name + (local.states.size() == 1 ? "" : "[" + range("v", local.firstIndex, local.states) + "]") +
           " = " + (steps.empty() ? "STOP" : "(" + join(steps, "\n  | ") + ")");
  }

  const Lts &lts;
  StringRef name;
  std::vector<IndexedActionRange> actionRanges;
  std::map<Action, std::pair<StateId, StateId>> firstTransitionOfAction;
  std::map<StateId, Action> firstActionIntoState;
  std::vector<LocalProcess> localProcesses;
  std::map<StateId, std::pair<size_t, size_t>>
      localProcessAndIndexOfState; ///< For each state, the index of its local process, and its position among that
                                   ///< process's states.
  StringSet<> usedNames{"STOP", "END", "ERROR"};
};

} // namespace

std::string withOffset(const std::string &term, int64_t offset) {
  return offset == 0 ? term : term + (offset > 0 ? "+" : "") + std::to_string(offset);
}

std::string foldedPropertyText(const Lts &lts, StringRef name) {
  return StateFolder(lts, name).run();
}

} // namespace tenon
