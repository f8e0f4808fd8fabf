//===- PackedScans.cpp - The values that a loop has to try ----------------===//
//
// A loop asks a *scan* for the next value that is worth trying. The scan is derived from the loop's condition: `s[k +
// i]` skips to the next member of a set, and `i >= n` to n. A disjunction skips to the nearest value of its parts, and
// the parts of a conjunction advance in turn until they agree. A scan may accept too many values, because the condition
// is still tested.
//
//===----------------------------------------------------------------------===//

#include "PackedCode.h"

#include "tenon/Support/Tuning.h"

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
  using ScanKind = CandidateScan::ScanKind;

  /// `isKnown` returns true for terms that can be evaluated before the index has a value.
  ScanBuilder(PackedCode &code, Term index, function_ref<bool(Term)> isKnown,
              std::optional<int64_t> sample = std::nullopt)
      : code(code), index(index), isEvaluableBeforeLoop(isKnown), sampleValue(sample) {}

  /// Returns a scan for the index values with which the condition may have the `wanted` truth value.
  uint32_t scanFor(Term condition, bool wanted);
  /// Like scanFor(), but all (ScanKind::All) or some (ScanKind::Any) of the conditions must have the `wanted` truth
  /// value.
  uint32_t scanForAndOr(ScanKind scanKind, ArrayRef<Term> conditions, bool wanted);

private:
  uint32_t join(ScanKind scanKind, ArrayRef<uint32_t> scans) { return code.joinScans(scanKind, scans); }
  uint32_t scanForOperator(Term condition, bool wanted);
  uint32_t leafScan(ScanKind scanKind, Term sum, Term other, int64_t shift);
  uint32_t scanForDifferingElements(Term array, Term position, Term constant);
  /// Returns a scan for the index values with which `left + gap <= right` may hold.
  uint32_t scanForInequality(Term left, Term right, int64_t gap) {
    return join(ScanKind::All,
                {leafScan(ScanKind::AtMost, left, right, gap), leafScan(ScanKind::AtLeast, right, left, -gap)});
  }

  PackedCode &code;
  Term index;
  function_ref<bool(Term)> isEvaluableBeforeLoop;
  /// If set, and the whole condition holds regardless of the index, the scan accepts only this value instead of all.
  std::optional<int64_t> sampleValue;
  unsigned depth = 0;
};

/// Returns a scan that relates `sum` to `other` as `scanKind` says. It accepts every value unless `sum` has the form
/// `index + ...`, and its other summands and `other` can be evaluated before the loop.
uint32_t PackedCode::ScanBuilder::leafScan(ScanKind scanKind, Term sum, Term other, int64_t shift) {
  ArrayRef<Term> summands = sum->op() == TermOp::Add ? sum->operands() : ArrayRef(sum);
  if (count(summands, index) != 1 || !isEvaluableBeforeLoop(other) ||
      !all_of(summands, [&](Term part) { return part == index || isEvaluableBeforeLoop(part); }))
    return 0;
  CandidateScan scan{scanKind, scanKind == ScanKind::Shifted ? code.scanOfTrueElements(other) : code.routineOf(other),
                     shift};
  for (Term part : summands)
    if (part != index)
      scan.parts.push_back(code.routineOf(part));
  return scanKind == ScanKind::Shifted && scan.parts.empty() ? scan.operand : code.addCandidateScan(std::move(scan));
}

/// Returns a scan for the index values with which `array[position]` may differ from the constant. This skips the unused
/// elements of a list.
uint32_t PackedCode::ScanBuilder::scanForDifferingElements(Term array, Term position, Term constant) {
  SaveAndRestore deeper(depth, depth + 1);
  if (depth > tuning::MaxCandidateScanDepth || !SmallDomain{INT32_MIN, INT32_MAX}.contains(constant->constant()))
    return 0;
  auto number = static_cast<int64_t>(constant->constant().numerator);
  // Builds a scan for `position < end`. leafScan() needs a term to compare with, so this uses `constant` with an
  // offset.
  auto below = [&](int64_t end) { return leafScan(ScanKind::AtMost, position, constant, number + 1 - end); };
  ArrayRef<Term> parts = array->operands();
  auto ofPart = [&](unsigned part) { return scanForDifferingElements(parts[part], position, constant); };
  switch (array->op()) {
  case TermOp::Variable: {
    if (array->variable() >= FirstInput)
      return 0;
    const PackedLayout::VariableStorage &room = code.layout.variableStorage[array->variable()];
    return room.padding == number && room.storedLength < static_cast<int64_t>(array->sort().length)
               ? below(room.storedLength)
               : 0;
  }
  case TermOp::Fill:
    return parts[0] == constant ? below(0) : 0;
  case TermOp::IfThenElse:
    return join(ScanKind::Any, {ofPart(1), ofPart(2)});
  case TermOp::Store:
    if (uint32_t ofBase = ofPart(0))
      return join(ScanKind::Any, {ofBase, leafScan(ScanKind::Exactly, position, parts[1], 0)});
    return 0;
  case TermOp::Copy:
    if (uint32_t ofBase = copiesToFront(array) ? ofPart(0) : 0)
      return join(ScanKind::Any, {ofBase, leafScan(ScanKind::AtMost, position, CopyParts(array).count, 1)});
    return 0;
  default:
    return 0;
  }
}

/// An And or Or in which only one operand depends on the index does not count toward tuning::MaxCandidateScanDepth,
/// because the scan does not branch there. A step that can fail after each of its choices has a long chain of these.
uint32_t PackedCode::ScanBuilder::scanForAndOr(ScanKind scanKind, ArrayRef<Term> conditions, bool wanted) {
  size_t unknown = count_if(conditions, [&](Term part) { return !isEvaluableBeforeLoop(part); });
  SaveAndRestore deeper(depth, depth + (unknown > 1));
  SmallVector<uint32_t, 8> scans;
  for (Term part : conditions) {
    bool othersAreKnown = unknown == (isEvaluableBeforeLoop(part) ? 0 : 1);
    SaveAndRestore alone(sampleValue, scanKind == ScanKind::Any || othersAreKnown ? sampleValue : std::nullopt);
    scans.push_back(scanFor(part, wanted));
  }
  return join(scanKind, scans);
}

uint32_t PackedCode::ScanBuilder::scanForOperator(Term condition, bool wanted) {
  ArrayRef<Term> parts = condition->operands();
  TermOp op = condition->op();
  if (op == TermOp::Not)
    return scanFor(parts[0], !wanted);
  if (op == TermOp::And || op == TermOp::Or)
    return scanForAndOr((op == TermOp::And) == wanted ? ScanKind::All : ScanKind::Any, parts, wanted);

  SaveAndRestore deeper(depth, depth + 1);
  SaveAndRestore<std::optional<int64_t>> withoutSample(sampleValue, std::nullopt);
  switch (op) {
  case TermOp::IfThenElse:
    return join(ScanKind::Any, {join(ScanKind::All, {scanFor(parts[0], true), scanFor(parts[1], wanted)}),
                                join(ScanKind::All, {scanFor(parts[0], false), scanFor(parts[2], wanted)})});
  case TermOp::Select:
    return wanted ? leafScan(ScanKind::Shifted, parts[1], parts[0], 0) : 0;
  case TermOp::Equal:
    if (parts[0]->sort().kind == SortKind::Bool)
      return wanted ? 0 : join(ScanKind::Any, {scanFor(parts[0], true), scanFor(parts[1], true)});
    if (!wanted && parts[0]->op() == TermOp::Select && parts[1]->sort() == Sort::integer() && isConstant(parts[1]))
      return scanForDifferingElements(parts[0]->operand(0), parts[0]->operand(1), parts[1]);
    return wanted ? join(ScanKind::All, {leafScan(ScanKind::Exactly, parts[0], parts[1], 0),
                                         leafScan(ScanKind::Exactly, parts[1], parts[0], 0)})
                  : 0;
  case TermOp::Less:
  case TermOp::LessEqual:
    return wanted ? scanForInequality(parts[0], parts[1], op == TermOp::Less)
                  : scanForInequality(parts[1], parts[0], op != TermOp::Less);
  default:
    return 0;
  }
}

uint32_t PackedCode::ScanBuilder::scanFor(Term condition, bool wanted) {
  if (isConstant(condition) && (condition->constant().numerator != 0) == wanted)
    return 0;
  if (!isEvaluableBeforeLoop(condition))
    return depth < tuning::MaxCandidateScanDepth ? scanForOperator(condition, wanted) : 0;
  uint32_t test = code.addCandidateScan({ScanKind::ValueIndependent, code.routineOf(condition), wanted});
  return sampleValue ? join(ScanKind::All, {code.addCandidateScan({ScanKind::SingleValue, 0, *sampleValue}), test})
                     : test;
}

uint32_t PackedCode::addCandidateScan(ArrayRef<Term> conditions, Term input, VariableId firstKnown,
                                      std::optional<int64_t> sample) {
  DenseMap<Term, bool> known;
  std::function<bool(Term)> isKnown = [&](Term term) {
    if (VariableId id = term->variable(); term->op() == TermOp::Variable)
      return id < input->variable() && (id < FirstInput || id >= firstKnown);
    if (!(infoOf(term).dependencyClocks & 1) || infoOf(term).needsExactEval)
      return !(infoOf(term).dependencyClocks & 1);
    if (auto found = known.find(term); found != known.end())
      return found->second;
    bool result = all_of(term->operands(), isKnown);
    return known[term] = result;
  };
  for (Term condition : conditions)
    analyzeSubterms(condition);
  return ScanBuilder(*this, input, isKnown, sample).scanForAndOr(CandidateScan::ScanKind::All, conditions, true);
}

uint32_t PackedCode::joinScans(CandidateScan::ScanKind scanKind, ArrayRef<uint32_t> parts) {
  CandidateScan joined{scanKind};
  copy_if(parts, std::back_inserter(joined.parts), [](uint32_t scan) { return scan != 0; });
  if (joined.parts.empty() || (scanKind == CandidateScan::ScanKind::Any && joined.parts.size() != parts.size()))
    return 0;
  return joined.parts.size() == 1 ? joined.parts.front() : addCandidateScan(std::move(joined));
}

bool PackedCode::scanDependsOnValue(uint32_t scan) const {
  if (scan == 0 || scans[scan].scanKind == CandidateScan::ScanKind::ValueIndependent)
    return false;
  bool isJunction =
      scans[scan].scanKind == CandidateScan::ScanKind::All || scans[scan].scanKind == CandidateScan::ScanKind::Any;
  return !isJunction || any_of(scans[scan].parts, [&](uint32_t part) { return scanDependsOnValue(part); });
}

uint32_t PackedCode::addCandidateScan(CandidateScan scan) {
  if (scans.empty())
    scans.emplace_back();
  scans.push_back(std::move(scan));
  return scans.size() - 1;
}

uint32_t PackedCode::candidateScanOfLoop(Term binder) {
  Term index = binder->operand(0);
  auto isKnown = [&](Term term) { return !term->mentionsIndex(index); };
  ScanBuilder builder(*this, index, isKnown);
  if (binder->op() == TermOp::Tabulate)
    return builder.scanFor(binder->operand(1), true);
  BinderParts parts(binder);
  uint32_t scan = builder.scanFor(parts.filter, true);
  return scan == 0 && binder->op() == TermOp::Exists ? builder.scanFor(parts.body, true) : scan;
}

/// Returns a scan for the positions at which a Boolean array may be true.
uint32_t PackedCode::scanOfTrueElements(Term array) {
  using ScanKind = CandidateScan::ScanKind;
  TermInfo &usage = infoOf(array);
  if (usage.needsExactEval)
    return 0;
  if (usage.memberScan != NotCompiled)
    return usage.memberScan;
  ArrayRef<Term> parts = array->operands();
  switch (array->op()) {
  case TermOp::Variable:
    return usage.memberScan =
               array->variable() < FirstInput ? addCandidateScan({ScanKind::TrueInVariable, array->variable()}) : 0;
  case TermOp::Tabulate:
    return usage.memberScan = candidateScanOfLoop(array);
  case TermOp::Index:
    return usage.memberScan = addCandidateScan({ScanKind::TrueInBuffer, usage.valueRegister});
  case TermOp::Result:
    return usage.memberScan =
               addCandidateScan({ScanKind::TrueInBuffer, registerOfResult(array), 0, {routineOf(parts[0])}});
  case TermOp::Copy:
    if (uint32_t ofBase = copiesToFront(array) ? scanOfTrueElements(parts[0]) : 0)
      return usage.memberScan = addCandidateScan(
                 {ScanKind::Any,
                  0,
                  0,
                  {ofBase, addCandidateScan({ScanKind::AtMost, routineOf(CopyParts(array).count), 1})}});
    return usage.memberScan = 0;
  case TermOp::Fill:
    return usage.memberScan = addCandidateScan({ScanKind::ValueIndependent, routineOf(parts[0]), 1});
  case TermOp::IfThenElse:
    return usage.memberScan = addCandidateScan({ScanKind::Conditional,
                                                routineOf(parts[0]),
                                                0,
                                                {scanOfTrueElements(parts[1]), scanOfTrueElements(parts[2])}});
  default:
    return usage.memberScan = addCandidateScan(
               {ScanKind::Any,
                0,
                0,
                {addCandidateScan({ScanKind::Exactly, routineOf(parts[1])}), scanOfTrueElements(parts[0])}});
  }
}

} // namespace tenon
