//===- AbducedConditions.cpp - Conditions for the search for edits --------===//

#include "tenon/Repair/TraceRemoval/TraceRemoval.h"

#include "ErrorSearch.h"
#include "RepairTarget.h"
#include "TraceBlocking.h"

#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

std::vector<std::string> abducedConditions(LoadedModel &loaded, const RemovalQuestion &question, const Budget &budget) {
  const SystemModel *data = loaded.theModel().findSystem(question.system);
  std::optional<RepairTarget> target = data ? expectedToStdOptional(targetOf(loaded, question)) : std::nullopt;
  // Skip bounded systems with guards or operations. Their abduced formulas are long, and the search for edits finds
  // their conditions without abduction.
  if (!target || (target->isExtended && whyUnbounded(*data, loaded.lowering()).empty()))
    return {};
  const ProgramSystem &system = target->system;
  uint32_t position = target->copies.front();
  AgrOptions options;
  options.check.maxStateSets = 300;
  ComponentRepair repair(system.components[position]);
  TraceBlocker blocker(system, position, options, repair, budget);
  std::vector<Term> found;
  for (size_t i = 0; i < tuning::MaxAbducedTraces; ++i) {
    SearchAnswer answer = ErrorSearch(system, position, options.check, budget).check(repair.program());
    if (RepairStep step; !blocker.block(answer.run, step))
      break;
    append_range(found, blocker.candidateConditions);
  }
  // Put the final constraints first, since they cover all the traces.
  for (const ComponentRepair::Gate &gate : repair.gates())
    found.insert(found.begin(), gate.condition);
  // Generalize `n != 3` to `n < 3` and `3 < n`. One trace shows a single value of a counter, where a user would write a
  // bound.
  for (Term term : std::exchange(found, {})) {
    if (Term equal = system.terms->notOf(term);
        equal->op() == TermOp::Equal && equal->operand(0)->sort().kind == SortKind::Int)
      for (unsigned side : {0, 1})
        found.push_back(system.terms->less(equal->operand(side), equal->operand(1 - side)));
    // Also offer each conjunct, which may suffice if the others always hold.
    if (term->op() == TermOp::And)
      append_range(found, term->operands());
    found.push_back(term);
  }
  std::vector<std::string> conditions;
  for (Term term : found)
    if (std::string text = printWithin(repair.program(), term, system.variables);
        conditions.size() < tuning::MaxAbducedConditions && !is_contained(conditions, text))
      conditions.push_back(std::move(text));
  return conditions;
}

} // namespace tenon
