//===- StuckChecks.cpp - Checking for stuck threads -----------------------===//

#include "KnownDeadlocks.h"
#include "SourceCertificate.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/LivenessSystem.h"
#include "tenon/Check/Goals/MethodNames.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Check/Runs/SequenceChartRow.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/SymmetricThreads.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

static constexpr StringLiteral SaturationMethod = "saturation";

static Answer proofOfNoStuckThread(StringRef method, SearchStatistics statistics, std::optional<bool> hitsBound) {
  Answer result;
  result.kind = CheckKind::Stuck;
  result.verdict = Verdict::Holds;
  result.method = method;
  result.statistics = std::move(statistics);
  result.hasStatistics = true;
  result.hitsBound = hitsBound;
  return result;
}

/// Tries to prove by saturation that no thread gets stuck, while the state graph is being built. `part` is the graph so
/// far. Saturation gets little work, unless it finds that the graph will have far more states.
static std::optional<Answer> proofBySaturation(const SystemModel &system, const LivenessSystem &part,
                                               Lowering &lowering, const EngineTable &engines) {
  double graphWork =
      tuning::WorkPerStuckGraphTransition * double(part.network.components.front().lts->transitionCount());
  double spent = 0, reachable = 0;
  Budget share;
  share.inherit(lowering.theBudget());
  share.onProgress = [&](const SearchProgress &progress) { reachable = std::max(reachable, progress.reachable); };
  share.onWork = [&](Work work) {
    return (spent += double(work)) <= std::clamp(tuning::StuckSaturationWorkPerState * reachable,
                                                 tuning::MinStuckSaturationShare * graphWork,
                                                 engines.schedule().maxWorkRatio * graphWork);
  };
  std::optional<SearchStatistics> counts = engines.proveStuckFreeBySaturation(system, lowering, share);
  return counts ? std::optional(proofOfNoStuckThread(SaturationMethod, std::move(*counts), std::nullopt))
                : std::nullopt;
}

static bool spawnsThreads(const SystemModel &system) {
  return any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.parentLeafIndex.has_value(); });
}

/// Marks some waiting threads as not stuck, as the deadlock check does (docs/semantics.md, Idle states): an FSP process
/// may stop anywhere, and a server component may stop once its clients have ended.
static void allowServersToStop(LivenessSystem &system, const SystemModel &data) {
  const Component &whole = system.network.components.front();
  std::vector<RestProfile> profiles;
  for (uint32_t leaf = 0; leaf < data.leaves.size(); ++leaf)
    profiles.push_back(restProfileOf(*whole.origin->system, leaf));
  system.threads.mayRest = [&data, lts = whole.lts, profiles = std::move(profiles),
                            rests = system.threads.mayRest](uint32_t thread, ArrayRef<StateId> states) {
    auto hasLostItsClient = [&](LabelId label) {
      return any_of(enumerate(profiles), [&](const auto &client) {
        return client.value().hasEnd && is_contained(client.value().labels, label) && rests(client.index(), states);
      });
    };
    const RestProfile &own = profiles[thread];
    return !data.leaves[thread].component || lts->mayRest(states.front()) || rests(thread, states) ||
           (!own.hasEnd && !own.hasIdle && !own.needsIdleState && !own.awaitedLabels.empty() &&
            all_of(own.awaitedLabels, hasLostItsClient));
  };
}

/// Whether a program has an end location, and no cycle in its control graph.
static bool isAcyclicWithEnd(const Program &program) {
  auto count = static_cast<uint32_t>(program.locations.size());
  Components components = findComponents(count + 1, [&](uint32_t from, size_t i) -> std::optional<uint32_t> {
    ArrayRef<ProgramTransition> transitions =
        from == count ? ArrayRef<ProgramTransition>() : program.transitionsFrom(from);
    if (i == transitions.size())
      return std::nullopt;
    return transitions[i].to == ErrorLocation ? count : transitions[i].to;
  });
  return !is_contained(components.isTrivial, false) && any_of(program.locations, std::mem_fn(&ProgramLocation::end));
}

/// Whether a program can crash, restart or wake up spuriously. Such a step does not keep a thread from being stuck.
static bool hasCrashOrSpuriousSteps(const Program &program) {
  return any_of(program.transitions, [&](const ProgramTransition &transition) {
    return transition.isSpuriousWakeup || isCrash(program, transition);
  });
}

/// Whether deadlock freedom implies that no thread gets stuck. That holds if all threads have acyclic code with an end:
/// a stuck thread then leads to a state without steps, which is a deadlock because the thread has not ended. A `bound`,
/// a crash or a spurious wakeup could hide that deadlock, so these must be absent.
static bool getsStuckOnlyInDeadlock(const SystemModel &system, Lowering &lowering) {
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true});
  return programs && !programs->bound && all_of(programs->components, [](const Program &program) {
           return !hasCrashOrSpuriousSteps(program) && (program.isShared || isAcyclicWithEnd(program));
         });
}

void Checker::checkDefaultStuck(const Question &question, std::optional<DefinitionRef> definition) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  if (!data || results.size() < 2 || !(options.reviewsResults || options.checksStuckThreads))
    return;
  Verdict deadlock = results[0].verdict, safety = results[1].verdict;
  if (spawnsThreads(*data))
    return safety == Verdict::Violated ? addUnknown(question, CheckKind::Stuck, "", SkippedForErrorReason)
                                       : checkStuck(question, definition);

  // A composition gets LTSA's default checks, so show the stuck-thread result only if it reveals a problem that those
  // miss. For a system with only plain actions and channels, skip the check if the data is unbounded, like the default
  // progress test.
  if (deadlock != Verdict::Holds || safety != Verdict::Holds ||
      (!usesProtocolFeatures(lowering.theModel(), question.system) && !whyUnbounded(*data, lowering).empty()))
    return;
  size_t count = results.size();
  checkStuck(question, definition);
  if (results.size() > count && results.back().verdict == Verdict::Holds && results.back().certified != false)
    results.pop_back();
}

void Checker::checkStuck(const Question &question, std::optional<DefinitionRef> definition) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  const Engine *named = question.method.engine;
  // Use a known deadlock as the counterexample only as a fallback. A small system is still searched, to find the
  // shortest run to a stuck thread.
  std::optional<Answer> byDeadlock =
      data && !named && !options.certify ? stuckAnswerFromDeadlock(*data, lowering) : std::nullopt;
  if (std::string obstacle = data ? whyUnbounded(*data, lowering) : ""; !obstacle.empty()) {
    if (byDeadlock)
      return addResult(question, std::move(*byDeadlock));
    // Try to prove deadlock freedom instead, which needs no graph and so handles unbounded data.
    if (size_t count = results.size(); !named && getsStuckOnlyInDeadlock(*data, lowering)) {
      Question aboutDeadlock = question;
      aboutDeadlock.goalKind = Goal::Kind::DeadlockFree;
      SaveAndRestore unannounced(onViolation, {});
      checkSafetyGoal(aboutDeadlock, definition);
      if (results.size() > count && results.back().verdict == Verdict::Holds && results.back().certified != false) {
        results.back().kind = CheckKind::Stuck;
        // The certificate does not cover the inference from deadlock freedom to stuck freedom.
        results.back().certified.reset();
        return;
      }
      results.resize(count);
    }
    return addUnknown(question, CheckKind::Stuck, "", std::move(obstacle));
  }
  bool asksForSaturation = data && named && named->name == SaturationMethod &&
                           options.engines->proveStuckFreeBySaturation && !options.certify;
  if (asksForSaturation)
    if (std::optional<SearchStatistics> counts =
            options.engines->proveStuckFreeBySaturation(*data, lowering, lowering.theBudget()))
      return addResult(question, proofOfNoStuckThread(SaturationMethod, std::move(*counts), std::nullopt));

  // Build a large state graph only if no deadlock is known and the proof by symmetry fails. A proof by saturation is
  // then tried repeatedly while the graph grows.
  std::optional<Answer> proof;
  bool isLarge = false;
  auto isDecided = [&] {
    isLarge = true;
    if (byDeadlock)
      return true;
    if (options.engines->allowsSymmetry && !options.certify)
      if (auto free = proveNoneStuck(*data, lowering, StepPasses::all(options.engines->allowsPartialOrder))) {
        proof = proofOfNoStuckThread(ReducedMethod, free->statistics, free->hitsBound);
        if (free->reachesError)
          proof->reason = EndsInErrorRemark;
      }
    return proof.has_value();
  };
  bool excusesServers = !question.goalKind && !spawnsThreads(*data);
  auto isSettledBy = [&](LivenessSystem part) {
    if (excusesServers)
      allowServersToStop(part, *data);
    if (searchStuck(part.network, part.threads, lowering.theBudget(), {.jobs = options.jobs}).found)
      return true;
    if (isLarge && options.engines->proveStuckFreeBySaturation && !options.certify)
      proof = proofBySaturation(*data, part, lowering, *options.engines);
    return proof.has_value();
  };
  Lowered<LivenessSystem> system =
      data ? buildLivenessGraph(question, {GraphOptions::ThreadObservation::ForStuckThreads}, lowering, options,
                                isSettledBy, {}, isDecided)
           : livenessSystemOf(networkOf(definition));
  if (proof)
    return addResult(question, std::move(*proof));
  if (!system && byDeadlock)
    return addResult(question, std::move(*byDeadlock));
  if (!system)
    return addLoweringLimitResult(question, system.error());
  if (!data)
    system->identifyThreads(lowering.theModel());
  if (excusesServers)
    allowServersToStop(*system, *data);
  StuckSearch search = searchStuck(system->network, system->threads, lowering.theBudget(), {.jobs = options.jobs});
  Answer result;
  result.kind = CheckKind::Stuck;
  result.statistics = search.statistics;
  result.hasStatistics = true;
  system->recordReductionInAnswer(result);
  if (named && named != &options.engines->direct() && !(data && asksForReduction(question)))
    result.notes.push_back(named->refusalMessage(createStringError(
        asksForSaturation ? "it has found no proof, and shows no stuck thread" : "it does not tell threads apart")));
  if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
    return addResult(question, std::move(result));
  }
  if (!search.found && search.undecidedThreads.any()) {
    result.reason = "'" + system->threads.names[search.undecidedThreads.find_first()] +
                    "' waits for ever within the bound, and it is not known whether a step beyond it would free the "
                    "thread; raise the bound, or mark the wait with `idle`";
    return addResult(question, std::move(result));
  }
  result.verdict = search.found ? Verdict::Violated : Verdict::Holds;
  if (search.found) {
    announceViolation(question, CheckKind::Stuck);
    system->removeArtificialSteps(
        result.counterexample.emplace(system->runFromLasso(*search.found, runDetail, search.stuckThreads)));
  } else if (search.reachesError) {
    result.reason = EndsInErrorRemark;
  }
  if (options.certify)
    setCertified(result, certifyStuck(system->network, system->threads, search, lowering.theBudget()));
  if (data && result.certified == true && (search.found || !excusesServers))
    recordSourceCertification(result, SourceCertifier(*data, question, lowering, options).certifyStuck(result));
  system->addNoteIfCertifiedOnReduced(result);
  addResult(question, std::move(result));
}

} // namespace tenon
