//===- WholeSteps.cpp - Atomic steps that single accesses cannot simulate -===//

#include "WholeSteps.h"

#include "Occurrences.h"
#include "OutsideAccesses.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ProgramLowering.h"

#include <array>
#include <set>

using namespace llvm;

namespace tenon {

bool observesStuttering(const ProgramSystem &system) {
  return hasStepInvariant(system) && any_of(system.monitor->program.transitions, [&](const ProgramTransition &test) {
           return test.stepViolation &&
                  conditionAfter(test.stepViolation, SystemStep(), system) != system.terms->boolean(false);
         });
}

//===----------------------------------------------------------------------===//
// The steps of one component
//===----------------------------------------------------------------------===//

/// Returns true if the component assigns a whole non-scalar value. Looks at the code before the passes, which turn a
/// small set into one number.
static bool assignsAggregateValues(const ComponentModel &component) {
  using Kind = ir::Stmt::Kind;
  bool stores = false;
  auto note = [&](const ir::Stmt &s) {
    stores |=
        s.target && !s.target->type.isScalar() && !is_contained({Kind::Declare, Kind::Insert, Kind::Remove}, s.kind);
  };
  walk(*component.checked, {.statement = note, .entersCalls = true});
  return stores;
}

/// Returns true if an atomic statement may store to several of the named variables, or to several elements or members
/// of one.
static bool mayStoreSeveralLocations(const ir::Stmt &step, const ComponentModel &component, const StringSet<> &names) {
  std::set<std::string> roots;
  unsigned elements = 0;
  bool repeats = false;
  auto noteStore = [&](const ir::Stmt &s) {
    repeats |= s.isLoop();
    const ir::Expr *place = s.target.get();
    while (place && !place->variable && !place->operands.empty())
      place = place->operands.front().get();
    if (!place || !place->variable || place->variable->storage != ir::Storage::Shared)
      return;
    const auto &written = component.variable(place->variable->firstColumnId).sourcePath;
    if (!names.contains(written.variableName))
      return;
    roots.insert(written.variableName);
    if (!written.variableType.isScalar() && !written.variableType.isList() && !written.variableType.isOption())
      elements += s.target->type.isScalar() && !assignsAggregateValues(component) ? 1 : 2;
  };
  walk(step, {.statement = noteStore});
  return roots.size() > 1 || elements > (repeats ? 0 : 1);
}

static bool hasStepWithSeveralStores(const ComponentModel &component, const StringSet<> &names) {
  bool hasOne = false;
  walk(*component.code, {.statement = [&](const ir::Stmt &s) {
    hasOne |= s.isAtomic() && mayStoreSeveralLocations(s, component, names);
  }});
  return hasOne;
}

//===----------------------------------------------------------------------===//
// The steps of partners
//===----------------------------------------------------------------------===//

namespace {

/// The shared variables that some code uses, by declared name. The value is true if the code writes the variable.
using IsWrittenByVariable = std::map<std::string, bool>;

/// One component's share of a labeled step, with the shared variables that it uses.
struct SyncStepAccesses {
  const ComponentModel *component;
  LabelId label;
  ActionKind kind;
  bool hasPartners = true;                                  ///< False for a named step, which does not synchronize.
  std::array<IsWrittenByVariable, 2> accessesOfHalves = {}; ///< The variables used before and after the communication.
};

/// A `bound` or property that can distinguish an atomic step from a sequence of single accesses.
struct AtomicityObserver {
  std::string description;
  StringSet<> readVariables;
  bool observesLabels = false;
};

} // namespace

static void recordSharedAccess(const Program &program, VariableId id, bool isWritten, IsWrittenByVariable &used) {
  if (const ProgramVariable &variable = program.variables[id]; variable.isShared && variable.sourcePath)
    used[variable.sourcePath->variableName] |= isWritten;
}

/// Collects the shared variables that an action uses. An operation runs in one piece, so it has no second half.
static SyncStepAccesses syncStepAccessesOf(const ProgramAction &action, const Program &program,
                                           const ComponentModel &component) {
  SyncStepAccesses meeting{&component, action.label, action.kind, /*hasPartners=*/!action.signature};
  ArrayRef<ProgramAction> halves = action.halves.empty() ? ArrayRef(action) : ArrayRef(action.halves);
  for (auto [half, used] : zip(halves, meeting.accessesOfHalves)) {
    for (const ProgramAction::Store &store : half.stores)
      recordSharedAccess(program, store.variable, /*isWritten=*/true, used);
    for (Term term : half.terms())
      for (VariableId id : variablesOf(term))
        if (id < FirstInput)
          recordSharedAccess(program, declaredVariable(id), /*isWritten=*/false,
                             meeting.accessesOfHalves[isResumed(id)]);
  }
  return meeting;
}

static std::vector<SyncStepAccesses> syncStepsOfComponent(const ComponentModel &component, const Model &model) {
  TermContext terms;
  Program program = lowerAsPartner(component, model, terms);
  std::vector<SyncStepAccesses> meetings;
  for (const ProgramTransition &transition : program.transitions)
    if (transition.action.label != LabelTable::Tau)
      meetings.push_back(syncStepAccessesOf(transition.action, program, component));
  // For a step that could not be split into halves, assume that both use every variable that it mentions.
  for (const JointStep &step : program.jointSteps)
    if (step.obstacle != JointStep::Obstacle::None)
      for (IsWrittenByVariable &used :
           meetings.emplace_back(SyncStepAccesses{&component, step.label, step.kind}).accessesOfHalves)
        for (VariableId id : step.mentionedVariables)
          recordSharedAccess(program, id, is_contained(step.storedVariables, id), used);
  return meetings;
}

/// Returns true if the part, or a system that contains it, may merge two different labels.
static bool mayRelabelingMergeLabels(const SystemModel &part, const Model &model) {
  auto renames = [](const SystemLeaf &leaf) {
    using Kind = LabelOperation::Kind;
    return any_of(leaf.operations, [](const LabelOperation *operation) {
      return is_contained({Kind::Prefix, Kind::Share, Kind::Relabel}, operation->kind);
    });
  };
  return any_of(part.leaves, renames) ||
         any_of(instanceContextsOf(part.name, model),
                [&](const InstanceContext &place) { return any_of(place.enclosingSystem->leaves, renames); });
}

/// Returns true if the partner uses one of these variables, and at least one of the two sides writes it.
static bool conflictsWithPartner(const IsWrittenByVariable &used, const SyncStepAccesses &partner) {
  return any_of(partner.accessesOfHalves, [&](const IsWrittenByVariable &theirs) {
    return any_of(used, [&](const auto &own) {
      auto same = theirs.find(own.first);
      return same != theirs.end() && (own.second || same->second);
    });
  });
}

static bool writesAnyVariableOf(const SyncStepAccesses &meeting, const StringSet<> &names) {
  return any_of(meeting.accessesOfHalves, [&](const IsWrittenByVariable &used) {
    return any_of(used, [&](const auto &use) { return use.second && names.contains(use.first); });
  });
}

/// Returns the `bound`s and the property that can distinguish an atomic step from a sequence of single accesses. An
/// invariant without `old` cannot, because the sequence ends in the same state as the step.
static std::vector<AtomicityObserver> atomicityObserversOf(const SystemModel &part, StringRef property,
                                                           const Model &model) {
  std::vector<AtomicityObserver> watchers;
  if (any_of(part.restrictions, std::mem_fn(&Restriction::isBoundRestriction)))
    watchers.push_back({"a bound", namesReadByBounds(part, model)});
  if (const ObserverModel *observer = model.findObserver(property);
      observer && (observer->isAboutSteps || !observer->isInvariant))
    watchers.push_back({"'" + property.str() + "'", namesReadBy(property, model), !observer->isInvariant});
  return watchers;
}

namespace {

class IndivisibleStepFinder {
public:
  IndivisibleStepFinder(const SystemModel &part, const Model &model);

  std::string describeMidStepConflict(bool restricts) const;
  std::string describeStepObservableBy(const AtomicityObserver &watcher) const;

private:
  bool maySynchronize(const SyncStepAccesses &one, const SyncStepAccesses &other) const;
  ptrdiff_t countConflictingHalves(const SyncStepAccesses &partner) const;
  bool mayHaveOtherPartners(const SyncStepAccesses &meeting) const;
  std::string describeLabeledStep(const SyncStepAccesses &meeting) const {
    return "the step '" + model.labels->text(meeting.label).str() + "'";
  }

  const SystemModel &part;
  const Model &model;
  std::vector<const ComponentModel *> outsideComponents = outsideUsersOf(part, model);
  std::vector<SyncStepAccesses> outsideSteps;
  std::vector<std::vector<SyncStepAccesses>> stepsOfEachLeaf; ///< The labeled steps of each of the part's components.
  bool mayAnyLabelsMatch = !outsideComponents.empty() && mayRelabelingMergeLabels(part, model);
};

} // namespace

IndivisibleStepFinder::IndivisibleStepFinder(const SystemModel &part, const Model &model) : part(part), model(model) {
  for (const ComponentModel *other : outsideComponents)
    append_range(outsideSteps, syncStepsOfComponent(*other, model));
  for (const SystemLeaf &leaf : part.leaves)
    if (!outsideSteps.empty() && leaf.component && !leaf.component->isShared && !isBufferLeaf(leaf))
      stepsOfEachLeaf.push_back(syncStepsOfComponent(*leaf.component, model));
}

bool IndivisibleStepFinder::maySynchronize(const SyncStepAccesses &one, const SyncStepAccesses &other) const {
  const LabelTable &labels = *model.labels;
  return one.hasPartners && other.hasPartners && (one.kind != other.kind || one.kind == ActionKind::Event) &&
         (mayAnyLabelsMatch || labels.covers(one.label, other.label) || labels.covers(other.label, one.label));
}

/// A step of the analyzed part has two halves, before and after its communication. Counts the halves whose accesses can
/// conflict with those of `partner` within one step.
ptrdiff_t IndivisibleStepFinder::countConflictingHalves(const SyncStepAccesses &partner) const {
  auto isContested = [&](const IsWrittenByVariable &used) { return conflictsWithPartner(used, partner); };
  ptrdiff_t pieces = 0;
  for (ArrayRef<SyncStepAccesses> ofLeaf : stepsOfEachLeaf) {
    ptrdiff_t most = 0;
    for (const SyncStepAccesses &own : ofLeaf)
      if (maySynchronize(own, partner))
        most = std::max(most, count_if(own.accessesOfHalves, isContested));
    pieces += most;
  }
  return pieces;
}

/// Describes a partner's step that may access shared variables in the middle of a step of the part. Accesses that
/// affect only one half can be moved before or after the part's step, but that may reorder them.
std::string IndivisibleStepFinder::describeMidStepConflict(bool restricts) const {
  for (const SyncStepAccesses &partner : outsideSteps)
    if (countConflictingHalves(partner) > (restricts ? 0 : 1))
      return "in " + describeLabeledStep(partner) + ", " + partner.component->name +
             " may use shared variables in the middle of a step of " + part.name;
  return "";
}

/// Returns true if another component with variables may take part in the step. Errs toward true, because the steps of
/// buffers are not recorded.
bool IndivisibleStepFinder::mayHaveOtherPartners(const SyncStepAccesses &meeting) const {
  auto hasCopies = [&](const InstanceContext &place) {
    return count_if(place.enclosingSystem->leaves,
                    [&](const SystemLeaf &leaf) { return leaf.definition == meeting.component->declaredName; }) > 1;
  };
  auto isPartner = [&](const SyncStepAccesses &other) { return maySynchronize(meeting, other); };
  auto isOtherPartner = [&](const SyncStepAccesses &other) {
    return other.component->declaredName != meeting.component->declaredName && isPartner(other);
  };
  return meeting.hasPartners &&
         (meeting.kind != ActionKind::Event || any_of(part.leaves, isBufferLeaf) ||
          any_of(outsideSteps, isOtherPartner) ||
          any_of(stepsOfEachLeaf, [&](ArrayRef<SyncStepAccesses> ofLeaf) { return any_of(ofLeaf, isPartner); }) ||
          any_of(instanceContextsOf(part.name, model), hasCopies));
}

std::string IndivisibleStepFinder::describeStepObservableBy(const AtomicityObserver &watcher) const {
  std::string ending = ", and " + watcher.description + " may tell that from the single writes of an environment";
  for (const ComponentModel *other : outsideComponents)
    if (hasStepWithSeveralStores(*other, watcher.readVariables))
      return other->name + " may change several values in one step" + ending;
  for (const SyncStepAccesses &meeting : outsideSteps)
    if (writesAnyVariableOf(meeting, watcher.readVariables) &&
        (watcher.observesLabels || mayHaveOtherPartners(meeting)))
      return meeting.component->name + " changes a shared variable within " + describeLabeledStep(meeting) + ending;
  return "";
}

std::string describeIndivisibleStep(const SystemModel &part, StringRef property, const Model &model, bool restricts) {
  IndivisibleStepFinder finder(part, model);
  std::string step = finder.describeMidStepConflict(restricts);
  for (const AtomicityObserver &watcher : atomicityObserversOf(part, property, model))
    if (step.empty())
      step = finder.describeStepObservableBy(watcher);
  return step;
}

} // namespace tenon
