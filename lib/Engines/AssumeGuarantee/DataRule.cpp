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
static bool isCopy(const SystemLeaf &leaf, const SystemLeaf &other) {
  return leaf.component ? other.component == leaf.component
                        : other.definition == leaf.definition && other.arguments == leaf.arguments;
}

static bool isOfferingStep(const ProgramTransition &step) {
  return isOfferedOperation(step.action);
}

static bool isSameAction(const ProgramAction &own, const ProgramAction *their) {
  return their && own == *their;
}

/// Returns true if a component accepts calls of the same operations at every location, each as a self-loop. That is false
/// for a thread, which accepts no calls before its start or after a crash.
static bool hasConstantOffers(const Program &part) {
  auto offersAt = [&](Location at) { return make_filter_range(part.from(at), isOfferingStep); };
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
      : part(part), budget(budget), automaton(withoutOffers(part), alphabet) {}

  std::optional<bool> isMember(ArrayRef<Letter> word) override {
    return budget.exceeded() == Budget::Limit::None ? std::optional(automaton.accepts(word)) : std::nullopt;
  }

  /// Returns the first conjecture that contains all traces of the component, and that either satisfies `isEnough` or
  /// contains no other traces.
  Program learn(LearnerKind kind, function_ref<bool(const Program &)> isEnough, RuleEvidence &result) {
    // Use the component itself as its assumption if a trace language cannot describe it. Traces show neither the steps after
    // which no accepting location is reachable, nor the locations at which operations can be called.
    if (part.initial == ErrorLocation || alphabet.size() == 0 || hasDeadPart(automaton) || !hasConstantOffers(part))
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
        if (!more || isEnough(completed(traces))) {
          found = completed(traces);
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
  static Program withoutOffers(Program program) {
    erase_if(program.transitions, isOfferingStep);
    return program;
  }

  Program completed(Program traces) const {
    traces.variables = part.variables;
    for (ProgramTransition offer : make_filter_range(part.from(part.initial), isOfferingStep))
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
  std::optional<RuleEvidence> run(ArrayRef<const ComponentModel *> given) {
    result.rule = given.empty() ? ruleName(Rule::AsymLearn) : "assumption";
    if (std::string why = whyDeclined(featuresOf(question.system, question.property, model), FeaturesOfDataRule);
        !why.empty()) {
      leaveUndecided(why);
      return std::move(result);
    }
    Lowered<void> lowered = lower();
    if (!lowered && lowered.error().isLimit())
      leaveUndecided(lowered.error().reason);
    else if (!lowered || !(given.empty() ? learn() : check(given)))
      return std::nullopt;
    return std::move(result);
  }

  SMRange unmatchedStep() const { return unmatched; }

private:
  bool refuse(const Twine &message) {
    lowering.theDiagnostics().error(question.range(), message);
    return false;
  }

  Lowered<void> lower() {
    bool hasProperty = question.aim != Goal::Kind::ErrorFree;
    if (hasProperty && !model.findObserver(question.property) && !model.findDefinition(question.property)) {
      std::string goal = question.property.empty() ? "this goal" : "'" + question.property + "'";
      refuse("assumptions are for properties and observers, and " + goal + " is neither");
      return reportedErrors();
    }
    Lowered<SystemParts> lowered = lowerParts(system, lowering);
    if (!lowered)
      return std::unexpected(lowered.error());
    for (Program &part : lowered->programs)
      if (Lowered<void> copied = expandWithinBudget(part, *lowered->terms, lowering); !copied)
        return copied;
    Lowered<ProgramSystem> joined = joinParts(system, *lowered, lowering);
    if (!joined)
      return std::unexpected(joined.error());
    whole = std::move(*joined);
    whole.reading = question.meaning.reading;
    if (hasProperty)
      if (Lowered<void> watched = addMonitor(whole, system, question.property, question.observer(), lowering);
          !watched)
        return watched;
    // Copy the accepting locations back to the parts, because the monitor determines which traces an assumption must
    // contain.
    for (auto [part, joinedPart] : zip(lowered->programs, whole.components))
      for (auto [location, same] : zip(part.locations, joinedPart.locations))
        location.accepting = same.accepting;
    parts = assumed = std::move(*lowered);
    if (model.findObserver(question.property) && !checkMonitorConstraints(whole, lowering.theDiagnostics(), budget))
      return reportedErrors();
    return {};
  }

  /// Returns the indices of the system's components (leaves) that pass the test. Skips buffers and shared variables,
  /// which belong to no side and are never replaced by an assumption.
  std::vector<size_t> leavesWith(function_ref<bool(const SystemLeaf &)> test) const {
    std::vector<size_t> found;
    for (auto [i, leaf] : enumerate(system.leaves))
      if (!(leaf.component && (leaf.component->isBuffer || leaf.component->isShared)) && test(leaf))
        found.push_back(i);
    return found;
  }

  std::string namesOf(ArrayRef<size_t> leaves, StringRef separator) const {
    return join(map_range(leaves, [&](size_t i) { return system.leaves[i].name; }), separator);
  }

  bool addSide(StringRef side, std::vector<size_t> &leaves) {
    for (StringRef name : llvm::split(side, '+')) {
      auto isMeant = [&](const SystemLeaf &leaf) { return isLeafNamed(leaf, name.trim(), model); };
      if (none_of(system.leaves, isMeant))
        return refuse("'" + name + "' is no component of '" + system.name + "', which has " + namesOf(all, ", "));
      append_range(leaves, leavesWith(isMeant));
    }
    return true;
  }

  bool divide(std::vector<size_t> &covered) {
    if (all.size() < 2)
      return refuse("'" + system.name + "' cannot be divided: it has a single component");
    if (options.split.items.size() == 1)
      return refuse("the split leaves '" + system.name + "' on one side; two or more are needed");
    std::vector<size_t> named;
    if (!all_of(options.split.items, [&](StringRef side) { return addSide(side, named); }))
      return false;
    for (size_t i : all)
      if (!options.split.items.empty() && count(named, i) != 1)
        return refuse("'" + system.leaves[i].name + "' is on " + (is_contained(named, i) ? "two sides" : "no side") +
                      " of the split");
    if (!options.assume.empty())
      return addSide(options.assume, covered);
    if (!options.split.items.empty())
      return all_of(drop_begin(options.split.items), [&](StringRef side) { return addSide(side, covered); });
    covered = leavesWith([](const SystemLeaf &leaf) { return leaf.component && leaf.operand > 0; });
    if (covered.empty())
      covered = leavesWith([](const SystemLeaf &leaf) { return !leaf.isProperty && leaf.operand > 0; });
    if (covered.empty())
      covered = {leavesWith([](const SystemLeaf &leaf) { return leaf.component != nullptr; }).back()};
    return true;
  }

  std::string textOf(const ProgramTransition &step, const Program &part) const {
    return describeAction(step.action, step.action.isCompound ? step.shownText() : "", *model.labels,
                          [&](VariableId id) { return part.variables[id].name; });
  }

  /// Returns the *stem* of a component's assumption: the `P` in the name `PAssumption`. When a saved assumption is loaded,
  /// its stem selects the components that it describes.
  std::string stemOf(const SystemLeaf &leaf) const {
    if (leaf.component)
      return asIdentifier(leaf.component->name);
    bool hasVariants = any_of(system.leaves, [&](const SystemLeaf &other) {
      return other.definition == leaf.definition && !isCopy(leaf, other);
    });
    return asIdentifier(hasVariants ? leaf.operandName(*model.labels, 0) : leaf.definition);
  }

  std::vector<size_t> leavesWithStem(StringRef stem) const {
    return leavesWith([&](const SystemLeaf &leaf) { return stemOf(leaf) == stem; });
  }

  /// Returns the name of a component's assumption, such as `PAssumption`. In a file with a single assumption, that name
  /// means all instances of P, whatever their arguments. So a single assumption about only some is called `P_Assumption`.
  std::string assumptionNameOf(const SystemLeaf &leaf, bool isSingle) const {
    std::string stem = stemOf(leaf);
    bool hasVariants = any_of(system.leaves, [&](const SystemLeaf &other) {
      return other.definition == leaf.definition && stemOf(other) != stem;
    });
    return stem + (isSingle && hasVariants && stem == asIdentifier(leaf.definition) ? "_Assumption" : "Assumption");
  }

  /// Returns a numbered name, such as `PAssumption2`, for a component that needs another assumption than the first one that
  /// `PAssumption` would describe. The number is its position among those components.
  std::string numberedNameOf(size_t leaf) const {
    std::vector<size_t> namesakes = leavesWithStem(stemOf(system.leaves[leaf]));
    auto first = find_if(namesakes, [&](size_t i) { return isCopy(system.leaves[leaf], system.leaves[i]); });
    return assumptionNameOf(system.leaves[leaf], /*isSingle=*/false) + std::to_string(first - namesakes.begin() + 1);
  }

  /// Returns true if a component cannot use this name as a plain action, because it belongs to a channel, an operation
  /// or a mutex.
  bool isReserved(LabelPath action) const {
    auto isOfChannel = [&](const ChannelModel &channel) {
      LabelPath name = model.labels->path(channel.label);
      return action == name || (startsWith(action, name) && (channel.message || channel.buffer) &&
                                channel.valuesNamed(action.drop_front(name.size())));
    };
    auto isOfMutex = [&](const ProgramVariable &variable) {
      return variable.written && variable.written->isMutex && variable.written->root == action.front().text();
    };
    return any_of(model.channels, isOfChannel) || any_of(whole.variables, isOfMutex);
  }

  /// Maps each reserved action `c` of a process to a substitute, `on.c`. The assumption about a process is printed as a
  /// component, which cannot use reserved actions.
  DenseMap<LabelId, LabelId> spellingsOf(size_t leaf) const {
    DenseMap<LabelId, LabelId> spellings;
    if (system.leaves[leaf].component)
      return spellings;
    ArrayRef<LabelId> events = parts.programs[leaf].events;
    std::string prefix = "on";
    auto hasPrefix = [&](LabelId event) { return model.labels->path(event).front().text() == prefix; };
    while (isReserved(PathPart(prefix)) || any_of(events, hasPrefix))
      prefix += '_';
    for (LabelId event : events)
      if (isReserved(model.labels->path(event)))
        spellings[event] = model.labels->prefixed(PathPart(prefix), event);
    return spellings;
  }

  std::string sourceOf(size_t leaf, std::string name) const {
    Program assumption = assumed.programs[leaf];
    assumption.name = std::move(name);
    renameEvents(assumption, spellingsOf(leaf));
    std::string comments = QuotedSteps(parts.programs[leaf], *model.labels).quoteUnprintableSteps(assumption, whole);
    return comments + printPart(std::move(assumption), model);
  }

  void report(size_t leaf, const std::string &name) {
    const Program &assumption = assumed.programs[leaf];
    AssumptionReport &added = result.assumptions.emplace_back();
    added.about = system.leaves[leaf].definition;
    added.automaton.name = name;
    added.automaton.states = assumption.locations.size();
    added.automaton.transitions = assumption.transitions.size();
    for (const ProgramTransition &step : assumption.transitions)
      if (std::string text = textOf(step, assumption); !is_contained(added.automaton.alphabet, text))
        added.automaton.alphabet.push_back(text);
    added.automaton.source = sourceOf(leaf, name);
  }

  /// Reports the learned assumptions. Components with the same stem (the `P` in `PAssumption`) share one report if their
  /// assumptions have the same source text.
  void reportLearned(ArrayRef<size_t> learned) {
    StringMap<std::string> firstSources;
    // The components whose assumptions are reported, each with whether it is the first to use its assumption's name.
    std::vector<std::pair<size_t, bool>> distinct;
    for (size_t leaf : learned) {
      std::string stem = stemOf(system.leaves[leaf]), source = sourceOf(leaf, stem);
      if (auto [first, isFirst] = firstSources.try_emplace(stem, source); isFirst || first->second != source)
        distinct.emplace_back(leaf, isFirst);
    }
    for (auto [leaf, isFirst] : distinct)
      report(leaf, isFirst ? assumptionNameOf(system.leaves[leaf], distinct.size() == 1) : numberedNameOf(leaf));
  }

  /// Checks premise 1: the system composed of the programs in `with` satisfies the property. A nonzero `maxSets` limits the
  /// check to that many sets of states, and leaves `result` unchanged unless lowering fails.
  ProgramAnswer decide(const SystemParts &with, size_t maxSets = 0) {
    ProgramSystem trial = whole;
    Lowered<ProgramSystem> joined = joinParts(system, with, lowering);
    if (!joined) {
      leaveUndecided(joined.error().reason);
      return {};
    }
    trial.components = std::move(joined->components);
    adaptToMonitor(trial);
    ProgramCheckOptions how;
    how.jobs = options.jobs;
    how.maxSets = maxSets;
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
  void decideWhole() {
    ProgramAnswer answer = decide(parts);
    if (!answer.run)
      return;
    result.counterexample = runOf(whole, *answer.run);
    if (result.counterexample->culprit != question.property)
      result.reason = "the system itself reaches ERROR, in " + result.counterexample->culprit;
    if (options.certify)
      result.certified = !answer.run->replay.problem && answer.run->replay.isViolation;
  }

  bool learn() {
    // Limit the effort per conjecture, because one that is too weak can be much harder to check than the system.
    constexpr size_t SetsForConjecture = 50;
    std::vector<size_t> side, covered, learned, done;
    if (!divide(side))
      return false;
    // Also replace all components whose assumptions would get the same name, because a saved assumption is applied to all of
    // them when it is loaded again.
    for (size_t leaf : side)
      append_range(covered, leavesWithStem(stemOf(system.leaves[leaf])));
    result.membershipQueries = result.equivalenceQueries = 0;
    for (size_t first : covered) {
      if (is_contained(done, first))
        continue;
      const SystemLeaf &leaf = system.leaves[first];
      std::vector<size_t> copies = leavesWith([&](const SystemLeaf &other) { return isCopy(leaf, other); });
      auto place = [&](const Program &assumption) -> const SystemParts & {
        for (size_t i : copies)
          assumed.programs[i] = assumption;
        return assumed;
      };
      auto isEnough = [&](const Program &one) {
        return decide(place(one), SetsForConjecture).verdict == Verdict::Holds;
      };
      place(TraceTeacher(parts.programs[first], budget).learn(options.learning.learner, isEnough, result));
      learned.push_back(first);
      append_range(done, copies);
    }
    reportLearned(learned);
    result.iterations = result.equivalenceQueries;
    result.notes.push_back("assumption about: " + namesOf(done, " || "));
    // The learner should guarantee premise 2 (each part satisfies its assumption), but check it independently.
    auto breaksAssumption = [&](size_t i) {
      return findUnacceptedTrace(parts.programs[i], assumed.programs[i], isSameAction).has_value();
    };
    if (any_of(done, breaksAssumption) || decide(assumed).verdict != Verdict::Holds) {
      result.assumptions.clear();
      decideWhole();
    }
    return true;
  }

  /// Replaces the program of a leaf by a user's assumption, which takes over the leaf's variables and alphabet.
  bool placeGiven(const ComponentModel &given, size_t leaf) {
    std::optional<Program> assumption = lowering.program(given, *parts.terms, {});
    if (!assumption)
      return false;
    if (Lowered<void> copied = expandWithinBudget(*assumption, *parts.terms, lowering); !copied) {
      refuse(copied.error().reason);
      return false;
    }
    DenseMap<LabelId, LabelId> meanings;
    for (auto [event, spelling] : spellingsOf(leaf))
      meanings[spelling] = event;
    renameEvents(*assumption, meanings);
    Program &part = assumed.programs[leaf];
    std::vector<VariableId> ids;
    for (const ProgramVariable &variable : assumption->variables) {
      auto same = find_if(part.variables, [&](const ProgramVariable &other) {
        return asIdentifier(other.name) == asIdentifier(variable.name) && other.sort == variable.sort &&
               other.isShared == variable.isShared;
      });
      // The variable's range must match too if the assumption has compound steps, whose terms already contain the range checks.
      if (same == part.variables.end() ||
          (given.extended.isValid() && (same->low != variable.low || same->high != variable.high)))
        return refuse("the assumption is about a variable '" + variable.name + "', which '" + system.leaves[leaf].name +
                      "' does not have with this type");
      ids.push_back(static_cast<VariableId>(same - part.variables.begin()));
    }
    part.initial = assumption->initial;
    part.locations = std::move(assumption->locations);
    part.transitions = std::move(assumption->transitions);
    QuotedSteps quoted(parts.programs[leaf], *model.labels);
    erase_if(part.transitions, [&](const ProgramTransition &t) {
      return t.action.label != LabelTable::Tau && !quoted.stepOf(t.action.label) &&
             !is_contained(t.action.communicates() ? part.channels : part.events, t.action.label);
    });
    for (ProgramTransition &transition : part.transitions) {
      if (const ProgramTransition *step = quoted.stepOf(transition.action.label))
        transition.action = step->action;
      else
        transition.action.renumber(*parts.terms, [&](VariableId id) { return ids[id]; });
    }
    return true;
  }

  /// Returns the components that the assumption called `name` describes, judging only by that name. `given` lists all the
  /// user's assumptions, including this one.
  std::vector<size_t> leavesNamedBy(StringRef name, ArrayRef<const ComponentModel *> given) const {
    bool isSingle = given.size() == 1;
    if (isSingle && !name.ends_with("_Assumption"))
      return {};
    std::vector<size_t> leaves;
    for (size_t leaf : all) {
      std::string own = numberedNameOf(leaf);
      if (none_of(given, [&](const ComponentModel *one) { return one->declaredName == own; }))
        own = assumptionNameOf(system.leaves[leaf], isSingle);
      if (own == name)
        leaves.push_back(leaf);
    }
    // Saved files may also use `P_Assumption` for several threads that are spawned from one definition.
    return leaves.empty() && isSingle && name.consume_back("_Assumption") ? leavesWithStem(name) : leaves;
  }

  bool check(ArrayRef<const ComponentModel *> given) {
    std::vector<size_t> covered;
    for (const ComponentModel *assumption : given) {
      StringRef name = assumption->declaredName;
      std::vector<size_t> leaves = leavesNamedBy(name, given);
      name.consume_back("Assumption");
      if ((leaves.empty() && !addSide(given.size() > 1 || options.assume.empty() ? name : options.assume, leaves)) ||
          !all_of(leaves, [&](size_t i) { return placeGiven(*assumption, i); }))
        return false;
      if (leaves.empty())
        return refuse("an assumption cannot be about a buffer");
      report(leaves.front(), assumption->declaredName);
      append_range(covered, leaves);
    }
    bool mayFailUnseen = false;
    for (size_t i : covered) {
      const Program &part = parts.programs[i];
      if (std::optional<TransitionSequence> row = findUnimpliedTrace(part, assumed.programs[i], whole, budget)) {
        std::string steps = join(map_range(*row, [&](const auto *step) { return textOf(*step, part); }), ", ");
        Budget::Limit limit = budget.exceeded();
        if (!row->empty())
          unmatched = row->back()->range;
        leaveUndecided(limit != Budget::Limit::None ? budget.describe(limit)
                       : !hasSolver()               ? needsSolver()
                                      : system.leaves[i].definition + " does not keep to the assumption: it does " +
                                            (steps.empty() ? "nothing, and accepts that" : steps));
        return true;
      }
      TraceAlphabet alphabet;
      mayFailUnseen |= hasDeadPart(TraceAutomaton(part, alphabet));
    }
    if (decide(assumed).verdict == Verdict::Violated)
      leaveUndecided("the assumption does not prove it: the rest of the system violates the property with it");
    else if (mayFailUnseen)
      decideWhole();
    return true;
  }

  const Question &question;
  Lowering &lowering;
  const VerifyOptions &options;
  const Model &model;
  const Budget &budget;
  const SystemModel &system;
  std::vector<size_t> all = leavesWith([](const SystemLeaf &) { return true; });
  SystemParts parts, assumed; ///< The original parts, and a copy in which assumptions replace some of them.
  ProgramSystem whole;
  RuleEvidence result;
  SMRange unmatched; ///< The source range of the step at which a part violates its given assumption.
};

} // namespace

std::optional<RuleEvidence> verifyWithData(const Question &question, Lowering &lowering, const VerifyOptions &options,
                                           ArrayRef<const ComponentModel *> given, SMRange *unmatched) {
  DataRule rule(question, lowering, options);
  std::optional<RuleEvidence> result = rule.run(given);
  if (unmatched)
    *unmatched = rule.unmatchedStep();
  return result;
}

} // namespace tenon
