//===- VerifyCommand.cpp - tenon verify -----------------------------------===//

#include "Session.h"

#include "tenon/AssumeGuarantee/DataRule.h"
#include "tenon/AssumeGuarantee/RuleGoals.h"
#include "tenon/Emit/Report.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace tenon::driver {

static Error writeAssumptions(const CheckResult &result, StringRef file) {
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
  if (model.findObserver(options.property))
    return Error::success();
  if (model.findDefinition(options.property) && options.rule == Rule::Simulation)
    return Error::success(); // Any process specifies what may be done.
  if (model.findDefinition(options.property))
    return checkIsProperty(model, options.property);
  bool isAssertion = model.findAssertion(options.property);
  bool isProgress =
      any_of(model.progressTests, [&](const ProgressTest &test) { return test.name == options.property; });
  if (!isAssertion && !isProgress)
    return findDefinition(model, options.property).takeError();
  if (!options.rule)
    return Error::success();
  return problem("--method=" + ruleName(*options.rule) + " is for properties that are processes; '" + options.property +
                 "' is " + (isAssertion ? "an assertion" : "a progress test") + " (without --method it is checked)");
}

/// Whether the assumption is a component, as those about components with data are.
static bool isComponent(StringRef file) {
  Frontend frontend;
  return frontend.parse(file) && any_of(frontend.files().back().definitions, [](const ast::Definition *definition) {
           return isa<ast::ComponentDefinition>(definition);
         });
}

static DataRuleOptions dataRuleOptions(const Options &options) {
  return {options.split, options.assume, options.learning.learner, options.reading, options.jobs, options.certify};
}

/// An assumption about a component with data, read beside the model.
static ExitCode verifyByAssumption(Session &session, Frontend &frontend, const Model &model, const Goal &goal) {
  const Options &options = session.options();
  ErrorOr<std::unique_ptr<MemoryBuffer>> given = readInput(options.assumptionFile);
  if (!given)
    return session.fail(problem("cannot read '" + options.assumptionFile + "': " + given.getError().message()));
  const SourceMgr &sources = frontend.sourceManager();
  SemaOptions sema;
  sema.language = session.language();
  sema.overrides = options.definitions;
  Frontend both;
  const Model *extended = nullptr;
  if (both.parseText(sources.getMemoryBuffer(frontend.files().back().bufferId)->getBuffer(), options.arguments[0]) &&
      both.parseText((*given)->getBuffer(), options.assumptionFile))
    extended = both.analyze(sema);
  std::optional<CheckResult> result;
  if (extended) {
    std::vector<const ComponentModel *> assumptions;
    for (const ComponentModel &component : extended->components)
      if (both.sourceManager().FindBufferContainingLoc(component.range.Start) == both.files().back().bufferId)
        assumptions.push_back(&component);
    if (assumptions.empty())
      return session.fail(problem("there is no component in the file of the assumption that the model does not have"));
    Lowering lowering(*extended, both.diagnosticEngine(), session.budget(), sema.language);
    result = checkAssumptions(goal, assumptions, lowering, dataRuleOptions(options));
  }
  if (!result) {
    session.printDiagnostics(both);
    return ExitCode::BadInput;
  }
  if (result->assumptions.size() == 1)
    result->assumptions.front().automaton.source = (*given)->getBuffer().str();
  session.review(frontend, model, Goal::Kind::Satisfies, *result, /*isAsWritten=*/true);
  session.printDiagnostics(frontend);
  FileReport report{options.arguments[0], {std::move(*result)}};
  Error failure = writeReport(session, report);
  return failure ? session.fail(std::move(failure)) : exitCodeOf(report.results);
}

ExitCode runVerify(Session &session) {
  const Options &options = session.options();
  Frontend frontend;
  const Model *model = session.load(frontend, options.arguments[0]);
  if (!model)
    return ExitCode::BadInput;
  if (Error unknown = checkQuestion(*model, options))
    return session.fail(std::move(unknown));
  Goal goal;
  goal.kind = Goal::Kind::Satisfies;
  goal.subject.text = options.system;
  goal.property.text = options.property;
  if (!options.assumptionFile.empty() && model->findSystem(options.system) && isComponent(options.assumptionFile))
    return verifyByAssumption(session, frontend, *model, goal);
  VerifyOptions verification;
  verification.split.items = options.split;
  verification.assume = options.assume;
  verification.learning = options.learning;
  verification.encoding = options.encoding;
  verification.jobs = options.jobs;
  verification.certify = options.certify;
  if (!options.assumptionFile.empty()) {
    ExitCode problem;
    LtsRef given = loadGiven(session, options.assumptionFile, "Assumption", problem);
    if (!given)
      return problem;
    Expected<LtsRef> assumption = asAssumption(*given, model->labels);
    if (!assumption)
      return session.fail(assumption.takeError());
    verification.assumption = *assumption;
  }
  if (options.rule)
    goal.method = ruleName(*options.rule).str();
  else if (options.isAutomatic)
    goal.method = "auto";
  CheckOptions check;
  check.certify = options.certify;
  check.engine = options.engine;
  check.reading = options.reading;
  check.language = session.language();
  check.goal = goal;
  if (expectsVacuous(*model, goal.subject.text, goal.property.text))
    check.goal->expectation = Goal::Expectation::Vacuous;
  if (!verification.assumption)
    check.runners.push_back(dataRuleRunner(dataRuleOptions(options)));
  check.runners.push_back(ruleRunner(verification));
  Lowering lowering(*model, frontend.diagnosticEngine(), session.budget(), check.language);
  lowering.setMaxStates(session.options().maxStates);
  FileReport report{options.arguments[0], Checker(lowering, check).run()};
  if (session.printDiagnostics(frontend) || report.results.empty())
    return ExitCode::BadInput;
  auto writeFiles = [&]() -> Error {
    if (options.emitAssumption.empty() || report.results.front().assumptions.empty())
      return Error::success();
    return writeAssumptions(report.results.front(), options.emitAssumption);
  };
  return writeWithFiles(
      session, exitCodeOf(report.results), [&] { return writeReport(session, report); }, writeFiles);
}

} // namespace tenon::driver
