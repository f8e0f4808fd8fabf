//===- SavedTests.cpp - The tests that --repeat reads ---------------------===//

#include "SavedTests.h"

#include "LogReader.h"

#include "tenon/Support/Problem.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

static Expected<SavedTest> testOfLog(const std::string &path, StringRef text, Subject &subject, Inputs &inputs) {
  SavedTest test;
  test.endsInReset = text.rtrim().substr(text.rtrim().rfind('\n') + 1) == ResetLine;
  LogSource source{path, test.endsInReset ? text.rtrim().drop_back(ResetLine.size()) : text};
  LogResult read;
  LogReader reader(source, subject.parser, read);
  while (std::optional<Event> event = reader.next()) {
    const auto *way = find_if(event->matches, [&](const Event::ActionMatch &one) {
      return inputs.isSent(subject.rules.all[one.reading->rules.front()]);
    });
    if (way == event->matches.end())
      continue;
    Input input = inputs.numberOf(*way->reading->action, way->message);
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
static json::Array takeWrittenValues(StringRef &text, unsigned depth = 0) {
  constexpr unsigned MaxDepth = 100;
  json::Array values;
  do {
    StringRef word = takeValueWord(text);
    if (text.consume_front(": "))
      word = takeValueWord(text);
    int64_t number = 0;
    if (depth < MaxDepth && (text.consume_front("{") || text.consume_front("["))) {
      json::Value parts = takeWrittenValues(text, depth + 1);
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
class ReportedRun {
public:
  ReportedRun(const json::Object &result, Subject &subject, Inputs &table)
      : isOwn(result.getString("system") == subject.options.system),
        run(result.getObject("system_run") ? *result.getObject("system_run") : result), inputs(table) {
    for (const StepRule &rule : subject.rules.all)
      if (inputs.isSent(rule))
        sent.insert(rule.action);
    for (const auto &named : subject.rules.actions)
      known.push_back(&named.second);
  }

  /// Returns the counterexample's inputs as a test. A lasso's cycle is included once.
  Expected<SavedTest> read(const std::string &path);

  const bool isOwn; ///< True if this is a run of the system under test.

private:
  /// An action that a step names, and the text of its arguments.
  struct Mention {
    const NamedAction *action = nullptr;
    std::string values;
  };

  const json::Value *entry(StringRef list, size_t position) const;
  StringRef textAt(StringRef list, size_t position) const;
  Mention mentionIn(StringRef step) const;
  std::optional<Input> inputWith(const NamedAction &action, const json::Array &values);
  std::optional<Input> inputOf(const NamedAction &action, StringRef written);
  std::optional<Input> inputStoredBy(const NamedAction &action, size_t step);

  const json::Object &run;
  Inputs &inputs;
  DenseSet<const NamedAction *> sent;
  std::vector<const NamedAction *> known;
};

} // namespace

const json::Value *ReportedRun::entry(StringRef list, size_t position) const {
  const json::Array *entries = run.getArray(list);
  return entries && position < entries->size() ? &(*entries)[position] : nullptr;
}

StringRef ReportedRun::textAt(StringRef list, size_t position) const {
  const json::Value *text = entry(list, position);
  return text ? text->getAsString().value_or("") : "";
}

/// Finds the action with the longest name in a step such as `put(1, 2) = 3`, `ask?2`, `ask!2` or `ask.2`, which may be
/// wrapped in `tau (...)`.
ReportedRun::Mention ReportedRun::mentionIn(StringRef step) const {
  step.consume_front("tau (");
  StringRef name = step.take_until([](char c) { return StringRef("(?!) ").contains(c); });
  StringRef rest = step.drop_front(name.size());
  Mention found;
  if (rest.starts_with(" ") && !rest.starts_with(" (")) // The step is a statement, not an action.
    return found;
  bool hasValues = rest.find_first_of("(?!") == 0;
  NameParts parts = partsOf(name);
  for (const NamedAction *action : known) {
    auto place = std::search(parts.begin(), parts.end(), action->parts.begin(), action->parts.end());
    if (place == parts.end() || (isOwn && place != parts.begin()) ||
        (found.action && found.action->parts.size() >= action->parts.size()))
      continue;
    place += std::ssize(action->parts);
    if (!hasValues || place == parts.end())
      found = {action, hasValues ? rest.drop_front().str() : join(place, parts.end(), ", ")};
  }
  return found;
}

std::optional<Input> ReportedRun::inputWith(const NamedAction &action, const json::Array &values) {
  std::vector<LoggedValue> logged;
  for (const json::Value &value : values)
    logged.push_back({&value});
  Numbers message;
  if (errorToBool(ValueReader().readMessage(*action.type, logged, {}, message)) ||
      is_contained(ArrayRef(message).take_front(action.type->argumentScalars), Unspecified))
    return std::nullopt;
  return inputs.numberOf(action, message);
}

std::optional<Input> ReportedRun::inputOf(const NamedAction &action, StringRef written) {
  json::Array values = takeWrittenValues(written);
  bool isExpression = !written.empty() && !written.starts_with(")") && !written.starts_with(" (");
  return isExpression ? std::nullopt : inputWith(action, values);
}

/// Recovers the input of a step such as `ask?x` from the value that the step stores in a variable or an array element.
std::optional<Input> ReportedRun::inputStoredBy(const NamedAction &action, size_t step) {
  size_t stem = run.getArray("trace") ? run.getArray("trace")->size() : 0;
  const json::Value *stored = step < stem ? entry("values", step) : entry("cycle_values", step - stem);
  if (const json::Object *variables = stored ? stored->getAsObject() : nullptr; variables && variables->size() == 1) {
    json::Array whole;
    whole.push_back(variables->begin()->second);
    if (std::optional<Input> input = inputWith(action, whole))
      return input;
  }
  const json::Value *changes = entry("changes", step);
  if (!changes || !changes->getAsArray() || changes->getAsArray()->size() != 1)
    return std::nullopt;
  return inputOf(action, changes->getAsArray()->front().getAsString().value_or("").split(" = ").second);
}

Expected<SavedTest> ReportedRun::read(const std::string &path) {
  SavedTest test;
  test.isCounterexample = true;
  size_t step = 0;
  for (StringRef list : {"trace", "cycle"})
    for (size_t position = 0; entry(list, position); ++position, ++step) {
      // Take the action from the step's label unless that is hidden, because the shown text of a receive from a buffer looks
      // like an input.
      Mention label = mentionIn(textAt(list, position)), shown = mentionIn(textAt("shown", step));
      const NamedAction *action = label.action ? label.action : shown.action;
      if (!sent.contains(action))
        continue;
      std::optional<Input> input;
      for (const Mention &mention : {shown, label})
        if (!input && mention.action == action)
          input = inputOf(*action, mention.values);
      std::string place = path + ": step " + std::to_string(step + 1);
      if (!input)
        input = inputStoredBy(*action, step);
      if (!input)
        return problem(place + ": the report has no values that fit '" + writtenName(action->parts) + "'");
      test.calls.push_back({*input, place});
    }
  return test;
}

static Expected<std::vector<SavedTest>> testsOfReport(const std::string &path, const json::Array &results,
                                                      Subject &subject, Inputs &inputs) {
  std::vector<SavedTest> tests;
  for (bool wantsOwn : {true, false}) {
    for (const json::Value &result : results) {
      if (!result.getAsObject())
        continue;
      ReportedRun run(*result.getAsObject(), subject, inputs);
      if (run.isOwn != wantsOwn)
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
  return problem("'" + path + "' has no counterexample with an input of " + subject.options.system);
}

Expected<std::vector<SavedTest>> readSavedTests(const std::string &path, Subject &subject, Inputs &inputs) {
  LogSource source{path};
  LogInput file(source, nullptr);
  file.has(SIZE_MAX / 2); // Read the whole file.
  if (file.failure)
    return problem(file.failure->message);
  size_t column = 0;
  std::optional<json::Value> whole = expectedToOptional(parseLine(file.text(), column));
  if (const json::Object *report = whole ? whole->getAsObject() : nullptr;
      report && report->getString("tool") == "tenon" && report->getArray("results"))
    return testsOfReport(path, *report->getArray("results"), subject, inputs);
  std::vector<SavedTest> tests(1);
  if (Error error = testOfLog(path, file.text(), subject, inputs).moveInto(tests.front()))
    return error;
  return tests;
}

} // namespace tenon::logs
