//===- UnboundedData.cpp - Integers without a range -----------------------===//

#include "tenon/Lower/Ranges/UnboundedData.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/GrowingValues.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Front/Syntax/Tokens.h"
#include "tenon/Lower/Components/ShownNames.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

namespace {
struct UnboundedReasonCache {
  StringMap<std::string> reasonBySystemName;
};
} // namespace

static std::string tooManyValuesMessage(const ProgramVariable &variable) {
  // Use the qualified name, such as `P.x`, only if it ends with the variable's spelling in the source.
  std::string shown = displayNameOfColumn(variable);
  return "'" + (variable.name.ends_with("." + shown) ? variable.name : shown) + "' has too many values (" +
         toString(variable.elementType) + ")";
}

std::string missingRangeMessage(const ProgramVariable &variable) {
  return tooManyValuesMessage(variable) + "; it takes a range or a few bits, with up to 65,536 values";
}

/// Returns true if a communication has too many inputs to enumerate. A wide integer is acceptable from a partner, which
/// sends one value, but not from the environment, which sends all.
static bool hasTooManyInputValues(const ProgramAction &action, const ProgramSystem &programs) {
  auto isUser = [&](const Program &program) { return binary_search(program.channels, action.label); };
  return action.communicates() && any_of(action.inputs, [&](const StepInput &input) {
           return !smallDomainOf(input.asVariable()) &&
                  (!FiniteStates::domainOf(input.asVariable()) || count_if(programs.components, isUser) < 2);
         });
}

/// Returns a reason why the data is unbounded that needs no search, such as an uninitialized `int`, or an empty string.
static std::string whyUnboundedStatically(const ProgramSystem &programs, const SystemModel &system) {
  for (const ProgramVariable &variable : programs.variables)
    if (!FiniteStates::domainOf(variable))
      return missingRangeMessage(variable);
  for (auto [number, program] : enumerate(programs.components)) {
    for (const ProgramTransition &step : program.transitions) {
      if (!hasTooManyInputValues(step.action, programs))
        continue;
      for (const ProgramAction::Store &store : step.action.stores)
        if (mentionsInputs(store.value) && !smallDomainOf(programs.variables[store.variable]))
          return missingRangeMessage(programs.variables[store.variable]);
      return whyInfinite(system);
    }
    for (auto [id, variable] : enumerate(programs.variables))
      if (variable.component == number && !variable.initial && !smallDomainOf(variable) &&
          program.initial != ErrorLocation && liveVariables(programs, number)[program.initial][id])
        return tooManyValuesMessage(variable) +
               "; it starts with any of them, unless it gets an initializer or a range";
  }
  return {};
}

static std::string whyUnboundedBySearch(const ProgramSystem &programs, const Budget &budget) {
  std::optional<GrowingVariable> found = findGrowingVariable(programs, budget);
  if (!found)
    return {};
  const ProgramVariable &variable = programs.variables[found->variable];
  if (found->overflows)
    return tooManyValuesMessage(variable) + "; a search has met a number beyond 32 bits";
  return tooManyValuesMessage(variable) + "; a search keeps finding new ones, so bound it, or give it " +
         (variable.low ? "a range of at most 65,536 values" : "its range if it has one");
}

std::string whyUnbounded(const SystemModel &system, Lowering &lowering) {
  std::string byTypes = whyInfinite(system);
  if (byTypes.empty())
    return {};
  // Insert an empty entry first, since lowering the system may call this function recursively.
  StringMap<std::string> &reasons = lowering.memo<UnboundedReasonCache>().reasonBySystemName;
  if (auto [known, isNew] = reasons.try_emplace(system.name); !isNew)
    return known->second;
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  std::string reason = programs ? whyUnboundedStatically(*programs, system) : byTypes;
  if (programs && reason.empty())
    reason = whyUnboundedBySearch(*programs, lowering.theBudget());
  if (lowering.theBudget().exceeded() == Budget::Limit::None)
    return reasons[system.name] = reason;
  reasons.erase(system.name);
  return reason;
}

} // namespace tenon
