//===- Tautologies.cpp - Formulas that are true of every run --------------===//

#include "Tautologies.h"

#include "tenon/Core/Ltl/Buchi.h"
#include "tenon/Front/Sema/Model.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static bool fitsSizeAllowance(int &room, const TemporalFormula *formula) {
  using Op = TemporalFormula::Op;
  if (!formula)
    return true;
  // Charge more for each temporal operator and `<->`, since each can double the size of the Büchi automaton.
  room -= is_contained({Op::Next, Op::Eventually, Op::Always, Op::Until, Op::WeakUntil, Op::Iff}, formula->op) ? 6 : 1;
  return room >= 0 && fitsSizeAllowance(room, formula->lhs.get()) && fitsSizeAllowance(room, formula->rhs.get());
}

bool isShortFormula(const TemporalFormula &formula) {
  int room = 60;
  return fitsSizeAllowance(room, &formula);
}

namespace {

/// Rewrites a formula so that its actions and fluents are independent propositions. Each truth assignment to them
/// becomes one artificial action.
class PropositionalAbstraction {
public:
  explicit PropositionalAbstraction(FluentTest isFixed) : isFluentConstant(isFixed) {}

  TemporalFormulaRef rewrite(const TemporalFormula &formula) {
    using Op = TemporalFormula::Op;
    auto copy = std::make_shared<TemporalFormula>(formula);
    if (formula.op == Op::Fluent && isFluentConstant(formula.fluent, true)) {
      copy->op = Op::True;
    } else if (formula.op == Op::Fluent && isFluentConstant(formula.fluent, false)) {
      copy->op = Op::False;
    } else if (formula.op == Op::Fluent || formula.op == Op::Action) {
      copy->op = Op::Action;
      copy->labels = assignmentsSatisfying(formula);
    }
    for (TemporalFormulaRef *operand : {&copy->lhs, &copy->rhs})
      if (*operand)
        *operand = rewrite(**operand);
    return copy;
  }

  bool hasTooManyAtoms() const { return bitOfAtom.size() > tuning::MaxTautologyAtoms; }

  Model syntheticModel;

private:
  std::vector<LabelId> assignmentsSatisfying(const TemporalFormula &atom) {
    size_t bit = bitOfAtom.try_emplace({atom.op, atom.fluent, atom.labels}, bitOfAtom.size()).first->second;
    std::vector<LabelId> labels;
    for (unsigned combination = 0; !hasTooManyAtoms() && combination < 1U << tuning::MaxTautologyAtoms; ++combination)
      if ((combination >> bit & 1) != 0)
        labels.push_back(syntheticModel.labels->intern("c" + std::to_string(combination)));
    return labels;
  }

  FluentTest isFluentConstant;
  std::map<std::tuple<TemporalFormula::Op, uint32_t, std::vector<LabelId>>, size_t> bitOfAtom;
};

} // namespace

bool isTautology(const TemporalFormula &formula, FluentTest isFixed, const Budget &budget) {
  PropositionalAbstraction atoms(isFixed);
  TemporalFormulaRef free = atoms.rewrite(formula);
  if (atoms.hasTooManyAtoms())
    return false;
  Budget share;
  share.inherit(budget);
  share.limitWork(5 * WorkPerMillisecond);
  std::optional<BuchiAutomaton> violations = buchiAutomaton(atoms.syntheticModel, *free, share, {.negate = true});
  return violations && violations->isEmpty();
}

bool isDecidedByFirstState(const TemporalFormula &formula, bool value, FluentTest isAtFirst) {
  using Op = TemporalFormula::Op;
  auto left = [&](bool wanted) { return isDecidedByFirstState(*formula.lhs, wanted, isAtFirst); };
  auto right = [&](bool wanted) { return isDecidedByFirstState(*formula.rhs, wanted, isAtFirst); };
  switch (formula.op) {
  case Op::True:
  case Op::False:
    return value == (formula.op == Op::True);
  case Op::Fluent:
    return isAtFirst(formula.fluent, value);
  case Op::Not:
    return left(!value);
  case Op::Eventually:
    return value && left(true);
  case Op::Always:
    return !value && left(false);
  case Op::And:
    return value ? left(true) && right(true) : left(false) || right(false);
  case Op::Or:
    return value ? left(true) || right(true) : left(false) && right(false);
  case Op::Implies:
    return value ? left(false) || right(true) : left(true) && right(false);
  case Op::Until:
  case Op::WeakUntil:
    return value ? right(true) : left(false) && right(false);
  case Op::Action:
  case Op::Next:
  case Op::Iff:
    return false;
  }
  llvm_unreachable("all operators are covered");
}

} // namespace tenon
