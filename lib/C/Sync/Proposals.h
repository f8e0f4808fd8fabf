//===- Proposals.h - Candidate edits and their costs ----------------------===//

#ifndef TENON_LIB_C_SYNC_PROPOSALS_H
#define TENON_LIB_C_SYNC_PROPOSALS_H

#include "LockStyles.h"

#include "tenon/C/Sync/SyncRepair.h"
#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::sync {

/// The heuristic costs of edits. Patches are ranked by the sum.
namespace price {
constexpr unsigned ObviousOmission = 2; ///< The rest of the program shows what is missing, as with a missing unlock.
constexpr unsigned ReuseForSamePurpose =
    3; ///< An existing lock or signal is used for what it already protects or signals elsewhere.
constexpr unsigned MakeVariableAtomic =
    5; ///< A variable becomes atomic, which suffices if each use is a single access.
constexpr unsigned ReuseForNewPurpose = 6; ///< An existing lock or signal is also used for something unrelated.
constexpr unsigned NewLock = 7;
constexpr unsigned LastResort = 12; ///< Threads no longer run in parallel, or a critical section is split.
// The following are surcharges, which are added to the cost of an edit or a patch.
constexpr unsigned WiderCriticalSection =
    2; ///< A critical section spans a whole loop or call, or is nested in another.
constexpr unsigned SeparatelyGuardedAccesses = 4; ///< Accesses that may belong together are guarded separately.
constexpr unsigned UnverifiedBehavior =
    1; ///< The patched program's runs are not verified to match the original's passing runs.
constexpr unsigned LostOrNewBehavior =
    5; ///< The patched program omits an action of the original, or does something that no passing run did.
} // namespace price

struct Proposal {
  FileEdits edits;
  std::string description; ///< A user-visible description.
  unsigned price = 0;
};

/// The location of a fault (a failure, a race or a deadlock), as the statements on its call stack, innermost first. The
/// stack is never empty.
struct SymptomSite {
  const Symptom *symptom;
  std::vector<const StatementNode *> callStack;

  bool holdsLock(const Lock &lock) const;
};

/// The shared context of the functions that propose edits, and the list of their proposals.
class Proposer {
public:
  Proposer(const CodeOutline &outline, const ThreadSurvey &survey, const SyncRepairOptions &options);

  /// Adds the edit as a proposal, unless it changes protected code.
  void addProposal(Rewriter &rewriter, unsigned price, const std::string &change);
  /// Like the overload without `where`, but the description also names the function that contains `where`.
  void addProposal(Rewriter &rewriter, unsigned price, const std::string &change, const StatementNode &where);
  bool mayEdit(const SourceFile &file) const;
  bool mayEdit(const StatementNode &node) const;
  /// Returns true if one of the fault locations lies within the statement, or in a function that the statement calls.
  bool containsAnySite(llvm::ArrayRef<SymptomSite> sites, const StatementNode &node) const;
  bool holdsAnyLock(const SymptomSite &site) const;

  const CodeOutline &outline;
  const LockStyles locks;
  std::vector<SymptomSite> safetyViolationSites, raceSites, deadlockSites;
  std::vector<const StatementNode *>
      editableStatements; ///< The statements of all functions that some run reaches and that a patch may change.
  std::vector<Proposal> proposals;

private:
  const SyncRepairOptions &options;
};

/// Proposes locks around racing accesses, and merging critical sections that other threads must not interleave with.
void proposeCriticalSections(Proposer &proposer);
/// Proposes moving and swapping synchronization statements, and acquiring locks in the order of their addresses.
void proposeReorderings(Proposer &proposer);
/// Proposes adding the missing counterpart of an operation, such as an unlock, a signal or a join, and removing a
/// duplicate lock or unlock.
void proposeMatchingOperations(Proposer &proposer);
/// Proposes testing a condition again after a wait or a failed compare-exchange, and removing an unlocked test that the
/// critical section repeats.
void proposeConditionRechecks(Proposer &proposer);
/// Proposes making a variable atomic, or giving each thread its own copy.
void proposeVariableEdits(Proposer &proposer);

std::vector<Proposal> proposeEdits(const CodeOutline &outline, const ThreadSurvey &survey,
                                   const SyncRepairOptions &options);

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PROPOSALS_H
