//===- LoopDuties.cpp - Loops with `weak` or `strong` statements ----------===//
//
// A *duty* is the fairness obligation of a `weak` or `strong` statement. Paths with different duties cannot be merged. So inside a loop, the statement only counts its executions, and after the loop the paths split by whether it was executed. A path that communicates inside the loop splits before the communication.
//
// In `for [m:q] f(m);` each execution may have different operands, and so be a different duty. The step then chooses one execution, and fulfills only that duty. This changes no verdict: all choices lead to the same state, so the same duties are pending, and a run that takes the step infinitely often can make each choice in turn.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Appends, for each `weak` and `strong` statement of a step, temporaries for its execution count and its operands. They have no ranges, since they are never checked.
AtomicRunner::DutyRecords AtomicRunner::addDutyRecords(ArrayRef<StepPath::Piece> pieces,
                                                       std::vector<ProgramVariable> &variables) {
  DutyRecords records;
  auto add = [&](const ir::Stmt &s) {
    if (!s.isFairnessMark() || !records.try_emplace(&s, variables.size()).second)
      return;
    variables.emplace_back().sort = Sort::integer();
    if (!s.operands.empty())
      for (const ir::ExprRef &part : partsOf(s.value()))
        variables.emplace_back().sort = sortOf(part->type);
  };
  for (const StepPath::Piece &piece : pieces)
    if (piece.edge->action)
      walk(*piece.edge->action, {add});
  return records;
}

/// Returns the record of a `weak` or `strong` statement whose obligation is deferred to the end of the enclosing loop, or null for any other statement.
const AtomicRunner::DeferredDuty *AtomicRunner::deferredDutyOf(const ir::Stmt &s) const {
  auto found = std::ranges::find(deferredDuties, &s, &DeferredDuty::statement);
  return found == deferredDuties.end() ? nullptr : &*found;
}

bool AtomicRunner::recordsDuty(VariableId id) const {
  return any_of(deferredDuties,
                [&](const DeferredDuty &duty) { return id == duty.passes || is_contained(duty.values, id); });
}

/// Returns a placeholder for which execution of a `weak` or `strong` statement the step fulfills. That can be chosen only after the loop has counted them. Only the statements' temporaries mention the placeholder.
Term AtomicRunner::chosenPassIndex() const {
  return terms.index(ChosenPassIndex, DynamicAPInt(0), std::nullopt);
}

/// Counts an execution of a `weak` or `strong` statement, and records its operands unless it comes after the chosen execution. A statement with fewer executions keeps its last operands, so one choice works for all statements.
void AtomicRunner::recordPass(const DeferredDuty &duty, PathState &way) {
  Term passes = currentValue(way, duty.passes);
  way.values[duty.passes] = terms.add(passes, terms.integer(1));
  if (duty.values.empty())
    return;
  Term isWanted = terms.lessEqual(passes, chosenPassIndex());
  for (auto [id, value] : zip_equal(duty.values, valuesOf(duty.statement->value(), way)))
    way.values[id] = terms.ifThenElse(isWanted, value, currentValue(way, id));
}

/// Returns the maximum of an execution counter over all states. Inside a Loop term, returns what one iteration adds to the counter.
static DynamicAPInt mostPasses(Term count, DenseMap<Term, DynamicAPInt> &done) {
  if (auto known = done.find(count); known != done.end())
    return known->second;
  DynamicAPInt most(0);
  switch (count->op()) {
  case TermOp::Constant:
    return count->constant().numerator;
  case TermOp::Add:
    for (Term operand : count->operands())
      most += mostPasses(operand, done);
    break;
  case TermOp::IfThenElse:
    most = std::max(mostPasses(count->operand(1), done), mostPasses(count->operand(2), done));
    break;
  case TermOp::Result:
    most = mostPasses(carriedBy(count).first, done) +
           mostPasses(carriedBy(count).next, done) * LoopParts(count->operand(0)).rounds;
    break;
  default:
    assert(count->op() == TermOp::Index && "a count is only raised, joined and carried");
  }
  return done[count] = most;
}

/// Adds a choice among the `passes` executions of a `weak` or `strong` statement, and returns the chosen one's number.
Term AtomicRunner::choosePass(Term passes, PathState &way) {
  DenseMap<Term, DynamicAPInt> done;
  DynamicAPInt last = mostPasses(passes, done) - 1;
  if (last == 0)
    return terms.integer(0);
  size_t id = way.step.action.choices.size() * variables.size();
  Term pass = terms.index(FirstOwnIndex + 1 + id, DynamicAPInt(0), last);
  chooseUpTo(pass, terms.subtract(passes, terms.integer(1)), last, way);
  return pass;
}

/// Adds to a path the fairness obligations that its loop has recorded in temporaries, and clears those temporaries.
void AtomicRunner::addRecordedDuties(PathState &way) {
  // Give the choice at least one value, since a path can fail even where its guard is false.
  Term passes = terms.integer(1);
  for (const DeferredDuty &duty : deferredDuties)
    if (way.values.contains(duty.passes) && !duty.values.empty())
      passes = greaterOf(passes, currentValue(way, duty.passes), terms);
  Term pass = choosePass(passes, way);

  for (const DeferredDuty &duty : deferredDuties) {
    if (!way.values.contains(duty.passes))
      continue;
    std::vector<Term> values;
    for (VariableId id : duty.values)
      values.push_back(terms.instantiate(currentValue(way, id), chosenPassIndex(), pass));
    addDuty(*duty.statement, std::move(values), way);
  }
  std::erase_if(way.values, [&](const auto &entry) { return recordsDuty(entry.first); });
}

/// Splits the paths by which deferred `weak` and `strong` statements they have executed, and adds the resulting fairness obligations to each.
AtomicRunner::Paths AtomicRunner::splitByDuties(Paths ways) {
  if (deferredDuties.empty())
    return ways;
  Term zero = terms.integer(0);
  for (const DeferredDuty &duty : deferredDuties)
    for (PathState &way : std::exchange(ways, {})) {
      // The count does not depend on the chosen execution, but shares a Loop term with values that do. So substitute 0 for that placeholder.
      Term passes = terms.instantiate(currentValue(way, duty.passes), chosenPassIndex(), zero);
      Term isServed = terms.less(zero, passes);
      way.values.erase(duty.passes);
      if (!isConstant(isServed) && countStatement(*duty.statement)) {
        restrictPath(ways.emplace_back(way), terms.notOf(isServed));
        restrictPath(way, isServed);
      }
      if (isServed != falseTerm)
        way.values[duty.passes] = passes;
      ways.push_back(std::move(way));
    }
  for (PathState &way : ways)
    addRecordedDuties(way);
  return ways;
}

/// Translates a loop without unrolling it, by deferring its `weak` and `strong` statements to its end. Returns nothing if all are deferred already, or if the loop still has no compact form.
std::optional<AtomicRunner::CompactLoop> AtomicRunner::deferDuties(const ir::Stmt &loop, const PathState &way) {
  std::map<VariableId, Term> stored = indicesFor(loop);
  auto changes = [&](const ir::ExprRef &value) {
    return any_of(variablesOf(expressions.lower(*value).value), [&](VariableId id) { return stored.contains(id); });
  };
  std::vector<DeferredDuty> duties;
  auto add = [&](const ir::Stmt &s) {
    if (!s.isFairnessMark() || deferredDutyOf(s))
      return;
    DeferredDuty &duty = duties.emplace_back(DeferredDuty{&s, dutyRecords.at(&s)});
    if (!s.operands.empty() && any_of(partsOf(s.value()), changes))
      for (VariableId part = 0; part < partsOf(s.value()).size(); ++part)
        duty.values.push_back(duty.passes + 1 + part);
  };
  walk(loop, {add});
  if (duties.empty())
    return std::nullopt;
  assert(deferredDuties.empty() && "a loop also defers the duties of its inner loops");
  SaveAndRestore deferring(deferredDuties, std::move(duties));
  std::optional<CompactLoop> form = compactLoop(loop, way);
  if (form)
    form->ways = splitByDuties(std::move(form->ways));
  return form;
}

} // namespace tenon
