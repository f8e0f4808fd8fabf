//===- Scenario.h - Which threads and statements take part in some runs ---===//

#ifndef TENON_LIB_REPAIR_SELECTION_SCENARIO_H
#define TENON_LIB_REPAIR_SELECTION_SCENARIO_H

#include "Repetitions.h"

#include "tenon/Repair/Selection/EditSearch.h"

#include "llvm/ADT/BitVector.h"

#include <map>
#include <set>

namespace tenon {

/// Threads go by the names of their components here, and statements by their code, so that versions can be compared.
struct Scenario {
  using Counts = std::map<std::string, unsigned>;
  using Pairs = std::set<std::pair<std::string, std::string>>;

  Counts threads;  ///< So many of each component do some work.
  Counts together; ///< So many of them can be started and have work left at one time.
  Pairs overlaps;  ///< Two such threads can, of which neither has started the other.
  Pairs handovers; ///< Before the second is started, its parent can work beside the first.

  /// All places that have the same code. The steps do not show what runs within an `atomic` block.
  struct Statement {
    std::string text;            ///< This is how it is written at the first of them.
    unsigned run = 0, unrun = 0; ///< So many of them surely run, and so many surely do not.
    bool isVisible = false;      ///< It is an action or a send.
    bool waits = false;          ///< It receives, or has a guard on shared variables. A send does not count.
    /// How often a run without crashes does it. This is known if it is no call, and never a part of a larger step.
    std::optional<Repetitions> repetitions = {};
  };
  std::map<std::string, Statement> statements; ///< By their code.
  /// For the head of each `if` outside of `atomic`, by its code, these are the texts of the steps that decide it.
  std::map<std::string, std::set<std::string>> outcomes;
  llvm::DenseSet<LabelId> actions;
};

/// Makes the scenario of the steps that it is shown. The time is linear in these, and in the text.
class ScenarioRecorder {
public:
  /// The space is that of the named system. Only a system with data has threads and statements.
  ScenarioRecorder(StateSpace &space, llvm::StringRef system, const Model &model);

  /// Goes on with the next node of a graph of runs, which is in this state. Nodes are numbered in this order.
  void enter(StateId state);
  /// Adds a step of that node. One to ERROR has no target.
  void add(const SpaceEdge &edge, std::optional<uint32_t> target);
  Scenario finish() const;

private:
  /// Sets of threads, with a bit for each of the first 64 leaves.
  struct Moment {
    uint64_t atWork = 0, unstarted = 0;
    uint64_t working = 0; ///< These can do some work in their next step.
    auto operator<=>(const Moment &) const = default;
  };

  void findWork();
  void addThreads(Scenario &scenario) const;
  void addStatements(Scenario &scenario) const;
  void addOutcomes(Scenario &scenario) const;
  /// Whether a transition is the last of the statement with this text.
  bool finishes(std::pair<uint32_t, uint32_t> mover, llvm::StringRef statement) const;

  StateSpace &space;
  const Model &model;
  const SystemModel *system;
  const ProgramSystem *programs;
  std::vector<llvm::BitVector> isWork, hasWorkLeft; ///< For each leaf, by its transitions and by its locations.
  llvm::DenseSet<uint32_t> steps;
  llvm::DenseSet<LabelId> actions;
  std::set<Moment> moments;
  Moment moment; ///< It is that of the present node.
  StepGraph graph;
};

/// The scenario of all runs of a space that has been explored whole.
Scenario scenarioOf(StateSpace &space, llvm::StringRef system, const Model &model);

/// Counts the threads that a system may start, for each component. This needs no search.
Scenario::Counts threadsOf(llvm::StringRef system, const Model &model);

/// Returns a sentence for each component of which a version has fewer threads. Those of a component that is gone may
/// have become threads of a new one.
std::vector<std::string> describeLostThreads(const Scenario::Counts &before, const Scenario::Counts &after,
                                             const Model &version);

/// What is known of a faulty system that has been explored whole.
struct FaultyScenario {
  Scenario all, good;
  Scenario
      uninterrupted; ///< It is that of the good runs in which threads take turns only at actions, choices and waits.
  llvm::DenseSet<LabelId> recurring; ///< A good run can do these actions again and again.
  bool hasGoodRuns = false;
};

/// What a version has lost of a scenario.
struct ScenarioChange {
  std::vector<std::string> lostThreads;  ///< As describeLostThreads() returns them.
  std::vector<std::string> lostOverlaps; ///< Each sentence is about threads that now start one after the other.
  /// So are these. But the parent works beside the first thread before it waits, as when it stops a worker and then
  /// starts another.
  std::vector<std::string> handovers;
  std::set<std::string> deadCode; ///< These quoted statements ran in good runs. They are still there, but never run.
  /// Some good run did each of these quoted actions and sends more often than any run does now.
  std::set<std::string> rarer;
  LostWork work; ///< It has no frozen variables and no spinning threads.
};

ScenarioChange compareScenarios(const FaultyScenario &before, const Scenario &after, const Model &version);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_SCENARIO_H
