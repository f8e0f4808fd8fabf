//===- tenon/Engines/Views/ViewFixpoint.h - View abstraction of threads ---===//
//
// A view consists of the states of a few threads and the shared state: the shared variables, the holders of the
// mutexes, and the components that are not threads. A view is extended by further threads if each projection of the
// result onto as many threads as a view has is a known view. The steps of that extension then give new views, until a
// fixpoint is reached.
//
// With one thread in a view, this is the method of Flanagan and Qadeer ("Thread-Modular Model Checking", 2003). Larger
// views relate the threads' own variables, as the split invariants of Cohen and Namjoshi do ("Local Proofs for Global
// Safety Properties", 2007). The formulation is that of Abdulla, Haziza and Holik ("All for the Price of Few", 2013).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_ENGINES_VIEWS_VIEWFIXPOINT_H
#define TENON_ENGINES_VIEWS_VIEWFIXPOINT_H

#include "tenon/Core/CompiledSteps/ExactSteps.h"

namespace tenon {

/// The views of a system, and the steps between them.
struct ViewGraph {
  enum class Outcome {
    /// The system cannot reach ERROR, and the views cover all its states, ignoring the waiters of condition variables.
    FixpointReached,
    MayReachError, ///< A view has a possibly spurious step to ERROR.
    TooManyValues, ///< The initial state or an input has too many values, or a number exceeds 64 bits.
    OutOfBudget,
  };
  /// A view, as indices into `localStates`: one for each thread (Absent if the view omits it), followed by one for the
  /// shared state.
  using View = llvm::SmallVector<uint32_t, 4>;
  static constexpr uint32_t Absent = ~uint32_t(0);

  /// The components that take a step, and the message that it passes.
  struct Event {
    std::vector<uint32_t> participants; ///< The indices of the components. They need not be in the view.
    LabelId channel = LabelTable::Tau;  ///< Tau unless the step communicates.
    LabelId message = LabelTable::Tau;  ///< The label of the channel together with the values sent.
    friend auto operator<=>(const Event &, const Event &) = default;
  };
  /// A step between two views that have the same threads.
  struct Edge {
    uint32_t from, to, event;
  };

  Outcome outcome = Outcome::FixpointReached;
  std::vector<uint32_t> threads; ///< The component index of each thread.
  std::vector<View> views;
  size_t initialViewCount = 0; ///< The number of leading `views` that belong to initial states.
  std::vector<Event> events;
  std::vector<Edge> edges;

  std::vector<std::vector<unsigned>>
      slotsOfThread; ///< For each thread, and last for the shared state, the indices in a StateRow that belong to it.
  /// For each thread, and last for the shared state, the distinct combinations of values that its slots have taken.
  std::vector<std::vector<StateRow>> localStates;
  /// Maps the slot of each mutex to an extra slot of the shared state. The extra slot has the component index of the
  /// mutex's holder, or -1.
  std::map<unsigned, unsigned> holderSlotOfMutex;

  /// Expands a view to a full state row of ExactSteps, followed by the extra slots for mutex holders. A thread that the
  /// view omits is put in an initial state.
  StateRow rowOf(const View &view) const;
};

/// Computes the fixpoint of the views that have `size` of the given threads, or all of them if there are fewer. The
/// system must have no monitor. In a view, a dead variable has its least value, unless it is listed in
/// ProgramSystem::observed.
///
/// With n threads of s states, there are O((n s)^size) views for each shared state. Each view has O(n s) extensions for
/// each thread that one step can involve. With unbounded data, the computation may stop only when the budget runs out.
ViewGraph computeViewFixpoint(const ProgramSystem &system, llvm::ArrayRef<uint32_t> threads, unsigned size,
                              const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_VIEWS_VIEWFIXPOINT_H
