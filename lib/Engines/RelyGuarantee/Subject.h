//===- Subject.h - The system or definition that a premise checks ---------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Core/Program/Term.h"
#include "tenon/Lower/Lower.h"

#include <set>

namespace tenon::rely {

/// What a premise checks: a system with a goal, or an isolated definition with contracts.
struct Subject {
  SystemModel system;
  const Question *question = nullptr;
  std::vector<const Goal *> contracts = {}; ///< The contracts, whose clauses are checked together.
  std::vector<Value> arguments = {};
  /// The names of the shared program variables that the environment may change; nullopt means all.
  std::optional<llvm::StringSet<>> environmentWritable = llvm::StringSet<>();
  bool replacesPartsByContracts = true; ///< True if the parts are replaced by their contracts.
  /// If set, only instances of this contract's definition can fail the check. The rest of the system is explored only
  /// to find their start states.
  const Goal *checkedContract = nullptr;
  /// If false, the parts are not assumed to satisfy their contracts. See Premise::findAllStarts().
  bool assumesPartsKeepContracts = true;
  /// The local variables of replaced parts that are kept in the state, as (leaf, index within the leaf). They change
  /// only as the guarantees allow.
  std::set<std::pair<uint32_t, VariableId>> trackedVariables = {};
  /// Set if the clauses mention other threads (peers): the checked thread as a leaf of the enclosing system, and those
  /// other threads, whose variables the environment changes.
  std::optional<SystemLeaf> leafInEnclosingSystem = {};
  std::vector<SystemLeaf> mentionedThreads = {};

  bool reportsViolations() const { return !checkedContract || llvm::is_contained(contracts, checkedContract); }
};

/// A *copy*: an instance of a definition with contracts. It is one leaf (process or component), a composition, or a
/// component with the threads that it starts.
struct ContractCopy {
  std::string name, definition;
  std::vector<Value> arguments;
  std::vector<const Goal *> contracts;
  std::vector<uint32_t> leaves;
  bool isCompositionOrParent = false, isSpawned = false;
  /// The number of trailing label operators (SystemLeaf::operations) of each leaf that apply to the whole instance,
  /// from outside its definition.
  size_t outerLabelOperationCount = 0;
};

/// Returns the contracts of all definitions that occur in a system.
std::vector<const Goal *> contractsWithin(const SystemModel &system, const Model &model);
bool hasVariableConditions(const Goal *contract);
bool mentionsActions(const Goal *contract);
bool mentionsOtherThreads(const Goal *contract);
/// Returns true if some parameter gets its value only at run time.
bool hasRuntimeArgument(llvm::ArrayRef<Value> arguments, const Model &model);
/// Returns the number of leaves that are neither buffers nor shared memory.
size_t countThreadLeaves(const SystemModel &system);

/// Returns the instances of definitions that begin at the leaf `first`: the enclosing compositions, outermost first,
/// and then the leaf itself. Their contracts are not filled in.
std::vector<ContractCopy> instancesStartingAtLeaf(uint32_t first, const SystemModel &system, const Model &model);
/// Returns the outermost instances in a subject that can be replaced by their contracts. That excludes an instance with
/// several threads that passes messages, although its parts may qualify. Contracts that mention actions count only for
/// single components.
std::vector<ContractCopy> replaceableCopiesIn(const Subject &subject, const Model &model);

/// Returns the subject for checking one instance in isolation, or nullopt after an error.
std::optional<Subject> subjectOf(const ContractCopy &copy, const Subject &around, Lowering &lowering);
/// Returns the subject for checking a contract's definition in isolation.
std::optional<Subject> subjectOf(const Goal &contract, const std::vector<Value> &arguments, Lowering &lowering);

/// Returns the conditions of `initially` that apply to an isolated definition.
std::vector<Restriction> initiallyConditionsOf(llvm::StringRef definition, const Model &model);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_SUBJECT_H
