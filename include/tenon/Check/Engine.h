//===- tenon/Check/Engine.h - Who answers ---------------------------------===//
//
// An engine is a name, the reason why it cannot take a task, and a run under a budget. All engines stand in one table,
// from which the options, `using`, the help and the completions take their methods.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_ENGINE_H
#define TENON_CHECK_ENGINE_H

#include "tenon/Certify/Certify.h"
#include "tenon/Check/Buchi.h"
#include "tenon/Check/Question.h"

#include <variant>

namespace tenon {

class Lowering;

/// Can the system reach ERROR, or a deadlock? The members mean what those of SafetyOptions do.
struct SafetyAim {
  bool wantError = true, wantDeadlock = false, stopAtFirst = false;
};

/// Does every terminal set meet the requirements?
using ProgressAim = llvm::ArrayRef<ProgressRequirement>;

/// Does a run violate the formula? It has a monitor if the formula is about prefixes, and else an automaton.
struct FormulaAim {
  FormulaQuestion question;
  LtsRef monitor = nullptr;
  std::shared_ptr<const BuchiAutomaton> violations = nullptr;
};

/// A question as an engine gets it: what to look for, and the system in at most one lowered form. Nothing is owned.
struct Task {
  std::variant<SafetyAim, ProgressAim, FormulaAim> aim;
  const Network *network = nullptr;        ///< With the property as its first component, if there is one.
  const ProgramSystem *programs = nullptr; ///< With the property as its monitor.
  /// Where the task comes from. Both are null for a system that no model has, such as a premise.
  const Question *question = nullptr;
  Lowering *lowering = nullptr;
  Method method = {};
  unsigned jobs = 1;
  bool certify = false;
  /// Give up with Budget::Limit::States at about so many states, or sets of states. If both are 0, never.
  uint64_t maxStates = 0, maxSets = 0;
  /// decide() sets it, for an engine that has questions of its own.
  const EngineTable *engines = nullptr;
};

/// What an engine has found. A search gives the result that fits the aim, which the checker describes and certifies.
/// An engine with evidence of its own gives a whole answer. There is neither if the system could not be lowered.
struct Finding {
  std::variant<std::monostate, SafetySearch, ProgressSearch, AcceptanceSearch, Answer> found;
  Budget::Limit limit = Budget::Limit::None; ///< Why it has stopped early, if it has.
  std::vector<std::string> notes = {};       ///< For the user: what was made use of, or why a method does not apply.
  /// The search was shared, and this process alone has no room for a search of the same states for liveness.
  bool exceedsOneProcess = false;
  const Engine *engine = nullptr; ///< The schedule sets it.
  bool isRough = false;           ///< Its traces may be needlessly long, so decide() shortens them.
  /// Checks all that the search says holds, against evidence that it has kept and with code that the search does not
  /// use. It gives nullopt if the budget ends. Without it, the checker has the interpreter visit all states.
  std::function<std::optional<bool>(const Budget &)> certificate = {};
  /// These become those of the Answer.
  std::vector<std::string> components = {};
  std::vector<AssumptionReport> assumptions = {};
  std::vector<Attempt> attempts = {};
  /// Why it has given up by itself, with Budget::Limit::States. It is said in place of that limit.
  std::string reason = {};

  /// Violated if any fault was found, and Holds if nothing is left to look at.
  Verdict verdict() const;
};

/// One way to answer questions. It keeps no state between runs.
class Engine {
public:
  /// The form of the system that an engine reads. With Source, it lowers what it needs by itself.
  enum class Input { Network, Programs, Source };

  Engine(llvm::StringRef name, llvm::StringRef summary, Input input) : name(name), summary(summary), input(input) {}
  virtual ~Engine() = default;

  /// Why it cannot take the task, as a clause such as "the system has action priority"; empty if it can.
  virtual std::string obstacle(const Task &task) const = 0;
  /// Answers a task without an obstacle. It fails with such a clause if one shows only during the run.
  virtual llvm::Expected<Finding> run(const Task &task, const Budget &budget) const = 0;
  /// run(), which also fails if there is an obstacle.
  llvm::Expected<Finding> attempt(const Task &task, const Budget &budget) const;
  /// Whether an engine for networks also reads programs, where the default would lower a system to them.
  virtual bool alsoReadsPrograms() const { return false; }
  /// The sentence for the user about an obstacle.
  std::string refusal(llvm::Error obstacle) const;

  const llvm::StringRef name;    ///< What `--method` and `using` call it; empty if users do not choose it.
  const llvm::StringRef summary; ///< Its line in the help.
  const Input input;
};

/// A share of the work that `auto` gives to an engine.
struct Turn {
  enum class Stage {
    Glance,  ///< These come first, and only for liveness, whose states cost more.
    Opening, ///< These come next, one after the other.
    Race,    ///< If the system is divided, these repeat with fourfold shares, as many at a time as there are jobs.
  };
  Stage stage;
  uint64_t states = 0; ///< 0: any number.
  double seconds = 0;  ///< For an engine that counts no states. 0: any time.
  const Engine *engine = nullptr;
};

/// The turns of `auto`. Within a stage they are taken in this order.
using Schedule = std::vector<Turn>;

/// All engines, and the schedule. The table of the product is in Ask/Engines.h.
class EngineTable {
public:
  void add(std::unique_ptr<const Engine> engine, llvm::ArrayRef<Turn> turns = {});

  /// All engines, in the order in which they were added.
  auto engines() const { return llvm::make_pointee_range(rows); }
  /// The first engine. It takes every task about a network, and finds shortest runs.
  const Engine &direct() const { return *rows.front(); }
  const Schedule &schedule() const { return turns; }
  /// Answer::method for an answer of this engine.
  llvm::StringRef labelOf(const Engine &engine) const { return &engine == &direct() ? "" : engine.name; }
  /// The method of that name, for a question that names it. `auto` is one, too.
  std::optional<Method> findMethod(llvm::StringRef name) const;
  /// The names that findMethod() knows.
  std::vector<llvm::StringRef> methodNames() const;

private:
  std::vector<std::unique_ptr<const Engine>> rows;
  Schedule turns;
};

/// Answers a task by its method. If that is `auto`, or has an obstacle, the engines take their turns until one decides.
/// After the turns, the first engine of the table that can take the task goes on without a limit.
///
/// A race runs in worker processes if there are several jobs and the host has workers. Of its winner only the verdict,
/// the certificate and the run are kept, and the run is that of the earliest turn that has one, so that the result does
/// not depend on the number of jobs.
Finding decide(const Task &task, const EngineTable &table, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_ENGINE_H
