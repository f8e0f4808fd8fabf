//===- ChannelFaults.cpp - Messages that shared channels lose or duplicate -===//
//
// A transition does not record that it loses its message, since the paths through a statement are simplified together.
// So a step has lost a message if another path through its statement ends in the same state, but with a longer queue.
//
//===----------------------------------------------------------------------===//

#include "Recorder.h"
#include "StepMarks.h"

#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Check/Runs/QueueTexts.h"
#include "tenon/Core/Program/ChosenMoves.h"

#include "llvm/ADT/StringExtras.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// Identifies a queue by the first variable of its channel and its position among that channel's queues.
using QueueId = std::pair<VariableId, size_t>;

/// Finds the messages that one step loses or duplicates in the queues of unreliable channels.
class ChannelFaultFinder {
public:
  ChannelFaultFinder(const ProgramSystem &system, ArrayRef<VariableId> channels, const ConcreteState &before,
                     const ConcreteState &after)
      : system(system), channels(channels), before(before), after(after) {
    findDuplicates();
  }

  /// Finds the lost messages, by comparing the step with the other paths through its statement.
  void findLosses(const ConcreteMove &move);
  /// Returns remarks such as ` (lost)` for the step's text. They name the affected queues if the step sends to several.
  std::string traceNotes() const;

private:
  std::vector<std::string> messagesOf(QueueId queue, const ConcreteState &state) const;
  void findDuplicates();
  void findLossesAgainst(const ConcreteMove &other);

  const ProgramSystem &system;
  ArrayRef<VariableId> channels;
  const ConcreteState &before, &after;
  std::set<QueueId> grownQueues, queuesWithLoss, queuesWithDuplicate;
};

} // namespace

static int64_t lengthOf(QueueId queue, const ConcreteState &state) {
  return static_cast<int64_t>(state.values[queue.first].elements[queue.second].numerator);
}

/// Returns the texts of the messages in a queue. A duplicated message is listed twice.
std::vector<std::string> ChannelFaultFinder::messagesOf(QueueId queue, const ConcreteState &state) const {
  return queuedMessages(*system.variables[queue.first].channelQueuesType,
                        ArrayRef(state.values).drop_front(queue.first))[queue.second];
}

void ChannelFaultFinder::findDuplicates() {
  for (VariableId id : channels) {
    DataType type = *system.variables[id].channelQueuesType;
    auto old = queuedMessages(type, ArrayRef(before.values).drop_front(id)),
         now = queuedMessages(type, ArrayRef(after.values).drop_front(id));
    for (size_t position = 0; position < now.size(); ++position) {
      QueueId queue{id, position};
      if (lengthOf(queue, after) > lengthOf(queue, before))
        grownQueues.insert(queue);
      if (std::ssize(now[position]) - lengthOf(queue, after) > std::ssize(old[position]) - lengthOf(queue, before))
        queuesWithDuplicate.insert(queue);
    }
  }
}

void ChannelFaultFinder::findLossesAgainst(const ConcreteMove &other) {
  std::optional<ConcreteState> reached = expectedToOptional(replayMove(system, before, other));
  if (!reached || reached->place != after.place)
    return;
  for (VariableId id = 0; id < system.variables.size(); ++id)
    if (reached->values[id] != after.values[id] && !belongsToQueue(id, system.variables))
      return;
  std::vector<QueueId> fuller;
  for (VariableId id : channels)
    for (size_t position = 0; position < after.values[id].elements.size(); ++position) {
      QueueId queue{id, position};
      if (lengthOf(queue, *reached) <
          lengthOf(queue, after)) // The alternative path sends to another queue, or loses more messages.
        return;
      // Ignore a path that leaves the queue unchanged. Its queue may be longer only because it skips a receive.
      if (system.variables[id].channelQueuesType->innermostElement().traits().loses &&
          lengthOf(queue, *reached) > lengthOf(queue, after) &&
          messagesOf(queue, *reached) != messagesOf(queue, before))
        fuller.push_back(queue);
    }
  queuesWithLoss.insert(fuller.begin(), fuller.end());
}

void ChannelFaultFinder::findLosses(const ConcreteMove &move) {
  for (auto [i, mover] : enumerate(move.movers)) {
    const Program &program = programAt(system, mover.first);
    const ProgramTransition &taken = transitionAt(system, mover);
    for (const ProgramTransition &alternative : program.transitionsFrom(taken.from))
      if (&alternative != &taken && alternative.to == taken.to && alternative.range.Start == taken.range.Start &&
          alternative.text == taken.text && alternative.chosenValues == taken.chosenValues &&
          alternative.traceNotes == taken.traceNotes) {
        ConcreteMove other = move;
        other.movers[i].second = static_cast<uint32_t>(&alternative - program.transitions.data());
        findLossesAgainst(other);
      }
    // A long loop within a step has no separate transition for each combination of losses. It has unnamed choices
    // instead, where 0 keeps the message.
    ArrayRef<StepChoice> choices = taken.action.choices;
    for (auto [number, choice] : enumerate(choices))
      if (choice.name.empty() && move.movers.size() == 1) {
        ConcreteMove other = move;
        DataValue &chosen = other.inputs[other.inputs.size() - choices.size() + number];
        chosen = {chosen.sort, {Rational()}};
        findLossesAgainst(other);
      }
  }
}

std::string ChannelFaultFinder::traceNotes() const {
  std::set<QueueId> used = grownQueues;
  used.insert(queuesWithLoss.begin(), queuesWithLoss.end());
  used.insert(queuesWithDuplicate.begin(), queuesWithDuplicate.end());
  auto describe = [&](StringRef fault, const std::set<QueueId> &queues) -> std::string {
    if (queues.empty())
      return "";
    auto names =
        map_range(queues, [&](QueueId queue) { return queueName(system.variables[queue.first], queue.second); });
    return " (" + fault.str() + (used.size() == 1 ? "" : " in " + join(names, ", ")) + ")";
  };
  return describe("lost", queuesWithLoss) + describe("duplicated", queuesWithDuplicate);
}

/// Returns the first variable of each shared channel that can lose or duplicate messages.
static std::vector<VariableId> unreliableChannels(const ProgramSystem &system) {
  std::vector<VariableId> channels;
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.channelQueuesType && (variable.channelQueuesType->innermostElement().traits().loses ||
                                       variable.channelQueuesType->innermostElement().traits().duplicates))
      channels.push_back(id);
  return channels;
}

void markFaultsOfChannels(Run &run) {
  // Use the original system, because Run::programs may lack the transitions that the run does not take.
  const ProgramSystem &system = run.unexpandedSystem ? *run.unexpandedSystem : *run.programs;
  const std::vector<VariableId> channels = unreliableChannels(system);
  if (channels.empty() || run.initialValues.empty())
    return;
  ConcreteState now = firstStateOf(run, system);
  for (Run::Step &step : concat<Run::Step>(run.trace, run.cycle)) {
    if (step.omittedSteps)
      now = step.omittedSteps->stateAfter;
    if (step.programMove.movers.empty())
      continue;
    std::optional<ConcreteMove> move =
        run.unexpandedSystem ? translateMove(system, *run.programs, step.programMove) : step.programMove;
    std::optional<ConcreteState> after = move ? expectedToOptional(replayMove(system, now, *move)) : std::nullopt;
    if (!after)
      return;
    ChannelFaultFinder sending(system, channels, now, *after);
    sending.findLosses(*move);
    if (std::string traceNotes = sending.traceNotes(); !traceNotes.empty()) {
      step.text = step.textWithoutReads();
      step.traceNotes = std::move(traceNotes);
    }
    now = std::move(*after);
  }
}

} // namespace tenon
