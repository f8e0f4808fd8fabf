//===- VerifyCommand.cpp - tenon verify -----------------------------------===//

#include "GivenAssumptions.h"
#include "GivenComponent.h"
#include "IgnoredOptions.h"
#include "OutputFiles.h"
#include "VerifyQuestions.h"

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Services/Workspace/ContractDrafts.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::driver {

namespace {

/// One call of the command, from its questions to its report and its files.
class Verification {
public:
  Verification(Session &session, Workspace &workspace, std::vector<Question> questions);
  ExitCode run();

private:
  struct Item {
    Question question;
    std::vector<Answer> answers = {};
    /// If it asks for ERROR, this may be an invariant of the same system, whose proof also rules ERROR out.
    const Item *stronger = nullptr;

    bool hasOwnProof() const { return !stronger && !question.goal; }
  };

  bool endsInError(const Item &item) const;
  ExitCode answer(Item &item);
  Expected<std::string> draftContracts();
  Expected<std::string> assumptionSource() const;

  Session &session;
  Workspace &workspace;
  const Options &options = session.options();
  const Model &model = workspace.model();
  std::vector<Item> items;
  size_t skipped = 0; ///< So many goals are left out because another has failed, or is undecided.
  bool hasSeveralProofs = false;
  std::vector<std::unique_ptr<Engine>> rules; ///< Each has the files of one question.
};

} // namespace

Verification::Verification(Session &session, Workspace &workspace, std::vector<Question> questions)
    : session(session), workspace(workspace) {
  for (Question &question : questions)
    items.push_back({std::move(question)});
  for (Item &item : items)
    for (const Item &other : items)
      if (item.hasOwnProof() && item.question.goalKind == Goal::Kind::ErrorFree && other.hasOwnProof() &&
          other.question.system == item.question.system && isInvariant(other.question.property, model) &&
          model.hasData(item.question.system) && !model.findSystem(item.question.system)->hasBoundRestriction())
        item.stronger = &other;
  hasSeveralProofs = count_if(items, std::mem_fn(&Item::hasOwnProof)) > 1;
}

static Rule ruleOf(const Options &options) {
  for (Rule rule : {Rule::AsymSat, Rule::Symmetric, Rule::Circular, Rule::NWay, Rule::Simulation})
    if (options.uses(rule))
      return rule;
  return Rule::AsymLearn;
}

/// The answer about ERROR that the proof of an invariant includes.
static Answer errorFreeBy(const Answer &proof) {
  Answer answer;
  answer.kind = CheckKind::Safety;
  answer.system = proof.system;
  answer.verdict = Verdict::Holds;
  answer.reason = "the proof of " + proof.property + " also rules out ERROR";
  answer.method = proof.method;
  answer.certified = proof.certified;
  return answer;
}

/// A search for violations comes before the premises, and its answer counts the work of a rule that has not begun.
static void dropEmptyEffort(Answer &answer) {
  if (answer.iterations != 0u)
    return;
  answer.iterations = answer.membershipQueries = answer.equivalenceQueries = std::nullopt;
  answer.satVariables = answer.satClauses = std::nullopt;
}

/// The other assumptions are processes.
static bool isComponent(const AssumptionReport &assumption, const Options &options) {
  return !assumption.lts && !options.uses(Rule::Simulation);
}

/// Whether the proof of an invariant has only met ERROR, for which the file has a goal of its own.
bool Verification::endsInError(const Item &item) const {
  auto asksForError = [&](const Item &other) {
    return other.question.goalKind == Goal::Kind::ErrorFree && other.question.system == item.question.system;
  };
  if (!item.hasOwnProof() || !isInvariant(item.question.property, model) || none_of(items, asksForError))
    return false;
  const std::optional<Run> &run = item.answers.front().counterexample;
  return run && !run->condition;
}

/// Anything but success has been reported.
ExitCode Verification::answer(Item &item) {
  if (const Item *other = item.stronger; other && other->answers.front().verdict == Verdict::Holds) {
    item.answers = {errorFreeBy(other->answers.front())};
    return ExitCode::Success;
  }
  // Behind a false invariant, a number often grows without end. The search for ERROR would then hold the report back.
  if (const Item *other = item.stronger;
      other && !endsInError(*other) &&
      (other->answers.front().verdict == Verdict::Violated || !options.assumptionFile.empty())) {
    ++skipped;
    return ExitCode::Success;
  }
  Question question = item.question;
  bool isGiven = item.hasOwnProof() && !options.assumptionFile.empty();
  if (isGiven && (options.uses(Rule::AsymLearn) || options.uses(Rule::AsymSat)) && model.findSystem(question.system) &&
      definesComponent(options.assumptionFile))
    return verifyWithComponentAssumption(session, workspace, question, item.answers.emplace_back());

  if (item.hasOwnProof() && options.usesRule()) {
    VerifyOptions how = options.engines.assumeGuarantee;
    how.rule = ruleOf(options);
    if (!options.emitAssumption.empty())
      how.savedAs = hasSeveralProofs ? assumptionPrefixOf(question) : "";
    if (ExitCode code = isGiven ? readAssumptions(session, model, question, how) : ExitCode::Success;
        code != ExitCode::Success)
      return code;
    question.method.engine = rules.emplace_back(ruleEngine(how.rule, how)).get();
  }
  bool takesSplit = question.isAboutClosedSystem() && (item.hasOwnProof() || !wantsCompositionalProof(options));
  if (question.method.engine || !takesSplit ||
      resolveSplit(question, workspace.lowering(), options.engines.assumeGuarantee))
    item.answers = workspace.ask(question);
  // Nothing is learned where the assumptions are given.
  if (isGiven)
    for_each(item.answers, dropEmptyEffort);
  if (takesSplit && !question.method.engine && question.componentPartition.empty() && &item == &items.back() &&
      !workspace.diagnostics().hasErrors())
    remarkIfGiven(session, {"split"}, "the default method does not divide this goal; name a rule with --method");
  // The first part of `check S expect violated;` answers for all.
  if (!workspace.diagnostics().hasErrors() && (!item.answers.empty() || question.goal))
    return ExitCode::Success;
  session.printDiagnostics(workspace);
  return ExitCode::BadInput;
}

/// Returns the source of contracts, which is empty if there are none. A result that was unknown becomes their proof.
Expected<std::string> Verification::draftContracts() {
  std::vector<Question> questions;
  std::vector<Answer *> results;
  for (Item &item : make_filter_range(items, std::mem_fn(&Item::hasOwnProof))) {
    if (item.answers.front().verdict == Verdict::Violated)
      return "";
    questions.push_back(item.question);
    results.push_back(&item.answers.front());
  }
  if (questions.empty() || options.emitContracts.empty())
    return "";
  Expected<ContractDraft> draft = draftAndProveContracts(workspace, questions, *results.front());
  if (!draft) {
    std::string why = "no contracts were written: " + toString(draft.takeError());
    if (all_of(results, [](const Answer *result) { return result->verdict == Verdict::Holds; }))
      return problem(why);
    results.front()->notes.push_back(why);
    return "";
  }
  for (auto [result, proof] : zip_equal(results, draft->proofs))
    if (result->verdict == Verdict::Unknown) {
      *result = std::move(proof);
      result->notes.emplace_back("the proof needs the contracts that were drafted");
    }
  append_range(results.front()->notes, draft->notes);
  return std::move(draft->source);
}

Expected<std::string> Verification::assumptionSource() const {
  std::string source;
  const Question *byComponents = nullptr;
  for (const Item &item : make_filter_range(items, std::mem_fn(&Item::hasOwnProof))) {
    if (const Answer &proof = item.answers.front();
        options.uses(Rule::NWay) && proof.verdict == Verdict::Holds && proof.assumptions.empty())
      source += "// " + item.question.system + " needs nothing of its parts.\nproperty " +
                (hasSeveralProofs ? assumptionPrefixOf(item.question) : "") + AssumptionName.str() + "1 = STOP.\n";
    for (const AssumptionReport &assumption : item.answers.front().assumptions) {
      if (assumption.automaton.source.empty())
        return problem("the assumption about " + assumption.satisfyingPart + " has an action that FSP cannot spell");
      if (isComponent(assumption, options))
        byComponents = &item.question;
      if (hasSeveralProofs && byComponents)
        return problem("the assumption about " + assumption.satisfyingPart +
                       " is a component, and a file can have those of only one goal; name it with --property");
      source += (source.empty() ? "// What " : "\n// What ") + item.question.system + " needs of " +
                assumption.satisfyingPart + ".\n" + assumption.automaton.source;
    }
  }
  if (byComponents)
    checkAssumptionRoundTrip(session, workspace, *byComponents, source, options.engines.assumeGuarantee);
  return source;
}

static Error writeUnlessEmpty(StringRef source, StringRef file) {
  return source.empty() ? Error::success() : writeModel(file, source);
}

ExitCode Verification::run() {
  // The proofs by parts come first, because the other goals may use up the budget.
  for (Item &item : make_filter_range(items, std::mem_fn(&Item::hasOwnProof)))
    if (ExitCode code = answer(item); code != ExitCode::Success)
      return code;
  std::string contracts, failure = toString(draftContracts().moveInto(contracts));
  FileReport report{options.arguments[0], {}};
  for (Item &item : items) {
    if (ExitCode code = item.hasOwnProof() ? ExitCode::Success : answer(item); code != ExitCode::Success)
      return code;
    if (endsInError(item) && exitCodeOf(report.results) == exitCodeOf(item.answers))
      ++skipped;
    else
      append_range(report.results, item.answers);
  }
  if (session.printDiagnostics(workspace) || report.results.empty())
    return ExitCode::BadInput;
  if (skipped > 0)
    report.results.back().notes.push_back("`tenon check` decides " + countWithNoun(skipped, "more goal") +
                                          " of the file");

  auto writeFiles = [&]() -> Error {
    if (!failure.empty())
      return problem(failure);
    if (Error error = writeUnlessEmpty(contracts, options.emitContracts))
      return error;
    Expected<std::string> assumptions = options.emitAssumption.empty() ? std::string() : assumptionSource();
    return assumptions ? writeUnlessEmpty(*assumptions, options.emitAssumption) : assumptions.takeError();
  };
  return writeWithFiles(
      session, exitCodeOf(report.results), [&] { return writeReport(session, report); }, writeFiles);
}

ExitCode runVerify(Session &session) {
  std::unique_ptr<Workspace> workspace = session.open(session.options().arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  if (session.options().property.empty() && workspace->rejectsGoals()) {
    session.printDiagnostics(*workspace);
    return ExitCode::BadInput;
  }
  Expected<std::vector<Question>> questions = questionsToVerify(*workspace, session.options());
  if (!questions)
    return session.fail(questions.takeError());
  return Verification(session, *workspace, std::move(*questions)).run();
}

} // namespace tenon::driver
