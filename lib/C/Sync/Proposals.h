//===- Proposals.h - Candidate edits and their costs ----------------------===//

#ifndef TENON_LIB_C_SYNC_PROPOSALS_H
#define TENON_LIB_C_SYNC_PROPOSALS_H

#include "LockStyles.h"

#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::sync {

/// The heuristic costs of edits. Patches are ranked by the sum.
namespace price {
constexpr unsigned ObviousOmission = 2; ///< The program shows what was meant, as with a missing unlock.
constexpr unsigned ExistingPurpose = 3; ///< A lock or a signal is used for its existing purpose.
constexpr unsigned Atomic = 5;          ///< A variable is used one access at a time, and needs no lock.
constexpr unsigned NewPurpose = 6;      ///< A lock or a signal gets another purpose.
constexpr unsigned NewLock = 7;
constexpr unsigned LastResort = 12; ///< Threads no longer run in parallel, or a critical section is split.
// These are added to the costs above.
constexpr unsigned WiderSection = 2; ///< A critical section spans a whole loop or call, or is nested in another.
constexpr unsigned SplitGuards = 4;  ///< Accesses that may belong together are guarded separately.
constexpr unsigned Unverified = 1;   ///< The runs differ from the passing ones in some way.
constexpr unsigned ChangedWork = 5;  ///< Work is lost, or a run does work that no passing one did.
} // namespace price

struct Proposal {
  FileEdits edits;
  std::string change; ///< A user-visible description.
  unsigned price = 0;
};

/// A symptom with the statements on its call stack, innermost first. There is at least one.
struct SymptomSite {
  const Symptom *symptom;
  std::vector<const Node *> nodes;

  bool holds(const Lock &lock) const;
};

/// The shared context of the functions that propose edits, and the list of their proposals.
class Proposer {
public:
  Proposer(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options);

  /// Adds the edit as a proposal, unless it changes protected code.
  void addProposal(Rewriter &rewriter, unsigned price, const std::string &change);
  /// Like the other overload, but names the function of `where` in the description.
  void addProposal(Rewriter &rewriter, unsigned price, const std::string &change, const Node &where);
  bool mayEdit(const SourceFile &file) const;
  bool mayEdit(const Node &node) const;
  /// Returns true if some site lies within the statement or its callees.
  bool has(llvm::ArrayRef<SymptomSite> sites, const Node &node) const;
  bool holdsAnyLock(const SymptomSite &site) const;

  const CodeOutline &outline;
  const LockStyles locks;
  std::vector<SymptomSite> faults, races, waits;
  std::vector<const Node *> nodes; ///< The statements of the functions that run and may change.
  std::vector<Proposal> proposals;

private:
  const SyncOptions &options;
};

/// Puts racing accesses under a lock, and merges steps that other threads must not interleave with.
void proposeCriticalSections(Proposer &proposer);
/// Moves and exchanges statements that synchronize, and orders locks by their addresses.
void proposeReorderings(Proposer &proposer);
/// Adds the missing counterpart of an operation, such as an unlock, a signal or a join, and removes duplicates.
void proposeCounterparts(Proposer &proposer);
/// Repeats a test after a wait or a failed exchange, and drops one that a section repeats.
void proposeRetests(Proposer &proposer);
/// Makes a variable atomic, or gives each thread a copy.
void proposeVariableEdits(Proposer &proposer);

std::vector<Proposal> proposeEdits(const CodeOutline &outline, const ThreadSurvey &survey, const SyncOptions &options);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROPOSALS_H
