//===- InterfaceCommand.cpp - tenon interface -----------------------------===//

#include "Session.h"

#include "tenon/Emit/Report.h"
#include "tenon/Interface/InterfaceGoals.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::driver {

static Expected<InterfaceQuestion> questionOf(const Model &model, const Options &options) {
  InterfaceQuestion question;
  Expected<DefinitionRef> component = findDefinition(model, options.component);
  if (!component)
    return component.takeError();
  question.component = *component;
  if (options.property.empty())
    return question;
  if (!model.findDefinition(options.property) && model.findAssertion(options.property))
    return problem("interfaces are for properties that are processes; '" + options.property + "' is an assertion");
  if (options.interface.method == InterfaceOptions::Method::MayMust && model.findObserver(options.property)) {
    question.observer = options.property;
    return question;
  }
  Expected<DefinitionRef> property = findDefinition(model, options.property);
  if (!property)
    return property.takeError();
  if (Error error = checkIsProperty(model, options.property))
    return error;
  question.property = *property;
  return question;
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

static ExitCode report(Session &session, CheckResult result) {
  const Options &options = session.options();
  FileReport file{options.arguments[0], {std::move(result)}};
  Error problem = writeReport(session, file, /*asSource=*/options.given.empty());
  return problem ? session.fail(std::move(problem)) : exitCodeOf(file.results);
}

ExitCode runInterface(Session &session) {
  const Options &options = session.options();
  Frontend frontend;
  const Model *model = session.load(frontend, options.arguments[0]);
  if (!model)
    return ExitCode::BadInput;
  Expected<InterfaceQuestion> question = questionOf(*model, options);
  if (!question)
    return session.fail(question.takeError());
  InterfaceOptions how = options.interface;
  for (const std::string &list : options.alphabet)
    if (!frontend.expandLabels(list, "--alphabet", how.alphabet)) {
      session.printDiagnostics(frontend);
      return ExitCode::BadInput;
    }
  LtsRef given;
  if (ExitCode problem = ExitCode::BadInput; !options.given.empty())
    if (given = loadGiven(session, options.given, options.component + "Interface", problem); !given)
      return problem;
  Lowering lowering(*model, frontend.diagnosticEngine(), session.budget(), session.language());
  lowering.setMaxStates(session.options().maxStates);
  double begin = session.seconds();
  std::optional<CheckResult> result =
      given ? checkInterface(lowering, *question, *given, how) : findInterface(lowering, *question, how);
  if (session.printDiagnostics(frontend) || !result)
    return ExitCode::BadInput;
  result->seconds = session.seconds() - begin;
  return report(session, std::move(*result));
}

} // namespace tenon::driver
