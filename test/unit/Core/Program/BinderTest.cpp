//===- BinderTest.cpp - Binders, and their expansion ----------------------===//

#include "RandomLoops.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/DecisiveReads.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Core/Program/TermTransfer.h"

#include "llvm/Support/SourceMgr.h"

#include <gtest/gtest.h>

using namespace tenon;
using namespace tenon::test;

static std::string textOf(Term term) {
  return printTerm(term, [](VariableId id) { return "v" + std::to_string(id); });
}

static DataValue valueAt(Term term, llvm::ArrayRef<DataValue> values) {
  return evaluate(term, [&](VariableId id) { return values[id]; });
}

TEST(Binders, AgreeWithTheirExpansion) {
  for (unsigned seed = 0; seed < 600; ++seed) {
    RandomLoops random(seed, 4);
    const ProgramSystem &system = random.system;
    for (Term term : {random.number(3), random.condition(3), random.sets(2)}) {
      Term plain = term;
      ASSERT_FALSE(expandBinders(plain, system.variables, *system.terms, Budget(), {.expandsArithmetic = true}))
          << textOf(term);
      ASSERT_FALSE(needsInterpreter(plain)) << textOf(term);
      std::vector<DataValue> values = random.valuation(), others = random.valuation();
      DataValue value = valueAt(term, values);
      ASSERT_EQ(value, valueAt(plain, values)) << textOf(term);
      ASSERT_EQ(value, valueAt(simplifiedByRanges(term, system.variables, *system.terms), values)) << textOf(term);
      auto [low, high] = boundsOf(term, system.variables);
      ASSERT_FALSE((low && value.scalar() < *low) || (high && *high < value.scalar())) << textOf(term);
      for (auto [id, element] : decisiveReadsOf(term, values))
        others[id].elements.edit()[element] = values[id].elements[element];
      ASSERT_EQ(value, valueAt(term, others)) << textOf(term);

      std::string written;
      llvm::raw_string_ostream stream(written);
      TermWriter(stream).write(term);
      ASSERT_EQ(TermReader(*system.terms, written).term(), term);
    }
  }
}

TEST(Binders, CaptureNothing) {
  TermContext terms;
  Term i = terms.index(0, std::nullopt, std::nullopt), k = terms.index(1, std::nullopt, std::nullopt),
       x = terms.variable(0, Sort::integer());
  auto sumOf = [&](Term body) {
    return terms.bind(TermOp::Sum, i, terms.integer(1), terms.integer(3), terms.boolean(true), body);
  };
  EXPECT_EQ(textOf(sumOf(terms.multiply(i, x))), "sum [i0:1..3] (i0*v0)");
  EXPECT_EQ(sumOf(terms.substitute(sumOf(terms.multiply(i, x)), [&](VariableId) { return i; })), terms.integer(36));
  EXPECT_EQ(sumOf(terms.select(terms.tabulate(k, 4, sumOf(terms.multiply(i, k))), i)), terms.integer(36));
}

TEST(Binders, ChoicesBecomeCopiesOrNameTheirLine) {
  llvm::SourceMgr sources;
  llvm::StringRef text = "\nchoose";
  sources.AddNewSourceBuffer(llvm::MemoryBuffer::getMemBuffer(text), {});
  llvm::SMLoc start = llvm::SMLoc::getFromPointer(text.data() + 1);
  TermContext terms;
  Term i = terms.index(0, std::nullopt, std::nullopt);
  ProgramAction action = ProgramAction::constraint(terms.notEqual(i, terms.integer(1)));
  action.isCompound = true;
  action.choices.push_back({i, terms.integer(0), terms.variable(0, Sort::integer()), "i"});
  Program program;
  program.variables.emplace_back();
  program.transitions.push_back({0, action, 0, {start, start}, "go"});

  Program unbounded = program;
  std::optional<ExpansionFailure> failure = expandBinders(unbounded, program.variables, terms, Budget());
  ASSERT_TRUE(failure);
  EXPECT_EQ(failure->describe(&sources, Budget()),
            "an index at line 2 has to be written out for each value, and its type has no bounds");

  program.variables[0].low = Rational();
  program.variables[0].high = Integer(2);
  ASSERT_FALSE(expandBinders(program, program.variables, terms, Budget()));
  ASSERT_EQ(program.transitions.size(), 2U);
  EXPECT_EQ(program.transitions[1].shownText(), "go (with i = 2)");
  EXPECT_EQ(textOf(program.transitions[1].action.guard), "v0 >= 2");
}

TEST(WideArithmetic, IsExactOrNotComputed) {
  TermContext terms;
  auto of = [&](TermOp op, int64_t a, int64_t b) {
    return terms.make(op, {terms.integer(a), terms.integer(b)}, Sort::integer());
  };
  EXPECT_EQ(of(TermOp::BitAnd, -6, 13), terms.integer(8));
  EXPECT_EQ(of(TermOp::BitXor, -6, 13), terms.integer(-9));
  EXPECT_EQ(of(TermOp::ShiftRight, -5, 1), terms.integer(-3));
  EXPECT_EQ(of(TermOp::ShiftRight, -5, INT64_MAX), terms.integer(-1));
  EXPECT_EQ(of(TermOp::Power, -1, INT64_MAX), terms.integer(-1));
  EXPECT_EQ(of(TermOp::Power, 2, -1), terms.integer(0));
  EXPECT_EQ(of(TermOp::Power, 2, 100), of(TermOp::ShiftLeft, 1, 100));
  TermInterpreter interpreter(nullptr);
  interpreter.numberOf(of(TermOp::Power, 3, INT64_MAX));
  EXPECT_TRUE(interpreter.hasGivenUp());
}
