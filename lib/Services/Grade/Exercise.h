//===- Exercise.h - A reference, its goals and their points ---------------===//

#ifndef TENON_LIB_SERVICES_GRADE_EXERCISE_H
#define TENON_LIB_SERVICES_GRADE_EXERCISE_H

#include "SystemVersion.h"

#include "tenon/Repair/Selection/Versions.h"

#include <set>

namespace tenon {

struct GradedChannel {
  LabelId label = 0;
  const ChannelModel *model = nullptr; ///< It is null for a single value that has got a name of its own.
  bool isSent = false;
};

/// A system that students define, with the teacher's version of it.
struct GradedSystem {
  bool counts(LabelId label) const;
  /// The labels that count, and those below them.
  Alphabet visiblePart(const Alphabet &all) const;
  /// The system as it is compared with a version. Its reference lacks the optional arguments that the version lacks.
  GradedSystem facing(const SystemVersion &own) const;

  std::string name;
  /// What the submission that is being graded calls it, and which definition has it with the actions of the exercise.
  std::string called, own;
  bool isProperty = false;
  std::shared_ptr<LabelTable> labels;
  SystemVersion reference;
  llvm::DenseSet<LabelId> watched;     ///< What counts, and what goals look at.
  llvm::StringSet<> users;             ///< The system, and all that is made of it.
  std::vector<GradedChannel> channels; ///< The visible channels of the reference.
  LabelMatcher listed;
  llvm::StringSet<> families;             ///< Labels without their numbers, where every number counts.
  std::vector<LabelId> optionalArguments; ///< The steps with arguments whose values the exercise never names.
  llvm::StringSet<> refusals;             ///< The names of those that the reference gets by itself.
  unsigned threads = 0;                   ///< So many threads of the reference can run at the same time.
};

/// A model's version of each system, if it defines one.
using SystemVersions = std::vector<std::optional<SystemVersion>>;

/// Judges systems of other models that have its table of labels. Not all in it asks a budget, because the process that
/// grades a submission is ended from outside.
class Exercise {
public:
  explicit Exercise(const GradeOptions &options) : options(options) {}
  /// Fails if the file is wrong, or if its reference would not pass. The budget has to outlive the exercise.
  /// Without `comparesArguments`, `behavior` counts only the arguments of steps whose values the file names.
  llvm::Error load(llvm::StringRef file, const Budget &budget, bool comparesArguments);

  /// A lowering in which the properties of a model take no part, unless a property is what was asked for.
  Lowering unwatched(Lowering &lowering, const GradedSystem &system) const;
  /// `lowering` is unwatched for `system`.
  Lowered<SystemVersions> lowerSystems(Lowering &lowering, const GradedSystem &system) const;
  /// The mark of a visible part for its behavior, with the first difference.
  Mark compare(const Lts &visible, const Lts &reference) const;
  /// The same for a version. It is unknown at a limit of the budget, or if optional behavior costs too much.
  Mark compare(const GradedSystem &system, SystemVersion &own, Lowering &lowering) const;
  /// Returns the mark for the behavior of all systems, which is that of the first one that differs.
  Mark compareAll(SystemVersions &versions, Lowering &lowering) const;
  /// The marks of the systems for the goals. `text` is what `origin` lowers, and has the includes of `loaded`.
  std::vector<Mark> checkGoals(const SystemVersions &versions, const Lowering &origin, LoadedModel &loaded,
                               llvm::StringRef text);
  /// Whether a goal about the system looks at its variables or threads.
  bool hasInnerGoal(const GradedSystem &system) const;
  /// Reports what `tenon check` would refuse in a submission's system, such as an open channel. A refusal does not
  /// count if the exercise allows it, or if the reference would get it without its driver. `lowering` is unwatched.
  void refuseSlips(const GradedSystem &system, Lowering &lowering) const;
  /// A file is a submission if it defines this system.
  const std::string &mainSystem() const { return systems.front().name; }
  bool needsSameBehavior() const { return criteria.back().points > 0 || goals.empty(); }
  const LoadedModel &source() const { return *written; }

  const GradeOptions &options;
  GradeModes modes = options.modes;
  RepairSettings settings;
  std::vector<GradedSystem> systems;
  std::vector<Criterion> criteria;
  std::vector<std::string> notes;        ///< As in Gradebook.
  std::vector<std::string> handedIn;     ///< The real paths of all files that are graded.
  std::set<llvm::StringRef> numbers;     ///< Those in the text.
  std::vector<std::string> files;        ///< The real paths of all that belongs to it.
  llvm::StringMap<std::string> handouts; ///< Texts that submissions may include, by the names of their files.
  llvm::StringSet<> spelledSteps;        ///< The names of the steps whose arguments a submission has in its labels.

private:
  llvm::Error read(llvm::StringRef text, const llvm::StringSet<> &steps, const Budget &budget);
  llvm::StringSet<> comparedSteps();
  /// With these, a model decides by itself which steps have their arguments in their labels.
  SemaOptions plainOptions() const;
  void readDirective(llvm::StringRef text, llvm::SMRange place);
  void chooseSystems();
  void leaveUngraded(size_t number);
  std::string textOfJudge(llvm::ArrayRef<const ast::Definition *> kept) const;
  llvm::Error loadJudge(const Budget &budget);
  llvm::Error refuseSharing();
  llvm::Error chooseActions(const SystemVersions &versions, Lowering &lowering);
  std::vector<Diagnostic> refusalsOf(llvm::StringRef system, Lowering &lowering) const;
  bool comparesSteps(const Goal &goal) const;
  void chooseGoals(Lowering &lowering);
  llvm::Error refuse(llvm::SMRange place, const llvm::Twine &message);
  llvm::Error checkReference(const SystemVersions &versions, Lowering &lowering);
  std::vector<Answer> ask(const Goal &goal, bool errs, Lowering &lowering, Budget &budget) const;
  Mark checkGoal(const Goal &goal, const Goal &asked, const SystemVersions &versions, Lowering &lowering,
                 Budget &budget) const;
  std::unique_ptr<LoadedModel> withGoal(const Goal &goal, LoadedModel &loaded, llvm::StringRef text,
                                        const Budget &budget, const llvm::StringMap<std::string> &blocked) const;
  Mark checkInside(const Goal &goal, const SystemVersions &versions, LoadedModel &loaded, llvm::StringRef text,
                   Budget &budget) const;
  bool forcesUnfairSteps(const Goal &goal, const Model &submission) const;
  bool mayBeVacuous(const Goal &goal, const SystemVersions &versions) const;
  bool isVacuous(const Goal &goal, LoadedModel &loaded, llvm::StringRef text, Budget &budget) const;

  std::string path;
  llvm::StringSet<> namedValues; ///< The steps whose values the text names.
  std::unique_ptr<LoadedModel> written;
  std::unique_ptr<LoadedModel> judge; ///< The same with an empty process in place of each system.
  llvm::StringSet<> users;            ///< The systems, and all that is made of them.
  std::vector<Goal> goals;            ///< They are the judge's, or those of `written` if they look inside.

  /// By subject and property, the actions of a goal, if the reference does one of them.
  std::map<std::pair<llvm::StringRef, llvm::StringRef>, LabelMatcher> concerns;
  std::map<size_t, double> goalPoints; ///< By the position among all goals of the file.
  double behaviorPoints = 1;
  enum class Relation { Trace, Failures, Weak } relation = Relation::Trace;
  bool seesChoices() const { return relation != Relation::Trace; }
  llvm::StringRef actions;
  llvm::SMRange systemPlace, actionsPlace;
};

/// Returns what a check examines, and what that is measured against.
std::pair<llvm::StringRef, llvm::StringRef> sidesOf(const Goal &goal);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_EXERCISE_H
