//===- StubbornSuccessors.h - Only the steps that the next event needs ----===//
//
// This is a partial order reduction. The successors of a state are those of a stubborn set that is seeded with a future
// event. A component or a chain of events is *held* if all its next steps are in the set. Any other that could take a
// step before that event which conflicts with the set is held, too. So in any run that explains the log, the first step
// from the set can be moved to the front, and all other unlogged steps can wait.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H
#define TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H

#include "EventOrder.h"
#include "Subject.h"

namespace tenon::logs {

/// Computes the reduced successors of a search state. Such a state has two more kinds of slots than a model state. The
/// first holds the chain, from 1, that has taken its event's step and waits for the logged `state` to be compared. Each
/// of the others counts the explained events of one chain.
class StubbornSuccessors {
public:
  StubbornSuccessors(Subject &system, EventOrder &events);

  struct Successor {
    Row row;
    const FlatStep *step = nullptr;
    Numbers message;
    const Event *event = nullptr;
  };
  /// Computes the successors of a state that has events left. With `mayPutOff`, the stubborn set may be seeded with a
  /// later event than the first, if that affects no other component. Returns true in that case.
  bool expand(const Row &state, bool mayPutOff);
  llvm::ArrayRef<Successor> successors() const { return llvm::ArrayRef(successorPool).take_front(successorCount); }

  const Event *nextOf(const Row &state, size_t chain) { return order.at(chain, state[comparisonSlot + 1 + chain]); }
  /// Returns the chain whose next event has the least rank.
  size_t firstChain(const Row &state);
  /// Returns a chain with an unexplained event that must precede `event`, preferably a held one.
  std::optional<size_t> blockingChain(const Row &state, const Event &event) const;

  const unsigned comparisonSlot;
  /// If true, a component takes its private steps eagerly, before an event needs them. That saves their interleavings,
  /// but makes the runs harder to read.
  bool takesPrivateStepsEagerly = false;

private:
  void describeChains();
  void clear();
  Successor &add(const Row &state);
  bool tryIndependentChain(size_t chain);
  bool tryPrivateStep();
  void compareLoggedState(size_t chain);
  bool closeStubbornSet(bool mayGrow);
  bool mayInterfere(size_t chain);
  void holdChain(size_t chain);
  void holdComponent(uint32_t component);
  const EventKind *nextEventKindOf(uint32_t component);
  void addRule(const StepRule &rule, const Event *event = nullptr, size_t chain = 0,
               llvm::ArrayRef<int64_t> wanted = {});

  static constexpr int Nobody = -1, Several = -2;

  Subject &subject;
  const Rules &rules;
  EventOrder &order;
  /// The slots that each chain's events access, including the unlogged steps of their components.
  std::vector<StepAccess> accessOfChain;
  std::vector<int> chainOf; ///< The chain whose events move each component.

  const Row *row = nullptr;
  StepAccess setAccess; ///< The slots that the steps of the set access.
  llvm::BitVector heldComponents, heldChains;
  std::optional<unsigned> unspecifiedSlot; ///< A slot with the value `Unspecified` that a step of the set reads.
  std::vector<Successor> successorPool;
  size_t successorCount = 0;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_STUBBORNSUCCESSORS_H
