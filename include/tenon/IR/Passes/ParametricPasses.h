//===- tenon/IR/Passes/ParametricPasses.h - The passes for a symbolic N ---===//
//
// These passes overapproximate. For each value of N and of the thread positions (Code/ParametricValues.h), their result
// can do everything that the result of the ordinary passes can. It may need more steps, and may wait where the concrete
// model would not.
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

/// A `spawn` statement, and the threads that it starts.
struct SpawnSite {
  std::string component;
  llvm::SMRange range;
  std::optional<DataType> threadNumberRange =
      {}; ///< For a `spawn` in a loop, the numbers of its threads, from 0. The upper bound may depend on N.
  /// For each parameter, the argument in terms of N and the thread's position, or null if `links` passes it at run
  /// time.
  std::vector<ExprRef> arguments = {};
  /// The variables that link the threads to their parent. They are arrays if `threadNumberRange` is set.
  ThreadLinks links = {};
  /// True if, for every N, the concrete model has exactly these threads in this order. Otherwise it may lack some of
  /// them.
  bool isExactForEveryN = false;
};

/// A declaration with one channel for each of N threads, like `channel reply[0..N-1]`: its index range, and the index
/// labels of the two threads that represent all N.
struct PerThreadChannels {
  DataType range;
  std::array<LabelId, 2> representativeLabels;
};

/// The state that the passes for a symbolic N share across all units of one system.
struct ParametricContext {
  /// Reports an unsupported construct, as an error whose message becomes ParametricObstacle::reasonText.
  std::function<void(llvm::SMRange, const llvm::Twine &)> reportUnsupported;
  std::string sizeConstantName;
  int64_t minSize = 1;
  bool hasPrivateActions = false; ///< True if there are only threads, and nothing observes or renames their actions.
  VariableRef splitStepLock =
      {}; ///< The mutex that is held while an atomic step that had to be split runs as several steps.
  unsigned threadLinkCount = 0;
  llvm::StringMap<PerThreadChannels> perThreadChannels = {};
  /// The source range of an FSP expression whose 32-bit arithmetic could overflow for an N above the limit in
  /// staysIn32Bits(). Invalid if there is no such expression.
  llvm::SMRange overflowProneRange = {};

  /// Raises `minSize` until `range`, which depends on N, has at least `count` values and includes its value nearest to
  /// zero. Returns `range`.
  DataType raiseMinSizeFor(DataType range, int64_t count = 1);
};

/// The inputs and results of the passes for a symbolic N, for one unit.
struct ParametricUnit {
  /// Set if the unit is one of N identical threads. Returns the label part that denotes the index "own position +
  /// `offset`".
  std::function<LabelId(int64_t offset)> memberIndexLabel = {};
  /// The variables that may be constants for a concrete N, although they are not constant for a symbolic one.
  std::vector<const Variable *> possibleConstants = {};

  // The passes fill the rest.
  std::vector<SpawnSite> spawnSites = {};
  std::map<const char *, DataType> indexRanges =
      {}; ///< For each `for` and `choose` over a range that depends on N, that range. The key is the source position of
          ///< the index variable.
  bool mayDependOnSymbols = false; ///< True if something in the code may depend on N or on the thread's position.
};

/// Like runPasses(), for a symbolic N. Reports each use of N, or of a type that depends on it, that the passes cannot
/// translate soundly.
bool runParametricPasses(Unit &unit, const PassContext &context, ParametricContext &open, ParametricUnit &own);

/// Like addStartAndFinishSteps(), adds the start and finish steps to a thread: the one that `site` spawns at this
/// position.
void addStartAndFinishForSite(Unit &unit, const SpawnSite &site, const ExprRef &position,
                              llvm::ArrayRef<VariableRef> parameters, llvm::SMRange range);

/// Like forEach(), for a symbolic N. An index over a range that depends on N becomes the counter of a counted loop.
StmtRef parametricForEach(llvm::ArrayRef<LoopIndex> indices, const StmtRef &body, llvm::SMRange range,
                          LoopTraits traits);

/// The forms of waitOn() and signalCond() (Builtins.h) for a symbolic N. Every wakeup is modeled as spurious, so a
/// signal only evaluates the indices of its `object`, which is a mutex or a condition variable.
ExprRef parametricWait(const ExprRef &cond, const ExprRef &mutex, llvm::SMRange range);
ExprRef parametricSignal(const ExprRef &object, llvm::SMRange range);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_PARAMETRICPASSES_H
