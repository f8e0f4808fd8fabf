//===- tenon/Core/Search/Walkable.h - Random walks on any system ----------===//
//
// Random walks, and the shortening of what they find, need only a system that is in one state at a time. Networks
// (Search/Walk.h) and programs with finite data (Goals/ProgramWalks.h) are such systems. Everything here is a function
// of the system and the seed.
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

/// A system with a current state, and a fault to look for. A state is a vector of cells, which are initially 0. Each
/// cell belongs to a part (such as a component), and a rule reads and writes only the cells of its own parts.
class Walkable {
public:
  using State = std::vector<uint32_t>;
  /// A step, described independently of the state. `choice` selects one alternative of the rule; see pick().
  struct Move {
    uint32_t rule;
    uint64_t choice;
  };
  using Path = std::vector<Move>;
  struct Change {
    uint32_t cell, before;
  };
  static constexpr uint64_t RandomChoice = uint64_t(1) << 63;

  /// The budget may be destroyed before the system, so only goesOn() and report() spend from it.
  explicit Walkable(const Budget &budget) : meter(budget, {.chargesRemainder = false}) {}
  virtual ~Walkable() = default;

  /// Returns the rules worth trying, valid until the state changes. A rule that is sure to cause a wanted fault may be
  /// returned alone.
  virtual llvm::ArrayRef<uint32_t> enabled() = 0;
  /// Returns the number of alternatives of an enabled rule.
  virtual uint64_t choices(uint32_t rule) = 0;
  /// Returns true if the state is a deadlock, and deadlocks are wanted.
  virtual bool isDeadlock() = 0;
  virtual llvm::ArrayRef<uint32_t> partsOf(uint32_t rule) const = 0;
  virtual uint32_t ownerOf(uint32_t cell) const = 0;
  virtual LabelPath labelOf(uint32_t rule) const = 0;
  /// Estimates the steps that it takes to get a cell from one value to another.
  virtual uint32_t distance(uint32_t cell, uint32_t from, uint32_t to) = 0;

  /// Returns false, and changes nothing, if the move is impossible or leads to an ERROR that is not wanted.
  bool take(Move move);
  /// Returns true if the last move has led to a wanted ERROR. No move is possible then.
  bool hasFailed() const { return failed; }
  bool isFault() { return failed || isDeadlock(); }
  /// Returns the cells that the last take() has changed.
  llvm::ArrayRef<Change> changes() const { return changed; }
  void undo();
  /// Sets the current state to one that has not failed.
  void load(const State &other);
  void restart();
  const State &state() const { return cells; }
  uint64_t hash() const { return cellHash; }
  static uint64_t hashOf(uint32_t cell, uint32_t value) { return splitMix64((uint64_t(cell) + 1) << 32 | value); }

  /// Counts work, which goesOn() passes on to the budget in batches.
  void count(Work more) { meter.count(more); }
  Work work() const { return meter.spent(); }
  /// Returns true if the budget allows more work. It is cheap enough to call at each step.
  bool goesOn() { return meter.spend(0); }
  /// Passes all counted work to the budget, and returns the limit that has been reached, if any.
  Budget::Limit report();
  const Budget &theBudget() const { return meter.budget; }

protected:
  /// Implements take(), by calling set() and fail().
  virtual bool apply(Move move) = 0;
  /// Extracts one of `count` options from a choice. The choice is a mixed-radix number, or a seed if it has the bit
  /// RandomChoice.
  static uint64_t pick(uint64_t &choice, uint64_t count);
  void addCells(size_t count);
  void set(uint32_t cell, uint32_t value);
  void fail() { failed = true; }
  /// The cells that have changed since the subclass last cleared this list. There may be duplicates.
  std::vector<uint32_t> changedCells;

private:
  void write(uint32_t cell, uint32_t value);

  WorkMeter meter;
  State cells;
  std::vector<Change> changed;
  uint64_t cellHash = 0;
  bool failed = false;
};

/// Walks at random until it meets a fault. The lengths of the walks follow Luby, Sinclair and Zuckerman ("Optimal
/// Speedup of Las Vegas Algorithms", 1993).
///
/// A uniform walk stays near the typical states, and never fills a long buffer. So each stretch of a walk has its own
/// bias, as in swarm testing (Groce et al., 2012) and PCT (Burckhardt et al., 2010), and every second walk starts from
/// the state in which a cell had its rarest value.
class Walker {
public:
  Walker(Walkable &system, uint64_t seed) : system(system), generator(splitMix64(seed)) {}

  /// Walks until the system has counted `until` work in total, or its budget runs out. Returns true if it is at a
  /// fault. With `stopsWhenStale`, it also stops if the system seems small and the walks have long found no new state.
  bool run(Work until, bool stopsWhenStale = false);
  /// Takes one walk of at most `length` steps from the current state. Returns true if it ends at a fault.
  bool walk(size_t length);
  /// Returns the path to the fault: from the initial state after run(), and from the walk's start after walk().
  const Walkable::Path &path() const { return currentPath; }
  const WalkCounts &counts() const { return walkCounts; }

private:
  /// What makes a rule preferred: nothing, chance, its parts, the words of its label, having been taken seldom, or
  /// having led to rarer values when it was last taken.
  enum class Bias { None, Rules, Parts, Words, Seldom, Novel };
  struct RuleInfo {
    uint64_t stretchSeed = 0; ///< The stretch in which `score` was drawn.
    int64_t score = 0, uses = 0, novelty = 0;
  };
  /// A state to restart from, in which a cell has a rare value. That value is counted in `visits[slot]`.
  struct RestartPoint {
    Walkable::State state;
    size_t steps = 0, slot = 0;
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
  void noteRareValues(uint32_t rule);
  void updateRestartPoint(bool beganThere);
  bool hasStalled() const;

  Walkable &system;
  uint64_t generator;
  WalkCounts walkCounts;
  Walkable::Path currentPath;

  Bias bias = Bias::None;
  unsigned tournamentSize = 1; ///< Each step takes the best of this many enabled rules.
  uint64_t stretchSeed = 0;    ///< A random seed for the weights of the current stretch.
  std::vector<RuleInfo> infos;

  std::vector<uint32_t> visits;           ///< How often each cell has got each value, indexed by a hash of both.
  RestartPoint restartPoint, rarestPoint; ///< The rarest state of all walks, and that of the current walk.
  uint32_t rarestVisits = 0;
  Walkable::Path pathToRestart;

  bool tracksSeenStates = false;
  llvm::DenseSet<uint64_t> seen; ///< The hashes of the first states.
  uint64_t lastNewStateStep = 0; ///< The step that found the latest state in `seen`.
};

/// Returns a path to a fault that is no longer than `path`, or `path` itself if that leads to no fault. Spends about
/// `work`, plus a few runs along the path, or less if a breadth-first search finds a shortest path. If the budget runs
/// out, returns the best path so far.
///
/// It cuts loops, keeps only the causal past of an ERROR, leaves out ever smaller pieces together with the steps that
/// they had made possible (after Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002),
/// searches best first for shortcuts (after Edelkamp, Lluch-Lafuente and Leue, "Trail-Directed Model Checking", 2001),
/// and walks anew for nearer faults.
Walkable::Path shortenPath(Walkable &system, const Walkable::Path &path, Work work);

} // namespace tenon

#endif // TENON_CORE_SEARCH_WALKABLE_H
