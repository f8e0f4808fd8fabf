//===- StateEquation.h - The equations of a net ---------------------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
#define TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H

#include "ZoneNet.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon::counting {

/// Says that each rule has fired some number of times, that each leaf is in a zone that fits these numbers, and that
/// these zones are a deadlock or allow a step to ERROR.
class StateEquation {
public:
  /// `numbers` is the sort of the unknowns, which is Int or Real.
  StateEquation(const ZoneNet &net, CountedFaults faults, SmtContext &context, Sort numbers);

  /// Requires that some leaf is in one of these zones.
  void addTrap(llvm::ArrayRef<ZoneId> trap) { solver.add(inAnyOf(trap)); }
  /// Solves in slices, between which other engines can take their turns.
  SmtAnswer solve(const Budget &budget);
  /// The zone of each leaf in the solution. Some are missing if the solver has failed.
  std::vector<ZoneId> occupiedZones() const;
  /// Whether the solution has a number that is no integer.
  bool hasFraction() const;

private:
  Term constant(int64_t value) { return terms.number(numbers, llvm::DynamicAPInt(value)); }
  Term sumOf(llvm::ArrayRef<Term> parts);
  Term addUnknown(int64_t least);
  Term addCounter(const ZoneNet::Leaf &leaf, size_t index);
  Term isWithin(Term value, ZoneNet::Range range, ZoneNet::Range known);
  ZoneNet::Range wholeRange(const ZoneNet::Leaf &leaf, size_t index) const;
  void addFlow(const ZoneNet::Leaf &leaf);
  void addLeaf(const ZoneNet::Leaf &leaf);
  Term inAnyOf(llvm::ArrayRef<ZoneId> zones);
  Term isIn(uint32_t leaf, llvm::ArrayRef<ZoneId> zones);
  Term standsAs(uint32_t leaf, unsigned standings);
  Term isEnabled(llvm::ArrayRef<uint32_t> roles);
  Term mayRest();
  Term isDeadlock();
  Term canFail();

  const ZoneNet &net;
  TermContext &terms;
  Sort numbers;
  SmtSolver solver;
  std::vector<Term> unknowns;
  std::vector<Term> firings;    ///< For each rule.
  std::vector<Term> isOccupied; ///< For each zone. It is true for exactly one of each leaf.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
