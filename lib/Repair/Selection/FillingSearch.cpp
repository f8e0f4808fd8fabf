//===- FillingSearch.cpp - The search for fillings of holes ---------------===//

#include "FillingSearch.h"

#include "RepairLog.h"
#include "ReportedRuns.h"
#include "TrivialFillings.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class FillingSearch {
public:
  FillingSearch(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings, const Budget &budget)
      : sketch(sketch), judge(judge), settings(settings), budget(budget), definitionGraph(*sketch.draft) {}

  FillingSearchResult run() {
    for (; currentTotalSize <= sketch.holes.size() * Fillings::MaxSize && !shouldStop(); ++currentTotalSize)
      fillRemainingHoles(currentTotalSize);
    for (const Candidate &candidate : bestCandidates) {
      std::optional<RunDifference> run =
          result.fillings.empty() ? std::nullopt : differenceToReport(bestCandidates.front(), candidate);
      std::string difference;
      if (run)
        difference = (run->isOnlyInFirst ? "cannot begin with " : "can begin with ") +
                     describeRun({false, run->steps}, *settings.sema.labels);
      if (run || result.fillings.empty())
        result.fillings.push_back({candidate.texts, candidate.flaws.descriptions, difference});
    }
    return result;
  }

private:
  struct Candidate {
    HoleFilling texts;
    unsigned size;
    std::unique_ptr<ModelVersion> version;
    std::vector<std::unique_ptr<StateSpace>> spaces = {};
    FillingFlaws flaws = {};

    auto rank() const { return std::pair(flaws.rank(), size); }
  };

  bool shouldStop() const {
    if (isBudgetExceeded || judge.work > tuning::MaxFillingSearchWork)
      return true;
    // Stop early if nothing compiles, which means that the model has an error outside the holes.
    if (bestCandidates.empty())
      return (result.compiledCount == 0 && judge.work > tuning::WorkForAlternativeFillings) ||
             (!result.trivialFillingNote.empty() && judge.work - workWhenBestFound > tuning::WorkForBetterFilling);
    const Candidate &best = bestCandidates.front();
    bool mayBeBeaten = best.size == currentTotalSize || best.flaws.faultCount + best.flaws.deadCodeCount > 0;
    return judge.work - workWhenBestFound >
           (mayBeBeaten ? tuning::WorkForBetterFilling : tuning::WorkForAlternativeFillings);
  }

  /// Tries all combinations of texts for the remaining holes whose sizes add up to `rest`.
  void fillRemainingHoles(unsigned rest) {
    size_t hole = currentFilling.size();
    ++judge.work;
    if (hole == sketch.holes.size())
      return tryCurrentFilling();
    bool isLast = hole + 1 == sketch.holes.size();
    size_t reserved =
        count_if(drop_begin(sketch.holes, hole + 1), [](Fillings &later) { return later.candidatesOfSize(0).empty(); });
    for (unsigned own = isLast ? rest : 0; own + reserved <= rest && !shouldStop(); ++own)
      for (const Fillings::Candidate &text : sketch.holes[hole].candidatesOfSize(own)) {
        if (shouldStop() ||
            any_of(currentFilling, [&](const Fillings::Candidate *earlier) { return isIllFormed.lookup(earlier); }))
          return;
        if (isIllFormed.lookup(&text) || (text.isTrivial && !result.trivialFillingNote.empty()))
          continue;
        currentFilling.push_back(&text);
        fillRemainingHoles(rest - own);
        currentFilling.pop_back();
      }
  }

  std::unique_ptr<ModelVersion> versionWith(ArrayRef<SourceEdit> edits) {
    auto version = std::make_unique<ModelVersion>(*sketch.draft, definitionGraph, edits, settings, budget,
                                                  tuning::FillingQuickCheckWork);
    judge.work += tuning::WorkPerCompiledFilling + version->work;
    return version;
  }

  void tryCurrentFilling() {
    std::vector<SourceEdit> edits;
    for (auto [hole, text] : enumerate(currentFilling))
      edits.push_back(sketch.editOfDraft(hole, *text));
    Candidate candidate{currentFilling, currentTotalSize, versionWith(edits)};
    // If the combination does not compile, test each text alone in the draft. Those that fail there are not tried
    // again.
    if (!candidate.version->lowering() && edits.size() > 1)
      for (auto [text, edit] : zip(currentFilling, edits))
        if (!isIllFormed.contains(text))
          isIllFormed[text] = !versionWith(edit)->lowering();
    StringRef outcome =
        quickCheck(candidate) ? proveAndKeepIfAmongBest(std::move(candidate)) : "it misses a goal, or does not compile";
    logRepair([&] {
      std::string line = "filling";
      for (const Fillings::Candidate *text : currentFilling)
        line += " `" + text->text + "`";
      return line + ": " + outcome.str();
    });
    budget.progress({.text = std::to_string(++result.triedCount) + " fillings tried"});
    isBudgetExceeded = budget.exceeded() != Budget::Limit::None;
  }

  /// Checks a candidate quickly. If no goal is refuted, computes its flaws and returns true.
  bool quickCheck(Candidate &candidate) {
    Lowering *lowering = candidate.version->lowering();
    bool passes = lowering && !judge.hasBadRun(*lowering);
    if (passes)
      candidate.spaces = judge.spacesOf(*lowering);
    passes = passes && !judge.violatesOtherGoal(*lowering);
    // Check again for errors, since some appear only when the judge lowers the model.
    if (!candidate.version->lowering())
      return false;
    ++result.compiledCount;
    if (!passes)
      return false;
    for (const std::unique_ptr<StateSpace> &space : candidate.spaces)
      if (space)
        judge.addFlaws(*space, candidate.flaws);
    candidate.flaws.deadCodeCount += count_if(candidate.texts, std::mem_fn(&Fillings::Candidate::skipsCode));
    return true;
  }

  /// Returns a shortest run that only one of the two candidates has. Sets `onlyAdds` if that candidate is `second`, and
  /// it also has all runs of `first` up to about that length.
  std::optional<RunDifference> differenceOf(const Candidate &first, const Candidate &second, bool &onlyAdds) {
    for (auto [one, other] : zip(first.spaces, second.spaces)) {
      if (!one || !other)
        continue;
      std::optional<RunDifference> run = shortestDifference(*one, *other, 4 * tuning::FillingQuickCheckWork);
      judge.work += std::min(other->work, 4 * tuning::FillingQuickCheckWork);
      if (run) {
        onlyAdds = !run->isOnlyInFirst &&
                   compareRuns(*one, *other, run->steps.size() + RunCounts::DefaultRunLength).lostRunCount == 0;
        return run;
      }
    }
    return std::nullopt;
  }

  /// Like differenceOf(), but compares only actions if one candidate's state space omits stores to a variable that it
  /// never reads.
  std::optional<RunDifference> differenceToReport(const Candidate &first, const Candidate &second) const {
    Lowering *left = first.version->lowering(), *right = second.version->lowering();
    auto between = [](const std::unique_ptr<StateSpace> &one, const std::unique_ptr<StateSpace> &other) {
      return one && other ? shortestDifference(*one, *other, 4 * tuning::FillingQuickCheckWork) : std::nullopt;
    };
    for (auto [i, system, one, other] : enumerate(judge.systems, first.spaces, second.spaces)) {
      std::optional<RunDifference> run = between(one, other);
      if (run && left && right && (dropsStoresSeenIn(system, *left, *other) || dropsStoresSeenIn(system, *right, *one)))
        run =
            between(judge.spacesOf(*left, /*showsStores=*/false)[i], judge.spacesOf(*right, /*showsStores=*/false)[i]);
      if (run)
        return run;
    }
    return std::nullopt;
  }

  bool isTrivial(const Candidate &candidate) {
    std::optional<std::string> objection =
        trivialFillings.describeTriviality(candidate.texts, *candidate.version->lowering());
    if (objection && result.trivialFillingNote.empty() && bestCandidates.empty()) {
      result.trivialFillingNote = *objection;
      workWhenBestFound = judge.work;
    }
    return objection || any_of(candidate.texts, std::mem_fn(&Fillings::Candidate::isTrivial));
  }

  /// Proves and keeps a candidate if it is among the best ones with distinct behavior. Returns a description of the
  /// outcome, for the log.
  StringRef proveAndKeepIfAmongBest(Candidate candidate) {
    size_t wanted = std::max(settings.maxAlternatives, 2U), position = bestCandidates.size();
    if (bestCandidates.size() == wanted && bestCandidates.back().rank() < candidate.rank())
      return "others are better";
    std::optional<size_t> twin;
    for (size_t i = 0; i < bestCandidates.size() && !twin; ++i) {
      bool onlyAdds = false;
      if (!differenceOf(bestCandidates[i], candidate, onlyAdds))
        twin = i;
      if (candidate.rank() < bestCandidates[i].rank() || (candidate.rank() == bestCandidates[i].rank() && onlyAdds))
        position = std::min(position, i);
    }
    if (twin && bestCandidates[*twin].rank() <= candidate.rank())
      return "it behaves like an earlier one";
    if (position == wanted)
      return "others are better";
    if (isTrivial(candidate))
      return "it is constant, or changes nothing";
    ++result.proofAttemptCount;
    Verdict verdict = judge.prove(sketch.filledText(candidate.texts), sketch.file);
    result.undecidedCount += verdict == Verdict::Unknown;
    if (verdict != Verdict::Holds)
      return verdict == Verdict::Unknown ? "it is undecided" : "a goal is missed or vacuous";
    if (twin || bestCandidates.size() == wanted)
      bestCandidates.erase(bestCandidates.begin() + static_cast<ptrdiff_t>(twin.value_or(wanted - 1)));
    bestCandidates.insert(bestCandidates.begin() + static_cast<ptrdiff_t>(position), std::move(candidate));
    if (position == 0)
      workWhenBestFound = judge.work;
    return position == 0 ? "it is proved, and the best so far" : "it is proved";
  }

  HoleSketch &sketch;
  FillingJudge &judge;
  const RepairSettings &settings;
  const Budget &budget;
  DefinitionGraph definitionGraph;
  TrivialFillings trivialFillings{sketch, judge, settings, budget};
  unsigned currentTotalSize = 0;
  HoleFilling currentFilling;
  DenseMap<const Fillings::Candidate *, bool> isIllFormed;
  std::vector<Candidate> bestCandidates;
  uint64_t workWhenBestFound = 0;
  bool isBudgetExceeded = false;
  FillingSearchResult result;
};

} // namespace

FillingSearchResult searchFillings(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings,
                                   const Budget &budget) {
  return FillingSearch(sketch, judge, settings, budget).run();
}

} // namespace tenon
