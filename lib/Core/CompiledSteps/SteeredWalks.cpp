//===- SteeredWalks.cpp - Novelty-guided random walks ---------------------===//

#include "tenon/Core/CompiledSteps/SteeredWalks.h"

#include "PackedLayout.h"
#include "ProjectionArchive.h"
#include "StepSampler.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"

#include <array>

using namespace llvm;

namespace tenon {

/// Returns the fields that faults depend on. For a deadlock these are the locations. Otherwise they are the monitor's
/// location and the variables that it reads or, if it reads none, those that the steps to ERROR read.
static std::vector<BitField> faultRelevantFields(const ProgramSystem &system, const PackedLayout &layout,
                                                 bool isDeadlock) {
  if (isDeadlock)
    return layout.locationFields;
  BitVector read(system.variables.size());
  auto addReads = [&](const ProgramTransition &transition) {
    for (VariableId id : transition.action.variablesRead())
      read.set(id);
  };
  std::vector<BitField> fields;
  if (system.monitor) {
    for_each(system.monitor->program.transitions, addReads);
    fields.push_back(layout.locationFields.back());
  }
  if (read.none())
    for (const Program &component : system.components)
      for (const ProgramTransition &transition : component.transitions)
        if (transition.to == ErrorLocation)
          addReads(transition);
  for (VariableId id : read.set_bits())
    append_range(fields, layout.fieldsOf(id));
  return fields;
}

class SteeredWalks::WalkState {
public:
  WalkState(const ProgramSystem &system, bool isDeadlock, uint64_t seed)
      : steps(system, planSteps(system, {}), /*stopsAtViolation=*/true), layout(system), wantsDeadlock(isDeadlock),
        randomState(splitMix64(seed)), faultFields(faultRelevantFields(system, layout, isDeadlock)),
        projectionSearches{ProjectionSearch{makeRandomProjection(faultFields, 0)},
                           ProjectionSearch{makeRandomProjection({}, tuning::MinWalkProjectionBits)}} {}

  Work takeOneWalk(WalkCounts &counts);

  CompiledSteps steps;
  std::optional<StatePath> pathToFault;
  bool exceedsLimits = false;

private:
  /// The archive and the progress of the walks for one projection.
  struct ProjectionSearch {
    ProjectionArchive archive;
    size_t nextStartEntry = 0; ///< The next archive entry to start a walk from, when the entries are taken in order.
    uint64_t walkCount = 0,
             lastNewEntryWalk = 0; ///< The number of walks, and the index of the last walk that added an entry.

    bool isFullOrStalled() const {
      return archive.bytes() > tuning::MaxWalkArchiveBytes ||
             walkCount - lastNewEntryWalk > tuning::MinFruitlessWalksPerProjection + archive.size() / 4;
    }
  };

  uint64_t randomWord() { return splitMix64(randomState += 0x9E3779B97F4A7C15); }
  size_t randomBelow(size_t bound) { return (randomWord() >> 32) * bound >> 32; }
  ProjectionArchive makeRandomProjection(ArrayRef<BitField> given, unsigned moreBits);
  size_t chooseStartEntry(ProjectionSearch &search);
  uint64_t fingerprintOf(size_t successor);
  uint32_t archiveCurrentPath(ProjectionArchive &archive);
  void recordFault(const ProjectionArchive &archive, uint32_t last);
  bool takeStep(ProjectionArchive &archive, bool isNew);

  PackedLayout layout;
  bool wantsDeadlock;
  uint64_t randomState;
  std::vector<BitField> faultFields;
  std::array<ProjectionSearch, 2>
      projectionSearches; ///< Two searches that alternate at random. The first one's projection includes `faultFields`.
  std::unique_ptr<NextState::Generator> generator = steps.generator();
  SuccessorBuffer successors{static_cast<unsigned>(layout.words())};

  std::vector<uint64_t> currentState;
  uint32_t lastArchivedNode = 0, depth = 0;
  /// The fingerprints of the steps since `lastArchivedNode`. They are archived only if they lead to an archive entry.
  std::vector<uint64_t> unarchivedSteps;
  std::vector<uint32_t> nonLoopSuccessors,
      novelSuccessors; ///< The successors that differ from `currentState`, and those whose projection is new.
  std::vector<std::pair<uint32_t, uint64_t>>
      successorsWithOtherKey; ///< The successors whose projection differs from that of `currentState`, with their keys.
};

/// Returns an empty archive for a new projection: the `given` fields, plus about `moreBits` bits of random variables
/// and locations. A large array contributes only one element.
ProjectionArchive SteeredWalks::WalkState::makeRandomProjection(ArrayRef<BitField> given, unsigned moreBits) {
  std::vector<uint64_t> projection(layout.words());
  projection[layout.startedBit.word] = layout.startedBit.mask;
  for (const BitField &field : given)
    projection[field.word] |= field.mask;
  size_t variables = layout.variables.size();
  for (unsigned tries = 0, added = 0; tries < 2 * moreBits && added < moreBits; ++tries) {
    size_t drawn = randomBelow(variables + layout.locationFields.size());
    ArrayRef<BitField> fields = drawn < variables ? layout.fieldsOf(drawn) : layout.locationFields[drawn - variables];
    if (!fields.empty() && fields.size() * llvm::popcount(fields.front().mask) > moreBits)
      fields = fields.slice(randomBelow(fields.size()), 1);
    for (const BitField &field : fields) {
      added += llvm::popcount(field.mask & ~projection[field.word]);
      projection[field.word] |= field.mask;
    }
  }
  return ProjectionArchive(projection);
}

/// Picks the archive entry at which a walk starts. Half of the walks take the entries in order, and the other half take
/// the least visited of a few random entries.
size_t SteeredWalks::WalkState::chooseStartEntry(ProjectionSearch &search) {
  ProjectionArchive &archive = search.archive;
  if (search.nextStartEntry < archive.size() && randomBelow(2) == 0)
    return search.nextStartEntry++;
  size_t best = randomBelow(archive.size());
  for (unsigned i = 0; i < tuning::ExtraWalkStartCandidates; ++i)
    if (size_t candidate = randomBelow(archive.size());
        archive.entry(candidate).visitCount < archive.entry(best).visitCount)
      best = candidate;
  return best;
}

/// Returns a hash that identifies a successor among those of its state, or 0 for ERROR.
uint64_t SteeredWalks::WalkState::fingerprintOf(size_t successor) {
  if (successors.isError(successor))
    return 0;
  uint64_t hash = 0;
  for (uint64_t word : ArrayRef(successors.vector(successor), currentState.size()))
    hash = splitMix64(hash ^ word);
  return hash | 1;
}

uint32_t SteeredWalks::WalkState::archiveCurrentPath(ProjectionArchive &archive) {
  for (uint64_t successor : unarchivedSteps)
    lastArchivedNode = archive.extendPath(lastArchivedNode, successor);
  unarchivedSteps.clear();
  return lastArchivedNode;
}

void SteeredWalks::WalkState::recordFault(const ProjectionArchive &archive, uint32_t last) {
  StatePath &path = pathToFault.emplace();
  path.states.append(std::vector<uint64_t>(layout.words()));
  std::vector<uint64_t> fingerprints = archive.reversedPath(last);
  for (uint64_t fingerprint : reverse(fingerprints)) {
    successors.clear();
    generator->expand(path.states.back().data(), successors);
    size_t taken = 0;
    while (taken + 1 < successors.size() && fingerprintOf(taken) != fingerprint)
      ++taken;
    assert(fingerprintOf(taken) == fingerprint && "a sample has only successors that the state has");
    path.actions.push_back(successors.action(taken));
    if (!successors.isError(taken))
      path.states.append(ArrayRef(successors.vector(taken), layout.words()));
  }
}

/// Records successors of the current state in the archive, and moves to one, preferably with a new projection. Returns
/// false if the walk ends. If the state `isNew`, all successors are generated, since they are likely to be new too.
/// Otherwise only a few random ones are generated.
bool SteeredWalks::WalkState::takeStep(ProjectionArchive &archive, bool isNew) {
  successors.clear();
  if (isNew)
    generator->expand(currentState.data(), successors);
  else
    static_cast<StepSampler &>(*generator).sample(currentState.data(), randomWord(), successors);
  exceedsLimits = successors.size() > MaxSuccessors || steps.isIncomplete();
  if (exceedsLimits)
    return false;
  if (wantsDeadlock && successors.size() == 0 && !steps.mayRest(currentState.data())) {
    recordFault(archive, archiveCurrentPath(archive));
    return false;
  }
  nonLoopSuccessors.clear();
  successorsWithOtherKey.clear();
  novelSuccessors.clear();
  uint64_t ownKey = archive.keyOf(currentState.data());
  for (uint32_t i = 0; i < successors.size(); ++i) {
    if (successors.isError(i) && !wantsDeadlock) {
      recordFault(archive, archive.extendPath(archiveCurrentPath(archive), fingerprintOf(i)));
      return false;
    }
    ArrayRef<uint64_t> there(successors.vector(i), currentState.size());
    if (successors.isError(i) || there.equals(currentState) ||
        (!nonLoopSuccessors.empty() &&
         there.equals({successors.vector(nonLoopSuccessors.back()), currentState.size()})))
      continue;
    nonLoopSuccessors.push_back(i);
    if (uint64_t key = archive.keyOf(there.data()); key != ownKey) {
      archive.prefetchSlot(key);
      successorsWithOtherKey.emplace_back(i, key);
    }
  }
  for (auto [i, key] : successorsWithOtherKey)
    if (archive.recordState(key, successors.vector(i), depth + 1,
                            [&, i = i] { return archive.extendPath(archiveCurrentPath(archive), fingerprintOf(i)); }))
      novelSuccessors.push_back(i);
  if (nonLoopSuccessors.empty())
    return false;
  const std::vector<uint32_t> &best = novelSuccessors.empty() ? nonLoopSuccessors : novelSuccessors;
  uint32_t taken = best[randomBelow(best.size())];
  unarchivedSteps.push_back(fingerprintOf(taken));
  std::copy_n(successors.vector(taken), currentState.size(), currentState.begin());
  ++depth;
  return true;
}

Work SteeredWalks::WalkState::takeOneWalk(WalkCounts &counts) {
  bool isFocused = randomBelow(3) != 0;
  ProjectionSearch &search = projectionSearches[isFocused ? 0 : 1];
  if (search.isFullOrStalled())
    search = {makeRandomProjection(isFocused ? ArrayRef(faultFields) : ArrayRef<BitField>(),
                                   tuning::MinWalkProjectionBits << randomBelow(4))};
  ProjectionArchive &archive = search.archive;
  size_t start = chooseStartEntry(search);
  bool isNew = !std::exchange(archive.entry(start).wasWalkStart, true);
  currentState.assign(archive.state(start).begin(), archive.state(start).end());
  lastArchivedNode = archive.entry(start).pathNode;
  depth = archive.entry(start).depth;
  unarchivedSteps.clear();
  ++archive.entry(start).visitCount;
  ++search.walkCount;
  ++counts.walks;
  // A walk ends after this many steps without a new projection. The limit is a random power of two, and each doubling
  // halves its probability, so each limit gets the same total work.
  size_t patience = tuning::MinFruitlessWalkSteps
                    << llvm::countr_zero(1 + randomBelow(size_t(1) << tuning::MaxFruitlessWalkDoublings));
  Work work = 200;
  bool continues = true;
  for (size_t idle = 0; continues && idle < patience && work < WorkPerMillisecond; ++idle) {
    continues = takeStep(archive, isNew);
    ++counts.steps;
    work += (isNew ? 2 : 1) * steps.workOfState() + (10 + currentState.size()) * successors.size() +
            30 * nonLoopSuccessors.size() + 200 * novelSuccessors.size() + std::exchange(successors.reductionWork, 0);
    isNew = !novelSuccessors.empty();
    if (isNew) {
      idle = 0;
      search.lastNewEntryWalk = search.walkCount;
    }
  }
  counts.depth = std::max<uint64_t>(counts.depth, depth);
  return work;
}

SteeredWalks::SteeredWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed)
    : walkState(std::make_unique<WalkState>(system, wantsDeadlock, seed)) {}
SteeredWalks::~SteeredWalks() = default;

Work SteeredWalks::takeOneWalk(WalkCounts &counts) {
  return walkState->takeOneWalk(counts);
}

bool SteeredWalks::isFinished() const {
  return walkState->pathToFault || walkState->exceedsLimits;
}

const std::optional<StatePath> &SteeredWalks::pathToFault() const {
  return walkState->pathToFault;
}

const CompiledSteps &SteeredWalks::steps() const {
  return walkState->steps;
}

} // namespace tenon
