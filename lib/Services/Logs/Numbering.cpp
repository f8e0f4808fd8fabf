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

static int64_t clampedToWord(const DynamicAPInt &number) {
  return number > INT64_MAX ? INT64_MAX : number <= Unspecified ? Unspecified + 1 : static_cast<int64_t>(number);
}

NumberRange NumberRange::of(DataType scalar) {
  return scalar.isFinite() ? NumberRange{clampedToWord(scalar.low()), clampedToWord(scalar.high())} : NumberRange();
}

NumberRange NumberRange::of(const ProgramVariable &variable) {
  if (variable.low)
    return {clampedToWord(variable.low->numerator), clampedToWord(variable.high->numerator)};
  return variable.sort.width == 0 ? NumberRange() : of(DataType::bits(variable.sort.width));
}

namespace {

class SpecialValueFinder {
public:
  explicit SpecialValueFinder(const ProgramSystem &programs) : system(programs) {}

  void visit(const ProgramAction &action);
  void addStored(Term value, const ProgramVariable &variable);

  ValuesByRange found;

private:
  void addOutcomes(Term value, const NumberRange &range);
  void addCompared(Term place, Term value, const ProgramAction &action);

  const ProgramSystem &system;
};

} // namespace

/// Records the constants that a term can evaluate to as special values (such as 0 for "nobody") of the range. Looks
/// through conditionals and array operations.
void SpecialValueFinder::addOutcomes(Term value, const NumberRange &range) {
  DenseSet<Term> seen;
  for (SmallVector<Term> pending{value}; !pending.empty();) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;
    if (term->op() == TermOp::Constant && term->sort().kind != SortKind::Bool)
      found[range].insert(clampedToWord(term->constant().numerator));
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
void SpecialValueFinder::addStored(Term value, const ProgramVariable &variable) {
  if (!variable.isScratch && !variable.item.isEnum() && !programAt(system, variable.component).isBuffer &&
      !(variable.written && variable.written->type.mayHaveUnusedSlots()))
    addOutcomes(value, NumberRange::of(variable));
}

void SpecialValueFinder::addCompared(Term place, Term value, const ProgramAction &action) {
  while (place->op() == TermOp::Select || place->op() == TermOp::Store)
    place = place->operand(0);
  if (place->op() == TermOp::Variable && place->variable() < system.variables.size())
    addStored(value, system.variables[place->variable()]);
  for (const StepInput &input : action.inputs)
    if (input.name == place)
      addOutcomes(value, NumberRange::of(input.type()));
}

void SpecialValueFinder::visit(const ProgramAction &action) {
  for (const ProgramAction::Store &store : action.stores)
    addStored(store.value, system.variables[store.variable]);
  if (action.isOperation() && action.kind == ActionKind::Read && action.sent.size() == 1 && action.message->result &&
      action.message->result->isScalar() && !action.message->result->isEnum())
    addOutcomes(action.sent.front(), NumberRange::of(*action.message->result));
  DenseSet<Term> seen;
  SmallVector<Term> pending;
  append_range(pending, action.terms());
  while (!pending.empty()) {
    Term term = pending.pop_back_val();
    if (!seen.insert(term).second)
      continue;
    append_range(pending, term->operands());
    if (term->op() == TermOp::Equal) {
      addCompared(term->operand(0), term->operand(1), action);
      addCompared(term->operand(1), term->operand(0), action);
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
        finder.addStored(variable.initial, variable);
  }
  // If the model mentions every value of a range, it merely enumerates them, so none has a special meaning.
  std::erase_if(finder.found, [](const auto &entry) {
    uint64_t named = count_if(entry.second, [&](int64_t value) { return entry.first.contains(value); });
    return named > static_cast<uint64_t>(entry.first.high) - static_cast<uint64_t>(entry.first.low);
  });
  return std::move(finder.found);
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

/// Picks a free number for a string. The model may copy values between ranges, so three passes look for a number that is
/// unused in all ranges, then in the ranges with the same bounds, and finally just in this range. Negative numbers come
/// last.
std::optional<int64_t> Numbering::freeValue(StringRef name, const NumberRange &range) {
  NumberRange inner = withoutSpecialEnds(range);
  Table &own = tables[inner];
  auto isFree = [&](int64_t value) { return inner.contains(value) && !own.has(value) && !isSpecial(value, range); };
  for (const auto &other : tables)
    if (auto known = other.second.numbers.find(name); known != other.second.numbers.end() && isFree(known->second))
      return known->second;
  auto isUsedElsewhere = [&](int64_t value, bool inAnyRange) {
    auto usesIt = [&](const auto &other) {
      return (inAnyRange || (other.first.low == inner.low && other.first.high == inner.high)) &&
             other.second.has(value);
    };
    return any_of(tables, usesIt) ||
           (inAnyRange && any_of(*specialValues, [&](const auto &other) { return other.second.contains(value); }));
  };
  int64_t first = std::clamp<int64_t>(0, inner.low, inner.high);
  uint64_t above = inner.high - first, below = first - inner.low;
  for (unsigned degree = range.family.empty() ? 0 : 1; degree < std::size(own.triedPerPass); ++degree) {
    bool isLastResort = degree + 1 == std::size(own.triedPerPass);
    for (uint64_t &triedPerPass = own.triedPerPass[degree]; triedPerPass <= above + (isLastResort ? below : 0);
         ++triedPerPass) {
      int64_t value = triedPerPass <= above ? first + static_cast<int64_t>(triedPerPass)
                                            : first - static_cast<int64_t>(triedPerPass - above);
      if (isFree(value) && (isLastResort || !isUsedElsewhere(value, degree == 0)))
        return value;
    }
  }
  return std::nullopt;
}

static std::string originalText(int64_t number, StringRef name) {
  return std::to_string(number) + " is \"" + truncated(name) + "\"";
}

static std::string rangeText(const NumberRange &range) {
  if (range.high == INT64_MAX)
    return "int";
  std::string bounds = std::to_string(range.low) + ".." + std::to_string(range.high);
  return range.family.empty() ? bounds : range.family + "[" + bounds + "]";
}

Expected<std::optional<int64_t>> Numbering::numberOf(const json::Value &value, const NumberRange &range,
                                                     bool isWanted) {
  constexpr size_t FewOriginals = 6;
  constexpr int64_t MostNames = 1 << 20; // No name gets a number this large, so larger literals need not be stored.
  Table &table = tables[withoutSpecialEnds(range)];
  std::optional<int64_t> integer = integerIn(value);
  bool isLiteral = integer && range.contains(*integer);
  if (isLiteral && !(isWanted && table.names.contains(*integer))) {
    if (*integer < 0 || *integer - MostNames < std::max<int64_t>(range.low, 0))
      table.literals.insert(*integer);
    return integer;
  }
  if (isScanningLiterals)
    return range.high;
  if (Error error = isWanted ? checkDigits(value) : Error::success())
    return error;
  std::string name = plainText(value);
  auto known = table.numbers.find(name);
  if (known == table.numbers.end()) {
    if (!isWanted && (integer || !value.getAsString() || table.names.empty()) &&
        none_of(tables, [&](const auto &other) { return !integer && other.second.numbers.contains(name); }))
      return std::nullopt;
    std::optional<int64_t> number = freeValue(name, range);
    if (!number)
      return problem("--number has no value of " + rangeText(range) + " left for \"" + truncated(name) +
                     "\"; make that range larger");
    known = table.numbers.try_emplace(name, *number).first;
    table.names[*number] = known->first();
    table.lengths.insert(name.size());
  }
  if (numberLegend.size() < FewOriginals)
    if (std::string text = originalText(known->second, name); !is_contained(numberLegend, text))
      numberLegend.push_back(std::move(text));
  return known->second;
}

Expected<json::Array> Numbering::split(StringRef text, const NumberRange &range) {
  const Table &table = tables[withoutSpecialEnds(range)];
  struct Cut {
    size_t previous = 0;
    bool isAmbiguous = false;
  };
  std::map<size_t, Cut> cuts{{0, {}}};
  for (const auto &[position, cut] : cuts)
    for (size_t length : table.lengths)
      if (length != 0 && position + length <= text.size() && table.numbers.contains(text.substr(position, length))) {
        auto [next, isNew] = cuts.try_emplace(position + length, Cut{position, cut.isAmbiguous});
        next->second.isAmbiguous |= !isNew;
      }
  size_t end = cuts.rbegin()->first;
  if (end == text.size() && cuts[end].isAmbiguous)
    return problem("\"" + truncated(text) + "\" can be put together from earlier strings in several ways");
  json::Array pieces;
  if (end != text.size())
    pieces.push_back(text.substr(end).str());
  for (; end != 0; end = cuts[end].previous)
    pieces.push_back(text.slice(cuts[end].previous, end).str());
  std::reverse(pieces.begin(), pieces.end());
  return pieces;
}

std::string Numbering::takeLegend() {
  return join(std::exchange(numberLegend, {}), ", ");
}

std::vector<NumberRange> Numbering::rangesInUse() const {
  std::vector<NumberRange> ranges;
  for (const auto &[range, table] : tables)
    if (!table.names.empty() || (!range.family.empty() && !table.literals.empty()))
      ranges.push_back(range);
  return ranges;
}

std::vector<std::string> Numbering::legend() const {
  constexpr size_t Few = 12;
  std::vector<std::string> lines;
  for (const auto &[range, table] : tables) {
    std::vector<std::string> texts;
    for (const auto &[number, name] : table.names)
      if (texts.size() < Few)
        texts.push_back(originalText(number, name));
    if (!texts.empty())
      lines.push_back("in " + rangeText(range) + ", " + join(texts, ", ") + (table.names.size() > Few ? ", ..." : ""));
  }
  return lines;
}

} // namespace tenon::logs
