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

static bool isSideEffectNode(const Expr &node) {
  return llvm::is_contained({Op::Call, Op::Assign, Op::Store, Op::Input, Op::Primitive}, node.op) || node.op > Op::Math;
}

/// Executes the program symbolically in a single pass, merging paths where they meet.
class UnwoundFormula::Builder {
public:
  Builder(const Program &program, TermContext &terms, const UnwindOptions &options, const Budget &budget);
  void run();

  Term valueOf(const Definition &definition, const Substitution &mutants);
  Term unknownConstantTerm(size_t number, ScalarType type);
  uint64_t unwindingCost() const { return stepCount + slots.time; }

  const Program &program;
  ScalarTerms scalars;
  std::vector<Definition> definitions;
  std::vector<InputInstance> inputs;
  std::vector<Violation> violations;
  std::vector<Cut> cuts;
  std::vector<Term> assumptions, terminationConditions;
  LoopIterations iterationsBeyondBound;
  Budget::Limit exceededLimit = Budget::Limit::None;

private:
  using Time = uint32_t;
  /// A symbolic state: the values of all variables and objects (see TimedSlots), and the path condition.
  struct State {
    std::vector<Term> slotValues;
    Term pathCondition = nullptr;
  };
  /// The result of a subexpression with side effects, which is evaluated before the enclosing expression, and the
  /// TimedSlots time at which it finished.
  struct SideEffectResult {
    Term result;
    Time endTime;
    Term continuationCondition = nullptr; ///< The path condition after the subexpression, or null if that is unchanged.
    Term isResultMissing = nullptr;       ///< The condition that a call returns no value.
  };
  using SideEffectResults = llvm::DenseMap<ExprId, SideEffectResult>;
  /// One evaluation of an expression in the unwound program.
  struct Occurrence {
    SideEffectResults sideEffectResults; ///< The results of the expression's calls, assignments and inputs.
    SideEffectResults
        repairUnitResults; ///< The results of the RepairUnits nested in the expression, keyed by their root nodes.
  };
  struct LoopFrame {
    std::vector<State> breakStates, continueStates;
  };

  void execute(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id, const Stmt &statement);
  void declare(const Stmt &statement);
  void fillWithArbitraryString(StmtId id, const Stmt &statement);
  void cutOffPath(StmtId loop, llvm::SMRange range);
  void cutOffPathIf(StmtId id, Term condition);
  State takeStateForJump();
  void fillWithInputs(const Stmt &statement);
  void executeBody(const Function &callee);
  void restore(const State &state);
  void join(std::vector<State> &states, Term reachedBefore, bool isComplete);
  void merge(Term condition, const State &state);
  void setVariable(VarId variable, Term value, bool isSet = true);
  Term freshVariable(const Sort &sort);
  Term freshInput(ScalarType type);
  bool isUnreachable() const { return isConstant(pathCondition, false); }
  static bool isConstant(Term term, bool value) {
    return term->op() == TermOp::Constant && (term->constant().numerator != 0) == value;
  }
  bool outOfBudget();

  /// Performs the side effects of a full expression, and returns its value.
  Term evaluate(ExprId root, bool isUsed = true);
  Term operandValue(ExprId root, Term guard, bool isUsed = true);
  bool hasEffects(ExprId id);
  bool hasConstantConjunct(ExprId id);
  bool getsDefinition(ExprId root) const;
  void performSideEffects(ExprId id, Term guard, UnitId around);
  void performOperandSideEffects(ExprId id, Term guard);
  SideEffectResult executeCall(ExprId id, Term guard);
  SideEffectResult inlineCallee(const Expr &node, llvm::ArrayRef<Term> arguments);
  Term executeAssignment(ExprId id, Term guard);
  Term executePrimitive(ExprId id, Term guard);
  Term allocate(const Expr &node, Term bytes, Term hasZeros, Term guard);
  void fillOrCopy(ExprId id, llvm::ArrayRef<Term> given, Term guard);
  Term bytesToCells(Term bytes, TypeId element) const;
  Term cellsToBytes(Term cells, TypeId element) const;
  void failAsInexpressible(ExprId id, Term guard);
  Term addDefinition(ExprId root, Definition::Form form, Term outer, Time start, Term value);
  void addViolation(ExprId id, llvm::ArrayRef<Term> conditions);

  /// Translates an expression to a term. Variables are read as of a given TimedSlots time, which advances past each
  /// side effect in the expression.
  class ExprTranslator;
  friend class ExprTranslator;

  TermContext &terms;
  const UnwindOptions &options;
  const Budget &budget;
  const bool checksBounds;
  bool mutantsMayFail; ///< True if a mutated expression may have undefined behavior from here on, even where the
                       ///< original has none.
  TimedSlots slots;
  UnwoundMemory memory;
  /// For each variable, the index in `slots` of its value, or of its address if it lives in memory. The following slot
  /// says whether the variable is initialized.
  std::vector<size_t> slotOfVariable;
  Term pathCondition = nullptr;
  Term notCutOffCondition =
      terms.boolean(true);               ///< The condition that no cutOffPathIf() has cut off the execution so far.
  std::vector<unsigned> recursionDepths; ///< The number of active calls of each function.
  llvm::SMRange innermostUserCall;       ///< The innermost call outside the library.
  llvm::DenseMap<StmtId, std::vector<State>>
      statesJumpingToLabel; ///< The states that jump to each label of the current function.
  std::vector<Occurrence> occurrences;
  uint32_t currentOccurrence = 0;
  std::vector<int8_t> hasEffectsCache; ///< A cache for hasEffects(): 0 if unknown, 1 if false, 2 if true.
  std::vector<LoopFrame *> loopStack;
  std::vector<std::vector<State> *> returnStatesStack;
  uint64_t breakOrContinueCount = 0; ///< The number of `break` and `continue` statements executed so far.
  uint64_t returnOrGotoCount = 0;    ///< The number of `return` and `goto` statements executed so far.
  uint64_t pathEndCount =
      0; ///< The number of assumptions, exits and cuts executed so far. Like jumps, they narrow the path condition.
  uint64_t stepCount = 0;
  uint64_t maxArrayLength = 0, extraIterationCount = 0;
  VariableId nextVariable = 0;
  std::vector<Term> unknownConstantTerms;
};

//===----------------------------------------------------------------------===//
// Unwinding a program into terms
//===----------------------------------------------------------------------===//

UnwoundFormula::Builder::Builder(const Program &sequential, TermContext &context, const UnwindOptions &unwindOptions,
                                 const Budget &runBudget)
    : program(sequential), scalars(context, sequential.usesUnboundedIntegers), terms(context), options(unwindOptions),
      budget(runBudget), checksBounds(options.checkBounds || options.checkUndefined || program.mayAccessRawBytes()),
      mutantsMayFail(checksBounds), memory(program, scalars, slots, [this] { return outOfBudget(); }),
      pathCondition(terms.boolean(true)), recursionDepths(program.functions.size()) {
  for (VarId id = 0; id < program.variables.size(); ++id) {
    const Variable &variable = program.variables[id];
    if (variable.isAddressTaken)
      maxArrayLength = std::max(maxArrayLength, variable.length);
    slotOfVariable.push_back(slots.add(
        variable.isObject()
            ? scalars.constant(ScalarType::int64(), pointerTo(id + 1))
            : scalars.constant(variable.type, variable.initialValues.empty() ? 0 : variable.initialValues[0])));
    slots.add(terms.boolean(true));
  }
  occurrences.emplace_back(); // Occurrence 0 is shared by all expressions without side effects.
}

void UnwoundFormula::Builder::run() {
  assert(!program.firstFloatingPointUse.isValid() && "terms have no floating point numbers");
  recursionDepths[program.entry] = 1;
  execute(program.startupStatement);
  executeBody(program.functions[program.entry]);
  terminationConditions.push_back(pathCondition);
}

Term UnwoundFormula::Builder::freshVariable(const Sort &sort) {
  return terms.variable(nextVariable++, sort);
}

Term UnwoundFormula::Builder::freshInput(ScalarType type) {
  Term name = freshVariable(scalars.sortOf(type));
  Term domain = scalars.domain(name, type);
  if (!isConstant(domain, true))
    assumptions.push_back(domain);
  return name;
}

Term UnwoundFormula::Builder::unknownConstantTerm(size_t number, ScalarType type) {
  if (unknownConstantTerms.size() <= number)
    unknownConstantTerms.resize(number + 1);
  if (!unknownConstantTerms[number])
    unknownConstantTerms[number] = freshVariable(scalars.sortOf(type));
  return unknownConstantTerms[number];
}

bool UnwoundFormula::Builder::outOfBudget() {
  if (exceededLimit == Budget::Limit::None && ++stepCount % 256 == 0)
    exceededLimit = unwindingCost() > options.maxSteps ? Budget::Limit::States : budget.exceeded();
  return exceededLimit != Budget::Limit::None;
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::setVariable(VarId variable, Term value, bool isSet) {
  slots.set(slotOfVariable[variable], value);
  slots.set(slotOfVariable[variable] + 1, terms.boolean(isSet || !options.checkUndefined));
}

/// Returns the current state for use at a jump's target, and makes this point unreachable.
UnwoundFormula::Builder::State UnwoundFormula::Builder::takeStateForJump() {
  return {slots.currentValues, std::exchange(pathCondition, terms.boolean(false))};
}

/// Makes each slot take its value in `state` where `condition` holds. Slots that were created after `state` stay
/// unchanged, since no pointer in `state` refers to their objects.
void UnwoundFormula::Builder::merge(Term condition, const State &state) {
  for (size_t slot = 0; slot < state.slotValues.size(); ++slot)
    if (state.slotValues[slot] != slots.currentValues[slot])
      slots.set(slot, terms.ifThenElse(condition, state.slotValues[slot], slots.currentValues[slot]));
}

void UnwoundFormula::Builder::restore(const State &state) {
  merge(terms.boolean(true), state);
  pathCondition = state.pathCondition;
}

void UnwoundFormula::Builder::cutOffPath(StmtId loop, llvm::SMRange range) {
  cuts.push_back(
      {loop, std::exchange(pathCondition, terms.boolean(false)), range.isValid() ? range : innermostUserCall});
  ++pathEndCount;
}

/// Cuts off the executions in which `condition` holds. Unlike cutOffPath(), this leaves the path condition unchanged,
/// so it does not affect how paths merge and loops are counted. These executions continue in the formula, but can no
/// longer fail.
void UnwoundFormula::Builder::cutOffPathIf(StmtId id, Term condition) {
  Term isCut = terms.andOf({pathCondition, condition});
  notCutOffCondition = terms.andOf({notCutOffCondition, terms.notOf(isCut)});
  // Merge the cuts of one statement, as in all iterations of a loop, since each cut costs a solver query.
  auto same = llvm::find_if(
      cuts, [&](const Cut &other) { return other.loop == id && other.range.Start == innermostUserCall.Start; });
  if (same == cuts.end())
    cuts.push_back({id, isCut, innermostUserCall});
  else
    same->condition = terms.orOf({same->condition, isCut});
}

void UnwoundFormula::Builder::addViolation(ExprId id, llvm::ArrayRef<Term> conditions) {
  if (llvm::none_of(conditions, [](Term condition) { return isConstant(condition, false); }))
    violations.push_back({None, id, terms.andOf({terms.andOf(conditions), notCutOffCondition})});
}

/// Merges mutually exclusive states at a join point. With `isComplete`, one of them is reached whenever `reachedBefore`
/// holds.
void UnwoundFormula::Builder::join(std::vector<State> &states, Term reachedBefore, bool isComplete) {
  llvm::erase_if(states, [](const State &state) { return isConstant(state.pathCondition, false); });
  if (states.empty()) {
    pathCondition = terms.boolean(false);
    return;
  }
  restore(states.back());
  std::vector<Term> paths;
  for (const State &state : llvm::reverse(states)) {
    merge(state.pathCondition, state);
    paths.push_back(state.pathCondition);
  }
  std::reverse(paths.begin(), paths.end());
  pathCondition = isComplete ? reachedBefore : terms.orOf(paths);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void UnwoundFormula::Builder::execute(StmtId id) {
  if (id == None || (isUnreachable() && !statesJumpingToLabel.contains(id)) || outOfBudget())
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
    size_t mark = memory.localScopeMark();
    for (StmtId item : statement.items)
      execute(item);
    return memory.releaseLocalsSince(mark);
  }
  case StmtKind::Goto:
    ++returnOrGotoCount;
    pathEndCount += statement.isBackwardGoto;
    if (statement.isBackwardGoto)
      return violations.push_back({id, None, terms.andOf({takeStateForJump().pathCondition, notCutOffCondition})});
    return statesJumpingToLabel[statement.label].push_back(takeStateForJump());
  case StmtKind::Label:
    statesJumpingToLabel[id].push_back(takeStateForJump());
    join(statesJumpingToLabel[id], nullptr, false);
    statesJumpingToLabel.erase(id);
    return;
  case StmtKind::Exit:
    ++pathEndCount;
    terminationConditions.push_back(std::exchange(pathCondition, terms.boolean(false)));
    return;
  case StmtKind::Unsupported:
    return statement.expr == None ? cutOffPath(id, {}) : cutOffPathIf(id, evaluate(statement.expr));
  case StmtKind::Declare:
    return declare(statement);
  case StmtKind::Break:
  case StmtKind::Continue: {
    LoopFrame &frame = *loopStack.back();
    (statement.kind == StmtKind::Break ? frame.breakStates : frame.continueStates).push_back(takeStateForJump());
    ++breakOrContinueCount;
    return;
  }
  case StmtKind::Return:
    if (statement.expr != None)
      setVariable(statement.variable, evaluate(statement.expr));
    returnStatesStack.back()->push_back(takeStateForJump());
    ++returnOrGotoCount;
    return;
  case StmtKind::Assume: {
    Term condition = evaluate(statement.expr);
    pathCondition = terms.andOf({pathCondition, condition});
    ++pathEndCount;
    return;
  }
  case StmtKind::Assert: {
    Term condition = evaluate(statement.expr);
    Term violated = terms.andOf({pathCondition, terms.notOf(condition), notCutOffCondition});
    if (!isConstant(violated, false))
      violations.push_back({id, None, violated});
    return;
  }
  case StmtKind::Arbitrary:
    return fillWithInputs(statement);
  case StmtKind::ArbitraryString:
    return fillWithArbitraryString(id, statement);
  }
}

void UnwoundFormula::Builder::executeIf(const Stmt &statement) {
  Term condition = evaluate(statement.expr);
  if (isConstant(condition, true))
    return execute(statement.first);
  if (isConstant(condition, false))
    return execute(statement.second);
  uint64_t losses = breakOrContinueCount + returnOrGotoCount + pathEndCount;
  State before = takeStateForJump();
  pathCondition = terms.andOf({before.pathCondition, condition});
  execute(statement.first);
  State then = takeStateForJump();
  restore(before);
  pathCondition = terms.andOf({before.pathCondition, terms.notOf(condition)});
  execute(statement.second);
  if (isConstant(then.pathCondition, false))
    return;
  if (isUnreachable())
    return restore(then);
  bool isComplete = losses == breakOrContinueCount + returnOrGotoCount + pathEndCount;
  merge(isComplete ? condition : then.pathCondition, then);
  pathCondition = isComplete ? before.pathCondition : terms.orOf({then.pathCondition, pathCondition});
}

static bool isConstantCondition(const Program &program, ExprId id) {
  const Expr &node = program.exprs[id];
  return node.op == Op::Constant || (node.op == Op::NotEqual && isConstantCondition(program, node.operands[0]) &&
                                     isConstantCondition(program, node.operands[1]));
}

void UnwoundFormula::Builder::executeLoop(StmtId id, const Stmt &statement) {
  // The limits on iterations beyond the bound. Iterations in which only some executions exit have a lower one, since
  // they lengthen the path condition.
  constexpr uint64_t MaxPartialExits = 1024, MaxExtraIterations = 1 << 16;
  Term reachedBefore = pathCondition, reachedLast = pathCondition;
  uint64_t losses = returnOrGotoCount + pathEndCount, partialExits = 0, inputsBefore = inputs.size();
  uint64_t bound = std::max(options.bound, options.rounds.lookup(id));
  // A constant condition, as in `while (1)`, says nothing about the number of iterations.
  bool isForever = statement.expr == None || isConstantCondition(program, statement.expr);
  LoopFrame frame;
  std::vector<State> exits;
  for (uint64_t entered = 0; !isUnreachable(); ++entered) {
    bool isTested = statement.expr != None && !(statement.isDoWhile && entered == 0);
    Term condition = isTested ? evaluate(statement.expr) : terms.boolean(true);
    if (!isConstant(condition, true)) {
      exits.push_back({slots.currentValues, terms.andOf({pathCondition, terms.notOf(condition)})});
      pathCondition = terms.andOf({pathCondition, condition});
    }
    if (isUnreachable() || outOfBudget())
      break;
    partialExits += std::exchange(reachedLast, pathCondition) != pathCondition ? 1U : 0U;
    if (entered >= bound && statement.ignoresUnwindingBound) {
      if (partialExits > std::max(bound, std::min(maxArrayLength + 2, MaxPartialExits)) || entered > MaxExtraIterations)
        cutOffPath(id, {});
    } else if (entered >= bound) {
      bool isCounted = isForever ? partialExits == 0 && inputs.size() == inputsBefore
                                 : isConstant(condition, true) || hasConstantConjunct(statement.expr);
      if (!options.followsConstants || !isCounted)
        cutOffPath(id, statement.range);
      else if (partialExits > MaxPartialExits || ++extraIterationCount > MaxExtraIterations)
        exceededLimit = Budget::Limit::States;
      else
        iterationsBeyondBound[id] = std::max(iterationsBeyondBound.lookup(id), static_cast<unsigned>(entered + 1));
    }
    loopStack.push_back(&frame);
    execute(statement.first);
    loopStack.pop_back();
    if (!frame.continueStates.empty()) {
      frame.continueStates.push_back(takeStateForJump());
      join(frame.continueStates, nullptr, false);
      frame.continueStates.clear();
    }
    execute(statement.second);
  }
  exits.insert(exits.end(), std::make_move_iterator(frame.breakStates.begin()),
               std::make_move_iterator(frame.breakStates.end()));
  join(exits, reachedBefore, losses == returnOrGotoCount + pathEndCount);
}

void UnwoundFormula::Builder::declare(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  bool isArbitrary = !options.checkUndefined && statement.input != None;
  if (!variable.isObject()) {
    setVariable(statement.variable, scalars.constant(variable.type, 0), false);
  } else {
    Term count = memory.intConstant(variable.sizeInCells());
    if (statement.expr != None) {
      count = scalars.narrowed(evaluate(statement.expr), ScalarType::int64());
      Term isValid = scalars.isBelow(terms.add(count, memory.intConstant(-1)),
                                     memory.intConstant(program.maxCellsOnStack(variable)));
      addViolation(statement.expr, {terms.boolean(options.checkUndefined), pathCondition, terms.notOf(isValid)});
      count = terms.ifThenElse(isValid, count, memory.intConstant(0));
      maxArrayLength =
          std::max(maxArrayLength, static_cast<uint64_t>(tenon::isConstant(count) ? ScalarTerms::numberOf(count) : 0));
    }
    mutantsMayFail |= statement.expr != None || variable.sizeInCells() > MaxArbitraryCells;
    setVariable(statement.variable,
                memory.createObject(statement.variable, variable.aggregateType, count, isArbitrary, pathCondition));
  }
  if (isArbitrary)
    fillWithInputs(statement);
}

void UnwoundFormula::Builder::fillWithInputs(const Stmt &statement) {
  const Variable &variable = program.variables[statement.variable];
  InputInstance instance{statement.input, {}, pathCondition};
  for (int64_t i = 0; i < variable.sizeInCells(); ++i) {
    ScalarType type = program.cellType(variable, i);
    instance.names.push_back(freshInput(type));
    if (type.isPointer())
      continue;
    if (variable.isObject())
      memory.store(
          {memory.splitPointer(slots.currentValues[slotOfVariable[statement.variable]]).object, memory.intConstant(i)},
          type, instance.names.back(), terms.boolean(true));
    else
      setVariable(statement.variable, instance.names.back());
  }
  inputs.push_back(std::move(instance));
}

void UnwoundFormula::Builder::fillWithArbitraryString(StmtId id, const Stmt &statement) {
  UnwoundMemory::Pointer pointer = memory.splitPointer(evaluate(statement.expr));
  Term room = terms.subtract(memory.objectSizeInCells(pointer, slots.time), pointer.cellIndex);
  ScalarType type = ScalarType::character();
  if (!tenon::isConstant(room) || ScalarTerms::numberOf(room) < 1 ||
      !isConstant(memory.isValidAccess(pointer, type, room, false, slots.time), true))
    return cutOffPath(id, statement.range);
  InputInstance instance{statement.input, {}, pathCondition};
  for (int64_t left = ScalarTerms::numberOf(room); left > 0 && !outOfBudget(); --left) {
    memory.store(pointer, type, left == 1 ? scalars.constant(type, 0) : instance.names.emplace_back(freshInput(type)),
                 terms.boolean(true));
    pointer.cellIndex = terms.add(pointer.cellIndex, memory.intConstant(1));
  }
  inputs.push_back(std::move(instance));
}

/// Executes the body of a function whose parameters are already set.
void UnwoundFormula::Builder::executeBody(const Function &callee) {
  Term reachedBefore = pathCondition;
  uint64_t endsBefore = pathEndCount;
  std::vector<State> paths;
  std::vector<LoopFrame *> outerLoops;
  outerLoops.swap(loopStack);
  auto outerArrivals = std::exchange(statesJumpingToLabel, decltype(statesJumpingToLabel)());
  returnStatesStack.push_back(&paths);
  execute(callee.body);
  returnStatesStack.pop_back();
  loopStack.swap(outerLoops);
  statesJumpingToLabel.swap(outerArrivals);
  if (paths.empty())
    return;
  paths.push_back(takeStateForJump());
  join(paths, reachedBefore, pathEndCount == endsBefore);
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
  return builder->terminationConditions;
}
const LoopIterations &UnwoundFormula::rounds() const {
  return builder->iterationsBeyondBound;
}
uint64_t UnwoundFormula::steps() const {
  return builder->unwindingCost();
}
Budget::Limit UnwoundFormula::limit() const {
  return builder->exceededLimit;
}
Term UnwoundFormula::valueOf(const Definition &definition, const Substitution &mutants) const {
  return builder->valueOf(definition, mutants);
}
Term UnwoundFormula::unknown(size_t number, ScalarType type) const {
  return builder->unknownConstantTerm(number, type);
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

class UnwoundFormula::Builder::ExprTranslator {
public:
  ExprTranslator(Builder &owner, const Substitution *substitution, uint32_t occurrence, UnitId own, Time start,
                 bool wantsFaults)
      : builder(owner), scalars(owner.scalars), mutants(substitution), currentOccurrence(owner.occurrences[occurrence]),
        repairUnit(own), currentTime(start), terms(owner.terms), memory(owner.memory), collectsFaults(wantsFaults) {}

  /// Returns the condition that the expressions translated so far have undefined behavior.
  Term undefinedBehaviorCondition() const { return terms.orOf(faultConditions); }

  Term translateDefinition(ExprId site, Definition::Form form, Term outer) {
    if (form == Definition::Form::Value)
      return translate(site, true);
    if (form == Definition::Form::Fault) {
      translate(site, true);
      return undefinedBehaviorCondition();
    }
    const Expr &node = operatorOf(site);
    bool isBranch = form == Definition::Form::Branch1 || form == Definition::Form::Branch2;
    bool exists = isBranch ? node.op == Op::Conditional : node.op == Op::And || node.op == Op::Or;
    if (!exists)
      return terms.boolean(false);
    Term first = translate(node.operands[0], false);
    if (node.op == Op::Or || form == Definition::Form::Branch2)
      first = terms.notOf(first);
    return terms.andOf({outer, first});
  }

  Term translate(ExprId site, bool isRoot) {
    // Reuse the recorded value of a nested RepairUnit, since the mutants of the current unit must not change it.
    if (!isRoot && builder.program.exprs[site].repairUnit != repairUnit)
      if (Term known = useRecordedResult(currentOccurrence.repairUnitResults, site))
        return known;
    ExprId id = mutantOrOriginal(site);
    if (Term known = useRecordedResult(currentOccurrence.sideEffectResults, id))
      return known;
    return translatePureNode(builder.program.exprs[id]);
  }

private:
  ExprId mutantOrOriginal(ExprId site) const {
    if (!mutants)
      return site;
    auto found = mutants->find(site);
    return found == mutants->end() ? site : found->second;
  }
  /// Returns the node in the mutant of `site` that has the original operands. For example, if `a && b` is mutated to
  /// `!(a && b)`, that is the inner `&&`.
  const Expr &operatorOf(ExprId site) const {
    const std::vector<Expr> &exprs = builder.program.exprs;
    const Expr &mutant = exprs[mutantOrOriginal(site)];
    for (const Expr *inner = &mutant;; inner = &exprs[inner->operands[0]]) {
      if (inner->operands == exprs[site].operands)
        return *inner;
      if (inner->operands.empty())
        return mutant;
    }
  }
  Term useRecordedResult(const SideEffectResults &effects, ExprId id) {
    auto found = effects.find(id);
    if (found == effects.end())
      return nullptr;
    currentTime = found->second.endTime;
    if (found->second.continuationCondition)
      continuationCondition = found->second.continuationCondition;
    if (found->second.isResultMissing)
      failIf(true, [&] { return found->second.isResultMissing; });
    return found->second.result;
  }
  Term translateOperand(const Expr &node, unsigned i) { return translate(node.operands[i], false); }
  ScalarType operandType(const Expr &node, unsigned i) const {
    return builder.program.exprs[mutantOrOriginal(node.operands[i])].type;
  }

  void failIf(bool isChecked, llvm::function_ref<Term()> condition) {
    if (Term fails = collectsFaults && isChecked ? condition() : nullptr; fails && !isConstant(fails, false))
      faultConditions.push_back(terms.andOf(
          {continuationCondition ? continuationCondition : terms.boolean(true), terms.andOf(guards), fails}));
  }
  Term guardedOperand(const Expr &node, unsigned i, Term guard) {
    guards.push_back(guard);
    Term result = translateOperand(node, i);
    guards.pop_back();
    return result;
  }
  Term slotValueOf(VarId variable, size_t part = 0) const {
    return builder.slots.valueAt(builder.slotOfVariable[variable] + part, currentTime);
  }

  Term load(UnwoundMemory::Pointer pointer, ScalarType type) {
    UnwoundMemory::CellContent cell = memory.read(pointer, type, currentTime);
    failIf(builder.checksBounds,
           [&] { return terms.notOf(memory.isValidAccess(pointer, type, memory.intConstant(1), false, currentTime)); });
    failIf(true, [&] { return terms.notOf(cell.isInitialized); });
    return cell.value;
  }

  /// Translates the index or pointer through which a node reads. For the target of a compound assignment like `a[i] +=
  /// f()`, it is evaluated in the state before the right side.
  Term translateIndexOrAddress(const Expr &node) {
    llvm::SaveAndRestore earlier(currentTime, timeOfTargetAddress.value_or(currentTime));
    llvm::SaveAndRestore within(timeOfTargetAddress, std::optional<Time>());
    return translateOperand(node, 0);
  }

  /// Records a fault unless moving `pointer` by `cells` (scalar slots) stays within an array of its element type. The
  /// formula cannot express other moves.
  void checkStaysInArray(const Expr &node, UnwoundMemory::Pointer pointer, Term cells) {
    bool isChecked =
             builder.checksBounds && builder.program.exprs[mutantOrOriginal(node.operands[1])].op == Op::CheckedIndex,
         mayLeave = !node.isMemberAccess && !isChecked,
         isCast = node.isMemberAccess ? builder.program.mayHaveInvalidStructs() : builder.program.hasPointerCasts;
    failIf(mayLeave || isCast, [&] {
      TypeId element = operandType(node, 0).pointee;
      Term isBack = scalars.compare(Op::Less, ScalarType::integer(), cells, memory.intConstant(0));
      pointer.cellIndex = terms.ifThenElse(isBack, terms.add(pointer.cellIndex, cells), pointer.cellIndex);
      Term count = terms.ifThenElse(isBack, scalars.negate(cells), cells), no = terms.boolean(false);
      return terms.andOf(
          {terms.notEqual(cells, memory.intConstant(0)),
           terms.orOf({mayLeave ? memory.leavesMember(pointer, element, count, currentTime) : no,
                       isCast ? terms.notOf(memory.isArrayOf(pointer, element, count, currentTime)) : no})});
    });
  }

  Term translatePointerOffset(const Expr &node, UnwoundMemory::Pointer pointer, Term index) {
    ScalarType type = operandType(node, 1);
    Term cells = terms.multiply(memory.intConstant(node.constant), scalars.convert(index, type, ScalarType::integer()));
    checkStaysInArray(node, pointer, cells);
    int64_t most = MaxObjectCells / std::abs(node.constant), back = type.isSigned || scalars.isMath ? most : 0;
    Term isNear =
        scalars.isBelow(terms.add(index, scalars.constant(type, back)), scalars.constant(type, back + most + 1));
    pointer.cellIndex = terms.add(pointer.cellIndex, cells);
    failIf(builder.checksBounds, [&] {
      Term isInside =
          terms.andOf({isNear, memory.isValidAccess(pointer, std::nullopt, memory.intConstant(0), false, currentTime)});
      return terms.andOf({terms.notEqual(index, scalars.constant(type, 0)), terms.notOf(isInside)});
    });
    failIf(builder.checksBounds && node.isMemberAccess,
           [&] { return terms.equal(pointer.object, memory.intConstant(0)); });
    if (!builder.checksBounds)
      pointer.cellIndex = terms.ifThenElse(isNear, pointer.cellIndex, memory.intConstant(-2 * MaxObjectCells));
    return memory.joinPointer(pointer);
  }

  Term compareOrSubtractPointers(const Expr &node, Term first, Term second) {
    UnwoundMemory::Pointer a = memory.splitPointer(first), b = memory.splitPointer(second);
    Term isOneObject = scalars.compare(Op::Equal, ScalarType::integer(), a.object, b.object);
    for (const auto &sides : {std::pair(a, b), std::pair(b, a)})
      failIf(true, [&] {
        auto [low, high] = sides;
        return terms.andOf({memory.isPastArrayEnd(low, currentTime), isOneObject,
                            scalars.compare(Op::Less, ScalarType::integer(), low.cellIndex, high.cellIndex)});
      });
    if (node.op == Op::Equal || node.op == Op::NotEqual) {
      failIf(true, [&] { return memory.mayShareAddress(a, b, currentTime); });
      return terms.equal(terms.andOf({isOneObject, terms.equal(a.cellIndex, b.cellIndex)}),
                         terms.boolean(node.op == Op::Equal));
    }
    failIf(builder.options.checkUndefined, [&] { return terms.notOf(isOneObject); });
    if (node.op != Op::PointerDifference)
      return scalars.compare(node.op, ScalarType::integer(), a.cellIndex, b.cellIndex);
    checkStaysInArray(node, b, terms.subtract(a.cellIndex, b.cellIndex));
    Term count = scalars.binary(Op::Divide, ScalarType::integer(), terms.subtract(a.cellIndex, b.cellIndex),
                                memory.intConstant(node.constant));
    return scalars.convert(count, ScalarType::integer(), node.type);
  }

  Term translatePureNode(const Expr &node) {
    switch (node.op) {
    case Op::Constant:
      return scalars.constant(node.type, node.constant);
    case Op::UnknownConstant:
      return builder.unknownConstantTerm(static_cast<size_t>(node.constant), node.type);
    case Op::Variable:
      if (builder.program.variables[node.variable].isObject())
        return load(memory.splitPointer(slotValueOf(node.variable)), node.type);
      failIf(true, [&] { return terms.notOf(slotValueOf(node.variable, 1)); });
      return slotValueOf(node.variable);
    case Op::Address:
      return slotValueOf(node.variable);
    case Op::Element:
      return load({memory.splitPointer(slotValueOf(node.variable)).object,
                   scalars.narrowed(translateIndexOrAddress(node), operandType(node, 0))},
                  node.type);
    case Op::Load:
      return load(memory.splitPointer(translateIndexOrAddress(node)), node.type);
    case Op::Not:
      return terms.notOf(translateOperand(node, 0));
    case Op::Negate: {
      Term inner = translateOperand(node, 0);
      failIf(builder.options.checkUndefined,
             [&] { return scalars.fault(node, scalars.constant(node.type, 0), inner); });
      return scalars.negate(inner);
    }
    case Op::Complement:
      return scalars.complement(translateOperand(node, 0));
    case Op::Convert: {
      Term inner = translateOperand(node, 0);
      failIf(operandType(node, 0).isPointer() != node.type.isPointer(),
             [&] { return terms.notEqual(inner, scalars.constant(operandType(node, 0), 0)); });
      return scalars.convert(inner, operandType(node, 0), node.type);
    }
    case Op::Call:
    case Op::Assign:
    case Op::Input:
    case Op::Store:
    case Op::Primitive:
    case Op::IndirectCall:
    case Op::StatementExpression:
    case Op::ThreadOperation:
      // Return a dummy value. Only a mutant with new side effects gets here, and it is checked with a formula of its
      // own.
      return scalars.constant(node.type, 0);
    default:
      return translateMultiOperandNode(node);
    }
  }

  Term translateMultiOperandNode(const Expr &node) {
    if (node.isInCompoundAssignment) {
      Time before = currentTime;
      Term right = translateOperand(node, 1);
      llvm::SaveAndRestore earlier(timeOfTargetAddress, std::optional(before));
      return applyBinaryOperator(node, translateOperand(node, 0), right);
    }
    Term first = translateOperand(node, 0);
    if (node.op == Op::And)
      return terms.andOf({first, guardedOperand(node, 1, first)});
    if (node.op == Op::Or)
      return terms.orOf({first, guardedOperand(node, 1, terms.notOf(first))});
    if (node.op == Op::Conditional) {
      Term then = guardedOperand(node, 1, first);
      return terms.ifThenElse(first, then, guardedOperand(node, 2, terms.notOf(first)));
    }
    return applyBinaryOperator(node, first, translateOperand(node, 1));
  }

  Term applyBinaryOperator(const Expr &node, Term first, Term second) {
    switch (node.op) {
    case Op::Comma:
      return second;
    case Op::Offset:
      return translatePointerOffset(node, memory.splitPointer(first), second);
    case Op::CheckedIndex:
      failIf(builder.checksBounds, [&] {
        return terms.notOf(scalars.isBelow(scalars.narrowed(first, node.type),
                                           scalars.convert(second, operandType(node, 1), ScalarType::integer())));
      });
      return first;
    case Op::PointerDifference:
    case Op::Less:
    case Op::LessEqual:
    case Op::Greater:
    case Op::GreaterEqual:
    case Op::Equal:
    case Op::NotEqual:
      return operandType(node, 0).isPointer() ? compareOrSubtractPointers(node, first, second)
                                              : scalars.compare(node.op, operandType(node, 0), first, second);
    default:
      failIf(builder.options.checkUndefined, [&] { return scalars.fault(node, first, second); });
      return scalars.binary(node.op, node.type, first, second);
    }
  }

  Builder &builder;
  const ScalarTerms &scalars;
  const Substitution *mutants;
  const Occurrence &currentOccurrence;
  UnitId repairUnit;
  Time currentTime;
  std::optional<Time> timeOfTargetAddress;
  TermContext &terms;
  UnwoundMemory &memory;
  bool collectsFaults;
  llvm::SmallVector<Term, 4> faultConditions,
      guards; ///< `guards` has the conditions of the operators around the current node.
  Term continuationCondition = nullptr;
};

Term UnwoundFormula::Builder::valueOf(const Definition &definition, const Substitution &mutants) {
  ExprTranslator translator(*this, &mutants, definition.occurrence, definition.unit, definition.time,
                            definition.form == Definition::Form::Fault);
  return translator.translateDefinition(definition.root, definition.form, definition.outer);
}

/// Returns true if an expression's value gets a Definition: a variable in the formula that a mutant can redefine. An
/// assignment or input gets none, only its operands do. A call gets one, since a mutant may replace it with a variable.
bool UnwoundFormula::Builder::getsDefinition(ExprId root) const {
  const Expr &node = program.exprs[root];
  return options.isNamed && node.repairUnit != None && options.isNamed(node.repairUnit) &&
         (node.op == Op::Call || !isSideEffectNode(node));
}

Term UnwoundFormula::Builder::addDefinition(ExprId root, Definition::Form form, Term outer, Time start, Term value) {
  if (!getsDefinition(root))
    return value;
  Term name = freshVariable(value->sort());
  definitions.push_back({name, value, program.exprs[root].repairUnit, root, form, outer, currentOccurrence, start});
  return name;
}

/// Returns true if some conjunct of a condition is constantly true here, like `i < 8` in `i < 8 && !found`.
bool UnwoundFormula::Builder::hasConstantConjunct(ExprId id) {
  const Expr &node = program.exprs[id];
  if (node.op == Op::And)
    return hasConstantConjunct(node.operands[0]) || hasConstantConjunct(node.operands[1]);
  return !hasEffects(id) &&
         isConstant(ExprTranslator(*this, nullptr, 0, node.repairUnit, slots.time, false).translate(id, true), true);
}

//===----------------------------------------------------------------------===//
// Side effects of expressions
//===----------------------------------------------------------------------===//

Term UnwoundFormula::Builder::evaluate(ExprId root, bool isUsed) {
  llvm::SaveAndRestore outer(currentOccurrence, hasEffects(root) ? static_cast<uint32_t>(occurrences.size()) : 0U);
  if (currentOccurrence)
    occurrences.emplace_back();
  return operandValue(root, terms.boolean(true), isUsed);
}

/// Evaluates a subexpression whose value is needed immediately.
Term UnwoundFormula::Builder::operandValue(ExprId root, Term guard, bool isUsed) {
  Time start = slots.time;
  Term reachedBefore = pathCondition;
  UnitId unit = program.exprs[root].repairUnit;
  performSideEffects(root, guard, unit);
  ExprTranslator translator(*this, nullptr, currentOccurrence, unit, start, /*wantsFaults=*/true);
  Term value = translator.translate(root, true);
  if (mutantsMayFail || translator.undefinedBehaviorCondition() != terms.boolean(false))
    addViolation(
        root, {reachedBefore, guard,
               addDefinition(root, Definition::Form::Fault, nullptr, start, translator.undefinedBehaviorCondition())});
  return isUsed ? addDefinition(root, Definition::Form::Value, nullptr, start, value) : value;
}

bool UnwoundFormula::Builder::hasEffects(ExprId id) {
  if (hasEffectsCache.size() < program.exprs.size())
    hasEffectsCache.resize(program.exprs.size(), 0);
  const Expr &node = program.exprs[id];
  auto hasSome = [&](ExprId operand) {
    return program.exprs[operand].repairUnit != node.repairUnit || hasEffects(operand);
  };
  if (hasEffectsCache[id] == 0)
    hasEffectsCache[id] = isSideEffectNode(node) || llvm::any_of(node.operands, hasSome) ? 2 : 1;
  return hasEffectsCache[id] == 2;
}

void UnwoundFormula::Builder::performSideEffects(ExprId id, Term guard, UnitId around) {
  const Expr &node = program.exprs[id];
  bool isUnit = node.repairUnit != around;
  auto table = isUnit ? &Occurrence::repairUnitResults : &Occurrence::sideEffectResults;
  if ((occurrences[currentOccurrence].*table).contains(id) || (!isUnit && !hasEffects(id)))
    return;
  Term reachedBefore = pathCondition;
  SideEffectResult effect{nullptr, 0};
  if (isUnit) {
    effect.result = operandValue(id, guard);
  } else if (node.op == Op::Call) {
    effect = executeCall(id, guard);
  } else if (node.op == Op::Assign || node.op == Op::Store) {
    effect.result = executeAssignment(id, guard);
  } else if (node.op == Op::Primitive) {
    effect.result = executePrimitive(id, guard);
  } else if (node.op == Op::Input) {
    effect.result = freshInput(node.type);
    inputs.push_back({node.input, {effect.result}, terms.andOf({pathCondition, guard})});
    if (std::optional<int64_t> most = program.inputs[node.input].maxValue)
      assumptions.push_back(
          terms.andOf({scalars.compare(Op::GreaterEqual, node.type, effect.result, scalars.constant(node.type, 0)),
                       scalars.compare(Op::LessEqual, node.type, effect.result, scalars.constant(node.type, *most))}));
  } else if (isSideEffectNode(node)) {
    failAsInexpressible(id, guard);
    effect.result = scalars.constant(node.type, 0);
  } else {
    return performOperandSideEffects(id, guard);
  }
  effect.endTime = slots.time;
  effect.continuationCondition = pathCondition == reachedBefore ? nullptr : pathCondition;
  (occurrences[currentOccurrence].*table).insert({id, effect});
}

void UnwoundFormula::Builder::performOperandSideEffects(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  Time start = slots.time;
  using Form = Definition::Form;
  auto operand = [&](unsigned i, std::optional<Form> form) {
    ExprId child = node.operands[i];
    if (program.exprs[child].repairUnit == node.repairUnit && !hasEffects(child))
      return;
    if (!form)
      return performSideEffects(child, guard, node.repairUnit);
    Term own = ExprTranslator(*this, nullptr, currentOccurrence, node.repairUnit, start, false)
                   .translateDefinition(id, *form, guard);
    performSideEffects(child, addDefinition(id, *form, guard, start, own), node.repairUnit);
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

UnwoundFormula::Builder::SideEffectResult UnwoundFormula::Builder::inlineCallee(const Expr &node,
                                                                                llvm::ArrayRef<Term> arguments) {
  const Function &callee = program.functions[node.callee];
  llvm::SaveAndRestore outerCall(innermostUserCall,
                                 node.source.range.isValid() ? node.source.range : innermostUserCall);
  llvm::SaveAndRestore depth(recursionDepths[node.callee], recursionDepths[node.callee] + 1);
  // Save the callee's locals, and restore them on return. That helps even without recursion, since they then need no
  // merging at later join points.
  std::vector<std::pair<size_t, Term>> aside;
  for (VarId id = 0; id < program.variables.size(); ++id)
    if (program.variables[id].function == node.callee)
      for (size_t slot : {slotOfVariable[id], slotOfVariable[id] + 1})
        aside.emplace_back(slot, slots.currentValues[slot]);
  for (auto [parameter, argument] : llvm::zip(callee.parameters, arguments))
    setVariable(parameter, argument);
  SideEffectResult effect{scalars.constant(node.type, 0), 0};
  if (callee.resultType)
    setVariable(callee.resultVariable, scalars.constant(*callee.resultType, 0), false);
  executeBody(callee);
  if (callee.resultType)
    effect.result = slots.currentValues[slotOfVariable[callee.resultVariable]];
  if (callee.resultType && !node.isResultDiscarded)
    effect.isResultMissing = terms.notOf(slots.currentValues[slotOfVariable[callee.resultVariable] + 1]);
  for (auto [slot, value] : aside)
    slots.set(slot, value);
  return effect;
}

UnwoundFormula::Builder::SideEffectResult UnwoundFormula::Builder::executeCall(ExprId id, Term guard) {
  // Limit the depth, since calls are unwound recursively on Tenon's own stack.
  constexpr size_t MaxCallDepth = 1000;
  const Expr &node = program.exprs[id];
  llvm::SmallVector<Term, 4> arguments;
  for (ExprId argument : node.operands)
    arguments.push_back(operandValue(argument, guard));
  SideEffectResult effect{scalars.constant(node.type, 0), 0};
  if (isConstant(terms.andOf({pathCondition, guard}), false))
    return effect;
  State before{isConstant(guard, true) ? std::vector<Term>() : slots.currentValues, pathCondition};
  uint64_t endsBefore = pathEndCount;
  pathCondition = terms.andOf({pathCondition, guard});
  if (recursionDepths[node.callee] > options.bound)
    cutOffPath(None, node.source.range);
  else if (returnStatesStack.size() > MaxCallDepth)
    exceededLimit = Budget::Limit::States;
  else
    effect = inlineCallee(node, arguments);
  merge(terms.notOf(guard), before);
  pathCondition = pathEndCount == endsBefore
                      ? before.pathCondition
                      : terms.orOf({pathCondition, terms.andOf({before.pathCondition, terms.notOf(guard)})});
  return effect;
}

//===----------------------------------------------------------------------===//
// Assignments and memory
//===----------------------------------------------------------------------===//

Term UnwoundFormula::Builder::executeAssignment(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  Term indexOrAddress = node.operands.size() > 1 ? operandValue(node.operands[1], guard) : nullptr;
  Term value = operandValue(node.operands[0], guard);
  if (node.op == Op::Assign && !program.variables[node.variable].isObject()) {
    size_t slot = slotOfVariable[node.variable];
    Term before = slots.currentValues[slot];
    slots.set(slot, terms.ifThenElse(guard, value, before));
    slots.set(slot + 1, terms.orOf({guard, slots.currentValues[slot + 1]}));
    return node.isPostfix ? before : value;
  }
  UnwoundMemory::Pointer pointer =
      memory.splitPointer(node.op == Op::Store ? indexOrAddress : slots.currentValues[slotOfVariable[node.variable]]);
  if (indexOrAddress && node.op == Op::Assign)
    pointer.cellIndex = scalars.narrowed(indexOrAddress, program.exprs[node.operands[1]].type);
  if (checksBounds)
    addViolation(id, {pathCondition, guard,
                      terms.notOf(memory.isValidAccess(pointer, node.type, memory.intConstant(1),
                                                       options.checkUndefined, slots.time))});
  Term result = node.isPostfix ? memory.read(pointer, node.type, slots.time).value : value;
  memory.store(pointer, node.type, value, guard);
  return result;
}

/// Records a node that no formula can express as a possible violation, which only a concrete run can confirm. Atomic
/// sections and pauses are skipped instead, since they do not affect a single thread.
void UnwoundFormula::Builder::failAsInexpressible(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  if (node.op != Op::ThreadOperation ||
      !llvm::is_contained({ThreadPrimitive::BeginAtomic, ThreadPrimitive::EndAtomic, ThreadPrimitive::Pause},
                          static_cast<ThreadPrimitive>(node.constant)))
    addViolation(id, {pathCondition, guard});
}

/// Converts a size in bytes to cells (scalar slots), counting only whole elements of the given type. The result is an
/// `int`.
Term UnwoundFormula::Builder::bytesToCells(Term bytes, TypeId element) const {
  constexpr ScalarType Size{64, false};
  const ObjectType &type = program.types[program.innermostElementType(element)];
  Term elements = scalars.binary(Op::Divide, Size, bytes, scalars.constant(Size, type.sizeInBytes));
  return scalars.narrowed(terms.multiply(elements, scalars.constant(Size, type.sizeInCells)), ScalarType::int64());
}

Term UnwoundFormula::Builder::cellsToBytes(Term cells, TypeId element) const {
  const ObjectType &type = program.types[program.innermostElementType(element)];
  Term elements = scalars.binary(Op::Divide, ScalarType::integer(), cells, memory.intConstant(type.sizeInCells));
  return terms.multiply(scalars.convert(elements, ScalarType::integer(), ScalarType::int64()),
                        scalars.constant(ScalarType::int64(), type.sizeInBytes));
}

Term UnwoundFormula::Builder::allocate(const Expr &node, Term bytes, Term hasZeros, Term guard) {
  Term count = bytesToCells(bytes, node.type.pointee);
  mutantsMayFail = true;
  maxArrayLength =
      std::max(maxArrayLength, static_cast<uint64_t>(tenon::isConstant(count) ? ScalarTerms::numberOf(count) : 0));
  Term pointer = memory.createObject(None, node.type.pointee, count, false, terms.andOf({pathCondition, guard}));
  if (ScalarTerms::numberOf(hasZeros))
    memory.fill(memory.splitPointer(pointer), memory.intConstant(0), count, terms.boolean(true));
  return terms.ifThenElse(scalars.isBelow(count, memory.intConstant(MaxObjectCells + 1)), pointer,
                          scalars.constant(node.type, 0));
}

void UnwoundFormula::Builder::fillOrCopy(ExprId id, llvm::ArrayRef<Term> given, Term guard) {
  constexpr ScalarType Size{64, false};
  const Expr &node = program.exprs[id];
  bool isCopy = static_cast<Primitive>(node.constant) == Primitive::Copy;
  TypeId element = program.innermostElementType(node.type.pointee);
  UnwoundMemory::Pointer to = memory.splitPointer(given[0]), from = isCopy ? memory.splitPointer(given[1]) : to;
  Term count = bytesToCells(given[2], element),
       rest = scalars.binary(Op::Remainder, Size, given[2], scalars.constant(Size, program.types[element].sizeInBytes));
  addViolation(id, {pathCondition, guard, terms.notEqual(rest, scalars.constant(Size, 0))});
  std::optional<ScalarType> type = scalarPointee(program, node);
  Term isValid = terms.andOf({memory.isValidAccess(to, type, count, options.checkUndefined, slots.time),
                              memory.isValidAccess(from, type, count, false, slots.time)});
  if (program.mayHaveInvalidStructs() && !type)
    isValid = terms.andOf({isValid, memory.isArrayOf(to, element, count, slots.time),
                           memory.isArrayOf(from, element, count, slots.time)});
  if (checksBounds)
    addViolation(id, {pathCondition, guard, terms.notOf(isValid)});
  else
    guard = terms.andOf({guard, isValid});
  if (isCopy)
    memory.copy(to, from, count, guard);
  else
    memory.fill(to, given[1], count, guard);
}

Term UnwoundFormula::Builder::executePrimitive(ExprId id, Term guard) {
  const Expr &node = program.exprs[id];
  llvm::SmallVector<Term, 3> given;
  for (ExprId operand : node.operands)
    given.push_back(operandValue(operand, guard));
  Term nothing = scalars.constant(node.type, 0);
  if (node.constant == ChecksUndefinedPrimitive)
    return scalars.constant(node.type, options.checkUndefined);
  if (node.constant == IsConcretePrimitive)
    return scalars.constant(node.type, tenon::isConstant(given[0]));
  if (node.constant >= FirstFaultPrimitive)
    addViolation(id, {terms.boolean(options.checkUndefined), pathCondition, guard});
  switch (static_cast<Primitive>(node.constant)) {
  case Primitive::MayReuseFreedBlocks:
    memory.expectRealloc();
    return nothing;
  case Primitive::Allocate:
    // Treat a block that is too large for Tenon as a possible violation. The concrete replay then reports that the code
    // after the program's test for NULL is not checked.
    if (tenon::isConstant(given[0]) && program.isOversizedBlock(node.type.pointee, ScalarTerms::numberOf(given[0])))
      addViolation(id, {pathCondition, guard});
    return allocate(node, given[0], given[1], guard);
  case Primitive::Free:
    addViolation(id, {terms.boolean(options.checkUndefined), pathCondition, guard,
                      terms.notOf(memory.free(memory.splitPointer(given[0]), guard))});
    return nothing;
  case Primitive::ObjectSize:
    return cellsToBytes(memory.objectSizeInCells(memory.splitPointer(given[0]), slots.time),
                        program.exprs[node.operands[0]].type.pointee);
  case Primitive::DropMemberBounds:
    return given[0];
  case Primitive::PointerDistance: {
    UnwoundMemory::Pointer a = memory.splitPointer(given[0]), b = memory.splitPointer(given[1]);
    return terms.ifThenElse(
        terms.equal(a.object, b.object),
        cellsToBytes(terms.subtract(a.cellIndex, b.cellIndex), program.exprs[node.operands[0]].type.pointee),
        scalars.constant(node.type, DistanceBetweenObjects));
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
