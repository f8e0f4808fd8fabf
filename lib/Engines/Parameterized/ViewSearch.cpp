//===- ViewSearch.cpp - The fixpoint of views -----------------------------===//
//
// Views can extend each other only if they agree on the shared values, so the search works on one such *group* of views
// at a time. Each view of full size takes the steps of its own threads once. Other steps need an *extra thread* from
// outside the view (PartialState.h). For these steps, the view registers an ExtensionRequest, which is run once on each
// extension by one thread, also as the group grows later. Failures are found in the same way, starting from the view
// without threads.
//
// There are far more extensions than views, and few of them give a new view. So the successors of a step are first
// over-approximated, with less knowledge about the extra threads (SuccessorEstimate). As long as that estimate contains
// no new view, those extensions are skipped.
//
//===----------------------------------------------------------------------===//

#include "ViewSearch.h"

#include "ThreadProjections.h"
#include "ViewSteps.h"

#include "tenon/Core/Program/LinearForm.h"
#include "tenon/Support/Tuning.h"

#include <deque>

using namespace llvm;

namespace tenon {

/// Returns true if an assignment to a per-thread array changes at most the element of the rule's first participating
/// thread.
static bool assignsOnlyOwnElement(Term value, FieldId column, const FamilySystem &system) {
  if (value == system.unchangedValueOf(column))
    return true;
  if (value->op() != TermOp::IfThenElse || !assignsOnlyOwnElement(value->operand(2), column, system))
    return false;
  if (Term test = value->operand(0); test->op() == TermOp::Equal && test->operand(0) == system.elementIndex) {
    LinearForm offset = linearForm(test->operand(1));
    offset.add(linearForm(system.participantThreadIndex(0)), integral(-1));
    if (offset.isConstant() && offset.constant == integral(system.fields[column].threadIndexOffset))
      return true;
  }
  return assignsOnlyOwnElement(value->operand(1), column, system);
}

/// Returns true if a rule changes only the fields of its first participating thread, and so affects no view without
/// that thread. Some replicated thread must take part in the rule.
static bool changesOnlyOwnFields(const FamilyRule &rule, const FamilySystem &system) {
  return !rule.fails && all_of(rule.updates, [&](const FamilyRule::Update &update) {
    return system.fields[update.field].family == rule.participantFamilies.front() &&
           assignsOnlyOwnElement(update.value, update.field, system);
  });
}

namespace {

class ViewSearch {
public:
  ViewSearch(ViewProof &proof, const Budget &budget)
      : proof(proof), system(proof.system), threadsPerView(system.families.empty() ? 0 : proof.threadsPerView),
        meter(budget), store(std::make_shared<ViewStore>(threadsPerView)), steps(proof, *store, meter),
        projections(proof, *store) {
    for (const FamilyRule &rule : system.rules)
      isRuleThreadPrivate.push_back(!rule.participantFamilies.empty() && changesOnlyOwnFields(rule, system));
  }

  ViewSearchResult run() {
    SmallVector<FamilyId, 4> families;
    addInitialViews(families);
    assignNewViewsToGroups();
    while (!worklist.empty() && shouldContinue()) {
      SharedStateGroup &group = *worklist.front();
      worklist.pop_front();
      group.isOnWorklist = false;
      processGroup(group);
    }
    outcome.reachedFixpoint = shouldContinue();
    outcome.outOfBoundsField = steps.outOfBoundsField;
    outcome.viewCount = store->size();
    outcome.stepCount = steps.stepCount;
    outcome.approximatedRules = steps.approximatedRules;
    outcome.undecidedComparisons = steps.undecidedComparisons();
    for (ViewId view = 0; outcome.reachedFixpoint && view < store->size(); ++view)
      proof.views.push_back(store->valuesOf((*store)[view]));
    proof.rowStorage = store;
    return outcome;
  }

private:
  /// The SuccessorEstimate of one rule, for all extra threads that are inserted at the same index and agree on the
  /// fields that the rule reads.
  struct ThreadEstimate {
    std::tuple<int32_t, unsigned, const FamilyRule *> key;
    SuccessorEstimate estimate;
  };

  struct ExtensionRequest {
    ViewConfiguration configuration;
    ExtraThreads extraThreads = {};
    /// The family from which `move` needs an extra thread. NoFamily asks for any thread, which then takes its own
    /// steps.
    FamilyId neededFamily = NoFamily;
    ViewMove move = {};
    SuccessorEstimate estimateForAnyThread = {
        true}; ///< Over-approximates the successors for an arbitrary extra thread.
    std::vector<ThreadEstimate> estimatesByThread =
        {}; ///< The more precise estimates for particular extra threads, sorted by key.
    ViewId firstUnprocessedView =
        0; ///< The extensions that are built only from views with smaller IDs have already been processed.
  };

  struct SharedStateGroup {
    std::vector<ViewId> views;
    size_t expandedViewCount = 0; ///< The number of leading `views` whose own threads' steps have been taken.
    std::deque<ExtensionRequest> extensionRequests;
    ShareBounds shareBounds;
    std::map<int32_t, unsigned> shareCountByLocalState; ///< For each local state of a thread with one counter share
                                                        ///< masked out, how many values of that share have been seen.
    bool haveShareBoundsGrown = false, isOnWorklist = false;
  };

  /// The rules that may be enabled in a one-thread view and have that thread as their first participant. For the view
  /// without threads, these are the rules in which no replicated thread takes part.
  struct CandidateRules {
    std::vector<const FamilyRule *> stepRules, interferingRules, failureRules;
  };

  bool shouldContinue() const {
    return !meter.isStopped() && !outcome.failingRule && outcome.unboundedCounter == NoField &&
           steps.outOfBoundsField == NoField;
  }

  void addInitialViews(SmallVectorImpl<FamilyId> &families) {
    if (families.size() == threadsPerView)
      return steps.addInitialViews(families);
    for (FamilyId next = families.empty() ? 0 : families.back(); next < system.families.size(); ++next) {
      families.push_back(next);
      addInitialViews(families);
      families.pop_back();
    }
  }

  /// Assigns each new view to the group with the same shared values, and puts that group on the worklist.
  void assignNewViewsToGroups() {
    if (!meter.budget.allowsStates(store->size()))
      meter.stop(Budget::Limit::Memory);
    for (auto number = static_cast<ViewId>(candidateRulesOfView.size()); number < store->size(); ++number) {
      ViewConfiguration view = (*store)[number];
      SharedStateGroup &group = groupOfSharedRow[view.sharedRow()];
      group.views.push_back(number);
      candidateRulesOfView.push_back(view.threadCount() <= 1 ? std::make_unique<CandidateRules>(candidateRulesOf(view))
                                                             : nullptr);
      if (view.threadCount() == 1)
        updateShareBounds(group, store->valuesOf(view));
      if (!std::exchange(group.isOnWorklist, true))
        worklist.push_back(&group);
    }
  }

  CandidateRules candidateRulesOf(const ViewConfiguration &view) {
    CandidateRules found;
    if (!shouldContinue() || !steps.loadConfiguration(view, {}, {}))
      return found;
    FamilyId family = view.threadCount() == 0 ? NoFamily : store->familyOf(view.threadRow(0));
    auto mayBegin = [&](const FamilyRule::LocationChange &start) {
      return start.participant != 0 || steps.locationOf(start.locationField, 0) == start.from;
    };
    meter.count(tuning::WorkPerViewCandidate * system.rules.size());
    for (auto [number, rule] : enumerate(system.rules)) {
      if ((rule.participantFamilies.empty() ? NoFamily : rule.participantFamilies.front()) != family ||
          !all_of(rule.locationChanges, mayBegin) || !steps.mayBeEnabled({&rule}))
        continue;
      (rule.fails ? found.failureRules : found.stepRules).push_back(&rule);
      if (!rule.fails && !isRuleThreadPrivate[number])
        found.interferingRules.push_back(&rule);
    }
    return found;
  }

  /// Returns true if threads in otherwise equal states have too many different shares of a counter, as when one thread
  /// increments it and another decrements it. That detects an unbounded share long before it leaves the exactly tracked
  /// range.
  bool seemsShareUnbounded(SharedStateGroup &group, const ViewValues &view, size_t share) {
    std::vector<ClampedValue> rest = view.threadValues.front();
    rest[share] = NotLiveValue;
    return ++group.shareCountByLocalState[store->internThreadRow(view.threadFamilies.front(), rest)] >
           std::max(threadsPerView, 2U);
  }

  void updateShareBounds(SharedStateGroup &group, const ViewValues &view) {
    for (auto [number, difference, code] :
         enumerate(proof.shape.threadDifferences[view.threadFamilies.front()], view.threadValues.front()))
      for (const CounterDecomposition &decomposition : system.counterDecompositions) {
        if (!is_contained(decomposition.shares, difference.left.field) || difference.right.field != NoField)
          continue;
        if (code == difference.low || code == difference.high || seemsShareUnbounded(group, view, number))
          outcome.unboundedCounter = decomposition.counter;
        ValueBounds &bounds =
            group.shareBounds.try_emplace(difference.left.field, ValueBounds{code, code}).first->second;
        group.haveShareBoundsGrown |= code < bounds.low || code > bounds.high;
        bounds = {std::min<int64_t>(bounds.low, code), std::max<int64_t>(bounds.high, code)};
      }
  }

  /// Returns true if the group has bounds on the shares of every counter. Every family has at least one thread, so a
  /// group that lacks such bounds does not describe any complete state yet.
  bool hasAllShareBounds(const SharedStateGroup &group) const {
    return all_of(system.counterDecompositions, [&](const CounterDecomposition &decomposition) {
      return all_of(decomposition.shares, [&](FieldId share) { return group.shareBounds.contains(share); });
    });
  }

  void processGroup(SharedStateGroup &group) {
    if (!hasAllShareBounds(group))
      return;
    if (std::exchange(group.haveShareBoundsGrown,
                      false)) { // Start over: the earlier steps assumed narrower bounds on the shares.
      group.expandedViewCount = 0;
      group.extensionRequests.clear();
    }
    while (group.expandedViewCount < group.views.size() && shouldContinue())
      expandView(group, (*store)[group.views[group.expandedViewCount++]]);
    for (size_t i = 0; i < group.extensionRequests.size() && shouldContinue(); ++i)
      if (group.extensionRequests[i].firstUnprocessedView <= group.views.back())
        processExtensionRequest(group, group.extensionRequests[i]);
  }

  void expandView(SharedStateGroup &group, const ViewConfiguration &view) {
    if (view.threadCount() != 0 && view.threadCount() != threadsPerView)
      return;
    const CandidateRules &ofSingles = *candidateRulesOfView[group.views.front()];
    SmallVector<ViewMove, 8> moves;
    if (view.threadCount() == 0)
      addMoves(moves, ofSingles.failureRules, 0);
    if (view.threadCount() == threadsPerView)
      addMoves(moves, ofSingles.stepRules, 0);
    for (unsigned member = 0; member < view.threadCount(); ++member)
      addMoves(moves, candidateRulesOfView[store->singleThreadViewOf(view, member)]->stepRules, member);
    if (takeMoves(group, view, {}, moves) && threadsPerView > 0)
      group.extensionRequests.push_back({view});
  }

  static void addMoves(SmallVectorImpl<ViewMove> &moves, ArrayRef<const FamilyRule *> rules, unsigned leader) {
    for (const FamilyRule *rule : rules)
      moves.push_back({rule, leader});
  }

  ArrayRef<const FamilyRule *> rulesFor(const ExtensionRequest &request,
                                        const ViewStore::ExtraThread &extraThread) const {
    if (request.neededFamily != NoFamily)
      return {&request.move.rule, store->familyOf(extraThread.row) == request.neededFamily};
    return request.configuration.threadCount() == 0
               ? candidateRulesOfView[extraThread.singleThreadView]->failureRules
               : candidateRulesOfView[extraThread.singleThreadView]->interferingRules;
  }

  decltype(ThreadEstimate::key) estimateKeyOf(const ExtensionRequest &request,
                                              const ViewStore::ExtraThread &extraThread, const FamilyRule *rule) {
    return {projections.projectOntoReadFields(extraThread.row, *rule, request.neededFamily == NoFamily),
            extraThread.insertIndex, rule};
  }

  void processExtensionRequest(SharedStateGroup &group, ExtensionRequest &request) {
    auto isWanted = [&](const ViewStore::ExtraThread &extraThread) {
      return any_of(rulesFor(request, extraThread), [&](const FamilyRule *rule) {
        auto key = estimateKeyOf(request, extraThread, rule);
        auto known = std::ranges::lower_bound(request.estimatesByThread, key, {}, &ThreadEstimate::key);
        return known == request.estimatesByThread.end() || known->key != key || known->estimate.isIncomplete ||
               !known->estimate.missingViews.empty();
      });
    };
    auto isIncomplete = [&] { return shouldContinue() && !request.estimateForAnyThread.isCoveredBy(*store); };
    auto visit = [&](const ViewStore::ExtraThread &extraThread, const ViewConfiguration &whole) {
      expandExtension(group, request, extraThread, whole);
      return isIncomplete();
    };
    if (ViewId since = std::exchange(request.firstUnprocessedView, store->size()); isIncomplete())
      meter.count(tuning::WorkPerViewCandidate *
                  store->forEachExtension(request.configuration, since, isWanted, visit));
    meter.spend(tuning::WorkPerViewCandidate);
  }

  void expandExtension(SharedStateGroup &group, ExtensionRequest &request, const ViewStore::ExtraThread &extraThread,
                       const ViewConfiguration &whole) {
    auto shifted = [&](unsigned member) { return member + (member >= extraThread.insertIndex); };
    ExtraThreads extraThreads(map_range(request.extraThreads, shifted));
    extraThreads.push_back(extraThread.insertIndex);
    SmallVector<ViewMove, 8> moves;
    for (const FamilyRule *rule : rulesFor(request, extraThread)) {
      ViewMove move{rule, request.neededFamily == NoFamily ? extraThread.insertIndex
                                                           : shifted(request.move.firstParticipant)};
      auto key = estimateKeyOf(request, extraThread, rule);
      auto known = std::ranges::lower_bound(request.estimatesByThread, key, {}, &ThreadEstimate::key);
      if (known == request.estimatesByThread.end() || known->key != key) {
        bool isPossible =
            steps.loadConfiguration(request.configuration.withThreadInserted(extraThread.insertIndex, std::get<0>(key)),
                                    extraThreads, group.shareBounds);
        known = request.estimatesByThread.insert(
            known, {key, isPossible ? steps.estimateSuccessors(move) : SuccessorEstimate()});
      }
      if (!known->estimate.isCoveredBy(*store))
        moves.push_back(move);
    }
    if (!moves.empty())
      takeMoves(group, whole, extraThreads, moves);
  }

  /// Adds the successor views of these moves, and registers an ExtensionRequest for each move that needs another extra
  /// thread. Returns false if the configuration's values are contradictory.
  bool takeMoves(SharedStateGroup &group, const ViewConfiguration &configuration, const ExtraThreads &extraThreads,
                 ArrayRef<ViewMove> moves) {
    if (!steps.loadConfiguration(configuration, extraThreads, group.shareBounds))
      return false;
    for (const ViewMove &move : moves) {
      if (steps.takeMove(move) && move.rule->fails)
        outcome.failingRule = move.rule;
      SmallVector<FamilyId, 2> requests(steps.requestedFamilies());
      if (SuccessorEstimate estimate = requests.empty() ? SuccessorEstimate() : steps.estimateSuccessors(move);
          !estimate.isCoveredBy(*store))
        for (FamilyId family : requests)
          group.extensionRequests.push_back({configuration, extraThreads, family, move, estimate});
    }
    assignNewViewsToGroups();
    return true;
  }

  ViewProof &proof;
  const FamilySystem &system;
  const unsigned threadsPerView;
  WorkMeter meter;
  std::shared_ptr<ViewStore> store;
  ViewSteps steps;
  ThreadProjections projections;
  BitVector
      isRuleThreadPrivate; ///< For each rule, whether it changes only the fields of its first participating thread.
  std::map<int32_t, SharedStateGroup>
      groupOfSharedRow; ///< The groups of views, keyed by the ID of their row of shared values.
  std::vector<std::unique_ptr<CandidateRules>>
      candidateRulesOfView; ///< For each view with at most one thread, the rules that may be enabled in it; null for
                            ///< larger views.
  std::deque<SharedStateGroup *> worklist;
  ViewSearchResult outcome;
};

} // namespace

ViewSearchResult searchViews(ViewProof &proof, const Budget &budget) {
  return ViewSearch(proof, budget).run();
}

} // namespace tenon
