//===- Subject.h - A system that is ready for logs ------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_SUBJECT_H
#define TENON_LIB_SERVICES_LOGS_SUBJECT_H

#include "Events.h"
#include "Layer.h"
#include "LogProgress.h"
#include "Watch.h"

#include "tenon/Check/Goals/SourceRuns.h"

namespace tenon::logs {

/// A system as programs. One of plain processes also has the network that they were made of.
struct Translation {
  ProgramSystem programs;
  std::shared_ptr<const Network> network;
  std::vector<Watcher> watchers;
  std::vector<Rational> numbers;      ///< Those that it computes with.
  std::vector<std::string> unwatched; ///< A sentence on each goal that a log could violate unnoticed.
  bool watchesDeadlock = false;       ///< A goal forbids deadlocks, and no bound can cause one.
};
llvm::Expected<Translation> translate(llvm::StringRef system, Lowering &lowering, bool isOpen);

struct Follower::Subject : Translation {
  Subject(Translation translated, Lowering &source, FollowOptions wanted, bool open)
      : Translation(std::move(translated)), lowering(source), options(std::move(wanted)), isOpen(open) {}

  /// The system as the reference interpreter needs it.
  std::optional<SystemModel> leaves() const;
  /// Makes these slots tell states apart from now on. Returns whether some of them did not before.
  bool keep(const llvm::BitVector &slots);

  static constexpr uint64_t MaxOpenValues = 1 << 16;

  Lowering &lowering;
  const FollowOptions options;
  const bool isOpen;
  Rules rules{programs, watchers, options.unlogged};
  Stepper stepper{rules, numbers, MaxOpenValues};
  Watch watch{stepper, watchers};
  EventParser parser{rules, lowering.theModel()};
  llvm::BitVector kept = rules.watched;
  KeyMaker keys{rules, kept, options.requiresEnd};
  LogProgress progress{lowering.theBudget()};
  bool hasCovered = false;       ///< A search may have dropped a state because a Layer had a better one.
  std::vector<BareRun> accepted; ///< They are kept for the coverage.
};
using Subject = Follower::Subject;

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_SUBJECT_H
