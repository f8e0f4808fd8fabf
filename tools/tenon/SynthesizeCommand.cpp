//===- SynthesizeCommand.cpp - tenon synthesize ---------------------------===//

#include "Session.h"

#include "tenon/Support/NameSuggestion.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::driver {

/// Returns the named controller. Without a name, returns all controllers, or all compatibility checks if there is no
/// controller.
static Expected<std::vector<const CompositeModel *>> selectedControllers(const Model &model,
                                                                         ArrayRef<std::string> names) {
  bool hasController = any_of(model.composites, [](const CompositeModel &one) { return one.isController(); });
  std::vector<const CompositeModel *> wanted;
  std::vector<StringRef> known;
  for (const CompositeModel &composite : model.composites) {
    if (!composite.hasVerdict())
      continue;
    known.push_back(composite.name.text);
    if (names.empty() ? composite.isController() == hasController : composite.name.text == names.front())
      wanted.push_back(&composite);
  }
  if (known.empty())
    return problem("the model asks for no controller: `controller ||C = (PLANT)~{GOAL}.` does");
  if (wanted.empty())
    return problem("no controller named '" + names.front() + "'" + suggestion(names.front(), known));
  return wanted;
}

ExitCode runSynthesize(Session &session) {
  const Options &options = session.options();
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  auto wanted = selectedControllers(model, ArrayRef(options.arguments).drop_front());
  if (!wanted) {
    session.printDiagnostics(*workspace);
    return session.fail(wanted.takeError());
  }
  Lowering &lowering = workspace->lowering();
  if (wanted->size() > 1)
    lowering.tolerateMissingControllers();
  FileReport file{options.arguments[0], {}};
  bool hasSource = false;
  for (const CompositeModel *composite : *wanted) {
    session.outcome().setCurrentQuestion(composite->isController() ? CheckKind::Controller : CheckKind::Compatibility,
                                         composite->name.text, composite->spec.text, "");
    if (std::optional<Answer> result = workspace->synthesizeController(*composite)) {
      hasSource |= result->control() && result->control()->automaton;
      session.outcome().storeForReport(FileReport{file.file, {*result}});
      file.results.push_back(std::move(*result));
    }
  }
  lowering.warnOfDeferred();
  if (session.printDiagnostics(*workspace) || file.results.size() != wanted->size())
    return ExitCode::BadInput;
  // Print a failure to standard output, so that it does not overwrite an earlier controller in the file of -o.
  if (!hasSource && !options.json && options.output != "-") {
    writeText(file, session.outcome().textReportOptions(), session.seconds(), outs());
    outs().flush();
    return exitCodeOf(file.results);
  }
  return conclude(session, file, hasSource);
}

} // namespace tenon::driver
