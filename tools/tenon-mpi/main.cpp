//===- main.cpp - tenon check under mpirun --------------------------------===//
//
// Rank 0 runs `tenon check`, with a distributed search in place of the direct one. The other ranks read no file, and
// only take part in these searches.
//
//===----------------------------------------------------------------------===//

#include "../tenon/Session.h"

#include "tenon/Engines/Cluster/Cluster.h"
#include "tenon/Support/Host/Cgroups.h"
#include "tenon/Support/Host/Supervisor.h"
#include "tenon/Support/Host/SystemLimits.h"

#include "llvm/Support/FormatVariadic.h"

#include <bit>
#include <cinttypes>
#include <csignal>
#include <latch>
#include <thread>

using namespace llvm;
using namespace tenon;
using namespace tenon::driver;

namespace {

/// The state of this rank. It is global because the handlers take no arguments.
struct MpiJob {
  std::unique_ptr<Ranks> ranks;
  const Session *session = nullptr;
  unsigned rank = 0;
  std::atomic<uint64_t> states{0}, depth{0};
  std::atomic<bool> isTogether{false}, hasWarned{false};
  std::latch isChecked{1}, hasLeft{1};
} job;

constexpr double BytesInGiB = 1 << 30;

} // namespace

static void keepPosition(const SearchProgress &progress) {
  job.states = progress.states;
  job.depth = progress.depth;
}

/// Prints an event with the search's current depth and states. Allocates nothing, since memory may have run out.
static void tellPosition(const char *event) {
  std::fprintf(stderr, "tenon: rank %u %s; the search was at depth %" PRIu64 " with %" PRIu64 " states\n", job.rank,
               event, job.depth.load(), job.states.load());
}

/// Reports how far the search got when SIGTERM arrives, which the launcher sends to all ranks shortly before killing
/// them if one has died. Ranks 0 and 1 both report, because either may be the dead one.
static void tellOfInterrupt() {
  if (job.rank < 2)
    tellPosition("was told to stop");
}

/// Returns this rank's memory limit in GiB. Unless the command line gives one, the memory of the machine or cgroup is
/// divided among the ranks in it.
static double memoryOfRank(double givenGiB) {
  std::vector<uint64_t> given{std::bit_cast<uint64_t>(givenGiB)};
  job.ranks->broadcast(given);
  if (given.front() != 0)
    return std::bit_cast<double>(given.front());
  std::vector<CgroupMemory> limits = cgroupMemoryLimits();
  limits.push_back({/*group=*/0, physicalMemory()}); // 0 stands for the machine, since no cgroup has inode 0.
  std::vector<uint64_t> members =
      Ranks::gatherOnThisMachine(to_vector(map_range(limits, std::mem_fn(&CgroupMemory::group))));
  size_t share = SystemLimits::None;
  for (const CgroupMemory &limit : limits)
    share = std::min(share, limit.bytes / count(members, limit.group));
  return defaultMaxMemory(share);
}

[[noreturn]] static void runOutOfMemory() {
  tellPosition("ran out of memory");
  std::_Exit(static_cast<int>(ExitCode::Undecided));
}

/// The main loop of every rank but 0. Always exits with 0, since the launcher would otherwise kill rank 0 before it has
/// written its report.
[[noreturn]] static void serve(const sigset_t &signals) {
  Budget budget;
  budget.setMaxMemory(memoryOfRank(0));
  budget.onProgress = keepPosition;
  std::set_new_handler(runOutOfMemory);
  install_bad_alloc_error_handler([](void *, const char *, bool) { runOutOfMemory(); });
  std::thread listener([&] {
    int signal = 0;
    sigwait(&signals, &signal);
    tellOfInterrupt();
    budget.cancel();
  });
  while (runNextSearchAsWorker(*job.ranks, budget)) {
  }
  job.ranks.reset();
  std::_Exit(0);
}

static void tellShares(const Session &session, ArrayRef<RankStatistics> rankStatistics, uint64_t depth,
                       StringRef system) {
  bool isTold = false;
  for (auto [rank, share] : enumerate(rankStatistics)) {
    double gib = static_cast<double>(share.peakBytes) / BytesInGiB;
    if (session.options().verbose)
      errs() << formatv("tenon: {0}: rank {1} has {2} states, sent {3} bytes, used {4:F2} GiB\n", system, rank,
                        share.states, share.sentBytes, gib)
                    .str();
    bool isFull = share.limit == Budget::Limit::Memory;
    if ((isFull || (rank != 0 && share.limit == Budget::Limit::Cancelled)) && !std::exchange(isTold, true))
      session.undecided(formatv("rank {0} {1} at depth {2}, with {3} of {4} states in {5:F2} GiB", rank,
                                isFull ? "ran out of memory" : "was interrupted", depth, share.states,
                                job.states.load(), gib),
                        system);
  }
}

template <typename Search>
static Search conclude(Session &session, ClusterSearchResult<Search> found, StringRef system, const Budget &budget) {
  job.isTogether = job.hasWarned = false;
  tellShares(session, found.rankStatistics, found.search.statistics.depth, system);
  if (is_contained(map_range(found.rankStatistics, std::mem_fn(&RankStatistics::limit)), Budget::Limit::Cancelled) &&
      budget.exceeded() != Budget::Limit::Cancelled)
    session.cancel(); // Another rank was interrupted.
  return std::move(found.search);
}

static SafetySearch searchTogether(Session &session, const Network &network, const SafetyOptions &options,
                                   const Budget &budget) {
  job.isTogether = true;
  SafetyOptions limited = options; // The other ranks receive only the options, so copy the state limit there.
  limited.maxStates = std::min(options.maxStates != 0 ? options.maxStates : UINT64_MAX, budget.stateLimit());
  SafetySearch search = conclude(session, searchOnCluster(*job.ranks, network, limited, budget), network.name, budget);
  if (search.limit == Budget::Limit::States && !budget.allowsStates(job.states))
    search.limit = Budget::Limit::Memory;
  return search;
}

static StepSearchResult searchStepsTogether(Session &session, const ProgramSystem &system, const StepPasses &passes,
                                            const SafetyOptions &options, const Budget &budget) {
  job.isTogether = true;
  SafetyOptions limited = options;
  limited.maxStates = budget.stateLimit();
  StepSearchResult search =
      conclude(session, searchOnCluster(*job.ranks, system, passes, limited, budget), "data", budget);
  budget.allowsStates(search.statistics.states); // Called to record a shortage for the report.
  return search;
}

static void watchSearch(const SearchProgress &progress) {
  constexpr uint64_t ManyStates = 1'000'000;
  keepPosition(progress);
  if (progress.states > ManyStates && progress.text.empty() && !job.isTogether && !job.hasWarned.exchange(true))
    job.session->warn(Warning::UnsharedSearch,
                      "rank 0 does this search alone; the ranks share only direct searches for deadlock and safety");
}

static void leaveJob() {
  stopWorkerRanks(*job.ranks);
  job.ranks.reset();
}

static ExitCode checkAndLeave(Session &session) {
  ExitCode code = runCheck(session);
  job.isChecked.count_down();
  job.hasLeft.wait();
  return code;
}

/// Runs the check on rank 0. The supervisor, which ends the process, runs in another thread, because MPI must be
/// finalized by the thread that initialized it.
static void lead(Options &options) {
  options.maxMemory = memoryOfRank(options.maxMemory);
  if (!options.givenNames.contains("jobs"))
    options.jobs = 1; // The other processors run their own ranks.
  std::shared_ptr<const EngineTable> table = standardEngines();
  bool countsAllStates = options.method && options.method->name == table->direct().name;
  if (!options.method)
    options.method = &table->direct();
  for (const char *name : {"quiet", "verbose"}) // These also control the log here, so they never count as ignored.
    options.givenNames.erase(name);
  Session session(options);
  if (!countsAllStates)
    options.engines.search.distributedProgramSearch = std::bind_front(searchStepsTogether, std::ref(session));
  options.engines.search.distributedSearch = std::bind_front(searchTogether, std::ref(session));
  job.session = &session;
  session.logProgress(watchSearch);
  session.onInterrupt = tellOfInterrupt;
  std::jthread supervisor([&] { supervise(session, checkAndLeave); });
  job.isChecked.wait();
  leaveJob();
  job.hasLeft.count_down();
}

int main(int argc, char **argv) {
  installFailureHandlers();
  sigset_t signals;
  sigemptyset(&signals);
  for (int signal : {SIGINT, SIGTERM})
    sigaddset(&signals, signal);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr); // Keep the threads of MPI from receiving these signals.
  job.ranks = std::make_unique<Ranks>();
  job.rank = job.ranks->currentRank();
  if (job.rank != 0)
    serve(signals);
  // If rank 0 exits after the help or a usage error, it must still release the other ranks, which wait for their memory
  // limit and for work.
  std::atexit([] {
    memoryOfRank(0);
    leaveJob();
  });
  int exitCode = 0;
  std::optional<Options> options = parseCommandLine(argc, argv, exitCode);
  if (!options)
    return exitCode;
  if (options->command != Command::Check) {
    errs() << "tenon: tenon-mpi has only the command 'check'; the others are those of 'tenon'\n";
    return static_cast<int>(ExitCode::BadInput);
  }
  lead(*options);
}
