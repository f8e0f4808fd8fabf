//===- StateNames.cpp - What the text calls states ------------------------===//

#include "tenon/Lower/StateNames.h"

#include "ProcessLowering.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallString.h"

using namespace llvm;

namespace tenon {

std::vector<std::string> ProcessLowering::writtenNames() {
  if (!expand() || resolved(0) == ErrorState)
    return {};
  std::vector<std::string> written(states);
  written[stopState] = "STOP";
  written[endState] = "END";
  for (const Block &block : blocks) {
    Environment env = parameters;
    StateId next = block.base;
    evaluator.forEachIndex(block.local->indices, env, [&](ArrayRef<Value> values) {
      SmallString<64> text(block.local->name.text);
      for (const Value &value : values) {
        text += '[';
        appendValue(value, labels, text);
        text += ']';
      }
      // After `P = P[0]` the state is called by the definition that has its transitions.
      StateId own = next++, state = resolved(own);
      if (state == own || (state != ErrorState && written[state].empty()))
        written[state] = text.str();
      return true;
    });
  }
  LtsBuilder builder(lowering.theModel().labels);
  builder.reserveStates(states);
  for (const Edge &edge : edges)
    builder.add(edge.from, edge.label, resolved(edge.to));
  Lts all = builder.build(name, LtsBuilder::Keep::All);
  SetVector<StateId> order; // This is the order of Keep::Reachable.
  order.insert(resolved(0));
  std::vector<std::string> names;
  for (size_t i = 0; i < order.size(); ++i) {
    names.push_back(written[order[i]].empty() ? std::to_string(i) : written[order[i]]);
    for (const Transition &t : all.successors(order[i]))
      if (t.target != ErrorState)
        order.insert(t.target);
  }
  return names;
}

std::vector<std::string> namesOfStates(const Lts &lts, Lowering &lowering) {
  const Model &model = lowering.theModel();
  // Operations on labels keep the name of the instance and the numbers of its states.
  auto [name, rest] = StringRef(lts.name()).split('(');
  const ProcessModel *process = model.findProcess(name);
  if (!process || process->modifiers.minimal || process->modifiers.deterministic)
    return {};
  SmallVector<StringRef, 4> texts;
  rest.rtrim(')').split(texts, ',', -1, /*KeepEmpty=*/false);
  SmallVector<Value, 4> arguments;
  for (StringRef text : texts)
    arguments.push_back(Value::ofLabel(model.labels->intern(text), *model.labels));
  if (!arguments.empty() && arguments.size() != process->parameters.size())
    return {};
  LtsRef original = lowering.process(*process, arguments);
  if (!original || original->stateCount() != lts.stateCount())
    return {};
  return ProcessLowering(lowering, *process, arguments, lts.name()).writtenNames();
}

std::vector<std::string> namesOfLocations(const ProgramSystem &system, size_t number, const SystemModel &model,
                                          Lowering &lowering) {
  const Program &program = programAt(system, number);
  LtsRef lts;
  if (number < model.leaves.size())
    lts = model.leaves[number].component ? nullptr : lowering.process(model.leaves[number]);
  else if (const ProcessModel *watcher = lowering.theModel().findProcess(program.name))
    lts = lowering.process(*watcher, {});
  if (!lts || lts->stateCount() != program.locations.size())
    return {};
  return namesOfStates(*lts, lowering);
}

bool isDeclaredProperty(const Lts &lts, const Model &model) {
  StringRef name = StringRef(lts.name()).split('(').first;
  const ProcessModel *process = model.findProcess(name);
  const CompositeModel *composite = model.findComposite(name);
  return process ? process->modifiers.property : composite && composite->modifiers.property;
}

} // namespace tenon
