//===- InterfaceCommand.cpp - tenon interface -----------------------------===//

#include "GivenFile.h"
#include "IgnoredOptions.h"
#include "Session.h"

#include "tenon/Engines/Interface/ThreadInterfaces.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon::driver {

static Expected<InterfaceQuestion> questionOf(const Model &model, const Options &options, StringRef definition) {
  InterfaceQuestion question;
  Expected<DefinitionRef> component = findDefinition(model, definition);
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

/// For a name such as `Worker[2]` that stands for no thread, this lists those that its definition has.
static Error explainMissingThread(const Model &model, const Options &options) {
  StringRef name = options.component;
  StringRef definition = name.take_front(name.find_last_of("[."));
  std::optional<SpawnedThreads> others = findSpawnedThreads(model, definition, options.system);
  if (others && !model.findDefinition(name)) {
    std::vector<std::string> names;
    for (uint32_t leaf : others->leaves)
      names.push_back(others->system->leaves[leaf].name);
    return problem(others->system->name + " has no thread '" + options.component + "'; it has " + join(names, ", "));
  }
  if (!options.system.empty())
    return problem("--system: '" + options.system + "' is no system that spawns '" + options.component + "'");
  return Error::success();
}

/// `check` takes the invariants of a file without being asked, so a user may expect the same here.
static void noteIgnoredInvariants(Answer &answer, const SystemModel &system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  for (const ObserverModel &observer : model.observers) {
    DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
    if (observer.isInvariant && !isTarget(observer.name) && bindObserver(observer, system, model, unheard))
      answer.notes.push_back("it ignores the invariant " + observer.name + "; --property " + observer.name +
                             " includes it");
  }
}

/// Reports print `n[-1]` as `n.-1`, which is no label in a set.
static std::string withNegativeIndices(std::string list) {
  Regex printed(R"(([^.])\.(-[0-9]+))");
  while (printed.match(list))
    list = printed.sub(R"(\1[\2])", list);
  return list;
}

/// The model has a say in the method, so only the result tells which options were of use.
static void remarkOnOptionsOfMethods(const Session &session, StringRef method, bool isThread) {
  if (method == GivenMethod)
    return remarkIfGiven(session, {"method", "learner", "abstraction", "max-predicates"},
                         "--given checks an interface, and looks for none");
  if (method == ConstructMethod)
    remarkIfGiven(session, {"learner"}, "it is for the methods learn and maymust");
  if (method != MayMustMethod && session.options().engines.interface.method == InterfaceOptions::Method::MayMust)
    remarkIfGiven(session, {"method"},
                  isThread ? "the method maymust takes a definition by itself, and this thread needs its system"
                           : "the method maymust knows neither `initially`, `bound` nor `old`");
  if (method != MayMustMethod)
    remarkIfGiven(session, {"abstraction", "max-predicates"}, "it is for the method maymust");
  else if (session.options().engines.interface.method != InterfaceOptions::Method::MayMust)
    remarkIfGiven(session, {"method"}, "only the method maymust can answer this question");
}

//===----------------------------------------------------------------------===//
// The command
//===----------------------------------------------------------------------===//

/// There are no answers after an error.
static std::vector<Answer> answersTo(const InterfaceQuestion &question, const std::optional<SpawnedThreads> &threads,
                                     InterfaceOptions how, const InterfaceLoader &given, Session &session,
                                     Workspace &workspace) {
  std::vector<Answer> answers;
  if (!threads) {
    LtsRef interface = given ? given(session.options().component + "Interface") : nullptr;
    if (given && !interface)
      return answers;
    if (std::optional<Answer> answer = workspace.findOrCheckInterface(question, how, interface.get()))
      answers.push_back(std::move(*answer));
    return answers;
  }
  CheckOptions check = session.workspaceOptions().check;
  how.reading = check.semantics.constraintSemantics;
  how.certify = check.certify;
  double start = session.seconds();
  std::vector<ThreadInterface> all = interfacesOfThreads(*threads, workspace.lowering(), question, how, given);
  if (session.options().json && !all.empty())
    all = {{session.options().component, mergeThreadInterfaces(all)}};
  for (ThreadInterface &one : all)
    answers.push_back(answerFrom(std::move(one.evidence), one.name, question.propertyName(workspace.model())));
  for (Answer &answer : answers)
    answer.seconds = (session.seconds() - start) / static_cast<double>(answers.size());
  return answers;
}

/// The interface of a thread follows the values of shared variables, and can be far too long to read. Whoever redirects
/// the output probably wants to keep it, and so gets more.
static void shortenForPeople(Answer &answer, const Options &options, size_t lengthOfModel) {
  constexpr size_t MaxFactor = 100, AlwaysRedirected = 1'000'000;
  auto *report = std::get_if<InterfaceReport>(&answer.evidence);
  if (!report || options.json || options.quiet || options.verbose || options.givenNames.contains("o"))
    return;
  // The places and the variables of predicates are those of the translation.
  if (options.engines.interface.method != InterfaceOptions::Method::MayMust)
    report->predicates.clear();
  size_t length = report->automaton ? report->automaton->source.size() : 0;
  if (length / MaxFactor < lengthOfModel || (length <= AlwaysRedirected && !outs().is_displayed()))
    return;
  answer.notes.push_back("it is not printed, since it is " + std::to_string(length / lengthOfModel) +
                         " times as long as the model; -o FILE writes it, and --alphabet can leave steps out");
  report->automaton.reset();
}

ExitCode runInterface(Session &session) {
  const Options &options = session.options();
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  std::optional<SpawnedThreads> threads = findSpawnedThreads(model, options.component, options.system);
  if (!threads)
    if (Error error = explainMissingThread(model, options))
      return session.fail(std::move(error));
  Expected<InterfaceQuestion> question =
      questionOf(model, options, threads ? threads->firstThread().definition : options.component);
  if (!question)
    return session.fail(question.takeError());
  InterfaceOptions how = options.engines.interface;
  for (const std::string &list : options.alphabet)
    if (!workspace->frontend().expandLabels(withNegativeIndices(list), "--alphabet", how.alphabet)) {
      session.printDiagnostics(*workspace);
      return ExitCode::BadInput;
    }
  std::optional<ExitCode> unloaded;
  std::unique_ptr<Workspace> givenFile;
  InterfaceLoader given;
  if (!options.given.empty())
    given = [&](StringRef name) {
      ExitCode code = ExitCode::BadInput;
      LtsRef interface = loadAutomaton(session, options.given, name, code, givenFile);
      if (!interface)
        unloaded = code;
      return interface;
    };
  std::vector<Answer> results = answersTo(*question, threads, how, given, session, *workspace);
  if (unloaded)
    return *unloaded;
  if (session.printDiagnostics(*workspace) || results.empty())
    return ExitCode::BadInput;
  for (Answer &result : results) {
    result.trustsTranslation = threads || model.hasData(options.component) || model.hasData(options.property);
    if (threads)
      shortenForPeople(result, options, workspace->text().size());
  }
  if (const SystemModel *system = threads ? threads->system : model.findSystem(options.component);
      system && options.property.empty())
    noteIgnoredInvariants(results.front(), *system, workspace->lowering());
  remarkOnOptionsOfMethods(session, results.front().method, threads.has_value());
  return conclude(session, {options.arguments[0], std::move(results)}, /*asSource=*/options.given.empty());
}

} // namespace tenon::driver
