//===- tenon/Engines/Contracts/ClauseAutomata.h - Clauses as automata -----===//

#ifndef TENON_ENGINES_CONTRACTS_CLAUSEAUTOMATA_H
#define TENON_ENGINES_CONTRACTS_CLAUSEAUTOMATA_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Translates one clause of a contract into a deterministic automaton that goes to ERROR on whatever the clause
/// forbids. The automaton has a name like `Link(1)`, and the labels that the clause mentions. The bare name of one of
/// the definition's `channels` stands for all values that the clause does not mention. Without `arguments`, the
/// contract's parameters have their defaults.
///
/// Takes time linear in the transitions of a property, and possibly exponential in a formula. Reports a diagnostic for
/// a nondeterministic property or a formula that is not a safety formula.
Lowered<Component> clauseAutomaton(const ContractModel &contract, const ContractModel::Clause &clause,
                                   llvm::ArrayRef<Value> arguments, const ChannelNames &channels, Lowering &lowering);

/// The clauses of a contract as deterministic properties, which go to ERROR on whatever they forbid.
struct Clauses {
  std::vector<Component> assumptions, guarantees;
  size_t protocolCount =
      0; ///< The number of leading entries in both lists that come from the protocols after `follows`.
};

/// Returns all clauses about the actions of one component, over its own labels. Reports a diagnostic for a clause that
/// does not fit the component.
Lowered<Clauses> clausesOf(const ContractModel &contract, const ComponentModel &component, Lowering &lowering);

} // namespace tenon

#endif // TENON_ENGINES_CONTRACTS_CLAUSEAUTOMATA_H
