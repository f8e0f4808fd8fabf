//===- SeenTerms.h - The terms that one walk has met ----------------------===//

#ifndef TENON_LIB_CORE_PROGRAM_SEENTERMS_H
#define TENON_LIB_CORE_PROGRAM_SEENTERMS_H

#include "tenon/Core/Program/Term.h"

namespace tenon {

/// A set of terms of one context that costs nothing to make or to grow, because it marks them in a table by their ids.
/// A thread can use only one at a time.
class SeenTerms {
public:
  SeenTerms() { ++table.walk; }

  /// Says whether the term is new.
  bool insert(Term term) {
    if (term->id() >= table.marks.size())
      table.marks.resize(2 * size_t(term->id()) + 1);
    return std::exchange(table.marks[term->id()], {term, table.walk}) != Mark(term, table.walk);
  }

private:
  using Mark = std::pair<Term, uint64_t>;
  struct Table {
    std::vector<Mark> marks;
    uint64_t walk = 0;
  };

  static Table &tableOfThread() {
    thread_local Table own;
    return own;
  }

  Table &table = tableOfThread();
};

} // namespace tenon

#endif // TENON_LIB_CORE_PROGRAM_SEENTERMS_H
