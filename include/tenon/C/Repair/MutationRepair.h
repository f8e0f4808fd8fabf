//===- tenon/C/Repair/MutationRepair.h - All minimal repairs by mutations -===//
//
// FL-AllRepair (Rothenberg and Grumberg, "Must fault localization for program repair", 2020; definitions have their
// numbers from section 2 of Frenkel, Grumberg, Rothenberg and Sheinvald, "Automated program repair using formal
// verification techniques", 2022). A SAT solver chooses a patch, in increasing size; Z3 decides whether the program
// formula of the patched program has a model, that is, an execution that violates an assertion within the bound; and
// what is learned from the answer is blocked:
//
//   - a repair: all patches that contain it (Definition 1, minimal repairs);
//   - a counterexample: all patches in which everything is the same that the violation depends on. The dynamic slice of
//     the formula on the counterexample is a must location set (Definitions 2 and 3): a repair must change one of its
//     units.
//
// Two steps go beyond the paper. Among the mutations of the units in the slice, only those count that change a value of
// the slice on this counterexample; and every counterexample so far is run against a candidate before Z3 sees it. Both
// keep all minimal repairs.
//
// A repair is correct up to the bound: each loop is entered at most so many times. If no execution of the program
// reaches the bound, none of a repair may.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_MUTATIONREPAIR_H
#define TENON_C_REPAIR_MUTATIONREPAIR_H

#include "tenon/C/Machine/Runner.h"
#include "tenon/C/Repair/Mutation.h"
#include "tenon/Support/Budget.h"

#include <functional>
#include <optional>

namespace tenon::seq {

/// Positions in the list of mutations, sorted.
using Patch = std::vector<size_t>;

/// A repair as the user gets it: see C/Repair/RepairedText.h.
struct WrittenRepair {
  std::vector<std::string> texts; ///< The files with the repair.
  std::string cut;                ///< Which loops of it can go on beyond the bound; empty: none is known to.
};

struct ProgramRepair {
  Patch patch;
  /// By number of Op::UnknownConstant; what the patch does not use is 0. Each is as near to the original constant as is
  /// possible, the first before the others.
  std::vector<Number> constants;
  /// Of `runs` error-free runs of the original, `keptRunCount` make the same decisions and assign and return the same
  /// values after the repair.
  size_t keptRunCount = 0, runs = 0;
  WrittenRepair written = {}; ///< If `write` gave it.
  bool mayBeCut = false;      ///< The search has not shown that its executions end within the bound.
};

struct MutationRepairOptions : MutationSearchOptions {
  unsigned bound = 5;
  bool checkBounds = false;
  bool checkUndefined = false;
  bool localization = true; ///< false: only the refuted candidate itself is blocked.
  bool replay = true;       ///< Known counterexamples are run on a candidate before the solver is asked.
  uint64_t effort = 0;      ///< Z3's effort for one candidate; 0 means the default.
  /// Turns a repair into source text. If it returns nullopt, the repair cannot be written and is discarded.
  std::function<std::optional<WrittenRepair>(llvm::ArrayRef<Mutation>, const ProgramRepair &)> write = {};
};

/// A candidate that a counterexample refutes.
struct Refutation {
  Patch patch;
  std::vector<UnitId> locations; ///< A must location set of the counterexample, sorted.
};

struct MutationRepairResult {
  enum class Verdict {
    Correct,  ///< There is nothing to repair, up to the bound.
    Repaired, ///< There are repairs.
    None,     ///< There are none of this size.
    Unknown,  ///< None was found, and the search is not complete.
  };
  Verdict verdict = Verdict::Unknown;
  std::vector<Mutation> mutations;
  std::vector<ProgramRepair>
      repairs; ///< Sorted by size, then with those whose loops can go on last, then by keptRunCount, then by kind.
  std::vector<Refutation> refutations; ///< With `explain`.
  /// All minimal repairs up to this size are there.
  size_t exhaustedSize = 0;
  bool isComplete = false;   ///< There are no minimal repairs of any other size.
  bool hasCuts = false;      ///< Some executions may go on after the bound.
  bool lacksFormula = false; ///< Nothing was searched, because a run does what the formula cannot express.
  Budget::Limit limit = Budget::Limit::None;
  InputValues counterexample;          ///< Inputs on which the unrepaired program fails.
  Outcome failure;                     ///< The outcome of that run.
  std::vector<std::string> references; ///< Functions that were left alone although they are not among the fixed ones.
  MutationStatistics statistics;

  explicit operator bool() const { return verdict == Verdict::Repaired; }
};

/// Searches for minimal repairs. It changes the program only by adding expressions. `onRepair` is called for each
/// repair as it is found.
MutationRepairResult repairByMutation(Program &program, const MutationRepairOptions &options, const Budget &budget,
                                      const std::function<void(const ProgramRepair &)> &onRepair = {});

} // namespace tenon::seq

#endif // TENON_C_REPAIR_MUTATIONREPAIR_H
