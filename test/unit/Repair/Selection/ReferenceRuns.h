//===- ReferenceRuns.h - The runs of an EditableModel, by the reference interpreter -===//

#ifndef TENON_TEST_UNIT_REPAIR_SELECTION_REFERENCERUNS_H
#define TENON_TEST_UNIT_REPAIR_SELECTION_REFERENCERUNS_H

#include "RandomEdits.h"

#include <functional>
#include <optional>
#include <set>

namespace tenon::test {

/// All states of a model, with the events that docs/repair.md speaks of. It has nothing in common with lib/Repair.
class ReferenceRuns {
public:
  struct Event {
    enum Kind { Action, Call, Store, Link, End } kind;
    std::string text;     ///< As a report has it.
    unsigned threads = 0; ///< A is 1, and B is 2.
    std::string variable = {};
  };
  /// Says which runs are meant, and which of their events count.
  struct View {
    std::function<bool(const Event &)> counts;
    bool onlyGood = false, onlyUninterrupted = false;
    bool inAnyOrder = false; ///< The events of one step have no order.
  };
  using Word = std::vector<std::string>;

  /// Returns nothing if the model does not compile, or is too large.
  static std::optional<ReferenceRuns> of(const EditableModel &model);

  /// Returns a shortest of these runs that is not among the runs of another model, or not among its good ones.
  std::optional<Word> lostIn(const ReferenceRuns &other, const View &view, bool amongGood = false) const;
  bool does(const std::string &action) const;
  bool hasGoodRun() const { return states.front().isGood; }

  bool reachesError = false, deadlocks = false;
  std::vector<std::string> deadStatements; ///< These statements of the threads never run.

private:
  struct Step {
    std::vector<Event> events;
    unsigned threads = 0;
    std::optional<size_t> target = {}; ///< There is none for ERROR.
    bool isRestart = false;
  };
  struct State {
    std::vector<Step> steps;
    unsigned resting = 0;
    bool hasEnded = false, isGood = false;
    std::vector<bool> reaches;
  };
  /// A run is at a state once it has done the pending events. Some threads may not be interrupted there.
  using Position = std::tuple<size_t, Word, unsigned>;
  using Positions = std::set<Position>;
  class Explorer;

  void findGoodStates();
  Positions closed(Positions positions, const View &view) const;
  Positions after(const Positions &positions, const std::string &event, const View &view) const;

  std::vector<State> states;
};

} // namespace tenon::test

#endif // TENON_TEST_UNIT_REPAIR_SELECTION_REFERENCERUNS_H
