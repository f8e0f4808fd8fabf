//===- ViewSearch.cpp - The fixpoint of views -----------------------------===//
//
// Views can extend each other only if they agree on the shared values, so the search works on one such *group* of views at a time. Each view of full size takes the steps of its own threads once. Other steps need an *extra thread* from outside the view (PartialState.h). For these steps, the view registers an ExtensionRequest, which is run once on each extension by one thread, also as the group grows later. Failures are found in the same way, starting from the view without threads.
//
// There are far more extensions than views, and few of them give a new view. So the successors of a step are first over-approximated, with less knowledge about the extra threads (SuccessorEstimate). As long as that estimate contains no new view, those extensions are skipped.
//
//===----------------------------------------------------------------------===//

#include "ViewSearch.h"

#include "GuestOutlines.h"
#include "ViewSteps.h"

#include "tenon/Core/Program/LinearForm.h"

#include <deque>

using namespace llvm;

namespace tenon {

/// Returns true if an assignment to a per-thread array changes at most the element of the rule's first participating thread.
static bool changesOnlyLeader(Term value, FieldId column, const FamilySystem &system) {
  if (value == system.unchanged(column))
    return true;
  if (value->op() != TermOp::IfThenElse || !changesOnlyLeader(value->operand(2), column, system))
    return false;
  if (Term test = value->operand(0); test->op() == TermOp::Equal && test->operand(0) == system.elementIndex) {
    LinearForm offset = linearForm(test->operand(1));
    offset.add(linearForm(system.moverPosition(0)), integral(-1));
    if (offset.isConstant() && offset.constant == integral(system.fields[column].offset))
      return true;
  }
  return changesOnlyLeader(value->operand(1), column, system);
}

/// Returns true if a rule changes only the fields of its first participating thread, and so affects no view without that thread. Some replicated thread must take part in the rule.
static bool isPrivateRule(const FamilyRule &rule, const FamilySystem &system) {
  return !rule.fails && all_of(rule.updates, [&](const FamilyRule::Update &update) {
    return system.fields[update.field].family == rule.movers.front() &&
           changesOnlyLeader(update.value, update.field, system);
  });
}

namespace {

class ViewSearch {
public:
  ViewSearch(ViewProof &proof, const Budget &budget)
      : proof(proof), system(proof.system), members(system.families.empty() ? 0 : proof.members), meter(budget),
        store(std::make_shared<ViewStore>(members)), steps(proof, *store, meter), outlines(proof, *store) {
    for (const FamilyRule &rule : system.rules)
      isPrivate.push_back(!rule.movers.empty() && isPrivateRule(rule, system));
  }

  ViewOutcome run() {
    SmallVector<FamilyId, 4> families;
    addInitialViews(families);
    sortNewViews();
    while (!agenda.empty() && goesOn()) {
      Group &group = *agenda.front();
      agenda.pop_front();
      group.isOnAgenda = false;
      work(group);
    }
    outcome.isClosed = goesOn();
    outcome.unboundedField = steps.unboundedField;
    outcome.views = store->size();
    outcome.steps = steps.steps;
    outcome.approximatedRules = steps.approximatedRules;
    outcome.undecidedComparisons = steps.undecidedComparisons();
    for (ViewId view = 0; outcome.isClosed && view < store->size(); ++view)
      proof.views.push_back(store->codesOf((*store)[view]));
    proof.store = store;
    return outcome;
  }

private:
  /// The SuccessorEstimate of one rule, for all extra threads that are inserted at the same index and agree on the fields that the rule reads.
  struct GuestForecast {
    std::tuple<int32_t, unsigned, const FamilyRule *> key;
    Forecast forecast;
  };

  struct Invitation {
    Configuration configuration;
    Guests guests = {};
    /// The family from which `move` needs an extra thread. NoFamily asks for any thread, which then takes its own steps.
    FamilyId family = NoFamily;
    ViewMove move = {};
    Forecast forecast = {true}; ///< Over-approximates the successors for an arbitrary extra thread.
    std::vector<GuestForecast> byGuest = {}; ///< The more precise estimates for particular extra threads, sorted by key.
    ViewId since = 0; ///< The extensions that are built only from views with smaller IDs have already been processed.
  };

  struct Group {
    std::vector<ViewId> views;
    size_t begun = 0; ///< The number of leading `views` whose own threads' steps have been taken.
    std::deque<Invitation> invitations;
    ShareBounds shares;
    std::map<int32_t, unsigned> sharesOfAlike; ///< For each local state of a thread with one counter share masked out, how many values of that share have been seen.
    bool hasNewShares = false, isOnAgenda = false;
  };

  /// The rules that may be enabled in a one-thread view and have that thread as their first participant. For the view without threads, these are the rules in which no replicated thread takes part.
  struct Options {
    std::vector<const FamilyRule *> steps, publicSteps, failures;
  };

  bool goesOn() const {
    return !meter.isStopped() && !outcome.failingRule && outcome.unboundedCounter == NoField &&
           steps.unboundedField == NoField;
  }

  void addInitialViews(SmallVectorImpl<FamilyId> &families) {
    if (families.size() == members)
      return steps.addInitialViews(families);
    for (FamilyId next = families.empty() ? 0 : families.back(); next < system.families.size(); ++next) {
      families.push_back(next);
      addInitialViews(families);
      families.pop_back();
    }
  }

  /// Assigns each new view to the group with the same shared values, and puts that group on the worklist.
  void sortNewViews() {
    if (!meter.budget.allowsStates(store->size()))
      meter.stop(Budget::Limit::Memory);
    for (auto number = static_cast<ViewId>(options.size()); number < store->size(); ++number) {
      Configuration view = (*store)[number];
      Group &group = groups[view.shared()];
      group.views.push_back(number);
      options.push_back(view.size() <= 1 ? std::make_unique<Options>(optionsOf(view)) : nullptr);
      if (view.size() == 1)
        noteShares(group, store->codesOf(view));
      if (!std::exchange(group.isOnAgenda, true))
        agenda.push_back(&group);
    }
  }

  Options optionsOf(const Configuration &view) {
    Options found;
    if (!goesOn() || !steps.loadConfiguration(view, {}, {}))
      return found;
    FamilyId family = view.size() == 0 ? NoFamily : store->familyOf(view.member(0));
    auto mayBegin = [&](const FamilyRule::Start &start) {
      return start.mover != 0 || steps.locationOf(start.location, 0) == start.at;
    };
    meter.count(WorkOfCandidate * system.rules.size());
    for (auto [number, rule] : enumerate(system.rules)) {
      if ((rule.movers.empty() ? NoFamily : rule.movers.front()) != family || !all_of(rule.locationChanges, mayBegin) ||
          !steps.mayBeEnabled({&rule}))
        continue;
      (rule.fails ? found.failures : found.steps).push_back(&rule);
      if (!rule.fails && !isPrivate[number])
        found.publicSteps.push_back(&rule);
    }
    return found;
  }

  /// Returns true if threads in otherwise equal states have too many different shares of a counter, as when one thread increments it and another decrements it. That detects an unbounded share long before it leaves the exactly tracked range.
  bool drifts(Group &group, const ViewCodes &view, size_t share) {
    std::vector<ViewCode> rest = view.members.front();
    rest[share] = DeadCode;
    return ++group.sharesOfAlike[store->memberRowOf(view.families.front(), rest)] > std::max(members, 2U);
  }

  void noteShares(Group &group, const ViewCodes &view) {
    for (auto [number, difference, code] :
         enumerate(proof.shape.perMember[view.families.front()], view.members.front()))
      for (const Ledger &ledger : system.ledgers) {
        if (!is_contained(ledger.shares, difference.left.field) || difference.right.field != NoField)
          continue;
        if (code == difference.low || code == difference.high || drifts(group, view, number))
          outcome.unboundedCounter = ledger.counter;
        ValueBounds &bounds = group.shares.try_emplace(difference.left.field, ValueBounds{code, code}).first->second;
        group.hasNewShares |= code < bounds.low || code > bounds.high;
        bounds = {std::min<int64_t>(bounds.low, code), std::max<int64_t>(bounds.high, code)};
      }
  }

  /// Returns true if the group has bounds on the shares of every counter. Every family has at least one thread, so a group that lacks such bounds does not describe any complete state yet.
  bool hasAllShares(const Group &group) const {
    return all_of(system.ledgers, [&](const Ledger &ledger) {
      return all_of(ledger.shares, [&](FieldId share) { return group.shares.contains(share); });
    });
  }

  void work(Group &group) {
    if (!hasAllShares(group))
      return;
    if (std::exchange(group.hasNewShares, false)) { // Start over: the earlier steps assumed narrower bounds on the shares.
      group.begun = 0;
      group.invitations.clear();
    }
    while (group.begun < group.views.size() && goesOn())
      begin(group, (*store)[group.views[group.begun++]]);
    for (size_t i = 0; i < group.invitations.size() && goesOn(); ++i)
      if (group.invitations[i].since <= group.views.back())
        answer(group, group.invitations[i]);
  }

  void begin(Group &group, const Configuration &view) {
    if (view.size() != 0 && view.size() != members)
      return;
    const Options &ofSingles = *options[group.views.front()];
    SmallVector<ViewMove, 8> moves;
    if (view.size() == 0)
      addMoves(moves, ofSingles.failures, 0);
    if (view.size() == members)
      addMoves(moves, ofSingles.steps, 0);
    for (unsigned member = 0; member < view.size(); ++member)
      addMoves(moves, options[store->viewOfMember(view, member)]->steps, member);
    if (takeMove(group, view, {}, moves) && members > 0)
      group.invitations.push_back({view});
  }

  static void addMoves(SmallVectorImpl<ViewMove> &moves, ArrayRef<const FamilyRule *> rules, unsigned leader) {
    for (const FamilyRule *rule : rules)
      moves.push_back({rule, leader});
  }

  ArrayRef<const FamilyRule *> rulesFor(const Invitation &invitation, const ViewStore::Guest &guest) const {
    if (invitation.family != NoFamily)
      return {&invitation.move.rule, store->familyOf(guest.row) == invitation.family};
    return invitation.configuration.size() == 0 ? options[guest.singleView]->failures
                                                : options[guest.singleView]->publicSteps;
  }

  decltype(GuestForecast::key) keyOf(const Invitation &invitation, const ViewStore::Guest &guest,
                                     const FamilyRule *rule) {
    return {outlines.outlineOf(guest.row, *rule, invitation.family == NoFamily), guest.place, rule};
  }

  void answer(Group &group, Invitation &invitation) {
    auto isWanted = [&](const ViewStore::Guest &guest) {
      return any_of(rulesFor(invitation, guest), [&](const FamilyRule *rule) {
        auto key = keyOf(invitation, guest, rule);
        auto known = std::ranges::lower_bound(invitation.byGuest, key, {}, &GuestForecast::key);
        return known == invitation.byGuest.end() || known->key != key || known->forecast.isIncomplete ||
               !known->forecast.missingViews.empty();
      });
    };
    auto isIncomplete = [&] { return goesOn() && !invitation.forecast.isCoveredBy(*store); };
    auto visit = [&](const ViewStore::Guest &guest, const Configuration &whole) {
      receive(group, invitation, guest, whole);
      return isIncomplete();
    };
    if (ViewId since = std::exchange(invitation.since, store->size()); isIncomplete())
      meter.count(WorkOfCandidate * store->forEachExtension(invitation.configuration, since, isWanted, visit));
    meter.spend(WorkOfCandidate);
  }

  void receive(Group &group, Invitation &invitation, const ViewStore::Guest &guest, const Configuration &whole) {
    auto shifted = [&](unsigned member) { return member + (member >= guest.place); };
    Guests guests(map_range(invitation.guests, shifted));
    guests.push_back(guest.place);
    SmallVector<ViewMove, 8> moves;
    for (const FamilyRule *rule : rulesFor(invitation, guest)) {
      ViewMove move{rule, invitation.family == NoFamily ? guest.place : shifted(invitation.move.leader)};
      auto key = keyOf(invitation, guest, rule);
      auto known = std::ranges::lower_bound(invitation.byGuest, key, {}, &GuestForecast::key);
      if (known == invitation.byGuest.end() || known->key != key) {
        bool isPossible = steps.loadConfiguration(invitation.configuration.withMember(guest.place, std::get<0>(key)),
                                                  guests, group.shares);
        known = invitation.byGuest.insert(known, {key, isPossible ? steps.forecast(move) : Forecast()});
      }
      if (!known->forecast.isCoveredBy(*store))
        moves.push_back(move);
    }
    if (!moves.empty())
      takeMove(group, whole, guests, moves);
  }

  /// Adds the successor views of these moves, and registers an ExtensionRequest for each move that needs another extra thread. Returns false if the configuration's values are contradictory.
  bool takeMove(Group &group, const Configuration &configuration, const Guests &guests, ArrayRef<ViewMove> moves) {
    if (!steps.loadConfiguration(configuration, guests, group.shares))
      return false;
    for (const ViewMove &move : moves) {
      if (steps.takeMove(move) && move.rule->fails)
        outcome.failingRule = move.rule;
      SmallVector<FamilyId, 2> requests(steps.requests());
      if (Forecast forecast = requests.empty() ? Forecast() : steps.forecast(move); !forecast.isCoveredBy(*store))
        for (FamilyId family : requests)
          group.invitations.push_back({configuration, guests, family, move, forecast});
    }
    sortNewViews();
    return true;
  }

  static constexpr Work WorkOfCandidate = 15;

  ViewProof &proof;
  const FamilySystem &system;
  const unsigned members;
  WorkMeter meter;
  std::shared_ptr<ViewStore> store;
  ViewSteps steps;
  GuestOutlines outlines;
  BitVector isPrivate; ///< For each rule, whether it changes only the fields of its first participating thread.
  std::map<int32_t, Group> groups; ///< The groups of views, keyed by the ID of their row of shared values.
  std::vector<std::unique_ptr<Options>> options; ///< For each view with at most one thread, the rules that may be enabled in it; null for larger views.
  std::deque<Group *> agenda;
  ViewOutcome outcome;
};

} // namespace

ViewOutcome searchViews(ViewProof &proof, const Budget &budget) {
  return ViewSearch(proof, budget).run();
}

} // namespace tenon
