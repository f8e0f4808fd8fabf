//===- InterfaceCommand.cpp - tenon interface -----------------------------===//

#include "IgnoredOptions.h"
#include "Session.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Problem.h"

#include "llvm/Support/Regex.h"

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
  if (isTarget(options.property))
    return problem("interfaces are for what must never happen, and '" + options.property + "' asks for a run");
  bool isMayMust = options.engines.interface.method == InterfaceOptions::Method::MayMust;
  if (model.findObserver(options.property) && (isMayMust || !model.findDefinition(options.property))) {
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

/// Reports print `n[-1]` as `n.-1`, which is no label in a set.
static std::string withNegativeIndices(std::string list) {
  Regex printed(R"(([^.])\.(-[0-9]+))");
  while (printed.match(list))
    list = printed.sub(R"(\1[\2])", list);
  return list;
}

/// The model has a say in the method, so only the result tells which options were of use.
static void remarkOnOptionsOfMethods(const Session &session, StringRef method) {
  if (method == GivenMethod)
    return remarkIfGiven(session, {"method", "learner", "abstraction", "max-predicates"},
                         "--given checks an interface, and looks for none");
  if (method == ConstructMethod)
    remarkIfGiven(session, {"learner"}, "it is for the methods learn and maymust");
  if (method != MayMustMethod && session.options().engines.interface.method == InterfaceOptions::Method::MayMust)
    remarkIfGiven(session, {"method"}, "the method maymust knows neither `initially`, `bound` nor `old`");
  if (method != MayMustMethod)
    remarkIfGiven(session, {"abstraction", "max-predicates"}, "it is for the method maymust");
  else if (session.options().engines.interface.method != InterfaceOptions::Method::MayMust)
    remarkIfGiven(session, {"method"}, "only the method maymust can answer this question");
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

ExitCode runInterface(Session &session) {
  const Options &options = session.options();
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  Expected<InterfaceQuestion> question = questionOf(model, options);
  if (!question)
    return session.fail(question.takeError());
  InterfaceOptions how = options.engines.interface;
  for (const std::string &list : options.alphabet)
    if (!workspace->frontend().expandLabels(withNegativeIndices(list), "--alphabet", how.alphabet)) {
      session.printDiagnostics(*workspace);
      return ExitCode::BadInput;
    }
  LtsRef given;
  if (ExitCode problem = ExitCode::BadInput; !options.given.empty())
    if (given = loadGiven(session, options.given, options.component + "Interface", problem); !given)
      return problem;
  std::optional<Answer> result = workspace->interface(*question, how, given.get());
  if (session.printDiagnostics(*workspace) || !result)
    return ExitCode::BadInput;
  result->isAfterTranslation = model.hasData(options.component) || model.hasData(options.property);
  remarkOnOptionsOfMethods(session, result->method);
  return conclude(session, {options.arguments[0], {std::move(*result)}}, /*asSource=*/options.given.empty());
}

} // namespace tenon::driver
