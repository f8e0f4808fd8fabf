//===- PremisePrograms.h - The programs of a premise ----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H

#include "ActionClauses.h"
#include "Subject.h"

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/ModelFeatures.h"

namespace tenon::rely {

/// The language features that premises support. A `bound` is ignored: it only removes steps, so a proof without it also
/// holds with it. A premise's counterexample violates a goal only if a search of the whole system, with the bound,
/// confirms that.
constexpr FeatureSet FeaturesOfPremises =
    FeaturesKeptByDecomposition | FeatureSet{Feature::Bound, Feature::Initially, Feature::Invariant, Feature::Old};

/// The name, in counterexamples, of the program that represents all other threads.
constexpr llvm::StringLiteral EnvironmentName = "environment";

enum class VariableRole {
  Shared,   ///< Declared as shared, or a local variable of another thread that a clause reads.
  Private,  ///< Used only by the programs of this premise.
  Argument, ///< Like Private, but initialized by the thread's parent.
  Fixed,    ///< Keeps its initial value; the steps that would change it are left out.
  Absent,   ///< Not part of the state: it belongs to a part that was replaced by its contract, or to another thread.
};

/// The instances with contracts (ContractCopy) that a step starts and joins. A thread counts as running from its start
/// to its join.
struct ThreadChanges {
  std::vector<uint32_t> startedCopies, joinedCopies;
};

/// A condition of the checked contracts, as a term whose old and new values are numbered as in Sema/ContractScope.h.
struct LoweredClause {
  const Goal *contract;
  const ContractModel::Condition *sourceCondition;
  Term term; ///< The condition with its quantifiers expanded, valid only for lists within their encoded length.
  Term unexpandedTerm; ///< The unexpanded condition, valid for lists of any length.
};

/// The system or definition that a premise checks, lowered to programs. Each part with a contract is replaced by an
/// abstraction that performs its actions in any order that its guarantees allow. The last program has no steps, and
/// represents the environment in counterexamples.
struct PremisePrograms {
  ProgramSystem programs;
  std::vector<LoweredClause> clauses;
  std::vector<VariableRole> variableRoles;
  std::vector<VariableId> unobservableLocals; ///< The Private variables that no clause or goal can name.
  /// The parameters that a spawned thread sets in its initial step, which no guarantee describes.
  std::vector<VariableId> parameters;
  std::vector<VariableId> peerVariables;       ///< The local variables of other threads that the clauses read.
  std::vector<VariableId> firstVariableOfLeaf; ///< The first variable of each leaf.
  std::vector<ContractCopy> copies;
  std::vector<std::optional<uint32_t>> copyOfLeaf;
  std::vector<std::vector<ActionClause>>
      actionClauses; ///< The clauses about actions of each process or component (leaf).
  std::map<std::pair<uint32_t, uint32_t>, ThreadChanges>
      threadChanges; ///< The threads that each transition starts and joins, keyed by the indices of program and
                     ///< transition.
  /// The monitor of a goal about variables. The monitor of a goal about actions is part of `programs`.
  std::optional<Monitor> invariantMonitor;
  bool isClosedSystem =
      false; ///< True for the whole system of a goal, where no contract constrains what the environment sends.
  bool hasConditionalJoin =
      false; ///< True if a step joins a thread on only some of its branches; the join is then ignored.
  bool passesUnboundedInts = false; ///< True if some message, call or step label has a number without a range.
};

/// Returns the terms of the clauses and of the invariant.
std::vector<Term> termsOfConditions(const PremisePrograms &lowered);
/// Returns the variables whose old or new values the clauses and the invariant read.
std::set<VariableId> variablesInConditions(const PremisePrograms &lowered);

/// Lowers a subject to programs, and adds the variables that the clauses need to `subject.system`. If the subject is
/// part of an enclosing premise, `around` has that premise's variables. The result is meaningless if the context has
/// stopped.
PremisePrograms lowerSubject(Subject &subject, llvm::ArrayRef<ProgramVariable> around, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H
