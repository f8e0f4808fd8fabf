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
           return test.breach && conditionAfter(test.breach, SystemStep(), system) != system.terms->boolean(false);
         });
}

//===----------------------------------------------------------------------===//
// The steps of one component
//===----------------------------------------------------------------------===//

/// Returns true if the component assigns a whole non-scalar value. Looks at the code before the passes, which turn a
/// small set into one number.
static bool storesWholeValues(const ComponentModel &component) {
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
static bool storesSeveral(const ir::Stmt &step, const ComponentModel &component, const StringSet<> &names) {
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
    const auto &written = component.variable(place->variable->number).written;
    if (!names.contains(written.root))
      return;
    roots.insert(written.root);
    if (!written.type.isScalar() && !written.type.isList() && !written.type.isOption())
      elements += s.target->type.isScalar() && !storesWholeValues(component) ? 1 : 2;
  };
  walk(step, {.statement = noteStore});
  return roots.size() > 1 || elements > (repeats ? 0 : 1);
}

static bool hasStepWithSeveralStores(const ComponentModel &component, const StringSet<> &names) {
  bool hasOne = false;
  walk(*component.code,
       {.statement = [&](const ir::Stmt &s) { hasOne |= s.isAtomic() && storesSeveral(s, component, names); }});
  return hasOne;
}

//===----------------------------------------------------------------------===//
// The steps of partners
//===----------------------------------------------------------------------===//

namespace {

/// The shared variables that some code uses, by declared name. The value is true if the code writes the variable.
using UsedNames = std::map<std::string, bool>;

/// One component's share of a labeled step, with the shared variables that it uses.
struct Meeting {
  const ComponentModel *component;
  LabelId label;
  ActionKind kind;
  bool hasPartners = true;              ///< False for a named step, which does not synchronize.
  std::array<UsedNames, 2> halves = {}; ///< The variables used before and after the communication.
};

/// A `bound` or property that can distinguish an atomic step from a sequence of single accesses.
struct Watcher {
  std::string title;
  StringSet<> names;
  bool seesLabels = false;
};

} // namespace

static void noteUse(const Program &program, VariableId id, bool isWritten, UsedNames &used) {
  if (const ProgramVariable &variable = program.variables[id]; variable.isShared && variable.written)
    used[variable.written->root] |= isWritten;
}

/// Collects the shared variables that an action uses. An operation runs in one piece, so it has no second half.
static Meeting meetingOf(const ProgramAction &action, const Program &program, const ComponentModel &component) {
  Meeting meeting{&component, action.label, action.kind, /*hasPartners=*/!action.signature};
  ArrayRef<ProgramAction> halves = action.halves.empty() ? ArrayRef(action) : ArrayRef(action.halves);
  for (auto [half, used] : zip(halves, meeting.halves)) {
    for (const ProgramAction::Store &store : half.stores)
      noteUse(program, store.variable, /*isWritten=*/true, used);
    for (Term term : half.terms())
      for (VariableId id : variablesOf(term))
        if (id < FirstInput)
          noteUse(program, declaredVariable(id), /*isWritten=*/false, meeting.halves[isResumed(id)]);
  }
  return meeting;
}

static std::vector<Meeting> meetingsOf(const ComponentModel &component, const Model &model) {
  TermContext terms;
  Program program = lowerAsPartner(component, model, terms);
  std::vector<Meeting> meetings;
  for (const ProgramTransition &transition : program.transitions)
    if (transition.action.label != LabelTable::Tau)
      meetings.push_back(meetingOf(transition.action, program, component));
  // For a step that could not be split into halves, assume that both use every variable that it mentions.
  for (const JointStep &step : program.jointSteps)
    if (step.obstacle != JointStep::Obstacle::None)
      for (UsedNames &used : meetings.emplace_back(Meeting{&component, step.label, step.kind}).halves)
        for (VariableId id : step.named)
          noteUse(program, id, is_contained(step.stored, id), used);
  return meetings;
}

/// Returns true if the part, or a system that contains it, may merge two different labels.
static bool mayJoinLabels(const SystemModel &part, const Model &model) {
  auto renames = [](const SystemLeaf &leaf) {
    using Kind = LabelOperation::Kind;
    return any_of(leaf.operations, [](const LabelOperation *operation) {
      return is_contained({Kind::Prefix, Kind::Share, Kind::Relabel}, operation->kind);
    });
  };
  return any_of(part.leaves, renames) ||
         any_of(instanceContextsOf(part.name, model),
                [&](const InstanceContext &place) { return any_of(place.whole->leaves, renames); });
}

/// Returns true if the partner uses one of these variables, and at least one of the two sides writes it.
static bool isContestedBy(const UsedNames &used, const Meeting &partner) {
  return any_of(partner.halves, [&](const UsedNames &theirs) {
    return any_of(used, [&](const auto &own) {
      auto same = theirs.find(own.first);
      return same != theirs.end() && (own.second || same->second);
    });
  });
}

static bool storesOneOf(const Meeting &meeting, const StringSet<> &names) {
  return any_of(meeting.halves, [&](const UsedNames &used) {
    return any_of(used, [&](const auto &use) { return use.second && names.contains(use.first); });
  });
}

/// Returns the `bound`s and the property that can distinguish an atomic step from a sequence of single accesses. An invariant
/// without `old` cannot, because the sequence ends in the same state as the step.
static std::vector<Watcher> watchersOf(const SystemModel &part, StringRef property, const Model &model) {
  std::vector<Watcher> watchers;
  if (any_of(part.restrictions, std::mem_fn(&Restriction::isBound)))
    watchers.push_back({"a bound", namesReadByBounds(part, model)});
  if (const ObserverModel *observer = model.findObserver(property);
      observer && (observer->isAboutSteps || !observer->isInvariant))
    watchers.push_back({"'" + property.str() + "'", namesReadBy(property, model), !observer->isInvariant});
  return watchers;
}

namespace {

class WholeStepFinder {
public:
  WholeStepFinder(const SystemModel &part, const Model &model);

  std::string findWithinStep(bool restricts) const;
  std::string findSeenBy(const Watcher &watcher) const;

private:
  bool mayBeOneStep(const Meeting &one, const Meeting &other) const;
  ptrdiff_t piecesContestedBy(const Meeting &partner) const;
  bool mayMeetOthers(const Meeting &meeting) const;
  std::string stepOf(const Meeting &meeting) const {
    return "the step '" + model.labels->text(meeting.label).str() + "'";
  }

  const SystemModel &part;
  const Model &model;
  std::vector<const ComponentModel *> others = outsideUsersOf(part, model);
  std::vector<Meeting> outside;
  std::vector<std::vector<Meeting>> inside; ///< The labeled steps of each of the part's components.
  bool ignoresLabels = !others.empty() && mayJoinLabels(part, model);
};

} // namespace

WholeStepFinder::WholeStepFinder(const SystemModel &part, const Model &model) : part(part), model(model) {
  for (const ComponentModel *other : others)
    append_range(outside, meetingsOf(*other, model));
  for (const SystemLeaf &leaf : part.leaves)
    if (!outside.empty() && leaf.component && !leaf.component->isShared && !isBufferLeaf(leaf))
      inside.push_back(meetingsOf(*leaf.component, model));
}

bool WholeStepFinder::mayBeOneStep(const Meeting &one, const Meeting &other) const {
  const LabelTable &labels = *model.labels;
  return one.hasPartners && other.hasPartners && (one.kind != other.kind || one.kind == ActionKind::Event) &&
         (ignoresLabels || labels.covers(one.label, other.label) || labels.covers(other.label, one.label));
}

/// A step of the analyzed part has two halves, before and after its communication. Counts the halves whose accesses can
/// conflict with those of `partner` within one step.
ptrdiff_t WholeStepFinder::piecesContestedBy(const Meeting &partner) const {
  auto isContested = [&](const UsedNames &used) { return isContestedBy(used, partner); };
  ptrdiff_t pieces = 0;
  for (ArrayRef<Meeting> ofLeaf : inside) {
    ptrdiff_t most = 0;
    for (const Meeting &own : ofLeaf)
      if (mayBeOneStep(own, partner))
        most = std::max(most, count_if(own.halves, isContested));
    pieces += most;
  }
  return pieces;
}

/// Describes a partner's step that may access shared variables in the middle of a step of the part. Accesses that
/// affect only one half can be moved before or after the part's step, but that may reorder them.
std::string WholeStepFinder::findWithinStep(bool restricts) const {
  for (const Meeting &partner : outside)
    if (piecesContestedBy(partner) > (restricts ? 0 : 1))
      return "in " + stepOf(partner) + ", " + partner.component->name +
             " may use shared variables in the middle of a step of " + part.name;
  return "";
}

/// Returns true if another component with variables may take part in the step. Errs toward true, because the steps of buffers
/// are not recorded.
bool WholeStepFinder::mayMeetOthers(const Meeting &meeting) const {
  auto hasCopies = [&](const InstanceContext &place) {
    return count_if(place.whole->leaves,
                    [&](const SystemLeaf &leaf) { return leaf.definition == meeting.component->declaredName; }) > 1;
  };
  auto isPartner = [&](const Meeting &other) { return mayBeOneStep(meeting, other); };
  auto isOtherPartner = [&](const Meeting &other) {
    return other.component->declaredName != meeting.component->declaredName && isPartner(other);
  };
  return meeting.hasPartners &&
         (meeting.kind != ActionKind::Event || any_of(part.leaves, isBufferLeaf) || any_of(outside, isOtherPartner) ||
          any_of(inside, [&](ArrayRef<Meeting> ofLeaf) { return any_of(ofLeaf, isPartner); }) ||
          any_of(instanceContextsOf(part.name, model), hasCopies));
}

std::string WholeStepFinder::findSeenBy(const Watcher &watcher) const {
  std::string ending = ", and " + watcher.title + " may tell that from the single writes of an environment";
  for (const ComponentModel *other : others)
    if (hasStepWithSeveralStores(*other, watcher.names))
      return other->name + " may change several values in one step" + ending;
  for (const Meeting &meeting : outside)
    if (storesOneOf(meeting, watcher.names) && (watcher.seesLabels || mayMeetOthers(meeting)))
      return meeting.component->name + " changes a shared variable within " + stepOf(meeting) + ending;
  return "";
}

std::string describeIndivisibleStep(const SystemModel &part, StringRef property, const Model &model, bool restricts) {
  WholeStepFinder finder(part, model);
  std::string step = finder.findWithinStep(restricts);
  for (const Watcher &watcher : watchersOf(part, property, model))
    if (step.empty())
      step = finder.findSeenBy(watcher);
  return step;
}

} // namespace tenon
