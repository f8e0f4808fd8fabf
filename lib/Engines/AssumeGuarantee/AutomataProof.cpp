//===- AutomataProof.cpp - A proof from the automata of the parts ---------===//

#include "AutomataProof.h"

#include "DivisionSearch.h"

#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/GuessedRanges.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Returns empty evidence for a rule, with all of the rule's counters at zero.
static AssumeGuaranteeEvidence emptyRuleEvidence(Rule rule) {
  AssumeGuaranteeEvidence evidence;
  evidence.rule = ruleName(rule);
  evidence.iterations = 0;
  if (rule == Rule::AsymSat || rule == Rule::Circular || rule == Rule::NWay)
    evidence.satVariables = evidence.satClauses = 0;
  else
    evidence.membershipQueries = evidence.equivalenceQueries = 0;
  return evidence;
}

/// Searches the whole system for a violation, without imposing guessed ranges on its unbounded integers. `maxStates`
/// limits the search as in ProgramCheckOptions.
static std::optional<AssumeGuaranteeEvidence> findRealViolation(const Question &question, const VerifyOptions &options,
                                                                size_t maxStates, Lowering &lowering,
                                                                const Budget &budget) {
  const SystemModel &system = *lowering.theModel().findSystem(question.system);
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  if (!programs || (question.goalKind != Goal::Kind::ErrorFree &&
                    !addMonitor(*programs, system, question.property, question.observer(), lowering)))
    return std::nullopt;
  programs->reading = question.semantics.constraintSemantics;
  ProgramAnswer answer = checkProgram(*programs, {.maxStates = maxStates, .wantsSmallInvariant = false}, budget);
  if (!answer.run)
    return std::nullopt;

  AssumeGuaranteeEvidence evidence = emptyRuleEvidence(options.rule);
  evidence.verdict = Verdict::Violated;
  evidence.counterexample = runOf(*programs, *answer.run);
  if (evidence.counterexample->failingComponent != question.property)
    evidence.reason = "the system itself reaches ERROR, in " + evidence.counterexample->failingComponent;
  if (options.certify)
    evidence.certified = isConfirmedByReplay(*answer.run, /*isDeadlock=*/false);
  return evidence;
}

Expected<Finding> proveByAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                  const Budget &budget) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  bool isGuessed = data && needsGuessedRanges(*data, lowering);
  // Run a short search for a violation first. After a data race, an integer often grows without bound, so that no range
  // can be guessed for it.
  bool looksFirst = isGuessed || (data && spawnsThreads(*data));
  std::optional<AssumeGuaranteeEvidence> near =
      looksFirst ? findRealViolation(question, options, tuning::MaxStatesBeforeAutomataProof, lowering, budget)
                 : std::nullopt;
  if (near)
    return Finding{std::move(*near)};
  if (looksFirst && lowering.theDiagnostics().hasErrors())
    return Finding();
  if (std::string why = isGuessed ? "" : whyNotDecomposable(question.system, lowering); !why.empty())
    return createStringError(why);

  Lowered<MonitoredSystem> system = notLowered();
  if (Error obstacle = monitoredSystemOf(question, lowering, options).moveInto(system))
    return obstacle;
  if (!system)
    return Finding{system.error()};
  // Ask again whether the system can be decomposed. With very many steps, the reason against it may only be found
  // during lowering, which then returns the system as one component.
  if (std::string why = isGuessed ? "" : lowering.whyIndivisible(question.system); !why.empty())
    return createStringError(why);
  Expected<AssumeGuaranteeEvidence> result = verifyAnyDecomposition(*system, question, options, lowering, budget);
  if (!result)
    return make_error<UnsuitableSystem>(toString(result.takeError()));

  if (isGuessed && (result->verdict == Verdict::Violated || result->unconfirmed)) {
    if (std::optional<AssumeGuaranteeEvidence> real = findRealViolation(question, options, 0, lowering, budget))
      return Finding{std::move(*real)};
    *result = emptyRuleEvidence(options.rule);
    result->reason = budget.exceeded() != Budget::Limit::None
                         ? budget.describe(budget.exceeded())
                         : "an integer takes more values than a short search has seen; give the integers ranges";
  }
  Budget::Limit limit = result->verdict == Verdict::Unknown ? budget.exceeded() : Budget::Limit::None;
  return Finding{std::move(*result), limit};
}

std::optional<Finding> proveBySmallAutomata(const Question &question, const VerifyOptions &options, Lowering &lowering,
                                            const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(tuning::MaxSmallAutomataProofWork);
  Lowering limited = lowering.sibling(share);
  VerifyOptions own = options;
  own.jobs = 1; // The work limit is only enforced with a single job.
  std::optional<Finding> finding = expectedToStdOptional(proveByAutomata(question, own, limited, share));
  if (lowering.theDiagnostics().hasErrors())
    return Finding();
  // If the user's assumption applies to the automata but a premise fails, report that instead of falling back.
  bool hasFailedPremise = finding && finding->claim() && options.assumption && finding->limit == Budget::Limit::None;
  return finding && (finding->verdict() != Verdict::Unknown || hasFailedPremise) ? finding : std::nullopt;
}

} // namespace tenon
