//===- tenon/Check/Goals/Question.h - What is asked -----------------------===//

#ifndef TENON_CHECK_GOALS_QUESTION_H
#define TENON_CHECK_GOALS_QUESTION_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

class Engine;
class EngineTable;

/// Everything beside the model that changes what a question means.
struct Meaning {
  /// The runs for which temporal formulas must hold: almost all, where every enabled transition has positive
  /// probability; or all infinite ones; or those of them that are weakly fair to each thread. Without a value,
  /// it depends on the system; see Question::fairnessIn().
  std::optional<Choice> fair = {};
  /// Systems with data: when a property's constraints are taken.
  ConstraintReading reading = ConstraintReading::Urgent;
};

/// Who is to answer. The default is `auto`, which follows the schedule of the table.
struct Method {
  const Engine *engine = nullptr;
  /// `auto` was asked for by `verify` or by name. The schedule is the same, but reports call the method so if a system
  /// of processes can be divided, and tell the runs of small components by their labels.
  bool mayDivide = false;
  /// The engine was named for this very question. A rule is then asked for its proof, so nothing answers in its place.
  bool isBinding = false;
};

/// What holds for all questions of a call.
struct CheckOptions {
  std::shared_ptr<const EngineTable> engines;
  Method method = {}; ///< For the questions that name none.
  Meaning meaning = {};
  unsigned jobs = 1;
  /// Re-check every verdict with the independent interpreter.
  bool certify = false;
  uint64_t maxCertifiedMoves = UINT64_MAX; ///< With more transitions, a system without data stays uncertified.
  /// The results are for a person, and are reviewed (Reviewer.h).
  bool review = true;
  /// The default checks look for stuck threads even without a review.
  bool seeksStuckThreads = false;
  /// Every definition gets the default checks, in place of the model's goals.
  bool each = false;
  /// The report shows Answer::invariant(). A search of states has to visit them all again for that.
  bool showsInvariants = true;
  /// The goals that name no sizes of their own are asked at all of these.
  std::optional<Sizes> every = {};
};

/// A question about one system of a model. All names are the source's.
struct Question {
  /// A question with the method and the meaning that the options give.
  Question(const CheckOptions &options, llvm::StringRef system, std::optional<Goal::Kind> aim = std::nullopt,
           llvm::StringRef property = "")
      : system(system), aim(aim), property(property), method(options.method), meaning(options.meaning) {}
  /// What a goal asks, by the method that it names if the table has it. The goal has to outlive the question.
  Question(const CheckOptions &options, const Goal &source);

  /// Interfaces, simulations and contracts are about open components.
  bool isAboutClosedSystem() const {
    return aim != Goal::Kind::Interface && aim != Goal::Kind::Simulates && aim != Goal::Kind::Contract;
  }
  /// Whether a run to ERROR is left to another goal of the same `check S;`, or of the default checks.
  bool leavesErrorToSafety() const { return !aim || (goal && goal->isPart); }
  /// The fairness that the goal or the options name. Otherwise it is weak fairness for a system with a component, and
  /// fair choice for one of FSP processes.
  Choice fairnessIn(const Model &model) const {
    return meaning.fair.value_or(model.hasData(system) ? Choice::Weak : Choice::Fair);
  }
  llvm::SMRange range() const { return goal ? goal->range : llvm::SMRange(); }
  /// The observer that the property names, bound to the system, if Sema has done that already.
  std::shared_ptr<const BoundObserver> observer() const { return goal ? goal->observer : nullptr; }

  std::string system;
  std::optional<Goal::Kind> aim; ///< Without one, the default checks are asked.
  std::string property;          ///< What the system satisfies, refines or simulates.
  Method method;
  Meaning meaning;
  Expectation expectation = Expectation::None;
  LtsRef assumption = nullptr; ///< The user gives it to a rule, which then looks for none.
  const Goal *goal = nullptr;  ///< Where the source asks this, if it does.
  bool replacesGoals = false;  ///< The user asks it in place of the goals of the file.
  /// If the user tells `auto` how to divide the system, these are the names of the components on each side.
  std::vector<std::vector<std::string>> sides;
};

/// The closed system that a goal is about; empty for interfaces, simulations and contracts.
llvm::StringRef systemOf(const Goal &goal);

/// The kind of goal that a word such as `deadlockfree` or `racefree` stands for, where a property could be named.
std::optional<Goal::Kind> goalKindNamed(llvm::StringRef word);

/// Whether a goal of the model about this system and property says `expect vacuous`.
bool expectsVacuous(const Model &model, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon

#endif // TENON_CHECK_GOALS_QUESTION_H
