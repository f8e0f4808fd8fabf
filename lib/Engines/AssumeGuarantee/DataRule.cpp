//===- DataRule.cpp - Assume-guarantee proofs for programs with data ------===//

#include "tenon/Engines/AssumeGuarantee/DataRule.h"

#include "AssumptionCheck.h"
#include "MonitoredSystem.h"

#include "tenon/Engines/AssumeGuarantee/QuotedSteps.h"
#include "tenon/Engines/AssumeGuarantee/TraceLanguage.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Properties/Targets.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Converts a name to the identifier that printProgram() prints for it.
static std::string asIdentifier(std::string name) {
  std::ranges::replace_if(
      name, [](char c) { return !isAlnum(c); }, '_');
  return name.starts_with('_') ? "v" + name : name;
}

static void renameEvents(Program &program, const DenseMap<LabelId, LabelId> &names) {
  auto rename = [&](LabelId &label) {
    if (auto found = names.find(label); found != names.end())
      label = found->second;
  };
  for_each(program.events, rename);
  llvm::sort(program.events);
  for (ProgramTransition &transition : program.transitions)
    rename(transition.action.label);
}

/// Returns true if two components of the system (leaves) have the same program. Two threads spawned from one definition
/// have different programs, because each has its own start step.
static bool haveSameProgram(const SystemLeaf &leaf, const SystemLeaf &other) {
  return leaf.component ? other.component == leaf.component
                        : other.definition == leaf.definition && other.arguments == leaf.arguments;
}

static bool isIncomingCallStep(const ProgramTransition &step) {
  return isIncomingCall(step.action);
}

static bool isSameAction(const ProgramAction &own, const ProgramAction *their) {
  return their && own == *their;
}

/// Returns true if a component accepts calls of the same operations at every location, each as a self-loop. That is
/// false for a thread, which accepts no calls before its start or after a crash.
static bool acceptsSameCallsEverywhere(const Program &part) {
  auto offersAt = [&](Location at) { return make_filter_range(part.transitionsFrom(at), isIncomingCallStep); };
  for (Location at = 0; at < part.locations.size(); ++at)
    if (!std::equal(offersAt(at).begin(), offersAt(at).end(), offersAt(part.initial).begin(),
                    offersAt(part.initial).end(), [](const ProgramTransition &own, const ProgramTransition &first) {
                      return own.action == first.action && own.to == own.from;
                    }))
      return false;
  return true;
}

namespace {

/// Answers the queries of an automata learner about the traces of one component. The traces omit incoming calls of the
/// component's operations, which are always enabled.
class TraceTeacher : public Teacher {
public:
  TraceTeacher(const Program &part, const Budget &budget)
      : part(part), budget(budget), automaton(withoutIncomingCalls(part), alphabet) {}

  std::optional<bool> isMember(ArrayRef<Letter> word) override {
    return budget.exceeded() == Budget::Limit::None ? std::optional(automaton.accepts(word)) : std::nullopt;
  }

  /// Returns the first conjecture that contains all traces of the component, and that either satisfies `isEnough` or
  /// contains no other traces.
  Program learn(LearnerKind kind, function_ref<bool(const Program &)> isEnough, AssumeGuaranteeEvidence &result) {
    // Use the component itself as its assumption if a trace language cannot describe it. Traces show neither the steps
    // after which no accepting location is reachable, nor the locations at which operations can be called.
    if (part.initial == ErrorLocation || alphabet.size() == 0 || hasDeadPart(automaton) ||
        !acceptsSameCallsEverywhere(part))
      return part;
    Word letters;
    while (letters.size() < alphabet.size())
      letters.push_back(static_cast<Letter>(letters.size()));
    std::unique_ptr<Learner> learner = makeLearner(kind, *this, letters);
    Program found = part;
    while (const Dfa *conjecture = learner->conjecture()) {
      std::optional<Word> wrong = findAcceptedOutside(automaton, *conjecture);
      if (!wrong) {
        Program traces = programOf(*conjecture, alphabet, part);
        std::optional<TransitionSequence> more = findUnacceptedTrace(traces, part, isSameAction);
        if (!more || isEnough(withVariablesAndIncomingCalls(traces))) {
          found = withVariablesAndIncomingCalls(traces);
          break;
        }
        wrong.emplace();
        for (const ProgramTransition *step : *more)
          wrong->push_back(alphabet.letterOf(*step));
      }
      if (!learner->refine(*wrong))
        break;
    }
    *result.membershipQueries += learner->statistics().membershipQueries;
    *result.equivalenceQueries += learner->statistics().equivalenceQueries;
    return found;
  }

private:
  static Program withoutIncomingCalls(Program program) {
    erase_if(program.transitions, isIncomingCallStep);
    return program;
  }

  Program withVariablesAndIncomingCalls(Program traces) const {
    traces.variables = part.variables;
    for (ProgramTransition offer : make_filter_range(part.transitionsFrom(part.initial), isIncomingCallStep))
      for (Location at = 0; at < traces.locations.size(); ++at) {
        offer.from = offer.to = at;
        traces.transitions.push_back(offer);
      }
    std::ranges::stable_sort(traces.transitions, {}, &ProgramTransition::from);
    return traces;
  }

  const Program &part;
  const Budget &budget;
  TraceAlphabet alphabet;
  TraceAutomaton automaton;
};

/// One application of the assume-guarantee rule with data. A member function that returns false has reported an error.
class DataRule {
public:
  DataRule(const Question &question, Lowering &lowering, const VerifyOptions &options)
      : question(question), lowering(lowering), options(options), model(lowering.theModel()),
        budget(lowering.theBudget()), system(*model.findSystem(question.system)) {}

  /// Checks the `given` assumptions, or learns assumptions if none are given.
  std::optional<AssumeGuaranteeEvidence> run(ArrayRef<const ComponentModel *> given) {
    result.rule = given.empty() ? ruleName(Rule::AsymLearn) : "assumption";
    if (std::string why = whyDeclined(featuresOf(question.system, question.property, model), FeaturesOfDataRule);
        !why.empty()) {
      leaveUndecided(why);
      return std::move(result);
    }
    Lowered<void> lowered = lowerPartsAndMonitor();
    if (!lowered && lowered.error().isLimit())
      leaveUndecided(lowered.error().reason);
    else if (!lowered || !(given.empty() ? learnAssumptions() : checkGivenAssumptions(given)))
      return std::nullopt;
    return std::move(result);
  }

  SMRange unmatchedStepRange() const { return unmatchedRange; }

private:
  bool reportError(const Twine &message) {
    lowering.theDiagnostics().error(question.range(), message);
    return false;
  }

  Lowered<void> lowerPartsAndMonitor() {
    bool hasProperty = question.goalKind != Goal::Kind::ErrorFree;
    if (hasProperty && !model.findObserver(question.property) && !model.findDefinition(question.property)) {
      std::string goal = question.property.empty() ? "this goal" : "'" + question.property + "'";
      reportError("assumptions are for properties and observers, and " + goal + " is neither");
      return reportedErrors();
    }
    Lowered<SystemParts> lowered = lowerParts(system, lowering);
    if (!lowered)
      return std::unexpected(lowered.error());
    for (Program &part : lowered->programs)
      if (Lowered<void> copied = expandBindersWithinBudget(part, *lowered->terms, lowering); !copied)
        return copied;
    Lowered<ProgramSystem> joined = joinParts(system, *lowered, lowering);
    if (!joined)
      return std::unexpected(joined.error());
    wholeSystem = std::move(*joined);
    wholeSystem.reading = question.semantics.constraintSemantics;
    if (hasProperty)
      if (Lowered<void> watched = addMonitor(wholeSystem, system, question.property, question.observer(), lowering);
          !watched)
        return watched;
    // Copy the accepting locations back to the parts, because the monitor determines which traces an assumption must
    // contain.
    for (auto [part, joinedPart] : zip(lowered->programs, wholeSystem.components))
      for (auto [location, same] : zip(part.locations, joinedPart.locations))
        location.accepting = same.accepting;
    originalParts = partsWithAssumptions = std::move(*lowered);
    if (model.findObserver(question.property) &&
        !checkMonitorConstraints(wholeSystem, lowering.theDiagnostics(), budget))
      return reportedErrors();
    return {};
  }

  /// Returns the indices of the system's components (leaves) that pass the test. Skips buffers and shared variables,
  /// which belong to no side and are never replaced by an assumption.
  std::vector<size_t> leavesMatching(function_ref<bool(const SystemLeaf &)> test) const {
    std::vector<size_t> found;
    for (auto [i, leaf] : enumerate(system.leaves))
      if (!(leaf.component && (leaf.component->isBuffer || leaf.component->isShared)) && test(leaf))
        found.push_back(i);
    return found;
  }

  std::string namesOf(ArrayRef<size_t> leaves, StringRef separator) const {
    return join(map_range(leaves, [&](size_t i) { return system.leaves[i].name; }), separator);
  }

  bool appendLeavesOfSide(StringRef side, std::vector<size_t> &leaves) {
    for (StringRef name : llvm::split(side, '+')) {
      auto isMeant = [&](const SystemLeaf &leaf) { return isLeafNamed(leaf, name.trim(), model); };
      if (none_of(system.leaves, isMeant))
        return reportError("'" + name + "' is no component of '" + system.name + "', which has " +
                           namesOf(replaceableLeaves, ", "));
      append_range(leaves, leavesMatching(isMeant));
    }
    return true;
  }

  bool chooseLeavesToAbstract(std::vector<size_t> &covered) {
    if (replaceableLeaves.size() < 2)
      return reportError("'" + system.name + "' cannot be divided: it has a single component");
    if (options.split.items.size() == 1)
      return reportError("the split leaves '" + system.name + "' on one side; two or more are needed");
    std::vector<size_t> named;
    if (!all_of(options.split.items, [&](StringRef side) { return appendLeavesOfSide(side, named); }))
      return false;
    for (size_t i : replaceableLeaves)
      if (!options.split.items.empty() && count(named, i) != 1)
        return reportError("'" + system.leaves[i].name + "' is on " +
                           (is_contained(named, i) ? "two sides" : "no side") + " of the split");
    if (!options.assume.empty())
      return appendLeavesOfSide(options.assume, covered);
    if (!options.split.items.empty())
      return all_of(drop_begin(options.split.items), [&](StringRef side) { return appendLeavesOfSide(side, covered); });
    covered = leavesMatching([](const SystemLeaf &leaf) { return leaf.component && leaf.topLevelOperandIndex > 0; });
    if (covered.empty())
      covered =
          leavesMatching([](const SystemLeaf &leaf) { return !leaf.isProperty && leaf.topLevelOperandIndex > 0; });
    if (covered.empty())
      covered = {leavesMatching([](const SystemLeaf &leaf) { return leaf.component != nullptr; }).back()};
    return true;
  }

  std::string textOf(const ProgramTransition &step, const Program &part) const {
    return describeAction(step.action, step.action.isCompound ? step.shownText() : "", *model.labels,
                          [&](VariableId id) { return part.variables[id].name; });
  }

  /// Returns the *stem* of a component's assumption: the `P` in the name `PAssumption`. When a saved assumption is
  /// loaded, its stem selects the components that it describes.
  std::string assumptionNameStem(const SystemLeaf &leaf) const {
    if (leaf.component)
      return asIdentifier(leaf.component->name);
    bool hasVariants = any_of(system.leaves, [&](const SystemLeaf &other) {
      return other.definition == leaf.definition && !haveSameProgram(leaf, other);
    });
    return asIdentifier(hasVariants ? leaf.operandName(*model.labels, 0) : leaf.definition);
  }

  std::vector<size_t> leavesWithStem(StringRef stem) const {
    return leavesMatching([&](const SystemLeaf &leaf) { return assumptionNameStem(leaf) == stem; });
  }

  /// Returns the name of a component's assumption, such as `PAssumption`. In a file with a single assumption, that name
  /// means all instances of P, whatever their arguments. So a single assumption about only some is called
  /// `P_Assumption`.
  std::string assumptionNameOf(const SystemLeaf &leaf, bool isSingle) const {
    std::string stem = assumptionNameStem(leaf);
    bool hasVariants = any_of(system.leaves, [&](const SystemLeaf &other) {
      return other.definition == leaf.definition && assumptionNameStem(other) != stem;
    });
    return stem + (isSingle && hasVariants && stem == asIdentifier(leaf.definition) ? "_Assumption" : "Assumption");
  }

  /// Returns a numbered name, such as `PAssumption2`, for a component that needs another assumption than the first one
  /// that `PAssumption` would describe. The number is its position among those components.
  std::string numberedAssumptionName(size_t leaf) const {
    std::vector<size_t> namesakes = leavesWithStem(assumptionNameStem(system.leaves[leaf]));
    auto first = find_if(namesakes, [&](size_t i) { return haveSameProgram(system.leaves[leaf], system.leaves[i]); });
    return assumptionNameOf(system.leaves[leaf], /*isSingle=*/false) + std::to_string(first - namesakes.begin() + 1);
  }

  /// Returns true if a component cannot use this name as a plain action, because it belongs to a channel, an operation
  /// or a mutex.
  bool isReservedActionName(LabelPath action) const {
    auto isOfChannel = [&](const ChannelModel &channel) {
      LabelPath name = model.labels->path(channel.label);
      return action == name || (startsWith(action, name) && (channel.message || channel.buffer) &&
                                channel.valuesNamed(action.drop_front(name.size())));
    };
    auto isOfMutex = [&](const ProgramVariable &variable) {
      return variable.sourcePath && variable.sourcePath->isMutex &&
             variable.sourcePath->variableName == action.front().text();
    };
    return any_of(model.channels, isOfChannel) || any_of(wholeSystem.variables, isOfMutex);
  }

  /// Maps each reserved action `c` of a process to a substitute, `on.c`. The assumption about a process is printed as a
  /// component, which cannot use reserved actions.
  DenseMap<LabelId, LabelId> reservedActionSubstitutes(size_t leaf) const {
    DenseMap<LabelId, LabelId> spellings;
    if (system.leaves[leaf].component)
      return spellings;
    ArrayRef<LabelId> events = originalParts.programs[leaf].events;
    std::string prefix = "on";
    auto hasPrefix = [&](LabelId event) { return model.labels->path(event).front().text() == prefix; };
    while (isReservedActionName(PathPart(prefix)) || any_of(events, hasPrefix))
      prefix += '_';
    for (LabelId event : events)
      if (isReservedActionName(model.labels->path(event)))
        spellings[event] = model.labels->prefixed(PathPart(prefix), event);
    return spellings;
  }

  std::string assumptionSource(size_t leaf, std::string name) const {
    Program assumption = partsWithAssumptions.programs[leaf];
    assumption.name = std::move(name);
    renameEvents(assumption, reservedActionSubstitutes(leaf));
    std::string comments =
        QuotedSteps(originalParts.programs[leaf], *model.labels).quoteUnprintableSteps(assumption, wholeSystem);
    return comments + printPart(std::move(assumption), model);
  }

  void reportAssumption(size_t leaf, const std::string &name) {
    const Program &assumption = partsWithAssumptions.programs[leaf];
    AssumptionReport &added = result.assumptions.emplace_back();
    added.satisfyingPart = system.leaves[leaf].definition;
    added.automaton.name = name;
    added.automaton.stateCount = assumption.locations.size();
    added.automaton.transitionCount = assumption.transitions.size();
    for (const ProgramTransition &step : assumption.transitions)
      if (std::string text = textOf(step, assumption); !is_contained(added.automaton.alphabet, text))
        added.automaton.alphabet.push_back(text);
    added.automaton.source = assumptionSource(leaf, name);
  }

  /// Reports the learned assumptions. Components with the same stem (the `P` in `PAssumption`) share one report if
  /// their assumptions have the same source text.
  void reportLearnedAssumptions(ArrayRef<size_t> learned) {
    StringMap<std::string> firstSources;
    // The components whose assumptions are reported, each with whether it is the first to use its assumption's name.
    std::vector<std::pair<size_t, bool>> distinct;
    for (size_t leaf : learned) {
      std::string stem = assumptionNameStem(system.leaves[leaf]), source = assumptionSource(leaf, stem);
      if (auto [first, isFirst] = firstSources.try_emplace(stem, source); isFirst || first->second != source)
        distinct.emplace_back(leaf, isFirst);
    }
    for (auto [leaf, isFirst] : distinct)
      reportAssumption(leaf, isFirst ? assumptionNameOf(system.leaves[leaf], distinct.size() == 1)
                                     : numberedAssumptionName(leaf));
  }

  /// Checks premise 1: the system composed of the programs in `with` satisfies the property. A nonzero `maxSets` limits
  /// the check to that many sets of states, and leaves `result` unchanged unless lowering fails.
  ProgramAnswer checkPropertyWithParts(const SystemParts &with, size_t maxSets = 0) {
    ProgramSystem trial = wholeSystem;
    Lowered<ProgramSystem> joined = joinParts(system, with, lowering);
    if (!joined) {
      leaveUndecided(joined.error().reason);
      return {};
    }
    trial.components = std::move(joined->components);
    adaptComponentsToMonitor(trial);
    ProgramCheckOptions how;
    how.jobs = options.jobs;
    how.maxStateSets = maxSets;
    how.wantInvariant = options.certify && maxSets == 0;
    ProgramAnswer answer = checkProgram(trial, how, budget);
    if (maxSets != 0)
      return answer;
    result.verdict = answer.verdict;
    result.reason = answer.reason;
    result.unconfirmed = answer.unconfirmed;
    result.certified.reset();
    if (options.certify && answer.verdict == Verdict::Holds) {
      if (answer.invariant)
        result.certified = certifyInvariant(trial, how.goal, *answer.invariant, budget);
      if (!result.certified)
        markUnconfirmed(result, Verdict::Holds,
                        "was not certified: the queries about the invariant are too hard, or there is no time");
    }
    return answer;
  }

  void leaveUndecided(std::string reason) {
    result.verdict = Verdict::Unknown;
    result.reason = std::move(reason);
    result.unconfirmed.reset();
  }

  /// Checks the original system without assumptions, so that a counterexample is the one that `tenon check` shows.
  void checkWholeSystem() {
    ProgramAnswer answer = checkPropertyWithParts(originalParts);
    if (!answer.run)
      return;
    result.counterexample = runOf(wholeSystem, *answer.run);
    if (result.counterexample->failingComponent != question.property)
      result.reason = "the system itself reaches ERROR, in " + result.counterexample->failingComponent;
    if (options.certify)
      result.certified = !answer.run->replay.problem && answer.run->replay.isViolation;
  }

  bool learnAssumptions() {
    // Limit the effort per conjecture, because one that is too weak can be much harder to check than the system.
    std::vector<size_t> side, covered, learned, done;
    if (!chooseLeavesToAbstract(side))
      return false;
    // Also replace all components whose assumptions would get the same name, because a saved assumption is applied to
    // all of them when it is loaded again.
    for (size_t leaf : side)
      append_range(covered, leavesWithStem(assumptionNameStem(system.leaves[leaf])));
    result.membershipQueries = result.equivalenceQueries = 0;
    for (size_t first : covered) {
      if (is_contained(done, first))
        continue;
      const SystemLeaf &leaf = system.leaves[first];
      std::vector<size_t> copies =
          leavesMatching([&](const SystemLeaf &other) { return haveSameProgram(leaf, other); });
      auto place = [&](const Program &assumption) -> const SystemParts & {
        for (size_t i : copies)
          partsWithAssumptions.programs[i] = assumption;
        return partsWithAssumptions;
      };
      auto isEnough = [&](const Program &one) {
        return checkPropertyWithParts(place(one), tuning::MaxStateSetsPerConjecture).verdict == Verdict::Holds;
      };
      place(TraceTeacher(originalParts.programs[first], budget).learn(options.learning.learner, isEnough, result));
      learned.push_back(first);
      append_range(done, copies);
    }
    reportLearnedAssumptions(learned);
    result.iterations = result.equivalenceQueries;
    result.notes.push_back("assumption about: " + namesOf(done, " || "));
    // The learner should guarantee premise 2 (each part satisfies its assumption), but check it independently.
    auto breaksAssumption = [&](size_t i) {
      return findUnacceptedTrace(originalParts.programs[i], partsWithAssumptions.programs[i], isSameAction).has_value();
    };
    if (any_of(done, breaksAssumption) || checkPropertyWithParts(partsWithAssumptions).verdict != Verdict::Holds) {
      result.assumptions.clear();
      checkWholeSystem();
    }
    return true;
  }

  /// Replaces the program of a leaf by a user's assumption, which takes over the leaf's variables and alphabet.
  bool substituteGivenAssumption(const ComponentModel &given, size_t leaf) {
    std::optional<Program> assumption = lowering.program(given, *originalParts.terms, {});
    if (!assumption)
      return false;
    if (Lowered<void> copied = expandBindersWithinBudget(*assumption, *originalParts.terms, lowering); !copied) {
      reportError(copied.error().reason);
      return false;
    }
    DenseMap<LabelId, LabelId> meanings;
    for (auto [event, spelling] : reservedActionSubstitutes(leaf))
      meanings[spelling] = event;
    renameEvents(*assumption, meanings);
    Program &part = partsWithAssumptions.programs[leaf];
    std::vector<VariableId> ids;
    for (const ProgramVariable &variable : assumption->variables) {
      auto same = find_if(part.variables, [&](const ProgramVariable &other) {
        return asIdentifier(other.name) == asIdentifier(variable.name) && other.sort == variable.sort &&
               other.isShared == variable.isShared;
      });
      // The variable's range must match too if the assumption has compound steps, whose terms already contain the range
      // checks.
      if (same == part.variables.end() ||
          (given.extended.isValid() && (same->low != variable.low || same->high != variable.high)))
        return reportError("the assumption is about a variable '" + variable.name + "', which '" +
                           system.leaves[leaf].name + "' does not have with this type");
      ids.push_back(static_cast<VariableId>(same - part.variables.begin()));
    }
    part.initial = assumption->initial;
    part.locations = std::move(assumption->locations);
    part.transitions = std::move(assumption->transitions);
    QuotedSteps quoted(originalParts.programs[leaf], *model.labels);
    erase_if(part.transitions, [&](const ProgramTransition &t) {
      return t.action.label != LabelTable::Tau && !quoted.stepOf(t.action.label) &&
             !is_contained(t.action.communicates() ? part.channels : part.events, t.action.label);
    });
    for (ProgramTransition &transition : part.transitions) {
      if (const ProgramTransition *step = quoted.stepOf(transition.action.label))
        transition.action = step->action;
      else
        transition.action.renumber(*originalParts.terms, [&](VariableId id) { return ids[id]; });
    }
    return true;
  }

  /// Returns the components that the assumption called `name` describes, judging only by that name. `given` lists all
  /// the user's assumptions, including this one.
  std::vector<size_t> leavesOfAssumptionName(StringRef name, ArrayRef<const ComponentModel *> given) const {
    bool isSingle = given.size() == 1;
    if (isSingle && !name.ends_with("_Assumption"))
      return {};
    std::vector<size_t> leaves;
    for (size_t leaf : replaceableLeaves) {
      std::string own = numberedAssumptionName(leaf);
      if (none_of(given, [&](const ComponentModel *one) { return one->declaredName == own; }))
        own = assumptionNameOf(system.leaves[leaf], isSingle);
      if (own == name)
        leaves.push_back(leaf);
    }
    // Saved files may also use `P_Assumption` for several threads that are spawned from one definition.
    return leaves.empty() && isSingle && name.consume_back("_Assumption") ? leavesWithStem(name) : leaves;
  }

  bool checkGivenAssumptions(ArrayRef<const ComponentModel *> given) {
    std::vector<size_t> covered;
    for (const ComponentModel *assumption : given) {
      StringRef name = assumption->declaredName;
      std::vector<size_t> leaves = leavesOfAssumptionName(name, given);
      name.consume_back("Assumption");
      if ((leaves.empty() &&
           !appendLeavesOfSide(given.size() > 1 || options.assume.empty() ? name : options.assume, leaves)) ||
          !all_of(leaves, [&](size_t i) { return substituteGivenAssumption(*assumption, i); }))
        return false;
      if (leaves.empty())
        return reportError("an assumption cannot be about a buffer");
      reportAssumption(leaves.front(), assumption->declaredName);
      append_range(covered, leaves);
    }
    bool mayFailUnseen = false;
    for (size_t i : covered) {
      const Program &part = originalParts.programs[i];
      if (std::optional<TransitionSequence> row =
              findUnimpliedTrace(part, partsWithAssumptions.programs[i], wholeSystem, budget)) {
        std::string steps = join(map_range(*row, [&](const auto *step) { return textOf(*step, part); }), ", ");
        Budget::Limit limit = budget.exceeded();
        if (!row->empty())
          unmatchedRange = row->back()->range;
        leaveUndecided(limit != Budget::Limit::None ? budget.describe(limit)
                       : !hasSolver()               ? needsSolver()
                                      : system.leaves[i].definition + " does not keep to the assumption: it does " +
                                            (steps.empty() ? "nothing, and accepts that" : steps));
        return true;
      }
      TraceAlphabet alphabet;
      mayFailUnseen |= hasDeadPart(TraceAutomaton(part, alphabet));
    }
    if (checkPropertyWithParts(partsWithAssumptions).verdict == Verdict::Violated)
      leaveUndecided("the assumption does not prove it: the rest of the system violates the property with it");
    else if (mayFailUnseen)
      checkWholeSystem();
    return true;
  }

  const Question &question;
  Lowering &lowering;
  const VerifyOptions &options;
  const Model &model;
  const Budget &budget;
  const SystemModel &system;
  std::vector<size_t> replaceableLeaves = leavesMatching([](const SystemLeaf &) { return true; });
  SystemParts originalParts,
      partsWithAssumptions; ///< The original parts, and a copy in which assumptions replace some of them.
  ProgramSystem wholeSystem;
  AssumeGuaranteeEvidence result;
  SMRange unmatchedRange; ///< The source range of the step at which a part violates its given assumption.
};

} // namespace

std::optional<AssumeGuaranteeEvidence> verifyWithData(const Question &question, Lowering &lowering,
                                                      const VerifyOptions &options,
                                                      ArrayRef<const ComponentModel *> given, SMRange *unmatched) {
  DataRule rule(question, lowering, options);
  std::optional<AssumeGuaranteeEvidence> result = rule.run(given);
  if (unmatched)
    *unmatched = rule.unmatchedStepRange();
  return result;
}

} // namespace tenon
