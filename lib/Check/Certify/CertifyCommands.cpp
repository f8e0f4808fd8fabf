//===- CertifyCommands.cpp - Certifying a set of states with data ---------===//

#include "tenon/Check/Certify/CertifyCommands.h"

#include "SimpleMdd.h"

#include "tenon/Support/Numbers.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// Checks that a set of states is an inductive invariant of guarded commands. Functions that take a decision diagram
/// node (a `Set`) also take its level, counted from the root.
class CommandCertifier {
public:
  CommandCertifier(const CommandSystem &system, const StateDiagram &diagram, bool isDeadlock, const Budget &budget)
      : system(system), diagram(diagram), checksDeadlock(isDeadlock), mdd(budget, UINT64_MAX),
        levelCount(diagram.levels.size()) {}

  std::optional<bool> run();

private:
  using Set = SimpleMdd::Set;
  static constexpr Set None = SimpleMdd::None;
  enum Operation : uint32_t { RestrictToValue = SimpleMdd::FirstCustomOperation, AssignValue, FindBlockedStates };
  /// A set of states, partitioned by the value that a term has in them.
  using PartitionByValue = std::map<Rational, Set>;

  struct Write {
    uint32_t stateVariable;
    Term value;
    bool isReadLater = false;
  };
  struct Rule {
    const Command *command;
    std::vector<Write> writes;
  };

  static uint32_t valueOf(const Rational &number) { return static_cast<int64_t>(number.numerator); }
  Set importDiagram();
  void addRule(const Command &command);
  Set restrictOrAssign(Operation kind, uint32_t cell, uint32_t value, uint32_t level, Set set);
  PartitionByValue computePartition(Term term, uint32_t level, Set set);
  const PartitionByValue &cachedPartition(Term term, uint32_t level, Set set);
  Set statesSatisfying(Term condition, uint32_t level, Set set);
  Set image(ArrayRef<Write> writes, uint32_t level, Set set);
  Set checkAndFindBlocked(uint32_t level, Set set);

  const CommandSystem &system;
  const StateDiagram &diagram;
  bool checksDeadlock, isRefuted = false, isTermTooDeep = false;
  SimpleMdd mdd;
  uint32_t levelCount, termDepth = 0;
  std::vector<uint32_t> levelOfVariable;
  std::vector<std::vector<Rule>>
      rulesByFirstLevel; ///< The rules, grouped by the topmost diagram level that they read or write.
  std::map<std::pair<Term, Set>, PartitionByValue> partitionCache;
};

} // namespace

/// Converts the given StateDiagram to a SimpleMdd set. Returns None if its levels do not match the state variables.
SimpleMdd::Set CommandCertifier::importDiagram() {
  levelOfVariable.assign(system.cells.size(), levelCount);
  std::vector<Set> below{SimpleMdd::Leaf};
  for (uint32_t level = levelCount; level-- != 0;) {
    const StateDiagram::Level &given = diagram.levels[level];
    levelOfVariable[given.components.front()] = level;
    std::vector<Set> here;
    for (const auto &node : given.nodes) {
      SimpleMdd::Branches branches;
      for (auto [value, child] : node)
        branches.emplace_back(given.values[value].front(), below[child]);
      here.push_back(mdd.makeNode(std::move(branches)));
    }
    below = std::move(here);
  }
  return levelCount != levelOfVariable.size() || is_contained(levelOfVariable, levelCount) ? None : below.front();
}

/// Adds the rule of a command, with its writes ordered so that few variables are read after they have been written.
void CommandCertifier::addRule(const Command &command) {
  uint32_t first = levelCount - 1;
  for (uint32_t cell : variablesOf(command.guard))
    first = std::min(first, levelOfVariable[cell]);
  std::vector<Write> open;
  DenseMap<uint32_t, unsigned>
      readers; // For each variable, the number of remaining writes to other variables that read it.
  for (auto [cell, value] : command.writes) {
    open.push_back({cell, value});
    first = std::min(first, levelOfVariable[cell]);
    for (uint32_t source : variablesOf(value)) {
      first = std::min(first, levelOfVariable[source]);
      readers[source] += source != cell;
    }
  }
  Rule &rule = rulesByFirstLevel[first].emplace_back(Rule{&command, {}});
  while (!open.empty()) {
    auto next = min_element(open, [&](const Write &a, const Write &b) {
      return readers.lookup(a.stateVariable) < readers.lookup(b.stateVariable);
    });
    rule.writes.push_back({next->stateVariable, next->value, readers.lookup(next->stateVariable) != 0});
    for (uint32_t source : variablesOf(next->value))
      readers[source] -= source != next->stateVariable;
    open.erase(next);
  }
}

/// With `RestrictToValue`, returns the states of the set in which the variable `cell` has the value. With
/// `AssignValue`, returns all states of the set with that variable set to the value.
SimpleMdd::Set CommandCertifier::restrictOrAssign(Operation kind, uint32_t cell, uint32_t value, uint32_t level,
                                                  Set set) {
  return mdd.memoized({kind, cell, value, set}, [&] {
    if (level != levelOfVariable[cell])
      return mdd.mapChildren(set,
                             [&](uint32_t, Set rest) { return restrictOrAssign(kind, cell, value, level + 1, rest); });
    if (kind == RestrictToValue)
      return mdd.makeNode({{value, mdd.childAt(set, value)}});
    SimpleMdd::Branches branches;
    for (Set rest : make_second_range(mdd.branches(set)))
      branches.emplace_back(value, rest);
    return mdd.makeNode(std::move(branches));
  });
}

CommandCertifier::PartitionByValue CommandCertifier::computePartition(Term term, uint32_t level, Set set) {
  PartitionByValue cases;
  auto add = [&](const Rational &value, Set part) {
    if (part != None)
      cases[value] = mdd.unite(cases[value], part);
  };
  if (isConstant(term))
    return {{term->constant(), set}};
  if (term->op() == TermOp::Variable) {
    for (const std::vector<StateId> &value : diagram.levels[levelOfVariable[term->variable()]].values)
      add(Rational(Integer(static_cast<int32_t>(value.front()))),
          restrictOrAssign(RestrictToValue, term->variable(), value.front(), level, set));
    return cases;
  }
  for (const auto &[first, part] : cachedPartition(term->operand(0), level, set)) {
    if (term->op() != TermOp::IfThenElse) {
      add(term->operands().size() == 1 ? applyScalar(term->op(), term->sort(), {&first}) : first, part);
      continue;
    }
    for (const auto &[value, smaller] : cachedPartition(term->operand(isTrue(first) ? 1 : 2), level, part))
      add(value, smaller);
  }
  for (Term operand : term->op() == TermOp::IfThenElse ? ArrayRef<Term>() : term->operands().drop_front())
    for (const auto &[left, part] : std::exchange(cases, {}))
      for (const auto &[right, smaller] : cachedPartition(operand, level, part))
        add(applyScalar(term->op(), term->sort(), {&left, &right}), smaller);
  return cases;
}

const CommandCertifier::PartitionByValue &CommandCertifier::cachedPartition(Term term, uint32_t level, Set set) {
  constexpr uint32_t MaxTermDepth = 10'000;
  auto [entry, isNew] = partitionCache.try_emplace({term, set});
  isTermTooDeep |= ++termDepth > MaxTermDepth;
  if (isNew && !isTermTooDeep && !mdd.isLimitExceeded())
    entry->second = computePartition(term, level, set);
  --termDepth;
  return entry->second;
}

SimpleMdd::Set CommandCertifier::statesSatisfying(Term condition, uint32_t level, Set set) {
  partitionCache.clear();
  const PartitionByValue &cases = cachedPartition(condition, level, set);
  auto holds = cases.find(truth(true));
  return holds == cases.end() ? None : holds->second;
}

/// Returns the image of a set under simultaneous assignments. A variable that a later assignment reads is written last,
/// which takes one image for each combination of values. Other variables are written at once.
SimpleMdd::Set CommandCertifier::image(ArrayRef<Write> writes, uint32_t level, Set set) {
  if (writes.empty() || set == None)
    return set;
  const Write &write = writes.front();
  Set all = None;
  for (const auto &[value, part] : cachedPartition(write.value, level, set)) {
    isRefuted |= value.numerator < INT32_MIN || value.numerator > INT32_MAX;
    if (isRefuted)
      return None;
    Set before = write.isReadLater ? image(writes.drop_front(), level, part) : part;
    all = mdd.unite(all, restrictOrAssign(AssignValue, write.stateVariable, valueOf(value), level, before));
  }
  return write.isReadLater ? all : image(writes.drop_front(), level, all);
}

/// Checks that the set is closed under the commands whose topmost variable is at `level` or below, and updates
/// `isRefuted`. Returns the states in which none of these commands is enabled.
SimpleMdd::Set CommandCertifier::checkAndFindBlocked(uint32_t level, Set set) {
  return level == levelCount ? set : mdd.memoized({FindBlockedStates, set, None, None}, [&] {
    Set left = mdd.mapChildren(set, [&](uint32_t, Set rest) { return checkAndFindBlocked(level + 1, rest); });
    for (const auto &[command, writes] : rulesByFirstLevel[level]) {
      Set enabled = statesSatisfying(command->guard, level, set);
      isRefuted |= (command->leadsToError && enabled != None && !checksDeadlock) ||
                   mdd.subtract(image(writes, level, enabled), set) != None;
      left = mdd.subtract(left, enabled);
    }
    return left;
  });
}

std::optional<bool> CommandCertifier::run() {
  Set all = importDiagram(), initial = SimpleMdd::Leaf;
  if (all == None)
    return false;
  for (const StateDiagram::Level &level : reverse(diagram.levels)) {
    SimpleMdd::Branches branches;
    for (Term value : system.cells[level.components.front()].initialValues)
      branches.emplace_back(valueOf(value->constant()), initial);
    initial = mdd.makeNode(std::move(branches));
  }
  rulesByFirstLevel.resize(levelCount);
  for (const Command &command : system.commands)
    addRule(command);
  Set dead = checkAndFindBlocked(0, all);
  isRefuted |= mdd.subtract(initial, all) != None ||
               (checksDeadlock ? statesSatisfying(system.validEndCondition, 0, dead) != dead
                               : statesSatisfying(system.violationCondition, 0, all) != None);
  return mdd.isLimitExceeded() || isTermTooDeep ? std::nullopt : std::optional(!isRefuted);
}

std::optional<bool> certifyCommands(const CommandSystem &system, const StateDiagram &set, bool isDeadlock,
                                    const Budget &budget) {
  return CommandCertifier(system, set, isDeadlock, budget).run();
}

} // namespace tenon
