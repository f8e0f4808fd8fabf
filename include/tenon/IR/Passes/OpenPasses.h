//===- tenon/IR/Passes/OpenPasses.h - The passes for code with an open constant -===//
//
// For each value of the symbols (Code/OpenValues.h), the result can do all that the ordinary passes would make of the
// code. It may take more steps for that, and may wait where the model would not.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_PASSES_OPENPASSES_H
#define TENON_IR_PASSES_OPENPASSES_H

#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/OpenValues.h"
#include "tenon/IR/Passes/Passes.h"

#include <array>
#include <functional>
#include <map>

namespace tenon::ir {

/// The threads of one `spawn`.
struct SpawnSite {
  std::string component;
  llvm::SMRange range;
  std::optional<DataType> positions = {}; ///< A `spawn` in a loop has a range from 0, which may be open.
  /// By parameter: the argument as an expression over the symbols, or null if a link passes it.
  std::vector<ExprRef> arguments = {};
  ThreadLinks links = {}; ///< With `positions`, they are arrays.
  /// The model has just these threads at each size, and in this order. Otherwise it may lack some.
  bool isCertain = false;
};

/// The channels of a declaration like `channel reply[0..N-1]`. There is one for each representative.
struct MemberChannels {
  DataType range;
  std::array<LabelId, 2> indices;
};

/// What the units of one system have in common.
struct OpenContext {
  /// Reports an error whose message is the clause of an obstacle.
  std::function<void(llvm::SMRange, const llvm::Twine &)> decline;
  std::string constant;
  int64_t leastSize = 1;
  bool hasPrivateActions = false; ///< There are only threads, and nothing watches or renames their actions.
  VariableRef piecesLock = {};    ///< An atomic step that runs in pieces holds this mutex.
  unsigned linkCount = 0;
  llvm::StringMap<MemberChannels> channels = {};
  /// FSP's arithmetic here is exact only for the sizes of staysIn32Bits(). It is invalid if there is no such place.
  llvm::SMRange needsModestSize = {};

  /// Raises the least size until an open range has its value nearest to zero, and so many values.
  DataType admit(DataType range, int64_t count = 1);
};

/// What is special about one unit.
struct OpenUnit {
  /// For a member, this gives the part of a label that stands for its position plus an offset.
  std::function<LabelId(int64_t offset)> ownNumber = {};
  /// These variables may be constants in the model, although they are none here.
  std::vector<const Variable *> doubtful = {};

  // The passes fill the rest.
  std::vector<SpawnSite> sites = {};
  std::map<const char *, DataType> indexRanges = {}; ///< The open ranges of `for` and `choose`, by their variables.
  bool varies = false; ///< Something in its code may differ with the size or the position.
};

/// As runPasses(). It declines each use of a symbol or an open type that the passes would get wrong.
bool runOpenPasses(Unit &unit, const PassContext &context, OpenContext &open, OpenUnit &own);

/// As linkToParent(), for the thread at this position.
void linkToSite(Unit &unit, const SpawnSite &site, const ExprRef &position, llvm::ArrayRef<VariableRef> parameters,
                llvm::SMRange range);

/// As forEach(), but an index over the threads is its own counter.
StmtRef openForEach(llvm::ArrayRef<Loop> indices, const StmtRef &body, llvm::SMRange range, LoopTraits traits);

/// As waitOn() and wake() of Builtins.h. Each wait is a spurious one, so a signal only evaluates the indices of its
/// `object`, which is a mutex or a condition variable.
ExprRef openWait(const ExprRef &cond, const ExprRef &mutex, llvm::SMRange range);
ExprRef openWake(const ExprRef &object, llvm::SMRange range);

} // namespace tenon::ir

#endif // TENON_IR_PASSES_OPENPASSES_H
