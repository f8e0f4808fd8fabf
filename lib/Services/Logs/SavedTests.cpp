//===- SavedTests.cpp - The tests that --repeat reads ---------------------===//

#include "SavedTests.h"

#include "LogReader.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static Expected<SavedTest> testOfLog(const std::string &path, StringRef text, ValidationContext &context,
                                     Inputs &inputs) {
  SavedTest test;
  test.endsInReset = text.rtrim().substr(text.rtrim().rfind('\n') + 1) == ResetLine;
  LogSource source{path, test.endsInReset ? text.rtrim().drop_back(ResetLine.size()) : text};
  LogResult read;
  LogReader reader(source, context.parser, read);
  while (std::optional<Event> event = reader.next()) {
    const auto *match = find_if(event->matches, [&](const Event::ActionMatch &one) {
      return inputs.isTestInput(context.rules.stepRules[one.candidate->ruleIndices.front()]);
    });
    if (match == event->matches.end())
      continue;
    TestInputId input = inputs.internInput(*match->candidate->action, match->message);
    if (event->matches.size() > 1 || is_contained(inputs.argumentsOf(input), Unspecified))
      reader.fail("an input that is to be sent needs all its values");
    test.calls.push_back({input, path + ":" + std::to_string(event->line)});
  }
  if (!read.error)
    return test;
  StringRef advice =
      text.ltrim().starts_with("{") ? "" : "; --repeat takes a log, or a report of `check --format=json`";
  return problem(path + ":" + Twine(read.error->begin.line) + ": " + read.error->message + advice);
}

static StringRef takeValueWord(StringRef &text) {
  StringRef word = text.take_while([](char c) { return isAlnum(c) || !isASCII(c) || StringRef("_-.").contains(c); });
  text = text.drop_front(word.size());
  return word;
}

/// Consumes and parses the comma-separated values at the start of `text`. The members of a record must be in their
/// declared order, with or without their names.
static json::Array consumeValueList(StringRef &text, unsigned depth = 0) {
  constexpr unsigned MaxDepth = 100;
  json::Array values;
  do {
    StringRef word = takeValueWord(text);
    if (text.consume_front(": "))
      word = takeValueWord(text);
    int64_t number = 0;
    if (depth < MaxDepth && (text.consume_front("{") || text.consume_front("["))) {
      json::Value parts = consumeValueList(text, depth + 1);
      text = text.substr(text.starts_with("}") || text.starts_with("]") ? 1 : 0);
      if (word.empty())
        values.push_back(std::move(parts));
      else
        values.push_back(json::Object{{word.str(), std::move(parts)}});
    } else if (to_integer(word, number, 10)) {
      values.push_back(number);
    } else if (word == "true" || word == "false") {
      values.push_back(word == "true");
    } else if (!word.empty()) {
      values.push_back(word.str());
    }
  } while (text.consume_front(", "));
  return values;
}

namespace {

/// Extracts the inputs from the counterexample of one result in a JSON report.
class CounterexampleReader {
public:
  CounterexampleReader(const json::Object &result, ValidationContext &context, Inputs &table)
      : isOfTestedSystem(result.getString("system") == context.options.system),
        runJson(result.getObject("system_run") ? *result.getObject("system_run") : result), inputs(table) {
    for (const StepRule &rule : context.rules.stepRules)
      if (inputs.isTestInput(rule))
        inputActions.insert(rule.action);
    for (const auto &named : context.rules.actionsByName)
      allActions.push_back(&named.second);
  }

  /// Returns the counterexample's inputs as a test. A lasso's cycle is included once.
  Expected<SavedTest> read(const std::string &path);

  const bool isOfTestedSystem; ///< True if this is a run of the system under test.

private:
  /// An action that a step names, and the text of its arguments.
  struct ParsedStep {
    const NamedAction *action = nullptr;
    std::string argumentText;
  };

  const json::Value *arrayElement(StringRef list, size_t position) const;
  StringRef textAt(StringRef list, size_t position) const;
  ParsedStep parseStep(StringRef step) const;
  std::optional<TestInputId> inputFromValues(const NamedAction &action, const json::Array &values);
  std::optional<TestInputId> inputFromText(const NamedAction &action, StringRef written);
  std::optional<TestInputId> inputStoredBy(const NamedAction &action, size_t step);

  const json::Object &runJson;
  Inputs &inputs;
  DenseSet<const NamedAction *> inputActions;
  std::vector<const NamedAction *> allActions;
};

} // namespace

const json::Value *CounterexampleReader::arrayElement(StringRef list, size_t position) const {
  const json::Array *entries = runJson.getArray(list);
  return entries && position < entries->size() ? &(*entries)[position] : nullptr;
}

StringRef CounterexampleReader::textAt(StringRef list, size_t position) const {
  const json::Value *text = arrayElement(list, position);
  return text ? text->getAsString().value_or("") : "";
}

/// Finds the action with the longest name in a step such as `put(1, 2) = 3`, `ask?2`, `ask!2` or `ask.2`, which may be
/// wrapped in `tau (...)`.
CounterexampleReader::ParsedStep CounterexampleReader::parseStep(StringRef step) const {
  step.consume_front("tau (");
  StringRef name = step.take_until([](char c) { return StringRef("(?!) ").contains(c); });
  StringRef rest = step.drop_front(name.size());
  ParsedStep found;
  if (rest.starts_with(" ") && !rest.starts_with(" (")) // The step is a statement, not an action.
    return found;
  bool hasValues = rest.find_first_of("(?!") == 0;
  NameParts parts = splitName(name);
  for (const NamedAction *action : allActions) {
    auto place = std::search(parts.begin(), parts.end(), action->parts.begin(), action->parts.end());
    if (place == parts.end() || (isOfTestedSystem && place != parts.begin()) ||
        (found.action && found.action->parts.size() >= action->parts.size()))
      continue;
    place += std::ssize(action->parts);
    if (!hasValues || place == parts.end())
      found = {action, hasValues ? rest.drop_front().str() : join(place, parts.end(), ", ")};
  }
  return found;
}

std::optional<TestInputId> CounterexampleReader::inputFromValues(const NamedAction &action, const json::Array &values) {
  std::vector<LoggedValue> logged;
  for (const json::Value &value : values)
    logged.push_back({&value});
  ScalarValues message;
  if (errorToBool(ValueReader().readMessage(*action.messageType, logged, {}, message)) ||
      is_contained(ArrayRef(message).take_front(action.messageType->argumentScalarCount), Unspecified))
    return std::nullopt;
  return inputs.internInput(action, message);
}

std::optional<TestInputId> CounterexampleReader::inputFromText(const NamedAction &action, StringRef written) {
  json::Array values = consumeValueList(written);
  bool isExpression = !written.empty() && !written.starts_with(")") && !written.starts_with(" (");
  return isExpression ? std::nullopt : inputFromValues(action, values);
}

/// Recovers the input of a step such as `ask?x` from the value that the step stores in a variable or an array element.
std::optional<TestInputId> CounterexampleReader::inputStoredBy(const NamedAction &action, size_t step) {
  size_t stem = runJson.getArray("trace") ? runJson.getArray("trace")->size() : 0;
  const json::Value *stored = step < stem ? arrayElement("values", step) : arrayElement("cycle_values", step - stem);
  if (const json::Object *variables = stored ? stored->getAsObject() : nullptr; variables && variables->size() == 1) {
    json::Array whole;
    whole.push_back(variables->begin()->second);
    if (std::optional<TestInputId> input = inputFromValues(action, whole))
      return input;
  }
  const json::Value *changes = arrayElement("changes", step);
  if (!changes || !changes->getAsArray() || changes->getAsArray()->size() != 1)
    return std::nullopt;
  return inputFromText(action, changes->getAsArray()->front().getAsString().value_or("").split(" = ").second);
}

Expected<SavedTest> CounterexampleReader::read(const std::string &path) {
  SavedTest test;
  test.isCounterexample = true;
  size_t step = 0;
  for (StringRef list : {"trace", "cycle"})
    for (size_t position = 0; arrayElement(list, position); ++position, ++step) {
      // Take the action from the step's label unless that is hidden, because the shown text of a receive from a buffer
      // looks like an input.
      ParsedStep label = parseStep(textAt(list, position)), shown = parseStep(textAt("shown", step));
      const NamedAction *action = label.action ? label.action : shown.action;
      if (!inputActions.contains(action))
        continue;
      std::optional<TestInputId> input;
      for (const ParsedStep &mention : {shown, label})
        if (!input && mention.action == action)
          input = inputFromText(*action, mention.argumentText);
      std::string place = path + ": step " + std::to_string(step + 1);
      if (!input)
        input = inputStoredBy(*action, step);
      if (!input)
        return problem(place + ": the report has no values that fit '" + formatLabel(action->parts) + "'");
      test.calls.push_back({*input, place});
    }
  return test;
}

static Expected<std::vector<SavedTest>> testsOfReport(const std::string &path, const json::Array &results,
                                                      ValidationContext &context, Inputs &inputs) {
  std::vector<SavedTest> tests;
  for (bool wantsOwn : {true, false}) {
    for (const json::Value &result : results) {
      if (!result.getAsObject())
        continue;
      CounterexampleReader run(*result.getAsObject(), context, inputs);
      if (run.isOfTestedSystem != wantsOwn)
        continue;
      Expected<SavedTest> test = run.read(path);
      if (!test)
        return test.takeError();
      if (!test->calls.empty())
        tests.push_back(std::move(*test));
    }
    if (!tests.empty())
      return tests;
  }
  return problem("'" + path + "' has no counterexample with an input of " + context.options.system);
}

Expected<std::vector<SavedTest>> readSavedTests(const std::string &path, ValidationContext &context, Inputs &inputs) {
  LogSource source{path};
  LogInput file(source, nullptr);
  file.readThrough(SIZE_MAX / 2); // Read the whole file.
  if (file.failure)
    return problem(file.failure->message);
  size_t column = 0;
  std::optional<json::Value> whole = expectedToOptional(parseJsonValue(file.text(), column));
  if (const json::Object *report = whole ? whole->getAsObject() : nullptr;
      report && report->getString("tool") == "tenon" && report->getArray("results"))
    return testsOfReport(path, *report->getArray("results"), context, inputs);
  std::vector<SavedTest> tests(1);
  if (Error error = testOfLog(path, file.text(), context, inputs).moveInto(tests.front()))
    return error;
  return tests;
}

} // namespace tenon::logs
