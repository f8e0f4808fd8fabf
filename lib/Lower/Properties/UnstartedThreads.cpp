//===- UnstartedThreads.cpp - Threads that a run never starts -------------===//

#include "tenon/Lower/Properties/UnstartedThreads.h"

#include "tenon/Lower/Properties/Targets.h"

using namespace llvm;

namespace tenon {

/// Blocks an action from setting a thread's flag `runs` if it is already set. No run spawns a thread twice, so this
/// affects only a thread that has set the flag itself to stay unstarted.
static void blockSecondSpawn(ProgramAction &action, Term runs, TermContext &terms) {
  for (const ProgramAction::Store &store : action.stores)
    if (store.variable == runs->variable()) {
      Term spawns = terms.substitute(store.value, [&](VariableId id) {
        return declaredVariable(id) == store.variable ? terms.boolean(false) : nullptr;
      });
      addGuard(action, terms.notOf(terms.andOf({runs, spawns})), terms);
    }
  for (ProgramAction &half : action.halves)
    blockSecondSpawn(half, runs, terms);
}

static void addStayUnstartedStep(Program &thread, ProgramSystem &system) {
  TermContext &terms = *system.terms;
  ProgramTransition stay = thread.transitionsFrom(thread.initial).front();
  Term runs = variableTermsOf(stay.action.guard).front();
  for (Program &program : system.components)
    for (ProgramTransition &transition : program.transitions)
      blockSecondSpawn(transition.action, runs, terms);
  stay.action = ProgramAction::assignment(runs->variable(), terms.boolean(true));
  addGuard(stay.action, terms.notOf(runs), terms);
  stay.remark = "is never started";
  stay.traceNotes = {stay.remark.str()};
  stay.to = static_cast<Location>(thread.locations.size());
  thread.locations.push_back({"NeverStarted", /*accepting=*/true, /*end=*/false, stay.range, /*idle=*/true});
  auto behindStart = std::ranges::upper_bound(thread.transitions, thread.initial, {}, &ProgramTransition::from);
  thread.transitions.insert(behindStart, std::move(stay));
}

void addStayUnstartedSteps(ProgramSystem &system) {
  for (Program &program : system.components)
    if (program.isSpawned && !program.locations[program.initial].accepting)
      addStayUnstartedStep(program, system);
}

bool isStayUnstartedStep(const Program &program, const ProgramTransition &transition) {
  // The start step's guard is the thread's flag, and the stay-unstarted step's guard is its negation.
  Term guard = transition.action.guard;
  return program.isSpawned && transition.from == program.initial && guard && guard->op() == TermOp::Not;
}

} // namespace tenon
