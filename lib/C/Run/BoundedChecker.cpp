//===- BoundedChecker.cpp - Bounded checks of C programs ------------------===//

#include "tenon/C/Run/BoundedChecker.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

/// What an answer has for its engine if the formula has declined.
static constexpr StringLiteral NoFormula = "none";

namespace {

/// What of a run's inputs matters, by name.
class InputNames {
public:
  InputNames(const Program &sequential, ArrayRef<Term> formula) : program(sequential) {
    for (Term term : formula)
      for (VariableId variable : variablesOf(term))
        used.insert(variable);
  }

  bool isUsed(Term name) const { return used.contains(name->variable()); }

  std::vector<Valuation> list(const UnwoundFormula &formula, const SmtSolver &solver, const InputValues &values) {
    std::vector<size_t> position(program.inputs.size());
    std::vector<Valuation> result;
    for (const InputInstance &instance : formula.inputs()) {
      if (!isReached(instance, solver))
        continue;
      const Input &input = program.inputs[instance.input];
      unsigned repeated = ++count[input.name];
      for (auto [i, name] : enumerate(instance.names)) {
        Number value = values[instance.input][position[instance.input]++];
        if (!isUsed(name))
          continue;
        result.push_back(
            {nameOfInput(program, instance.input, i, repeated), DataValue{Sort::integer(), {Rational(value)}}});
      }
    }
    return result;
  }

  static bool isReached(const InputInstance &instance, const SmtSolver &solver) {
    std::optional<DataValue> reached = solver.value(instance.reached);
    return reached && reached->scalar().numerator != 0;
  }

private:
  const Program &program;
  DenseSet<VariableId> used;
  StringMap<unsigned> count;
};

/// The run in which all inputs are 0. It is the only one if it takes none.
struct PlainRun : RunObserver {
  PlainRun(const Program &program, RunOptions options, const Budget &budget) {
    // Where undefined behavior is ignored, a variable without a value is an input. That matters only if it is read.
    options.checkUnset = true;
    outcome = Runner(program, budget).run({}, options, Substitution(), {}, this);
    hasTaken |= !options.checkUndefined && outcome.kind == Outcome::Kind::Undefined;
  }
  void took(InputId, uint64_t, const Number &) override { hasTaken = true; }

  Outcome outcome;
  bool hasTaken = false;
};

/// What the checks with smaller bounds have found out.
struct EarlierChecks {
  std::optional<PlainRun> plain;
  uint64_t steps = 0;     ///< Of the largest formula.
  bool isEndless = false; ///< Constants keep some loop going for too long.
};

/// The check with one bound.
class BoundedCheck {
public:
  BoundedCheck(const Program &sequential, const SourceMgr &sourceManager, const BoundedOptions &checkOptions,
               unsigned ownBound, EarlierChecks &earlierChecks, const Budget &runBudget)
      : program(sequential), sources(sourceManager), options(checkOptions), bound(ownBound), earlier(earlierChecks),
        budget(runBudget), smt(terms),
        solver(smt, ~uint64_t(0), program.usesUnboundedIntegers ? SmtTheory::General : SmtTheory::Bits) {}

  /// Gives up if the formula has more steps than `most`.
  std::optional<Answer> run(std::optional<uint64_t> most) {
    if (hasSolver() && !program.firstFloatingPointUse.isValid()) {
      // Most errors are within the bound, and are found sooner there.
      decide(/*followsConstants=*/false, most);
      if (isTooLarge)
        return std::nullopt;
      if (isUnknownForLackOfFormula(result) && !runsWithoutInputs() && !limitOfRun().empty())
        decline(limitOfRun());
      if (isCut && ((hasInputs && options.checkUndefined) || !runsWithoutInputs()) && (isLast() || !earlier.isEndless))
        decide(/*followsConstants=*/true, std::nullopt);
      if (isUnknownForLackOfFormula(result) && isCut)
        runsWithoutInputs();
      if (result.verdict == Verdict::Unknown && !isUnknownForLackOfFormula(result) && !cutOff.empty() &&
          !limitOfRun().empty())
        unknownByCut(limitOfRun());
    } else if (!runsWithoutInputs()) {
      std::string place = placeOf(sources, program.firstFloatingPointUse);
      decline(!limitOfRun().empty() ? limitOfRun()
              : place.empty()
                  ? needsSolver()
                  : "the run does not decide, and proofs cannot use the floating point numbers at " + place);
    }
    if (result.verdict != Verdict::Unknown) {
      result.evidence = std::monostate();
      result.engine.clear();
    }
    return result;
  }

private:
  bool isLast() const { return bound == options.unwindingBound; }
  /// Says which limit has ended the only run of a program without inputs, if any has. No bound would help then.
  std::string limitOfRun() const {
    if (!earlier.plain || earlier.plain->hasTaken)
      return "";
    const Outcome &outcome = earlier.plain->outcome;
    if (outcome.lacksMemory)
      return "no violation until " + budget.describe(Budget::Limit::Memory);
    if (outcome.kind == Outcome::Kind::StepsExhausted)
      return outcome.steps > RunOptions().maxSteps
                 ? "no violation in the first ten million operations, which are the limit of a run"
                 : "no violation until the run has used up Tenon's room for objects";
    std::string impasse = describeCutOff(program, sources, outcome);
    return impasse.empty() ? "" : "no violation until " + impasse;
  }
  void unknown(const Twine &reason) {
    result.verdict = Verdict::Unknown;
    result.reason = reason.str();
    result.evidence = std::monostate();
  }

  void decline(const Twine &reason) {
    unknown(reason);
    result.engine = NoFormula;
  }

  void unknownByCut(const Twine &found, StringRef advice = "") {
    unknown(found + "; the " + cutOff + " can go on" + advice);
    result.evidence = BoundExceededReport{cutOff};
  }

  /// A program that takes no input has one execution, which decides if it ends soon enough.
  bool runsWithoutInputs() {
    const PlainRun &run =
        earlier.plain ? *earlier.plain : earlier.plain.emplace(program, unboundedRunOptions(options), budget);
    if (run.hasTaken || !limitOfRun().empty() || (run.outcome.gap && !run.outcome.isError()))
      return false;
    if (run.outcome.isError())
      replay({}, {});
    else
      proven();
    return true;
  }

  void decide(bool followsConstants, std::optional<uint64_t> most) {
    UnwindOptions unwinding;
    unwinding.bound = bound;
    unwinding.checkBounds = options.checkArrayBounds;
    unwinding.checkUndefined = options.checkUndefined;
    unwinding.followsConstants = followsConstants;
    unwinding.maxSteps = std::min(most.value_or(UINT64_MAX), unwinding.maxSteps);
    UnwoundFormula formula(program, terms, unwinding, budget);
    isTooLarge = most && formula.limit() == Budget::Limit::States;
    if (isTooLarge)
      return;
    if (followsConstants && (formula.rounds().empty() || formula.limit() != Budget::Limit::None)) {
      earlier.isEndless = formula.limit() != Budget::Limit::None;
      return;
    }
    earlier.steps = std::max(earlier.steps, formula.steps());
    hasInputs = !formula.inputs().empty();
    // The names of the two formulas are the same, so what is assumed of them must not stay.
    if (followsConstants)
      solver.pop();
    solver.push();
    if (formula.limit() == Budget::Limit::States)
      return unknown("the program is too large when it is unwound " + Twine(bound) +
                     " times; a smaller --unwind is needed");
    if (formula.limit() != Budget::Limit::None)
      return unknown(budget.describe(formula.limit()));
    std::vector<Term> violations;
    for (const Violation &violation : formula.violations())
      violations.push_back(violation.condition);
    Term goal = terms.orOf(violations);
    for (Term assumption : formula.assumptions())
      solver.add(assumption);
    switch (check(goal)) {
    case SmtAnswer::Satisfiable:
      return violated(formula, goal);
    case SmtAnswer::Unknown:
      return unknown(whyUnknown());
    case SmtAnswer::Unsatisfiable:
      return holds(formula);
    }
  }

  /// Satisfiable: the goal is added, and `solver` has values until it is popped.
  SmtAnswer check(Term goal) {
    if (goal->op() == TermOp::Constant && goal->constant().numerator == 0)
      return SmtAnswer::Unsatisfiable;
    SmtWatch watch(smt, budget); // A push turns the assumptions into clauses, which can take all memory.
    solver.push();
    solver.add(goal);
    SmtAnswer answer = solver.check(budget);
    if (answer != SmtAnswer::Satisfiable)
      solver.pop();
    return answer;
  }

  std::string whyUnknown() const {
    Budget::Limit limit = solver.limit() != Budget::Limit::None ? solver.limit() : budget.exceeded();
    return limit != Budget::Limit::None ? budget.describe(limit) : "the solver does not know: " + solver.reason();
  }

  /// Whether an execution is cut off.
  void holds(const UnwoundFormula &formula) {
    std::vector<std::string> loops, recursions, others;
    for (const Cut &cut : formula.cuts()) {
      std::string place = placeOf(sources, cut.range);
      auto &places = cut.loop == None ? recursions : program.stmts[cut.loop].kind == StmtKind::Loop ? loops : others;
      // A larger bound will say which loops can go on.
      if (is_contained(places, place) || (!isLast() && !(loops.empty() && recursions.empty())))
        continue;
      switch (check(cut.condition)) {
      case SmtAnswer::Satisfiable:
        solver.pop();
        places.push_back(place);
        break;
      case SmtAnswer::Unknown:
        return unknown(whyUnknown());
      case SmtAnswer::Unsatisfiable:
        break;
      }
    }
    isCut = !loops.empty() || !recursions.empty();
    if (!others.empty())
      return unknown("the call at " + others.front() + " can have arguments that are outside the subset of C" +
                     (program.usesUnboundedIntegers ? ", such as a number with too many digits to print" : ""));
    if (!isCut)
      return proven();
    cutOff = loops.empty() ? "" : (loops.size() == 1 ? "loop at " : "loops at ") + join(loops, ", ");
    if (!recursions.empty())
      cutOff += (loops.empty() ? "recursion at " : " and the recursion at ") + join(recursions, ", ");
    unknownByCut("no violation where loops " + Twine(recursions.empty() ? "" : "and recursions ") +
                     "are entered at most " + Twine(bound) + (bound == 1 ? " time" : " times"),
                 ": --unwind raises the bound");
  }

  void proven() {
    result.verdict = Verdict::Holds;
    if (options.certify)
      result.notes.emplace_back("not certified: a proof about a C program has no certificate");
    result.reason = remarkOnProof(program, options);
  }

  void violated(const UnwoundFormula &formula, Term goal) {
    InputNames names(program, {goal});
    std::vector<Term> order;
    for (const InputInstance &instance : formula.inputs())
      for (Term name : instance.names)
        if (names.isUsed(name))
          order.push_back(name);
    improve(order);
    if (solver.check(budget) != SmtAnswer::Satisfiable)
      return unknown(whyUnknown());
    InputValues values = inputsOf(program, formula, solver);
    replay(values, names.list(formula, solver, values), placeOfViolation(formula));
  }

  /// The first place in the user's text at which the solver's run fails, if any.
  SMRange placeOfViolation(const UnwoundFormula &formula) {
    for (const Violation &violation : formula.violations())
      if (std::optional<DataValue> fails = solver.value(violation.condition); fails && fails->scalar().numerator != 0)
        return violation.access == None ? SMRange() : program.expr(violation.access).source.range;
    return {};
  }

  void replay(const InputValues &values, std::vector<Valuation> listed, SMRange failure = {}) {
    std::optional<Answer> violation = replayViolation(program, sources, options, values, std::move(listed), budget);
    if (!violation)
      return decline("a formula cannot express all that the program does with pointers, jumps or its library" +
                     (failure.isValid() ? ", as at " + placeOf(sources, failure) : ""));
    result = std::move(*violation);
  }

  /// Moves the model to inputs that are near to 0, one after the other as far as that is cheap.
  void improve(ArrayRef<Term> order) {
    unsigned failures = 0;
    solver.setEffort(tuning::EffortToMinimizeCInput);
    for (Term name : order.take_front(tuning::MaxMinimizedCInputs)) {
      Term term = program.usesUnboundedIntegers ? name : distance(name);
      if (std::optional<std::vector<DataValue>> least = leastValues(solver, term, budget))
        solver.add(terms.equal(term, terms.number(term->sort(), least->front().scalar())));
      else if (++failures > tuning::MaxFailedInputMinimizations)
        break;
    }
    solver.setEffort(~uint64_t(0));
  }

  /// 0, -1, 1, -2, … are 0, 1, 2, 3, ….
  Term distance(Term word) {
    Sort sort = word->sort();
    if (sort.width == 1)
      return word;
    Term one = terms.number(sort, Rational(Number(1)));
    Term doubled = terms.make(TermOp::ShiftLeft, {word, one}, sort);
    Term half = terms.make(TermOp::ShiftLeft, {one, terms.number(sort, Rational(Number(sort.width - 1)))}, sort);
    return terms.ifThenElse(terms.less(word, half), doubled, terms.make(TermOp::BitNot, doubled, sort));
  }

  const Program &program;
  const SourceMgr &sources;
  const BoundedOptions &options;
  unsigned bound;
  EarlierChecks &earlier;
  const Budget &budget;
  TermContext terms;
  SmtContext smt;
  SmtSolver solver;
  Answer result;
  bool hasInputs = false;  ///< Some are taken within the bound.
  bool isTooLarge = false; ///< The formula has more steps than it may have.
  bool isCut = false;      ///< Nothing fails within the bound, but some execution goes beyond it.
  std::string cutOff;      ///< The loops and recursions at which that happens.
};

} // namespace

RunOptions unboundedRunOptions(const BoundedOptions &options) {
  RunOptions running{NoBound, options.checkArrayBounds};
  running.checkUndefined = options.checkUndefined;
  return running;
}

std::optional<Answer> replayViolation(const Program &program, const SourceMgr &sources, const BoundedOptions &options,
                                      const InputValues &inputs, std::vector<Valuation> named, const Budget &budget) {
  Answer answer;
  Outcome outcome;
  answer.counterexample = describeRun(program, sources, inputs, unboundedRunOptions(options), Substitution(),
                                      std::move(named), outcome, budget);
  if (!outcome.isError())
    return std::nullopt;
  answer.verdict = Verdict::Violated;
  if (options.certify)
    answer.certified = answer.trustsTranslation = true;
  answer.reason = describeError(program, sources, outcome);
  return answer;
}

std::string remarkOnProof(const Program &program, const BoundedOptions &options) {
  bool hasClaims =
      options.checkArrayBounds || any_of(program.stmts, [](const Stmt &s) { return s.kind == StmtKind::Assert; });
  // With Clang, not all undefined behavior is found, and an assertion that is constantly true is gone.
  if (!hasClaims && options.checkUndefined && program.clangBytecode)
    return "no assertion can fail";
  return hasClaims                ? ""
         : options.checkUndefined ? "no undefined behavior; there is no assertion"
                                  : "there is nothing to check: no assertion";
}

std::string nameOfInput(const Program &program, InputId id, uint64_t element, unsigned repeated) {
  const Input &input = program.inputs[id];
  std::string text = input.name;
  if (input.array != None && program.variables[input.array].isAggregate)
    text = program.cellName(program.variables[input.array], static_cast<int64_t>(element));
  else if (input.array != None)
    text += "[" + std::to_string(element) + "]";
  if (repeated > 1)
    text += "#" + std::to_string(repeated);
  return text;
}

std::string describeCutOff(const Program &program, const SourceMgr &sources, const Outcome &outcome) {
  std::string place = outcome.expr == None ? "" : placeOf(sources, program.exprs[outcome.expr].source.range);
  std::string call = place.empty() ? "a call" : "the call at " + place;
  switch (outcome.kind) {
  case Outcome::Kind::StackOverflow:
    return call + " is nested too deeply for a stack of 8 MiB";
  case Outcome::Kind::BoundReached:
    return describeGap(outcome.gap.value_or(Gap{Gap::Kind::CallsTooDeep, {}}), place.empty() ? "" : " at " + place);
  default:
    return "";
  }
}

InputValues inputsOf(const Program &program, const UnwoundFormula &formula, const SmtSolver &solver) {
  InputValues values(program.inputs.size());
  for (const InputInstance &instance : formula.inputs()) {
    if (!InputNames::isReached(instance, solver))
      continue;
    const Input &input = program.inputs[instance.input];
    bool isMixed = input.array != None && program.variables[input.array].isAggregate;
    for (auto [i, name] : enumerate(instance.names)) {
      ScalarType type =
          isMixed ? program.cellType(program.variables[input.array], static_cast<int64_t>(i)) : input.type;
      std::optional<DataValue> value = solver.value(name);
      Number number = value ? value->scalar().numerator : Number(0);
      // Words are without a sign in terms.
      if (!program.usesUnboundedIntegers && type.isSigned && type.width > 1) {
        Number half = Number(int64_t(1) << (type.width - 2)) * Number(2);
        if (number >= half)
          number = number - half - half;
      }
      values[instance.input].push_back(number);
    }
  }
  return values;
}

Answer checkBounded(const Program &program, const SourceMgr &sources, const BoundedOptions &options,
                    const Budget &budget) {
  // Each formula may be a few times as large as the last. So a hard one never comes before an easy one, and
  // the smaller ones add little to the cost of the last. A bound whose formula is too large gives way to the one that
  // is a quarter as far ahead.
  Stopwatch watch;
  EarlierChecks earlier;
  for (unsigned done = 0, bound = std::min(options.unwindingBound, BoundedOptions().unwindingBound);;) {
    std::optional<uint64_t> most;
    if (bound > done + 1)
      most = done ? tuning::UnwindingStepGrowth * earlier.steps : tuning::MaxStepsOfFirstUnwinding;
    std::optional<Answer> answer = BoundedCheck(program, sources, options, bound, earlier, budget).run(most);
    if (!answer) {
      bound = done + std::max(1U, (bound - done) / 4);
      continue;
    }
    if (answer->verdict == Verdict::Unknown && bound < options.unwindingBound && !isUnknownForLackOfFormula(*answer) &&
        earlier.steps <= UnwindOptions().maxSteps) {
      done = std::exchange(bound, options.unwindingBound);
      continue;
    }
    answer->kind = CheckKind::Safety;
    answer->method = "bounded";
    answer->system = program.functions[program.entry].name;
    answer->seconds = watch.seconds();
    return *answer;
  }
}

bool isUnknownForLackOfFormula(const Answer &answer) {
  return answer.verdict == Verdict::Unknown && answer.engine == NoFormula;
}

bool allRunsViolateAssumption(const Program &program, const BoundedOptions &options, const Budget &budget) {
  if (none_of(program.stmts, [](const Stmt &statement) { return statement.kind == StmtKind::Assume; }))
    return false;
  RunOptions running = unboundedRunOptions(options);
  running.maxSteps = tuning::MaxStepsOfCVacuityCheck;
  PlainRun plain(program, running, budget);
  if (plain.outcome.kind != Outcome::Kind::AssumptionFailed)
    return false;
  if (!plain.hasTaken || !hasSolver() || program.firstFloatingPointUse.isValid())
    return !plain.hasTaken && !plain.outcome.gap;
  TermContext terms;
  UnwindOptions unwinding;
  unwinding.bound = options.unwindingBound;
  unwinding.maxSteps = tuning::MaxStepsOfCVacuityCheck;
  UnwoundFormula formula(program, terms, unwinding, budget);
  std::vector<Term> otherEnds = formula.endings();
  append_range(otherEnds, map_range(formula.cuts(), std::mem_fn(&Cut::condition)));
  append_range(otherEnds, map_range(formula.violations(), std::mem_fn(&Violation::condition)));
  if (formula.limit() != Budget::Limit::None)
    return false;
  SmtContext smt(terms);
  SmtSolver solver(smt, tuning::EffortOfCVacuityCheck,
                   program.usesUnboundedIntegers ? SmtTheory::General : SmtTheory::Bits);
  for (Term assumption : formula.assumptions())
    solver.add(assumption);
  solver.add(terms.orOf(otherEnds));
  return solver.check(budget) == SmtAnswer::Unsatisfiable;
}

bool rejectFloatingPoint(const Program &program, DiagnosticEngine &diagnostics) {
  if (!program.firstFloatingPointUse.isValid())
    return false;
  diagnostics
      .error(program.firstFloatingPointUse,
             "floating point numbers are outside the subset of C in repairs by assertions")
      .note("they work where a program is run: in `check` and in `repair --tests`");
  return true;
}

} // namespace tenon::seq
