//===- GuardText.cpp - A short condition that separates valuations --------===//

#include "GuardText.h"

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <algorithm>

using namespace llvm;

namespace tenon {

namespace {

/// An expression that a guard can evaluate without failing, with its value (as a list of scalars) in each valuation.
struct GuardTerm {
  std::string text;
  DataType type;
  std::vector<ArrayRef<int64_t>> values;

  bool isNumber() const { return type.isScalar() && !type.isEnum() && type != DataType::boolean(); }
};

struct GuardComparison {
  std::string text;
  BitVector truthByValuation; ///< Whether the comparison holds, for each valuation.
};

class GuardWriter {
public:
  GuardWriter(ArrayRef<GuardOperand> operands, ArrayRef<GuardValuation> kept, ArrayRef<GuardValuation> removed);
  std::optional<GuardText> run(const Budget &budget);

private:
  GuardTerm partOf(const GuardTerm &whole, const std::string &text, DataType type,
                   function_ref<size_t(size_t valuation)> offsetIn) const;
  void addTerms(const GuardTerm &term);
  void addElements(const GuardTerm &array);
  void addMembershipTests(const GuardTerm &set);
  void addListHeadTests(const GuardTerm &list);
  void addTest(const std::string &text, function_ref<bool(size_t valuation)> holdsIn);
  void addWithEachOperator(const GuardTerm &left, const std::string &right,
                           function_ref<ArrayRef<int64_t>(size_t valuation)> valueIn);
  void collectComparisonsFalseIn(size_t valuation);

  BitVector isValuationKept;
  std::vector<GuardTerm> operandTerms, terms;
  std::vector<GuardComparison> candidates;
};

} // namespace

static std::string literalOf(DataType type, ArrayRef<int64_t> value) {
  std::vector<Rational> scalars;
  for (int64_t number : value)
    scalars.emplace_back(DynamicAPInt(number));
  return textOf(type, scalars);
}

/// Returns true if every value of `type` is a valid value of `index`.
static bool fitsAsIndex(DataType type, DataType index) {
  return type == index || (type.is(DataType::Kind::Range) && index.is(DataType::Kind::Range) &&
                           type.low() >= index.low() && type.high() <= index.high());
}

GuardWriter::GuardWriter(ArrayRef<GuardOperand> operands, ArrayRef<GuardValuation> kept,
                         ArrayRef<GuardValuation> removed)
    : isValuationKept(kept.size(), true) {
  isValuationKept.resize(kept.size() + removed.size());
  for (size_t offset = 0; const GuardOperand &operand : operands) {
    operandTerms.push_back({operand.name, operand.type, {}});
    for (const GuardValuation &valuation : concat<const GuardValuation>(kept, removed))
      operandTerms.back().values.push_back(ArrayRef(valuation).slice(offset, operand.type.scalarCount()));
    offset += operand.type.scalarCount();
  }
  for (const GuardTerm &root : operandTerms)
    addTerms(root);
}

GuardTerm GuardWriter::partOf(const GuardTerm &whole, const std::string &text, DataType type,
                              function_ref<size_t(size_t)> offsetIn) const {
  GuardTerm part{text, type, {}};
  for (size_t valuation = 0; valuation < isValuationKept.size(); ++valuation)
    part.values.push_back(whole.values[valuation].slice(offsetIn(valuation), type.scalarCount()));
  return part;
}

void GuardWriter::addElements(const GuardTerm &array) {
  DataType type = array.type;
  auto first = static_cast<int64_t>(type.index().low());
  for (const GuardTerm &index : operandTerms)
    if (fitsAsIndex(index.type, type.index()))
      addTerms(partOf(array, array.text + "[" + index.text + "]", type.element(),
                      [&](size_t valuation) { return type.offsetOf(index.values[valuation].front() - first); }));
  for (uint32_t i = 0; i < type.size(); ++i)
    addTerms(partOf(array, array.text + "[" + indexText(type.index(), i) + "]", type.element(),
                    [&](size_t) { return type.offsetOf(i); }));
}

void GuardWriter::addTerms(const GuardTerm &term) {
  DataType type = term.type;
  if (type.isArray())
    return addElements(term);
  if (all_equal(term.values))
    return;
  if (type.is(DataType::Kind::Record) || type.is(DataType::Kind::Queue)) {
    // A guard can read only a buffer's first two parts, its length and items, and not the flags for duplicated
    // messages.
    for (uint32_t i = 0; i < (type.is(DataType::Kind::Queue) ? 2 : type.partCount()); ++i)
      addTerms(partOf(term, term.text + "." + type.memberNames()[i], type.part(i),
                      [&](size_t) { return type.offsetOf(i); }));
    return;
  }
  if (type.isSequence())
    addTerms(partOf(term, "#" + term.text, DataType(), [](size_t) { return 0; }));
  terms.push_back(term);
}

void GuardWriter::addTest(const std::string &text, function_ref<bool(size_t)> holdsIn) {
  BitVector holds(isValuationKept.size());
  for (size_t valuation = 0; valuation < isValuationKept.size(); ++valuation)
    holds[valuation] = holdsIn(valuation);
  if (holds.anyCommon(isValuationKept) && !holds.all())
    candidates.push_back({text, std::move(holds)});
}

void GuardWriter::addMembershipTests(const GuardTerm &container) {
  DataType type = container.type, member = type.element();
  auto has = [&](size_t valuation, ArrayRef<int64_t> sought) {
    ArrayRef<int64_t> all = container.values[valuation];
    if (type.isSet()) {
      std::vector<Rational> scalars;
      for (int64_t number : sought)
        scalars.emplace_back(DynamicAPInt(number));
      std::optional<DynamicAPInt> flag = member.positionOf(scalars);
      return flag && all[static_cast<int64_t>(*flag)] != 0;
    }
    for (int64_t i = 0; i < all.front(); ++i)
      if (all.slice(type.offsetOfSlot(i), sought.size()) == sought)
        return true;
    return false;
  };
  auto addBoth = [&](const std::string &sought, function_ref<bool(size_t)> isIn) {
    addTest(sought + " in " + container.text, isIn);
    addTest("!(" + sought + " in " + container.text + ")", [&](size_t valuation) { return !isIn(valuation); });
  };
  for (const GuardTerm &root : operandTerms)
    if (fitsAsIndex(root.type, member) || (member == DataType() && root.type.valueType() == member))
      addBoth(root.text, [&](size_t valuation) { return has(valuation, root.values[valuation]); });
  for (uint32_t flag = 0; type.isSet() && flag < type.partCount(); ++flag)
    addBoth(textOf(member, member.valueAt(DynamicAPInt(flag))),
            [&](size_t valuation) { return container.values[valuation][flag] != 0; });
}

/// Adds tests that a variable is the first element of `list`, since a thread often waits until it heads a queue.
void GuardWriter::addListHeadTests(const GuardTerm &list) {
  for (const GuardTerm &root : operandTerms)
    if (root.type.valueType() == list.type.element().valueType())
      addTest("#" + list.text + " > 0 && " + list.text + "[0] == " + root.text, [&](size_t valuation) {
        ArrayRef<int64_t> all = list.values[valuation], sought = root.values[valuation];
        return all.front() > 0 && all.drop_front(list.type.offsetOfSlot(0)).take_front(sought.size()) == sought;
      });
}

void GuardWriter::addWithEachOperator(const GuardTerm &left, const std::string &right,
                                      function_ref<ArrayRef<int64_t>(size_t)> valueIn) {
  if (left.isNumber()) {
    addTest(left.text + " < " + right,
            [&](size_t valuation) { return left.values[valuation].front() < valueIn(valuation).front(); });
    addTest(left.text + " > " + right,
            [&](size_t valuation) { return left.values[valuation].front() > valueIn(valuation).front(); });
  }
  addTest(left.text + " == " + right, [&](size_t valuation) { return left.values[valuation] == valueIn(valuation); });
  addTest(left.text + " != " + right, [&](size_t valuation) { return left.values[valuation] != valueIn(valuation); });
  if (left.isNumber()) {
    addTest(left.text + " <= " + right,
            [&](size_t valuation) { return left.values[valuation].front() <= valueIn(valuation).front(); });
    addTest(left.text + " >= " + right,
            [&](size_t valuation) { return left.values[valuation].front() >= valueIn(valuation).front(); });
  }
}

/// Sets `candidates` to the comparisons that are false in the valuation with index `valuation`. Terms are compared with
/// each other, and with values that they have in some valuation.
void GuardWriter::collectComparisonsFalseIn(size_t valuation) {
  candidates.clear();
  for (const GuardTerm &term : terms) {
    if (term.type == DataType::boolean()) {
      addTest(term.text, [&](size_t other) { return term.values[other].front() != 0; });
      addTest("!" + term.text, [&](size_t other) { return term.values[other].front() == 0; });
      continue;
    }
    if (term.type.isContainer())
      addMembershipTests(term);
    if (term.type.isList())
      addListHeadTests(term);
    if (term.type.isSet()) {
      auto size = count(term.values[valuation], 1);
      addTest("#" + term.text + " < " + std::to_string(size),
              [&](size_t other) { return count(term.values[other], 1) < size; });
      addTest("#" + term.text + " > " + std::to_string(size),
              [&](size_t other) { return count(term.values[other], 1) > size; });
      continue;
    }
    std::vector<ArrayRef<int64_t>> constants{term.values[valuation]};
    for (ArrayRef<int64_t> value : term.values)
      if (constants.size() < tuning::MaxGuardConstantsPerTerm && !is_contained(constants, value))
        constants.push_back(value);
    for (ArrayRef<int64_t> constant : constants)
      addWithEachOperator(term, literalOf(term.type, constant), [&](size_t) { return constant; });
  }
  for (size_t right = 1; right < std::min(terms.size(), tuning::MaxPairedGuardTerms); ++right)
    for (const GuardTerm &left : ArrayRef(terms).take_front(right))
      if (left.type.valueType() == terms[right].type.valueType())
        addWithEachOperator(left, terms[right].text, [&](size_t other) { return terms[right].values[other]; });
  erase_if(candidates, [&](const GuardComparison &candidate) { return candidate.truthByValuation[valuation]; });
}

std::optional<GuardText> GuardWriter::run(const Budget &budget) {
  std::vector<std::vector<std::string>> clauses;
  size_t comparisons = 0;
  for (BitVector open = BitVector(isValuationKept).flip(); open.any();) {
    collectComparisonsFalseIn(open.find_first());
    BitVector missed = isValuationKept, excluded = open;
    clauses.emplace_back();
    while (missed.any()) {
      auto gainOf = [&](const GuardComparison &candidate) {
        return uint64_t((BitVector(missed) &= candidate.truthByValuation).count()) *
               BitVector(excluded).reset(candidate.truthByValuation).count();
      };
      auto best = std::ranges::max_element(candidates, {}, gainOf);
      if (best == candidates.end() || gainOf(*best) == 0 || ++comparisons > tuning::MaxGuardComparisons ||
          budget.exceeded() != Budget::Limit::None)
        return std::nullopt;
      clauses.back().push_back(best->text);
      missed.reset(best->truthByValuation);
      excluded.reset(best->truthByValuation);
    }
    open.reset(excluded);
  }
  if (clauses.size() == 1)
    return GuardText{join(clauses.front(), " || "), comparisons > 1};
  auto grouped = [](const std::vector<std::string> &clause) {
    return clause.size() > 1 ? "(" + join(clause, " || ") + ")" : clause.front();
  };
  return GuardText{join(map_range(clauses, grouped), " && ")};
}

std::optional<GuardText> separatingGuard(ArrayRef<GuardOperand> operands, ArrayRef<GuardValuation> kept,
                                         ArrayRef<GuardValuation> removed, const Budget &budget) {
  return kept.empty() ? GuardText{"false"} : GuardWriter(operands, kept, removed).run(budget);
}

} // namespace tenon
