//===- LearnedAssumption.cpp - The asymmetric rule with learning ----------===//

#include "tenon/Engines/AssumeGuarantee/LearnedAssumption.h"

#include "ReplicatedLabels.h"
#include "RuleReport.h"
#include "WordAutomaton.h"

#include "tenon/Core/Lts/LegalLanguage.h"
#include "tenon/Core/Search/Compose.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// One proof attempt. The teacher answers for the words over the visible part of the interface.
class AssumptionLearning : public Teacher {
public:
  AssumptionLearning(const Lts &checked, ArrayRef<LtsRef> covered, const Alphabet &interface,
                     const LearningOptions &options, const Budget &budget);

  AssumptionResult run();
  std::optional<bool> isMember(ArrayRef<Letter> word) override;

private:
  using InterfaceWord = std::vector<Action>;

  /// Premise 2: what `covered` does, over the whole interface, when it first leaves the conjecture.
  std::optional<InterfaceWord> findEscape(const Dfa &conjecture);
  /// The same where `covered` has several members: by the rule.
  std::optional<InterfaceWord> findEscapeByRule(const LtsRef &monitor);
  /// `run` is what `covered` does; its visible part is illegal. True if there is a violation in it; otherwise some
  /// action has become visible.
  bool settle(const InterfaceWord &run);
  /// A run of `covered` whose part in `letters` is the word, as far as the interface.
  std::optional<InterfaceWord> runOfCovered(ArrayRef<Action> word, ArrayRef<Action> letters);
  /// These actions and those that replicated components will need as well. Each new alphabet asks again what is known;
  /// once that is much, more is added, and if little is left, all of it.
  std::vector<Action> enlarged(ArrayRef<Action> actions);
  void show(ArrayRef<Action> actions);
  SafetySearch search(std::vector<LtsRef> components);
  SafetySearch searchCovered(LtsRef monitor);
  void showProgress() const { budget.proofProgress({statesNow, visible.size(), result.iterations, queries}); }
  bool isOver() const { return result.limit != Budget::Limit::None; }

  const Lts &checked;
  ArrayRef<LtsRef> covered;
  const Alphabet interface;
  const LearningOptions &options;
  const Budget &budget;
  WorkMeter meter{budget};
  std::vector<Action> everything; ///< The interface.
  std::vector<Action> visible;
  LegalLanguage precise;              ///< Over the whole interface.
  std::unique_ptr<LegalLanguage> own; ///< Over the visible part, if that is less.
  std::unique_ptr<Learner> learner;
  uint64_t askedBefore = 0;    ///< When the alphabet last grew.
  uint64_t queries = 0;        ///< Asked of this teacher.
  uint32_t statesNow = 0;      ///< Of the last conjecture.
  uint64_t earlierQueries = 0; ///< Of nested proofs, and of a learner that has been given up.
  AssumptionResult result;
};

} // namespace

/// A component that is not owned here.
static LtsRef borrow(const Lts &lts) {
  return LtsRef(std::shared_ptr<void>(), &lts);
}

AssumptionLearning::AssumptionLearning(const Lts &checkedSide, ArrayRef<LtsRef> coveredSide, const Alphabet &alphabet,
                                       const LearningOptions &learning, const Budget &limits)
    : checked(checkedSide), covered(coveredSide), interface(alphabet), options(learning), budget(limits),
      everything(alphabet.actions()), precise(checkedSide, interface, everything, limits) {
  if (options.refineAlphabet && !everything.empty())
    own = std::make_unique<LegalLanguage>(checked, interface, visible, budget);
  else
    visible = everything;
  learner = makeLearner(options.learner, *this, visible);
}

std::optional<bool> AssumptionLearning::isMember(ArrayRef<Letter> word) {
  constexpr uint64_t CheckInterval = 4096;
  LegalLanguage &language = own ? *own : precise;
  bool answer = language.isLegal(word);
  if (++queries % CheckInterval == 0)
    showProgress();
  if (!meter.spend(200 + 15 * word.size())) // This includes the learner's share.
    result.limit = meter.limit();
  if (language.limit() != Budget::Limit::None)
    result.limit = language.limit();
  if (isOver())
    return std::nullopt;
  return answer;
}

SafetySearch AssumptionLearning::search(std::vector<LtsRef> components) {
  SafetySearch found = searchForError(std::move(components), budget);
  if (found.limit != Budget::Limit::None)
    result.limit = found.limit;
  return found;
}

SafetySearch AssumptionLearning::searchCovered(LtsRef monitor) {
  if (!options.searchCovered) {
    std::vector<LtsRef> components(covered.begin(), covered.end());
    components.push_back(std::move(monitor));
    return search(std::move(components));
  }
  SafetySearch found = options.searchCovered(std::move(monitor));
  if (found.limit != Budget::Limit::None)
    result.limit = found.limit;
  return found;
}

std::optional<AssumptionLearning::InterfaceWord> AssumptionLearning::findEscape(const Dfa &conjecture) {
  if (!conjecture.accepting[0])
    return InterfaceWord();
  auto monitor = std::make_shared<const Lts>(safetyLts(conjecture, interface, true, "A"));
  if (covered.size() > 1 && !options.searchCovered)
    return findEscapeByRule(monitor);
  SafetySearch found = searchCovered(monitor);
  if (isOver() || !found.error)
    return std::nullopt;
  return projection(found.error->trace, interface);
}

std::optional<AssumptionLearning::InterfaceWord> AssumptionLearning::findEscapeByRule(const LtsRef &monitor) {
  Expected<LtsRef> composed = composeAll(covered.front()->name(), {monitor, covered.front()}, budget);
  if (!composed) {
    consumeError(composed.takeError());
    result.limit = budget.causeOfFailure();
    return std::nullopt;
  }
  ArrayRef<LtsRef> tail = covered.drop_front();
  Alphabet inner = interfaceAlphabet(**composed, tail);
  AssumptionResult nested = learnAssumption(**composed, tail, inner, options, budget);
  result.limit = nested.limit;
  earlierQueries += nested.membershipQueries;
  result.iterations += nested.iterations;
  result.equivalenceQueries += nested.equivalenceQueries;
  if (isOver())
    return std::nullopt;
  if (nested.assumption) {
    result.inner = std::move(nested.inner);
    result.inner.insert(result.inner.begin(), std::move(*nested.assumption));
    return std::nullopt;
  }
  std::vector<LtsRef> components(covered.begin(), covered.end());
  components.push_back(monitor);
  components.push_back(std::make_shared<const Lts>(wordAutomaton(inner, inner.actions(), *nested.violation)));
  SafetySearch found = search(std::move(components));
  if (isOver())
    return std::nullopt;
  assert(found.error && "the violation is a run of the components");
  return projection(found.error->trace, interface);
}

std::optional<AssumptionLearning::InterfaceWord> AssumptionLearning::runOfCovered(ArrayRef<Action> word,
                                                                                  ArrayRef<Action> letters) {
  if (covered.size() == 1 && !options.searchCovered)
    return runAlong(*covered.front(), interface, letters, word);
  if (word.empty())
    return InterfaceWord();
  SafetySearch found = searchCovered(std::make_shared<const Lts>(wordAutomaton(interface, letters, word, true)));
  if (!found.error)
    return std::nullopt;
  return projection(found.error->trace, interface);
}

bool AssumptionLearning::settle(const InterfaceWord &run) {
  bool isLegal = precise.isLegal(run);
  if (precise.limit() != Budget::Limit::None)
    result.limit = precise.limit();
  if (isOver())
    return false;
  if (!isLegal) {
    result.violation = run;
    return true;
  }
  auto guide = std::make_shared<const Lts>(wordAutomaton(interface, visible, projection(run, visible)));
  SafetySearch found = search({borrow(checked), guide});
  if (isOver())
    return false;
  assert(found.error && "the visible part of the run is illegal");
  InterfaceWord error = projection(found.error->trace, interface);
  if (runOfCovered(error, everything)) {
    result.violation = std::move(error);
    return true;
  }
  if (isOver())
    return false;
  // Both have the same visible part, so they first differ in an action that is not visible.
  std::vector<Action> differing;
  std::vector<size_t> counts(interface.size() + size_t(1));
  for (Action action : run)
    ++counts[action];
  for (Action action : error)
    --counts[action];
  for (Action action : everything)
    if (counts[action] != 0 && !is_contained(visible, action))
      differing.push_back(action);
  if (differing.empty()) {
    auto [a, b] = std::mismatch(run.begin(), run.end(), error.begin(), error.end());
    differing.push_back(is_contained(visible, *a) ? *b : *a);
  }
  show(enlarged(differing));
  return false;
}

std::vector<Action> AssumptionLearning::enlarged(ArrayRef<Action> actions) {
  uint64_t asked = learner->statistics().membershipQueries;
  bool isLittle = asked - std::exchange(askedBefore, asked) < tuning::MinQueriesToWidenAsymAlphabet;
  return withReplicas(interface, visible, actions, isLittle);
}

void AssumptionLearning::show(ArrayRef<Action> actions) {
  append_range(visible, actions);
  if (visible.size() < everything.size()) {
    own = std::make_unique<LegalLanguage>(checked, interface, visible, budget);
    learner->grow(actions, true);
    return;
  }
  // What was learned of the hidden language is in the way of the final one: it takes more experiments than a new start.
  own.reset();
  visible = everything;
  earlierQueries += learner->statistics().membershipQueries;
  askedBefore = 0;
  learner = makeLearner(options.learner, *this, visible);
}

AssumptionResult AssumptionLearning::run() {
  while (!isOver()) {
    const Dfa *conjecture = learner->conjecture();
    if (!conjecture)
      break;
    ++result.iterations;
    ++result.equivalenceQueries;
    statesNow = conjecture->stateCount();
    showProgress();
    if (!meter.spend(60 * conjecture->next.size() + 500 * size_t(interface.size())))
      result.limit = meter.limit();
    if (isOver())
      break;
    // Premise 1: the conjecture allows no illegal word.
    std::optional<InterfaceWord> word = findIllegalWord(*conjecture, own ? *own : precise, budget, result.limit);
    if (isOver())
      break;
    if (word && own) {
      // An illegal word that `covered` can do ends the matter or the alphabet; there is no need to learn it first.
      std::optional<InterfaceWord> run = runOfCovered(*word, visible);
      if (isOver() || (run && settle(*run)))
        break;
      if (run)
        continue;
    }
    if (!word) {
      std::optional<InterfaceWord> escape = findEscape(*conjecture);
      if (isOver())
        break;
      if (!escape) {
        result.assumption = safetyLts(*conjecture, interface, false, "A");
        break;
      }
      word = projection(*escape, visible);
      if (!(own ? *own : precise).isLegal(*word)) {
        if (settle(*escape) || isOver())
          break;
        continue;
      }
    }
    if (!learner->refine(*word))
      break;
  }
  result.membershipQueries = learner->statistics().membershipQueries + earlierQueries;
  return std::move(result);
}

AssumptionResult learnAssumption(const Lts &checked, ArrayRef<LtsRef> covered, const Alphabet &interface,
                                 const LearningOptions &options, const Budget &budget) {
  return AssumptionLearning(checked, covered, interface, options, budget).run();
}

Alphabet interfaceAlphabet(const Lts &checked, ArrayRef<LtsRef> covered) {
  std::vector<LabelId> labels;
  for (LabelId label : checked.alphabet().labels())
    if (any_of(covered, [label](const LtsRef &member) { return member->alphabet().contains(label); }))
      labels.push_back(label);
  return Alphabet(checked.alphabet().table(), std::move(labels));
}

} // namespace tenon
