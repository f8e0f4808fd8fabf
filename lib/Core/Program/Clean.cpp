//===- Clean.cpp - Removing what does not matter --------------------------===//

#include "tenon/Core/Program/Clean.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Support/Numbers.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

using namespace tenon;

//===----------------------------------------------------------------------===//
// Intervals
//===----------------------------------------------------------------------===//

namespace {

using Bound = std::optional<Rational>;

Bound plus(const Bound &a, const Bound &b) {
  return a && b ? Bound(Rational(a->numerator + b->numerator)) : std::nullopt;
}
Bound negated(const Bound &a) {
  return a ? Bound(Rational(-a->numerator)) : std::nullopt;
}
Bound least(const Bound &a, const Bound &b) {
  return a && b ? (*b < *a ? b : a) : std::nullopt;
}
Bound greatest(const Bound &a, const Bound &b) {
  return a && b ? (*a < *b ? b : a) : std::nullopt;
}
bool isNotNegative(const Bound &low) {
  return low && low->numerator >= 0;
}

TermBounds product(const TermBounds &a, const TermBounds &b) {
  if (!a.low || !a.high || !b.low || !b.high)
    return {};
  TermBounds result;
  for (const Bound *x : {&a.low, &a.high})
    for (const Bound *y : {&b.low, &b.high}) {
      if (!isComputable(TermOp::Multiply, Sort::integer(), {&**x, &**y}))
        return {};
      Rational corner = (*x)->numerator * (*y)->numerator;
      result.low = result.low ? least(result.low, corner) : corner;
      result.high = result.high ? greatest(result.high, corner) : corner;
    }
  return result;
}

/// Of `a / b` or `a % b` with a positive constant `b`.
TermBounds division(TermOp op, const TermBounds &a, const Rational &divisor) {
  if (op == TermOp::Divide) {
    auto divide = [&](const Bound &bound) {
      return bound ? Bound(Rational(truncatingQuotient(bound->numerator, divisor.numerator))) : std::nullopt;
    };
    return {divide(a.low), divide(a.high)};
  }
  Rational largest = divisor.numerator - 1;
  TermBounds result{Rational(), largest};
  if (!isNotNegative(a.low))
    result.low = negated(largest);
  else if (a.high && *a.high < largest)
    result.high = a.high;
  return result;
}

TermBounds hull(const TermBounds &a, const TermBounds &b) {
  return {least(a.low, b.low), greatest(a.high, b.high)};
}

TermBounds intersection(const TermBounds &a, const TermBounds &b) {
  return {!a.low || (b.low && *a.low < *b.low) ? b.low : a.low,
          !a.high || (b.high && *b.high < *a.high) ? b.high : a.high};
}

TermBounds withZero(const TermBounds &a) {
  return hull(a, {Rational(), Rational()});
}

TermBounds withNegatives(const TermBounds &a) {
  return hull(a, {negated(a.high), negated(a.low)});
}

/// Of `a & b`, `a | b` or `a ^ b`.
TermBounds digitwise(TermOp op, const TermBounds &a, const TermBounds &b) {
  for (const TermBounds *mask : {&b, &a})
    if (op == TermOp::BitAnd && isNotNegative(mask->low) && mask->high)
      return {Rational(), mask->high};
  Bound largest = withNegatives(hull(a, b)).high;
  if (!largest)
    return {};
  Integer limit = powerOfTwo(digitCountOf(largest->numerator));
  return {Rational(isNotNegative(a.low) && isNotNegative(b.low) ? Integer(0) : -limit), Rational(limit - 1)};
}

TermBounds shiftedRight(const TermBounds &a, const TermBounds &distance) {
  TermBounds result = withZero(a);
  if (result.high && isNotNegative(distance.low))
    result.high = applyScalar(TermOp::ShiftRight, Sort::integer(), {&*result.high, &*distance.low});
  return result;
}

/// Of `a << b` or `a ** b`.
TermBounds growth(TermOp op, const TermBounds &a, const TermBounds &b) {
  Rational one = Integer(1);
  Bound base = greatest(withNegatives(a).high, one);
  if (!base || !b.high || !isComputable(op, Sort::integer(), {&*base, &*b.high}))
    return {};
  TermBounds result{Rational(), applyScalar(op, Sort::integer(), {&*base, &*b.high})};
  return isNotNegative(a.low) ? result : withNegatives(result);
}

} // namespace

class tenon::TermIntervals {
public:
  explicit TermIntervals(llvm::ArrayRef<ProgramVariable> table) : variables(table) {}

  TermBounds of(Term term) {
    auto known = intervals.find(term);
    if (known != intervals.end())
      return known->second;
    TermBounds interval = compute(term);
    if (term->sort().kind == SortKind::Bits)
      interval = withinWidth(interval, term->sort().width);
    if (auto limits = assumed.find(term); limits != assumed.end())
      interval = intersection(interval, limits->second);
    intervals[term] = interval;
    return interval;
  }

  TermBounds assume(Term term, const TermBounds &limits) {
    TermBounds before = of(term), after = intersection(before, limits);
    if (before.low != after.low || before.high != after.high) {
      assumed[term] = after;
      intervals.clear();
    }
    return after;
  }

private:
  static TermBounds withinWidth(const TermBounds &interval, unsigned width) {
    Rational largest = powerOfTwo(width) - 1;
    if (isNotNegative(interval.low) && interval.high && !(largest < *interval.high))
      return interval;
    return {Rational(), largest};
  }

  TermBounds ofVariable(VariableId id) const {
    id = declaredVariable(id);
    return id < variables.size() ? TermBounds{variables[id].low, variables[id].high} : TermBounds();
  }

  TermBounds ofSum(const BinderParts &sum) {
    TermBounds index = of(sum.index);
    Bound low = index.low ? index.low : of(sum.low).low, high = index.high ? index.high : of(sum.high).high;
    return product(withZero({Rational(), plus(plus(high, negated(low)), Rational(Integer(1)))}), of(sum.body));
  }

  /// Of the elements of an array. A chain of stores may be long.
  TermBounds ofStores(Term array) {
    TermBounds stored = of(array->operand(2));
    for (; array->op() == TermOp::Store && !intervals.contains(array); array = array->operand(0))
      stored = hull(stored, of(array->operand(2)));
    return hull(stored, of(array));
  }

  /// A choice that compares its two values is their minimum or maximum.
  TermBounds ofChoice(Term choice) {
    Term test = choice->operand(0), a = choice->operand(1), b = choice->operand(2);
    TermBounds both = hull(of(a), of(b));
    if (test->op() != TermOp::Less && test->op() != TermOp::LessEqual)
      return both;
    if (test->operand(0) == a && test->operand(1) == b)
      return {both.low, intersection(of(a), of(b)).high};
    if (test->operand(0) == b && test->operand(1) == a)
      return {intersection(of(a), of(b)).low, both.high};
    return both;
  }

  /// Of the operators whose bounds are known only for the sort Int.
  TermBounds ofInteger(Term term) {
    auto operand = [&](unsigned position) { return of(term->operand(position)); };
    switch (term->op()) {
    case TermOp::Sum:
      return ofSum(BinderParts(term));
    case TermOp::Minimum:
    case TermOp::Maximum:
      return withZero(of(BinderParts(term).body));
    case TermOp::First:
      return hull(of(BinderParts(term).body), of(BinderParts(term).otherwise));
    case TermOp::BitAnd:
    case TermOp::BitOr:
    case TermOp::BitXor:
      return digitwise(term->op(), operand(0), operand(1));
    case TermOp::BitNot:
      return {plus(negated(operand(0).high), Rational(Integer(-1))),
              plus(negated(operand(0).low), Rational(Integer(-1)))};
    case TermOp::ShiftLeft:
    case TermOp::Power:
      return growth(term->op(), operand(0), operand(1));
    case TermOp::Remainder:
      return withZero(operand(0));
    case TermOp::Divide:
      return isNotNegative(operand(1).low) ? withZero(operand(0)) : withNegatives(operand(0));
    default:
      return {};
    }
  }

  TermBounds compute(Term term) {
    switch (term->op()) {
    case TermOp::Constant:
      return {term->constant(), term->constant()};
    case TermOp::Variable:
      return ofVariable(term->variable());
    case TermOp::Select:
    case TermOp::Fill:
      return of(term->operand(0));
    case TermOp::Store:
      return ofStores(term);
    case TermOp::Copy:
      return hull(of(CopyParts(term).array), of(CopyParts(term).source));
    case TermOp::Tabulate:
      return of(term->operand(1));
    case TermOp::Index:
      return {term->range().least, term->range().most};
    case TermOp::Result:
      return {carriedBy(term).index->range().least, carriedBy(term).index->range().most};
    case TermOp::Add: {
      TermBounds sum{Rational(), Rational()};
      for (Term operand : term->operands()) {
        TermBounds part = of(operand);
        sum = {plus(sum.low, part.low), plus(sum.high, part.high)};
      }
      return sum;
    }
    case TermOp::Negate: {
      TermBounds a = of(term->operand(0));
      return {negated(a.high), negated(a.low)};
    }
    case TermOp::Multiply:
      return product(of(term->operand(0)), of(term->operand(1)));
    case TermOp::Divide:
    case TermOp::Remainder: {
      Term divisor = term->operand(1);
      if (divisor->op() != TermOp::Constant || divisor->constant().numerator <= 0)
        break;
      return division(term->op(), of(term->operand(0)), divisor->constant());
    }
    case TermOp::ShiftRight:
      return shiftedRight(of(term->operand(0)), of(term->operand(1)));
    case TermOp::IfThenElse:
      return ofChoice(term);
    case TermOp::BitsToInt:
      return of(term->operand(0));
    default:
      break;
    }
    return term->sort().kind == SortKind::Int ? ofInteger(term) : TermBounds();
  }

  llvm::ArrayRef<ProgramVariable> variables;
  llvm::DenseMap<Term, TermBounds> intervals, assumed;
};

namespace {

bool hasInterval(Term term) {
  return term->sort().kind == SortKind::Int || term->sort().kind == SortKind::Bits;
}

bool isBelow(const Bound &high, const Bound &low) {
  return high && low && *high < *low;
}
bool isAtMost(const Bound &high, const Bound &low) {
  return high && low && !(*low < *high);
}

/// Whether a comparison is the same for all values, and which.
std::optional<bool> decide(Term term, TermIntervals &analysis) {
  bool isComparison = term->op() == TermOp::Less || term->op() == TermOp::LessEqual || term->op() == TermOp::Equal;
  if (!isComparison || !hasInterval(term->operand(0)))
    return std::nullopt;
  TermBounds a = analysis.of(term->operand(0)), b = analysis.of(term->operand(1));
  if (term->op() == TermOp::Equal && isAtMost(a.high, b.low) && isAtMost(b.high, a.low))
    return true;
  if (term->op() == TermOp::Equal)
    return isBelow(a.high, b.low) || isBelow(b.high, a.low) ? std::optional(false) : std::nullopt;
  bool strict = term->op() == TermOp::Less;
  if (strict ? isBelow(a.high, b.low) : isAtMost(a.high, b.low))
    return true;
  if (strict ? isAtMost(b.high, a.low) : isBelow(b.high, a.low))
    return false;
  return std::nullopt;
}

} // namespace

TermBounds tenon::boundsOf(Term term, llvm::ArrayRef<ProgramVariable> variables) {
  return isConstant(term) ? TermBounds{term->constant(), term->constant()} : TermIntervals(variables).of(term);
}

RangeSimplifier::RangeSimplifier(llvm::ArrayRef<ProgramVariable> variables, TermContext &terms)
    : terms(terms), analysis(std::make_unique<TermIntervals>(variables)) {}
RangeSimplifier::~RangeSimplifier() = default;

TermBounds RangeSimplifier::bounds(Term term) {
  return analysis->of(term);
}

bool RangeSimplifier::assume(Term number, const TermBounds &limits) {
  TermBounds left = analysis->assume(number, limits);
  if (isBelow(left.high, left.low))
    return false;
  if (number->op() != TermOp::Add || number->sort().kind != SortKind::Int)
    return true;
  for (auto [position, summand] : llvm::enumerate(number->operands().take_front(tuning::MaxSummandsNarrowedByBound))) {
    TermBounds rest = left;
    for (auto [otherPosition, other] : llvm::enumerate(number->operands()))
      if (otherPosition != position)
        rest = {plus(rest.low, negated(bounds(other).high)), plus(rest.high, negated(bounds(other).low))};
    if (!isConstant(summand) && !assume(summand, rest))
      return false;
  }
  return true;
}

bool RangeSimplifier::assume(Term condition) {
  if (condition->op() == TermOp::And)
    return llvm::all_of(condition->operands(), [this](Term part) { return assume(part); });
  bool isNegated = condition->op() == TermOp::Not;
  Term test = isNegated ? condition->operand(0) : condition;
  if (!llvm::is_contained({TermOp::Less, TermOp::LessEqual, TermOp::Equal}, test->op()) ||
      !hasInterval(test->operand(0)))
    return true;
  Term left = test->operand(isNegated), right = test->operand(!isNegated);
  auto assumeOrder = [this](Term lower, Term higher, bool isStrict) {
    Rational gap = Integer(isStrict);
    return assume(lower, {std::nullopt, plus(bounds(higher).high, negated(gap))}) &&
           assume(higher, {plus(bounds(lower).low, gap), std::nullopt});
  };
  if (test->op() != TermOp::Equal)
    return assumeOrder(left, right, (test->op() == TermOp::Less) != isNegated);
  if (!isNegated)
    return assume(left, bounds(right)) && assume(right, bounds(left));
  if (isAtMost(bounds(right).high, bounds(left).low))
    std::swap(left, right);
  return !isAtMost(bounds(left).high, bounds(right).low) || assumeOrder(left, right, /*isStrict=*/true);
}

Term tenon::simplifiedByRanges(Term term, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms) {
  return RangeSimplifier(variables, terms).simplified(term);
}

Term RangeSimplifier::simplified(Term term) {
  llvm::SmallVector<Term, 8> operands;
  // Each entry has a term, and the number of its operands that have been looked at.
  for (llvm::SmallVector<std::pair<Term, size_t>, 16> path{{term, 0}}; !path.empty();) {
    Term node = path.back().first;
    if (size_t next = path.back().second++; next < node->operands().size()) {
      if (!simplifiedTermCache.contains(node->operand(next)))
        path.emplace_back(node->operand(next), 0);
      continue;
    }
    path.pop_back();
    Term result = node;
    if (!node->operands().empty()) {
      operands.clear();
      for (Term operand : node->operands())
        operands.push_back(simplifiedTermCache.lookup(operand));
      if (node->operands() != llvm::ArrayRef<Term>(operands))
        result = terms.make(node->op(), operands, node->sort());
    }
    if (std::optional<bool> decided = decide(result, *analysis))
      result = terms.boolean(*decided);
    simplifiedTermCache[node] = result;
  }
  return simplifiedTermCache.lookup(term);
}

//===----------------------------------------------------------------------===//
// Cleaning
//===----------------------------------------------------------------------===//

static bool isSame(const ProgramTransition &a, const ProgramTransition &b) {
  return a.from == b.from && a.to == b.to && a.action == b.action && a.isUnfair == b.isUnfair &&
         a.isRestart == b.isRestart && a.isPartialStep == b.isPartialStep;
}

/// Simplifies conditions; drops steps that are never possible.
static void simplify(Program &program, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms) {
  std::vector<ProgramTransition> kept;
  llvm::DenseMap<std::tuple<Location, LabelId, Term>, llvm::SmallVector<size_t, 1>> alike;
  RangeSimplifier ranges(variables, terms);
  for (ProgramTransition &transition : program.transitions) {
    ProgramAction &action = transition.action;
    for (Term *condition : {&action.guard, &action.defined, &action.guardAfter, &action.definedAfter}) {
      if (*condition)
        *condition = ranges.simplified(*condition);
      if (*condition == terms.boolean(true) && (condition != &action.guard || action.kind != ActionKind::Constraint))
        *condition = nullptr;
    }
    // An operation that is never enabled still takes the calls that have failed, so it refuses the others only later.
    if (isAnswerToCall(action) && action.guard == terms.boolean(false)) {
      action.guardAfter = std::exchange(action.guard, nullptr);
      action.definedAfter = nullptr;
    }
    bool isClosed = action.secondHalfOrWhole().guard == terms.boolean(false);
    if (isClosed && !action.secondHalfOrWhole().defined)
      continue;
    // A step that can only fail must not keep its target, or the END behind it, in the program.
    if ((isClosed || action.secondHalfOrWhole().guardAfter == terms.boolean(false)) && transition.to != ErrorLocation)
      transition.to = transition.from;
    llvm::SmallVector<size_t, 1> &earlier = alike[{transition.from, action.label, action.guard}];
    if (llvm::any_of(earlier, [&](size_t position) { return isSame(kept[position], transition); }))
      continue;
    earlier.push_back(kept.size());
    kept.push_back(std::move(transition));
  }
  program.transitions = std::move(kept);
}

Program tenon::cleaned(Program program, llvm::ArrayRef<ProgramVariable> variables, TermContext &terms) {
  simplify(program, variables, terms);
  if (program.initial == ErrorLocation) {
    program.transitions.clear();
    return program;
  }
  std::vector<bool> isReached(program.locations.size());
  std::vector<Location> pending{program.initial};
  isReached[program.initial] = true;
  while (!pending.empty()) {
    Location location = pending.back();
    pending.pop_back();
    for (const ProgramTransition &transition : program.transitionsFrom(location))
      if (transition.to != ErrorLocation && !isReached[transition.to]) {
        isReached[transition.to] = true;
        pending.push_back(transition.to);
      }
  }
  std::vector<Location> newNumber(program.locations.size());
  std::vector<ProgramLocation> locations;
  for (Location i = 0; i < program.locations.size(); ++i)
    if (isReached[i]) {
      newNumber[i] = static_cast<Location>(locations.size());
      locations.push_back(std::move(program.locations[i]));
    }
  program.locations = std::move(locations);
  llvm::erase_if(program.transitions, [&](const ProgramTransition &t) { return !isReached[t.from]; });
  for (ProgramTransition &transition : program.transitions) {
    transition.from = newNumber[transition.from];
    if (transition.to != ErrorLocation)
      transition.to = newNumber[transition.to];
  }
  program.initial = newNumber[program.initial];
  return program;
}
