//===- StateEquation.h - The state equation of a QuotientNet --------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
#define TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H

#include "ZoneNet.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon::counting {

/// Solver constraints that describe a possible run to a fault: each synchronization rule has fired some number of times, each component is in a state class that is consistent with these numbers, and the resulting state is a deadlock or has a step to ERROR.
class StateEquation {
public:
  /// `numberSort` is the sort of the unknowns, which is Int or Real.
  StateEquation(const ZoneNet &net, CountedFaults faults, SmtContext &context, Sort numberSort);

  /// Requires that some component is in one of the state classes of the trap.
  void addTrap(llvm::ArrayRef<ZoneId> trap) { solver.add(inAnyOf(trap)); }
  /// Runs the solver in time slices, between which other engines can take their turns.
  SmtAnswer solve(const Budget &budget);
  /// Returns the state class of each component in the solution. Some classes are missing if the solver has failed.
  std::vector<ZoneId> occupiedZones() const;
  /// Returns true if the solution has a non-integer value.
  bool hasFraction() const;

private:
  Term constant(int64_t value) { return terms.number(numberSort, llvm::DynamicAPInt(value)); }
  Term sumOf(llvm::ArrayRef<Term> parts);
  Term addUnknown(int64_t least);
  Term addCounter(const ZoneNet::Leaf &leaf, size_t index);
  Term isWithin(Term value, ZoneNet::Range range, ZoneNet::Range known);
  ZoneNet::Range wholeRange(const ZoneNet::Leaf &leaf, size_t index) const;
  void addFlow(const ZoneNet::Leaf &leaf);
  void addLeaf(const ZoneNet::Leaf &leaf);
  Term inAnyOf(llvm::ArrayRef<ZoneId> zones);
  Term isIn(uint32_t leaf, llvm::ArrayRef<ZoneId> zones);
  Term hasRestStanding(uint32_t leaf, unsigned standings);
  Term isEnabled(llvm::ArrayRef<uint32_t> roles);
  Term mayRest();
  Term isDeadlock();
  Term errorCondition();

  const ZoneNet &net;
  TermContext &terms;
  Sort numberSort;
  SmtSolver solver;
  std::vector<Term> unknowns;
  std::vector<Term> firingCounts; ///< How often each synchronization rule has fired.
  std::vector<Term> isOccupied; ///< A Boolean for each state class, which is true for the one class that its component is in.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
