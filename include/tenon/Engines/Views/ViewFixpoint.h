//===- tenon/Engines/Views/ViewFixpoint.h - Threads under the steps of others -===//
//
// A view has the states of a few threads, and of all that is common: the shared variables, the holders of the mutexes,
// and the other components. A view is extended by further threads if all views of the result are known. The steps of
// the result then give new views, until nothing grows.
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
    Closed,        ///< The system cannot reach ERROR, and its states without sleepers have only these views.
    Fails,         ///< A view has a step to ERROR. Larger views may show that the system lacks it.
    TooManyValues, ///< The start or an input has too many values, or a number outgrows 64 bits.
    OutOfBudget,
  };
  /// A view has the numbers of its pieces: one for each thread, which may be Absent, and last the common one.
  using View = llvm::SmallVector<uint32_t, 4>;
  static constexpr uint32_t Absent = ~uint32_t(0);

  /// Who takes a step, and what passes.
  struct Event {
    std::vector<uint32_t> movers;      ///< The numbers of the components. They need not be in the view.
    LabelId channel = LabelTable::Tau; ///< It is tau unless the step communicates.
    LabelId message = LabelTable::Tau; ///< The channel with the values.
    friend auto operator<=>(const Event &, const Event &) = default;
  };
  /// Both views have the same threads.
  struct Edge {
    uint32_t from, to, event;
  };

  Outcome outcome = Outcome::Closed;
  std::vector<uint32_t> threads; ///< The numbers of their components.
  std::vector<View> views;
  size_t initialViews = 0; ///< So many at the front are those of initial states.
  std::vector<Event> events;
  std::vector<Edge> edges;

  std::vector<std::vector<unsigned>> slots;  ///< Those of each thread, and last the common ones.
  std::vector<std::vector<StateRow>> pieces; ///< The values of these slots, by the number of the piece.
  /// For the slot of each mutex, a further common slot has the number of its holder's component, or -1.
  std::map<unsigned, unsigned> holderSlots;

  /// A row of ExactSteps with these further slots. An absent thread is in an initial state.
  StateRow rowOf(const View &view) const;
};

/// Computes the views with `size` of these threads, or with all if they are fewer. The system must have no monitor. A
/// variable that is not read before it is written has its least value, unless the system observes it.
///
/// With n threads of s states, there are O((n s)^size) views for each common piece. Each is extended in O(n s) ways for
/// each thread that one step can involve. With unbounded data, only the budget may end it.
ViewGraph closeViews(const ProgramSystem &system, llvm::ArrayRef<uint32_t> threads, unsigned size,
                     const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_VIEWS_VIEWFIXPOINT_H
