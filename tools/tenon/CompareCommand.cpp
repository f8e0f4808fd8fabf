//===- CompareCommand.cpp - tenon compare ---------------------------------===//

#include "IgnoredOptions.h"
#include "Session.h"

#include "tenon/Check/Goals/LargeSides.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Core/Lts/Failures.h"
#include "tenon/Core/Lts/Stops.h"
#include "tenon/Lower/Finite/ComparedSystems.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Repair/Selection/Behavior.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

#include <deque>

using namespace llvm;

namespace tenon::driver {

namespace {

/// A file whose names are its own.
struct LoadedFile {
  std::string path;
  std::unique_ptr<Workspace> workspace;

  const Model &model() const { return workspace->model(); }
};

/// One of the two definitions that are compared.
struct Side {
  LoadedFile *file = nullptr;
  std::string name;
  std::string title; ///< What it is called in the report.

  bool isInfinite() const {
    const SystemModel *data = file->model().findSystem(name);
    return data && !whyUnbounded(*data, file->workspace->lowering()).empty();
  }
};

} // namespace

/// Whether the values of -D are for this file: a transition system has no constants, and may be compared with a model
/// that has some.
static bool takesDefinitions(StringRef path, ArrayRef<std::string> files) {
  auto isSystem = [](StringRef file) { return isAutomaton(inputFormatOf(file, "")); };
  return !isSystem(path) || all_of(files, isSystem);
}

/// All files are read, so that the mistakes in each are told. False if there are some.
static bool load(const Session &session, ArrayRef<std::string> paths, std::deque<LoadedFile> &files) {
  bool isGood = true;
  auto labels = std::make_shared<LabelTable>();
  for (const std::string &path : paths) {
    WorkspaceOptions how = session.workspaceOptions();
    how.sema.labels = labels;
    if (!takesDefinitions(path, paths))
      how.sema.overrides.clear();
    files.push_back({path, session.open(path, how)});
    isGood &= files.back().workspace != nullptr;
  }
  return isGood;
}

/// In one of two files: the definition that is wanted, or the only one. That of a transition system is what it is
/// called by its file. Those of the library count only if there is no other.
static Error chooseIn(LoadedFile &file, const std::string &wanted, Side &side) {
  const Model &model = file.model();
  side.file = &file;
  side.name = wanted;
  if (!wanted.empty() && !isAutomaton(file.workspace->frontend().format())) {
    Error unknown = checkSystemName(model, wanted);
    return unknown ? problem("'" + file.path + "': " + toString(std::move(unknown))) : Error::success();
  }
  if (model.definitions.empty())
    return problem("'" + file.path + "' has no process to compare");
  std::vector<DefinitionRef> own = model.definitions;
  auto isInLibrary = [&](DefinitionRef definition) { return model.library.contains(model.definitionName(definition)); };
  if (!all_of(own, isInLibrary))
    llvm::erase_if(own, isInLibrary);
  if (own.size() > 1)
    return problem("'" + file.path + "' has " + Twine(own.size()) +
                   " definitions: --system NAME says which one is to be compared");
  side.name = model.definitionName(own.front()).str();
  return Error::success();
}

/// In a file by itself.
static Error chooseNamed(LoadedFile &file, const std::string &name, Side &side) {
  side = {&file, name, name};
  Error unknown = checkSystemName(file.model(), name);
  if (!unknown || !sys::fs::exists(name))
    return unknown;
  consumeError(std::move(unknown));
  return problem("'" + name + "' is a file: two files are compared by 'tenon compare FILE FILE --system NAME'");
}

static Error choose(const Options &options, std::deque<LoadedFile> &files, Side &left, Side &right) {
  if (files.size() == 1) {
    if (Error unknown = chooseNamed(files[0], options.arguments[1], left))
      return unknown;
    return chooseNamed(files[0], options.arguments[2], right);
  }
  for (auto [file, side] : {std::pair(&files[0], &left), std::pair(&files[1], &right)})
    if (Error unknown = chooseIn(*file, options.system, *side))
      return unknown;
  for (Side *side : {&left, &right})
    side->title = left.name == right.name ? side->name + " of " + side->file->path : side->name;
  return Error::success();
}

static bool printDiagnostics(const Session &session, std::deque<LoadedFile> &files) {
  bool isBad = false;
  for (LoadedFile &file : files)
    isBad |= session.printDiagnostics(*file.workspace);
  return isBad;
}

static Answer describe(const FailuresComparison &comparison, StringRef relation, const Side &left, const Side &right) {
  Answer result;
  result.kind = CheckKind::Equivalence;
  result.system = left.title;
  result.property = right.title;
  result.method = relation.str();
  result.verdict = comparison.equivalent ? Verdict::Holds : Verdict::Violated;
  if (comparison.equivalent)
    return result;
  std::string holder = (comparison.leftHas ? left : right).title;
  if (!comparison.formula.empty()) {
    result.reason = "only " + holder + " satisfies " + comparison.formula;
    return result;
  }
  result.reason = "only " + holder + " has this trace" + (comparison.endsInError ? " to ERROR" : "");
  if (const std::optional<std::vector<std::string>> &refused = comparison.refusalSet)
    result.reason = "only " + holder +
                    (refused->empty() ? " can be stable" : " can refuse {" + join(*refused, ", ") + "}") +
                    (comparison.trace.empty() ? " at the start" : " after this trace") +
                    (refused->empty() ? "; the other always has a silent step" : "");
  result.counterexample = runOfWord(comparison.trace);
  return result;
}

static constexpr const char *OnlySomeRuns = "only some runs were searched for what can no longer happen";

/// What has become worse from the version in one file to that in another.
static std::vector<std::string> costsOf(const Side &old, const Side &now, const Budget &budget) {
  if (old.file == now.file || budget.exceeded() != Budget::Limit::None)
    return {};
  std::vector<Rational> numbers = numericConstantsOf(old.name, old.file->workspace->lowering());
  append_range(numbers, numericConstantsOf(now.name, now.file->workspace->lowering()));
  std::vector<Behavior> behaviors;
  for (const Side *side : {&old, &now}) {
    std::unique_ptr<StateSpace> space =
        stateSpaceOf(side->name, side->file->workspace->lowering(), {.property = "", .sampleNumbers = numbers});
    if (!space)
      return {};
    behaviors.push_back(
        behaviorOf(*space, side->isInfinite() ? ThoroughComparisonWork / 100 : ThoroughComparisonWork, budget));
  }
  BehaviorChange change = compare(behaviors[0], behaviors[1]);
  change.actionsWithFewerPartners.clear(); // How a system is divided into processes is no part of an equivalence.
  std::vector<std::string> costs = change.describe(*old.file->model().labels);
  if (change.isExhaustive && !change.newDeadlock && behaviors[0].stuckThreads.empty() &&
      !behaviors[1].stuckThreads.empty())
    costs.push_back("these can get stuck while others go on, as none could before: " +
                    join(behaviors[1].stuckThreads, ", "));
  if (!change.isExhaustive)
    costs.emplace_back(OnlySomeRuns);
  return costs;
}

/// Components may do all their work in variables, which are no actions.
static void markIfNothingCompared(const Session &session, Answer &result, const Side &left, const Side &right) {
  ComparedSystem one{left.file->workspace->lowering(), left.name}, other{right.file->workspace->lowering(), right.name};
  if (result.verdict == Verdict::Holds && left.file->model().hasData(left.name) && !allowsSomeAction(one) &&
      !areVariablesCompared(one, other, /*isSymmetric=*/!session.options().simulation))
    result.setVacuous(left.title + " does no visible action, and no variable was compared");
}

/// The left is not composed where it need not be. Null: what is wrong was printed.
static std::optional<Answer> simulate(const Session &session, std::deque<LoadedFile> &files, const Side &left,
                                      const Side &right) {
  const SimulationOptions &simulation = *session.options().simulation;
  std::optional<Answer> result =
      checkSimulation({left.file->workspace->lowering(), left.name, left.title},
                      {right.file->workspace->lowering(), right.name, right.title}, simulation, /*certify=*/false);
  if (printDiagnostics(session, files) || !result)
    return std::nullopt;
  markIfNothingCompared(session, *result, left, right);
  result->method = simulation.weak ? "weak-simulation" : "simulation";
  return result;
}

/// Tells a large side from a small one without composing it, if a trace does that.
static std::optional<Answer> refuteOnDemand(const Side &left, const Side &right, StringRef relation,
                                            const Budget &budget) {
  std::optional<ComparisonResult> difference = findDifferenceOnTheFly({left.file->workspace->lowering(), left.name},
                                                                      {right.file->workspace->lowering(), right.name});
  if (!difference)
    return std::nullopt;
  Answer result = describe({std::move(*difference), std::nullopt}, relation, left, right);
  result.notes = costsOf(left, right, budget);
  return result;
}

/// A new version with the same traces may still have become worse. The result's notes have what costsOf() has found.
static Error failIfWorse(Answer &result, const Lts &old, const Lts &now, const Side &newSide, const Budget &budget) {
  auto isDeadlock = [](const Lts &lts, StateId state) { return lts.isDeadlock(state); };
  std::optional<std::vector<std::string>> trace;
  if (Error error = traceToNewStop(now, isDeadlock, old, isDeadlock, budget).moveInto(trace))
    return error;
  if (!trace && (result.notes.empty() || result.notes.back() == OnlySomeRuns))
    return Error::success();
  result.verdict = Verdict::Violated;
  result.reason = "the traces are the same, but " +
                  (trace ? "only " + newSide.title + " can deadlock after this trace" : newSide.title + " is worse");
  if (trace)
    result.counterexample = runOfWord(*trace);
  return Error::success();
}

ExitCode runCompare(Session &session) {
  const Options &options = session.options();
  ArrayRef<std::string> paths = ArrayRef(options.arguments).take_front(options.arguments.size() == 2 ? 2 : 1);
  std::deque<LoadedFile> files;
  if (!load(session, paths, files))
    return ExitCode::BadInput;
  if (all_of(files, [](const LoadedFile &file) { return isAutomaton(file.workspace->frontend().format()); }))
    remarkIfGiven(session, {"system"}, "each file is one transition system");
  Side left, right;
  if (Error unknown = choose(options, files, left, right))
    return session.fail(std::move(unknown));
  for (const Side *side : {&left, &right})
    reportDroppedAcceptance(side->file->workspace->lowering(), side->name, /*isForVerdict=*/true);
  if (any_of(files, [](const LoadedFile &file) { return file.workspace->diagnostics().hasErrors(); })) {
    printDiagnostics(session, files);
    return ExitCode::BadInput;
  }
  if (options.simulation) {
    std::optional<Answer> result = simulate(session, files, left, right);
    return result ? conclude(session, {join(paths, " "), {std::move(*result)}}) : ExitCode::BadInput;
  }
  StringRef relation = options.failures ? "failures" : equivalenceName(options.relation);
  session.outcome().setCurrentQuestion(CheckKind::Equivalence, left.title, right.title, relation);
  // There will be no verdict on unbounded data, but its runs can be compared.
  if (left.isInfinite() || right.isInfinite())
    for (const std::string &cost : costsOf(left, right, session.budget())) {
      if (cost == OnlySomeRuns)
        session.remark(Warning::ChangedBehavior, cost);
      else
        session.warn(Warning::ChangedBehavior, cost);
    }
  auto compare = [&](const LtsRef &one, const LtsRef &other) -> Expected<Answer> {
    FailuresComparison comparison;
    if (Error error = options.failures ? compareFailures(*one, *other, session.budget()).moveInto(comparison)
                                       : compareLts(*one, *other, options.relation, session.budget())
                                             .moveInto(static_cast<ComparisonResult &>(comparison)))
      return error;
    return describe(comparison, relation, left, right);
  };
  auto compareAgain = [&](Answer &result) {
    compareInEnvironment(result, {left.file->workspace->lowering(), left.name},
                         {right.file->workspace->lowering(), right.name}, compare, ComparisonKind::Equivalence);
  };
  if (std::optional<Answer> refuted = refuteOnDemand(left, right, relation, session.budget())) {
    compareAgain(*refuted);
    return printDiagnostics(session, files) ? ExitCode::BadInput
                                            : conclude(session, {join(paths, " "), {std::move(*refuted)}});
  }
  SmallVector<LtsRef, 2> systems;
  for (const Side *side : {&left, &right}) {
    Lowering &lowering = side->file->workspace->lowering();
    Lowered<LtsRef> lts = lowerToLtsForComparison(side->name, lowering);
    if (!lts)
      return printDiagnostics(session, files) ? ExitCode::BadInput : session.undecided(lts.error().reason, side->title);
    systems.push_back(*lts);
  }
  printDiagnostics(session, files);
  Answer result;
  if (Error error = compare(systems[0], systems[1]).moveInto(result))
    return session.fail(std::move(error), ExitCode::Undecided);
  compareAgain(result);
  // Systems with the same traces may still differ in their deadlocks.
  if (result.verdict == Verdict::Violated || options.relation == Equivalence::Trace)
    result.notes = costsOf(left, right, session.budget());
  if (result.verdict == Verdict::Holds && left.file != right.file && options.relation == Equivalence::Trace)
    if (Error error = failIfWorse(result, *systems[0], *systems[1], right, session.budget()))
      return session.fail(std::move(error), ExitCode::Undecided);
  markIfNothingCompared(session, result, left, right);
  return conclude(session, {join(paths, " "), {std::move(result)}});
}

} // namespace tenon::driver
