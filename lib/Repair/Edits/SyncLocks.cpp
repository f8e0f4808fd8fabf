//===- SyncLocks.cpp - Locks around regions -------------------------------===//

#include "SyncCode.h"

using namespace llvm;

namespace tenon {

namespace {

/// The shared variables and providers that some code uses, and whether it changes each.
using Footprint = std::map<std::string, bool>;

bool areInConflict(const Footprint &one, const Footprint &other) {
  return any_of(one, [&](const auto &use) {
    auto found = other.find(use.first);
    return found != other.end() && (use.second || found->second);
  });
}

/// Statements of a block from `begin` to before `end`.
struct LockRegion {
  const SyncCode::Block *block;
  size_t begin, end;
  Footprint first, last, whole;

  ArrayRef<Effects> effects() const { return ArrayRef(block->effects).slice(begin, end - begin); }
  StringRef text() const { return block->text(begin, end); }
  /// It counts the inner statements too, so that a loop is larger than its body.
  size_t size() const {
    size_t steps = 0;
    for (const Effects &one : effects())
      steps += one.statements;
    return steps;
  }
  /// Whether it begins and ends with a statement that the other can disturb, or that can disturb the other.
  bool isTightFor(const LockRegion &other) const {
    return areInConflict(first, other.whole) && areInConflict(last, other.whole);
  }
};

class LockFamily {
public:
  explicit LockFamily(SyncCode &code) : code(code) {}

  void run() {
    for (const SyncCode::Block &block : code.blocks)
      findRegions(block);
    std::ranges::stable_sort(regions, {}, &LockRegion::size);
    for (const OperationCall &take : code.plainCalls())
      if (code.roles.of(take) == CallRole::Take && !isOfContract(take))
        addUsesOf(take, /*isNew=*/false);
    for (const std::string &mutex : code.words.mutexes)
      addUsesOf({mutex + ".", MutexLock, nullptr, nullptr, /*isOfMutex=*/true}, /*isNew=*/false);
    addUsesOf({code.unusedName("guard") + ".", MutexLock, nullptr, nullptr, /*isOfMutex=*/true}, /*isNew=*/true);
  }

private:
  /// The pairs grow with the fourth power of the statements, so each lock gets only so many, of the smallest regions.
  static constexpr size_t MaxPairs = 200;

  bool isOfContract(const OperationCall &take) const {
    return take.isOfMutex && is_contained(code.words.mutexes, StringRef(take.prefix).rtrim('.'));
  }

  Footprint footprintOf(ArrayRef<Effects> statements) const {
    Footprint footprint;
    for (const Effects &effects : statements) {
      for (StringRef variable : effects.shared)
        footprint[variable.str()] |= effects.writes.contains(variable);
      // Two indices may select the same provider.
      for (const OperationCall &call : effects.calls)
        if (CallRole role = code.roles.of(call); role != CallRole::Take && role != CallRole::Release)
          footprint[cat(StringRef(call.prefix).split('[').first, ":", call.provider ? call.provider->name.name : "")] |=
              role != CallRole::Read;
      // A goal may watch the order of any two actions.
      if (effects.isVisible())
        footprint[""] = true;
    }
    return footprint;
  }

  void findRegions(const SyncCode::Block &block) {
    for (size_t begin = 0; begin < block.size(); ++begin)
      for (size_t end = begin + 1; end <= block.size() && !block.effects[end - 1].isEndless; ++end) {
        LockRegion region{&block, begin, end, footprintOf(block.effects[begin]), footprintOf(block.effects[end - 1]),
                          {}};
        region.whole = footprintOf(region.effects());
        if (!region.first.empty() && !region.last.empty())
          regions.push_back(std::move(region));
      }
  }

  /// Whether the thread has waited for shared variables before the region, and changes one of them after its start. If
  /// such a lock does not work, a second one only hides that.
  bool isUnderHandMadeLock(const LockRegion &region) const {
    ArrayRef<Effects> all = region.block->effects;
    return any_of(all.take_front(region.begin), [&](const Effects &entry) {
      return entry.waits && entry.readsShared && any_of(all.drop_front(region.begin + 1), [&](const Effects &exit) {
               return exit.writesShared && !exit.readsShared && areInConflict(footprintOf(entry), footprintOf(exit));
             });
    });
  }

  bool canBeLocked(const LockRegion &region, const OperationCall &take, bool isNew) const {
    for (const Effects &effects : region.effects()) {
      // A wait on the provider of the lock gives the lock up meanwhile, as that of a monitor does.
      bool waitsOnLock = false;
      for (const OperationCall &call : effects.calls) {
        bool isOfLock = providerKeyOf(call) == providerKeyOf(take);
        if (isOfLock && is_contained({CallRole::Take, CallRole::Release}, code.roles.of(call)))
          return false;
        waitsOnLock |= isOfLock && code.roles.of(call) == CallRole::Wait;
      }
      if (code.waits(effects) && !waitsOnLock && !isOfContract(take))
        return false;
    }
    // A new lock protects data. Around mere actions, it would do the job of the protocol that the model is about.
    return !isNew || (region.whole.size() > region.whole.count("") && !isUnderHandMadeLock(region));
  }

  bool holdsTwoLocks(const LockRegion &region) const {
    int held = 0;
    for (const Effects &effects : region.effects())
      for (const OperationCall &call : effects.calls) {
        held += int(code.roles.of(call) == CallRole::Take) - int(code.roles.of(call) == CallRole::Release);
        if (held > 1)
          return true;
      }
    return false;
  }

  /// Adds the changes that hold a lock in a region, and returns their description, or nothing if there is no way.
  std::string hold(const LockRegion &region, const OperationCall &take, std::vector<SourceEdit> &changes) const {
    OperationCall release = code.roles.releaseOf(take);
    const SyncCode::Block &block = *region.block;
    bool jumps = any_of(region.effects(), std::mem_fn(&Effects::jumps)), declares = false;
    for (size_t at = region.begin; at < region.end; ++at)
      declares |= isa<ast::DeclareStatement>(block.statement(at));
    // Braces would end the scope of a declaration.
    if (jumps || (take.isOfMutex && !declares)) {
      if (take.name != MutexLock || release.name != MutexUnlock || !take.primitive.empty())
        return "";
      std::string head =
          take.prefix.empty() ? "synchronized" : cat("synchronized (", StringRef(take.prefix).drop_back(), ")");
      changes.push_back(code.enclosure(head, region.text()));
      return cat(quote(head), " is put around ", quote(region.text()));
    }
    std::string first = textOfCall(take), second = textOfCall(release);
    if (block.row->lacksBraces) {
      changes.push_back(code.edit(region.text(), cat("{ ", first, "; ", region.text(), " ", second, "; }")));
    } else {
      changes.push_back(code.insertion(*block.row, region.begin, first));
      changes.push_back(code.insertion(*block.row, region.end, second));
    }
    return cat(quote(first), " and ", quote(second), " are put around ", quote(region.text()));
  }

  /// The mutex stands above the comment of the first definition that uses it.
  SourceEdit declaration(StringRef mutex, const ast::Definition &user) const {
    StringRef before = between(code.words.text.begin(), user.range.Start.getPointer());
    while (before.rtrim(" \t").ends_with("\n")) {
      StringRef upper = before.rtrim(" \t").drop_back(), line = upper.substr(upper.rfind('\n') + 1);
      if (!line.ltrim().starts_with("//") || line.contains("*/"))
        break;
      before = upper.drop_back(line.size());
    }
    return code.edit(before.take_back(0), cat("shared mutex ", mutex, ";\n\n"));
  }

  /// The regions are in the order of the text.
  void addEdit(ArrayRef<const LockRegion *> held, const OperationCall &take, bool isNew) {
    const LockRegion &first = *held.front();
    std::vector<SourceEdit> changes;
    std::string description;
    size_t size = 0;
    for (const LockRegion *region : held) {
      std::string own = hold(*region, take, changes);
      if (own.empty())
        return;
      description +=
          region == &first ? own : cat(", and in ", code.words.nameOfPlace(region->text().begin()), ", ", own);
      size += region->size();
    }
    if (StringRef mutex = StringRef(take.prefix).rtrim('.'); isNew) {
      changes.push_back(declaration(mutex, *first.block->owner));
      description += cat(", with a new mutex ", quote(mutex));
    }
    EditKind kind = isNew ? EditKind::NewLock : held.size() == 1 ? EditKind::Bracket : EditKind::Enclose;
    ModelEdit &made = code.add(kind, *first.block, first.begin, std::move(changes), std::move(description));
    made.extent = size;
    made.addsLock = true;
    // A third lock around two others ends a deadlock, but takes away what the two were for.
    if (any_of(held, [&](const LockRegion *region) { return holdsTwoLocks(*region); }))
      made.claim = RepairKind::Guess;
  }

  void addUsesOf(const OperationCall &take, bool isNew) {
    std::vector<const LockRegion *> possible;
    for (const LockRegion &region : regions)
      if (canBeLocked(region, take, isNew))
        possible.push_back(&region);
    for (const LockRegion *region : possible)
      if (!isNew || region->isTightFor(*region))
        addEdit(region, take, isNew);
    size_t pairs = 0;
    for (auto [count, larger] : enumerate(possible))
      for (const LockRegion *smaller : ArrayRef(possible).take_front(count)) {
        std::array both{smaller, larger};
        if (larger->text().begin() < smaller->text().begin())
          std::swap(both[0], both[1]);
        if (both[0]->text().end() > both[1]->text().begin() || !larger->isTightFor(*smaller) ||
            !smaller->isTightFor(*larger))
          continue;
        if (++pairs > MaxPairs)
          return;
        addEdit(both, take, isNew);
      }
  }

  SyncCode &code;
  std::vector<LockRegion> regions;
};

} // namespace

void addLockEdits(SyncCode &code) {
  LockFamily(code).run();
}

} // namespace tenon
