//===- Bookkeeping.cpp - The steps that a short trace leaves out ----------===//

#include "StepMarks.h"

#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

/// The `for` loops of a model, keyed by the source position at which each loop's header begins.
using ForLoops = std::map<const char *, const ast::LoopStatement *>;

static ForLoops forLoopsOf(const Model &model) {
  ForLoops loops;
  for (const ast::Definition *definition : model.source.definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *loop = node.as<ast::LoopStatement>(); loop && loop->form == ast::LoopStatement::Form::For)
        loops[loop->head.Start.getPointer()] = loop;
      return true;
    });
  return loops;
}

/// Returns the `for` loop whose header contains this source range, or null.
static const ast::LoopStatement *loopWithHeaderContaining(SMRange range, const ForLoops &loops) {
  auto behind = loops.upper_bound(range.Start.getPointer());
  if (!range.isValid() || behind == loops.begin())
    return nullptr;
  const ast::LoopStatement *loop = std::prev(behind)->second;
  return range.End.getPointer() <= loop->head.End.getPointer() ? loop : nullptr;
}

/// Returns the source positions of the `spawn` calls that pass arguments.
static std::set<const char *> spawnsWithArguments(const Model &model) {
  std::set<const char *> starts;
  for (const ast::Definition *definition : model.source.definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *call = node.as<ast::CallExpr>();
          call && call->label && call->label->form == ast::CallForm::Spawn && !call->arguments.empty())
        starts.insert(call->range.Start.getPointer());
      if (const auto *statement = node.as<ast::StepStatement>();
          statement && !statement->step.arguments.empty() && statement->step.target->form == ast::CallForm::Spawn)
        starts.insert(statement->range.Start.getPointer());
      return true;
    });
  return starts;
}

/// Returns true if `test` is the transition that a loop takes when its condition is true. That transition has the
/// condition as its text, whereas the exiting one has the negation.
static bool entersLoopBody(const ProgramTransition &test, const ast::LoopStatement &loop) {
  const std::string condition = loop.condition ? shortSourceText(loop.condition->range) : "";
  return test.text == condition || test.text == "[" + condition + "]";
}

/// Whether a transition starts a thread or signals its end. A join does not count, because it waits for other threads.
static bool startsOrEndsThread(const ProgramSystem &system, const Program &program,
                               const ProgramTransition &transition) {
  if (program.isSpawned && transition.from == program.initial)
    return true;
  return any_of(transition.action.stores,
                [&](const ProgramAction::Store &store) { return system.variables[store.variable].linksThreads; });
}

void keepFinalCountersShown(MutableArrayRef<Run::Step> trace, ArrayRef<std::vector<Run::MemoryAccess>> uses,
                            ArrayRef<uint32_t> needed) {
  std::set<uint32_t> live(needed.begin(), needed.end());
  // The threads whose next step is in a loop body. The report shows their counter values beside that step.
  StringSet<> inLoopBody;
  for (size_t position = trace.size(); position-- > 0;) {
    Run::Step &step = trace[position];
    const Run::Bookkeeping role = step.bookkeeping;
    if (role == Run::Bookkeeping::LoopExit)
      inLoopBody.erase(threadOf(step));
    else if (role != Run::Bookkeeping::LoopCounter)
      inLoopBody.insert(threadOf(step));
    for (const Run::MemoryAccess &use : uses[position])
      if (use.isWrite && live.erase(use.object) != 0 && role == Run::Bookkeeping::LoopCounter &&
          !inLoopBody.contains(threadOf(step)))
        step.bookkeeping = Run::Bookkeeping::None;
    for (const Run::MemoryAccess &use : uses[position])
      if (!use.isWrite && role == Run::Bookkeeping::None)
        live.insert(use.object);
  }
}

static bool containsIdentifier(StringRef text, StringRef name) {
  auto isInName = [](char c) { return isAlnum(c) || c == '_'; };
  while (!(text = text.drop_until(isInName)).empty()) {
    if (text.take_while(isInName) == name)
      return true;
    text = text.drop_while(isInName);
  }
  return false;
}

/// A short trace hides the step that updates a loop counter, and shows the new value beside the thread's next step.
/// This keeps the update visible if that next step is in a called function, where the counter's name means another
/// variable.
static void keepAmbiguousCountersShown(Run &run, const ForLoops &loops) {
  struct CounterUpdate {
    Run::Step *step;
    SMRange loop;
  };
  StringMap<std::vector<CounterUpdate>> hiddenUpdates;
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle)) {
    if (step.omittedSteps)
      hiddenUpdates.clear();
    if (step.programMove.movers.empty())
      continue;
    auto own = find_if(step.statements, [&](const Run::Statement &one) { return one.component == threadOf(step); });
    const SMRange range = own == step.statements.end() ? SMRange() : own->source.range;
    std::vector<CounterUpdate> &counters = hiddenUpdates[threadOf(step)];
    for (auto [counting, loop] : counters) {
      bool isInLoop =
          loop.Start.getPointer() <= range.Start.getPointer() && range.Start.getPointer() < loop.End.getPointer();
      for (const Valuation &value : counting->values)
        if (!isInLoop && value.sourcePath &&
            containsIdentifier(step.textWithoutReads(), value.sourcePath->variableName))
          counting->bookkeeping = Run::Bookkeeping::None;
    }
    const ast::LoopStatement *loop = loopWithHeaderContaining(range, loops);
    if (step.bookkeeping == Run::Bookkeeping::None || step.bookkeeping == Run::Bookkeeping::LoopExit) {
      counters.clear();
    } else if (loop && !step.values.empty()) {
      erase_if(counters, [&](const CounterUpdate &earlier) { return earlier.loop.Start == loop->range.Start; });
      counters.push_back({&step, loop->range});
    }
  }
}

/// Keeps the `spawn` of the failing thread visible if it passes arguments. A thread's parameters are constants, so no
/// other step shows them.
static void keepFailingSpawnShown(Run &run, const Model &model) {
  const ProgramSystem &system = *run.programs;
  auto culprit = std::ranges::find(system.components, run.failingComponent, &Program::name);
  if (!run.failure || culprit == system.components.end() || !culprit->isSpawned)
    return;
  std::vector<VariableId> flags;
  for (const ProgramTransition &start : culprit->transitionsFrom(culprit->initial))
    if (start.action.guard)
      append_range(flags, variablesOf(start.action.guard));
  const std::set<const char *> spawns = spawnsWithArguments(model);
  for (Run::Step &step : reverse(run.trace)) {
    if (step.programMove.movers.size() != 1 || threadOf(step) == run.failingComponent)
      continue;
    const ProgramTransition &transition = transitionAt(system, step.programMove.movers.front());
    if (none_of(transition.action.stores,
                [&](const ProgramAction::Store &store) { return is_contained(flags, store.variable); }))
      continue;
    if (auto spawn = spawns.lower_bound(transition.range.Start.getPointer());
        spawn != spawns.end() && *spawn < transition.range.End.getPointer())
      step.bookkeeping = Run::Bookkeeping::None;
    return;
  }
}

/// Returns the variables that the waiting threads and the goal's condition read in the last state of a run.
static std::vector<VariableId> variablesReadAtEnd(const Run &run) {
  std::vector<VariableId> read = awaitedVariables(run);
  for (auto [id, variable] : enumerate(run.programs->variables))
    if (run.condition && std::ranges::count(run.condition->values, variable.name, &Valuation::variable) != 0)
      read.push_back(id);
  return read;
}

void markBookkeepingSteps(Run &run, const Model &model) {
  const ProgramSystem &system = *run.programs;
  const ForLoops loops = forLoopsOf(model);
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle)) {
    if (step.programMove.movers.size() != 1)
      continue;
    const ProgramTransition &transition = transitionAt(system, step.programMove.movers.front());
    bool chooses = !transition.chosenValues.empty() || !step.programMove.inputs.empty();
    if (transition.action.label != LabelTable::Tau || chooses)
      continue;
    if (startsOrEndsThread(system, programAt(system, step.programMove.movers.front().first), transition)) {
      if (step.readsText.empty() && describeValues(step.values, /*withInternal=*/false).empty())
        step.bookkeeping = Run::Bookkeeping::ThreadStartOrEnd;
    } else if (const auto *loop = loopWithHeaderContaining(transition.range, loops);
               loop && transition.sharedVariableOwners.empty()) {
      bool isExit = step.values.empty() && !entersLoopBody(transition, *loop);
      step.bookkeeping = isExit ? Run::Bookkeeping::LoopExit : Run::Bookkeeping::LoopCounter;
    }
  }
  keepFailingSpawnShown(run, model);
  keepAmbiguousCountersShown(run, loops);
  if (std::ranges::count(run.trace, Run::Bookkeeping::LoopCounter, &Run::Step::bookkeeping) != 0)
    if (std::vector<std::vector<Run::MemoryAccess>> uses = accessesOfSteps(run); !uses.empty())
      keepFinalCountersShown(run.trace, uses, variablesReadAtEnd(run));
}

} // namespace tenon
