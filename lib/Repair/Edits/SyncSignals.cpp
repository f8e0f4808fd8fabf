//===- SyncSignals.cpp - Missing releases and wakeups ---------------------===//

#include "SyncCode.h"

using namespace llvm;

namespace tenon {

namespace {

class SignalEditGenerator {
public:
  SignalEditGenerator(SyncCode &code, const SyncCode::Block &block) : code(code), block(block) {}

  void addEditsWith(const OperationCall &call) {
    std::string text = textOfCall(call);
    for (size_t at = 0; at <= block.size(); ++at) {
      if (isPlausibleCallAt(call, at))
        code.addEdit(EditKind::InsertStep, block, at, {code.insertion(*block.sequence, at, text)},
                     cat(quote(text), " is put in", describePosition(*block.sequence, at)))
            .statementSpan = isEndOfCriticalSection(at) ? 0 : 1;
      if (at < block.size() && code.roles.roleOf(call) == CallRole::Wake)
        replaceWakeup(call, at);
    }
  }

private:
  /// Returns true if the thread has finished a piece of work before statement `at`: next, the block ends, or the thread
  /// jumps, may block or releases a lock. An earlier release or wakeup could expose partial work, which the goals may
  /// not detect.
  bool isEndOfWork(size_t at) const {
    return at == block.size() || isa<ast::ReturnStatement, ast::JumpStatement>(block.statement(at)) ||
           code.mayBlock(block.effects[at]) || code.hasOnlyCallsWithRole(block.effects[at], CallRole::Release);
  }

  /// Returns true at the last position of a critical section. That is the best place for a wakeup, since many monitors
  /// allow none outside.
  bool isEndOfCriticalSection(size_t at) const {
    if (at < block.size())
      return code.hasOnlyCallsWithRole(block.effects[at], CallRole::Release);
    for (const SyncCode::Block &outer : code.blocks)
      for (size_t i = 0; i < outer.size() && at > 0; ++i)
        if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(&outer.statement(i));
            locked && is_contained(bodyStatementsOf(*locked), &block.statement(0)))
          return true;
    return false;
  }

  /// Returns true if statement `at` only calls an operation with this role, on the same lock or component as the call
  /// `like`.
  bool isCallAt(size_t at, CallRole role, const OperationCall &like) const {
    return code.hasOnlyCallsWithRole(block.effects[at], role) &&
           providerKeyOf(block.effects[at].calls.front()) == providerKeyOf(like);
  }

  /// Returns true if the thread itself waits on the object that `wake` signals, and its block does nothing before `at`
  /// that other threads could be waiting for.
  bool isAboutToWait(const OperationCall &wake, size_t at) const {
    auto hasNews = [&](const Effects &effects) {
      return !code.roles.mayWaitForCondition(effects) && (effects.writesShared || effects.hasActionOrCommunication() ||
                                                          code.hasCallWithRole(effects, CallRole::Write));
    };
    return code.callsProvider(*block.owner, wake, CallRole::Wait) &&
           none_of(ArrayRef(block.effects).take_front(at), hasNews);
  }

  bool isPlausibleCallAt(const OperationCall &call, size_t at) const {
    auto ownerCalls = [&](CallRole role) { return code.callsProvider(*block.owner, call, role); };
    // Never insert an acquisition directly before its release, or the reverse. That would only compensate for a surplus
    // call.
    switch (code.roles.roleOf(call)) {
    case CallRole::Acquire:
      return ownerCalls(CallRole::Release) && at < block.size() && !isCallAt(at, CallRole::Release, call);
    case CallRole::Release:
      return ownerCalls(CallRole::Acquire) && isEndOfWork(at) &&
             (at == 0 || !isCallAt(at - 1, CallRole::Acquire, call));
    case CallRole::RegisterPending:
      return ownerCalls(CallRole::Wait);
    case CallRole::Wake:
      return isEndOfWork(at) && !isAboutToWait(call, at) && !hasSameWakeupLater(call, at) &&
             !wouldDuplicateSignal(call, at);
    case CallRole::Wait:
    case CallRole::Read:
    case CallRole::Write:
      return false;
    }
    llvm_unreachable("all roles are listed");
  }

  /// Returns true if the same wakeup follows later in this or an enclosing block. An extra one here would announce work
  /// before it is done.
  bool hasSameWakeupLater(const OperationCall &wake, size_t at) const {
    if (at < block.size() && isa<ast::ReturnStatement, ast::JumpStatement>(block.statement(at)))
      return false;
    for (const SyncCode::Block &outer : code.blocks)
      for (size_t later = 1; later < outer.size(); ++later)
        if (isSliceOf(block.sequence->steps[at].text, outer.text(0, later)) &&
            code.hasOnlyCallsWithRole(outer.effects[later], CallRole::Wake) &&
            textOfCall(outer.effects[later].calls.front()) == textOfCall(wake))
          return true;
    return false;
  }

  /// Returns true if the call would duplicate a signal, and so announce work that was not done. A counting signal, such
  /// as a semaphore's, is a duplicate if the block has the same call anywhere. Any other signal is one only right after
  /// the same call.
  bool wouldDuplicateSignal(const OperationCall &call, size_t at) const {
    ArrayRef<Effects> others = block.effects;
    if (!code.roles.isCounting(call)) {
      others = others.take_front(at);
      while (!others.empty() && code.hasOnlyCallsWithRole(others.back(), CallRole::Release))
        others = others.drop_back();
      others = others.take_back();
    }
    return any_of(others, [&](const Effects &effects) {
      return code.hasOnlyCallsWithRole(effects, CallRole::Wake) &&
             textOfCall(effects.calls.front()) == textOfCall(call);
    });
  }

  /// Replaces the wakeup at `at` with `wake` if both change the same variables, such as `notify` with `notifyAll`.
  void replaceWakeup(const OperationCall &wake, size_t at) {
    const auto *simple = dyn_cast<ast::StepStatement>(&block.statement(at));
    const Effects &effects = block.effects[at];
    if (!simple || effects.callsFunction || !code.hasOnlyCallsWithRole(effects, CallRole::Wake))
      return;
    const OperationCall &old = effects.calls.front();
    if (providerKeyOf(old) == providerKeyOf(wake) && old.name != wake.name &&
        code.roles.storesToSameVariables(old, wake))
      code.addEdit(EditKind::UseRelatedConstruct, block, at,
                   {code.edit(spellingOf(simple->step.target->parts.back().range), wake.name.str())},
                   cat(quote(textOfCall(old)), " becomes ", quote(textOfCall(wake))));
  }

  SyncCode &code;
  const SyncCode::Block &block;
};

} // namespace

void addSignalEdits(SyncCode &code) {
  for (const OperationCall &call : code.argumentFreeCalls())
    for (const SyncCode::Block &block : code.blocks)
      SignalEditGenerator(code, block).addEditsWith(call);
}

} // namespace tenon
