//===- FusedRules.cpp - One routine for many steps ------------------------===//
//
// The branches of one `choose` are many steps, and each has a further step for its failure. Fused into one routine,
// they share the loop over the values and all their tests. Steps seldom fail, so the many paths through one statement
// first get a routine that only tests whether any of them fails.
//
//===----------------------------------------------------------------------===//

#include "StepRunner.h"

#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns the conjuncts that all steps have in `part`, which selects their guard or their filter.
static std::vector<Term> commonConditions(ArrayRef<const PackedStep *> steps,
                                          PackedCode::CompiledTerm PackedStep::*part) {
  std::vector<Term> common = steps.empty() ? ArrayRef<Term>() : conjunctsOf(steps.front()->*part);
  for (const PackedStep *step : steps)
    std::erase_if(common, [&](Term condition) { return !is_contained(conjunctsOf(step->*part), condition); });
  return common;
}

static std::vector<PackedCode::Command> commandsOf(ArrayRef<const PackedStep *> steps, ArrayRef<Term> common) {
  std::vector<PackedCode::Command> commands;
  for (const PackedStep *step : steps) {
    uint64_t head = uint64_t(step->bufferEagerComponents) << 32 | commands.size() |
                    (step->leadsToError ? SuccessorBuffer::ErrorFlag : 0);
    commands.push_back({conjunctsExcept(*step, common), head, step->bitsToClear, step->bitsToSet, step->updates});
  }
  return commands;
}

/// Compiles a CandidateScan for the values of a choice that any of the steps may take. The conditions that all steps
/// share (`filters`) usually narrow the values enough. Otherwise it uses the union of the steps' own scans, for example
/// if a step fails before the choice and so has no condition on it.
static uint32_t addJointScan(ArrayRef<const PackedStep *> steps, ArrayRef<Term> filters, size_t choice,
                             PackedCode &code) {
  const StepInput &input = steps.front()->source.inputs[choice];
  uint32_t common = code.addCandidateScan(filters, input.name, FirstInput);
  if (code.scanDependsOnValue(common))
    return common;
  uint32_t joint = code.addUnionOfScans(
      to_vector<8>(map_range(steps, [&](const PackedStep *step) { return step->addCandidateScan(choice, code); })));
  return code.scanDependsOnValue(joint) ? joint : common;
}

/// Compiles the rules of `part` into one routine. Leaves `part.code` null if the steps choose among many values, and no
/// CandidateScan can skip any of them, or if they differ in the successor of a choice.
void StepRunner::compileFusedPart(RuleGroup::FusedPart &part, const uint64_t *state) {
  Activity activity("compiling");
  for (uint32_t rule : part.rules)
    append_range(part.steps, make_pointer_range(table.uncompiledStepsOf(rule, state)));
  std::vector<Term> guards = commonConditions(part.steps, &PackedStep::guard),
                    filters = commonConditions(part.steps, &PackedStep::inputGuard), common = guards;
  append_range(common, filters);
  std::vector<PackedCode::Command> commands = commandsOf(part.steps, common);
  Term failure = nullptr;
  part.omitsFailures &= count_if(part.steps, std::mem_fn(&PackedStep::leadsToError)) > 1;
  if (part.omitsFailures) {
    StepTable::JointFailure joint = table.jointFailureOf(part.steps, common);
    failure = joint.condition;
    erase_if(commands, [](const PackedCode::Command &one) { return (one.headWord & SuccessorBuffer::ErrorFlag) != 0; });
    for (PackedCode::Command &command : commands)
      erase_if(command.conditions, [&](Term condition) { return joint.successConjuncts.contains(condition); });
  }
  ArrayRef<StepInput> inputs = part.steps.empty() ? ArrayRef<StepInput>() : ArrayRef(part.steps.front()->source.inputs);
  auto code = std::make_shared<PackedCode>(table.layout, inputs);
  if (!inputs.empty()) {
    for (auto [number, choice] : enumerate(part.steps.front()->choices)) {
      Term successor = choice.successor.term;
      if (any_of(part.steps, [&](const PackedStep *step) { return step->choices[number].successor.term != successor; }))
        return;
      if (successor)
        part.choices.push_back({0, choice.values, code->compileTerm(successor)});
      else
        part.choices.push_back({addJointScan(part.steps, filters, number, *code), choice.values});
    }
    if (any_of(part.choices, [](PackedStep::Choice one) { return one.candidateScan == 0 && !one.successor.term; }) &&
        countValues(inputs) > tuning::MaxFusedChoiceCombinations)
      return;
    for (Term guard : guards)
      part.commonGuards.push_back(code->compileTerm(guard));
  }
  part.routine = code->compileCommands(inputs.empty() ? guards : filters, failure, commands);
  part.code = std::move(code);
}

const RuleGroup::FusedPart &StepRunner::partIncludingFailures(const RuleGroup::FusedPart &part, const uint64_t *state) {
  auto [whole, isNew] = partsWithFailures.try_emplace(part.code.get(), RuleGroup::FusedPart{part.rules});
  if (isNew)
    compileFusedPart(whole->second, state);
  return whole->second;
}

/// Divides the rules into consecutive parts, and compiles each fusible part into one routine. A rule is fusible if it
/// has no partner component and receives no inputs, and the rules of one part must have the same choices. The code of a
/// bundle (the branches of one statement) is cached. With `onlyBundles`, other rules are not fused.
std::vector<RuleGroup::FusedPart> StepRunner::fuseRules(ArrayRef<uint32_t> rules, const uint64_t *state,
                                                        bool onlyBundles) {
  if (table.plan.namesSteps || table.violationNeedsAllLocations || recordsSteps)
    return {{rules}};
  auto inputsOf = [&](uint32_t rule) {
    ArrayRef<PackedStep> steps = table.uncompiledStepsOf(rule, state);
    return steps.empty() ? ArrayRef<StepInput>() : ArrayRef(steps.front().source.inputs);
  };
  auto canBeFused = [&](uint32_t rule) {
    return table.rules[rule].partners.empty() && (!onlyBundles || table.rules[rule].firstRuleOfBundle) &&
           all_of(table.uncompiledStepsOf(rule, state), [&](const PackedStep &step) {
             return step.receivedInputs().empty() && inputsOf(rule).equals(step.source.inputs);
           });
  };
  // Keep a slow statement in a part of its own. It gains nothing from fusion, and progress messages can then name it.
  auto isApart = [&](uint32_t one, uint32_t other) {
    return !table.rules[one].firstRuleOfBundle && statementOf(one) != statementOf(other) &&
           (slowStatements.contains(statementOf(one)) || slowStatements.contains(statementOf(other)));
  };
  std::vector<RuleGroup::FusedPart> parts;
  for (; !rules.empty(); rules = rules.drop_front(parts.back().rules.size())) {
    uint32_t first = rules.front();
    if (!canBeFused(first)) {
      parts.push_back({rules.take_until(canBeFused)});
      continue;
    }
    RuleGroup::FusedPart part{rules.take_while([&](uint32_t rule) {
      return canBeFused(rule) && table.rules[rule].firstRuleOfBundle == table.rules[first].firstRuleOfBundle &&
             inputsOf(rule) == inputsOf(first) && !isApart(first, rule);
    })};
    part.omitsFailures = table.rules[first].firstRuleOfBundle.has_value();
    bool dependsOnMonitor = any_of(part.rules, [&](uint32_t rule) { return table.rules[rule].dependsOnMonitor; });
    int64_t monitor = dependsOnMonitor ? table.layout.locationFields.back().get(state) : 0;
    auto [known, isNew] = fusedBundleCache.try_emplace({part.rules.vec(), monitor}, part);
    if (isNew)
      compileFusedPart(known->second, state);
    parts.push_back(known->second);
    if (!table.rules[first].firstRuleOfBundle)
      fusedBundleCache.erase(known);
  }
  return parts;
}

} // namespace tenon
