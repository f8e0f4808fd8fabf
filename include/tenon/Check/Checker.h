//===- tenon/Check/Checker.h - The goals of a model -----------------------===//

#ifndef TENON_CHECK_CHECKER_H
#define TENON_CHECK_CHECKER_H

#include "tenon/Certify/Certify.h"
#include "tenon/Check/SafetyMethod.h"
#include "tenon/Check/Verdict.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Program/ProgramSystem.h"
#include "tenon/Search/Liveness.h"

#include "llvm/ADT/StringSet.h"

#include <functional>
#include <string>
#include <vector>

namespace tenon {

/// A runner lets a library above this one answer goals. It returns true if the goal is one of its own; it then adds its
/// results, or none if the diagnostics of the lowering say why.
using GoalRunner = std::function<bool(const Goal &goal, Lowering &lowering, std::vector<CheckResult> &results)>;

struct CheckOptions {
  /// Check this definition instead of the model's goals.
  std::string system;
  /// Every definition is a target of its own.
  bool each = false;
  /// Re-check every verdict with the independent interpreter.
  bool certify = false;
  uint64_t maxCertifiedMoves = UINT64_MAX; ///< With more transitions, a system without data stays uncertified.
  /// If set, temporal formulas assume fair choice, where every enabled transition has positive probability. Otherwise
  /// they must hold for every infinite run.
  bool fair = true;
  /// Systems with data: when a property's constraints are taken.
  ConstraintReading reading = ConstraintReading::Urgent;
  /// How deadlock and safety are decided.
  SafetyEngine engine;
  LanguageOptions language;
  /// Each goal of the file is offered to these runners, in order, before the checker answers it itself.
  std::vector<GoalRunner> runners;
  /// Answer this instead of the model's goals.
  std::optional<Goal> goal;
  /// The results are for a person, and are reviewed (Review.h).
  bool review = true;
};

/// Answers the goals of a model; without goals, the default checks: deadlock, safety, progress and assertions of every
/// composite that no other uses, or of the composition DEFAULT of all processes if there is no composite.
class Checker {
public:
  Checker(Lowering &lowering, CheckOptions options) : lowering(lowering), options(std::move(options)) {}

  /// Errors in the model that show while it is lowered are in the lowering's diagnostics; the results are then
  /// incomplete.
  std::vector<CheckResult> run();
  /// Reports the errors and warnings of run() without answering the goals.
  void diagnose();

private:
  static constexpr const char *SettledByError = "not searched, because the system can reach ERROR; see its safety";
  struct Target {
    std::string name;
    std::optional<DefinitionRef> definition; ///< None: DEFAULT.
  };
  std::vector<Target> targets() const;
  bool compileEverything();
  /// The verdicts on the controllers that other checks have needed, or on all.
  std::vector<CheckResult> checkControllers(bool wantsAll);

  void checkTarget(const Target &target);
  /// Runs the remaining default checks of a system with data, namely those that need transition systems.
  void checkDataLiveness(const Target &target, CheckResult &safety);
  /// Why a question about the definition has no answer on transition systems, if it has data; otherwise empty.
  std::string obstacleTo(llvm::StringRef system, bool isSafety) const;
  /// `known` is the result of the search for deadlock and ERROR. If there is no network, `obstacle` says why.
  void checkLiveness(const Target &target, const std::optional<Network> &network, const SafetyAnswer &known,
                     const std::string &obstacle);
  void checkGoal(const Goal &goal);
  bool runElsewhere(const Goal &goal);
  void checkSatisfies(const Goal &goal, llvm::StringRef system);
  static bool seesOnly(const Network &network, const Alphabet &alphabet);
  std::optional<Network> composedNetwork(llvm::StringRef system);
  void addMonitor(Network &network, const LtsRef &monitor, const Goal &goal);
  void checkDeadlockFree(const Goal &goal);
  void checkRefines(const Goal &goal);
  void checkSimulates(const Goal &goal);
  /// The network to explore for a target; its `property` modifier takes effect, as do all where `whole` says so.
  std::optional<Network> networkOf(const Target &target);
  /// Makes an Unknown result, for use when a budget has ended or an earlier result leaves the question open.
  CheckResult unknown(CheckKind kind, llvm::StringRef system, llvm::StringRef property, std::string reason) const;
  std::string limitReason() const;
  SafetyAnswer decide(const Network &network, const SafetyOptions &safety) const {
    return decideSafety(network, safety, options.engine, lowering.theBudget());
  }
  /// Why a search ended without an answer, and what to try.
  std::string limitReason(const SafetyAnswer &answer) const;
  CheckResult searchResult(CheckKind kind, const Network &network, const SafetyAnswer &answer,
                           const std::optional<SafetySearch::Finding> &finding) const;
  /// Records the answer of the independent check. Nullopt means that it gave none, because the system is too large or
  /// because the budget ended. In the latter case, Holds becomes Unknown.
  void setCertified(CheckResult &result, std::optional<bool> certified) const;
  void add(CheckResult result, double seconds, const Goal *goal = nullptr);

  // LivenessChecks.cpp
  /// Returns all progress tests of this name. An indexed definition gives several.
  std::vector<const ProgressTest *> progressTestsOf(llvm::StringRef name) const;
  /// Checks all `tests` on the network in one search. If there are none, it checks the default test.
  void checkProgress(const Network &network, llvm::StringRef system, llvm::ArrayRef<const ProgressTest *> tests,
                     const Goal *goal = nullptr, const SafetyAnswer *known = nullptr);
  void checkFormula(const Network &network, llvm::StringRef system, const AssertionModel &assertion,
                    const Goal *goal = nullptr);
  void explain(CheckResult &result, const Network &network, const FormulaQuestion &question, const Lasso &run) const;
  void markIfVacuous(CheckResult &result, llvm::ArrayRef<LabelId> watched, const Alphabet &occurring,
                     const FormulaQuestion *formula = nullptr);
  void warnOfAbsentLabels(const AssertionModel &assertion, const FormulaQuestion &question, llvm::StringRef system,
                          const Alphabet &occurring);
  void warnOfAbsentLabels(const ProgressTest &test, llvm::StringRef system, const Alphabet &occurring);
  CheckResult progressResult(const Network &network, const ProgressRequirement &requirement,
                             const ProgressSearch &search, size_t number) const;

  Lowering &lowering;
  CheckOptions options;
  std::vector<CheckResult> results;
  llvm::StringSet<> warned; ///< Assertions and progress tests with labels that never occur.
};

/// The closed system that a goal is about; empty for interfaces and simulations, which are about open components.
llvm::StringRef systemOf(const Goal &goal);

/// Whether a goal of the model about this system and property says `expect vacuous`.
bool expectsVacuous(const Model &model, llvm::StringRef system, llvm::StringRef property);

} // namespace tenon

#endif // TENON_CHECK_CHECKER_H
