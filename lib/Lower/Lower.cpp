//===- Lower.cpp - Model to LTSs and networks -----------------------------===//

#include "tenon/Lower/Lower.h"

#include "Processes/NetworkRules.h"
#include "Processes/ProcessLowering.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Transform.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Substitution.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

namespace {
/// A goal asks for the network of its system several times, and the next goal often for the same.
struct LastNetwork {
  const CompositeModel *composite = nullptr;
  bool isLikeLtsa = false;
  Network network;
};
} // namespace

Lowering::Lowering(const Model &model, DiagnosticEngine &diagnostics, const Budget &budget,
                   const LanguageOptions &languageOptions)
    : model(model), diagnostics(diagnostics), budget(budget), options(languageOptions),
      evaluator(*model.labels, diagnostics, options) {}

Lowering Lowering::withoutProperties(DiagnosticEngine &ownDiagnostics, const Budget &ownBudget) const {
  Lowering unwatched(model, ownDiagnostics, ownBudget, options);
  unwatched.maxStates = maxStates;
  unwatched.ignoresProperties = true;
  unwatched.tasks = tasks;
  return unwatched;
}

Lowering Lowering::sibling(const Budget &ownBudget) const {
  Lowering other(model, diagnostics, ownBudget, options);
  other.maxStates = maxStates;
  other.jobs = jobs;
  other.toleratesMissing = toleratesMissing;
  other.composedOf = composedOf;
  other.reuse(*this, {});
  return other;
}

void Lowering::reuse(const Lowering &other, const StringSet<> &changed) {
  for (auto cache : {&Lowering::processCache, &Lowering::compositeCache})
    for (const auto &[instance, lts] : other.*cache)
      // A controller also depends on what its spec names.
      if (!changed.contains(instance.split('(').first) && (model.specs.empty() || cache != &Lowering::compositeCache))
        (this->*cache)[instance] = lts;
}

namespace {
struct Substitution {
  bool isInUse = false;
};
} // namespace

bool isUnmodifiedLowering(Lowering &lowering) {
  return !lowering.isWithoutProperties() && !lowering.memo<Substitution>().isInUse;
}

void Lowering::substitute(StringRef process, Network system, std::vector<LabelId> blocked, ChannelNames channels,
                          bool restMatters) {
  LtsBuilder outline(model.labels);
  for (LabelId rule : system.rules().labels()) {
    StateId state = outline.addState();
    outline.add(state, system.visibleLabelOf(rule), state);
  }
  outline.addState();
  for (LabelId label : blocked)
    outline.addLabel(label);
  system.name = process;
  for (Component &component : system.components)
    component.name = system.name + "." + component.name;
  auto shape = std::make_shared<const Lts>(outline.build(system.name, LtsBuilder::Keep::All));
  substitutes.insert_or_assign(process, Substitute{std::move(system), shape, std::move(channels), restMatters});
  memo<Substitution>().isInUse = true;
  channelCache.clear();
  memo<LastNetwork>() = {};
}

const Lowering::Substitute *Lowering::uncomposed(StringRef name) const {
  auto found = substitutes.find(name);
  return found == substitutes.end() || found->second.system.components.size() == 1 || processCache.contains(name)
             ? nullptr
             : &found->second;
}

LtsRef Lowering::bystander(const std::string &name) const {
  LtsBuilder builder(model.labels);
  builder.addState();
  return std::make_shared<const Lts>(builder.build(name));
}

Budget::Limit Lowering::pollBudget(uint64_t progress) {
  if (++budgetCalls % tuning::LoweringCallsPerBudgetPoll != 0)
    return Budget::Limit::None;
  budget.progress({.states = progress, .text = progress == 0 ? "translating the model" : ""});
  return budget.spend(tuning::LoweringCallsPerBudgetPoll * tuning::WorkPerLoweringPollCall);
}

bool Lowering::reportDeferred(const std::vector<Diagnostic> &deferred) {
  if (!deferred.empty() && deferredReported.insert(&deferred).second)
    for (const Diagnostic &diagnostic : deferred)
      diagnostics.add(diagnostic);
  return !deferred.empty();
}

class Lowering::InProgress {
public:
  InProgress(StringSet<> &instances, StringRef key) : instances(instances), key(key.str()) {
    entered = instances.size() < MaxInstanceDepth && instances.insert(key).second;
  }
  ~InProgress() {
    if (entered)
      instances.erase(key);
  }
  InProgress(const InProgress &) = delete;
  InProgress &operator=(const InProgress &) = delete;
  /// The instance is within itself, or too many others are around it.
  bool isEndless() const { return !entered; }

private:
  StringSet<> &instances;
  std::string key;
  bool entered;
};

Environment Lowering::environmentFor(ArrayRef<ParameterModel> parameters, ArrayRef<Value> arguments, Slot slots) {
  Environment env(std::max<size_t>(slots, parameters.size()));
  for (size_t i = 0; i < parameters.size(); ++i)
    env[i] = arguments.empty() ? parameters[i].defaultValue : arguments[i];
  return env;
}

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

static Lowered<LtsRef> composedWhole(Lowered<Network> network, Lowering &lowering) {
  network = withInitialChoiceFirst(std::move(network), lowering.theBudget());
  if (!network)
    return std::unexpected(network.error());
  Expected<Lts> lts = compose(*network, lowering.theBudget(), nullptr, lowering.jobCount());
  if (!lts)
    return std::unexpected(LoweringFailure::fromError(lts.takeError(), lowering.theBudget()));
  return std::make_shared<const Lts>(std::move(*lts));
}

Lowered<LtsRef> Lowering::lts(const DefinitionRef &definition) {
  switch (definition.kind) {
  case DefinitionKind::Process:
    return process(model.processes[definition.index], {});
  case DefinitionKind::Import:
    return import(model.imports[definition.index]);
  case DefinitionKind::Constraint:
    return constraint(model.assertions[definition.index], {});
  case DefinitionKind::Composite:
    return composite(model.composites[definition.index], {});
  case DefinitionKind::Component:
    return composedWhole(network(definition), *this);
  }
  llvm_unreachable("all kinds of definition are covered");
}

static Lowered<Network> undivided(auto divided) {
  if (!divided)
    return std::unexpected(divided.error());
  return std::move(divided->network);
}

Lowered<Network> Lowering::network(const DefinitionRef &definition) {
  if (definition.kind == DefinitionKind::Composite)
    return compositeNetwork(model.composites[definition.index], {});
  if (definition.kind == DefinitionKind::Component)
    return undivided(dataNetwork(model.systems[definition.index]));
  if (const Substitute *other = uncomposed(model.definitionName(definition)); other && !other->system.priority) {
    Network network = singleComponentNetwork(other->outline);
    spliceNetwork(network, 0, other->system);
    return network;
  } else if (other && !options.ltsa) { // As LTSA does, the checks would look behind its hiding.
    return other->system;
  }
  Lowered<LtsRef> only = lts(definition);
  if (!only)
    return std::unexpected(only.error());
  Network network = singleComponentNetwork(*only);
  network.ltsaEndRule = options.ltsa;
  return network;
}

Lowered<Network> Lowering::defaultNetwork() {
  return undivided(bodyNetwork(nullptr, {}));
}

Lowered<LtsRef> Lowering::ltsNamed(StringRef name) {
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  return definition ? lts(*definition) : composedWhole(defaultNetwork(), *this);
}

Lowered<Network> Lowering::networkNamed(StringRef name) {
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  return definition ? network(*definition) : defaultNetwork();
}

Lowered<LtsRef> Lowering::process(const ProcessModel &process, ArrayRef<Value> arguments) {
  Activity activity("translating", &theDiagnostics().sourceManager());
  Activity::setSourceLine(process.name.range.Start);
  std::string name = instanceName(process.name.text, arguments, *model.labels);
  if (auto cached = processCache.find(name); cached != processCache.end())
    return cached->second;
  if (auto other = substitutes.find(name); other != substitutes.end()) {
    auto itself = [](LabelId label, SmallVectorImpl<LabelId> &images) { images.push_back(label); };
    Lowered<LtsRef> whole = composedWhole(other->second.system, *this);
    if (!whole)
      return whole;
    return processCache[name] =
               std::make_shared<const Lts>(mapLabels(**whole, itself, other->second.outline->alphabet().labels()));
  }
  if (ignoresProperties && process.modifiers.property)
    return bystander(name);
  if (reportDeferred(process.deferredErrors))
    return reportedErrors();
  InProgress guard(processesInProgress, name);
  if (guard.isEndless()) {
    diagnostics.error(process.name.range, "'" + process.name.text + "' runs itself in sequence (by ';') without end");
    return reportedErrors();
  }
  Lowered<LtsRef> lts = ProcessLowering(*this, process, arguments, name).run();
  if (lts)
    processCache[name] = *lts;
  return lts;
}

bool isWatcher(const SystemLeaf &leaf, const Model &model) {
  return leaf.kind == DefinitionKind::Constraint ? model.findAssertion(leaf.definition)->property : leaf.isProperty;
}

Lowered<LtsRef> Lowering::process(const SystemLeaf &leaf, const MessagesByChannel &values) {
  assert(!leaf.component && "components are programs");
  StringRef name = leaf.definition;
  Lowered<LtsRef> lts = leaf.kind == DefinitionKind::Process  ? process(*model.findProcess(name), leaf.arguments)
                        : leaf.kind == DefinitionKind::Import ? import(*model.findImport(name))
                        : leaf.kind == DefinitionKind::Constraint
                            ? constraint(*model.findAssertion(name), leaf.arguments, values)
                            : composite(*model.findComposite(name), leaf.arguments, values);
  if (lts && !values.empty())
    lts = std::make_shared<const Lts>(withValues(**lts, values));
  auto importsIdle = [](const ImportModel &import) { return StringRef(import.text).contains(IdleStateMark); };
  if (!lts || !isWatcher(leaf, model) || (!model.hasIdle && none_of(model.imports, importsIdle)))
    return lts;
  return std::make_shared<const Lts>((*lts)->withIdle(std::vector<bool>((*lts)->stateCount(), true)));
}

Lowered<LtsRef> Lowering::import(const ImportModel &import) {
  if (auto cached = processCache.find(import.name.text); cached != processCache.end())
    return cached->second;
  InputFormat format = inputFormatOf(import.path, import.text);
  if (format == InputFormat::Benchmark) {
    diagnostics
        .error(import.fileRange, "'" + sys::path::filename(import.path) + "' holds two components and a property")
        .note("they are defined by an 'include' of the file");
    return reportedErrors();
  }
  // What is not known to be something else is Aldebaran, whose reader says what is wrong with it.
  format = isAutomaton(format) ? format : InputFormat::Aut;
  size_t mark = diagnostics.all().size();
  std::optional<Lts> lts = readAutomaton(format, import.text, import.name.text.str(), model.labels, diagnostics);
  bool isWholeFile = import.fileRange.Start == import.fileRange.End;
  if (!isWholeFile)
    for (Diagnostic &diagnostic : diagnostics.takeSince(mark))
      diagnostics.add(diagnostic.note(import.fileRange, "it is imported here"));
  if (!lts)
    return reportedErrors();
  return processCache[import.name.text] = std::make_shared<const Lts>(std::move(*lts));
}

Lowered<LtsRef> Lowering::callee(const CallModel &call, ArrayRef<Value> arguments) {
  if (const ProcessModel *callee = model.findProcess(call.name.text))
    return process(*callee, arguments);
  if (const ImportModel *callee = model.findImport(call.name.text))
    return import(*callee);
  return composite(*model.findComposite(call.name.text), arguments);
}

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

Lowered<Network> Lowering::compositeNetwork(const CompositeModel &composite, ArrayRef<Value> arguments) {
  if (composite.control != ControlKind::None)
    return controlledNetwork(composite, arguments);
  LastNetwork &last = memo<LastNetwork>();
  if (arguments.empty() && last.composite == &composite && last.isLikeLtsa == composesLikeLtsa)
    return last.network;
  Lowered<Network> network = undivided(bodyNetwork(&composite, arguments));
  if (network && arguments.empty())
    last = {&composite, composesLikeLtsa, *network};
  return network;
}

Lowered<Lowering::DividedNetwork> Lowering::bodyNetwork(const CompositeModel *composite, ArrayRef<Value> arguments,
                                                        const MessagesByChannel &values) {
  if (composite && reportDeferred(composite->deferredErrors))
    return reportedErrors();
  if (const SystemModel *data = !arguments.empty() ? nullptr
                                : composite        ? model.systemOf(*composite)
                                                   : model.findSystem(defaultSystemName(model)))
    return dataNetwork(*data, values);
  if (composite && composite->system) {
    std::optional<SystemModel> instance = flatten(composite, arguments, model, evaluator, {});
    return instance ? dataNetwork(*instance) : reportedErrors();
  }
  if (!composite)
    return processNetwork(nullptr, {}, {}, values);
  std::string name = instanceName(composite->name.text, arguments, *model.labels);
  InProgress guard(compositesInProgress, name);
  if (guard.isEndless()) {
    reportEndlessNesting(*composite, name, compositesInProgress, diagnostics);
    return reportedErrors();
  }
  Lowered<DividedNetwork> body = processNetwork(composite, arguments, {}, values);
  if (!body)
    return body;
  Network &network = body->network;
  Environment env = environmentFor(composite->parameters, arguments, composite->slotCount);
  if (std::vector<LabelId> listed; composite->prioritySet) {
    if (!evaluator.expandSet(*composite->prioritySet, env, listed))
      return reportedErrors();
    network.priority = Priority{LabelMatcher(model.labels, listed), composite->priorityListsLow};
    warnOfSlips({false, composite->prioritySet}, env, network.alphabet(), composite->name.text);
  }
  if (composite->hiding && !(network.hiding = hiding(*composite->hiding, env)))
    return reportedErrors();
  if ((mustStayOneLeaf(*composite) || composite->hiding) && network.components.empty()) {
    diagnostics.error(composite->name.range, "'" + name + "' is composed of nothing");
    return reportedErrors();
  }
  return body;
}

Lowered<LtsRef> Lowering::composite(const CompositeModel &composite, ArrayRef<Value> arguments,
                                    const MessagesByChannel &values) {
  bool isPlain = values.empty() || composite.control != ControlKind::None;
  std::string name = instanceName(composite.name.text, arguments, *model.labels);
  if (auto cached = compositeCache.find(name); isPlain && cached != compositeCache.end())
    return cached->second;
  if (ignoresProperties && composite.modifiers.property)
    return bystander(name);
  Lowered<Network> network =
      isPlain ? compositeNetwork(composite, arguments) : undivided(bodyNetwork(&composite, arguments, values));
  network = withInitialChoiceFirst(std::move(network), budget);
  if (!network)
    return std::unexpected(network.error());
  if (network->components.empty()) {
    diagnostics.error(composite.name.range, "'" + name + "' is composed of nothing");
    return reportedErrors();
  }
  const ModifierSet &modifiers = composite.modifiers;
  bool isProduct = !modifiers.deterministic && !modifiers.property && !modifiers.minimal;
  Expected<Lts> lts = compose(*network, budget, nullptr, jobs);
  if (!lts)
    return std::unexpected(LoweringFailure::fromError(lts.takeError(), budget));
  if (composite.modifiers.deterministic || composite.modifiers.property)
    lts = determinized(*lts, budget);
  else if (composite.modifiers.minimal)
    lts = minimized(*lts, Equivalence::Weak, budget);
  if (!lts)
    return std::unexpected(LoweringFailure::fromError(lts.takeError(), budget));
  if (composite.modifiers.property)
    lts = completedProperty(*lts);
  LtsRef composed = std::make_shared<const Lts>(lts->renamed(name));
  if (isPlain)
    compositeCache[name] = composed;
  if (isProduct)
    composedOf[composed.get()] = {composed, std::make_shared<const Network>(std::move(*network))};
  return composed;
}

//===----------------------------------------------------------------------===//
// Relabelling and hiding
//===----------------------------------------------------------------------===//

std::optional<Hiding> Lowering::hiding(const HidingPattern &pattern, const Environment &env) {
  std::vector<LabelId> labels;
  if (!evaluator.expandSet(*pattern.set, env, labels))
    return std::nullopt;
  return Hiding{LabelMatcher(model.labels, labels), pattern.expose};
}

} // namespace tenon
