//===- tenon/Check/Runs/Animation.h - Systems stepped through by hand -----===//
//
// An animation steps through a system. It holds the current state, the possible moves and the steps taken so far. Moves
// are those of the plain interpreters (Search/Interpreter.h, Program/Replay.h), which the searches are checked against.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_ANIMATION_H
#define TENON_CHECK_RUNS_ANIMATION_H

#include "tenon/Check/Runs/Watchers.h"

namespace tenon {

class Animation {
public:
  struct Move {
    std::string action;              ///< `tau` if hidden.
    std::string hiddenAction;        ///< What a `tau` was before the system hid it; else empty.
    std::vector<std::string> movers; ///< The components that take part.
    bool takesValue = false;         ///< A value from the environment is needed.
    bool leadsToError = false;       ///< The move leads to ERROR whatever the value is.
    std::string text;                ///< A message or call with its values. Saved runs name the move by it.
    std::string statement;           ///< The source's words, where they differ from `action`.
    LabelId label = LabelTable::Tau; ///< The action or channel that the world sees.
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
  virtual const std::vector<Run::Step> &trace() const = 0;
  /// What each of these steps was: the number of the move, the value that was read from outside, if any, and the move.
  struct Choice {
    size_t move;
    std::string value;
    Move offered;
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
  /// Whether the system can go on, or else why not.
  virtual Run::Ending ending() const = 0;
  /// Whether some component is at END. A run that has ended without one is idle.
  virtual bool hasEnd() const = 0;

  /// Has these properties follow the steps. No step may have been taken yet.
  virtual void watch(std::vector<Watcher> watchers) = 0;
  struct Breach {
    std::string property;
    size_t steps = 0;                        ///< It was first violated after so many.
    std::optional<Run::Condition> condition; ///< For an invariant.
  };
  /// The watchers that the steps so far have violated, the earliest first.
  virtual const std::vector<Breach> &breaches() const = 0;

  /// What people are shown for the name of a mover.
  virtual std::string shown(const std::string &name) const = 0;
  /// The steps done as a run, which tells why it goes no further if it does not.
  virtual Run run() const = 0;

  /// Takes the very transitions of a run of this system from the beginning, without the steps that only watchers do.
  /// The animation of a network needs Run::network, and that of programs needs Run::programs. Returns which steps of
  /// the run it has taken, counting on through the cycle. It fails at the first step that is not possible.
  llvm::Expected<std::vector<size_t>> follow(const Run &run);

private:
  virtual llvm::Error beginAs(const Run &run) = 0;
  /// Takes the step unless it is the watchers' alone, and says whether that was possible.
  virtual bool takeAs(const Run::Step &step) = 0;
};

/// The network needs no monitor. It is copied. With the lowering that made it, statesWithParts() knows names and parts.
std::unique_ptr<Animation> animate(Network network, Lowering *lowering = nullptr);

/// Gives the condition on the variables under which some input makes a step possible, or null if it finds none.
using EnablingCondition = std::function<Term(const SystemStep &)>;

/// Variables without an initializer begin with the value nearest to zero. A monitor is left out. A step whose guard is
/// about an input with many values is offered unless `enabling` rules it out, for which a solver is needed.
std::unique_ptr<Animation> animate(ProgramSystem system, EnablingCondition enabling = {});

} // namespace tenon

#endif // TENON_CHECK_RUNS_ANIMATION_H
