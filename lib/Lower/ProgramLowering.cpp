//===- ProgramLowering.cpp - Components and systems to programs -----------===//

#include "tenon/Lower/ProgramLowering.h"

#include "Components/ComponentBuilder.h"
#include "Components/DataTerms.h"
#include "Components/LeafPrograms.h"
#include "Properties/ConditionReasons.h"
#include "Ranges/CounterRanges.h"

#include "tenon/Core/Program/Choices.h"
#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/Front/Sema/BufferMirrors.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/Channels/ColumnMessages.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Properties/Targets.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Activity.h"

#include "Channels/SystemChannels.h"
#include "Components/ComponentLabels.h"
#include "Components/Restrictions.h"
#include "Memory/SystemMemory.h"
#include "Ranges/IdentityRanges.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/Tuning.h"
#include "llvm/ADT/STLExtras.h"

using namespace tenon;

//===----------------------------------------------------------------------===//
// Components
//===----------------------------------------------------------------------===//

static Program cleanedIfWanted(Program program, TermContext &terms, const ProgramOptions &options) {
  if (!options.clean)
    return program;
  std::vector<ProgramVariable> variables = program.variables;
  return cleaned(std::move(program), variables, terms);
}

Program tenon::lowerComponent(const ComponentModel &component, const Model &model, TermContext &terms,
                              const ProgramOptions &options) {
  std::optional<Diagnostic> unheard;
  return cleanedIfWanted(translateComponentBody(component, model, terms, options.problem ? *options.problem : unheard,
                                                [](llvm::SMRange) { return true; }),
                         terms, options);
}

/// The variables of a component that a bound reads in some system with a copy of it, whatever the arguments are.
static llvm::BitVector elasticAnywhere(const ComponentModel &component, const Model &model) {
  auto columnsOf = [](const ComponentModel &one) {
    return llvm::concat<const VariableModel>(one.variables, one.shared);
  };
  for (const CompositeModel &composite : model.composites)
    model.systemOf(composite); // A system has its leaves only when it is taken apart.
  llvm::StringSet<> names;
  for (const SystemModel &system :
       llvm::make_filter_range(model.systems, std::mem_fn(&SystemModel::hasBoundRestriction)))
    for (const SystemLeaf &leaf : system.leaves) {
      if (!leaf.component || leaf.component->range.Start != component.range.Start)
        continue;
      llvm::BitVector stretchable = variablesAllowedOutOfRange(leaf, system);
      for (auto [id, column] : llvm::enumerate(columnsOf(*leaf.component)))
        if (stretchable[id])
          names.insert(column.name);
    }
  llvm::BitVector stretchable;
  for (const VariableModel &column : columnsOf(component))
    stretchable.push_back(names.contains(column.name));
  return stretchable;
}

Program tenon::lowerAsPartner(const ComponentModel &component, const Model &model, TermContext &terms) {
  if (llvm::BitVector stretchable = elasticAnywhere(component, model); stretchable.any()) {
    std::optional<Diagnostic> problem;
    Program program = translateComponentBody(component, model, terms, problem, [](llvm::SMRange) { return true; },
                                             {RangeTests::AfterBound, stretchable});
    // A component that is refused under a bound can still run in the systems without one.
    if (!problem)
      return cleanedIfWanted(std::move(program), terms, {});
  }
  return lowerComponent(component, model, terms);
}

namespace {

/// Counts the work of a translation by the terms that it makes, and shows the statement that it is at.
class TranslationMeter {
public:
  TranslationMeter(const TermContext &context, const Budget &limits, const llvm::SourceMgr &manager)
      : terms(context), budget(limits), sources(manager) {}

  Budget::Limit poll(llvm::SMRange statement) {
    Work work = tuning::WorkPerTranslationPoll + tuning::WorkPerTranslatedTerm * (terms.size() - counted);
    counted = terms.size();
    if ((unshown += work) >= tuning::TranslationWorkPerProgressLine && statement.isValid()) {
      unshown = 0;
      Activity::setSourceLine(statement.Start);
      budget.progress({.text = "translating line " + std::to_string(sources.FindLineNumber(statement.Start))});
    }
    return budget.spend(work);
  }

private:
  const TermContext &terms;
  const Budget &budget;
  const llvm::SourceMgr &sources;
  size_t counted = terms.size();
  Work unshown = 0;
};

} // namespace

static ComponentLabels labelsOf(const Program &program) {
  ComponentLabels labels{program.events, program.channels, {}};
  for (const ProgramTransition &transition : program.transitions)
    labels.labelsOnTransitions.insert(transition.action.label);
  return labels;
}

std::optional<ComponentLabels> tenon::labelsOfComponent(const SystemLeaf &leaf, Lowering &lowering) {
  const ComponentModel &component = *leaf.component;
  ComponentLabelCache &known = lowering.memo<ComponentLabelCache>();
  if (auto found = known.find(&component); found != known.end())
    return found->second;

  TermContext terms;
  std::optional<Diagnostic> problem;
  bool isWhole = true;
  auto shouldContinue = [&](llvm::SMRange) {
    return isWhole = isWhole && lowering.theBudget().exceeded() == Budget::Limit::None;
  };
  Program program = translateComponentBody(component, lowering.theModel(), terms, problem, shouldContinue,
                                           {.passesListsAsArrays = true});
  if (problem || !isWhole)
    return std::nullopt;
  known.keptAliveComponents.push_back(leaf.operationStorage);
  return known[&component] = labelsOf(program);
}

Lowered<Program> tenon::lowerComponentWithinBudget(const ComponentModel &component, Lowering &lowering,
                                                   TermContext &terms, const ProgramOptions &options,
                                                   StepLoweringOptions rules, ComponentLabels *labels) {
  Activity activity("translating", &lowering.theDiagnostics().sourceManager());
  std::optional<Diagnostic> problem;
  const Budget &budget = lowering.theBudget();
  ExpansionFailure stop{.limit = Budget::Limit::None, .range = {}};
  TranslationMeter meter(terms, budget, lowering.theDiagnostics().sourceManager());
  auto shouldContinue = [&](llvm::SMRange statement) {
    if (stop.limit == Budget::Limit::None) {
      stop.range = statement;
      stop.limit = meter.poll(statement);
    }
    return stop.limit == Budget::Limit::None;
  };
  rules.rangeTests = options.ranges;
  rules.generatesPartialSteps = options.makesAttempts;
  Program lowered = translateComponentBody(component, lowering.theModel(), terms, problem, shouldContinue, rules);

  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  if (stop.limit != Budget::Limit::None)
    return std::unexpected(LoweringFailure{stop.limit, stop.describe(&diagnostics.sourceManager(), budget)});
  if (problem) {
    diagnostics.error(problem->range, problem->message).notes = problem->notes;
    return reportedErrors();
  }
  if (labels)
    *labels = labelsOf(lowered);
  return cleanedIfWanted(std::move(lowered), terms, options);
}

std::optional<Program> Lowering::program(const ComponentModel &component, TermContext &terms, ProgramOptions how) {
  return toOptional(lowerComponentWithinBudget(component, *this, terms, how));
}

void tenon::reportLoweringErrors(const ComponentModel &component, Lowering &lowering) {
  TermContext terms;
  std::ignore = lowerComponentWithinBudget(component, lowering, terms, {}, {.passesListsAsArrays = true});
}

Program tenon::programOf(const Lts &lts, const std::string &name) {
  Program program;
  program.name = name;
  program.sourceLtsName = lts.name();
  for (StateId s = 0; s < lts.stateCount(); ++s) {
    ProgramLocation location;
    location.name = "Q" + std::to_string(s);
    location.controlPointId = s;
    location.end = lts.end() == s;
    location.idle = lts.isIdle(s);
    program.locations.push_back(std::move(location));
    for (const Transition &transition : lts.successors(s)) {
      ProgramAction action;
      action.label = lts.alphabet().label(transition.action);
      program.transitions.push_back(
          {s, action, transition.target == ErrorState ? ErrorLocation : transition.target, {}, {}});
    }
  }
  program.events = lts.alphabet().labels();
  llvm::sort(program.events);
  return program;
}

//===----------------------------------------------------------------------===//
// Systems
//===----------------------------------------------------------------------===//

static bool hasMessagesInColumns(llvm::ArrayRef<Program> parts) {
  return llvm::any_of(parts, [](const Program &part) {
    return llvm::any_of(part.transitions, [](const ProgramTransition &step) { return passesColumns(step.action); });
  });
}

/// Whether the name is a path like `Outer.Inner.P` that leads to the leaf, or to a composite around it.
static bool isPathTo(const SystemLeaf &leaf, llvm::StringRef name, const LabelTable &labels) {
  std::string path = leaf.operandName(labels);
  for (size_t level = leaf.operations.size(); level-- > 0 && path != name;)
    if (leaf.operations[level]->kind == LabelOperation::Kind::CompositeBoundary)
      path += "." + leaf.operandName(labels, level);
  return path == name;
}

bool tenon::isLeafNamed(const SystemLeaf &leaf, llvm::StringRef name, const Model &model) {
  const SystemModel *around = model.findSystem(name);
  auto encloses = [&](const auto &level) {
    return level.value()->kind == LabelOperation::Kind::CompositeBoundary
               ? level.value()->composite->name.text == name
               : leaf.operandName(*model.labels, level.index() + 1) == name;
  };
  return name == leaf.name || name == leaf.definition || name == dottedText(leaf.prefix) + ":" + leaf.definition ||
         llvm::any_of(llvm::enumerate(leaf.operations), encloses) || isPathTo(leaf, name, *model.labels) ||
         (around &&
          llvm::any_of(around->leaves, [&](const SystemLeaf &inner) { return inner.range.Start == leaf.range.Start; }));
}

/// The call that a step is, like `m[1].lock()`, if it takes or releases a fixed mutex.
static std::optional<std::string> mutexCallOf(const ProgramAction &action, const Program &part) {
  if (action.stores.size() != 1 || action.label != LabelTable::Tau)
    return std::nullopt;
  const ProgramVariable &mutex = part.variables[action.stores.front().variable];
  if (!mutex.sourcePath || !mutex.sourcePath->isMutex)
    return std::nullopt;
  std::string name = mutex.name;
  Term isHeld = action.stores.front().value;
  if (isHeld->op() == TermOp::Store && isHeld->operand(1)->op() == TermOp::Constant) {
    name += "[" + printValue({Sort::integer(), {isHeld->operand(1)->constant()}}) + "]";
    isHeld = isHeld->operand(2);
  }
  if (isHeld->op() != TermOp::Constant)
    return std::nullopt;
  return name + (isHeld->constant() == Rational() ? ".unlock()" : ".lock()");
}

std::string tenon::printPart(Program part, const Model &model) {
  // A source cannot read or assign a mutex, so the step is printed as an event that has the text of the call.
  for (ProgramTransition &transition : part.transitions)
    if (std::optional<std::string> call = mutexCallOf(transition.action, part)) {
      transition.action = {};
      transition.action.label = model.labels->intern(*call);
    }
  // A printed step receives into a variable with the bounds of its input. With those of the channel, it would fail for
  // values that the step itself can store.
  for (ProgramTransition &transition : part.transitions)
    if (ProgramAction &action = transition.action; action.isCompound && action.receiverBounds)
      action.inputs.front() = *action.receiverBounds;
  for (const ChannelModel &channel : model.channels) {
    if (channel.isOperation() || channel.buffer)
      llvm::erase(part.channels, channel.label);
    // The source reads from a buffer by the name of the channel.
    for (ProgramTransition &transition : part.transitions)
      if (channel.buffer && transition.action.communicates() && transition.action.label == channel.label)
        transition.action.label = model.channels[channel.buffer->reads.front()].label;
  }
  return printProgram(part, part.variables, 0, *model.labels);
}

/// The part of joinParts() that the goals of a system share. Parts whose columns do not fit together are lowered again.
static Lowered<ProgramSystem> connectParts(const SystemModel &system, SystemParts parts, Lowering &lowering,
                                           const ProgramOptions &options) {
  SystemChannels channels(system, lowering.theModel());
  Lowered<ProgramSystem> result = channels.applySyncRules(std::move(parts), lowering, options.isOpen);
  if (!result)
    return result;
  bool inColumns = hasMessagesInColumns(result->components);
  if (inColumns && !channels.longMessageTypesMatch(*result)) {
    Lowered<SystemParts> withScalars = lowerParts(system, lowering, options);
    if (!withScalars)
      return std::unexpected(withScalars.error());
    return connectParts(system, std::move(*withScalars), lowering, options);
  }
  for (auto [leaf, program] : llvm::zip(system.leaves, result->components)) {
    if (!leaf.component && !channels.checkMessageLabels(program, /*isMonitor=*/false, *result, leaf.range, lowering))
      return reportedErrors();
    channels.matchMessageEvents(program, *result->terms, inColumns);
    // The reductions for threads need the ranges of their counters.
    if (leaf.component && !leaf.component->shared.empty())
      inferCounterRanges(program, *leaf.component, *result->terms);
  }
  if (!unsplitConflictFreeSteps(*result, lowering.theDiagnostics()))
    return reportedErrors();
  gatherVariables(*result);
  return result;
}

static Lowered<ProgramSystem> completed(Lowered<ProgramSystem> result, const SystemModel &system, Lowering &lowering,
                                        const ProgramOptions &options) {
  if (!result)
    return result;
  if (options.isClosed)
    inferThreadIdRanges(*result, system);
  if (options.ranges != RangeTests::Never)
    if (Lowered<void> restricted = addInitiallyAndBound(*result, system, lowering, options.isHasty); !restricted)
      return std::unexpected(restricted.error());
  if (!options.keepsChoices && hasChoices(*result))
    if (Lowered<void> copied = expandBindersWithinBudget(*result, lowering, {.expandsBinders = false}); !copied)
      return std::unexpected(copied.error());
  return result;
}

Lowered<ProgramSystem> tenon::joinParts(const SystemModel &system, SystemParts parts, Lowering &lowering,
                                        const ProgramOptions &options) {
  return completed(connectParts(system, std::move(parts), lowering, options), system, lowering, options);
}

Lowered<ProgramSystem> tenon::lowerSystem(const SystemModel &system, Lowering &lowering,
                                          const ProgramOptions &options) {
  Activity activity("translating");
  bool inColumns = options.keepsChoices && mayPassMessagesAsArrays(system, lowering);
  LastSystemPartCache &latest = lastSystemPartCacheOf(lowering, inColumns);
  bool isKept = arePartsCached(system, lowering, options) && !options.isOpen;
  if (!isKept || latest.system != &system || !latest.synchronizedPrograms) {
    Lowered<SystemParts> parts = lowerPartsWithMessageForm(system, lowering, options, inColumns);
    if (!parts)
      return std::unexpected(parts.error());
    Lowered<ProgramSystem> connected = connectParts(system, std::move(*parts), lowering, options);
    if (!connected || !isKept || latest.system != &system)
      return completed(std::move(connected), system, lowering, options);
    latest.synchronizedPrograms = std::move(*connected);
  }

  ProgramSystem copy = *latest.synchronizedPrograms;
  copy.terms = std::make_shared<TermContext>(copy.terms, copy.terms->size());
  return completed(std::move(copy), system, lowering, options);
}

bool tenon::namesValues(const SystemModel &system, Lowering &lowering, const Lts *property) {
  const Model &model = lowering.theModel();
  ChannelNames channels(system, model);
  auto isValue = [&](LabelId label) { return channels.splitAtChannel(label).has_value(); };
  bool isNamed = property && llvm::any_of(property->alphabet().labels(), isValue);
  for (const SystemLeaf &leaf : system.leaves)
    if (LtsRef lts = leaf.component ? nullptr : lowering.process(leaf).value_or(nullptr))
      for (LabelId label : lts->alphabet().labels())
        isNamed |= llvm::any_of(labelsInSystem(label, leaf, *model.labels), isValue);
  return isNamed;
}

bool tenon::namesMissingValue(const Lts &property, const SystemModel &system, const Model &model) {
  ChannelNames channels(system, model);
  return llvm::any_of(property.alphabet().labels(), [&](LabelId label) {
    auto suffix = channels.splitAtChannel(label);
    return suffix && !suffix->isDeliveredMessage();
  });
}

bool tenon::isShownByLabels(const SystemModel &system, Lowering &lowering) {
  return !system.hasProvidersOrBuffers && whyInfinite(system).empty() && namesValues(system, lowering) &&
         !lowering.networkNamed(system.name).error_or({}).hasTooManyStates();
}

/// Of the variables of a component, and of what it receives, the first that has too many values.
static const VariableModel *findInfinite(const ComponentModel &component) {
  std::vector<const VariableModel *> all;
  llvm::append_range(all, llvm::make_pointer_range(component.shared));
  llvm::append_range(all, llvm::make_pointer_range(component.variables));
  llvm::append_range(all, llvm::make_pointer_range(component.received));
  auto found = llvm::find_if(all, [](const VariableModel *variable) {
    return findInfiniteVariable(programVariableOfType({}, variable->type));
  });
  return found == all.end() ? nullptr : *found;
}

/// A scratch variable is known by the expression whose value it holds.
static std::string shownName(const VariableModel &variable, const SystemLeaf &leaf) {
  if (stepsToPrimitive(variable.sourcePath))
    return variable.sourcePath.variableName;
  bool isShared = llvm::is_contained(llvm::make_pointer_range(leaf.component->shared), &variable);
  if (variable.isScratch)
    return sourceText(variable.range);
  if (leaf.component->isBuffer)
    return leaf.name;
  // Lowering has named the columns of containers, and has made the names of local variables unique.
  DataType type = variable.sourcePath.variableType;
  bool isRenamed = variable.isLocal || type.mayHaveUnusedSlots() || type.innermostElement().is(DataType::Kind::Queue);
  const std::string &name =
      isRenamed && !variable.sourcePath.variableName.empty() ? variable.sourcePath.variableName : variable.name;
  return isShared ? name : leaf.name + "." + name;
}

std::string tenon::whyInfinite(const SystemModel &system) {
  for (const SystemLeaf &leaf : system.leaves)
    if (const VariableModel *variable = leaf.component ? findInfinite(*leaf.component) : nullptr)
      return "'" + shownName(*variable, leaf) + "' has too many values (" +
             toString(variable->type.innermostElement()) +
             "); it takes a range or a few bits, with up to 65,536 values";
  return {};
}

std::string tenon::whyNotExplicit(const SystemModel &system) {
  if (std::string infinite = whyInfinite(system); !infinite.empty())
    return infinite;
  // With `initially` or `bound`, the network has the whole system as its only component.
  return whyDeclined(featuresOf(system), FeaturesKeptByDecomposition | FeatureSet{Feature::Initially, Feature::Bound});
}

std::optional<ProgramVariable> tenon::channelType(const Model &model, LabelId label) {
  std::optional<uint32_t> channel = model.findChannel(label);
  if (!channel || model.channels[*channel].message)
    return std::nullopt;
  return programVariableOfType({}, model.channels[*channel].type);
}

//===----------------------------------------------------------------------===//
// Monitors
//===----------------------------------------------------------------------===//

VariableIdMapper tenon::systemVariableIdMapper(const SystemModel &system) {
  std::vector<VariableId> offsets;
  VariableId offset = 0;
  for (const SystemLeaf &leaf : system.leaves) {
    offsets.push_back(offset);
    offset += leaf.component ? static_cast<VariableId>(leaf.component->variables.size()) : 0;
  }
  // `old` and `holds` have further rows of leaves, and so of variables.
  return [offsets, offset](const ir::Variable &variable) {
    auto row = static_cast<VariableId>(variable.ownerLeaf / offsets.size());
    return row * offset + offsets[variable.ownerLeaf % offsets.size()] + variable.firstColumnId;
  };
}

Monitor tenon::lowerMonitor(const BoundObserver &observer, const SystemModel &system, const ProgramSystem &lowered) {
  ExprToTermTranslator expressions(*lowered.terms, lowered.variables, systemVariableIdMapper(system));
  Monitor monitor;
  monitor.isObserver = !observer.isProperty;
  Program &program = monitor.program;
  program.name = observer.name;
  program.events = observer.alphabet;
  for (Location i = 0; i < observer.states.size(); ++i) {
    const ObserverState &state = observer.states[i];
    program.locations.push_back({state.name, !state.rejecting, false, state.range});
    for (const ObserverTransition &transition : state.transitions) {
      Location to = transition.target == ErrorTarget ? ErrorLocation : transition.target;
      ProgramAction action;
      if (transition.isAboutSteps) {
        program.transitions.push_back(
            {i, ProgramAction::constraint(lowered.terms->boolean(false)), to, transition.range, {}});
        program.transitions.back().stepViolation = stepViolationOf(*transition.constraint, system, lowered);
        continue;
      }
      if (!transition.constraint) {
        for (LabelId label : transition.labels) {
          action.label = label;
          DefinedTerm guard = transition.guard ? expressions.lower(*transition.guard) : DefinedTerm();
          action.guard = guard.value ? lowered.terms->andOf({guard.defined, guard.value}) : nullptr;
          program.transitions.push_back({i, action, to, transition.range, {}});
          if (guard.value && guard.defined != lowered.terms->boolean(true)) {
            action.guard = lowered.terms->notOf(guard.defined);
            program.transitions.push_back({i, action, ErrorLocation, transition.range, {}});
          }
        }
        continue;
      }
      DefinedTerm condition = expressions.lower(*transition.constraint);
      action.kind = ActionKind::Constraint;
      action.guard = condition.value;
      action.defined = condition.defined == lowered.terms->boolean(true) ? nullptr : condition.defined;
      program.transitions.push_back(
          {i, action, to, transition.range, transition.isElse ? "else" : sourceText(transition.constraint->range)});
    }
  }
  return monitor;
}

/// An observer that has failed waits for the components to accept, and blocks its alphabet meanwhile. In ERROR it would
/// block all values of a channel of which it names only some, so it gets a location that rejects instead.
static void failAtOwnLocation(Program &observer, TermContext &terms) {
  auto failed = static_cast<Location>(observer.locations.size());
  observer.locations.push_back({"Failed", /*accepting=*/false, /*end=*/false, {}});
  for (ProgramTransition transition : std::exchange(observer.transitions, {})) {
    ProgramAction &action = transition.action;
    if (Term defined = std::exchange(action.defined, nullptr)) {
      ProgramTransition &undefined = observer.transitions.emplace_back(transition);
      undefined.action.guard = terms.notOf(defined);
      undefined.to = failed;
      action.guard = action.guard ? terms.andOf({defined, action.guard}) : defined;
    }
    if (transition.to == ErrorLocation)
      transition.to = failed;
    observer.transitions.push_back(std::move(transition));
  }
}

void tenon::matchMessagesInMonitor(ProgramSystem &programs, const SystemModel &system, const Model &model) {
  SystemChannels(system, model)
      .matchMessageEvents(programs.monitor->program, *programs.terms, hasMessagesInColumns(programs.components));
}

Lowered<void> tenon::addMonitor(ProgramSystem &lowered, const SystemModel &system, llvm::StringRef property,
                                std::shared_ptr<const BoundObserver> bound, Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (const ObserverModel *unbound = bound ? nullptr : model.findObserver(property)) {
    bound = bindObserver(*unbound, system, model, lowering.theDiagnostics());
    if (!bound)
      return reportedErrors();
  }
  for (const ObserverState &state : bound ? llvm::ArrayRef(bound->states) : llvm::ArrayRef<ObserverState>())
    for (const ObserverTransition &step : state.transitions)
      if (ir::ExprRef test = step.constraint ? step.constraint : step.guard;
          test && !checkLoopsAreBounded(*test, lowering.theDiagnostics()))
        return reportedErrors();
  SystemChannels channels(system, model);
  if (bound)
    lowered.monitor = lowerMonitor(*bound, system, lowered);
  else if (Lowered<LtsRef> process = lowering.lts(*model.findDefinition(property), channels.names()))
    lowered.monitor = monitorOf(**process, *lowered.terms);
  else
    return std::unexpected(process.error());
  const ProcessModel *process = model.findProcess(property);
  // Over plain finite channels, a process may name values that do not exist, like any other action that never happens.
  bool isStrict = bound || system.hasProvidersOrBuffers || !whyNotExplicit(system).empty();
  if (!channels.checkMessageLabels(lowered.monitor->program, /*isMonitor=*/isStrict, lowered,
                                   bound     ? bound->range
                                   : process ? process->name.range
                                             : system.range,
                                   lowering))
    return reportedErrors();
  auto namesValue = [&](LabelId label) { return channels.names().splitAtChannel(label).has_value(); };
  auto mayReject = [](const Program &part) {
    return !llvm::all_of(part.locations, std::mem_fn(&ProgramLocation::accepting));
  };
  if (lowered.monitor->isObserver && llvm::any_of(lowered.monitor->program.events, namesValue) &&
      llvm::any_of(lowered.components, mayReject))
    failAtOwnLocation(lowered.monitor->program, *lowered.terms);
  channels.matchMessageEvents(lowered.monitor->program, *lowered.terms, hasMessagesInColumns(lowered.components));
  if (isTarget(property) || isInvariant(property, model)) {
    lowered.monitor->role = isTarget(property) ? Monitor::Role::Target : Monitor::Role::Invariant;
    if (const ObserverModel *observer = model.findObserver(property);
        observer && model.findSystem(system.name) == &system)
      lowered.monitor->explain = std::bind_front(explainConditionValue, observer, &system);
  }
  adaptComponentsToMonitor(lowered);
  return {};
}

/// A property that starts in ERROR has a silent step to it, and a monitor moves alone only by constraints.
Monitor tenon::monitorOf(const Lts &property, TermContext &terms) {
  Monitor monitor;
  monitor.program = programOf(property, property.name());
  for (ProgramTransition &transition : monitor.program.transitions)
    if (transition.action.label == LabelTable::Tau)
      transition.action = ProgramAction::constraint(terms.boolean(true));
  return monitor;
}
