//===- Numbering.cpp - Numbers for the names in a log ---------------------===//

#include "Numbering.h"

#include "JsonValues.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static int64_t clampedToInt64(const DynamicAPInt &number) {
  return number > INT64_MAX ? INT64_MAX : number <= Unspecified ? Unspecified + 1 : static_cast<int64_t>(number);
}

NumberRange NumberRange::of(DataType scalar) {
  return scalar.isFinite() ? NumberRange{clampedToInt64(scalar.low()), clampedToInt64(scalar.high())} : NumberRange();
}

NumberRange NumberRange::of(const ProgramVariable &variable) {
  if (variable.low)
    return {clampedToInt64(variable.low->numerator), clampedToInt64(variable.high->numerator)};
  return variable.sort.width == 0 ? NumberRange() : of(DataType::bits(variable.sort.width));
}

namespace {

class SpecialValueFinder {
public:
  explicit SpecialValueFinder(const ProgramSystem &programs) : system(programs) {}

  void visit(const ProgramAction &action);
  void addStoredConstants(Term value, const ProgramVariable &variable);

  ValuesByRange specialValues;

private:
  void addResultConstants(Term value, const NumberRange &range);
  void addComparedConstants(Term place, Term value, const ProgramAction &action);

  const ProgramSystem &system;
};

} // namespace

/// Records the constants that a term can evaluate to as special values (such as 0 for "nobody") of the range. Looks
/// through conditionals and array operations.
void SpecialValueFinder::addResultConstants(Term value, const NumberRange &range) {
  DenseSet<Term> seen;
  for (SmallVector<Term> pending{value}; !pending.empty();) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;
    if (term->op() == TermOp::Constant && term->sort().kind != SortKind::Bool)
      specialValues[range].insert(clampedToInt64(term->constant().numerator));
    else if (term->op() == TermOp::IfThenElse)
      pending.append({term->operand(1), term->operand(2)});
    else if (term->op() == TermOp::Store)
      pending.append({term->operand(0), term->operand(2)});
    else if (term->op() == TermOp::Fill || term->op() == TermOp::Select)
      pending.push_back(term->operand(0));
  }
}

/// Records the constants stored in a variable as special values of its range. Buffers, lists and options are skipped,
/// since the constants in their unused slots mean nothing.
void SpecialValueFinder::addStoredConstants(Term value, const ProgramVariable &variable) {
  if (!variable.isScratch && !variable.elementType.isEnum() && !programAt(system, variable.component).isBuffer &&
      !(variable.sourcePath && variable.sourcePath->variableType.mayHaveUnusedSlots()))
    addResultConstants(value, NumberRange::of(variable));
}

void SpecialValueFinder::addComparedConstants(Term place, Term value, const ProgramAction &action) {
  while (place->op() == TermOp::Select || place->op() == TermOp::Store)
    place = place->operand(0);
  if (place->op() == TermOp::Variable && place->variable() < system.variables.size())
    addStoredConstants(value, system.variables[place->variable()]);
  for (const StepInput &input : action.inputs)
    if (input.name == place)
      addResultConstants(value, NumberRange::of(input.asVariable()));
}

void SpecialValueFinder::visit(const ProgramAction &action) {
  for (const ProgramAction::Store &store : action.stores)
    addStoredConstants(store.value, system.variables[store.variable]);
  if (action.isOperation() && action.kind == ActionKind::Read && action.sentValues.size() == 1 &&
      action.message->result && action.message->result->isScalar() && !action.message->result->isEnum())
    addResultConstants(action.sentValues.front(), NumberRange::of(*action.message->result));
  DenseSet<Term> seen;
  SmallVector<Term> pending;
  append_range(pending, action.terms());
  while (!pending.empty()) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;
    append_range(pending, term->operands());
    if (term->op() == TermOp::Equal) {
      addComparedConstants(term->operand(0), term->operand(1), action);
      addComparedConstants(term->operand(1), term->operand(0), action);
    }
  }
}

ValuesByRange specialValuesOf(const ProgramSystem &system) {
  SpecialValueFinder finder(system);
  for (auto [number, program] : enumerate(system.components)) {
    for (const ProgramTransition &transition : program.transitions)
      finder.visit(transition.action);
    if (program.initial == ErrorLocation)
      continue;
    BitVector live = liveVariables(system, number)[program.initial];
    for (auto [id, variable] : enumerate(system.variables))
      if (variable.component == number && variable.initial && live[id])
        finder.addStoredConstants(variable.initial, variable);
  }
  // If the model mentions every value of a range, it merely enumerates them, so none has a special meaning.
  std::erase_if(finder.specialValues, [](const auto &entry) {
    uint64_t named = count_if(entry.second, [&](int64_t value) { return entry.first.contains(value); });
    return named > static_cast<uint64_t>(entry.first.high) - static_cast<uint64_t>(entry.first.low);
  });
  return std::move(finder.specialValues);
}

bool Numbering::isSpecial(int64_t value, const NumberRange &range) const {
  auto own = specialValues->find(range);
  return own != specialValues->end() && own->second.contains(value);
}

NumberRange Numbering::withoutSpecialEnds(const NumberRange &range) const {
  NumberRange inner = range;
  while (isSpecial(inner.low, range))
    ++inner.low;
  while (isSpecial(inner.high, range))
    --inner.high;
  return inner;
}

/// Picks a free number for a string. The model may copy values between ranges, so three passes look for a number that
/// is unused in all ranges, then in the ranges with the same bounds, and finally just in this range. Negative numbers
/// come last.
std::optional<int64_t> Numbering::pickFreeNumber(StringRef name, const NumberRange &range) {
  NumberRange inner = withoutSpecialEnds(range);
  Table &own = tableOfRange[inner];
  auto isFree = [&](int64_t value) { return inner.contains(value) && !own.isUsed(value) && !isSpecial(value, range); };
  for (const auto &other : tableOfRange)
    if (auto known = other.second.numberOfName.find(name);
        known != other.second.numberOfName.end() && isFree(known->second))
      return known->second;
  auto isUsedElsewhere = [&](int64_t value, bool inAnyRange) {
    auto usesIt = [&](const auto &other) {
      return (inAnyRange || (other.first.low == inner.low && other.first.high == inner.high)) &&
             other.second.isUsed(value);
    };
    return any_of(tableOfRange, usesIt) ||
           (inAnyRange && any_of(*specialValues, [&](const auto &other) { return other.second.contains(value); }));
  };
  int64_t first = std::clamp<int64_t>(0, inner.low, inner.high);
  uint64_t above = inner.high - first, below = first - inner.low;
  for (unsigned degree = range.familyName.empty() ? 0 : 1; degree < std::size(own.triedCountPerPass); ++degree) {
    bool isLastResort = degree + 1 == std::size(own.triedCountPerPass);
    for (uint64_t &triedPerPass = own.triedCountPerPass[degree]; triedPerPass <= above + (isLastResort ? below : 0);
         ++triedPerPass) {
      int64_t value = triedPerPass <= above ? first + static_cast<int64_t>(triedPerPass)
                                            : first - static_cast<int64_t>(triedPerPass - above);
      if (isFree(value) && (isLastResort || !isUsedElsewhere(value, degree == 0)))
        return value;
    }
  }
  return std::nullopt;
}

static std::string legendEntry(int64_t number, StringRef name) {
  return std::to_string(number) + " is \"" + truncatedForMessage(name) + "\"";
}

static std::string rangeText(const NumberRange &range) {
  if (range.high == INT64_MAX)
    return "int";
  std::string bounds = std::to_string(range.low) + ".." + std::to_string(range.high);
  return range.familyName.empty() ? bounds : range.familyName + "[" + bounds + "]";
}

Expected<std::optional<int64_t>> Numbering::numberOf(const json::Value &value, const NumberRange &range,
                                                     bool isInNumberedField) {
  constexpr size_t MaxLegendEntriesPerEvent = 6;
  constexpr int64_t MaxAssignedNumber =
      1 << 20; // No name gets a number this large, so larger literals need not be stored.
  Table &table = tableOfRange[withoutSpecialEnds(range)];
  std::optional<int64_t> integer = integerIn(value);
  bool isLiteral = integer && range.contains(*integer);
  if (isLiteral && !(isInNumberedField && table.nameOfNumber.contains(*integer))) {
    if (*integer < 0 || *integer - MaxAssignedNumber < std::max<int64_t>(range.low, 0))
      table.literalNumbers.insert(*integer);
    return integer;
  }
  if (isScanningLiterals)
    return range.high;
  if (Error error = isInNumberedField ? checkNoDigitsLost(value) : Error::success())
    return error;
  std::string name = plainText(value);
  auto known = table.numberOfName.find(name);
  if (known == table.numberOfName.end()) {
    if (!isInNumberedField && (integer || !value.getAsString() || table.nameOfNumber.empty()) &&
        none_of(tableOfRange, [&](const auto &other) { return !integer && other.second.numberOfName.contains(name); }))
      return std::nullopt;
    std::optional<int64_t> number = pickFreeNumber(name, range);
    if (!number)
      return problem("--number has no value of " + rangeText(range) + " left for \"" + truncatedForMessage(name) +
                     "\"; make that range larger");
    known = table.numberOfName.try_emplace(name, *number).first;
    table.nameOfNumber[*number] = known->first();
    table.nameLengths.insert(name.size());
  }
  if (pendingLegend.size() < MaxLegendEntriesPerEvent)
    if (std::string text = legendEntry(known->second, name); !is_contained(pendingLegend, text))
      pendingLegend.push_back(std::move(text));
  return known->second;
}

Expected<json::Array> Numbering::splitIntoKnownNames(StringRef text, const NumberRange &range) {
  const Table &table = tableOfRange[withoutSpecialEnds(range)];
  struct SplitPoint {
    size_t previousOffset = 0;
    bool isAmbiguous = false;
  };
  std::map<size_t, SplitPoint> cuts{{0, {}}};
  for (const auto &[position, cut] : cuts)
    for (size_t length : table.nameLengths)
      if (length != 0 && position + length <= text.size() &&
          table.numberOfName.contains(text.substr(position, length))) {
        auto [next, isNew] = cuts.try_emplace(position + length, SplitPoint{position, cut.isAmbiguous});
        next->second.isAmbiguous |= !isNew;
      }
  size_t end = cuts.rbegin()->first;
  if (end == text.size() && cuts[end].isAmbiguous)
    return problem("\"" + truncatedForMessage(text) + "\" can be put together from earlier strings in several ways");
  json::Array pieces;
  if (end != text.size())
    pieces.push_back(text.substr(end).str());
  for (; end != 0; end = cuts[end].previousOffset)
    pieces.push_back(text.slice(cuts[end].previousOffset, end).str());
  std::reverse(pieces.begin(), pieces.end());
  return pieces;
}

std::string Numbering::takeLegend() {
  return join(std::exchange(pendingLegend, {}), ", ");
}

std::vector<NumberRange> Numbering::rangesInUse() const {
  std::vector<NumberRange> ranges;
  for (const auto &[range, table] : tableOfRange)
    if (!table.nameOfNumber.empty() || (!range.familyName.empty() && !table.literalNumbers.empty()))
      ranges.push_back(range);
  return ranges;
}

std::vector<std::string> Numbering::legend() const {
  constexpr size_t MaxLegendEntriesPerRange = 12;
  std::vector<std::string> lines;
  for (const auto &[range, table] : tableOfRange) {
    std::vector<std::string> texts;
    for (const auto &[number, name] : table.nameOfNumber)
      if (texts.size() < MaxLegendEntriesPerRange)
        texts.push_back(legendEntry(number, name));
    if (!texts.empty())
      lines.push_back("in " + rangeText(range) + ", " + join(texts, ", ") +
                      (table.nameOfNumber.size() > MaxLegendEntriesPerRange ? ", ..." : ""));
  }
  return lines;
}

} // namespace tenon::logs
