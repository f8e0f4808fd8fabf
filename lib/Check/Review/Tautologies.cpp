//===- Tautologies.cpp - Formulas that are true of every run --------------===//

#include "Tautologies.h"

#include "tenon/Core/Ltl/Buchi.h"
#include "tenon/Front/Sema/Model.h"

using namespace llvm;

namespace tenon {

static bool fitsInto(int &room, const TemporalFormula *formula) {
  using Op = TemporalFormula::Op;
  if (!formula)
    return true;
  // Charge more for each temporal operator and `<->`, since each can double the size of the Büchi automaton.
  room -= is_contained({Op::Next, Op::Eventually, Op::Always, Op::Until, Op::WeakUntil, Op::Iff}, formula->op) ? 6 : 1;
  return room >= 0 && fitsInto(room, formula->lhs.get()) && fitsInto(room, formula->rhs.get());
}

bool isShortFormula(const TemporalFormula &formula) {
  int room = 60;
  return fitsInto(room, &formula);
}

namespace {

/// Rewrites a formula so that its actions and fluents are independent propositions. Each truth assignment to them becomes
/// one artificial action.
class FreeAtoms {
public:
  explicit FreeAtoms(FluentTest isFixed) : isFixed(isFixed) {}

  TemporalFormulaRef rewrite(const TemporalFormula &formula) {
    using Op = TemporalFormula::Op;
    auto copy = std::make_shared<TemporalFormula>(formula);
    if (formula.op == Op::Fluent && isFixed(formula.fluent, true)) {
      copy->op = Op::True;
    } else if (formula.op == Op::Fluent && isFixed(formula.fluent, false)) {
      copy->op = Op::False;
    } else if (formula.op == Op::Fluent || formula.op == Op::Action) {
      copy->op = Op::Action;
      copy->labels = combinationsWith(formula);
    }
    for (TemporalFormulaRef *operand : {&copy->lhs, &copy->rhs})
      if (*operand)
        *operand = rewrite(**operand);
    return copy;
  }

  bool areTooMany() const { return numbers.size() > MaxAtoms; }

  Model table;

private:
  static constexpr size_t MaxAtoms = 5;

  std::vector<LabelId> combinationsWith(const TemporalFormula &atom) {
    size_t bit = numbers.try_emplace({atom.op, atom.fluent, atom.labels}, numbers.size()).first->second;
    std::vector<LabelId> labels;
    for (unsigned combination = 0; !areTooMany() && combination < 1U << MaxAtoms; ++combination)
      if ((combination >> bit & 1) != 0)
        labels.push_back(table.labels->intern("c" + std::to_string(combination)));
    return labels;
  }

  FluentTest isFixed;
  std::map<std::tuple<TemporalFormula::Op, uint32_t, std::vector<LabelId>>, size_t> numbers;
};

} // namespace

bool isTautology(const TemporalFormula &formula, FluentTest isFixed, const Budget &budget) {
  FreeAtoms atoms(isFixed);
  TemporalFormulaRef free = atoms.rewrite(formula);
  if (atoms.areTooMany())
    return false;
  Budget share;
  share.inherit(budget);
  share.limitWork(5 * WorkPerMillisecond);
  std::optional<BuchiAutomaton> violations = buchiAutomaton(atoms.table, *free, share, {.negate = true});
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
