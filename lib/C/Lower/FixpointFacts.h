//===- FixpointFacts.h - The facts that the translation iterates to a fixpoint -===//
//
// The translation is its own static analysis. It starts from the best case: no loop changes anything, no pointer has a
// target, no index varies and threads share nothing. It records where the program contradicts that, and is repeated
// until a fixpoint is reached. The facts only grow, and only the last translation is used.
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
using Targets = std::set<int64_t>;

struct Value {
  ExprRef expr = number(0);
  Targets targets = {};
};

/// Identifies a stack of calls and of iterations of unrolled loops. The entry function has context 0.
using Context = uint32_t;

/// Storage for a number, a flag or an array of these. It becomes an IR variable unless constants can replace all its
/// reads.
struct Slot {
  std::string name;
  llvm::StringRef function = {};
  DataType type = {};
  /// The initial values of a slot that is live from the start. The remaining elements are 0.
  std::optional<std::vector<Rational>> initial = {};
  Targets targets = {};
  bool isRead = false;
  bool isArbitrary = false;           ///< True if it starts with arbitrary values.
  bool isShared = false;              ///< True if several threads use it.
  bool isConcurrentlyWritten = false; ///< True if one thread may write it while another uses it.
};

struct Loop {
  StmtId statement = None;
  bool repeats = false;
  std::set<const Slot *> changed = {};
};

/// A variable or an allocation, in one context.
struct Object {
  /// The values of some cells, and whether they are initialized.
  struct Contents {
    Slot value, isSet;
  };

  int64_t address = 0;
  const Variable *variable = nullptr; ///< The variable, or null on the heap.
  TypeId layout = None;               ///< The type, or None for a scalar variable.
  bool isStatic = false;
  std::vector<Loop *> loops; ///< The loops that create it anew in each iteration, innermost last.
  int64_t capacity = 1;      ///< An upper bound on its number of cells.
  Slot extent;               ///< Its number of cells while it is live, and otherwise -1.

  bool isIndexed = false;            ///< True if some access has a non-constant cell index.
  std::map<int64_t, Contents> cells; ///< The cells that are used, unless `isIndexed`.
  std::optional<Contents> row;       ///< All cells as arrays, if `isIndexed`.
  Slot initializedPrefix;            ///< The length of a prefix of `row` that is initialized, whatever its flags say.
};

struct FixpointFacts {
  void note(bool &finding) { hasChanged |= !std::exchange(finding, true); }
  template <typename Member> void note(std::set<Member> &set, std::type_identity_t<Member> member) {
    hasChanged |= set.insert(member).second;
  }
  /// Returns the context of a call (`round` is 0) or of a loop iteration (counted from 1) within `outer`.
  Context within(Context outer, uint32_t site, uint32_t round = 0) {
    return contexts.try_emplace({outer, site, round}, contexts.size() + 1).first->second;
  }

  bool hasChanged = false;
  std::set<StmtId> unrolled; ///< The loops that must be unrolled.
  std::map<std::tuple<Context, uint32_t, uint32_t>, Context> contexts;
  std::map<std::pair<Context, StmtId>, Loop> loops;
  std::map<std::pair<Context, VarId>, int64_t> objectNumbers;
  std::map<int64_t, Object> objects;
  std::map<int64_t, Slot> sleepSlots; ///< The condition variable that each thread waits on, or 0.
  std::map<int64_t, int64_t> mutexes; ///< The mutex of each condition variable, by address.
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_FIXPOINTFACTS_H
