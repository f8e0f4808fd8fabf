//===- StepActions.cpp - Actions and choices within a step ----------------===//

#include "../Channels/MessageRows.h"
#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

bool AtomicRunner::isBuffered(const ir::Stmt &action) const {
  return (action.kind == ir::Stmt::Kind::Receive || action.kind == ir::Stmt::Kind::Send) &&
         channels[action.channel].buffer;
}

void AtomicRunner::suggestSharedChannel(const ir::Stmt &action) {
  if (isBuffered(action))
    stepError->note("a step can use any number of buffers if they are declared `shared channel`");
}

/// Ends the first half of a step (ProgramAction::halves) at its synchronization. From here on, each shared variable has
/// a fresh value, since a partner may have changed it.
void AtomicRunner::splitStepAtSync(PathState &path) {
  ProgramAction &first = path.step.action.halves.emplace_back();
  first.isCompound = true;
  first.choices = path.step.action.choices;
  first.guard = terms.andOf(path.current.guardConjuncts);
  first.defined = terms.notOf(path.current.failureCondition);
  for (VariableId id = localVariableCount; id < stateVariableCount; ++id) {
    if (Term value = currentValue(path, id); value != terms.variable(id, value->sort()))
      first.stores.push_back({id, nullptr, value});
    path.values[id] = terms.variable(FirstResumed + id, variables[id].sort);
  }
}

/// Rejects the step if a value may be out of range at its synchronization, since the parts before and after it
/// (ProgramAction::halves) rely on the ranges.
void AtomicRunner::rejectSplitIfOutOfRange(const PathState &path) {
  if (!path.hasOutOfRangeValue)
    return;
  leavesRange = true;
  rejectStep(currentStatement, "a partner could see a value outside of its range");
}

void AtomicRunner::synchronize(PathState &path, const ir::Stmt &source, ActionKind kind, LabelId label) {
  if (const ir::Stmt *first = path.step.communication;
      first && (isStepNameMarker(*first) || isStepNameMarker(source))) {
    rejectStep(
        source.range,
        isStepNameMarker(*first) && isStepNameMarker(source)
            ? "a step can have only one name"
            : "a step with a name makes nobody wait, so it cannot communicate, call an operation or do an action")
        .note(first->range, isStepNameMarker(*first)
                                ? "it gets a name here; `atomic { … }` makes one step without a name"
                                : "it does that here; `atomic { … }` makes one step without a name");
    suggestSharedChannel(isBuffered(source) ? source : *first);
  } else if (first) {
    rejectStep(source.range,
               "a `when` or `atomic` step can have only one communication, call or action on each way through it")
        .note(path.step.communication->range, path.step.communication->range.Start == source.range.Start
                                                  ? "it is done more than once"
                                                  : "the first is here");
    suggestSharedChannel(isBuffered(source) ? source : *path.step.communication);
  }
  path.step.communication = &source;
  path.step.action.kind = kind;
  path.step.action.label = label;
  path.mergeGroup = ++lastMergeGroup;
  if (strategy.synchronization == Strategy::Synchronization::SplitsStep && !isStepNameMarker(source) &&
      !(kind == ActionKind::Read && path.step.action.isOperation())) {
    rejectSplitIfOutOfRange(path);
    splitStepAtSync(path);
  }
  if (kind != ActionKind::Event)
    path.beforeSync = std::exchange(path.current, {{}, falseTerm});
}

void AtomicRunner::communicate(PathState &path, const ir::Stmt &source) {
  const ChannelModel &channel = channels[source.channel];
  ProgramAction &action = path.step.action;
  action.message = channel.message;
  bool reads = source.kind == ir::Stmt::Kind::Receive;
  const MessageType *message = channel.message.get();
  std::vector<DataType> arguments =
      message ? typesOfMessageValues(message->parameters, options.passesListsAsArrays) : std::vector{channel.type};
  if (!reads) {
    action.sentValues =
        message ? evaluateSentMessage(source.value(), message->parameters, path) : valuesOf(source.value(), path);
    for (auto [value, type] : zip(action.sentValues, arguments))
      if (message && type.isArray())
        checkArrayRange(path, programVariableOfType({}, type), value);
      else
        for (Term scalar : scalarsOf(value))
          checkRange(path, programVariableOfType({}, type), scalar);
  }
  auto beforeMeeting = path.values;
  synchronize(path, source, reads ? ActionKind::Read : ActionKind::Write, channel.label);
  std::vector<Term> received;
  for (const DataType &type : reads ? arguments : typesOfResult(message)) {
    StepInput input{terms.variable(FirstInput + static_cast<VariableId>(action.inputs.size()), sortOf(type)), {}, {}};
    if (!channel.isOperation() && channel.type.innermostElement().isNumeric()) {
      input.narrowTo(programVariableOfType({}, rootVariableOf(*tupleElementsOf(source.target).front())->type));
      action.receiverBounds = input;
    }
    input.narrowTo(programVariableOfType({}, type));
    action.inputs.push_back(input);
    append_range(received, message ? std::vector{input.name} : scalarsOf(input.name));
  }
  // Add partial steps for race detection on the side that resumes last: the caller of an operation, or the reader of a
  // channel.
  if (reads != channel.isOperation())
    addPartialStepsAtSync(path);
  if (!source.target)
    return;
  auto oldValueOf = [&](const ir::Variable &column) { return currentValue(path, translator.idOf(column)); };
  if (source.target->type.isArray())
    received = {arrayOfElements(received, terms)};
  else if (message)
    received = receivedValuesForTargets(received,
                                        reads ? message->parameters : std::vector{message->result.value_or(DataType())},
                                        tupleElementsOf(source.target), oldValueOf, terms);
  store(path, source.target, received, /*checks=*/true, &beforeMeeting);
}

/// Executes a Pick (`choose`) as a nondeterministic choice of the step. The choice's range is never empty, since the
/// step may fail even if there is no value to choose. The guard enforces the exact bounds.
AtomicRunner::Paths AtomicRunner::runChoose(const ir::Stmt &source, PathState path) {
  const ir::Expr &span = *source.value();
  Term low = valueOf(span.low(), path), high = valueOf(span.high(), path);
  StepChoice choice{nullptr, low, terms.ifThenElse(terms.less(high, low), low, high), source.text, source.type};
  auto isEarly = [&](Term bound) {
    return all_of(variablesOf(bound), [&](VariableId id) { return id < stateVariableCount; });
  };
  std::optional<DynamicAPInt> least, most;
  if (span.bounds) {
    choice.low = terms.number(Sort::integer(), least.emplace(span.bounds->low));
    choice.high = terms.number(Sort::integer(), most.emplace(span.bounds->high));
  } else if (!isEarly(low) || !isEarly(high)) {
    rejectStep(source.range, "after a communication, the bounds of a `choose` need types with finitely many values");
  }
  // Give each Pick its own Index term, so that unrolling the choices can tell its branches apart.
  size_t number = path.step.action.choices.size() * variables.size() + translator.idOf(*rootVariableOf(*source.target));
  choice.index = terms.index(FirstGeneratedIndexId + 1 + number, least, most);
  Paths paths;
  auto take = [&](Term value) {
    PathState &one = paths.emplace_back(path);
    one.mergeGroup = ++lastMergeGroup;
    one.step.action.choices.push_back(choice);
    store(one, source.target, value, /*checks=*/false);
    blockPathUntil(one, terms.andOf({terms.lessEqual(low, value), terms.lessEqual(value, high)}));
    blockPathUntil(one, valueOf(span.filter(), one));
  };
  if (strategy.choices == Strategy::Choices::Symbolic || !least || !most)
    take(choice.index);
  else
    for (DynamicAPInt value = *least; value <= *most && countStatement(source); ++value)
      take(choice.low = choice.high = terms.number(Sort::integer(), value));
  return withoutBlockedPaths(std::move(paths));
}

void AtomicRunner::runFairnessMark(const ir::Stmt &s, PathState &path) {
  if (path.step.communication && !isStepNameMarker(*path.step.communication))
    rejectStep(s.range, "fairness is asked for a whole step, and this one has met its partner already")
        .note(path.step.communication->range, "write the word in front of this");
  if (const DeferredFairnessMark *duty = findDeferredFairnessMark(s))
    recordFairnessMarkExecution(*duty, path);
  else
    addFairnessDuty(s, {}, path);
}

/// Adds a fairness obligation to a path. Its values are those that a loop has `recorded`, or else the current operands.
void AtomicRunner::addFairnessDuty(const ir::Stmt &s, std::vector<Term> recorded, PathState &path) {
  FairnessDuty duty{s.range.Start, s.kind == Kind::StrongFairness, std::move(recorded)};
  if (duty.values.empty() && !s.operands.empty())
    duty.values = valuesOf(s.value(), path);
  path.step.action.fairnessDuties.push_back(std::move(duty));
  path.mergeGroup = ++lastMergeGroup;
}

void AtomicRunner::recordSharedRead(const ir::Stmt &read, PathState &path) {
  Term reads = valueOf(*read.value(), path);
  path.hasReadShared = terms.orOf({falseIfNull(path.hasReadShared), reads});
  path.hasWrittenSharedBlindly = terms.andOf({falseIfNull(path.hasWrittenSharedBlindly), terms.notOf(reads)});
}

AtomicRunner::Paths AtomicRunner::runSimpleStatement(const ir::Stmt &s, PathState path) {
  Paths paths;
  switch (s.kind) {
  case Kind::WeakFairness:
  case Kind::StrongFairness:
    runFairnessMark(s, path);
    break;
  case Kind::Action:
    path.step.action.signature = s.signature;
    if (!s.operands.empty()) {
      path.step.action.arguments = valuesOf(s.value(), path);
      path.step.action.definedAfter = terms.notOf(path.current.failureCondition);
    }
    for (LabelId label : s.labels) {
      synchronize(paths.emplace_back(path), s, ActionKind::Event, label);
      if (!isStepNameMarker(s))
        addPartialStepsAtSync(paths.back());
    }
    return paths;
  case Kind::Receive:
  case Kind::Send:
  case Kind::Invoke:
    communicate(path, s);
    break;
  case Kind::Reply:
    path.step.action.sentValues =
        evaluateSentMessage(s.value(), path.step.action.message->result.value_or(DataType()), path);
    break;
  case Kind::Assign:
  case Kind::Store:
    store(path, s.target, valuesOf(s.value(), path), s.kind == Kind::Assign);
    break;
  case Kind::Evaluate:
    valueOf(*s.value(), path);
    break;
  case Kind::ReadMarker:
    recordSharedRead(s, path);
    break;
  case Kind::Assume:
  case Kind::BranchCondition:
    // Skip the check that a long message is well formed. Add a trivial guard instead, so that addGuardToPath() does not
    // hoist later conditions before the communication.
    if (options.passesListsAsArrays && isWellFormedAssumption(s) && isLongMessage(path.step.action.message.get()))
      path.current.guardConjuncts.push_back(terms.boolean(true));
    else
      assumeCondition(path, *s.value(), /*isNegated=*/false, s.kind == Kind::BranchCondition);
    break;
  case Kind::Assert:
    failPathUnless(path, valueOf(*s.value(), path), failureCauseOfAssertion(s));
    break;
  case Kind::Fail:
    failPathUnless(path, falseTerm);
    break;
  default:
    assert(is_contained({Kind::Break, Kind::Continue, Kind::Return}, s.kind) && "the others are several steps");
    path.step.exitKind = s.kind;
  }
  paths.push_back(std::move(path));
  return paths;
}

} // namespace tenon
