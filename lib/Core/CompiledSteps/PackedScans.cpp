//===- PackedScans.cpp - The values that a loop has to try ----------------===//
//
// A loop asks a *scan* for the next value that is worth trying. The scan is derived from the loop's condition: `s[k +
// i]` skips to the next member of a set, and `i >= n` to n. A disjunction skips to the nearest value of its parts, and
// the parts of a conjunction advance in turn until they agree. A scan may accept too many values, because the condition
// is still tested.
//
//===----------------------------------------------------------------------===//

#include "PackedCode.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static bool copiesToFront(Term copy) {
  Term at = CopyParts(copy).at;
  return isConstant(at) && at->constant().numerator == 0;
}

/// Derives from conditions a CandidateScan, which skips values of one loop index. The PackedCode must have analyzed all
/// terms that are passed in.
class PackedCode::ScanBuilder {
public:
  using ScanKind = Scan::ScanKind;

  /// `isKnown` returns true for terms that can be evaluated before the index has a value.
  ScanBuilder(PackedCode &code, Term index, function_ref<bool(Term)> isKnown,
              std::optional<int64_t> sample = std::nullopt)
      : code(code), index(index), isKnown(isKnown), sample(sample) {}

  /// Returns a scan for the index values with which the condition may have the `wanted` truth value.
  uint32_t of(Term condition, bool wanted);
  /// Like scanFor(), but all (ScanKind::All) or some (ScanKind::Any) of the conditions must have the `wanted` truth value.
  uint32_t ofJunction(ScanKind scanKind, ArrayRef<Term> conditions, bool wanted);

private:
  uint32_t join(ScanKind scanKind, ArrayRef<uint32_t> scans) { return code.joinScans(scanKind, scans); }
  uint32_t ofOperator(Term condition, bool wanted);
  uint32_t leaf(ScanKind scanKind, Term sum, Term other, int64_t shift);
  uint32_t ofOthers(Term array, Term position, Term constant);
  /// Returns a scan for the index values with which `left + gap <= right` may hold.
  uint32_t order(Term left, Term right, int64_t gap) {
    return join(ScanKind::All, {leaf(ScanKind::AtMost, left, right, gap), leaf(ScanKind::AtLeast, right, left, -gap)});
  }

  static constexpr unsigned MaxDepth = 8; ///< Limits the scan, a tree that may be exponential in a term with sharing.

  PackedCode &code;
  Term index;
  function_ref<bool(Term)> isKnown;
  /// If set, and the whole condition holds regardless of the index, the scan accepts only this value instead of all.
  std::optional<int64_t> sample;
  unsigned depth = 0;
};

/// Returns a scan that relates `sum` to `other` as `scanKind` says. It accepts every value unless `sum` has the form
/// `index + ...`, and its other summands and `other` can be evaluated before the loop.
uint32_t PackedCode::ScanBuilder::leaf(ScanKind scanKind, Term sum, Term other, int64_t shift) {
  ArrayRef<Term> summands = sum->op() == TermOp::Add ? sum->operands() : ArrayRef(sum);
  if (count(summands, index) != 1 || !isKnown(other) ||
      !all_of(summands, [&](Term part) { return part == index || isKnown(part); }))
    return 0;
  Scan scan{scanKind, scanKind == ScanKind::Shifted ? code.scanOfMembers(other) : code.routineOf(other), shift};
  for (Term part : summands)
    if (part != index)
      scan.parts.push_back(code.routineOf(part));
  return scanKind == ScanKind::Shifted && scan.parts.empty() ? scan.subject : code.addScan(std::move(scan));
}

/// Returns a scan for the index values with which `array[position]` may differ from the constant. This skips the unused
/// elements of a list.
uint32_t PackedCode::ScanBuilder::ofOthers(Term array, Term position, Term constant) {
  SaveAndRestore deeper(depth, depth + 1);
  if (depth > MaxDepth || !SmallDomain{INT32_MIN, INT32_MAX}.contains(constant->constant()))
    return 0;
  auto number = static_cast<int64_t>(constant->constant().numerator);
  // Builds a scan for `position < end`. leafScan() needs a term to compare with, so this uses `constant` with an offset.
  auto below = [&](int64_t end) { return leaf(ScanKind::AtMost, position, constant, number + 1 - end); };
  ArrayRef<Term> parts = array->operands();
  auto ofPart = [&](unsigned part) { return ofOthers(parts[part], position, constant); };
  switch (array->op()) {
  case TermOp::Variable: {
    if (array->variable() >= FirstInput)
      return 0;
    const PackedLayout::Room &room = code.layout.rooms[array->variable()];
    return room.padding == number && room.end < static_cast<int64_t>(array->sort().length) ? below(room.end) : 0;
  }
  case TermOp::Fill:
    return parts[0] == constant ? below(0) : 0;
  case TermOp::IfThenElse:
    return join(ScanKind::Some, {ofPart(1), ofPart(2)});
  case TermOp::Store:
    if (uint32_t ofBase = ofPart(0))
      return join(ScanKind::Some, {ofBase, leaf(ScanKind::Exactly, position, parts[1], 0)});
    return 0;
  case TermOp::Copy:
    if (uint32_t ofBase = copiesToFront(array) ? ofPart(0) : 0)
      return join(ScanKind::Some, {ofBase, leaf(ScanKind::AtMost, position, CopyParts(array).count, 1)});
    return 0;
  default:
    return 0;
  }
}

/// An And or Or in which only one operand depends on the index does not count toward tuning::MaxCandidateScanDepth,
/// because the scan does not branch there. A step that can fail after each of its choices has a long chain of these.
uint32_t PackedCode::ScanBuilder::ofJunction(ScanKind scanKind, ArrayRef<Term> conditions, bool wanted) {
  size_t unknown = count_if(conditions, [&](Term part) { return !isKnown(part); });
  SaveAndRestore deeper(depth, depth + (unknown > 1));
  SmallVector<uint32_t, 8> scans;
  for (Term part : conditions) {
    bool othersAreKnown = unknown == (isKnown(part) ? 0 : 1);
    SaveAndRestore alone(sample, scanKind == ScanKind::Some || othersAreKnown ? sample : std::nullopt);
    scans.push_back(of(part, wanted));
  }
  return join(scanKind, scans);
}

uint32_t PackedCode::ScanBuilder::ofOperator(Term condition, bool wanted) {
  ArrayRef<Term> parts = condition->operands();
  TermOp op = condition->op();
  if (op == TermOp::Not)
    return of(parts[0], !wanted);
  if (op == TermOp::And || op == TermOp::Or)
    return ofJunction((op == TermOp::And) == wanted ? ScanKind::All : ScanKind::Some, parts, wanted);

  SaveAndRestore deeper(depth, depth + 1);
  SaveAndRestore<std::optional<int64_t>> withoutSample(sample, std::nullopt);
  switch (op) {
  case TermOp::IfThenElse:
    return join(ScanKind::Some, {join(ScanKind::All, {of(parts[0], true), of(parts[1], wanted)}),
                                 join(ScanKind::All, {of(parts[0], false), of(parts[2], wanted)})});
  case TermOp::Select:
    return wanted ? leaf(ScanKind::Shifted, parts[1], parts[0], 0) : 0;
  case TermOp::Equal:
    if (parts[0]->sort().kind == SortKind::Bool)
      return wanted ? 0 : join(ScanKind::Some, {of(parts[0], true), of(parts[1], true)});
    if (!wanted && parts[0]->op() == TermOp::Select && parts[1]->sort() == Sort::integer() && isConstant(parts[1]))
      return ofOthers(parts[0]->operand(0), parts[0]->operand(1), parts[1]);
    return wanted ? join(ScanKind::All, {leaf(ScanKind::Exactly, parts[0], parts[1], 0),
                                         leaf(ScanKind::Exactly, parts[1], parts[0], 0)})
                  : 0;
  case TermOp::Less:
  case TermOp::LessEqual:
    return wanted ? order(parts[0], parts[1], op == TermOp::Less) : order(parts[1], parts[0], op != TermOp::Less);
  default:
    return 0;
  }
}

uint32_t PackedCode::ScanBuilder::of(Term condition, bool wanted) {
  if (isConstant(condition) && (condition->constant().numerator != 0) == wanted)
    return 0;
  if (!isKnown(condition))
    return depth < MaxDepth ? ofOperator(condition, wanted) : 0;
  uint32_t test = code.addScan({ScanKind::Fixed, code.routineOf(condition), wanted});
  return sample ? join(ScanKind::All, {code.addScan({ScanKind::Only, 0, *sample}), test}) : test;
}

uint32_t PackedCode::addScan(ArrayRef<Term> conditions, Term input, VariableId firstKnown,
                             std::optional<int64_t> sample) {
  DenseMap<Term, bool> known;
  std::function<bool(Term)> isKnown = [&](Term term) {
    if (VariableId id = term->variable(); term->op() == TermOp::Variable)
      return id < input->variable() && (id < FirstInput || id >= firstKnown);
    if (!(infoOf(term).clocks & 1) || infoOf(term).needsExactEval)
      return !(infoOf(term).clocks & 1);
    if (auto found = known.find(term); found != known.end())
      return found->second;
    bool result = all_of(term->operands(), isKnown);
    return known[term] = result;
  };
  for (Term condition : conditions)
    analyzeAll(condition);
  return ScanBuilder(*this, input, isKnown, sample).ofJunction(Scan::ScanKind::All, conditions, true);
}

uint32_t PackedCode::joinScans(Scan::ScanKind scanKind, ArrayRef<uint32_t> parts) {
  Scan joined{scanKind};
  copy_if(parts, std::back_inserter(joined.parts), [](uint32_t scan) { return scan != 0; });
  if (joined.parts.empty() || (scanKind == Scan::ScanKind::Some && joined.parts.size() != parts.size()))
    return 0;
  return joined.parts.size() == 1 ? joined.parts.front() : addScan(std::move(joined));
}

bool PackedCode::scanDependsOnValue(uint32_t scan) const {
  if (scan == 0 || scans[scan].scanKind == Scan::ScanKind::Fixed)
    return false;
  bool isJunction = scans[scan].scanKind == Scan::ScanKind::All || scans[scan].scanKind == Scan::ScanKind::Some;
  return !isJunction || any_of(scans[scan].parts, [&](uint32_t part) { return scanDependsOnValue(part); });
}

uint32_t PackedCode::addScan(Scan scan) {
  if (scans.empty())
    scans.emplace_back();
  scans.push_back(std::move(scan));
  return scans.size() - 1;
}

uint32_t PackedCode::scanOfLoop(Term binder) {
  Term index = binder->operand(0);
  auto isKnown = [&](Term term) { return !term->mentionsIndex(index); };
  ScanBuilder builder(*this, index, isKnown);
  if (binder->op() == TermOp::Tabulate)
    return builder.of(binder->operand(1), true);
  BinderParts parts(binder);
  uint32_t scan = builder.of(parts.filter, true);
  return scan == 0 && binder->op() == TermOp::Exists ? builder.of(parts.body, true) : scan;
}

/// Returns a scan for the positions at which a Boolean array may be true.
uint32_t PackedCode::scanOfMembers(Term array) {
  using ScanKind = Scan::ScanKind;
  TermInfo &usage = infoOf(array);
  if (usage.needsExactEval)
    return 0;
  if (usage.scan != None)
    return usage.scan;
  ArrayRef<Term> parts = array->operands();
  switch (array->op()) {
  case TermOp::Variable:
    return usage.scan = array->variable() < FirstInput ? addScan({ScanKind::Flag, array->variable()}) : 0;
  case TermOp::Tabulate:
    return usage.scan = scanOfLoop(array);
  case TermOp::Index:
    return usage.scan = addScan({ScanKind::Buffer, usage.argument});
  case TermOp::Result:
    return usage.scan = addScan({ScanKind::Buffer, registerOfResult(array), 0, {routineOf(parts[0])}});
  case TermOp::Copy:
    if (uint32_t ofBase = copiesToFront(array) ? scanOfMembers(parts[0]) : 0)
      return usage.scan = addScan(
                 {ScanKind::Some, 0, 0, {ofBase, addScan({ScanKind::AtMost, routineOf(CopyParts(array).count), 1})}});
    return usage.scan = 0;
  case TermOp::Fill:
    return usage.scan = addScan({ScanKind::Fixed, routineOf(parts[0]), 1});
  case TermOp::IfThenElse:
    return usage.scan =
               addScan({ScanKind::Either, routineOf(parts[0]), 0, {scanOfMembers(parts[1]), scanOfMembers(parts[2])}});
  default:
    return usage.scan = addScan(
               {ScanKind::Some, 0, 0, {addScan({ScanKind::Exactly, routineOf(parts[1])}), scanOfMembers(parts[0])}});
  }
}

} // namespace tenon
