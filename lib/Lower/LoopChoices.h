//===- LoopChoices.h - The choices of a loop within a step ----------------===//
//
// Written out, `for [m:net] if (any(bool)) net -= m;` has a way for each subset of the places of the set. So a loop
// whose ways do not fit into a step makes one choice of a number instead, which stands for all its decisions. The
// numbers lie in an interval. Each `select` divides what is left of the interval evenly, and takes the branch in whose
// piece the number lies. Only the first number of the last piece counts, so each way has one number.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_LOOPCHOICES_H
#define TENON_LIB_LOWER_LOOPCHOICES_H

#include "tenon/IR/Code/Stmt.h"

namespace tenon {

inline bool selectsBranch(const ir::Stmt &s) {
  return s.kind == ir::Stmt::Kind::Select || s.kind == ir::Stmt::Kind::Confined;
}

/// The greatest product of the numbers of branches along a way through one round of a loop. There is none if it is
/// huge, or if the ways also differ in a label, a fairness or a `choose` that has stayed a loop.
std::optional<int64_t> branchesOfRound(const ir::Stmt &loop);

/// Foresees from the first rounds of a loop how large it gets when it is written out.
class LoopGrowth {
public:
  /// The loop has at most so many rounds.
  explicit LoopGrowth(const llvm::DynamicAPInt &capacity);
  /// A round had so many statements on all its ways, and so many ways go on.
  void addRound(size_t ways, unsigned statements);
  /// It is 0 while the ways are few. They are taken to go on multiplying only if they have done so evenly.
  double statementsToCome() const;

private:
  double roundsLeft;
  unsigned rounds = 0, lastStatements = 0;
  size_t lastWays = 1;
  double factor = 0; ///< By which the last round has multiplied the ways.
  bool isEven = true;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_LOOPCHOICES_H
