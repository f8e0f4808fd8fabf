//===- Processes.cpp - The states of a process of plain FSP ---------------===//
//
// The rules that this file implements are in docs/semantics.md, Transition systems of processes.
//
//===----------------------------------------------------------------------===//

#include "Processes.h"

#include "ComposedFirst.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {
namespace {

class ProcessBuilder {
public:
  ProcessBuilder(const ast::ProcessDefinition &definition, ArrayRef<LabelWords> arguments, Definitions &file)
      : definition(definition), file(file), definitionScope(file, definition, definition.parameters, arguments),
        renaming(definitionScope.renamingOf(definition.relabels)),
        hidingSet(definition.hiding ? definitionScope.hidingSetOf(*definition.hiding) : HidingSet()) {}

  Process run();

private:
  /// The actions of an alternative `a -> b -> P` that have no transitions yet, and the state in which they start.
  struct PendingActionSequence {
    State from;
    ArrayRef<const ast::Action *> actions;
    const ast::ProcessBody *body;
    PlainScope scope;
  };

  State addState() {
    states.emplace_back();
    return states.size() - 1;
  }
  void forEachLocalProcess(function_ref<void(const ast::LocalProcess &, State, const PlainScope &)> visit);
  const SmallVector<uint32_t, 1> &actionsOf(const LabelWords &label);
  void addTransitions(State from, const LabelWords &label, State to, SMRange range = {});
  void expandPendingSequences();
  State stateOf(const ast::ProcessBody *body, const PlainScope &scope);
  State stateOf(const ast::ReferenceBody &reference, const PlainScope &scope);
  State addSequentialCopy(State next, const Process &first);
  State resolveAlias(State state);
  void keepReachable(State start);

  const ast::ProcessDefinition &definition;
  Definitions &file;
  const PlainScope definitionScope;
  const Renaming renaming;
  const HidingSet hidingSet;
  enum : State { Stop, End, FirstLocal };
  std::vector<Process::StateInfo> states{{}, {.isEnd = true}};
  std::map<std::pair<StringRef, LabelWords>, State> stateOfLocalProcess;
  std::map<State, State> aliases;
  std::vector<PendingActionSequence> pendingSequences;
  std::map<LabelWords, SmallVector<uint32_t, 1>> actionsOfSourceLabel;
  std::map<LabelWords, uint32_t> alphabetIndexOfLabel;
  Process result;
};

} // namespace

/// Visits each local process once for every combination of its indices, and gives each such instance a state.
void ProcessBuilder::forEachLocalProcess(
    function_ref<void(const ast::LocalProcess &, State, const PlainScope &)> visit) {
  for (const ast::LocalProcess &local : definition.locals)
    definitionScope.forEachExpansion(local.indices, [&](const LabelWords &indices, const PlainScope &scope) {
      auto [entry, isNew] = stateOfLocalProcess.try_emplace({local.name.name, indices});
      if (isNew)
        entry->second = addState();
      if (file.canContinue(states.size()))
        visit(local, entry->second, scope);
    });
}

/// Returns the alphabet positions that a label has after relabelling and then hiding, and adds them if they are new.
const SmallVector<uint32_t, 1> &ProcessBuilder::actionsOf(const LabelWords &label) {
  auto [entry, isNew] = actionsOfSourceLabel.try_emplace(label);
  for (const LabelWords &image : isNew ? renaming.imagesOf(label) : std::vector<LabelWords>()) {
    bool isHidden = hidingSet.hides(image);
    if (!isHidden && alphabetIndexOfLabel.try_emplace(image, result.alphabet.size()).second)
      result.alphabet.push_back(image);
    entry->second.push_back(isHidden ? Process::Silent : alphabetIndexOfLabel.at(image));
  }
  return entry->second;
}

void ProcessBuilder::addTransitions(State from, const LabelWords &label, State to, SMRange range) {
  for (uint32_t action : actionsOf(label))
    states[from].transitions.push_back({action, to, range});
}

void ProcessBuilder::expandPendingSequences() {
  while (!pendingSequences.empty() && file.canContinue(states.size())) {
    PendingActionSequence chain = std::move(pendingSequences.back());
    pendingSequences.pop_back();
    const ast::Action &action = *chain.actions.front();
    if (action.kind != ast::Action::Kind::Label)
      return file.giveUp("a process has an action of a component");
    chain.scope.forEachExpansion(action.label->parts, [&](const LabelWords &label, const PlainScope &scope) {
      State next = chain.actions.size() == 1 ? stateOf(chain.body, scope) : addState();
      if (chain.actions.size() > 1)
        pendingSequences.push_back({next, chain.actions.drop_front(), chain.body, scope});
      addTransitions(chain.from, label, next, action.range);
    });
  }
}

/// Returns the state for a process body, and queues its alternatives, except those that `when` or `if` excludes.
State ProcessBuilder::stateOf(const ast::ProcessBody *body, const PlainScope &scope) {
  if (!body)
    return Stop;
  if (const auto *conditional = dyn_cast<ast::IfBody>(body))
    return stateOf(scope.branchOf(*conditional), scope);
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(body))
    return stateOf(*reference, scope);
  State state = addState();
  for (const ast::Alternative *alternative : reverse(cast<ast::ChoiceBody>(body)->alternatives))
    if (!alternative->guard || scope.numberOf(*alternative->guard) != 0)
      pendingSequences.push_back({state, alternative->actions, alternative->body, scope});
  return state;
}

/// Returns the state of a reference such as `Q[e]`, which is ERROR if the index is out of range.
State ProcessBuilder::stateOf(const ast::ReferenceBody &reference, const PlainScope &scope) {
  StringRef name = reference.target.name;
  LabelWords indices;
  for (const LabelWords &value : scope.valuesOf(reference.indices))
    append_range(indices, value);
  State state = ErrorState;
  if (auto local = stateOfLocalProcess.find({name, indices}); local != stateOfLocalProcess.end())
    state = local->second;
  else if (name == "STOP" || name == "END")
    state = name == "END" ? End : Stop;
  for (const ast::SequentialCall &call : reverse(reference.calls)) {
    const ast::Definition *called = file.findCompositionOperand(call.name.name);
    if (isa_and_nonnull<ast::ComponentDefinition>(called)) // A component cannot be a part of a sequential composition.
      called = file.find<ast::CompositeDefinition>(call.name.name);
    if (called)
      state = addSequentialCopy(state, processOf(*called, scope.valuesOf(call.arguments), file));
  }
  return state;
}

/// Adds a copy of the process `first` that continues in the state `next` instead of its END. Returns the copy's start.
State ProcessBuilder::addSequentialCopy(State next, const Process &first) {
  for (const LabelWords &label : first.alphabet)
    actionsOf(label);
  auto copyOf = [&, base = static_cast<State>(states.size())](State state) {
    return state == ErrorState ? ErrorState : first.states[state].isEnd ? next : base + state;
  };
  for (const Process::StateInfo &place : first.states) {
    State copy = addState();
    states[copy].isIdle = place.isIdle;
    for (const auto &[action, target, range] : place.transitions)
      if (action == Process::Silent)
        states[copy].transitions.push_back({action, copyOf(target), range});
      else
        addTransitions(copy, first.alphabet[action], copyOf(target), range);
  }
  return copyOf(0);
}

/// Returns the state that an alias leads to. A definition such as `P = Q` makes P an alias of Q.
State ProcessBuilder::resolveAlias(State state) {
  SmallVector<State> names;
  for (; aliases.contains(state) && file.canContinue(names.size()); state = aliases.at(state))
    names.push_back(state);
  for (State name : names)
    aliases[name] = state;
  return state;
}

/// Copies the states that are reachable from `start` to the result. The labels of the others stay in the alphabet.
void ProcessBuilder::keepReachable(State start) {
  std::vector<State> order{start};
  std::map<State, State> numbers{{start, 0}, {ErrorState, ErrorState}};
  while (result.states.size() < order.size()) {
    Process::StateInfo &place = result.states.emplace_back(std::move(states[order[result.states.size()]]));
    for (Process::Transition &transition : place.transitions) {
      auto [entry, isNew] = numbers.try_emplace(resolveAlias(transition.target), order.size());
      if (isNew)
        order.push_back(entry->first);
      transition.target = entry->second;
    }
  }
}

Process ProcessBuilder::run() {
  std::vector<std::pair<const ast::LocalProcess *, State>> marked;
  forEachLocalProcess([&](const ast::LocalProcess &local, State state, const PlainScope &) {
    if (local.idle || local.accepting)
      marked.emplace_back(&local, state);
  });
  // If any local process is marked `idle` or accepting, each `P = STOP` keeps its own state. Otherwise a mark on P
  // would apply to every STOP.
  forEachLocalProcess([&](const ast::LocalProcess &local, State state, const PlainScope &scope) {
    if (State body = stateOf(local.body, scope); body != Stop || marked.empty())
      aliases[state] = body;
    expandPendingSequences();
  });
  for (auto [local, name] : marked)
    if (State state = resolveAlias(name); state != ErrorState) {
      states[state].isIdle |= local->idle;
      if (local->accepting && local->indices.empty())
        addTransitions(state, {"@" + local->name.name.str()}, state);
    }
  for (const LabelWords &label :
       definition.extension ? definitionScope.membersOf(*definition.extension) : std::vector<LabelWords>())
    actionsOf(label);
  if (stateOfLocalProcess.empty() || resolveAlias(FirstLocal) == ErrorState) {
    result.states.emplace_back().transitions.push_back({Process::Silent, ErrorState});
    return std::move(result);
  }
  keepReachable(resolveAlias(FirstLocal));
  if (definition.modifiers.property)
    makeProperty(result);
  return std::move(result);
}

void makeProperty(Process &process) {
  for (Process::StateInfo &place : process.states) {
    BitVector missing(process.alphabet.size(), true);
    for (const Process::Transition &transition : place.transitions)
      if (transition.action != Process::Silent)
        missing.reset(transition.action);
    for (uint32_t action : missing.set_bits())
      place.transitions.push_back({action, ErrorState});
    place.isEnd = place.isIdle = false;
  }
}

const Process &processOf(const ast::Definition &definition, ArrayRef<LabelWords> arguments, Definitions &file) {
  auto [entry, isNew] = file.processCache.try_emplace({&definition, arguments});
  Process &process = entry->second;
  if (!isNew)
    return process;
  process.states.resize(1);
  SaveAndRestore deeper(file.nestingDepth, file.nestingDepth + 1);
  if (!file.canContinue())
    return process;
  const auto *written = dyn_cast<ast::ProcessDefinition>(&definition);
  std::optional<Process> own;
  if (written && !written->modifiers.minimal) {
    own = ProcessBuilder(*written, arguments, file).run();
    if (written->modifiers.deterministic)
      own = determinized(*own, file);
  } else if (isComposedByInterpreter(definition, file)) {
    own = processOf(assembleAsSingleLeaf(definition, arguments, file), {}, file);
  }
  return process = own ? std::move(*own) : file.translate(definition, arguments);
}

} // namespace tenon::reference
