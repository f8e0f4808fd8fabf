//===- UnaskedFaults.cpp - Faults that no check asks about ----------------===//
//
// Nobody has asked for these searches, so each gets a fixed number of states, or a share of those of the check.
//
//===----------------------------------------------------------------------===//

#include "UnaskedFaults.h"

#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static constexpr uint64_t UnaskedStates = 20'000;

static SafetySearch searchUnasked(const Network &network, bool wantDeadlock, const Answer *checked,
                                  const Budget &budget) {
  constexpr uint64_t Share = 8;
  SafetyOptions safety;
  safety.wantDeadlock = wantDeadlock;
  // An engine may have counted far more states than a search could visit with the same work.
  constexpr Work LeastWorkOfState = 50;
  uint64_t asked = checked ? std::min(checked->statistics.states, checked->work / LeastWorkOfState) : 0;
  safety.maxStates = std::max(UnaskedStates, asked / Share);
  return searchSafety(network, safety, budget);
}

std::string traceNote(const Run &run) {
  constexpr ptrdiff_t AtEachEnd = 25;
  std::vector<std::string> steps;
  for (const Run::Step &step : run.trace) {
    std::string text = step.hiddenAction.empty() || !step.text.empty() ? step.named() : step.hiddenAction;
    std::vector<std::string> values = describeValues(step.values, /*withInner=*/false);
    steps.push_back(values.empty() ? text : text + " (" + join(values, ", ") + ")");
  }
  if (ptrdiff_t more = std::ssize(steps) - 2 * AtEachEnd; more > 1)
    *steps.erase(steps.begin() + AtEachEnd, steps.end() - AtEachEnd - 1) = "(" + std::to_string(more) + " more steps)";
  return "trace: " + (steps.empty() ? "the initial state" : join(steps, " -> "));
}

//===----------------------------------------------------------------------===//
// Behind priorities
//===----------------------------------------------------------------------===//

/// The composites that one is made of, in the order of their names.
static std::vector<const CompositeModel *> compositesIn(const CompositeModel &whole, const Model &model) {
  StringSet<> used;
  collectUses(*whole.body, used);
  std::vector<const CompositeModel *> parts;
  for (StringRef name : used.keys())
    if (const CompositeModel *part = model.findComposite(name); part && part != &whole)
      parts.push_back(part);
  std::ranges::sort(parts, {}, [](const CompositeModel *part) { return part->name.text; });
  return parts;
}

static bool isOnlyUnderPriority(const CompositeModel &part, const Model &model) {
  return !part.modifiers.property &&
         none_of(model.goalsAbout(part.name.text), [](const Goal *goal) { return !systemOf(*goal).empty(); }) &&
         all_of(model.usersOf(part), [&](const CompositeModel *user) { return user->prioritySet || user == &part; });
}

/// The part may rely on its arguments and neighbors, so all that stands under the priority is searched.
static void warnIfMasked(const CompositeModel &whole, StringRef part, const Answer *checked, Lowering &lowering) {
  std::optional<Network> network = lowering.compositeNetwork(whole, {});
  if (!network || network->components.empty())
    return;
  Network unrestricted = *network;
  unrestricted.priority.reset();
  SafetySearch without = searchUnasked(unrestricted, /*wantDeadlock=*/true, checked, lowering.theBudget());
  if (!without.error && !without.deadlock)
    return;
  SafetySearch with = searchUnasked(*network, /*wantDeadlock=*/true, checked, lowering.theBudget());
  bool isUnsafe = without.error && !with.error;
  if (!isUnsafe && (!without.deadlock || with.deadlock))
    return;
  Run run = runOf(unrestricted, (isUnsafe ? without.error : without.deadlock)->trace.steps);
  lowering.theDiagnostics()
      .warning(Warning::MaskedByPriority, whole.name.range,
               part + " is checked only under the priority of " + whole.name.text + "; without it, the system " +
                   (isUnsafe ? "is unsafe: it reaches ERROR in " + run.culprit : "can deadlock"))
      .note(traceNote(run));
}

void warnOfMaskedFaults(StringRef system, const Answer *checked, Lowering &lowering, const CheckOptions &options) {
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(system);
  if (!definition || definition->kind != DefinitionKind::Composite || options.each || !model.specs.empty())
    return;
  SetVector<const CompositeModel *> within;
  within.insert(&model.composites[definition->index]);
  for (size_t next = 0; next < within.size(); ++next) {
    const CompositeModel &whole = *within[next];
    std::vector<const CompositeModel *> parts = compositesIn(whole, model);
    // In LTSA's reading, errors must stay hidden in a part that is not used with its default parameters.
    if (!lowering.language().ltsa)
      within.insert(parts.begin(), parts.end());
    erase_if(parts,
             [&](const CompositeModel *part) { return !whole.prioritySet || !isOnlyUnderPriority(*part, model); });
    if (!parts.empty())
      warnIfMasked(whole, parts.front()->name.text, checked, lowering);
  }
}

//===----------------------------------------------------------------------===//
// Beside goals
//===----------------------------------------------------------------------===//

static std::optional<Run> dataRunToError(const SystemModel &data, const Answer *checked, Lowering &lowering,
                                         const EngineTable &engines) {
  constexpr size_t FewSets = 100;
  // If the check has gone through all states, it knows whether there is something to find.
  std::optional<bool> known = checked ? checked->reachesError : std::nullopt;
  if (known == false)
    return std::nullopt;
  std::optional<ProgramSystem> system = lowerSystem(data, lowering, {.keepsChoices = true, .isHasty = true});
  if (!system)
    return std::nullopt;
  auto look = [&](uint64_t maxStates, uint64_t maxSets) {
    Task task{.aim = SafetyAim(), .programs = &*system, .maxStates = maxStates, .maxSets = maxSets};
    return std::get<ProgramEvidence>(decide(task, engines, lowering.theBudget()).found);
  };
  ProgramEvidence found = look(known ? UINT64_MAX : UnaskedStates, 0);
  // Single states give up early where a value has too many choices.
  if (found.verdict == Verdict::Unknown && found.statistics.states < UnaskedStates)
    found = look(0, FewSets);
  return found.counterexample;
}

static std::optional<Run> runToError(StringRef name, const Answer *checked, Lowering &lowering,
                                     const CheckOptions &options) {
  // If the named method had to take the transition systems, the steps of the programs may be too many to list.
  Question question(options, name);
  bool tookNetwork =
      checked && question.method.engine && checked->answeredBy == question.method.engine && !checked->isAboutPrograms;
  if (!tookNetwork && takesPrograms(question, lowering))
    return dataRunToError(*lowering.theModel().findSystem(name), checked, lowering, *options.engines);
  std::optional<Network> network = lowering.networkNamed(name);
  if (!network || none_of(network->components, [](const Component &c) { return c.lts->hasError(); }))
    return std::nullopt;
  SafetySearch search = searchUnasked(*network, /*wantDeadlock=*/false, checked, lowering.theBudget());
  return search.error ? std::optional(runOf(*network, search.error->trace.steps)) : std::nullopt;
}

/// ERROR violates every safety property.
static bool asksForSafety(const Goal &goal, const Model &model) {
  StringRef property = goal.property.text;
  const AssertionModel *formula = model.findAssertion(property);
  if (goal.kind != Goal::Kind::Satisfies && goal.kind != Goal::Kind::Repair)
    return goal.kind == Goal::Kind::ErrorFree;
  return formula ? formula->property : model.findDefinition(property) || model.findObserver(property);
}

bool warnOfUncheckedError(StringRef system, const Answer *checked, Lowering &lowering, const CheckOptions &options) {
  const Model &model = lowering.theModel();
  auto goals = make_filter_range(make_pointee_range(model.goalsAbout(system)),
                                 [&](const Goal &goal) { return systemOf(goal) == system; });
  if (goals.empty() || any_of(goals, [&](const Goal &goal) { return asksForSafety(goal, model); }))
    return false;
  std::optional<Run> run = runToError(system, checked, lowering, options);
  if (!run)
    return false;
  lowering.theDiagnostics()
      .warning(Warning::UncheckedError, goals.begin()->subject.range,
               system + " can reach ERROR" +
                   (run->culprit.empty() || run->culprit == system ? "" : " in " + run->culprit) +
                   ", and no goal asks about that")
      .note(traceNote(*run))
      .note("the goal `check errorfree " + system + ";` asks about it, and shows the run in full");
  return true;
}

} // namespace tenon
