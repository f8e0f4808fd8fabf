//===- SimulationRule.cpp - Rule AG-NC for simulation ---------------------===//
//
// If M1 || A is simulated by S, and M2 is simulated by A, then M1 || M2 is simulated by S, with a tree automaton A that
// is learned (Chaki, Clarke, Sinha and Thati, CAV 2005, §4).
//
//===----------------------------------------------------------------------===//

#include "RuleReport.h"

#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Engines/AssumeGuarantee/LearnedTreeAssumption.h"
#include "tenon/Lower/WholeSystem.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Turns the sides of a system and a specification into tree languages over the actions that matter, and the outcome
/// into a result.
class SimulationRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<RuleEvidence> run();

private:
  Error composeSides();
  void chooseLetters();
  TreeSide sideOf(const LtsRef &lts) const;
  void reportProof(const TreeAssumption &found);
  void reportTreeViolation(const TreeAssumption &found);
  bool replays(const LtsRef &lts, const SpelledTree &tree) const;

  LtsRef checked, covered, specification; ///< M1, M2, S; END is an action, if the system has an end.
  std::string checkedName, coveredName;
  std::vector<LabelId> letters; ///< In label order.
};

} // namespace

//===----------------------------------------------------------------------===//
// The sides
//===----------------------------------------------------------------------===//

/// END becomes an action that stays possible in the states that are over.
static LtsRef withEndAction(const Lts &lts, LabelId label, function_ref<bool(StateId)> isOver) {
  LtsBuilder builder(lts.alphabet().table());
  builder.copy(lts);
  builder.addLabel(label);
  for (StateId s = 0; s < lts.stateCount(); ++s)
    if (isOver(s))
      builder.add(s, label, s);
  return std::make_shared<const Lts>(builder.build(lts.name(), LtsBuilder::Keep::All));
}

/// M1 is the first side, M2 all others, composed, unless `assume` names the one that is M2.
Error SimulationRule::composeSides() {
  std::vector<const Decomposition::Side *> sides;
  for (const Decomposition::Side &side : decomposition.sides)
    sides.push_back(&side);
  if (!options.assume.empty()) {
    auto about = find_if(sides, [&](const auto *side) { return side->name == options.assume; });
    if (about == sides.end() || sides.size() > 2)
      return problem("--assume names one of two sides; those of the system are " +
                     join(map_range(sides, [](const auto *side) { return side->name; }), ", "));
    if (about == sides.begin())
      std::swap(sides[0], sides[1]);
  }
  Decomposition::Side rest;
  for (const Decomposition::Side *side : ArrayRef(sides).drop_front()) {
    rest.name += (rest.name.empty() ? "" : " || ") + side->name;
    rest.components.insert(rest.components.end(), side->components.begin(), side->components.end());
  }
  Decomposition::Side first = *sides.front();
  checkedName = first.name;
  coveredName = rest.name;
  specification = decomposition.property;
  Network both = decomposition.whole;
  both.components = first.components;
  append_range(both.components, rest.components);
  if (RestRule rule = both.restRule(); rule.canEnd() && !options.allowsEnd) {
    LabelId end = decomposition.whole.table->intern("END");
    size_t number = 0;
    for (Component &component : concat<Component>(first.components, rest.components)) {
      // A component without END is no obstacle to the end of the whole, where it may rest and has no silent step.
      unsigned allowed = rule.allowed(number) & RestRule::AtEnd ? unsigned(RestRule::AtEnd) : rule.allowed(number);
      component.lts = withEndAction(*component.lts, end, [&](StateId s) {
        return (allowed & rule.standing(number, *component.lts, s)) && component.lts->successors(s, TauAction).empty();
      });
      ++number;
    }
    specification = withEndAction(*specification, end, [&](StateId s) { return specification->end() == s; });
  }
  for (auto [side, place] : {std::pair(&first, &checked), {&rest, &covered}}) {
    Expected<LtsRef> composed = composeSide(decomposition, *side, budget);
    if (!composed)
      return composed.takeError();
    if ((*composed)->hasError())
      return problem("'" + side->name + "' can come to ERROR by itself: " + methodAdvice("simulation") +
                     " is for systems without, properties included");
    *place = *composed;
  }
  return Error::success();
}

/// What the sides do together, and what the specification sees. The rest is each side's own concern: silent steps.
void SimulationRule::chooseLetters() {
  std::vector<LabelId> labels = specification->alphabet().labels();
  for (LabelId label : checked->alphabet().labels())
    if (covered->alphabet().contains(label))
      labels.push_back(label);
  letters = Alphabet(decomposition.whole.table, std::move(labels)).labels();
}

TreeSide SimulationRule::sideOf(const LtsRef &lts) const {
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

/// The tables of the automaton, as a comment.
static std::string tables(const TreeDfa &automaton, ArrayRef<std::string> letters) {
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

void SimulationRule::reportProof(const TreeAssumption &found) {
  result.verdict = Verdict::Holds;
  AssumptionReport &report = result.assumptions.emplace_back();
  const TreeDfa &automaton = *found.assumption;
  report.about = coveredName;
  report.automaton.name = "Assumption";
  report.automaton.states = automaton.stateCount();
  report.automaton.transitions = automaton.forward.size() + automaton.cross.size();
  for (LabelId label : letters)
    report.automaton.alphabet.push_back(decomposition.whole.table->text(label).str());
  report.automaton.source = tables(automaton, report.automaton.alphabet);
  if (!options.certify)
    return;
  std::optional<bool> first = certifyImplied(automaton, sideOf(checked), sideOf(specification), budget);
  std::optional<bool> second = first ? certifyAccepted(sideOf(covered), automaton, budget) : std::nullopt;
  if (!second)
    return reportUncertified();
  result.certified = *first && *second;
}

/// Whether the system can do the tree, whatever it does in between that has no letter.
bool SimulationRule::replays(const LtsRef &lts, const SpelledTree &tree) const {
  TreeReplay replay;
  replay.weak = true;
  for (LabelId label : lts->alphabet().labels())
    if (!is_contained(letters, label))
      replay.unseen.insert(decomposition.whole.table->text(label));
  for (LabelId label : letters)
    if (!lts->alphabet().contains(label))
      replay.everywhere.insert(decomposition.whole.table->text(label));
  return canDoTree(*lts, tree, replay);
}

void SimulationRule::reportTreeViolation(const TreeAssumption &found) {
  result.verdict = Verdict::Violated;
  SpelledTree tree{found.trees, *found.violation, {}};
  for (LabelId label : letters)
    tree.letters.push_back(decomposition.whole.table->text(label).str());
  result.reason =
      checkedName + " and " + coveredName + " can do this tree, and " + decomposition.propertyName + " cannot";
  if (options.certify)
    result.certified = replays(checked, tree) && replays(covered, tree) && !replays(specification, tree);
  for (auto [letter, label] : zip(tree.letters, letters))
    letter = decomposition.whole.table->plainText(label);
  result.tree = unfoldTree(tree);
}

Expected<RuleEvidence> SimulationRule::run() {
  if (Error error = composeSides()) {
    if (budget.exceeded() == Budget::Limit::None)
      return error;
    return outOfBudget(std::move(error));
  }
  chooseLetters();
  result.notes.push_back("checked: " + checkedName + "; assumption about: " + coveredName);
  TreeSide first = sideOf(checked), second = sideOf(covered), third = sideOf(specification);
  TreeAssumption found = learnTreeAssumption({first, second, third, static_cast<uint32_t>(letters.size())}, budget);
  result.iterations = result.equivalenceQueries = found.statistics.equivalenceQueries;
  result.membershipQueries = found.statistics.membershipQueries;
  // A side may choose late, and so fork where the system does not. Only a specification with choices notices that.
  if (found.violation && !specification->isDeterministic() && any_of(decomposition.whole.components, choosesValues))
    return problem("the rule finds no proof, perhaps because the sides do not choose their initial values together; a "
                   "goal with `simulates` decides it");
  if (found.assumption)
    reportProof(found);
  else if (found.violation)
    reportTreeViolation(found);
  else
    result.reason = budget.describe(found.limit);
  return result;
}

Expected<RuleEvidence> applySimulationRule(const Decomposition &system, const VerifyOptions &options,
                                           const Budget &budget) {
  return SimulationRule(system, options, budget).run();
}

} // namespace tenon
