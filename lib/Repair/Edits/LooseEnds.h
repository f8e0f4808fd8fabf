//===- LooseEnds.h - What a model uses but never supplies -----------------===//

#ifndef TENON_LIB_REPAIR_EDITS_LOOSEENDS_H
#define TENON_LIB_REPAIR_EDITS_LOOSEENDS_H

#include "SystemCode.h"

namespace tenon {

/// Finds the channels that have only one end, and the variables that keep their initial value. Each is a sign that a
/// statement of this definition is missing.
class LooseEnds {
public:
  LooseEnds(const SystemCode &system, const Outline &own);

  /// Whether a new step receives what nobody receives, or stores to a variable that nothing changes.
  bool isTiedBy(const StepForm &step) const;
  /// Whether a new step sends what nobody sends, or turns back a flag or a counter that goes only one way. These are
  /// weaker signs, because inputs come from outside in this way, and many variables are meant to go one way.
  bool isSuppliedBy(const StepForm &step) const;
  /// Whether a variable is worth sending at a place in the text: the definition stores to it and it has a value by
  /// then, or it is an input that nothing uses.
  bool hasResultAt(llvm::StringRef variable, const char *place) const;

private:
  std::set<llvm::StringRef> unreceived, unsent, initialized, unchanged, unusedInputs;
  std::map<llvm::StringRef, std::string> waysBack; ///< For each variable that goes one way, this value goes the other.
  /// For each store to a variable, this is the code that follows it in its block.
  std::map<llvm::StringRef, std::vector<llvm::StringRef>> afterStores;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_LOOSEENDS_H
