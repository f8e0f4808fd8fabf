//===- FillingSearch.cpp - The search for fillings of holes ---------------===//

#include "FillingSearch.h"

#include "RepairLog.h"
#include "ReportedRuns.h"
#include "TrivialFillings.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace {

class FillingSearch {
public:
  FillingSearch(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings, const Budget &budget)
      : sketch(sketch), judge(judge), settings(settings), budget(budget), mentions(*sketch.draft) {}

  FillingSearchResult run() {
    for (; size <= sketch.holes.size() * Fillings::MaxSize && !isOver(); ++size)
      extend(size);
    for (const Candidate &candidate : kept) {
      std::optional<RunDifference> run =
          result.fillings.empty() ? std::nullopt : differenceToReport(kept.front(), candidate);
      std::string difference;
      if (run)
        difference = (run->isOnlyInFirst ? "cannot begin with " : "can begin with ") +
                     describeRun({false, run->steps}, *settings.sema.labels);
      if (run || result.fillings.empty())
        result.fillings.push_back({candidate.texts, candidate.flaws.sentences, difference});
    }
    return result;
  }

private:
  static constexpr uint64_t TotalWork = 100'000'000;
  static constexpr uint64_t WorkForBetter = 20'000'000;
  static constexpr uint64_t WorkForRivals = 3'000'000; ///< The work to spend on alternatives otherwise.
  static constexpr uint64_t VersionWork = 1000;

  struct Candidate {
    HoleFilling texts;
    unsigned size;
    std::unique_ptr<ModelVersion> version;
    std::vector<std::unique_ptr<StateSpace>> spaces = {};
    FillingFlaws flaws = {};

    auto rank() const { return std::pair(flaws.rank(), size); }
  };

  bool isOver() const {
    if (isCutShort || judge.work > TotalWork)
      return true;
    // Stop early if nothing compiles, which means that the model has an error outside the holes.
    if (kept.empty())
      return (result.compiled == 0 && judge.work > WorkForRivals) ||
             (!result.trivialFillingNote.empty() && judge.work - workAtBest > WorkForBetter);
    const Candidate &best = kept.front();
    bool mayBeBeaten = best.size == size || best.flaws.faults + best.flaws.deadCodeCount > 0;
    return judge.work - workAtBest > (mayBeBeaten ? WorkForBetter : WorkForRivals);
  }

  /// Tries all combinations of texts for the remaining holes whose sizes add up to `rest`.
  void extend(unsigned rest) {
    size_t hole = chosen.size();
    ++judge.work;
    if (hole == sketch.holes.size())
      return tryChosen();
    bool isLast = hole + 1 == sketch.holes.size();
    size_t reserved =
        count_if(drop_begin(sketch.holes, hole + 1), [](Fillings &later) { return later.ofSize(0).empty(); });
    for (unsigned own = isLast ? rest : 0; own + reserved <= rest && !isOver(); ++own)
      for (const Fillings::Text &text : sketch.holes[hole].ofSize(own)) {
        if (isOver() || any_of(chosen, [&](const Fillings::Text *earlier) { return isIllFormed.lookup(earlier); }))
          return;
        if (isIllFormed.lookup(&text) || (text.isTrivial && !result.trivialFillingNote.empty()))
          continue;
        chosen.push_back(&text);
        extend(rest - own);
        chosen.pop_back();
      }
  }

  std::unique_ptr<ModelVersion> versionWith(ArrayRef<SourceEdit> edits) {
    auto version = std::make_unique<ModelVersion>(*sketch.draft, mentions, edits, settings, budget, FillingCheckWork);
    judge.work += VersionWork + version->work;
    return version;
  }

  void tryChosen() {
    std::vector<SourceEdit> edits;
    for (auto [hole, text] : enumerate(chosen))
      edits.push_back(sketch.editOfDraft(hole, *text));
    Candidate candidate{chosen, size, versionWith(edits)};
    // If the combination does not compile, test each text alone in the draft. Those that fail there are not tried
    // again.
    if (!candidate.version->lowering() && edits.size() > 1)
      for (auto [text, edit] : zip(chosen, edits))
        if (!isIllFormed.contains(text))
          isIllFormed[text] = !versionWith(edit)->lowering();
    StringRef outcome = look(candidate) ? admit(std::move(candidate)) : "it misses a goal, or does not compile";
    logRepair([&] {
      std::string line = "filling";
      for (const Fillings::Text *text : chosen)
        line += " `" + text->text + "`";
      return line + ": " + outcome.str();
    });
    budget.progress({.text = std::to_string(++result.tried) + " fillings tried"});
    isCutShort = budget.exceeded() != Budget::Limit::None;
  }

  /// Checks a candidate quickly. If no goal is refuted, computes its flaws and returns true.
  bool look(Candidate &candidate) {
    Lowering *lowering = candidate.version->lowering();
    bool passes = lowering && !judge.hasBadRun(*lowering);
    if (passes)
      candidate.spaces = judge.spacesOf(*lowering);
    passes = passes && !judge.violatesOtherGoal(*lowering);
    // Check again for errors, since some appear only when the judge lowers the model.
    if (!candidate.version->lowering())
      return false;
    ++result.compiled;
    if (!passes)
      return false;
    for (const std::unique_ptr<StateSpace> &space : candidate.spaces)
      if (space)
        judge.addFlaws(*space, candidate.flaws);
    candidate.flaws.deadCodeCount += count_if(candidate.texts, std::mem_fn(&Fillings::Text::skipsCode));
    return true;
  }

  /// Returns a shortest run that only one of the two candidates has. Sets `onlyAdds` if that candidate is `second`, and it also has all runs of `first` up to about that length.
  std::optional<RunDifference> differenceOf(const Candidate &first, const Candidate &second, bool &onlyAdds) {
    for (auto [one, other] : zip(first.spaces, second.spaces)) {
      if (!one || !other)
        continue;
      std::optional<RunDifference> run = shortestDifference(*one, *other, 4 * FillingCheckWork);
      judge.work += std::min(other->work, 4 * FillingCheckWork);
      if (run) {
        onlyAdds = !run->isOnlyInFirst && compareRuns(*one, *other, run->steps.size() + RunCounts::Length).lost == 0;
        return run;
      }
    }
    return std::nullopt;
  }

  /// Like differenceOf(), but compares only actions if one candidate's state space omits stores to a variable that it never reads.
  std::optional<RunDifference> differenceToReport(const Candidate &first, const Candidate &second) const {
    Lowering *left = first.version->lowering(), *right = second.version->lowering();
    auto between = [](const std::unique_ptr<StateSpace> &one, const std::unique_ptr<StateSpace> &other) {
      return one && other ? shortestDifference(*one, *other, 4 * FillingCheckWork) : std::nullopt;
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
    if (objection && result.trivialFillingNote.empty() && kept.empty()) {
      result.trivialFillingNote = *objection;
      workAtBest = judge.work;
    }
    return objection || any_of(candidate.texts, std::mem_fn(&Fillings::Text::isTrivial));
  }

  /// Proves and keeps a candidate if it is among the best ones with distinct behavior. Returns a description of the
  /// outcome, for the log.
  StringRef admit(Candidate candidate) {
    size_t wanted = std::max(settings.alternatives, 2U), position = kept.size();
    if (kept.size() == wanted && kept.back().rank() < candidate.rank())
      return "others are better";
    std::optional<size_t> twin;
    for (size_t i = 0; i < kept.size() && !twin; ++i) {
      bool onlyAdds = false;
      if (!differenceOf(kept[i], candidate, onlyAdds))
        twin = i;
      if (candidate.rank() < kept[i].rank() || (candidate.rank() == kept[i].rank() && onlyAdds))
        position = std::min(position, i);
    }
    if (twin && kept[*twin].rank() <= candidate.rank())
      return "it behaves like an earlier one";
    if (position == wanted)
      return "others are better";
    if (isTrivial(candidate))
      return "it is constant, or changes nothing";
    ++result.proofs;
    Verdict verdict = judge.prove(sketch.textWith(candidate.texts), sketch.file);
    result.undecided += verdict == Verdict::Unknown;
    if (verdict != Verdict::Holds)
      return verdict == Verdict::Unknown ? "it is undecided" : "a goal is missed or vacuous";
    if (twin || kept.size() == wanted)
      kept.erase(kept.begin() + static_cast<ptrdiff_t>(twin.value_or(wanted - 1)));
    kept.insert(kept.begin() + static_cast<ptrdiff_t>(position), std::move(candidate));
    if (position == 0)
      workAtBest = judge.work;
    return position == 0 ? "it is proved, and the best so far" : "it is proved";
  }

  HoleSketch &sketch;
  FillingJudge &judge;
  const RepairSettings &settings;
  const Budget &budget;
  DefinitionGraph mentions;
  TrivialFillings trivialFillings{sketch, judge, settings, budget};
  unsigned size = 0;
  HoleFilling chosen;
  DenseMap<const Fillings::Text *, bool> isIllFormed;
  std::vector<Candidate> kept;
  uint64_t workAtBest = 0;
  bool isCutShort = false;
  FillingSearchResult result;
};

} // namespace

FillingSearchResult searchFillings(HoleSketch &sketch, FillingJudge &judge, const RepairSettings &settings,
                                   const Budget &budget) {
  return FillingSearch(sketch, judge, settings, budget).run();
}

} // namespace tenon
