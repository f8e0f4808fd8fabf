//===- StuckChecks.cpp - Threads that never get on ------------------------===//

#include "SourceCertificate.h"

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/LiveSystem.h"
#include "tenon/Check/Goals/MethodNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/SymmetricThreads.h"
#include "tenon/Lower/UnboundedData.h"

using namespace llvm;

namespace tenon {

static Answer answerFrom(const FreeThreads &proof) {
  Answer result;
  result.kind = CheckKind::Stuck;
  result.verdict = Verdict::Holds;
  result.method = ReducedMethod;
  result.statistics = proof.statistics;
  result.searched = true;
  result.meetsBound = proof.meetsBound;
  return result;
}

void Checker::checkStuck(const Question &question, std::optional<DefinitionRef> definition) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  if (std::string obstacle = data ? whyUnbounded(*data, lowering) : ""; !obstacle.empty())
    return addUnknown(question, CheckKind::Stuck, "", std::move(obstacle));
  auto isViolated = [this](const LiveSystem &part) {
    return searchStuck(part.network, part.threads, lowering.theBudget(), {.jobs = options.jobs}).found.has_value();
  };
  std::optional<FreeThreads> proof;
  auto isProved = [&] {
    if (options.engines->allowsSymmetry && !options.certify)
      proof = proveNoneStuck(*data, lowering, StepPasses::all(options.engines->allowsPartialOrder));
    return proof.has_value();
  };
  Lowered<LiveSystem> system =
      data ? graphFor(question, {GraphView::Threads::Stuck}, lowering, options, isViolated, {}, isProved)
           : liveSystemOf(networkOf(definition));
  if (proof)
    return add(question, answerFrom(*proof));
  if (!system)
    return addLimit(question, system.failure());
  if (!data)
    system->separate(lowering.theModel());
  StuckSearch search = searchStuck(system->network, system->threads, lowering.theBudget(), {.jobs = options.jobs});
  Answer result;
  result.kind = CheckKind::Stuck;
  result.statistics = search.statistics;
  result.searched = true;
  system->creditReduction(result);
  if (const Engine *engine = question.method.engine;
      engine && engine != &options.engines->direct() && !(data && asksForReduction(question)))
    result.notes.push_back(engine->refusal(createStringError("it does not tell threads apart")));
  if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
    return add(question, std::move(result));
  }
  if (!search.found && search.undecided.any()) {
    result.reason = "'" + system->threads.names[search.undecided.find_first()] +
                    "' waits for ever within the bound, and it is not known whether a step beyond it would free the "
                    "thread; raise the bound, or mark the wait with `idle`";
    return add(question, std::move(result));
  }
  result.verdict = search.found ? Verdict::Violated : Verdict::Holds;
  if (search.found)
    system->tidy(result.counterexample.emplace(system->runAlong(*search.found, search.stuck)));
  else if (search.reachesError)
    result.reason = EndsInError;
  if (options.certify)
    setCertified(result, certifyStuck(system->network, system->threads, search, lowering.theBudget()));
  if (data && result.certified == true)
    noteSourceCheck(result, SourceCertifier(*data, question, lowering, options).certifyStuck(result));
  system->qualifyCertificate(result);
  add(question, std::move(result));
}

} // namespace tenon
