//===- NumberUses.cpp - How the rules use their integers ------------------===//

#include "NumberUses.h"

#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon {

namespace {

class UseCollector {
public:
  UseCollector(const FamilySystem &system, const Budget &budget) : system(system), meter(budget) {
    uses.holders = 2 * system.fields.size();
  }

  std::optional<NumberUses> run() {
    look(system.initially);
    for (auto [number, field] : enumerate(system.fields))
      if (field.initial && field.isRelevant)
        update(number, field.initial);
    for (const FamilyRule &rule : system.rules) {
      holders.clear();
      seen.clear();
      for (auto [mover, family] : enumerate(rule.movers))
        holders[system.moverPosition(mover)] = system.families[family].position;
      look(rule.guard);
      for (const FamilyRule::Update &one : rule.updates)
        update(one.field, one.value);
    }
    return meter.isStopped() ? std::nullopt : std::optional(std::move(uses));
  }

private:
  static constexpr Work WorkOfUse = 500, WorkOfPart = 100;

  using Holder = NumberUses::Holder;
  using Kind = NumberUses::Kind;

  /// The sum `constant + coefficientOfN * N`, plus multiples of quantities. A quantity may occur twice, because all elements of an array are one quantity.
  struct Sum {
    SmallVector<std::pair<Holder, int64_t>, 2> multiples = {};
    int64_t sizes = 0, constant = 0;
  };

  Holder holderOf(Term term) {
    Term variable = term->op() == TermOp::Select ? term->operand(0) : term;
    if (variable->op() == TermOp::Variable && variable->variable() < FirstInput)
      return variable->variable();
    auto [entry, isNew] = holders.try_emplace(term, uses.holders);
    uses.holders += isNew;
    return entry->second;
  }

  Sum plus(Sum sum, Term term, int64_t sign) {
    LinearForm form = linearForm(term);
    sum.constant += sign * trackedNumber(form.constant).value_or(0);
    for (const auto &[part, factor] : make_second_range(form.parts)) {
      int64_t multiple = sign * trackedNumber(factor).value_or(1);
      if (Holder holder = holderOf(part); holder == FamilySystem::SizeField)
        sum.sizes += multiple;
      else
        sum.multiples.emplace_back(holder, multiple);
    }
    return sum;
  }

  void meet(Kind kind, Holder left, Term right) { note(kind, plus({{{left, 1}}}, right, -1)); }
  /// Records a comparison of `left` and `right`. For Kind::Inequality, it is `left + gap <= right`.
  void compare(Kind kind, Term left, Term right, int64_t gap = 0) {
    note(kind, plus(plus({.constant = gap}, left, 1), right, -1));
  }

  /// Records that a rule uses the relation `sum == 0`, or `sum <= 0` for Kind::Inequality.
  void note(Kind kind, Sum sum) {
    meter.count(WorkOfUse);
    if (sum.multiples.empty() && sum.sizes != 0)
      sum.multiples.emplace_back(FamilySystem::SizeField, std::exchange(sum.sizes, 0));
    if (sum.multiples.empty())
      return;
    auto [left, factor] = sum.multiples.front();
    int64_t value = factor > 0 ? divideFloorSigned(-sum.constant, factor) : divideCeilSigned(-sum.constant, factor);
    bool isPlain = sum.multiples.size() == 2 && sum.multiples.back().second == -factor && sum.sizes == 0;
    for (Holder right : make_first_range(drop_begin(sum.multiples)))
      uses.links.push_back({kind, left, right, value, !isPlain});
    if (isPlain)
      return;
    NumberWindow window{value - (kind != Kind::Order || factor < 0), value + (kind != Kind::Order || factor > 0)};
    uses.constantUses.push_back({kind, left, sum.sizes != 0, window});
  }

  void assign(Holder target, Term value) {
    if (value->op() != TermOp::IfThenElse)
      return meet(Kind::Assign, target, value);
    if (!assigned.insert({target, value}).second)
      return;
    assign(target, value->operand(1));
    assign(target, value->operand(2));
  }

  void update(FieldId field, Term value) {
    holders[system.elementIndex] = indexHolderOf(field, system);
    assigned.clear();
    look(value);
    if (value->sort() == Sort::integer() && !meter.isStopped())
      assign(field, value);
  }

  void look(Term whole) {
    if (meter.isStopped())
      return;
    for (Term part : subtermsOf(whole)) {
      if (!meter.spend(WorkOfPart))
        return;
      // Skip subterms seen before, since array elements share many. Those that mention `elementIndex` must be visited again, because it denotes another array's index in each update.
      if (!part->mentionsIndex(system.elementIndex) && !seen.insert(part).second)
        continue;
      TermOp op = part->op();
      if (op == TermOp::Select)
        meet(Kind::Index, indexHolderOf(part->operand(0)->variable(), system), part->operand(1));
      else if (isBinder(op))
        lookAtBinder(part);
      else if (part->operands().empty() || part->operands().back()->sort() != Sort::integer())
        continue;
      else if (op == TermOp::Equal || op == TermOp::Less || op == TermOp::LessEqual)
        compare(op == TermOp::Equal ? Kind::Equal : Kind::Order, part->operand(0), part->operand(1),
                op == TermOp::Less);
      else if (op == TermOp::IfThenElse)
        assign(holderOf(part), part);
      else if (op == TermOp::Remainder && !isConstant(part->operand(1)))
        lookAtRing(part);
      else if (part->sort() != Sort::integer() || linearForm(part).parts.contains(part->id()))
        lookAtOperator(part);
    }
  }

  void lookAtBinder(Term binder) {
    BinderParts parts(binder);
    compare(Kind::Order, parts.low, parts.index);
    compare(Kind::Order, parts.index, parts.high);
    if (binder->op() == TermOp::Exists)
      return;
    assign(holderOf(binder), parts.body);
    if (parts.otherwise)
      assign(holderOf(binder), parts.otherwise);
  }

  /// Records a remainder such as `(i + 1) % N` as a step around a ring: the result equals the dividend, or is 0 once the dividend reaches N.
  void lookAtRing(Term remainder) {
    meet(Kind::Equal, holderOf(remainder), remainder->operand(0));
    compare(Kind::Order, remainder->operand(1), remainder->operand(0));
    uses.constantUses.push_back({Kind::Equal, holderOf(remainder), false, {-1, 1}});
  }

  void lookAtOperator(Term result) {
    uses.nonlinearHolders.push_back(holderOf(result));
    for (Term operand : result->operands()) {
      Sum sum = operand->sort() == Sort::integer() ? plus({}, operand, 1) : Sum();
      append_range(uses.nonlinearHolders, make_first_range(sum.multiples));
      if (isConstant(operand) && result->op() == TermOp::Remainder)
        uses.constantUses.push_back({Kind::Assign, holderOf(result), false, {-1, std::abs(sum.constant)}});
    }
  }

  const FamilySystem &system;
  WorkMeter meter;
  NumberUses uses;
  DenseMap<Term, Holder> holders; ///< The quantity of each subterm of the current rule.
  DenseSet<Term> seen;            ///< The visited subterms of the current rule.
  DenseSet<std::pair<Holder, Term>> assigned;
};

} // namespace

std::optional<NumberUses> numberUsesOf(const FamilySystem &system, const Budget &budget) {
  return UseCollector(system, budget).run();
}

} // namespace tenon
