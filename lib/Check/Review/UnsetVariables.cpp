//===- UnsetVariables.cpp - Invariants about what never changes -----------===//

#include "UnsetVariables.h"

#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Advice.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

void remarkOnUnsetVariables(const Answer &invariant, Lowering &lowering, const CheckOptions &options) {
  const Model &model = lowering.theModel();
  const SystemModel &data = *model.findSystem(invariant.system);
  const ObserverModel &observer = *model.findObserver(invariant.property);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  std::shared_ptr<const BoundObserver> bound = bindObserver(observer, data, model, unheard);
  Lowered<ProgramSystem> system =
      bound ? lowerSystem(data, lowering, {.keepsChoices = true, .isHasty = true}) : notLowered();
  if (!system)
    return;
  DenseSet<VariableId> watched;
  for (Monitor monitor = lowerMonitor(*bound, data, *system);
       const ProgramTransition &test : monitor.program.transitions)
    for (VariableId id : test.action.variablesRead())
      watched.insert(id);
  if (any_of(watched,
             [&](VariableId id) { return is_contained(invariant.changedVariables, system->variables[id].name); }))
    return;

  // Redirect each step that sets one of the variables to ERROR. The invariant holds, so the system reaches ERROR in no
  // other way.
  SetVector<const char *> statements;
  SmallVector<SMRange> setters;
  for (Program &component : system->components)
    for (ProgramTransition &transition : component.transitions)
      if (ProgramAction &action = transition.action;
          any_of(action.stores, [&](const auto &store) { return watched.contains(store.variable); })) {
        transition.to = ErrorLocation;
        // Drop the step's stores and its failure condition, which would only take time to compile.
        if (!action.communicates() && action.halves.empty() && !system->bound) {
          action.stores.clear();
          action.defined = nullptr;
          if (action.kind == ActionKind::Assign)
            action.kind = ActionKind::Event;
        }
        if (transition.range.isValid() && !component.isBuffer && statements.insert(transition.range.Start.getPointer()))
          setters.push_back(transition.range);
      }
  Budget share;
  share.inherit(lowering.theBudget());
  share.limitWork(2 * invariant.work + options.engines->schedule().firstRoundWork);
  Task task{.aim = SafetyAim{.wantedCounterexample = WantedCounterexample::None}, .programs = &*system};
  if (watched.empty() || decide(task, *options.engines, share).verdict() != Verdict::Holds)
    return;
  Diagnostic &remark = lowering.theDiagnostics().remark(Warning::NeverSet, observer.range,
                                                        "'" + invariant.property + "' holds in " + invariant.system +
                                                            ", but no statement that sets its variables ever runs");
  constexpr size_t MaxNotes = 3;
  for (SMRange setter : ArrayRef(setters).take_front(MaxNotes))
    remark.note(setter, "`" + shortSourceText(setter) + "` never runs");
  if (userHasCommandLine)
    remark.note("`tenon check --coverage` lists all that no run reaches");
}

} // namespace tenon
