//===- SimulationRule.cpp - Rule AG-NC for simulation ---------------------===//
//
// If M1 || A is simulated by S, and M2 is simulated by A, then M1 || M2 is simulated by S. The assumption A is a
// learned tree automaton (Chaki, Clarke, Sinha and Thati, CAV 2005, §4). If that automaton grows large, a quotient of
// M2 replaces it.
//
//===----------------------------------------------------------------------===//

#include "QuotientAssumption.h"
#include "RuleReport.h"
#include "StateLimitedBudget.h"

#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Engines/AssumeGuarantee/ActionNames.h"
#include "tenon/Engines/AssumeGuarantee/LearnedTreeAssumption.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Applies the assume-guarantee rule `simulation`. Converts the sides and the specification to tree languages over the
/// shared and observed actions, finds an assumption, and reports the result.
class SimulationRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<AssumeGuaranteeEvidence> run();

private:
  /// One of the two sides of the system M1 || M2. If the system can terminate, the side has an action for END.
  struct Side : Decomposition::Side {
    LtsRef composed = {};
    LtsRef projected = {}; ///< The side with ERROR as an action, and all actions outside `letters` silent.
    LtsRef minimal = {};   ///< `projected`, minimized by branching bisimulation, which preserves its tree language.
  };

  Error chooseSides();
  void addEndAction();
  void addInitialChoiceAction();
  bool composeSides();
  Error reduceSides();
  TreeSide asTreeSide(const LtsRef &lts) const;
  bool decideByLearning(uint64_t allowance);
  bool decideByQuotients(uint64_t allowance);
  void decideOnOriginalSides();
  Expected<AssumeGuaranteeEvidence> checkGivenAssumption();
  void attachSavableQuotient();
  AutomatonReport &reportProof();
  void reportTreeAutomaton(const TreeDfa &automaton);
  void reportQuotient(const Lts &quotient);
  void reportCounterexampleTree(SpelledTree tree);
  void recordCertification(std::optional<bool> holds);
  std::optional<bool> certifyPremise(std::vector<LtsRef> parts, const Lts &follower,
                                     const SimulationSearch &found) const;
  bool canPerformTree(const LtsRef &lts, const SpelledTree &tree) const;

  const std::shared_ptr<LabelTable> &table = decomposition.whole.table;
  bool wantsLinearCounterexample = options.asksForRun;
  Side checkedSide, abstractedSide;
  LtsRef specification = decomposition.property;
  LtsRef
      errorFreeSpecification; ///< The specification without its ERROR. It also forbids the ERROR actions of the sides.
  std::vector<LabelId> letters; ///< The actions of the tree languages, in label order.
};

} // namespace

//===----------------------------------------------------------------------===//
// The sides
//===----------------------------------------------------------------------===//

/// Returns a copy of the LTS with a self-loop on `label`, which stands for END, in each state where `isOver` holds.
static LtsRef withEndAction(const Lts &lts, LabelId label, function_ref<bool(StateId)> isOver) {
  LtsBuilder builder(lts.alphabet().table());
  builder.copy(lts);
  builder.addLabel(label);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    if (isOver(s))
      builder.add(s, label, s);
  return std::make_shared<const Lts>(builder.build(lts.name(), LtsBuilder::Keep::All));
}

/// Chooses the side M2 that the assumption describes: the one that `--assume` names, or else the composition of all
/// sides but the first. The remaining side, if there is one, becomes M1.
Error SimulationRule::chooseSides() {
  std::vector<const Decomposition::Side *> sides;
  for (const Decomposition::Side &side : decomposition.sides)
    sides.push_back(&side);
  if (!options.assume.empty()) {
    auto about = find_if(sides, [&](const auto *side) { return side->name == options.assume; });
    if (about == sides.end() || sides.size() > 2)
      return problem("--assume names one of two sides; those of the system are " +
                     join(map_range(sides, [](const auto *side) { return side->name; }), ", "));
    std::iter_swap(about, std::prev(sides.end()));
  }
  for (const Decomposition::Side *side : sides) {
    Side &own = side == sides.front() && sides.size() > 1 ? checkedSide : abstractedSide;
    own.name += (own.name.empty() ? "" : " || ") + side->name;
    append_range(own.components, side->components);
  }
  return Error::success();
}

void SimulationRule::addEndAction() {
  Network both = decomposition.whole;
  both.components = checkedSide.components;
  append_range(both.components, abstractedSide.components);
  RestRule rule = both.restRule();
  if (!rule.canEnd() || options.allowsEnd)
    return;
  LabelId end = table->intern(EndAction);
  size_t number = 0;
  for (Component &component : concat<Component>(checkedSide.components, abstractedSide.components)) {
    // A component without an END state enables the END action in each state where it may validly stop and has no silent
    // step.
    unsigned standings =
        rule.allowedStatuses(number) & RestRule::AtEnd ? unsigned(RestRule::AtEnd) : rule.allowedStatuses(number);
    component.lts = withEndAction(*component.lts, end, [&](StateId s) {
      return (standings & rule.statusOf(number, *component.lts, s)) && component.lts->successors(s, TauAction).empty();
    });
    ++number;
  }
  specification = withEndAction(*specification, end, [&](StateId s) { return specification->end() == s; });
}

/// Makes all components choose their initial values in one common first action. Otherwise a side could choose late, and
/// so branch where the system does not. Only a nondeterministic specification can observe that.
void SimulationRule::addInitialChoiceAction() {
  if (specification->isDeterministic() || none_of(decomposition.whole.components, hasInitialChoice))
    return;
  LabelId choice = table->intern(InitialChoiceAction);
  for (Component &component : concat<Component>(checkedSide.components, abstractedSide.components)) {
    LtsBuilder builder(table);
    builder.copy(*component.lts);
    StateId start = builder.addState();
    if (hasInitialChoice(component)) {
      for (const Transition &t : component.lts->successors(Lts::initial(), TauAction))
        builder.add(start, choice, t.target);
    } else {
      builder.add(start, choice, Lts::initial());
    }
    component = {component.name,
                 std::make_shared<const Lts>(builder.build(component.name, LtsBuilder::Keep::Reachable, start))};
  }
}

/// Composes each side. In isolation a side can be far larger than the whole system; in that case the whole system is
/// treated as a single side. Returns false if the budget runs out or a violation has been reported.
bool SimulationRule::composeSides() {
  Side nothing, whole;
  whole.name = decomposition.system;
  append_range(whole.components, concat<Component>(checkedSide.components, abstractedSide.components));
  LtsBuilder stop(table);
  stop.addState();
  nothing.composed = std::make_shared<const Lts>(stop.build("nothing"));
  if (checkedSide.components.empty())
    checkedSide = nothing;
  for (uint64_t allowance = tuning::FirstSimulationStateLimit; allowance <= tuning::LastSimulationStateLimit;
       allowance *= tuning::SimulationStateLimitGrowth) {
    auto fits = [&](Side &side) {
      return side.composed ||
             !errorToBool(
                 composeSide(decomposition, side, StateLimitedBudget(budget, allowance)).moveInto(side.composed));
    };
    if (fits(checkedSide) && fits(abstractedSide))
      return true;
    if (wantsLinearCounterexample) { // Look briefly for a violation, since most states of the sides may be reachable
                                     // only after one.
      SafetySearch found = searchSafety(decomposition.whole, {.wantDeadlock = false, .jobs = options.jobs},
                                        StateLimitedBudget(budget, allowance));
      if (found.error) {
        reportTrace(*found.error);
        return false;
      }
    }
    if (fits(whole)) {
      result.notes.push_back(undividedSystemNote("a side by itself is larger than the whole"));
      checkedSide = nothing;
      abstractedSide = whole;
      return true;
    }
    if (budget.exceeded() != Budget::Limit::None || allowance >= budget.stateLimit())
      break;
  }
  return false;
}

/// Returns a copy of the LTS without END and idle states, in which all labels outside `letters` are silent.
static LtsRef hideLabelsOutside(const Lts &lts, const Alphabet &letters) {
  LtsBuilder builder(letters.table());
  builder.copy(mapLabels(lts, [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(letters.contains(label) ? label : LabelTable::Tau);
  }));
  return std::make_shared<const Lts>(builder.build(lts.name()));
}

/// Hides all actions except those that the sides share or the specification observes, and minimizes each side.
Error SimulationRule::reduceSides() {
  for (Side *side : {&checkedSide, &abstractedSide})
    side->projected = withErrorAsAction(side->composed);
  LtsBuilder builder(table);
  builder.copy(*specification, [](StateId, const Transition &t) {
    return t.target == ErrorState ? std::nullopt : std::optional(t.target);
  });
  for (LabelId label : errorLabels)
    builder.addLabel(label);
  errorFreeSpecification = std::make_shared<const Lts>(builder.build(specification->name()));
  std::vector<LabelId> labels = errorFreeSpecification->alphabet().labels();
  for (LabelId label : checkedSide.projected->alphabet().labels())
    if (abstractedSide.projected->alphabet().contains(label))
      labels.push_back(label);
  Alphabet alphabet(table, std::move(labels));
  letters = alphabet.labels();
  for (Side *side : {&checkedSide, &abstractedSide}) {
    side->composed = hideLabelsOutside(*side->composed, alphabet);
    side->projected = hideLabelsOutside(*side->projected, alphabet);
    Expected<Lts> minimal = minimized(*side->projected, Equivalence::Branching, budget);
    if (!minimal)
      return minimal.takeError();
    side->minimal = std::make_shared<const Lts>(std::move(*minimal));
  }
  return Error::success();
}

TreeSide SimulationRule::asTreeSide(const LtsRef &lts) const {
  TreeSide side{lts, {std::nullopt}, {}};
  for (LabelId label : lts->alphabet().labels()) {
    auto place = find(letters, label);
    side.letterOf.push_back(place == letters.end() ? std::nullopt
                                                   : std::optional(static_cast<TreeLetter>(place - letters.begin())));
  }
  for (auto [letter, label] : enumerate(letters))
    if (!lts->alphabet().contains(label))
      side.everywhere.push_back(static_cast<TreeLetter>(letter));
  return side;
}

//===----------------------------------------------------------------------===//
// Results
//===----------------------------------------------------------------------===//

/// Prints the transition tables of a tree automaton as a source comment.
static std::string printTransitionTables(const TreeDfa &automaton, ArrayRef<std::string> letters) {
  std::string text;
  raw_string_ostream os(text);
  std::vector<std::string> accepting;
  for (uint32_t s = 0; s < automaton.stateCount(); ++s)
    if (automaton.accepting[s])
      accepting.push_back(std::to_string(s));
  os << "// A deterministic tree automaton; it begins in 0 and accepts in {" << join(accepting, ", ") << "}.\n";
  for (uint32_t s = 0; s < automaton.stateCount(); ++s) {
    os << "// " << s << ':';
    for (TreeLetter letter = 0; letter < automaton.letters; ++letter)
      os << (letter ? ", " : " ") << letters[letter] << " to " << automaton.target(s, letter);
    os << ';';
    for (uint32_t other = 0; other < automaton.stateCount(); ++other)
      os << (other ? ", " : " ") << "+" << other << " to " << automaton.sum(s, other);
    os << '\n';
  }
  return text;
}

AutomatonReport &SimulationRule::reportProof() {
  result.verdict = Verdict::Holds;
  AssumptionReport &report = result.assumptions.emplace_back();
  report.satisfyingPart = abstractedSide.name;
  report.automaton.name = "Assumption";
  for (LabelId label : letters)
    report.automaton.alphabet.push_back(table->text(label).str());
  return report.automaton;
}

void SimulationRule::recordCertification(std::optional<bool> holds) {
  result.certified = holds;
  if (!holds && result.verdict == Verdict::Holds)
    reportUncertified();
}

void SimulationRule::reportTreeAutomaton(const TreeDfa &automaton) {
  AutomatonReport &report = reportProof();
  report.stateCount = automaton.stateCount();
  report.transitionCount = automaton.forward.size() + automaton.cross.size();
  std::vector<std::string> names = report.alphabet;
  if (options.nameOf)
    llvm::transform(letters, names.begin(), options.nameOf);
  report.source = printTransitionTables(automaton, names);
  if (!options.certify)
    return;
  std::optional<bool> first =
      certifyImplied(automaton, asTreeSide(checkedSide.projected), asTreeSide(errorFreeSpecification), budget);
  recordCertification(first == true ? certifyAccepted(asTreeSide(abstractedSide.projected), automaton, budget) : first);
}

void SimulationRule::reportQuotient(const Lts &quotient) {
  result.notes.emplace_back("the assumption is its side with merged states, since no small tree automaton was found");
  AutomatonReport &report = reportProof();
  report.stateCount = quotient.stateCount();
  report.transitionCount = quotient.transitionCount();
  raw_string_ostream os(report.source);
  os << "// The trees of a transition system that begins in 0. A property could only give its traces.\n";
  for (StateId s = 0; s < quotient.stateCount(); ++s) {
    os << "// " << s << ':';
    ListSeparator comma(",");
    for (const Transition &t : quotient.successors(s))
      os << comma << ' ' << quotient.alphabet().text(t.action) << " to "
         << (t.target == ErrorState ? "ERROR" : std::to_string(t.target));
    os << '\n';
  }
}

std::optional<bool> SimulationRule::certifyPremise(std::vector<LtsRef> parts, const Lts &follower,
                                                   const SimulationSearch &found) const {
  std::optional<LtsRef> whole = expectedToStdOptional(composeAll("premise", std::move(parts), budget));
  if (!whole)
    return std::nullopt;
  if (found.simulated)
    return certifySimulation(**whole, follower, PremiseSimulationOptions, budget);
  return certifyTree(**whole, follower, PremiseSimulationOptions, found.tree);
}

/// Returns true if the LTS can perform the tree, with any steps outside `letters` in between.
bool SimulationRule::canPerformTree(const LtsRef &lts, const SpelledTree &tree) const {
  TreeReplay replay;
  replay.weak = true;
  for (LabelId label : letters)
    if (!lts->alphabet().contains(label))
      replay.everywhere.insert(table->text(label));
  return canDoTree(*lts, tree, replay);
}

void SimulationRule::reportCounterexampleTree(SpelledTree tree) {
  result.verdict = Verdict::Violated;
  result.reason = (checkedSide.name.empty() ? "" : checkedSide.name + " and ") + abstractedSide.name +
                  " can do this tree, and " + decomposition.propertyName + " cannot";
  StringMap<StringRef> plain;
  for (LabelId label : letters)
    plain[table->text(label)] = table->plainText(label);
  for (std::string &letter : tree.letters)
    if (auto known = plain.find(letter); known != plain.end())
      letter = known->second.str();
  result.counterexampleTree = unfoldTree(tree);
}

//===----------------------------------------------------------------------===//
// The search for an assumption
//===----------------------------------------------------------------------===//

/// Decides the question on the original sides, in which ERROR is still a state. With ERROR turned into an action, a
/// counterexample tree may be spurious: the sides continue after that action, and the specification's own ERROR does
/// not match it.
void SimulationRule::decideOnOriginalSides() {
  if (wantsLinearCounterexample) {
    SafetySearch found = searchSafety(decomposition.whole, {.wantDeadlock = false, .jobs = options.jobs}, budget);
    if (found.error)
      return reportTrace(*found.error);
    return markUnconfirmed(result, Verdict::Violated, "the trace was not found: " + budget.describe(found.limit));
  }
  std::vector<LtsRef> both{checkedSide.composed, abstractedSide.composed};
  SimulationSearch found =
      searchSimulation(networkOf("premise", table, both), *specification, PremiseSimulationOptions, budget);
  if (found.limit != Budget::Limit::None) {
    result.reason = budget.describe(found.limit);
    return;
  }
  if (found.simulated)
    reportQuotient(*abstractedSide.composed);
  else
    reportCounterexampleTree(found.tree);
  if (options.certify)
    recordCertification(certifyPremise(both, *specification, found));
}

/// Finds a quotient of the side M2 that also proves the goal, and attaches it to the reported assumption. The quotient
/// can be saved as a process, whereas the learned tree automaton cannot.
void SimulationRule::attachSavableQuotient() {
  QuotientAssumption found =
      findQuotientAssumption(checkedSide.minimal, abstractedSide.minimal, *errorFreeSpecification, budget);
  if (found.premiseResult.limit == Budget::Limit::None && found.premiseResult.simulated)
    result.assumptions.back().lts = found.assumption;
}

/// Checks both premises with the user's assumption. The assumption forbids those actions of its side that are not in
/// its alphabet.
Expected<AssumeGuaranteeEvidence> SimulationRule::checkGivenAssumption() {
  const Alphabet &named = options.assumption->alphabet();
  for (Action action : named.actions())
    if (!abstractedSide.projected->alphabet().contains(named.label(action)))
      return problem("the assumption '" + options.assumption->name() + "' speaks of '" + textOfWord(named, action) +
                     "', which is no action that " + abstractedSide.name + " shares");
  LtsBuilder builder(table);
  builder.copy(*options.assumption);
  for (LabelId label : abstractedSide.projected->alphabet().labels())
    builder.addLabel(label);
  auto given = std::make_shared<const Lts>(builder.build(options.assumption->name()));

  SimulationSearch first = searchSimulation(networkOf("premise", table, {checkedSide.minimal, given}),
                                            *errorFreeSpecification, PremiseSimulationOptions, budget);
  SimulationSearch second =
      searchSimulation(singleComponentNetwork(abstractedSide.minimal), *given, PremiseSimulationOptions, budget);
  if (first.limit != Budget::Limit::None || second.limit != Budget::Limit::None)
    return outOfBudgetEvidence(Error::success());
  if (!first.simulated || !second.simulated) {
    result.reason = first.simulated ? "premise 2 fails: the assumption does not simulate " + abstractedSide.name
                                    : "premise 1 fails: the assumption allows more than the goal";
    return result;
  }
  AutomatonReport &report = reportProof();
  report.stateCount = given->stateCount();
  report.transitionCount = given->transitionCount();
  result.assumptions.back().lts = given;
  if (options.certify) {
    std::optional<bool> isKept = certifySimulation(*abstractedSide.projected, *given, PremiseSimulationOptions, budget);
    recordCertification(isKept == true ? certifyPremise({checkedSide.projected, given}, *errorFreeSpecification, first)
                                       : isKept);
  }
  return result;
}

bool SimulationRule::decideByLearning(uint64_t allowance) {
  StateLimitedBudget limits(budget, allowance);
  limits.limitWork(allowance * tuning::TreeLearningWorkPerState);
  TreeSide first = asTreeSide(checkedSide.minimal), second = asTreeSide(abstractedSide.minimal),
           third = asTreeSide(errorFreeSpecification);
  TreeAssumption found = learnTreeAssumption({first, second, third, static_cast<uint32_t>(letters.size())}, limits);
  *result.equivalenceQueries += found.statistics.equivalenceQueries;
  *result.membershipQueries += found.statistics.membershipQueries;
  if (found.limit != Budget::Limit::None)
    return false;
  if (found.assumption) {
    reportTreeAutomaton(*found.assumption);
    if (options.savedAs)
      attachSavableQuotient();
  } else if (wantsLinearCounterexample || !errorLabels.empty()) {
    decideOnOriginalSides();
  } else {
    SpelledTree tree{found.trees, *found.violation, {}};
    for (LabelId label : letters)
      tree.letters.push_back(table->text(label).str());
    if (options.certify)
      result.certified = canPerformTree(checkedSide.projected, tree) &&
                         canPerformTree(abstractedSide.projected, tree) &&
                         !canPerformTree(errorFreeSpecification, tree);
    reportCounterexampleTree(std::move(tree));
  }
  return true;
}

bool SimulationRule::decideByQuotients(uint64_t allowance) {
  QuotientAssumption found = findQuotientAssumption(checkedSide.minimal, abstractedSide.minimal,
                                                    *errorFreeSpecification, StateLimitedBudget(budget, allowance));
  *result.equivalenceQueries += found.candidateCount;
  if (found.premiseResult.limit != Budget::Limit::None)
    return false;
  if (found.premiseResult.simulated) {
    reportQuotient(*found.assumption);
    if (options.savedAs) {
      result.assumptions.back().lts = found.assumption;
      result.assumptions.back().automaton.source.clear();
    }
    if (options.certify) {
      std::optional<bool> second =
          certifySimulation(*abstractedSide.projected, *found.assumption, PremiseSimulationOptions, budget);
      recordCertification(second == true ? certifyPremise({checkedSide.projected, found.assumption},
                                                          *errorFreeSpecification, found.premiseResult)
                                         : second);
    }
  } else if (wantsLinearCounterexample || !errorLabels.empty()) {
    decideOnOriginalSides();
  } else {
    reportCounterexampleTree(found.premiseResult.tree);
    if (options.certify)
      recordCertification(certifyPremise({checkedSide.projected, abstractedSide.projected}, *errorFreeSpecification,
                                         found.premiseResult));
  }
  return true;
}

Expected<AssumeGuaranteeEvidence> SimulationRule::run() {
  if (Error error = chooseSides())
    return error;
  result.rule = ruleName(Rule::Simulation);
  result.isSimulation = !wantsLinearCounterexample;
  if (options.allowsEnd) { // Determinize, because a property is violated if any of its runs fails.
    Expected<Lts> property = determinized(*specification, budget);
    if (!property)
      return outOfBudgetEvidence(property.takeError());
    specification = std::make_shared<const Lts>(std::move(*property));
  }
  addEndAction();
  addInitialChoiceAction();
  if (!composeSides())
    return result.counterexample ? result : outOfBudgetEvidence(Error::success());
  if (Error error = reduceSides())
    return outOfBudgetEvidence(std::move(error));
  if (!checkedSide.name.empty())
    result.notes.push_back("checked: " + checkedSide.name + "; assumption about: " + abstractedSide.name);
  bool failsAtOnce = options.allowsEnd && specification->hasTau();
  wantsLinearCounterexample |= failsAtOnce || (options.allowsEnd && !errorLabels.empty());
  result.isSimulation = !wantsLinearCounterexample;
  if (failsAtOnce) {
    decideOnOriginalSides();
    return result;
  }
  if (options.assumption)
    return checkGivenAssumption();
  result.equivalenceQueries = result.membershipQueries = 0;
  for (uint64_t allowance = tuning::FirstSimulationStateLimit;
       allowance <= tuning::LastSimulationStateLimit && budget.exceeded() == Budget::Limit::None;
       allowance *= tuning::SimulationStateLimitGrowth) {
    bool isDecided = decideByLearning(allowance) || decideByQuotients(allowance);
    result.iterations = result.equivalenceQueries;
    if (isDecided)
      return result;
  }
  return outOfBudgetEvidence(Error::success());
}

Expected<AssumeGuaranteeEvidence> applySimulationRule(const Decomposition &system, const VerifyOptions &options,
                                                      const Budget &budget) {
  return SimulationRule(system, options, budget).run();
}

} // namespace tenon
