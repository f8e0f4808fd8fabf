//===- ViewSteps.cpp - The successors of a view ---------------------------===//

#include "ViewSteps.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static constexpr Work WorkOfCase = 250, WorkOfTerm = 30, WorkOfCode = 25;

ViewSteps::ViewSteps(const ViewProof &proof, ViewStore &store, WorkMeter &meter)
    : proof(proof), system(proof.system), store(store), meter(meter), state(proof), evaluator(system, state),
      isTrackedField(system.fields.size()) {
  auto note = [&](ArrayRef<FieldDifference> differences) {
    for (const FieldDifference &difference : differences)
      for (FieldId field : {difference.left.field, difference.right.field})
        if (field != NoField)
          isTrackedField.set(field);
  };
  note(proof.shape.shared);
  for_each(proof.shape.perMember, note);
  for (const auto &rows : proof.shape.perPair)
    for_each(rows, note);
}

/// The initial views are the successors of an unconstrained view under a rule that stores the initial values.
void ViewSteps::addInitialViews(ArrayRef<FamilyId> families) {
  auto blank = [](ArrayRef<FieldDifference> differences) { return std::vector(differences.size(), DeadCode); };
  Configuration any(store.rowOf(blank(proof.shape.shared)));
  for (auto [later, family] : enumerate(families)) {
    any = any.withMember(later, store.memberRowOf(family, blank(proof.shape.perMember[family])));
    for (unsigned earlier = 0; earlier < later; ++earlier)
      any.pair(earlier, later) = store.rowOf(blank(proof.shape.perPair[families[earlier]][family]));
  }
  FamilyRule start{.guard = system.initially};
  for (auto [number, field] : enumerate(system.fields))
    if (field.initial)
      start.updates.push_back({static_cast<FieldId>(number), field.initial});
  state.maxGuests = 0;
  if (loadConfiguration(any, {}, {}))
    forEachCase({&start}, [&] {
      applyUpdates(start);
      if (Configuration after = viewAfter(); !cases.isDropped())
        addSuccessorView(after);
      return true;
    });
}

bool ViewSteps::loadConfiguration(const Configuration &configuration, const Guests &guests, const ShareBounds &shares) {
  uint32_t members = 0;
  viewMembers.clear();
  for (unsigned member = 0; member < configuration.size(); ++member)
    if (!is_contained(guests, member)) {
      viewMembers.push_back(member);
      members |= uint32_t(1) << member;
    }
  view = configuration.projectedOnto(members);
  bool isPossible = state.load(store.codesOf(configuration), guests, shares);
  meter.count(WorkOfCase + WorkOfCode * state.codes.shared.size());
  for (ArrayRef<ViewCode> codes : concat<ArrayRef<ViewCode>>(state.codes.members, state.codes.pairs))
    meter.count(WorkOfCode * (codes.size() + 1));
  return isPossible;
}

void ViewSteps::forEachCase(const ViewMove &move, function_ref<bool()> visit) {
  state.requests.clear();
  cases.hasApproximated = false;
  cases.first();
  do {
    state.beginCase();
    evaluator.beginCase();
    chooseMovers(move);
    for (const FamilyRule::Input &input : drop_begin(move.rule->inputs, move.rule->movers.size()))
      evaluator.inputs.push_back(cases.freshSymbol(input.low ? ValueBounds{*input.low, *input.high} : ValueBounds()));
    evaluator.assume(move.rule->guard, true);
    if (!cases.isDropped() && !visit())
      break;
  } while (meter.spend(WorkOfCase + WorkOfTerm * std::exchange(evaluator.evaluations, 0)) && cases.next());
}

void ViewSteps::chooseMovers(const ViewMove &move) {
  SmallVector<unsigned, 2> movers;
  for (FamilyId family : move.rule->movers) {
    std::optional<unsigned> mover = move.leader;
    if (!movers.empty())
      mover = choosePartner(family, movers);
    else if (!state.isMemberInUse(move.leader))
      mover = state.requestGuest(family);
    if (!mover)
      return;
    movers.push_back(*mover);
    evaluator.inputs.push_back(state.positionOf(*mover));
  }
}

std::optional<unsigned> ViewSteps::choosePartner(FamilyId family, ArrayRef<unsigned> movers) {
  for (unsigned member : viewMembers)
    if (state.familyOf(member) == family && !is_contained(movers, member) && cases.choose(2) == 0)
      return member;
  return state.requestGuest(family);
}

bool ViewSteps::mayBeEnabled(const ViewMove &move) {
  bool isPossible = false;
  state.maxGuests = 0;
  forEachCase(move, [&] {
    isPossible = true;
    return false;
  });
  return isPossible || !state.requests.empty();
}

void ViewSteps::forEachResult(const ViewMove &move, function_ref<bool(const Configuration &)> visit) {
  // Limit the extra threads, since each multiplies the work. A failure rule starts from the view without threads, so it may also request as many threads as a view has.
  constexpr unsigned GuestsOfStep = 2;
  state.maxGuests = GuestsOfStep + (move.rule->fails ? proof.members : 0);
  forEachCase(move, [&] {
    applyUpdates(*move.rule);
    if (cases.isDropped() || !state.usesAllGuests())
      return true;
    Configuration after = viewAfter();
    return cases.isDropped() || visit(after);
  });
}

void ViewSteps::addSuccessorView(const Configuration &after) {
  if (outOfBounds != NoField)
    unboundedField = outOfBounds;
  store.add(after);
}

bool ViewSteps::takeMove(const ViewMove &move) {
  bool isPossible = false;
  forEachResult(move, [&](const Configuration &after) {
    isPossible = true;
    ++steps;
    addSuccessorView(after);
    return !move.rule->fails;
  });
  if (cases.hasApproximated && !is_contained(approximatedRules, move.rule))
    approximatedRules.push_back(move.rule);
  return isPossible;
}

Forecast ViewSteps::forecast(const ViewMove &move) {
  // Give up if there are many new views. They then come from an unconstrained number, and real threads are unlikely to produce them all.
  constexpr size_t MostMissing = 32;
  SaveAndRestore rough(state.isForecast, true);
  Forecast result;
  forEachResult(move, [&](const Configuration &after) {
    if (!store.contains(after))
      result.missingViews.push_back(after);
    result.isIncomplete = move.rule->fails || outOfBounds != NoField || result.missingViews.size() > MostMissing;
    return !result.isIncomplete;
  });
  return result.isIncomplete || !state.requests.empty() ? Forecast{true} : result;
}

void ViewSteps::applyUpdates(const FamilyRule &rule) {
  changes.clear();
  outOfBounds = NoField;
  for (const FamilyRule::Update &update : rule.updates) {
    const Field &field = system.fields[update.field];
    if (!isTrackedField[update.field])
      continue;
    if (!field.isColumn)
      applyUpdate(update, 0);
    for (unsigned member : viewMembers)
      if (field.isColumn && state.familyOf(member) == field.family)
        applyUpdate(update, member);
  }
}

void ViewSteps::applyUpdate(const FamilyRule::Update &update, unsigned member) {
  const Field &field = system.fields[update.field];
  LinearValue value =
      field.isColumn ? evaluator.valueAt(update.value, system.elementIndex, state.positionOf(member).plus(field.offset))
                     : evaluator.valueOf(update.value);
  size_t slot = state.slotOf(update.field, member);
  if (state.isKnownToHave(slot, value))
    return;
  if (field.low && !(cases.isAtMost({*field.low}, value) && cases.isAtMost(value, {*field.high})))
    outOfBounds = update.field;
  changes.emplace_back(slot, cases.simplify(value));
}

const LinearValue *ViewSteps::changeOf(FieldId field, unsigned member) const {
  if (field == NoField)
    return nullptr;
  size_t slot = state.slotOf(field, member);
  for (const auto &change : changes)
    if (change.first == slot)
      return &change.second;
  return nullptr;
}

LinearValue ViewSteps::valueAfter(FieldId field, unsigned member) {
  if (const LinearValue *value = changeOf(field, member))
    return *value;
  return field == NoField ? LinearValue() : state.valueOf(field, member);
}

bool ViewSteps::isLiveAfter(FieldId field, unsigned member) {
  if (field == NoField || system.fields[field].location == NoField)
    return true;
  LinearValue location = valueAfter(system.fields[field].location, member);
  assert(location.isConstant() && "a view has each location exactly");
  return system.fields[field].isLiveAt[location.constant];
}

/// Computes the clamped values of `differences` after the step, and stores them in `recomputedRow`. Returns true if they differ from `before` and the current case has not been dropped.
bool ViewSteps::recomputeCodes(ArrayRef<FieldDifference> differences, ArrayRef<ViewCode> before, unsigned earlier,
                               unsigned later) {
  row.assign(before.begin(), before.end());
  meter.count(WorkOfCode * row.size());
  for (size_t i = 0; i < row.size() && !cases.isDropped(); ++i) {
    const auto &[left, right, low, high] = differences[i];
    unsigned ofLeft = left.isOfLaterMember ? later : earlier, ofRight = right.isOfLaterMember ? later : earlier;
    if (!isLiveAfter(left.field, ofLeft) || !isLiveAfter(right.field, ofRight)) {
      row[i] = DeadCode;
    } else if (row[i] == DeadCode || changeOf(left.field, ofLeft) || changeOf(right.field, ofRight)) {
      LinearValue minuend = valueAfter(left.field, ofLeft);
      row[i] = static_cast<ViewCode>(cases.clampedDifference(minuend, valueAfter(right.field, ofRight), low, high));
    }
  }
  return !cases.isDropped() && before != ArrayRef(row);
}

/// Returns the view after the step's assignments. The result is meaningless if the current case has been dropped as infeasible.
Configuration ViewSteps::viewAfter() {
  const ViewShape &shape = proof.shape;
  Configuration after = view;
  if (recomputeCodes(shape.shared, state.codes.shared, 0, 0))
    after.shared() = store.rowOf(row);
  for (unsigned j = 0; j < viewMembers.size(); ++j) {
    FamilyId family = state.familyOf(viewMembers[j]);
    if (recomputeCodes(shape.perMember[family], state.codes.members[viewMembers[j]], viewMembers[j], viewMembers[j]))
      after.member(j) = store.memberRowOf(family, row);
    for (unsigned i = 0; i < j; ++i)
      if (recomputeCodes(shape.perPair[state.familyOf(viewMembers[i])][family],
                         state.codes.pairs[pairNumber(viewMembers[i], viewMembers[j])], viewMembers[i], viewMembers[j]))
        after.pair(i, j) = store.rowOf(row);
  }
  meter.count(WorkOfCase);
  return after;
}

} // namespace tenon
