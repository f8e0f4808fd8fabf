//===- ConditionReasons.cpp - Why an invariant is false in a state --------===//

#include "ConditionReasons.h"

#include "../Components/DataTerms.h"

#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Front/Sema/DecisivePart.h"
#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

std::optional<ConditionReason> reasonOfCondition(const ObserverModel *observer, const SystemModel *system, SMLoc where,
                                                 ArrayRef<ProgramVariable> variables, ArrayRef<DataValue> values) {
  TermContext terms;
  auto idOf = variablesOfLeaves(*system);
  auto holds = [&](Term term) { return isTrue(evaluate(term, [&](VariableId id) { return values[id]; }).scalar()); };
  std::optional<DecisivePart> part = decisivePartOf(*observer, where, *system, [&](const ir::ExprRef &condition) {
    DefinedTerm lowered = DataTerms(terms, variables, idOf).lower(*condition);
    return holds(lowered.defined) ? std::optional(holds(lowered.value)) : std::nullopt;
  });
  if (!part)
    return std::nullopt;
  ConditionReason reason{part->range, sourceText(part->range), part->value == true, part->indices};
  DataTerms expressions(terms, variables, idOf);
  DefinedTerm context = expressions.lower(*part->context);
  append_range(reason.reads, decisiveReadsOf(part->value ? context.value : context.defined, values));
  for (const FailureCauses::Cause &cause : expressions.namedFailures(*part->context))
    if (holds(cause.condition))
      reason.failure = cause.detail;
  return reason;
}

} // namespace tenon
