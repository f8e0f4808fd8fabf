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

class ProcessWriter {
public:
  ProcessWriter(const ast::ProcessDefinition &definition, ArrayRef<Words> arguments, Definitions &file)
      : definition(definition), file(file), top(file, definition, definition.parameters, arguments),
        renaming(top.renamingOf(definition.relabels)),
        concealment(definition.hiding ? top.hidingSetOf(*definition.hiding) : HidingSet()) {}

  Process run();

private:
  /// The actions of an alternative `a -> b -> P` that have no transitions yet, and the state in which they start.
  struct Chain {
    State from;
    ArrayRef<const ast::Action *> actions;
    const ast::ProcessBody *body;
    PlainScope scope;
  };

  State addState() {
    states.emplace_back();
    return states.size() - 1;
  }
  void forEachLocal(function_ref<void(const ast::LocalProcess &, State, const PlainScope &)> visit);
  const SmallVector<uint32_t, 1> &actionsOf(const Words &label);
  void add(State from, const Words &label, State to, SMRange range = {});
  void followChains();
  State stateOf(const ast::ProcessBody *body, const PlainScope &scope);
  State stateOf(const ast::ReferenceBody &reference, const PlainScope &scope);
  State runBefore(State next, const Process &first);
  State resolved(State state);
  void keepReachable(State start);

  const ast::ProcessDefinition &definition;
  Definitions &file;
  const PlainScope top;
  const Renaming renaming;
  const HidingSet concealment;
  enum : State { Stop, End, FirstLocal };
  std::vector<Process::Place> states{{}, {.isEnd = true}};
  std::map<std::pair<StringRef, Words>, State> locals;
  std::map<State, State> aliases;
  std::vector<Chain> chains;
  std::map<Words, SmallVector<uint32_t, 1>> written;
  std::map<Words, uint32_t> positions;
  Process result;
};

} // namespace

/// Visits each local process once for every combination of its indices, and gives each such instance a state.
void ProcessWriter::forEachLocal(function_ref<void(const ast::LocalProcess &, State, const PlainScope &)> visit) {
  for (const ast::LocalProcess &local : definition.locals)
    top.forEach(local.indices, [&](const Words &indices, const PlainScope &scope) {
      auto [entry, isNew] = locals.try_emplace({local.name.name, indices});
      if (isNew)
        entry->second = addState();
      if (file.canContinue(states.size()))
        visit(local, entry->second, scope);
    });
}

/// Returns the alphabet positions that a label has after relabelling and then hiding, and adds them if they are new.
const SmallVector<uint32_t, 1> &ProcessWriter::actionsOf(const Words &label) {
  auto [entry, isNew] = written.try_emplace(label);
  for (const Words &image : isNew ? renaming.imagesOf(label) : std::vector<Words>()) {
    bool isHidden = concealment.hides(image);
    if (!isHidden && positions.try_emplace(image, result.alphabet.size()).second)
      result.alphabet.push_back(image);
    entry->second.push_back(isHidden ? Process::Silent : positions.at(image));
  }
  return entry->second;
}

void ProcessWriter::add(State from, const Words &label, State to, SMRange range) {
  for (uint32_t action : actionsOf(label))
    states[from].transitions.push_back({action, to, range});
}

void ProcessWriter::followChains() {
  while (!chains.empty() && file.canContinue(states.size())) {
    Chain chain = std::move(chains.back());
    chains.pop_back();
    const ast::Action &action = *chain.actions.front();
    if (action.kind != ast::Action::Kind::Label)
      return file.giveUp("a process has an action of a component");
    chain.scope.forEach(action.label->parts, [&](const Words &label, const PlainScope &scope) {
      State next = chain.actions.size() == 1 ? stateOf(chain.body, scope) : addState();
      if (chain.actions.size() > 1)
        chains.push_back({next, chain.actions.drop_front(), chain.body, scope});
      add(chain.from, label, next, action.range);
    });
  }
}

/// Returns the state for a process body, and queues its alternatives, except those that `when` or `if` excludes.
State ProcessWriter::stateOf(const ast::ProcessBody *body, const PlainScope &scope) {
  if (!body)
    return Stop;
  if (const auto *conditional = dyn_cast<ast::IfBody>(body))
    return stateOf(scope.branchOf(*conditional), scope);
  if (const auto *reference = dyn_cast<ast::ReferenceBody>(body))
    return stateOf(*reference, scope);
  State state = addState();
  for (const ast::Alternative *alternative : reverse(cast<ast::ChoiceBody>(body)->alternatives))
    if (!alternative->guard || scope.numberOf(*alternative->guard) != 0)
      chains.push_back({state, alternative->actions, alternative->body, scope});
  return state;
}

/// Returns the state of a reference such as `Q[e]`, which is ERROR if the index is out of range.
State ProcessWriter::stateOf(const ast::ReferenceBody &reference, const PlainScope &scope) {
  StringRef name = reference.target.name;
  Words indices;
  for (const Words &value : scope.valuesOf(reference.indices))
    append_range(indices, value);
  State state = ErrorState;
  if (auto local = locals.find({name, indices}); local != locals.end())
    state = local->second;
  else if (name == "STOP" || name == "END")
    state = name == "END" ? End : Stop;
  for (const ast::SequentialCall &call : reverse(reference.calls)) {
    const ast::Definition *called = file.operand(call.name.name);
    if (isa_and_nonnull<ast::ComponentDefinition>(called)) // A component cannot be a part of a sequential composition.
      called = file.find<ast::CompositeDefinition>(call.name.name);
    if (called)
      state = runBefore(state, processOf(*called, scope.valuesOf(call.arguments), file));
  }
  return state;
}

/// Adds a copy of the process `first` that continues in the state `next` instead of its END. Returns the copy's start.
State ProcessWriter::runBefore(State next, const Process &first) {
  for (const Words &label : first.alphabet)
    actionsOf(label);
  auto copyOf = [&, base = static_cast<State>(states.size())](State state) {
    return state == ErrorState ? ErrorState : first.states[state].isEnd ? next : base + state;
  };
  for (const Process::Place &place : first.states) {
    State copy = addState();
    states[copy].isIdle = place.isIdle;
    for (const auto &[action, target, range] : place.transitions)
      if (action == Process::Silent)
        states[copy].transitions.push_back({action, copyOf(target), range});
      else
        add(copy, first.alphabet[action], copyOf(target), range);
  }
  return copyOf(0);
}

/// Returns the state that an alias leads to. A definition such as `P = Q` makes P an alias of Q.
State ProcessWriter::resolved(State state) {
  SmallVector<State> names;
  for (; aliases.contains(state) && file.canContinue(names.size()); state = aliases.at(state))
    names.push_back(state);
  for (State name : names)
    aliases[name] = state;
  return state;
}

/// Copies the states that are reachable from `start` to the result. The labels of the others stay in the alphabet.
void ProcessWriter::keepReachable(State start) {
  std::vector<State> order{start};
  std::map<State, State> numbers{{start, 0}, {ErrorState, ErrorState}};
  while (result.states.size() < order.size()) {
    Process::Place &place = result.states.emplace_back(std::move(states[order[result.states.size()]]));
    for (Process::Transition &transition : place.transitions) {
      auto [entry, isNew] = numbers.try_emplace(resolved(transition.target), order.size());
      if (isNew)
        order.push_back(entry->first);
      transition.target = entry->second;
    }
  }
}

Process ProcessWriter::run() {
  std::vector<std::pair<const ast::LocalProcess *, State>> marked;
  forEachLocal([&](const ast::LocalProcess &local, State state, const PlainScope &) {
    if (local.idle || local.accepting)
      marked.emplace_back(&local, state);
  });
  // If any local process is marked `idle` or accepting, each `P = STOP` keeps its own state. Otherwise a mark on P would
  // apply to every STOP.
  forEachLocal([&](const ast::LocalProcess &local, State state, const PlainScope &scope) {
    if (State body = stateOf(local.body, scope); body != Stop || marked.empty())
      aliases[state] = body;
    followChains();
  });
  for (auto [local, name] : marked)
    if (State state = resolved(name); state != ErrorState) {
      states[state].isIdle |= local->idle;
      if (local->accepting && local->indices.empty())
        add(state, {"@" + local->name.name.str()}, state);
    }
  for (const Words &label : definition.extension ? top.membersOf(*definition.extension) : std::vector<Words>())
    actionsOf(label);
  if (locals.empty() || resolved(FirstLocal) == ErrorState) {
    result.states.emplace_back().transitions.push_back({Process::Silent, ErrorState});
    return std::move(result);
  }
  keepReachable(resolved(FirstLocal));
  if (definition.modifiers.property)
    makeProperty(result);
  return std::move(result);
}

void makeProperty(Process &process) {
  for (Process::Place &place : process.states) {
    BitVector missing(process.alphabet.size(), true);
    for (const Process::Transition &transition : place.transitions)
      if (transition.action != Process::Silent)
        missing.reset(transition.action);
    for (uint32_t action : missing.set_bits())
      place.transitions.push_back({action, ErrorState});
    place.isEnd = place.isIdle = false;
  }
}

const Process &processOf(const ast::Definition &definition, ArrayRef<Words> arguments, Definitions &file) {
  auto [entry, isNew] = file.processes.try_emplace({&definition, arguments});
  Process &process = entry->second;
  if (!isNew)
    return process;
  process.states.resize(1);
  SaveAndRestore deeper(file.depth, file.depth + 1);
  if (!file.canContinue())
    return process;
  const auto *written = dyn_cast<ast::ProcessDefinition>(&definition);
  std::optional<Process> own;
  if (written && !written->modifiers.minimal) {
    own = ProcessWriter(*written, arguments, file).run();
    if (written->modifiers.deterministic)
      own = determinized(*own, file);
  } else if (isProductOfLeaves(definition, file)) {
    own = processOf(partOf(definition, arguments, file), {}, file);
  }
  return process = own ? std::move(*own) : file.translate(definition, arguments);
}

} // namespace tenon::reference
