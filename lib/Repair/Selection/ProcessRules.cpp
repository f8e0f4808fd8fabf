//===- ProcessRules.cpp - What an edit of an FSP process has to respect ---===//

#include "ProcessRules.h"

#include "tenon/Front/Syntax/Tokens.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Locks
//===----------------------------------------------------------------------===//

/// Returns true if the two actions alternate on every path of a process, beginning with `acquire`.
static bool alternate(const Lts &lts, LabelId acquire, LabelId release) {
  using HeldState = std::pair<StateId, bool>;
  DenseSet<std::pair<StateId, unsigned>> seen{{Lts::initial(), false}};
  for (SmallVector<HeldState> pending{{Lts::initial(), false}}; !pending.empty();) {
    auto [state, isHeld] = pending.pop_back_val();
    for (const Transition &step : lts.successors(state)) {
      LabelId label = lts.alphabet().label(step.action);
      if (label == (isHeld ? acquire : release))
        return false;
      bool staysHeld = label == acquire || (isHeld && label != release);
      if (step.target != ErrorState && seen.insert({step.target, staysHeld}).second)
        pending.emplace_back(step.target, staysHeld);
    }
  }
  return true;
}

/// Returns true if a process can release a lock right after it has acquired it, and can do nothing else there.
static bool hasEmptySection(const Lts &lts, LabelId acquire, LabelId release) {
  auto releases = [&](const Transition &step) { return lts.alphabet().label(step.action) == release; };
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state))
      if (lts.alphabet().label(step.action) == acquire && step.target != ErrorState &&
          !lts.successors(step.target).empty() && all_of(lts.successors(step.target), releases))
        return true;
  return false;
}

/// Returns true if a process has a transition with this label in the state.
static bool offers(const Lts &lts, StateId state, LabelId label) {
  return any_of(lts.successors(state),
                [&](const Transition &step) { return lts.alphabet().label(step.action) == label; });
}

/// Two actions, of which the first leads a process out of its initial state, and the second leads straight back.
struct ProcessRules::RoundTrip {
  LabelId acquire, release;
  bool isExclusive; ///< True if `acquire` is blocked in between, as it is in a lock but not in a flag.

  bool has(LabelId action) const { return action == acquire || action == release; }
};

std::vector<ProcessRules::RoundTrip> ProcessRules::roundTripsOf(const Lts &lts) {
  std::vector<RoundTrip> trips;
  for (const Transition &out : lts.successors(Lts::initial()))
    if (out.target != Lts::initial() && out.target != ErrorState)
      for (const Transition &back : lts.successors(out.target))
        if (back.target == Lts::initial() && back.action != out.action) {
          LabelId acquire = lts.alphabet().label(out.action), release = lts.alphabet().label(back.action);
          trips.push_back({acquire, release, !offers(lts, out.target, acquire)});
        }
  return trips;
}

ProcessRules::ProcessRules(StringRef system, Lowering &lowering)
    : labels(*lowering.theModel().labels), participants(participantsOf(system, lowering)) {
  for (const Participant &who : participants) {
    LtsRef lts = !who.isProperty && lowering.theModel().findProcess(who.leaf.definition)
                     ? lowering.process(who.leaf).value_or(nullptr)
                     : nullptr;
    if (!lts)
      continue;
    for (const Participant::ParticipantAction &action : who.actions)
      if (action.hasTransition)
        performers[action.labelInSystem].emplace_back(processes.size(), action.labelInDefinition);
    processes.push_back({&who, std::move(lts)});
  }
  for (const Process &process : processes)
    findUsesOfLock(process);
}

ArrayRef<ProcessRules::Performer> ProcessRules::performersOf(LabelId label) const {
  auto found = performers.find(label);
  return found == performers.end() ? ArrayRef<Performer>() : ArrayRef(found->second);
}

/// A semaphore and a flag count as locks too. A process that only raises or only lowers one is no user of it.
void ProcessRules::findUsesOfLock(const Process &lock) {
  std::map<LabelId, std::map<size_t, LabelId>> partnersByAction;
  for (const Participant::ParticipantAction &action : lock.participant->actions)
    for (auto [partner, name] : performersOf(action.labelInSystem))
      if (&processes[partner] != &lock)
        partnersByAction[action.labelInDefinition][partner] = name;
  std::vector<RoundTrip> trips = roundTripsOf(*lock.lts);
  DenseMap<LabelId, unsigned> tripCounts;
  for (const RoundTrip &trip : trips)
    for (LabelId action : {trip.acquire, trip.release})
      ++tripCounts[action];
  for (const RoundTrip &trip : trips) {
    // Two actions need not alternate if one has other counterparts too, as a write to a variable with many values has.
    if (tripCounts[trip.acquire] > 1 || tripCounts[trip.release] > 1)
      continue;
    const std::map<size_t, LabelId> &takers = partnersByAction[trip.acquire], &givers = partnersByAction[trip.release];
    for (auto [partner, name] : takers)
      // A partner with only two states is the lock itself, as its user sees it.
      if (Process &user = processes[partner]; givers.contains(partner) && user.lts->stateCount() > 2)
        user.lockUses.push_back(
            {name, givers.at(partner), takers.size() > 1, alternate(*user.lts, name, givers.at(partner))});
  }
}

/// Returns how many participants have each label in their alphabets.
static DenseMap<LabelId, unsigned> countParticipants(ArrayRef<Participant> participants) {
  DenseMap<LabelId, unsigned> counts;
  for (const Participant &who : participants)
    for (const Participant::ParticipantAction &action : who.actions)
      ++counts[action.labelInSystem];
  return counts;
}

/// Returns true if a process of the version performs a label alone that no process did alone before, although processes
/// synchronize on other labels with the same last word. Nothing can block such an action, so it evades any deadlock.
static bool hasNewLoneAction(ArrayRef<Participant> before, ArrayRef<Participant> after, const LabelTable &labels) {
  DenseMap<LabelId, unsigned> oldCounts = countParticipants(before), newCounts = countParticipants(after);
  DenseSet<StringRef> jointWords;
  for (auto [label, count] : newCounts)
    if (count > 1)
      jointWords.insert(lastWordOf(labels.path(label)));
  return any_of(after, [&](const Participant &who) {
    return !who.isProperty && any_of(who.actions, [&](const Participant::ParticipantAction &action) {
      LabelId label = action.labelInSystem;
      return action.hasTransition && newCounts.lookup(label) == 1 && oldCounts.lookup(label) != 1 &&
             jointWords.contains(lastWordOf(labels.path(label)));
    });
  });
}

/// Returns true if some label gains a participant or several copies of a part become one, and no label loses one.
static bool isBetterConnected(ArrayRef<Participant> before, ArrayRef<Participant> after) {
  DenseMap<LabelId, unsigned> oldCounts = countParticipants(before);
  bool gains = after.size() < before.size();
  for (auto [label, count] : countParticipants(after)) {
    if (count < oldCounts.lookup(label))
      return false;
    gains |= oldCounts.contains(label) && count > oldCounts.lookup(label);
  }
  return gains;
}

StringRef ProcessRules::findBrokenRule(const Revision &revision, StringRef system, Lowering &version) const {
  // If the same sequence occurs elsewhere in the model, the author may well have meant it.
  bool hasEvidence = !revision.slipEvidence.empty() && revision.editKinds.size() == 1;
  for (const Process &process : processes) {
    const SystemLeaf &leaf = process.participant->leaf;
    LtsRef edited =
        revision.affectedDefinitions.contains(leaf.definition) ? version.process(leaf).value_or(nullptr) : nullptr;
    if (!edited)
      continue;
    if (!hasEvidence && process.lts->isDeterministic() && !edited->isDeterministic())
      return "two alternatives of a process would begin with the same action";
    if (revision.changesComputation() && 2 * edited->stateCount() < process.lts->stateCount())
      return "a process would lose most of its states, as a counter that no longer counts";
    for (auto [acquire, release, isContended, isBalanced] : process.lockUses) {
      if (isBalanced && !alternate(*edited, acquire, release))
        return "a process would take a lock again, or release it unheld";
      if (isContended && !hasEvidence && hasEmptySection(*edited, acquire, release) &&
          !hasEmptySection(*process.lts, acquire, release))
        return "a process would do nothing while it holds a lock";
    }
  }
  // The labels of components do not tell the values of messages, so only systems of processes can be compared.
  // A part that is isolated for its contract lacks the partners that it has in the whole system.
  const Model &model = version.theModel();
  if (hasEvidence || processes.empty() || model.findSystem(system) || !model.isolated.empty())
    return "";
  std::vector<Participant> after = participantsOf(system, version);
  if (hasNewLoneAction(participants, after, labels))
    return "a process would do an action without its partner";
  if (revision.hasEditOfKind(EditKind::ConnectPart) && !isBetterConnected(participants, after))
    return "it would give no action a partner, or take one away";
  return "";
}

//===----------------------------------------------------------------------===//
// Actions
//===----------------------------------------------------------------------===//

/// Returns the name of an action as it is written, such as `fork.get` for `fork[i+1].get`.
static std::string nameOfWrittenAction(StringRef text) {
  SmallVector<StringRef> words;
  int depth = 0;
  for (const TextToken &token : tokenize(text)) {
    depth += int(token.text == "[") - int(token.text == "]");
    if (depth == 0 && token.text != "]" && token.text != ".")
      words.push_back(token.text);
  }
  return join(words, ".");
}

/// Adds the name of a label and its prefixes, since the source may write the last words as an index, as in `send[m]`.
static void addNames(StringSet<> &names, LabelPath label) {
  for (PathBuffer words = wordsOfPath(label); !words.empty(); words.pop_back())
    names.insert(dottedText(words));
}

/// Returns true if `user` takes the counterpart of an action of `owner`. That is the other half of a round trip, or
/// another alternative of a choice, as when a variable is written and never read. Several processes may use one lock,
/// but any other action belongs to the process that takes it already.
bool ProcessRules::takesCounterpart(const Process &user, const Process &owner, LabelId action) const {
  std::set<LabelId> taken;
  bool isFree = true, isFreeForAllValues = true;
  for (const Participant::ParticipantAction &own : owner.participant->actions)
    for (size_t partner : make_first_range(performersOf(own.labelInSystem))) {
      if (&processes[partner] == &owner)
        continue;
      isFree &= own.labelInDefinition != action;
      isFreeForAllValues &= upToLastWord(labels.path(own.labelInDefinition)) != upToLastWord(labels.path(action));
      if (&processes[partner] == &user && own.labelInDefinition != action)
        taken.insert(own.labelInDefinition);
    }
  auto isOtherHalf = [&](const RoundTrip &trip) {
    return (isFree || trip.isExclusive) && trip.has(action) &&
           (taken.contains(trip.acquire) || taken.contains(trip.release));
  };
  auto offersBoth = [&](StateId state) {
    return offers(*owner.lts, state, action) &&
           any_of(taken, [&](LabelId other) { return offers(*owner.lts, state, other); });
  };
  return any_of(roundTripsOf(*owner.lts), isOtherHalf) ||
         (isFreeForAllValues && any_of(seq(owner.lts->stateCount()), offersBoth));
}

ProcessRules::ActionNames ProcessRules::actionNamesOf(const Process &process, ArrayRef<LabelPath> candidates,
                                                      const ActionFacts &facts) const {
  StringMap<StringSet<>> definitionsByWord;
  DenseSet<LabelId> inAlphabets, blocked;
  DenseMap<LabelId, unsigned> participantCounts = countParticipants(participants);
  ActionNames names;
  for (const Participant &who : participants)
    for (const Participant::ParticipantAction &action : who.actions) {
      if (!who.isProperty)
        inAlphabets.insert(action.labelInSystem);
      if (action.hasTransition && !who.isProperty)
        definitionsByWord[lastWordOf(labels.path(action.labelInSystem))].insert(who.leaf.definition);
      if (action.hasTransition && who.leaf.definition == process.participant->leaf.definition)
        addNames(names.own, labels.path(action.labelInDefinition));
      if (!action.hasTransition && &who == process.participant)
        blocked.insert(action.labelInSystem);
    }
  for (const LockUse &use : process.lockUses)
    for (LabelId label : {use.acquire, use.release})
      if (!use.isBalanced)
        addNames(names.missing, labels.path(label));
  for (LabelPath candidate : candidates) {
    bool isOwn = names.own.contains(dottedText(wordsOfPath(candidate)));
    std::vector<LabelId> inSystem = labelsInSystem(labels.intern(candidate), process.participant->leaf, labels);
    bool isMissing = none_of(inSystem, [&](LabelId label) { return inAlphabets.contains(label); });
    for (LabelId label : inSystem) {
      StringRef word = lastWordOf(labels.path(label));
      size_t definitionCount = definitionsByWord[word].size();
      isMissing |= definitionCount == 0;
      bool isLone = participantCounts.lookup(label) == 1;
      if (isLone)
        addNames(names.lone, candidate);
      ArrayRef<Performer> others = performersOf(label);
      if (others.size() != 1 || &processes[others.front().first] == &process)
        continue;
      auto [owner, action] = others.front();
      bool isBlocked = blocked.contains(label);
      if (definitionCount == 1)
        addNames(names.untaken, candidate);
      // A shared process with one state restricts nobody, so it lacks an action of its users.
      isMissing |= definitionCount == 1 && inSystem.size() > 1 && process.lts->stateCount() == 1;
      // A process that is shared with `::` serves the others, and takes none of them as its lock.
      if (inSystem.size() == 1 && any_of(roundTripsOf(*processes[owner].lts),
                                         [&](const RoundTrip &trip) { return trip.isExclusive && trip.has(action); }))
        addNames(names.ofLocks, candidate);
      isMissing |= (!isOwn && (isBlocked ? definitionCount == 1 : isLone && facts.unpartneredActions.contains(word))) ||
                   takesCounterpart(process, processes[owner], action);
    }
    if (isMissing)
      addNames(names.missing, candidate);
  }
  return names;
}

void ProcessRules::dropUnfoundedActions(std::vector<ModelEdit> &edits, const EditContext &context,
                                        const DefinitionGraph &mentions, const ActionFacts &facts) const {
  for (const ast::Definition *definition : context.editableDefinitions) {
    // A process that is only called, as in `P; Q`, performs its actions as a part of the caller.
    StringRef name = definition->name.name;
    auto process = find_if(processes, [&](const Process &one) { return one.participant->leaf.definition == name; });
    if (process == processes.end())
      process = find_if(processes, [&](const Process &one) {
        return mentions.dependenciesOf(one.participant->leaf.definition).contains(name);
      });
    if (process == processes.end() || !isa<ast::ProcessDefinition>(definition))
      continue;
    ActionNames names = actionNamesOf(*process, context.actionsByDefinition.lookup(name), facts);
    auto isFounded = [&](const ModelEdit &edit, StringRef action) {
      std::string actionName = nameOfWrittenAction(action);
      // That a partner does an action alone says nothing about the same word under another prefix.
      bool hasEvidence =
          !edit.typoEvidence.empty() && (edit.kind != EditKind::InsertMissingStep || names.lone.contains(actionName));
      if (names.missing.contains(actionName) || hasEvidence)
        return true;
      if (edit.kind == EditKind::WrapInStepPair)
        return names.ofLocks.contains(actionName);
      // A partner offers a choice, of which the process handles only a part.
      if (!names.own.contains(actionName) || !spellingOf(definition->range).contains(action))
        return edit.kind == EditKind::CopyBranch && names.untaken.contains(actionName);
      // A new alternative that needs no partner would only turn a deadlock into a loop.
      StringRef word = lastWordOf(readPath(actionName));
      if (edit.kind == EditKind::CopyBranch || edit.kind == EditKind::AddAlternative)
        return facts.jointActions.contains(word);
      return edit.kind == EditKind::ReplaceStep || facts.starvedActions.contains(word);
    };
    erase_if(edits, [&](const ModelEdit &edit) {
      return edit.definition == name &&
             !all_of(edit.addedActions, [&](StringRef action) { return isFounded(edit, action); });
    });
  }
}

} // namespace tenon
