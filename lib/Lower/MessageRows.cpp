//===- MessageRows.cpp - Between the columns and the scalars of a message -===//

#include "MessageRows.h"

#include "tenon/Core/Program/ArrayTerms.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// Takes so many terms off the front of a row.
static ArrayRef<Term> consume(ArrayRef<Term> &row, uint64_t count) {
  return std::exchange(row, row.drop_front(count)).take_front(count);
}

std::vector<Term> scalarsOfRow(ArrayRef<Term> row, ArrayRef<DataType> parts, TermContext &terms) {
  auto isArray = [](Term value) { return value->sort().kind == SortKind::Array; };
  std::vector<Term> scalars;
  for (DataType part : parts) {
    if (none_of(row.take_front(part.columns().size()), isArray)) {
      append_range(scalars, consume(row, part.scalarCount()));
      continue;
    }
    size_t first = scalars.size();
    scalars.resize(first + part.scalarCount());
    for (auto [column, offsets] : zip_equal(consume(row, part.columns().size()), scalarsByColumn(part)))
      for (auto [position, offset] : enumerate(offsets))
        scalars[first + offset] =
            isArray(column) ? terms.select(column, terms.integer(static_cast<int64_t>(position))) : column;
  }
  assert(row.empty() && "the row has just the parts of the message");
  return scalars;
}

/// The copy keeps the stores together, until TermContext::copy() can put the array of a writer in their place. It goes
/// over the old value, as the stores of a short list do, so the same variables are live at every capacity.
static Term overwritten(Term old, ArrayRef<Term> elements, TermContext &terms) {
  Term start = terms.integer(0), count = terms.integer(std::ssize(elements));
  return terms.copy(old, start, count, arrayOfElements(elements, terms), start);
}

std::vector<Term> rowOfScalars(ArrayRef<Term> scalars, ArrayRef<DataType> parts, ArrayRef<ir::ExprRef> places,
                               function_ref<Term(const ir::Variable &)> oldValueOf, TermContext &terms) {
  auto isArray = [](const ir::ExprRef &place) { return place->type.isArray(); };
  std::vector<Term> row;
  for (DataType part : parts) {
    ArrayRef<Term> own = consume(scalars, part.scalarCount());
    if (none_of(places.slice(row.size(), part.columns().size()), isArray)) {
      append_range(row, own);
      continue;
    }
    for (ArrayRef<uint32_t> offsets : scalarsByColumn(part)) {
      auto elements = to_vector(map_range(offsets, [&](uint32_t offset) { return own[offset]; }));
      const ir::ExprRef &place = places[row.size()];
      row.push_back(isArray(place) ? overwritten(oldValueOf(*place->variable), elements, terms) : elements.front());
    }
  }
  return row;
}

} // namespace tenon
