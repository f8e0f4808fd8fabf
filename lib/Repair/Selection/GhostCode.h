//===- GhostCode.h - Variables that only goals and assertions read --------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
#define TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H

#include "CodeItems.h"

#include "tenon/Repair/Judge/Comparison.h"

#include <map>
#include <set>

namespace tenon {

/// Finds the *ghost variables* of a model, whose values flow only into goals and assertions. The stores to them record
/// what the program does. Takes time quadratic in the text at worst.
class GhostCode {
public:
  explicit GhostCode(const CodeItems &items);

  /// Adds a difference for each ghost variable that `version` reads in program code, or stores to with different
  /// statements, in another order or under different conditions. Also adds one if `version` newly waits, right before
  /// an assertion, on a variable that the assertion tests.
  void compareWith(const GhostCode &version, Comparison &comparison) const;
  /// Returns the names of the variables whose values flow into a goal or an assertion.
  const llvm::StringSet<> &variablesReadByGoals() const { return checkedVariables; }
  /// Returns the names of the ghost variables that are shared.
  const llvm::StringSet<> &sharedGhostVariables() const { return sharedGhosts; }
  /// Returns true if only `given` code stores to this shared variable, so that the environment controls its value.
  bool isStoredOnlyByGiven(llvm::StringRef variable) const { return storedOnlyByGiven.contains(variable); }
  /// Returns true if the function computes a truth value from the state, and only goals and assertions call it.
  bool isPredicate(llvm::StringRef function) const { return predicates.contains(function); }

private:
  bool hasOtherStoreOrder(const GhostCode &version, llvm::StringRef variable) const;

  std::set<llvm::StringRef> ghostVariables;
  llvm::StringSet<> checkedVariables, controlVariables, predicates, storedOnlyByGiven, sharedGhosts;
  llvm::StringMap<std::multiset<std::string>> storeCodeByVariable; ///< The code of the stores to each variable.
  /// For each variable and definition, the code of the stores in source order.
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> storeOrders;
  /// For each variable, the code of the `if` and loop heads that guard nothing but a store to it.
  llvm::StringMap<std::multiset<std::string>> storeConditions;
  std::set<std::string>
      assertionsAfterWaits; ///< The assertions that directly follow a wait for one of their variables.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GHOSTCODE_H
