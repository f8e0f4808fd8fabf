//===- SyncSignals.cpp - Missing releases and wakeups ---------------------===//

#include "SyncCode.h"

using namespace llvm;

namespace tenon {

namespace {

class SignalFamily {
public:
  SignalFamily(SyncCode &code, const SyncCode::Block &block) : code(code), block(block) {}

  void addEditsWith(const OperationCall &call) {
    std::string text = textOfCall(call);
    for (size_t at = 0; at <= block.size(); ++at) {
      if (isWantedAt(call, at))
        code.add(EditKind::Insert, block, at, {code.insertion(*block.row, at, text)},
                 cat(quote(text), " is put in", placeIn(*block.row, at)))
            .extent = isEndOfSection(at) ? 0 : 1;
      if (at < block.size() && code.roles.of(call) == CallRole::Wake)
        wakeOthers(call, at);
    }
  }

private:
  /// Whether the thread has done what it can without waiting. To let others go on earlier might show them half of its
  /// work, which no goal need forbid.
  bool isEndOfWork(size_t at) const {
    return at == block.size() || isa<ast::ReturnStatement, ast::JumpStatement>(block.statement(at)) ||
           code.mayBlock(block.effects[at]) || code.onlyCalls(block.effects[at], CallRole::Release);
  }

  /// The last place under a lock is the best for a wakeup, since many monitors allow none outside.
  bool isEndOfSection(size_t at) const {
    if (at < block.size())
      return code.onlyCalls(block.effects[at], CallRole::Release);
    for (const SyncCode::Block &outer : code.blocks)
      for (size_t i = 0; i < outer.size() && at > 0; ++i)
        if (const auto *locked = dyn_cast<ast::SynchronizedStatement>(&outer.statement(i));
            locked && is_contained(statementsUnder(*locked), &block.statement(0)))
          return true;
    return false;
  }

  /// Whether the statement `at` does nothing but make a call with this role to the provider of another call.
  bool isCallAt(size_t at, CallRole role, const OperationCall &like) const {
    return code.onlyCalls(block.effects[at], role) &&
           providerKeyOf(block.effects[at].calls.front()) == providerKeyOf(like);
  }

  /// Whether the thread comes to wait on a provider before it has done anything that others could wait for.
  bool isAboutToWait(const OperationCall &wake, size_t at) const {
    auto hasNews = [&](const Effects &effects) {
      return !code.waits(effects) &&
             (effects.writesShared || effects.isVisible() || code.calls(effects, CallRole::Write));
    };
    return code.callsProvider(*block.owner, wake, CallRole::Wait) &&
           none_of(ArrayRef(block.effects).take_front(at), hasNews);
  }

  bool isWantedAt(const OperationCall &call, size_t at) const {
    auto ownerCalls = [&](CallRole role) { return code.callsProvider(*block.owner, call, role); };
    // A lock that is held around nothing would only make up for a call that is one too many.
    switch (code.roles.of(call)) {
    case CallRole::Take:
      return ownerCalls(CallRole::Release) && at < block.size() && !isCallAt(at, CallRole::Release, call);
    case CallRole::Release:
      return ownerCalls(CallRole::Take) && isEndOfWork(at) && (at == 0 || !isCallAt(at - 1, CallRole::Take, call));
    case CallRole::Enlist:
      return ownerCalls(CallRole::Wait);
    case CallRole::Wake:
      return isEndOfWork(at) && !isAboutToWait(call, at) && !comesAnyway(call, at) && !isDoubled(call, at);
    case CallRole::Wait:
    case CallRole::Read:
    case CallRole::Write:
      return false;
    }
    llvm_unreachable("all roles are listed");
  }

  /// Whether the thread goes on from here to the same wakeup. To give it here as well would report work before it is
  /// done.
  bool comesAnyway(const OperationCall &wake, size_t at) const {
    if (at < block.size() && isa<ast::ReturnStatement, ast::JumpStatement>(block.statement(at)))
      return false;
    for (const SyncCode::Block &outer : code.blocks)
      for (size_t later = 1; later < outer.size(); ++later)
        if (isPartOf(block.row->steps[at].text, outer.text(0, later)) &&
            code.onlyCalls(outer.effects[later], CallRole::Wake) &&
            textOfCall(outer.effects[later].calls.front()) == textOfCall(wake))
          return true;
    return false;
  }

  /// A second signal for the same work announces work that was not done. One that counts does so anywhere in a block.
  bool isDoubled(const OperationCall &call, size_t at) const {
    ArrayRef<Effects> others = block.effects;
    if (!code.roles.counts(call)) {
      others = others.take_front(at);
      while (!others.empty() && code.onlyCalls(others.back(), CallRole::Release))
        others = others.drop_back();
      others = others.take_back();
    }
    return any_of(others, [&](const Effects &effects) {
      return code.onlyCalls(effects, CallRole::Wake) && textOfCall(effects.calls.front()) == textOfCall(call);
    });
  }

  /// A wakeup gives way to another that changes the same variables, as `notify` does to `notifyAll`.
  void wakeOthers(const OperationCall &wake, size_t at) {
    const auto *simple = dyn_cast<ast::StepStatement>(&block.statement(at));
    const Effects &effects = block.effects[at];
    if (!simple || effects.callsFunction || !code.onlyCalls(effects, CallRole::Wake))
      return;
    const OperationCall &old = effects.calls.front();
    if (providerKeyOf(old) == providerKeyOf(wake) && old.name != wake.name &&
        code.roles.storesToSameVariables(old, wake))
      code.add(EditKind::Sibling, block, at,
               {code.edit(spellingOf(simple->step.target->parts.back().range), wake.name.str())},
               cat(quote(textOfCall(old)), " becomes ", quote(textOfCall(wake))));
  }

  SyncCode &code;
  const SyncCode::Block &block;
};

} // namespace

void addSignalEdits(SyncCode &code) {
  for (const OperationCall &call : code.plainCalls())
    for (const SyncCode::Block &block : code.blocks)
      SignalFamily(code, block).addEditsWith(call);
}

} // namespace tenon
