//===- CertifyDiagram.cpp - Certifying a symbolic set of states -----------===//

#include "tenon/Check/Certify/CertifyDiagram.h"

#include "SimpleMdd.h"

#include "llvm/ADT/DenseSet.h"

#include <map>

namespace tenon {

namespace {

class DiagramCertifier {
public:
  DiagramCertifier(const Network &network, const StateDiagram &diagram, const Budget &budget, uint64_t maxSteps)
      : network(network), diagram(diagram), sets(budget, maxSteps), depth(diagram.levels.size()) {}

  bool isInvariant(llvm::ArrayRef<ReplayOutcome> faults);
  bool makesProgress(llvm::ArrayRef<ProgressRequirement> requirements);
  std::optional<bool> verdict(bool holds) const { return sets.isCutOff() ? std::nullopt : std::optional(holds); }

private:
  using Set = SimpleMdd::Set;
  static constexpr Set None = SimpleMdd::None;
  enum Kind : uint32_t { After = SimpleMdd::FirstFreeKind, Before, Blocked, Stuck, Forward, Backward, Uncovered };
  using Tuple = std::vector<StateId>;
  using Labels = llvm::ArrayRef<LabelId>;

  /// A synchronization rule: either a label and all components that take part in it, or the silent steps of one
  /// component.
  struct Rule {
    LabelId label;
    bool isLow;
    /// For each diagram level, the participating components, as pairs of an index into the level's tuples and an action.
    std::map<uint32_t, std::vector<std::pair<uint32_t, Action>>> holders = {};
    bool endsAbove(uint32_t level) const { return level > holders.rbegin()->first; }
  };
  struct Successors {
    llvm::SmallVector<uint32_t, 2> values;
    bool isEnabled;
  };

  bool read();
  void readRules();
  uint32_t valueOf(uint32_t level, const Tuple &tuple);
  Set singleton(llvm::ArrayRef<StateId> configuration);
  Successors successors(uint32_t rule, uint32_t level, uint32_t value);
  Set after(uint32_t rule, uint32_t level, Set set);
  Set before(uint32_t rule, uint32_t level, Set set, Set within);
  Set blocked(uint32_t rule, uint32_t level, Set set);
  Set stuck(Set set, llvm::function_ref<bool(const Rule &)> isMeant);
  Set sweep(Kind direction, uint32_t level, Set set, Set within, Set calm);
  Set closure(Kind direction, Set set, Set within);
  bool mayRest(Set dead);
  Set enabling(Set set, Labels labels);
  bool isMet(const ProgressRequirement &requirement, Set closed, bool isTerminal);

  const Network &network;
  const StateDiagram &diagram;
  SimpleMdd sets;
  uint32_t depth, queries = 0;
  bool seesError = false; ///< True if images include states in which a component is in ERROR. The claimed set has no such state.
  std::vector<std::pair<uint32_t, uint32_t>> places; ///< For each component, its diagram level and its index in that level's tuples.
  std::vector<std::vector<Tuple>> tuples;
  std::vector<std::map<Tuple, uint32_t>> values;
  std::vector<Rule> rules;
  std::vector<std::vector<uint32_t>> rulesFrom; ///< The indices of the rules, grouped by the topmost level that takes part in them.
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, uint32_t>, Successors> known;
  Set all = None, quiet = None; ///< The states of the given diagram, and the subset in which no rule of high priority is enabled.
};

} // namespace

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

/// Converts the given diagram to the set `claimedStates`. Returns false if the diagram does not match the network.
bool DiagramCertifier::read() {
  places.assign(network.components.size(), {depth, 0});
  tuples.resize(depth);
  values.resize(depth);
  std::vector<Set> below{SimpleMdd::Leaf};
  for (uint32_t level = depth; level-- != 0;) {
    const StateDiagram::Level &given = diagram.levels[level];
    for (auto [position, component] : llvm::enumerate(given.components))
      if (component >= places.size() || std::exchange(places[component], {level, position}).first != depth)
        return false;
    auto exists = [&](uint32_t component, StateId state) {
      return state < network.components[component].lts->stateCount();
    };
    std::vector<uint32_t> numbers;
    for (const Tuple &tuple : given.values) {
      if (!std::equal(given.components.begin(), given.components.end(), tuple.begin(), tuple.end(), exists))
        return false;
      numbers.push_back(valueOf(level, tuple));
    }
    std::vector<Set> here;
    for (const auto &node : given.nodes) {
      SimpleMdd::Branches branches;
      for (auto [value, child] : node) {
        if (value >= numbers.size() || child >= below.size())
          return false;
        branches.emplace_back(numbers[value], below[child]);
      }
      here.push_back(sets.make(std::move(branches)));
    }
    below = std::move(here);
  }
  if (below.empty() || llvm::is_contained(llvm::make_first_range(places), depth))
    return false;
  all = below.front();
  readRules();
  return true;
}

void DiagramCertifier::readRules() {
  llvm::DenseMap<LabelId, size_t> ruleOf;
  for (auto [number, component] : llvm::enumerate(network.components)) {
    const Alphabet &alphabet = component.lts->alphabet();
    for (Action action = component.lts->hasTau() ? TauAction : 1; action <= alphabet.size(); ++action) {
      LabelId label = alphabet.label(action);
      size_t rule = action == TauAction ? rules.size() : ruleOf.try_emplace(label, rules.size()).first->second;
      if (rule == rules.size())
        rules.push_back({label, network.isLow(label)});
      rules[rule].holders[places[number].first].emplace_back(places[number].second, action);
    }
  }
  rulesFrom.resize(depth);
  for (auto [number, rule] : llvm::enumerate(rules))
    rulesFrom[rule.holders.begin()->first].push_back(number);
}

uint32_t DiagramCertifier::valueOf(uint32_t level, const Tuple &tuple) {
  auto [value, isNew] = values[level].try_emplace(tuple, tuples[level].size());
  if (isNew)
    tuples[level].push_back(tuple);
  return value->second;
}

SimpleMdd::Set DiagramCertifier::singleton(llvm::ArrayRef<StateId> configuration) {
  Set set = SimpleMdd::Leaf;
  for (uint32_t level = depth; level-- != 0;) {
    Tuple tuple;
    for (uint32_t component : diagram.levels[level].components)
      tuple.push_back(configuration[component]);
    set = sets.make({{valueOf(level, tuple), set}});
  }
  return set;
}

//===----------------------------------------------------------------------===//
// Images
//===----------------------------------------------------------------------===//

DiagramCertifier::Successors DiagramCertifier::successors(uint32_t rule, uint32_t level, uint32_t value) {
  auto holders = rules[rule].holders.find(level);
  if (holders == rules[rule].holders.end())
    return {{value}, true};
  auto [entry, isNew] = known.try_emplace({rule, level, value});
  if (!isNew)
    return entry->second;
  std::vector<Tuple> targets{tuples[level][value]};
  for (auto [position, action] : holders->second) {
    const Lts &lts = *network.components[diagram.levels[level].components[position]].lts;
    for (const Tuple &tuple : std::exchange(targets, {}))
      if (tuple[position] != ErrorState) // Applying an earlier rule may already have added a state with ERROR.
        for (const Transition &t : lts.successors(tuple[position], action))
          targets.emplace_back(tuple)[position] = t.target;
  }
  entry->second.isEnabled = !targets.empty();
  for (const Tuple &tuple : targets)
    if (seesError || !llvm::is_contained(tuple, ErrorState))
      entry->second.values.push_back(valueOf(level, tuple));
  return entry->second;
}

/// Returns the image of the set under a rule.
SimpleMdd::Set DiagramCertifier::after(uint32_t rule, uint32_t level, Set set) {
  if (set == None || rules[rule].endsAbove(level))
    return set;
  return sets.memoized({After, rule, set, None}, [&] {
    SimpleMdd::Branches image;
    for (auto [value, rest] : sets.branches(set))
      for (uint32_t target : successors(rule, level, value).values)
        image.emplace_back(target, after(rule, level + 1, rest));
    return sets.make(std::move(image));
  });
}

/// Returns the states of `within` from which the rule leads into the set.
SimpleMdd::Set DiagramCertifier::before(uint32_t rule, uint32_t level, Set set, Set within) {
  if (set == None || within == None || rules[rule].endsAbove(level))
    return sets.intersect(set, within);
  return sets.memoized({Before, rule, set, within}, [&] {
    return sets.map(within, [&](uint32_t value, Set rest) {
      Set sources = None;
      for (uint32_t target : successors(rule, level, value).values)
        sources = sets.unite(sources, before(rule, level + 1, sets.after(set, target), rest));
      return sources;
    });
  });
}

/// Returns the states of the set in which some component blocks the rule.
SimpleMdd::Set DiagramCertifier::blocked(uint32_t rule, uint32_t level, Set set) {
  if (set == None || rules[rule].endsAbove(level))
    return None;
  return sets.memoized({Blocked, rule, set, None}, [&] {
    return sets.map(set, [&](uint32_t value, Set rest) {
      return successors(rule, level, value).isEnabled ? blocked(rule, level + 1, rest) : rest;
    });
  });
}

/// Returns the states of the set in which all selected rules are blocked.
SimpleMdd::Set DiagramCertifier::stuck(Set set, llvm::function_ref<bool(const Rule &)> isMeant) {
  uint32_t query = ++queries;
  auto visit = [&](auto &self, uint32_t level, Set node) -> Set {
    return level == depth ? node : sets.memoized({Stuck, query, node, None}, [&] {
      Set left = sets.map(node, [&](uint32_t, Set rest) { return self(self, level + 1, rest); });
      for (uint32_t rule : rulesFrom[level])
        if (left != None && isMeant(rules[rule]))
          left = blocked(rule, level, left);
      return left;
    });
  };
  return visit(visit, 0, set);
}

/// Extends the set by its image (or preimage, for `BackwardSweep`) under each rule in turn. Rules of low priority fire
/// only from the states `allowingLowPriority`. Going backward, the other rules fire only from the states `within`.
SimpleMdd::Set DiagramCertifier::sweep(Kind direction, uint32_t level, Set set, Set within, Set calm) {
  if (level == depth)
    return set;
  return sets.memoized({direction, set, within, calm}, [&] {
    Set grown = sets.map(set, [&](uint32_t value, Set rest) {
      return sweep(direction, level + 1, rest, sets.after(within, value), sets.after(calm, value));
    });
    for (uint32_t rule : rulesFrom[level]) {
      bool isLow = rules[rule].isLow;
      Set image = direction == Backward ? before(rule, level, grown, isLow ? calm : within)
                                        : after(rule, level, isLow ? sets.intersect(grown, calm) : grown);
      grown = sets.unite(grown, image);
    }
    return grown;
  });
}

SimpleMdd::Set DiagramCertifier::closure(Kind direction, Set set, Set within) {
  Set calm = sets.intersect(within, quiet);
  for (Set last = None; set != last && set != within && !sets.isCutOff();)
    set = sweep(direction, 0, last = set, within, calm);
  return set;
}

//===----------------------------------------------------------------------===//
// Claims
//===----------------------------------------------------------------------===//

bool DiagramCertifier::mayRest(Set dead) {
  RestRule rest = network.restRule();
  // Whether every state in `dead` satisfies a clause of the RestRule: one of the listed components has one of the
  // statuses (such as ended or idle) that are listed with it.
  auto isCovered = [&](llvm::ArrayRef<std::pair<uint32_t, unsigned>> cover) {
    uint32_t query = ++queries;
    auto uncovered = [&](auto &self, uint32_t level, Set node) -> Set {
      return level == depth ? node : sets.memoized({Uncovered, query, node, None}, [&] {
        return sets.map(node, [&](uint32_t value, Set below) {
          for (auto [component, standings] : cover)
            if (places[component].first == level &&
                standings & rest.standing(component, *network.components[component].lts,
                                          tuples[level][value][places[component].second]))
              return None;
          return self(self, level + 1, below);
        });
      });
    };
    return uncovered(uncovered, 0, dead) == None;
  };
  if (dead == None || !rest.isPossible())
    return dead == None;
  for (uint32_t component = 0; component < places.size(); ++component)
    if (!isCovered({{component, rest.allowed(component)}}))
      return false;
  return llvm::all_of(rest.covers(), [&](const RestRule::Cover &cover) {
    return isCovered(std::vector<std::pair<uint32_t, unsigned>>(cover.begin(), cover.end()));
  });
}

bool DiagramCertifier::isInvariant(llvm::ArrayRef<ReplayOutcome> faults) {
  seesError = llvm::is_contained(faults, ReplayOutcome::Error);
  if (!read() || sets.subtract(singleton(Tuple(places.size(), Lts::initial())), all) != None)
    return false;
  if (network.priority)
    quiet = stuck(all, [](const Rule &rule) { return !rule.isLow; });
  return sweep(Forward, 0, all, all, quiet) == all && (!llvm::is_contained(faults, ReplayOutcome::Deadlock) ||
                                                       mayRest(stuck(all, [](const Rule &) { return true; })));
}

/// Returns the states of the set that have a step with one of the labels.
SimpleMdd::Set DiagramCertifier::enabling(Set set, Labels labels) {
  llvm::DenseSet<LabelId> wanted(labels.begin(), labels.end());
  wanted.erase(LabelTable::Tau);
  Set found = None;
  for (bool isLow : {false, true}) {
    Set from = isLow ? sets.intersect(set, quiet) : set;
    auto isMeant = [&](const Rule &rule) {
      return rule.isLow == isLow && wanted.contains(network.visible(rule.label));
    };
    found = sets.unite(found, sets.subtract(from, stuck(from, isMeant)));
  }
  return found;
}

/// Whether all terminal sets within `closed`, a set of states that no step leaves, meet the requirement. `isTerminal`
/// says that `closed` is itself one terminal set.
bool DiagramCertifier::isMet(const ProgressRequirement &requirement, Set closed, bool isTerminal) {
  auto avoiding = [&](Set set, Set targets) {
    return isTerminal ? (targets == None ? set : None) : sets.subtract(set, closure(Backward, targets, set));
  };
  Set left = requirement.mayStop ? avoiding(closed, stuck(closed, [](const Rule &) { return true; })) : closed;
  if (requirement.every)
    return llvm::all_of(requirement.labels,
                        [&](LabelId label) { return avoiding(left, enabling(left, label)) == None; });
  left = avoiding(left, enabling(left, requirement.labels));
  if (requirement.conditional)
    left = avoiding(left, avoiding(left, enabling(left, requirement.condition)));
  return left == None;
}

bool DiagramCertifier::makesProgress(llvm::ArrayRef<ProgressRequirement> requirements) {
  if (!isInvariant(ReplayOutcome::Error))
    return false;
  Set terminal = None, others = all;
  if (diagram.terminalSetState.size() == places.size()) {
    Set state = sets.intersect(singleton(diagram.terminalSetState), all), sources = closure(Backward, state, all);
    terminal = closure(Forward, state, all);
    if (sets.subtract(terminal, sources) != None)
      return false;
    others = sets.subtract(all, sources);
  }
  return llvm::all_of(requirements, [&](const ProgressRequirement &requirement) {
    return isMet(requirement, terminal, true) && isMet(requirement, others, false);
  });
}

std::optional<bool> certifyInvariant(const Network &network, const StateDiagram &set,
                                     llvm::ArrayRef<ReplayOutcome> faults, const Budget &budget) {
  DiagramCertifier certifier(network, set, budget, UINT64_MAX);
  return certifier.verdict(certifier.isInvariant(faults));
}

std::optional<bool> certifyProgress(const Network &network, const StateDiagram &set,
                                    llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget) {
  DiagramCertifier certifier(network, set, budget, uint64_t(1) << 24);
  return certifier.verdict(certifier.makesProgress(requirements));
}

} // namespace tenon
