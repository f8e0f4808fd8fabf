//===- Exercise.h - A reference, its goals and their points ---------------===//

#ifndef TENON_LIB_SERVICES_GRADE_EXERCISE_H
#define TENON_LIB_SERVICES_GRADE_EXERCISE_H

#include "SystemVersion.h"

#include "tenon/Repair/Selection/Versions.h"

#include <set>

namespace tenon {

struct GradedChannel {
  LabelId label = 0;
  const ChannelModel *model = nullptr; ///< Null for a single value that has been given a name of its own.
  bool isSent = false;
};

/// A system that students define, with the teacher's reference version of it.
struct GradedSystem {
  bool counts(LabelId label) const;
  /// Returns the graded labels in `all`, and those that extend them.
  Alphabet visiblePart(const Alphabet &all) const;
  /// Returns the system for a comparison with `own`: its reference drops the optional arguments that `own` lacks.
  GradedSystem forComparisonWith(const SystemVersion &own) const;

  std::string name;
  /// `submittedName` is the current submission's name for the system. `own` is the definition that is graded, which may
  /// relabel that one to the exercise's actions.
  std::string submittedName, own;
  bool isProperty = false;
  std::shared_ptr<LabelTable> labels;
  SystemVersion reference;
  llvm::DenseSet<LabelId> watchedLabels; ///< The graded labels, and those that goals observe.
  llvm::StringSet<> dependents;          ///< The system, and all definitions that are built from it.
  std::vector<GradedChannel> channels;   ///< The visible channels of the reference.
  /// Matches the graded actions.
  LabelMatcher gradedActions;
  llvm::StringSet<> gradedFamilies;       ///< Labels without their indices, for which every index is graded.
  std::vector<LabelId> optionalArguments; ///< The steps with arguments whose values the exercise never names.
  llvm::StringSet<>
      referenceErrorNames; ///< The names of the diagnostics that the reference itself gets without its driver.
  unsigned threads = 0;    ///< The number of the reference's threads that can run at the same time.
};

/// A model's version of each system, if it defines one.
using SystemVersions = std::vector<std::optional<SystemVersion>>;

/// An exercise, which judges the systems of other models that share its label table. Not all of its work polls a
/// budget, because the process that grades a submission is killed from outside.
class Exercise {
public:
  explicit Exercise(const GradeOptions &options) : options(options) {}
  /// Loads the exercise. Fails if the file is invalid, or its reference would not pass. The budget must outlive the
  /// exercise. Without `comparesArguments`, the criterion `behavior` compares a step's arguments only if the file names
  /// their values.
  llvm::Error load(llvm::StringRef file, const Budget &budget, bool comparesArguments);

  /// Returns a lowering that leaves out the properties of a model, unless the graded system is itself a property.
  Lowering withoutMonitors(Lowering &lowering, const GradedSystem &system) const;
  /// Lowers a model's version of each graded system. `lowering` must come from withoutMonitors() for `system`.
  Lowered<SystemVersions> lowerSystems(Lowering &lowering, const GradedSystem &system) const;
  /// Compares the visible behavior of a system with the reference's. The mark shows the first difference.
  Mark compare(const Lts &visible, const Lts &reference) const;
  /// Compares a version with the reference. The mark is unknown if the budget runs out, or optional behavior is too
  /// expensive.
  Mark compare(const GradedSystem &system, SystemVersion &own, Lowering &lowering) const;
  /// Returns the mark for the behavior of all systems, which is that of the first one that differs.
  Mark compareAll(SystemVersions &versions, Lowering &lowering) const;
  /// Returns the mark of the systems for each goal. `text` is the source that `origin` lowers, with the includes of
  /// `loaded`.
  std::vector<Mark> checkGoals(const SystemVersions &versions, const Lowering &origin, LoadedModel &loaded,
                               llvm::StringRef text);
  /// Returns true if a goal about the system looks at its variables or threads.
  bool hasInternalStateGoal(const GradedSystem &system) const;
  /// Reports the errors that `tenon check` would report in a submission's system, such as an open channel. An error
  /// does not count if the exercise allows it, or the reference would get it without its driver. `lowering` must come
  /// from withoutMonitors().
  void reportModelErrors(const GradedSystem &system, Lowering &lowering) const;
  /// Returns the system that a file must define to be a submission.
  const std::string &mainSystem() const { return systems.front().name; }
  bool needsSameBehavior() const { return criteria.back().points > 0 || goals.empty(); }
  const LoadedModel &source() const { return *written; }

  const GradeOptions &options;
  GradeModes modes = options.modes;
  RepairSettings settings;
  std::vector<GradedSystem> systems;
  std::vector<Criterion> criteria;
  std::vector<std::string> notes;          ///< The notes for Gradebook::notes.
  std::vector<std::string> submittedPaths; ///< The real paths of all files that are graded.
  std::set<llvm::StringRef> numbers;       ///< The numbers that occur in the exercise's text.
  std::vector<std::string> files;          ///< The real paths of all files of the exercise.
  llvm::StringMap<std::string> handouts;   ///< The texts that submissions may include, by file name.
  llvm::StringSet<> spelledSteps;          ///< The names of the steps whose arguments a submission has in its labels.

private:
  llvm::Error read(llvm::StringRef text, const llvm::StringSet<> &steps, const Budget &budget);
  llvm::StringSet<> comparedSteps();
  /// Returns options with which a model itself decides which steps have their arguments in their labels.
  SemaOptions plainOptions() const;
  void readDirective(llvm::StringRef text, llvm::SMRange place);
  void chooseSystems();
  void leaveUngraded(size_t number);
  std::string placeholderSource(llvm::ArrayRef<const ast::Definition *> kept) const;
  llvm::Error loadPlaceholderModel(const Budget &budget);
  llvm::Error rejectSharedVariables();
  llvm::Error chooseActions(const SystemVersions &versions, Lowering &lowering);
  std::vector<Diagnostic> reviewErrorsOf(llvm::StringRef system, Lowering &lowering) const;
  bool comparesSteps(const Goal &goal) const;
  void chooseGoals(Lowering &lowering);
  llvm::Error errorAt(llvm::SMRange place, const llvm::Twine &message);
  llvm::Error checkReference(const SystemVersions &versions, Lowering &lowering);
  std::vector<Answer> ask(const Goal &goal, bool errs, Lowering &lowering, Budget &budget) const;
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
  llvm::StringSet<> stepsWithNamedValues; ///< The steps whose values the text names.
  std::unique_ptr<LoadedModel> written;
  std::unique_ptr<LoadedModel> placeholderModel; ///< The exercise with an empty process in place of each system.
  llvm::StringSet<> dependents;                  ///< The systems, and all definitions that are built from them.
  std::vector<Goal> goals; ///< The goals of `placeholderModel`, or of `written` if they look at variables or threads.

  /// The actions that each goal observes, by subject and property. Present only if the reference performs one of them.
  std::map<std::pair<llvm::StringRef, llvm::StringRef>, LabelMatcher> actionsOfGoals;
  std::map<size_t, double> goalPoints; ///< Keyed by the goal's index among all goals of the file.
  double behaviorPoints = 1;
  enum class Relation { Trace, Failures, Weak } relation = Relation::Trace;
  bool comparesBranching() const { return relation != Relation::Trace; }
  llvm::StringRef actions;
  llvm::SMRange systemPlace, actionsPlace;
};

/// Returns the subject of a check, and the property or specification that it is checked against.
std::pair<llvm::StringRef, llvm::StringRef> subjectAndPropertyOf(const Goal &goal);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_EXERCISE_H
