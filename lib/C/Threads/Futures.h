//===- Futures.h - Which threads need not move yet ------------------------===//
//
// The search takes only the steps of a stubborn set of threads (Valmari, "Stubborn sets for reduced state space
// generation", 1991): nothing that the others can do in the future conflicts with these steps. With pointers, the text
// says little about that future. So it is learned from the steps that the search has seen, for each point of each
// thread.
//
// A search that learns nothing new has missed nothing. For take a shortest run, from one of its states, that ends with
// an unknown use. All steps before that one are known, and so they commute with the stubborn steps. The search ignores
// no thread for ever, so it gets to a state with a shorter such run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_FUTURES_H
#define TENON_LIB_C_THREADS_FUTURES_H

#include "Outlook.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::threads {

class Futures {
public:
  /// Adds what the steps do, and returns whether any of it is new.
  bool learn(const Outlook &outlook);

  struct Stubborn {
    llvm::BitVector threads;   ///< By their positions in the outlook.
    std::optional<size_t> key; ///< This one is sure to move. There is none if the set has all threads that can.
  };
  /// A set with the fewest threads that can move. learn() must have seen this outlook last.
  /// Among equal ones it takes that of the outlook's first thread, which makes runs easy to read. With `byNumber` it
  /// takes that of the least thread, so that runs which have parted come together again.
  Stubborn choose(const Outlook &outlook, bool byNumber);

private:
  struct Point {
    llvm::BitVector future; ///< A place has one bit for any use, and the next for a write.
    llvm::SmallVector<uint32_t, 2> predecessors;
    bool has(size_t bit) const { return bit < future.size() && future[bit]; }
  };
  uint32_t pointFor(Word row);
  bool spread(uint32_t point, size_t bit);
  bool mayDisturb(size_t position, llvm::ArrayRef<Step> steps) const;

  std::vector<Point> points;
  llvm::DenseMap<Word, uint32_t> pointIds;
  llvm::DenseSet<std::pair<Word, Word>> edges;
  bool wasAlone = false;
  std::vector<uint32_t> present; ///< The points of the last outlook.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_FUTURES_H
