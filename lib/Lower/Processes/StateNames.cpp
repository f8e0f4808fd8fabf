//===- StateNames.cpp - The source names of states ------------------------===//

#include "tenon/Lower/Processes/StateNames.h"

#include "../Components/DataTerms.h"
#include "ProcessLowering.h"

#include "llvm/ADT/SmallString.h"

using namespace llvm;

namespace tenon {

void ProcessLowering::finishOffers() {
  Environment env = parameters;
  std::vector<std::pair<LabelId, LabelId>> oldToNew;
  evaluator.expandRelabels(process.relabels, env, oldToNew);
  Relabelling relabelling(lowering.theModel().labels, oldToNew);
  std::optional<Hiding> hiding = process.hiding ? lowering.hiding(*process.hiding, env) : std::nullopt;
  for (std::vector<SourceState::OutgoingAction> &own : make_second_range(offers))
    for (const SourceState::OutgoingAction &offer : std::exchange(own, {})) {
      SmallVector<LabelId, 1> images;
      relabelling.apply(offer.label, images);
      for (LabelId image : images)
        own.push_back({hiding && hiding->hides(image) ? LabelTable::Tau : image, offer.range});
    }
}

std::vector<SourceState> ProcessLowering::written() {
  keepsPlaces = true;
  if (!expand() || resolved(0) == ErrorState)
    return {};
  finishOffers();
  std::vector<std::string> names(states), locals;
  names[stopState] = "STOP";
  names[endState] = "END";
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
      locals.emplace_back(text.str());
      // For an alias such as `P = P[0]`, prefer the name of the definition that has the transitions.
      StateId own = next++, state = resolved(own);
      if (state == own || (state != ErrorState && names[state].empty()))
        names[state] = text.str();
      return true;
    });
  }
  LtsBuilder builder(lowering.theModel().labels);
  builder.reserveStates(states);
  for (const Edge &edge : edges)
    builder.add(edge.from, edge.label, resolved(edge.to));
  std::vector<StateId> order;
  builder.build(name, LtsBuilder::Keep::All).reachableFrom(resolved(0), order);
  std::vector<SourceState> result;
  for (StateId state : order) {
    SourceState &own = result.emplace_back(SourceState{names[state], names[state], firstAction.lookup(state)});
    own.outgoingActions = offers.lookup(state);
    if (own.name.empty())
      own.name = std::to_string(result.size() - 1);
    if (state == stopState || state == endState)
      continue;
    auto around = state < explicitStates
                      ? state
                      : static_cast<StateId>(upper_bound(firstWithin, state) - firstWithin.begin() - 1);
    own.localProcessName = locals[around];
    if (!own.range.isValid())
      own.range = blockOf(around).local->name.range;
  }
  return result;
}

std::string shortSourceText(SMRange range) {
  constexpr size_t MaxQuotedLength = 60;
  std::string text = StringRef(sourceText(range)).rtrim(';').str();
  if (size_t cut = text.rfind(' ', MaxQuotedLength); text.size() > MaxQuotedLength && cut != std::string::npos)
    text = text.substr(0, cut) + (text.back() == '}' ? " ... }" : " ...");
  return text;
}

/// Returns true if the text is an `assert` or `assume` statement.
static bool isAssertOrAssumeText(StringRef text) {
  return (text.consume_front("assert") || text.consume_front("assume")) && text.ltrim().starts_with("(");
}

std::string transitionText(const ProgramTransition &transition, const std::string &described) {
  bool isAssignment = transition.action.kind == ActionKind::Assign && !transition.action.isCompound;
  if (!transition.range.isValid() || transition.action.label != LabelTable::Tau)
    return described;
  std::string statement = shortSourceText(transition.range);
  // The text of a compound step is normally its source statement. A different text lists the step's tests.
  bool isTest = transition.action.isCompound ? !transition.text.empty() && transition.text != statement
                                             : transition.action.kind == ActionKind::Constraint;
  return isAssignment || (isTest && isAssertOrAssumeText(statement)) ? statement : described;
}

std::vector<std::string> namesOfStates(const Lts &lts, Lowering &lowering) {
  std::vector<std::string> names;
  for (SourceState &state : sourceStatesOf(lts.name(), lts.stateCount(), lowering))
    names.push_back(std::move(state.name));
  return names;
}

std::vector<SourceState> sourceStatesOf(StringRef instance, size_t count, Lowering &lowering) {
  const Model &model = lowering.theModel();
  // Relabeling and hiding preserve the instance name and the state numbers, so the name identifies the process.
  auto [name, rest] = instance.split('(');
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
  LtsRef original = lowering.process(*process, arguments).value_or(nullptr);
  if (!original || original->stateCount() != count)
    return {};
  return ProcessLowering(lowering, *process, arguments, instance.str()).written();
}

std::vector<std::string> namesOfLocations(const ProgramSystem &system, size_t number, const SystemModel &model,
                                          Lowering &lowering) {
  const Program &program = programAt(system, number);
  LtsRef lts;
  if (number < model.leaves.size())
    lts = model.leaves[number].component ? nullptr : lowering.process(model.leaves[number]).value_or(nullptr);
  else if (const ProcessModel *watcher = lowering.theModel().findProcess(program.name))
    lts = lowering.process(*watcher, {}).value_or(nullptr);
  if (!lts || lts->stateCount() != program.locations.size())
    return {};
  return namesOfStates(*lts, lowering);
}

bool isDeclaredProperty(const Lts &lts, const Model &model) {
  return isDeclaredProperty(lts.name(), model);
}

bool isDeclaredProperty(StringRef instance, const Model &model) {
  StringRef name = instance.split('(').first;
  if (const ProcessModel *process = model.findProcess(name))
    return process->modifiers.property;
  if (const AssertionModel *formula = model.findAssertion(name); formula && formula->property)
    return true;
  const CompositeModel *composite = model.findComposite(name);
  return composite && composite->modifiers.property;
}

} // namespace tenon
