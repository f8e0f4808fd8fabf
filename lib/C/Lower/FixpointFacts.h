//===- FixpointFacts.h - Facts that are iterated to a fixpoint ------------===//
//
// The translation into the IR doubles as a static analysis. It starts from the most optimistic facts: no loop changes
// anything, no pointer has a target, all indices are constant, and threads share nothing. Each pass records where the
// program contradicts the facts, and passes are repeated until nothing changes. Only the last pass's output is used.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_FIXPOINTFACTS_H
#define TENON_LIB_C_LOWER_FIXPOINTFACTS_H

#include "Formulas.h"

#include "tenon/C/Read/SequentialProgram.h"

#include <map>
#include <set>

namespace tenon::seq::lowering {

/// A points-to set: the numbers of the objects that a value may point into.
using PointsToSet = std::set<int64_t>;

struct Value {
  ExprRef expr = number(0);
  PointsToSet pointsTo = {};
};

/// A calling context: the ID of a stack of inlined calls and unrolled loop iterations. The entry function has context
/// 0.
using CallingContext = uint32_t;

/// Storage for a number, a flag or an array of these. It becomes an IR variable unless constants can replace all its
/// reads.
struct Slot {
  std::string name;
  llvm::StringRef functionName = {};
  DataType type = {};
  /// The initial values of a slot that is live from the start. The remaining elements are 0.
  std::optional<std::vector<Rational>> initial = {};
  PointsToSet pointsTo = {};
  bool isRead = false;
  bool startsArbitrary = false;       ///< True if the slot starts with arbitrary values.
  bool isShared = false;              ///< True if several threads use the slot.
  bool isConcurrentlyWritten = false; ///< True if one thread may write the slot while another uses it.
};

struct Loop {
  StmtId statement = None;
  bool mayIterateAgain = false;
  std::set<const Slot *> modifiedSlots = {};
};

/// The memory of one variable or allocation site in one calling context. It consists of cells, each of which holds one
/// number or pointer.
struct Object {
  /// The slots for one cell (a scalar element), or for an array of all cells: the value, and a flag for being
  /// initialized.
  struct StorageSlots {
    Slot value, isInitialized;
  };

  int64_t address = 0;
  const Variable *variable = nullptr; ///< The variable, or null on the heap.
  TypeId layout = None;               ///< The type, or None for a scalar variable.
  bool isStatic = false;
  std::vector<Loop *> recreatingLoops; ///< The loops that recreate the object in each iteration, innermost last.
  int64_t maxScalarCount = 1;          ///< An upper bound on the number of cells (scalar elements).
  Slot liveScalarCount;                ///< The number of cells (scalar elements) while the object is live, else -1.

  bool isIndexed = false;                        ///< True if some access uses a non-constant index into the object.
  std::map<int64_t, StorageSlots> slotsOfScalar; ///< The slots of each used scalar element, unless `isIndexed`.
  std::optional<StorageSlots> arrayContents;     ///< The array slots for all scalar elements, if `isIndexed`.
  Slot initializedPrefixLength; ///< How many leading elements of `arrayContents` are initialized, regardless of their
                                ///< flags.
};

struct FixpointFacts {
  void recordFact(bool &finding) { hasChanged |= !std::exchange(finding, true); }
  template <typename Member> void recordFact(std::set<Member> &set, std::type_identity_t<Member> member) {
    hasChanged |= set.insert(member).second;
  }
  /// Returns the calling context for an inlined call (`iteration` is 0) or an unrolled loop iteration (counted from 1)
  /// at `site` within `outer`.
  CallingContext nestedContext(CallingContext outer, uint32_t site, uint32_t iteration = 0) {
    return contexts.try_emplace({outer, site, iteration}, contexts.size() + 1).first->second;
  }

  bool hasChanged = false;
  std::set<StmtId> loopsToUnroll; ///< The loops that must be unrolled.
  std::map<std::tuple<CallingContext, uint32_t, uint32_t>, CallingContext> contexts;
  std::map<std::pair<CallingContext, StmtId>, Loop> loops;
  std::map<std::pair<CallingContext, VarId>, int64_t> objectNumbers;
  std::map<int64_t, Object> objects;
  std::map<int64_t, Slot> awaitedConditionOfThread;    ///< The condition variable that each thread waits on, or 0.
  std::map<int64_t, int64_t> mutexOfConditionVariable; ///< The mutex of each condition variable, by address.
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_FIXPOINTFACTS_H
