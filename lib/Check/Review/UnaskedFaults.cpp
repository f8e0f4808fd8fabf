//===- UnaskedFaults.cpp - Faults that no check asks about ----------------===//
//
// The search for faults that a priority hides only gives a warning. So it is limited to a fixed number of states, or to
// a fraction of the states of the goal's own search. The search for ERROR decides the exit code, so it has no limit of
// its own unless the goal has already failed.
//
//===----------------------------------------------------------------------===//

#include "UnaskedFaults.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static SafetySearch searchWithStateLimit(const Network &network, bool wantDeadlock, const Answer *checked,
                                         const Budget &budget) {
  SafetyOptions safety;
  safety.wantDeadlock = wantDeadlock;
  // A symbolic engine may have counted far more states than an explicit search could visit with the same work.
  uint64_t asked = checked ? std::min(checked->statistics.states, checked->work / tuning::MinWorkPerExplicitState) : 0;
  safety.maxStates = std::max(tuning::MinStatesForMaskedFaults, asked / tuning::MaskedFaultStateDivisor);
  return searchSafety(network, safety, budget);
}

std::string formatTraceNote(const Run &run) {
  constexpr ptrdiff_t StepsShownAtEachEnd = 25;
  std::vector<std::string> steps;
  for (const Run::Step &step : run.trace) {
    std::string text = step.hiddenAction.empty() || !step.text.empty() ? step.textWithReads() : step.hiddenAction;
    std::vector<std::string> values = describeValues(step.values, /*withInternal=*/false);
    steps.push_back(values.empty() ? text : text + " (" + join(values, ", ") + ")");
  }
  if (ptrdiff_t more = std::ssize(steps) - 2 * StepsShownAtEachEnd; more > 1)
    *steps.erase(steps.begin() + StepsShownAtEachEnd, steps.end() - StepsShownAtEachEnd - 1) =
        "(" + std::to_string(more) + " more steps)";
  return "trace: " + (steps.empty() ? "the initial state" : join(steps, " -> "));
}

//===----------------------------------------------------------------------===//
// Faults that priorities mask
//===----------------------------------------------------------------------===//

/// Returns the composites that `whole` uses directly, sorted by name.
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

/// Warns if the composite `whole` reaches ERROR or a deadlock without its priority, but not with it. The search covers
/// all of `whole`, since the nested composite `part` may depend on its arguments and on the other operands.
static void warnIfMasked(const CompositeModel &whole, StringRef part, const Answer *checked, Lowering &lowering) {
  Lowered<Network> network = lowering.compositeNetwork(whole, {});
  if (!network || network->components.empty())
    return;
  Network unrestricted = *network;
  unrestricted.priority.reset();
  SafetySearch without = searchWithStateLimit(unrestricted, /*wantDeadlock=*/true, checked, lowering.theBudget());
  if (!without.error && !without.deadlock)
    return;
  SafetySearch with = searchWithStateLimit(*network, /*wantDeadlock=*/true, checked, lowering.theBudget());
  bool isUnsafe = without.error && !with.error;
  if (!isUnsafe && (!without.deadlock || with.deadlock))
    return;
  Run run = runOf(unrestricted, (isUnsafe ? without.error : without.deadlock)->trace.steps);
  lowering.theDiagnostics()
      .warning(Warning::MaskedByPriority, whole.name.range,
               part + " is checked only under the priority of " + whole.name.text + "; without it, the system " +
                   (isUnsafe ? "is unsafe: it reaches ERROR in " + run.failingComponent : "can deadlock"))
      .note(formatTraceNote(run));
}

void warnOfMaskedFaults(StringRef system, const Answer *checked, Lowering &lowering, const CheckOptions &options) {
  const Model &model = lowering.theModel();
  std::optional<DefinitionRef> definition = model.findDefinition(system);
  if (!definition || definition->kind != DefinitionKind::Composite || options.checksEachDefinition ||
      !model.specs.empty())
    return;
  SetVector<const CompositeModel *> within;
  within.insert(&model.composites[definition->index]);
  for (size_t next = 0; next < within.size(); ++next) {
    const CompositeModel &whole = *within[next];
    std::vector<const CompositeModel *> parts = compositesIn(whole, model);
    // With `--compat=ltsa`, do not visit nested composites. Lowering one with its default parameters could report
    // errors that LTSA never sees.
    if (!lowering.language().ltsa)
      within.insert(parts.begin(), parts.end());
    erase_if(parts,
             [&](const CompositeModel *part) { return !whole.prioritySet || !isOnlyUnderPriority(*part, model); });
    if (!parts.empty())
      warnIfMasked(whole, parts.front()->name.text, checked, lowering);
  }
}

//===----------------------------------------------------------------------===//
// ERROR that no goal asks about
//===----------------------------------------------------------------------===//

static bool hasNoErrorState(StringRef system, Lowering &lowering) {
  Lowered<Network> network = lowering.theModel().hasData(system) ? notLowered() : lowering.networkNamed(system);
  return network && none_of(network->components, [](const Component &c) { return c.lts->hasError(); });
}

std::optional<Answer> findUncheckedError(const Answer &checked, const Method &method, Lowering &lowering,
                                         const CheckOptions &options) {
  // Only deadlock and LTL searches can rule out ERROR, since the other kinds skip the steps that fail.
  bool isRuledOut = is_contained({CheckKind::Deadlock, CheckKind::Ltl}, checked.kind) &&
                    checked.verdict == Verdict::Holds && checked.reachesError == false;
  if (checked.hitLoweringLimit || isRuledOut || hasNoErrorState(checked.system, lowering))
    return std::nullopt;
  CheckOptions unreviewed = options;
  unreviewed.reviewsResults = false;
  // Reuse the engine that the user has chosen only if it has proved the goal. It may be the only engine that handles
  // the system, but it may also be one that can never prove anything.
  bool hasProved = checked.verdict == Verdict::Holds && checked.answeredBy == method.engine;
  unreviewed.method = {.engine = hasProved ? method.engine : nullptr};
  // If the goal has already failed, a run to ERROR is only an extra hint, so limit the work in proportion to the
  // goal's.
  Budget share;
  share.inherit(lowering.theBudget());
  share.limitWork(tuning::BaseWorkForImplicitErrorCheck + 2 * checked.work);
  std::optional<Lowering> limited = checked.meetsExpectation() ? std::nullopt : std::optional(lowering.sibling(share));
  std::vector<Answer> found =
      Checker(limited ? *limited : lowering, unreviewed).ask({unreviewed, checked.system, Goal::Kind::ErrorFree});
  if (found.empty() || (found.front().meetsExpectation() && found.front().certified != false) ||
      (limited && found.front().verdict == Verdict::Unknown))
    return std::nullopt;
  Answer &error = found.front();
  error.source = checked.source;
  error.notes.push_back("no goal asks about ERROR, which ends runs early; to accept it, write "
                        "`// tenon: allow unchecked-error` at a goal about " +
                        checked.system);
  return std::move(error);
}

} // namespace tenon
