//===- SyncLocks.cpp - Locks around regions -------------------------------===//

#include "SyncCode.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// Maps each shared variable and called component that some code uses to whether the code changes it.
using Footprint = std::map<std::string, bool>;

bool areInConflict(const Footprint &one, const Footprint &other) {
  return any_of(one, [&](const auto &use) {
    auto found = other.find(use.first);
    return found != other.end() && (use.second || found->second);
  });
}

/// The statements [begin, end) of a block, as a candidate for a critical section.
struct LockRegion {
  const SyncCode::Block *block;
  size_t begin, end;
  Footprint firstFootprint, lastFootprint, totalFootprint;

  ArrayRef<Effects> effects() const { return ArrayRef(block->effects).slice(begin, end - begin); }
  StringRef text() const { return block->text(begin, end); }
  /// Returns the number of statements, including nested ones, so that a loop is larger than its body.
  size_t statementCount() const {
    size_t steps = 0;
    for (const Effects &one : effects())
      steps += one.statementCount;
    return steps;
  }
  /// Returns true if both the first and the last statement of this region conflict with `other`.
  bool bothEndsConflictWith(const LockRegion &other) const {
    return areInConflict(firstFootprint, other.totalFootprint) && areInConflict(lastFootprint, other.totalFootprint);
  }
};

class LockEditGenerator {
public:
  explicit LockEditGenerator(SyncCode &code) : code(code) {}

  void run() {
    for (const SyncCode::Block &block : code.blocks)
      findRegions(block);
    std::ranges::stable_sort(regions, {}, &LockRegion::statementCount);
    for (const OperationCall &take : code.argumentFreeCalls())
      if (code.roles.roleOf(take) == CallRole::Acquire && !isMutexOfContract(take))
        addEditsUsingLock(take, /*isNew=*/false);
    for (const std::string &mutex : code.editContext.contractMutexes)
      addEditsUsingLock({mutex + ".", MutexLock, nullptr, nullptr, /*isMutexCall=*/true}, /*isNew=*/false);
    addEditsUsingLock({code.unusedName("guard") + ".", MutexLock, nullptr, nullptr, /*isMutexCall=*/true},
                      /*isNew=*/true);
  }

private:
  bool isMutexOfContract(const OperationCall &take) const {
    return take.isMutexCall && is_contained(code.editContext.contractMutexes, StringRef(take.prefix).rtrim('.'));
  }

  Footprint footprintOf(ArrayRef<Effects> statements) const {
    Footprint footprint;
    for (const Effects &effects : statements) {
      for (StringRef variable : effects.sharedVariables)
        footprint[variable.str()] |= effects.writes.contains(variable);
      // Ignore the index in a call such as `queue[i].put()`, since different index expressions may select the same
      // component.
      for (const OperationCall &call : effects.calls)
        if (CallRole role = code.roles.roleOf(call); role != CallRole::Acquire && role != CallRole::Release)
          footprint[cat(StringRef(call.prefix).split('[').first, ":", call.provider ? call.provider->name.name : "")] |=
              role != CallRole::Read;
      // All visible actions conflict with each other, since a goal may observe their order.
      if (effects.hasActionOrCommunication())
        footprint[""] = true;
    }
    return footprint;
  }

  void findRegions(const SyncCode::Block &block) {
    for (size_t begin = 0; begin < block.size(); ++begin)
      for (size_t end = begin + 1; end <= block.size() && !block.effects[end - 1].hasEndlessLoop; ++end) {
        LockRegion region{&block, begin, end, footprintOf(block.effects[begin]), footprintOf(block.effects[end - 1]),
                          {}};
        region.totalFootprint = footprintOf(region.effects());
        if (!region.firstFootprint.empty() && !region.lastFootprint.empty())
          regions.push_back(std::move(region));
      }
  }

  /// Returns true if the region seems protected by a hand-written lock: the thread waits on a shared variable before
  /// the region, and later resets it. If that lock is faulty, a second lock would only hide the fault.
  bool isUnderHandWrittenLock(const LockRegion &region) const {
    ArrayRef<Effects> all = region.block->effects;
    return any_of(all.take_front(region.begin), [&](const Effects &entry) {
      return entry.mayWait && entry.readsShared && any_of(all.drop_front(region.begin + 1), [&](const Effects &exit) {
               return exit.writesShared && !exit.readsShared && areInConflict(footprintOf(entry), footprintOf(exit));
             });
    });
  }

  bool canBeLocked(const LockRegion &region, const OperationCall &take, bool isNew) const {
    for (const Effects &effects : region.effects()) {
      // A region may contain a wait on the lock itself, which releases the lock as a monitor does.
      bool waitsOnLock = false;
      for (const OperationCall &call : effects.calls) {
        bool isOfLock = providerKeyOf(call) == providerKeyOf(take);
        if (isOfLock && is_contained({CallRole::Acquire, CallRole::Release}, code.roles.roleOf(call)))
          return false;
        waitsOnLock |= isOfLock && code.roles.roleOf(call) == CallRole::Wait;
      }
      if (code.roles.mayWaitForCondition(effects) && !waitsOnLock && !isMutexOfContract(take))
        return false;
    }
    // A new lock must protect shared data. A lock around nothing but actions would replace the very protocol that is
    // being modeled.
    return !isNew ||
           (region.totalFootprint.size() > region.totalFootprint.count("") && !isUnderHandWrittenLock(region));
  }

  bool holdsTwoLocks(const LockRegion &region) const {
    int held = 0;
    for (const Effects &effects : region.effects())
      for (const OperationCall &call : effects.calls) {
        held += int(code.roles.roleOf(call) == CallRole::Acquire) - int(code.roles.roleOf(call) == CallRole::Release);
        if (held > 1)
          return true;
      }
    return false;
  }

  /// Appends the changes that hold a lock during a region, and returns their description. Returns an empty string if
  /// the lock cannot be released on all exits of the region.
  std::string wrapRegionInLock(const LockRegion &region, const OperationCall &take,
                               std::vector<SourceEdit> &changes) const {
    OperationCall release = code.roles.releaseOf(take);
    const SyncCode::Block &block = *region.block;
    bool mayJumpOut = any_of(region.effects(), std::mem_fn(&Effects::mayJumpOut)), declares = false;
    for (size_t at = region.begin; at < region.end; ++at)
      declares |= isa<ast::DeclareStatement>(block.statement(at));
    // Use `synchronized` if a jump may leave the region. Also use it for a mutex, unless its braces would cut the scope
    // of a declaration short.
    if (mayJumpOut || (take.isMutexCall && !declares)) {
      if (take.name != MutexLock || release.name != MutexUnlock || !take.primitiveTypeName.empty())
        return "";
      std::string head =
          take.prefix.empty() ? "synchronized" : cat("synchronized (", StringRef(take.prefix).drop_back(), ")");
      changes.push_back(code.wrapInBlock(head, region.text()));
      return cat(quote(head), " is put around ", quote(region.text()));
    }
    std::string first = textOfCall(take), second = textOfCall(release);
    if (block.sequence->lacksBraces) {
      changes.push_back(code.edit(region.text(), cat("{ ", first, "; ", region.text(), " ", second, "; }")));
    } else {
      changes.push_back(code.insertion(*block.sequence, region.begin, first));
      changes.push_back(code.insertion(*block.sequence, region.end, second));
    }
    return cat(quote(first), " and ", quote(second), " are put around ", quote(region.text()));
  }

  /// Returns the edit that declares the mutex before the definition `user` and its leading comment.
  SourceEdit mutexDeclarationEdit(StringRef mutex, const ast::Definition &user) const {
    StringRef before = textBetween(code.editContext.text.begin(), user.range.Start.getPointer());
    while (before.rtrim(" \t").ends_with("\n")) {
      StringRef upper = before.rtrim(" \t").drop_back(), line = upper.substr(upper.rfind('\n') + 1);
      if (!line.ltrim().starts_with("//") || line.contains("*/"))
        break;
      before = upper.drop_back(line.size());
    }
    return code.edit(before.take_back(0), cat("shared mutex ", mutex, ";\n\n"));
  }

  /// Adds the edit that holds the lock in all the given regions, which must be in source order.
  void addEdit(ArrayRef<const LockRegion *> held, const OperationCall &take, bool isNew) {
    const LockRegion &first = *held.front();
    std::vector<SourceEdit> changes;
    std::string description;
    size_t size = 0;
    for (const LockRegion *region : held) {
      std::string own = wrapRegionInLock(*region, take, changes);
      if (own.empty())
        return;
      description +=
          region == &first ? own : cat(", and in ", code.editContext.nameOfLineAt(region->text().begin()), ", ", own);
      size += region->statementCount();
    }
    if (StringRef mutex = StringRef(take.prefix).rtrim('.'); isNew) {
      changes.push_back(mutexDeclarationEdit(mutex, *first.block->owner));
      description += cat(", with a new mutex ", quote(mutex));
    }
    EditKind kind = isNew ? EditKind::NewLock : held.size() == 1 ? EditKind::WrapInCallPair : EditKind::WrapInStepPair;
    ModelEdit &made = code.addEdit(kind, *first.block, first.begin, std::move(changes), std::move(description));
    made.statementSpan = size;
    made.addsLock = true;
    // A third lock around two others removes a deadlock, but defeats the purpose of having separate locks. So the edit
    // is reported only as a guess.
    if (any_of(held, [&](const LockRegion *region) { return holdsTwoLocks(*region); }))
      made.claimedKind = RepairKind::Guess;
  }

  void addEditsUsingLock(const OperationCall &take, bool isNew) {
    std::vector<const LockRegion *> possible;
    for (const LockRegion &region : regions)
      if (canBeLocked(region, take, isNew))
        possible.push_back(&region);
    for (const LockRegion *region : possible)
      if (!isNew || region->bothEndsConflictWith(*region))
        addEdit(region, take, isNew);
    size_t pairs = 0;
    for (auto [count, larger] : enumerate(possible))
      for (const LockRegion *smaller : ArrayRef(possible).take_front(count)) {
        std::array both{smaller, larger};
        if (larger->text().begin() < smaller->text().begin())
          std::swap(both[0], both[1]);
        if (both[0]->text().end() > both[1]->text().begin() || !larger->bothEndsConflictWith(*smaller) ||
            !smaller->bothEndsConflictWith(*larger))
          continue;
        if (++pairs > tuning::MaxLockRegionPairs)
          return;
        addEdit(both, take, isNew);
      }
  }

  SyncCode &code;
  std::vector<LockRegion> regions;
};

} // namespace

void addLockEdits(SyncCode &code) {
  LockEditGenerator(code).run();
}

} // namespace tenon
