//===- Proposals.h - The grammar of edits ---------------------------------===//

#ifndef TENON_LIB_C_SYNC_PROPOSALS_H
#define TENON_LIB_C_SYNC_PROPOSALS_H

#include "LockStyles.h"

#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::sync {

/// Patches are ranked by the sum of their prices. These are all rules of thumb.
namespace price {
constexpr unsigned Slip = 2;         ///< The program shows what was meant, as with a missing unlock.
constexpr unsigned OwnMeans = 3;     ///< A lock or a signal is used for what it is there for.
constexpr unsigned Atomic = 5;       ///< A variable is used one access at a time, and needs no lock.
constexpr unsigned ForeignMeans = 6; ///< A lock or a signal gets another purpose.
constexpr unsigned NewLock = 7;
constexpr unsigned LastResort = 12; ///< Threads no longer work side by side, or a section falls apart.
// These are added to the others.
constexpr unsigned Wider = 2;      ///< A section has a whole loop or call, or lies within another.
constexpr unsigned Splintered = 4; ///< Accesses that may belong together are guarded apart.
constexpr unsigned Unverified = 1; ///< The runs differ from the passing ones in some way.
constexpr unsigned OtherWork = 5;  ///< Work is lost, or a run does work that no passing one did.
} // namespace price

struct Proposal {
  FileEdits edits;
  std::string change; ///< In words.
  unsigned price = 0;
};

/// A symptom with its statements, from the inside out. There is at least one.
struct Site {
  const Symptom *symptom;
  std::vector<const Node *> nodes;

  bool holds(const Lock &lock) const;
};

/// What the families of edits work on.
class Proposer {
public:
  Proposer(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options);

  /// Keeps the edit, unless it changes what must stay.
  void offer(Rewriter &rewriter, unsigned price, const std::string &change);
  /// The same, and the words say in which function it is.
  void offer(Rewriter &rewriter, unsigned price, const std::string &change, const Node &where);
  bool mayEdit(const SourceFile &file) const;
  bool mayEdit(const Node &node) const;
  /// Whether some site lies within the statement, or in what it calls.
  bool has(llvm::ArrayRef<Site> sites, const Node &node) const;
  bool holdsAnyLock(const Site &site) const;

  const CodeOutline &outline;
  const LockStyles locks;
  std::vector<Site> faults, races, waits;
  std::vector<const Node *> nodes; ///< The statements of the functions that run and may change.
  std::vector<Proposal> proposals;

private:
  const SyncOptions &options;
};

/// Puts racing accesses under a lock, and joins steps that others must not come between.
void proposeSections(Proposer &proposer);
/// Moves and exchanges statements that synchronize, and orders locks by their addresses.
void proposeOrders(Proposer &proposer);
/// Adds what is missing of a pair, such as an unlock, a signal or a join, and removes what is there twice.
void proposeCounterparts(Proposer &proposer);
/// Repeats a test after a wait or a failed exchange, and drops one that a section repeats.
void proposeTests(Proposer &proposer);
/// Makes a variable atomic, or gives each thread a copy.
void proposeVariables(Proposer &proposer);

std::vector<Proposal> proposeEdits(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROPOSALS_H
