//===- Findings.h - What one translation leaves to the next ---------------===//
//
// The translation is its own analysis. It begins with the best case: no loop changes anything, no pointer has a target,
// no index varies and no thread meets another. It notes where the program is otherwise, and is repeated until it has
// nothing to add. Findings only grow, and only the last translation counts.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_FINDINGS_H
#define TENON_LIB_C_LOWER_FINDINGS_H

#include "Formulas.h"

#include "tenon/C/Read/SequentialProgram.h"

#include <map>
#include <set>

namespace tenon::seq::lowering {

/// The numbers of the objects into which a value may point.
using Targets = std::set<int64_t>;

struct Value {
  ExprRef expr = number(0);
  Targets targets = {};
};

/// Stands for a row of calls, and of rounds of the loops that are written out. The entry function has 0.
using Context = uint32_t;

/// A number, a flag or an array of these. It becomes a variable of the IR unless constants can stand for all its reads.
struct Slot {
  std::string name;
  llvm::StringRef function = {};
  DataType type = {};
  /// The first values of a slot that is in use from the start. The others are 0.
  std::optional<std::vector<Rational>> initial = {};
  Targets targets = {};
  bool isRead = false;
  bool isArbitrary = false; ///< It starts with any values.
  bool isShared = false;    ///< Several threads use it.
  bool isContested = false; ///< One of them may write it while another one uses it.
};

struct Loop {
  StmtId statement = None;
  bool repeats = false;
  std::set<const Slot *> changed = {};
};

/// A variable or an allocation, in one context.
struct Object {
  /// The values of some cells, and whether they have any.
  struct Contents {
    Slot value, isSet;
  };

  int64_t address = 0;
  const Variable *variable = nullptr; ///< It is null on the heap.
  TypeId layout = None;               ///< It is None for a scalar variable.
  bool isStatic = false;
  std::vector<Loop *> loops; ///< It is made anew in each round of these, of which the last is the innermost.
  int64_t capacity = 1;      ///< It never has more cells.
  Slot extent;               ///< The number of its cells while it lives, and else -1.

  bool isIndexed = false;            ///< Some access is to a cell that is not constant.
  std::map<int64_t, Contents> cells; ///< Unless it is indexed, these are the cells that are used.
  std::optional<Contents> row;       ///< Otherwise it has arrays.
  Slot filled;                       ///< So many cells at the start of the row have values, whatever their flags say.
};

struct Findings {
  void note(bool &finding) { hasGrown |= !std::exchange(finding, true); }
  template <typename Member> void note(std::set<Member> &set, std::type_identity_t<Member> member) {
    hasGrown |= set.insert(member).second;
  }
  /// The context of a call, whose round is 0, or of a round of a loop, from 1.
  Context within(Context outer, uint32_t site, uint32_t round = 0) {
    return contexts.try_emplace({outer, site, round}, contexts.size() + 1).first->second;
  }

  bool hasGrown = false;
  std::set<StmtId> writtenOut; ///< These loops need a copy for each round.
  std::map<std::tuple<Context, uint32_t, uint32_t>, Context> contexts;
  std::map<std::pair<Context, StmtId>, Loop> loops;
  std::map<std::pair<Context, VarId>, int64_t> objectNumbers;
  std::map<int64_t, Object> objects;
  std::map<int64_t, Slot> restingPlaces; ///< By thread: the condition variable at which it waits, or 0.
  std::map<int64_t, int64_t> mutexes;    ///< By the address of a condition variable.
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_FINDINGS_H
