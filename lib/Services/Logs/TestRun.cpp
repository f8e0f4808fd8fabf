//===- TestRun.cpp - One test of the running program ----------------------===//

#include "TestRun.h"

#include "LogSearch.h"
#include "PendingSteps.h"
#include "UnloggedClosure.h"

#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

TestRun::TestRun(ValidationContext &system, Inputs &table, Adapter &program)
    : context(&system), inputs(&table), adapter(&program) {
  for (const Row &row : system.stepper.initialRows())
    modelStates.push_back(makeIntrusiveRefCnt<Node>(row));
  sendAndCheckReply(json::Object{{"reset", true}}, nullptr);
}

ArrayRef<TestInputId> TestRun::allowedInputs() {
  return hasPassedSoFar() ? ArrayRef(inputs->allowedInputsIn(modelStates).inputs) : ArrayRef<TestInputId>();
}

bool TestRun::acceptsInput(TestInputId input, bool mayFail) {
  bool isTaken = false;
  visitUnloggedClosure(
      *context, modelStates, tuning::MaxStatesToAcceptSavedInput, [&](const NodeRef &, const Row &row, bool) {
        for (const StepRule *rule : candidateRulesIn(context->rules, row))
          if (rule->action == &inputs->actionOf(input))
            inputs->stepper.forEachMove(*rule, row, inputs->argumentsOf(input),
                                        [&](const Move &move) { isTaken |= mayFail || !move.step.leadsToError; });
      });
  return isTaken;
}

void TestRun::send(TestInputId input) {
  sentInputs.push_back(input);
  sendAndCheckReply(inputs->requestOf(input), &inputs->actionOf(input));
}

void TestRun::sendAll(ArrayRef<TestInputId> test) {
  for (TestInputId input : test)
    if (binary_search(allowedInputs(), input))
      send(input);
}

void TestRun::checkStepsAfterLastReply() {
  if (LogResult unused; hasPassedSoFar() && !checkPendingSteps(*context, modelStates, /*doubt=*/nullptr, unused))
    answer = DriveResult::Answer::Differs;
}

void TestRun::adoptResetFailureOf(const TestRun &next) {
  endsInReset = true;
  log += ResetLine.str() + "\n";
  answer = next.answer;
  reason = next.reason;
  if (!hasPassedSoFar() && reason.empty())
    reason =
        "the model cannot begin with the reply to the reset: " + join(split(StringRef(next.log).rtrim(), '\n'), ", ");
}

void TestRun::reset() {
  if (hasPassedSoFar())
    adoptResetFailureOf(TestRun(*context, *inputs, *adapter));
}

bool TestRun::awaitExit() {
  bool hasEnded = true;
  endsInExit = hasPassedSoFar();
  if (Error death = hasPassedSoFar() ? adapter->finish().moveInto(hasEnded) : Error::success())
    failWith(std::move(death), " at the end of its input");
  return hasEnded;
}

void TestRun::failWith(Error silence, const std::string &occasion) {
  handleAllErrors(std::move(silence), [&](const ErrorInfoBase &error) {
    using enum DriveResult::Answer;
    std::error_code code = error.convertToErrorCode();
    answer = code == std::errc::timed_out ? Hangs : code == std::errc::operation_canceled ? Unknown : Dies;
    reason = error.message() + (answer == Unknown ? "" : occasion);
  });
}

/// Returns true if the reply has a non-empty field `error`. Many adapters always write this field, and leave it empty
/// on success.
static bool reportsError(const json::Object &reply) {
  const json::Value *error = reply.get("error");
  return error && !is_contained({"null", "false", "0", R"("")", "[]", "{}"}, jsonText(*error));
}

/// Returns true if an object in a reply is a separate output event, rather than an echo of the input. Two channels with
/// the same name can still differ in their prefixes (`who`) and in their indices (the first `values`).
static bool isOutput(const json::Object &object, const json::Object &input, const NamedAction *action) {
  auto differsIn = [&](StringRef member) {
    return object.get(member) && (!input.get(member) || *object.get(member) != *input.get(member));
  };
  if (!object.get("action") || differsIn("action"))
    return differsIn("action");
  return action && !action->messageType->isOperation && (differsIn("who") || differsIn("values"));
}

/// Parses a reply into events, and appends them to `log`. An object that is not an output supplies the input's result
/// and state. Fails for a malformed reply, and also for one that reports an error, which sets the answer to Differs.
Error TestRun::readReply(StringRef reply, json::Object line, const NamedAction *action, std::vector<Event> &events) {
  size_t column = 0;
  Expected<json::Value> value = parseJsonValue(reply, column);
  if (!value)
    return value.takeError();
  std::vector<std::string> repeated;
  findRepeatedKeys(*value, reply, /*isEdn=*/false, reply.count(':'), repeated);
  if (!repeated.empty())
    return problem("it has the key '" + truncatedForMessage(repeated.front()) + "' more than once");
  auto complaint = [&] {
    answer = DriveResult::Answer::Differs;
    return problem("reports an error");
  };
  json::Array *several = value->getAsArray();
  std::vector<json::Value> lines;
  for (json::Value &part : several ? MutableArrayRef(several->data(), several->size()) : MutableArrayRef(*value)) {
    json::Object *object = part.getAsObject();
    if (!object)
      return problem("a reply is an object, or an array of objects");
    object->erase("clock");
    if (isOutput(*object, line, action)) {
      lines.push_back(std::move(part));
      continue;
    }
    if (reportsError(*object))
      return complaint();
    for (const char *name : {"result", "state"})
      if (json::Value *member = object->get(name))
        line[name] = std::move(*member);
  }
  if (const json::Value *result = line.get("result");
      action && action->messageType->result &&
      (!result || (result->getAsNull() && !action->messageType->result->isOption())))
    return problem("it has no result");
  if (action)
    lines.insert(lines.begin(), json::Value(std::move(line)));
  std::string text;
  for (const json::Value &one : lines) {
    if (Error error = context->parser.parse(one, Element(), events.emplace_back()))
      return error;
    if (events.back().kind->isIgnored)
      events.pop_back();
    else if (reportsError(*one.getAsObject()))
      return complaint();
    else
      text += jsonText(one) + "\n";
  }
  log += text;
  return Error::success();
}

void TestRun::sendAndCheckReply(json::Object line, const NamedAction *action) {
  constexpr size_t MaxQuotedReplyLength = 200;
  std::string request = jsonText(json::Object(line)), reply;
  std::vector<Event> events;
  if (Error silence = adapter->exchange(request).moveInto(reply)) {
    failWith(std::move(silence), ", after it was sent " + request);
  } else if (Error nonsense = readReply(toValidUtf8(reply), std::move(line), action, events)) {
    bool isNonsense = hasPassedSoFar();
    if (isNonsense)
      answer = DriveResult::Answer::MalformedReply;
    reply.resize(std::min(reply.size(), MaxQuotedReplyLength));
    std::replace_if(reply.begin(), reply.end(), std::not_fn(isPrint), '?');
    reason = "the reply `" + reply + "` to " + request + (isNonsense ? " makes no sense: " : " ") +
             toString(std::move(nonsense));
  } else {
    return advanceModelStates(std::move(events));
  }
  if (action)
    log += request + "\n";
}

/// Returns true if the values of the `given` slots determine the whole state: each component has only one location, and
/// all its live variables are among those slots.
static bool determinesWholeState(const BitVector &given, const Rules &rules) {
  return all_of(rules.components, [&](const Rules::ComponentInfo &component) {
    return component.locations.size() == 1 &&
           all_of(component.locations.front().liveVariableMask.set_bits(), [&](unsigned variable) {
             unsigned first = rules.slots.slotOf(component.firstVariable + variable),
                      end = rules.slots.slotOf(component.firstVariable + variable + 1);
             return end <= given.size() && given.find_first_unset_in(first, end) < 0;
           });
  });
}

void TestRun::advanceModelStates(std::vector<Event> events) {
  std::vector<Row> rows;
  for (const NodeRef &node : std::exchange(modelStates, {}))
    node->unpack(rows.emplace_back());
  EventOrder order(std::move(events));
  LogSearch search(*context, order, LogSearch::Mode::AllStates);
  search.run(rows);
  replyShowsFullState = determinesWholeState(order.observedSlots, context->rules);
  if (search.exceededLimit != Budget::Limit::None) {
    answer = DriveResult::Answer::Unknown;
    reason = context->lowering.theBudget().describe(search.exceededLimit);
    return;
  }
  if (search.acceptingEnd) {
    copy_if(search.furthestStates(), std::back_inserter(modelStates),
            [](const NodeRef &node) { return !node->violationNode; });
    if (const std::string &due = inputs->allowedInputsIn(modelStates).requiredOutput; !due.empty())
      reason = "the last reply lacks an output that is due, such as " + due;
  }
  if (!search.acceptingEnd || !reason.empty())
    answer = DriveResult::Answer::Differs;
}

} // namespace tenon::logs
