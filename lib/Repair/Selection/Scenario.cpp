//===- Scenario.cpp - Which threads and statements take part in some runs -===//

#include "Scenario.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Repair/Edits/GivenEdits.h"
#include "tenon/Support/Plural.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// Providers, buffers and memories only serve the threads.
static bool isThreadLeaf(const SystemLeaf &leaf) {
  const ComponentModel *component = leaf.component;
  return component && !component->isBuffer && !component->isShared && component->operations.empty();
}

static uint64_t bitOfLeaf(size_t position) {
  return position < 64 ? uint64_t(1) << position : 0;
}

Scenario::Counts threadsOf(StringRef system, const Model &model) {
  Scenario::Counts counts;
  if (const SystemModel *data = model.findSystem(system))
    for (const SystemLeaf &leaf : make_filter_range(data->leaves, isThreadLeaf))
      ++counts[leaf.component->declaredName];
  return counts;
}

ScenarioRecorder::ScenarioRecorder(StateSpace &space, StringRef system, const Model &model)
    : space(space), model(model), system(model.findSystem(system)), programs(space.programs()) {
  if (programs)
    findWork();
}

/// A step is work if another thread or a goal could notice it, and if it does more than start or join a thread.
void ScenarioRecorder::findWork() {
  auto isData = [&](VariableId id) {
    return programs->variables[id].isShared && !programs->variables[id].linksThreads;
  };
  for (const Program &program : ArrayRef(programs->components).take_front(system->leaves.size())) {
    BitVector &works = isWork.emplace_back(), &left = hasWorkLeft.emplace_back(program.locations.size());
    for (const ProgramTransition &step : program.transitions)
      works.push_back(step.action.label != LabelTable::Tau || any_of(step.action.variablesRead(), isData) ||
                      any_of(step.action.variablesWritten(), isData));
    for (size_t known = SIZE_MAX; std::exchange(known, left.count()) != left.count();)
      for (size_t position = program.transitions.size(); position-- > 0;)
        if (const ProgramTransition &step = program.transitions[position];
            works[position] || (step.to != ErrorLocation && left[step.to]))
          left.set(step.from);
  }
}

void ScenarioRecorder::enter(StateId state) {
  graph.starts.push_back(graph.arcs.size());
  if (!programs || model.spawned.empty())
    return;
  moments.insert(std::exchange(moment, {}));
  for (Place place = space.placeOf(state); auto [position, left] : enumerate(hasWorkLeft))
    if (const Program &program = programs->components[position];
        program.isSpawned && place[position] == program.initial)
      moment.unstarted |= bitOfLeaf(position);
    else if (place[position] != ErrorLocation && left[place[position]] && isThreadLeaf(system->leaves[position]))
      moment.atWork |= bitOfLeaf(position);
}

void ScenarioRecorder::add(const SpaceEdge &edge, std::optional<uint32_t> target) {
  steps.insert(edge.step);
  actions.insert(edge.action);
  if (target && !edge.isCrash)
    graph.arcs.push_back({*target, edge.step});
  for (auto [leaf, transition] : space.transitionsOf(edge.step))
    if (leaf < isWork.size() && isWork[leaf][transition])
      moment.working |= bitOfLeaf(leaf);
}

void ScenarioRecorder::addThreads(Scenario &scenario) const {
  ArrayRef<SystemLeaf> leaves = system->leaves;
  BitVector hasWorked(leaves.size());
  for (uint32_t step : steps)
    for (auto [leaf, transition] : space.transitionsOf(step))
      if (leaf < isWork.size() && isWork[leaf][transition])
        for (std::optional<uint32_t> thread = leaf; thread; thread = leaves[*thread].parent)
          hasWorked.set(*thread);
  for (unsigned leaf : hasWorked.set_bits())
    if (isThreadLeaf(leaves[leaf]))
      ++scenario.threads[leaves[leaf].component->declaredName];

  // For each thread, these have the threads that are at work with it, and those that wait while their parent works.
  std::vector<uint64_t> beside(leaves.size()), handedTo(leaves.size());
  std::set<uint64_t> crowds;
  for (const Moment &one : concat<const Moment>(moments, ArrayRef(moment))) {
    crowds.insert(one.atWork);
    uint64_t prepared = 0;
    for (auto [position, leaf] : enumerate(leaves))
      if (leaf.parent && (one.working & bitOfLeaf(*leaf.parent)))
        prepared |= one.unstarted & bitOfLeaf(position);
    for (uint64_t rest = one.atWork; rest != 0; rest &= rest - 1) {
      beside[countr_zero(rest)] |= one.atWork;
      handedTo[countr_zero(rest)] |= prepared;
    }
  }
  std::map<std::string, uint64_t> families;
  for (auto [first, one] : enumerate(leaves))
    for (auto [second, other] : enumerate(leaves.take_front(64))) {
      if (!isThreadLeaf(one) || !isThreadLeaf(other))
        continue;
      std::pair names(one.component->declaredName, other.component->declaredName);
      families[names.second] |= bitOfLeaf(second);
      if (first == second || one.parent == second || other.parent == first)
        continue;
      if (beside[first] & bitOfLeaf(second))
        scenario.overlaps.insert(names);
      if (handedTo[first] & bitOfLeaf(second))
        scenario.handovers.insert(names);
    }
  for (const auto &[name, family] : families)
    for (uint64_t crowd : crowds)
      scenario.together[name] = std::max<unsigned>(scenario.together[name], popcount(crowd & family));
}

static bool liesWithinText(StringRef part, StringRef whole) {
  return whole.begin() <= part.begin() && part.end() <= whole.end();
}

bool ScenarioRecorder::finishes(std::pair<uint32_t, uint32_t> mover, StringRef statement) const {
  Location next = transitionAt(*programs, mover).to;
  return next != ErrorLocation &&
         none_of(programAt(*programs, mover.first).from(next), [&](const ProgramTransition &step) {
           return step.range.isValid() && liesWithinText(spellingOf(step.range), statement);
         });
}

/// Returns the simple statements and `atomic` blocks of the user's code, without those of the skipped functions.
static std::vector<const ast::Statement *> simpleStatementsOf(const Model &model,
                                                              function_ref<bool(StringRef)> isSkipped) {
  std::vector<const ast::Statement *> statements;
  auto visit = [&](ast::Node node) {
    if (const auto *function = node.as<ast::FunctionStatement>())
      return !isSkipped(function->name.name);
    if (!node.is<ast::StepStatement, ast::ClaimStatement, ast::AtomicStatement>())
      return !node.is<ast::Expr>();
    statements.push_back(node.as<ast::Statement>());
    return false;
  };
  for (const ast::Definition *definition : model.source.definitions)
    if (isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition) &&
        !model.library.contains(definition->name.name))
      ast::walk(definition, visit);
  return statements;
}

static bool mayWait(const ProgramAction &action, const ProgramSystem &programs) {
  auto isShared = [&](VariableId id) { return id < programs.variables.size() && programs.variables[id].isShared; };
  return action.kind == ActionKind::Read || (action.guard && any_of(variablesOf(action.guard), isShared));
}

void ScenarioRecorder::addStatements(Scenario &scenario) const {
  using Form = ast::SimpleStatement::Kind;
  struct Taken {
    StringRef text;
    uint32_t step;
    std::pair<uint32_t, uint32_t> mover;
  };
  std::vector<Taken> taken;
  for (uint32_t step : steps)
    for (auto mover : space.transitionsOf(step))
      if (const ProgramTransition &transition = transitionAt(*programs, mover); transition.range.isValid())
        taken.push_back({spellingOf(transition.range), step, mover});
  // One step may run a whole function, as it does within an `atomic` block.
  auto isInStep = [&](StringRef function) {
    return any_of(taken, [&](const Taken &one) { return one.text.contains(function); });
  };
  SetVector<Scenario::Statement *> numbered;
  DenseSet<const Scenario::Statement *> uncounted;
  DenseMap<uint32_t, SmallVector<size_t, 1>> statementsOf;
  for (const ast::Statement *statement : simpleStatementsOf(model, isInStep)) {
    StringRef text = spellingOf(statement->range);
    Scenario::Statement &known =
        scenario.statements.try_emplace(codeOf(text), Scenario::Statement{text.str()}).first->second;
    const auto *simple = dyn_cast<ast::StepStatement>(statement);
    known.isVisible = simple && is_contained({Form::Label, Form::Write}, simple->step.kind);
    numbered.insert(&known);
    bool runs = false, mayRun = false;
    for (const Taken &one : taken)
      if (liesWithinText(one.text, text)) {
        runs = true;
        known.waits |= !known.isVisible && mayWait(transitionAt(*programs, one.mover).action, *programs);
        if (finishes(one.mover, text))
          statementsOf[one.step].push_back(find(numbered, &known) - numbered.begin());
      } else if (one.text.begin() < text.end() && text.begin() < one.text.end()) {
        mayRun = true;
      }
    known.run += runs;
    known.unrun += !runs && !mayRun;
    if (mayRun || (simple && simple->step.kind == Form::Call))
      uncounted.insert(&known);
  }
  for (auto [statement, count] : zip(numbered, countRepetitions(graph, statementsOf, numbered.size())))
    if (!uncounted.contains(statement))
      statement->repetitions = count;
}

void ScenarioRecorder::addOutcomes(Scenario &scenario) const {
  std::vector<StringRef> heads;
  for (const ast::Definition *definition : model.source.definitions)
    if (!model.library.contains(definition->name.name))
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *test = node.as<ast::IfStatement>())
          for (const ast::IfStatement::Branch &branch : test->branches)
            heads.push_back(spellingOf(branch.head));
        return !node.is<ast::Expr, ast::AtomicStatement>();
      });
  for (uint32_t step : steps)
    for (auto mover : space.transitionsOf(step)) {
      const ProgramTransition &transition = transitionAt(*programs, mover);
      for (StringRef head : heads)
        if (transition.range.isValid() && liesWithinText(spellingOf(transition.range), head))
          scenario.outcomes[codeOf(head)].insert(transition.text);
    }
}

Scenario ScenarioRecorder::finish() const {
  Scenario scenario;
  scenario.actions = actions;
  if (programs) {
    addThreads(scenario);
    addStatements(scenario);
    addOutcomes(scenario);
  }
  return scenario;
}

Scenario scenarioOf(StateSpace &space, StringRef system, const Model &model) {
  ScenarioRecorder recorder(space, system, model);
  std::vector<StateId> states{0};
  std::vector<std::optional<uint32_t>> nodes{0}; // By the states, whose numbers may have gaps.
  for (size_t node = 0; node < states.size(); ++node) {
    recorder.enter(states[node]);
    for (const SpaceEdge &edge : space.edges(states[node])) {
      if (edge.target == ErrorState) {
        recorder.add(edge, std::nullopt);
        continue;
      }
      nodes.resize(std::max<size_t>(nodes.size(), edge.target + size_t(1)));
      if (!nodes[edge.target]) {
        nodes[edge.target] = states.size();
        states.push_back(edge.target);
      }
      recorder.add(edge, nodes[edge.target]);
    }
  }
  return recorder.finish();
}

//===----------------------------------------------------------------------===//
// Comparisons
//===----------------------------------------------------------------------===//

static unsigned countFor(const Scenario::Counts &counts, const std::string &name) {
  auto found = counts.find(name);
  return found == counts.end() ? 0 : found->second;
}

std::vector<std::string> describeLostThreads(const Scenario::Counts &before, const Scenario::Counts &after,
                                             const Model &version) {
  unsigned spare = 0;
  for (const auto &[name, count] : after)
    spare += before.contains(name) ? 0 : count;
  std::vector<std::string> sentences;
  for (const auto &[name, count] : before) {
    unsigned left = countFor(after, name);
    auto hasName = [&, name = StringRef(name)](const ast::Definition *definition) {
      return definition->name.name == name;
    };
    if (count <= spare && none_of(version.source.definitions, hasName))
      spare -= count;
    else if (left == 0)
      sentences.push_back(formatv("no thread of {0} gets to work any more", name));
    else if (left < count)
      sentences.push_back(
          formatv("only {0} of {1} can get to work, and not {2}", countOf(left, "thread"), name, count));
  }
  return sentences;
}

static void addLostOverlaps(const Scenario &before, const Scenario &after, ScenarioChange &change) {
  for (const auto &[one, other] : before.overlaps) {
    bool isKept = one == other ? countFor(after.together, one) >= countFor(before.together, one)
                               : after.overlaps.contains({one, other});
    if (isKept || one > other || !after.threads.contains(one) || !after.threads.contains(other))
      continue;
    bool isHandover = after.handovers.contains({one, other}) || after.handovers.contains({other, one});
    (isHandover ? change.handovers : change.lostOverlaps)
        .push_back(one == other ? "fewer threads of " + one + " can run at the same time"
                                : join_items("", one, " and ", other, " can no longer run at the same time"));
  }
}

static bool isDeadNow(const Scenario::Statement &before, const Scenario::Statement &after) {
  return after.unrun > before.unrun && after.run < before.run;
}

ScenarioChange compareScenarios(const FaultyScenario &before, const Scenario &after, const Model &version) {
  ScenarioChange change;
  change.lostThreads = describeLostThreads(before.all.threads, after.threads, version);
  if (change.lostThreads.empty())
    addLostOverlaps(before.all, after, change);
  auto statementNow = [&](const std::string &code) {
    auto found = after.statements.find(code);
    return found == after.statements.end() ? Scenario::Statement() : found->second;
  };
  for (const auto &[code, old] : before.uninterrupted.statements)
    if (isDeadNow(old, statementNow(code)))
      change.work.dead.push_back(code);
  for (const auto &[code, old] : before.good.statements)
    if (old.waits && statementNow(code).run < old.run)
      (isDeadNow(old, statementNow(code)) ? change.work.deadWaits : change.work.otherWaits).push_back(code);
  for (const auto &[code, old] : before.good.statements) {
    auto now = after.statements.find(code);
    std::optional<Repetitions> left = now == after.statements.end() ? Repetitions() : now->second.repetitions;
    if (old.repetitions && left && left->least < old.repetitions->least)
      change.work.skipped.push_back(code);
  }
  for (const auto &[code, old] : before.all.outcomes)
    if (auto now = after.outcomes.find(code); now != after.outcomes.end() && !std::ranges::includes(now->second, old))
      change.work.decided.push_back(code);
  for (const auto &[code, old] : before.all.statements)
    if (std::optional<Repetitions> left = statementNow(code).repetitions;
        old.repetitions && left && left->most < old.repetitions->most)
      change.work.capped.push_back(code);
  for (const auto &[code, now] : after.statements) {
    auto found = before.good.statements.find(code);
    if (found == before.good.statements.end())
      continue;
    const Scenario::Statement &old = found->second;
    if (old.run != 0 && now.run != 0)
      change.work.running.push_back(code);
    if (isDeadNow(old, now))
      change.deadCode.insert(quotedCode(now.text));
    if (!old.repetitions || !now.repetitions || now.run == 0 || now.run + now.unrun < old.run + old.unrun)
      continue;
    if (now.repetitions->most < old.repetitions->least)
      change.work.shortened.push_back(code);
    if (now.isVisible && now.repetitions->most < old.repetitions->most && old.repetitions->most != Repetitions::Endless)
      change.rarer.insert(quotedCode(now.text));
  }
  return change;
}

} // namespace tenon
