//===- ActionClauses.h - Clauses about actions, as variables --------------===//
//
// A contract clause about actions is an automaton. Its state becomes a variable of the component, with one extra value
// that means "violated". The programs here have not been composed yet, so they still use the labels of their
// definitions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_ACTIONCLAUSES_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_ACTIONCLAUSES_H

#include "Context.h"

namespace tenon::rely {

struct ActionClause {
  bool isAssumption, isFromProtocol;
  const Goal *contract;
  Component automaton;
  VariableId stateVariable = 0; ///< The variable for the automaton's state, numbered within its component.

  int64_t violatedState() const { return automaton.lts->stateCount(); }
};

/// Encodes the contract clauses about the actions of one process or component as variables of its program.
class ActionClauses {
public:
  /// Adds the clauses' variables to the leaf and its program, which must outlive this object.
  ActionClauses(SystemLeaf &leaf, Program &program, llvm::ArrayRef<const Goal *> contracts, TermContext &terms,
                Context &context);

  llvm::ArrayRef<ActionClause> allClauses() const { return clauses; }
  /// Instruments the program to update the clauses' state variables. Removes the steps that violate an assumption but
  /// no guarantee.
  void instrumentProgram();
  /// Appends a location with self-loops for all of the program's actions, with any values that satisfy the guarantees.
  void addAbstractLocation();

private:
  struct ViolationConditions {
    Term guaranteeViolated, assumptionViolated;
  };
  void addClauses(const Goal &contract);
  void addStateVariables();
  Term stateAfter(const ActionClause &clause, const ProgramAction &action);
  ViolationConditions addStateUpdates(ProgramAction &action);
  std::vector<DataType> typesSentBy(const ProgramAction &action) const;
  /// Returns a scalar or array type with `int` replaced by the range that the BDDs encode.
  DataType withEncodedIntRange(DataType type) const;
  std::vector<Term> addNondeterministicValues(llvm::ArrayRef<DataType> types, ProgramAction &action);
  ProgramAction abstractionOfAction(const ProgramAction &action);

  SystemLeaf &leaf;
  Program &program;
  TermContext &terms;
  Context &context;
  ChannelNames channels;
  std::vector<ActionClause> clauses;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_ACTIONCLAUSES_H
