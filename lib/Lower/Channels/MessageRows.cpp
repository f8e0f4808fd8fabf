//===- MessageRows.cpp - Converting messages between columns and scalars --===//

#include "MessageRows.h"

#include "tenon/Core/Program/ArrayTerms.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/IR/Code/LongMessages.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// Removes the terms of one message field from the front of `row`, and returns them as whole arrays (columns) or as
/// scalars.
static std::vector<Term> popMessagePart(ArrayRef<Term> &row, DataType part, bool wantsColumns, TermContext &terms) {
  auto isArray = [](Term value) { return value->sort().kind == SortKind::Array; };
  bool hasColumns = any_of(row.take_front(part.columns().size()), isArray);
  uint64_t count = hasColumns ? part.columns().size() : part.scalarCount();
  ArrayRef<Term> own = std::exchange(row, row.drop_front(count)).take_front(count);
  if (hasColumns == wantsColumns)
    return own;
  if (hasColumns)
    return flattenMessage(own, part, terms);
  std::vector<Term> columns;
  for (auto [column, offsets] : zip_equal(part.columns(), scalarsByColumn(part))) {
    auto elements = to_vector(map_range(offsets, [&](uint32_t offset) { return own[offset]; }));
    columns.push_back(column.type.isArray() ? arrayOfElements(elements, terms) : elements.front());
  }
  return columns;
}

std::vector<Term> sentTermsOf(ArrayRef<Term> row, ArrayRef<DataType> parts, bool inColumns, TermContext &terms) {
  std::vector<Term> sent;
  for (DataType part : parts)
    append_range(sent, popMessagePart(row, part, inColumns && ir::containsLongSequence(part), terms));
  assert(row.empty() && "the row has just the parts of the message");
  return sent;
}

/// Returns a Copy term that overwrites the array `old` with a received array. The Copy groups the inputs, so that
/// TermContext::copy() can later replace them by the writer's array. It reads `old`, as the stores of a short list do,
/// so that the same variables are live at every list capacity.
static Term copyColumnOverOldValue(Term old, Term column, TermContext &terms) {
  Term start = terms.integer(0), count = terms.integer(static_cast<int64_t>(column->sort().length));
  return terms.copy(old, start, count, column, start);
}

std::vector<Term> receivedValuesForTargets(ArrayRef<Term> inputs, ArrayRef<DataType> parts,
                                           ArrayRef<ir::ExprRef> places,
                                           function_ref<Term(const ir::Variable &)> oldValueOf, TermContext &terms) {
  auto isArray = [](const ir::ExprRef &place) { return place->type.isArray(); };
  std::vector<Term> row;
  for (DataType part : parts)
    for (Term value :
         popMessagePart(inputs, part, any_of(places.slice(row.size(), part.columns().size()), isArray), terms)) {
      const ir::ExprRef &place = places[row.size()];
      row.push_back(isArray(place) ? copyColumnOverOldValue(oldValueOf(*place->variable), value, terms) : value);
    }
  return row;
}

} // namespace tenon
