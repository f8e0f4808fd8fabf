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

using namespace llvm;

namespace tenon {

namespace {

class ParametricProcessLowering {
public:
  ParametricProcessLowering(const ProcessModel &process, const ParametricLeaf &leaf, Lowering &lowering,
                            const LanguageOptions &language, TermContext &terms)
      : process(process), lowering(lowering), terms(terms), plain(labels, lowering.theDiagnostics(), language),
        parameters(leaf.arguments) {
    evaluator.member = leaf.member;
    parameters.resize(std::max<size_t>(parameters.size(), process.slotCount));
  }

  Program run();

private:
  using ExprRef = ir::ExprRef;

  /// The indices and guards that enclose a position in the source.
  struct Context {
    ParametricEnvironment env;
    ExprRef isWritten = ir::truth(true); ///< The condition under which expanding the process for a concrete N would visit this source position.
    std::vector<std::pair<ExprRef, ExprRef>> domains = {}; ///< Each index variable in scope, with its Span.
  };
  /// A transition whose target is still being resolved.
  struct Move {
    Location from = 0;
    LabelId label = LabelTable::Tau;
    SMRange range = {};
    ExprRef guard = ir::truth(true);
    std::vector<std::pair<ExprRef, ExprRef>> stores = {};
    unsigned hops = 0;

    Move onlyIf(const ExprRef &condition) const {
      Move narrower = *this;
      narrower.guard = bothOf(guard, condition);
      return narrower;
    }
  };

  Term termOf(const ExprRef &e, SMRange range);
  ExprRef variableFor(const IndexPattern &index);
  Location locationOf(const void *node, const ParametricEnvironment &env, SMRange range);
  void bind(const IndexPattern &index, const ExprRef &span, Context &context);
  bool isFirstVisit(Location location, const Context &context);
  void addLocal(const LocalModel &local, size_t index, Context context);
  void addBody(const BodyModel &body, const Context &context);
  void addAction(const AlternativeModel &alternative, size_t position, const Move &start, const Context &context);
  void noteInAlphabet(const GuardedLabel &action, const Context &context);
  void arrive(const Move &move, Location target);
  void enter(const BodyModel &body, const ParametricEnvironment &env, const Move &move);
  ExprRef enterLocal(const LocalModel &local, ArrayRef<ParametricValue> values, ParametricEnvironment env, Move move);
  void rename();
  void complete();
  void skipStart();

  const ProcessModel &process;
  Lowering &lowering;
  TermContext &terms;
  ParametricConstant &parametric = *lowering.theModel().parametric;
  LabelTable &labels = *lowering.theModel().labels;
  Evaluator plain;
  ParametricEvaluator evaluator{parametric, labels, plain};
  ParametricEnvironment parameters;
  Program program;
  StringMap<ExprRef> variables;
  std::map<std::pair<const void *, std::vector<std::pair<LabelId, int32_t>>>, Location> locations;
  ScopedVariables scopes;                        ///< Has an entry for each location whose transitions have been added.
  std::map<LabelId, std::vector<Term>> alphabet; ///< An action is in the alphabet if one of its conditions holds.
};

} // namespace

Term ParametricProcessLowering::termOf(const ExprRef &e, SMRange range) {
  ExprRef code = e->constant ? e : parametric.compile(e, lowering.theDiagnostics());
  if (!code)
    return terms.number(sortOf(e->type), {});
  DefinedTerm lowered = DataTerms(terms, program.variables, std::mem_fn(&ir::Variable::number)).lower(*code);
  ParametricSimplifier simplified(terms, parametric.code, evaluator.member);
  if (simplified(lowered.defined) != terms.boolean(true))
    parametric.code.decline(range, "this may divide by zero for some " + parametric.code.constant);
  return simplified(lowered.value);
}

ir::ExprRef ParametricProcessLowering::variableFor(const IndexPattern &index) {
  ExprRef &known = variables[index.variable];
  if (!known) {
    std::shared_ptr<ir::Variable> variable = ir::newVariable(index.variable, DataType(), ir::Storage::Observed);
    variable->number = program.variables.size();
    known = ir::use(variable);
    ProgramVariable &own = program.variables.emplace_back(variableOf(variable->name, DataType()));
    own.range = index.range;
    own.initial = terms.integer(0);
    own.written = std::make_shared<const ColumnPath>(ColumnPath{own.name});
  }
  return known;
}

Location ParametricProcessLowering::locationOf(const void *node, const ParametricEnvironment &env, SMRange range) {
  constexpr size_t MaxLocations = 5000;
  constexpr Work WorkOfVisit = 5000;
  std::vector<std::pair<LabelId, int32_t>> key;
  for (const ParametricValue &value : env)
    key.emplace_back(value.symbolic ? ~LabelId(0) : value.fixed.label(), value.symbolic ? 0 : value.fixed.number());
  auto [entry, isNew] = locations.try_emplace({node, key}, program.locations.size());
  if (isNew)
    program.locations.push_back({.name = "Q" + std::to_string(entry->second), .range = range, .point = entry->second});
  if (locations.size() > MaxLocations || lowering.theBudget().spend(WorkOfVisit) != Budget::Limit::None)
    parametric.code.decline(process.name.range, "'" + process.name.text + "' has too many states");
  return entry->second;
}

void ParametricProcessLowering::bind(const IndexPattern &index, const ExprRef &span, Context &context) {
  std::optional<DataType> range = parametricRangeOf(span->operands[0], span->operands[1]);
  if (range)
    parametric.code.raiseLeastSizeFor(*range);
  else
    context.isWritten = bothOf(context.isWritten, ir::binary(ir::Op::LessEqual, span->operands[0], span->operands[1]));
  if (index.slot == NoSlot)
    return;
  for (const ExprRef &limit : span->operands)
    if (!staysIn32Bits(ir::binary(ir::Op::Multiply, limit, ir::number(ir::IndexHeadroom))))
      parametric.code.decline(index.range,
                              "FSP computes with 32 bits, and this index may come too close to their limit");
  context.env[index.slot] = {.symbolic = variableFor(index), .range = range};
  context.domains.emplace_back(variableFor(index), span);
}

bool ParametricProcessLowering::isFirstVisit(Location location, const Context &context) {
  std::vector<VariableId> ids;
  for (const ExprRef &variable : make_first_range(context.domains))
    ids.push_back(variable->variable->number);
  return scopes.try_emplace(location, std::move(ids)).second;
}

void ParametricProcessLowering::addLocal(const LocalModel &local, size_t index, Context context) {
  if (index == local.indices.size() || evaluator.hasFailed())
    return addBody(*local.body, context);
  const IndexPattern &pattern = local.indices[index];
  if (ExprRef span = evaluator.symbolicSpanOf(pattern, parameters)) {
    bind(pattern, span, context);
    return addLocal(local, index + 1, context);
  }
  for (const ParametricValue &value : evaluator.valuesOf(pattern, parameters)) {
    if (pattern.slot != NoSlot)
      context.env[pattern.slot] = value;
    addLocal(local, index + 1, context);
  }
}

/// Adds the transitions of each choice in a body, even an unreachable one.
void ParametricProcessLowering::addBody(const BodyModel &body, const Context &context) {
  if (evaluator.hasFailed())
    return;
  Context inner = context;
  ExprRef isLeft = context.isWritten;
  for (const BodyModel::Branch &branch : body.branches) {
    ExprRef holds = evaluator.condition(*branch.condition, context.env);
    inner.isWritten = bothOf(isLeft, holds);
    if (!holds->isConstantBool(false))
      addBody(*branch.body, inner);
    if (holds->isConstantBool(true))
      return;
    inner.isWritten = isLeft = bothOf(isLeft, negation(holds));
  }
  if (body.otherwise)
    addBody(*body.otherwise, inner);
  if (body.kind != BodyModel::Kind::Choice)
    return;
  Location from = locationOf(&body, context.env, body.range);
  if (!isFirstVisit(from, context))
    return;
  for (const AlternativeModel *alternative : body.alternatives) {
    ExprRef guard = alternative->guard ? evaluator.condition(*alternative->guard, context.env) : ir::truth(true);
    inner.isWritten = bothOf(context.isWritten, guard);
    if (!guard->isConstantBool(false))
      addAction(*alternative, 0, {.from = from, .guard = guard}, inner);
  }
}

void ParametricProcessLowering::addAction(const AlternativeModel &alternative, size_t position, const Move &start,
                                          const Context &context) {
  const LabelPattern &pattern = *alternative.actions[position];
  for (const GuardedLabel &action : evaluator.expand(pattern, context.env)) {
    if (evaluator.hasFailed())
      return;
    noteInAlphabet(action, context);
    Move move = start.onlyIf(action.condition);
    move.label = action.label;
    move.range = pattern.range;
    Context behind = context;
    behind.env = action.environment;
    for (const LabelPattern::Part &part : pattern.parts)
      if (const IndexPattern &index = part.index; index.slot != NoSlot)
        if (const ParametricValue &value = action.environment[index.slot]; value.range) {
          bind(index, ir::spanOf(*value.range), behind);
          move.stores.emplace_back(variableFor(index), value.symbolic);
        }
    if (position + 1 == alternative.actions.size()) {
      enter(*alternative.body, action.environment, move);
      addBody(*alternative.body, behind);
      continue;
    }
    const LabelPattern *next = alternative.actions[position + 1];
    Location target = locationOf(next, behind.env, next->range);
    arrive(move, target);
    if (isFirstVisit(target, behind))
      addAction(alternative, position + 1, {.from = target}, behind);
  }
}

void ParametricProcessLowering::noteInAlphabet(const GuardedLabel &action, const Context &context) {
  constexpr size_t MaxWitnesses = 81;
  std::optional<MemberIndex> partner =
      evaluator.member ? std::nullopt : parametric.memberIndexIn(labels.path(action.label));
  std::vector<ExprRef> witnesses{bothOf(context.isWritten, action.condition)};
  for (const auto &[variable, span] : context.domains) {
    std::vector<ExprRef> values = span->operands;
    if (partner && parametricRangeOf(values[0], values[1]) == partner->range)
      values.push_back(ParametricEvaluator::numberOf(*partner).symbolic);
    for (const ExprRef &witness : std::exchange(witnesses, {}))
      for (const ExprRef &value : values)
        if (ExprRef instance = substitute(witness, {{variable->variable.get(), value}});
            witnesses.size() < MaxWitnesses && !is_contained(witnesses, instance))
          witnesses.push_back(instance);
  }
  for (const ExprRef &witness : witnesses)
    alphabet[action.label].push_back(termOf(witness, process.name.range));
}

void ParametricProcessLowering::arrive(const Move &move, Location target) {
  ProgramAction action;
  action.label = move.label;
  action.isCompound = true;
  action.guard = termOf(move.guard, move.range);
  for (const auto &[variable, value] : move.stores)
    if (value != variable)
      action.stores.push_back({variable->variable->number, nullptr, termOf(value, move.range)});
  if (action.guard != terms.boolean(false))
    program.transitions.push_back({move.from, std::move(action), target, move.range, {}});
}

/// Finds the target locations of a pending transition by following the conditions and process references of `body`, and emits the transitions. `env` refers to the variables before the transition.
void ParametricProcessLowering::enter(const BodyModel &body, const ParametricEnvironment &env, const Move &move) {
  constexpr unsigned MaxHops = 16;
  if (move.hops > MaxHops)
    parametric.code.decline(body.range, "this local process may stand for itself without an action");
  if (evaluator.hasFailed())
    return;
  if (body.kind == BodyModel::Kind::Choice)
    return arrive(move, locationOf(&body, env, body.range));
  Move rest = move;
  for (const BodyModel::Branch &branch : body.branches) {
    ExprRef holds = evaluator.condition(*branch.condition, env);
    if (!holds->isConstantBool(false))
      enter(*branch.body, env, rest.onlyIf(holds));
    if (holds->isConstantBool(true))
      return;
    rest = rest.onlyIf(negation(holds));
  }
  if (body.otherwise)
    return enter(*body.otherwise, env, rest);
  rest.stores.clear();
  if (body.kind == BodyModel::Kind::If || body.target != BodyModel::Target::Local)
    return arrive(rest, body.target == BodyModel::Target::Error ? ErrorLocation : locationOf(nullptr, {}, body.range));
  std::vector<ParametricValue> values;
  for (const Expression *index : body.indices)
    values.push_back(evaluator.evaluate(*index, env));
  ++rest.hops;
  ExprRef isDefined = ir::truth(false);
  for (uint32_t number : process.groups[body.group])
    if (const LocalModel &local = process.locals[number]; local.indices.size() == values.size())
      isDefined = eitherOf(isDefined, enterLocal(local, values, parameters, rest));
  arrive(rest.onlyIf(negation(isDefined)), ErrorLocation);
}

/// Follows a pending transition into a local process, binding the remaining indices of that process to `values`. Returns the condition that the local process is defined for these values.
ir::ExprRef ParametricProcessLowering::enterLocal(const LocalModel &local, ArrayRef<ParametricValue> values,
                                                  ParametricEnvironment env, Move move) {
  if (values.empty()) {
    enter(*local.body, env, move);
    return ir::truth(true);
  }
  const IndexPattern &index = local.indices.take_back(values.size()).front();
  const ParametricValue &value = values.front();
  auto isLabel = [](const ParametricValue &one) { return !one.symbolic && one.fixed.isLabel(); };
  auto goOn = [&](const ParametricValue &bound, const ExprRef &fits) {
    if (index.slot != NoSlot)
      env[index.slot] = bound;
    return fits->isConstantBool(false) ? fits
                                       : bothOf(fits, enterLocal(local, values.drop_front(), env, move.onlyIf(fits)));
  };
  if (ExprRef span = evaluator.symbolicSpanOf(index, parameters)) {
    if (index.slot != NoSlot)
      move.stores.emplace_back(variableFor(index), value.number());
    bool isSame = value.range && value.range == parametricRangeOf(span->operands[0], span->operands[1]);
    return goOn({.symbolic = value.number()},
                isSame || isLabel(value) ? ir::truth(isSame) : isInDomain(value.number(), span));
  }
  ExprRef isDefined = ir::truth(false);
  for (const ParametricValue &one : evaluator.valuesOf(index, parameters))
    if (!one.symbolic && !value.symbolic ? one.fixed == value.fixed : !isLabel(one) && !isLabel(value))
      isDefined = eitherOf(isDefined, goOn(one, ir::binary(ir::Op::Equal, value.number(), one.number())));
  return isDefined;
}

void ParametricProcessLowering::rename() {
  Relabelling relabelling(lowering.theModel().labels, evaluator.pairsOf(process.relabels, parameters));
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
  for (const auto &[label, conditions] : std::exchange(alphabet, {}))
    for (LabelId image : imagesOf(label))
      append_range(alphabet[image], conditions);
  alphabet.erase(LabelTable::Tau);
  sortBySourceLocation(program);
}

/// Adds the default transitions. A property goes to ERROR on each action that it does not offer, and any process
/// ignores an action that may be outside its alphabet.
void ParametricProcessLowering::complete() {
  std::vector<ProgramTransition> added;
  for (const auto &entry : alphabet) {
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
      for (const ProgramTransition &transition : program.from(at))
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
void ParametricProcessLowering::skipStart() {
  ArrayRef<ProgramTransition> starts = program.from(0);
  if (starts.size() != 1 || starts.front().to == ErrorLocation)
    return;
  program.initial = starts.front().to;
  for (const ProgramAction::Store &store : starts.front().action.stores)
    program.variables[store.variable].initial = store.value;
}

Program ParametricProcessLowering::run() {
  program.name = program.process = process.name.text;
  const LocalModel &first = process.locals.front();
  if (!first.indices.empty())
    parametric.code.decline(first.name.range, "the first local process of '" + process.name.text + "' has indices");
  Location start = locationOf(&process, {}, process.name.range);
  for (const LocalModel &local : process.locals)
    addLocal(local, 0, {parameters});
  enter(*first.body, parameters, {.from = start, .range = process.name.range});
  if (process.extension)
    for (LabelId label : evaluator.labelsOf(*process.extension, parameters))
      alphabet[label] = {terms.boolean(true)};
  rename();
  complete();
  skipStart();
  rewriteAsIncrements(program, scopes, terms);
  return std::move(program);
}

Program lowerParametricProcess(const ProcessModel &process, const ParametricLeaf &leaf, Lowering &lowering,
                               const LanguageOptions &language, TermContext &terms) {
  return ParametricProcessLowering(process, leaf, lowering, language, terms).run();
}

} // namespace tenon
