//===- SectionEdits.cpp - New and wider critical sections -----------------===//

#include "Proposals.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

namespace {

/// How the racing accesses of a function are grouped into critical sections.
enum class Grain { Related, Function, Statement };

/// A lock, and the statements that must run under it.
struct Guarded {
  Lock lock;
  std::set<const Node *> nodes = {};
};

/// Proposes critical sections around racing accesses. They go into the function that is `callerLevel` frames up the call stack from each access, where 0 is the access's own function.
class RaceGuard {
public:
  RaceGuard(Proposer &proposer, ArrayRef<SymptomSite> sites, size_t level, Grain grain);

  void withKnownLock(const Lock &lock);
  void withMemberLocks();
  void withNewLock();

private:
  const Node *nodeOf(const SymptomSite &site) const;
  bool belongTogether(Region earlier, const Node &later, const Lock &lock) const;
  std::vector<Region> regionsOf(const Guarded &guarded) const;
  void addProposal(ArrayRef<Guarded> all, Rewriter &rewriter, unsigned total);

  Proposer &proposer;
  ArrayRef<SymptomSite> sites;
  size_t level;
  Grain grain;
  std::vector<VarId> globals;
};

} // namespace

RaceGuard::RaceGuard(Proposer &proposer, ArrayRef<SymptomSite> sites, size_t level, Grain grain)
    : proposer(proposer), sites(sites), level(level), grain(grain) {
  for (const SymptomSite &site : sites)
    if (VarId id = site.symptom->variable; id != None && !proposer.outline.program.variables[id].declared.empty() &&
                                           !proposer.outline.program.variables[id].isHidden)
      globals.push_back(id);
}

const Node *RaceGuard::nodeOf(const SymptomSite &site) const {
  size_t position = std::min(level, site.nodes.size() - 1);
  while (position + 1 < site.nodes.size() && !proposer.mayEdit(*site.nodes[position]))
    ++position;
  return site.nodes[position];
}

bool RaceGuard::belongTogether(Region earlier, const Node &later, const Lock &lock) const {
  if (earlier.first->function != later.function || grain == Grain::Statement)
    return false;
  Region both = enclosingRegion(*earlier.first, later);
  for (const Node *node : both.all())
    if (node->children.empty() && node->roles & (WaitsForOthers | Creates) && !node->is(AcquiresAny, lock.object) &&
        !node->is(Waits))
      return false;
  if (grain == Grain::Function || (earlier.first->loop() == both.first->loop() && later.loop() == both.first->loop()))
    return true;
  // Extend the section across a loop only if a value flows from the earlier access to the later one.
  return any_of(earlier.all(), [&](const Node *node) {
    return !(node->effects & WritesMemory) && haveCommonName(node->assignedNames, later.mentionedNames);
  });
}

std::vector<Region> RaceGuard::regionsOf(const Guarded &guarded) const {
  std::vector<Region> regions;
  for (const Node &node : proposer.outline.nodes) {
    if (!guarded.nodes.contains(&node) || (!regions.empty() && encloses(regions.back().text(), node.text)))
      continue;
    bool joins = !regions.empty() && belongTogether(regions.back(), node, guarded.lock);
    Region region = withWholeSections(enclosingRegion(joins ? *regions.back().first : node, node), guarded.lock);
    while (!regions.empty() && encloses(region.text(), regions.back().last->text))
      regions.pop_back();
    regions.push_back(region);
  }
  // Drop the statement ranges whose racing accesses all hold the lock already.
  erase_if(regions, [&](Region region) {
    return none_of(sites, [&](const SymptomSite &site) {
      return encloses(region.text(), nodeOf(site)->text) && !site.holds(guarded.lock);
    });
  });
  return regions;
}

static bool hasSeparateRounds(Region region) {
  const Node &loop = *region.first;
  return &loop == region.last && loop.form == Form::While && !(loop.roles & Waits) && !loop.children.empty() &&
         loop.children[0]->form == Form::Block && !loop.children[0]->children.empty();
}

/// Returns the caveats to append to the description of a new critical section.
static std::string exceptionsOf(SectionResult made) {
  return std::string(made.pausesLoop ? ", but not while a loop waits" : "") +
         (made.movesSleep ? ", and sleep before the section instead of within it" : "");
}

/// Returns the extra cost of a critical section that releases its lock within a loop or moves a sleep, since both change the thread's timing.
static unsigned priceOf(SectionResult made) {
  return made.pausesLoop || made.movesSleep ? price::WiderSection : 0;
}

void RaceGuard::addProposal(ArrayRef<Guarded> all, Rewriter &rewriter, unsigned total) {
  SetVector<StringRef> functions, names;
  SectionResult together;
  for (const Guarded &guarded : all)
    for (Region region : regionsOf(guarded)) {
      functions.insert(region.first->function->name.name);
      names.insert(guarded.lock.name);
      SectionResult made;
      if (grain != Grain::Function && hasSeparateRounds(region)) {
        const Node *last = nullptr;
        for (const Node *item : region.first->children[0]->children)
          if (proposer.has(sites, *item) || item->is(ReleasesAny, guarded.lock.object))
            last = item;
        made = lockEachIteration(*region.first, last, guarded.lock, rewriter);
      } else {
        made =
            makeCriticalSection(region, guarded.lock, /*widens=*/grain != Grain::Statement, proposer.outline, rewriter);
      }
      if (!made.wasInserted)
        return;
      together.movesSleep |= made.movesSleep;
      together.pausesLoop |= made.pausesLoop;
    }
  total +=
      price::WiderSection * (level + (grain == Grain::Function)) + (grain == Grain::Statement ? price::SplitGuards : 0);
  proposer.addProposal(rewriter, total + priceOf(together),
                       "in `" + join(functions, "`, `") + "`, hold " + join(names, " or ") +
                           " around the accesses that race" + exceptionsOf(together));
}

void RaceGuard::withKnownLock(const Lock &lock) {
  Guarded guarded{lock};
  bool isOwn = lock.object.empty(), isNested = false;
  for (const SymptomSite &site : sites) {
    const Node *node = nodeOf(site);
    if (!site.holds(lock) || acquirerOf(*node, lock.object))
      guarded.nodes.insert(node);
    isOwn |= site.holds(lock) || acquirerOf(*node, lock.object);
    isNested |= !site.holds(lock) && proposer.holdsAnyLock(site);
  }
  for (VarId id : globals)
    for (const Node &node : proposer.outline.nodes)
      isOwn |=
          node.mentionedNames.contains(proposer.outline.program.variables[id].name) && acquirerOf(node, lock.object);
  Rewriter rewriter(proposer.outline);
  addProposal(guarded, rewriter,
              (isOwn ? price::ExistingPurpose : price::NewPurpose) + (isNested ? price::SplitGuards : 0));
}

void RaceGuard::withMemberLocks() {
  std::map<std::string, Guarded> byName;
  for (const SymptomSite &site : sites) {
    std::optional<Lock> lock = proposer.locks.memberLock(*nodeOf(site), nodeOf(site)->text);
    if (lock && (acquirerOf(*nodeOf(site), lock->object) || !proposer.holdsAnyLock(site)))
      byName.try_emplace(lock->name, Guarded{*lock}).first->second.nodes.insert(nodeOf(site));
  }
  Rewriter rewriter(proposer.outline);
  addProposal(to_vector<2>(make_second_range(byName)), rewriter, price::ExistingPurpose);
}

void RaceGuard::withNewLock() {
  Guarded guarded{};
  for (const SymptomSite &site : sites)
    guarded.nodes.insert(nodeOf(site));
  Rewriter rewriter(proposer.outline);
  guarded.lock = proposer.locks.newLock(regionsOf(guarded), globals, rewriter);
  bool isNested = any_of(sites, [&](const SymptomSite &site) { return proposer.holdsAnyLock(site); });
  addProposal(guarded, rewriter, price::NewLock + (isNested ? price::SplitGuards : 0));
}

static void guardRaces(Proposer &proposer, ArrayRef<SymptomSite> sites) {
  constexpr size_t MostLevels = 3;
  size_t levels = 0;
  for (const SymptomSite &site : sites)
    levels = std::max(levels, std::min(site.nodes.size(), MostLevels));
  for (size_t level = 0; level < levels; ++level)
    for (Grain grain : {Grain::Related, Grain::Function, Grain::Statement}) {
      RaceGuard guard(proposer, sites, level, grain);
      for (const Lock &lock : proposer.locks.known)
        guard.withKnownLock(lock);
      guard.withMemberLocks();
      guard.withNewLock();
    }
}

/// Proposes another lock for a critical section that contains a race.
static void exchangeLock(Proposer &proposer, const Node &taker) {
  std::optional<Lock> wrong = proposer.locks.lockOf(taker);
  const Node *giver = releaserOf(taker);
  if (!wrong || !giver)
    return;
  std::vector<const Node *> section = Region{&taker, giver}.all();
  if (none_of(section, [&](const Node *node) { return proposer.has(proposer.races, *node); }))
    return;
  for (const Lock &lock : proposer.locks.known) {
    if (lock.object == wrong->object ||
        none_of(proposer.races, [&](const SymptomSite &site) { return site.holds(lock); }))
      continue;
    Rewriter rewriter(proposer.outline);
    for (const Node *node : section)
      if (node->is(AcquiresAny | ReleasesAny, wrong->object))
        rewriter.replaceText(node->operation.call,
                             StringRef(node->is(AcquiresAny) ? lock.acquireCode : lock.releaseCode).drop_back().str());
    proposer.addProposal(rewriter, price::ExistingPurpose + 1, "take " + lock.name + " instead of " + wrong->name,
                         taker);
  }
}

/// Returns true if the statement range begins by acquiring the lock, acquires it only there, and does not extend past its release.
static bool isOneSection(Region region, const Lock &lock) {
  auto takes = [&](const Node *node) { return node->is(AcquiresAny, lock.object); };
  if (!takes(region.first) || count_if(region.all(), takes) > 1)
    return false;
  const Node *giver = releaserOf(*region.first);
  return !giver || giver == region.last;
}

/// Proposes one critical section around a statement range that has no data race, but needs to be atomic as a whole, such as a locked check followed by a locked update.
static void joinSteps(Proposer &proposer, Region region, unsigned extra) {
  if (region.roles() & (Creates | Joins | WaitsAtBarrier))
    return;
  bool joinsRounds = any_of(region.all(), [](const Node *node) { return node->isLoop() && node->roles & ~Waits; });
  if (joinsRounds)
    extra += price::WiderSection;
  std::string ending = joinsRounds ? " on, so that others wait for all rounds of a loop" : " on";
  // Penalize a lock around a thread's whole start routine, since that would hide any concurrency bug.
  if (any_of(proposer.outline.program.addressTakenFunctions,
             [&](FunctionId id) { return proposer.outline.bodyOf(id) == region.first->parent; }))
    extra += price::WiderSection;
  auto addProposal = [&](Region whole, const Lock &lock, Rewriter &rewriter, unsigned base) {
    // Skip a range that is a single critical section already. If it lacks its release, proposeMissingUnlocks() adds that.
    if (isOneSection(whole, lock))
      return;
    const Node *start =
        whole.first->is(AcquiresAny, lock.object) && whole.first->next ? whole.first->next : whole.first;
    if (SectionResult made = makeCriticalSection(whole, lock, /*widens=*/true, proposer.outline, rewriter);
        made.wasInserted)
      proposer.addProposal(rewriter, base + extra + priceOf(made),
                           "hold " + lock.name + " without a break from " + quote(start->text) + ending +
                               exceptionsOf(made),
                           *whole.first);
  };
  for (const Lock &lock : proposer.locks.known) {
    Rewriter rewriter(proposer.outline);
    bool isOwn =
        any_of(region.all(), [&](const Node *node) { return node->is(AcquiresAny, lock.object) || node->is(Waits); });
    addProposal(withWholeSections(region, lock), lock, rewriter, isOwn ? price::ExistingPurpose : price::NewPurpose);
  }
  Rewriter rewriter(proposer.outline);
  addProposal(region, proposer.locks.newLock(region, {}, rewriter), rewriter, price::NewLock);
}

static void joinStepsFrom(Proposer &proposer, const Node &first) {
  constexpr unsigned MostSteps = 4;
  unsigned steps = 0;
  for (const Node *last = &first; last && steps < MostSteps && !last->is(Unlocks); last = last->next) {
    if (!last->roles)
      continue;
    if (const Node *giver = last->is(AcquiresAny) ? releaserOf(*last) : nullptr)
      last = giver;
    // Merging two synchronizing statements is the most common fix, so it costs least. One statement costs more, since it only helps if it contains both operations.
    ++steps;
    joinSteps(proposer, {&first, last}, steps == 1 ? 1 : steps - 2);
  }
}

void proposeCriticalSections(Proposer &proposer) {
  // First try locking only the functions that have a racing write. Functions that only read the data may need no lock.
  std::vector<SymptomSite> ofWriters;
  for (const SymptomSite &site : proposer.races)
    if (any_of(proposer.races, [&](const SymptomSite &other) {
          return other.symptom->isWrite && other.nodes.front()->function == site.nodes.front()->function;
        }))
      ofWriters.push_back(site);
  if (ofWriters.size() < proposer.races.size())
    guardRaces(proposer, ofWriters);
  guardRaces(proposer, proposer.races);
  std::map<std::pair<VarId, TypeId>, std::vector<SymptomSite>> byObject;
  for (const SymptomSite &site : proposer.races)
    byObject[{site.symptom->variable, site.symptom->block}].push_back(site);
  if (byObject.size() > 1)
    for (ArrayRef<SymptomSite> sites : make_second_range(byObject))
      guardRaces(proposer, sites);
  for (const Node *node : proposer.nodes) {
    if (node->is(AcquiresAny))
      exchangeLock(proposer, *node);
    if (proposer.races.empty() && node->roles && node->form != Form::Block)
      joinStepsFrom(proposer, *node);
  }
}

} // namespace tenon::seq::sync
