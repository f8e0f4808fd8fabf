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
      : system(system), diagram(diagram), isDeadlock(isDeadlock), sets(budget, UINT64_MAX),
        depth(diagram.levels.size()) {}

  std::optional<bool> run();

private:
  using Set = SimpleMdd::Set;
  static constexpr Set None = SimpleMdd::None;
  enum Kind : uint32_t { Having = SimpleMdd::FirstFreeKind, Assigned, Stuck };
  /// A set of states, partitioned by the value that a term has in them.
  using Cases = std::map<Rational, Set>;

  struct Write {
    uint32_t cell;
    Term value;
    bool isReadLater = false;
  };
  struct Rule {
    const Command *command;
    std::vector<Write> writes;
  };

  static uint32_t valueOf(const Rational &number) { return static_cast<int64_t>(number.numerator); }
  Set read();
  void addRule(const Command &command);
  Set atCell(Kind kind, uint32_t cell, uint32_t value, uint32_t level, Set set);
  Cases split(Term term, uint32_t level, Set set);
  const Cases &casesOf(Term term, uint32_t level, Set set);
  Set where(Term condition, uint32_t level, Set set);
  Set image(ArrayRef<Write> writes, uint32_t level, Set set);
  Set stuck(uint32_t level, Set set);

  const CommandSystem &system;
  const StateDiagram &diagram;
  bool isDeadlock, isRefuted = false, isTooDeep = false;
  SimpleMdd sets;
  uint32_t depth, nesting = 0;
  std::vector<uint32_t> levelOf;
  std::vector<std::vector<Rule>> rulesFrom; ///< The rules, grouped by the topmost diagram level that they read or write.
  std::map<std::pair<Term, Set>, Cases> known;
};

} // namespace

/// Converts the given StateDiagram to a SimpleMdd set. Returns None if its levels do not match the state variables.
SimpleMdd::Set CommandCertifier::read() {
  levelOf.assign(system.cells.size(), depth);
  std::vector<Set> below{SimpleMdd::Leaf};
  for (uint32_t level = depth; level-- != 0;) {
    const StateDiagram::Level &given = diagram.levels[level];
    levelOf[given.components.front()] = level;
    std::vector<Set> here;
    for (const auto &node : given.nodes) {
      SimpleMdd::Branches branches;
      for (auto [value, child] : node)
        branches.emplace_back(given.values[value].front(), below[child]);
      here.push_back(sets.make(std::move(branches)));
    }
    below = std::move(here);
  }
  return depth != levelOf.size() || is_contained(levelOf, depth) ? None : below.front();
}

/// Adds the rule of a command, with its writes ordered so that few variables are read after they have been written.
void CommandCertifier::addRule(const Command &command) {
  uint32_t first = depth - 1;
  for (uint32_t cell : variablesOf(command.guard))
    first = std::min(first, levelOf[cell]);
  std::vector<Write> open;
  DenseMap<uint32_t, unsigned> readers; // For each variable, the number of remaining writes to other variables that read it.
  for (auto [cell, value] : command.writes) {
    open.push_back({cell, value});
    first = std::min(first, levelOf[cell]);
    for (uint32_t source : variablesOf(value)) {
      first = std::min(first, levelOf[source]);
      readers[source] += source != cell;
    }
  }
  Rule &rule = rulesFrom[first].emplace_back(Rule{&command, {}});
  while (!open.empty()) {
    auto next = min_element(
        open, [&](const Write &a, const Write &b) { return readers.lookup(a.cell) < readers.lookup(b.cell); });
    rule.writes.push_back({next->cell, next->value, readers.lookup(next->cell) != 0});
    for (uint32_t source : variablesOf(next->value))
      readers[source] -= source != next->cell;
    open.erase(next);
  }
}

/// With `RestrictToValue`, returns the states of the set in which the variable `cell` has the value. With `AssignValue`,
/// returns all states of the set with that variable set to the value.
SimpleMdd::Set CommandCertifier::atCell(Kind kind, uint32_t cell, uint32_t value, uint32_t level, Set set) {
  return sets.memoized({kind, cell, value, set}, [&] {
    if (level != levelOf[cell])
      return sets.map(set, [&](uint32_t, Set rest) { return atCell(kind, cell, value, level + 1, rest); });
    if (kind == Having)
      return sets.make({{value, sets.after(set, value)}});
    SimpleMdd::Branches branches;
    for (Set rest : make_second_range(sets.branches(set)))
      branches.emplace_back(value, rest);
    return sets.make(std::move(branches));
  });
}

CommandCertifier::Cases CommandCertifier::split(Term term, uint32_t level, Set set) {
  Cases cases;
  auto add = [&](const Rational &value, Set part) {
    if (part != None)
      cases[value] = sets.unite(cases[value], part);
  };
  if (isConstant(term))
    return {{term->constant(), set}};
  if (term->op() == TermOp::Variable) {
    for (const std::vector<StateId> &value : diagram.levels[levelOf[term->variable()]].values)
      add(Rational(Integer(static_cast<int32_t>(value.front()))),
          atCell(Having, term->variable(), value.front(), level, set));
    return cases;
  }
  for (const auto &[first, part] : casesOf(term->operand(0), level, set)) {
    if (term->op() != TermOp::IfThenElse) {
      add(term->operands().size() == 1 ? applyScalar(term->op(), term->sort(), {&first}) : first, part);
      continue;
    }
    for (const auto &[value, smaller] : casesOf(term->operand(isTrue(first) ? 1 : 2), level, part))
      add(value, smaller);
  }
  for (Term operand : term->op() == TermOp::IfThenElse ? ArrayRef<Term>() : term->operands().drop_front())
    for (const auto &[left, part] : std::exchange(cases, {}))
      for (const auto &[right, smaller] : casesOf(operand, level, part))
        add(applyScalar(term->op(), term->sort(), {&left, &right}), smaller);
  return cases;
}

const CommandCertifier::Cases &CommandCertifier::casesOf(Term term, uint32_t level, Set set) {
  constexpr uint32_t MostNesting = 10'000;
  auto [entry, isNew] = known.try_emplace({term, set});
  isTooDeep |= ++nesting > MostNesting;
  if (isNew && !isTooDeep && !sets.isCutOff())
    entry->second = split(term, level, set);
  --nesting;
  return entry->second;
}

SimpleMdd::Set CommandCertifier::where(Term condition, uint32_t level, Set set) {
  known.clear();
  const Cases &cases = casesOf(condition, level, set);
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
  for (const auto &[value, part] : casesOf(write.value, level, set)) {
    isRefuted |= value.numerator < INT32_MIN || value.numerator > INT32_MAX;
    if (isRefuted)
      return None;
    Set before = write.isReadLater ? image(writes.drop_front(), level, part) : part;
    all = sets.unite(all, atCell(Assigned, write.cell, valueOf(value), level, before));
  }
  return write.isReadLater ? all : image(writes.drop_front(), level, all);
}

/// Checks that the set is closed under the commands whose topmost variable is at `level` or below, and updates
/// `isRefuted`. Returns the states in which none of these commands is enabled.
SimpleMdd::Set CommandCertifier::stuck(uint32_t level, Set set) {
  return level == depth ? set : sets.memoized({Stuck, set, None, None}, [&] {
    Set left = sets.map(set, [&](uint32_t, Set rest) { return stuck(level + 1, rest); });
    for (const auto &[command, writes] : rulesFrom[level]) {
      Set enabled = where(command->guard, level, set);
      isRefuted |= (command->fails && enabled != None && !isDeadlock) ||
                   sets.subtract(image(writes, level, enabled), set) != None;
      left = sets.subtract(left, enabled);
    }
    return left;
  });
}

std::optional<bool> CommandCertifier::run() {
  Set all = read(), initial = SimpleMdd::Leaf;
  if (all == None)
    return false;
  for (const StateDiagram::Level &level : reverse(diagram.levels)) {
    SimpleMdd::Branches branches;
    for (Term value : system.cells[level.components.front()].initial)
      branches.emplace_back(valueOf(value->constant()), initial);
    initial = sets.make(std::move(branches));
  }
  rulesFrom.resize(depth);
  for (const Command &command : system.commands)
    addRule(command);
  Set dead = stuck(0, all);
  isRefuted |= sets.subtract(initial, all) != None ||
               (isDeadlock ? where(system.rest, 0, dead) != dead : where(system.violation, 0, all) != None);
  return sets.isCutOff() || isTooDeep ? std::nullopt : std::optional(!isRefuted);
}

std::optional<bool> certifyCommands(const CommandSystem &system, const StateDiagram &set, bool isDeadlock,
                                    const Budget &budget) {
  return CommandCertifier(system, set, isDeadlock, budget).run();
}

} // namespace tenon
