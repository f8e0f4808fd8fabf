//===- Leaves.h - What the parts of a system can do -----------------------===//
//
// Components, buffers and processes look alike to the system: in each state they make offers, and say what comes of an
// offer once its partner is known.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_LEAVES_H
#define TENON_LIB_CHECK_REFERENCE_LEAVES_H

#include "Machine.h"

#include <deque>

namespace tenon::reference {

/// Numbers threads, so that a state of the system is a row of numbers.
class ThreadStore {
public:
  uint32_t numberOf(Thread thread);
  Thread &operator[](uint32_t number) { return threads[number]; }

private:
  llvm::StringMap<uint32_t> numbers;
  std::deque<Thread> threads;
};

/// What has become of a leaf after a step.
struct Outcome {
  uint32_t state = ErrorState;
  bool hasFailed = false; ///< It is in ERROR without having finished the step.
  bool isDoubtful = false;
  Datum result = {};  ///< That of an operation.
  Memory shared = {}; ///< It is null unless the leaf has stored a shared variable, and has not failed.
  bool hasReadShared = false;
  std::vector<llvm::SMRange> ran = {};
  bool isUnfair = false, isCrash = false;
  bool failsLate = false, isSelfRuled = false; ///< As in Machine.
  std::vector<Duty> duties = {};
  std::vector<Access> accesses = {};
  bool isSpurious = false;
  bool onlyReads = false; ///< It is no end of the step, and only has the `accesses` up to a wait or a failure.
};

struct Outcomes {
  std::vector<Outcome> all = {};
  std::optional<Cell> missing = {}; ///< As in Ways.
  bool isBlocked = false;
  bool mayWait = false;    ///< An undefined value has decided whether it goes on.
  bool usesShared = false; ///< As in Ways.
  /// As in Ways. There is a list only if accesses are noted, and the leaf has not failed on its way to the meeting.
  std::optional<std::vector<Access>> reads = {};
};

struct Offer {
  enum class Kind { Alone, Action, Write, Read, Call, Answer };
  Kind kind = Kind::Alone;
  Name label = nullptr;        ///< It is null for a step that is taken alone, and if an index is undefined.
  Datum message = {};          ///< What is written, or the arguments. It is Undefined if the step has failed before.
  const Type *takes = nullptr; ///< The values that a Read can store, or the parameters of an operation.
  const Type *gives = nullptr; ///< The result of an operation, if it has one.
  bool assigns = false;        ///< The operation has an assignment to a variable of its provider.
  /// Runs the rest of the step. It gets the value that is read, the arguments or the result.
  std::function<Outcomes(const Datum &, const Memory &)> finish = {};
  Memory shared = {}; ///< As in Outcome, for the part of the step before the communication.
};

/// A leaf in one state.
struct Prospect {
  std::vector<Offer> offers = {};
  std::optional<Cell> missing = {};
  bool hasEnded = false, isIdle = false, accepts = true;
  bool mayShare = false; ///< It is a component of a model with shared variables.
  /// The prospect after a partner has stored. This is null if shared variables have no say in the offers.
  std::function<Prospect(const Memory &)> after = {};
  std::vector<Access> reads = {}; ///< As in Ways.
};

/// What a leaf may get to, in any state.
struct Profile {
  bool hasEnd = false, hasIdle = false, usesShared = false;
  llvm::DenseSet<Name> channels = {}; ///< The channels and operations at which it may wait.
};

/// What a leaf can see of the others.
struct Scene {
  std::shared_ptr<Variables> shared;
  const Surroundings *surroundings = nullptr;
  bool notesStatements = false, notesAccesses = false;
};

class Leaf {
public:
  virtual ~Leaf() = default;
  /// It may be ErrorState.
  virtual Outcome start(const Scene &scene) = 0;
  virtual Prospect prospectOf(uint32_t state, const Scene &scene) = 0;
  /// With `isSure`, it has only what the leaf gets to whatever the values of its variables are.
  virtual Profile profile(bool isSure, const Scene &scene) = 0;
  /// The states of a process have no thread.
  virtual bool hasThreads() const { return true; }
};

/// A component, or a property or observer with data. `hasAccept` says that it accepts only at its marks.
std::unique_ptr<Leaf> threadLeaf(Instance instance, bool hasAccept, ThreadStore &store);
std::unique_ptr<Leaf> bufferLeaf(const Channel &channel, Definitions &file, ThreadStore &store);
/// With `isIdle`, all its states count as idle.
std::unique_ptr<Leaf> processLeaf(const Process &process, bool isIdle, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_LEAVES_H
