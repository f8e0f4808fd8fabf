//===- LoopDuties.cpp - Loops that ask for fairness -----------------------===//
//
// A *duty* is the fairness obligation of a `weak` or `strong` statement. Paths with different duties cannot be merged.
// So inside a loop, the statement only counts its executions (*passes*), and after the loop the paths split by whether
// there was a pass. A path that communicates inside the loop splits before the communication.
//
// In `for [m:q] f(m);` each pass may have different values, and so be a different duty. The step then chooses one pass,
// and serves only that duty. This changes no verdict: all choices lead to the same state, so the same duties are
// pending, and a run that takes the step infinitely often can make each choice in turn.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Appends temporaries that record each `weak` and `strong` of a step. They have no ranges, since they are never
/// checked.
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

/// Returns the record of a `weak` or `strong` that is currently deferred, or null for any other statement.
const AtomicRunner::DeferredDuty *AtomicRunner::deferredDutyOf(const ir::Stmt &s) const {
  auto found = std::ranges::find(deferredDuties, &s, &DeferredDuty::statement);
  return found == deferredDuties.end() ? nullptr : &*found;
}

bool AtomicRunner::recordsDuty(VariableId id) const {
  return any_of(deferredDuties,
                [&](const DeferredDuty &duty) { return id == duty.passes || is_contained(duty.values, id); });
}

/// Returns a placeholder for the chosen pass, which can be chosen only after the passes are counted. Only the records
/// mention it.
Term AtomicRunner::chosenPassIndex() const {
  return terms.index(ChosenPassIndex, DynamicAPInt(0), std::nullopt);
}

/// Counts a pass, and records its values unless it comes after the chosen one. A statement with fewer passes keeps its
/// last values, so one choice serves all statements.
void AtomicRunner::recordPass(const DeferredDuty &duty, PathState &way) {
  Term passes = currentValue(way, duty.passes);
  way.values[duty.passes] = terms.add(passes, terms.integer(1));
  if (duty.values.empty())
    return;
  Term isWanted = terms.lessEqual(passes, chosenPassIndex());
  for (auto [id, value] : zip_equal(duty.values, valuesOf(duty.statement->value(), way)))
    way.values[id] = terms.ifThenElse(isWanted, value, currentValue(way, id));
}

/// Returns the maximum of a pass count over all states. Inside a Loop, returns what one iteration adds to the count.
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

/// Adds the choice of which pass a path serves, among `passes`, and returns the chosen number.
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

/// Adds the recorded duties to a path, and clears the records.
void AtomicRunner::addRecordedDuties(PathState &way) {
  // Offer at least one value, since a path can fail even where its guard is false.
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

/// Splits the paths by which deferred duties they have executed, and adds those duties to them.
AtomicRunner::Paths AtomicRunner::splitByDuties(Paths ways) {
  if (deferredDuties.empty())
    return ways;
  Term zero = terms.integer(0);
  for (const DeferredDuty &duty : deferredDuties)
    for (PathState &way : std::exchange(ways, {})) {
      // The count does not depend on the chosen pass, but shares a Loop with values that do. So substitute 0.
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

/// Builds a compact form of a loop with its duties deferred. Returns nothing if it has none left to defer, or still has
/// no such form.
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
