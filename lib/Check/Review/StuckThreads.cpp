//===- StuckThreads.cpp - The warning about threads that never get on -----===//

#include "UnaskedFaults.h"

#include "tenon/Check/Goals/LiveSystem.h"
#include "tenon/Check/Review/Review.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

void Review::warnOfStuckThreads(const SystemModel &data, const LiveSystem &system) {
  // Nobody has asked, so processes are left alone, and so are servers whose clients have ended.
  ThreadRoles threads = system.threads;
  const Lts &whole = *system.network.components.front().lts;
  std::vector<RestProfile> profiles;
  profiles.reserve(data.leaves.size());
  for (uint32_t leaf = 0; leaf < data.leaves.size(); ++leaf)
    profiles.push_back(restProfileOf(*system.network.components.front().origin->system, leaf));
  auto hasLostItsClients = [&](const RestProfile &server, ArrayRef<StateId> states) {
    return !server.hasEnd && !server.hasIdle && !server.needsMark && !server.awaited.empty() &&
           all_of(server.awaited, [&](LabelId label) {
             return any_of(seq<uint32_t>(0, profiles.size()), [&](uint32_t client) {
               return profiles[client].hasEnd && is_contained(profiles[client].labels, label) &&
                      system.threads.mayRest(client, states);
             });
           });
  };
  threads.mayRest = [&](uint32_t thread, ArrayRef<StateId> states) {
    return !data.leaves[thread].component || whole.mayRest(states.front()) || system.threads.mayRest(thread, states) ||
           hasLostItsClients(profiles[thread], states);
  };
  StuckSearch search = searchStuck(system.network, threads, lowering.theBudget(), {.jobs = options.jobs});
  if (!search.found)
    return;
  Run run = system.runAlong(*search.found, search.stuck);
  system.tidy(run);
  locate({&run}, lowering);
  std::vector<std::string> names;
  for (unsigned thread : search.stuck.set_bits())
    names.push_back(run.shown(threads.names[thread]));
  auto own =
      find_if(run.leaves, [](const Run::Leaf &leaf) { return leaf.source.line != 0 && !leaf.source.isIncluded; });
  Diagnostic &warning = lowering.theDiagnostics().warning(
      Warning::StuckThread, own == run.leaves.end() ? data.leaves[search.stuck.find_first()].range : own->source.range,
      "in " + data.name + ", " + join(names, ", ") + " can get stuck for ever");
  std::vector<std::string> lines = run.describeEnding(/*complete=*/false);
  for (size_t i = 1; i < lines.size(); ++i)
    warning.note(StringRef(lines[i]).trim());
  warning.note(traceNote(run));
  if (any_of(make_second_range(threads.byRule), std::mem_fn(&ThreadRoles::Role::isCrash)))
    warning.note("a crash does not count as a way out");
  std::string goal = data.name == "DEFAULT" ? "with a name for the system, as in `||S = (…).`, `check stuckfree S;`"
                                            : "`check stuckfree " + data.name + ";`";
  warning.note(goal + " shows the run in full; write `idle` before a statement at which it is fine to wait");
}

} // namespace tenon
