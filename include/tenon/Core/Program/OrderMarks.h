//===- tenon/Core/Program/OrderMarks.h - Where the order of a set matters -===//
//
// A `set<T, N>` keeps its members sorted, which makes a symmetry proof hard. But most operators are also correct for
// members in any order. Two marker conditions, which are always true, tell the proof where the order matters. Each is a
// binder, so expanding the binders removes them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_ORDERMARKS_H
#define TENON_CORE_PROGRAM_ORDERMARKS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

enum class OrderMark : uint32_t {
  SortsMembers = 1 << 29, ///< Guards the sorting of a set's members. With false in its place, the operators give the
                          ///< same members unsorted.
  NeedsSortedMembers,     ///< Marks a term that is correct only if the members of a set are sorted.
};

Term termOfMark(OrderMark mark, TermContext &terms);

inline bool isMark(Term term, OrderMark mark) {
  return term->op() == TermOp::Exists && term->operand(0)->variable() == static_cast<uint32_t>(mark);
}

/// Returns true if the mark occurs in the term, in time linear in its subterms with binders.
bool hasMark(Term term, OrderMark mark);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ORDERMARKS_H
