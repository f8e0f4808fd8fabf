//===- tenon/Engines/Provers/Enabling.h - Enabledness of steps ------------===//

#ifndef TENON_ENGINES_PROVERS_ENABLING_H
#define TENON_ENGINES_PROVERS_ENABLING_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Solver/Smt.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// Eliminates the inputs from guards by existential quantification, since a deadlock is a state in which no step is
/// enabled for any input. Starts a solver only if an input has many values.
class EnablingConditions {
public:
  explicit EnablingConditions(TermContext &terms) : terms(terms) {}

  /// Returns the condition on the state variables under which some input enables the step, or null if the inputs could
  /// not be eliminated.
  Term conditionOf(const SystemStep &step);

private:
  TermContext &terms;
  std::optional<SmtContext> smt;
  llvm::DenseMap<Term, Term> eliminatedGuardCache;
};

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_ENABLING_H
