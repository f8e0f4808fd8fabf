//===- ConstantTests.cpp - Comparisons that their types make constant -----===//

#include "ConstantTests.h"

#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

/// Returns the result of a comparison, if the bounds of its operands allow only one.
static std::optional<bool> constantResultOf(const ir::Expr &comparison) {
  using enum ir::Op;
  const std::optional<ir::Interval> &left = comparison.operands[0]->bounds, &right = comparison.operands[1]->bounds;
  if (!left || !right)
    return std::nullopt;
  SmallVector<bool, 3> results;
  if (left->low < right->high)
    results.push_back(is_contained({Less, LessEqual, NotEqual}, comparison.op));
  if (left->high > right->low)
    results.push_back(is_contained({Greater, GreaterEqual, NotEqual}, comparison.op));
  if (left->low <= right->high && right->low <= left->high)
    results.push_back(is_contained({Equal, LessEqual, GreaterEqual}, comparison.op));
  return all_equal(results) ? std::optional(results.front()) : std::nullopt;
}

size_t countConstantComparisons(const Model &model) {
  DenseMap<std::pair<const char *, const char *>, std::optional<bool>> results;
  auto note = [&](const ir::Expr &e) {
    if (!ir::isComparison(e.op) || !e.range.isValid())
      return;
    std::optional<bool> result = constantResultOf(e);
    auto entry = results.try_emplace({e.range.Start.getPointer(), e.range.End.getPointer()}, result).first;
    if (entry->second != result)
      entry->second.reset();
  };
  for (const ComponentModel &component : model.components)
    if (component.checked)
      walk(*component.checked, {.expression = note, .entersCalls = true});
  return count_if(results, [](const auto &entry) { return entry.second.has_value(); });
}

} // namespace tenon
