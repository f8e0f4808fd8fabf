//===- tenon/Check/Goals/Question.h - Questions and their options ---------===//

#ifndef TENON_CHECK_GOALS_QUESTION_H
#define TENON_CHECK_GOALS_QUESTION_H

#include "tenon/Check/Goals/Answer.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Search/Liveness.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

class Engine;
class EngineTable;

/// The options that affect the semantics of a question.
struct SemanticOptions {
  /// The runs for which temporal formulas must hold: almost all runs, if every enabled transition has positive
  /// probability (Fair); all infinite runs (Arbitrary); or those that are weakly fair to each thread (Weak). If unset,
  /// Question::fairnessIn() chooses by the system.
  std::optional<Choice> fairness = {};
  /// Determines at which moments the data constraints of a property are evaluated.
  ConstraintReading constraintSemantics = ConstraintReading::Urgent;
};

/// The choice of engine for a question. The default is `auto`, which follows the schedule of the engine table.
struct Method {
  const Engine *engine = nullptr;
  /// True if `auto` was requested by name or by the command `verify`. The schedule is the same, but reports then name
  /// the method if a system of processes can be decomposed, and counterexamples of small components use labels such as
  /// `put.1`.
  bool isExplicitAuto = false;
  /// True if the question itself names the engine. That engine must then give its own proof, and no other may answer
  /// instead.
  bool isEngineRequired = false;
};

/// The options that apply to all questions of a Checker.
struct CheckOptions {
  std::shared_ptr<const EngineTable> engines;
  Method method = {}; ///< The default for questions that name no method.
  SemanticOptions semantics = {};
  unsigned jobs = 1;
  /// True if the independent interpreter re-checks every verdict.
  bool certify = false;
  /// A system without data is not certified if it has more transitions than this.
  uint64_t maxCertifiedTransitions = UINT64_MAX;
  /// True if the results are shown to a user, and should be reviewed (Reviewer.h).
  bool reviewsResults = true;
  /// True if the default checks look for stuck threads even if `reviewsResults` is false.
  bool checksStuckThreads = false;
  /// True if every definition gets the default checks, in place of the model's goals.
  bool checksEachDefinition = false;
  /// True if the report shows Answer::invariant(). An explicit-state search must revisit all states for that.
  bool showsInvariants = true;
  /// The system sizes from --every, for the goals that have no `every` clause of their own.
  std::optional<Sizes> defaultSizes = {};
};

/// A question about one system of a model, such as whether it is free of deadlock. All names are as written in the
/// source.
struct Question {
  /// Creates a question with the method and semantics of the options.
  Question(const CheckOptions &options, llvm::StringRef system, std::optional<Goal::Kind> aim = std::nullopt,
           llvm::StringRef property = "")
      : system(system), goalKind(aim), property(property), method(options.method), semantics(options.semantics) {}
  /// Creates the question of a goal, with the goal's method if the table has it. The goal must outlive the question.
  Question(const CheckOptions &options, const Goal &source);

  /// Returns false for interfaces, simulations and contracts, which are about open components.
  bool isAboutClosedSystem() const {
    return goalKind != Goal::Kind::Interface && goalKind != Goal::Kind::Simulates && goalKind != Goal::Kind::Contract;
  }
  /// Whether another check reports runs to ERROR, so that this question may ignore them. True within `check S;` and the
  /// default checks.
  bool isErrorCheckedSeparately() const { return !goalKind || (goal && goal->isPart); }
  /// Returns the fairness that the goal or the options name. The default is weak fairness for a system with a
  /// component, and fair choice for one of FSP processes.
  Choice fairnessIn(const Model &model) const {
    return semantics.fairness.value_or(model.hasData(system) ? Choice::Weak : Choice::Fair);
  }
  llvm::SMRange range() const { return goal ? goal->range : llvm::SMRange(); }
  /// Returns the property's observer with its variables resolved in this system, or null if semantic analysis has bound
  /// none.
  std::shared_ptr<const BoundObserver> observer() const { return goal ? goal->observer : nullptr; }

  std::string system;
  std::optional<Goal::Kind> goalKind; ///< If unset, the question asks for the default checks.
  std::string property;               ///< The name of what the system satisfies, refines or simulates.
  Method method;
  SemanticOptions semantics;
  Expectation expectation = Expectation::None;
  LtsRef assumption = nullptr; ///< The user's assumption, which an assume-guarantee rule uses instead of searching for
                               ///< one. May be null.
  const Goal *goal = nullptr;  ///< The goal in the source that asks this, or null.
  bool replacesGoals = false;  ///< True if the user asks this instead of the file's goals.
  /// If the user tells `auto` how to divide the system, the names of the components in each group.
  std::vector<std::vector<std::string>> componentPartition;
};

/// Returns the closed system that a goal is about. Empty for interfaces, simulations and contracts.
llvm::StringRef systemOf(const Goal &goal);

/// Returns the kind of goal for a keyword such as `deadlockfree` or `racefree`, which can replace a property name.
std::optional<Goal::Kind> goalKindNamed(llvm::StringRef word);

/// Whether a goal of the model about this system and property says `expect vacuous`.
bool expectsVacuous(const Model &model, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon

#endif // TENON_CHECK_GOALS_QUESTION_H
