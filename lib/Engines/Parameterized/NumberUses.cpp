//===- NumberUses.cpp - How the rules use their integers ------------------===//

#include "NumberUses.h"

#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon {

namespace {

class UseCollector {
public:
  UseCollector(const FamilySystem &system, const Budget &budget) : system(system), meter(budget) {
    uses.quantityCount = 2 * system.fields.size();
  }

  std::optional<NumberUses> run() {
    visitSubterms(system.initially);
    for (auto [number, field] : enumerate(system.fields))
      if (field.initial && field.isRelevant)
        visitFieldUpdate(number, field.initial);
    for (const FamilyRule &rule : system.rules) {
      quantityOfTerm.clear();
      visitedTerms.clear();
      for (auto [mover, family] : enumerate(rule.participantFamilies))
        quantityOfTerm[system.participantThreadIndex(mover)] = system.families[family].threadIndexField;
      visitSubterms(rule.guard);
      for (const FamilyRule::Update &one : rule.updates)
        visitFieldUpdate(one.field, one.value);
    }
    return meter.isStopped() ? std::nullopt : std::optional(std::move(uses));
  }

private:
  using Quantity = NumberUses::Quantity;
  using Kind = NumberUses::Kind;

  /// The sum `constant + coefficientOfN * N`, plus multiples of quantities. A quantity may occur twice, because all
  /// elements of an array are one quantity.
  struct Sum {
    SmallVector<std::pair<Quantity, int64_t>, 2> multiples = {};
    int64_t coefficientOfN = 0, constant = 0;
  };

  Quantity quantityOf(Term term) {
    Term variable = term->op() == TermOp::Select ? term->operand(0) : term;
    if (variable->op() == TermOp::Variable && variable->variable() < FirstInput)
      return variable->variable();
    auto [entry, isNew] = quantityOfTerm.try_emplace(term, uses.quantityCount);
    uses.quantityCount += isNew;
    return entry->second;
  }

  Sum plus(Sum sum, Term term, int64_t sign) {
    LinearForm form = linearForm(term);
    sum.constant += sign * toInt64IfTracked(form.constant).value_or(0);
    for (const auto &[part, factor] : make_second_range(form.parts)) {
      int64_t multiple = sign * toInt64IfTracked(factor).value_or(1);
      if (Quantity quantity = quantityOf(part); quantity == FamilySystem::SizeField)
        sum.coefficientOfN += multiple;
      else
        sum.multiples.emplace_back(quantity, multiple);
    }
    return sum;
  }

  void recordUseWithTerm(Kind kind, Quantity left, Term right) {
    recordLinearRelation(kind, plus({{{left, 1}}}, right, -1));
  }
  /// Records a comparison of `left` and `right`. For Kind::Inequality, it is `left + gap <= right`.
  void recordComparison(Kind kind, Term left, Term right, int64_t gap = 0) {
    recordLinearRelation(kind, plus(plus({.constant = gap}, left, 1), right, -1));
  }

  /// Records that a rule uses the relation `sum == 0`, or `sum <= 0` for Kind::Inequality.
  void recordLinearRelation(Kind kind, Sum sum) {
    meter.count(tuning::WorkPerIntegerUse);
    if (sum.multiples.empty() && sum.coefficientOfN != 0)
      sum.multiples.emplace_back(FamilySystem::SizeField, std::exchange(sum.coefficientOfN, 0));
    if (sum.multiples.empty())
      return;
    auto [left, factor] = sum.multiples.front();
    int64_t value = factor > 0 ? divideFloorSigned(-sum.constant, factor) : divideCeilSigned(-sum.constant, factor);
    bool isPlain = sum.multiples.size() == 2 && sum.multiples.back().second == -factor && sum.coefficientOfN == 0;
    for (Quantity right : make_first_range(drop_begin(sum.multiples)))
      uses.links.push_back({kind, left, right, value, !isPlain});
    if (isPlain)
      return;
    NumberWindow window{value - (kind != Kind::Inequality || factor < 0),
                        value + (kind != Kind::Inequality || factor > 0)};
    uses.constantUses.push_back({kind, left, sum.coefficientOfN != 0, window});
  }

  void recordAssignment(Quantity target, Term value) {
    if (value->op() != TermOp::IfThenElse)
      return recordUseWithTerm(Kind::Assign, target, value);
    if (!recordedAssignments.insert({target, value}).second)
      return;
    recordAssignment(target, value->operand(1));
    recordAssignment(target, value->operand(2));
  }

  void visitFieldUpdate(FieldId field, Term value) {
    quantityOfTerm[system.elementIndex] = indexQuantityOf(field, system);
    recordedAssignments.clear();
    visitSubterms(value);
    if (value->sort() == Sort::integer() && !meter.isStopped())
      recordAssignment(field, value);
  }

  void visitSubterms(Term whole) {
    if (meter.isStopped())
      return;
    for (Term part : subtermsOf(whole)) {
      if (!meter.spend(tuning::WorkPerIntegerUseSubterm))
        return;
      // Skip subterms seen before, since array elements share many. Those that mention `elementIndex` must be visited
      // again, because it denotes another array's index in each update.
      if (!part->mentionsIndex(system.elementIndex) && !visitedTerms.insert(part).second)
        continue;
      TermOp op = part->op();
      if (op == TermOp::Select)
        recordUseWithTerm(Kind::Index, indexQuantityOf(part->operand(0)->variable(), system), part->operand(1));
      else if (isBinder(op))
        visitBinder(part);
      else if (part->operands().empty() || part->operands().back()->sort() != Sort::integer())
        continue;
      else if (op == TermOp::Equal || op == TermOp::Less || op == TermOp::LessEqual)
        recordComparison(op == TermOp::Equal ? Kind::Equal : Kind::Inequality, part->operand(0), part->operand(1),
                         op == TermOp::Less);
      else if (op == TermOp::IfThenElse)
        recordAssignment(quantityOf(part), part);
      else if (op == TermOp::Remainder && !isConstant(part->operand(1)))
        visitRemainder(part);
      else if (part->sort() != Sort::integer() || linearForm(part).parts.contains(part->id()))
        visitNonlinearOperator(part);
    }
  }

  void visitBinder(Term binder) {
    BinderParts parts(binder);
    recordComparison(Kind::Inequality, parts.low, parts.index);
    recordComparison(Kind::Inequality, parts.index, parts.high);
    if (binder->op() == TermOp::Exists)
      return;
    recordAssignment(quantityOf(binder), parts.body);
    if (parts.otherwise)
      recordAssignment(quantityOf(binder), parts.otherwise);
  }

  /// Records a remainder such as `(i + 1) % N` as a step around a ring: the result equals the dividend, or is 0 once
  /// the dividend reaches N.
  void visitRemainder(Term remainder) {
    recordUseWithTerm(Kind::Equal, quantityOf(remainder), remainder->operand(0));
    recordComparison(Kind::Inequality, remainder->operand(1), remainder->operand(0));
    uses.constantUses.push_back({Kind::Equal, quantityOf(remainder), false, {-1, 1}});
  }

  void visitNonlinearOperator(Term result) {
    uses.nonlinearQuantities.push_back(quantityOf(result));
    for (Term operand : result->operands()) {
      Sum sum = operand->sort() == Sort::integer() ? plus({}, operand, 1) : Sum();
      append_range(uses.nonlinearQuantities, make_first_range(sum.multiples));
      if (isConstant(operand) && result->op() == TermOp::Remainder)
        uses.constantUses.push_back({Kind::Assign, quantityOf(result), false, {-1, std::abs(sum.constant)}});
    }
  }

  const FamilySystem &system;
  WorkMeter meter;
  NumberUses uses;
  DenseMap<Term, Quantity> quantityOfTerm; ///< The quantity of each subterm of the current rule.
  DenseSet<Term> visitedTerms;             ///< The visited subterms of the current rule.
  DenseSet<std::pair<Quantity, Term>> recordedAssignments;
};

} // namespace

std::optional<NumberUses> numberUsesOf(const FamilySystem &system, const Budget &budget) {
  return UseCollector(system, budget).run();
}

} // namespace tenon
