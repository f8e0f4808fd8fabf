//===- SteeredWalks.cpp - Novelty-guided random walks ---------------------===//

#include "tenon/Core/CompiledSteps/SteeredWalks.h"

#include "PackedLayout.h"
#include "ProjectionArchive.h"
#include "StepSampler.h"

#include "llvm/ADT/STLExtras.h"

#include <array>

using namespace llvm;

namespace tenon {

/// Returns the fields that faults depend on. For a deadlock these are the locations. Otherwise they are the monitor's
/// location and the variables that it reads or, if it reads none, those that the steps to ERROR read.
static std::vector<BitField> fieldsOfFaults(const ProgramSystem &system, const PackedLayout &layout, bool isDeadlock) {
  if (isDeadlock)
    return layout.locations;
  BitVector read(system.variables.size());
  auto addReads = [&](const ProgramTransition &transition) {
    for (VariableId id : transition.action.variablesRead())
      read.set(id);
  };
  std::vector<BitField> fields;
  if (system.monitor) {
    for_each(system.monitor->program.transitions, addReads);
    fields.push_back(layout.locations.back());
  }
  if (read.none())
    for (const Program &component : system.components)
      for (const ProgramTransition &transition : component.transitions)
        if (transition.to == ErrorLocation)
          addReads(transition);
  for (VariableId id : read.set_bits())
    append_range(fields, layout.cellsOf(id));
  return fields;
}

class SteeredWalks::WalkState {
public:
  WalkState(const ProgramSystem &system, bool isDeadlock, uint64_t seed)
      : steps(system, planSteps(system, {}), /*stopsAtViolation=*/true), layout(system), wantsDeadlock(isDeadlock),
        randomState(splitMix64(seed)),
        focus(fieldsOfFaults(system, layout, isDeadlock)), surveys{Survey{drawView(focus, 0)},
                                                                   Survey{drawView({}, FewestBits)}} {}

  Work advance(WalkCounts &counts);

  CompiledSteps steps;
  std::optional<StatePath> fault;
  bool isTooWide = false;

private:
  static constexpr unsigned FewestBits = 8;

  /// The archive and the progress of the walks for one projection.
  struct Survey {
    ProjectionArchive archive;
    size_t tried = 0; ///< The next archive entry to start a walk from, when the entries are taken in order.
    uint64_t walks = 0, lastNewEntryWalk = 0; ///< The number of walks, and the index of the last walk that added an entry.

    bool isOver() const {
      constexpr size_t MaxBytes = size_t(12) << 20, LeastWalks = 256;
      return archive.bytes() > MaxBytes || walks - lastNewEntryWalk > LeastWalks + archive.size() / 4;
    }
  };

  uint64_t draw() { return splitMix64(randomState += 0x9E3779B97F4A7C15); }
  size_t below(size_t bound) { return (draw() >> 32) * bound >> 32; }
  ProjectionArchive drawView(ArrayRef<BitField> given, unsigned moreBits);
  size_t chooseStart(Survey &survey);
  uint64_t fingerprintOf(size_t successor);
  uint32_t linkHere(ProjectionArchive &archive);
  void recordFault(const ProjectionArchive &archive, uint32_t last);
  bool step(ProjectionArchive &archive, bool isNew);

  PackedLayout layout;
  bool wantsDeadlock;
  uint64_t randomState;
  std::vector<BitField> focus;
  std::array<Survey, 2> surveys; ///< Two searches that alternate at random. The first one's projection includes `faultFields`.
  std::unique_ptr<NextState::Generator> generator = steps.generator();
  SuccessorBuffer successors{static_cast<unsigned>(layout.words())};

  std::vector<uint64_t> here;
  uint32_t link = 0, depth = 0;
  /// The fingerprints of the steps since `lastArchivedNode`. They are archived only if they lead to an archive entry.
  std::vector<uint64_t> unlinked;
  std::vector<uint32_t> moving, novel; ///< The successors that differ from `currentState`, and those whose projection is new.
  std::vector<std::pair<uint32_t, uint64_t>> changing; ///< The successors whose projection differs from that of `currentState`, with their keys.
};

/// Returns an empty archive for a new projection: the `given` fields, plus about `moreBits` bits of random variables
/// and locations. A large array contributes only one element.
ProjectionArchive SteeredWalks::WalkState::drawView(ArrayRef<BitField> given, unsigned moreBits) {
  std::vector<uint64_t> projection(layout.words());
  projection[layout.startedBit.word] = layout.startedBit.mask;
  for (const BitField &field : given)
    projection[field.word] |= field.mask;
  size_t variables = layout.variables.size();
  for (unsigned tries = 0, added = 0; tries < 2 * moreBits && added < moreBits; ++tries) {
    size_t drawn = below(variables + layout.locations.size());
    ArrayRef<BitField> fields = drawn < variables ? layout.cellsOf(drawn) : layout.locations[drawn - variables];
    if (!fields.empty() && fields.size() * llvm::popcount(fields.front().mask) > moreBits)
      fields = fields.slice(below(fields.size()), 1);
    for (const BitField &field : fields) {
      added += llvm::popcount(field.mask & ~projection[field.word]);
      projection[field.word] |= field.mask;
    }
  }
  return ProjectionArchive(projection);
}

/// Picks the archive entry at which a walk starts. Half of the walks take the entries in order, and the other half take
/// the least visited of a few random entries.
size_t SteeredWalks::WalkState::chooseStart(Survey &survey) {
  constexpr unsigned Rivals = 3;
  ProjectionArchive &archive = survey.archive;
  if (survey.tried < archive.size() && below(2) == 0)
    return survey.tried++;
  size_t best = below(archive.size());
  for (unsigned i = 0; i < Rivals; ++i)
    if (size_t rival = below(archive.size()); archive.entry(rival).visits < archive.entry(best).visits)
      best = rival;
  return best;
}

/// Returns a hash that identifies a successor among those of its state, or 0 for ERROR.
uint64_t SteeredWalks::WalkState::fingerprintOf(size_t successor) {
  if (successors.isError(successor))
    return 0;
  uint64_t hash = 0;
  for (uint64_t word : ArrayRef(successors.vector(successor), here.size()))
    hash = splitMix64(hash ^ word);
  return hash | 1;
}

uint32_t SteeredWalks::WalkState::linkHere(ProjectionArchive &archive) {
  for (uint64_t successor : unlinked)
    link = archive.extend(link, successor);
  unlinked.clear();
  return link;
}

void SteeredWalks::WalkState::recordFault(const ProjectionArchive &archive, uint32_t last) {
  StatePath &path = fault.emplace();
  path.states.append(std::vector<uint64_t>(layout.words()));
  std::vector<uint64_t> way = archive.reversedPath(last);
  for (uint64_t fingerprint : reverse(way)) {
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
bool SteeredWalks::WalkState::step(ProjectionArchive &archive, bool isNew) {
  successors.clear();
  if (isNew)
    generator->expand(here.data(), successors);
  else
    static_cast<StepSampler &>(*generator).sample(here.data(), draw(), successors);
  isTooWide = successors.size() > MaxSuccessors || steps.isIncomplete();
  if (isTooWide)
    return false;
  if (wantsDeadlock && successors.size() == 0 && !steps.mayRest(here.data())) {
    recordFault(archive, linkHere(archive));
    return false;
  }
  moving.clear();
  changing.clear();
  novel.clear();
  uint64_t ownKey = archive.keyOf(here.data());
  for (uint32_t i = 0; i < successors.size(); ++i) {
    if (successors.isError(i) && !wantsDeadlock) {
      recordFault(archive, archive.extend(linkHere(archive), fingerprintOf(i)));
      return false;
    }
    ArrayRef<uint64_t> there(successors.vector(i), here.size());
    if (successors.isError(i) || there.equals(here) ||
        (!moving.empty() && there.equals({successors.vector(moving.back()), here.size()})))
      continue;
    moving.push_back(i);
    if (uint64_t key = archive.keyOf(there.data()); key != ownKey) {
      archive.prefetchSlot(key);
      changing.emplace_back(i, key);
    }
  }
  for (auto [i, key] : changing)
    if (archive.visit(key, successors.vector(i), depth + 1,
                      [&, i = i] { return archive.extend(linkHere(archive), fingerprintOf(i)); }))
      novel.push_back(i);
  if (moving.empty())
    return false;
  const std::vector<uint32_t> &best = novel.empty() ? moving : novel;
  uint32_t taken = best[below(best.size())];
  unlinked.push_back(fingerprintOf(taken));
  std::copy_n(successors.vector(taken), here.size(), here.begin());
  ++depth;
  return true;
}

Work SteeredWalks::WalkState::advance(WalkCounts &counts) {
  constexpr size_t ShortestPatience = 2, Doublings = 8;
  bool isFocused = below(3) != 0;
  Survey &survey = surveys[isFocused ? 0 : 1];
  if (survey.isOver())
    survey = {drawView(isFocused ? ArrayRef(focus) : ArrayRef<BitField>(), FewestBits << below(4))};
  ProjectionArchive &archive = survey.archive;
  size_t start = chooseStart(survey);
  bool isNew = !std::exchange(archive.entry(start).wasWalkStart, true);
  here.assign(archive.state(start).begin(), archive.state(start).end());
  link = archive.entry(start).link;
  depth = archive.entry(start).depth;
  unlinked.clear();
  ++archive.entry(start).visits;
  ++survey.walks;
  ++counts.walks;
  // A walk ends after this many steps without a new projection. The limit is a random power of two, and each doubling
  // halves its probability, so each limit gets the same total work.
  size_t patience = ShortestPatience << llvm::countr_zero(1 + below(size_t(1) << Doublings));
  Work work = 200;
  bool goesOn = true;
  for (size_t idle = 0; goesOn && idle < patience && work < WorkPerMillisecond; ++idle) {
    goesOn = step(archive, isNew);
    ++counts.steps;
    work += (isNew ? 2 : 1) * steps.workOfState() + (10 + here.size()) * successors.size() + 30 * moving.size() +
            200 * novel.size() + std::exchange(successors.reductionWork, 0);
    isNew = !novel.empty();
    if (isNew) {
      idle = 0;
      survey.lastNewEntryWalk = survey.walks;
    }
  }
  counts.depth = std::max<uint64_t>(counts.depth, depth);
  return work;
}

SteeredWalks::SteeredWalks(const ProgramSystem &system, bool wantsDeadlock, uint64_t seed)
    : walkState(std::make_unique<WalkState>(system, wantsDeadlock, seed)) {}
SteeredWalks::~SteeredWalks() = default;

Work SteeredWalks::advance(WalkCounts &counts) {
  return walkState->advance(counts);
}

bool SteeredWalks::isFinished() const {
  return walkState->fault || walkState->isTooWide;
}

const std::optional<StatePath> &SteeredWalks::fault() const {
  return walkState->fault;
}

const CompiledSteps &SteeredWalks::steps() const {
  return walkState->steps;
}

} // namespace tenon
