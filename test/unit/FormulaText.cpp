//===- FormulaText.cpp - Temporal formulas as text ------------------------===//

#include "FormulaText.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace tenon {

using Op = TemporalFormula::Op;

static StringRef binaryOperator(Op op) {
  switch (op) {
  case Op::And:
    return " && ";
  case Op::Or:
    return " || ";
  case Op::Implies:
    return " -> ";
  case Op::Iff:
    return " <-> ";
  case Op::Until:
    return " U ";
  case Op::WeakUntil:
    return " W ";
  default:
    return "";
  }
}

static void printLabels(const Model &model, ArrayRef<LabelId> labels, raw_ostream &os) {
  if (labels.size() != 1)
    os << '{';
  ListSeparator separator(", ");
  for (LabelId label : labels)
    os << separator << model.labels->text(label);
  if (labels.size() != 1)
    os << '}';
}

static void print(const Model &model, const TemporalFormula &formula, raw_ostream &os) {
  switch (formula.op) {
  case Op::True:
  case Op::False:
    os << "rigid " << (formula.op == Op::True ? 1 : 0);
    return;
  case Op::Action:
    printLabels(model, formula.labels, os);
    return;
  case Op::Fluent:
    os << model.fluents[formula.fluent].name;
    return;
  case Op::Not:
    os << '!';
    break;
  case Op::Next:
    os << "X ";
    break;
  case Op::Eventually:
    os << "<>";
    break;
  case Op::Always:
    os << "[]";
    break;
  default:
    os << '(';
    print(model, *formula.lhs, os);
    os << binaryOperator(formula.op);
    print(model, *formula.rhs, os);
    os << ')';
    return;
  }
  print(model, *formula.lhs, os);
}

std::string formulaText(const Model &model, const TemporalFormula &formula) {
  std::string text;
  raw_string_ostream os(text);
  print(model, formula, os);
  return text;
}

static TemporalFormulaRef make(Op op, TemporalFormulaRef lhs = nullptr, TemporalFormulaRef rhs = nullptr) {
  auto formula = std::make_shared<TemporalFormula>();
  formula->op = op;
  formula->lhs = std::move(lhs);
  formula->rhs = std::move(rhs);
  return formula;
}

static TemporalFormulaRef literal(const StepAlphabet &steps, const LtlPool::Node &node) {
  auto formula = std::make_shared<TemporalFormula>();
  if (node.kind == LtlPool::Kind::Fluent) {
    formula->op = Op::Fluent;
    formula->fluent = steps.modelFluent(node.fluent);
    return node.negated ? make(Op::Not, formula) : formula;
  }
  if (node.letters.none() || node.letters.all())
    return make(node.letters.none() ? Op::False : Op::True);
  formula->op = Op::Action;
  bool negated = node.letters[OtherLetter];
  for (Letter letter = OtherLetter + 1; letter < steps.size(); ++letter)
    if (node.letters[letter] != negated)
      llvm::append_range(formula->labels, steps.labels(letter));
  return negated ? make(Op::Not, formula) : formula;
}

TemporalFormulaRef toTemporalFormula(const LtlPool &pool, LtlId id) {
  using Kind = LtlPool::Kind;
  const LtlPool::Node &node = pool[id];
  auto sub = [&](unsigned i) { return toTemporalFormula(pool, node.operands[i]); };
  switch (node.kind) {
  case Kind::Letters:
  case Kind::Fluent:
    return literal(pool.alphabet(), node);
  case Kind::Next:
    return make(Op::Next, sub(0));
  case Kind::And:
  case Kind::Or: {
    TemporalFormulaRef result = sub(0);
    for (unsigned i = 1; i < node.operands.size(); ++i)
      result = make(node.kind == Kind::And ? Op::And : Op::Or, result, sub(i));
    return result;
  }
  case Kind::Until:
    return pool.isEventually(id) ? make(Op::Eventually, sub(1)) : make(Op::Until, sub(0), sub(1));
  case Kind::WeakUntil:
    return pool.isAlways(id) ? make(Op::Always, sub(0)) : make(Op::WeakUntil, sub(0), sub(1));
  }
  llvm_unreachable("all kinds of formula are covered");
}

} // namespace tenon
