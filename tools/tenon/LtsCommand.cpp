//===- LtsCommand.cpp - tenon lts -----------------------------------------===//

#include "IgnoredOptions.h"
#include "Session.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Engines/AssumeGuarantee/ActionNames.h"
#include "tenon/Engines/Saturation/Saturation.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Services/Report/Drawing.h"
#include "tenon/Services/Report/Report.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::driver {

//===----------------------------------------------------------------------===//
// Sizes
//===----------------------------------------------------------------------===//

/// The network of a definition that is a plain product, which saturation can count. Without a definition, it is that
/// of DEFAULT.
static Lowered<Network> plainProduct(Lowering &lowering, std::optional<DefinitionRef> definition) {
  if (definition && definition->kind == DefinitionKind::Composite) {
    const CompositeModel &composite = lowering.theModel().composites[definition->index];
    const ModifierSet &modifiers = composite.modifiers;
    if (composite.control != ControlKind::None || modifiers.deterministic || modifiers.property || modifiers.minimal)
      return notLowered();
  } else if (definition && definition->kind != DefinitionKind::Component) {
    return notLowered();
  }
  Lowered<Network> network = definition ? lowering.network(*definition) : lowering.defaultNetwork();
  if (!network)
    return network;
  if (network->components.size() < 2 || network->components.size() > MaxSaturatedComponents)
    return notLowered();
  return network;
}

/// Whether a product may have so many states that composing it takes long.
static bool mayBeLarge(const Network &network) {
  double most = 1;
  for (const Component &component : network.components)
    most *= component.lts->stateCount();
  return most > 1e6;
}

/// Unless it is the last resort, saturation gives up once it has done more work than composing is known to need.
static bool countBySaturation(DefinitionStatistics &row, const Network &network, bool isLastResort,
                              const Budget &outer) {
  Budget budget;
  budget.inherit(outer);
  double reachable = 0, work = 0;
  budget.onProgress = [&](const SearchProgress &progress) {
    reachable = progress.reachable;
    outer.progress(progress);
  };
  budget.onWork = [&](Work more) {
    return isLastResort || (work += double(more)) <
                               tuning::LtsCountBaseSaturationWork + tuning::LtsCountSaturationWorkPerState * reachable;
  };
  std::optional<CompositionSize> size = expectedToOptional(countComposition(network, budget));
  if (!size)
    return false;
  auto digits = [](const APInt &count) { return toString(count, 10, /*Signed=*/false); };
  row.states = digits(size->states);
  row.transitions = digits(size->transitions);
  row.alphabetSize = network.visibleAlphabet().size();
  row.deadlockStates = digits(size->deadlocks);
  row.errorTransitions = digits(size->errorTransitions);
  return row.isComputed = true;
}

static DefinitionStatistics statisticsOf(Lowering &lowering, std::optional<DefinitionRef> definition, bool &undecided) {
  DefinitionStatistics row;
  row.name = definition ? lowering.theModel().definitionName(*definition).str() : "DEFAULT";
  row.kind = definitionKindName(definition ? definition->kind : DefinitionKind::Composite).str();
  Lowered<Network> product = plainProduct(lowering, definition);
  if (product && mayBeLarge(*product) && countBySaturation(row, *product, /*isLastResort=*/false, lowering.theBudget()))
    return row;
  Lowered<LtsRef> lts = !product && product.error().isLimit() ? std::unexpected(product.error())
                        : definition                          ? lowering.lts(*definition)
                                                              : lowering.ltsNamed(row.name);
  lts = fallBackToWholeSystemLts(std::move(lts), row.name, lowering);
  if (!lts) {
    row.failureReason = lts.error().isLimit() ? lts.error().reason : "it has errors";
    if (lts.error().isLimit())
      undecided |= !product || !countBySaturation(row, *product, /*isLastResort=*/true, lowering.theBudget());
    return row;
  }
  row.isComputed = true;
  row.states = utostr((*lts)->stateCount());
  row.transitions = utostr((*lts)->transitionCount());
  row.alphabetSize = (*lts)->alphabet().size();
  row.deadlockStates = utostr((*lts)->deadlockCount());
  row.errorTransitions = utostr((*lts)->errorTransitionCount());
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
  if (options.arguments.size() > 1 && !model.findDefinition(options.arguments[1]))
    rows.push_back(statisticsOf(lowering, std::nullopt, undecided));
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

/// Names all that the model says of a system and that its transition system lacks.
static void reportLeftOut(Lowering &lowering, StringRef name) {
  constexpr FeatureSet Exported{Feature::Bound, Feature::Initially, Feature::StepValues};
  const SystemModel *system = lowering.theModel().findSystem(name);
  if (!system)
    return;
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  std::string leavesOut = ("the export of '" + name + "' leaves out ").str();
  reportDroppedAcceptance(lowering, name, /*isForVerdict=*/false);
  if (FeatureSet lost = featuresOf(*system).without(Exported).without({Feature::Acceptance}); !lost.empty())
    diagnostics.remark(Warning::IgnoredConstruct, system->range, leavesOut + lost.describe());
  for (const ObserverModel *invariant : invariantsOf(name, lowering.theModel(), diagnostics.sourceManager()))
    diagnostics
        .remark(Warning::IgnoredConstruct, invariant->range, leavesOut + "the invariant '" + invariant->name + "'")
        .note("a transition system has no variables, but it keeps an `assert` in a component as a step to ERROR");
}

static Error emitLts(const Lts &lts, EmitFormat format, LabelStyle style, StringRef name, ArrayRef<std::string> states,
                     raw_ostream &os) {
  switch (format) {
  case EmitFormat::Fsp:
    return writeFsp(lts, unqualifiedName(name), os);
  case EmitFormat::Aut:
    writeAut(lts, os, style);
    return Error::success();
  case EmitFormat::Dot:
    writeDot(lts, os, style, states);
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
  Lowered<Network> network = lowering.networkNamed(name);
  if (network)
    reportLeftOut(lowering, name);
  if (session.printDiagnostics(workspace))
    return ExitCode::BadInput;
  if (!network)
    return session.undecided(network.error().reason, name);
  Network named = ActionNames(*network, lowering).networkWithReadableLabels();
  return session.finish(session.outcome().write([&](raw_ostream &os) { return writePromela(named, os); }));
}

/// A benchmark as the source that it is read as.
static ExitCode emitSource(Session &session, Workspace &workspace) {
  remarkIfGiven(session, {"minimize"}, "without the name of a definition, a benchmark is printed as source");
  if (session.printDiagnostics(workspace))
    return ExitCode::BadInput;
  return session.finish(session.outcome().print([&](raw_ostream &os) { os << workspace.text(); }));
}

/// Where no definition is named: the only one. Those of the library count only if there is no other.
static Expected<StringRef> onlyName(const Model &model) {
  if (model.definitions.empty())
    return problem("the model has no process");
  std::vector<DefinitionRef> own = model.definitions;
  auto isInLibrary = [&](DefinitionRef definition) { return model.library.contains(model.definitionName(definition)); };
  if (!all_of(own, isInLibrary))
    llvm::erase_if(own, isInLibrary);
  if (own.size() == 1)
    return model.definitionName(own.front());
  return problem("the name of a definition is needed, since the file has " + Twine(own.size()) + " (or --stats)");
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
  Lowered<LtsRef> lts = fallBackToWholeSystemLts(lowering.ltsNamed(name), name, lowering);
  if (lts)
    reportLeftOut(lowering, name);
  if (session.printDiagnostics(*workspace))
    return ExitCode::BadInput;
  if (!lts)
    return session.undecided(lts.error().reason, name);
  std::vector<std::string> states;
  if (options.minimize) {
    Expected<Lts> minimal = minimized(**lts, *options.minimize, session.budget());
    if (!minimal)
      return session.fail(minimal.takeError(), ExitCode::Undecided);
    lts = std::make_shared<const Lts>(std::move(*minimal));
  } else if (format == EmitFormat::Svg || format == EmitFormat::Dot) {
    states = namesOfStates(**lts, lowering);
  }
  Error problem = session.outcome().write([&](raw_ostream &os) -> Error {
    std::vector<PlacedDiagnostic> warnings = session.outcome().diagnostics();
    if (!options.json || warnings.empty())
      return emitLts(**lts, format, options.labelStyle, name, states, os);
    std::string object;
    raw_string_ostream stream(object);
    writeJson(**lts, stream);
    writeWithDiagnostics(object, warnings, os);
    return Error::success();
  });
  return session.finish(std::move(problem));
}

} // namespace tenon::driver
