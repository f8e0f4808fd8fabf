//===- UnwoundFormulaTest.cpp - The formula agrees with the interpreter ---===//

#include "RandomC.h"
#include "RandomSystems.h"
#include "SequentialSketch.h"

#include "tenon/C/Machine/Runner.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Run/UnwoundFormula.h"

#include "llvm/Support/raw_ostream.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;
using namespace tenon::seq;

namespace {

/// Values of all names of a formula, for one choice of the inputs and one mutant.
class Evaluation {
public:
  Evaluation(const UnwoundFormula &unwound, const Substitution &mutants, std::mt19937 &random, bool isMath)
      : formula(unwound) {
    for (const InputInstance &instance : formula.inputs())
      for (Term name : instance.names)
        set(name, randomValue(random, name->sort(), isMath));
    for (const Definition &definition : formula.definitions())
      set(definition.name, value(formula.valueOf(definition, mutants)));
  }

  DataValue value(Term term) const {
    return evaluate(term, [&](VariableId id) { return values[id]; });
  }
  bool isTrue(Term term) const { return value(term).scalar().numerator != 0; }

  /// What an execution takes, in order.
  InputValues inputs(const seq::Program &program) const {
    InputValues result(program.inputs.size());
    for (const InputInstance &instance : formula.inputs())
      if (isTrue(instance.reached))
        for (Term name : instance.names)
          result[instance.input].push_back(value(name).scalar().numerator);
    return result;
  }

private:
  void set(Term name, const DataValue &value) {
    if (values.size() <= name->variable())
      values.resize(name->variable() + 1);
    values[name->variable()] = value;
  }
  static DataValue randomValue(std::mt19937 &random, const Sort &sort, bool isMath) {
    int64_t small = static_cast<int64_t>(random() % 12) - 4;
    if (isMath)
      return {sort, {Rational(Number(small))}};
    if (random() % 8 == 0)
      small = static_cast<int64_t>(random()) - (int64_t(1) << 31);
    uint64_t word = static_cast<uint64_t>(small) & (~0ULL >> (64 - sort.width));
    return {sort,
            {Rational(Number(static_cast<int64_t>(word >> 1)) * Number(2) + Number(static_cast<int64_t>(word & 1)))}};
  }

  const UnwoundFormula &formula;
  std::vector<DataValue> values;
};

unsigned errors = 0, finished = 0; ///< Outcomes seen.

/// Some operators and constants replaced by others.
Substitution randomMutants(seq::Program &program, std::mt19937 &random) {
  Substitution mutants;
  auto change = [&](ExprId site, auto edit) {
    ExprId replacement = program.cloneExpr(site);
    edit(program.exprs[replacement]);
    mutants[site] = replacement;
  };
  size_t count = program.exprs.size();
  for (ExprId site = 0; site < count; ++site) {
    UnitId unit = program.exprs[site].repairUnit;
    if (random() % 12 || unit == None || program.repairUnits[unit].isProtected)
      continue;
    switch (program.exprs[site].op) {
    case Op::Add:
    case Op::Subtract:
    case Op::Multiply:
      change(site, [&](Expr &node) { node.op = random() % 2 ? Op::Add : Op::Subtract; });
      break;
    case Op::And:
    case Op::Or:
      change(site, [&](Expr &node) { node.op = node.op == Op::And ? Op::Or : Op::And; });
      break;
    case Op::Less:
    case Op::LessEqual:
    case Op::Greater:
    case Op::Equal:
      change(site, [&](Expr &node) { node.op = random() % 2 ? Op::GreaterEqual : Op::NotEqual; });
      break;
    case Op::Constant:
      if (!program.exprs[site].type.isTruthValue() && program.exprs[site].type.width >= 32)
        change(site, [&](Expr &node) { node.constant += 1; });
      break;
    default:
      break;
    }
  }
  return mutants;
}

void compare(const std::string &text, bool isMath, uint32_t seed) {
  CFrontend frontend;
  frontend.parseText(text, "random.c");
  const seq::Program *analyzed = frontend.analyze(isMath);
  if (!analyzed) {
    std::string messages;
    llvm::raw_string_ostream os(messages);
    frontend.diagnosticEngine().print(os);
    FAIL() << messages << text;
  }
  seq::Program &program = frontend.program();
  std::mt19937 random(seed);
  UnwindOptions options;
  options.bound = 1 + seed % 3;
  options.checkBounds = seed % 4 == 0;
  options.checkUndefined = seed % 4 == 1;
  options.isNamed = [&](UnitId unit) { return seed % 5 != 0 && !program.repairUnits[unit].isProtected; };
  TermContext terms;
  Budget budget;
  UnwoundFormula formula(program, terms, options, budget);
  ASSERT_EQ(formula.limit(), Budget::Limit::None);
  Runner runner(program, budget);
  for (unsigned round = 0; round < 6; ++round) {
    Substitution mutants = round % 2 && seed % 5 ? randomMutants(program, random) : Substitution();
    Evaluation evaluation(formula, mutants, random, isMath);
    RunOptions running{options.bound, options.checkBounds};
    running.checkUndefined = options.checkUndefined;
    Outcome outcome = runner.run(evaluation.inputs(program), running, mutants);
    ASSERT_NE(outcome.kind, Outcome::Kind::StepsExhausted);
    bool isViolated =
        llvm::any_of(formula.violations(), [&](const Violation &v) { return evaluation.isTrue(v.condition); });
    bool isCut = llvm::any_of(formula.cuts(), [&](const Cut &cut) { return evaluation.isTrue(cut.condition); });
    ASSERT_EQ(isViolated, outcome.isError()) << text << "round " << round << " seed " << seed;
    if (!isViolated) {
      ASSERT_EQ(isCut, outcome.kind == Outcome::Kind::BoundReached) << text << "round " << round << " seed " << seed;
    }
    if (outcome.kind == Outcome::Kind::AssertionFailed) {
      bool isThere = llvm::any_of(formula.violations(), [&](const Violation &v) {
        return v.assertion == outcome.statement && evaluation.isTrue(v.condition);
      });
      ASSERT_TRUE(isThere) << text << "seed " << seed;
    }
    errors += outcome.isError();
    finished += outcome.kind == Outcome::Kind::Finished;
  }
}

} // namespace

TEST(UnwoundFormulaTest, AgreesWithTheInterpreterOnRandomPrograms) {
  errors = finished = 0;
  for (uint32_t seed = 0; seed < systemsToTry(400) && !::testing::Test::HasFatalFailure(); ++seed)
    compare(randomC(seed), false, seed);
  // Both outcomes occur often, or the comparison says nothing.
  EXPECT_GT(errors, casesToSee(200));
  EXPECT_GT(finished, casesToSee(100));
}

TEST(UnwoundFormulaTest, AgreesOnMathematicalIntegers) {
  RandomCOptions options;
  options.hasBits = false;
  for (uint32_t seed = 0; seed < systemsToTry(150) && !::testing::Test::HasFatalFailure(); ++seed)
    compare(randomC(seed, options), true, seed);
}

TEST(UnwoundFormulaTest, FindsTheUndefinedOperationsOnAllSmallWords) {
  for (Op op : {Op::Add, Op::Subtract, Op::Multiply, Op::Divide, Op::Remainder, Op::ShiftLeft, Op::ShiftRight}) {
    SequentialSketch sketch(/*isMath=*/false, {5, true});
    VarId x = sketch.variable("x"), y = sketch.variable("y");
    sketch.body({sketch.arbitrary(x), sketch.arbitrary(y),
                 sketch.assign(x, sketch.make(op, {sketch.read(x), sketch.read(y)}))});
    UnwindOptions options;
    RunOptions running;
    options.checkUndefined = running.checkUndefined = true;
    TermContext terms;
    Budget budget;
    UnwoundFormula formula(sketch.program, terms, options, budget);
    ASSERT_EQ(formula.violations().size(), 1U);
    Runner runner(sketch.program, budget);
    for (int64_t pair = 0; pair < 32 * 32; ++pair) {
      InputValues values{{Number(pair / 32)}, {Number(pair % 32)}};
      DataValue fails = evaluate(formula.violations()[0].condition, [&](VariableId id) {
        return DataValue{Sort::bits(5), {Rational(values[id][0])}};
      });
      ASSERT_EQ(fails.scalar().numerator != 0, runner.run(values, running).isError())
          << static_cast<int>(op) << " " << pair;
    }
  }
}

/// The example of Frenkel, Grumberg, Rothenberg and Sheinvald, "Automated program repair using formal verification
/// techniques", 2022, figure 4.
TEST(UnwoundFormulaTest, HasAConstraintForEachAssignmentAndCondition) {
  CFrontend frontend;
  frontend.parseText("void foo(int x, int w) {\n"
                     "  int t = 0;\n"
                     "  int y = x - 3;\n"
                     "  int z = x + 3;\n"
                     "  if (w > 3) {\n"
                     "    t = z + w;\n"
                     "    assert(t < x);\n"
                     "    y = y + 10;\n"
                     "  }\n"
                     "  assert(y > z);\n"
                     "}\n",
                     "foo.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/true);
  ASSERT_TRUE(program);
  UnwindOptions options;
  options.isNamed = [&](UnitId unit) { return !program->repairUnits[unit].isProtected; };
  TermContext terms;
  Budget budget;
  UnwoundFormula formula(*program, terms, options, budget);
  static const char *const Names[] = {"x0", "w0", "t0", "y0", "z0", "g0", "t1", "y1"};
  auto text = [](Term term) { return printTerm(term, [](VariableId id) { return std::string(Names[id]); }); };
  std::vector<std::string> lines;
  for (const Definition &definition : formula.definitions())
    lines.push_back(text(definition.name) + " = " + text(definition.value));
  EXPECT_EQ(lines, (std::vector<std::string>{"t0 = 0", "y0 = x0 - 3", "z0 = x0 + 3", "g0 = w0 > 3", "t1 = z0 + w0",
                                             "y1 = y0 + 10"}));
  ASSERT_EQ(formula.violations().size(), 2U);
  EXPECT_EQ(text(formula.violations()[0].condition), "g0 && x0 <= t1");
  EXPECT_EQ(text(formula.violations()[1].condition), "(g0 ? y1 : y0) <= z0");
  EXPECT_TRUE(formula.cuts().empty());
}

TEST(UnwoundFormulaTest, CopiesOfAUnitAreDefinitionsOfIt) {
  CFrontend frontend;
  frontend.parseText(
      "int twice(int p) { return 2 * p; }\n"
      "int main() { int x = twice(nondet_int()), i; for (i = 0; i < x; i++) x = twice(i); assert(x); }\n",
      "copies.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/false);
  ASSERT_TRUE(program);
  UnwindOptions options;
  options.bound = 3;
  options.isNamed = [&](UnitId unit) { return program->repairUnits[unit].kind == RepairUnitKind::ReturnValue; };
  TermContext terms;
  Budget budget;
  UnwoundFormula formula(*program, terms, options, budget);
  ASSERT_EQ(formula.definitions().size(), 4U);
  for (const Definition &definition : formula.definitions())
    EXPECT_EQ(definition.unit, formula.definitions().front().unit);
  EXPECT_EQ(formula.cuts().size(), 1U);
}

namespace {

/// The node of an operator that there is once.
ExprId siteOf(const seq::Program &program, Op op) {
  ExprId found = None;
  for (ExprId id = 0; id < program.exprs.size(); ++id)
    if (program.exprs[id].op == op) {
      EXPECT_EQ(found, None);
      found = id;
    }
  return found;
}

} // namespace

TEST(InterpreterTest, TakesInputsInOrderAndTellsWhatHappens) {
  CFrontend frontend;
  frontend.parseText(
      "int main() { int s = 0, i; for (i = 0; i < 3; i++) s += nondet_int(); assert(s != 60); return s; }", "inputs.c");
  const seq::Program *program = frontend.analyze(/*isMath=*/false);
  ASSERT_TRUE(program);
  Budget budget;
  Runner runner(*program, budget);
  InputId input = program->exprs[siteOf(*program, Op::Input)].input;
  InputValues values(program->inputs.size());
  values[input] = {Number(10), Number(20), Number(30)};
  EXPECT_EQ(runner.run(values, {}).kind, Outcome::Kind::AssertionFailed);
  values[input].pop_back();
  EXPECT_EQ(runner.run(values, {}).kind, Outcome::Kind::Finished);
  EXPECT_EQ(runner.run(values, {2}).kind, Outcome::Kind::BoundReached);
  ExprId site = siteOf(*program, Op::Less), replacement = frontend.program().cloneExpr(site);
  frontend.program().exprs[replacement].op = Op::LessEqual;
  Substitution mutants;
  mutants[site] = replacement;
  values[input] = {Number(10), Number(10), Number(10), Number(30)};
  EXPECT_EQ(runner.run(values, {}, mutants).kind, Outcome::Kind::AssertionFailed);
  EXPECT_EQ(runner.run(values, {}).kind, Outcome::Kind::Finished);
}
