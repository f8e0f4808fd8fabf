//===- RowEvaluatorTest.cpp - Terms over rows against evaluate() ----------===//

#include "tenon/Core/CompiledSteps/RowEvaluator.h"

#include <gtest/gtest.h>

using namespace tenon;
using llvm::DynamicAPInt;

TEST(RowEvaluator, AgreesWithEvaluateWhereNumbersDoNotFit) {
  Sort pair = Sort::array(Sort::integer(), 2);
  std::vector<ProgramVariable> variables(2);
  variables[0].sort = pair;
  std::vector<int64_t> row{-7, INT64_MAX, 1};
  RowLayout layout(variables);

  TermContext terms;
  Term array = terms.variable(0, pair), index = terms.variable(1, Sort::integer());
  Term sentArray = terms.variable(FirstInput, pair), sent = terms.variable(FirstInput + 1, Sort::integer());
  Term fraction = terms.variable(FirstInput + 2, Sort::real());
  Term first = terms.select(array, terms.integer(0)), largest = terms.select(array, index);

  RowEvaluator evaluator(variables);
  for (const DynamicAPInt &number : {DynamicAPInt(3), powerOfTwo(70), DynamicAPInt(-1)}) {
    std::vector<DataValue> inputs{{pair, {DynamicAPInt(5), DynamicAPInt(6)}},
                                  {Sort::integer(), {number}},
                                  {Sort::real(), {Rational(DynamicAPInt(1), DynamicAPInt(2))}}};
    evaluator.setInputs(inputs);
    auto valueOf = [&](VariableId id) { return id < FirstInput ? layout.valueOf(id, row) : inputs[id - FirstInput]; };
    for (Term term : {first, terms.add(first, sent), terms.add(largest, sent), terms.select(sentArray, index),
                      terms.store(array, index, sent), terms.add(fraction, fraction),
                      terms.less(terms.multiply(largest, sent), first)})
      EXPECT_EQ(printValue(evaluator.evaluate(term, row)), printValue(evaluate(term, valueOf)));
    EXPECT_EQ(evaluator.holds(terms.less(largest, terms.multiply(largest, sent)), row), number > 1);
  }
}

TEST(RowEvaluator, AssignsWholeArrays) {
  Sort triple = Sort::array(Sort::integer(), 3);
  std::vector<ProgramVariable> variables(2);
  variables[1].sort = triple;
  TermContext terms;
  Term number = terms.variable(0, Sort::integer()), array = terms.variable(1, triple);
  Term shifted = terms.copy(array, terms.integer(0), terms.integer(2), array, terms.integer(1));
  Term value = terms.store(shifted, terms.integer(2), terms.add(number, number));

  RowEvaluator evaluator(variables);
  // NOLINTBEGIN(performance-unnecessary-copy-initialization): assign() changes the copy.
  for (int64_t given : {4, -4}) {
    std::vector<int64_t> row{given, 1, given, 3}, after = row;
    EXPECT_TRUE(evaluator.assign(1, value, row, after));
    EXPECT_EQ(after, (std::vector<int64_t>{given, given, 3, 2 * given}));
  }
  std::vector<int64_t> row{INT64_MAX, 1, 2, 3}, after = row;
  EXPECT_FALSE(evaluator.assign(1, value, row, after));
  // NOLINTEND(performance-unnecessary-copy-initialization)
}
