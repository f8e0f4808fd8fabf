//===- BrokenContract.cpp - The contract that a check found violated ------===//

#include "BrokenContract.h"

#include "RepairAnswers.h"

#include "tenon/Engines/Contracts/ContractEngine.h"

using namespace llvm;

namespace tenon {

std::optional<ContractInstance> brokenContract(const RepairQuestion &question, const Answer &answer,
                                               const Model &model) {
  if (const Goal *goal = findContract(model, question.system, question.property); goal && answer.counterexample)
    return ContractInstance{goal, isolatedArgumentsOf(*goal->contract)};
  const ContractReport::Premise *last = answer.contracts() ? &answer.contracts()->premises.back() : nullptr;
  if (last && !last->copies.empty() && last->verdict == Verdict::Violated)
    return ContractInstance{&model.goals[last->goalIndex], last->arguments};
  return std::nullopt;
}

std::optional<ThreadInstance> brokenThread(const RepairQuestion &question, const Answer &answer, Lowering &lowering,
                                           const RepairSettings &settings) {
  const Model &model = lowering.theModel();
  std::optional<ContractInstance> broken = brokenContract(question, answer, model);
  if (!broken)
    return std::nullopt;
  bool isAsked = question.hasSameGoal(RepairQuestion::of(*broken->goal));
  ThreadInstance thread{broken->goal->subject.text.str(), {}, broken->arguments};
  bool hasConditions = false;
  for (const Goal *goal : model.goalsAbout(thread.definition))
    if (goal->contract && (!isAsked || goal == broken->goal)) {
      thread.contractTitles.push_back(goal->property.text.str());
      hasConditions |= !goal->contract->conditions.empty();
    }
  if (!hasConditions)
    return std::nullopt;
  // Take the initial values from the contract's own counterexample. Another goal's counterexample may be a run of the
  // whole system, which starts before a spawned thread does.
  std::optional<Answer> own =
      isAsked ? answer : worstResultOf(RepairQuestion::of(*broken->goal), lowering, settings, false, false);
  if (const std::optional<Run> &run = own && own->counterexample ? own->counterexample : answer.counterexample)
    for (const Valuation &value : run->initialValues)
      thread.startValues[value.variable] = value.value;
  if (!isAsked)
    return thread;
  // The answer does not say which instance violates the contract, so try each in turn.
  std::vector<std::vector<Value>> copies = spawnedArgumentsOf(thread.definition, model);
  if (copies.empty())
    for (const DefinitionUse &copy :
         instancesToCheck(*broken->goal->contract, usesOfDefinition(thread.definition, lowering), model))
      copies.push_back(copy.arguments);
  for (const std::vector<Value> &arguments : copies) {
    thread.arguments = arguments;
    if (&arguments == &copies.back() ||
        surveyThread(thread, /*despiteFault=*/false, lowering, lowering.theBudget()).verdict == Verdict::Violated)
      break;
  }
  return thread;
}

StringSet<> clausesOfContracts(const Model &model) {
  StringSet<> names;
  for (const Goal &goal : model.goals) {
    const ContractModel *contract = goal.contract.get();
    if (!contract)
      continue;
    for (const ContractModel::Clause &clause :
         concat<const ContractModel::Clause>(contract->assumptions, contract->guarantees, contract->followed))
      names.insert(clause.name.text);
    for (const ContractModel::Condition &condition : contract->conditions)
      if (condition.isNamed)
        names.insert(condition.name.text);
  }
  return names;
}

} // namespace tenon
