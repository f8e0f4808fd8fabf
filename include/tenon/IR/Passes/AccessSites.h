//===- tenon/IR/Passes/AccessSites.h - Code that says what it accesses ----===//
//
// A data race is about the accesses of the source, even those that change nothing or whose values do not matter. The
// passes are free to drop these, but they evaluate all that may fail exactly where the source does. So an access passes
// for something that may fail.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_ACCESSSITES_H
#define TENON_IR_PASSES_ACCESSSITES_H

#include "tenon/IR/Passes/Passes.h"

namespace tenon::ir {

/// Where the source names a shared place, in one copy of a function.
struct AccessSite {
  struct Call {
    llvm::StringRef function;
    llvm::SMRange range;
  };
  VariableRef variable;
  unsigned depth = 0; ///< So many indices and members lead to the place. They do not lead into a container.
  int64_t size = 1;   ///< The place has so many scalars.
  bool isAtomic = false;
  bool isRead = true; ///< It is more than the target of a store.
  llvm::SMRange statement = {};
  std::vector<Call> calls = {}; ///< The innermost comes last.

  /// The name of the place that has this scalar of the variable, as in `slot[1].count`.
  std::string placeAt(uint64_t scalar) const;
};

/// runPasses() for a checked unit, which then has a Touch for each access that could be a part of a data race.
bool runPassesWithSites(Unit &unit, const PassContext &context);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_ACCESSSITES_H
