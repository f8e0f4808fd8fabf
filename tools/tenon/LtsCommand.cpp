//===- LtsCommand.cpp - tenon lts -----------------------------------------===//

#include "Session.h"

#include "tenon/Emit/Drawing.h"
#include "tenon/Emit/Report.h"
#include "tenon/Formats/Formats.h"
#include "tenon/Lower/StateNames.h"
#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::driver {

//===----------------------------------------------------------------------===//
// Sizes
//===----------------------------------------------------------------------===//

static DefinitionStatistics statisticsOf(Lowering &lowering, const DefinitionRef &definition, bool &undecided) {
  DefinitionStatistics row;
  row.name = lowering.theModel().definitionName(definition).str();
  row.kind = definitionKindName(definition.kind).str();
  lowering.setLimit(Budget::Limit::None);
  LtsRef lts = lowering.lts(definition);
  if (!lts) {
    row.reason = lowering.limit() == Budget::Limit::None ? "it has errors" : lowering.describeLimit();
    undecided |= lowering.limit() != Budget::Limit::None;
    return row;
  }
  row.known = true;
  row.states = lts->stateCount();
  row.transitions = lts->transitionCount();
  row.alphabet = lts->alphabet().size();
  row.deadlockStates = lts->deadlockCount();
  row.errorTransitions = lts->errorTransitionCount();
  return row;
}

static ExitCode runStatistics(Session &session, Workspace &workspace) {
  const Model &model = workspace.model();
  const Options &options = session.options();
  Lowering &lowering = workspace.lowering();
  std::vector<DefinitionStatistics> rows;
  bool undecided = false;
  for (const DefinitionRef &definition : model.definitions)
    if (options.arguments.size() == 1 || model.definitionName(definition) == options.arguments[1])
      rows.push_back(statisticsOf(lowering, definition, undecided));
  bool errors = session.printDiagnostics(workspace);
  if (rows.empty())
    errs() << "tenon: the model has no process\n";
  Error written = session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      writeStatisticsJson(options.arguments[0], rows, session.outcome().diagnostics(), os);
    else
      writeStatisticsText(rows, os);
  });
  return session.finish(std::move(written), errors      ? ExitCode::BadInput
                                            : undecided ? ExitCode::Undecided
                                                        : ExitCode::Success);
}

//===----------------------------------------------------------------------===//
// One LTS
//===----------------------------------------------------------------------===//

static Error emitLts(const Lts &lts, EmitFormat format, LabelStyle style, StringRef name, ArrayRef<std::string> states,
                     raw_ostream &os) {
  switch (format) {
  case EmitFormat::Fsp:
    return writeFsp(lts, name, os);
  case EmitFormat::Aut:
    writeAut(lts, os, style);
    return Error::success();
  case EmitFormat::Dot:
    writeDot(lts, os, style);
    return Error::success();
  case EmitFormat::Hoa:
    return writeHoa(lts, os, style);
  case EmitFormat::Svg:
    writeSvg(lts, states, os);
    return Error::success();
  case EmitFormat::Json:
    writeJson(lts, os);
    return Error::success();
  case EmitFormat::Promela:
    llvm_unreachable("Promela is written from the network");
  }
  llvm_unreachable("all formats are covered");
}

static ExitCode emitPromela(Session &session, Workspace &workspace, StringRef name) {
  Lowering &lowering = workspace.lowering();
  std::optional<Network> network = lowering.networkNamed(name);
  warnOfDroppedAcceptance(lowering, name);
  if (session.printDiagnostics(workspace))
    return ExitCode::BadInput;
  if (!network)
    return session.undecided(lowering, name);
  return session.finish(session.outcome().write([&](raw_ostream &os) { return writePromela(*network, os); }));
}

/// A benchmark as the source that it is read as.
static ExitCode emitSource(Session &session, Workspace &workspace) {
  if (session.printDiagnostics(workspace))
    return ExitCode::BadInput;
  return session.finish(session.outcome().print([&](raw_ostream &os) { os << workspace.text(); }));
}

/// Where no definition is named: the only one.
static Expected<StringRef> onlyName(const Model &model) {
  if (model.definitions.empty())
    return problem("the model has no process");
  if (model.definitions.size() == 1)
    return model.definitionName(model.definitions.front());
  return problem("the name of a definition is needed, since the file has " + Twine(model.definitions.size()) +
                 " (or --stats)");
}

ExitCode runLts(Session &session) {
  const Options &options = session.options();
  std::unique_ptr<Workspace> workspace = session.open(options.arguments[0]);
  if (!workspace)
    return ExitCode::BadInput;
  const Model &model = workspace->model();
  if (options.arguments.size() > 1)
    if (Error unknown = checkSystemName(model, options.arguments[1]))
      return session.fail(std::move(unknown));
  if (options.stats)
    return runStatistics(session, *workspace);
  EmitFormat format = options.json ? EmitFormat::Json : options.emit.value_or(EmitFormat::Fsp);
  if (options.arguments.size() == 1 && format == EmitFormat::Fsp &&
      workspace->frontend().format() == InputFormat::Benchmark)
    return emitSource(session, *workspace);
  Expected<StringRef> chosen = options.arguments.size() > 1 ? StringRef(options.arguments[1]) : onlyName(model);
  if (!chosen)
    return session.fail(chosen.takeError());
  StringRef name = *chosen;
  if (!options.json && options.emit == EmitFormat::Promela)
    return emitPromela(session, *workspace, name);
  Lowering &lowering = workspace->lowering();
  LtsRef lts = lowering.ltsNamed(name);
  warnOfDroppedAcceptance(lowering, name);
  if (session.printDiagnostics(*workspace))
    return ExitCode::BadInput;
  if (!lts)
    return session.undecided(lowering, name);
  std::vector<std::string> states;
  if (options.minimize) {
    Expected<Lts> minimal = minimized(*lts, *options.minimize, session.budget());
    if (!minimal)
      return session.fail(minimal.takeError(), ExitCode::Undecided);
    lts = std::make_shared<const Lts>(std::move(*minimal));
  } else if (format == EmitFormat::Svg) {
    states = namesOfStates(*lts, lowering);
  }
  Error problem = session.outcome().write([&](raw_ostream &os) -> Error {
    std::vector<PlacedDiagnostic> warnings = session.outcome().diagnostics();
    if (!options.json || warnings.empty())
      return emitLts(*lts, format, options.labelStyle, name, states, os);
    std::string object;
    raw_string_ostream stream(object);
    writeJson(*lts, stream);
    writeWithDiagnostics(object, warnings, os);
    return Error::success();
  });
  return session.finish(std::move(problem));
}

} // namespace tenon::driver
