//===- tenon/Explore/Animation.h - Systems stepped through by hand --------===//
//
// An animation steps through a system. It holds the current state, the possible moves and the steps taken so far. Moves
// are those of the plain interpreters (Search/Interpreter.h, Program/Replay.h), which the searches are checked against.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_EXPLORE_ANIMATION_H
#define TENON_EXPLORE_ANIMATION_H

#include "tenon/Check/Verdict.h"
#include "tenon/Program/ProgramSystem.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/Support/Error.h"

#include <memory>

namespace tenon {

class Lowering;

class Animation {
public:
  struct Move {
    std::string action;              ///< `tau` if hidden.
    std::string hiddenAction;        ///< What a `tau` was before the system hid it; else empty.
    std::vector<std::string> movers; ///< The components that take part.
    bool takesValue = false;         ///< A value from the environment is needed.
    bool leadsToError = false;       ///< The move leads to ERROR whatever the value is.
    std::string text;                ///< As Counterexample::Step::text.
  };

  virtual ~Animation() = default;

  /// Returns the moves that are possible now, in a fixed order.
  virtual std::vector<Move> moves() const = 0;
  /// Takes the move with this index in moves(). Fails, with nothing done, if the value is missing, unreadable or
  /// impossible.
  virtual llvm::Error take(size_t move, llvm::StringRef value = "") = 0;
  /// Returns to the state after the first `steps` steps, and forgets the later ones.
  virtual void goBack(size_t steps) = 0;

  /// The steps done, with the variables that each has set.
  virtual const std::vector<Counterexample::Step> &trace() const = 0;
  /// What each of these steps was: the number of the move, and the value that was read from outside, if any.
  struct Choice {
    size_t move;
    std::string value;
  };
  virtual const std::vector<Choice> &choices() const = 0;
  /// Each component with the state that it is in now.
  virtual std::vector<std::pair<std::string, std::string>> states() const = 0;
  /// Returns states() for display, with the names of the source and with the parts of composites that had to be
  /// composed.
  virtual std::vector<std::pair<std::string, std::string>> statesWithParts() const { return states(); }
  /// All variables and their values now.
  virtual std::vector<Valuation> values() const = 0;
  /// The initial values of variables without an initializer.
  virtual std::vector<Valuation> initialChoices() const = 0;
  /// Gives a variable another initial value, before the first step. Fails if it has an initializer, or cannot have it.
  virtual llvm::Error setInitial(llvm::StringRef variable, llvm::StringRef value) = 0;
  /// Returns `ERROR` of a component, `END` or `deadlock`, or an empty string if the system can go on.
  virtual std::string outcome() const = 0;

  /// Replays a run of this system from the beginning, leaving out the steps of `watchers`. If several moves match a
  /// step, it takes one from which the rest of the run can follow and end with the outcome() `wanted`, unless that is
  /// empty. If there is none, it fails and leaves the animation at the beginning.
  llvm::Error follow(const Counterexample &run, llvm::ArrayRef<std::string> watchers, llvm::StringRef wanted = "");

protected:
  /// Takes the move as `step` did, and returns whether the result matches that step.
  virtual bool takeAs(size_t move, const Counterexample::Step &step) = 0;
  virtual llvm::Error beginAs(const Counterexample &run) = 0;

private:
  bool takeLike(const Counterexample::Step &step, size_t &next);
};

/// The network needs no monitor. It is copied. With the lowering that made it, statesWithParts() knows names and parts.
std::unique_ptr<Animation> animate(Network network, Lowering *lowering = nullptr);
/// Variables without an initializer begin with the value nearest to zero. A monitor is left out.
std::unique_ptr<Animation> animate(ProgramSystem system);
/// Works like animate(), but includes the monitor as the last component.
std::unique_ptr<Animation> animateWatched(ProgramSystem system);

} // namespace tenon

#endif // TENON_EXPLORE_ANIMATION_H
