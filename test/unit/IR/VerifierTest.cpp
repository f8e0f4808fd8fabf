//===- VerifierTest.cpp - Each invariant refuses a broken unit ------------===//

#include "tenon/IR/Code/Verifier.h"

#include "tenon/IR/Code/Build.h"

#include <gtest/gtest.h>

namespace tenon::ir {
namespace {

using Kind = Stmt::Kind;

// make() relies on the invariants, so broken nodes do without attributes.
ExprRef node(Op op, DataType type, std::vector<ExprRef> operands, VariableRef variable = {}) {
  return std::make_shared<const Expr>(Expr{op, type, std::move(operands), {}, std::move(variable)});
}

StmtRef leaf(Kind kind, std::vector<ExprRef> operands = {}, ExprRef target = {}) {
  return std::make_shared<const Stmt>(Stmt{kind, {}, {}, std::move(operands), std::move(target)});
}

StmtRef around(Kind kind, std::vector<StmtRef> children) {
  return std::make_shared<const Stmt>(Stmt{kind, {}, std::move(children)});
}

ExprRef own(DataType type) {
  return variableExpr(newVariable("v", type, Storage::Own));
}

StmtRef callOf(const StmtRef &body, std::vector<ExprRef> arguments = {}) {
  Expr call{Op::Call, {}, std::move(arguments)};
  call.function = std::make_shared<const Function>(Function{.name = "f", .range = {}, .body = body});
  return leaf(Kind::Evaluate, {std::make_shared<const Expr>(std::move(call))});
}

std::string faultOf(const StmtRef &body, Stage stage = Stage::Checked) {
  return findViolatedInvariant({.name = "C", .stage = stage, .body = body});
}

std::string faultOf(const ExprRef &value, Stage stage = Stage::Checked) {
  return faultOf(leaf(Kind::Evaluate, {value}), stage);
}

struct Verifier : testing::Test {
  DataType integer, boolean = DataType::boolean();
  ExprRef n = own(integer), b = own(boolean), row = own(DataType::array(integer, 2)), set = own(DataType::set(boolean));
  ExprRef pair = own(DataType::record("Pair", {"n", "b"}, {integer, boolean}));
  VariableRef index = newVariable("i", boolean, Storage::Bound);
  StmtRef nothing = block({}), test = leaf(Kind::Test, {b}), jump = leaf(Kind::Break);
};

TEST_F(Verifier, KeepsNodesToTheirStages) {
  EXPECT_EQ(faultOf(callOf(nothing), Stage::Assume), "");
  EXPECT_EQ(faultOf(callOf(nothing), Stage::Inline), "`call` does not belong to this stage");
  EXPECT_EQ(faultOf(leaf(Kind::AccessMarker), Stage::Order), "");
  EXPECT_EQ(faultOf(leaf(Kind::AccessMarker), Stage::Unroll), "`access` does not belong to this stage");
  EXPECT_EQ(faultOf(leaf(Kind::Return, {n}), Stage::Order), "");
  EXPECT_EQ(faultOf(leaf(Kind::Return, {n}), Stage::Calls), "`return` still has a value");
  StmtRef action = make(Stmt{.kind = Kind::Action, .name = std::make_shared<const Name>()});
  EXPECT_EQ(faultOf(action, Stage::Queues), "");
  EXPECT_EQ(faultOf(action, Stage::Labels), "`action` still has a name");
}

TEST_F(Verifier, CountsParts) {
  EXPECT_EQ(faultOf(node(Op::Add, integer, {n})), "`+` has the wrong number of parts");
  EXPECT_EQ(faultOf(node(Op::Span, integer, {n})), "`span` has the wrong number of parts");
  EXPECT_EQ(faultOf(leaf(Kind::Return, {n, n})), "`return` has the wrong number of parts");
  EXPECT_EQ(faultOf(around(Kind::If, {test, nothing})), "`if` has the wrong number of parts");
  EXPECT_EQ(faultOf(leaf(Kind::Await), Stage::Assume), "`await` has the wrong number of parts");
  EXPECT_EQ(faultOf(node(Op::Call, integer, {})), "`call` lacks what it refers to");
  EXPECT_EQ(faultOf(node(Op::Forall, boolean, {set, b})), "`forall` lacks what it refers to");
}

TEST_F(Verifier, ChecksTheTypesOfOperands) {
  struct Case {
    Op op;
    DataType type;
    std::vector<ExprRef> good, bad;
  };
  const Case cases[] = {{Op::Add, integer, {n, n}, {n, b}},
                        {Op::Less, boolean, {n, n}, {n, b}},
                        {Op::ShiftLeft, integer, {n, n}, {b, n}},
                        {Op::Element, integer, {row, n}, {row, b}},
                        {Op::Element, integer, {row, n}, {pair, n}},
                        {Op::Member, integer, {pair}, {row}},
                        {Op::Aggregate, pair->type, {n, b}, {b, n}},
                        {Op::Fill, row->type, {n}, {b}},
                        {Op::SetOf, set->type, {b, b}, {b, n}},
                        {Op::In, boolean, {b, set}, {n, set}},
                        {Op::Size, integer, {set}, {n}},
                        {Op::ToInt, integer, {b}, {pair}},
                        {Op::ToReal, DataType::real(), {n}, {b}},
                        {Op::Conditional, integer, {b, n, n}, {n, n, n}},
                        {Op::Conditional, integer, {b, n, n}, {b, n, b}},
                        {Op::Span, integer, {n, n}, {n, b}},
                        {Op::Sum, integer, {set, n}, {set, b}},
                        {Op::Sum, integer, {set, n}, {n, n}},
                        {Op::AfterEvaluating, integer, {b, n}, {n, b}}};
  for (const Case &one : cases) {
    SCOPED_TRACE(&one - cases);
    VariableRef bound = isBinder(one.op) ? index : nullptr;
    EXPECT_EQ(faultOf(node(one.op, one.type, one.good, bound)), "");
    EXPECT_TRUE(faultOf(node(one.op, one.type, one.bad, bound)).ends_with("has operands of the wrong types"));
  }
  EXPECT_EQ(faultOf(node(Op::And, integer, {n, n})), "`&&` has operands of the wrong types");
  EXPECT_EQ(faultOf(node(Op::Fill, integer, {n})), "`fill` has operands of the wrong types");
  EXPECT_EQ(faultOf(node(Op::Variable, boolean, {}, n->variable)), "`variable` has operands of the wrong types");
  EXPECT_EQ(faultOf(literal(pair->type, {Rational()})), "`constant` has operands of the wrong types");
  EXPECT_EQ(faultOf(callOf(nothing, {n})), "`call` has operands of the wrong types");
}

TEST_F(Verifier, ChecksTargets) {
  EXPECT_EQ(faultOf(leaf(Kind::Assign, {n}, elementOf(row, n))), "");
  EXPECT_EQ(faultOf(leaf(Kind::Assign, {n})), "`assign` has no place as its target");
  EXPECT_EQ(faultOf(leaf(Kind::Assign, {n}, number(1))), "`assign` has no place as its target");
  EXPECT_EQ(faultOf(leaf(Kind::Lock)), "`lock` has no place as its target");
  EXPECT_EQ(faultOf(leaf(Kind::Assign, {b}, n)), "`assign` has a value of the wrong type");
  EXPECT_EQ(faultOf(leaf(Kind::Insert, {b}, set)), "");
  EXPECT_EQ(faultOf(leaf(Kind::Insert, {n}, set)), "`insert` has a value of the wrong type");
}

TEST_F(Verifier, ChecksTests) {
  EXPECT_EQ(faultOf(around(Kind::If, {around(Kind::AndTest, {test, test}), nothing, nothing}), Stage::Order), "");
  EXPECT_EQ(faultOf(around(Kind::If, {nothing, nothing, nothing})), "`if` does not begin with a test");
  EXPECT_EQ(faultOf(around(Kind::AndTest, {test, nothing}), Stage::Order), "`all` has a part that is no test");
  EXPECT_EQ(faultOf(leaf(Kind::Assume, {n})), "`assume` has no condition");
}

TEST_F(Verifier, KeepsJumpsInALoopOfTheirFunction) {
  EXPECT_EQ(faultOf(around(Kind::While, {test, jump, nothing})), "");
  EXPECT_EQ(faultOf(leaf(Kind::Continue)), "`continue` stands in no loop");
  EXPECT_EQ(faultOf(around(Kind::While, {test, callOf(jump), nothing})), "`break` stands in no loop");
}

TEST_F(Verifier, KeepsMarksAndStepsOutOfOneStep) {
  EXPECT_EQ(faultOf(around(Kind::Atomic, {leaf(Kind::AccessMarker)}), Stage::Order), "`access` stands within one step");
  StmtRef call = callOf(leaf(Kind::Accept));
  EXPECT_EQ(faultOf(call), "");
  EXPECT_EQ(faultOf(around(Kind::Block, {call, around(Kind::Atomic, {call})})), "`accept` stands within one step");
}

TEST_F(Verifier, KeepsSharedVariablesInAtomicSteps) {
  ExprRef shared = variableExpr(newVariable("g", integer, Storage::Shared));
  for (const StmtRef &access : {assign(n, shared, {}), assign(shared, n, {})}) {
    EXPECT_EQ(faultOf(access, Stage::Unroll), "");
    EXPECT_EQ(faultOf(around(Kind::Atomic, {access}), Stage::Order), "");
    EXPECT_EQ(faultOf(access, Stage::Order), "`assign` names a shared variable outside of an atomic step");
  }
}

TEST_F(Verifier, WantsFlatTypesAfterTheLayout) {
  EXPECT_EQ(faultOf(row, Stage::Layout), "");
  EXPECT_EQ(faultOf(pair, Stage::Restart), "");
  EXPECT_EQ(faultOf(pair, Stage::Layout), "`variable` has a type that is not flat");
}

TEST_F(Verifier, LooksAtAllPartsOfAUnit) {
  std::vector<Unit> units(4);
  units[0].states.emplace_back().transitions.push_back({jump});
  units[1].operations = {around(Kind::Atomic, {jump})};
  units[2].restartStep = around(Kind::Atomic, {jump});
  units[3].condition = callOf(jump)->value();
  for (const Unit &unit : units)
    EXPECT_EQ(findViolatedInvariant(unit), "`break` stands in no loop");
}

TEST_F(Verifier, ChecksTheTargetsOfTransitions) {
  Unit unit;
  unit.states.emplace_back().transitions = {{assume(b), 0}, {assume(b), ErrorTarget}};
  EXPECT_EQ(findViolatedInvariant(unit), "");
  unit.states.front().transitions.push_back({assume(b), 1});
  EXPECT_EQ(findViolatedInvariant(unit), "a transition leads to no state");
}

} // namespace
} // namespace tenon::ir
