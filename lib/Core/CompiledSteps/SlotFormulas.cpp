//===- SlotFormulas.cpp - Proving that terms over slots are equal ---------===//

#include "SlotFormulas.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// This operator marks a slot that can be negative.
static constexpr TermOp SignedSlot = TermOp::Variable;

/// The formulas 0 and 1 are these numbers.
SlotFormulas::SlotFormulas(const Budget &limits) : budget(limits) {
  constant(0);
  constant(1);
}

void SlotFormulas::spend(uint64_t operations) {
  constexpr uint64_t Portion = 10'000, WorkOfOperation = 60;
  work += operations;
  if (work >= paid + Portion && !hasGivenUp() &&
      budget.spend(WorkOfOperation * (work - std::exchange(paid, work))) != Budget::Limit::None)
    giveUp();
}

SlotFormulas::Formula SlotFormulas::constant(int64_t value) {
  return store({Kind::Constant, TermOp::Constant, value, {}});
}

SlotFormulas::Formula SlotFormulas::slot(unsigned number, SmallDomain domain, SmallDomain bounds) {
  if (bounds.size() == 1)
    return constant(bounds.low);
  if (domain.size() > MaxCases)
    return store({Kind::Slot, domain.low < 0 ? SignedSlot : TermOp::Constant, number, {}});
  SmallVector<Formula, 16> cases;
  for (int64_t value = domain.low; value <= domain.high; ++value)
    cases.push_back(constant(value < bounds.low || value > bounds.high ? bounds.low : value));
  return make({Kind::Cases, TermOp::Constant, number, cases});
}

SlotFormulas::Formula SlotFormulas::pick(Formula index, int64_t low, ArrayRef<Formula> entries) {
  SmallVector<Formula, 16> operands{index};
  append_range(operands, entries);
  return make({Kind::Pick, TermOp::Constant, low, operands});
}

SlotFormulas::Formula SlotFormulas::rename(Formula value, const Renaming &renaming) {
  int64_t position = find(renamings, renaming) - renamings.begin();
  if (position == std::ssize(renamings))
    renamings.push_back(renaming);
  return make({Kind::Renamed, TermOp::Constant, position, value});
}

int64_t SlotFormulas::imageUnder(int64_t renaming, int64_t value) const {
  auto found = renamings[renaming].find(value);
  return found == renamings[renaming].end() ? value : found->second;
}

SlotFormulas::Formula SlotFormulas::apply(TermOp op, ArrayRef<Formula> operands, unsigned width) {
  return make({Kind::Operator, op, width, operands});
}

//===----------------------------------------------------------------------===//
// The normal form
//===----------------------------------------------------------------------===//

/// The node is in normal form.
SlotFormulas::Formula SlotFormulas::store(Node node) {
  Head head(static_cast<uint8_t>(node.kind), static_cast<uint8_t>(node.op), node.number);
  if (auto found = made.find({head, node.operands}); found != made.end())
    return found->second;
  node.operands = node.operands.copy(memory);
  nodes.push_back(node);
  return made[{head, node.operands}] = nodes.size() - 1;
}

SlotFormulas::Formula SlotFormulas::make(Node node) {
  spend(node.operands.size());
  if (hasGivenUp())
    return 0;
  if (node.kind == Kind::Cases)
    return all_equal(node.operands) ? node.operands.front() : store(node);
  auto isNumber = [&](Formula operand) { return nodes[operand].kind == Kind::Constant; };
  if (node.kind == Kind::Pick && isNumber(node.operands.front())) {
    uint64_t position = static_cast<uint64_t>(nodes[node.operands.front()].number) - node.number;
    return position < node.operands.size() - 1 ? node.operands[position + 1] : 0;
  }
  if (node.op == TermOp::IfThenElse && (isNumber(node.operands[0]) || node.operands[1] == node.operands[2]))
    return node.operands[node.operands[0] != 0 ? 1 : 2];
  if (all_of(node.operands, isNumber))
    return fold(node);
  Head head(static_cast<uint8_t>(node.kind), static_cast<uint8_t>(node.op), node.number);
  if (auto found = made.find({head, node.operands}); found != made.end())
    return found->second;
  Formula result = simplify(node);
  return made[{head, node.operands.copy(memory)}] = result;
}

SlotFormulas::Formula SlotFormulas::fold(Node node) {
  if (node.kind == Kind::Renamed)
    return constant(imageUnder(node.number, nodes[node.operands.front()].number));
  if (node.op == TermOp::Equal || node.op == TermOp::Not)
    return node.operands.front() == (node.op == TermOp::Not ? 0 : node.operands.back());
  if (node.op == TermOp::And || node.op == TermOp::Or)
    return junction(node.op, node.operands);
  SmallVector<Rational, 2> values;
  for (Formula operand : node.operands)
    values.emplace_back(DynamicAPInt(nodes[operand].number));
  Sort sort = node.number != 0 ? Sort::bits(node.number) : Sort::integer();
  SmallVector<const Rational *, 2> operands(make_pointer_range(values));
  DynamicAPInt result =
      isComputable(node.op, sort, operands) ? applyScalar(node.op, sort, operands).numerator : DynamicAPInt(INT64_MAX);
  // The greatest numbers are the special keys of the table.
  if (abs(result) < INT64_MAX - 2)
    return constant(static_cast<int64_t>(result));
  giveUp();
  return 0;
}

SlotFormulas::Formula SlotFormulas::junction(TermOp op, ArrayRef<Formula> operands) {
  Formula neutral = op == TermOp::And;
  SmallVector<Formula, 8> parts;
  for (Formula operand : operands) {
    if (operand == 1 - neutral)
      return operand;
    if (nodes[operand].op == op)
      append_range(parts, nodes[operand].operands);
    else if (operand != neutral)
      parts.push_back(operand);
  }
  sort(parts);
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  return parts.empty() ? neutral : parts.size() == 1 ? parts.front() : store({Kind::Operator, op, 0, parts});
}

/// Moves the node into the branches of those of its first `count` operands that are not constant.
SlotFormulas::Formula SlotFormulas::distribute(Node node, size_t count) {
  Node outer = nodes[*find_if(node.operands, [&](Formula f) { return nodes[f].kind != Kind::Constant; })];
  SmallVector<Formula, 16> branches(outer.operands), operands(node.operands);
  for (size_t branch = outer.op == TermOp::IfThenElse; branch < branches.size(); ++branch) {
    for (size_t i = 0; i < count; ++i)
      if (nodes[node.operands[i]].kind != Kind::Constant)
        operands[i] = nodes[node.operands[i]].operands[branch];
    branches[branch] = make({node.kind, node.op, node.number, operands});
  }
  return make({outer.kind, outer.op, outer.number, branches});
}

/// The same index or comparison about the value that was renamed, if there is one.
std::optional<SlotFormulas::Formula> SlotFormulas::withoutRenaming(Node node) {
  bool isOrder = node.op == TermOp::Less || node.op == TermOp::LessEqual;
  if (node.kind != Kind::Pick && node.op != TermOp::Equal && !isOrder)
    return std::nullopt;
  size_t side = node.kind != Kind::Pick && nodes[node.operands.front()].kind != Kind::Renamed;
  Node renamed = nodes[node.operands[side]], other = nodes[node.operands[1 - side]];
  if (renamed.kind != Kind::Renamed)
    return std::nullopt;
  const Renaming &renaming = renamings[renamed.number];
  auto keepsBelow = [&](int64_t bound) {
    return all_of(renaming, [&](auto move) { return (move.first < bound) == (move.second < bound); });
  };
  SmallVector<Formula, 16> operands(node.operands);
  operands[side] = renamed.operands.front();
  if (node.kind == Kind::Pick) {
    int64_t low = node.number, end = low + std::ssize(operands) - 1;
    if (!keepsBelow(low) || !keepsBelow(end))
      return std::nullopt;
    for (int64_t index = low; index < end; ++index)
      operands[1 + index - low] = node.operands[1 + imageUnder(renamed.number, index) - low];
  } else if (isOrder) {
    if (other.kind != Kind::Constant || !keepsBelow(other.number + ((node.op == TermOp::Less) == (side == 1))))
      return std::nullopt;
  } else if (other.kind == Kind::Renamed && other.number == renamed.number) {
    operands[1 - side] = other.operands.front();
  } else if (other.kind == Kind::Constant) {
    for (auto [from, to] : renaming)
      if (to == other.number)
        operands[1 - side] = constant(from);
  } else {
    return std::nullopt;
  }
  return make({node.kind, node.op, node.number, operands});
}

SlotFormulas::Formula SlotFormulas::simplify(Node node) {
  if (std::optional<Formula> plain = withoutRenaming(node))
    return *plain;
  if (node.kind == Kind::Pick || node.kind == Kind::Renamed) {
    const Node &index = nodes[node.operands.front()];
    return index.kind == Kind::Cases || index.op == TermOp::IfThenElse ? distribute(node, 1) : store(node);
  }
  const Node &first = nodes[*find_if(node.operands, [&](Formula f) { return nodes[f].kind != Kind::Constant; })];
  if (all_of(node.operands, [&](Formula operand) {
        const Node &other = nodes[operand];
        return other.kind == Kind::Constant ||
               (other.kind == Kind::Cases && first.kind == Kind::Cases && other.number == first.number);
      }))
    return distribute(node, node.operands.size());
  if (node.op == TermOp::And || node.op == TermOp::Or)
    return junction(node.op, node.operands);
  if (node.op == TermOp::Equal && all_equal(node.operands))
    return 1;
  SmallVector<Formula, 8> operands(node.operands);
  if (node.op == TermOp::Equal || node.op == TermOp::Add || node.op == TermOp::Multiply)
    sort(operands);
  return store({node.kind, node.op, node.number, operands});
}

//===----------------------------------------------------------------------===//
// Proofs
//===----------------------------------------------------------------------===//

SlotFormulas::Formula SlotFormulas::restrict(Formula formula, Case given) {
  Node node = nodes[formula];
  if (node.operands.empty())
    return formula;
  if (node.kind == Kind::Cases && node.number == given.first)
    return restrict(node.operands[given.second], given);
  if (auto found = restricted.find({formula, given}); found != restricted.end())
    return found->second;
  spend(node.operands.size());
  SmallVector<Formula, 16> operands;
  for (Formula operand : node.operands)
    operands.push_back(restrict(operand, given));
  Formula result = node.operands.equals(operands) ? formula : make({node.kind, node.op, node.number, operands});
  return restricted[{formula, given}] = result;
}

std::optional<SlotFormulas::Formula> SlotFormulas::firstCases(Formula formula, DenseSet<Formula> &seen) const {
  if (nodes[formula].kind == Kind::Cases)
    return formula;
  if (seen.insert(formula).second)
    for (Formula operand : nodes[formula].operands)
      if (std::optional<Formula> found = firstCases(operand, seen))
        return found;
  return std::nullopt;
}

/// It skips what the two have in common.
std::optional<SlotFormulas::Formula> SlotFormulas::differingCases(Formula a, Formula b) const {
  for (;;) {
    const Node &one = nodes[a], &other = nodes[b];
    if (one.kind != other.kind || one.op != other.op || one.kind == Kind::Cases)
      break;
    const Formula *left = find_if(one.operands, [&](Formula f) { return !is_contained(other.operands, f); });
    const Formula *right = find_if(other.operands, [&](Formula f) { return !is_contained(one.operands, f); });
    if (left == one.operands.end() || right == other.operands.end() ||
        (nodes[*left].operands.empty() && nodes[*right].operands.empty()))
      break;
    a = *left;
    b = *right;
  }
  DenseSet<Formula> seen;
  std::optional<Formula> found = firstCases(a, seen);
  return found ? found : firstCases(b, seen);
}

/// The formula where a slot that is too large for cases has one of these values.
SlotFormulas::Formula SlotFormulas::confine(Formula formula, Formula slot, SmallDomain values,
                                            DenseMap<Formula, Formula> &done) {
  Node node = nodes[formula];
  if (node.operands.empty())
    return formula == slot && values.low == values.high ? constant(values.low) : formula;
  if (auto found = done.find(formula); found != done.end())
    return found->second;
  if (node.kind == Kind::Pick && node.operands.front() == slot &&
      (values.high < node.number || values.low >= node.number + std::ssize(node.operands) - 1))
    return 0;
  if ((node.op == TermOp::Less || node.op == TermOp::LessEqual) && is_contained(node.operands, slot)) {
    bool isLeft = node.operands.front() == slot;
    const Node &other = nodes[node.operands[isLeft]];
    int64_t firstAbove = other.number + (isLeft == (node.op == TermOp::LessEqual));
    if (other.kind == Kind::Constant && (values.high < firstAbove || values.low >= firstAbove))
      return (values.high < firstAbove) == isLeft;
  }
  SmallVector<Formula, 16> operands;
  for (Formula operand : node.operands)
    operands.push_back(confine(operand, slot, values, done));
  return done[formula] = make({node.kind, node.op, node.number, operands});
}

std::optional<SlotFormulas::Formula> SlotFormulas::firstWidePick(Formula formula, DenseSet<Formula> &seen) const {
  const Node &node = nodes[formula];
  if (node.kind == Kind::Pick && nodes[node.operands.front()].kind == Kind::Slot)
    return formula;
  if (seen.insert(formula).second)
    for (Formula operand : node.operands)
      if (std::optional<Formula> found = firstWidePick(operand, seen))
        return found;
  return std::nullopt;
}

/// An index of a wide type has a case for each element, and one for either side of the array.
bool SlotFormulas::agreeForEachIndex(Formula pick, Formula condition, Formula a, Formula b) {
  Formula slot = nodes[pick].operands.front();
  int64_t first = nodes[pick].number, end = first + std::ssize(nodes[pick].operands) - 1;
  auto agreeWithin = [&](SmallDomain values) {
    DenseMap<Formula, Formula> done;
    Formula given = confine(condition, slot, values, done), left = confine(a, slot, values, done);
    return agree(given, left, confine(b, slot, values, done));
  };
  for (int64_t index = first; index < end; ++index)
    if (!agreeWithin({index, index}))
      return false;
  bool mayBeBelow = first > 0 || nodes[slot].op == SignedSlot;
  return agreeWithin({end, INT64_MAX}) && (!mayBeBelow || agreeWithin({INT64_MIN, first - 1}));
}

bool SlotFormulas::agree(Formula condition, Formula a, Formula b) {
  if (hasGivenUp())
    return false;
  if (a == b || condition == 0 || proved.contains({condition, a, b}))
    return true;
  std::optional<Formula> split = differingCases(a, b);
  if (DenseSet<Formula> seen; !split)
    if (std::optional<Formula> pick = firstWidePick(a, seen))
      return agreeForEachIndex(*pick, condition, a, b);
  if (DenseSet<Formula> seen; !split && !(split = firstCases(condition, seen)))
    return false;
  Node cases = nodes[*split];
  for (size_t value = 0; value < cases.operands.size(); ++value) {
    Case one(cases.number, value);
    spend(1);
    Formula given = restrict(condition, one);
    Formula left = given == 0 ? 0 : restrict(a, one);
    if (!agree(given, left, given == 0 ? 0 : restrict(b, one)))
      return false;
  }
  proved.insert({condition, a, b});
  return true;
}

void SlotFormulas::forEachCase(Formula condition, Formula formula, SmallVectorImpl<Case> &path, CaseVisitor visit) {
  spend(path.size());
  if (hasGivenUp() || condition == 0)
    return;
  if (nodes[formula].kind == Kind::Constant)
    return visit(nodes[formula].number, path);
  DenseSet<Formula> seen;
  std::optional<Formula> split = firstCases(formula, seen);
  for (size_t value = 0; split && value < nodes[*split].operands.size(); ++value) {
    Case one = path.emplace_back(nodes[*split].number, value);
    Formula given = restrict(condition, one);
    forEachCase(given, restrict(formula, one), path, visit);
    path.pop_back();
  }
}

SmallVector<int64_t, 4> SlotFormulas::valuesOf(Formula formula) const {
  SmallVector<int64_t, 4> values;
  for (Formula entry : nodes[formula].kind == Kind::Cases ? nodes[formula].operands : ArrayRef(formula)) {
    if (nodes[entry].kind != Kind::Constant)
      return {};
    if (!is_contained(values, nodes[entry].number))
      values.push_back(nodes[entry].number);
  }
  return values;
}

//===----------------------------------------------------------------------===//
// Terms
//===----------------------------------------------------------------------===//

TermFormulas::Formula TermFormulas::of(Term term, int64_t element) {
  if (auto found = known.find({term, element}); found != known.end())
    return found->second;
  Formula formula = formulas.hasGivenUp() ? 0 : translate(term, element);
  return known[{term, element}] = formula;
}

TermFormulas::Formula TermFormulas::translate(Term term, int64_t element) {
  constexpr int64_t Greatest = int64_t(1) << 62;
  const Sort &sort = term->sort();
  if (sort.kind == SortKind::Real ||
      (isConstant(term) && (term->constant().numerator > Greatest || term->constant().numerator < -Greatest)) ||
      (term->op() == TermOp::Variable && term->variable() >= FirstInput && sort.kind == SortKind::Array)) {
    formulas.giveUp();
    return 0;
  }
  ArrayRef<Term> parts = term->operands();
  auto length = static_cast<int64_t>(parts.empty() ? 0 : parts.front()->sort().length);
  SmallVector<Formula, 16> operands;
  switch (term->op()) {
  case TermOp::Constant:
    return formulas.constant(static_cast<int64_t>(term->constant().numerator));
  case TermOp::Variable:
    return valueOf(term->variable() < FirstInput ? slots.slotOf(term->variable()) + element
                                                 : slots.size() + term->variable() - FirstInput);
  case TermOp::Fill:
    return of(parts[0]);
  case TermOp::IfThenElse:
    return formulas.apply(TermOp::IfThenElse, {of(parts[0]), of(parts[1], element), of(parts[2], element)});
  case TermOp::Store:
    return formulas.apply(TermOp::IfThenElse,
                          {formulas.apply(TermOp::Equal, {of(parts[1]), formulas.constant(element)}), of(parts[2]),
                           of(parts[0], element)});
  case TermOp::Select: {
    Formula index = of(parts[1]);
    SmallVector<int64_t, 4> picked = formulas.valuesOf(index);
    for (int64_t i = 0; i < length; ++i)
      operands.push_back(picked.empty() || is_contained(picked, i) ? of(parts[0], i) : 0);
    return formulas.pick(index, 0, operands);
  }
  default:
    break;
  }
  for (int64_t i = 0; i < length; ++i) // Arrays are compared.
    operands.push_back(formulas.apply(TermOp::Equal, {of(parts[0], i), of(parts[1], i)}));
  if (length != 0)
    return formulas.apply(TermOp::And, operands);
  for (Term part : parts)
    operands.push_back(of(part));
  return formulas.apply(term->op(), operands, sort.kind == SortKind::Bits ? sort.width : 0);
}

} // namespace tenon
