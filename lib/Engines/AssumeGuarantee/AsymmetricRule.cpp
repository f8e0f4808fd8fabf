//===- AsymmetricRule.cpp - Rule ASYM applied to a system -----------------===//

#include "RuleReport.h"
#include "WordAutomaton.h"

#include "tenon/Core/Lts/Minimize.h"
#include "tenon/Core/Lts/Transform.h"
#include "tenon/Engines/AssumeGuarantee/SeparatingAssumption.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// Orders the sides of a system, finds or takes an assumption, and turns the outcome into a result.
class AsymmetricRule : RuleApplication {
public:
  using RuleApplication::RuleApplication;
  Expected<AssumeGuaranteeEvidence> run();

private:
  Error order();
  void orderByOverlap();
  Error composeSides();
  Error checkGiven();
  Error checkVocabulary(const Lts &given) const;
  Lts forbiddingErrors(const Lts &given) const;
  std::string explainFailure(unsigned premise, ArrayRef<Action> word) const;
  SafetySearch search(std::vector<LtsRef> parts) const {
    return searchForError(std::move(parts), budget, options.jobs);
  }
  void shrinkLearned(Lts &assumption);
  void reportProof(AssumptionResult found);
  std::string coveredName(size_t from) const;
  void certifyProof();

  std::vector<const Decomposition::Side *> sides; ///< The checked one first.
  std::vector<LtsRef> covered;                    ///< The others, composed, without ERROR.
  std::vector<LtsRef> checkedParts;               ///< The property, the first side and what watches the error labels.
  LtsRef checked;                                 ///< Their composition.
  Alphabet interface;
};

} // namespace

//===----------------------------------------------------------------------===//
// The sides
//===----------------------------------------------------------------------===//

static size_t overlap(const Decomposition::Side &side, const DenseSet<LabelId> &labels) {
  DenseSet<LabelId> common;
  for (const Component &component : side.components)
    for (LabelId label : component.lts->alphabet().labels())
      if (labels.contains(label))
        common.insert(label);
  return common.size();
}

/// First the side that shares the most labels with the property, then always the one that shares the most with what
/// is there already, so that each assumption is about what was seen before.
void AsymmetricRule::orderByOverlap() {
  DenseSet<LabelId> seen;
  for (LabelId label : decomposition.property->alphabet().labels())
    seen.insert(label);
  for (auto place = sides.begin(); place != sides.end(); ++place) {
    auto best = std::max_element(place, sides.end(),
                                 [&](const auto *a, const auto *b) { return overlap(*a, seen) < overlap(*b, seen); });
    std::rotate(place, best, best + 1);
    for (const Component &component : (*place)->components)
      for (LabelId label : component.lts->alphabet().labels())
        seen.insert(label);
  }
}

Error AsymmetricRule::order() {
  for (const Decomposition::Side &side : decomposition.sides)
    sides.push_back(&side);
  if (!options.assume.empty()) {
    auto about = find_if(sides, [&](const auto *side) { return side->name == options.assume; });
    if (about == sides.end())
      return problem("--assume: '" + options.assume + "' is no side of the system; its sides are " +
                     join(map_range(sides, [](const auto *side) { return side->name; }), ", "));
    if (sides.size() > 2)
      return problem("--assume needs a system of two sides; this one has " + Twine(sides.size()) +
                     " (--split divides it)");
    if (about == sides.begin())
      std::swap(sides[0], sides[1]);
  } else if (sides.size() > 2 && options.split.items.empty()) {
    orderByOverlap();
  }
  return Error::success();
}

Error AsymmetricRule::composeSides() {
  std::vector<LtsRef> whole;
  for (const Decomposition::Side *side : sides) {
    Expected<LtsRef> composed = composedSide(*side);
    if (!composed)
      return composed.takeError();
    bool isCovered = side != sides.front();
    whole.push_back(isCovered ? withErrorAsAction(*composed) : *composed);
  }
  checkedParts = {decomposition.property, whole.front()};
  covered.assign(whole.begin() + 1, whole.end());
  if (LtsRef watcher = errorMonitor())
    checkedParts.push_back(watcher);
  if (Error error = composeAll("checked", checkedParts, budget).moveInto(checked))
    return error;
  if (options.rule == Rule::AsymSat && covered.size() > 1) {
    Expected<LtsRef> rest = composeAll("covered", covered, budget);
    if (!rest)
      return rest.takeError();
    covered = {*rest};
  }
  interface = interfaceAlphabet(*checked, covered);
  return Error::success();
}

//===----------------------------------------------------------------------===//
// Results
//===----------------------------------------------------------------------===//

std::string AsymmetricRule::coveredName(size_t from) const {
  return join(map_range(ArrayRef(sides).drop_front(from), [](const auto *side) { return side->name; }), " || ");
}

/// The learner approaches the weakest assumption, which also says what a thread might do behind a race. That can take
/// far more states than the thread has. The thread's own traces over the learned alphabet will do, and often fewer.
void AsymmetricRule::shrinkLearned(Lts &assumption) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxAssumptionShrinkingWork);
  Alphabet letters = assumption.alphabet();
  Lts traces = mapLabels(*covered.front(), [&](LabelId label, SmallVectorImpl<LabelId> &images) {
    images.push_back(letters.contains(label) ? label : LabelTable::Tau);
  });
  LtsBuilder unmarked(letters);
  unmarked.copy(traces);
  std::optional<Lts> own = expectedToStdOptional(minimized(unmarked.build("traces"), Equivalence::Trace, share));
  if (!own || own->stateCount() >= assumption.stateCount())
    return;
  result.notes.push_back("the learned assumption had " + std::to_string(assumption.stateCount()) +
                         " states, more than its side, so a smaller one has taken its place");
  assumption = findSeparatingAssumption({*checked, *own, letters}, share).assumption.value_or(*own);
}

void AsymmetricRule::reportProof(AssumptionResult found) {
  result.verdict = Verdict::Holds;
  std::vector<Lts> chain = std::move(found.inner);
  chain.insert(chain.begin(), std::move(*found.assumption));
  for (size_t i = 0; i < chain.size(); ++i) {
    std::string name = i == 0 ? "Assumption" : "Assumption" + std::to_string(i + 1);
    result.assumptions.push_back(describe(chain[i].renamed(name), coveredName(i + 1)));
  }
  if (options.certify)
    certifyProof();
}

/// Premise by premise.
void AsymmetricRule::certifyProof() {
  std::vector<std::vector<LtsRef>> premises;
  for (size_t i = 0; i <= result.assumptions.size(); ++i) {
    std::vector<LtsRef> &parts = premises.emplace_back();
    bool isLast = i == result.assumptions.size();
    if (i == 0)
      parts = checkedParts;
    else if (isLast) // A given assumption may be about several sides.
      parts.assign(covered.begin() + static_cast<ptrdiff_t>(i - 1), covered.end());
    else
      parts = {covered[i - 1]};
    if (i > 0)
      parts.push_back(std::make_shared<const Lts>(completedProperty(*result.assumptions[i - 1].lts)));
    if (!isLast)
      parts.push_back(result.assumptions[i].lts);
  }
  certifyPremises(std::move(premises));
}

//===----------------------------------------------------------------------===//
// An assumption that the user gives
//===----------------------------------------------------------------------===//

Error AsymmetricRule::checkVocabulary(const Lts &given) const {
  constexpr size_t Most = 12;
  std::vector<Action> all = interface.actions();
  std::string known = textOfWord(interface, ArrayRef(all).take_front(Most)) + (all.size() > Most ? ", …" : "");
  for (Action action : given.alphabet().actions())
    if (!interface.contains(given.alphabet().label(action)))
      return problem("the assumption '" + given.name() + "' speaks of '" + textOfWord(given.alphabet(), action) +
                     "', which is no action between " + sides.front()->name + " and " + coveredName(1) +
                     (interface.empty() ? "; they have none" : "; these are " + known));
  return Error::success();
}

/// What the assumption does not say of the ERROR of covered sides it forbids.
Lts AsymmetricRule::forbiddingErrors(const Lts &given) const {
  LtsBuilder builder(interface.table());
  builder.copy(given);
  for (LabelId label : errorLabels)
    builder.addLabel(label);
  return builder.build(given.name());
}

/// Which premise fails, and the actions between the sides that show it.
std::string AsymmetricRule::explainFailure(unsigned premise, ArrayRef<Action> word) const {
  bool isOwnError = premise == 2 && !word.empty() && is_contained(errorLabels, interface.label(word.back()));
  ArrayRef<Action> shown = isOwnError ? word.drop_back() : word;
  std::string actions = textOfWord(interface, shown);
  std::string when = shown.empty() ? " at once" : " after " + actions;
  std::string start = "premise " + std::to_string(premise) + " fails: ";
  if (premise == 1)
    return start + "under the assumption, " + sides.front()->name + " violates " + decomposition.propertyName +
           (checkedParts[1]->hasError() ? " or comes to its own ERROR" : "") + when;
  if (isOwnError)
    return start + coveredName(1) + " comes to ERROR" + when;
  return start + coveredName(1) + " can do " + actions + ", which the assumption does not allow";
}

Error AsymmetricRule::checkGiven() {
  if (!options.assumption->isDeterministic() || options.assumption->hasError())
    return problem("the assumption '" + options.assumption->name() + "' must be deterministic and without ERROR");
  if (Error error = checkVocabulary(*options.assumption))
    return error;
  auto given = std::make_shared<const Lts>(forbiddingErrors(*options.assumption));
  std::vector<LtsRef> second = covered;
  second.push_back(std::make_shared<const Lts>(completedProperty(*given)));
  SafetySearch first = search({given, checked});
  SafetySearch other = first.error || first.limit != Budget::Limit::None ? SafetySearch() : search(std::move(second));
  for (const SafetySearch *premise : {&first, &other})
    if (premise->limit != Budget::Limit::None) {
      result.reason = budget.describe(premise->limit);
      return Error::success();
    }
  if (!first.error && !other.error) {
    AssumptionResult proof;
    proof.assumption = *given;
    reportProof(std::move(proof));
    return Error::success();
  }
  // The premise may fail because the property does.
  std::vector<Action> word = projection((first.error ? first : other).error->trace, interface);
  std::vector<LtsRef> along(covered);
  along.push_back(checked);
  along.push_back(std::make_shared<const Lts>(wordAutomaton(interface, interface.actions(), word)));
  if (search(std::move(along)).error) {
    reportViolation(interface, word);
    return Error::success();
  }
  result.reason = explainFailure(first.error ? 1 : 2, word);
  return Error::success();
}

Expected<AssumeGuaranteeEvidence> AsymmetricRule::run() {
  if (Error error = order())
    return error;
  if (Error error = composeSides())
    return outOfBudgetEvidence(std::move(error));
  result.notes.push_back("checked: " + sides.front()->name +
                         (options.assumption ? "; the given assumption is about: " : "; assumption about: ") +
                         coveredName(1));
  if (options.assumption) {
    if (Error error = checkGiven())
      return error;
    return result;
  }
  AssumptionResult found = options.rule == Rule::AsymSat
                               ? findSeparatingAssumption({*checked, *covered.front(), interface}, budget)
                               : learnAssumption(*checked, covered, interface, options.learning, budget);
  result.iterations = found.iterations;
  if (options.rule == Rule::AsymLearn) {
    result.membershipQueries = found.membershipQueries;
    result.equivalenceQueries = found.equivalenceQueries;
    if (found.assumption && covered.size() == 1 && any_of(decomposition.whole.components, isThreadLink))
      shrinkLearned(*found.assumption);
  } else {
    result.satVariables = found.satVariables;
    result.satClauses = found.satClauses;
  }
  if (found.assumption)
    reportProof(std::move(found));
  else if (found.violation)
    reportViolation(interface, *found.violation);
  else
    result.reason = budget.describe(found.limit);
  return result;
}

Expected<AssumeGuaranteeEvidence> applyAsymmetricRule(const Decomposition &system, const VerifyOptions &options,
                                                      const Budget &budget) {
  return AsymmetricRule(system, options, budget).run();
}

} // namespace tenon
