//===- PackedLoops.cpp - Binders and choices over packed states -----------===//
//
// A loop asks a scan for the next value that is worth a try. The scan is read off the condition of the loop: `s[k + i]`
// goes to the next member of a set, and `i >= n` to n. A disjunction goes to the nearest value of its parts, and the
// parts of a conjunction go on in turn until they agree. A scan may let too much pass, because the condition is still
// tested.
//
//===----------------------------------------------------------------------===//

#include "PackedCode.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Compiling
//===----------------------------------------------------------------------===//

/// All terms that it is given have their nodes already.
class PackedCode::ScanBuilder {
public:
  using Form = Scan::Form;

  /// `isKnown` says whether a term has its value before the index has one.
  ScanBuilder(PackedCode &code, Term index, function_ref<bool(Term)> isKnown)
      : code(code), index(index), isKnown(isKnown) {
    if (code.scans.empty())
      code.scans.emplace_back();
  }

  /// The scan for the values with which a condition may be as wanted.
  uint32_t of(Term condition, bool wanted);
  uint32_t join(Form form, ArrayRef<uint32_t> scans);

private:
  uint32_t ofOperator(Term condition, bool wanted);
  uint32_t leaf(Form form, Term sum, Term other, int64_t shift);
  /// `left + gap <= right`
  uint32_t order(Term left, Term right, int64_t gap) {
    return join(Form::All, {leaf(Form::AtMost, left, right, gap), leaf(Form::AtLeast, right, left, -gap)});
  }
  uint32_t add(Scan scan) {
    code.scans.push_back(std::move(scan));
    return code.scans.size() - 1;
  }

  PackedCode &code;
  Term index;
  function_ref<bool(Term)> isKnown;
  unsigned depth = 0;
};

uint32_t PackedCode::ScanBuilder::join(Form form, ArrayRef<uint32_t> scans) {
  Scan joined{form};
  copy_if(scans, std::back_inserter(joined.parts), [](uint32_t scan) { return scan != 0; });
  if (joined.parts.empty() || (form == Form::Some && joined.parts.size() != scans.size()))
    return 0;
  return joined.parts.size() == 1 ? joined.parts.front() : add(std::move(joined));
}

/// It asks for nothing unless `sum` is the index plus known terms, and `other` is known.
uint32_t PackedCode::ScanBuilder::leaf(Form form, Term sum, Term other, int64_t shift) {
  ArrayRef<Term> summands = sum->op() == TermOp::Add ? sum->operands() : ArrayRef(sum);
  if (count(summands, index) != 1 || !isKnown(other) ||
      !all_of(summands, [&](Term part) { return part == index || isKnown(part); }))
    return 0;
  Scan scan{form, code.add(other).node, shift};
  for (Term part : summands)
    if (part != index)
      scan.parts.push_back(code.add(part).node);
  return add(std::move(scan));
}

uint32_t PackedCode::ScanBuilder::ofOperator(Term condition, bool wanted) {
  ArrayRef<Term> parts = condition->operands();
  switch (TermOp op = condition->op()) {
  case TermOp::Not:
    return of(parts[0], !wanted);
  case TermOp::And:
  case TermOp::Or: {
    SmallVector<uint32_t, 8> scans;
    for (Term part : parts)
      scans.push_back(of(part, wanted));
    return join((op == TermOp::And) == wanted ? Form::All : Form::Some, scans);
  }
  case TermOp::IfThenElse:
    return join(Form::Some, {join(Form::All, {of(parts[0], true), of(parts[1], wanted)}),
                             join(Form::All, {of(parts[0], false), of(parts[2], wanted)})});
  case TermOp::Select:
    return wanted ? leaf(Form::Member, parts[1], parts[0], 0) : 0;
  case TermOp::Equal:
    if (parts[0]->sort().kind == SortKind::Bool)
      return wanted ? 0 : join(Form::Some, {of(parts[0], true), of(parts[1], true)});
    return wanted ? join(Form::All, {order(parts[0], parts[1], 0), order(parts[1], parts[0], 0)}) : 0;
  case TermOp::Less:
  case TermOp::LessEqual:
    return wanted ? order(parts[0], parts[1], op == TermOp::Less) : order(parts[1], parts[0], op != TermOp::Less);
  default:
    return 0;
  }
}

uint32_t PackedCode::ScanBuilder::of(Term condition, bool wanted) {
  constexpr unsigned MaxDepth = 8; // A scan is a tree, and may be exponential in a term with shared parts.
  if (isConstant(condition) && (condition->constant().numerator != 0) == wanted)
    return 0;
  if (isKnown(condition))
    return add({Form::Fixed, code.add(condition).node, wanted});
  uint32_t scan = ++depth > MaxDepth ? 0 : ofOperator(condition, wanted);
  --depth;
  return scan;
}

uint32_t PackedCode::addScan(Term condition, Term input, VariableId firstKnown) {
  add(condition);
  DenseSet<Term> open;
  for (Term part : subtermsOf(condition))
    if (VariableId id = part->variable();
        part->op() == TermOp::Variable ? id >= input->variable() || (id >= FirstInput && id < firstKnown)
                                       : any_of(part->operands(), [&](Term operand) { return open.contains(operand); }))
      open.insert(part);
  auto isKnown = [&](Term term) { return !open.contains(term); };
  return ScanBuilder(*this, input, isKnown).of(condition, true);
}

PackedCode::Node PackedCode::compileIndex(Term index) {
  auto narrowed = [](const std::optional<DynamicAPInt> &bound, int64_t otherwise) {
    return bound ? static_cast<int64_t>(std::clamp(*bound, DynamicAPInt(INT64_MIN), DynamicAPInt(INT64_MAX)))
                 : otherwise;
  };
  int64_t number = std::ssize(indexRanges);
  indexRanges.push_back({narrowed(index->range().least, INT64_MIN), narrowed(index->range().most, INT64_MAX)});
  return {.kind = Kind::Index, .clocks = uint32_t(1) << clockOf(number), .number = number};
}

void PackedCode::compileLoop(Term binder, Node &node) {
  Term index = binder->operand(0);
  auto isKnown = [&](Term term) { return !term->mentionsIndex(index); };
  ScanBuilder builder(*this, index, isKnown);
  node.number = nodes[numbers.lookup(index)].number;
  if (binder->op() == TermOp::Tabulate) {
    node.scan = binder->sort().element == SortKind::Bool ? builder.of(binder->operand(1), true) : 0;
    return;
  }
  BinderParts parts(binder);
  node.scan = builder.of(parts.filter, true);
  if (node.scan == 0 && binder->op() == TermOp::Exists)
    node.scan = builder.of(parts.body, true);
}

//===----------------------------------------------------------------------===//
// Running
//===----------------------------------------------------------------------===//

/// Returns the value that the index has had, which may be that of a binder further out.
int64_t PackedMachine::setIndex(const Node &binder, int64_t value) {
  changedAt[PackedCode::clockOf(binder.number)] = ++epoch;
  return std::exchange(indices[binder.number], value);
}

/// The least position up to `last` at which an array of truth values may be true, or else a greater number.
int64_t PackedMachine::nextMember(uint32_t array, int64_t from, int64_t last) {
  const Node &node = code->nodes[array];
  if (node.kind == Kind::Cell) {
    auto length = static_cast<int64_t>(layout.rows.size(node.first));
    int64_t found = std::max<int64_t>(from, 0), end = std::min(last, length - 1);
    if (found <= end && layout.flags[node.first].length != 0)
      found = layout.flags[node.first].next(state, found, end, touched.data());
    else
      while (found <= end && read(layout.cells[node.number + found], state) == 0)
        ++found;
    return found <= end ? found : last + 1;
  }
  if (node.kind != Kind::Operator || from > last)
    return from;
  const uint32_t *operands = &code->operands[node.first];
  if (node.op == TermOp::Tabulate)
    return nextCandidate(node.scan, from, last);
  if (node.op == TermOp::Fill)
    return valueOf(operands[0]) != 0 ? from : last + 1;
  if (node.op == TermOp::IfThenElse)
    return nextMember(operands[valueOf(operands[0]) != 0 ? 1 : 2], from, last);
  int64_t stored = valueOf(operands[1]), found = nextMember(operands[0], from, last);
  return stored >= from ? std::min(stored, found) : found;
}

int64_t PackedMachine::nextOfLeaf(const PackedCode::Scan &scan, int64_t from, int64_t last) {
  using Form = PackedCode::Scan::Form;
  if (scan.form == Form::Fixed)
    return valueOf(scan.node) == scan.shift ? from : last + 1;
  int64_t shift = scan.shift;
  for (uint32_t part : scan.parts)
    if (__builtin_add_overflow(shift, valueOf(part), &shift) || shift < INT32_MIN || shift > INT32_MAX)
      return from;
  if (scan.form == Form::Member)
    return nextMember(scan.node, from + shift, last + shift) - shift;
  int64_t bound = std::clamp(std::clamp(valueOf(scan.node), -2 * Reach, 2 * Reach) - shift, -Reach, Reach);
  return scan.form == Form::AtLeast ? std::max(from, bound) : from <= bound ? from : last + 1;
}

int64_t PackedMachine::nextCandidate(uint32_t number, int64_t from, int64_t last) {
  using Form = PackedCode::Scan::Form;
  if (number == 0 || from > last)
    return from;
  const PackedCode::Scan &scan = code->scans[number];
  if (scan.form == Form::All) {
    for (size_t i = 0, agreeing = 0; agreeing < scan.parts.size() && from <= last;
         i = i + 1 == scan.parts.size() ? 0 : i + 1) {
      int64_t found = nextCandidate(scan.parts[i], from, last);
      agreeing = std::exchange(from, found) == found ? agreeing + 1 : 1;
    }
    return from;
  }
  if (scan.form == Form::Some) {
    int64_t least = last + 1;
    for (uint32_t part : scan.parts)
      least = std::min(least, nextCandidate(part, from, least - 1));
    return least;
  }
  // What the machine cannot compute rules nothing out.
  bool wasExact = std::exchange(isExact, true);
  int64_t found = nextOfLeaf(scan, from, last);
  if (std::exchange(isExact, wasExact))
    return found;
  loadedAt = ++epoch;
  return from;
}

int64_t PackedMachine::runLoop(const Node &node) {
  enum Operand : uint8_t { Low = 1, High, Filter, Body, Otherwise };
  const uint32_t *operands = &code->operands[node.first];
  SmallDomain range = code->indexRanges[node.number];
  range = {std::max(range.low, valueOf(operands[Low])), std::min(range.high, valueOf(operands[High]))};
  if (range.low < -Reach || range.high > Reach)
    return giveUp();
  int64_t outer = indices[node.number];
  std::optional<int64_t> result;
  for (int64_t value = nextCandidate(node.scan, range.low, range.high); isExact && value <= range.high;
       value = nextCandidate(node.scan, value + 1, range.high)) {
    if (--roundsLeft < 0)
      giveUp();
    setIndex(node, value);
    if (valueOf(operands[Filter]) == 0)
      continue;
    int64_t body = valueOf(operands[Body]);
    if (!result)
      result = body;
    else if (node.op != TermOp::Sum)
      result = node.op == TermOp::Minimum ? std::min(*result, body) : std::max(*result, body);
    else if (__builtin_add_overflow(*result, body, &*result))
      giveUp();
    if (node.op == TermOp::First || (node.op == TermOp::Exists && body != 0))
      break;
  }
  setIndex(node, outer);
  return result ? *result : node.op == TermOp::First ? valueOf(operands[Otherwise]) : 0;
}

} // namespace tenon
