//===- StateEquation.h - The state equation of a QuotientNet --------------===//

#ifndef TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
#define TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H

#include "QuotientNet.h"

#include "tenon/Core/Solver/Smt.h"
#include "tenon/Engines/Counting/CountingProof.h"

namespace tenon::counting {

/// Solver constraints that describe a possible run to a fault: each synchronization rule has fired some number of
/// times, each component is in a state class that is consistent with these numbers, and the resulting state is a
/// deadlock or has a step to ERROR.
class StateEquation {
public:
  /// `numberSort` is the sort of the unknowns, which is Int or Real.
  StateEquation(const QuotientNet &net, FaultKinds faults, SmtContext &context, Sort numberSort);

  /// Requires that some component is in one of the state classes of the trap.
  void addTrap(llvm::ArrayRef<StateClassId> trap) { solver.add(isAnyClassOccupied(trap)); }
  /// Runs the solver in time slices, between which other engines can take their turns.
  SmtAnswer solve(const Budget &budget);
  /// Returns the state class of each component in the solution. Some classes are missing if the solver has failed.
  std::vector<StateClassId> stateClassesInSolution() const;
  /// Returns true if the solution has a non-integer value.
  bool hasFractionalSolution() const;

private:
  Term constant(int64_t value) { return terms.number(numberSort, llvm::DynamicAPInt(value)); }
  Term sumOf(llvm::ArrayRef<Term> parts);
  Term addUnknown(int64_t least);
  Term addCounterEquation(const QuotientNet::ComponentQuotient &component, size_t index);
  Term isWithin(Term value, QuotientNet::CounterRange range, QuotientNet::CounterRange known);
  QuotientNet::CounterRange rangeOfCounter(const QuotientNet::ComponentQuotient &component, size_t index) const;
  void addFlowEquations(const QuotientNet::ComponentQuotient &component);
  void addComponentConstraints(const QuotientNet::ComponentQuotient &component);
  Term isAnyClassOccupied(llvm::ArrayRef<StateClassId> stateClasses);
  Term isComponentInClasses(uint32_t component, llvm::ArrayRef<StateClassId> stateClasses);
  Term hasEndStateStatus(uint32_t component, unsigned standings);
  Term isEnabled(llvm::ArrayRef<uint32_t> participants);
  Term isValidEndState();
  Term isDeadlock();
  Term errorCondition();

  const QuotientNet &net;
  TermContext &terms;
  Sort numberSort;
  SmtSolver solver;
  std::vector<Term> unknowns;
  std::vector<Term> firingCounts; ///< How often each synchronization rule has fired.
  std::vector<Term>
      isClassOccupied; ///< A Boolean for each state class, which is true for the one class that its component is in.
};

} // namespace tenon::counting

#endif // TENON_LIB_ENGINES_COUNTING_STATEEQUATION_H
