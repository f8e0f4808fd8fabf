//===- BoundedChecker.cpp - Bounded checks of C programs ------------------===//

#include "tenon/CProgram/BoundedChecker.h"

#include "tenon/Logic/Smt.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq {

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

  /// `x`, `a[2]`, and `x#2` for the second that has the name.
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
        std::string text = input.name;
        if (input.array != None && program.variables[input.array].isAggregate)
          text = program.cellName(program.variables[input.array], static_cast<int64_t>(i));
        else if (input.array != None)
          text += "[" + std::to_string(i) + "]";
        if (repeated > 1)
          text += "#" + std::to_string(repeated);
        result.push_back({text, DataValue{Sort::integer(), {Rational(value)}}});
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

class BoundedCheck {
public:
  BoundedCheck(const Program &sequential, const SourceMgr &sourceManager, const BoundedOptions &checkOptions,
               const Budget &runBudget)
      : program(sequential), sources(sourceManager), options(checkOptions), budget(runBudget), smt(terms),
        solver(smt, ~uint64_t(0), program.isMath ? SmtTheory::General : SmtTheory::Bits) {}

  Answer run() {
    Stopwatch watch;
    result.kind = CheckKind::Safety;
    result.method = "bounded";
    result.system = program.functions[program.entry].name;
    // Most errors are within the bound, and are found sooner there.
    if (hasSolver())
      decide(/*followsConstants=*/false);
    else if (!runsWithoutInputs())
      unknown(needsSolver());
    if (isCut && (hasInputs || !runsWithoutInputs()))
      decide(/*followsConstants=*/true);
    result.seconds = watch.seconds();
    return result;
  }

private:
  void unknown(const Twine &reason) {
    result.verdict = Verdict::Unknown;
    result.reason = reason.str();
  }

  RunOptions unbounded() const {
    RunOptions running{NoBound, options.checkBounds};
    running.checkUndefined = options.checkUndefined;
    return running;
  }

  /// A program that takes no input has one execution, which decides if it ends soon enough.
  bool runsWithoutInputs() {
    struct Watcher : RunObserver {
      bool hasTaken = false;
      void took(InputId, uint64_t, const Number &) override { hasTaken = true; }
    } watcher;
    Outcome outcome = Interpreter(program).run({}, unbounded(), Substitution(), {}, &watcher);
    if (watcher.hasTaken || (!outcome.isError() && outcome.kind != Outcome::Kind::Finished))
      return false;
    if (outcome.isError())
      replay({}, {});
    else
      proven();
    return true;
  }

  void decide(bool followsConstants) {
    UnwindOptions unwinding;
    unwinding.bound = options.bound;
    unwinding.checkBounds = options.checkBounds;
    unwinding.checkUndefined = options.checkUndefined;
    unwinding.followsConstants = followsConstants;
    UnwoundFormula formula(program, terms, unwinding, budget);
    if (followsConstants && (formula.rounds().empty() || formula.limit() != Budget::Limit::None))
      return;
    hasInputs = !formula.inputs().empty();
    // The names of the two formulas are the same, so what is assumed of them must not stay.
    if (followsConstants)
      solver.pop();
    solver.push();
    if (formula.limit() == Budget::Limit::States)
      return unknown("the program is too large when it is unwound " + Twine(options.bound) +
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
      if (is_contained(places, place))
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
      return unknown("the call at " + others.front() + " can have arguments that are outside the subset of C");
    if (!isCut)
      return proven();
    std::string what = loops.empty() ? "" : (loops.size() == 1 ? "loop at " : "loops at ") + join(loops, ", ");
    if (!recursions.empty())
      what += (loops.empty() ? "recursion at " : " and the recursion at ") + join(recursions, ", ");
    unknown("no violation where loops " + Twine(recursions.empty() ? "" : "and recursions ") + "are entered at most " +
            Twine(options.bound) + (options.bound == 1 ? " time" : " times") + "; the " + what +
            " can go on: --unwind raises the bound");
  }

  void proven() {
    result.verdict = Verdict::Holds;
    bool hasClaims =
        options.checkBounds || any_of(program.stmts, [](const Stmt &s) { return s.kind == StmtKind::Assert; });
    result.reason = hasClaims                ? ""
                    : options.checkUndefined ? "no undefined behavior; there is no assertion"
                                             : "there is nothing to check: no assertion";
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
    replay(values, names.list(formula, solver, values));
  }

  void replay(const InputValues &values, std::vector<Valuation> listed) {
    Outcome outcome;
    result.counterexample =
        describeRun(program, sources, values, unbounded(), Substitution(), std::move(listed), outcome);
    if (!outcome.isError()) {
      result.counterexample.reset();
      return unknown("internal error: the counterexample does not fail when it is replayed");
    }
    result.verdict = Verdict::Violated;
    if (options.certify)
      result.certified = true;
    result.reason = describeError(program, sources, outcome);
  }

  /// Moves the model to inputs that are near to 0, one after the other as far as that is cheap.
  void improve(ArrayRef<Term> order) {
    constexpr uint64_t Effort = 50'000;
    constexpr unsigned MostFailures = 3;
    unsigned failures = 0;
    solver.setEffort(Effort);
    constexpr size_t MostInputs = 64;
    for (Term name : order.take_front(MostInputs)) {
      Term term = program.isMath ? name : distance(name);
      if (std::optional<std::vector<DataValue>> least = leastValues(solver, term, budget))
        solver.add(terms.equal(term, terms.number(term->sort(), least->front().scalar())));
      else if (++failures > MostFailures)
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
  const Budget &budget;
  TermContext terms;
  SmtContext smt;
  SmtSolver solver;
  Answer result;
  bool hasInputs = false; ///< Some are taken within the bound.
  bool isCut = false;     ///< Nothing fails within the bound, but some execution goes beyond it.
};

} // namespace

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
      if (!program.isMath && type.isSigned && type.width > 1) {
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
  return BoundedCheck(program, sources, options, budget).run();
}

} // namespace tenon::seq
