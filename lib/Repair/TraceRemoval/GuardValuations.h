//===- GuardValuations.h - The values that a guard would see in a step ----===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDVALUATIONS_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDVALUATIONS_H

#include "GuardSites.h"
#include "GuardText.h"
#include "RepairTarget.h"

#include "tenon/Check/Runs/DeclaredVariables.h"
#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Front/Sema/Meanings.h"

#include <map>

namespace tenon {

/// A component and the index of one of its transitions.
using GuardedMove = std::pair<uint32_t, uint32_t>;

/// Computes the values that a new guard would read in each step of a system. Guards can go into the repaired
/// definition, and into the functions that only this definition calls.
class GuardValuations {
public:
  struct Site : GuardSite {
    size_t position = 0; ///< The index in the result of guardSitesOf().
    std::vector<GuardedMove> moves = {};
    std::vector<GuardOperand> operands = {}; ///< The operands that are in scope and have a value in each move.
    bool hasSeveralSteps = false;
  };
  /// A place for a guard, with one assignment of values to the operands in scope there.
  struct SiteValuation {
    uint32_t site = 0;
    GuardValuation values;
  };

  /// All arguments must outlive this object. `states` are those of the target's system, which was lowered from
  /// `source`.
  GuardValuations(LoadedModel &loaded, const RepairTarget &target, const SystemModel &source, FiniteStates &states);

  /// Returns the index in `valuations` of the operand values that a guard on `move` would read in `step`, taken from
  /// the state `row`. Returns nullopt if no guard can block the step, or if the step fails the moving component's own
  /// assertion.
  std::optional<uint32_t> valuationOf(const FiniteStates::Successor &step, GuardedMove move, ValueRow row);

  std::vector<Site> sites;
  std::vector<SiteValuation> valuations;

private:
  struct OperandSource {
    enum class Kind { Variable, Argument, Index, Constant };
    GuardOperand operand;
    Kind kind = Kind::Variable;
    int64_t offsetOrValue = 0; ///< For an Argument, its offset in the message. For an Index, its offset in the step's
                               ///< last fairness obligation. For a Constant, its value.
    const DeclaredVariable *variable = nullptr;
  };
  struct MoveOperands {
    uint32_t site = 0;
    std::vector<OperandSource> sources;
  };

  void addSite(Site site, llvm::StringRef repaired);
  std::vector<OperandSource> sourcesOf(const Site &site, GuardedMove move) const;
  std::optional<OperandSource> sourceOf(const Symbol &symbol, const Site &site, GuardedMove move) const;
  std::optional<OperandSource> indexSourceOf(llvm::StringRef name, GuardedMove move) const;
  std::optional<OperandSource> parameterSourceOf(llvm::StringRef name, const Site &site, GuardedMove move) const;

  const ProgramSystem &system;
  const SystemModel &source;
  FiniteStates &states;
  Meanings meanings;
  DeclaredVariables declaredVariables{system};
  RowLayout layout{system.variables};
  llvm::DenseMap<GuardedMove, MoveOperands> operandsByMove;
  std::map<std::pair<uint32_t, GuardValuation>, uint32_t> valuationIndexByKey;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDVALUATIONS_H
