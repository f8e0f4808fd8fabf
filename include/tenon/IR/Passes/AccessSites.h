//===- tenon/IR/Passes/AccessSites.h - Recording accesses for race detection -===//
//
// Race detection must see every access in the source, even one that changes nothing or whose value is unused. The
// passes may drop such accesses, but they always keep an expression that may fail. So each access is marked as one that
// may fail.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_ACCESSSITES_H
#define TENON_IR_PASSES_ACCESSSITES_H

#include "tenon/IR/Passes/Passes.h"

namespace tenon::ir {

/// A read or write of a shared variable in the source. Each inlined copy of a function has its own sites.
struct AccessSite {
  struct Call {
    llvm::StringRef function;
    llvm::SMRange range;
  };
  VariableRef variable;
  unsigned selectorCount = 0; ///< The number of selectors in the accessed place, as 2 in `a[i].x`. Selectors inside a
                              ///< container do not count.
  int64_t scalarCount = 1;    ///< The number of scalars in the place.
  bool isAtomic = false;
  bool isRead = true; ///< False if the place is only the target of a store.
  llvm::SMRange statement = {};
  std::vector<Call> callStack = {}; ///< The call stack, innermost last.

  /// Returns the name of the place that contains this scalar of the variable, such as `slot[1].count`.
  std::string placeNameAt(uint64_t scalar) const;
};

/// Like runPasses() for a unit from Sema, but adds a RecordAccess for each access that could be part of a data race.
bool runPassesWithSites(Unit &unit, const PassContext &context);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_ACCESSSITES_H
