//===- Waits.h - Who holds what a thread waits for ------------------------===//
//
// A model does not say what its locks are, so that is read off the run. A thread is blocked by a variable or by the
// state of a partner that would have let it pass earlier. A step that leads away from there takes some of that thing,
// and one that leads back gives some. Who has taken more than has been given back holds it, provided that giving it
// back is the business of those who take it. That tells a lock from a signal, a buffer or a turn.
//
// The result is the resource graph of Holt, "Some deadlock properties of computer systems", 1972.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_RUNS_WAITS_H
#define TENON_LIB_CHECK_RUNS_WAITS_H

#include "tenon/Check/Runs/Run.h"

namespace tenon {

class Model;

/// Sets Run::waits and Run::waitCycle for the leaves of a run. For each thread and each thing that blocks it, this
/// takes one pass over the run and one over the code of that thing and its takers. No state of the system is searched.
void findWaits(Run &run, const Model &model);

/// The programs of a run, or else the components of its network, with what each has done.
struct Parties {
  struct Party {
    std::string name;
    bool isActor = true; ///< Properties, buffers and providers of shared variables hold nothing.
    bool waits = false;
    uint32_t first = 0, last = 0; ///< Its state at the beginning, and after the trace.
    std::vector<std::pair<size_t, uint32_t>> moves =
        {};               ///< The steps of the trace that it takes part in, with its state after each.
    bool movesOn = false; ///< It changes its state in the cycle.
  };

  Parties(const Run &run, const Model &model);
  /// The actors in a step of the trace, other than this party.
  llvm::SmallVector<uint32_t, 2> partnersIn(size_t step, uint32_t party) const;

  const Run &run;
  std::vector<Party> all;
};

/// Keeps account of how much of one thing each party has taken.
class Holdings {
public:
  struct Entry {
    std::optional<uint32_t> party; ///< There is none if the thing has changed by itself.
    size_t step = 0;
    Rational amount;
  };

  /// A negative amount is given back. It settles the party's own latest entries, and then the oldest of the others.
  void book(Entry entry);
  /// Omitted steps have changed the thing, so it is no longer known who holds what has been taken so far.
  void forgetParties();
  /// Those who have something left and are accepted, each with its first such step.
  std::vector<Run::Wait::Holder> holders(const Parties &parties,
                                         llvm::function_ref<bool(uint32_t party, size_t step)> accepts) const;

private:
  std::vector<Entry> open;
  std::vector<std::optional<uint32_t>> donors; ///< They have given what nobody had taken.
  bool isSignal = false;                       ///< A donor has taken later, as at a barrier.
};

/// The waits for variables: of a mutex, a provider or a flag (HeldValues.cpp).
std::vector<Run::Wait> waitsForValues(const Parties &parties);
/// The waits for a process or component that is not in a state to take part, such as a fork (HeldStates.cpp).
std::vector<Run::Wait> waitsForStates(const Parties &parties);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_WAITS_H
