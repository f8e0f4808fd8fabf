//===- AtomicSteps.cpp - Statements as one step ---------------------------===//

#include "AtomicSteps.h"

#include "../Channels/MessageRows.h"
#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

AtomicRunner::AtomicRunner(const Frame &frame, Strategy strategy, TermContext &terms,
                           std::optional<Diagnostic> &problem)
    : channels(frame.channels), options(frame.options), strategy(strategy),
      localVariableCount(frame.firstSharedVariable), stateVariableCount(frame.firstTemporary),
      variables(frame.variables), terms(terms), stepError(problem), translator(terms, variables, frame.idOf),
      rangeFreeTranslator(terms, variables, frame.idOf), fairnessCounters(frame.fairnessCounters) {
  rangeFreeTranslator.omitsRedundantBoundsChecks = false;
  translator.shouldContinue = rangeFreeTranslator.shouldContinue = options.shouldContinue;
}

BodyEvaluation AtomicRunner::executeFunctionBody(const ir::Stmt &body,
                                                 const DenseMap<const ir::Variable *, VariableId> &own) {
  PathState start;
  start.current.failureCondition = falseTerm;
  Paths paths = run(body, std::move(start));
  assert((stepError || paths.size() == 1) && "the function neither waits nor chooses");
  PathState path = stepError ? PathState() : std::move(paths.front());
  BodyEvaluation result{.defined = stepError ? falseTerm : terms.notOf(path.current.failureCondition),
                        .failureCauses = path.step.action.failureCauses,
                        .sharedReads = readsBeforeSync};
  // Sort by ID, so that the order in which terms are created does not depend on addresses.
  std::map<VariableId, const ir::Variable *> byId;
  for (auto [variable, id] : own)
    byId[id] = variable;
  for (auto [id, variable] : byId)
    result.finalValueOfVariable[variable] = currentValue(path, id);
  return result;
}

std::vector<AtomicStep> AtomicRunner::executeStep(ArrayRef<StepPath::Piece> pieces) {
  stepPieces = pieces;
  Paths paths(1);
  paths.front().current.failureCondition = paths.front().beforeSync.failureCondition = falseTerm;
  needsPartner = any_of(pieces, [](const StepPath::Piece &piece) {
    return piece.edge->action && contains(*piece.edge->action, std::mem_fn(&ir::Stmt::isSynchronization));
  });
  for (const StepPath::Piece &piece : pieces)
    for (PathState &path : std::exchange(paths, {}))
      llvm::move(runPiece(piece, std::move(path)), std::back_inserter(paths));
  std::vector<AtomicStep> all;
  for (PathState &path : concat<PathState>(paths, partialSteps))
    if (!stepError)
      finishSplitAction(all.emplace_back(finishStep(path)).action);
  return all;
}

ArrayRef<ProgramVariable> AtomicRunner::variablesWithTrustedRanges() const {
  return options.rangeTests == RangeTests::Never ? ArrayRef<ProgramVariable>() : variables;
}

Term AtomicRunner::simplified(Term term) const {
  return trustedRanges.simplified(term);
}

Diagnostic &AtomicRunner::rejectStep(SMRange where, const Twine &message) {
  return stepError.emplace(Diagnostic{Severity::Error, where, message.str(), {}});
}

//===----------------------------------------------------------------------===//
// Control
//===----------------------------------------------------------------------===//

/// Merges the path `other` into `path`, using conditional terms where their values differ.
void AtomicRunner::mergeInto(PathState &path, const PathState &other) {
  path.surelyFails &= other.surelyFails;
  path.hasTakenSelect |= other.hasTakenSelect;
  if (path.decisionOutcomeCount != other.decisionOutcomeCount)
    path.decisionOutcomeCount = maximumTerm(path.decisionOutcomeCount, other.decisionOutcomeCount, terms);
  std::vector<Term> &guard = path.current.guardConjuncts;
  size_t common = std::ranges::mismatch(guard, other.current.guardConjuncts).in1 - guard.begin();
  ArrayRef<Term> ownRest = ArrayRef(guard).drop_front(common),
                 otherRest = ArrayRef(other.current.guardConjuncts).drop_front(common);
  Term own = terms.andOf(ownRest), theirs = terms.andOf(otherRest);
  Term isOther = !ownRest.empty() && !otherRest.empty() && ownRest.front() == terms.notOf(otherRest.front())
                     ? otherRest.front()
                     : theirs;
  for (const auto &[id, value] : other.values)
    path.values.emplace(id, currentValue(path, id));
  for (auto &[id, value] : path.values)
    value = terms.ifThenElse(isOther, currentValue(other, id), value);
  for (Term PathState::*member : {&PathState::hasOutOfRangeValue, &PathState::deferredRangeFailure,
                                  &PathState::hasReadShared, &PathState::hasWrittenSharedBlindly})
    if (path.*member != other.*member)
      path.*member = terms.ifThenElse(isOther, falseIfNull(other.*member), falseIfNull(path.*member));
  for (const OutOfRangePlace &place : other.outOfRangePlaces)
    if (!is_contained(path.outOfRangePlaces, place))
      path.outOfRangePlaces.push_back(place);
  guard.resize(common);
  if (own != terms.notOf(theirs))
    guard.push_back(terms.orOf({theirs, own}));
  path.current.failureCondition = terms.orOf({other.current.failureCondition, path.current.failureCondition});
  ArrayRef<Cause> causes = other.step.action.failureCauses.causes;
  auto firstNew =
      std::ranges::mismatch(path.step.action.failureCauses.causes, causes, {}, &Cause::condition, &Cause::condition);
  addFailureCauses(path, {firstNew.in2, causes.end()});
  addAccesses(path.step.action.accesses, other.step.action.accesses, terms.boolean(true), terms);
}

/// Merges the paths that have the same `mergeGroup` and exit kind. Paths that exit by the jump `arrived`, such as Break
/// at the end of a loop, resume normal execution.
AtomicRunner::Paths AtomicRunner::mergePaths(Paths paths, Kind arrived) {
  Paths result;
  std::map<std::pair<unsigned, Kind>, size_t> positions;
  for (PathState &path : reverse(paths)) {
    if (path.step.exitKind == arrived)
      path.step.exitKind = Kind::Block;
    auto [position, isNew] = positions.try_emplace({path.mergeGroup, path.step.exitKind}, result.size());
    if (isNew)
      result.push_back(std::move(path));
    else
      mergeInto(result[position->second], path);
  }
  std::ranges::reverse(result);
  return result;
}

/// Runs a statement on each path that has not jumped out.
AtomicRunner::Paths AtomicRunner::runOnActivePaths(const ir::Stmt &statement, Paths paths) {
  Paths result;
  for (PathState &path : paths)
    if (path.step.exitKind == Kind::Block)
      llvm::move(run(statement, std::move(path)), std::back_inserter(result));
    else
      result.push_back(std::move(path));
  return result;
}

/// Returns true if constants and declared ranges make a condition false. A variable with a non-constant value is
/// assumed to be in its range, since the path fails otherwise. That is often tighter than the bounds of the value.
bool AtomicRunner::isFalseByDeclaredRanges(const ir::Expr &condition, const PathState &path) {
  PathState known;
  Term value = translator.lower(condition).value;
  for (VariableId id : variablesOf(value)) {
    Term now = currentValue(path, id);
    known.values[id] = isConstant(now) ? now : terms.variable(id, variables[id].sort);
  }
  DenseMap<Term, Term> done;
  return declaredRanges.simplified(withCurrentValues(value, known, done)) == falseTerm;
}

/// Returns true if the declared ranges make a loop's test false, although it evaluates to the non-constant term
/// `continuing`. If the loop would continue with an out-of-range value, the path fails, since it is unknown whether the
/// `bound` would cut the step.
bool AtomicRunner::exitLoopByDeclaredRanges(const ir::Expr &test, Term continuing, PathState &path) {
  if (isConstant(continuing) || (path.hasOutOfRangeValue && strategy.loopEnd == Strategy::LoopEnd::ByTest) ||
      !isFalseByDeclaredRanges(test, path))
    return false;
  path.current.failureCondition = terms.orOf(
      {path.current.failureCondition,
       terms.andOf({terms.andOf(path.current.guardConjuncts), falseIfNull(path.hasOutOfRangeValue), continuing})});
  return true;
}

/// Returns the paths on which the condition of an `if` or a loop holds, and adds the rest to `others`.
AtomicRunner::Paths AtomicRunner::splitOnTest(const ir::Stmt &statement, Paths paths, Paths &others) {
  Paths taken;
  const ir::Stmt &test = statement.test();
  for (PathState &path : test.children.empty() ? std::move(paths) : runOnActivePaths(test.child(0), std::move(paths))) {
    Term earlierFailure = falseTerm, condition = evaluateBranch(*test.value(), path, earlierFailure, needsPartner);
    if (!statement.isLoop())
      condition = branchConditionAfterFailure(earlierFailure, condition);
    else if (exitLoopByDeclaredRanges(*test.value(), condition, path))
      condition = falseTerm;
    if (!isConstant(condition)) {
      others.emplace_back(path).current.guardConjuncts.push_back(terms.notOf(condition));
      restoreFailure(others.back(), earlierFailure, terms.notOf(condition));
      path.current.guardConjuncts.push_back(condition);
    }
    restoreFailure(path, earlierFailure, isConstant(condition) ? terms.boolean(true) : condition);
    (condition == falseTerm ? others : taken).push_back(std::move(path));
  }
  return taken;
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

/// Returns the condition that the index of a label such as `a[x]` matches none of its cases. Such a label is a Select
/// with one BranchCondition per value of the index's type, so this happens only after a value has left its range.
Term AtomicRunner::matchesNoBranch(const ir::Stmt &select, const PathState &path) {
  const ir::Stmt *first = select.children.empty() ? nullptr : &select.child(0);
  while (first && first->kind == Kind::Block && !first->children.empty())
    first = &first->child(0);
  std::vector<Term> outside;
  DenseMap<Term, Term> done;
  auto add = [&](const ir::Expr &test) {
    if (test.op != ir::Op::Equal || test.operand(0).type != DataType() || !test.operand(0).bounds)
      return;
    const ir::Interval &all = *test.operand(0).bounds;
    Term index = withCurrentValues(translator.lower(test.operand(0)).value, path, done);
    outside.push_back(terms.less(index, terms.number(Sort::integer(), all.low)));
    outside.push_back(terms.less(terms.number(Sort::integer(), all.high), index));
  };
  if (first && first->kind == Kind::BranchCondition && !path.step.communication)
    walk(*first->value(), {.expression = add});
  Term hasLeftRange = options.rangeTests == RangeTests::Never
                          ? terms.boolean(true)
                          : terms.orOf({path.current.failureCondition, falseIfNull(path.hasOutOfRangeValue)});
  return simplified(terms.andOf({hasLeftRange, terms.orOf(outside)}));
}

AtomicRunner::Paths AtomicRunner::runSelect(const ir::Stmt &select, PathState path) {
  // If every branch has a label or the like, the paths cannot be merged anyway. The `select` then takes no digit of the
  // loop's decision number, and all its paths leave the group that follows that number.
  bool followsNumber = followsDecisionNumber(path);
  if (followsNumber && !all_of(select.children, [&](const ir::StmtRef &child) { return hasUnmergeablePaths(*child); }))
    return runSelectByDecisionDigit(select, std::move(path));
  Paths paths;
  if (Term isLost = matchesNoBranch(select, path); isLost != falseTerm) {
    PathState &alone = paths.emplace_back(path);
    alone.mergeGroup = ++lastMergeGroup;
    alone.current.failureCondition = terms.andOf({alone.current.failureCondition, isLost});
    alone.current.guardConjuncts.push_back(isLost);
    alone.deferredRangeFailure = alone.hasOutOfRangeValue;
  }
  path.hasTakenSelect |= select.children.size() > 1;
  unsigned reachedOn = path.mergeGroup;
  for (const ir::StmtRef &child : select.children) {
    bool isMainPath = (mainPathBranch == MainPathBranch::First && &child == &select.children.front()) ||
                      (mainPathBranch == MainPathBranch::Last && &child == &select.children.back());
    path.mergeGroup = isMainPath && !followsNumber ? reachedOn : ++lastMergeGroup;
    llvm::move(run(*child, path), std::back_inserter(paths));
  }
  return withoutBlockedPaths(std::move(paths));
}

/// Drops the paths that can neither finish nor fail. One path remains for each call that is made or answered, since the
/// other side of the call may fail first.
AtomicRunner::Paths AtomicRunner::withoutBlockedPaths(Paths paths) const {
  auto isBlocked = [&](const PathState &one) {
    return (is_contained(one.beforeSync.guardConjuncts, falseTerm) && one.beforeSync.failureCondition == falseTerm) ||
           (is_contained(one.current.guardConjuncts, falseTerm) && one.beforeSync.failureCondition == falseTerm &&
            one.current.failureCondition == falseTerm);
  };
  auto reachesCall = [&](const PathState &one) {
    const ProgramAction &action = one.step.action;
    return action.isOperation() && (isAnswerToCall(action) || !is_contained(one.beforeSync.guardConjuncts, falseTerm));
  };
  auto haveSameCall = [](const PathState &one, const PathState &other) {
    const ProgramAction &action = one.step.action, &otherAction = other.step.action;
    return one.step.communication == other.step.communication &&
           (isAnswerToCall(action) ||
            (one.beforeSync.guardConjuncts == other.beforeSync.guardConjuncts &&
             action.sentValues == otherAction.sentValues && action.halves == otherAction.halves));
  };
  BitVector isKept;
  for (const PathState &one : paths)
    isKept.push_back(!isBlocked(one));
  for (auto [position, one] : enumerate(paths))
    if (!isKept[position] && reachesCall(one))
      isKept[position] = none_of(isKept.set_bits(), [&](unsigned other) { return haveSameCall(one, paths[other]); });
  Paths kept;
  for (unsigned position : isKept.set_bits())
    kept.push_back(std::move(paths[position]));
  return kept;
}

/// Counts an executed statement against the limits. Returns false if translating the step must stop.
bool AtomicRunner::countStatement(const ir::Stmt &statement) {
  ++totalStatementCount;
  if (++statementCount > MaxStatements && !stepError)
    rejectStep(statement.range.isValid() ? statement.range : currentStatement,
               "with its loops and choices written out, this step has more than " + Twine(MaxStatements) +
                   " statements");
  // Poll after some statements too, since rerunning a path creates no new terms.
  if (translator.shouldContinue && (terms.size() >= termCountAtLastPoll + tuning::StepTermsPerBudgetPoll ||
                                    totalStatementCount % tuning::StepStatementsPerBudgetPoll == 0)) {
    termCountAtLastPoll = terms.size();
    hasReachedLimit = !translator.shouldContinue(currentStatement);
    if (hasReachedLimit)
      rejectStep(currentStatement, "the translation has reached a limit");
  }
  return !stepError;
}

AtomicRunner::Paths AtomicRunner::runLocked(const ir::Stmt &locked, PathState path) {
  Paths paths;
  for (PathState &one : run(*locked.lockedBody(), std::move(path))) {
    Kind exit = std::exchange(one.step.exitKind, Kind::Block);
    for (PathState &released : run(*locked.lockRelease(), std::move(one)))
      paths.emplace_back(std::move(released)).step.exitKind = exit;
  }
  return paths;
}

AtomicRunner::Paths AtomicRunner::singlePath(PathState path) {
  Paths paths;
  paths.push_back(std::move(path));
  return paths;
}

AtomicRunner::Paths AtomicRunner::run(const ir::Stmt &statement, PathState path) {
  if (is_contained({Kind::Block, Kind::BranchCondition, Kind::ReadMarker}, statement.kind) ? stepError.has_value()
                                                                                           : !countStatement(statement))
    return {};
  SaveAndRestore within(currentStatement, statement.range.isValid() ? statement.range : currentStatement);
  SaveAndRestore leaves(enclosing.canBeLeftEarly,
                        enclosing.canBeLeftEarly || statement.isLoop() ||
                            is_contained({Kind::Breakable, Kind::FunctionBody}, statement.kind));
  switch (statement.kind) {
  case Kind::Block:
  case Kind::Atomic:
  case Kind::Retest:
  case Kind::Prelude:
  case Kind::UnrolledChoice:
  case Kind::PassArguments:
  case Kind::Breakable:
  case Kind::FunctionBody: {
    SaveAndRestore cuts(enclosing.isRetest, enclosing.isRetest || statement.kind == Kind::Retest);
    Paths paths = singlePath(std::move(path));
    for (const ir::StmtRef &child : statement.children)
      paths = runOnActivePaths(*child, std::move(paths));
    return mergePaths(std::move(paths), statement.kind == Kind::FunctionBody ? Kind::Return
                                        : statement.kind == Kind::Breakable  ? Kind::Break
                                                                             : Kind::Block);
  }
  case Kind::If: {
    Paths others,
        paths = runOnActivePaths(*statement.thenBranch(), splitOnTest(statement, singlePath(std::move(path)), others));
    llvm::move(runOnActivePaths(*statement.elseBranch(), std::move(others)), std::back_inserter(paths));
    return mergePaths(std::move(paths));
  }
  case Kind::While:
  case Kind::DoWhile:
    return runLoop(statement, std::move(path));
  case Kind::Select:
  case Kind::ConfinedSelect:
    return runSelect(statement, std::move(path));
  case Kind::Pick:
    return followsDecisionNumber(path) ? runChooseByDecisionDigit(statement, std::move(path))
                                       : runChoose(statement, std::move(path));
  case Kind::LockedBlock:
    return runLocked(statement, std::move(path));
  default:
    break;
  }
  if (!statement.isSynchronization())
    return runSimpleStatement(statement, std::move(path));
  Paths paths;
  for (PathState &one : splitByExecutedFairnessMarks(singlePath(std::move(path))))
    llvm::move(runSimpleStatement(statement, std::move(one)), std::back_inserter(paths));
  return paths;
}

AtomicRunner::Paths AtomicRunner::runPiece(const StepPath::Piece &piece, PathState path) {
  using Wanted = StepPath::Piece::ExitFilter;
  const ControlEdge &edge = *piece.edge;
  currentStatement = edge.range();
  Paths paths = edge.test ? singlePath(std::move(path)) : run(*edge.action, std::move(path));
  if (piece.exitFilter != Wanted::All)
    erase_if(paths, [&](const PathState &one) {
      return (one.step.exitKind == Kind::Return) != (piece.exitFilter == Wanted::Returning);
    });
  for (PathState &one : paths) {
    if (piece.exitFilter == Wanted::Returning)
      one.step.exitKind = Kind::Block;
    if (edge.test)
      assumeCondition(one, *edge.test->value(), edge.isNegated, edge.hasOppositeEdge);
  }
  return paths;
}

AtomicStep AtomicRunner::finishStep(PathState &path) {
  ProgramAction &action = path.step.action;
  auto unlessTrue = [&](Term condition) { return condition == terms.boolean(true) ? nullptr : condition; };
  action.isCompound = true;
  if (!action.halves.empty())
    rejectSplitIfOutOfRange(path);
  checkDeferredRanges(path);
  action.staysInRange = unlessTrue(terms.notOf(falseIfNull(path.deferredRangeFailure)));
  if ((action.label == LabelTable::Tau || action.signature) && falseIfNull(path.hasWrittenSharedBlindly) != falseTerm)
    action.blindWriteCondition = path.hasWrittenSharedBlindly;
  VariableId resumed = action.halves.empty() ? 0 : FirstResumed;
  for (auto [id, value] : path.values)
    if (id < stateVariableCount &&
        value != terms.variable(id < localVariableCount ? id : resumed + id, variables[id].sort))
      action.stores.push_back({id, nullptr, value});
  Term guard = terms.andOf(path.current.guardConjuncts);
  if (!action.communicates()) {
    path.beforeSync = path.current;
    // For a named step, `definedAfter` is the condition that its arguments were computed, which
    // convertStepToArgumentSend() needs. Make sure that `defined` implies it.
    if (action.definedAfter)
      action.definedAfter = unlessTrue(terms.orOf({action.definedAfter, terms.notOf(path.current.failureCondition)}));
  } else {
    if (action.inputs.empty() && !isCall(action))
      path.beforeSync.guardConjuncts.push_back(terms.orOf({guard, path.current.failureCondition}));
    else
      action.guardAfter = unlessTrue(guard);
    action.definedAfter = unlessTrue(terms.notOf(path.current.failureCondition));
  }
  action.guard = unlessTrue(terms.andOf(path.beforeSync.guardConjuncts));
  action.defined = unlessTrue(terms.notOf(path.beforeSync.failureCondition));
  if (action.label == LabelTable::Tau && (action.guard || !action.stores.empty()))
    action.kind = action.stores.empty() ? ActionKind::Constraint : ActionKind::Assign;
  return std::move(path.step);
}

/// Finishes an action that splitStepAtSync() has split. Stores the action as the second half, and then rewrites it to
/// the combined effect of both halves when no partner changes a shared variable.
void AtomicRunner::finishSplitAction(ProgramAction &action) {
  if (action.halves.empty())
    return;
  std::vector<ProgramAction> halves = std::exchange(action.halves, {});
  halves.push_back(action);
  std::map<VariableId, Term> stored;
  for (const ProgramAction::Store &store : halves.front().stores)
    stored[store.variable] = store.value;
  PathState alone;
  for (VariableId id = localVariableCount; id < stateVariableCount; ++id)
    alone.values[FirstResumed + id] = stored.contains(id) ? stored[id] : terms.variable(id, variables[id].sort);
  for (const StepInput &input : action.inputs)
    alone.values[input.name->variable()] = input.name;
  DenseMap<Term, Term> done;
  // Do not rewrite the message. It was computed before the split, and a list in it must stay one array term.
  std::vector<Term> sent = std::exchange(action.sentValues, {});
  action.rewrite([&](Term term) { return withCurrentValues(term, alone, done); });
  action.sentValues = std::move(sent);
  for (const ProgramAction::Store &store : std::exchange(action.stores, {}))
    stored[store.variable] = store.value;
  for (auto [id, value] : stored)
    if (value != terms.variable(id, variables[id].sort))
      action.stores.push_back({id, nullptr, value});
  if (any_of(halves, [&](const ProgramAction &half) { return !sharedVariablesOf(half, variables).empty(); }))
    action.halves = std::move(halves);
}

FailureCauses::Cause failureCauseOfAssertion(const ir::Stmt &assertion) {
  FailureCauses::Cause cause{FailureCauses::Kind::Assertion, nullptr, assertion.range};
  cause.detail = assertion.traceRemark;
  return cause;
}

BodyEvaluation evaluateStatementExpression(const ir::Expr &computation, ExprToTermTranslator &outer) {
  std::vector<ProgramVariable> variables = outer.variables;
  auto first = static_cast<VariableId>(variables.size());
  DenseMap<const ir::Variable *, VariableId> own;
  auto add = [&](const ir::Expr &place) {
    if (const ir::Variable *root = rootVariableOf(place); own.try_emplace(root, variables.size()).second)
      variables.push_back(programVariableOfType(root->name, root->type));
  };
  add(computation.operand(0));
  walk(*computation.body, {[&](const ir::Stmt &s) {
    if (s.target)
      for_each(make_pointee_range(s.target->op == ir::Op::Tuple ? ArrayRef(s.target->operands) : ArrayRef(s.target)),
               add);
  }});
  auto idOf = [&](const ir::Variable &variable) {
    return own.contains(&variable) ? own.lookup(&variable) : outer.idOf(variable);
  };
  // Drop the ranges of the variables that may leave them within a step (see `bound`), since the calling step may have
  // taken them out of range.
  walk(computation, {.expression = [&](const ir::Expr &e) {
         if (const ir::Variable *root = isStretchedValue(e) ? rootVariableOf(e.operand(0)) : nullptr)
           variables[idOf(*root)].low = variables[idOf(*root)].high = std::nullopt;
       }});
  std::optional<Diagnostic> obstacle;
  BodyEvaluation result;
  using Loops = AtomicRunner::Strategy::Loops;
  for (Loops loops : {Loops::Compact, Loops::Unrolled}) {
    obstacle = outer.unboundedLoopError;
    AtomicRunner runner({variables, first, first, idOf, {}, {.shouldContinue = outer.shouldContinue}}, {.loops = loops},
                        outer.terms, obstacle);
    result = runner.executeFunctionBody(*computation.body, own);
    if (!obstacle)
      break;
  }
  outer.unboundedLoopError = obstacle;
  return result;
}

static bool anyActionContains(ArrayRef<StepPath::Piece> pieces, function_ref<bool(const ir::Stmt &)> isWanted) {
  return any_of(pieces, [&](const StepPath::Piece &piece) {
    return piece.edge->action && contains(*piece.edge->action, isWanted);
  });
}

/// Returns the strategies that can make a difference for a step, the preferred one first.
static std::vector<AtomicRunner::Strategy> strategiesFor(ArrayRef<StepPath::Piece> pieces, const Model &model,
                                                         bool usesSharedVariables, const StepLoweringOptions &options) {
  using Strategy = AtomicRunner::Strategy;
  SmallVector<Strategy::Loops, 3> loopForms{model.writesOutDecisions ? Strategy::Loops::UnrolledIfTheyDecide
                                                                     : Strategy::Loops::Compact};
  if (!model.writesOutDecisions && anyActionContains(pieces, std::mem_fn(&ir::Stmt::isLoop)))
    loopForms.push_back(Strategy::Loops::MoreCompact);
  // A loop may be bounded only by the constant result of an earlier one.
  if (anyActionContains(pieces, std::mem_fn(&ir::Stmt::isLoop)))
    loopForms.push_back(Strategy::Loops::Unrolled);
  // A loop may be bounded, or the label unique, only for each single value of a `choose`.
  SmallVector<Strategy::Choices, 2> choiceForms{Strategy::Choices::Symbolic};
  if (anyActionContains(pieces, [](const ir::Stmt &s) { return s.kind == ir::Stmt::Kind::Pick; }))
    choiceForms.push_back(Strategy::Choices::OnePathPerValue);
  // Loop bounds and labels may depend on the step's own stores to shared variables. The step then stays in one piece,
  // and is valid only if its partners do not use those variables.
  SmallVector<Strategy::Synchronization, 2> synchronizations;
  if (usesSharedVariables)
    synchronizations.push_back(Strategy::Synchronization::SplitsStep);
  synchronizations.push_back(Strategy::Synchronization::WithinStep);
  // Under a `bound`, a loop may be bounded only by the declared ranges.
  SmallVector<Strategy::LoopEnd, 2> loopEnds{Strategy::LoopEnd::ByTest};
  if (options.rangeTests == RangeTests::AfterBound)
    loopEnds.push_back(Strategy::LoopEnd::ByRanges);

  std::vector<Strategy> strategies;
  for (Strategy::LoopEnd loopEnd : loopEnds)
    for (Strategy::Synchronization synchronization : synchronizations)
      for (Strategy::Choices choices : choiceForms)
        for (Strategy::Loops loops : loopForms)
          strategies.push_back({loops, choices, synchronization, loopEnd});
  return strategies;
}

std::vector<AtomicStep> translateToAtomicSteps(ArrayRef<StepPath::Piece> pieces, const Model &model,
                                               const ComponentModel &component, ArrayRef<ProgramVariable> variables,
                                               TermContext &terms, std::optional<Diagnostic> &problem,
                                               const StepLoweringOptions &rules, SharedAccessSummary *notes) {
  auto own = static_cast<VariableId>(component.variables.size()),
       state = own + static_cast<VariableId>(component.shared.size());
  auto idOf = [=](const ir::Variable &variable) {
    uint32_t number = variable.firstColumnId;
    return number < FirstSharedId      ? number
           : number < FirstTemporaryId ? own + number - FirstSharedId
                                       : state + number - FirstTemporaryId;
  };
  std::vector<ProgramVariable> extended;
  AtomicRunner::FairnessCounterByStatement records;
  if (anyActionContains(pieces, std::mem_fn(&ir::Stmt::isLoop))) {
    extended = variables;
    records = AtomicRunner::addFairnessTemporaries(pieces, extended);
    variables = extended;
  }
  if (problem)
    return {};
  const AtomicRunner::Frame frame{variables, own, state, idOf, model.channels, rules, records};
  std::optional<Diagnostic> obstacle;
  bool leavesRange = false;
  for (AtomicRunner::Strategy strategy : strategiesFor(pieces, model, /*usesSharedVariables=*/own != state, rules)) {
    obstacle.reset();
    AtomicRunner runner(frame, strategy, terms, obstacle);
    std::vector<AtomicStep> all = runner.executeStep(pieces);
    leavesRange |= runner.leavesRange;
    if (obstacle)
      continue;
    if (notes) {
      notes->sharedReadsBeforeSync = std::move(runner.readsBeforeSync);
      notes->temporarilyOutOfRangeVariables.assign(runner.temporarilyOutOfRangeVariables.begin(),
                                                   runner.temporarilyOutOfRangeVariables.end());
      if (strategy.synchronization == AtomicRunner::Strategy::Synchronization::WithinStep)
        notes->splitObstacle = leavesRange ? JointStep::Obstacle::MayLeaveRange : JointStep::Obstacle::CannotBeSplit;
    }
    return all;
  }
  problem = obstacle;
  return {};
}

} // namespace tenon
