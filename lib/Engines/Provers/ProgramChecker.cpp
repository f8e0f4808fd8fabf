//===- ProgramChecker.cpp - Systems with data -----------------------------===//

#include "tenon/Engines/Provers/ProgramChecker.h"

#include "ProverEngines.h"
#include "tenon/Core/Program/TermTransfer.h"
#include "tenon/Core/Solver/Elimination.h"
#include "tenon/Engines/Provers/Enabling.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

StringRef programEngineName(ProgramEngine engine) {
  static constexpr const char *Names[] = {"states", "search", "intervals", "induction", "spacer"};
  return Names[static_cast<size_t>(engine)];
}

std::optional<ProgramRun> canonicalRun(const ProgramSystem &system, ReachabilityGoal goal, ArrayRef<uint32_t> positions,
                                       const Budget &budget) {
  TraceFormula formula(system);
  InternedVector<SystemStep> steps;
  Place place = initialPlace(system);
  for (uint32_t position : positions) {
    steps.append(stepsFrom(system, place)[position]);
    place = steps.back().target;
  }
  std::vector<Term> enabled;
  if (EnablingConditions enabling(*system.terms); goal == ReachabilityGoal::Deadlock)
    for (const SystemStep &step : stepsFrom(system, place))
      if (!enabled.emplace_back(enabling.conditionOf(step)))
        return std::nullopt;
  // Without nondeterministic values, the run needs neither a formula of its steps nor a solver.
  if (formula.choices().empty() &&
      all_of(steps.distinctValues(), [](const SystemStep &step) { return step.inputs.empty(); }))
    if (ProgramRun run = runOf(system, steps, formula, {}); !run.replay.problem)
      return run;
  for (const SystemStep &step : steps)
    formula.push(step);
  SmtContext smt(*system.terms);
  SmtSolver solver(smt, tuning::CounterexampleValuesEffort);
  solver.add(formula.formula());
  for (Term condition : enabled)
    solver.add(system.terms->notOf(formula.at(condition, formula.length())));
  std::vector<Term> choices;
  for (const TraceFormula::Choice &choice : formula.choices())
    choices.push_back(choice.name);
  std::optional<std::vector<DataValue>> values = leastValues(solver, choices, budget);
  if (!values)
    return std::nullopt;
  return runOf(system, steps, formula, *values);
}

static void forEachTerm(ProgramAnswer &answer, function_ref<void(Term &)> visit) {
  if (answer.run)
    for (SystemStep &step : answer.run->steps.distinctValues()) {
      visit(step.guard);
      for_each(step.message, visit);
      for (StepInput &input : step.inputs)
        visit(input.name);
      for (SystemStep::Update &update : step.updates)
        visit(update.value);
    }
  if (answer.invariant)
    for (ProgramInvariant::Entry &entry : answer.invariant->entries)
      for (Lemma &lemma : entry.lemmas) {
        for_each(lemma.forAll, visit);
        visit(lemma.condition);
      }
}

/// Copies the terms of an answer into `terms`. This is needed because each engine in the schedule has its own
/// TermContext.
static void copyTermsInto(ProgramAnswer &answer, TermContext &terms) {
  std::string bytes;
  raw_string_ostream os(bytes);
  TermWriter writer(os);
  forEachTerm(answer, [&](Term &term) { writer.write(term); });
  TermReader reader(terms, bytes);
  forEachTerm(answer, [&](Term &term) { term = reader.term(); });
  assert(reader.isGood());
}

static Finding findingWithAnswer(const ProgramAnswer &answer, const Task &, const Budget &) {
  ProgramEvidence claim;
  claim.verdict = answer.verdict;
  claim.reason = answer.reason;
  claim.unconfirmed = answer.unconfirmed;
  claim.notes = answer.engineProgressNotes;
  return {.result = std::move(claim), .resultForDependents = answer};
}

ProgramAnswer checkProgram(const ProgramSystem &system, const ProgramCheckOptions &options, const Budget &budget) {
  auto optionsOf = [&](const Task &task) {
    ProgramCheckOptions own = options;
    own.jobs = task.jobs;
    return own;
  };
  EngineTable table;
  addProverEngines(table, {optionsOf, findingWithAnswer});
  bool isDeadlock = options.goal == ReachabilityGoal::Deadlock;
  Task task{.aim = SafetyAim{!isDeadlock, isDeadlock},
            .programs = &system,
            .jobs = budget.onWork ? 1 : options.jobs,
            .maxStates = options.maxStates,
            .maxSymbolicStates = options.maxStateSets};
  Finding finding = decide(task, table, budget);
  ProgramAnswer answer;
  if (auto *found = std::any_cast<ProgramAnswer>(&finding.resultForDependents))
    answer = std::move(*found);
  if (finding.searchedSystem.programs)
    copyTermsInto(answer, *system.terms);
  answer.reason = finding.claim()->reason;
  answer.unconfirmed = finding.claim()->unconfirmed;
  answer.engineProgressNotes = finding.claim()->notes;
  return answer;
}

} // namespace tenon
