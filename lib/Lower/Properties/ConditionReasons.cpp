//===- ConditionReasons.cpp - Why an invariant is false in a state --------===//

#include "ConditionReasons.h"

#include "../Components/DataTerms.h"

#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Front/Sema/DecisivePart.h"
#include "tenon/Support/Numbers.h"

using namespace llvm;

namespace tenon {

std::optional<ConditionReason> explainConditionValue(const ObserverModel *observer, const SystemModel *system,
                                                     SMLoc where, ArrayRef<ProgramVariable> variables,
                                                     ArrayRef<DataValue> values) {
  TermContext terms;
  auto idOf = systemVariableIdMapper(*system);
  auto holds = [&](Term term) { return isTrue(evaluate(term, [&](VariableId id) { return values[id]; }).scalar()); };
  std::optional<DecisivePart> part = decisivePartOf(*observer, where, *system, [&](const ir::ExprRef &condition) {
    DefinedTerm lowered = ExprToTermTranslator(terms, variables, idOf).lower(*condition);
    return holds(lowered.defined) ? std::optional(holds(lowered.value)) : std::nullopt;
  });
  if (!part)
    return std::nullopt;
  ConditionReason reason{part->range, sourceText(part->range), part->value == true, part->indexValueTexts};
  ExprToTermTranslator expressions(terms, variables, idOf);
  DefinedTerm context = expressions.lower(*part->explainingCondition);
  append_range(reason.reads, decisiveReadsOf(part->value ? context.value : context.defined, values));
  for (const FailureCauses::Cause &cause : expressions.failureCausesOf(*part->explainingCondition))
    if (holds(cause.condition))
      reason.failure = cause.detail;
  return reason;
}

} // namespace tenon
