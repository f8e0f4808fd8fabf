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
struct ActionSeries {
  LabelPath front, back; ///< The parts of the label before and after the varying index.
  int64_t low = 0;
  std::vector<Action> actions;

  std::string with(StringRef index) const {
    bool needsDot = !back.empty() && !back.front().isNumber();
    return join_items("", sourceName(front), "[", index, needsDot ? "]." : "]", sourceName(back));
  }
};

std::vector<ActionSeries> seriesIn(const Alphabet &alphabet) {
  using Around = std::pair<LabelPath, LabelPath>;
  auto isBefore = [](const Around &a, const Around &b) {
    return (a.first != b.first ? comparePaths(a.first, b.first) : comparePaths(a.second, b.second)) < 0;
  };
  std::map<Around, std::map<int64_t, Action>, decltype(isBefore)> alike;
  for (Action action : alphabet.actions())
    for (LabelPath path = alphabet.path(action); auto [position, part] : enumerate(path))
      if (std::optional<int64_t> index = part.number())
        alike[{path.take_front(position), path.drop_front(position + 1)}][*index] = action;
  std::vector<ActionSeries> all;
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
  StateFolder(const Lts &lts, StringRef name) : lts(lts), name(name), series(seriesIn(lts.alphabet())) {
    for (StateId s = 0; s < lts.stateCount(); ++s)
      for (const Transition &t : lts.successors(s)) {
        firstStep.try_emplace(t.action, s, t.target);
        reachedBy.try_emplace(t.target, t.action);
      }
  }

  std::string run() {
    // Try the series in the order of their first use, so that the earliest actions name the local processes.
    std::vector<const ActionSeries *> done;
    copy_if(make_pointer_range(series), std::back_inserter(done), [&](const ActionSeries *one) {
      return all_of(one->actions, [&](Action action) { return firstStep.contains(action); });
    });
    std::ranges::stable_sort(done, {}, [&](const ActionSeries *one) { return firstStep.at(one->actions.front()); });
    for (const ActionSeries *one : done)
      tryFamiliesAround(*one);
    if (locals.empty())
      return "";
    std::vector<std::string> texts;
    if (places.contains(Lts::initial()))
      texts.push_back(name.str() + " = " + referenceTo(Lts::initial()));
    for (StateId s = 0; s < lts.stateCount(); ++s)
      if (!places.contains(s)) {
        add({s}, 0, s == Lts::initial() ? LabelPath(PathPart(name)) : lts.alphabet().path(reachedBy.at(s)));
        findSteps(locals.size() - 1);
      }
    for (const auto &[local, position] : make_second_range(places))
      if (position == 0)
        texts.push_back(textOf(locals[local]));
    std::vector<std::string> unused;
    for (Action action : lts.alphabet().actions())
      if (!firstStep.contains(action))
        unused.push_back(lts.alphabet().text(action).str());
    return "property " + join(texts, ",\n") + (unused.empty() ? "" : " + {" + compactSet(unused) + "}") + ".\n";
  }

private:
  using States = std::vector<StateId>;
  /// An indexed local process. It has one state per index value, and each of its steps lists one target per state.
  struct Local {
    std::string name;
    int64_t low = 0;
    States states;
    std::map<Action, States> common;
    std::vector<std::pair<const ActionSeries *, States>> indexed;
  };

  /// Tries to turn the target states of actions like `in[0]` to `in[3]` into one indexed local process, which remembers the
  /// value. Then tries the same for their source states, which may form a counter.
  void tryFamiliesAround(const ActionSeries &one) {
    States sources, targets;
    for (Action action : one.actions) {
      sources.push_back(firstStep.at(action).first);
      targets.push_back(firstStep.at(action).second);
    }
    for (const States &states : {targets, sources}) {
      size_t known = locals.size();
      bool fits = add(states, one.low, joinedPath(one.front, one.back));
      for (size_t next = known; fits && next < locals.size(); ++next)
        fits = findSteps(next);
      for (; !fits && locals.size() > known; locals.pop_back()) {
        taken.erase(locals.back().name);
        for (StateId s : locals.back().states)
          places.erase(s);
      }
    }
  }

  /// Creates a local process for the states, named after a label. Returns false if a state is repeated or already
  /// belongs to one.
  bool add(const States &states, int64_t low, LabelPath label) {
    if (std::set(states.begin(), states.end()).size() != states.size() ||
        any_of(states, [&](StateId s) { return places.contains(s); }))
      return false;
    std::string stem;
    for (const PathPart &part : label)
      if (StringRef word = part.text().ltrim("_-"); !word.empty())
        stem += toUpper(word.front()) + word.drop_front().str();
    if (stem.empty() || !isUpper(stem.front()))
      stem.insert(0, "S");
    std::string fresh = stem;
    for (unsigned number = 2; !taken.insert(fresh).second; ++number)
      fresh = stem + std::to_string(number);
    for (auto [position, s] : enumerate(states))
      places[s] = {locals.size(), position};
    locals.push_back({fresh, low, states, {}, {}});
    return true;
  }

  /// Returns the successor of each state under the corresponding action, or an empty list if one has no such step.
  States after(const States &states, ArrayRef<Action> actions) const {
    States targets;
    for (auto [s, action] : zip(states, actions)) {
      if (lts.successors(s, action).empty())
        return {};
      targets.push_back(lts.successors(s, action).front().target);
    }
    return targets;
  }

  /// Returns true if `states` lists the states of one indexed local process, cyclically shifted, as in `P[1], P[2], P[0]`.
  bool isRotation(States states) const {
    auto place = places.find(states.front());
    if (place == places.end() || locals[place->second.first].states.size() != states.size())
      return false;
    std::rotate(states.begin(), states.end() - static_cast<ptrdiff_t>(place->second.second), states.end());
    return states == locals[place->second.first].states;
  }

  /// Collects the steps of a local process, and returns true if they cover all transitions of its states. May create
  /// further local processes for their targets.
  bool findSteps(size_t number) {
    Local local = locals[number];
    std::set<std::pair<StateId, Action>> covered;
    auto follow = [&](ArrayRef<Action> actions, LabelPath label) {
      States targets = after(local.states, actions);
      if (targets.empty() ||
          any_of(zip(local.states, actions),
                 [&](auto step) {
                   return covered.contains({std::get<0>(step), std::get<1>(step)});
                 }) ||
          !(all_equal(targets) || isRotation(targets) || add(targets, local.low, label)))
        return States();
      for (auto [s, action] : zip(local.states, actions))
        covered.emplace(s, action);
      return targets;
    };
    for (const Transition &t : lts.successors(local.states.front()))
      if (States targets = follow(std::vector(local.states.size(), t.action), lts.alphabet().path(t.action));
          !targets.empty())
        local.common[t.action] = targets;
    for (const ActionSeries &one : series)
      if (one.actions.size() == local.states.size())
        if (States targets = follow(one.actions, joinedPath(one.front, one.back)); !targets.empty())
          local.indexed.emplace_back(&one, targets);
    locals[number] = local;
    return all_of(local.states,
                  [&](StateId s) { return lts.successors(s).size() == local.common.size() + local.indexed.size(); });
  }

  std::string referenceTo(StateId s) const {
    auto [number, position] = places.at(s);
    const Local &local = locals[number];
    return local.states.size() == 1 ? local.name
                                    : formatv("{0}[{1}]", local.name, local.low + static_cast<int64_t>(position)).str();
  }

  /// Prints the targets as one indexed reference, such as `In[v+1]`, where the values of `variable` start at `low`.
  std::string referenceTo(const States &targets, const std::string &variable, int64_t low) const {
    if (all_equal(targets))
      return referenceTo(targets.front());
    auto [number, shift] = places.at(targets.front());
    int64_t offset = static_cast<int64_t>(shift) - low;
    std::string position = formatv(offset == 0 ? "{0}%{1}" : "({0})%{1}", withOffset(variable, offset), targets.size());
    const Local &local = locals[number];
    return formatv("{0}[{1}]", local.name,
                   shift == 0 ? withOffset(variable, local.low - low) : withOffset(position, local.low));
  }

  std::string textOf(Local local) const {
    auto range = [](StringRef variable, int64_t low, const States &states) {
      return formatv("{0}:{1}..{2}", variable, low, low + std::ssize(states) - 1).str();
    };
    std::vector<std::string> steps;
    steps.reserve(local.indexed.size());
    for (const auto &[one, targets] : local.indexed)
      steps.push_back(one->with(withOffset("v", one->low - local.low)) + " -> " + referenceTo(targets, "v", local.low));
    std::string chosen = local.states.size() == 1 ? "v" : "w";
    for (const ActionSeries &one : series) {
      States targets;
      for (Action action : one.actions)
        if (auto step = local.common.find(action); step != local.common.end() && all_equal(step->second))
          targets.push_back(step->second.front());
      if (targets.size() != one.actions.size() || !isRotation(targets))
        continue;
      steps.push_back(one.with(range(chosen, one.low, targets)) + " -> " + referenceTo(targets, chosen, one.low));
      for (Action action : one.actions)
        local.common.erase(action);
    }
    std::map<States, std::vector<std::string>> labelsTo;
    for (const auto &[action, targets] : local.common)
      labelsTo[targets].push_back(lts.alphabet().text(action).str());
    for (const auto &[targets, labels] : labelsTo)
      steps.push_back(compactSet(labels) + " -> " + referenceTo(targets, "v", local.low));
    return local.name + (local.states.size() == 1 ? "" : "[" + range("v", local.low, local.states) + "]") + " = " +
           (steps.empty() ? "STOP" : "(" + join(steps, "\n  | ") + ")");
  }

  const Lts &lts;
  StringRef name;
  std::vector<ActionSeries> series;
  std::map<Action, std::pair<StateId, StateId>> firstStep;
  std::map<StateId, Action> reachedBy;
  std::vector<Local> locals;
  std::map<StateId, std::pair<size_t, size_t>> places; ///< For each state, the index of its local process, and its position among that process's states.
  StringSet<> taken{"STOP", "END", "ERROR"};
};

} // namespace

std::string withOffset(const std::string &term, int64_t offset) {
  return offset == 0 ? term : term + (offset > 0 ? "+" : "") + std::to_string(offset);
}

std::string foldedPropertyText(const Lts &lts, StringRef name) {
  return StateFolder(lts, name).run();
}

} // namespace tenon
