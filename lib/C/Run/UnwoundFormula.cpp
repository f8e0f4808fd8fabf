//===- UnwoundFormula.cpp - The formula of a sequential program -----------===//

#include "UnwoundMemory.h"
#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/SequentialArithmetic.h"
#include "tenon/C/Read/ThreadPrimitives.h"

#include "tenon/C/Run/UnwoundFormula.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

#include <algorithm>

namespace tenon::seq {

static bool isEffect(const Expr &node) {
  return llvm::is_contained({Op::Call, Op::Assign, Op::Store, Op::Input, Op::Primitive}, node.op) || node.op > Op::Math;
}

/// Executes the program symbolically in a single pass, merging paths where they meet.
class UnwoundFormula::Builder {
public:
  Builder(const Program &program, TermContext &terms, const UnwindOptions &options, const Budget &budget);
  void run();

  Term valueOf(const Definition &definition, const Substitution &mutants);
  Term unknown(size_t number, ScalarType type);
  uint64_t size() const { return steps + slots.time; }

  const Program &program;
  ScalarTerms scalars;
  std::vector<Definition> definitions;
  std::vector<InputInstance> inputs;
  std::vector<Violation> violations;
  std::vector<Cut> cuts;
  std::vector<Term> assumptions, endings;
  LoopIterations rounds;
  Budget::Limit limit = Budget::Limit::None;

private:
  using Time = uint32_t;
  /// A symbolic state: the values of all variables and objects (see TimedSlots), and the path condition.
  struct State {
    std::vector<Term> values;
    Term reached = nullptr;
  };
  /// The result of a subexpression with side effects, which is evaluated before the enclosing expression, and the TimedSlots time at which it finished.
  struct Effect {
    Term result;
    Time end;
    Term survives = nullptr; ///< The path condition after the subexpression, or null if that is unchanged.
    Term isMissing = nullptr; ///< The condition that a call returns no value.
  };
  using Effects = llvm::DenseMap<ExprId, Effect>;
  /// One evaluation of an expression in the unwound program.
  struct Occurrence {
    Effects effects; ///< The results of the expression's calls, assignments and inputs.
    Effects units; ///< The results of the RepairUnits nested in the expression, keyed by their root nodes.
  };
  struct LoopFrame {
    std::vector<State> breaks, continues;
  };

  void execute(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id, const Stmt &statement);
  void declare(const Stmt &statement);
  void fillWithString(StmtId id, const Stmt &statement);
  void cut(StmtId loop, llvm::SMRange range);
  void cutIf(StmtId id, Term condition);
  State leave();
  void fillWithInputs(const Stmt &statement);
  void executeBody(const Function &callee);
  void restore(const State &state);
  void join(std::vector<State> &states, Term reachedBefore, bool isComplete);
  void merge(Term condition, const State &state);
  void setVariable(VarId variable, Term value, bool isSet = true);
  Term fresh(const Sort &sort);
  Term freshInput(ScalarType type);
  bool isDead() const { return isConstant(reached, false); }
  static bool isConstant(Term term, bool value) {
    return term->op() == TermOp::Constant && (term->constant().numerator != 0) == value;
  }
  bool outOfBudget();

  /// Performs the side effects of a full expression, and returns its value.
  Term evaluate(ExprId root, bool isUsed = true);
  Term operandValue(ExprId root, Term guard, bool isUsed = true);
  bool hasEffects(ExprId id);
  bool hasConstantConjunct(ExprId id);
  bool isNamed(ExprId root) const;
  void effects(ExprId id, Term guard, UnitId around);
  void effectsOfOperands(ExprId id, Term guard);
  Effect call(ExprId id, Term guard);
  Effect enter(const Expr &node, llvm::ArrayRef<Term> arguments);
  Term assign(ExprId id, Term guard);
  Term primitive(ExprId id, Term guard);
  Term allocate(const Expr &node, Term bytes, Term hasZeros, Term guard);
  void fillOrCopy(ExprId id, llvm::ArrayRef<Term> given, Term guard);
  Term cellsIn(Term bytes, TypeId element) const;
  Term bytesIn(Term cells, TypeId element) const;
  void decline(ExprId id, Term guard);
  Term define(ExprId root, Definition::Form form, Term outer, Time start, Term value);
  void fail(ExprId id, llvm::ArrayRef<Term> conditions);

  /// Translates an expression to a term. Variables are read as of a given TimedSlots time, which advances past each side effect in the expression.
  class Translator;
  friend class Translator;

  TermContext &terms;
  const UnwindOptions &options;
  const Budget &budget;
  const bool checksBounds;
  bool hasFaults; ///< True if a mutated expression may have undefined behavior from here on, even where the original has none.
  TimedSlots slots;
  UnwoundMemory memory;
  /// For each variable, the index in `slots` of its value, or of its address if it lives in memory. The following slot says whether the variable is initialized.
  std::vector<size_t> slotOf;
  Term reached = nullptr;
  Term isUncut = terms.boolean(true); ///< The condition that no cutOffPathIf() has cut off the execution so far.
  std::vector<unsigned> depths;                        ///< The number of active calls of each function.
  llvm::SMRange lastCall;                              ///< The innermost call outside the library.
  llvm::DenseMap<StmtId, std::vector<State>> arrivals; ///< The states that jump to each label of the current function.
  std::vector<Occurrence> occurrences;
  uint32_t occurrence = 0;
  std::vector<int8_t> effectsKnown; ///< A cache for hasEffects(): 0 if unknown, 1 if false, 2 if true.
  std::vector<LoopFrame *> loops;
  std::vector<std::vector<State> *> returns;
  uint64_t jumps = 0; ///< The number of `break` and `continue` statements executed so far.
  uint64_t leaves = 0; ///< The number of `return` and `goto` statements executed so far.
  uint64_t ends = 0; ///< The number of assumptions, exits and cuts executed so far. Like jumps, they narrow the path condition.
  uint64_t steps = 0;
  uint64_t longestArray = 0, extraRounds = 0;
  VariableId nextVariable = 0;
  std::vector<Term> unknowns;
};

//===----------------------------------------------------------------------===//
// Unwinding a program into terms
//===----------------------------------------------------------------------===//

UnwoundFormula::Builder::Builder(const Program &sequential, TermContext &context, const UnwindOptions &unwindOptions,
                                 const Budget &runBudget)
    : program(sequential), scalars(context, sequential.isMath), terms(context), options(unwindOptions),
      budget(runBudget), checksBounds(options.checkBounds || options.checkUndefined || program.mayAccessRawBytes()),
      hasFaults(checksBounds), memory(program, scalars, slots, [this] { return outOfBudget(); }),
      reached(terms.boolean(true)), depths(program.functions.size()) {
  for (VarId id = 0; id < program.variables.size(); ++id) {
    const Variable &variable = program.variables[id];
    if (variable.isAddressed)
      longestArray = std::max(longestArray, variable.length);
    slotOf.push_back(slots.add(
        variable.isObject() ? scalars.constant(ScalarType::wide(), pointerTo(id + 1))
                            : scalars.constant(variable.type, variable.initial.empty() ? 0 : variable.initial[0])));
    slots.add(terms.boolean(true));
  }
  occurrences.emplace_back(); // Occurrence 0 is shared by all expressions without side effects.
}

void UnwoundFormula::Builder::run() {
  assert(!program.floating.isValid() && "terms have no floating point numbers");
  depths[program.entry] = 1;
  execute(program.start);
  executeBody(program.functions[program.entry]);
  endings.push_back(reached);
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
    limit = size() > options.maxSteps ? Budget::Limit::States : budget.exceeded();
  return limit != Budget::Limit::None;
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::setVariable(VarId variable, Term value, bool isSet) {
  slots.set(slotOf[variable], value);
  slots.set(slotOf[variable] + 1, terms.boolean(isSet || !options.checkUndefined));
}

/// Returns the current state for use at a jump's target, and makes this point unreachable.
UnwoundFormula::Builder::State UnwoundFormula::Builder::leave() {
  return {slots.values, std::exchange(reached, terms.boolean(false))};
}

/// Makes each slot take its value in `state` where `condition` holds. Slots that were created after `state` stay unchanged, since no pointer in `state` refers to their objects.
void UnwoundFormula::Builder::merge(Term condition, const State &state) {
  for (size_t slot = 0; slot < state.values.size(); ++slot)
    if (state.values[slot] != slots.values[slot])
      slots.set(slot, terms.ifThenElse(condition, state.values[slot], slots.values[slot]));
}

void UnwoundFormula::Builder::restore(const State &state) {
  merge(terms.boolean(true), state);
  reached = state.reached;
}

void UnwoundFormula::Builder::cut(StmtId loop, llvm::SMRange range) {
  cuts.push_back({loop, std::exchange(reached, terms.boolean(false)), range.isValid() ? range : lastCall});
  ++ends;
}

/// Cuts off the executions in which `condition` holds. Unlike cutOffPath(), this leaves the path condition unchanged, so it does not affect how paths merge and loops are counted. These executions continue in the formula, but can no longer fail.
void UnwoundFormula::Builder::cutIf(StmtId id, Term condition) {
  Term isCut = terms.andOf({reached, condition});
  isUncut = terms.andOf({isUncut, terms.notOf(isCut)});
  // Merge the cuts of one statement, as in all iterations of a loop, since each cut costs a solver query.
  auto same =
      llvm::find_if(cuts, [&](const Cut &other) { return other.loop == id && other.range.Start == lastCall.Start; });
  if (same == cuts.end())
    cuts.push_back({id, isCut, lastCall});
  else
    same->condition = terms.orOf({same->condition, isCut});
}

void UnwoundFormula::Builder::fail(ExprId id, llvm::ArrayRef<Term> conditions) {
  if (llvm::none_of(conditions, [](Term condition) { return isConstant(condition, false); }))
    violations.push_back({None, id, terms.andOf({terms.andOf(conditions), isUncut})});
}

/// Merges mutually exclusive states at a join point. With `isComplete`, one of them is reached whenever `reachedBefore`
/// holds.
void UnwoundFormula::Builder::join(std::vector<State> &states, Term reachedBefore, bool isComplete) {
  llvm::erase_if(states, [](const State &state) { return isConstant(state.reached, false); });
  if (states.empty()) {
    reached = terms.boolean(false);
    return;
  }
  restore(states.back());
  std::vector<Term> ways;
  for (const State &state : llvm::reverse(states)) {
    merge(state.reached, state);
    ways.push_back(state.reached);
  }
  std::reverse(ways.begin(), ways.end());
  reached = isComplete ? reachedBefore : terms.orOf(ways);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::execute(StmtId id) {
  if (id == None || (isDead() && !arrivals.contains(id)) || outOfBudget())
    return;
  const Stmt &statement = program.stmts[id];
  switch (statement.kind) {
  case StmtKind::Evaluate:
    evaluate(statement.expr, false);
    return;
  case StmtKind::If:
    return executeIf(statement);
  case StmtKind::Loop:
    return executeLoop(id, statement);
  case StmtKind::Block: {
    size_t mark = memory.mark();
    for (StmtId item : statement.items)
      execute(item);
    return memory.release(mark);
  }
  case StmtKind::Goto:
    ++leaves;
    ends += statement.isBackwardGoto;
    if (statement.isBackwardGoto)
      return violations.push_back({id, None, terms.andOf({leave().reached, isUncut})});
    return arrivals[statement.label].push_back(leave());
  case StmtKind::Label:
    arrivals[id].push_back(leave());
    join(arrivals[id], nullptr, false);
    arrivals.erase(id);
    return;
  case StmtKind::Exit:
    ++ends;
    endings.push_back(std::exchange(reached, terms.boolean(false)));
    return;
  case StmtKind::Unsupported:
    return statement.expr == None ? cut(id, {}) : cutIf(id, evaluate(statement.expr));
  case StmtKind::Declare:
    return declare(statement);
  case StmtKind::Break:
  case StmtKind::Continue: {
    LoopFrame &frame = *loops.back();
    (statement.kind == StmtKind::Break ? frame.breaks : frame.continues).push_back(leave());
    ++jumps;
    return;
  }
  case StmtKind::Return:
    if (statement.expr != None)
      setVariable(statement.variable, evaluate(statement.expr));
    returns.back()->push_back(leave());
    ++leaves;
    return;
  case StmtKind::Assume: {
    Term condition = evaluate(statement.expr);
    reached = terms.andOf({reached, condition});
    ++ends;
    return;
  }
  case StmtKind::Assert: {
    Term condition = evaluate(statement.expr);
    Term violated = terms.andOf({reached, terms.notOf(condition), isUncut});
    if (!isConstant(violated, false))
      violations.push_back({id, None, violated});
    return;
  }
  case StmtKind::Arbitrary:
    return fillWithInputs(statement);
  case StmtKind::ArbitraryString:
    return fillWithString(id, statement);
  }
}

void UnwoundFormula::Builder::executeIf(const Stmt &statement) {
  Term condition = evaluate(statement.expr);
  if (isConstant(condition, true))
    return execute(statement.first);
  if (isConstant(condition, false))
    return execute(statement.second);
  uint64_t losses = jumps + leaves + ends;
  State before = leave();
  reached = terms.andOf({before.reached, condition});
  execute(statement.first);
  State then = leave();
  restore(before);
  reached = terms.andOf({before.reached, terms.notOf(condition)});
  execute(statement.second);
  if (isConstant(then.reached, false))
    return;
  if (isDead())
    return restore(then);
  bool isComplete = losses == jumps + leaves + ends;
  merge(isComplete ? condition : then.reached, then);
  reached = isComplete ? before.reached : terms.orOf({then.reached, reached});
}

static bool isLiteral(const Program &program, ExprId id) {
  const Expr &node = program.exprs[id];
  return node.op == Op::Constant ||
         (node.op == Op::NotEqual && isLiteral(program, node.operands[0]) && isLiteral(program, node.operands[1]));
}

void UnwoundFormula::Builder::executeLoop(StmtId id, const Stmt &statement) {
  // The limits on iterations beyond the bound. Iterations in which only some executions exit have a lower one, since
  // they lengthen the path condition.
  constexpr uint64_t MostPartings = 1024, MostExtraRounds = 1 << 16;
  Term reachedBefore = reached, reachedLast = reached;
  uint64_t losses = leaves + ends, partings = 0, inputsBefore = inputs.size();
  uint64_t bound = std::max(options.bound, options.rounds.lookup(id));
  // A constant condition, as in `while (1)`, says nothing about the number of iterations.
  bool isForever = statement.expr == None || isLiteral(program, statement.expr);
  LoopFrame frame;
  std::vector<State> exits;
  for (uint64_t entered = 0; !isDead(); ++entered) {
    bool isTested = statement.expr != None && !(statement.isDoWhile && entered == 0);
    Term condition = isTested ? evaluate(statement.expr) : terms.boolean(true);
    if (!isConstant(condition, true)) {
      exits.push_back({slots.values, terms.andOf({reached, terms.notOf(condition)})});
      reached = terms.andOf({reached, condition});
    }
    if (isDead() || outOfBudget())
      break;
    partings += std::exchange(reachedLast, reached) != reached ? 1U : 0U;
    if (entered >= bound && statement.isUnbounded) {
      if (partings > std::max(bound, std::min(longestArray + 2, MostPartings)) || entered > MostExtraRounds)
        cut(id, {});
    } else if (entered >= bound) {
      bool isCounted = isForever ? partings == 0 && inputs.size() == inputsBefore
                                 : isConstant(condition, true) || hasConstantConjunct(statement.expr);
      if (!options.followsConstants || !isCounted)
        cut(id, statement.range);
      else if (partings > MostPartings || ++extraRounds > MostExtraRounds)
        limit = Budget::Limit::States;
      else
        rounds[id] = std::max(rounds.lookup(id), static_cast<unsigned>(entered + 1));
    }
    loops.push_back(&frame);
    execute(statement.first);
    loops.pop_back();
    if (!frame.continues.empty()) {
      frame.continues.push_back(leave());
      join(frame.continues, nullptr, false);
      frame.continues.clear();
    }
    execute(statement.second);
  }
  exits.insert(exits.end(), std::make_move_iterator(frame.breaks.begin()), std::make_move_iterator(frame.breaks.end()));
  join(exits, reachedBefore, losses == leaves + ends);
}

void UnwoundFormula::Builder::declare(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  bool isArbitrary = !options.checkUndefined && statement.input != None;
  if (!variable.isObject()) {
    setVariable(statement.variable, scalars.constant(variable.type, 0), false);
  } else {
    Term count = memory.number(variable.cells());
    if (statement.expr != None) {
      count = scalars.narrowed(evaluate(statement.expr), ScalarType::wide());
      Term isValid = scalars.isBelow(terms.add(count, memory.number(-1)), memory.number(program.mostCellsOf(variable)));
      fail(statement.expr, {terms.boolean(options.checkUndefined), reached, terms.notOf(isValid)});
      count = terms.ifThenElse(isValid, count, memory.number(0));
      longestArray =
          std::max(longestArray, static_cast<uint64_t>(tenon::isConstant(count) ? ScalarTerms::numberOf(count) : 0));
    }
    hasFaults |= statement.expr != None || variable.cells() > MostArbitraryCells;
    setVariable(statement.variable, memory.create(statement.variable, variable.layout, count, isArbitrary, reached));
  }
  if (isArbitrary)
    fillWithInputs(statement);
}

void UnwoundFormula::Builder::fillWithInputs(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  InputInstance instance{statement.input, {}, reached};
  for (int64_t i = 0; i < variable.cells(); ++i) {
    ScalarType type = program.cellType(variable, i);
    instance.names.push_back(freshInput(type));
    if (type.isPointer())
      continue;
    if (variable.isObject())
      memory.store({memory.split(slots.values[slotOf[statement.variable]]).object, memory.number(i)}, type,
                   instance.names.back(), terms.boolean(true));
    else
      setVariable(statement.variable, instance.names.back());
  }
  inputs.push_back(std::move(instance));
}

void UnwoundFormula::Builder::fillWithString(StmtId id, const Stmt &statement) {
  UnwoundMemory::Pointer pointer = memory.split(evaluate(statement.expr));
  Term room = terms.subtract(memory.extent(pointer, slots.time), pointer.cell);
  ScalarType type = ScalarType::character();
  if (!tenon::isConstant(room) || ScalarTerms::numberOf(room) < 1 ||
      !isConstant(memory.isValid(pointer, type, room, false, slots.time), true))
    return cut(id, statement.range);
  InputInstance instance{statement.input, {}, reached};
  for (int64_t left = ScalarTerms::numberOf(room); left > 0 && !outOfBudget(); --left) {
    memory.store(pointer, type, left == 1 ? scalars.constant(type, 0) : instance.names.emplace_back(freshInput(type)),
                 terms.boolean(true));
    pointer.cell = terms.add(pointer.cell, memory.number(1));
  }
  inputs.push_back(std::move(instance));
}

/// Executes the body of a function whose parameters are already set.
void UnwoundFormula::Builder::executeBody(const Function &callee) {
  Term reachedBefore = reached;
  uint64_t endsBefore = ends;
  std::vector<State> ways;
  std::vector<LoopFrame *> outerLoops;
  outerLoops.swap(loops);
  auto outerArrivals = std::exchange(arrivals, decltype(arrivals)());
  returns.push_back(&ways);
  execute(callee.body);
  returns.pop_back();
  loops.swap(outerLoops);
  arrivals.swap(outerArrivals);
  if (ways.empty())
    return;
  ways.push_back(leave());
  join(ways, reachedBefore, ends == endsBefore);
}

//===----------------------------------------------------------------------===//
// Public interface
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
llvm::ArrayRef<Term> UnwoundFormula::endings() const {
  return builder->endings;
}
const LoopIterations &UnwoundFormula::rounds() const {
  return builder->rounds;
}
uint64_t UnwoundFormula::steps() const {
  return builder->size();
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
// An expression is evaluated in two phases. First, its side effects (calls, assignments, inputs) are performed from
// left to right, each guarded by the enclosing operators. Then its value is built from their results. The second phase
// can be repeated for a mutant.
//===----------------------------------------------------------------------===//

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

class UnwoundFormula::Builder::Translator {
public:
  Translator(Builder &owner, const Substitution *substitution, uint32_t occurrence, UnitId own, Time start,
             bool wantsFaults)
      : builder(owner), scalars(owner.scalars), mutants(substitution), happened(owner.occurrences[occurrence]),
        unit(own), cursor(start), terms(owner.terms), memory(owner.memory), wantsFaults(wantsFaults) {}

  /// Returns the condition that the expressions translated so far have undefined behavior.
  Term fault() const { return terms.orOf(faults); }

  Term definition(ExprId site, Definition::Form form, Term outer) {
    if (form == Definition::Form::Value)
      return value(site, true);
    if (form == Definition::Form::Fault) {
      value(site, true);
      return fault();
    }
    const Expr &node = operatorOf(site);
    bool isBranch = form == Definition::Form::Branch1 || form == Definition::Form::Branch2;
    bool exists = isBranch ? node.op == Op::Conditional : node.op == Op::And || node.op == Op::Or;
    if (!exists)
      return terms.boolean(false);
    Term first = value(node.operands[0], false);
    if (node.op == Op::Or || form == Definition::Form::Branch2)
      first = terms.notOf(first);
    return terms.andOf({outer, first});
  }

  Term value(ExprId site, bool isRoot) {
    // Reuse the recorded value of a nested RepairUnit, since the mutants of the current unit must not change it.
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
  /// Returns the node in the mutant of `site` that has the original operands. For example, if `a && b` is mutated to `!(a && b)`, that is the inner `&&`.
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
    if (found->second.survives)
      survives = found->second.survives;
    if (found->second.isMissing)
      failIf(true, [&] { return found->second.isMissing; });
    return found->second.result;
  }
  Term operand(const Expr &node, unsigned i) { return value(node.operands[i], false); }
  ScalarType typeOf(const Expr &node, unsigned i) const {
    return builder.program.exprs[resolve(node.operands[i])].type;
  }

  void failIf(bool isChecked, llvm::function_ref<Term()> condition) {
    if (Term fails = wantsFaults && isChecked ? condition() : nullptr; fails && !isConstant(fails, false))
      faults.push_back(terms.andOf({survives ? survives : terms.boolean(true), terms.andOf(guards), fails}));
  }
  Term guardedOperand(const Expr &node, unsigned i, Term guard) {
    guards.push_back(guard);
    Term result = operand(node, i);
    guards.pop_back();
    return result;
  }
  Term held(VarId variable, size_t part = 0) const { return builder.slots.at(builder.slotOf[variable] + part, cursor); }

  Term load(UnwoundMemory::Pointer pointer, ScalarType type) {
    UnwoundMemory::Cell cell = memory.read(pointer, type, cursor);
    failIf(builder.checksBounds,
           [&] { return terms.notOf(memory.isValid(pointer, type, memory.number(1), false, cursor)); });
    failIf(true, [&] { return terms.notOf(cell.isSet); });
    return cell.value;
  }

  /// Translates the index or pointer through which a node reads. For the target of a compound assignment like `a[i] += f()`, it is evaluated in the state before the right side.
  Term way(const Expr &node) {
    llvm::SaveAndRestore earlier(cursor, timeOfWay.value_or(cursor));
    llvm::SaveAndRestore within(timeOfWay, std::optional<Time>());
    return operand(node, 0);
  }

  /// Records a fault unless moving `pointer` by `cells` (scalar slots) stays within an array of its element type. The formula cannot express other moves.
  void expectRow(const Expr &node, UnwoundMemory::Pointer pointer, Term cells) {
    bool isChecked = builder.checksBounds && builder.program.exprs[resolve(node.operands[1])].op == Op::Index,
         mayLeave = !node.isMember && !isChecked,
         isCast = node.isMember ? builder.program.mayHaveInvalidStructs() : builder.program.hasPointerCasts;
    failIf(mayLeave || isCast, [&] {
      TypeId element = typeOf(node, 0).pointee;
      Term isBack = scalars.compare(Op::Less, ScalarType::integer(), cells, memory.number(0));
      pointer.cell = terms.ifThenElse(isBack, terms.add(pointer.cell, cells), pointer.cell);
      Term count = terms.ifThenElse(isBack, scalars.negate(cells), cells), no = terms.boolean(false);
      return terms.andOf({terms.notEqual(cells, memory.number(0)),
                          terms.orOf({mayLeave ? memory.leavesMember(pointer, element, count, cursor) : no,
                                      isCast ? terms.notOf(memory.isArrayOf(pointer, element, count, cursor)) : no})});
    });
  }

  Term offset(const Expr &node, UnwoundMemory::Pointer pointer, Term index) {
    ScalarType type = typeOf(node, 1);
    Term cells = terms.multiply(memory.number(node.constant), scalars.convert(index, type, ScalarType::integer()));
    expectRow(node, pointer, cells);
    int64_t most = MostCells / std::abs(node.constant), back = type.isSigned || scalars.isMath ? most : 0;
    Term isNear =
        scalars.isBelow(terms.add(index, scalars.constant(type, back)), scalars.constant(type, back + most + 1));
    pointer.cell = terms.add(pointer.cell, cells);
    failIf(builder.checksBounds, [&] {
      Term isInside = terms.andOf({isNear, memory.isValid(pointer, std::nullopt, memory.number(0), false, cursor)});
      return terms.andOf({terms.notEqual(index, scalars.constant(type, 0)), terms.notOf(isInside)});
    });
    failIf(builder.checksBounds && node.isMember, [&] { return terms.equal(pointer.object, memory.number(0)); });
    if (!builder.checksBounds)
      pointer.cell = terms.ifThenElse(isNear, pointer.cell, memory.number(-2 * MostCells));
    return memory.joinPointer(pointer);
  }

  Term ofPointers(const Expr &node, Term first, Term second) {
    UnwoundMemory::Pointer a = memory.split(first), b = memory.split(second);
    Term isOneObject = scalars.compare(Op::Equal, ScalarType::integer(), a.object, b.object);
    for (const auto &sides : {std::pair(a, b), std::pair(b, a)})
      failIf(true, [&] {
        auto [low, high] = sides;
        return terms.andOf({memory.isPastArrayEnd(low, cursor), isOneObject,
                            scalars.compare(Op::Less, ScalarType::integer(), low.cell, high.cell)});
      });
    if (node.op == Op::Equal || node.op == Op::NotEqual) {
      failIf(true, [&] { return memory.mayShareAddress(a, b, cursor); });
      return terms.equal(terms.andOf({isOneObject, terms.equal(a.cell, b.cell)}), terms.boolean(node.op == Op::Equal));
    }
    failIf(builder.options.checkUndefined, [&] { return terms.notOf(isOneObject); });
    if (node.op != Op::Distance)
      return scalars.compare(node.op, ScalarType::integer(), a.cell, b.cell);
    expectRow(node, b, terms.subtract(a.cell, b.cell));
    Term count =
        scalars.binary(Op::Divide, ScalarType::integer(), terms.subtract(a.cell, b.cell), memory.number(node.constant));
    return scalars.convert(count, ScalarType::integer(), node.type);
  }

  Term plain(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      return scalars.constant(node.type, node.constant);
    case Op::Unknown:
      return builder.unknown(static_cast<size_t>(node.constant), node.type);
    case Op::Variable:
      if (builder.program.variables[node.variable].isObject())
        return load(memory.split(held(node.variable)), node.type);
      failIf(true, [&] { return terms.notOf(held(node.variable, 1)); });
      return held(node.variable);
    case Op::Address:
      return held(node.variable);
    case Op::Element:
      return load({memory.split(held(node.variable)).object, scalars.narrowed(way(node), typeOf(node, 0))}, node.type);
    case Op::Load:
      return load(memory.split(way(node)), node.type);
    case Op::Not:
      return terms.notOf(operand(node, 0));
    case Op::Negate: {
      Term inner = operand(node, 0);
      failIf(builder.options.checkUndefined,
             [&] { return scalars.fault(node, scalars.constant(node.type, 0), inner); });
      return scalars.negate(inner);
    }
    case Op::Complement:
      return scalars.complement(operand(node, 0));
    case Op::Convert: {
      Term inner = operand(node, 0);
      failIf(typeOf(node, 0).isPointer() != node.type.isPointer(),
             [&] { return terms.notEqual(inner, scalars.constant(typeOf(node, 0), 0)); });
      return scalars.convert(inner, typeOf(node, 0), node.type);
    }
    case Op::Call:
    case Op::Assign:
    case Op::Input:
    case Op::Store:
    case Op::Primitive:
    case Op::CallThrough:
    case Op::Statements:
    case Op::Thread:
      // Return a dummy value. Only a mutant with new side effects gets here, and it is checked with a formula of its own.
      return scalars.constant(node.type, 0);
    default:
      return ofSeveral(node);
    }
  }

  Term ofSeveral(const Expr &node) {
    if (node.isCompound) {
      Time before = cursor;
      Term right = operand(node, 1);
      llvm::SaveAndRestore earlier(timeOfWay, std::optional(before));
      return ofTwo(node, operand(node, 0), right);
    }
    Term first = operand(node, 0);
    if (node.op == Op::And)
      return terms.andOf({first, guardedOperand(node, 1, first)});
    if (node.op == Op::Or)
      return terms.orOf({first, guardedOperand(node, 1, terms.notOf(first))});
    if (node.op == Op::Conditional) {
      Term then = guardedOperand(node, 1, first);
      return terms.ifThenElse(first, then, guardedOperand(node, 2, terms.notOf(first)));
    }
    return ofTwo(node, first, operand(node, 1));
  }

  Term ofTwo(const Expr &node, Term first, Term second) {
    switch (node.op) {
    case Op::Comma:
      return second;
    case Op::Offset:
      return offset(node, memory.split(first), second);
    case Op::Index:
      failIf(builder.checksBounds, [&] {
        return terms.notOf(scalars.isBelow(scalars.narrowed(first, node.type),
                                           scalars.convert(second, typeOf(node, 1), ScalarType::integer())));
      });
      return first;
    case Op::Distance:
    case Op::Less:
    case Op::LessEqual:
    case Op::Greater:
    case Op::GreaterEqual:
    case Op::Equal:
    case Op::NotEqual:
      return typeOf(node, 0).isPointer() ? ofPointers(node, first, second)
                                         : scalars.compare(node.op, typeOf(node, 0), first, second);
    default:
      failIf(builder.options.checkUndefined, [&] { return scalars.fault(node, first, second); });
      return scalars.binary(node.op, node.type, first, second);
    }
  }

  Builder &builder;
  const ScalarTerms &scalars;
  const Substitution *mutants;
  const Occurrence &happened;
  UnitId unit;
  Time cursor;
  std::optional<Time> timeOfWay;
  TermContext &terms;
  UnwoundMemory &memory;
  bool wantsFaults;
  llvm::SmallVector<Term, 4> faults, guards; ///< `guards` has the conditions of the operators around the current node.
  Term survives = nullptr;
};

Term UnwoundFormula::Builder::valueOf(const Definition &definition, const Substitution &mutants) {
  Translator translator(*this, &mutants, definition.occurrence, definition.unit, definition.time,
                        definition.form == Definition::Form::Fault);
  return translator.definition(definition.root, definition.form, definition.outer);
}

/// Returns true if an expression's value gets a Definition: a variable in the formula that a mutant can redefine. An assignment or input gets none, only its operands do. A call gets one, since a mutant may replace it with a variable.
bool UnwoundFormula::Builder::isNamed(ExprId root) const {
  const Expr &node = program.exprs[root];
  return options.isNamed && node.unit != None && options.isNamed(node.unit) && (node.op == Op::Call || !isEffect(node));
}

Term UnwoundFormula::Builder::define(ExprId root, Definition::Form form, Term outer, Time start, Term value) {
  if (!isNamed(root))
    return value;
  Term name = fresh(value->sort());
  definitions.push_back({name, value, program.exprs[root].unit, root, form, outer, occurrence, start});
  return name;
}

/// Returns true if some conjunct of a condition is constantly true here, like `i < 8` in `i < 8 && !found`.
bool UnwoundFormula::Builder::hasConstantConjunct(ExprId id) {
  const Expr &node = program.exprs[id];
  if (node.op == Op::And)
    return hasConstantConjunct(node.operands[0]) || hasConstantConjunct(node.operands[1]);
  return !hasEffects(id) &&
         isConstant(Translator(*this, nullptr, 0, node.unit, slots.time, false).value(id, true), true);
}

//===----------------------------------------------------------------------===//
// Side effects of expressions
//===----------------------------------------------------------------------===//

Term UnwoundFormula::Builder::evaluate(ExprId root, bool isUsed) {
  llvm::SaveAndRestore outer(occurrence, hasEffects(root) ? static_cast<uint32_t>(occurrences.size()) : 0U);
  if (occurrence)
    occurrences.emplace_back();
  return operandValue(root, terms.boolean(true), isUsed);
}

/// Evaluates a subexpression whose value is needed immediately.
Term UnwoundFormula::Builder::operandValue(ExprId root, Term guard, bool isUsed) {
  Time start = slots.time;
  Term reachedBefore = reached;
  UnitId unit = program.exprs[root].unit;
  effects(root, guard, unit);
  Translator translator(*this, nullptr, occurrence, unit, start, /*wantsFaults=*/true);
  Term value = translator.value(root, true);
  if (hasFaults || translator.fault() != terms.boolean(false))
    fail(root, {reachedBefore, guard, define(root, Definition::Form::Fault, nullptr, start, translator.fault())});
  return isUsed ? define(root, Definition::Form::Value, nullptr, start, value) : value;
}

bool UnwoundFormula::Builder::hasEffects(ExprId id) {
  if (effectsKnown.size() < program.exprs.size())
    effectsKnown.resize(program.exprs.size(), 0);
  const Expr &node = program.exprs[id];
  auto hasSome = [&](ExprId operand) { return program.exprs[operand].unit != node.unit || hasEffects(operand); };
  if (effectsKnown[id] == 0)
    effectsKnown[id] = isEffect(node) || llvm::any_of(node.operands, hasSome) ? 2 : 1;
  return effectsKnown[id] == 2;
}

void UnwoundFormula::Builder::effects(ExprId id, Term guard, UnitId around) {
  const Expr &node = program.exprs[id];
  bool isUnit = node.unit != around;
  auto table = isUnit ? &Occurrence::units : &Occurrence::effects;
  if ((occurrences[occurrence].*table).contains(id) || (!isUnit && !hasEffects(id)))
    return;
  Term reachedBefore = reached;
  Effect effect{nullptr, 0};
  if (isUnit) {
    effect.result = operandValue(id, guard);
  } else if (node.op == Op::Call) {
    effect = call(id, guard);
  } else if (node.op == Op::Assign || node.op == Op::Store) {
    effect.result = assign(id, guard);
  } else if (node.op == Op::Primitive) {
    effect.result = primitive(id, guard);
  } else if (node.op == Op::Input) {
    effect.result = freshInput(node.type);
    inputs.push_back({node.input, {effect.result}, terms.andOf({reached, guard})});
    if (std::optional<int64_t> most = program.inputs[node.input].most)
      assumptions.push_back(
          terms.andOf({scalars.compare(Op::GreaterEqual, node.type, effect.result, scalars.constant(node.type, 0)),
                       scalars.compare(Op::LessEqual, node.type, effect.result, scalars.constant(node.type, *most))}));
  } else if (isEffect(node)) {
    decline(id, guard);
    effect.result = scalars.constant(node.type, 0);
  } else {
    return effectsOfOperands(id, guard);
  }
  effect.end = slots.time;
  effect.survives = reached == reachedBefore ? nullptr : reached;
  (occurrences[occurrence].*table).insert({id, effect});
}

void UnwoundFormula::Builder::effectsOfOperands(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  Time start = slots.time;
  using Form = Definition::Form;
  auto operand = [&](unsigned i, std::optional<Form> form) {
    ExprId child = node.operands[i];
    if (program.exprs[child].unit == node.unit && !hasEffects(child))
      return;
    if (!form)
      return effects(child, guard, node.unit);
    Term own = Translator(*this, nullptr, occurrence, node.unit, start, false).definition(id, *form, guard);
    effects(child, define(id, *form, guard, start, own), node.unit);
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

UnwoundFormula::Builder::Effect UnwoundFormula::Builder::enter(const Expr &node, llvm::ArrayRef<Term> arguments) {
  const Function &callee = program.functions[node.callee];
  llvm::SaveAndRestore outerCall(lastCall, node.source.range.isValid() ? node.source.range : lastCall);
  llvm::SaveAndRestore depth(depths[node.callee], depths[node.callee] + 1);
  // Save the callee's locals, and restore them on return. That helps even without recursion, since they then need no merging at later join points.
  std::vector<std::pair<size_t, Term>> aside;
  for (VarId id = 0; id < program.variables.size(); ++id)
    if (program.variables[id].function == node.callee)
      for (size_t slot : {slotOf[id], slotOf[id] + 1})
        aside.emplace_back(slot, slots.values[slot]);
  for (auto [parameter, argument] : llvm::zip(callee.parameters, arguments))
    setVariable(parameter, argument);
  Effect effect{scalars.constant(node.type, 0), 0};
  if (callee.result)
    setVariable(callee.resultVariable, scalars.constant(*callee.result, 0), false);
  executeBody(callee);
  if (callee.result)
    effect.result = slots.values[slotOf[callee.resultVariable]];
  if (callee.result && !node.isDiscarded)
    effect.isMissing = terms.notOf(slots.values[slotOf[callee.resultVariable] + 1]);
  for (auto [slot, value] : aside)
    slots.set(slot, value);
  return effect;
}

UnwoundFormula::Builder::Effect UnwoundFormula::Builder::call(ExprId id, Term guard) {
  // Limit the depth, since calls are unwound recursively on Tenon's own stack.
  constexpr size_t MostDepth = 1000;
  const Expr &node = program.exprs[id];
  llvm::SmallVector<Term, 4> arguments;
  for (ExprId argument : node.operands)
    arguments.push_back(operandValue(argument, guard));
  Effect effect{scalars.constant(node.type, 0), 0};
  if (isConstant(terms.andOf({reached, guard}), false))
    return effect;
  State before{isConstant(guard, true) ? std::vector<Term>() : slots.values, reached};
  uint64_t endsBefore = ends;
  reached = terms.andOf({reached, guard});
  if (depths[node.callee] > options.bound)
    cut(None, node.source.range);
  else if (returns.size() > MostDepth)
    limit = Budget::Limit::States;
  else
    effect = enter(node, arguments);
  merge(terms.notOf(guard), before);
  reached =
      ends == endsBefore ? before.reached : terms.orOf({reached, terms.andOf({before.reached, terms.notOf(guard)})});
  return effect;
}

//===----------------------------------------------------------------------===//
// Assignments and memory
//===----------------------------------------------------------------------===//

Term UnwoundFormula::Builder::assign(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  Term way = node.operands.size() > 1 ? operandValue(node.operands[1], guard) : nullptr;
  Term value = operandValue(node.operands[0], guard);
  if (node.op == Op::Assign && !program.variables[node.variable].isObject()) {
    size_t slot = slotOf[node.variable];
    Term before = slots.values[slot];
    slots.set(slot, terms.ifThenElse(guard, value, before));
    slots.set(slot + 1, terms.orOf({guard, slots.values[slot + 1]}));
    return node.isPostfix ? before : value;
  }
  UnwoundMemory::Pointer pointer = memory.split(node.op == Op::Store ? way : slots.values[slotOf[node.variable]]);
  if (way && node.op == Op::Assign)
    pointer.cell = scalars.narrowed(way, program.exprs[node.operands[1]].type);
  if (checksBounds)
    fail(id, {reached, guard,
              terms.notOf(memory.isValid(pointer, node.type, memory.number(1), options.checkUndefined, slots.time))});
  Term result = node.isPostfix ? memory.read(pointer, node.type, slots.time).value : value;
  memory.store(pointer, node.type, value, guard);
  return result;
}

/// Records a node that no formula can express as a possible violation, which only a concrete run can confirm. Atomic sections and pauses are skipped instead, since they do not affect a single thread.
void UnwoundFormula::Builder::decline(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  if (node.op != Op::Thread ||
      !llvm::is_contained({ThreadPrimitive::Begin, ThreadPrimitive::End, ThreadPrimitive::Pause},
                          static_cast<ThreadPrimitive>(node.constant)))
    fail(id, {reached, guard});
}

/// Converts a size in bytes to cells (scalar slots), counting only whole elements of the given type. The result is an `int`.
Term UnwoundFormula::Builder::cellsIn(Term bytes, TypeId element) const {
  constexpr ScalarType Size{64, false};
  const ObjectType &type = program.types[program.innermost(element)];
  Term elements = scalars.binary(Op::Divide, Size, bytes, scalars.constant(Size, type.bytes));
  return scalars.narrowed(terms.multiply(elements, scalars.constant(Size, type.cells)), ScalarType::wide());
}

Term UnwoundFormula::Builder::bytesIn(Term cells, TypeId element) const {
  const ObjectType &type = program.types[program.innermost(element)];
  Term elements = scalars.binary(Op::Divide, ScalarType::integer(), cells, memory.number(type.cells));
  return terms.multiply(scalars.convert(elements, ScalarType::integer(), ScalarType::wide()),
                        scalars.constant(ScalarType::wide(), type.bytes));
}

Term UnwoundFormula::Builder::allocate(const Expr &node, Term bytes, Term hasZeros, Term guard) {
  Term count = cellsIn(bytes, node.type.pointee);
  hasFaults = true;
  longestArray =
      std::max(longestArray, static_cast<uint64_t>(tenon::isConstant(count) ? ScalarTerms::numberOf(count) : 0));
  Term pointer = memory.create(None, node.type.pointee, count, false, terms.andOf({reached, guard}));
  if (ScalarTerms::numberOf(hasZeros))
    memory.fill(memory.split(pointer), memory.number(0), count, terms.boolean(true));
  return terms.ifThenElse(scalars.isBelow(count, memory.number(MostCells + 1)), pointer,
                          scalars.constant(node.type, 0));
}

void UnwoundFormula::Builder::fillOrCopy(ExprId id, llvm::ArrayRef<Term> given, Term guard) {
  constexpr ScalarType Size{64, false};
  const Expr &node = program.exprs[id];
  bool isCopy = static_cast<Primitive>(node.constant) == Primitive::Copy;
  TypeId element = program.innermost(node.type.pointee);
  UnwoundMemory::Pointer to = memory.split(given[0]), from = isCopy ? memory.split(given[1]) : to;
  Term count = cellsIn(given[2], element),
       rest = scalars.binary(Op::Remainder, Size, given[2], scalars.constant(Size, program.types[element].bytes));
  fail(id, {reached, guard, terms.notEqual(rest, scalars.constant(Size, 0))});
  std::optional<ScalarType> type = scalarPointee(program, node);
  Term isValid = terms.andOf({memory.isValid(to, type, count, options.checkUndefined, slots.time),
                              memory.isValid(from, type, count, false, slots.time)});
  if (program.mayHaveInvalidStructs() && !type)
    isValid = terms.andOf({isValid, memory.isArrayOf(to, element, count, slots.time),
                           memory.isArrayOf(from, element, count, slots.time)});
  if (checksBounds)
    fail(id, {reached, guard, terms.notOf(isValid)});
  else
    guard = terms.andOf({guard, isValid});
  if (isCopy)
    memory.copy(to, from, count, guard);
  else
    memory.fill(to, given[1], count, guard);
}

Term UnwoundFormula::Builder::primitive(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  llvm::SmallVector<Term, 3> given;
  for (ExprId operand : node.operands)
    given.push_back(operandValue(operand, guard));
  Term nothing = scalars.constant(node.type, 0);
  if (node.constant == IsStrictPrimitive)
    return scalars.constant(node.type, options.checkUndefined);
  if (node.constant == IsKnownPrimitive)
    return scalars.constant(node.type, tenon::isConstant(given[0]));
  if (node.constant >= FirstFaultPrimitive)
    fail(id, {terms.boolean(options.checkUndefined), reached, guard});
  switch (static_cast<Primitive>(node.constant)) {
  case Primitive::MayReuse:
    memory.expectRealloc();
    return nothing;
  case Primitive::Allocate:
    // Treat a block that is too large for Tenon as a possible violation. The concrete replay then reports that the code after the program's test for NULL is not checked.
    if (tenon::isConstant(given[0]) && program.isOversized(node.type.pointee, ScalarTerms::numberOf(given[0])))
      fail(id, {reached, guard});
    return allocate(node, given[0], given[1], guard);
  case Primitive::Free:
    fail(id, {terms.boolean(options.checkUndefined), reached, guard,
              terms.notOf(memory.free(memory.split(given[0]), guard))});
    return nothing;
  case Primitive::Extent:
    return bytesIn(memory.extent(memory.split(given[0]), slots.time), program.exprs[node.operands[0]].type.pointee);
  case Primitive::Whole:
    return given[0];
  case Primitive::Gap: {
    UnwoundMemory::Pointer a = memory.split(given[0]), b = memory.split(given[1]);
    return terms.ifThenElse(terms.equal(a.object, b.object),
                            bytesIn(terms.subtract(a.cell, b.cell), program.exprs[node.operands[0]].type.pointee),
                            scalars.constant(node.type, UnrelatedDistance));
  }
  case Primitive::Fill:
  case Primitive::Copy:
    fillOrCopy(id, given, guard);
    return given[0];
  default:
    return nothing;
  }
}

} // namespace tenon::seq
