//===- VerifyCommand.cpp - tenon verify -----------------------------------===//

#include "GivenComponent.h"
#include "Session.h"

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Services/Workspace/ContractDrafts.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::driver {

static Error writeAssumptions(const Answer &result, StringRef file) {
  return writeOutput(file, [&](raw_ostream &os) -> Error {
    bool isFirst = true;
    for (const AssumptionReport &assumption : result.assumptions) {
      if (assumption.automaton.source.empty())
        return problem("the assumption about " + assumption.about + " has an action that FSP cannot spell");
      os << (isFirst ? "" : "\n") << "// What " << result.system << " needs of " << assumption.about << ".\n"
         << assumption.automaton.source;
      isFirst = false;
    }
    return Error::success();
  });
}

static Error checkQuestion(const Model &model, const Options &options) {
  if (Error unknown = checkSystemName(model, options.system))
    return unknown;
  if (goalKindNamed(options.property) || model.findObserver(options.property))
    return Error::success();
  if (model.findDefinition(options.property) && options.uses(Rule::Simulation))
    return Error::success(); // Any process specifies what may be done.
  if (const AssertionModel *formula = model.findAssertion(options.property);
      formula && formula->property && !options.usesRule())
    return Error::success();
  if (model.findDefinition(options.property))
    return checkIsProperty(model, options.property);
  bool isAssertion = model.findAssertion(options.property);
  bool isProgress = !model.findProgressTests(options.property).empty();
  if (!isAssertion && !isProgress)
    return findDefinition(model, options.property).takeError();
  if (!options.usesRule())
    return Error::success();
  return problem("--method=" + options.method->name + " is for properties that are processes; '" + options.property +
                 "' is " + (isAssertion ? "an assertion" : "a progress test") + " (without --method it is checked)");
}

/// Returns the source of contracts, which is empty if there are none. A result that was unknown becomes their proof.
static Expected<std::string> contractsFor(Workspace &workspace, const Question &question, Answer &result) {
  if (result.verdict == Verdict::Violated)
    return "";
  Expected<ContractDraft> draft = provedDraft(workspace, question, result);
  if (!draft) {
    std::string why = "no contracts were written: " + toString(draft.takeError());
    if (result.verdict == Verdict::Holds)
      return problem(why);
    result.notes.push_back(why);
    return "";
  }
  if (result.verdict == Verdict::Unknown) {
    result = std::move(draft->proof);
    result.notes.emplace_back("the proof needs the contracts that were drafted");
  }
  return std::move(draft->source);
}

static Error writeContracts(StringRef source, StringRef file) {
  if (source.empty())
    return Error::success();
  return writeOutput(file, [&](raw_ostream &os) {
    os << source;
    return Error::success();
  });
}

ExitCode runVerify(Session &session) {
  const Options &options = session.options();
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  if (Error unknown = checkQuestion(model, options))
    return session.fail(std::move(unknown));
  std::optional<Goal::Kind> named = goalKindNamed(options.property);
  Goal::Kind aim = isTarget(options.property) ? Goal::Kind::Reaches : named.value_or(Goal::Kind::Satisfies);
  Question question = workspace->question(options.system, aim, named ? "" : options.property);
  question.method.isBinding = question.method.engine != nullptr;
  question.method.mayDivide = question.method.engine == nullptr;
  if (!options.assumptionFile.empty()) {
    if (model.findSystem(options.system) && definesComponent(options.assumptionFile))
      return verifyByGivenComponent(session, *workspace, question);
    ExitCode problem;
    LtsRef given = loadGiven(session, options.assumptionFile, "Assumption", problem);
    if (!given)
      return problem;
    if (Error error = asAssumption(*given, model.labels).moveInto(question.assumption))
      return session.fail(std::move(error));
  }
  if (!question.method.engine && !resolveSplit(question, workspace->lowering(), options.engines.rules)) {
    session.printDiagnostics(*workspace);
    return ExitCode::BadInput;
  }
  if (expectsVacuous(model, options.system, options.property))
    question.expectation = Expectation::Vacuous;
  FileReport report{options.arguments[0], workspace->ask(question)};
  if (session.printDiagnostics(*workspace) || report.results.empty())
    return ExitCode::BadInput;
  Expected<std::string> contracts =
      options.emitContracts.empty() ? std::string() : contractsFor(*workspace, question, report.results.front());
  std::string failure = toString(contracts.takeError());
  auto writeFiles = [&]() -> Error {
    if (!failure.empty())
      return problem(failure);
    if (Error error = writeContracts(*contracts, options.emitContracts))
      return error;
    if (options.emitAssumption.empty() || report.results.front().assumptions.empty())
      return Error::success();
    return writeAssumptions(report.results.front(), options.emitAssumption);
  };
  return writeWithFiles(
      session, exitCodeOf(report.results), [&] { return writeReport(session, report); }, writeFiles);
}

} // namespace tenon::driver
