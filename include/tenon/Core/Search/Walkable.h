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
inline uint64_t scramble(uint64_t x) {
  x = (x ^ x >> 30) * 0xBF58476D1CE4E5B9;
  x = (x ^ x >> 27) * 0x94D049BB133111EB;
  return x ^ x >> 31;
}

/// A system with a fault to look for, and its present state. A state is a row of cells, which are 0 at first. Each cell
/// belongs to a part, and a rule looks at and changes only the cells of its own parts.
class Walkable {
public:
  using State = std::vector<uint32_t>;
  /// A step in terms that make sense in any state. The choice picks one of the ways to take the rule; see pick().
  struct Move {
    uint32_t rule;
    uint64_t choice;
  };
  using Path = std::vector<Move>;
  struct Change {
    uint32_t cell, before;
  };
  static constexpr uint64_t RandomChoice = uint64_t(1) << 63;

  /// The budget may be gone before the system is, so only goesOn() and report() spend from it.
  explicit Walkable(const Budget &budget) : meter(budget, {.spendsRest = false}) {}
  virtual ~Walkable() = default;

  /// The rules that are worth trying, until the state changes. If one is sure to fail as wanted, it may be alone.
  virtual llvm::ArrayRef<uint32_t> enabled() = 0;
  /// The number of ways to take an enabled rule.
  virtual uint64_t choices(uint32_t rule) = 0;
  /// Whether this is a deadlock, and one is wanted.
  virtual bool isDeadlock() = 0;
  virtual llvm::ArrayRef<uint32_t> partsOf(uint32_t rule) const = 0;
  virtual uint32_t ownerOf(uint32_t cell) const = 0;
  virtual LabelPath labelOf(uint32_t rule) const = 0;
  /// Estimates the steps that it takes to get a cell from one value to another.
  virtual uint32_t distance(uint32_t cell, uint32_t from, uint32_t to) = 0;

  /// Returns false, and changes nothing, if the move is impossible or leads to an ERROR that is not wanted.
  bool take(Move move);
  /// Whether the last move has led to a wanted ERROR. No move is possible then.
  bool hasFailed() const { return failed; }
  bool isFault() { return failed || isDeadlock(); }
  /// What the last take() has done.
  llvm::ArrayRef<Change> changes() const { return changed; }
  void undo();
  /// Goes to a state that has not failed.
  void load(const State &other);
  void restart();
  const State &state() const { return cells; }
  uint64_t hash() const { return cellHash; }
  static uint64_t hashOf(uint32_t cell, uint32_t value) { return scramble((uint64_t(cell) + 1) << 32 | value); }

  /// Counts work. It is passed on to the budget in portions, by goesOn().
  void count(Work more) { meter.count(more); }
  Work work() const { return meter.spent(); }
  /// Whether the budget allows more. It is cheap enough to ask at each step.
  bool goesOn() { return meter.spend(0); }
  /// Passes all work on, and returns the limit that has been reached, if any.
  Budget::Limit report();
  const Budget &theBudget() const { return meter.budget; }

protected:
  /// Does what take() says, by set() and fail().
  virtual bool apply(Move move) = 0;
  /// Takes one of `count` options from a choice. Its digits pick them, or it is a seed if it has the bit RandomChoice.
  static uint64_t pick(uint64_t &choice, uint64_t count);
  void addCells(size_t count);
  void set(uint32_t cell, uint32_t value);
  void fail() { failed = true; }
  /// The cells that have changed since the system last emptied this list, maybe more than once.
  std::vector<uint32_t> stale;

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
/// A uniform walk stays near the typical states, and never fills a long buffer. So each stretch of a walk has a bias of
/// its own, as in swarm testing (Groce et al., 2012) and PCT (Burckhardt et al., 2010), and every other walk goes on
/// from where a cell had its rarest value.
class Walker {
public:
  Walker(Walkable &system, uint64_t seed) : system(system), generator(scramble(seed)) {}

  /// Walks until the system has counted this much work in all, or its budget ends, and says whether it is at a fault.
  /// With `mayTire`, it also ends when the system seems small, and the walks have long found no new state.
  bool run(Work until, bool mayTire = false);
  /// One walk from the present state, of at most `length` steps. It says whether it has ended at a fault.
  bool walk(size_t length);
  /// The way to the fault: from the initial state after run(), and from where it began after walk().
  const Walkable::Path &path() const { return taken; }
  const WalkCounts &counts() const { return counted; }

private:
  /// What makes a rule preferred: nothing, chance, its parts, the words of its label, having been taken seldom, or
  /// having led to rarer values when it was last taken.
  enum class Bias { None, Rules, Parts, Words, Seldom, Novel };
  struct RuleInfo {
    uint64_t stretch = 0; ///< In which `score` was drawn.
    int64_t score = 0, uses = 0, novelty = 0;
  };
  /// A state in which a cell has a rare value, which is counted in `visits[slot]`.
  struct Outpost {
    Walkable::State state;
    size_t steps = 0, slot = 0;
  };

  uint64_t random() { return scramble(generator += 0x9E3779B97F4A7C15); }
  size_t below(size_t bound) { return (random() >> 32) * bound >> 32; }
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
  void moveOutpost(bool beganThere);
  bool isTired() const;

  Walkable &system;
  uint64_t generator;
  WalkCounts counted;
  Walkable::Path taken;

  Bias bias = Bias::None;
  unsigned strength = 1; ///< The best of so many enabled rules is taken.
  uint64_t stretch = 0;  ///< A random number, from which the weights of the present stretch follow.
  std::vector<RuleInfo> infos;

  std::vector<uint32_t> visits; ///< How often a cell has got a value, by their hash.
  Outpost outpost, rarest;      ///< Of all walks, and of the present one.
  uint32_t rarestVisits = 0;
  Walkable::Path toOutpost;

  bool watchesStates = false;
  llvm::DenseSet<uint64_t> seen; ///< The hashes of the first states.
  uint64_t lastNews = 0;         ///< The step that found the last of them.
};

/// Returns a path to a fault that is no longer than the given one, which is returned itself if it leads to none. This
/// takes about so much work, besides a few runs along the path, or less if a breadth-first search finds a shortest
/// path. When the budget ends, the best path so far is the result.
///
/// It cuts loops, keeps only the causal past of an ERROR, leaves out ever smaller pieces together with the steps that
/// they had made possible (after Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002),
/// searches best first for shortcuts (after Edelkamp, Lluch-Lafuente and Leue, "Trail-Directed Model Checking", 2001),
/// and walks anew for nearer faults.
Walkable::Path shortenPath(Walkable &system, const Walkable::Path &path, Work work);

} // namespace tenon

#endif // TENON_CORE_SEARCH_WALKABLE_H
