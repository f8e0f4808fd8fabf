//===- SizedModel.cpp - A model at one size -------------------------------===//

#include "SizedModel.h"

#include "tenon/Support/Activity.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

std::string nameOfSize(const Sizes &sizes, int64_t size) {
  return sizes.constant + " = " + std::to_string(size);
}

std::string everyClauseFor(const Question &question, const Sizes &sizes) {
  std::string words =
      "every " + sizes.constant + "=" + std::to_string(sizes.from) + ".." + (sizes.to ? std::to_string(*sizes.to) : "");
  return question.goal && question.goal->every ? "`" + words + "`" : "--" + words;
}

std::string everyClauseAbove(const Question &question, const Sizes &sizes, int64_t size) {
  auto next = static_cast<int32_t>(size + 1);
  return everyClauseFor(question, {sizes.constant, next, sizes.contains(next) ? sizes.to : std::nullopt});
}

SizedModel::SizedModel(const Workspace &workspace, const Sizes &sizes, int32_t value)
    : size(value), diagnostics(workspace.frontend().sourceManager()) {
  Activity activity("analyzing", &diagnostics.sourceManager());
  model = workspace.model().analyzeAgain(
      [&](SemaOptions &options) { options.overrides[sizes.constant] = std::to_string(value); }, diagnostics);
}

/// The lowering and the checker for one size. They are recreated after the work has run out, because they may have
/// cached that failure.
struct SizedChecker::CheckerState {
  explicit CheckerState(const SizedChecker &owner)
      : diagnostics(owner.workspace.frontend().sourceManager()),
        lowering(*owner.sizedModel->model, diagnostics, budget, owner.workspace.options().sema.language),
        checker(lowering, owner.options) {
    const Budget &outer = owner.workspace.lowering().theBudget();
    budget.inherit(outer);
    budget.onWork = [this](Work work) { return (workSpent += work) <= workLimit; };
    budget.onProgress = [&outer, &owner](SearchProgress progress) {
      progress.text = owner.progressTitle + ": " +
                      (progress.text.empty() ? countWithNoun(progress.states, "state") : progress.text);
      outer.progress(progress);
    };
    lowering.setMaxStates(owner.workspace.options().maxStates);
  }

  Budget budget;
  DiagnosticEngine diagnostics;
  Lowering lowering;
  Checker checker;
  std::atomic<Work> workSpent = 0;
  Work workLimit = 0;
};

SizedChecker::SizedChecker(Workspace &workspace, const Sizes &sizes, int32_t size, bool certifies)
    : workspace(workspace), options(workspace.options().check), progressTitle(nameOfSize(sizes, size)),
      sizedModel(std::make_shared<SizedModel>(workspace, sizes, size)) {
  options.certify = certifies;
  options.showsInvariants = false;
}

SizedChecker::~SizedChecker() = default;

/// `whole` is one of the goals that `check S;` expands to. Returns a goal of that expansion, such as an invariant, that
/// exists in `sized` but not in the model as written. Returns null if there is none.
static const Goal *findGoalOnlyAtThisSize(const Goal &whole, const Model &written, const Model &sized) {
  for (const Goal &part : sized.goals) {
    auto isSame = [&](const Goal &goal) {
      return goal.range.Start == part.range.Start && goal.property.text == part.property.text;
    };
    if (whole.isPart && part.range.Start == whole.range.Start && none_of(written.goals, isSame))
      return &part;
  }
  return nullptr;
}

std::vector<Answer> SizedChecker::answerInSizedModel(Question question) {
  const Model &model = *sizedModel->model;
  if (const Goal *written = question.goal) {
    auto same = find_if(model.goals, [&](const Goal &goal) {
      return goal.range.Start == written->range.Start && goal.kind == written->kind &&
             (!goal.isPart || goal.property.text == written->property.text);
    });
    if (same == model.goals.end()) {
      checkerState->diagnostics.error(written->range,
                                      "'" + question.property + "' does not fit '" + question.system + "'");
      return {};
    }
    if (const Goal *added = findGoalOnlyAtThisSize(*written, workspace.model(), model)) {
      checkerState->diagnostics
          .error(written->range, "'" + added->property.text + "' fits '" + question.system + "' only at some sizes")
          .note("give the constant a value at which it fits, and begin there");
      return {};
    }
    question.goal = &*same;
    question.property = same->property.text;
  }

  // Run the default checks through Checker::run(), which also verifies that each formula and invariant applies to some
  // system.
  std::vector<Answer> answers;
  auto keep = [&](const Question &, ArrayRef<Answer> heard) { append_range(answers, heard); };
  auto isSame = [&](const Question &other) { return other.system == question.system; };
  if (!question.goalKind && model.goals.empty() && !options.checksEachDefinition)
    checkerState->checker.run("", {keep, {}, {}, isSame});
  return answers.empty() ? checkerState->checker.ask(question) : answers;
}

/// Estimates the work of semantic analysis, lowering and review, since those phases charge little work themselves. The
/// estimate grows with the number of components.
static Work uncountedWork(const Model &model, StringRef name) {
  const SystemModel *system = model.findSystem(name);
  return tuning::SizeSetupWorkPerQuestion + (system ? tuning::SizeSetupWorkPerComponent * system->leaves.size() : 0);
}

SizedChecker::Outcome SizedChecker::ask(const Question &question, Work allowance) {
  auto isError = [](const Diagnostic &diagnostic) { return diagnostic.severity == Severity::Error; };
  Outcome outcome{sizedModel};
  if (!sizedModel->model) {
    copy_if(sizedModel->diagnostics.all(), std::back_inserter(outcome.errors), isError);
    return outcome;
  }
  // Use one job if the work is limited, since the point at which it runs out would otherwise depend on scheduling.
  unsigned jobs = allowance == UnlimitedWork ? workspace.options().check.jobs : 1;
  if (std::exchange(options.jobs, jobs) != jobs || !checkerState)
    checkerState = std::make_unique<CheckerState>(*this);
  checkerState->workSpent = 0;
  checkerState->workLimit = allowance;
  outcome.answers = answerInSizedModel(question);
  outcome.workSpent = checkerState->workSpent + uncountedWork(*sizedModel->model, question.system);
  outcome.ranOutOfWork = checkerState->workSpent > allowance;
  for (Diagnostic &diagnostic : checkerState->diagnostics.takeSince(0))
    (isError(diagnostic) ? outcome.errors : outcome.warnings).push_back(std::move(diagnostic));
  if (outcome.ranOutOfWork || !outcome.errors.empty())
    checkerState.reset();
  return outcome;
}

} // namespace tenon
