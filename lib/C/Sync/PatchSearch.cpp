//===- PatchSearch.cpp - Best-first search over combinations of edits -----===//

#include "PatchSearch.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::seq::sync {

using PatchStatus = Judgement::PatchStatus;

static constexpr Work UnlimitedWork = UINT64_MAX / 2;

static uint64_t hashOf(const CandidatePatch &draft) {
  return xxh3_64bits(join(draft.fileTexts, "\f")) >> 1;
}

PatchSearch::PatchSearch(const CodeOutline &original, const ThreadSurvey &survey, const SyncRepairOptions &options,
                         const Budget &budget)
    : options(options), budget(budget), judge(original, survey, options, budget),
      workLimit(options.hasTimeLimit ? UnlimitedWork : tuning::WorkToFindFirstSyncPatch) {
  CandidatePatch unchanged;
  for (const SourceFile &file : original.files)
    unchanged.fileTexts.push_back(file.text.str());
  triedTextHashes.insert(hashOf(unchanged));
  enqueueProposals({unchanged, symptomKeysOf(original, survey)}, proposeEdits(original, survey, options));
}

void PatchSearch::enqueueProposals(ParentPatch base, std::vector<Proposal> proposals) {
  if (base.unhelpfulEditCount > tuning::MaxUnhelpfulSyncEdits ||
      (options.maxEditsPerPatch && base.patch.changeDescriptions.size() >= options.maxEditsPerPatch))
    return;
  const ParentPatch &kept = parentPatches.emplace_back(std::move(base));
  statistics.mutations += proposals.size();
  for (Proposal &proposal : proposals) {
    unsigned turn =
        kept.patch.price / 2 + kept.unhelpfulEditCount * tuning::PenaltyPerUnhelpfulSyncEdit + proposal.price;
    frontier.emplace(turn, std::pair(&kept, std::move(proposal)));
  }
}

Judgement PatchSearch::judgeWithWorkLimit(const CandidatePatch &draft, Work limit, Work afterFinding) {
  spentWork += tuning::WorkToParseSyncPatch;
  for (const std::string &text : draft.fileTexts)
    spentWork += text.size() * tuning::WorkPerByteOfSyncPatch;
  Budget own;
  own.inherit(budget);
  own.onWork = [this, end = spentWork + limit](Work more) { return (spentWork += more) < end; };
  return judge.judge(draft, afterFinding, own);
}

static bool hasAllChangesOf(const CandidatePatch &draft, const CandidatePatch &other) {
  return all_of(other.changeDescriptions,
                [&](const std::string &change) { return is_contained(draft.changeDescriptions, change); });
}

bool PatchSearch::isWorthTrying(const CandidatePatch &draft) const {
  return foundPatches.size() < options.maxAlternatives ||
         std::pair(std::pair(PatchStatus::Repaired, false), draft.price) <
             foundPatches[options.maxAlternatives - 1].rank();
}

bool PatchSearch::isAcceptable(const Judgement &judgement) {
  if (judgement.patchStatus >= PatchStatus::StillFaulty)
    return false;
  // Do not reject a candidate as unverified while its goals are unproved, since more work may still verify it.
  bool isGuess =
      !options.allowsUnverifiedPatch && !judgement.isVerified && judgement.patchStatus != PatchStatus::Unproved;
  if ((!judgement.isTrivial && !isGuess) || options.allowsTrivialPatch)
    return true;
  if (rejectionReason.empty() && judgement.patchStatus == PatchStatus::Repaired)
    rejectionReason = join(judgement.drawbacks, "; ");
  return false;
}

/// Adds a patch to the results, unless it contains all changes of another patch that ranks at least as well.
void PatchSearch::addFoundPatch(CandidatePatch draft, Judgement judgement) {
  FoundPatch fresh{std::move(draft), std::move(judgement)};
  auto outdoes = [](const FoundPatch &a, const FoundPatch &b) {
    return a.rank() <= b.rank() && hasAllChangesOf(b.patch, a.patch);
  };
  if (any_of(foundPatches, [&](const FoundPatch &other) { return outdoes(other, fresh); }))
    return;
  erase_if(foundPatches, [&](const FoundPatch &other) { return outdoes(fresh, other); });
  bool isMakeshift = fresh.judgement.patchStatus == PatchStatus::PartlyRepaired || fresh.judgement.isTrivial;
  workLimit =
      std::min(workLimit, spentWork + (isMakeshift ? tuning::WorkToFindFirstSyncPatch
                                                   : tuning::WorkPerAlternativeSyncPatch * options.maxAlternatives));
  auto place = std::ranges::upper_bound(foundPatches, fresh.rank(), {}, &FoundPatch::rank);
  foundPatches.insert(place, std::move(fresh));
}

void PatchSearch::tryEdit(const ParentPatch &base, const Proposal &proposal) {
  CandidatePatch draft = base.patch;
  draft.price += proposal.price;
  if (!isWorthTrying(draft))
    return;
  draft.changeDescriptions.push_back(proposal.description);
  for (auto [text, edits] : zip(draft.fileTexts, proposal.edits))
    text = applyEdits(text, edits);
  if (!triedTextHashes.insert(hashOf(draft)).second)
    return;
  ++statistics.candidates;
  Judgement judgement = judgeWithWorkLimit(draft, tuning::WorkToCheckSyncPatch, tuning::WorkForMoreFaultsOfSyncPatch);
  if (const SymptomKeys &now = judgement.symptomKeys; !now.empty()) {
    // Extend the candidate with further edits, unless it kept all faults and added new ones. An edit that replaces one
    // fault with another may just have uncovered the next bug.
    bool hasNew = !std::ranges::includes(base.symptomKeys, now), hasAll = std::ranges::includes(now, base.symptomKeys);
    if (!hasNew || !hasAll)
      enqueueProposals({draft, now, base.unhelpfulEditCount + (hasNew || hasAll)},
                       std::exchange(judgement.proposals, {}));
  }
  if (isAcceptable(judgement))
    addFoundPatch(std::move(draft), std::move(judgement));
}

std::vector<PatchSearch::FoundPatch> PatchSearch::run() {
  auto hasTime = [&] { return budget.exceeded() == Budget::Limit::None; };
  while (!frontier.empty() && spentWork < workLimit && hasTime()) {
    auto entry = frontier.extract(frontier.begin());
    tryEdit(*entry.mapped().first, entry.mapped().second);
  }
  hasGivenUp = !frontier.empty() && !options.hasTimeLimit;
  while (!foundPatches.empty() && foundPatches.front().judgement.patchStatus == PatchStatus::Unproved && hasTime()) {
    Judgement &best = foundPatches.front().judgement;
    best = judgeWithWorkLimit(foundPatches.front().patch,
                              options.hasTimeLimit ? UnlimitedWork : tuning::WorkToProveSyncPatch,
                              options.hasTimeLimit ? tuning::WorkToProveSyncPatch : tuning::WorkToCheckSyncPatch);
    if ((best.patchStatus == PatchStatus::Repaired ||
         (best.patchStatus == PatchStatus::Unproved && options.allowsUnverifiedPatch)) &&
        isAcceptable(best))
      break;
    foundPatches.erase(foundPatches.begin());
  }
  while (!foundPatches.empty() && (foundPatches.size() > options.maxAlternatives ||
                                   foundPatches.back().quality() != foundPatches.front().quality()))
    foundPatches.pop_back();
  return std::move(foundPatches);
}

} // namespace tenon::seq::sync
