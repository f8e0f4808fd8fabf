//===- StubbornSuccessors.h - Partial order reduction for logs ------------===//
//
// The successors of a state are those of a stubborn set that is seeded with a future event. A component, or a chain (a
// totally ordered sequence of events), is *included* if all its next steps are in the set. Every other component or
// chain that could take a conflicting step before the seed event is included too. So in any run that matches the log,
// the first step from the set can be moved to the front, and all other unlogged steps can wait.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H
#define TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H

#include "EventOrder.h"
#include "ValidationContext.h"

namespace tenon::logs {

/// Computes the successors of a log search state, reduced by stubborn sets. A search state extends the model's state
/// vector. The slot `pendingComparisonSlot` is 0, or 1 + the chain (see EventOrder) whose event has been taken but
/// whose logged variables have yet to be compared. Each later slot counts the matched events of one chain.
class StubbornSuccessors {
public:
  StubbornSuccessors(ValidationContext &system, EventOrder &events);

  struct Successor {
    Row row;
    const FlatStep *step = nullptr;
    ScalarValues message;
    const Event *event = nullptr;
  };
  /// Computes the successors of a state that has unmatched events. With `maySkipFirstEvent`, the stubborn set may be
  /// seeded with another event than the earliest, if its steps affect no other component. Returns true in that case.
  bool expand(const Row &state, bool maySkipFirstEvent);
  llvm::ArrayRef<Successor> successors() const { return llvm::ArrayRef(successorPool).take_front(successorCount); }

  const Event *nextEventOf(const Row &state, size_t chain) {
    return order.at(chain, state[pendingComparisonSlot + 1 + chain]);
  }
  /// Returns the chain (sequence of events) whose next unmatched event comes first in the log's order.
  size_t chainWithEarliestEvent(const Row &state);
  /// Returns a chain with an unmatched event that must precede `event`, preferably one that is in the stubborn set.
  std::optional<size_t> blockingChain(const Row &state, const Event &event) const;

  const unsigned pendingComparisonSlot;
  /// If true, steps that access only one component's own state are taken at once, before an event needs them. That
  /// avoids exploring their interleavings, but makes the runs harder to read.
  bool takesPrivateStepsEagerly = false;

private:
  void computeChainAccesses();
  void clear();
  Successor &addSuccessor(const Row &state);
  bool tryIndependentChain(size_t chain);
  bool tryPrivateStep();
  void compareLoggedState(size_t chain);
  bool closeStubbornSet(bool mayGrow);
  bool mayConflictWithSet(size_t chain);
  void includeChain(size_t chain);
  void includeComponent(uint32_t component);
  const EventKind *nextEventKindOf(uint32_t component);
  void addRule(const StepRule &rule, const Event *event = nullptr, size_t chain = 0,
               llvm::ArrayRef<int64_t> wanted = {});

  static constexpr int NoChain = -1, SeveralChains = -2;

  ValidationContext &context;
  const Rules &rules;
  EventOrder &order;
  /// For each chain of events, the state slots that its events and the unlogged steps of their components access.
  std::vector<StepAccess> accessOfChain;
  std::vector<int>
      chainOfComponent; ///< For each component, the chain whose events it takes part in, or NoChain or SeveralChains.

  const Row *currentRow = nullptr;
  StepAccess stubbornSetAccess; ///< The state slots that the steps of the stubborn set read and write.
  llvm::BitVector includedComponents, includedChains;
  std::optional<unsigned>
      unspecifiedSlot; ///< A slot that a step of the stubborn set reads, but whose value is still `Unspecified`.
  std::vector<Successor> successorPool;
  size_t successorCount = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H
