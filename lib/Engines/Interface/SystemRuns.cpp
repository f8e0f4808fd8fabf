//===- SystemRuns.cpp - The runs of a system over an interface's alphabet -===//

#include "SystemRuns.h"

using namespace llvm;

namespace tenon {

/// A callback that returns the interface's labels for a step of the system. The ThreadLetter is null if the step is the
/// analyzed thread's own, or irrelevant to that thread.
using StepLabelingFunction = function_ref<std::vector<LabelId>(const ObservedStep &, const ThreadLetter *)>;

bool failsInSystem(const SystemSurvey &survey, const BitVector &isOwn) {
  return survey.failedComponents.back() || survey.failedComponents.anyCommon(isOwn);
}

/// Returns the interface's labels for each step in the survey, or nullopt for an access that the user's `prefixes`
/// exclude.
static std::vector<std::optional<std::vector<LabelId>>> labelSequencesOfSteps(const SystemSurvey &survey,
                                                                              const ThreadWithEnvironment &thread,
                                                                              ArrayRef<std::string> prefixes,
                                                                              StepLabelingFunction wordOf) {
  std::vector<const ThreadLetter *> letters(survey.steps.size());
  for (const ThreadLetter &letter : thread.letters)
    for (uint32_t step : letter.surveyStepIndices)
      letters[step] = &letter;
  std::vector<std::optional<std::vector<LabelId>>> words;
  for (auto [step, letter] : zip(survey.steps, letters)) {
    bool isLeftOut = letter && letter->kind == ThreadLetter::Kind::Access &&
                     !letter->matchesPrefixes(prefixes, *survey.system.labels);
    words.push_back(isLeftOut ? std::nullopt : std::optional(wordOf(step, letter)));
  }
  return words;
}

static LtsRef buildLabeledSurveyGraph(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                                      ArrayRef<std::string> prefixes, ArrayRef<LabelId> letters,
                                      StepLabelingFunction wordOf) {
  std::vector<std::optional<std::vector<LabelId>>> words = labelSequencesOfSteps(survey, thread, prefixes, wordOf);
  LtsBuilder builder(survey.system.labels);
  // Add all letters to the alphabet, since a missing one would be unconstrained.
  for (LabelId letter : letters)
    builder.addLabel(letter);
  builder.reserveStates(survey.stateCount);
  StateId start = builder.addState();
  for (StateId state = 0; state < survey.initialStateCount; ++state)
    builder.add(start, LabelTable::Tau, state);
  for (auto [from, to, step] : survey.edges) {
    if (step && !words[*step])
      continue;
    ArrayRef<LabelId> word = step ? ArrayRef(*words[*step]) : ArrayRef<LabelId>();
    for (; word.size() > 1; word = word.drop_front()) {
      StateId between = builder.addState();
      builder.add(std::exchange(from, between), word.front(), between);
    }
    builder.add(from, word.empty() ? LabelTable::Tau : word.front(), to);
  }
  for (auto [state, who] : survey.failingStates)
    if (who == thread.belongsToThread.size() || thread.belongsToThread[who])
      builder.add(state, LabelTable::Tau, ErrorState);
  return std::make_shared<const Lts>(builder.build("runs", LtsBuilder::Keep::Reachable, start));
}

LtsRef runsOverThreadAlphabet(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                              ArrayRef<std::string> prefixes, ArrayRef<LabelId> letters) {
  auto wordOf = [&](const ObservedStep &step, const ThreadLetter *letter) -> std::vector<LabelId> {
    if (letter)
      return {letter->label};
    const ProgramAction &action = transitionAt(survey.system, step.participants.front()).action;
    bool isOpenChannel = step.participants.size() == 1 && thread.belongsToThread[step.participants.front().first] &&
                         action.communicates() && !action.signature &&
                         survey.system.visible(action.label) != LabelTable::Tau;
    return {isOpenChannel ? survey.actionOf(step) : LabelTable::Tau};
  };
  return buildLabeledSurveyGraph(survey, thread, prefixes, letters, wordOf);
}

/// Returns the interface's letter for a label, or tau if it has none. `path` is a name of `length` parts, followed by
/// the values. An interface from predicate abstraction has one letter for all values that it does not distinguish.
static LabelId interfaceLabelFor(LabelPath path, size_t length, ArrayRef<Rational> values, const Alphabet &alphabet,
                                 const LetterByCondition &letterByCondition) {
  for (LabelPath name : {path, path.take_front(length)})
    if (std::optional<LabelId> label = alphabet.table()->find(name); label && alphabet.contains(*label))
      return *label;
  return letterByCondition ? letterByCondition(path.take_front(length), values) : LabelTable::Tau;
}

LtsRef runsOverDefinitionAlphabet(const SystemSurvey &survey, const ThreadWithEnvironment &thread,
                                  ArrayRef<std::string> prefixes, const IsolatedLabelBySystemLabel &names,
                                  const Alphabet &alphabet, const LetterByCondition &letterByCondition) {
  const LabelTable &labels = *survey.system.labels;
  auto actionAlone = [&](const ObservedStep &step) {
    LabelId rule = labels.plain(transitionAt(survey.system, step.participants.front()).action.label);
    bool isOwn =
        any_of(make_first_range(step.participants), [&](uint32_t mover) { return thread.belongsToThread[mover]; });
    // The isolated definition takes part in each of its actions. So ignore a step that involves only other threads,
    // even if it has the name of such an action.
    if (rule == LabelTable::Tau || (!isOwn && is_contained(make_second_range(names), rule)))
      return LabelTable::Tau;
    LabelPath name = labels.path(isOwn && names.contains(rule) ? names.at(rule) : rule);
    LabelPath rest = labels.path(survey.actionOf(step)).drop_front(labels.path(rule).size());
    std::vector<Rational> values;
    for (const DataValue &value : step.message)
      append_range(values, value.elements);
    return interfaceLabelFor(joinedPath(name, rest), name.size(), values, alphabet, letterByCondition);
  };
  auto accessAlone = [&](LabelPath path) {
    std::vector<Rational> values;
    if (std::optional<int64_t> number = path.back().number())
      values.emplace_back(DynamicAPInt(*number));
    return interfaceLabelFor(path, path.size() - values.size(), values, alphabet, letterByCondition);
  };
  auto wordOf = [&](const ObservedStep &step, const ThreadLetter *letter) {
    std::vector<LabelId> word{actionAlone(step)};
    for (LabelId access : letter ? ArrayRef(letter->accessLabels) : ArrayRef<LabelId>())
      word.push_back(accessAlone(labels.path(access)));
    std::erase(word, LabelTable::Tau);
    return word;
  };
  return buildLabeledSurveyGraph(survey, thread, prefixes, alphabet.labels(), wordOf);
}

} // namespace tenon
