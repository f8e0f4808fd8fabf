//===- tenon/IR/Passes/ParametricPasses.h - The passes for a symbolic N ---===//
//
// These passes overapproximate. For each value of the symbols (Code/ParametricValues.h), their result can do everything
// that the result of the ordinary passes can. It may need more steps, and may wait where the concrete model would not.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_PARAMETRICPASSES_H
#define TENON_IR_PASSES_PARAMETRICPASSES_H

#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Passes/Passes.h"

#include <array>
#include <functional>
#include <map>

namespace tenon::ir {

/// The threads of one `spawn`.
struct SpawnSite {
  std::string component;
  llvm::SMRange range;
  std::optional<DataType> positions = {}; ///< For a `spawn` in a loop, a range from 0 that may be parametric.
  /// For each parameter, the argument as an expression over the symbols, or null if `links` passes it at run time.
  std::vector<ExprRef> arguments = {};
  /// The variables that link the threads to their parent. They are arrays if `positions` is set.
  ThreadLinks links = {};
  /// True if the model has exactly these threads, in this order, for every N. Otherwise it may lack some.
  bool isExactForEveryN = false;
};

/// The channels of a declaration like `channel reply[0..N-1]`: its index range, and the label of each of the two
/// members that represent the family.
struct MemberChannels {
  DataType range;
  std::array<LabelId, 2> indices;
};

/// The state that all units of one parametric system share.
struct ParametricContext {
  /// Reports an unsupported construct, as an error whose message becomes SizeObstacle::clause.
  std::function<void(llvm::SMRange, const llvm::Twine &)> decline;
  std::string constant;
  int64_t leastSize = 1;
  bool hasPrivateActions = false; ///< True if there are only threads, and nothing observes or renames their actions.
  VariableRef splitStepLock = {}; ///< The mutex that an atomic step holds while it runs as several steps.
  unsigned linkCount = 0;
  llvm::StringMap<MemberChannels> channels = {};
  /// A place where FSP's arithmetic is exact only for the sizes that staysIn32Bits() assumes. Invalid if there is none.
  llvm::SMRange overflowProneRange = {};

  /// Raises `leastSize` until a parametric range contains its value nearest to zero, and at least `count` values.
  DataType raiseLeastSizeFor(DataType range, int64_t count = 1);
};

/// The inputs and results of the parametric passes for one unit.
struct ParametricUnit {
  /// For a member of a family, returns the label part that represents its position plus an offset.
  std::function<LabelId(int64_t offset)> memberIndexLabel = {};
  /// The variables that may be constants for a concrete N, although they are not constant for a symbolic one.
  std::vector<const Variable *> possibleConstants = {};

  // The passes fill the rest.
  std::vector<SpawnSite> sites = {};
  std::map<const char *, DataType> indexRanges = {}; ///< The parametric ranges of `for` and `choose`, by variable.
  bool mayDependOnSymbols = false; ///< True if something in the code may depend on N or on the position.
};

/// Like runPasses(), but declines each use of a symbol or a parametric type that the passes would get wrong.
bool runParametricPasses(Unit &unit, const PassContext &context, ParametricContext &open, ParametricUnit &own);

/// Like linkToParent(), for the thread at this position of a site.
void linkToSite(Unit &unit, const SpawnSite &site, const ExprRef &position, llvm::ArrayRef<VariableRef> parameters,
                llvm::SMRange range);

/// Like forEach(), but an index over the threads serves as its own loop counter.
StmtRef parametricForEach(llvm::ArrayRef<Loop> indices, const StmtRef &body, llvm::SMRange range, LoopTraits traits);

/// The parametric forms of waitOn() and signalCond() in Builtins.h. Every wakeup is spurious, so a signal only
/// evaluates the indices of its `object`, which is a mutex or a condition variable.
ExprRef parametricWait(const ExprRef &cond, const ExprRef &mutex, llvm::SMRange range);
ExprRef parametricWake(const ExprRef &object, llvm::SMRange range);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_PARAMETRICPASSES_H
