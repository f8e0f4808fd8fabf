//===- Cast.h - The programs of a premise ---------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CAST_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CAST_H

#include "ActionClauses.h"
#include "Subject.h"

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/ModelFeatures.h"

namespace tenon::rely {

/// A bound only takes steps away, so what the premises prove without it also holds with it. A run of a premise is a
/// violation of a goal only after a search of the whole system, which has the bound.
constexpr FeatureSet FeaturesOfPremises =
    FeaturesOfParts | FeatureSet{Feature::Bound, Feature::Initially, Feature::Invariant, Feature::Old};

/// The name of the program that stands for all other threads.
constexpr llvm::StringLiteral EnvironmentName = "environment";

enum class VariableRole {
  Shared,   ///< It is declared so, or it belongs to a peer and a clause reads it.
  Own,      ///< Only the programs of this premise use it.
  Argument, ///< It is like Own, but the parent of the thread gives it its first value.
  Fixed,    ///< It keeps its initial value, and the steps that would change it are left out.
  Absent,   ///< It belongs to a part that its contract has replaced, or to a peer.
};

/// The copies that a step starts and joins. A thread counts as running from the one to the other.
struct ThreadChanges {
  std::vector<uint32_t> started, joined;
};

/// A condition of the subject's contracts, over the rows of Sema/ContractScope.h.
struct LoweredClause {
  const Goal *contract;
  const ContractModel::Condition *written;
  Term term;        ///< It is written out, and holds only for lists that fit their cells.
  Term withBinders; ///< It holds for lists of any length.
};

/// The subject as programs. The leaves of each copy only do its actions, in any way that its guarantees allow. The last
/// program has no steps, and stands for the environment in runs.
struct Cast {
  ProgramSystem programs;
  std::vector<LoweredClause> clauses;
  std::vector<VariableRole> roles;
  std::vector<VariableId> locals;         ///< The own variables that no clause or goal can name.
  std::vector<VariableId> parameters;     ///< A spawned subject sets these in its start, which no guarantee describes.
  std::vector<VariableId> ofPeers;        ///< The variables of peers that the clauses read.
  std::vector<VariableId> firstVariables; ///< By leaf.
  std::vector<ContractCopy> copies;
  std::vector<std::optional<uint32_t>> copyOfLeaf;
  std::vector<std::vector<ActionClause>> actionClauses;                 ///< By leaf.
  std::map<std::pair<uint32_t, uint32_t>, ThreadChanges> threadChanges; ///< By program and transition.
  /// The monitor of a goal about variables. That of a goal about actions stays with the programs.
  std::optional<Monitor> invariant;
  bool isClosed = false;   ///< It is the system of a goal, so nobody answers for what the environment sends.
  bool missesJoin = false; ///< Some step waits for a copy only on some of its paths, and here on none.
  bool passesInts = false; ///< Some message, call or label of a step has a number without a range.
};

/// The terms of the clauses and of the invariant.
std::vector<Term> termsOfConditions(const Cast &cast);
/// The variables that these read, in any row.
std::set<VariableId> variablesInConditions(const Cast &cast);

/// Lowers a subject, whose system gets the variables that the clauses need. The result is of no use if the context has
/// stopped. A part of another premise gets the variables of that one.
Cast castOf(Subject &subject, llvm::ArrayRef<ProgramVariable> around, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CAST_H
