//===- Bookkeeping.cpp - The steps that a short trace leaves out ----------===//

#include "StepMarks.h"

#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/StateNames.h"

using namespace llvm;

namespace tenon {

/// The `for` loops by the beginnings of their heads.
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

/// The loop whose head has this range, or null.
static const ast::LoopStatement *loopWithHeadAround(SMRange range, const ForLoops &loops) {
  auto behind = loops.upper_bound(range.Start.getPointer());
  if (!range.isValid() || behind == loops.begin())
    return nullptr;
  const ast::LoopStatement *loop = std::prev(behind)->second;
  return range.End.getPointer() <= loop->head.End.getPointer() ? loop : nullptr;
}

/// A test that succeeds is shown by its condition, and one that fails by the negation.
static bool findsTrue(const ProgramTransition &test, const ast::LoopStatement &loop) {
  const std::string condition = loop.condition ? quoteOf(loop.condition->range) : "";
  return test.text == condition || test.text == "[" + condition + "]";
}

/// A join waits for other threads, and so is more than bookkeeping.
static bool startsOrEndsThread(const ProgramSystem &system, const Program &program,
                               const ProgramTransition &transition) {
  if (program.isSpawned && transition.from == program.initial)
    return true;
  return any_of(transition.action.stores,
                [&](const ProgramAction::Store &store) { return system.variables[store.variable].linksThreads; });
}

void markBookkeeping(Run &run, const Model &model) {
  const ProgramSystem &system = *run.programs;
  const ForLoops loops = forLoopsOf(model);
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle)) {
    if (step.inPrograms.movers.size() != 1)
      continue;
    const ProgramTransition &transition = transitionAt(system, step.inPrograms.movers.front());
    bool chooses = !transition.chosen.empty() || !step.inPrograms.inputs.empty();
    if (transition.action.label != LabelTable::Tau || chooses)
      continue;
    if (startsOrEndsThread(system, programAt(system, step.inPrograms.movers.front().first), transition)) {
      if (step.reads.empty() && describeValues(step.values, /*withInner=*/false).empty())
        step.bookkeeping = Run::Bookkeeping::Thread;
    } else if (const auto *loop = loopWithHeadAround(transition.range, loops); loop && transition.memories.empty()) {
      bool isExit = step.values.empty() && !findsTrue(transition, *loop);
      step.bookkeeping = isExit ? Run::Bookkeeping::LoopExit : Run::Bookkeeping::Counter;
    }
  }
}

} // namespace tenon
