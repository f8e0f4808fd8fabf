//===- RewriteCache.h - A cache of rewritten expressions ------------------===//
//
// Expressions share their parts, so a pass that rewrote each occurrence could take exponential time.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_REWRITECACHE_H
#define TENON_LIB_IR_PASSES_REWRITECACHE_H

#include "tenon/IR/Code/Rewriter.h"

namespace tenon::ir {

class RewriteCache {
public:
  /// Returns the result of `rewrite`, which is called only the first time for each node.
  ExprRef getOrCompute(const ExprRef &e, llvm::function_ref<ExprRef()> rewrite) {
    if (auto known = results.find(e.get()); known != results.end())
      return known->second.second;
    ExprRef result = rewrite();
    results[e.get()] = {e, result};
    return result;
  }

private:
  llvm::DenseMap<const Expr *, std::pair<ExprRef, ExprRef>>
      results; ///< Maps each node to itself, which keeps the key alive, and its rewritten form.
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_REWRITECACHE_H
