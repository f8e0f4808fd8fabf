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
      : network(network), diagram(diagram), mdd(budget, maxSteps), levelCount(diagram.levels.size()) {}

  bool isInvariant(llvm::ArrayRef<ReplayOutcome> faults);
  bool makesProgress(llvm::ArrayRef<ProgressRequirement> requirements);
  std::optional<bool> verdictUnlessAborted(bool holds) const {
    return mdd.isLimitExceeded() ? std::nullopt : std::optional(holds);
  }

private:
  using Set = SimpleMdd::Set;
  static constexpr Set None = SimpleMdd::None;
  enum Operation : uint32_t {
    PostImage = SimpleMdd::FirstCustomOperation,
    PreImage,
    StatesBlockingRule,
    StatesBlockingAll,
    ForwardSweep,
    BackwardSweep,
    StatesFailingClause
  };
  using StateTuple = std::vector<StateId>;
  using Labels = llvm::ArrayRef<LabelId>;

  /// A synchronization rule: either a label and all components that take part in it, or the silent steps of one
  /// component.
  struct SyncRule {
    LabelId label;
    bool hasLowPriority;
    /// For each diagram level, the participating components, as pairs of an index into the level's tuples and an
    /// action.
    std::map<uint32_t, std::vector<std::pair<uint32_t, Action>>> participantsByLevel = {};
    bool endsAboveLevel(uint32_t level) const { return level > participantsByLevel.rbegin()->first; }
  };
  struct Successors {
    llvm::SmallVector<uint32_t, 2> values;
    bool isEnabled;
  };

  bool importDiagram();
  void deriveSyncRules();
  uint32_t internTuple(uint32_t level, const StateTuple &tuple);
  Set singleton(llvm::ArrayRef<StateId> configuration);
  Successors successors(uint32_t rule, uint32_t level, uint32_t value);
  Set postImage(uint32_t rule, uint32_t level, Set set);
  Set preImage(uint32_t rule, uint32_t level, Set set, Set within);
  Set statesBlockingRule(uint32_t rule, uint32_t level, Set set);
  Set statesBlockingAll(Set set, llvm::function_ref<bool(const SyncRule &)> isSelected);
  Set applyEachRuleOnce(Operation direction, uint32_t level, Set set, Set within, Set allowingLowPriority);
  Set reachabilityClosure(Operation direction, Set set, Set within);
  bool areValidEndStates(Set dead);
  Set statesEnabling(Set set, Labels labels);
  bool meetsRequirement(const ProgressRequirement &requirement, Set closed, bool isTerminal);

  const Network &network;
  const StateDiagram &diagram;
  SimpleMdd mdd;
  uint32_t levelCount, lastQueryId = 0;
  bool includesErrorSuccessors =
      false; ///< True if images include states in which a component is in ERROR. The claimed set has no such state.
  std::vector<std::pair<uint32_t, uint32_t>>
      levelAndIndexOfComponent; ///< For each component, its diagram level and its index in that level's tuples.
  std::vector<std::vector<StateTuple>> tuplesByLevel;
  std::vector<std::map<StateTuple, uint32_t>> tupleIdsByLevel;
  std::vector<SyncRule> rules;
  std::vector<std::vector<uint32_t>>
      rulesByFirstLevel; ///< The indices of the rules, grouped by the topmost level that takes part in them.
  llvm::DenseMap<std::tuple<uint32_t, uint32_t, uint32_t>, Successors> successorCache;
  Set claimedStates = None,
      statesAllowingLowPriority =
          None; ///< The states of the given diagram, and the subset in which no rule of high priority is enabled.
};

} // namespace

//===----------------------------------------------------------------------===//
// Reading
//===----------------------------------------------------------------------===//

/// Converts the given diagram to the set `claimedStates`. Returns false if the diagram does not match the network.
bool DiagramCertifier::importDiagram() {
  levelAndIndexOfComponent.assign(network.components.size(), {levelCount, 0});
  tuplesByLevel.resize(levelCount);
  tupleIdsByLevel.resize(levelCount);
  std::vector<Set> below{SimpleMdd::Leaf};
  for (uint32_t level = levelCount; level-- != 0;) {
    const StateDiagram::Level &given = diagram.levels[level];
    for (auto [position, component] : llvm::enumerate(given.components))
      if (component >= levelAndIndexOfComponent.size() ||
          std::exchange(levelAndIndexOfComponent[component], {level, position}).first != levelCount)
        return false;
    auto exists = [&](uint32_t component, StateId state) {
      return state < network.components[component].lts->stateCount();
    };
    std::vector<uint32_t> numbers;
    for (const StateTuple &tuple : given.values) {
      if (!std::equal(given.components.begin(), given.components.end(), tuple.begin(), tuple.end(), exists))
        return false;
      numbers.push_back(internTuple(level, tuple));
    }
    std::vector<Set> here;
    for (const auto &node : given.nodes) {
      SimpleMdd::Branches branches;
      for (auto [value, child] : node) {
        if (value >= numbers.size() || child >= below.size())
          return false;
        branches.emplace_back(numbers[value], below[child]);
      }
      here.push_back(mdd.makeNode(std::move(branches)));
    }
    below = std::move(here);
  }
  if (below.empty() || llvm::is_contained(llvm::make_first_range(levelAndIndexOfComponent), levelCount))
    return false;
  claimedStates = below.front();
  deriveSyncRules();
  return true;
}

void DiagramCertifier::deriveSyncRules() {
  llvm::DenseMap<LabelId, size_t> ruleOf;
  for (auto [number, component] : llvm::enumerate(network.components)) {
    const Alphabet &alphabet = component.lts->alphabet();
    for (Action action = component.lts->hasTau() ? TauAction : 1; action <= alphabet.size(); ++action) {
      LabelId label = alphabet.label(action);
      size_t rule = action == TauAction ? rules.size() : ruleOf.try_emplace(label, rules.size()).first->second;
      if (rule == rules.size())
        rules.push_back({label, network.hasLowPriority(label)});
      rules[rule].participantsByLevel[levelAndIndexOfComponent[number].first].emplace_back(
          levelAndIndexOfComponent[number].second, action);
    }
  }
  rulesByFirstLevel.resize(levelCount);
  for (auto [number, rule] : llvm::enumerate(rules))
    rulesByFirstLevel[rule.participantsByLevel.begin()->first].push_back(number);
}

uint32_t DiagramCertifier::internTuple(uint32_t level, const StateTuple &tuple) {
  auto [value, isNew] = tupleIdsByLevel[level].try_emplace(tuple, tuplesByLevel[level].size());
  if (isNew)
    tuplesByLevel[level].push_back(tuple);
  return value->second;
}

SimpleMdd::Set DiagramCertifier::singleton(llvm::ArrayRef<StateId> configuration) {
  Set set = SimpleMdd::Leaf;
  for (uint32_t level = levelCount; level-- != 0;) {
    StateTuple tuple;
    for (uint32_t component : diagram.levels[level].components)
      tuple.push_back(configuration[component]);
    set = mdd.makeNode({{internTuple(level, tuple), set}});
  }
  return set;
}

//===----------------------------------------------------------------------===//
// Images
//===----------------------------------------------------------------------===//

DiagramCertifier::Successors DiagramCertifier::successors(uint32_t rule, uint32_t level, uint32_t value) {
  auto holders = rules[rule].participantsByLevel.find(level);
  if (holders == rules[rule].participantsByLevel.end())
    return {{value}, true};
  auto [entry, isNew] = successorCache.try_emplace({rule, level, value});
  if (!isNew)
    return entry->second;
  std::vector<StateTuple> targets{tuplesByLevel[level][value]};
  for (auto [position, action] : holders->second) {
    const Lts &lts = *network.components[diagram.levels[level].components[position]].lts;
    for (const StateTuple &tuple : std::exchange(targets, {}))
      if (tuple[position] != ErrorState) // Applying an earlier rule may already have added a state with ERROR.
        for (const Transition &t : lts.successors(tuple[position], action))
          targets.emplace_back(tuple)[position] = t.target;
  }
  entry->second.isEnabled = !targets.empty();
  for (const StateTuple &tuple : targets)
    if (includesErrorSuccessors || !llvm::is_contained(tuple, ErrorState))
      entry->second.values.push_back(internTuple(level, tuple));
  return entry->second;
}

/// Returns the image of the set under a rule.
SimpleMdd::Set DiagramCertifier::postImage(uint32_t rule, uint32_t level, Set set) {
  if (set == None || rules[rule].endsAboveLevel(level))
    return set;
  return mdd.memoized({PostImage, rule, set, None}, [&] {
    SimpleMdd::Branches image;
    for (auto [value, rest] : mdd.branches(set))
      for (uint32_t target : successors(rule, level, value).values)
        image.emplace_back(target, postImage(rule, level + 1, rest));
    return mdd.makeNode(std::move(image));
  });
}

/// Returns the states of `within` from which the rule leads into the set.
SimpleMdd::Set DiagramCertifier::preImage(uint32_t rule, uint32_t level, Set set, Set within) {
  if (set == None || within == None || rules[rule].endsAboveLevel(level))
    return mdd.intersect(set, within);
  return mdd.memoized({PreImage, rule, set, within}, [&] {
    return mdd.mapChildren(within, [&](uint32_t value, Set rest) {
      Set sources = None;
      for (uint32_t target : successors(rule, level, value).values)
        sources = mdd.unite(sources, preImage(rule, level + 1, mdd.childAt(set, target), rest));
      return sources;
    });
  });
}

/// Returns the states of the set in which some component blocks the rule.
SimpleMdd::Set DiagramCertifier::statesBlockingRule(uint32_t rule, uint32_t level, Set set) {
  if (set == None || rules[rule].endsAboveLevel(level))
    return None;
  return mdd.memoized({StatesBlockingRule, rule, set, None}, [&] {
    return mdd.mapChildren(set, [&](uint32_t value, Set rest) {
      return successors(rule, level, value).isEnabled ? statesBlockingRule(rule, level + 1, rest) : rest;
    });
  });
}

/// Returns the states of the set in which all selected rules are blocked.
SimpleMdd::Set DiagramCertifier::statesBlockingAll(Set set, llvm::function_ref<bool(const SyncRule &)> isSelected) {
  uint32_t query = ++lastQueryId;
  auto visit = [&](auto &self, uint32_t level, Set node) -> Set {
    return level == levelCount ? node : mdd.memoized({StatesBlockingAll, query, node, None}, [&] {
      Set left = mdd.mapChildren(node, [&](uint32_t, Set rest) { return self(self, level + 1, rest); });
      for (uint32_t rule : rulesByFirstLevel[level])
        if (left != None && isSelected(rules[rule]))
          left = statesBlockingRule(rule, level, left);
      return left;
    });
  };
  return visit(visit, 0, set);
}

/// Extends the set by its image (or preimage, for `BackwardSweep`) under each rule in turn. Rules of low priority fire
/// only from the states `allowingLowPriority`. Going backward, the other rules fire only from the states `within`.
SimpleMdd::Set DiagramCertifier::applyEachRuleOnce(Operation direction, uint32_t level, Set set, Set within,
                                                   Set allowingLowPriority) {
  if (level == levelCount)
    return set;
  return mdd.memoized({direction, set, within, allowingLowPriority}, [&] {
    Set grown = mdd.mapChildren(set, [&](uint32_t value, Set rest) {
      return applyEachRuleOnce(direction, level + 1, rest, mdd.childAt(within, value),
                               mdd.childAt(allowingLowPriority, value));
    });
    for (uint32_t rule : rulesByFirstLevel[level]) {
      bool isLow = rules[rule].hasLowPriority;
      Set image = direction == BackwardSweep
                      ? preImage(rule, level, grown, isLow ? allowingLowPriority : within)
                      : postImage(rule, level, isLow ? mdd.intersect(grown, allowingLowPriority) : grown);
      grown = mdd.unite(grown, image);
    }
    return grown;
  });
}

SimpleMdd::Set DiagramCertifier::reachabilityClosure(Operation direction, Set set, Set within) {
  Set allowingLowPriority = mdd.intersect(within, statesAllowingLowPriority);
  for (Set last = None; set != last && set != within && !mdd.isLimitExceeded();)
    set = applyEachRuleOnce(direction, 0, last = set, within, allowingLowPriority);
  return set;
}

//===----------------------------------------------------------------------===//
// Claims
//===----------------------------------------------------------------------===//

bool DiagramCertifier::areValidEndStates(Set dead) {
  RestRule rest = network.restRule();
  // Whether every state in `dead` satisfies a clause of the RestRule: one of the listed components has one of the
  // statuses (such as ended or idle) that are listed with it.
  auto isCovered = [&](llvm::ArrayRef<std::pair<uint32_t, unsigned>> cover) {
    uint32_t query = ++lastQueryId;
    auto uncovered = [&](auto &self, uint32_t level, Set node) -> Set {
      return level == levelCount ? node : mdd.memoized({StatesFailingClause, query, node, None}, [&] {
        return mdd.mapChildren(node, [&](uint32_t value, Set below) {
          for (auto [component, standings] : cover)
            if (levelAndIndexOfComponent[component].first == level &&
                standings & rest.statusOf(component, *network.components[component].lts,
                                          tuplesByLevel[level][value][levelAndIndexOfComponent[component].second]))
              return None;
          return self(self, level + 1, below);
        });
      });
    };
    return uncovered(uncovered, 0, dead) == None;
  };
  if (dead == None || !rest.isSatisfiable())
    return dead == None;
  for (uint32_t component = 0; component < levelAndIndexOfComponent.size(); ++component)
    if (!isCovered({{component, rest.allowedStatuses(component)}}))
      return false;
  return llvm::all_of(rest.clauses(), [&](const RestRule::StatusClause &cover) {
    return isCovered(std::vector<std::pair<uint32_t, unsigned>>(cover.begin(), cover.end()));
  });
}

bool DiagramCertifier::isInvariant(llvm::ArrayRef<ReplayOutcome> faults) {
  includesErrorSuccessors = llvm::is_contained(faults, ReplayOutcome::Error);
  if (!importDiagram() ||
      mdd.subtract(singleton(StateTuple(levelAndIndexOfComponent.size(), Lts::initial())), claimedStates) != None)
    return false;
  if (network.priority)
    statesAllowingLowPriority =
        statesBlockingAll(claimedStates, [](const SyncRule &rule) { return !rule.hasLowPriority; });
  return applyEachRuleOnce(ForwardSweep, 0, claimedStates, claimedStates, statesAllowingLowPriority) == claimedStates &&
         (!llvm::is_contained(faults, ReplayOutcome::Deadlock) ||
          areValidEndStates(statesBlockingAll(claimedStates, [](const SyncRule &) { return true; })));
}

/// Returns the states of the set that have a step with one of the labels.
SimpleMdd::Set DiagramCertifier::statesEnabling(Set set, Labels labels) {
  llvm::DenseSet<LabelId> wanted(labels.begin(), labels.end());
  wanted.erase(LabelTable::Tau);
  Set found = None;
  for (bool isLow : {false, true}) {
    Set from = isLow ? mdd.intersect(set, statesAllowingLowPriority) : set;
    auto isSelected = [&](const SyncRule &rule) {
      return rule.hasLowPriority == isLow && wanted.contains(network.visibleLabelOf(rule.label));
    };
    found = mdd.unite(found, mdd.subtract(from, statesBlockingAll(from, isSelected)));
  }
  return found;
}

/// Whether all terminal sets within `closed`, a set of states that no step leaves, meet the requirement. `isTerminal`
/// says that `closed` is itself one terminal set.
bool DiagramCertifier::meetsRequirement(const ProgressRequirement &requirement, Set closed, bool isTerminal) {
  auto avoiding = [&](Set set, Set targets) {
    return isTerminal ? (targets == None ? set : None)
                      : mdd.subtract(set, reachabilityClosure(BackwardSweep, targets, set));
  };
  Set left =
      requirement.mayStop ? avoiding(closed, statesBlockingAll(closed, [](const SyncRule &) { return true; })) : closed;
  if (requirement.every)
    return llvm::all_of(requirement.labels,
                        [&](LabelId label) { return avoiding(left, statesEnabling(left, label)) == None; });
  left = avoiding(left, statesEnabling(left, requirement.labels));
  if (requirement.conditional)
    left = avoiding(left, avoiding(left, statesEnabling(left, requirement.condition)));
  return left == None;
}

bool DiagramCertifier::makesProgress(llvm::ArrayRef<ProgressRequirement> requirements) {
  if (!isInvariant(ReplayOutcome::Error))
    return false;
  Set terminal = None, others = claimedStates;
  if (diagram.terminalSetState.size() == levelAndIndexOfComponent.size()) {
    Set state = mdd.intersect(singleton(diagram.terminalSetState), claimedStates),
        sources = reachabilityClosure(BackwardSweep, state, claimedStates);
    terminal = reachabilityClosure(ForwardSweep, state, claimedStates);
    if (mdd.subtract(terminal, sources) != None)
      return false;
    others = mdd.subtract(claimedStates, sources);
  }
  return llvm::all_of(requirements, [&](const ProgressRequirement &requirement) {
    return meetsRequirement(requirement, terminal, true) && meetsRequirement(requirement, others, false);
  });
}

std::optional<bool> certifyInvariant(const Network &network, const StateDiagram &set,
                                     llvm::ArrayRef<ReplayOutcome> faults, const Budget &budget) {
  DiagramCertifier certifier(network, set, budget, UINT64_MAX);
  return certifier.verdictUnlessAborted(certifier.isInvariant(faults));
}

std::optional<bool> certifyProgress(const Network &network, const StateDiagram &set,
                                    llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget) {
  DiagramCertifier certifier(network, set, budget, uint64_t(1) << 24);
  return certifier.verdictUnlessAborted(certifier.makesProgress(requirements));
}

} // namespace tenon
