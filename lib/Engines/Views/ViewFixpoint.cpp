//===- ViewFixpoint.cpp - View abstraction of threads ---------------------===//

#include "tenon/Engines/Views/ViewFixpoint.h"

#include "ViewTransitions.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"

#include <set>

using namespace llvm;

namespace tenon {

StateRow ViewGraph::rowOf(const View &view) const {
  StateRow row;
  for (auto [number, own, values] : zip_equal(view, slotsOfThread, localStates))
    for (auto [slot, value] : zip_equal(own, values[number == Absent ? 0 : number])) {
      row.resize(std::max<size_t>(row.size(), slot + 1));
      row[slot] = value;
    }
  return row;
}

namespace {

class ViewFixpoint {
public:
  using View = ViewGraph::View;

  ViewFixpoint(const ProgramSystem &system, ViewGraph &graph, unsigned wanted, const Budget &budget)
      : graph(graph), meter(budget), steps(system, graph, meter),
        threadsPerView(std::min<size_t>(wanted, threadCount)) {}

  void run();

private:
  bool hasAborted() const { return graph.outcome != ViewGraph::Outcome::FixpointReached; }
  void forEachProjection(const View &whole, size_t count, function_ref<void(const View &)> visit);
  void completeProjection(const View &whole, View &part, size_t first, size_t missing,
                          function_ref<void(const View &)> visit);
  uint32_t internView(const View &view);
  void takeSteps(const View &extended, size_t added);
  void extend(View &view, size_t first, size_t added);

  ViewGraph &graph;
  WorkMeter meter;
  ViewTransitions steps;
  const size_t threadCount = graph.threads.size(), threadsPerView, maxThreadsPerStep = steps.maxThreadsPerStep();
  std::map<View, uint32_t> idOfView;
  uint32_t currentView = 0; ///< The view being extended. All earlier views are done.
  /// The local states that each thread has in the views up to `currentView`, keyed by the shared state and the thread.
  std::map<std::pair<uint32_t, size_t>, std::set<uint32_t>> localStatesBySharedState;
  DenseSet<std::tuple<uint32_t, uint32_t, uint32_t>> addedEdges;
};

} // namespace

void ViewFixpoint::completeProjection(const View &whole, View &part, size_t first, size_t missing,
                                      function_ref<void(const View &)> visit) {
  if (missing == 0) {
    if (!meter.spend(tuning::WorkPerViewProjection))
      graph.outcome = ViewGraph::Outcome::OutOfBudget;
    return visit(part);
  }
  for (size_t thread = first; thread < threadCount && !hasAborted(); ++thread) {
    if (whole[thread] == ViewGraph::Absent)
      continue;
    part[thread] = whole[thread];
    completeProjection(whole, part, thread + 1, missing - 1, visit);
    part[thread] = ViewGraph::Absent;
  }
}

/// Visits each projection of `whole` onto `count` of its threads.
void ViewFixpoint::forEachProjection(const View &whole, size_t count, function_ref<void(const View &)> visit) {
  View part(threadCount, ViewGraph::Absent);
  part.push_back(whole.back());
  completeProjection(whole, part, 0, count, visit);
}

uint32_t ViewFixpoint::internView(const View &view) {
  auto [entry, isNew] = idOfView.try_emplace(view, graph.views.size());
  if (isNew)
    graph.views.push_back(view);
  return entry->second;
}

/// Applies the steps of `extended`, a view with `added` more threads, to each view within it. A view takes only the
/// steps that involve all the threads that it lacks, since it has already taken the other steps in a smaller extension.
void ViewFixpoint::takeSteps(const View &extended, size_t added) {
  auto apply = [&](const ViewTransitions::Move &move, const View &before) {
    View after = before;
    for (size_t i = 0; i < after.size(); ++i) {
      bool moves = move.targetView[i] != ViewGraph::Absent, isSeen = before[i] != ViewGraph::Absent;
      if (!moves && !isSeen && extended[i] != ViewGraph::Absent)
        return;
      if (moves && isSeen)
        after[i] = move.targetView[i];
    }
    if (after == before && graph.events[move.event].channel == LabelTable::Tau)
      return;
    ViewGraph::Edge edge{internView(before), internView(after), move.event};
    if (addedEdges.insert({edge.from, edge.to, edge.event}).second)
      graph.edges.push_back(edge);
  };
  for (size_t movers = added; movers <= maxThreadsPerStep; ++movers)
    forEachProjection(extended, movers, [&](const View &involved) {
      for (const ViewTransitions::Move &move : steps.movesOf(involved))
        forEachProjection(extended, threadsPerView, [&](const View &before) { apply(move, before); });
    });
}

/// Recursively extends a view by more threads. Each extension is visited only once, when the highest-numbered view
/// within it is processed.
void ViewFixpoint::extend(View &view, size_t first, size_t added) {
  takeSteps(view, added);
  for (size_t thread = first; thread < threadCount && added < maxThreadsPerStep && !hasAborted(); ++thread) {
    if (view[thread] != ViewGraph::Absent)
      continue;
    for (uint32_t piece : localStatesBySharedState[{view.back(), thread}]) {
      view[thread] = piece;
      bool isKnown = true;
      forEachProjection(view, threadsPerView, [&](const View &part) {
        auto found = idOfView.find(part);
        isKnown &= found != idOfView.end() && found->second <= currentView;
      });
      if (isKnown && !hasAborted())
        extend(view, thread + 1, added + 1);
    }
    view[thread] = ViewGraph::Absent;
  }
}

void ViewFixpoint::run() {
  for (const View &state : steps.initialStates())
    forEachProjection(state, threadsPerView, [&](const View &view) { internView(view); });
  graph.initialViewCount = graph.views.size();
  for (; currentView < graph.views.size() && !hasAborted(); ++currentView) {
    View view = graph.views[currentView];
    for (size_t thread = 0; thread < threadCount; ++thread)
      if (view[thread] != ViewGraph::Absent)
        localStatesBySharedState[{view.back(), thread}].insert(view[thread]);
    extend(view, 0, 0);
  }
}

ViewGraph computeViewFixpoint(const ProgramSystem &system, ArrayRef<uint32_t> threads, unsigned size,
                              const Budget &budget) {
  assert(size > 0 && "a view without threads could not be extended");
  ViewGraph graph;
  graph.threads = threads;
  ViewFixpoint(system, graph, size, budget).run();
  return graph;
}

} // namespace tenon
