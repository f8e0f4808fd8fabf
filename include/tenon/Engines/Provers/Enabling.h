//===- tenon/Engines/Provers/Enabling.h - When a step is possible with some input -===//

#ifndef TENON_ENGINES_PROVERS_ENABLING_H
#define TENON_ENGINES_PROVERS_ENABLING_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Core/Solver/Smt.h"

#include "llvm/ADT/DenseMap.h"

namespace tenon {

/// A deadlock is a state in which no step is possible whatever the environment sends. This takes the inputs out of
/// guards, and starts a solver only where one of them has many values.
class Enabling {
public:
  explicit Enabling(TermContext &terms) : terms(terms) {}

  /// A condition on the variables alone; null if none was found.
  Term of(const SystemStep &step);

private:
  TermContext &terms;
  std::optional<SmtContext> smt;
  llvm::DenseMap<Term, Term> known;
};

} // namespace tenon

#endif // TENON_ENGINES_PROVERS_ENABLING_H
