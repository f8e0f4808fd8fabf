//===- SectionEdits.cpp - New and wider critical sections -----------------===//

#include "Proposals.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

/// How the racing accesses of a function are grouped into critical sections.
enum class SectionGranularity { RelatedAccesses, PerFunction, PerStatement };

/// A lock, and the statements that must run under it.
struct GuardedStatements {
  Lock lock;
  std::set<const StatementNode *> nodes = {};
};

/// Proposes critical sections around racing accesses. They go into the function that is `callerLevel` frames up the
/// call stack from each access, where 0 is the access's own function.
class RaceLockProposer {
public:
  RaceLockProposer(Proposer &proposer, ArrayRef<SymptomSite> sites, size_t level, SectionGranularity grain);

  void proposeWithExistingLock(const Lock &lock);
  void proposeWithMemberLocks();
  void proposeWithNewLock();

private:
  const StatementNode *statementToGuard(const SymptomSite &site) const;
  bool belongInOneSection(StatementRange earlier, const StatementNode &later, const Lock &lock) const;
  std::vector<StatementRange> regionsOf(const GuardedStatements &guarded) const;
  void addProposal(ArrayRef<GuardedStatements> all, Rewriter &rewriter, unsigned total);

  Proposer &proposer;
  ArrayRef<SymptomSite> sites;
  size_t callerLevel;
  SectionGranularity granularity;
  std::vector<VarId> racingGlobals;
};

} // namespace

RaceLockProposer::RaceLockProposer(Proposer &proposer, ArrayRef<SymptomSite> sites, size_t level,
                                   SectionGranularity grain)
    : proposer(proposer), sites(sites), callerLevel(level), granularity(grain) {
  for (const SymptomSite &site : sites)
    if (VarId id = site.symptom->variable; id != None &&
                                           !proposer.outline.program.variables[id].declarationRanges.empty() &&
                                           !proposer.outline.program.variables[id].isGenerated)
      racingGlobals.push_back(id);
}

const StatementNode *RaceLockProposer::statementToGuard(const SymptomSite &site) const {
  size_t position = std::min(callerLevel, site.callStack.size() - 1);
  while (position + 1 < site.callStack.size() && !proposer.mayEdit(*site.callStack[position]))
    ++position;
  return site.callStack[position];
}

bool RaceLockProposer::belongInOneSection(StatementRange earlier, const StatementNode &later, const Lock &lock) const {
  if (earlier.first->function != later.function || granularity == SectionGranularity::PerStatement)
    return false;
  StatementRange both = enclosingRange(*earlier.first, later);
  for (const StatementNode *node : both.statementsAndDescendants())
    if (node->children.empty() && node->syncRoles & (WaitsForOthers | CreatesThread) &&
        !node->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey) && !node->isSyncCall(WaitsOnCondition))
      return false;
  if (granularity == SectionGranularity::PerFunction ||
      (earlier.first->enclosingLoop() == both.first->enclosingLoop() &&
       later.enclosingLoop() == both.first->enclosingLoop()))
    return true;
  // Extend the section across a loop only if a value flows from the earlier access to the later one.
  return any_of(earlier.statementsAndDescendants(), [&](const StatementNode *node) {
    return !(node->effects & WritesMemory) && haveCommonName(node->assignedNames, later.mentionedNames);
  });
}

std::vector<StatementRange> RaceLockProposer::regionsOf(const GuardedStatements &guarded) const {
  std::vector<StatementRange> regions;
  for (const StatementNode &node : proposer.outline.nodes) {
    if (!guarded.nodes.contains(&node) || (!regions.empty() && encloses(regions.back().text(), node.text)))
      continue;
    bool joins = !regions.empty() && belongInOneSection(regions.back(), node, guarded.lock);
    StatementRange region =
        extendToWholeSections(enclosingRange(joins ? *regions.back().first : node, node), guarded.lock);
    while (!regions.empty() && encloses(region.text(), regions.back().last->text))
      regions.pop_back();
    regions.push_back(region);
  }
  // Drop the statement ranges whose racing accesses all hold the lock already.
  erase_if(regions, [&](StatementRange region) {
    return none_of(sites, [&](const SymptomSite &site) {
      return encloses(region.text(), statementToGuard(site)->text) && !site.holdsLock(guarded.lock);
    });
  });
  return regions;
}

static bool canLockPerIteration(StatementRange region) {
  const StatementNode &loop = *region.first;
  return &loop == region.last && loop.kind == StmtSyntaxKind::While && !(loop.syncRoles & WaitsOnCondition) &&
         !loop.children.empty() && loop.children[0]->kind == StmtSyntaxKind::Block &&
         !loop.children[0]->children.empty();
}

/// Returns the caveats to append to the description of a new critical section.
static std::string describeCaveats(SectionResult made) {
  return std::string(made.releasesLockInLoop ? ", but not while a loop waits" : "") +
         (made.movesSleep ? ", and sleep before the section instead of within it" : "");
}

/// Returns the extra cost of a critical section that releases its lock within a loop or moves a sleep, since both
/// change the thread's timing.
static unsigned priceOfTimingChange(SectionResult made) {
  return made.releasesLockInLoop || made.movesSleep ? price::WiderCriticalSection : 0;
}

void RaceLockProposer::addProposal(ArrayRef<GuardedStatements> all, Rewriter &rewriter, unsigned total) {
  SetVector<StringRef> functions, names;
  SectionResult together;
  for (const GuardedStatements &guarded : all)
    for (StatementRange region : regionsOf(guarded)) {
      functions.insert(region.first->function->name.name);
      names.insert(guarded.lock.name);
      SectionResult made;
      if (granularity != SectionGranularity::PerFunction && canLockPerIteration(region)) {
        const StatementNode *last = nullptr;
        for (const StatementNode *item : region.first->children[0]->children)
          if (proposer.containsAnySite(sites, *item) ||
              item->isSyncCall(ReleasesLockOrSemaphore, guarded.lock.objectKey))
            last = item;
        made = lockEachIteration(*region.first, last, guarded.lock, rewriter);
      } else {
        made = makeCriticalSection(region, guarded.lock, /*widens=*/granularity != SectionGranularity::PerStatement,
                                   proposer.outline, rewriter);
      }
      if (!made.wasInserted)
        return;
      together.movesSleep |= made.movesSleep;
      together.releasesLockInLoop |= made.releasesLockInLoop;
    }
  total += price::WiderCriticalSection * (callerLevel + (granularity == SectionGranularity::PerFunction)) +
           (granularity == SectionGranularity::PerStatement ? price::SeparatelyGuardedAccesses : 0);
  proposer.addProposal(rewriter, total + priceOfTimingChange(together),
                       "in `" + join(functions, "`, `") + "`, hold " + join(names, " or ") +
                           " around the accesses that race" + describeCaveats(together));
}

void RaceLockProposer::proposeWithExistingLock(const Lock &lock) {
  GuardedStatements guarded{lock};
  bool isOwn = lock.objectKey.empty(), isNested = false;
  for (const SymptomSite &site : sites) {
    const StatementNode *node = statementToGuard(site);
    if (!site.holdsLock(lock) || acquirerOf(*node, lock.objectKey))
      guarded.nodes.insert(node);
    isOwn |= site.holdsLock(lock) || acquirerOf(*node, lock.objectKey);
    isNested |= !site.holdsLock(lock) && proposer.holdsAnyLock(site);
  }
  for (VarId id : racingGlobals)
    for (const StatementNode &node : proposer.outline.nodes)
      isOwn |=
          node.mentionedNames.contains(proposer.outline.program.variables[id].name) && acquirerOf(node, lock.objectKey);
  Rewriter rewriter(proposer.outline);
  addProposal(guarded, rewriter,
              (isOwn ? price::ReuseForSamePurpose : price::ReuseForNewPurpose) +
                  (isNested ? price::SeparatelyGuardedAccesses : 0));
}

void RaceLockProposer::proposeWithMemberLocks() {
  std::map<std::string, GuardedStatements> byName;
  for (const SymptomSite &site : sites) {
    std::optional<Lock> lock = proposer.locks.lockInSameStruct(*statementToGuard(site), statementToGuard(site)->text);
    if (lock && (acquirerOf(*statementToGuard(site), lock->objectKey) || !proposer.holdsAnyLock(site)))
      byName.try_emplace(lock->name, GuardedStatements{*lock}).first->second.nodes.insert(statementToGuard(site));
  }
  Rewriter rewriter(proposer.outline);
  addProposal(to_vector<2>(make_second_range(byName)), rewriter, price::ReuseForSamePurpose);
}

void RaceLockProposer::proposeWithNewLock() {
  GuardedStatements guarded{};
  for (const SymptomSite &site : sites)
    guarded.nodes.insert(statementToGuard(site));
  Rewriter rewriter(proposer.outline);
  guarded.lock = proposer.locks.declareNewMutex(regionsOf(guarded), racingGlobals, rewriter);
  bool isNested = any_of(sites, [&](const SymptomSite &site) { return proposer.holdsAnyLock(site); });
  addProposal(guarded, rewriter, price::NewLock + (isNested ? price::SeparatelyGuardedAccesses : 0));
}

static void proposeLocksForRaces(Proposer &proposer, ArrayRef<SymptomSite> sites) {
  size_t levels = 0;
  for (const SymptomSite &site : sites)
    levels = std::max(levels, std::min(site.callStack.size(), tuning::MaxCallLevelsForRaceLock));
  for (size_t level = 0; level < levels; ++level)
    for (SectionGranularity grain :
         {SectionGranularity::RelatedAccesses, SectionGranularity::PerFunction, SectionGranularity::PerStatement}) {
      RaceLockProposer guard(proposer, sites, level, grain);
      for (const Lock &lock : proposer.locks.programLocks)
        guard.proposeWithExistingLock(lock);
      guard.proposeWithMemberLocks();
      guard.proposeWithNewLock();
    }
}

/// Proposes another lock for a critical section that contains a race.
static void proposeDifferentLock(Proposer &proposer, const StatementNode &acquirer) {
  std::optional<Lock> wrong = proposer.locks.lockOf(acquirer);
  const StatementNode *releaser = releaserOf(acquirer);
  if (!wrong || !releaser)
    return;
  std::vector<const StatementNode *> section = StatementRange{&acquirer, releaser}.statementsAndDescendants();
  if (none_of(section, [&](const StatementNode *node) { return proposer.containsAnySite(proposer.raceSites, *node); }))
    return;
  for (const Lock &lock : proposer.locks.programLocks) {
    if (lock.objectKey == wrong->objectKey ||
        none_of(proposer.raceSites, [&](const SymptomSite &site) { return site.holdsLock(lock); }))
      continue;
    Rewriter rewriter(proposer.outline);
    for (const StatementNode *node : section)
      if (node->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, wrong->objectKey))
        rewriter.replaceText(node->syncOperation.callText,
                             StringRef(node->isSyncCall(AcquiresLockOrSemaphore) ? lock.acquireCode : lock.releaseCode)
                                 .drop_back()
                                 .str());
    proposer.addProposal(rewriter, price::ReuseForSamePurpose + 1, "take " + lock.name + " instead of " + wrong->name,
                         acquirer);
  }
}

/// Returns true if the statement range begins by acquiring the lock, acquires it only there, and does not extend past
/// its release.
static bool isOneSection(StatementRange region, const Lock &lock) {
  auto takes = [&](const StatementNode *node) { return node->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey); };
  if (!takes(region.first) || count_if(region.statementsAndDescendants(), takes) > 1)
    return false;
  const StatementNode *releaser = releaserOf(*region.first);
  return !releaser || releaser == region.last;
}

/// Proposes one critical section around a statement range that has no data race, but needs to be atomic as a whole,
/// such as a locked check followed by a locked update.
static void proposeMergedSection(Proposer &proposer, StatementRange region, unsigned extra) {
  if (region.syncRoles() & (CreatesThread | JoinsThread | WaitsAtBarrier))
    return;
  bool spansIterations = any_of(region.statementsAndDescendants(), [](const StatementNode *node) {
    return node->isLoop() && node->syncRoles & ~WaitsOnCondition;
  });
  if (spansIterations)
    extra += price::WiderCriticalSection;
  std::string ending = spansIterations ? " on, so that others wait for all rounds of a loop" : " on";
  // Penalize a lock around a thread's whole start routine, since that would hide any concurrency bug.
  if (any_of(proposer.outline.program.addressTakenFunctions,
             [&](FunctionId id) { return proposer.outline.bodyOf(id) == region.first->parent; }))
    extra += price::WiderCriticalSection;
  auto addProposal = [&](StatementRange whole, const Lock &lock, Rewriter &rewriter, unsigned base) {
    // Skip a range that is a single critical section already. If it lacks its release, proposeMissingUnlocks() adds
    // that.
    if (isOneSection(whole, lock))
      return;
    const StatementNode *start = whole.first->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey) && whole.first->next
                                     ? whole.first->next
                                     : whole.first;
    if (SectionResult made = makeCriticalSection(whole, lock, /*widens=*/true, proposer.outline, rewriter);
        made.wasInserted)
      proposer.addProposal(rewriter, base + extra + priceOfTimingChange(made),
                           "hold " + lock.name + " without a break from " + quote(start->text) + ending +
                               describeCaveats(made),
                           *whole.first);
  };
  for (const Lock &lock : proposer.locks.programLocks) {
    Rewriter rewriter(proposer.outline);
    bool isOwn = any_of(region.statementsAndDescendants(), [&](const StatementNode *node) {
      return node->isSyncCall(AcquiresLockOrSemaphore, lock.objectKey) || node->isSyncCall(WaitsOnCondition);
    });
    addProposal(extendToWholeSections(region, lock), lock, rewriter,
                isOwn ? price::ReuseForSamePurpose : price::ReuseForNewPurpose);
  }
  Rewriter rewriter(proposer.outline);
  addProposal(region, proposer.locks.declareNewMutex(region, {}, rewriter), rewriter, price::NewLock);
}

static void proposeMergedSectionsFrom(Proposer &proposer, const StatementNode &first) {
  unsigned steps = 0;
  for (const StatementNode *last = &first;
       last && steps < tuning::MaxMergedSyncStatements && !last->isSyncCall(Unlocks); last = last->next) {
    if (!last->syncRoles)
      continue;
    if (const StatementNode *releaser = last->isSyncCall(AcquiresLockOrSemaphore) ? releaserOf(*last) : nullptr)
      last = releaser;
    // Merging two synchronizing statements is the most common fix, so it costs least. One statement costs more, since
    // it only helps if it contains both operations.
    ++steps;
    proposeMergedSection(proposer, {&first, last}, steps == 1 ? 1 : steps - 2);
  }
}

void proposeCriticalSections(Proposer &proposer) {
  // First try locking only the functions that have a racing write. Functions that only read the data may need no lock.
  std::vector<SymptomSite> ofWriters;
  for (const SymptomSite &site : proposer.raceSites)
    if (any_of(proposer.raceSites, [&](const SymptomSite &other) {
          return other.symptom->isWrite && other.callStack.front()->function == site.callStack.front()->function;
        }))
      ofWriters.push_back(site);
  if (ofWriters.size() < proposer.raceSites.size())
    proposeLocksForRaces(proposer, ofWriters);
  proposeLocksForRaces(proposer, proposer.raceSites);
  std::map<std::pair<VarId, TypeId>, std::vector<SymptomSite>> byObject;
  for (const SymptomSite &site : proposer.raceSites)
    byObject[{site.symptom->variable, site.symptom->heapBlockType}].push_back(site);
  if (byObject.size() > 1)
    for (ArrayRef<SymptomSite> sites : make_second_range(byObject))
      proposeLocksForRaces(proposer, sites);
  for (const StatementNode *node : proposer.editableStatements) {
    if (node->isSyncCall(AcquiresLockOrSemaphore))
      proposeDifferentLock(proposer, *node);
    if (proposer.raceSites.empty() && node->syncRoles && node->kind != StmtSyntaxKind::Block)
      proposeMergedSectionsFrom(proposer, *node);
  }
}

} // namespace tenon::seq::sync
