//===- ParametricProcesses.cpp - FSP processes with indices as variables --===//
//
// A location is a position in the source together with the values of its fixed indices. The other indices are
// variables.
//
// The alphabet has only the actions whose guards hold for some index values. A few values are sampled. If none shows
// that an action is in the alphabet, the process may also ignore that action.
//
//===----------------------------------------------------------------------===//

#include "ParametricLowering.h"

#include "tenon/Front/Sema/ParametricEvaluator.h"
#include "tenon/IR/Code/Interpreter.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class ParametricProcessLowering {
public:
  ParametricProcessLowering(const ProcessModel &process, const ParametricLeaf &leaf, Lowering &lowering,
                            const LanguageOptions &language, TermContext &terms)
      : process(process), lowering(lowering), terms(terms),
        concreteEvaluator(labels, lowering.theDiagnostics(), language), parameters(leaf.arguments) {
    evaluator.currentRepresentative = leaf.representative;
    parameters.resize(std::max<size_t>(parameters.size(), process.slotCount));
  }

  Program run();

private:
  using ExprRef = ir::ExprRef;

  /// The indices and guards that enclose a position in the source.
  struct Context {
    ParametricEnvironment env;
    ExprRef expansionCondition = ir::boolLiteral(
        true); ///< The condition under which expanding the process for a concrete N would visit this source position.
    std::vector<std::pair<ExprRef, ExprRef>> indexDomains = {}; ///< Each index variable in scope, with its Span.
  };
  /// A transition whose target is still being resolved.
  struct PendingTransition {
    Location from = 0;
    LabelId label = LabelTable::Tau;
    SMRange range = {};
    ExprRef guard = ir::boolLiteral(true);
    std::vector<std::pair<ExprRef, ExprRef>> stores = {};
    unsigned followedReferenceCount = 0;

    PendingTransition withGuard(const ExprRef &condition) const {
      PendingTransition narrower = *this;
      narrower.guard = bothOf(guard, condition);
      return narrower;
    }
  };

  Term termOf(const ExprRef &e, SMRange range);
  ExprRef variableFor(const IndexPattern &index);
  Location locationOf(const void *node, const ParametricEnvironment &env, SMRange range);
  void bindSymbolicIndex(const IndexPattern &index, const ExprRef &span, Context &context);
  bool isFirstVisit(Location location, const Context &context);
  void addLocalProcess(const LocalModel &local, size_t index, Context context);
  void addBody(const BodyModel &body, const Context &context);
  void addAction(const AlternativeModel &alternative, size_t position, const PendingTransition &start,
                 const Context &context);
  void addAlphabetConditions(const GuardedLabel &action, const Context &context);
  void emitTransition(const PendingTransition &move, Location target);
  void resolveTargetInBody(const BodyModel &body, const ParametricEnvironment &env, const PendingTransition &move);
  ExprRef resolveTargetInLocalProcess(const LocalModel &local, ArrayRef<ParametricValue> values,
                                      ParametricEnvironment env, PendingTransition move);
  void applyRelabelingAndHiding();
  void addDefaultTransitions();
  void skipArtificialStart();

  const ProcessModel &process;
  Lowering &lowering;
  TermContext &terms;
  ParametricConstant &parametric = *lowering.theModel().parametric;
  LabelTable &labels = *lowering.theModel().labels;
  Evaluator concreteEvaluator;
  ParametricEvaluator evaluator{parametric, labels, concreteEvaluator};
  ParametricEnvironment parameters;
  Program program;
  StringMap<ExprRef> variableOfIndexName;
  std::map<std::pair<const void *, std::vector<std::pair<LabelId, int32_t>>>, Location> locationByNodeAndIndices;
  VariablesInScopeByLocation variablesInScope; ///< Has an entry for each location whose transitions have been added.
  std::map<LabelId, std::vector<Term>>
      alphabetConditionsOfLabel; ///< An action is in the alphabet if one of its conditions holds.
};

} // namespace

Term ParametricProcessLowering::termOf(const ExprRef &e, SMRange range) {
  ExprRef code = e->constant ? e : parametric.runPassesOnExpression(e, lowering.theDiagnostics());
  if (!code)
    return terms.number(sortOf(e->type), {});
  DefinedTerm lowered =
      ExprToTermTranslator(terms, program.variables, std::mem_fn(&ir::Variable::firstColumnId)).lower(*code);
  ParametricSimplifier simplified(terms, parametric.passContext, evaluator.currentRepresentative);
  if (simplified(lowered.defined) != terms.boolean(true))
    parametric.passContext.reportUnsupported(range, "this may divide by zero for some " +
                                                        parametric.passContext.sizeConstantName);
  return simplified(lowered.value);
}

ir::ExprRef ParametricProcessLowering::variableFor(const IndexPattern &index) {
  ExprRef &known = variableOfIndexName[index.variable];
  if (!known) {
    std::shared_ptr<ir::Variable> variable = ir::newVariable(index.variable, DataType(), ir::Storage::Observed);
    variable->firstColumnId = program.variables.size();
    known = ir::variableExpr(variable);
    ProgramVariable &own = program.variables.emplace_back(programVariableOfType(variable->name, DataType()));
    own.range = index.range;
    own.initial = terms.integer(0);
    own.sourcePath = std::make_shared<const ColumnPath>(ColumnPath{own.name});
  }
  return known;
}

Location ParametricProcessLowering::locationOf(const void *node, const ParametricEnvironment &env, SMRange range) {
  std::vector<std::pair<LabelId, int32_t>> key;
  for (const ParametricValue &value : env)
    key.emplace_back(value.symbolic ? ~LabelId(0) : value.concreteValue.label(),
                     value.symbolic ? 0 : value.concreteValue.number());
  auto [entry, isNew] = locationByNodeAndIndices.try_emplace({node, key}, program.locations.size());
  if (isNew)
    program.locations.push_back(
        {.name = "Q" + std::to_string(entry->second), .range = range, .controlPointId = entry->second});
  if (locationByNodeAndIndices.size() > tuning::MaxParametricProcessLocations ||
      lowering.theBudget().spend(tuning::WorkPerParametricLocationLookup) != Budget::Limit::None)
    parametric.passContext.reportUnsupported(process.name.range, "'" + process.name.text + "' has too many states");
  return entry->second;
}

void ParametricProcessLowering::bindSymbolicIndex(const IndexPattern &index, const ExprRef &span, Context &context) {
  std::optional<DataType> range = parametricRangeOf(span->operands[0], span->operands[1]);
  if (range)
    parametric.passContext.raiseMinSizeFor(*range);
  else
    context.expansionCondition =
        bothOf(context.expansionCondition, ir::binary(ir::Op::LessEqual, span->operands[0], span->operands[1]));
  if (index.slot == NoSlot)
    return;
  for (const ExprRef &limit : span->operands)
    if (!staysIn32Bits(ir::binary(ir::Op::Multiply, limit, ir::number(ir::IndexHeadroom))))
      parametric.passContext.reportUnsupported(
          index.range, "FSP computes with 32 bits, and this index may come too close to their limit");
  context.env[index.slot] = {.symbolic = variableFor(index), .range = range};
  context.indexDomains.emplace_back(variableFor(index), span);
}

bool ParametricProcessLowering::isFirstVisit(Location location, const Context &context) {
  std::vector<VariableId> ids;
  for (const ExprRef &variable : make_first_range(context.indexDomains))
    ids.push_back(variable->variable->firstColumnId);
  return variablesInScope.try_emplace(location, std::move(ids)).second;
}

void ParametricProcessLowering::addLocalProcess(const LocalModel &local, size_t index, Context context) {
  if (index == local.indices.size() || evaluator.hasFailed())
    return addBody(*local.body, context);
  const IndexPattern &pattern = local.indices[index];
  if (ExprRef span = evaluator.symbolicBoundsOf(pattern, parameters)) {
    bindSymbolicIndex(pattern, span, context);
    return addLocalProcess(local, index + 1, context);
  }
  for (const ParametricValue &value : evaluator.valuesOf(pattern, parameters)) {
    if (pattern.slot != NoSlot)
      context.env[pattern.slot] = value;
    addLocalProcess(local, index + 1, context);
  }
}

/// Adds the transitions of each choice in a body, even an unreachable one.
void ParametricProcessLowering::addBody(const BodyModel &body, const Context &context) {
  if (evaluator.hasFailed())
    return;
  Context inner = context;
  ExprRef isLeft = context.expansionCondition;
  for (const BodyModel::Branch &branch : body.branches) {
    ExprRef holds = evaluator.evaluateCondition(*branch.condition, context.env);
    inner.expansionCondition = bothOf(isLeft, holds);
    if (!holds->isConstantBool(false))
      addBody(*branch.body, inner);
    if (holds->isConstantBool(true))
      return;
    inner.expansionCondition = isLeft = bothOf(isLeft, negation(holds));
  }
  if (body.otherwise)
    addBody(*body.otherwise, inner);
  if (body.kind != BodyModel::Kind::Choice)
    return;
  Location from = locationOf(&body, context.env, body.range);
  if (!isFirstVisit(from, context))
    return;
  for (const AlternativeModel *alternative : body.alternatives) {
    ExprRef guard =
        alternative->guard ? evaluator.evaluateCondition(*alternative->guard, context.env) : ir::boolLiteral(true);
    inner.expansionCondition = bothOf(context.expansionCondition, guard);
    if (!guard->isConstantBool(false))
      addAction(*alternative, 0, {.from = from, .guard = guard}, inner);
  }
}

void ParametricProcessLowering::addAction(const AlternativeModel &alternative, size_t position,
                                          const PendingTransition &start, const Context &context) {
  const LabelPattern &pattern = *alternative.actions[position];
  for (const GuardedLabel &action : evaluator.expand(pattern, context.env)) {
    if (evaluator.hasFailed())
      return;
    addAlphabetConditions(action, context);
    PendingTransition move = start.withGuard(action.condition);
    move.label = action.label;
    move.range = pattern.range;
    Context behind = context;
    behind.env = action.environment;
    for (const LabelPattern::Part &part : pattern.parts)
      if (const IndexPattern &index = part.index; index.slot != NoSlot)
        if (const ParametricValue &value = action.environment[index.slot]; value.range) {
          bindSymbolicIndex(index, ir::spanOf(*value.range), behind);
          move.stores.emplace_back(variableFor(index), value.symbolic);
        }
    if (position + 1 == alternative.actions.size()) {
      resolveTargetInBody(*alternative.body, action.environment, move);
      addBody(*alternative.body, behind);
      continue;
    }
    const LabelPattern *next = alternative.actions[position + 1];
    Location target = locationOf(next, behind.env, next->range);
    emitTransition(move, target);
    if (isFirstVisit(target, behind))
      addAction(alternative, position + 1, {.from = target}, behind);
  }
}

void ParametricProcessLowering::addAlphabetConditions(const GuardedLabel &action, const Context &context) {
  std::optional<MemberIndex> partner =
      evaluator.currentRepresentative ? std::nullopt : parametric.memberIndexIn(labels.path(action.label));
  std::vector<ExprRef> witnesses{bothOf(context.expansionCondition, action.condition)};
  for (const auto &[variable, span] : context.indexDomains) {
    std::vector<ExprRef> values = span->operands;
    if (partner && parametricRangeOf(values[0], values[1]) == partner->range)
      values.push_back(ParametricEvaluator::numberOfRepresentative(*partner).symbolic);
    for (const ExprRef &witness : std::exchange(witnesses, {}))
      for (const ExprRef &value : values)
        if (ExprRef instance = substitute(witness, {{variable->variable.get(), value}});
            witnesses.size() < tuning::MaxParametricAlphabetSamples && !is_contained(witnesses, instance))
          witnesses.push_back(instance);
  }
  for (const ExprRef &witness : witnesses)
    alphabetConditionsOfLabel[action.label].push_back(termOf(witness, process.name.range));
}

void ParametricProcessLowering::emitTransition(const PendingTransition &move, Location target) {
  ProgramAction action;
  action.label = move.label;
  action.isCompound = true;
  action.guard = termOf(move.guard, move.range);
  for (const auto &[variable, value] : move.stores)
    if (value != variable)
      action.stores.push_back({variable->variable->firstColumnId, nullptr, termOf(value, move.range)});
  if (action.guard != terms.boolean(false))
    program.transitions.push_back({move.from, std::move(action), target, move.range, {}});
}

/// Finds the target locations of a pending transition by following the conditions and process references of `body`, and
/// emits the transitions. `env` refers to the variables before the transition.
void ParametricProcessLowering::resolveTargetInBody(const BodyModel &body, const ParametricEnvironment &env,
                                                    const PendingTransition &move) {
  constexpr unsigned MaxReferencesWithoutAction = 16;
  if (move.followedReferenceCount > MaxReferencesWithoutAction)
    parametric.passContext.reportUnsupported(body.range, "this local process may stand for itself without an action");
  if (evaluator.hasFailed())
    return;
  if (body.kind == BodyModel::Kind::Choice)
    return emitTransition(move, locationOf(&body, env, body.range));
  PendingTransition rest = move;
  for (const BodyModel::Branch &branch : body.branches) {
    ExprRef holds = evaluator.evaluateCondition(*branch.condition, env);
    if (!holds->isConstantBool(false))
      resolveTargetInBody(*branch.body, env, rest.withGuard(holds));
    if (holds->isConstantBool(true))
      return;
    rest = rest.withGuard(negation(holds));
  }
  if (body.otherwise)
    return resolveTargetInBody(*body.otherwise, env, rest);
  rest.stores.clear();
  if (body.kind == BodyModel::Kind::If || body.target != BodyModel::Target::Local)
    return emitTransition(rest, body.target == BodyModel::Target::Error ? ErrorLocation
                                                                        : locationOf(nullptr, {}, body.range));
  std::vector<ParametricValue> values;
  for (const Expression *index : body.indices)
    values.push_back(evaluator.evaluate(*index, env));
  ++rest.followedReferenceCount;
  ExprRef isDefined = ir::boolLiteral(false);
  for (uint32_t number : process.groups[body.group])
    if (const LocalModel &local = process.locals[number]; local.indices.size() == values.size())
      isDefined = eitherOf(isDefined, resolveTargetInLocalProcess(local, values, parameters, rest));
  emitTransition(rest.withGuard(negation(isDefined)), ErrorLocation);
}

/// Follows a pending transition into a local process, binding the remaining indices of that process to `values`.
/// Returns the condition that the local process is defined for these values.
ir::ExprRef ParametricProcessLowering::resolveTargetInLocalProcess(const LocalModel &local,
                                                                   ArrayRef<ParametricValue> values,
                                                                   ParametricEnvironment env, PendingTransition move) {
  if (values.empty()) {
    resolveTargetInBody(*local.body, env, move);
    return ir::boolLiteral(true);
  }
  const IndexPattern &index = local.indices.take_back(values.size()).front();
  const ParametricValue &value = values.front();
  auto isLabel = [](const ParametricValue &one) { return !one.symbolic && one.concreteValue.isLabel(); };
  auto goOn = [&](const ParametricValue &bound, const ExprRef &fits) {
    if (index.slot != NoSlot)
      env[index.slot] = bound;
    return fits->isConstantBool(false)
               ? fits
               : bothOf(fits, resolveTargetInLocalProcess(local, values.drop_front(), env, move.withGuard(fits)));
  };
  if (ExprRef span = evaluator.symbolicBoundsOf(index, parameters)) {
    if (index.slot != NoSlot)
      move.stores.emplace_back(variableFor(index), value.asIntExpression());
    bool isSame = value.range && value.range == parametricRangeOf(span->operands[0], span->operands[1]);
    return goOn({.symbolic = value.asIntExpression()},
                isSame || isLabel(value) ? ir::boolLiteral(isSame) : isInDomain(value.asIntExpression(), span));
  }
  ExprRef isDefined = ir::boolLiteral(false);
  for (const ParametricValue &one : evaluator.valuesOf(index, parameters))
    if (!one.symbolic && !value.symbolic ? one.concreteValue == value.concreteValue : !isLabel(one) && !isLabel(value))
      isDefined =
          eitherOf(isDefined, goOn(one, ir::binary(ir::Op::Equal, value.asIntExpression(), one.asIntExpression())));
  return isDefined;
}

void ParametricProcessLowering::applyRelabelingAndHiding() {
  Relabelling relabelling(lowering.theModel().labels, evaluator.relabelPairsOf(process.relabels, parameters));
  LabelMatcher listed(lowering.theModel().labels,
                      process.hiding ? evaluator.labelsOf(*process.hiding->set, parameters) : std::vector<LabelId>());
  auto imagesOf = [&](LabelId label) {
    SmallVector<LabelId, 2> images;
    if (label == LabelTable::Tau)
      images.push_back(label);
    else
      relabelling.apply(label, images);
    for (LabelId &image : images) {
      parametric.expandedLabels.try_emplace(image, process.name.range);
      if (process.hiding && listed.matches(image) != process.hiding->expose)
        image = LabelTable::Tau;
    }
    return images;
  };
  for (const ProgramTransition &transition : std::exchange(program.transitions, {}))
    for (LabelId image : imagesOf(transition.action.label))
      program.transitions.emplace_back(transition).action.label = image;
  for (const auto &[label, conditions] : std::exchange(alphabetConditionsOfLabel, {}))
    for (LabelId image : imagesOf(label))
      append_range(alphabetConditionsOfLabel[image], conditions);
  alphabetConditionsOfLabel.erase(LabelTable::Tau);
  sortBySourceLocation(program);
}

/// Adds the default transitions. A property goes to ERROR on each action that it does not offer, and any process
/// ignores an action that may be outside its alphabet.
void ParametricProcessLowering::addDefaultTransitions() {
  std::vector<ProgramTransition> added;
  for (const auto &entry : alphabetConditionsOfLabel) {
    program.events.push_back(entry.first);
    for (Location at = 1; at < program.locations.size(); ++at) {
      auto add = [&](ArrayRef<Term> unless, Location target) {
        ProgramTransition transition{at, {}, target, program.locations[at].range, {}};
        transition.action.label = entry.first;
        transition.action.guard = terms.notOf(terms.orOf(unless));
        if (transition.action.guard != terms.boolean(false))
          added.push_back(std::move(transition));
      };
      std::vector<Term> offers;
      for (const ProgramTransition &transition : program.transitionsFrom(at))
        if (transition.action.label == entry.first)
          offers.push_back(transition.action.guard);
      if (process.modifiers.property)
        add(offers, ErrorLocation);
      add(entry.second, at);
    }
  }
  append_range(program.transitions, added);
  sortBySourceLocation(program);
}

/// Skips the first location, which only selects the initial state, if it has a single transition.
void ParametricProcessLowering::skipArtificialStart() {
  ArrayRef<ProgramTransition> starts = program.transitionsFrom(0);
  if (starts.size() != 1 || starts.front().to == ErrorLocation)
    return;
  program.initial = starts.front().to;
  for (const ProgramAction::Store &store : starts.front().action.stores)
    program.variables[store.variable].initial = store.value;
}

Program ParametricProcessLowering::run() {
  program.name = program.sourceLtsName = process.name.text;
  const LocalModel &first = process.locals.front();
  if (!first.indices.empty())
    parametric.passContext.reportUnsupported(first.name.range,
                                             "the first local process of '" + process.name.text + "' has indices");
  Location start = locationOf(&process, {}, process.name.range);
  for (const LocalModel &local : process.locals)
    addLocalProcess(local, 0, {parameters});
  resolveTargetInBody(*first.body, parameters, {.from = start, .range = process.name.range});
  if (process.extension)
    for (LabelId label : evaluator.labelsOf(*process.extension, parameters))
      alphabetConditionsOfLabel[label] = {terms.boolean(true)};
  applyRelabelingAndHiding();
  addDefaultTransitions();
  skipArtificialStart();
  rewriteAsIncrements(program, variablesInScope, terms);
  return std::move(program);
}

Program lowerParametricProcess(const ProcessModel &process, const ParametricLeaf &leaf, Lowering &lowering,
                               const LanguageOptions &language, TermContext &terms) {
  return ParametricProcessLowering(process, leaf, lowering, language, terms).run();
}

} // namespace tenon
