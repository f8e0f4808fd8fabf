//===- LoopDuties.cpp - Loops with `weak` or `strong` statements ----------===//
//
// A *duty* is the fairness obligation of a `weak` or `strong` statement. Paths with different duties cannot be merged.
// So inside a loop, the statement only counts its executions, and after the loop the paths split by whether it was
// executed. A path that communicates inside the loop splits before the communication.
//
// In `for [m:q] f(m);` each execution may have different operands, and so be a different duty. The step then chooses
// one execution, and fulfills only that duty. This changes no verdict: all choices lead to the same state, so the same
// duties are pending, and a run that takes the step infinitely often can make each choice in turn.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Appends, for each `weak` and `strong` statement of a step, temporaries for its execution count and its operands.
/// They have no ranges, since they are never checked.
AtomicRunner::FairnessCounterByStatement AtomicRunner::addFairnessTemporaries(ArrayRef<StepPath::Piece> pieces,
                                                                              std::vector<ProgramVariable> &variables) {
  FairnessCounterByStatement records;
  auto add = [&](const ir::Stmt &s) {
    if (!s.isFairnessMark() || !records.try_emplace(&s, variables.size()).second)
      return;
    variables.emplace_back().sort = Sort::integer();
    if (!s.operands.empty())
      for (const ir::ExprRef &part : tupleElementsOf(s.value()))
        variables.emplace_back().sort = sortOf(part->type);
  };
  for (const StepPath::Piece &piece : pieces)
    if (piece.edge->action)
      walk(*piece.edge->action, {add});
  return records;
}

/// Returns the record of a `weak` or `strong` statement whose obligation is deferred to the end of the enclosing loop,
/// or null for any other statement.
const AtomicRunner::DeferredFairnessMark *AtomicRunner::findDeferredFairnessMark(const ir::Stmt &s) const {
  auto found = std::ranges::find(deferredFairnessMarks, &s, &DeferredFairnessMark::statement);
  return found == deferredFairnessMarks.end() ? nullptr : &*found;
}

bool AtomicRunner::isFairnessTemporary(VariableId id) const {
  return any_of(deferredFairnessMarks, [&](const DeferredFairnessMark &duty) {
    return id == duty.executionCounter || is_contained(duty.operandVariables, id);
  });
}

/// Returns a placeholder for which execution of a `weak` or `strong` statement the step fulfills. That can be chosen
/// only after the loop has counted them. Only the statements' temporaries mention the placeholder.
Term AtomicRunner::chosenExecutionPlaceholder() const {
  return terms.index(ChosenExecutionIndexId, DynamicAPInt(0), std::nullopt);
}

/// Counts an execution of a `weak` or `strong` statement, and records its operands unless it comes after the chosen
/// execution. A statement with fewer executions keeps its last operands, so one choice works for all statements.
void AtomicRunner::recordFairnessMarkExecution(const DeferredFairnessMark &duty, PathState &path) {
  Term passes = currentValue(path, duty.executionCounter);
  path.values[duty.executionCounter] = terms.add(passes, terms.integer(1));
  if (duty.operandVariables.empty())
    return;
  Term isWanted = terms.lessEqual(passes, chosenExecutionPlaceholder());
  for (auto [id, value] : zip_equal(duty.operandVariables, valuesOf(duty.statement->value(), path)))
    path.values[id] = terms.ifThenElse(isWanted, value, currentValue(path, id));
}

/// Returns the maximum of an execution counter over all states. Inside a Loop term, returns what one iteration adds to
/// the counter.
static DynamicAPInt maxExecutionCount(Term count, DenseMap<Term, DynamicAPInt> &done) {
  if (auto known = done.find(count); known != done.end())
    return known->second;
  DynamicAPInt most(0);
  switch (count->op()) {
  case TermOp::Constant:
    return count->constant().numerator;
  case TermOp::Add:
    for (Term operand : count->operands())
      most += maxExecutionCount(operand, done);
    break;
  case TermOp::IfThenElse:
    most = std::max(maxExecutionCount(count->operand(1), done), maxExecutionCount(count->operand(2), done));
    break;
  case TermOp::Result:
    most = maxExecutionCount(carriedBy(count).first, done) +
           maxExecutionCount(carriedBy(count).next, done) * LoopParts(count->operand(0)).rounds;
    break;
  default:
    assert(count->op() == TermOp::Index && "a count is only raised, joined and carried");
  }
  return done[count] = most;
}

/// Adds a choice among the `passes` executions of a `weak` or `strong` statement, and returns the chosen one's number.
Term AtomicRunner::chooseFairnessMarkExecution(Term passes, PathState &path) {
  DenseMap<Term, DynamicAPInt> done;
  DynamicAPInt last = maxExecutionCount(passes, done) - 1;
  if (last == 0)
    return terms.integer(0);
  size_t id = path.step.action.choices.size() * variables.size();
  Term pass = terms.index(FirstGeneratedIndexId + 1 + id, DynamicAPInt(0), last);
  addChoiceUpTo(pass, terms.subtract(passes, terms.integer(1)), last, path);
  return pass;
}

/// Adds to a path the fairness obligations that its loop has recorded in temporaries, and clears those temporaries.
void AtomicRunner::addDeferredFairnessDuties(PathState &path) {
  // Give the choice at least one value, since a path can fail even where its guard is false.
  Term passes = terms.integer(1);
  for (const DeferredFairnessMark &duty : deferredFairnessMarks)
    if (path.values.contains(duty.executionCounter) && !duty.operandVariables.empty())
      passes = maximumTerm(passes, currentValue(path, duty.executionCounter), terms);
  Term pass = chooseFairnessMarkExecution(passes, path);

  for (const DeferredFairnessMark &duty : deferredFairnessMarks) {
    if (!path.values.contains(duty.executionCounter))
      continue;
    std::vector<Term> values;
    for (VariableId id : duty.operandVariables)
      values.push_back(terms.instantiate(currentValue(path, id), chosenExecutionPlaceholder(), pass));
    addFairnessDuty(*duty.statement, std::move(values), path);
  }
  std::erase_if(path.values, [&](const auto &entry) { return isFairnessTemporary(entry.first); });
}

/// Splits the paths by which deferred `weak` and `strong` statements they have executed, and adds the resulting
/// fairness obligations to each.
AtomicRunner::Paths AtomicRunner::splitByExecutedFairnessMarks(Paths paths) {
  if (deferredFairnessMarks.empty())
    return paths;
  Term zero = terms.integer(0);
  for (const DeferredFairnessMark &duty : deferredFairnessMarks)
    for (PathState &path : std::exchange(paths, {})) {
      // The count does not depend on the chosen execution, but shares a Loop term with values that do. So substitute 0
      // for that placeholder.
      Term passes = terms.instantiate(currentValue(path, duty.executionCounter), chosenExecutionPlaceholder(), zero);
      Term isServed = terms.less(zero, passes);
      path.values.erase(duty.executionCounter);
      if (!isConstant(isServed) && countStatement(*duty.statement)) {
        restrictPath(paths.emplace_back(path), terms.notOf(isServed));
        restrictPath(path, isServed);
      }
      if (isServed != falseTerm)
        path.values[duty.executionCounter] = passes;
      paths.push_back(std::move(path));
    }
  for (PathState &path : paths)
    addDeferredFairnessDuties(path);
  return paths;
}

/// Translates a loop without unrolling it, by deferring its `weak` and `strong` statements to its end. Returns nothing
/// if all are deferred already, or if the loop still has no compact form.
std::optional<AtomicRunner::Paths> AtomicRunner::buildLoopDeferringFairness(const ir::Stmt &loop,
                                                                            const PathState &path) {
  std::map<VariableId, Term> stored = placeholdersForAssigned(loop);
  auto changes = [&](const ir::ExprRef &value) {
    return any_of(variablesOf(translator.lower(*value).value), [&](VariableId id) { return stored.contains(id); });
  };
  std::vector<DeferredFairnessMark> duties;
  auto add = [&](const ir::Stmt &s) {
    if (!s.isFairnessMark() || findDeferredFairnessMark(s))
      return;
    DeferredFairnessMark &duty = duties.emplace_back(DeferredFairnessMark{&s, fairnessCounters.at(&s)});
    if (!s.operands.empty() && any_of(tupleElementsOf(s.value()), changes))
      for (VariableId part = 0; part < tupleElementsOf(s.value()).size(); ++part)
        duty.operandVariables.push_back(duty.executionCounter + 1 + part);
  };
  walk(loop, {add});
  if (duties.empty())
    return std::nullopt;
  assert(deferredFairnessMarks.empty() && "a loop also defers the duties of its inner loops");
  SaveAndRestore deferring(deferredFairnessMarks, std::move(duties));
  std::optional<Paths> paths = buildCompactLoop(loop, path);
  if (!paths)
    return std::nullopt;
  return splitByExecutedFairnessMarks(std::move(*paths));
}

} // namespace tenon
