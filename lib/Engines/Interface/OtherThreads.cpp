//===- OtherThreads.cpp - The other threads as an environment -------------===//

#include "OtherThreads.h"

#include "WholeSteps.h"

#include "tenon/Core/CompiledSteps/SystemRules.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Code/Unit.h"

using namespace llvm;

namespace tenon {

namespace {

class EnvironmentStepCollector {
public:
  EnvironmentStepCollector(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread)
      : survey(survey), enclosingSystem(whole), thread(thread) {}
  Lowered<ThreadWithEnvironment> run();

private:
  using Accesses = std::map<uint32_t, CellAccess>;
  /// A step of the environment (ThreadLetter) under construction, before its guard and stores are built.
  struct PendingLetter {
    ThreadLetter::Kind kind = ThreadLetter::Kind::Access;
    ProgramAction action = {};
    bool isEnabledAtStart = false;
    std::vector<LabelId> actionAndAccessLabels = {};
    std::vector<uint32_t> surveyStepIndices = {};
  };

  void findComponentsOfThread();
  void findUsedCells();
  std::string whyStepsInseparable() const;
  Accesses accessesOfOtherThreads(const ObservedStep &step) const;
  std::string appendAccessesToName(std::string name, const Accesses &accesses) const;
  std::vector<LabelId> actionAndAccessLabelsOf(StringRef action, const Accesses &accesses) const;
  std::optional<ProgramAction> partnerActionForMessage(const ProgramAction &partner, ArrayRef<DataValue> message,
                                                       bool isCatchAll = false) const;
  ProgramAction monitorOnlyAction(const ProgramAction &first, ArrayRef<DataValue> message);
  void addLetterForStep(uint32_t stepNumber);
  ProgramTransition transitionOf(ProgramAction action, const Accesses &accesses);
  bool canSynchronizeWithThread(const ProgramAction &partner) const;
  std::vector<ProgramAction> catchAllPartners();
  void findPartnerlessActions();
  Program replaceOtherThreads();

  const SystemSurvey &survey;
  const SystemModel &enclosingSystem;
  uint32_t thread;
  const ProgramSystem &system = survey.system;
  TermContext &terms = *system.terms;
  LabelTable &labels = *system.labels;
  ArrayRef<StateCell> cells = survey.cells.all();
  ThreadWithEnvironment result{system};
  BitVector &belongsToThread = result.belongsToThread;
  std::set<LabelId> syncRulesOfThread;
  /// For each memory location (StateCell): whether the thread or the property uses it, and whether the thread writes
  /// it.
  BitVector isCellUsed, isCellWrittenByThread;
  bool needsStutteringSteps = observesStuttering(system);
  std::map<std::tuple<std::string, LabelId, ActionKind, Accesses>, PendingLetter> pendingLetters;
};

} // namespace

bool hasListedPrefix(LabelId label, ArrayRef<std::string> prefixes, const LabelTable &labels) {
  return prefixes.empty() ||
         any_of(prefixes, [&](StringRef prefix) { return startsWith(labels.path(label), readPath(prefix)); });
}

bool ThreadLetter::matchesPrefixes(ArrayRef<std::string> prefixes, const LabelTable &labels) const {
  auto isListed = [&](LabelId part) { return hasListedPrefix(part, prefixes, labels); };
  return kind == Kind::Start || kind == Kind::Skip || isListed(label) || any_of(actionAndAccessLabels, isListed);
}

BitVector threadAndDescendants(uint32_t thread, const SystemModel &whole) {
  BitVector family;
  for (auto [number, leaf] : enumerate(whole.leaves))
    family.push_back(number == thread || (leaf.parentLeafIndex && family[*leaf.parentLeafIndex]));
  return family;
}

bool isEverStarted(const SystemSurvey &survey, uint32_t thread) {
  return any_of(survey.steps, [&](const ObservedStep &step) { return step.participants.front().first == thread; });
}

//===----------------------------------------------------------------------===//
// The parts and accesses that are relevant to the thread
//===----------------------------------------------------------------------===//

static bool takesPartIn(const Program &program, LabelId rule) {
  return binary_search(program.channels, rule) || binary_search(program.events, rule);
}

void EnvironmentStepCollector::findComponentsOfThread() {
  belongsToThread = threadAndDescendants(thread, enclosingSystem);
  for (size_t number = 0; const Program &buffer : system.components) {
    auto isOtherUser = [&](const auto &other) {
      return other.index() != number && !belongsToThread[other.index()] &&
             any_of(concat<const LabelId>(buffer.channels, buffer.events),
                    [&](LabelId rule) { return takesPartIn(other.value(), rule); });
    };
    if (buffer.isBuffer && none_of(enumerate(system.components), isOtherUser))
      belongsToThread.set(number);
    ++number;
  }
  for (unsigned own : belongsToThread.set_bits())
    for (LabelId rule : concat<const LabelId>(system.components[own].channels, system.components[own].events))
      syncRulesOfThread.insert(rule);
}

void EnvironmentStepCollector::findUsedCells() {
  SystemRules rules(system);
  StepSlots slots(system);
  StepAccess all{BitVector(slots.size()), BitVector(slots.size())};
  for (unsigned own : belongsToThread.set_bits())
    for (const ProgramTransition &transition : system.components[own].transitions) {
      StepAccess one = rules.accessOf({own, &transition, std::nullopt, {}, /*dependsOnMonitor=*/false}, slots);
      all.reads |= one.reads;
      all.writes |= one.writes;
    }
  BitVector watched = variablesReadByConstraints(system);
  // Among the internal variables that start and join threads, only those that this thread's start step reads are
  // relevant.
  const Program &program = system.components[thread];
  std::vector<VariableId> starting;
  for (const ProgramTransition &start : program.transitionsFrom(program.initial))
    append_range(starting, start.action.variablesRead());
  for (const StateCell &cell : cells) {
    bool reads = false, writes = false;
    for (auto [id, element] : cell.scalars) {
      reads |= watched[id] || all.reads[slots.slotOf(id) + element];
      writes |= all.writes[slots.slotOf(id) + element];
    }
    bool isLink = cell.kind == StateCell::Kind::ThreadLink;
    isCellUsed.push_back(isLink ? is_contained(starting, cell.scalars.front().first) : reads || writes);
    isCellWrittenByThread.push_back(writes && !isLink);
  }
}

std::string EnvironmentStepCollector::whyStepsInseparable() const {
  for (LabelId rule : syncRulesOfThread) {
    bool isChannel = false, isEvent = false, hasHalves = false;
    for (const Program &program : system.components) {
      isChannel |= binary_search(program.channels, rule);
      isEvent |= binary_search(program.events, rule);
      for (const ProgramTransition &transition : program.transitions)
        hasHalves |= transition.action.label == rule && !transition.action.halves.empty();
    }
    if (isChannel && isEvent)
      return "'" + labels.plainText(rule).str() + "' is both a channel and an action of " + enclosingSystem.name;
    if (hasHalves)
      return "the partners in '" + labels.plainText(rule).str() + "' use the same shared variables within that step";
  }
  return "";
}

/// Returns the accesses that the other threads make in a step, and that are relevant to the analyzed thread. An access
/// is theirs if their actions mention its variable. That is unambiguous, because whyStepsInseparable() has rejected
/// partners that share a written variable within one step.
EnvironmentStepCollector::Accesses EnvironmentStepCollector::accessesOfOtherThreads(const ObservedStep &step) const {
  std::vector<VariableId> theirs;
  for (auto mover : step.participants)
    if (const ProgramAction &action = transitionAt(system, mover).action; !belongsToThread[mover.first]) {
      append_range(theirs, action.variablesRead());
      append_range(theirs, action.variablesWritten());
    }
  // If the analyzed thread takes part in the step, keep the partner's reads. The thread can repeat the step, and the
  // result depends on the values read.
  bool isJoint = any_of(make_first_range(step.participants), [&](uint32_t mover) { return belongsToThread[mover]; });
  Accesses kept;
  for (auto [cell, access] : step.accesses) {
    // Drop the read of a location that only the environment writes and whose initial value is fixed, because the
    // environment knows that value already.
    auto isFixedAtFirst = [&](VariableElement scalar) {
      Term initial = system.variables[scalar.first].initial;
      return initial && variablesOf(initial).empty();
    };
    if (cells[cell].kind == StateCell::Kind::ThreadLink ||
        (!isJoint && !isCellWrittenByThread[cell] && all_of(cells[cell].scalars, isFixedAtFirst)))
      access.read.reset();
    if (isCellUsed[cell] && (access.read || access.written) &&
        any_of(cells[cell].scalars, [&](VariableElement scalar) { return is_contained(theirs, scalar.first); }))
      kept[cell] = std::move(access);
  }
  return kept;
}

//===----------------------------------------------------------------------===//
// Letters
//===----------------------------------------------------------------------===//

std::string EnvironmentStepCollector::appendAccessesToName(std::string name, const Accesses &accesses) const {
  StringRef last;
  for (const auto &[number, access] : accesses) {
    const StateCell &cell = cells[number];
    if (cell.kind == StateCell::Kind::ThreadLink)
      continue;
    if (std::exchange(last, cell.name) != cell.name)
      name += (name.empty() ? "" : ".") + cell.name;
    name += cell.labelSuffixOf(access);
  }
  return name;
}

std::vector<LabelId> EnvironmentStepCollector::actionAndAccessLabelsOf(StringRef action,
                                                                       const Accesses &accesses) const {
  std::vector<LabelId> parts;
  if (!action.empty())
    parts.push_back(labels.intern(action));
  for (const auto &[number, access] : accesses) {
    const StateCell &cell = cells[number];
    if (cell.kind == StateCell::Kind::ThreadLink)
      continue;
    if (access.read && (cell.kind != StateCell::Kind::Mutex || !access.written))
      parts.push_back(labels.intern(cell.name + cell.labelSuffixOf(CellAccess{access.read, std::nullopt})));
    if (access.written)
      parts.push_back(labels.intern(cell.name + cell.labelSuffixOf(CellAccess{std::nullopt, access.written})));
  }
  return parts;
}

/// Returns the partner's action, restricted to this message, or nullopt if the step failed before the partner sent its
/// values. With `isCatchAll`, the action accepts any value, and returns zeros if it is called.
std::optional<ProgramAction> EnvironmentStepCollector::partnerActionForMessage(const ProgramAction &partner,
                                                                               ArrayRef<DataValue> message,
                                                                               bool isCatchAll) const {
  ProgramAction action;
  action.kind = partner.kind;
  action.label = partner.label;
  if (!partner.communicates())
    return action;
  action.message = partner.message;
  action.inputs = partner.inputs;
  bool reads = partner.kind == ActionKind::Read;
  ArrayRef<DataValue> arguments = message.take_front(reads ? partner.inputs.size() : partner.sentValues.size());
  ArrayRef<DataValue> results = message.drop_front(arguments.size());
  for (const DataValue &value : reads ? results : arguments)
    action.sentValues.push_back(constantOf(terms, value));
  std::vector<Term> tests;
  for (auto [input, value] : zip(action.inputs, reads ? arguments : results))
    tests.push_back(terms.equal(input.name, constantOf(terms, value)));
  // If the thread failed before sending its values, the action matches no message.
  if (!isCatchAll)
    action.guardAfter = tests.size() < action.inputs.size() ? terms.boolean(false) : terms.andOf(tests);
  if (reads && (isCatchAll || arguments.size() < action.inputs.size()))
    for (Term owed : partner.sentValues)
      action.sentValues.push_back(constantOf(terms, {owed->sort(), {Rational()}}));
  return action.sentValues.size() == partner.sentValues.size() ? std::optional(action) : std::nullopt;
}

/// Returns an action by which the monitor observes a step that involves only other threads. The action gets a
/// synchronization rule of its own, so that the analyzed thread takes no part in it.
ProgramAction EnvironmentStepCollector::monitorOnlyAction(const ProgramAction &first, ArrayRef<DataValue> message) {
  ProgramAction action;
  action.label = labels.variant(first.label, 0, "others");
  result.system.seenAs[action.label] = system.visible(first.label);
  if (first.communicates()) {
    action.kind = ActionKind::Write;
    for (const DataValue &value : message)
      action.sentValues.push_back(constantOf(terms, value));
  }
  return action;
}

void EnvironmentStepCollector::addLetterForStep(uint32_t stepNumber) {
  const ObservedStep &step = survey.steps[stepNumber];
  auto isOwnMove = [&](std::pair<uint32_t, uint32_t> mover) { return belongsToThread.test(mover.first); };
  const ProgramAction &first = transitionAt(system, step.participants.front()).action;
  const auto *other = find_if_not(step.participants, isOwnMove);
  bool isJoint = any_of(step.participants, isOwnMove);
  // A failing step does not list the components that would only have synchronized on its action, so look for them.
  auto isOtherUser = [&](const auto &part) {
    return !belongsToThread[part.index()] && takesPartIn(part.value(), first.label);
  };
  bool hasFollower = step.fails && !first.communicates() && any_of(enumerate(system.components), isOtherUser);
  if ((other == step.participants.end() && !hasFollower) || (step.fails && !isJoint))
    return;

  Accesses accesses = accessesOfOtherThreads(step);
  PendingLetter draft;
  std::string name;
  if (isJoint || (system.monitor && takesPartIn(system.monitor->program, system.visible(first.label)))) {
    const ProgramAction &partner = other == step.participants.end() ? first : transitionAt(system, *other).action;
    std::optional<ProgramAction> action =
        isJoint ? partnerActionForMessage(partner, step.message) : monitorOnlyAction(first, step.message);
    if (!action)
      return;
    draft = {ThreadLetter::Kind::Action, std::move(*action)};
    name = labels.text(survey.actionOf(step));
  }
  // Name the step that starts the thread after the arguments that it passes, as in `spawn.3`. Of the internal variables
  // that it writes, the one in the thread's start guard is the start flag, and the others carry the arguments.
  const Program &program = system.components[thread];
  for (const auto &[number, access] : accesses) {
    if (cells[number].kind != StateCell::Kind::ThreadLink)
      continue;
    if (std::exchange(draft.kind, ThreadLetter::Kind::Start) != ThreadLetter::Kind::Start)
      name += name.empty() ? "spawn" : ".spawn";
    Term waits = program.transitionsFrom(program.initial).front().action.guard;
    if (!is_contained(variablesOf(waits), cells[number].scalars.front().first))
      name += cells[number].labelSuffixOf(*access.written);
  }
  draft.actionAndAccessLabels = actionAndAccessLabelsOf(name, accesses);
  if (!isJoint && draft.action.label != LabelTable::Tau && syncRulesOfThread.contains(first.label))
    name = "others." + name;
  if (name = appendAccessesToName(name, accesses); name.empty()) {
    if (!needsStutteringSteps)
      return;
    name = StutteringLabel;
    draft.kind = ThreadLetter::Kind::Skip;
  }
  PendingLetter &kept =
      pendingLetters.try_emplace({name, draft.action.label, draft.action.kind, accesses}, draft).first->second;
  kept.isEnabledAtStart |= step.isEnabledAtStart;
  kept.surveyStepIndices.push_back(stepNumber);
}

ProgramTransition EnvironmentStepCollector::transitionOf(ProgramAction action, const Accesses &accesses) {
  std::vector<Term> tests;
  std::map<VariableId, Term> columns;
  for (const auto &[cell, access] : accesses)
    for (auto [position, scalar] : enumerate(cells[cell].scalars)) {
      Term column = terms.variable(scalar.first, system.variables[scalar.first].sort);
      Term index = column->sort().kind == SortKind::Array ? terms.integer(scalar.second) : nullptr;
      Term old = index ? terms.select(column, index) : column;
      auto constant = [&](int64_t number) { return constantOf(terms, {old->sort(), {DynamicAPInt(number)}}); };
      if (access.read)
        tests.push_back(terms.equal(old, constant((*access.read)[position])));
      if (access.written) {
        Term &after = columns.try_emplace(scalar.first, column).first->second;
        Term value = constant((*access.written)[position]);
        after = index ? terms.store(after, index, value) : value;
      }
    }
  action.guard = terms.andOf(tests);
  action.isCompound = true;
  for (auto [id, value] : columns)
    action.stores.push_back({id, nullptr, value});
  std::set<uint32_t> memories;
  for (VariableId id : sharedVariablesOf(action, result.system.variables))
    memories.insert(system.variables[id].component);
  ProgramTransition transition;
  transition.action = std::move(action);
  append_range(transition.sharedVariableOwners, memories);
  return transition;
}

/// Returns true if the thread has an action that can synchronize with `partner`.
bool EnvironmentStepCollector::canSynchronizeWithThread(const ProgramAction &partner) const {
  auto isOtherHalf = [&](const ProgramTransition &own) {
    return own.action.label == partner.label && (!partner.communicates() || own.action.kind != partner.kind);
  };
  return syncRulesOfThread.contains(partner.label) && any_of(belongsToThread.set_bits(), [&](unsigned own) {
           return any_of(system.components[own].transitions, isOtherHalf);
         });
}

std::vector<ProgramAction> EnvironmentStepCollector::catchAllPartners() {
  std::vector<ProgramAction> partners;
  std::set<std::tuple<LabelId, ActionKind, std::vector<Term>>> known;
  auto add = [&](const ProgramAction &real, ArrayRef<DataValue> message) {
    std::optional<ProgramAction> open = partnerActionForMessage(real, message, /*isCatchAll=*/true);
    if (!open ||
        !known.emplace(real.label, real.kind, std::vector<Term>(open->sentValues.begin(), open->sentValues.end()))
             .second)
      return;
    // Make the step fail, so that the thread cannot block it by testing the dummy result.
    if (real.kind == ActionKind::Read)
      open->definedAfter = terms.boolean(false);
    partners.push_back(std::move(*open));
  };
  std::set<const ProgramAction *> senders;
  for (auto [number, program] : enumerate(system.components))
    for (const ProgramTransition &transition : program.transitions) {
      if (belongsToThread[number] || !canSynchronizeWithThread(transition.action))
        continue;
      if (transition.action.kind == ActionKind::Read || transition.action.sentValues.empty())
        add(transition.action, {});
      else
        senders.insert(&transition.action);
    }
  for (const ObservedStep &step : survey.steps)
    for (auto mover : step.participants)
      if (const ProgramAction &action = transitionAt(system, mover).action; senders.contains(&action))
        add(action, step.message);
  return partners;
}

/// Records the channels shared with the other threads on which the thread sends or receives, but has no partner.
void EnvironmentStepCollector::findPartnerlessActions() {
  std::set<std::pair<LabelId, bool>> ends;
  for (const Program &program : result.system.components)
    for (const ProgramTransition &transition : program.transitions)
      if (transition.action.communicates())
        ends.emplace(transition.action.label, transition.action.kind == ActionKind::Write);
  for (auto [rule, writes] : ends)
    if (syncRulesOfThread.contains(rule) && takesPartIn(result.system.components.back(), rule) &&
        !ends.contains({rule, !writes}))
      result.partnerlessActions.push_back(labels.plain(rule));
  labels.sortUnique(result.partnerlessActions);
}

/// Replaces each other thread by an idle component that only holds its variables. Returns the environment component,
/// which has no steps yet. Its alphabet has the synchronization rules that the replaced threads share with the analyzed
/// one.
Program EnvironmentStepCollector::replaceOtherThreads() {
  Program idle;
  idle.name = "Others";
  idle.locations.push_back({"Others", /*accepting=*/true, /*end=*/false, {}, /*idle=*/true});
  Program others = idle;
  auto isOwnRule = [&](LabelId rule) { return syncRulesOfThread.contains(rule); };
  for (auto [number, program] : enumerate(result.system.components)) {
    if (belongsToThread[number])
      continue;
    copy_if(program.channels, std::back_inserter(others.channels), isOwnRule);
    copy_if(program.events, std::back_inserter(others.events), isOwnRule);
    program = idle;
    program.isShared = true;
  }
  for (ProgramVariable &variable : result.system.variables)
    variable.isShared |= !belongsToThread[variable.component];
  result.system.observed.clear();
  return others;
}

Lowered<ThreadWithEnvironment> EnvironmentStepCollector::run() {
  using Kind = ThreadLetter::Kind;
  findComponentsOfThread();
  if (std::string why = whyStepsInseparable(); !why.empty())
    return std::unexpected(LoweringFailure{Budget::Limit::States, why});
  findUsedCells();
  for (uint32_t step = 0; step < survey.steps.size(); ++step)
    addLetterForStep(step);
  if (const auto &links = enclosingSystem.leaves[thread].component->links;
      links && (links->isJoined || links->endedCounter))
    pendingLetters[{"join", LabelTable::Tau, ActionKind::Event, {}}].kind = Kind::Join;

  Program others = replaceOtherThreads();
  // Make the start silent only if it can happen in the initial state, and its step does nothing else.
  bool startsEarly = all_of(make_second_range(pendingLetters), [](const PendingLetter &draft) {
    return draft.kind != Kind::Start ||
           (draft.isEnabledAtStart && draft.actionAndAccessLabels.size() == 1 && draft.action.label == LabelTable::Tau);
  });
  DenseMap<LabelId, Kind> kinds;
  for (const auto &[key, draft] : pendingLetters) {
    const auto &[name, rule, direction, accesses] = key;
    LabelId label = draft.kind == Kind::Start && startsEarly ? LabelTable::Tau : labels.intern(name);
    if (kinds.try_emplace(label, draft.kind).first->second != draft.kind)
      return std::unexpected(LoweringFailure{Budget::Limit::States, "'" + name + "' would name two kinds of steps"});
    std::vector<LabelId> row = actionAndAccessLabelsOf(draft.kind == Kind::Skip ? name : "", accesses);
    result.letters.push_back({draft.kind, label, draft.actionAndAccessLabels, std::move(row), draft.surveyStepIndices});
    others.transitions.push_back(transitionOf(draft.action, accesses));
    others.transitions.back().text = name;
    if (rule != LabelTable::Tau)
      (draft.action.communicates() ? others.channels : others.events).push_back(rule);
  }
  for (ProgramAction &partner : catchAllPartners())
    others.transitions.push_back(transitionOf(std::move(partner), {}));
  for (std::vector<LabelId> *alphabet : {&others.channels, &others.events}) {
    llvm::sort(*alphabet);
    alphabet->erase(llvm::unique(*alphabet), alphabet->end());
  }
  result.system.components.push_back(std::move(others));
  findPartnerlessActions();
  return std::move(result);
}

Lowered<ThreadWithEnvironment> threadWithEnvironment(const SystemSurvey &survey, const SystemModel &whole,
                                                     uint32_t thread) {
  return EnvironmentStepCollector(survey, whole, thread).run();
}

} // namespace tenon
