//===- tenon/Core/Search/Walkable.h - Random walks on any system ----------===//
//
// Random walks, and the shortening of their traces, need only a system with one current state that can take steps.
// Networks (Search/Walk.h) and programs with finite data (Goals/ProgramWalks.h) implement this interface. All results
// are determined by the system and the seed.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_WALKABLE_H
#define TENON_CORE_SEARCH_WALKABLE_H

#include "tenon/Core/Search/Walk.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// The output function of SplitMix64 (Steele, Lea and Flood, 2014). It serves as a hash and for random numbers.
inline uint64_t splitMix64(uint64_t x) {
  x = (x ^ x >> 30) * 0xBF58476D1CE4E5B9;
  x = (x ^ x >> 27) * 0x94D049BB133111EB;
  return x ^ x >> 31;
}

/// A system that random walks can step through in search of a fault (ERROR or a deadlock). Its current state is a
/// vector of integer slots, which are initially 0. Each slot belongs to a *part*, such as a component. Each step is an
/// instance of a *rule* (a transition group), which reads and writes only the slots of its own parts.
class Walkable {
public:
  using State = std::vector<uint32_t>;
  /// A step, described independently of the state. `choice` selects one of the rule's nondeterministic alternatives
  /// (see takeOption()).
  struct Move {
    uint32_t rule;
    uint64_t choice;
  };
  using Path = std::vector<Move>;
  struct Change {
    uint32_t slot, oldValue;
  };
  static constexpr uint64_t RandomChoice = uint64_t(1) << 63;

  /// The budget may be destroyed before this object, so only isWithinBudget() and chargeBudget() spend from it.
  explicit Walkable(const Budget &budget) : meter(budget, {.chargesRemainder = false}) {}
  virtual ~Walkable() = default;

  /// Returns the rules that may be enabled, valid until the state changes. If one is sure to cause a fault that is
  /// being looked for, it may be returned alone.
  virtual llvm::ArrayRef<uint32_t> enabledRules() = 0;
  /// Returns the number of alternatives of an enabled rule.
  virtual uint64_t choiceCountOf(uint32_t rule) = 0;
  /// Returns true if the state is a deadlock, and deadlocks are being looked for.
  virtual bool isDeadlock() = 0;
  virtual llvm::ArrayRef<uint32_t> partsOf(uint32_t rule) const = 0;
  virtual uint32_t partOfSlot(uint32_t slot) const = 0;
  virtual LabelPath labelOf(uint32_t rule) const = 0;
  /// Estimates how many steps it takes to change a slot of the state from one value to another.
  virtual uint32_t distance(uint32_t slot, uint32_t from, uint32_t to) = 0;

  /// Executes a move. Returns false, and changes nothing, if the move is impossible or leads to an ERROR that is not
  /// being looked for.
  bool tryMove(Move move);
  /// Returns true if the last move has led to an ERROR that is being looked for. No move is possible then.
  bool hasFailed() const { return failed; }
  bool isFault() { return failed || isDeadlock(); }
  /// Returns the slots that the last tryMove() has changed, with their old values.
  llvm::ArrayRef<Change> changes() const { return lastMoveChanges; }
  void undo();
  /// Sets the current state to `other`, which must not be an ERROR state.
  void load(const State &other);
  void restart();
  const State &state() const { return slotValues; }
  uint64_t hash() const { return stateHash; }
  static uint64_t hashOf(uint32_t slot, uint32_t value) { return splitMix64((uint64_t(slot) + 1) << 32 | value); }

  /// Counts work, which isWithinBudget() charges to the budget in batches.
  void countWork(Work more) { meter.count(more); }
  Work work() const { return meter.spent(); }
  /// Returns true if the budget allows more work. It is cheap enough to call at each step.
  bool isWithinBudget() { return meter.spend(0); }
  /// Passes all counted work to the budget, and returns the limit that has been reached, if any.
  Budget::Limit chargeBudget();
  const Budget &theBudget() const { return meter.budget; }

protected:
  /// Implements tryMove(), by calling setSlot() and fail().
  virtual bool apply(Move move) = 0;
  /// Returns a number below `count` that is taken from `choice`, and updates `choice` for the next call. `choice` is a
  /// mixed-radix number, or a random seed if it has the bit RandomChoice.
  static uint64_t takeOption(uint64_t &choice, uint64_t count);
  void addSlots(size_t count);
  void setSlot(uint32_t slot, uint32_t value);
  void fail() { failed = true; }
  /// The slots of the state that have changed since the subclass last cleared this list. There may be duplicates.
  std::vector<uint32_t> dirtySlots;

private:
  void writeSlot(uint32_t slot, uint32_t value);

  WorkMeter meter;
  State slotValues;
  std::vector<Change> lastMoveChanges;
  uint64_t stateHash = 0;
  bool failed = false;
};

/// Takes random walks until one reaches a fault. The lengths of the walks follow Luby, Sinclair and Zuckerman ("Optimal
/// Speedup of Las Vegas Algorithms", 1993).
///
/// A uniform walk stays near the typical states, and never fills a long buffer. So a walk is divided into phases, each
/// with its own random bias, as in swarm testing (Groce et al., 2012) and PCT (Burckhardt et al., 2010). Half of the
/// walks start from the state in which some slot had the rarest value seen.
class Walker {
public:
  Walker(Walkable &system, uint64_t seed) : system(system), generator(splitMix64(seed)) {}

  /// Walks until the system's total work reaches `until`, or its budget runs out. Returns true if the system is at a
  /// fault. With `stopsWhenStale`, it also stops if the system seems small and the walks have found no new state for a
  /// long time.
  bool run(Work until, bool stopsWhenStale = false);
  /// Takes one walk of at most `length` steps from the current state. Returns true if it ends at a fault.
  bool walk(size_t length);
  /// Returns the path to the fault: from the initial state after run(), and from the walk's start after walk().
  const Walkable::Path &path() const { return currentPath; }
  const WalkCounts &counts() const { return walkCounts; }

private:
  /// Which rules a phase of a walk prefers: none in particular, those with high random weights (drawn for each rule,
  /// each component, or each word of a label), those taken least often, or those that last led to rarer values.
  enum class Bias { None, ByRule, ByComponent, ByLabelWord, LeastTaken, RarestValues };
  struct RuleInfo {
    uint64_t scoredForSeed = 0; ///< The Walker::phaseSeed for which `score` was computed.
    int64_t score = 0, useCount = 0, novelty = 0;
  };
  /// A state from which walks may restart, because one of its slots has a rare value. That value is counted in
  /// `valueCounts[counterIndex]`.
  struct RestartPoint {
    Walkable::State state;
    size_t steps = 0, counterIndex = 0;
  };

  uint64_t random() { return splitMix64(generator += 0x9E3779B97F4A7C15); }
  size_t randomBelow(size_t bound) { return (random() >> 32) * bound >> 32; }
  RuleInfo &infoOf(uint32_t rule) {
    if (rule >= infos.size())
      infos.resize(rule + 1);
    return infos[rule];
  }
  void drawBias();
  int64_t weightOf(uint64_t trait) const;
  int64_t scoreOf(uint32_t rule);
  uint32_t choose(llvm::ArrayRef<uint32_t> rules);
  void countChangedValues(uint32_t rule);
  void updateRestartPoint(bool beganThere);
  bool hasStalled() const;

  Walkable &system;
  uint64_t generator;
  WalkCounts walkCounts;
  Walkable::Path currentPath;

  Bias bias = Bias::None;
  unsigned tournamentSize = 1; ///< Each step takes the best of this many enabled rules.
  uint64_t phaseSeed = 0;      ///< The random seed for the rule weights in the current phase of the walk.
  std::vector<RuleInfo> infos;

  std::vector<uint32_t>
      valueCounts; ///< How often each slot of the state has been set to each value, indexed by a hash of both.
  RestartPoint restartPoint,
      rarestPoint; ///< The state with the rarest slot value in all walks, and that in the current walk.
  uint32_t rarestValueCount = 0;
  Walkable::Path pathToRestart;

  bool tracksSeenStates = false;
  llvm::DenseSet<uint64_t> seenStates; ///< The hashes of the first tuning::MaxRecordedWalkStates visited states.
  uint64_t lastNewStateStep = 0;       ///< The step count at which a state was last added to `seenStates`.
};

/// Returns a path to a fault that is no longer than `path`, or `path` itself if that leads to no fault. Spends about
/// `work`, plus a few replays of the path, or less if a breadth-first search finds a shortest path. If the budget runs
/// out, returns the best path so far.
///
/// It removes loops, and the steps that an ERROR does not causally depend on. It deletes ever smaller chunks of steps,
/// together with the steps that they had enabled (after Zeller and Hildebrandt, "Simplifying and Isolating
/// Failure-Inducing Input", 2002). It searches best first for shortcuts (after Edelkamp, Lluch-Lafuente and Leue,
/// "Trail-Directed Model Checking", 2001), and takes new random walks to find nearer faults.
Walkable::Path shortenPath(Walkable &system, const Walkable::Path &path, Work work);

} // namespace tenon

#endif // TENON_CORE_SEARCH_WALKABLE_H
