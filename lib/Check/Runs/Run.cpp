//===- Run.cpp - Describing runs as text ----------------------------------===//

#include "tenon/Check/Runs/Run.h"

#include "Recorder.h"
#include "StepMarks.h"
#include "Waits.h"

#include "tenon/Check/Runs/AccessText.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Check/Runs/ValueNamer.h"
#include "tenon/Front/Sema/ComponentSource.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/LabelSets.h"
#include "tenon/Support/PlacedDiagnostic.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

Run runOfWord(ArrayRef<std::string> word) {
  Run run;
  for (const std::string &action : word)
    run.trace.emplace_back().action = action;
  return run;
}

std::string SourcePlace::text() const {
  if (line == 0)
    return "";
  if (showsPath)
    return file + ":" + std::to_string(line);
  return (isIncluded ? sys::path::filename(file).str() + ":" : "line ") + std::to_string(line);
}

std::string Run::Step::textWithoutReads() const {
  if (!text.empty())
    return text + traceNotes;
  return hiddenAction.empty() ? action : action + " (" + hiddenAction + ")";
}

std::string Run::Step::textWithReads() const {
  return readsText.empty() ? textWithoutReads() : textWithoutReads() + " " + shownReads();
}

std::string Run::Step::describeSourceLines() const {
  bool onlyInner = all_of(statements, std::mem_fn(&Statement::isInternal));
  std::vector<std::string> places, numbers;
  bool isIncluded = false;
  for (const Statement &statement : ArrayRef(statements).take_front(onlyInner ? 1 : statements.size()))
    if ((onlyInner || !statement.isInternal) && statement.source.line != 0 &&
        !is_contained(places, statement.source.text())) {
      places.push_back(statement.source.text());
      numbers.push_back(std::to_string(statement.source.line));
      isIncluded |= statement.source.isIncluded;
    }
  if (isIncluded || places.size() < 2)
    return join(places, ", ");
  return "lines " + join(numbers, ", ");
}

ArrayRef<Component> Run::componentsOfSystem(const Network &system) const {
  ArrayRef<Component> all = network->components;
  const auto *own = std::find_end(all.begin(), all.end(), system.components.begin(), system.components.end(),
                                  [](const Component &a, const Component &b) { return a.name == b.name; });
  if (own != all.end())
    return {own, system.components.size()};
  const auto *whole = find_if(all, [&](const Component &component) { return component.name == system.name; });
  return whole == all.end() ? all : ArrayRef(*whole);
}

static std::string atLineSuffix(const SourcePlace &place) {
  return place.line == 0 ? "" : " at " + place.text();
}

static std::string describeFailure(const Run::Failure &failure) {
  using Kind = FailureCauses::Kind;
  std::string what = failure.kind == Kind::Assertion    ? "assertion failed"
                     : failure.kind == Kind::OutOfRange ? "value out of range"
                     : failure.kind == Kind::Undefined  ? "undefined value"
                                                        : "ERROR is reached";
  return what + atLineSuffix(failure.source) + ": `" + failure.statement + "`" + (failure.detail.empty() ? "" : "; ") +
         failure.detail;
}

static std::string describeComponentStatus(const Run::ComponentStatus &leaf) {
  constexpr size_t MaxActionListWidth = 60, MaxUnabbreviatedActions = 3;
  if (leaf.kind == Run::ComponentStatus::Kind::Spins)
    return "spins" + atLineSuffix(leaf.source) + " in " +
           (leaf.statement.empty() ? leaf.state : "`" + leaf.statement + "`");
  if (!leaf.statement.empty())
    return "waits" + atLineSuffix(leaf.source) + " in `" + leaf.statement + "` for " + leaf.waitReason;
  std::string where = atLineSuffix(leaf.source) +
                      (leaf.state.empty() || leaf.state == "STOP" || leaf.state == "Stop" ? "" : " in " + leaf.state);
  if (leaf.kind == Run::ComponentStatus::Kind::Stopped)
    return "has stopped" + where;
  // A short list of actions is spelled as in the trace. A long one is abbreviated.
  std::string offers = leaf.offeredActions.size() > MaxUnabbreviatedActions ? formatLabelSet(leaf.offeredActions)
                       : leaf.offeredActions.size() == 1                    ? leaf.offeredActions.front()
                                                         : "{" + join(leaf.offeredActions, ", ") + "}";
  if (size_t cut = offers.rfind(", ", MaxActionListWidth);
      offers.size() > MaxActionListWidth && cut != std::string::npos)
    offers = offers.substr(0, cut) + ", ...}";
  return "waits" + where + " for " + offers;
}

std::string Run::Condition::describe() const {
  std::string value = outcome == Outcome::Holds   ? " is true"
                      : outcome == Outcome::Fails ? " is false"
                      : undefinedReason.empty()   ? " divides by 0 or has an index out of bounds"
                                                  : " is undefined";
  std::string sentence =
      decidingPart.empty() || isPartNegated
          ? "`" + text + "`" + atLineSuffix(source) + value
          : "`" + decidingPart + "`" + atLineSuffix(decidingPartSource.line == 0 ? source : decidingPartSource) + value;
  if (isPartNegated)
    sentence += ", because `" + decidingPart + (outcome == Outcome::Holds ? "` is false" : "` is true");
  return sentence + (quantifierValues.empty() ? "" : " for " + quantifierValues) +
         (undefinedReason.empty() ? "" : ", because " + undefinedReason) +
         (decidingValues.empty() ? "" : (readsMutex ? ", where " : ", with ") + join(decidingValues, ", "));
}

/// Returns the text that names the holders of what a blocked component waits for, as in `, held by b since step 2`.
static std::string describeHolders(const Run &run, const Run::ComponentStatus &leaf) {
  std::string text;
  for (const Run::ResourceWait &wait : run.resourceWaits) {
    if (wait.thread != leaf.name || wait.holders.empty() ||
        (leaf.kind == Run::ComponentStatus::Kind::Waits && wait.statement.isValid() &&
         wait.statement != leaf.source.range.Start))
      continue;
    const std::string &resource = run.displayNameOf(wait.resource);
    bool isNamed =
        leaf.awaitedComponents.size() == 1 && is_contained({resource, wait.resource}, leaf.awaitedComponents.front());
    text += text.empty() && isNamed ? ", held" : "; " + resource + " is held";
    ListSeparator separator(" and");
    for (const Run::ResourceWait::Holder &holder : wait.holders) {
      ArrayRef<Run::Step> done = ArrayRef(run.trace).take_front(holder.acquiringStep + 1);
      size_t number = lengthOf(done) - count_if(done, std::mem_fn(&Run::Step::isInitialChoice));
      text += StringRef(separator).str() + " by " + run.displayNameOf(holder.name) +
              (holder.name == leaf.name ? " itself" : "") + " since step " + std::to_string(number);
    }
  }
  return text;
}

static std::string describeWaitCycle(const Run &run, size_t most) {
  std::vector<std::string> names;
  for (size_t wait : run.waitCycle)
    names.push_back(run.displayNameOf(run.resourceWaits[wait].thread));
  if (names.size() - 1 > most) {
    names[most] = "(" + std::to_string(names.size() - most) + " more)";
    names.resize(most + 1);
  }
  return "a cycle, in which each waits for the next: " + join(names, " -> ") + " -> " + names.front();
}

/// Returns true if a component needs no line of its own in a deadlock report, because it is a held resource, such as a
/// lock, that the lines of the waiting threads already mention.
static bool isMerelyHeldResource(const Run &run, const Run::ComponentStatus &leaf) {
  if (any_of(run.resourceWaits, [&](const Run::ResourceWait &wait) { return wait.thread == leaf.name; }))
    return false;
  if (leaf.kind == Run::ComponentStatus::Kind::Idle)
    return any_of(run.resourceWaits, [&](const Run::ResourceWait &wait) { return wait.resource == leaf.name; });
  return run.waitCycle.size() > 1 &&
         any_of(run.waitCycle, [&](size_t wait) { return run.resourceWaits[wait].resource == leaf.name; });
}

std::vector<std::string> describeAccess(const Run::RacingAccess &access, const Run &run) {
  std::vector<std::string> lines{run.displayNameOf(access.thread) + (access.isWrite ? " writes " : " reads ") +
                                 access.accessedName + (access.isAtomic ? " atomically" : "") +
                                 atLineSuffix(access.source) +
                                 (access.statement.empty() ? "" : " in `" + access.statement + "`") + ", and holds " +
                                 (access.heldLocks.empty() ? "no lock" : join(access.heldLocks, ", "))};
  for (const std::string &call : access.callStack)
    lines.push_back("in " + call);
  return lines;
}

static std::vector<std::string> describeRace(std::string title, ArrayRef<Run::RacingAccess> accesses, const Run &run) {
  std::vector<std::string> lines{std::move(title)};
  for (const Run::RacingAccess &access : accesses)
    for (auto [number, line] : enumerate(describeAccess(access, run)))
      lines.push_back((number == 0 ? "  " : "    ") + line);
  return lines;
}

static std::string describeRaceLocations(const std::string &first, const std::string &second) {
  return first == second ? "at " + first : "between " + first + " and " + second;
}

std::vector<std::string> Run::describeOtherRaces(bool complete) const {
  constexpr size_t MaxRacesShownInFull = 2;
  std::vector<std::string> lines;
  for (auto [number, other] : enumerate(otherRaces)) {
    std::string title = "there is also a race on `" + other.front().accessedName + "`";
    if (complete || number < MaxRacesShownInFull)
      append_range(lines, describeRace(title + ":", other, *this));
    else
      lines.push_back(title + ", " + describeRaceLocations(other.front().source.text(), other.back().source.text()));
  }
  return lines;
}

std::vector<std::string> Run::describeEnding(bool complete) const {
  constexpr size_t MaxListedComponents = 12, MaxNameWidth = 32;
  if (!race.empty())
    return describeRace("in the race:", race, *this);
  if (failure)
    return {describeFailure(*failure)};
  if (condition)
    return {condition->describe()};
  if (ending == Ending::Ended && componentStatuses.empty())
    return {"the run has ended, and that is no deadlock"};
  if (componentStatuses.empty())
    return {};
  std::vector<const ComponentStatus *> stuck;
  std::vector<std::string> lines{ending == Ending::Deadlock ? "in the deadlock:" : "stuck for ever:"}, ended, idle;
  for (const ComponentStatus &leaf : make_filter_range(
           componentStatuses, [&](const ComponentStatus &one) { return !isMerelyHeldResource(*this, one); }))
    if (leaf.kind == ComponentStatus::Kind::Ended || leaf.kind == ComponentStatus::Kind::Idle)
      (leaf.kind == ComponentStatus::Kind::Ended ? ended : idle).push_back(displayNameOf(leaf.name));
    else
      stuck.push_back(&leaf);
  auto shorten = [&](auto &list) {
    size_t more = complete || list.size() <= MaxListedComponents + 1 ? 0 : list.size() - MaxListedComponents;
    list.resize(list.size() - more);
    return more == 0 ? "" : "and " + std::to_string(more) + " more";
  };
  std::string more = shorten(stuck);
  size_t width = 0;
  for (const ComponentStatus *leaf : stuck)
    width = std::max(width, std::min(displayNameOf(leaf->name).size(), MaxNameWidth));
  for (const ComponentStatus *leaf : stuck) {
    std::string name = displayNameOf(leaf->name);
    name.resize(std::max(width, name.size()), ' ');
    std::string cause = describeHolders(*this, *leaf);
    if (std::string values = cause.empty() ? describeBlockingValues(*this, *leaf) : ""; !values.empty())
      cause = ", with " + values;
    lines.push_back(join_items("", "  ", name, "  ", describeComponentStatus(*leaf), cause));
  }
  if (!more.empty())
    lines.push_back("  " + more + optionAdvice(" (--verbose shows all)"));
  if (waitCycle.size() > 1)
    lines.push_back("  " + describeWaitCycle(*this, complete ? SIZE_MAX : MaxListedComponents));
  for (auto [title, names] : {std::pair("  ended: ", &ended), std::pair("  idle: ", &idle)})
    if (more = shorten(*names); !names->empty())
      lines.push_back(title + join(*names, ", ") + (more.empty() ? "" : " ") + more);
  return lines;
}

static void resolveFileAndLine(const SourceMgr &sources, SourcePlace &place) {
  if (!place.range.isValid() || place.line != 0)
    return;
  PlacedDiagnostic found =
      toPlacedDiagnostic(sources, {Severity::Error, {place.range.Start, place.range.Start}, {}, {}});
  place.file = found.file;
  place.line = found.begin.line;
  place.isIncluded = sources.FindBufferContainingLoc(place.range.Start) != sources.getMainFileID();
}

void addSourceInfo(SourcePlace &place, Lowering &lowering) {
  resolveFileAndLine(lowering.theDiagnostics().sourceManager(), place);
}

void addSourceInfo(Run::Step &step, Lowering &lowering) {
  for (Run::Statement &statement : step.statements)
    addSourceInfo(statement.source, lowering);
}

/// Sets Valuation::isInternal for the variables of library functions. Those variables belong to the calling component,
/// so only their source location identifies them.
static void markLibraryVariables(Run &run, const SourceMgr &sources) {
  StringSet<> inner;
  for (const ProgramVariable &variable : run.programs->variables) {
    SourcePlace place{variable.range};
    resolveFileAndLine(sources, place);
    if (place.isIncluded && place.file.starts_with('<'))
      inner.insert(variable.name);
  }
  auto mark = [&](MutableArrayRef<Valuation> values) {
    for (Valuation &value : values)
      value.isInternal |= inner.contains(value.variable);
  };
  mark(run.initialValues);
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    mark(step.values);
}

/// Adds line numbers to the steps, and rewrites their texts in the terms of the source.
static void addSourceInfoToSteps(Run &run, const SourceMgr &sources) {
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle))
    for (Run::Statement &statement : step.statements)
      resolveFileAndLine(sources, statement.source);
  if (!run.programs)
    return;
  markLibraryVariables(run, sources);
  addMemberNames(run);
  useSourceSpelling(run);
  markFaultsOfChannels(run);
}

/// If the run fails in an argument of a call, makes the report quote the whole call instead of the argument.
/// Run::Step::action is left unchanged, because saved runs identify the step by it.
static void quoteWholeCall(Run &run, const Model &model) {
  SMRange argument = run.failure->source.range, call = callWithArgument(argument, model);
  if (!call.isValid())
    return;
  run.failure->statement = shortSourceText(call);
  if (!run.programs || run.trace.empty() || run.trace.back().programMove.movers.empty())
    return;
  const ProgramTransition &last = transitionAt(*run.programs, run.trace.back().programMove.movers.front());
  if (last.action.label == LabelTable::Tau && last.range.Start == argument.Start && last.range.End == argument.End) {
    Run::Step &step = run.trace.back();
    step.text = step.traceNotes.empty() ? last.withTraceNotes(run.failure->statement) : run.failure->statement;
  }
}

void addSourceInfo(ArrayRef<Run *> runs, Lowering &lowering) {
  const SourceMgr &sources = lowering.theDiagnostics().sourceManager();
  StringMap<std::vector<SourceState>> processes;
  for (Run *run : runs) {
    addSourceInfoToSteps(*run, sources);
    annotateOmittedChunks(*run, [&sources, unexpandedSystem = run->unexpandedSystem](Run &piece) {
      piece.unexpandedSystem = unexpandedSystem;
      addSourceInfoToSteps(piece, sources);
    });
    if (run->programs)
      markBookkeepingSteps(*run, lowering.theModel());
    if (run->failure) {
      addSourceInfo(run->failure->source, lowering);
      quoteWholeCall(*run, lowering.theModel());
    }
    if (run->condition) {
      addSourceInfo(run->condition->source, lowering);
      addSourceInfo(run->condition->decidingPartSource, lowering);
    }
    // A property process never blocks anything, so it is not listed among the blocked components.
    erase_if(run->componentStatuses,
             [&](const Run::ComponentStatus &leaf) { return isDeclaredProperty(leaf.process, lowering.theModel()); });
    for (Run::ComponentStatus &leaf : run->componentStatuses) {
      if (!leaf.process.empty()) {
        auto [states, isNew] = processes.try_emplace(leaf.process);
        if (isNew && leaf.stateCount <= tuning::MaxProcessStatesToName)
          states->second = sourceStatesOf(leaf.process, leaf.stateCount, lowering);
        bool isNamed = states->second.size() == leaf.stateCount;
        leaf.state =
            isNamed ? states->second[leaf.stateNumber].localProcessName : "state " + std::to_string(leaf.stateNumber);
        leaf.source.range = isNamed ? states->second[leaf.stateNumber].range : SMRange();
      }
      addSourceInfo(leaf.source, lowering);
    }
    findResourceWaits(*run, lowering.theModel());
  }
}

} // namespace tenon
