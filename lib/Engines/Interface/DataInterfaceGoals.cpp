//===- DataInterfaceGoals.cpp - Interfaces of components with data --------===//

#include "tenon/Engines/Interface/InterfaceGoals.h"

#include "CertifyMayMust.h"
#include "InterfaceAlphabet.h"
#include "InterfaceNames.h"
#include "LetterAutomata.h"
#include "ListedInterfaces.h"
#include "MessageSource.h"
#include "OpenPart.h"

#include "tenon/Core/Formats/Formats.h"
#include "tenon/Core/Program/Printer.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Core/Solver/ReadableTerm.h"
#include "tenon/Engines/Provers/EnvironmentView.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/BinderExpansion.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

/// One question, from the model to the result.
class DataInterfaceTask {
public:
  DataInterfaceTask(Lowering &modelLowering, const InterfaceQuestion &asked, const InterfaceOptions &chosen)
      : lowering(modelLowering), model(modelLowering.theModel()), budget(modelLowering.theBudget()), question(asked),
        options(chosen) {
    result.technique = MayMustMethod;
  }

  std::optional<InterfaceEvidence> find();

  // As in InterfaceResult.
  LtsRef judged;
  LetterByCondition letterByCondition;

private:
  // The system and what is seen of it.
  Lowered<void> lower();
  Lowered<void> chooseLabels();
  std::vector<LabelId> allLabels() const;
  std::optional<ProgramVariable> valueOf(LabelId label) const;
  VisibleLabel visibleLabel(LabelId label) const;
  void collectUses(const EnvironmentView &view);

  // The result.
  void describe(const MayMustInterface &found, const EnvironmentView &view);
  void certify(const MayMustInterface &found, const OpenProgram &program);
  bool forbidsHarmless(const MayMustInterface &found, const OpenProgram &program);
  void keep(const LetterAutomaton &automaton, const OpenProgram &program);
  void showFailure();
  bool hasPlainLetters(const LetterAutomaton &automaton) const;
  std::vector<std::string> lettersOf(const LetterAutomaton &automaton, const EnvironmentView &view) const;
  AutomatonReport write(const LetterAutomaton &automaton, const EnvironmentView &view, const std::string &name);
  std::string writeComponent(const LetterAutomaton &automaton, const std::string &name);
  std::optional<InterfaceEvidence> unknown(std::string reason);

  Lowering &lowering;
  const Model &model;
  const Budget &budget;
  const InterfaceQuestion &question;
  const InterfaceOptions &options;
  const std::string componentName = question.componentName(model).str();
  InterfaceEvidence result;
  std::optional<ProgramSystem> system;
  std::vector<LabelId> environmentActions; ///< As in OpenPart.
  std::vector<VisibleLabel> visible;
  std::vector<LabelUse> uses; ///< By label of the view.
  bool mayForbidHarmlessValues = false;
};

} // namespace

std::optional<InterfaceEvidence> DataInterfaceTask::unknown(std::string reason) {
  result.verdict = Verdict::Unknown;
  result.reason = std::move(reason);
  return std::move(result);
}

Lowered<void> DataInterfaceTask::lower() {
  Lowered<OpenPart> part = lowerOpenPart(lowering, question, options, /*isWatched=*/true);
  if (!part)
    return std::unexpected(part.error());
  system = std::move(part->system);
  environmentActions = std::move(part->environmentActions);
  result.notes = std::move(part->notes);
  return expandBindersWithinBudget(*system, lowering, {.expandsArithmetic = true});
}

//===----------------------------------------------------------------------===//
// What is seen
//===----------------------------------------------------------------------===//

/// Of the system and the property, in label order, but for what is hidden.
std::vector<LabelId> DataInterfaceTask::allLabels() const {
  std::vector<LabelId> labels;
  for (const Program &component : system->components)
    for (ArrayRef<LabelId> alphabet : {ArrayRef(component.channels), ArrayRef(component.events)})
      for (LabelId rule : alphabet)
        labels.push_back(system->visible(rule));
  erase_if(labels,
           [&](LabelId label) { return label == LabelTable::Tau || system->labels->text(label).starts_with("@"); });
  llvm::sort(labels, [&](LabelId a, LabelId b) { return system->labels->isBefore(a, b); });
  labels.erase(llvm::unique(labels), labels.end());
  return labels;
}

/// The declared type of the channels that get this label in the system, if they agree on it.
static std::optional<ProgramVariable> renamedChannelType(const SystemModel &system, LabelId label, const Model &model) {
  const ChannelModel *found = nullptr;
  for (const SystemLeaf &leaf : system.leaves) {
    if (!leaf.component)
      continue;
    for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes)) {
      const ChannelModel &channel = model.channels[number];
      if (!is_contained(labelsInSystem(channel.label, leaf, *model.labels), label))
        continue;
      if (found && found->type != channel.type)
        return std::nullopt;
      found = &channel;
    }
  }
  return found ? channelType(model, found->label) : std::nullopt;
}

/// The type of a channel of the system, and what conditions call its values: as the only variable that reads them.
std::optional<ProgramVariable> DataInterfaceTask::valueOf(LabelId label) const {
  std::optional<ProgramVariable> type = channelType(model, label);
  if (const SystemModel *data = model.findSystem(componentName); data && !type)
    type = renamedChannelType(*data, label, model);
  std::optional<VariableId> reader;
  bool isChannel = false, isOne = true;
  for (const Program &component : system->components) {
    isChannel |= any_of(component.channels, [&](LabelId rule) { return system->visible(rule) == label; });
    for (const ProgramTransition &transition : component.transitions) {
      const ProgramAction &action = transition.action;
      if (system->visible(action.label) != label ||
          (action.kind != ActionKind::Read && action.kind != ActionKind::Write))
        continue;
      bool isRead = action.kind == ActionKind::Read;
      if (!type) {
        type.emplace();
        type->sort = (isRead ? action.inputs.front().name : action.sentValues.front())->sort();
      }
      isOne &= !isRead || (!action.isCompound && !action.stores.front().index &&
                           (!reader || *reader == action.stores.front().variable));
      if (isRead && isOne)
        reader = action.stores.front().variable;
    }
  }
  if (!isChannel || !type)
    return std::nullopt;
  type->name = "value";
  if (reader && isOne) {
    StringRef name = system->variables[*reader].name;
    name = name.substr(name.rfind('.') + 1);
    if (!name.empty() && isLower(name[0]) && all_of(name, [](char c) { return isAlnum(c) || c == '_'; }))
      type->name = name.str();
  }
  return type;
}

VisibleLabel DataInterfaceTask::visibleLabel(LabelId label) const {
  for (const Program &component : system->components)
    for (const ProgramTransition &transition : component.transitions)
      if (const ProgramAction &action = transition.action; system->visible(action.label) == label && action.message)
        return {label, std::nullopt, fieldsOf(system->labels->text(label), *action.message), action.message};
  return {label, valueOf(label)};
}

Lowered<void> DataInterfaceTask::chooseLabels() {
  std::vector<LabelId> all = allLabels(), chosen;
  if (options.alphabet.empty()) {
    Lowered<std::vector<LabelId>> seen =
        visibleByDefault(lowering, question, all, environmentActions, /*isMayMust=*/true);
    if (!seen)
      return std::unexpected(seen.error());
    chosen = std::move(*seen);
    append_range(chosen, openOperations(*system));
  }
  for (const std::string &prefix : options.alphabet) {
    size_t before = chosen.size();
    copy_if(all, std::back_inserter(chosen),
            [&](LabelId label) { return startsWith(system->labels->path(label), readPath(prefix)); });
    if (chosen.size() == before)
      lowering.theDiagnostics().error(SMRange(), "no action of '" + Twine(componentName) + "' is '" + prefix +
                                                     "' or begins with '" + prefix + ".'");
  }
  InterfaceReport &report = result.report.emplace();
  for (LabelId label : all) {
    bool isVisible = is_contained(chosen, label);
    (isVisible ? report.alphabet : report.internalActions).push_back(system->labels->text(label).str());
    if (isVisible)
      visible.push_back(visibleLabel(label));
  }
  if (lowering.theDiagnostics().errorCount() != 0)
    return reportedErrors();
  return {};
}

void DataInterfaceTask::collectUses(const EnvironmentView &view) {
  for (auto [number, label] : enumerate(view.program().labels)) {
    LabelUse use;
    use.label = view.systemLabel(static_cast<uint32_t>(number));
    use.isUndefined = view.isUndefined(static_cast<uint32_t>(number));
    auto shown = find_if(visible, [&](const VisibleLabel &v) { return v.label == use.label; });
    use.value = shown->value;
    use.message = shown->message;
    use.fields = shown->fields;
    use.values = label.values;
    if (label.values.size() == 1)
      use.valueTerm = label.values.front();
    for (const Program &component : system->components)
      for (const ProgramTransition &transition : component.transitions)
        if (system->visible(transition.action.label) == use.label) {
          use.isRead |= transition.action.kind == ActionKind::Read;
          use.isWritten |= transition.action.kind == ActionKind::Write;
        }
    uses.push_back(std::move(use));
  }
}

//===----------------------------------------------------------------------===//
// The result
//===----------------------------------------------------------------------===//

/// `put[x > 0]`.
std::vector<std::string> DataInterfaceTask::lettersOf(const LetterAutomaton &automaton,
                                                      const EnvironmentView &view) const {
  std::vector<std::string> names;
  for (const InterfaceLetter &letter : automaton.letters) {
    std::string name = view.program().labels[letter.label].name;
    if (letter.condition)
      name += "[" + view.text(letter.condition) + "]";
    names.push_back(std::move(name));
  }
  return names;
}

std::string DataInterfaceTask::writeComponent(const LetterAutomaton &automaton, const std::string &name) {
  EnvironmentProgram environment(automaton, uses, *system->terms, *system->labels, EnvironmentProgram::Purpose::Source);
  SmtContext smt(*system->terms);
  environment.written = [&](Term condition) {
    return simplifiedForDisplay(smt, condition, numbersIn(condition), budget);
  };
  std::vector<ProgramVariable> variables = system->variables;
  auto number = static_cast<uint32_t>(system->components.size());
  Program program = environment.build(name, variables, number);
  std::string text;
  for (auto [choice, channel] : environment.choices()) {
    auto use = find_if(uses, [channel = channel](const LabelUse &u) { return u.label == channel; });
    const Sort &sort = use->value->sort;
    text += "channel " + system->labels->text(choice).str() + " : " + printType(*use->value) +
            (sort.kind == SortKind::Array ? "[" + std::to_string(sort.length) + "]" : "") + ";\n";
  }
  if (!text.empty())
    text += "\n";
  if (!environment.isFaithful())
    result.notes.push_back("the source allows less than the interface: what the component writes cannot be refused "
                           "once it is seen");
  return text + printProgram(program, variables, number, *system->labels);
}

/// The transitions, as comments.
static std::string listing(const LetterAutomaton &automaton, ArrayRef<std::string> letters) {
  std::string text;
  for (uint32_t state = 0; state < automaton.stateCount(); ++state)
    for (auto [position, letter] : enumerate(letters))
      if (uint32_t target = automaton.target(state, position); target != LetterAutomaton::Forbidden)
        text += "//   " + std::to_string(state) + ": " + letter + " -> " + std::to_string(target) + "\n";
  return text;
}

bool DataInterfaceTask::hasPlainLetters(const LetterAutomaton &automaton) const {
  return all_of(automaton.letters,
                [&](const InterfaceLetter &letter) { return !letter.condition && !uses[letter.label].isUndefined; });
}

/// As a property if no letter has a condition, otherwise as an environment that keeps to it.
AutomatonReport DataInterfaceTask::write(const LetterAutomaton &automaton, const EnvironmentView &view,
                                         const std::string &name) {
  AutomatonReport report;
  report.name = name;
  report.stateCount = automaton.stateCount();
  report.transitionCount = static_cast<uint64_t>(
      count_if(automaton.next, [](uint32_t target) { return target != LetterAutomaton::Forbidden; }));
  report.alphabet = lettersOf(automaton, view);
  bool isPlain = hasPlainLetters(automaton);
  // A component can send and receive only under the name that a channel is declared with.
  auto isActionOrPlainChannel = [&](const LabelUse &use) {
    std::optional<uint32_t> channel = model.findChannel(use.label);
    return !use.message && (!use.value || (channel && !model.channels[*channel].buffer));
  };
  if (!isPlain && all_of(uses, isActionOrPlainChannel)) {
    report.source = writeComponent(automaton, name);
    return report;
  }
  std::optional<Lts> lts = isPlain ? asLts(automaton, system->labels, report.alphabet)
                                   : expandValueLabels(automaton, uses, view.program(), system->labels);
  if (!lts) {
    if (Error problem = environmentSource(automaton, uses, name, model, *system->terms).moveInto(report.source))
      report.source =
          "// There is no source: " + toString(std::move(problem)) + ".\n" + listing(automaton, report.alphabet);
    return report;
  }
  raw_string_ostream os(report.source);
  FspOptions fsp;
  fsp.property = fsp.readableNames = true;
  if (Error problem = writeFsp(*lts, name, os, fsp))
    result.notes.push_back("the interface has no source: " + toString(std::move(problem)));
  return report;
}

/// By itself: nothing that others see happens.
void DataInterfaceTask::showFailure() {
  ProgramSystem alone = *system;
  Program silence;
  silence.name = "Silence";
  silence.locations.push_back({"Silence", true, false, {}});
  for (const VisibleLabel &label : visible)
    silence.events.push_back(label.label);
  alone.addOutsider(std::move(silence));
  ProgramAnswer answer = checkProgram(alone, {}, budget);
  if (answer.run)
    result.counterexample = runOf(alone, *answer.run);
  if (options.certify)
    result.certified = answer.run && !answer.run->replay.problem && answer.run->replay.isViolation;
}

void DataInterfaceTask::certify(const MayMustInterface &found, const OpenProgram &program) {
  MayMustCertifier certifier{*system, program, uses, budget};
  std::optional<bool> safe = certifier.isSafe(*found.interface);
  std::optional<bool> permissive = certifier.isPermissive(*found.interface, found.evidence);
  if (safe == false || permissive == false) {
    result.certified = false;
    return;
  }
  if (safe && permissive) {
    result.certified = true;
    return;
  }
  result.verdict = Verdict::Unknown;
  result.reason += std::string("; it was not certified that it is ") + (safe ? "permissive" : "safe");
}

/// All that the automaton forbids leads to ERROR.
/// The values are the scalars of a message. One that has failed on its way lacks some, and meets no condition.
static bool meetsCondition(Term condition, const LabelUse &use, ArrayRef<Rational> values) {
  std::vector<DataValue> message;
  for (Term value : use.values) {
    size_t count = value->sort().kind == SortKind::Array ? value->sort().length : 1;
    if (values.size() < count)
      return false;
    message.push_back({value->sort(), values.take_front(count).vec()});
    values = values.drop_front(count);
  }
  return isTrue(evaluate(condition, [&](VariableId id) { return message[use.positionOf(id)]; }).scalar());
}

void DataInterfaceTask::keep(const LetterAutomaton &automaton, const OpenProgram &program) {
  LtsBuilder builder(model.labels);
  builder.reserveStates(automaton.stateCount());
  std::vector<std::pair<InterfaceLetter, LabelId>> conditional;
  for (auto [position, letter] : enumerate(automaton.letters)) {
    LabelId label = model.labels->intern(program.labels[letter.label].name);
    if (letter.condition) {
      label = model.labels->variant(label, position, "condition");
      conditional.emplace_back(letter, label);
    }
    builder.addLabel(label);
    for (uint32_t state = 0; state < automaton.stateCount(); ++state)
      if (uint32_t target = automaton.target(state, position); target != LetterAutomaton::Forbidden)
        builder.add(state, label, target);
  }
  judged = std::make_shared<const Lts>(builder.build("interface"));
  if (hasPlainLetters(automaton))
    return;
  // The copy of the system keeps the terms of the conditions alive.
  letterByCondition = [conditional, all = uses, owner = *system](LabelPath name, ArrayRef<Rational> values) {
    for (const auto &[letter, label] : conditional)
      if (owner.labels->path(label) == name && meetsCondition(letter.condition, all[letter.label], values))
        return label;
    return LabelTable::Tau;
  };
}

void DataInterfaceTask::describe(const MayMustInterface &found, const EnvironmentView &view) {
  InterfaceReport &report = *result.report;
  for (const PredicateAbstraction::Predicate &predicate : found.predicates)
    report.predicates.push_back({view.program().places[predicate.place].name, view.text(predicate.condition)});
  result.membershipQueries = found.statistics.membershipQueries;
  result.equivalenceQueries = found.statistics.equivalenceQueries;
  std::string name = freshInterfaceName(model, componentName);
  if (!found.environments) {
    result.verdict = Verdict::Unknown;
    result.reason = found.reason;
    report.outcome = InterfaceReport::Outcome::Unknown;
    report.permissive = InterfaceReport::Permissiveness::Unknown;
    if (found.safe)
      report.bestSafe = write(*found.safe, view, name + "Safe");
    if (found.permissive)
      report.bestPermissive = write(*found.permissive, view, name + "Permissive");
    if (found.difference) {
      std::vector<std::string> letters = lettersOf(*found.safe, view);
      report.distinguishingTrace.emplace();
      for (uint32_t letter : *found.difference)
        report.distinguishingTrace->push_back(letters[letter]);
    }
    return;
  }
  if (*found.environments == Environments::None) {
    report.outcome = InterfaceReport::Outcome::NoEnvironmentSafe;
    report.permissive = InterfaceReport::Permissiveness::Proved;
    result.verdict = Verdict::Violated;
    result.reason = "in every environment: " + componentName + " comes to ERROR by itself";
    return showFailure();
  }
  bool isFree = *found.environments == Environments::All;
  report.outcome =
      isFree ? InterfaceReport::Outcome::AllEnvironmentsSafe : InterfaceReport::Outcome::SomeEnvironmentsSafe;
  report.safe = true;
  report.permissive =
      mayForbidHarmlessValues ? InterfaceReport::Permissiveness::NotRefuted : InterfaceReport::Permissiveness::Proved;
  result.verdict = Verdict::Holds;
  size_t states = found.interface->stateCount();
  result.reason = isFree ? "in every environment"
                         : "in environments that keep to an interface of " + std::to_string(states) + " state" +
                               (states == 1 ? "" : "s");
  report.automaton = write(*found.interface, view, name);
  keep(*found.interface, view.program());
}

/// Whether it has to be learned again, values told apart wherever they may differ: some of those that a letter stands
/// for were forbidden with others.
bool DataInterfaceTask::forbidsHarmless(const MayMustInterface &found, const OpenProgram &program) {
  if (!found.interface || !found.evidence || !is_contained(found.interface->next, LetterAutomaton::Forbidden) ||
      all_of(program.labels, [](const OpenProgram::Label &label) { return label.values.empty() || label.isExact; }))
    return false;
  MayMustCertifier certifier{*system, program, uses, budget};
  std::vector<Communication> harmless;
  std::optional<bool> isHarmful = certifier.forbidsHarmOnly(*found.interface, harmless);
  mayForbidHarmlessValues = !isHarmful.has_value();
  if (mayForbidHarmlessValues)
    result.notes.push_back(
        "what it forbids comes to ERROR with some values of each letter; whether with all of them is "
        "not known");
  if (isHarmful != false)
    return false;
  std::vector<std::string> word;
  for (const Communication &next : harmless) {
    word.push_back(system->labels->text(next.label).str() + (next.value ? "." + printValue(*next.value) : ""));
    for (const DataValue &value : next.message)
      word.back() += "." + printValue(value);
  }
  result.notes.push_back("values are told apart for the sake of " + join(word, " ") +
                         ", which is harmless although other values are not");
  return true;
}

std::optional<InterfaceEvidence> DataInterfaceTask::find() {
  Lowered<void> prepared = lower();
  if (prepared)
    prepared = chooseLabels();
  if (!prepared)
    return prepared.error().isLimit() ? unknown(prepared.error().reason) : std::nullopt;
  if (!hasSolver())
    return unknown(needsSolver());
  EnvironmentView view(*system, visible, budget);
  if (!view.isComplete()) {
    Budget::Limit limit = budget.exceeded();
    return unknown(limit == Budget::Limit::None ? "there are more than 1,000,000 places" : budget.describe(limit));
  }
  collectUses(view);
  SmtContext smt(*system->terms);
  MayMustOptions learning;
  learning.abstraction = options.abstraction;
  learning.learner = options.learner;
  learning.maxPredicates = options.maxPredicates;
  OpenProgram program = view.program();
  learning.forbidsHarmOnly = [&](const LetterAutomaton &safe) {
    return MayMustCertifier{*system, program, uses, budget}.forbidsHarmOnly(safe);
  };
  MayMustInterface found = learnMayMust(program, smt, learning, budget);
  if (forbidsHarmless(found, program)) {
    for (OpenProgram::Label &label : program.labels)
      label.isExact = true;
    found = learnMayMust(program, smt, learning, budget);
  }
  describe(found, view);
  if (options.certify && found.interface)
    certify(found, program);
  return std::move(result);
}

std::optional<InterfaceEvidence> findDataInterface(Lowering &lowering, const InterfaceQuestion &question,
                                                   const InterfaceOptions &options) {
  return DataInterfaceTask(lowering, question, options).find();
}

std::optional<InterfaceResult> findByPredicates(Lowering &lowering, const InterfaceQuestion &question,
                                                const InterfaceOptions &options) {
  DataInterfaceTask task(lowering, question, options);
  std::optional<InterfaceEvidence> found = task.find();
  return found ? std::optional(InterfaceResult{std::move(*found), task.judged, task.letterByCondition}) : std::nullopt;
}

} // namespace tenon
