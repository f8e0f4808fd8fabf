//===- StateEquation.h - The state equation of a ZoneNet ------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
#define TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H

#include "ZoneNet.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon::counting {

/// The constraints that each rule has fired some number of times, that each leaf is in a zone consistent with these
/// numbers, and that these zones form a deadlock or enable a step to ERROR.
class StateEquation {
public:
  /// `numberSort` is the sort of the unknowns, which is Int or Real.
  StateEquation(const ZoneNet &net, CountedFaults faults, SmtContext &context, Sort numberSort);

  /// Requires that some leaf is in one of these zones.
  void addTrap(llvm::ArrayRef<ZoneId> trap) { solver.add(inAnyOf(trap)); }
  /// Runs the solver in time slices, between which other engines can take their turns.
  SmtAnswer solve(const Budget &budget);
  /// Returns the zone of each leaf in the solution. Some are missing if the solver has failed.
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
  std::vector<Term> firingCounts; ///< How often each rule has fired.
  std::vector<Term> isOccupied;   ///< A Boolean for each zone, true for exactly one zone of each leaf.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
