//===- EverySize.cpp - Goals about every N --------------------------------===//
//
// For the searches, the model is analyzed and checked again at each value of N. The prover instead keeps N symbolic,
// and builds transition rules for an arbitrary thread (FamilySystem.h). FieldClasses.h guesses which integers are
// thread identities or counters, which determines what the view abstraction keeps. ViewSearch.h executes the steps
// symbolically, so a wrong guess can make a proof fail, but cannot make it unsound.
//
//===----------------------------------------------------------------------===//

#include "tenon/Services/Workspace/EverySize.h"

#include "SizeAnswers.h"
#include "SizeScheduler.h"

#include "tenon/Front/Syntax/AstComponent.h"
#include "tenon/Support/NameSuggestion.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::optional<Sizes> requestedSizes(const Question &question, const CheckOptions &options) {
  return question.goal && question.goal->every ? question.goal->every : options.defaultSizes;
}

const Model *modelOfCounterexample(const Answer &answer) {
  const void *store = answer.sizeReport ? answer.sizeReport->counterexampleOwner.get() : nullptr;
  return store ? static_cast<const SizedModel *>(store)->model.get() : nullptr;
}

static bool isIntegerConstant(const ast::ConstDefinition &constant, const Model &model) {
  auto value = model.source.constants.find(constant.name.name);
  return value != model.source.constants.end() && value->second.isNumber() &&
         !(constant.type && is_contained({ast::TypeName::Kind::Bool, ast::TypeName::Kind::Real}, constant.type->kind));
}

bool validateEveryOption(const Workspace &workspace) {
  const std::optional<Sizes> &sizes = workspace.options().check.defaultSizes;
  if (!sizes)
    return true;
  const std::string &name = sizes->constant;
  std::vector<StringRef> integers;
  SMRange place;
  for (const ast::Definition *definition : workspace.model().source.definitions) {
    const auto *constant = dyn_cast<ast::ConstDefinition>(definition);
    if (constant && isIntegerConstant(*constant, workspace.model()))
      integers.push_back(constant->name.name);
    else if (definition->name.name == name)
      place = definition->name.range;
  }
  if (is_contained(integers, name))
    return true;
  if (place.isValid()) {
    workspace.diagnostics().error(place, "--every needs an integer constant, and '" + name + "' is none");
    return false;
  }
  StringRef meant = integers.size() == 1 ? integers.front() : nearestName(name, integers);
  Diagnostic &error = workspace.diagnostics().wrongName({}, "--every: no constant is named '" + name + "'", meant);
  if (meant.empty())
    error.note(integers.empty() ? "define the size as in `const " + name + " = 3`"
                                : "the constants are " + join(integers, ", "));
  return false;
}

static void addDeclaredSizeToReason(Answer &answer, const Sizes &sizes, const Model &model) {
  int32_t size = model.source.constants.lookup(sizes.constant).number();
  prependReason(answer, "checked only at " + nameOfSize(sizes, size));
}

/// For a goal about every N that was checked only at the declared N: says so in the answer's reason, and turns Holds
/// into Unknown.
static void restrictToDeclaredSize(Answer &answer, const Sizes &sizes, const Model &model) {
  addDeclaredSizeToReason(answer, sizes, model);
  if (answer.verdict == Verdict::Holds)
    answer.verdict = Verdict::Unknown;
}

void markAsCheckedAtOneSize(Answer &answer, const Question &question, const Model &model) {
  if (question.goal) {
    if (question.goal->every)
      restrictToDeclaredSize(answer, *question.goal->every, model);
    return;
  }
  for (const Goal *goal : model.goalsAbout(question.system, question.property))
    if (goal->every && goal->kind == question.goalKind)
      return addDeclaredSizeToReason(answer, *goal->every, model);
}

/// Answers questions that all have the same range of N, and passes the answers to `hear`.
static void answerQuestionsWithSameSizes(Workspace &workspace, const std::vector<SizeSeries *> &questions,
                                         SizeEffort aim, function_ref<void(const Question &, ArrayRef<Answer>)> hear) {
  SizeScheduler scheduler(workspace, questions);
  scheduler.run(aim);
  Budget::Limit limit = workspace.lowering().theBudget().exceeded();
  for (const SizeSeries *series : questions)
    hear(series->question, answersOfSeries(*series, workspace, limit));
}

std::vector<Answer> askAtEverySize(Workspace &workspace, const Question &question, const Sizes &sizes, SizeEffort aim) {
  SizeSeries series(question, sizes);
  std::vector<Answer> answers;
  answerQuestionsWithSameSizes(workspace, {&series}, aim,
                               [&](const Question &, ArrayRef<Answer> heard) { answers = heard; });
  return answers;
}

std::vector<Answer> checkAtEverySize(Workspace &workspace, Checker &checker, StringRef system,
                                     Checker::Listener listener) {
  const CheckOptions &options = workspace.options().check;
  std::deque<SizeSeries> sized;
  MapVector<const Question *, std::vector<Answer>> answers; // The keys are never dereferenced.
  size_t heardCount = 0;
  auto isWanted = [&](const Question &question) { return !listener.wantsQuestion || listener.wantsQuestion(question); };
  auto isPlain = [&](const Question &question) { return !requestedSizes(question, options) && isWanted(question); };
  auto enter = [&](const Question &question, const Answer &outline) {
    std::optional<Sizes> sizes = requestedSizes(question, options);
    const Question &lasting = sizes && isWanted(question) ? sized.emplace_back(question, *sizes).question : question;
    answers.insert({&lasting, {}});
    if (listener.onQuestion)
      listener.onQuestion(lasting, outline);
  };
  auto hear = [&](const Question &question, ArrayRef<Answer> heard) {
    append_range(answers[&question], heard);
    heardCount += heard.size();
    if (listener.onAnswers)
      listener.onAnswers(question, heard);
  };

  // Keep only the verdicts on controllers in `all`. They come first, and are the only answers that `hear` has not
  // received.
  std::vector<Answer> all = checker.run(system, {hear, listener.onDelay, enter, isPlain});
  all.resize(all.size() - heardCount);
  if (options.defaultSizes)
    for (Answer &controller : all)
      restrictToDeclaredSize(controller, *options.defaultSizes, workspace.model());

  std::map<std::tuple<std::string, int32_t, std::optional<int32_t>>, std::vector<SizeSeries *>> groups;
  for (SizeSeries &series : sized)
    groups[{series.sizes.constant, series.sizes.from, series.sizes.to}].push_back(&series);
  for (const std::vector<SizeSeries *> &group : make_second_range(groups))
    answerQuestionsWithSameSizes(workspace, group, SizeEffort::Full, hear);
  for (std::vector<Answer> &own : make_second_range(answers))
    llvm::move(own, std::back_inserter(all));
  return all;
}

} // namespace tenon
