//===- Polls.cpp - What a thread may do while it only polls ---------------===//

#include "Polls.h"

#include "tenon/Front/Syntax/Polling.h"

using namespace llvm;

namespace tenon::reference {

/// Whether an initial value is that of a lock other than a mutex: a condition variable, a read-write lock, or a
/// semaphore that starts with permits.
static bool isInitialValueOfLock(const Datum &initial, Definitions &file) {
  if (initial.kind != Datum::Kind::Parts)
    return false;
  StringRef name = initial.type->libraryTypeName;
  return initial.type == &file.conditionVariableType() || name == "RWMutex" || name == "ReadWriteLock" ||
         (name == "Semaphore" && isTrue(initial.parts.front().number));
}

/// Whether a value is a plain array or record, which are the only things that can contain a lock.
static bool mayContainLocks(const Datum &value) {
  return value.kind == Datum::Kind::Parts && value.type->shape == Type::Shape::Plain;
}

static bool hasOnlyLocks(const Datum &initial, Definitions &file) {
  return isInitialValueOfLock(initial, file) ||
         (mayContainLocks(initial) &&
          all_of(initial.parts, [&](const Datum &part) { return hasOnlyLocks(part, file); }));
}

static bool callsLock(const LabelWords &call, const MentionedNames &uses) {
  return ast::isLockOperation(call.back(), [&](StringRef name) {
    return any_of(make_first_range(uses.writtenChannels), [&](InternedLabel other) {
      return other->back() == name && LabelWordsRef(*other).drop_back() == LabelWordsRef(call).drop_back();
    });
  });
}

bool mayPoll(const MentionedNames &uses, Definitions &file) {
  auto isUsedData = [&](const Variable &variable) {
    StringRef name = variable.name->name;
    return uses.sharedVariableNames.contains(name) && !file.isMutex(name) && !hasOnlyLocks(variable.value, file);
  };
  return any_of(*file.initialSharedVariables, isUsedData) || any_of(uses.writtenChannels, [&](const auto &use) {
           return use.second->isOperation() && !callsLock(*use.first, uses);
         });
}

bool isNonProgressOffer(const Offer &offer, const MentionedNames &uses) {
  return offer.label &&
         (offer.kind == Offer::Kind::Call ? callsLock(*offer.label, uses) : uses.stepNames.contains(offer.label));
}

static void restoreLocks(const Datum &initial, const Datum &before, Datum &after, Definitions &file) {
  if (isInitialValueOfLock(initial, file))
    after = before;
  else if (mayContainLocks(initial))
    for (auto [first, old, part] : zip(initial.parts, before.parts, after.parts))
      restoreLocks(first, old, part, file);
}

Variables withLocksRestored(const Variables &before, Variables after, Definitions &file) {
  for (auto [old, variable] : zip(before, after)) {
    auto initial =
        find_if(*file.initialSharedVariables, [&](const Variable &one) { return one.name == variable.name; });
    if (file.isMutex(variable.name->name))
      variable.value = old.value;
    else
      restoreLocks(initial->value, old.value, variable.value, file);
  }
  return after;
}

} // namespace tenon::reference
