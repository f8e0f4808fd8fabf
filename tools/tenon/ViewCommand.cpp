//===- ViewCommand.cpp - tenon view ---------------------------------------===//

#include "Session.h"

#include "tenon/Services/View/ModelPage.h"

using namespace llvm;

namespace tenon::driver {

static ExitCode write(const Session &session, Page page) {
  std::string data;
  raw_string_ostream stream(data);
  writeWithDiagnostics(page.data, session.outcome().diagnostics(), stream);
  page.data = StringRef(data).rtrim().str();
  return session.finish(session.outcome().print([&](raw_ostream &os) {
    if (session.options().json)
      os << page.data << '\n';
    else
      writePage(page, os);
  }));
}

static ModelPageOptions optionsOf(const Options &options) {
  ModelPageOptions page;
  if (options.searchStates)
    page.maxStates = *options.searchStates;
  page.system = options.system;

  page.repair.maxAlternatives = options.alternatives.value_or(3);
  page.mutation = options.mutation;
  return page;
}

static ExitCode viewProgram(const Session &session) {
  const Options &options = session.options();
  seq::ProgramReader reader(session.readerOptions());
  if (!session.load(reader, options.arguments))
    return session.failToLoad(reader);
  ProgramPageOptions page{session.programOptions(), options.mutation};
  return write(session, programPage(reader, options.arguments, page, session.budget()));
}

ExitCode runView(Session &session) {
  const Options &options = session.options();
  if (options.isProgramRepair())
    return viewProgram(session);
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  if (Error unknown = options.system.empty() ? Error::success() : checkSystemName(model, options.system))
    return session.fail(std::move(unknown));

  std::optional<Page> page = modelPage(
      *workspace, options.arguments[0],
      workspace->check(options.system,
                       {.onAnswers = {}, .onDelay = {}, .onQuestion = {}, .runDetail = Run::Detail::EndsOnly}),
      optionsOf(options));
  if (session.printDiagnostics(*workspace) || !page)
    return ExitCode::BadInput;
  return write(session, std::move(*page));
}

} // namespace tenon::driver
