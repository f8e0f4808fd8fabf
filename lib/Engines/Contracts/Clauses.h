//===- Clauses.h - Assumptions and guarantees as monitors -----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_CLAUSES_H
#define TENON_LIB_ENGINES_CONTRACTS_CLAUSES_H

#include "Copies.h"

#include "tenon/Engines/Contracts/ClauseAutomata.h"

namespace tenon {

/// Returns the clauses of a contract for one instance (copy) of its definition, over the definition's labels. Reports a
/// non-safety formula, an assumption about a value that its channel lacks, and a protocol without directions. If
/// `isStrict`, also reports a guarantee with an action that the definition lacks.
Lowered<Clauses> clausesOf(const ContractModel &contract, const DefinitionCopy &copy, Lowering &lowering,
                           bool isStrict);

/// Relabels clauses from the definition's actions to the synchronization rules of the system. A clause observes an
/// action of the definition only where this instance (copy) takes part in it. If a relabeling has merged actions into
/// one rule, an assumption must allow all of them and a guarantee only one, which may take exponentially many states.
Lowered<Clauses> relabelClausesForSystem(const Clauses &clauses, const DefinitionCopy &copy, const LeafNetwork &whole,
                                         const Budget &budget);

/// Returns the property or safety formula of a goal as a monitor over the rules of the system. An empty name gives a
/// monitor that observes nothing. An error explains why contracts cannot prove the goal.
llvm::Expected<Lowered<LtsRef>> monitorOfGoal(llvm::StringRef name, const Network &network, Lowering &lowering);

/// Returns each channel of the instance that occurs in `labels`, such as `c`, with its messages that occur there, such
/// as `c.1`.
MessagesByChannel channelValuesAmong(const Alphabet &labels, const DefinitionCopy &copy);

/// Returns the property without actions, which allows every run.
LtsRef universalProperty(const std::shared_ptr<LabelTable> &labels);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_CLAUSES_H
