//===- Claims.cpp - What Tenon can prove about a repair -------------------===//

#include "Claims.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// All claims about one goal get the work of so many whole systems.
static constexpr uint64_t WorkOfClaims = 8 * WholeSystemWork;

std::optional<ClaimProver::Explored> ClaimProver::explore(StringRef property, Lowering &lowering) {
  std::unique_ptr<StateSpace> space = regret.spaceFor(terms.system, property, lowering, /*showsStores=*/true);
  if (!space)
    return std::nullopt;
  std::optional<StateId> count = exploreWhole(*space, WholeSystemWork);
  // To read a text again takes about as long as this part of a whole system.
  work += space->work + WholeSystemWork / 100;
  if (!count)
    return std::nullopt;
  return Explored{std::move(space), BitVector(*count, true), {}};
}

bool ClaimProver::isExplored() {
  if (watched)
    return !watched->empty();
  watched.emplace();
  for (const std::string &property : terms.properties) {
    std::optional<Explored> one = explore(property, faulty.lowering());
    if (!one) {
      watched->clear();
      return false;
    }
    one->good = goodStatesOf(*one->space, one->all.size(), terms.ending);
    watched->push_back(std::move(*one));
  }
  return true;
}

bool ClaimProver::canProve() {
  return work < WorkOfClaims && isExplored();
}

bool ClaimProver::hasGoodRuns() const {
  return !terms.isVacuous && all_of(*watched, [](const Explored &one) { return one.good.any(); });
}

RunInclusion ClaimProver::compare(const Explored &repaired, Demand demand) {
  LabelTable &labels = *repaired.space->labels;
  // Each rule of synchronization has its own label, whose number an edit may change.
  DenseSet<LabelId> known;
  for (LabelId action : make_first_range(watched->front().space->partners))
    known.insert(labels.plain(action));
  DenseMap<LabelId, LabelId> seenAs;
  auto view = [&](const StateSpace::Edge &edge) {
    if (edge.label == LabelTable::Tau || (demand.isAboutWaiting && edge.isQuiet))
      return LabelTable::Tau;
    auto [entry, isNew] = seenAs.try_emplace(edge.label, LabelTable::Tau);
    // Stores are no actions of the faulty model, and neither is taking a message out of a new buffer.
    if (isNew && !is_contained(demand.exempt, lastWordOf(labels.path(edge.action))) &&
        (!(demand.isAboutWaiting || demand.ignoresStores) || known.contains(labels.plain(edge.action))))
      entry->second = labels.plain(labels.scope(edge.action) != 0 ? edge.action : edge.label);
    return entry->second;
  };
  std::vector<Lts> before;
  for (const Explored &one : *watched) {
    before.push_back(runsOf(*one.space, demand.hasBadRuns ? one.all : one.good, view, demand.isAboutWaiting));
    work += before.back().transitionCount();
  }
  Lts after = runsOf(*repaired.space, repaired.all, view, /*uninterrupted=*/false);
  return findLostRun(before, after, work, work + WholeSystemWork);
}

std::string ClaimProver::proveClaim(const Revision &revision, const Explored &repaired) {
  switch (revision.repair.kind) {
  case RepairKind::Synchronization:
    if (!compare(repaired, {revision.exempt, /*isAboutWaiting=*/true}).holds())
      return "";
    return "each thread computes what it did, and the good runs in which none is interrupted are kept";
  case RepairKind::Condition:
    // To keep all good runs says nothing if they are not known, if there are none, or if the edit only lets a step go
    // without waiting.
    if (!terms.hasAskedGoal || !hasGoodRuns() || !compare(repaired, {}).holds() ||
        (!terms.failsByStep && !compare(repaired, {.hasBadRuns = true}).lost))
      return "";
    return "all good runs are kept";
  case RepairKind::Slip: {
    auto isKeptWithout = [&](ArrayRef<std::string> words) { return compare(repaired, {words}).holds(); };
    // Of two steps that change places, one was misplaced.
    if (revision.has(EditKind::Exchange) ? none_of(revision.exempt, isKeptWithout) : !isKeptWithout(revision.exempt))
      return "";
    return revision.evidence + ", and the good runs are kept apart from this";
  }
  case RepairKind::Hole:
  case RepairKind::Guess:
    return "";
  }
  llvm_unreachable("all kinds are listed");
}

void ClaimProver::vouch(Revision &revision, Lowering &version) {
  std::optional<Explored> repaired = canProve() ? explore("", version) : std::nullopt;
  std::string claim = repaired ? proveClaim(revision, *repaired) : "";
  if (claim.empty())
    revision.repair.kind = RepairKind::Guess;
  else
    revision.repair.grounds = {claim};
}

std::string ClaimProver::describeDoubt(Lowering &version) {
  std::optional<Explored> repaired = isExplored() ? explore("", version) : std::nullopt;
  if (repaired && !hasGoodRuns())
    return "no run of the faulty model is good, so none shows what was meant";
  RunInclusion kept{/*isDecided=*/false, std::nullopt};
  for (bool ignoresStores : {true, false}) {
    if (repaired)
      kept = compare(*repaired, {.ignoresStores = ignoresStores});
    if (kept.lost)
      return formatv("it {0} the {1}run {2}",
                     ignoresStores || repaired->space->sharedProviders == 0 ? "loses" : "stores something else in",
                     terms.hasAllGoals ? "good " : "", describeRun({false, *kept.lost}, *repaired->space->labels));
  }
  return kept.isDecided ? "it keeps the good runs, but nothing shows that it is the change that was meant"
                        : "there are too many states or values to show that it keeps the good runs";
}

std::vector<std::string> ClaimProver::doubtsAbout(const FoundRepair &guess, Lowering &version,
                                                  const RepairSettings &settings) {
  std::vector<std::string> doubts{describeDoubt(version)};
  if (!guess.changes.empty())
    doubts.push_back(formatv("to choose the place yourself, write `??` in {0} or wherever you suspect the fault",
                             settings.nameOfLine(guess.changes.front().line, faulty.text())));
  return doubts;
}

} // namespace tenon
