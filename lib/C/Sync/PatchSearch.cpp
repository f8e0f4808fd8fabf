//===- PatchSearch.cpp - Best-first search over combinations of edits -----===//

#include "PatchSearch.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace tenon::seq::sync {

using PatchStatus = Judgement::PatchStatus;

static constexpr Work WorkOfReading = 10 * WorkPerMillisecond, WorkOfByte = 1000;
static constexpr Work WorkForSymptoms = 30 * WorkPerMillisecond;
static constexpr Work WorkOfTrial = 1000 * WorkPerMillisecond, WorkOfProof = 5000 * WorkPerMillisecond;
static constexpr Work WorkOfSearch = 8000 * WorkPerMillisecond, WorkForBetter = 1000 * WorkPerMillisecond;
static constexpr Work NoEnd = UINT64_MAX / 2;
static constexpr unsigned MostDetours = 2, DelayOfDetour = 8;

static uint64_t hashOf(const Draft &draft) {
  return xxh3_64bits(join(draft.texts, "\f")) >> 1;
}

PatchSearch::PatchSearch(const CodeOutline &original, const ThreadSurvey &survey, const SyncOptions &options,
                         const Budget &budget)
    : options(options), budget(budget), judge(original, survey, options, budget),
      workLimit(options.hasTimeLimit ? NoEnd : WorkOfSearch) {
  Draft unchanged;
  for (const SourceFile &file : original.files)
    unchanged.texts.push_back(file.text.str());
  tried.insert(hashOf(unchanged));
  extend({unchanged, symptomKeysOf(original, survey)}, proposeEdits(original, survey, options));
}

void PatchSearch::extend(BaseDraft base, std::vector<Proposal> proposals) {
  if (base.unhelpfulEdits > MostDetours || (options.maxSize && base.draft.changes.size() >= options.maxSize))
    return;
  const BaseDraft &kept = bases.emplace_back(std::move(base));
  statistics.mutations += proposals.size();
  for (Proposal &proposal : proposals) {
    unsigned turn = kept.draft.price / 2 + kept.unhelpfulEdits * DelayOfDetour + proposal.price;
    frontier.emplace(turn, std::pair(&kept, std::move(proposal)));
  }
}

Judgement PatchSearch::judgeWithin(const Draft &draft, Work limit, Work afterFinding) {
  spent += WorkOfReading;
  for (const std::string &text : draft.texts)
    spent += text.size() * WorkOfByte;
  Budget own;
  own.inherit(budget);
  own.onWork = [this, end = spent + limit](Work more) { return (spent += more) < end; };
  return judge.judge(draft, afterFinding, own);
}

static bool hasAllChangesOf(const Draft &draft, const Draft &other) {
  return all_of(other.changes, [&](const std::string &change) { return is_contained(draft.changes, change); });
}

bool PatchSearch::isWorthTrying(const Draft &draft) const {
  return found.size() < options.alternatives ||
         std::pair(std::pair(PatchStatus::Repaired, false), draft.price) < found[options.alternatives - 1].rank();
}

bool PatchSearch::isAcceptable(const Judgement &judgement) {
  if (judgement.patchStatus >= PatchStatus::Faulty)
    return false;
  // Do not reject a candidate as unverified while its goals are unproved, since more work may still verify it.
  bool isGuess = !options.allowsGuess && !judgement.isVerified && judgement.patchStatus != PatchStatus::Unproved;
  if ((!judgement.isTrivial && !isGuess) || options.allowsTrivial)
    return true;
  if (rejectionReason.empty() && judgement.patchStatus == PatchStatus::Repaired)
    rejectionReason = join(judgement.costs, "; ");
  return false;
}

/// Adds a patch to the results, unless it contains all changes of another patch that ranks at least as well.
void PatchSearch::keep(Draft draft, Judgement judgement) {
  FoundPatch fresh{std::move(draft), std::move(judgement)};
  auto outdoes = [](const FoundPatch &a, const FoundPatch &b) {
    return a.rank() <= b.rank() && hasAllChangesOf(b.draft, a.draft);
  };
  if (any_of(found, [&](const FoundPatch &other) { return outdoes(other, fresh); }))
    return;
  erase_if(found, [&](const FoundPatch &other) { return outdoes(fresh, other); });
  bool isMakeshift = fresh.judgement.patchStatus == PatchStatus::Partial || fresh.judgement.isTrivial;
  workLimit = std::min(workLimit, spent + (isMakeshift ? WorkOfSearch : WorkForBetter * options.alternatives));
  auto place = std::ranges::upper_bound(found, fresh.rank(), {}, &FoundPatch::rank);
  found.insert(place, std::move(fresh));
}

void PatchSearch::tryEdit(const BaseDraft &base, const Proposal &proposal) {
  Draft draft = base.draft;
  draft.price += proposal.price;
  if (!isWorthTrying(draft))
    return;
  draft.changes.push_back(proposal.change);
  for (auto [text, edits] : zip(draft.texts, proposal.edits))
    text = applyEdits(text, edits);
  if (!tried.insert(hashOf(draft)).second)
    return;
  ++statistics.candidates;
  Judgement judgement = judgeWithin(draft, WorkOfTrial, WorkForSymptoms);
  if (const SymptomKeys &now = judgement.symptomKeys; !now.empty()) {
    // Extend the candidate with further edits, unless it kept all faults and added new ones. An edit that replaces one fault with another may just have uncovered the next bug.
    bool hasNew = !std::ranges::includes(base.symptomKeys, now), hasAll = std::ranges::includes(now, base.symptomKeys);
    if (!hasNew || !hasAll)
      extend({draft, now, base.unhelpfulEdits + (hasNew || hasAll)}, std::exchange(judgement.proposals, {}));
  }
  if (isAcceptable(judgement))
    keep(std::move(draft), std::move(judgement));
}

std::vector<PatchSearch::FoundPatch> PatchSearch::run() {
  auto hasTime = [&] { return budget.exceeded() == Budget::Limit::None; };
  while (!frontier.empty() && spent < workLimit && hasTime()) {
    auto entry = frontier.extract(frontier.begin());
    tryEdit(*entry.mapped().first, entry.mapped().second);
  }
  hasGivenUp = !frontier.empty() && !options.hasTimeLimit;
  while (!found.empty() && found.front().judgement.patchStatus == PatchStatus::Unproved && hasTime()) {
    Judgement &best = found.front().judgement;
    best = judgeWithin(found.front().draft, options.hasTimeLimit ? NoEnd : WorkOfProof,
                       options.hasTimeLimit ? WorkOfProof : WorkOfTrial);
    if ((best.patchStatus == PatchStatus::Repaired ||
         (best.patchStatus == PatchStatus::Unproved && options.allowsGuess)) &&
        isAcceptable(best))
      break;
    found.erase(found.begin());
  }
  while (!found.empty() && (found.size() > options.alternatives || found.back().quality() != found.front().quality()))
    found.pop_back();
  return std::move(found);
}

} // namespace tenon::seq::sync
