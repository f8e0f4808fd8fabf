//===- PremisePrograms.h - The programs of a premise ----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H

#include "ActionClauses.h"
#include "Subject.h"

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/ModelFeatures.h"

namespace tenon::rely {

/// The features that premises support. A `bound` only removes steps, so a proof without it also holds with it. A
/// premise's run counts as a violation of a goal only after a search of the whole system, which has the bound.
constexpr FeatureSet FeaturesOfPremises =
    FeaturesOfParts | FeatureSet{Feature::Bound, Feature::Initially, Feature::Invariant, Feature::Old};

/// The name of the program that stands for all other threads.
constexpr llvm::StringLiteral EnvironmentName = "environment";

enum class VariableRole {
  Shared,   ///< Declared as shared, or owned by a peer and read by a clause.
  Own,      ///< Used only by the programs of this premise.
  Argument, ///< Like Own, but initialized by the thread's parent.
  Fixed,    ///< Keeps its initial value; the steps that would change it are left out.
  Absent,   ///< Belongs to a part that was replaced by its contract, or to a peer.
};

/// The copies (Subject.h) that a step starts and joins. A thread counts as running from its start to its join.
struct ThreadChanges {
  std::vector<uint32_t> started, joined;
};

/// A condition of the subject's contracts, over the rows of Sema/ContractScope.h.
struct LoweredClause {
  const Goal *contract;
  const ContractModel::Condition *written;
  Term term;        ///< The condition with its binders expanded, valid only for lists that fit their cells.
  Term withBinders; ///< The unexpanded condition, valid for lists of any length.
};

/// The subject of a premise, lowered to programs. Each copy (Subject.h) is replaced by an abstraction that only
/// performs its actions, in any way that its guarantees allow. The last program has no steps, and stands for the
/// environment in runs.
struct PremisePrograms {
  ProgramSystem programs;
  std::vector<LoweredClause> clauses;
  std::vector<VariableRole> roles;
  std::vector<VariableId> locals; ///< The Own variables that no clause or goal can name.
  /// The variables that a spawned subject sets at its start, which no guarantee describes.
  std::vector<VariableId> parameters;
  std::vector<VariableId> peerVariables;  ///< The variables of peers that the clauses read.
  std::vector<VariableId> firstVariables; ///< The first variable of each leaf.
  std::vector<ContractCopy> copies;
  std::vector<std::optional<uint32_t>> copyOfLeaf;
  std::vector<std::vector<ActionClause>> actionClauses;                 ///< Indexed by leaf.
  std::map<std::pair<uint32_t, uint32_t>, ThreadChanges> threadChanges; ///< Keyed by program and transition.
  /// The monitor of a goal about variables. The monitor of a goal about actions is part of `programs`.
  std::optional<Monitor> invariant;
  bool isClosed = false; ///< True for the system of a goal, where no contract constrains what the environment sends.
  bool hasConditionalJoin = false; ///< True if a step joins a copy on only some of its paths; the join is then ignored.
  bool passesInts = false;         ///< True if some message, call or step label has a number without a range.
};

/// Returns the terms of the clauses and of the invariant.
std::vector<Term> termsOfConditions(const PremisePrograms &lowered);
/// Returns the variables that the clauses and the invariant read, in any row.
std::set<VariableId> variablesInConditions(const PremisePrograms &lowered);

/// Lowers a subject, and adds the variables that the clauses need to its system. The result is meaningless if the
/// context has stopped. For a part of another premise, `around` has the variables of that premise.
PremisePrograms lowerSubject(Subject &subject, llvm::ArrayRef<ProgramVariable> around, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_PREMISEPROGRAMS_H
