//===- UnwoundFormula.cpp - The formula of a sequential program -----------===//

#include "ScalarTerms.h"

#include "tenon/Program/UnwoundFormula.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>

namespace tenon::seq {

/// Walks through the program once, along all paths at the same time. What the variables are is kept by *time*, which
/// advances with each change, so that an expression can be translated again later, as a mutant.
class UnwoundFormula::Builder {
public:
  Builder(const Program &program, TermContext &terms, const UnwindOptions &options, const Budget &budget);
  void run();

  Term valueOf(const Definition &definition, const Substitution &mutants);
  Term unknown(size_t number, ScalarType type);

  const Program &program;
  ScalarTerms scalars;
  std::vector<Definition> definitions;
  std::vector<InputInstance> inputs;
  std::vector<Violation> violations;
  std::vector<Cut> cuts;
  std::vector<Term> assumptions, choices;
  Budget::Limit limit = Budget::Limit::None;

private:
  using Time = uint32_t;
  /// What the variables are, and when the execution is here.
  struct State {
    std::vector<Term> values;
    Term reached = nullptr;
  };
  /// A part of an expression that is evaluated before the rest: its value, and when it was there.
  struct Effect {
    Term result;
    Time end;
  };
  using Effects = llvm::DenseMap<ExprId, Effect>;
  /// An expression that is evaluated at one place of the unwound program.
  struct Occurrence {
    Effects effects; ///< Calls, assignments, inputs.
    Effects units;   ///< Units within the expression, by their roots.
  };
  struct LoopFrame {
    std::vector<State> breaks, continues;
  };

  // UnwoundStatements.cpp
  void execute(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id, const Stmt &statement);
  bool enterBody(StmtId id, const Stmt &statement, uint64_t entered, State *exit);
  void takeArbitrary(const Stmt &statement);
  void executeBody(const Function &callee);
  void restore(const State &state);
  void join(std::vector<State> &states, Term reachedBefore, bool isComplete);
  void set(size_t slot, Term value);
  Term fresh(const Sort &sort);
  Term freshInput(ScalarType type);
  bool isDead() const { return isConstant(now.reached, false); }
  static bool isConstant(Term term, bool value) {
    return term->op() == TermOp::Constant && (term->constant().numerator != 0) == value;
  }
  bool outOfBudget();

  // UnwoundExpressions.cpp
  /// The value of a whole expression; what happens in it has happened.
  Term evaluate(ExprId root);
  /// Returns the occurrence.
  uint32_t happen(ExprId root);
  bool hasEffects(ExprId id);
  bool findEffects(ExprId id);
  bool isEffect(const Expr &node) const;
  bool hasName(ExprId root) const;
  void effects(ExprId id, Term guard, UnitId around);
  void effectsOfAlternatives(ExprId id, Term &guard);
  void sharedEffects(ExprId id, ExprId original, Term guard, UnitId around);
  bool isBelow(ExprId id, ExprId root) const;
  void effectsOfOperands(ExprId id, Term guard);
  void call(ExprId id, Term guard);
  void bindArguments(const Expr &node, Time start);
  void assign(ExprId id, Term guard);
  void access(ExprId id, Term guard);
  void checkInside(ExprId id, VarId array, Term index, ScalarType type, Term guard);
  Term define(ExprId root, Definition::Form form, Term outer, Time start);
  Term read(VarId array, Term index, ScalarType type, Time time) const;
  void write(VarId array, Term index, ScalarType type, Term value, Term guard);
  Term at(size_t slot, Time time) const;
  VarId arrayOf(VarId variable, Time time) const;

  /// Translates expressions at a time, reading on as their parts happen.
  class Translator;
  friend class Translator;

  TermContext &terms;
  const UnwindOptions &options;
  const Budget &budget;
  std::vector<size_t> slotOf; ///< The first of each variable.
  State now;
  Time time = 0;
  std::vector<std::vector<std::pair<Time, Term>>> history;   ///< Of each slot: since when it is what.
  std::vector<std::vector<std::pair<Time, VarId>>> bindings; ///< Of each array parameter.
  std::vector<Occurrence> occurrences;
  uint32_t occurrence = 0;
  std::vector<int8_t> effectsKnown; ///< 0: not yet known, 1: none, 2: some.
  llvm::DenseMap<ExprId, llvm::SmallVector<std::pair<ExprId, Term>, 1>> alternativesOf;
  std::vector<LoopFrame *> loops;
  std::vector<std::vector<State> *> returns;
  uint64_t jumps = 0;  ///< Breaks and continues so far,
  uint64_t leaves = 0; ///< returns,
  uint64_t ends = 0;   ///< assumptions and cuts: after these less is reached than before.
  uint64_t steps = 0;
  uint64_t longestArray = 0;
  VariableId nextVariable = 0;
  std::vector<Term> unknowns;
};

//===----------------------------------------------------------------------===//
// Unwinding a program into terms
//===----------------------------------------------------------------------===//

UnwoundFormula::Builder::Builder(const Program &sequential, TermContext &context, const UnwindOptions &unwindOptions,
                                 const Budget &runBudget)
    : program(sequential), scalars(context, sequential.isMath), terms(context), options(unwindOptions),
      budget(runBudget) {
  for (const Variable &variable : program.variables) {
    slotOf.push_back(now.values.size());
    uint64_t length = variable.isArray ? variable.length : 1;
    longestArray = std::max(longestArray, length);
    for (uint64_t i = 0; i < length; ++i)
      now.values.push_back(scalars.constant(variable.type, i < variable.initial.size() ? variable.initial[i] : 0));
  }
  for (Term value : now.values)
    history.push_back({{0, value}});
  bindings.resize(program.variables.size());
  now.reached = terms.boolean(true);
  occurrences.emplace_back(); // Of all expressions without effects.
  for (auto [site, replacement] : options.alternatives) {
    choices.push_back(fresh(Sort::boolean()));
    alternativesOf[site].push_back({replacement, choices.back()});
  }
}

void UnwoundFormula::Builder::run() {
  executeBody(program.functions[program.entry]);
}

Term UnwoundFormula::Builder::fresh(const Sort &sort) {
  return terms.variable(nextVariable++, sort);
}

Term UnwoundFormula::Builder::freshInput(ScalarType type) {
  Term name = fresh(scalars.sortOf(type));
  Term domain = scalars.domain(name, type);
  if (!isConstant(domain, true))
    assumptions.push_back(domain);
  return name;
}

Term UnwoundFormula::Builder::unknown(size_t number, ScalarType type) {
  if (unknowns.size() <= number)
    unknowns.resize(number + 1);
  if (!unknowns[number])
    unknowns[number] = fresh(scalars.sortOf(type));
  return unknowns[number];
}

bool UnwoundFormula::Builder::outOfBudget() {
  if (limit == Budget::Limit::None && ++steps % 256 == 0)
    limit = steps + time > options.maxSteps ? Budget::Limit::States : budget.exceeded();
  return limit != Budget::Limit::None;
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::set(size_t slot, Term value) {
  if (now.values[slot] == value)
    return;
  now.values[slot] = value;
  history[slot].push_back({++time, value});
}

void UnwoundFormula::Builder::restore(const State &state) {
  for (size_t slot = 0; slot < state.values.size(); ++slot)
    set(slot, state.values[slot]);
  now.reached = state.reached;
}

/// Where paths meet. No two of the states are reached by one execution; if `isComplete`, one of them is whenever
/// `reachedBefore` is true.
void UnwoundFormula::Builder::join(std::vector<State> &states, Term reachedBefore, bool isComplete) {
  llvm::erase_if(states, [](const State &state) { return isConstant(state.reached, false); });
  if (states.empty()) {
    now.reached = terms.boolean(false);
    return;
  }
  std::vector<Term> reached;
  reached.reserve(states.size());
  for (const State &state : states)
    reached.push_back(state.reached);
  for (size_t slot = 0; slot < now.values.size(); ++slot) {
    Term value = states.back().values[slot];
    for (size_t i = states.size() - 1; i-- > 0;)
      value = terms.ifThenElse(reached[i], states[i].values[slot], value);
    set(slot, value);
  }
  now.reached = isComplete ? reachedBefore : terms.orOf(reached);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::execute(StmtId id) {
  if (id == None || isDead() || outOfBudget())
    return;
  const Stmt &statement = program.stmts[id];
  switch (statement.kind) {
  case StmtKind::Evaluate:
    happen(statement.expr);
    return;
  case StmtKind::If:
    return executeIf(statement);
  case StmtKind::Loop:
    return executeLoop(id, statement);
  case StmtKind::Block:
    for (StmtId item : statement.items)
      execute(item);
    return;
  case StmtKind::Break:
  case StmtKind::Continue: {
    LoopFrame &frame = *loops.back();
    (statement.kind == StmtKind::Break ? frame.breaks : frame.continues).push_back(now);
    ++jumps;
    now.reached = terms.boolean(false);
    return;
  }
  case StmtKind::Return:
    if (statement.expr != None)
      set(slotOf[statement.variable], evaluate(statement.expr));
    returns.back()->push_back(now);
    ++leaves;
    now.reached = terms.boolean(false);
    return;
  case StmtKind::Assume: {
    Term condition = evaluate(statement.expr);
    now.reached = terms.andOf({now.reached, condition});
    ++ends;
    return;
  }
  case StmtKind::Assert: {
    Term condition = evaluate(statement.expr);
    Term violated = terms.andOf({now.reached, terms.notOf(condition)});
    if (!isConstant(violated, false))
      violations.push_back({id, None, violated});
    return;
  }
  case StmtKind::Arbitrary:
  case StmtKind::ArbitraryString:
    return takeArbitrary(statement);
  }
}

void UnwoundFormula::Builder::executeIf(const Stmt &statement) {
  Term condition = evaluate(statement.expr);
  if (isConstant(condition, true))
    return execute(statement.first);
  if (isConstant(condition, false))
    return execute(statement.second);
  uint64_t losses = jumps + leaves + ends;
  State before = now;
  now.reached = terms.andOf({before.reached, condition});
  execute(statement.first);
  State then = std::move(now);
  now = State{then.values, nullptr};
  restore(before);
  now.reached = terms.andOf({before.reached, terms.notOf(condition)});
  execute(statement.second);
  if (isConstant(then.reached, false))
    return;
  if (isDead())
    return restore(then);
  bool isComplete = losses == jumps + leaves + ends;
  Term isThen = isComplete ? condition : then.reached;
  for (size_t slot = 0; slot < now.values.size(); ++slot)
    set(slot, terms.ifThenElse(isThen, then.values[slot], now.values[slot]));
  now.reached = isComplete ? before.reached : terms.orOf({then.reached, now.reached});
}

/// Tests the condition; whether anything enters the body. What does not goes to `exit`.
bool UnwoundFormula::Builder::enterBody(StmtId id, const Stmt &statement, uint64_t entered, State *exit) {
  if (statement.expr != None && !(statement.isDoWhile && entered == 0)) {
    Term condition = evaluate(statement.expr);
    *exit = now;
    exit->reached = terms.andOf({now.reached, terms.notOf(condition)});
    now.reached = terms.andOf({now.reached, condition});
  }
  if (isDead())
    return false;
  if (entered < (statement.isUnbounded ? longestArray + 2 : options.bound))
    return true;
  cuts.push_back({id, now.reached});
  ++ends;
  now.reached = terms.boolean(false);
  return false;
}

void UnwoundFormula::Builder::executeLoop(StmtId id, const Stmt &statement) {
  Term reachedBefore = now.reached;
  uint64_t losses = leaves + ends;
  LoopFrame frame;
  std::vector<State> exits;
  for (uint64_t entered = 0;; ++entered) {
    State exit;
    bool goesOn = enterBody(id, statement, entered, &exit);
    if (exit.reached)
      exits.push_back(std::move(exit));
    if (!goesOn || outOfBudget())
      break;
    loops.push_back(&frame);
    execute(statement.first);
    loops.pop_back();
    if (!frame.continues.empty()) {
      frame.continues.push_back(now);
      join(frame.continues, nullptr, false);
      frame.continues.clear();
    }
    execute(statement.second);
  }
  exits.insert(exits.end(), std::make_move_iterator(frame.breaks.begin()), std::make_move_iterator(frame.breaks.end()));
  join(exits, reachedBefore, losses == leaves + ends);
}

void UnwoundFormula::Builder::takeArbitrary(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  size_t slot = slotOf[statement.variable];
  uint64_t length = variable.isArray ? variable.length : 1;
  bool isString = statement.kind == StmtKind::ArbitraryString;
  if (isString) {
    // A parameter stands for an array of the caller.
    VarId array = arrayOf(statement.variable, time);
    slot = slotOf[array];
    length = program.variables[array].length;
  }
  InputInstance instance{statement.input, {}, now.reached};
  for (uint64_t i = 0; i < length; ++i) {
    bool isEnd = isString && i + 1 == length;
    if (!isEnd)
      instance.names.push_back(freshInput(variable.type));
    set(slot + i, isEnd ? scalars.constant(variable.type, 0) : instance.names.back());
  }
  inputs.push_back(std::move(instance));
}

/// Of a function whose parameters are set.
void UnwoundFormula::Builder::executeBody(const Function &callee) {
  Term reachedBefore = now.reached;
  uint64_t endsBefore = ends;
  std::vector<State> ways;
  std::vector<LoopFrame *> outerLoops;
  outerLoops.swap(loops);
  returns.push_back(&ways);
  execute(callee.body);
  returns.pop_back();
  loops.swap(outerLoops);
  if (ways.empty())
    return;
  ways.push_back(now);
  join(ways, reachedBefore, ends == endsBefore);
}

//===----------------------------------------------------------------------===//
// The door
//===----------------------------------------------------------------------===//

UnwoundFormula::UnwoundFormula(const Program &program, TermContext &terms, const UnwindOptions &options,
                               const Budget &budget)
    : builder(std::make_unique<Builder>(program, terms, options, budget)) {
  builder->run();
}
UnwoundFormula::~UnwoundFormula() = default;

llvm::ArrayRef<Definition> UnwoundFormula::definitions() const {
  return builder->definitions;
}
llvm::ArrayRef<InputInstance> UnwoundFormula::inputs() const {
  return builder->inputs;
}
llvm::ArrayRef<Violation> UnwoundFormula::violations() const {
  return builder->violations;
}
llvm::ArrayRef<Cut> UnwoundFormula::cuts() const {
  return builder->cuts;
}
llvm::ArrayRef<Term> UnwoundFormula::assumptions() const {
  return builder->assumptions;
}
llvm::ArrayRef<Term> UnwoundFormula::choices() const {
  return builder->choices;
}
Budget::Limit UnwoundFormula::limit() const {
  return builder->limit;
}
Term UnwoundFormula::valueOf(const Definition &definition, const Substitution &mutants) const {
  return builder->valueOf(definition, mutants);
}
Term UnwoundFormula::unknown(size_t number, ScalarType type) const {
  return builder->unknown(number, type);
}
Term UnwoundFormula::constant(ScalarType type, int64_t value) const {
  return builder->scalars.constant(type, value);
}

//===----------------------------------------------------------------------===//
// Expressions of an unwound program
//
// An expression is evaluated in two steps: what happens in it (calls, assignments, inputs), from left to right, each
// under the guard of the operators around it; then its value, over the results of these. The second step can be
// repeated for a mutant.
//===----------------------------------------------------------------------===//

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

class UnwoundFormula::Builder::Translator {
public:
  Translator(Builder &owner, const Substitution *substitution, uint32_t occurrence, UnitId own, Time start)
      : builder(owner), scalars(owner.scalars), mutants(substitution), happened(owner.occurrences[occurrence]),
        unit(own), cursor(start) {}

  Term definition(ExprId site, Definition::Form form, Term outer) {
    if (form == Definition::Form::Value)
      return value(site, true);
    const Expr &node = operatorOf(site);
    bool isBranch = form == Definition::Form::Branch1 || form == Definition::Form::Branch2;
    bool exists = isBranch ? node.op == Op::Conditional : node.op == Op::And || node.op == Op::Or;
    if (!exists)
      return builder.terms.boolean(false);
    Term first = value(node.operands[0], false);
    if (node.op == Op::Or || form == Definition::Form::Branch2)
      first = builder.terms.notOf(first);
    return builder.terms.andOf({outer, first});
  }

  Term value(ExprId site, bool isRoot) {
    // What another unit says is not ours to change.
    if (!isRoot && builder.program.exprs[site].unit != unit)
      if (Term known = find(happened.units, site))
        return known;
    ExprId id = resolve(site);
    if (Term known = find(happened.effects, id))
      return known;
    return plain(builder.program.exprs[id]);
  }

private:
  ExprId resolve(ExprId site) const {
    if (!mutants)
      return site;
    auto found = mutants->find(site);
    return found == mutants->end() ? site : found->second;
  }
  /// A mutant may have the original operator in it: `!e`, `e && p`.
  const Expr &operatorOf(ExprId site) const {
    const std::vector<Expr> &exprs = builder.program.exprs;
    const Expr &mutant = exprs[resolve(site)];
    for (const Expr *inner = &mutant;; inner = &exprs[inner->operands[0]]) {
      if (inner->operands == exprs[site].operands)
        return *inner;
      if (inner->operands.empty())
        return mutant;
    }
  }
  Term find(const Effects &effects, ExprId id) {
    auto found = effects.find(id);
    if (found == effects.end())
      return nullptr;
    cursor = found->second.end;
    return found->second.result;
  }
  Term operand(const Expr &node, unsigned i) { return value(node.operands[i], false); }
  ScalarType typeOf(const Expr &node, unsigned i) const {
    return builder.program.exprs[resolve(node.operands[i])].type;
  }

  Term plain(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      return scalars.constant(node.type, node.constant);
    case Op::Unknown:
      return builder.unknown(static_cast<size_t>(node.constant), node.type);
    case Op::Variable:
      return builder.at(builder.slotOf[node.variable], cursor);
    case Op::Element: {
      Term index = operand(node, 0);
      return builder.read(node.variable, index, typeOf(node, 0), cursor);
    }
    case Op::Not:
      return builder.terms.notOf(operand(node, 0));
    case Op::Negate:
      return scalars.negate(operand(node, 0));
    case Op::Complement:
      return scalars.complement(operand(node, 0));
    case Op::Convert:
      return scalars.convert(operand(node, 0), typeOf(node, 0), node.type);
    case Op::Call:
    case Op::Assign:
    case Op::Input:
      // In a mutant that was not announced.
      return scalars.constant(node.type, 0);
    default:
      return ofSeveral(node);
    }
  }

  Term ofSeveral(const Expr &node) {
    Term first = operand(node, 0), second = operand(node, 1);
    switch (node.op) {
    case Op::And:
      return builder.terms.andOf({first, second});
    case Op::Or:
      return builder.terms.orOf({first, second});
    case Op::Comma:
      return second;
    case Op::Conditional:
      return builder.terms.ifThenElse(first, second, operand(node, 2));
    case Op::Less:
    case Op::LessEqual:
    case Op::Greater:
    case Op::GreaterEqual:
    case Op::Equal:
    case Op::NotEqual:
      return scalars.compare(node.op, typeOf(node, 0), first, second);
    default:
      return scalars.binary(node.op, node.type, first, second);
    }
  }

  Builder &builder;
  const ScalarTerms &scalars;
  const Substitution *mutants;
  const Occurrence &happened;
  UnitId unit;
  Time cursor;
};

Term UnwoundFormula::Builder::valueOf(const Definition &definition, const Substitution &mutants) {
  Translator translator(*this, &mutants, definition.occurrence, definition.unit, definition.time);
  return translator.definition(definition.root, definition.form, definition.outer);
}

Term UnwoundFormula::Builder::define(ExprId root, Definition::Form form, Term outer, Time start) {
  UnitId unit = program.exprs[root].unit;
  Term value = Translator(*this, nullptr, occurrence, unit, start).definition(root, form, outer);
  if (!options.isNamed || unit == None || !options.isNamed(unit))
    return value;
  if (form == Definition::Form::Value && !hasName(root))
    return value;
  Term name = fresh(value->sort());
  definitions.push_back({name, value, unit, root, form, outer, occurrence, start});
  return name;
}

//===----------------------------------------------------------------------===//
// What happens in an expression
//===----------------------------------------------------------------------===//

Term UnwoundFormula::Builder::evaluate(ExprId root) {
  Time start = time;
  uint32_t outer = occurrence;
  occurrence = happen(root);
  Term value = define(root, Definition::Form::Value, nullptr, start);
  occurrence = outer;
  return value;
}

uint32_t UnwoundFormula::Builder::happen(ExprId root) {
  if (!hasEffects(root))
    return 0;
  uint32_t outer = occurrence;
  occurrence = static_cast<uint32_t>(occurrences.size());
  occurrences.emplace_back();
  effects(root, terms.boolean(true), program.exprs[root].unit);
  return std::exchange(occurrence, outer);
}

bool UnwoundFormula::Builder::isEffect(const Expr &node) const {
  return node.op == Op::Call || node.op == Op::Assign || node.op == Op::Input ||
         (options.checkBounds && node.op == Op::Element);
}

bool UnwoundFormula::Builder::hasEffects(ExprId id) {
  if (effectsKnown.size() < program.exprs.size())
    effectsKnown.resize(program.exprs.size(), 0);
  if (effectsKnown[id] == 0)
    effectsKnown[id] = findEffects(id) ? 2 : 1;
  return effectsKnown[id] == 2;
}

bool UnwoundFormula::Builder::findEffects(ExprId id) {
  const Expr &node = program.exprs[id];
  if (isEffect(node))
    return true;
  for (ExprId operand : node.operands)
    if (program.exprs[operand].unit != node.unit || hasEffects(operand))
      return true;
  auto found = alternativesOf.find(id);
  return found != alternativesOf.end() &&
         llvm::any_of(found->second, [&](const auto &alternative) { return hasEffects(alternative.first); });
}

/// Results of assignments and inputs have their names from there, unless something else may stand there. In the place
/// of a call a mutant may have a variable.
bool UnwoundFormula::Builder::hasName(ExprId root) const {
  Op op = program.exprs[root].op;
  return (op != Op::Assign && op != Op::Input) || alternativesOf.count(root);
}

void UnwoundFormula::Builder::effects(ExprId id, Term guard, UnitId around) {
  const Expr &node = program.exprs[id];
  bool isUnit = node.unit != around && hasName(id);
  const Occurrence &known = occurrences[occurrence];
  if (known.effects.count(id) || known.units.count(id) || (!isUnit && !hasEffects(id)))
    return;
  Time start = time;
  effectsOfAlternatives(id, guard);
  switch (node.op) {
  case Op::Call:
    call(id, guard);
    break;
  case Op::Assign:
    assign(id, guard);
    break;
  case Op::Input: {
    InputInstance instance{node.input, {freshInput(node.type)}, terms.andOf({now.reached, guard})};
    occurrences[occurrence].effects.insert({id, {instance.names.front(), time}});
    inputs.push_back(std::move(instance));
    break;
  }
  case Op::Element:
    if (options.checkBounds)
      access(id, guard);
    else
      effectsOfOperands(id, guard);
    break;
  default:
    effectsOfOperands(id, guard);
    break;
  }
  if (isUnit) {
    Term value = define(id, Definition::Form::Value, nullptr, start);
    occurrences[occurrence].units.insert({id, {value, time}});
  }
}

/// What happens only in a replacement happens if that is chosen; what happens only in the original, if none is.
void UnwoundFormula::Builder::effectsOfAlternatives(ExprId id, Term &guard) {
  auto found = alternativesOf.find(id);
  if (found == alternativesOf.end())
    return;
  llvm::SmallVector<std::pair<ExprId, Term>, 1> alternatives = found->second;
  UnitId unit = program.exprs[id].unit;
  for (auto [replacement, choice] : alternatives)
    sharedEffects(replacement, id, guard, unit);
  Term original = guard;
  for (auto [replacement, choice] : alternatives) {
    effects(replacement, terms.andOf({guard, choice}), unit);
    original = terms.andOf({original, terms.notOf(choice)});
  }
  guard = original;
}

void UnwoundFormula::Builder::sharedEffects(ExprId id, ExprId original, Term guard, UnitId around) {
  if (isBelow(id, original))
    return effects(id, guard, around);
  const Expr &node = program.exprs[id];
  for (ExprId operand : node.operands)
    sharedEffects(operand, original, guard, node.unit);
}

bool UnwoundFormula::Builder::isBelow(ExprId id, ExprId root) const {
  return llvm::any_of(program.exprs[root].operands,
                      [&](ExprId operand) { return operand == id || isBelow(id, operand); });
}

void UnwoundFormula::Builder::effectsOfOperands(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  Time start = time;
  using Form = Definition::Form;
  auto operand = [&](unsigned i, std::optional<Form> form) {
    ExprId child = node.operands[i];
    if (program.exprs[child].unit == node.unit && !hasEffects(child))
      return;
    effects(child, form ? define(id, *form, guard, start) : guard, node.unit);
  };
  switch (node.op) {
  case Op::And:
  case Op::Or:
    operand(0, std::nullopt);
    operand(1, Form::Right);
    break;
  case Op::Conditional:
    operand(0, std::nullopt);
    operand(1, Form::Branch1);
    operand(2, Form::Branch2);
    break;
  default:
    for (unsigned i = 0; i < node.operands.size(); ++i)
      operand(i, std::nullopt);
    break;
  }
}

//===----------------------------------------------------------------------===//
// Calls
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::bindArguments(const Expr &node, Time start) {
  const Function &callee = program.functions[node.callee];
  llvm::SmallVector<Term, 4> values;
  for (ExprId argument : node.operands)
    values.push_back(Translator(*this, nullptr, occurrence, node.unit, start).value(argument, false));
  llvm::SmallVector<VarId, 2> arrays;
  size_t nextArray = 0, nextScalar = 0;
  for (VarId parameter : callee.parameters)
    if (program.variables[parameter].isArray)
      arrays.push_back(arrayOf(node.arrays[nextArray++], time));
  nextArray = 0;
  for (VarId parameter : callee.parameters)
    if (program.variables[parameter].isArray)
      bindings[parameter].push_back({++time, arrays[nextArray++]});
    else
      set(slotOf[parameter], values[nextScalar++]);
}

void UnwoundFormula::Builder::call(ExprId id, Term guard) {
  const Expr node = program.exprs[id];
  Time start = time;
  effectsOfOperands(id, guard);
  const Function &callee = program.functions[node.callee];
  Term reachedBefore = now.reached;
  Term reached = terms.andOf({now.reached, guard});
  Term result = nullptr;
  if (isConstant(reached, false)) {
    result = callee.result ? scalars.constant(*callee.result, 0) : nullptr;
  } else {
    bool isGuarded = !isConstant(guard, true);
    State before;
    if (isGuarded)
      before = now;
    uint64_t endsBefore = ends;
    now.reached = reached;
    bindArguments(node, start);
    if (callee.resultVariable != None)
      set(slotOf[callee.resultVariable], scalars.constant(*callee.result, 0));
    uint32_t mine = occurrence;
    executeBody(callee);
    occurrence = mine;
    if (callee.result)
      result = now.values[slotOf[callee.resultVariable]];
    if (isGuarded) {
      for (size_t slot = 0; slot < now.values.size(); ++slot)
        set(slot, terms.ifThenElse(guard, now.values[slot], before.values[slot]));
      now.reached = ends == endsBefore ? reachedBefore
                                       : terms.orOf({now.reached, terms.andOf({reachedBefore, terms.notOf(guard)})});
    }
  }
  if (result)
    occurrences[occurrence].effects.insert({id, {result, time}});
}

//===----------------------------------------------------------------------===//
// Assignments and arrays
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::assign(ExprId id, Term guard) {
  const Expr node = program.exprs[id];
  bool isElement = node.operands.size() > 1;
  Term index = nullptr;
  ScalarType indexType;
  Time start = time;
  if (isElement) {
    effects(node.operands[1], guard, node.unit);
    index = define(node.operands[1], Definition::Form::Value, nullptr, start);
    indexType = program.exprs[node.operands[1]].type;
    if (options.checkBounds)
      checkInside(id, node.variable, index, indexType, guard);
  }
  start = time;
  effects(node.operands[0], guard, node.unit);
  Term value = define(node.operands[0], Definition::Form::Value, nullptr, start);
  Term result = value;
  if (node.isPostfix)
    result = isElement ? read(node.variable, index, indexType, time) : now.values[slotOf[node.variable]];
  if (isElement) {
    write(node.variable, index, indexType, value, guard);
  } else {
    size_t slot = slotOf[node.variable];
    set(slot, terms.ifThenElse(guard, value, now.values[slot]));
  }
  occurrences[occurrence].effects.insert({id, {result, time}});
}

void UnwoundFormula::Builder::access(ExprId id, Term guard) {
  const Expr node = program.exprs[id];
  Time start = time;
  effects(node.operands[0], guard, node.unit);
  Term index = define(node.operands[0], Definition::Form::Value, nullptr, start);
  ScalarType type = program.exprs[node.operands[0]].type;
  checkInside(id, node.variable, index, type, guard);
  occurrences[occurrence].effects.insert({id, {read(node.variable, index, type, time), time}});
}

void UnwoundFormula::Builder::checkInside(ExprId id, VarId array, Term index, ScalarType type, Term guard) {
  uint64_t length = program.variables[arrayOf(array, time)].length;
  Term outside = terms.notOf(scalars.isInside(index, type, length));
  Term condition = terms.andOf({now.reached, guard, outside});
  if (!isConstant(condition, false))
    violations.push_back({None, id, condition});
}

template <typename Entry, typename Time> static const Entry &entryAt(const std::vector<Entry> &entries, Time time) {
  if (entries.back().first <= time)
    return entries.back();
  auto next = llvm::upper_bound(entries, time, [](Time value, const Entry &entry) { return value < entry.first; });
  return *std::prev(next);
}

Term UnwoundFormula::Builder::at(size_t slot, Time when) const {
  return entryAt(history[slot], when).second;
}

VarId UnwoundFormula::Builder::arrayOf(VarId variable, Time when) const {
  return program.variables[variable].isArrayParameter ? entryAt(bindings[variable], when).second : variable;
}

Term UnwoundFormula::Builder::read(VarId variable, Term index, ScalarType type, Time when) const {
  VarId array = arrayOf(variable, when);
  const Variable &info = program.variables[array];
  Term outside = scalars.constant(info.type, 0);
  if (std::optional<uint64_t> position = ScalarTerms::constantIndex(index, type, info.length))
    return *position < info.length ? at(slotOf[array] + *position, when) : outside;
  Term value = outside;
  for (uint64_t i = info.length; i-- > 0;)
    value = terms.ifThenElse(scalars.isElement(index, type, i), at(slotOf[array] + i, when), value);
  return value;
}

void UnwoundFormula::Builder::write(VarId variable, Term index, ScalarType type, Term value, Term guard) {
  VarId array = arrayOf(variable, time);
  uint64_t length = program.variables[array].length;
  std::optional<uint64_t> position = ScalarTerms::constantIndex(index, type, length);
  for (uint64_t i = position.value_or(0); i < (position ? std::min(*position + 1, length) : length); ++i) {
    size_t slot = slotOf[array] + i;
    Term here = position ? guard : terms.andOf({guard, scalars.isElement(index, type, i)});
    set(slot, terms.ifThenElse(here, value, now.values[slot]));
  }
}

} // namespace tenon::seq
