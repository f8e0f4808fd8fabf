//===- ViewSteps.cpp - The successors of a view ---------------------------===//

#include "ViewSteps.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

ViewSteps::ViewSteps(const ViewProof &proof, ViewStore &store, WorkMeter &meter)
    : proof(proof), system(proof.system), store(store), meter(meter), state(proof), evaluator(system, state),
      isTrackedField(system.fields.size()) {
  auto note = [&](ArrayRef<FieldDifference> differences) {
    for (const FieldDifference &difference : differences)
      for (FieldId field : {difference.left.field, difference.right.field})
        if (field != NoField)
          isTrackedField.set(field);
  };
  note(proof.shape.sharedDifferences);
  for_each(proof.shape.threadDifferences, note);
  for (const auto &rows : proof.shape.pairDifferences)
    for_each(rows, note);
}

/// The initial views are the successors of an unconstrained view under a rule that stores the initial values.
void ViewSteps::addInitialViews(ArrayRef<FamilyId> families) {
  auto blank = [](ArrayRef<FieldDifference> differences) { return std::vector(differences.size(), NotLiveValue); };
  ViewConfiguration any(store.internRow(blank(proof.shape.sharedDifferences)));
  for (auto [later, family] : enumerate(families)) {
    any = any.withThreadInserted(later, store.internThreadRow(family, blank(proof.shape.threadDifferences[family])));
    for (unsigned earlier = 0; earlier < later; ++earlier)
      any.pairRow(earlier, later) = store.internRow(blank(proof.shape.pairDifferences[families[earlier]][family]));
  }
  FamilyRule start{.guard = system.initially};
  for (auto [number, field] : enumerate(system.fields))
    if (field.initial)
      start.updates.push_back({static_cast<FieldId>(number), field.initial});
  state.maxExtraThreads = 0;
  if (loadConfiguration(any, {}, {}))
    forEachEnabledCase({&start}, [&] {
      applyUpdates(start);
      if (ViewConfiguration after = viewAfter(); !cases.isCaseDropped())
        addSuccessorView(after);
      return true;
    });
}

bool ViewSteps::loadConfiguration(const ViewConfiguration &configuration, const ExtraThreads &extraThreads,
                                  const ShareBounds &shares) {
  uint32_t members = 0;
  viewThreads.clear();
  for (unsigned member = 0; member < configuration.threadCount(); ++member)
    if (!is_contained(extraThreads, member)) {
      viewThreads.push_back(member);
      members |= uint32_t(1) << member;
    }
  view = configuration.projectedOnto(members);
  bool isPossible = state.load(store.valuesOf(configuration), extraThreads, shares);
  meter.count(tuning::WorkPerViewCase + tuning::WorkPerViewValue * state.viewValues.sharedValues.size());
  for (ArrayRef<ClampedValue> codes :
       concat<ArrayRef<ClampedValue>>(state.viewValues.threadValues, state.viewValues.pairValues))
    meter.count(tuning::WorkPerViewValue * (codes.size() + 1));
  return isPossible;
}

void ViewSteps::forEachEnabledCase(const ViewMove &move, function_ref<bool()> visit) {
  state.requestedFamilies.clear();
  cases.hasApproximated = false;
  cases.beginFirstCase();
  do {
    state.beginCase();
    evaluator.beginCase();
    chooseParticipants(move);
    for (const FamilyRule::Input &input : drop_begin(move.rule->inputs, move.rule->participantFamilies.size()))
      evaluator.inputs.push_back(cases.freshSymbol(input.low ? ValueBounds{*input.low, *input.high} : ValueBounds()));
    evaluator.assume(move.rule->guard, true);
    if (!cases.isCaseDropped() && !visit())
      break;
  } while (
      meter.spend(tuning::WorkPerViewCase + tuning::WorkPerViewTerm * std::exchange(evaluator.evaluationCount, 0)) &&
      cases.beginNextCase());
}

void ViewSteps::chooseParticipants(const ViewMove &move) {
  SmallVector<unsigned, 2> movers;
  for (FamilyId family : move.rule->participantFamilies) {
    std::optional<unsigned> mover = move.firstParticipant;
    if (!movers.empty())
      mover = choosePartner(family, movers);
    else if (!state.isInViewOrRequested(move.firstParticipant))
      mover = state.requestExtraThread(family);
    if (!mover)
      return;
    movers.push_back(*mover);
    evaluator.inputs.push_back(state.threadIndexOf(*mover));
  }
}

std::optional<unsigned> ViewSteps::choosePartner(FamilyId family, ArrayRef<unsigned> movers) {
  for (unsigned member : viewThreads)
    if (state.familyOf(member) == family && !is_contained(movers, member) && cases.chooseBranch(2) == 0)
      return member;
  return state.requestExtraThread(family);
}

bool ViewSteps::mayBeEnabled(const ViewMove &move) {
  bool isPossible = false;
  state.maxExtraThreads = 0;
  forEachEnabledCase(move, [&] {
    isPossible = true;
    return false;
  });
  return isPossible || !state.requestedFamilies.empty();
}

void ViewSteps::forEachSuccessorView(const ViewMove &move, function_ref<bool(const ViewConfiguration &)> visit) {
  // Limit the extra threads, since each multiplies the work. A failure rule starts from the view without threads, so it
  // may also request as many threads as a view has.
  state.maxExtraThreads = tuning::MaxExtraThreadsPerViewStep + (move.rule->fails ? proof.threadsPerView : 0);
  forEachEnabledCase(move, [&] {
    applyUpdates(*move.rule);
    if (cases.isCaseDropped() || !state.usesAllExtraThreads())
      return true;
    ViewConfiguration after = viewAfter();
    return cases.isCaseDropped() || visit(after);
  });
}

void ViewSteps::addSuccessorView(const ViewConfiguration &after) {
  if (outOfBoundsFieldInCase != NoField)
    outOfBoundsField = outOfBoundsFieldInCase;
  store.add(after);
}

bool ViewSteps::takeMove(const ViewMove &move) {
  bool isPossible = false;
  forEachSuccessorView(move, [&](const ViewConfiguration &after) {
    isPossible = true;
    ++stepCount;
    addSuccessorView(after);
    return !move.rule->fails;
  });
  if (cases.hasApproximated && !is_contained(approximatedRules, move.rule))
    approximatedRules.push_back(move.rule);
  return isPossible;
}

SuccessorEstimate ViewSteps::estimateSuccessors(const ViewMove &move) {
  // Give up if there are many new views. They then come from an unconstrained number, and real threads are unlikely to
  // produce them all.
  SaveAndRestore rough(state.approximatesMissingThreads, true);
  SuccessorEstimate result;
  forEachSuccessorView(move, [&](const ViewConfiguration &after) {
    if (!store.contains(after))
      result.missingViews.push_back(after);
    result.isIncomplete = move.rule->fails || outOfBoundsFieldInCase != NoField ||
                          result.missingViews.size() > tuning::MaxEstimatedSuccessorViews;
    return !result.isIncomplete;
  });
  return result.isIncomplete || !state.requestedFamilies.empty() ? SuccessorEstimate{true} : result;
}

void ViewSteps::applyUpdates(const FamilyRule &rule) {
  assignments.clear();
  outOfBoundsFieldInCase = NoField;
  for (const FamilyRule::Update &update : rule.updates) {
    const Field &field = system.fields[update.field];
    if (!isTrackedField[update.field])
      continue;
    if (!field.isPerThread)
      applyUpdate(update, 0);
    for (unsigned member : viewThreads)
      if (field.isPerThread && state.familyOf(member) == field.family)
        applyUpdate(update, member);
  }
}

void ViewSteps::applyUpdate(const FamilyRule::Update &update, unsigned member) {
  const Field &field = system.fields[update.field];
  LinearValue value = field.isPerThread ? evaluator.valueAt(update.value, system.elementIndex,
                                                            state.threadIndexOf(member).plus(field.threadIndexOffset))
                                        : evaluator.valueOf(update.value);
  size_t slot = state.slotOf(update.field, member);
  if (state.isKnownToEqual(slot, value))
    return;
  if (field.low && !(cases.isAtMost({*field.low}, value) && cases.isAtMost(value, {*field.high})))
    outOfBoundsFieldInCase = update.field;
  assignments.emplace_back(slot, cases.toSymbolPlusConstant(value));
}

const LinearValue *ViewSteps::assignedValueOf(FieldId field, unsigned member) const {
  if (field == NoField)
    return nullptr;
  size_t slot = state.slotOf(field, member);
  for (const auto &change : assignments)
    if (change.first == slot)
      return &change.second;
  return nullptr;
}

LinearValue ViewSteps::valueAfter(FieldId field, unsigned member) {
  if (const LinearValue *value = assignedValueOf(field, member))
    return *value;
  return field == NoField ? LinearValue() : state.valueOf(field, member);
}

bool ViewSteps::isLiveAfter(FieldId field, unsigned member) {
  if (field == NoField || system.fields[field].ownerLocationField == NoField)
    return true;
  LinearValue location = valueAfter(system.fields[field].ownerLocationField, member);
  assert(location.isConstant() && "a view has each location exactly");
  return system.fields[field].isLiveAt[location.constant];
}

/// Computes the clamped values of `differences` after the step, and stores them in `recomputedRow`. Returns true if
/// they differ from `before` and the current case has not been dropped.
bool ViewSteps::recomputeRow(ArrayRef<FieldDifference> differences, ArrayRef<ClampedValue> before, unsigned earlier,
                             unsigned later) {
  recomputedRow.assign(before.begin(), before.end());
  meter.count(tuning::WorkPerViewValue * recomputedRow.size());
  for (size_t i = 0; i < recomputedRow.size() && !cases.isCaseDropped(); ++i) {
    const auto &[left, right, low, high] = differences[i];
    unsigned ofLeft = left.isOfLaterThread ? later : earlier, ofRight = right.isOfLaterThread ? later : earlier;
    if (!isLiveAfter(left.field, ofLeft) || !isLiveAfter(right.field, ofRight)) {
      recomputedRow[i] = NotLiveValue;
    } else if (recomputedRow[i] == NotLiveValue || assignedValueOf(left.field, ofLeft) ||
               assignedValueOf(right.field, ofRight)) {
      LinearValue minuend = valueAfter(left.field, ofLeft);
      recomputedRow[i] =
          static_cast<ClampedValue>(cases.clampedDifference(minuend, valueAfter(right.field, ofRight), low, high));
    }
  }
  return !cases.isCaseDropped() && before != ArrayRef(recomputedRow);
}

/// Returns the view after the step's assignments. The result is meaningless if the current case has been dropped as
/// infeasible.
ViewConfiguration ViewSteps::viewAfter() {
  const ViewShape &shape = proof.shape;
  ViewConfiguration after = view;
  if (recomputeRow(shape.sharedDifferences, state.viewValues.sharedValues, 0, 0))
    after.sharedRow() = store.internRow(recomputedRow);
  for (unsigned j = 0; j < viewThreads.size(); ++j) {
    FamilyId family = state.familyOf(viewThreads[j]);
    if (recomputeRow(shape.threadDifferences[family], state.viewValues.threadValues[viewThreads[j]], viewThreads[j],
                     viewThreads[j]))
      after.threadRow(j) = store.internThreadRow(family, recomputedRow);
    for (unsigned i = 0; i < j; ++i)
      if (recomputeRow(shape.pairDifferences[state.familyOf(viewThreads[i])][family],
                       state.viewValues.pairValues[pairNumber(viewThreads[i], viewThreads[j])], viewThreads[i],
                       viewThreads[j]))
        after.pairRow(i, j) = store.internRow(recomputedRow);
  }
  meter.count(tuning::WorkPerViewCase);
  return after;
}

} // namespace tenon
