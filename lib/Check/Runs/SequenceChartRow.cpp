//===- SequenceChartRow.cpp - A step as a row of a sequence chart ---------===//

#include "tenon/Check/Runs/SequenceChartRow.h"

#include "Recorder.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Core/Program/MessageText.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Core/Program/ValueParts.h"
#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/LabelMaps.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns the position in a buffer of the message that one of its transitions delivers. Delivering position n needs
/// more than n messages, so this finds the least buffer length that satisfies the transition's guard.
static uint32_t deliveredMessagePosition(const ProgramSystem &system, std::pair<uint32_t, uint32_t> buffer,
                                         ConcreteState state) {
  auto length = find_if(system.variables, [&](const ProgramVariable &one) { return one.component == buffer.first; });
  Rational &count = state.values[static_cast<size_t>(length - system.variables.begin())].elements.edit().front();
  uint32_t position = 0;
  for (count = DynamicAPInt(1); count < *length->high && !holdsIn(state, transitionAt(system, buffer).action.guard);
       count.numerator += 1)
    ++position;
  return position;
}

/// A crash leads to an END location that has the same source range, `or crash`, as the transition.
bool isCrash(const Program &program, const ProgramTransition &transition) {
  if (transition.isRestart)
    return true;
  return transition.action.label != LabelTable::Tau && transition.to != ErrorLocation && transition.range.isValid() &&
         program.locations[transition.to].end && program.locations[transition.to].range.Start == transition.range.Start;
}

static void describeCommunication(const ProgramSystem &system, const SystemStep &step, const ConcreteState &before,
                                  ArrayRef<DataValue> message, SequenceChartRow &exchange) {
  const ProgramTransition &first = transitionAt(system, step.movers.front());
  for (auto mover : step.movers) {
    const ProgramTransition &transition = transitionAt(system, mover);
    if (transition.action.kind == ActionKind::Write)
      exchange.from = mover.first;
    if (transition.action.kind != ActionKind::Read)
      continue;
    exchange.to = mover.first;
    exchange.deliveryFault = transition.remark.str();
  }
  // If the values of the message are undefined, show their source text instead.
  MessageText passed = step.delivery == Delivery::ArgumentsFailed ? MessageText{first.text, {}}
                                                                  : messageTextOf(first.action, message, namedTextOf);
  std::string name = system.labels->plainText(first.action.label).str();
  exchange.kind = first.action.isOperation() ? SequenceChartRow::Kind::Call : SequenceChartRow::Kind::Message;
  exchange.result = passed.result;
  if (first.action.isOperation()) {
    exchange.text = name + "(" + passed.values + ")";
  } else if (isRendezvous(first.action.message.get())) {
    exchange.text = first.text;
  } else if (exchange.from && programAt(system, *exchange.from).isBuffer) {
    exchange.text = programAt(system, *exchange.from).name + "?" + passed.values;
    exchange.overtakenCount = deliveredMessagePosition(system, step.movers.front(), before);
  } else {
    exchange.text = name + (exchange.from ? "!" : "?") + passed.values;
  }
}

SequenceChartRow chartRowOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &before,
                            ArrayRef<DataValue> message) {
  SequenceChartRow exchange;
  for (auto mover : step.movers)
    if (!transitionAt(system, mover).onlyPassesValue) {
      exchange.participants.push_back(mover.first);
      exchange.transitions.push_back(mover.second);
    }
  auto monitor = static_cast<uint32_t>(system.components.size());
  if (system.monitor && step.target[monitor] == ErrorLocation && before.place[monitor] != ErrorLocation &&
      !is_contained(exchange.participants, monitor))
    exchange.participants.push_back(monitor);
  append_range(exchange.participants, memoriesOf(system, step.movers));
  const ProgramTransition &first = transitionAt(system, step.movers.front());
  const ProgramAction &action = first.action;
  exchange.isHidden = binary_search(system.hidden, action.label);
  if (action.communicates()) {
    describeCommunication(system, step, before, message, exchange);
  } else if (action.signature && !exchange.isHidden) {
    exchange.kind = SequenceChartRow::Kind::Action;
    exchange.text = withBracketedIndices(describeMessage(system, step, message, namedTextOf), system, step.movers);
    return exchange;
  } else if (first.isSilentSharedAccess()) {
    exchange.kind =
        storesShared(action, system.variables) ? SequenceChartRow::Kind::Write : SequenceChartRow::Kind::Read;
    exchange.from = step.movers.front().first;
    exchange.to = first.sharedVariableOwners.front();
    exchange.text = sourceTextOfStep(system, step);
    exchange.result = describeSharedReads(system, step, before);
  } else if (action.label == LabelTable::Tau) {
    exchange.text = sourceTextOfStep(system, step);
  } else {
    exchange.kind = SequenceChartRow::Kind::Action;
    exchange.text = system.labels->plainText(action.label).str();
    for (auto mover : step.movers)
      if (isCrash(programAt(system, mover.first), transitionAt(system, mover)))
        exchange.kind = SequenceChartRow::Kind::Crash;
  }
  if (std::string suffix = chosenRecordSuffix(system, step); !suffix.empty())
    exchange.text = first.text + suffix;
  exchange.text = withBracketedIndices(std::move(exchange.text), system, step.movers);
  return exchange;
}

void forEachProgramStep(
    const Run &run,
    function_ref<void(size_t, const SystemStep &, ArrayRef<SystemStep>, const ConcreteState &, const ConcreteState &)>
        visit) {
  const ProgramSystem &system = *run.programs;
  ConcreteState now = firstStateOf(run, system);
  std::map<Place, std::vector<SystemStep>> stepsAt;
  for (size_t position = 0; position < run.trace.size() + run.cycle.size(); ++position) {
    if (const auto &omitted = stepAt(run, position).omittedSteps)
      now = omitted->stateAfter;
    const ConcreteMove &move = moveAt(run, position);
    if (move.movers.empty())
      continue;
    if (stepsAt.size() > tuning::MaxCachedLocationsInReplay)
      stepsAt.clear();
    auto [known, isNew] = stepsAt.try_emplace(now.place);
    if (isNew)
      known->second = stepsFrom(system, now.place);
    for (const SystemStep &candidate : known->second)
      if (auto after = candidate.movers == move.movers ? successorOf(now, candidate, move.inputs) : std::nullopt) {
        visit(position, candidate, known->second, now, *after);
        now = std::move(*after);
        break;
      }
  }
}

std::vector<std::optional<SequenceChartRow>> chartRowsOf(const Run &run) {
  std::vector<std::optional<SequenceChartRow>> exchanges(run.trace.size() + run.cycle.size());
  forEachProgramStep(
      run, [&](size_t position, const SystemStep &step, auto, const ConcreteState &before, const auto &) {
        exchanges[position] =
            chartRowOf(*run.programs, step, before, messageOf(before, step, moveAt(run, position).inputs));
        // For an access to shared variables, use the text of the recorded step. Only that text says whether a shared
        // channel has lost the message.
        if (exchanges[position]->kind == SequenceChartRow::Kind::Read ||
            exchanges[position]->kind == SequenceChartRow::Kind::Write)
          exchanges[position]->text = stepAt(run, position).textWithoutReads();
      });
  return exchanges;
}

json::Value toJSON(const SequenceChartRow &exchange) {
  static constexpr const char *Kinds[] = {"local", "action", "message", "call", "read", "write", "crash"};
  json::Object object{{"kind", Kinds[static_cast<size_t>(exchange.kind)]},
                      {"text", toValidUtf8(exchange.text)},
                      {"lanes", json::Array(exchange.participants)}};
  if (!exchange.transitions.empty())
    object["transitions"] = json::Array(exchange.transitions);
  if (!exchange.result.empty())
    object["result"] = toValidUtf8(exchange.result);
  if (exchange.from)
    object["from"] = *exchange.from;
  if (exchange.to)
    object["to"] = *exchange.to;
  if (!exchange.deliveryFault.empty())
    object["fate"] = exchange.deliveryFault;
  if (exchange.overtakenCount != 0)
    object["position"] = exchange.overtakenCount;
  if (exchange.isHidden)
    object["hidden"] = true;
  return json::Value(std::move(object));
}

} // namespace tenon
