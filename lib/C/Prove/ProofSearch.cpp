//===- ProofSearch.cpp - Unbounded proofs of C programs -------------------===//

#include "tenon/C/Prove/ProofSearch.h"

#include "LoopInvariants.h"
#include "tenon/Engines/Provers/GuessedProof.h"

using namespace llvm;

namespace tenon::seq {

/// Returns true if the threads have too many combinations of control locations. The provers need an invariant for each combination.
static bool hasTooManyPlaces(const Translation &translation) {
  constexpr double MostPlaces = 50'000;
  double places = 1;
  for (const ir::Unit &unit : translation.units)
    places *= double(unit.states.size());
  return places > MostPlaces;
}

ProofSearch::ProofSearch(const Program &program, const SourceMgr &sources, const BoundedOptions &options, Replay replay,
                         const Budget &budget)
    : program(program), sources(sources), options(options), replay(std::move(replay)), budget(budget) {
  for (bool isOptimistic : {true, false}) {
    Translation translation = translate(program, {options.checkBounds, options.checkUndefined, isOptimistic}, budget);
    if (hasTooManyPlaces(translation))
      translation.obstacle = {"threads with so many steps", {}};
    obstacle = translation.obstacle;
    if (std::optional<TranslatedSystem> translated = TranslatedSystem::of(translation))
      versions.push_back({std::move(*translated)});
    if (!translation.usesOptimism)
      break;
  }
}

Answer ProofSearch::answerFromProof(const ProgramSystem &system, const ProgramAnswer &found) const {
  Answer answer;
  answer.verdict = Verdict::Holds;
  answer.method = "symbolic";
  answer.engine = found.engine ? programEngineName(*found.engine) : "guessing";
  answer.reason = remarkOnProof(program, options);
  if (answer.reason.empty())
    answer.reason = "proved without a bound";
  if (found.invariant)
    answer.evidence = InvariantReport{describeLoopInvariants(system, *found.invariant, sources)};
  // Certification was requested through ProgramCheckOptions::wantInvariant, so the prover has already run certifyInvariant() on its invariant.
  if (options.certify)
    answer.certified = answer.trustsTranslation = true;
  return answer;
}

/// Returns true if the arrays are small enough for concrete runs, which store every element in every state.
static bool hasRoomForRuns(const ProgramSystem &system) {
  constexpr uint64_t LongestArray = 4096;
  return all_of(system.variables, [](const ProgramVariable &v) { return v.sort.length <= LongestArray; });
}

std::optional<Answer> ProofSearch::runProvers(Version &version, Work work) {
  if (version.isOver || budget.exceeded() != Budget::Limit::None)
    return std::nullopt;
  const ProgramSystem &system = version.translated.system;
  ProgramCheckOptions how{.wantInvariant = options.certify};
  // Skip the explicit-state engine, since running the program has already covered what it could find.
  how.engines[static_cast<size_t>(ProgramEngine::States)] = false;
  how.engines[static_cast<size_t>(ProgramEngine::Search)] = hasRoomForRuns(system);
  Budget share;
  share.inherit(budget);
  share.limitWork(work);
  ProgramAnswer found = checkProgram(system, how, share);
  version.isOver =
      found.run || share.exceeded() == Budget::Limit::None ||
      (found.unconfirmed && found.unconfirmed->verdict == Verdict::Violated && &version != &versions.back());
  version.mayGuessInvariant &= !found.run;
  if (found.verdict == Verdict::Holds)
    return answerFromProof(system, found);
  return found.run ? replay(version.translated.inputsOf(program, *found.run)) : std::nullopt;
}

std::optional<Answer> ProofSearch::guessInvariant(Version &version, Work work) {
  if (!version.mayGuessInvariant || budget.exceeded() != Budget::Limit::None)
    return std::nullopt;
  Budget share;
  share.inherit(budget);
  share.limitWork(work);
  ProgramAnswer found = proveByGuessing(version.translated.system, options.certify, share);
  version.mayGuessInvariant = share.exceeded() != Budget::Limit::None;
  return found.verdict == Verdict::Holds ? std::optional(answerFromProof(version.translated.system, found))
                                         : std::nullopt;
}

std::optional<Answer> ProofSearch::runRoundsUpTo(unsigned last) {
  constexpr Work FirstWork = 600 * WorkPerMillisecond;
  constexpr unsigned MostDoublings = 30;
  for (; round < std::min(last, MostDoublings); ++round) {
    // Try guessing an invariant first, because that usually succeeds or fails at once.
    for (Version &version : versions)
      if (std::optional<Answer> answer = guessInvariant(version, 2 * FirstWork << round))
        return answer;
    for (Version &version : versions)
      if (std::optional<Answer> answer = runProvers(version, FirstWork << round))
        return answer;
  }
  return std::nullopt;
}

std::string ProofSearch::whyUndecided() const {
  std::string none = "no proof without a bound was found";
  if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
    return none + ": " + budget.describe(limit);
  if (obstacle) {
    std::string place = placeOf(sources, obstacle->range);
    return "a proof without a bound cannot follow " + obstacle->what + (place.empty() ? "" : " at " + place);
  }
  return all_of(versions, std::mem_fn(&Version::isOver)) ? none : none + " with little effort; --timeout allows more";
}

} // namespace tenon::seq
