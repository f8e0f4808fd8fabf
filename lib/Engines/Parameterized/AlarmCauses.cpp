//===- AlarmCauses.cpp - Explains why a proof by views failed -------------===//

#include "AlarmCauses.h"
#include "FieldNames.h"

using namespace llvm;

namespace tenon {

/// Returns the distinct source names of the variables in `terms`, for those fields that the predicate `counts` accepts.
static std::vector<std::string> variableNamesIn(ArrayRef<Term> terms, const FamilySystem &system,
                                                function_ref<bool(FieldId)> counts) {
  std::vector<std::string> names;
  for (Term term : terms)
    for (VariableId id : variablesOf(term)) {
      const ProgramVariable *variable = id < system.fields.size() && counts(id) ? declarationOf(id, system) : nullptr;
      if (std::string name = variable ? "`" + variable->sourcePath->variableName + "`" : "";
          variable && !is_contained(names, name))
        names.push_back(name);
    }
  return names;
}

ParametricObstacle explainFailedProof(const ViewSearchResult &outcome, const ClassifiedSystem &classified) {
  const FamilySystem &system = classified.system;
  if (!outcome.failingRule)
    return {system.parametric->programs.variables[system.fields[outcome.outOfBoundsField].variable].range,
            "the proof cannot show that a variable stays within its range"};
  const FamilyRule &failingRule = *outcome.failingRule;
  if (!outcome.approximatedRules.empty()) {
    const FamilyRule *guessed =
        is_contained(outcome.approximatedRules, &failingRule) ? &failingRule : outcome.approximatedRules.front();
    return {guessed->range, "the proof cannot follow the arithmetic on a number that has no fixed bound"};
  }
  auto isInexact = [&](FieldId field) {
    const NumberClass &all = classified.classOf(field);
    return !hasFewValues(system.fields[field]) && (all.families.empty() || all.hasCounter);
  };
  if (std::vector<std::string> names = variableNamesIn(outcome.undecidedComparisons, system, isInexact); !names.empty())
    return {failingRule.range, "the proof knows " + joinAsProse(names) + " too roughly to rule out a failure"};
  std::vector<std::string> names = variableNamesIn(failingRule.guard, system, [](FieldId) { return true; });
  return {failingRule.range, "the proof looks at a few threads at a time, and " +
                                 (names.empty() ? "cannot" : "learns too little about " + joinAsProse(names) + " to") +
                                 " rule out a failure"};
}

} // namespace tenon
