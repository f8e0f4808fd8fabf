//===- Exercise.h - A reference, its goals and their points ---------------===//

#ifndef TENON_LIB_SERVICES_GRADE_EXERCISE_H
#define TENON_LIB_SERVICES_GRADE_EXERCISE_H

#include "SystemVersion.h"

#include "tenon/Repair/Selection/Versions.h"

#include <set>

namespace tenon {

struct GradedChannel {
  LabelId label = 0;
  const ChannelModel *model = nullptr; ///< Null if `label` is a single message that was relabeled to a name of its own.
  bool isSentBySystem = false;
};

/// A system that students define, with the teacher's reference version of it.
struct GradedSystem {
  bool isGradedLabel(LabelId label) const;
  /// Returns the graded labels in `all`, and the labels that have a graded one as a prefix, such as `put[1]` for `put`.
  Alphabet gradedSubsetOf(const Alphabet &all) const;
  /// Returns a copy for comparison with the submitted version `own`. If `own` labels a step
  /// in `stepsWithOptionalArguments` without arguments, the copy's reference does so too.
  GradedSystem forComparisonWith(const SystemVersion &own) const;

  std::string name;
  /// `submittedName` is the current submission's name for the system. `gradedDefinition` names the definition that is
  /// graded: either the same one, or a generated composition that relabels its actions to the exercise's.
  std::string submittedName, gradedDefinition;
  bool isProperty = false;
  std::shared_ptr<LabelTable> labels;
  SystemVersion reference;
  llvm::DenseSet<LabelId> gradedOrObservedLabels; ///< The graded labels, and those that goals observe.
  llvm::StringSet<> dependentDefinitions; ///< The names of the system and of all definitions that are built from it.
  std::vector<GradedChannel> channels;    ///< The visible channels of the reference.
  LabelMatcher gradedActions;
  llvm::StringSet<> gradedLabelShapes; ///< Keys for indexed labels such as `put[i]` that are graded for every index.
  std::vector<LabelId>
      stepsWithOptionalArguments; ///< The named steps that have arguments whose values the exercise never mentions.
  llvm::StringSet<> referenceErrorNames;  ///< The names of the errors that the reference solution itself gets when
                                          ///< checked without the exercise's test processes.
  unsigned requiredConcurrentThreads = 0; ///< The number of the reference's threads that can run at the same time.
};

/// One model's definition of each graded system, parallel to Exercise::systems. An entry is empty if the model lacks
/// that system.
using SystemVersions = std::vector<std::optional<SystemVersion>>;

/// A teacher's exercise, with its reference solution, goals and points. It grades the systems of submissions, which
/// must share its label table. Some operations ignore the budget, because the grading process is killed at the time
/// limit.
class Exercise {
public:
  explicit Exercise(const GradeOptions &options) : options(options) {}
  /// Loads the exercise. Fails if the file is invalid, or its reference solution would not pass. The budget must
  /// outlive the exercise. If `comparesArguments` is false, the comparison with the reference ignores a step's
  /// arguments unless the file mentions their values, as in `put[1]`.
  llvm::Error load(llvm::StringRef file, const Budget &budget, bool comparesArguments);

  /// Returns a lowering that leaves out the properties of a model, unless the graded system is itself a property.
  Lowering loweringWithoutProperties(Lowering &lowering, const GradedSystem &system) const;
  /// Lowers a model's version of each graded system. `lowering` must come from loweringWithoutProperties() for
  /// `system`.
  Lowered<SystemVersions> lowerSystems(Lowering &lowering, const GradedSystem &system) const;
  /// Compares the graded behavior of a submitted system with the reference's. On a mismatch, the result has a trace to
  /// the first difference.
  Mark compare(const Lts &visible, const Lts &reference) const;
  /// Compares a submitted system with the reference. The verdict is unknown if the budget runs out, or if matching the
  /// reference earns no points and the state space is large.
  Mark compare(const GradedSystem &system, SystemVersion &own, Lowering &lowering) const;
  /// Compares each submitted system with its reference. Returns the result for the first system that differs, if any.
  Mark compareAllWithReferences(SystemVersions &versions, Lowering &lowering) const;
  /// Checks each goal against the submitted systems, and returns one result per goal. `text` is the source that
  /// `origin` lowers, and `loaded` supplies its included files.
  std::vector<Mark> checkGoals(const SystemVersions &versions, const Lowering &origin, LoadedModel &loaded,
                               llvm::StringRef text);
  /// Returns true if a goal about the system looks at its variables or threads.
  bool hasInternalStateGoal(const GradedSystem &system) const;
  /// Reports the errors that `tenon check` would report in a submission's system, such as an open channel. Skips errors
  /// that the exercise allows, or that the reference solution also gets when checked alone. `lowering` must come from
  /// loweringWithoutProperties().
  void reportModelErrors(const GradedSystem &system, Lowering &lowering) const;
  /// Returns the system that a file must define to be a submission.
  const std::string &mainSystem() const { return systems.front().name; }
  bool requiresReferenceBehavior() const { return criteria.back().points > 0 || goals.empty(); }
  const LoadedModel &sourceModel() const { return *writtenModel; }

  const GradeOptions &options;
  GradeModes modes = options.modes;
  RepairSettings settings;
  std::vector<GradedSystem> systems;
  std::vector<Criterion> criteria;
  std::vector<std::string> notes;              ///< Notes for the teacher, which are copied to Gradebook::notes.
  std::vector<std::string> submittedPaths;     ///< The real paths of all files that are graded.
  std::set<llvm::StringRef> numberLiterals;    ///< The numbers that occur in the exercise's text.
  std::vector<std::string> exerciseFilePaths;  ///< The real paths of all files of the exercise.
  llvm::StringMap<std::string> handouts;       ///< The texts that submissions may include, by file name.
  llvm::StringSet<> stepsLabeledWithArguments; ///< The names of the steps whose labels must include the arguments in a
                                               ///< submission, as in `put[1]`.

private:
  llvm::Error loadTextAndDirectives(llvm::StringRef text, const llvm::StringSet<> &steps, const Budget &budget);
  llvm::StringSet<> comparedSteps();
  /// Returns the Sema options without a forced list of steps whose labels include arguments, so that the model's own
  /// text decides.
  SemaOptions optionsWithoutForcedSteps() const;
  void readDirective(llvm::StringRef text, llvm::SMRange place);
  void chooseGradedSystems();
  void reportUngradedGoal(size_t number);
  std::string placeholderSource(llvm::ArrayRef<const ast::Definition *> kept) const;
  llvm::Error loadPlaceholderModel(const Budget &budget);
  llvm::Error rejectSharedVariables();
  llvm::Error chooseGradedActions(const SystemVersions &versions, Lowering &lowering);
  std::vector<Diagnostic> reviewErrorsOf(llvm::StringRef system, Lowering &lowering) const;
  bool needsOmittedStepArguments(const Goal &goal) const;
  void chooseGradedGoals(Lowering &lowering);
  llvm::Error errorAt(llvm::SMRange place, const llvm::Twine &message);
  llvm::Error checkReference(const SystemVersions &versions, Lowering &lowering);
  std::vector<Answer> runCheckerOnGoal(const Goal &goal, bool errs, Lowering &lowering, Budget &budget) const;
  Mark checkGoal(const Goal &goal, const Goal &asked, const SystemVersions &versions, Lowering &lowering,
                 Budget &budget) const;
  std::unique_ptr<LoadedModel> submissionWithGoal(const Goal &goal, LoadedModel &loaded, llvm::StringRef text,
                                                  const Budget &budget,
                                                  const llvm::StringMap<std::string> &blocked) const;
  Mark checkInSubmission(const Goal &goal, const SystemVersions &versions, LoadedModel &loaded, llvm::StringRef text,
                         Budget &budget) const;
  bool forcesUnfairSteps(const Goal &goal, const Model &submission) const;
  bool mayBeVacuous(const Goal &goal, const SystemVersions &versions) const;
  bool isVacuous(const Goal &goal, LoadedModel &loaded, llvm::StringRef text, Budget &budget) const;

  std::string path;
  llvm::StringSet<> stepsWithNamedValues; ///< The steps whose argument values the exercise mentions, as in `put[1]`.
  std::unique_ptr<LoadedModel> writtenModel;
  std::unique_ptr<LoadedModel> placeholderModel; ///< The exercise with an empty process in place of each system.
  llvm::StringSet<>
      dependentDefinitions; ///< The names of the graded systems and of all definitions that are built from them.
  std::vector<Goal> goals;  ///< The graded goals. They belong to `placeholderModel`, or to `writtenModel` if they are
                            ///< about variables or threads.

  /// Maps a goal's subject and property names to the actions that the goal observes. A goal has an entry only if the
  /// reference solution performs one of those actions.
  std::map<std::pair<llvm::StringRef, llvm::StringRef>, LabelMatcher> actionsOfGoals;
  std::map<size_t, double> goalPoints; ///< Maps a goal's index among all goals of the file to its points.
  double behaviorPoints = 1;
  enum class Relation { Trace, Failures, Weak } relation = Relation::Trace;
  bool comparesBranching() const { return relation != Relation::Trace; }
  llvm::StringRef actionsDirectiveText;
  llvm::SMRange systemDirectiveRange, actionsDirectiveRange;
};

/// Returns the subject of a check, and the property or specification that it is checked against.
std::pair<llvm::StringRef, llvm::StringRef> subjectAndPropertyOf(const Goal &goal);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_EXERCISE_H
