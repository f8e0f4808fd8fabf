//===- ProofSearch.cpp - Unbounded proofs of C programs -------------------===//

#include "tenon/C/Prove/ProofSearch.h"

#include "LoopInvariants.h"
#include "tenon/Engines/Provers/GuessedProof.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq {

/// Returns true if the threads have too many combinations of control locations. The provers need an invariant for each
/// combination.
static bool hasTooManyLocationTuples(const Translation &translation) {
  double places = 1;
  for (const ir::Unit &unit : translation.units)
    places *= double(unit.states.size());
  return places > tuning::MaxCProofLocationCombinations;
}

ProofSearch::ProofSearch(const Program &program, const SourceMgr &sources, const BoundedOptions &options, Replay replay,
                         const Budget &budget)
    : program(program), sources(sources), options(options), replay(std::move(replay)), budget(budget) {
  for (bool isOptimistic : {true, false}) {
    Translation translation =
        translate(program, {options.checkArrayBounds, options.checkUndefined, isOptimistic}, budget);
    if (hasTooManyLocationTuples(translation))
      translation.obstacle = {"threads with so many steps", {}};
    obstacle = translation.obstacle;
    if (std::optional<TranslatedSystem> translated = TranslatedSystem::of(translation))
      translationVariants.push_back({std::move(*translated)});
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
  // Certification was requested through ProgramCheckOptions::wantInvariant, so the prover has already run
  // certifyInvariant() on its invariant.
  if (options.certify)
    answer.certified = answer.trustsTranslation = true;
  return answer;
}

/// Returns true if the arrays are small enough for concrete runs, which store every element in every state.
static bool arraysFitConcreteRuns(const ProgramSystem &system) {
  return all_of(system.variables,
                [](const ProgramVariable &v) { return v.sort.length <= tuning::MaxCArrayLengthForProverRuns; });
}

std::optional<Answer> ProofSearch::runProvers(TranslationVariant &version, Work work) {
  if (version.areProversExhausted || budget.exceeded() != Budget::Limit::None)
    return std::nullopt;
  const ProgramSystem &system = version.translated.system;
  ProgramCheckOptions how{.wantInvariant = options.certify};
  // Skip the explicit-state engine, since running the program has already covered what it could find.
  how.isEngineEnabled[static_cast<size_t>(ProgramEngine::ExplicitSearch)] = false;
  how.isEngineEnabled[static_cast<size_t>(ProgramEngine::SymbolicForwardSearch)] = arraysFitConcreteRuns(system);
  Budget share;
  share.inherit(budget);
  share.limitWork(work);
  ProgramAnswer found = checkProgram(system, how, share);
  version.areProversExhausted =
      found.run || share.exceeded() == Budget::Limit::None ||
      (found.unconfirmed && found.unconfirmed->verdict == Verdict::Violated && &version != &translationVariants.back());
  version.mayGuessInvariant &= !found.run;
  if (found.verdict == Verdict::Holds)
    return answerFromProof(system, found);
  return found.run ? replay(version.translated.inputsOf(program, *found.run)) : std::nullopt;
}

std::optional<Answer> ProofSearch::guessInvariant(TranslationVariant &version, Work work) {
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

std::optional<Answer> ProofSearch::runAttemptsUpTo(unsigned last) {
  for (; attemptCount < std::min(last, tuning::MaxCProofAttempts); ++attemptCount) {
    // Try guessing an invariant first, because that usually succeeds or fails at once.
    for (TranslationVariant &version : translationVariants)
      if (std::optional<Answer> answer = guessInvariant(version, 2 * tuning::FirstCProofAttemptWork << attemptCount))
        return answer;
    for (TranslationVariant &version : translationVariants)
      if (std::optional<Answer> answer = runProvers(version, tuning::FirstCProofAttemptWork << attemptCount))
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
    return "a proof without a bound cannot follow " + obstacle->description + (place.empty() ? "" : " at " + place);
  }
  return all_of(translationVariants, std::mem_fn(&TranslationVariant::areProversExhausted))
             ? none
             : none + " with little effort; --timeout allows more";
}

} // namespace tenon::seq
