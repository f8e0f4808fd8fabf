//===- MutationRepair.cpp - All minimal repairs by mutations --------------===//

#include "tenon/C/Repair/MutationRepair.h"

#include "BehaviorSample.h"
#include "MutantValidator.h"
#include "PatchEnumerator.h"

#include "tenon/C/Run/BoundedChecker.h"

#include "tenon/Repair/Edits/ModelEdits.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::seq {

static std::vector<size_t> countsOf(const MutantFormula &formula) {
  std::vector<size_t> counts;
  for (const MutantFormula::Unit &unit : formula.units)
    counts.push_back(unit.mutations.size());
  return counts;
}

/// The plain check: without names for mutants, equal computations are one term, and constants fold.
static SmtAnswer canBreak(const Program &program, const MutantRules &rules, uint64_t effort, const Budget &budget) {
  TermContext terms;
  UnwindOptions unwinding = rules.unwinding();
  UnwoundFormula formula(program, terms, unwinding, budget);
  if (formula.limit() != Budget::Limit::None)
    return SmtAnswer::Unknown;
  Term violation = rules.violation(terms, formula);
  if (violation == terms.boolean(false))
    return SmtAnswer::Unsatisfiable;
  SmtContext smt(terms);
  SmtSolver solver(smt, effort, program.usesUnboundedIntegers ? SmtTheory::General : SmtTheory::Bits);
  for (Term assumption : formula.assumptions())
    solver.add(assumption);
  solver.add(violation);
  return solver.check(budget);
}

/// The formula counts what it cannot express as a failure, which is all that is left without the checks.
static bool outgrowsFormula(const Program &program, MutantRules rules, uint64_t effort, const Budget &budget) {
  Program lenient = withoutAssertions(program);
  rules.mustEnd = rules.run.checkBounds = rules.run.checkUndefined = false;
  TermContext terms;
  UnwoundFormula formula(lenient, terms, rules.unwinding(), budget);
  if (formula.limit() != Budget::Limit::None || rules.violation(terms, formula) == terms.boolean(false))
    return false;
  SmtContext smt(terms);
  SmtSolver solver(smt, effort, program.usesUnboundedIntegers ? SmtTheory::General : SmtTheory::Bits);
  for (Term assumption : formula.assumptions())
    solver.add(assumption);
  solver.add(rules.violation(terms, formula));
  rules.run.checkBounds = program.mayAccessRawBytes();
  return solver.check(budget) == SmtAnswer::Satisfiable &&
         !Runner(lenient, budget).run(inputsOf(lenient, formula, solver), rules.run).isError();
}

static MutantRules rulesOf(const Program &program, const MutationRepairOptions &options, const Budget &budget) {
  Program lenient = withoutAssertions(program);
  MutantRules rules{{options.bound}, /*mustEnd=*/true};
  // A formula with all mutants is of no use if constant loops make it longer than this.
  UnwindOptions following;
  following.maxSteps = 20'000;
  following.followsConstants = true;
  // The slip may be that a loop has one round too few.
  following.bound = std::max(options.bound, 2U) - 1;
  TermContext terms;
  if (UnwoundFormula formula(lenient, terms, following, budget); formula.limit() == Budget::Limit::None)
    for (auto [loop, rounds] : formula.rounds())
      rules.run.rounds[loop] = rounds + 1;
  rules.mustEnd = canBreak(lenient, rules, DefaultSmtEffort, budget) == SmtAnswer::Unsatisfiable;
  rules.run.checkBounds = options.checkBounds;
  rules.run.checkUndefined = options.checkUndefined;
  return rules;
}

static Program withPatch(Program program, ArrayRef<Mutation> mutations, const ProgramRepair &repair) {
  std::vector<Expr> written(program.exprs.begin(), program.exprs.end());
  for (auto [site, replacement] : substitutionOf(mutations, repair.patch))
    if (Expr &node = program.exprs[site] = written[replacement]; node.op == Op::UnknownConstant) {
      node.op = Op::Constant;
      node.constant = static_cast<int64_t>(repair.constants[static_cast<size_t>(node.constant)]);
    }
  return program;
}

/// An assertion that does not, such as `assert(0)`, only marks a place where no execution should be.
static bool testsValues(const Program &program, ExprId condition) {
  const Expr &node = program.expr(condition);
  return is_contained({Op::Variable, Op::Element, Op::Input, Op::Call, Op::Load}, node.op) ||
         any_of(node.operands, [&](ExprId operand) { return testsValues(program, operand); });
}

/// The program in which the only error is to get to one assertion.
static Program failingAt(StmtId assertion, const Program &program) {
  Program probe = withoutAssertions(program);
  Expr never = program.expr(program.stmts[assertion].expr);
  never.op = Op::Constant;
  never.constant = 0;
  never.operands.clear();
  probe.stmts[assertion].kind = StmtKind::Assert;
  probe.stmts[assertion].expr = static_cast<ExprId>(probe.exprs.size());
  probe.exprs.push_back(never);
  return probe;
}

namespace {

class Search {
public:
  Search(Program &sequential, const MutationRepairOptions &repairOptions, const Budget &runBudget,
         MutantFormula &formula, MutationRepairResult &repairs)
      : program(sequential), options(repairOptions), budget(runBudget), mutants(formula), result(repairs),
        validator(formula, repairOptions, repairs.statistics, runBudget), enumerator(countsOf(formula)),
        behavior(sequential, formula.rules.run, runBudget), runner(sequential, runBudget) {}

  void run(const std::function<void(const ProgramRepair &)> &onRepair);

private:
  using Verdict = MutationRepairResult::Verdict;
  bool runSize(size_t size);
  bool isEnough() const { return options.maxRepairs && result.repairs.size() >= options.maxRepairs; }
  /// False if the search cannot go on.
  bool examine(ArrayRef<Choice> choices);
  ProgramRepair candidateOf(ArrayRef<Choice> choices) const;
  uint64_t usualEffort() const { return options.effort ? options.effort : DefaultSmtEffort; }
  bool settle(ArrayRef<Choice> choices, const ProgramRepair &candidate, uint64_t effort);
  void settlePostponed();
  SmtAnswer reaches(const Program &version, StmtId assertion) const;
  bool cutsAssertionOff(const ProgramRepair &repair);
  void addRepair(ArrayRef<Choice> choices, ProgramRepair repair);
  void refute(ArrayRef<Choice> choices);
  void block(ArrayRef<Choice> choices, ArrayRef<size_t> samples);
  Patch patchOf(ArrayRef<Choice> choices) const;
  bool isConfirmed(ArrayRef<Choice> choices, size_t sample);

  Program &program;
  const MutationRepairOptions &options;
  const Budget &budget;
  MutantFormula &mutants;
  MutationRepairResult &result;
  MutantValidator validator;
  PatchEnumerator enumerator;
  BehaviorSample behavior;
  Runner runner;
  Stopwatch watch;
  const std::function<void(const ProgramRepair &)> *report = nullptr;
  std::vector<std::pair<std::vector<Choice>, ProgramRepair>> postponed;
  std::optional<std::vector<StmtId>> reached; ///< The faulty program gets to these assertions, which test values.
  bool isExhausted = false;
};

} // namespace

Patch Search::patchOf(ArrayRef<Choice> choices) const {
  Patch patch;
  for (size_t unit = 0; unit < choices.size(); ++unit)
    if (choices[unit])
      patch.push_back(mutants.units[unit].mutations[choices[unit] - 1]);
  llvm::sort(patch);
  return patch;
}

//===----------------------------------------------------------------------===//
// Blocking
//===----------------------------------------------------------------------===//

/// A repair changes something that the violations on these samples depend on.
void Search::block(ArrayRef<Choice> choices, ArrayRef<size_t> samples) {
  std::vector<std::vector<bool>> changes(choices.size());
  for (size_t sample : samples) {
    FormulaRun &run = validator.runOn(choices, sample);
    const MutantFormula &formula = validator.currentFormula();
    std::vector<bool> isLocation(choices.size(), false);
    for (size_t definition : run.slice())
      isLocation[formula.unitOfDefinition(definition)] = true;
    for (size_t unit = 0; unit < choices.size(); ++unit) {
      // The formula is that of the alternative: it says nothing of others there.
      bool isOther = mutants.isAlternative(unit, choices[unit]);
      if (!isLocation[unit] && !isOther)
        continue;
      changes[unit].resize(mutants.units[unit].mutations.size() + 1, false);
      for (Choice choice = 0; choice < changes[unit].size(); ++choice)
        if (choice != choices[unit] && !changes[unit][choice])
          changes[unit][choice] = isOther || mutants.isAlternative(unit, choice) || run.mayChange(unit, choice);
    }
  }
  enumerator.block(choices, changes);
  if (options.explainsRefutations) {
    Refutation refutation{patchOf(choices), {}};
    for (size_t unit = 0; unit < choices.size(); ++unit)
      if (!changes[unit].empty())
        refutation.locations.push_back(mutants.units[unit].id);
    llvm::sort(refutation.locations);
    result.refutations.push_back(std::move(refutation));
  }
}

void Search::refute(ArrayRef<Choice> choices) {
  if (!options.localization)
    return enumerator.block(choices);
  if (!validator.areAlone())
    return block(choices, validator.reasons());
  for (size_t sample : validator.reasons())
    block(choices, sample);
}

//===----------------------------------------------------------------------===//
// The search
//===----------------------------------------------------------------------===//

/// The machine shares nothing with the formula.
bool Search::isConfirmed(ArrayRef<Choice> choices, size_t sample) {
  std::vector<Number> constants;
  for (uint64_t bits : validator.constants())
    constants.push_back(Number(static_cast<int64_t>(bits)));
  InputValues inputs = validator.inputsOf(choices, sample);
  Substitution substitution = substitutionOf(result.mutations, patchOf(choices));
  Outcome outcome = runner.run(inputs, mutants.rules.run, substitution, constants);
  if (substitution.empty())
    result.failure = outcome;
  return mutants.rules.isBrokenBy(outcome);
}

/// The candidate that was validated last, with its constants.
ProgramRepair Search::candidateOf(ArrayRef<Choice> choices) const {
  ProgramRepair repair;
  repair.patch = patchOf(choices);
  for (uint64_t bits : validator.constants())
    repair.constants.push_back(Number(static_cast<int64_t>(bits)));
  for (size_t mutation : repair.patch)
    if (uint32_t number = result.mutations[mutation].unknown; number != None) {
      repair.constants.resize(std::max<size_t>(repair.constants.size(), number + 1));
      if (Number &value = repair.constants[number]; !program.usesUnboundedIntegers)
        value =
            Number(Program::normalize(program.expr(result.mutations[mutation].site).type, static_cast<int64_t>(value)));
    }
  return repair;
}

/// Decides a candidate by a formula of its own. False if it stays undecided.
bool Search::settle(ArrayRef<Choice> choices, const ProgramRepair &candidate, uint64_t effort) {
  SmtAnswer answer = canBreak(withPatch(program, result.mutations, candidate), mutants.rules, effort, budget);
  if (answer == SmtAnswer::Unsatisfiable)
    addRepair(choices, candidate);
  return answer == SmtAnswer::Unsatisfiable || (answer == SmtAnswer::Satisfiable && candidate.constants.empty());
}

/// What is hard has waited for the other candidates of its size.
void Search::settlePostponed() {
  for (const auto &[choices, candidate] : std::exchange(postponed, {}))
    if (!isEnough() && budget.exceeded() == Budget::Limit::None &&
        settle(choices, candidate, tuning::PostponedMutantEffortFactor * usualEffort()))
      --result.statistics.undecidedCount;
}

SmtAnswer Search::reaches(const Program &version, StmtId assertion) const {
  Program probe = failingAt(assertion, version);
  MutantRules rules{mutants.rules.run};
  rules.run.checkBounds = rules.run.checkUndefined = false;
  if (Runner(probe, budget).run(result.counterexample, rules.run).kind == Outcome::Kind::AssertionFailed)
    return SmtAnswer::Satisfiable;
  return canBreak(probe, rules, usualEffort(), budget);
}

bool Search::cutsAssertionOff(const ProgramRepair &repair) {
  if (!reached) {
    reached.emplace();
    for (auto [id, statement] : enumerate(program.stmts))
      if (statement.kind == StmtKind::Assert && testsValues(program, statement.expr) &&
          reaches(program, id) == SmtAnswer::Satisfiable)
        reached->push_back(id);
  }
  Program changed = withPatch(program, result.mutations, repair);
  return any_of(*reached, [&](StmtId assertion) { return reaches(changed, assertion) == SmtAnswer::Unsatisfiable; });
}

void Search::addRepair(ArrayRef<Choice> choices, ProgramRepair repair) {
  repair.runs = behavior.size();
  std::optional<size_t> same = behavior.keptRunCount(substitutionOf(result.mutations, repair.patch), repair.constants);
  enumerator.blockSupersets(choices);
  if (!same) {
    ++result.statistics.undecidedCount;
    return;
  }
  repair.keptRunCount = *same;
  repair.mayBeCut = result.hasCuts && !mutants.rules.mustEnd;
  if (repair.mayBeCut && !behavior.holdsBeyondBound(substitutionOf(result.mutations, repair.patch), repair.constants)) {
    ++result.statistics.failingBeyondBoundCount;
    return;
  }
  if (cutsAssertionOff(repair)) {
    ++result.statistics.assertionSkippingCount;
    return;
  }
  if (options.write) {
    std::optional<WrittenRepair> written = options.write(result.mutations, repair);
    if (!written) {
      ++result.statistics.inexpressibleRepairs;
      return;
    }
    repair.written = std::move(*written);
  }
  if (result.repairs.empty())
    result.statistics.secondsToFirstRepair = watch.seconds();
  result.repairs.push_back(repair);
  if (*report)
    (*report)(repair);
}

bool Search::examine(ArrayRef<Choice> choices) {
  size_t samples = validator.sampleCount();
  switch (validator.validate(choices)) {
  case MutantValidator::Answer::Repair:
    addRepair(choices, candidateOf(choices));
    return true;
  case MutantValidator::Answer::Refuted:
    if (validator.areAlone() && validator.sampleCount() > samples && !isConfirmed(choices, samples)) {
      ++result.statistics.undecidedCount;
      enumerator.block(choices);
      return true;
    }
    refute(choices);
    return true;
  case MutantValidator::Answer::Unknown:
    if (ProgramRepair candidate = candidateOf(choices); !settle(choices, candidate, usualEffort())) {
      ++result.statistics.undecidedCount;
      postponed.emplace_back(choices, std::move(candidate));
    }
    result.limit = budget.exceeded();
    enumerator.block(choices);
    return result.limit == Budget::Limit::None;
  }
  return false;
}

bool Search::runSize(size_t size) {
  std::vector<Choice> choices;
  while (true) {
    result.limit = budget.exceeded();
    if (result.limit != Budget::Limit::None)
      return false;
    switch (enumerator.next(size, budget, choices)) {
    case PatchEnumerator::Answer::Unknown:
      result.limit = enumerator.limit();
      return false;
    case PatchEnumerator::Answer::None:
      isExhausted = true;
      return true;
    case PatchEnumerator::Answer::NoneOfSize:
      return true;
    case PatchEnumerator::Answer::Found:
      break;
    }
    ++result.statistics.candidates;
    if (!examine(choices) || isEnough())
      return false;
  }
}

void Search::run(const std::function<void(const ProgramRepair &)> &onRepair) {
  report = &onRepair;
  result.lacksFormula = outgrowsFormula(program, mutants.rules, usualEffort(), budget);
  if (result.lacksFormula)
    return;
  std::vector<Choice> original(mutants.units.size(), 0);
  MutantValidator::Answer answer = validator.validate(original);
  if (answer == MutantValidator::Answer::Unknown &&
      canBreak(program, mutants.rules, usualEffort(), budget) == SmtAnswer::Unsatisfiable)
    answer = MutantValidator::Answer::Repair;
  switch (answer) {
  case MutantValidator::Answer::Repair:
    result.verdict = Verdict::Correct;
    if (result.hasCuts && !mutants.rules.mustEnd)
      result.failure = behavior.failureBeyondBound();
    result.isComplete = !result.failure.isError();
    return;
  case MutantValidator::Answer::Unknown:
    result.limit = budget.exceeded();
    return;
  case MutantValidator::Answer::Refuted:
    result.counterexample = validator.inputsOf(original, 0);
    if (!isConfirmed(original, 0))
      return;
    refute(original);
    break;
  }
  for (size_t size = 1; !isExhausted && !isEnough() && (options.maxSize == 0 || size <= options.maxSize); ++size) {
    if (!runSize(size))
      break;
    settlePostponed();
    result.exhaustedSize = size;
  }
  bool isDecided = result.statistics.undecidedCount == 0 && result.statistics.inexpressibleRepairs == 0;
  result.isComplete = isExhausted && isDecided && result.statistics.failingBeyondBoundCount == 0 &&
                      result.statistics.assertionSkippingCount == 0;
  bool isFinished = isExhausted || result.exhaustedSize == options.maxSize;
  if (!result.repairs.empty())
    result.verdict = Verdict::Repaired;
  else if (isFinished && isDecided)
    result.verdict = Verdict::None;
}

/// Programs share the order of edits with models.
static EditKind editKindOf(Mutation::Kind kind) {
  switch (kind) {
  case Mutation::Kind::Operator:
  case Mutation::Kind::Affirm:
    return EditKind::ReplaceOperator;
  case Mutation::Kind::Constant:
  case Mutation::Kind::Unknown:
    return EditKind::OffByOne;
  case Mutation::Kind::Conjunct:
    return EditKind::StrengthenGuard;
  case Mutation::Kind::Disjunct:
    return EditKind::ExtendCondition;
  default:
    return EditKind::ReplaceOperand;
  }
}

static MutationRepairResult searchRepairs(Program &program, const MutationRepairOptions &options, const Budget &budget,
                                          const std::function<void(const ProgramRepair &)> &onRepair) {
  Stopwatch watch;
  MutationRepairResult result;
  result.mutations = collectMutations(program, options.mutations);
  TermContext terms;
  MutantRules rules = rulesOf(program, options, budget);
  MutantFormula mutants(program, terms, result.mutations, rules, budget);
  result.statistics.mutableUnitCount = mutants.units.size();
  result.statistics.mutations = result.mutations.size();
  result.statistics.constraintCount = mutants.formula.definitions().size();
  result.hasCuts = !mutants.formula.cuts().empty();
  result.limit = mutants.formula.limit();
  if (result.limit == Budget::Limit::None)
    Search(program, options, budget, mutants, result).run(onRepair);
  auto rank = [&](const ProgramRepair &repair) {
    EditKind rarest = EditKind::ReplaceOperator;
    for (size_t mutation : repair.patch)
      rarest = std::max(rarest, editKindOf(result.mutations[mutation].kind));
    return std::tuple(repair.patch.size(), !repair.written.cut.empty(), repair.runs - repair.keptRunCount, rarest,
                      repair.patch);
  };
  llvm::stable_sort(result.repairs, [&](const ProgramRepair &a, const ProgramRepair &b) { return rank(a) < rank(b); });
  result.statistics.seconds = watch.seconds();
  return result;
}

MutationRepairResult repairByMutation(Program &program, const MutationRepairOptions &options, const Budget &budget,
                                      const std::function<void(const ProgramRepair &)> &onRepair) {
  if (!hasSolver() || program.firstFloatingPointUse.isValid())
    return {};
  ReferenceFunctions references = findReferences(program, options.mutations);
  MutationRepairOptions sparing = options;
  append_range(sparing.mutations.unmutatedFunctions, references.names);
  MutationRepairResult result = searchRepairs(program, sparing, budget, onRepair);
  if (result.verdict == MutationRepairResult::Verdict::None && references.isGuess && !references.names.empty())
    return searchRepairs(program, options, budget, onRepair);
  result.references = std::move(references.names);
  return result;
}

} // namespace tenon::seq
