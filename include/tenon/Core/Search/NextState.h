//===- tenon/Core/Search/NextState.h - Systems given by their steps -------===//
//
// The searches need no transition systems, only a function from a packed state to its successors, as with the
// next-state interface of LTSmin (Kant et al., "LTSmin: High-Performance Language-Independent Model Checking", 2015).
// Programs with finite data are such a source (CompiledSteps/CompiledSteps.h).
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
  /// Marks the action of a move to ERROR; its vector is meaningless.
  static constexpr uint32_t ErrorFlag = uint32_t(1) << 31;

  explicit SuccessorBuffer(unsigned words) : words(words) {}

  size_t size() const { return count; }
  void clear() { count = 0; }
  uint64_t *vector(size_t i) { return vectors.data() + i * words; }
  Action action(size_t i) const { return actions[i] & ~ErrorFlag; }
  bool isError(size_t i) const { return actions[i] & ErrorFlag; }

  /// Makes room for `more` successors; the next append()s up to that many do not check.
  void reserve(size_t more) {
    if (count + more > actions.size()) {
      actions.resize((count + more) * 2);
      vectors.resize(actions.size() * words);
    }
  }
  /// The vector to fill in.
  uint64_t *append(uint32_t flaggedAction) {
    actions[count] = flaggedAction;
    return vectors.data() + count++ * words;
  }
  void dropLast() { --count; }
  /// Keeps the first n.
  void truncate(size_t n) { count = n; }
  /// Puts successor `from` in the place of `to`, which comes before it.
  void move(size_t to, size_t from) {
    actions[to] = actions[from];
    std::copy_n(vectors.data() + from * words, words, vectors.data() + to * words);
  }
  void setAction(size_t i, Action action) { actions[i] = action; }
  void markError(size_t i) { actions[i] |= ErrorFlag; }

  Work reductionWork = 0; ///< Reductions add what they have done, and the search takes it away.

private:
  unsigned words;
  size_t count = 0;
  std::vector<uint64_t> vectors;
  std::vector<uint32_t> actions;
};

/// A system whose states are vectors of 64-bit words. The vector of the initial state is zero. Threads share it.
class NextState {
public:
  /// Each thread has one of its own, which shares no line of the cache.
  class alignas(64) Generator {
  public:
    virtual ~Generator() = default;
    /// Appends the successors of a state, by ascending actions. They depend on nothing but the state.
    virtual void expand(const uint64_t *state, SuccessorBuffer &out) = 0;
  };

  virtual ~NextState() = default;
  /// The vector that has the highest bit of each field. Stores cut vectors where fields end.
  virtual llvm::ArrayRef<uint64_t> endsOfFields() const = 0;
  virtual std::unique_ptr<Generator> generator() const = 0;
  /// Whether a state without successors is no deadlock.
  virtual bool mayRest(const uint64_t *state) const = 0;
  /// What it takes to expand a state, apart from storing its successors.
  virtual Work workOfState() const = 0;
};

/// A run from the initial state. Action i is taken in state i. After the last action comes a state, or else ERROR.
struct StatePath {
  std::vector<std::vector<uint64_t>> states;
  std::vector<Action> actions;
};

/// searchSafety() for such a system, in portions. It ends at the first fault that is wanted, and ignores
/// SafetyOptions::maxStates. The system and the budget must outlive it.
class StateSearch {
public:
  enum class Status { Paused, Found, Exhausted, OutOfBudget };

  StateSearch(const NextState &system, const SafetyOptions &options, const Budget &budget);
  ~StateSearch();

  /// Goes on for about so many transitions. After any other result than Paused, it must not be called again. With one
  /// job and a limit, it tells the budget of its work at each pause, and else before each level.
  Status advance(uint64_t transitions);
  /// During a pause, the counts depend on the threads.
  SearchStatistics statistics() const;
  /// These also tell of the fault that is not looked for.
  bool hasSeenError() const;
  bool hasSeenDeadlock() const;
  /// After Found, and once: the shortest run with the least actions. There is none if the budget ends.
  std::optional<StatePath> path();

private:
  struct Parts;
  std::unique_ptr<Parts> parts;
};

} // namespace tenon

#endif // TENON_CORE_SEARCH_NEXTSTATE_H
