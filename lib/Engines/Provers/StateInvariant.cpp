//===- StateInvariant.cpp - Reachable states as an invariant --------------===//

#include "FiniteSearch.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

namespace {

/// Converts a set of state vectors (rows) to a condition, by splitting on one scalar at a time.
class RowConditionBuilder {
public:
  RowConditionBuilder(const ProgramSystem &system, ArrayRef<VariableId> variables) : terms(*system.terms) {
    for (VariableId id : variables) {
      Term variable = terms.variable(id, system.variables[id].sort);
      if (variable->sort().kind != SortKind::Array)
        termOfColumn.push_back(variable);
      else
        for (uint64_t i = 0; i < variable->sort().length; ++i)
          termOfColumn.push_back(terms.select(variable, terms.integer(static_cast<int64_t>(i))));
    }
  }

  /// Returns a condition that holds exactly for the values that `rows` have from `column` on. The rows must be sorted,
  /// and agree before that column.
  Term conditionOf(ArrayRef<std::vector<int64_t>> rows, size_t column = 0) {
    if (column == termOfColumn.size())
      return terms.boolean(true);
    // Handle the columns on which all rows agree without recursion, because there can be thousands.
    std::vector<Term> common;
    for (; column < termOfColumn.size() && rows.front()[column] == rows.back()[column]; ++column)
      common.push_back(isInRange(termOfColumn[column], {rows.front()[column], rows.front()[column]}));
    if (!common.empty())
      return terms.andOf({terms.andOf(common), conditionOf(rows, column)});
    std::vector<Term> cases;
    std::optional<std::pair<int64_t, int64_t>> range;
    Term rest = nullptr;
    for (size_t begin = 0, end = 0; begin < rows.size(); begin = end) {
      int64_t value = rows[begin][column];
      while (end < rows.size() && rows[end][column] == value)
        ++end;
      Term condition = conditionOf(rows.slice(begin, end - begin), column + 1);
      if (range && condition == rest && range->second + 1 == value) {
        range->second = value;
        continue;
      }
      if (range)
        cases.push_back(terms.andOf({isInRange(termOfColumn[column], *range), rest}));
      range = {value, value};
      rest = condition;
    }
    cases.push_back(terms.andOf({isInRange(termOfColumn[column], *range), rest}));
    return terms.orOf(cases);
  }

private:
  Term isInRange(Term number, std::pair<int64_t, int64_t> range) {
    auto [low, high] = range;
    const Sort &sort = number->sort();
    if (sort.kind == SortKind::Bool)
      return low != high ? terms.boolean(true) : low != 0 ? number : terms.notOf(number);
    auto constant = [&](int64_t value) { return terms.number(sort, Rational(DynamicAPInt(value))); };
    if (low == high)
      return terms.equal(number, constant(low));
    return terms.andOf({terms.lessEqual(constant(low), number), terms.lessEqual(number, constant(high))});
  }

  TermContext &terms;
  std::vector<Term> termOfColumn;
};

} // namespace

std::optional<ProgramInvariant> invariantOfStates(const ProgramSystem &system, const Budget &budget) {
  FiniteStates states(system);
  states.forEachInitialState([](uint32_t) { return true; });
  for (uint32_t state = 0; state < states.size(); ++state) {
    if (state % 1024 == 1023 && budget.exceeded() != Budget::Limit::None)
      return std::nullopt;
    uint64_t unlimited = UINT64_MAX;
    states.forEachSuccessor(state, unlimited, [](const FiniteStates::Successor &) {});
  }
  RowLayout layout(system.variables);
  MapVector<Place, std::vector<uint32_t>, std::map<Place, unsigned>> atPlace;
  for (uint32_t state = 0; state < states.size(); ++state)
    atPlace[states.place(state)].push_back(state);
  ProgramInvariant invariant;
  for (const auto &[place, members] : atPlace) {
    std::vector<VariableId> variables;
    for (VariableId id = 0; id < system.variables.size(); ++id)
      if (states.isLive(place, id))
        variables.push_back(id);
    std::vector<std::vector<int64_t>> rows;
    for (uint32_t state : members) {
      std::vector<int64_t> all = states.row(state);
      std::vector<int64_t> &row = rows.emplace_back();
      for (VariableId id : variables)
        append_range(row, ValueRow(all).slice(layout.offset(id), layout.size(id)));
    }
    llvm::sort(rows);
    Term condition = RowConditionBuilder(system, variables).conditionOf(rows);
    ProgramInvariant::Entry &entry = invariant.entries.emplace_back();
    entry.place = place;
    if (condition != system.terms->boolean(true))
      entry.lemmas.push_back({{}, condition});
  }
  return invariant;
}

} // namespace tenon
