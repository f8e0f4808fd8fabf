//===- WholeSteps.cpp - Steps that are more than a row of accesses --------===//

#include "WholeSteps.h"

#include "Occurrences.h"
#include "OutsideAccesses.h"

#include "tenon/Check/Goals/OpenConditions.h"
#include "tenon/Core/Program/StepConditions.h"
#include "tenon/IR/Code/Unit.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/SetVector.h"

#include <array>
#include <set>

using namespace llvm;

namespace tenon {

bool noticesSkips(const ProgramSystem &system) {
  return watchesSteps(system) && any_of(system.monitor->program.transitions, [&](const ProgramTransition &test) {
           return test.breach && conditionAfter(test.breach, SystemStep(), system) != system.terms->boolean(false);
         });
}

//===----------------------------------------------------------------------===//
// The steps of one component
//===----------------------------------------------------------------------===//

/// The passes turn a small set into one number, so only the code before them tells a member from a whole set.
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

/// Whether an atomic statement may store to several of the named variables, or to several elements or members of one.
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
    if (!written.type.isScalar() && !written.type.isList())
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

/// For the declared name of each shared variable that some code uses, this says whether it is written.
using UsedNames = std::map<std::string, bool>;

/// What one component does in a step with partners.
struct Meeting {
  const ComponentModel *component;
  bool hasCopies; ///< Some system has the component more than once.
  LabelId label;
  ActionKind kind;
  std::vector<LabelId> names;      ///< The label, and all that the systems of the model make of it.
  std::array<UsedNames, 2> halves; ///< What it uses up to the communication, and behind it.
  bool storesOwn = false;          ///< It changes a variable that is not shared.
};

/// Lists the meetings of a part and of the components that share variables with it.
class MeetingFinder {
public:
  MeetingFinder(const SystemModel &part, const Model &model);
  std::vector<Meeting> of(const ComponentModel &component) const;

private:
  std::vector<LabelId> namesOf(LabelId label, const ComponentModel &component) const;

  const Model &model;
  SetVector<const SystemModel *> systems;
};

} // namespace

MeetingFinder::MeetingFinder(const SystemModel &part, const Model &model) : model(model) {
  systems.insert(&part);
  for (const Neighborhood &place : neighborhoodsOf(part.name, model))
    systems.insert(place.whole);
}

std::vector<LabelId> MeetingFinder::namesOf(LabelId label, const ComponentModel &component) const {
  LabelTable &labels = *model.labels;
  std::set<LabelId> names{label};
  auto add = [&](LabelId own, const SystemLeaf &leaf) {
    for (LabelId name : labelsInSystem(own, leaf, labels))
      names.insert(labels.plain(name));
  };
  for (const SystemModel *system : systems)
    for (const SystemLeaf &leaf : system->leaves)
      if (isCopyOf(component, leaf)) {
        add(label, leaf);
        for (const LongerLabel &longer : longerLabels(label, leaf, labels))
          add(labels.extended(label, longer.parts), leaf);
      }
  return {names.begin(), names.end()};
}

static void noteUse(const Program &program, VariableId id, bool isWritten, UsedNames &used) {
  if (const ProgramVariable &variable = program.variables[id]; variable.isShared && variable.written)
    used[variable.written->root] |= isWritten;
}

/// An operation has no halves, because it runs in one piece.
static void noteHalves(const ProgramAction &action, const Program &program, Meeting &meeting) {
  ArrayRef<ProgramAction> halves = action.halves.empty() ? ArrayRef(action) : ArrayRef(action.halves);
  for (auto [half, used] : zip(halves, meeting.halves)) {
    for (const ProgramAction::Store &store : half.stores) {
      noteUse(program, store.variable, /*isWritten=*/true, used);
      meeting.storesOwn |= !program.variables[store.variable].isShared;
    }
    for (Term term : half.terms())
      for (VariableId id : variablesOf(term))
        if (id < FirstInput)
          noteUse(program, declaredVariable(id), /*isWritten=*/false, meeting.halves[isResumed(id)]);
  }
}

std::vector<Meeting> MeetingFinder::of(const ComponentModel &component) const {
  TermContext terms;
  Program program = lowerAsPartner(component, model, terms);
  bool hasCopies = any_of(systems, [&](const SystemModel *system) {
    return count_if(system->leaves, [&](const SystemLeaf &leaf) { return isCopyOf(component, leaf); }) > 1;
  });
  std::vector<Meeting> meetings;
  DenseMap<LabelId, std::vector<LabelId>> names;
  auto add = [&](LabelId label, ActionKind kind) -> Meeting & {
    auto [known, isNew] = names.try_emplace(label);
    if (isNew)
      known->second = namesOf(label, component);
    return meetings.emplace_back(Meeting{&component, hasCopies, label, kind, known->second, {}});
  };
  for (const ProgramTransition &transition : program.transitions)
    if (const ProgramAction &action = transition.action; action.label != LabelTable::Tau && !action.signature)
      noteHalves(action, program, add(action.label, action.kind));
  // The transitions of such a step do not show all that it may do, or when.
  for (const JointStep &step : program.jointSteps)
    if (step.obstacle != JointStep::Obstacle::None)
      for (UsedNames &used : add(step.label, step.kind).halves)
        for (VariableId id : step.named)
          noteUse(program, id, is_contained(step.stored, id), used);
  return meetings;
}

static bool mayBeOneStep(const Meeting &one, const Meeting &other, const LabelTable &labels) {
  bool isSameComponent = one.component->range.Start == other.component->range.Start && !one.hasCopies;
  if (isSameComponent || (one.kind == other.kind && one.kind != ActionKind::Event))
    return false;
  return any_of(one.names, [&](LabelId name) {
    return any_of(other.names,
                  [&](LabelId theirs) { return labels.covers(name, theirs) || labels.covers(theirs, name); });
  });
}

/// Whether a partner uses one of these variables, and one of the two writes it.
static bool isContestedBy(const UsedNames &used, const Meeting &partner) {
  return any_of(partner.halves, [&](const UsedNames &theirs) {
    return any_of(used, [&](const auto &own) {
      auto same = theirs.find(own.first);
      return same != theirs.end() && (own.second || same->second);
    });
  });
}

/// Whether a partner may run between two pieces of the part's step, and affect both. `inside` has the meetings of each
/// leaf of the part.
static bool runsWithinStep(const Meeting &partner, ArrayRef<std::vector<Meeting>> inside, const LabelTable &labels) {
  ptrdiff_t pieces = 0;
  for (ArrayRef<Meeting> ofLeaf : inside) {
    ptrdiff_t most = 0;
    for (const Meeting &own : ofLeaf)
      if (mayBeOneStep(own, partner, labels))
        most =
            std::max(most, count_if(own.halves, [&](const UsedNames &used) { return isContestedBy(used, partner); }));
    pieces += most;
  }
  return pieces > 1;
}

static bool storesOneOf(const Meeting &meeting, const StringSet<> &names) {
  return any_of(concat<const UsedNames::value_type>(meeting.halves.front(), meeting.halves.back()),
                [&](const auto &use) { return use.second && names.contains(use.first); });
}

/// Whether an outside component and a partner may both change what is watched in one step. A watcher may read each
/// variable of the part itself.
static bool storesBesidePartner(const Meeting &outsider, ArrayRef<std::vector<Meeting>> inside,
                                ArrayRef<Meeting> outside, const StringSet<> &watched, const LabelTable &labels) {
  auto isPartner = [&](const Meeting &other) { return mayBeOneStep(outsider, other, labels); };
  auto storesToo = [&](const Meeting &other) { return storesOneOf(other, watched) && isPartner(other); };
  auto storesInside = [&](const Meeting &own) { return storesToo(own) || (own.storesOwn && isPartner(own)); };
  return storesOneOf(outsider, watched) && (any_of(outside, storesToo) || any_of(inside, [&](ArrayRef<Meeting> all) {
                                              return any_of(all, storesInside);
                                            }));
}

std::string whyWholeStepsMatter(const SystemModel &part, StringRef invariant, const Model &model) {
  std::vector<const ComponentModel *> others = outsideUsersOf(part, model);
  if (others.empty())
    return "";
  MeetingFinder finder(part, model);
  std::vector<Meeting> outside;
  for (const ComponentModel *other : others)
    append_range(outside, finder.of(*other));
  std::vector<std::vector<Meeting>> inside;
  for (const SystemLeaf &leaf : part.leaves)
    if (!outside.empty() && leaf.component && !leaf.component->isShared && !isBufferLeaf(leaf))
      inside.push_back(finder.of(*leaf.component));
  const LabelTable &labels = *model.labels;
  for (const Meeting &partner : outside)
    if (runsWithinStep(partner, inside, labels))
      return partner.component->name + " uses shared variables in the middle of the step '" +
             labels.text(partner.label).str() + "', where an environment cannot";

  std::vector<std::pair<std::string, StringSet<>>> watchers{{"a bound", namesReadByBounds(part, model)}};
  if (const ObserverModel *observer = model.findObserver(invariant); observer && observer->isAboutSteps)
    watchers.emplace_back("'" + invariant.str() + "'", namesReadBy(invariant, model));
  for (const auto &[watcher, names] : watchers) {
    std::string ending = " in one step, and " + watcher + " can tell that from the single writes of an environment";
    for (const ComponentModel *other : others)
      if (hasStepWithSeveralStores(*other, names))
        return other->name + " changes several values" + ending;
    for (const Meeting &meeting : outside)
      if (storesBesidePartner(meeting, inside, outside, names, labels))
        return meeting.component->name + " and its partner in '" + labels.text(meeting.label).str() +
               "' may change several values" + ending;
  }
  return "";
}

} // namespace tenon
