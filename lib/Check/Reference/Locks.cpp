//===- Locks.cpp - Mutexes and `synchronized` -----------------------------===//
//
// The rules that this file implements are in docs/semantics.md and docs/components.md.
// A mutex is a shared variable that is true while it is held.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// Whether a label begins with the name of a mutex that no local variable hides, or with a reference to a mutex.
bool Machine::isMutex(const ast::LabelElement &lock) const {
  const Variable *own = findVariable(lock.parts.front().name);
  if (!own)
    return file().isMutex(lock.parts.front().name);
  return own->referenceTarget && own->referenceTarget->address.leaf == VariableAddress::SharedLeaf &&
         file().isMutex(own->referenceTarget->address.name->name);
}

/// Locks or unlocks a mutex, and returns true once that is done. Locking waits until the mutex is free, and unlocking a
/// free mutex is an ERROR. `frame.values` begins with the mutex's array indices.
bool Machine::lockOrUnlockMutex(Frame &frame, const ast::LabelElement &mutex, bool takes) {
  AccessPath steps = pathOf(mutex);
  if (!evaluateIndices(frame, steps, 0) || !tryBeginAccess())
    return false;
  Lvalue place = locate({mutex.parts.front().name, mutex.parts.front().range}, steps, frame.values);
  Datum isHeld = load(place).value_or(Datum());
  if (takes && !passOrBlock(apply(ast::UnaryOperator::Not, isHeld)))
    return false;
  if (!takes && isHeld.kind == Datum::Kind::Number && !isTrue(isHeld.number))
    fail();
  branchedOnUndefined |= ignoresValues;
  store(place, Datum::ofBool(takes));
  return true;
}

void Machine::runMutexCall(Frame &frame, const ast::LabelElement &callee) {
  if (!lockOrUnlockMutex(frame, {callee.range, callee.parts.drop_back()}, callee.parts.back().name == "lock"))
    return;
  popFrame();
  endStep();
}

/// Takes or releases the lock of a `synchronized`, and returns true once that is done. If `lock` is not a mutex, this
/// calls the operations `m.lock()` and `m.unlock()`, and keeps the prefix `m` as the frame's first value. If `lock` is
/// null, the calls get only the prefix of the enclosing function.
bool Machine::acquireOrReleaseLock(Frame &frame, const ast::LabelElement *lock, bool takes) {
  static const ast::LabelElement noPrefix;
  if (lock && isMutex(*lock))
    return lockOrUnlockMutex(frame, *lock, takes);
  if (frame.values.empty()) {
    push(lock ? lock : &noPrefix);
    return false;
  }
  StringRef name = takes ? "lock" : "unlock";
  Datum arguments = convertOrFail(Datum::ofParts({}), parameterRecordTypeOf(*file().operation(name)));
  Datum label = joinLabels(frame.values.front(), Datum::ofLabel(name));
  return communicate({Communication::Kind::Call, std::move(label), std::move(arguments)}).has_value();
}

/// Runs a `synchronized` statement. Taking the lock is one step, and so is releasing it. The lock's indices are
/// evaluated once, and stay in `frame.values`, followed by the value of any `return`. `frame.count` is the Exit that
/// left the body.
void Machine::runSynchronized(Frame &frame, const ast::SynchronizedStatement &statement) {
  enum { Before, Taking, Holding, Releasing, Released };
  auto exit = static_cast<Exit>(frame.count);
  switch (frame.phase) {
  case Before:
  case Holding:
    endScope(frame);
    if (tryBeginStep())
      ++frame.phase;
    return;
  case Taking:
    if (!acquireOrReleaseLock(frame, statement.lock, /*takes=*/true))
      return;
    frame.phase = Holding;
    endStep();
    push(statement.body);
    return;
  case Releasing:
    if (!acquireOrReleaseLock(frame, statement.lock, /*takes=*/false))
      return;
    frame.phase = Released;
    return endStep();
  default:
    if (exit != Exit::ReturnValue) {
      popFrame();
      return exit == Exit::End ? void() : unwindTo(exit);
    }
    // After the locks are released, a `return` takes one more step to pass its value to the caller.
    if (Datum value = frame.values.back(); !deferReturnUntilUnlock(value) && tryBeginStep())
      returnFromCall(std::move(value));
  }
}

/// If the innermost frame is a `synchronized`, saves the pending jump in it and returns true. The jump continues after
/// the lock is released, so it releases the locks of all statements that it leaves, the innermost first.
bool Machine::deferJumpUntilUnlock(Exit exit) {
  Frame &frame = thread.frames.back();
  if (!frame.asStatement<ast::SynchronizedStatement>())
    return false;
  frame.count = static_cast<uint32_t>(exit);
  return true;
}

/// If a `synchronized` of the current function encloses this `return`, saves the value in that statement's frame, ends
/// the step and returns true. So the value is computed while the locks are held, and returned after their release.
bool Machine::deferReturnUntilUnlock(const Datum &value) {
  const Frame *called = innermostCall(), *innermost = &thread.frames.back();
  if (std::none_of(called, innermost,
                   [](const Frame &frame) { return frame.asStatement<ast::SynchronizedStatement>(); }))
    return false;
  popFrame();
  while (!deferJumpUntilUnlock(Exit::ReturnValue))
    popFrame();
  const Type &type = *resultTypeOf(*called->as<ast::FunctionStatement>());
  thread.frames.back().values.push_back(ignoresValues ? Datum::filledWithKind(type, Datum::Kind::Undefined) : value);
  endStep();
  return true;
}

} // namespace tenon::reference
