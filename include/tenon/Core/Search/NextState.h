//===- tenon/Core/Search/NextState.h - The next-state interface -----------===//
//
// The searches need no explicit transition system, only a function from a packed state to its successors, as in the
// next-state interface of LTSmin (Kant et al., "LTSmin: High-Performance Language-Independent Model Checking", 2015).
// Programs with finite data provide one (CompiledSteps/CompiledSteps.h).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_NEXTSTATE_H
#define TENON_CORE_SEARCH_NEXTSTATE_H

#include "tenon/Core/Search/Compose.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

namespace tenon {

/// Successors of one or more states, in the order they were generated.
class SuccessorBuffer {
public:
  /// A bit that is set in the action of a transition to ERROR. The state vector of such a successor is meaningless.
  static constexpr uint32_t ErrorFlag = uint32_t(1) << 31;

  explicit SuccessorBuffer(unsigned words) : wordsPerState(words) {}

  size_t size() const { return count; }
  void clear() { count = 0; }
  uint64_t *vector(size_t i) { return vectors.data() + i * wordsPerState; }
  Action action(size_t i) const { return actions[i] & ~ErrorFlag; }
  bool isError(size_t i) const { return actions[i] & ErrorFlag; }

  /// Makes room for `more` successors. append() does not check the capacity, so call this first.
  void reserve(size_t more) {
    if (count + more > actions.size()) {
      actions.resize((count + more) * 2);
      vectors.resize(actions.size() * wordsPerState);
    }
  }
  /// Adds a successor, and returns its vector for the caller to fill in.
  uint64_t *append(uint32_t flaggedAction) {
    actions[count] = flaggedAction;
    return vectors.data() + count++ * wordsPerState;
  }
  void dropLast() { --count; }
  /// Keeps only the first `n` successors.
  void truncate(size_t n) { count = n; }
  /// Overwrites the successor at index `to` with the one at the higher index `from`.
  void move(size_t to, size_t from) {
    actions[to] = actions[from];
    std::copy_n(vectors.data() + from * wordsPerState, wordsPerState, vectors.data() + to * wordsPerState);
  }
  void setAction(size_t i, Action action) { actions[i] = action; }
  void markError(size_t i) { actions[i] |= ErrorFlag; }

  Work reductionWork =
      0; ///< The work units that reductions have spent on these successors. The search collects and resets this.

private:
  unsigned wordsPerState;
  size_t count = 0;
  std::vector<uint64_t> vectors;
  std::vector<uint32_t> actions;
};

/// An implicit transition system whose states are vectors of 64-bit words. The initial state is the zero vector.
/// Several threads may share one object.
class NextState {
public:
  /// Computes successors. Each thread has its own, aligned so that no two share a cache line.
  class alignas(64) Generator {
  public:
    virtual ~Generator() = default;
    /// Appends the successors of a state to `out`, sorted by action. They must depend only on the state.
    virtual void expand(const uint64_t *state, SuccessorBuffer &out) = 0;
  };

  virtual ~NextState() = default;
  /// Returns a bit mask over the state vector, in which the highest bit of each packed field is set. State stores split
  /// vectors only between fields.
  virtual llvm::ArrayRef<uint64_t> fieldEndMask() const = 0;
  virtual std::unique_ptr<Generator> generator() const = 0;
  /// Returns true if this state is not a deadlock even if it has no successors.
  virtual bool mayRest(const uint64_t *state) const = 0;
  /// Returns the work of expanding a state, apart from storing its successors.
  virtual Work workOfState() const = 0;
};

/// A sequence of packed states of equal width. They share one block of memory, since a path can have millions.
class StateSequence {
public:
  size_t size() const { return count; }
  llvm::ArrayRef<uint64_t> operator[](size_t position) const {
    return llvm::ArrayRef(words).slice(position * width, width);
  }
  llvm::ArrayRef<uint64_t> back() const { return (*this)[count - 1]; }

  void append(llvm::ArrayRef<uint64_t> state) {
    assert((count == 0 || state.size() == width) && "all states have the same width");
    width = state.size();
    words.insert(words.end(), state.begin(), state.end());
    ++count;
  }

  void reverse() {
    for (size_t low = 0; low < count / 2; ++low)
      std::swap_ranges(words.data() + low * width, words.data() + (low + 1) * width,
                       words.data() + (count - 1 - low) * width);
  }

private:
  std::vector<uint64_t> words;
  size_t width = 0, count = 0;
};

/// A run from the initial state, in which `actions[i]` is taken in `states[i]`. If no state follows the last action,
/// the run ends in ERROR.
struct StatePath {
  StateSequence states;
  std::vector<Action> actions;
};

/// A resumable searchSafety() for a NextState. It stops at the first ERROR or deadlock that the options ask for, and
/// ignores SafetyOptions::maxStates. The system and the budget must outlive it.
class StateSearch {
public:
  enum class Status { Paused, Found, Exhausted, OutOfBudget };

  StateSearch(const NextState &system, const SafetyOptions &options, const Budget &budget);
  ~StateSearch();

  /// Continues the search for about this many transitions. Do not call it again after a result other than Paused. A
  /// single-threaded search with a finite `transitions` charges its work to the budget when it pauses. Any other search
  /// charges it before each breadth-first level.
  Status advance(uint64_t transitions);
  /// Returns the counts so far. During a pause, they depend on thread timing.
  SearchStatistics statistics() const;
  /// Return whether the search has met ERROR or a deadlock, even if it was not asked to look for that kind of fault.
  bool hasSeenError() const;
  bool hasSeenDeadlock() const;
  /// Returns the shortest run to the fault, with ties broken by the least actions, or nullopt if the budget runs out.
  /// Call it once, after Found.
  std::optional<StatePath> path();

private:
  struct Parts;
  std::unique_ptr<Parts> parts;
};

} // namespace tenon

#endif // TENON_CORE_SEARCH_NEXTSTATE_H
