//===- SeenTerms.h - The visited set of a traversal of terms --------------===//

#ifndef TENON_LIB_CORE_PROGRAM_SEENTERMS_H
#define TENON_LIB_CORE_PROGRAM_SEENTERMS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

/// A visited set for the terms of one TermContext. Creating it costs nothing, because it marks the terms in a
/// thread-local table indexed by term id. So a thread can use only one such set at a time.
class SeenTerms {
public:
  SeenTerms() { ++table.generation; }

  /// Adds a term, and returns true if it is new.
  bool insert(Term term) {
    if (term->id() >= table.marks.size())
      table.marks.resize(2 * size_t(term->id()) + 1);
    return std::exchange(table.marks[term->id()], {term, table.generation}) != Mark(term, table.generation);
  }

private:
  using Mark = std::pair<Term, uint64_t>;
  struct Table {
    std::vector<Mark> marks;
    uint64_t generation = 0;
  };

  static Table &tableOfThread() {
    thread_local Table own;
    return own;
  }

  Table &table = tableOfThread();
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_SEENTERMS_H
