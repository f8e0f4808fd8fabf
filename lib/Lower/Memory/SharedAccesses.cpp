//===- SharedAccesses.cpp - Steps with shared variables as calls ----------===//

#include "SharedAccesses.h"

#include "../Components/DataTerms.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"

using namespace llvm;

namespace tenon {

namespace {

/// The two actions into which a step with shared variables is split: the component's call and the provider's operation.
/// They have no labels yet, and both still use the component's variable IDs.
struct SplitStepActions {
  ProgramAction caller, provider;
};

/// Interns signatures, so that equal steps of different components compare equal.
using AccessSignatures = StringMap<std::shared_ptr<const MessageType>>;

class SharedStepSplitter {
public:
  SharedStepSplitter(ArrayRef<ProgramVariable> variables, TermContext &terms) : variables(variables), terms(terms) {}

  SplitStepActions splitAction(const ProgramAction &action, AccessSignatures &signatures);

private:
  enum VariableScopes : unsigned { ComponentLocal = 1, Shared = 2 };
  /// The state of translating the caller's or the provider's action: the terms that it receives from the other one, and
  /// a cache of translated terms.
  struct SideTranslation {
    VariableScopes inaccessibleScope;
    MapVector<Term, DataType> typeOfReceivedTerm = {};
    DenseMap<Term, Term> translatedTermCache{};
  };

  unsigned scopesReadBy(Term term);
  std::optional<DataType> typeForPassing(Term term) const;
  SmallVector<Term, 4> operandsToPass(Term term, const SideTranslation &side);
  Term translateForSide(Term term, SideTranslation &side);
  std::vector<StepInput> inputsOf(const SideTranslation &side) const;

  ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  DenseMap<Term, unsigned> scopesOfTermCache;
};

} // namespace

//===----------------------------------------------------------------------===//
// One step
//===----------------------------------------------------------------------===//

unsigned SharedStepSplitter::scopesReadBy(Term term) {
  if (term->op() == TermOp::Variable)
    return term->variable() < FirstInput && variables[term->variable()].isShared ? Shared : ComponentLocal;
  if (auto known = scopesOfTermCache.find(term); known != scopesOfTermCache.end())
    return known->second;
  unsigned all = 0;
  for (Term operand : term->operands())
    all |= scopesReadBy(operand);
  return scopesOfTermCache[term] = all;
}

/// Returns true if a Select has a constant index within bounds. Unrolling a loop can produce one that is out of bounds.
static bool hasConstantIndexInBounds(Term element) {
  Term index = element->operand(1);
  return isConstant(index) && index->constant().numerator >= 0 &&
         index->constant().numerator < static_cast<int64_t>(element->operand(0)->sort().length);
}

/// Returns the type with which a term is passed between caller and provider. Returns nothing if the term has so many
/// values that its operands should be passed instead.
std::optional<DataType> SharedStepSplitter::typeForPassing(Term term) const {
  DataType type;
  const Sort &sort = term->sort();
  if (sort.kind == SortKind::Array)
    return std::nullopt;
  if (sort.kind != SortKind::Int) {
    return sort.kind == SortKind::Bool   ? DataType::boolean()
           : sort.kind == SortKind::Bits ? DataType::bits(sort.width)
                                         : DataType::real();
  }
  // Include 0 in the range of array elements. The term is computed even if unneeded, and an out-of-bounds element is 0.
  std::vector<ProgramVariable> widened;
  for (Term part : subtermsOf(term))
    if (part->op() == TermOp::Select && part->operand(0)->op() == TermOp::Variable && !hasConstantIndexInBounds(part))
      if (VariableId id = part->operand(0)->variable(); variables[id].low) {
        if (widened.empty())
          widened = variables;
        widened[id].low = std::min(*variables[id].low, Rational());
        widened[id].high = std::max(*variables[id].high, Rational());
      }
  TermBounds bounds = boundsOf(term, widened.empty() ? variables : ArrayRef(widened));
  if (bounds.low && bounds.high)
    type = DataType::range(bounds.low->numerator, bounds.high->numerator);
  bool isStored = (term->op() == TermOp::Select ? term->operand(0) : term)->op() == TermOp::Variable;
  return isStored || (type.isRangeOrEnum() && type.valueCount() <= tuning::MaxValuesOfPassedSharedTerm)
             ? std::optional(type)
             : std::nullopt;
}

/// Returns the operands of a term. In a conjunction or disjunction, the operands that `side` must receive are combined
/// into one, because each passed Boolean doubles the number of possible messages.
SmallVector<Term, 4> SharedStepSplitter::operandsToPass(Term term, const SideTranslation &side) {
  SmallVector<Term, 4> operands(term->operands());
  if (term->op() != TermOp::And && term->op() != TermOp::Or)
    return operands;
  auto *foreign = std::stable_partition(operands.begin(), operands.end(),
                                        [&](Term operand) { return scopesReadBy(operand) != side.inaccessibleScope; });
  if (operands.end() - foreign < 2)
    return SmallVector<Term, 4>(term->operands());
  *foreign = terms.make(term->op(), ArrayRef(foreign, operands.end()), term->sort());
  operands.erase(foreign + 1, operands.end());
  return operands;
}

Term SharedStepSplitter::translateForSide(Term term, SideTranslation &side) {
  if (!(scopesReadBy(term) & side.inaccessibleScope))
    return term;
  if (Term known = side.translatedTermCache.lookup(term))
    return known;
  // Let the provider select from a shared array, so that only the index and the element are passed.
  bool isForeign =
      scopesReadBy(term) == side.inaccessibleScope ||
      (side.inaccessibleScope == Shared && term->op() == TermOp::Select && (scopesReadBy(term->operand(0)) & Shared));
  Term result = nullptr;
  if (std::optional<DataType> type = isForeign ? typeForPassing(term) : std::nullopt) {
    result = terms.variable(FirstInput + static_cast<VariableId>(side.typeOfReceivedTerm.size()), term->sort());
    side.typeOfReceivedTerm[term] = *type;
  } else if (term->op() == TermOp::Variable) {
    for (uint64_t i = 0; i < term->sort().length; ++i) {
      Term index = terms.integer(static_cast<int64_t>(i)), element = translateForSide(terms.select(term, index), side);
      result = result ? terms.store(result, index, element) : terms.fill(element, term->sort().length);
    }
  } else {
    SmallVector<Term, 4> operands;
    for (Term operand : operandsToPass(term, side))
      operands.push_back(translateForSide(operand, side));
    result = terms.make(term->op(), operands, term->sort());
  }
  return side.translatedTermCache[term] = result;
}

std::vector<StepInput> SharedStepSplitter::inputsOf(const SideTranslation &side) const {
  std::vector<StepInput> inputs;
  for (const DataType &type : make_second_range(side.typeOfReceivedTerm)) {
    ProgramVariable variable = programVariableOfType({}, type);
    inputs.push_back({terms.variable(FirstInput + static_cast<VariableId>(inputs.size()), variable.sort), variable.low,
                      variable.high});
  }
  return inputs;
}

static std::shared_ptr<const MessageType> signatureOf(const std::vector<DataType> &parameters,
                                                      const std::vector<DataType> &results,
                                                      AccessSignatures &signatures) {
  auto textOf = [](ArrayRef<DataType> types) {
    return join(map_range(types, [](const DataType &type) { return toString(type); }), ",");
  };
  std::shared_ptr<const MessageType> &known = signatures[textOf(parameters) + ";" + textOf(results)];
  if (known)
    return known;
  std::optional<DataType> result = results.empty() ? std::nullopt : std::optional(results.front());
  if (results.size() > 1)
    result = DataType::record("Values", std::vector<std::string>(results.size(), "value"), results);
  return known = std::make_shared<MessageType>(true, parameters, result);
}

SplitStepActions SharedStepSplitter::splitAction(const ProgramAction &action, AccessSignatures &signatures) {
  auto unlessTrue = [&](Term condition) { return condition == terms.boolean(true) ? nullptr : condition; };
  SplitStepActions sides;
  auto &[caller, provider] = sides;
  SideTranslation callers{Shared}, providers{ComponentLocal};
  SplitCondition defined = splitBySharing(action.defined, variables, terms);
  provider.definedAfter = unlessTrue(translateForSide(defined.sharedPart, providers));
  // If the provider's side can fail, move the whole guard there, since a step fails even if its guard is false.
  SplitCondition guard = provider.definedAfter && action.guard ? SplitCondition{terms.boolean(true), action.guard}
                                                               : splitBySharing(action.guard, variables, terms);
  provider.guardAfter = unlessTrue(translateForSide(guard.sharedPart, providers));
  caller.defined = unlessTrue(defined.localPart);
  caller.guard = unlessTrue(guard.localPart);
  for (const ProgramAction::Store &store : action.stores)
    if (variables[store.variable].isShared)
      provider.stores.push_back({store.variable, nullptr, translateForSide(store.value, providers)});
    else
      caller.stores.push_back({store.variable, nullptr, translateForSide(store.value, callers)});
  for (Term result : make_first_range(callers.typeOfReceivedTerm))
    provider.sentValues.push_back(translateForSide(result, providers));
  append_range(caller.sentValues, make_first_range(providers.typeOfReceivedTerm));
  caller.inputs = inputsOf(callers);
  provider.inputs = inputsOf(providers);
  auto typesOf = [](const SideTranslation &side) {
    std::vector<DataType> types;
    append_range(types, make_second_range(side.typeOfReceivedTerm));
    return types;
  };
  caller.message = provider.message = signatureOf(typesOf(providers), typesOf(callers), signatures);
  caller.kind = ActionKind::Write;
  provider.kind = ActionKind::Read;
  caller.isCompound = provider.isCompound = true;
  return sides;
}

/// Specializes one side of a split step to fixed sent and received values, which turns it into a plain action.
static ProgramAction specializeToEvent(const ProgramAction &side, ArrayRef<Term> sent, ArrayRef<Term> received,
                                       TermContext &terms) {
  auto given = [&](Term term) { return withInputs(terms, term, received); };
  std::vector<Term> passes;
  for (auto [term, value] : zip(side.sentValues, sent))
    passes.push_back(terms.equal(given(term), value));
  ProgramAction event;
  event.isCompound = true;
  event.guard = terms.andOf({terms.andOf(passes), given(side.guard), given(side.guardAfter)});
  if (side.defined || side.definedAfter)
    event.defined = terms.andOf({given(side.defined), given(side.definedAfter)});
  for (const ProgramAction::Store &store : side.stores)
    event.stores.push_back({store.variable, nullptr, given(store.value)});
  return event;
}

//===----------------------------------------------------------------------===//
// A system
//===----------------------------------------------------------------------===//

namespace {

class SharedAccessRewriter {
public:
  SharedAccessRewriter(ProgramSystem &programs, const SystemModel &system, function_ref<bool(LabelId)> isChannel,
                       const Budget &budget, DescriptionsByRule &meanings)
      : programs(programs), system(system), isChannel(isChannel), budget(budget), ruleDescriptions(meanings) {}

  Error run();

private:
  struct ProviderVariable {
    uint32_t provider = 0;
    VariableId variable = 0;
  };
  /// A plain action whose steps use shared variables.
  struct SplitEvent {
    uint32_t accessingComponent = 0;
    std::vector<LabelId> rules = {};
  };

  Error rewriteSharedStep(uint32_t user, const ProgramTransition &step, ArrayRef<VariableId> used,
                          SharedStepSplitter &cutter);
  Error addEventPerValueCombination(uint32_t user, uint32_t provider, const ProgramTransition &step,
                                    const SplitStepActions &sides);
  void addCallerAndProviderSteps(uint32_t user, uint32_t provider, ProgramTransition step, LabelId rule,
                                 SplitStepActions sides);
  void synchronizeWithSplitEvents(uint32_t number);
  LabelId newRule(LabelId name);
  Error chargeWorkForCopies(const ProgramAction &action, uint64_t count) const;

  ProgramSystem &programs;
  const SystemModel &system;
  function_ref<bool(LabelId)> isChannel;
  const Budget &budget;
  DescriptionsByRule &ruleDescriptions;
  TermContext &terms = *programs.terms;
  LabelTable &labels = *programs.labels;
  StringMap<ProviderVariable> providerVariableByName;
  DenseSet<LabelId> usedLabels;
  DenseMap<LabelId, unsigned> lastRuleNumberOfName; ///< The last number given to a rule with each name.
  MapVector<LabelId, SplitEvent> splitEventOfLabel;
  AccessSignatures signatures;
};

} // namespace

LabelId SharedAccessRewriter::newRule(LabelId name) {
  for (unsigned &number = lastRuleNumberOfName[name];;)
    if (LabelId label = labels.scoped(name, ++number); usedLabels.insert(label).second)
      return label;
}

Error SharedAccessRewriter::chargeWorkForCopies(const ProgramAction &action, uint64_t count) const {
  Budget::Limit limit = budget.spend(tuning::WorkPerSplitSharedStepTerm * count * countSubterms(action.terms()));
  return limit == Budget::Limit::None ? Error::success() : problem(budget.describe(limit));
}

void SharedAccessRewriter::addCallerAndProviderSteps(uint32_t user, uint32_t provider, ProgramTransition step,
                                                     LabelId rule, SplitStepActions sides) {
  sides.caller.label = sides.provider.label = rule;
  // Block the provider in states where a variable has left its guessed range. Its step to ERROR is the only one needed
  // there.
  if (ArrayRef<ProgramTransition> own = programs.components[provider].transitions;
      !own.empty() && own.front().to == ErrorLocation)
    sides.provider.guard = terms.andOf(
        {terms.notOf(own.front().action.guard), sides.provider.guard ? sides.provider.guard : terms.boolean(true)});
  for (uint32_t number : {user, provider})
    (sides.caller.communicates() ? programs.components[number].channels : programs.components[number].events)
        .push_back(rule);
  programs.components[provider].transitions.push_back({0, std::move(sides.provider), 0, step.range, step.shownText()});
  step.action = std::move(sides.caller);
  programs.components[user].transitions.push_back(std::move(step));
}

Error SharedAccessRewriter::addEventPerValueCombination(uint32_t user, uint32_t provider, const ProgramTransition &step,
                                                        const SplitStepActions &sides) {
  constexpr uint64_t MaxValueCombinations = 256;
  LabelId action = step.action.label;
  std::string name = "'" + labels.plainText(action).str() + "'";
  SplitEvent &joint = splitEventOfLabel.insert({action, {user}}).first->second;
  std::vector<StepInput> fields = sides.provider.inputs;
  append_range(fields, sides.caller.inputs);
  if (joint.accessingComponent != user)
    return problem("several components use shared variables in the action " + name);
  if (countValues(fields) > MaxValueCombinations)
    return problem("more than " + Twine(MaxValueCombinations) +
                   " values pass to and from shared variables in the action " + name);
  if (Error limit = chargeWorkForCopies(step.action, countValues(fields)))
    return limit;
  forEachValue(fields, [&](ArrayRef<DataValue> values) {
    std::vector<Term> message;
    for (const DataValue &value : values)
      message.push_back(constantOf(terms, value));
    ArrayRef<Term> arguments = ArrayRef(message).take_front(sides.caller.sentValues.size()),
                   results = ArrayRef(message).drop_front(arguments.size());
    LabelId rule = joint.rules.emplace_back(newRule(action));
    addCallerAndProviderSteps(user, provider, step, rule,
                              {specializeToEvent(sides.caller, arguments, results, terms),
                               specializeToEvent(sides.provider, results, arguments, terms)});
  });
  // Add a separate transition for the component's own failure, which must not wait for the provider's guard.
  if (sides.caller.defined && sides.provider.guardAfter) {
    ProgramAction failure;
    failure.label = action;
    failure.isCompound = true;
    failure.guard = terms.boolean(false);
    failure.defined = sides.caller.defined;
    programs.components[user].transitions.emplace_back(step).action = std::move(failure);
  }
  return Error::success();
}

Error SharedAccessRewriter::rewriteSharedStep(uint32_t user, const ProgramTransition &step, ArrayRef<VariableId> used,
                                              SharedStepSplitter &cutter) {
  ArrayRef<ProgramVariable> variables = programs.components[user].variables;
  uint32_t provider = providerVariableByName.lookup(variables[used.front()].name).provider;
  if (LabelId label = step.action.label; step.action.communicates() || (label != LabelTable::Tau && isChannel(label)))
    return problem("a step of '" + programs.components[user].name + "' uses both shared variables and '" +
                   labels.plainText(label) + "'");
  if (any_of(used,
             [&](VariableId id) { return providerVariableByName.lookup(variables[id].name).provider != provider; }))
    return problem("a step of '" + programs.components[user].name + "' uses shared variables that are kept apart");
  if (Error limit = chargeWorkForCopies(step.action, 1))
    return limit;
  SplitStepActions sides = cutter.splitAction(step.action, signatures);
  sides.provider.renumber(terms,
                          [&](VariableId id) { return providerVariableByName.lookup(variables[id].name).variable; });
  if (step.action.label != LabelTable::Tau)
    return addEventPerValueCombination(user, provider, step, sides);
  const SystemLeaf &leaf = system.leaves[user];
  LabelId rule = newRule(labels.intern(joinedPath(leaf.prefix, readPath(variables[used.front()].name))));
  programs.hidden.push_back(rule);
  ruleDescriptions[rule] = {actionPrefixOf(leaf) + "." + nameOfSharedAccess(step, programs.components[user]),
                            step.shownText(), step.range};
  addCallerAndProviderSteps(user, provider, step, rule, std::move(sides));
  return Error::success();
}

/// If another component's action was split into one rule per combination of values, makes the component `number`
/// synchronize on all these rules wherever it has that action.
void SharedAccessRewriter::synchronizeWithSplitEvents(uint32_t number) {
  Program &program = programs.components[number];
  for (const auto &[action, joint] : splitEventOfLabel) {
    if (joint.accessingComponent == number || !is_contained(program.events, action))
      continue;
    append_range(program.events, joint.rules);
    for (const ProgramTransition &step : std::exchange(program.transitions, {})) {
      program.transitions.push_back(step);
      for (LabelId rule : step.action.label == action ? ArrayRef(joint.rules) : ArrayRef<LabelId>())
        program.transitions.emplace_back(step).action.label = rule;
    }
  }
}

Error SharedAccessRewriter::run() {
  for (auto [number, program] : enumerate(programs.components)) {
    usedLabels.insert(program.events.begin(), program.events.end());
    usedLabels.insert(program.channels.begin(), program.channels.end());
    for (VariableId id = 0; program.isShared && id < program.variables.size(); ++id)
      providerVariableByName[program.variables[id].name] = {static_cast<uint32_t>(number), id};
  }
  for (auto [number, program] : enumerate(programs.components)) {
    if (program.isShared || none_of(program.variables, std::mem_fn(&ProgramVariable::isShared)))
      continue;
    SharedStepSplitter cutter(program.variables, terms);
    for (ProgramTransition &step : std::exchange(program.transitions, {})) {
      std::vector<VariableId> used = sharedVariablesOf(step.action, program.variables);
      if (used.empty())
        program.transitions.push_back(std::move(step));
      else if (Error obstacle = rewriteSharedStep(static_cast<uint32_t>(number), step, used, cutter))
        return obstacle;
    }
    erase_if(program.variables, std::mem_fn(&ProgramVariable::isShared));
  }
  llvm::sort(programs.hidden);
  for (const auto &[action, joint] : splitEventOfLabel)
    for (LabelId rule : joint.rules)
      if (LabelId seen = programs.visible(action); seen != LabelTable::Tau)
        programs.seenAs[rule] = seen;
      else
        programs.hidden.insert(lower_bound(programs.hidden, rule), rule);
  for (auto [number, program] : enumerate(programs.components)) {
    synchronizeWithSplitEvents(static_cast<uint32_t>(number));
    llvm::sort(program.events);
    llvm::sort(program.channels);
  }
  return Error::success();
}

Error splitSharedAccesses(ProgramSystem &programs, const SystemModel &system, function_ref<bool(LabelId)> isChannel,
                          const Budget &budget, DescriptionsByRule &meanings) {
  if (none_of(programs.components, std::mem_fn(&Program::isShared)))
    return Error::success();
  return SharedAccessRewriter(programs, system, isChannel, budget, meanings).run();
}

/// Turns a communication into a plain action that reads its inputs from fresh shared variables.
static void readInputsFromSharedVariables(ProgramAction &action, std::vector<ProgramVariable> &variables,
                                          TermContext &terms) {
  std::vector<Term> received;
  for (const StepInput &input : action.inputs) {
    received.push_back(terms.variable(static_cast<VariableId>(variables.size()), input.name->sort()));
    variables.emplace_back(input.asVariable()).isShared = true;
  }
  action = specializeToEvent(action, {}, received, terms);
}

Program withOpenAccesses(Program program, LabelTable &labels, TermContext &terms) {
  AccessSignatures signatures;
  for (auto [number, step] : enumerate(program.transitions)) {
    step.action.halves.clear();
    if (sharedVariablesOf(step.action, program.variables).empty())
      continue;
    LabelId action = step.action.label;
    if (step.action.communicates())
      readInputsFromSharedVariables(step.action, program.variables, terms);
    step.action = SharedStepSplitter(program.variables, terms).splitAction(step.action, signatures).caller;
    step.action.label = labels.scoped(action, static_cast<uint32_t>(number) + 1);
    program.channels.push_back(step.action.label);
  }
  erase_if(program.variables, std::mem_fn(&ProgramVariable::isShared));
  llvm::sort(program.channels);
  return program;
}

} // namespace tenon
