//===- Subject.h - What a premise is about --------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Core/Program/Term.h"
#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon::rely {

/// A system with a goal, or a definition by itself with contracts.
struct Subject {
  SystemModel system;
  const Question *question = nullptr;
  std::vector<const Goal *> contracts = {}; ///< Their clauses count together.
  std::vector<Value> arguments = {};
  /// The environment changes only these columns of shared variables. Without a list, it changes all.
  std::optional<llvm::StringSet<>> open = llvm::StringSet<>();
  bool usesParts = true; ///< Its parts are replaced by their contracts.
  /// If this is set, the system only says how the copies of that contract's definition start. Nothing else can fail.
  const Goal *focus = nullptr;
  /// Without this, the copies are not held to their contracts. See Premise::findAllStarts().
  bool trustsParts = true;
  /// These variables of copies, by leaf and number within it, are a part of the state. Only guarantees change them.
  std::set<std::pair<uint32_t, VariableId>> tracked = {};
  /// If its clauses name peers, it is this one leaf of the system around it, and the environment changes the variables
  /// of these others.
  std::optional<SystemLeaf> identity = {};
  std::vector<SystemLeaf> peers = {};

  bool mayFail() const { return !focus || llvm::is_contained(contracts, focus); }
};

/// A use of a definition with contracts. It is one leaf, a composition, or a component with the threads that it starts.
struct ContractCopy {
  std::string name, definition;
  std::vector<Value> arguments;
  std::vector<const Goal *> contracts;
  std::vector<uint32_t> leaves;
  bool isGroup = false, isSpawned = false;
  size_t outerOperations = 0; ///< So many of the last SystemLeaf::operations of its leaves apply to it as a whole.
};

/// The contracts of all definitions that occur in a system.
std::vector<const Goal *> contractsWithin(const SystemModel &system, const Model &model);
bool hasConditions(const Goal *contract);
bool speaksOfActions(const Goal *contract);
bool speaksOfPeers(const Goal *contract);
/// Whether a parameter gets its value only in the run.
bool hasOpenArgument(llvm::ArrayRef<Value> arguments, const Model &model);
/// How many leaves are neither buffers nor memories.
size_t countActiveLeaves(const SystemModel &system);

/// The definitions whose first leaf in a system is this one, from the outside in. Their contracts are not filled in.
std::vector<ContractCopy> candidatesAt(uint32_t first, const SystemModel &system, const Model &model);
/// The outermost copies. The parts of a group that passes messages, or whose contracts speak of actions, count instead
/// of the group. A process whose contracts speak of actions stands for itself.
std::vector<ContractCopy> copiesIn(const Subject &subject, const Model &model);

/// A copy by itself. There is none after an error.
std::optional<Subject> subjectOf(const ContractCopy &copy, const Subject &around, Lowering &lowering);
/// The definition of a contract by itself.
std::optional<Subject> subjectOf(const Goal &contract, const std::vector<Value> &arguments, Lowering &lowering);

/// The conditions of `initially` that apply to a definition by itself.
std::vector<Restriction> writtenInitiallyOf(llvm::StringRef definition, const Model &model);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H
