//===- tenon/Core/Program/OrderMarks.h - Where the order of a set matters -===//
//
// A `set<T, N>` keeps its members sorted, which makes a proof of symmetry hard. But most operators are just as right
// for members in any order. Two conditions that are always true tell the proof about that. Each is a binder, so whoever
// writes binders out is rid of them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_ORDERMARKS_H
#define TENON_CORE_PROGRAM_ORDERMARKS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

enum class OrderMark : uint32_t {
  Sorts = 1 << 29, ///< With false in its place, the operators give the same members, but do not sort them.
  NeedsOrder,      ///< The term around it is right only for sorted members.
};

Term termOfMark(OrderMark mark, TermContext &terms);

inline bool isMark(Term term, OrderMark mark) {
  return term->op() == TermOp::Exists && term->operand(0)->variable() == static_cast<uint32_t>(mark);
}

/// Whether a mark occurs in a term. The time is linear in its subterms with binders.
bool hasMark(Term term, OrderMark mark);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ORDERMARKS_H
