//===- GivenRepair.cpp - Proving a repair found by another method ---------===//

#include "RepairLog.h"
#include "TextProver.h"

#include "tenon/Lower/Ranges/UnboundedData.h"

using namespace llvm;

namespace tenon {

Expected<std::optional<FoundRepair>> judgeRepair(StringRef before, StringRef after, StringRef file,
                                                 const RepairQuestion &question, const RepairSettings &settings,
                                                 const Budget &budget) {
  uint64_t work = 0;
  FaultyModel faulty(before, file, question, settings, budget, work);
  if (Error error = faulty.checkOriginalGoals())
    return error;
  TextProver prover(faulty);
  Revision revision;
  revision.repair.text = after;
  prover.proveWithin(revision, budget);
  logRepair([&] { return "checked in full: " + describeRevision(revision); });
  revision.repair.isAcceptable = revision.isAcceptable();
  if (revision.outcome != Assessment::Outcome::Proved)
    return std::nullopt;
  // Skip the comparison of runs if the repaired system is still unbounded. It would take seconds and be undecided.
  LoadedModel repaired = faulty.load(after);
  const SystemModel *data = repaired.isLoaded() ? repaired.theModel().findSystem(question.system) : nullptr;
  if (data && !revision.repair.isFullyCompared && !whyUnbounded(*data, repaired.lowering()).empty()) {
    revision.repair.kind = RepairKind::Guess;
    revision.repair.justification = {"there are too many states or values to show that it keeps the passing runs"};
  } else {
    faulty.claimProver().finalizeClaim(revision.repair);
  }
  return prover.certify(revision.repair) ? std::optional(revision.repair) : std::nullopt;
}

} // namespace tenon
