//===- tenon/Symbolic/Enabling.h - When a step is possible with some input ===//

#ifndef TENON_SYMBOLIC_ENABLING_H
#define TENON_SYMBOLIC_ENABLING_H

#include "tenon/Logic/Smt.h"
#include "tenon/Program/ProgramSystem.h"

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

#endif // TENON_SYMBOLIC_ENABLING_H
