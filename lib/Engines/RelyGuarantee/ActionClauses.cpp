//===- ActionClauses.cpp - Clauses about actions, as variables ------------===//

#include "ActionClauses.h"

#include "Subject.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Engines/Contracts/ClauseAutomata.h"
#include "tenon/Lower/Components/VariableTypes.h"

using namespace llvm;

namespace tenon::rely {

ActionClauses::ActionClauses(SystemLeaf &leaf, Program &program, ArrayRef<const Goal *> contracts, TermContext &terms,
                             Context &context)
    : leaf(leaf), program(program), terms(terms), context(context), channels(*context.model.labels) {
  for (LabelId label : program.channels)
    if (std::optional<uint32_t> number = context.model.findChannel(label))
      channels.add(label, context.model.channels[*number]);
  for (const ChannelModel &step : leaf.component ? ArrayRef(leaf.component->steps) : ArrayRef<ChannelModel>())
    if (step.message)
      channels.add(step.label, step);
  for (const Goal *contract : make_filter_range(contracts, mentionsActions))
    addClauses(*contract);
  if (!clauses.empty())
    addStateVariables();
}

void ActionClauses::addClauses(const Goal &contract) {
  if (!leaf.component)
    return context.decline("the contract of the process '" + leaf.definition +
                           "' has clauses about both actions and variables; write one contract for each kind");
  Lowered<Clauses> written = clausesOf(*contract.contract, *leaf.component, context.lowering);
  if (!written)
    return context.fail(written.error());
  for (const Component &assumption : written->assumptions)
    for (LabelId label : assumption.lts->alphabet().labels())
      if (!channels.find(channels.channelOf(label)) && !is_contained(program.events, label))
        return context.decline("the assumption '" + assumption.name + "' names " + context.model.labels->text(label) +
                               ", which '" + leaf.definition + "' does not have");
  for (bool isAssumption : {true, false})
    for (auto [number, automaton] : enumerate(isAssumption ? written->assumptions : written->guarantees))
      clauses.push_back({isAssumption, number < written->protocolCount, &contract, automaton});
}

/// Adds a state variable for each clause, after the program's own variables and before the shared ones. The leaf's
/// ComponentModel gets the same variables, since conditions resolve their names there.
void ActionClauses::addStateVariables() {
  auto kept =
      std::make_shared<std::pair<ComponentModel, std::shared_ptr<const void>>>(*leaf.component, leaf.operationStorage);
  leaf.component = &kept->first;
  leaf.operationStorage = kept;
  std::vector<VariableModel> &columns = kept->first.variables;
  for (ProgramTransition &transition : program.transitions)
    transition.action.renumber(terms, [&](VariableId id) { return id < columns.size() ? id : id + clauses.size(); });
  for (ActionClause &clause : clauses) {
    clause.stateVariable = columns.size();
    DataType type = DataType::zeroBasedRange(clause.violatedState() + 1);
    columns.push_back({clause.automaton.name + "#" + std::to_string(clause.stateVariable), type, type, {}});
    ProgramVariable variable = programVariableOfType(columns.back().name, type);
    variable.initial = terms.integer(Lts::initial());
    variable.isScratch = true;
    program.variables.insert(program.variables.begin() + clause.stateVariable, variable);
  }
}

/// Returns the scalars that an action passes, in the order in which they appear in its label.
static std::vector<Term> scalarsPassedBy(const ProgramAction &action, TermContext &terms) {
  std::vector<Term> message, scalars;
  append_range(message, map_range(action.inputs, std::mem_fn(&StepInput::name)));
  message.insert(action.kind == ActionKind::Write ? message.begin() : message.end(), action.sentValues.begin(),
                 action.sentValues.end());
  if (!action.communicates())
    message = action.arguments;
  for (Term value : message)
    for (uint64_t i = 0; i < std::max<uint64_t>(value->sort().length, 1); ++i)
      scalars.push_back(value->sort().kind == SortKind::Array ? terms.select(value, terms.integer(i)) : value);
  return scalars;
}

Term ActionClauses::stateAfter(const ActionClause &clause, const ProgramAction &action) {
  const Lts &lts = *clause.automaton.lts;
  Term state = terms.variable(clause.stateVariable, Sort::integer());
  auto after = [&](Action letter) {
    Term next = terms.integer(clause.violatedState());
    for (StateId s = 0; s < lts.stateCount(); ++s)
      for (const Transition &transition : lts.successors(s, letter))
        if (transition.target != ErrorState)
          next = terms.ifThenElse(terms.equal(state, terms.integer(s)), terms.integer(transition.target), next);
    return next;
  };
  std::optional<Action> whole = lts.alphabet().find(action.label);
  Term result = whole ? after(*whole) : state;
  for (Action letter : lts.alphabet().actions()) {
    std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(lts.alphabet().label(letter));
    if ((!action.communicates() && !action.signature) || !suffix || suffix->channelName != action.label ||
        !suffix->isDeliveredMessage())
      continue;
    std::vector<Term> matches;
    for (auto [scalar, value] : zip(scalarsPassedBy(action, terms), suffix->message->values)) {
      Term number = terms.number(scalar->sort(), DynamicAPInt(value));
      matches.push_back(number->constant().numerator == value ? terms.equal(scalar, number) : terms.boolean(false));
    }
    result = terms.ifThenElse(terms.andOf(matches), after(letter), result);
  }
  return result;
}

ActionClauses::ViolationConditions ActionClauses::addStateUpdates(ProgramAction &action) {
  ViolationConditions breaks{terms.boolean(false), terms.boolean(false)};
  for (const ActionClause &clause : clauses) {
    Term next = stateAfter(clause, action);
    if (next->op() == TermOp::Variable)
      continue;
    action.stores.push_back({clause.stateVariable, nullptr, next});
    Term &broken = clause.isAssumption ? breaks.assumptionViolated : breaks.guaranteeViolated;
    broken = terms.orOf({broken, terms.equal(next, terms.integer(clause.violatedState()))});
  }
  return breaks;
}

/// Blocks an action wherever `condition`, which may read the action's message, holds. The blocked action cannot reach
/// ERROR after its communication either.
static void blockActionWhere(ProgramAction &action, Term condition, TermContext &terms) {
  if (condition == terms.boolean(false))
    return;
  Term &guard = action.communicates() ? action.guardAfter : action.guard;
  Term &defined = action.communicates() ? action.definedAfter : action.defined;
  guard = terms.andOf({guard ? guard : terms.boolean(true), terms.notOf(condition)});
  if (defined)
    defined = terms.orOf({defined, condition});
}

std::vector<DataType> ActionClauses::typesSentBy(const ProgramAction &action) const {
  if (action.sentValues.empty())
    return {};
  if (!action.message)
    return {channels.find(action.label)->type};
  ArrayRef<DataType> all = action.message->scalarTypes;
  return action.kind == ActionKind::Write ? all.take_front(action.sentValues.size())
                                          : all.take_back(action.sentValues.size());
}

DataType ActionClauses::withEncodedIntRange(DataType type) const {
  if (type.isArray())
    return DataType::array(withEncodedIntRange(type.element()), type.size());
  DynamicAPInt size = powerOfTwo(context.encoding.intBits);
  return type.is(DataType::Kind::Int) ? DataType::range(-size, size - 1) : type;
}

void ActionClauses::instrumentProgram() {
  for (ProgramTransition &transition : program.transitions) {
    ProgramAction &action = transition.action;
    if (action.label == LabelTable::Tau)
      continue;
    ViolationConditions breaks = addStateUpdates(action);
    // Remove a step that violates an assumption only if the component's abstraction has that step too, so that the
    // enclosing premise detects the violation.
    std::vector<Term> excuse{breaks.assumptionViolated, terms.notOf(breaks.guaranteeViolated)};
    for (auto [type, value] : zip(typesSentBy(action), action.sentValues))
      excuse.push_back(withinRange(terms, programVariableOfType({}, withEncodedIntRange(type)), value));
    blockActionWhere(action, terms.andOf(excuse), terms);
  }
}

std::vector<Term> ActionClauses::addNondeterministicValues(ArrayRef<DataType> types, ProgramAction &action) {
  std::vector<Term> values;
  for (DataType type : types) {
    DataType scalar = withEncodedIntRange(type).innermostElement();
    if (!scalar.isFinite()) {
      context.decline("the values of '" + context.model.labels->text(action.label) + "' have no range");
      return {};
    }
    std::vector<Term> elements(type.scalarCount());
    for (Term &element : elements) {
      element = terms.index(action.choices.size(), scalar.low(), scalar.high());
      action.choices.push_back(
          {element, terms.number(Sort::integer(), scalar.low()), terms.number(Sort::integer(), scalar.high())});
      if (scalar.is(DataType::Kind::Bool))
        element = terms.equal(element, terms.integer(1));
      else if (scalar.is(DataType::Kind::Bits))
        element = terms.make(TermOp::IntToBits, element, sortOf(scalar));
    }
    values.push_back(type.isArray() ? arrayOfElements(elements, terms) : elements.front());
  }
  return values;
}

ProgramAction ActionClauses::abstractionOfAction(const ProgramAction &action) {
  ProgramAction any;
  any.kind = action.kind;
  any.label = action.label;
  any.message = action.message;
  any.inputs = action.inputs;
  any.blocksOutOfRange = action.blocksOutOfRange;
  any.receiverBounds = action.receiverBounds;
  any.isCompound = true;
  any.sentValues = addNondeterministicValues(typesSentBy(action), any);
  auto isSpelled = [&](const ChannelModel &step) { return step.label == action.label && step.message; };
  if (action.signature && any_of(leaf.component->steps, isSpelled)) {
    any.signature = action.signature;
    any.arguments =
        action.communicates() ? any.sentValues : addNondeterministicValues(action.signature->scalarTypes, any);
  }
  return any;
}

void ActionClauses::addAbstractLocation() {
  std::vector<ProgramAction> actions;
  for (const ProgramTransition &transition : program.transitions)
    if (transition.action.label != LabelTable::Tau)
      if (ProgramAction any = abstractionOfAction(transition.action); !is_contained(actions, any))
        actions.push_back(std::move(any));
  auto anywhere = static_cast<Location>(program.locations.size());
  program.locations.emplace_back().name = "Contract";
  for (ProgramAction &action : actions) {
    blockActionWhere(action, addStateUpdates(action).guaranteeViolated, terms);
    // Checked in isolation, the component receives only values that it can store, so any other value must block or fail
    // here.
    for (const StepInput &input : action.inputs) {
      Term &condition = action.blocksOutOfRange ? action.guardAfter : action.definedAfter;
      condition = terms.andOf({condition ? condition : terms.boolean(true), input.boundsCondition(terms, input.name)});
    }
    program.transitions.push_back({anywhere, action, anywhere, {}, {}});
  }
}

} // namespace tenon::rely
