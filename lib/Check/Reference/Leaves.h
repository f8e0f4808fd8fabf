//===- Leaves.h - The common interface of a system's parts ----------------===//
//
// A *leaf* is one instance of a component, buffer or process. All leaves have the same interface: in each state they
// make *offers* (the steps that they are ready for), and compute an offer's outcome once its partner is known.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_LEAVES_H
#define TENON_LIB_CHECK_REFERENCE_LEAVES_H

#include "Machine.h"

#include <deque>

namespace tenon::reference {

/// Interns thread states, so that a system state is a vector of numbers.
class ThreadStore {
public:
  uint32_t intern(Thread thread);
  Thread &operator[](uint32_t number) { return threads[number]; }

private:
  llvm::StringMap<uint32_t> indexOfKey;
  std::deque<Thread> threads;
};

/// The state and effects of a leaf after a step.
struct Outcome {
  uint32_t state = ErrorState;
  bool hasFailed = false; ///< True if the leaf reached ERROR without finishing the step.
  /// True if the semantics leave it unspecified whether the step fails or waits.
  bool isFailureUncertain = false;
  Datum result = {}; ///< The return value of an operation.
  SharedVariablesPtr sharedAfterStep =
      {}; ///< The shared variables after the step. Null if the leaf has written none, or has failed.
  bool hasReadShared = false;
  std::vector<llvm::SMRange> executedRanges = {};
  bool isUnfair = false, isCrash = false;
  bool failsUnlessCut = false,
       isExplicitlyFair = false; ///< See the members of Machine with the same names.
  std::vector<FairnessConstraint> fairnessConstraints = {};
  std::vector<Access> accesses = {};
  bool isSpuriousWakeup = false;
  /// True for a step that waited or failed midway. Only `accesses` is meaningful then, with the reads up to that point.
  bool isUnfinished = false;
};

struct Outcomes {
  std::vector<Outcome> alternatives = {};
  /// An uninitialized variable that the step reads. If set, the other members are meaningless, and the caller must
  /// choose its value first.
  std::optional<VariableAddress> addressToInitialize = {};
  bool isBlocked = false;
  bool branchedOnUndefined = false; ///< True if an undefined value decided whether the step continues.
  bool usesShared = false;          ///< True if some path reads or writes a shared variable.
  /// The shared reads that any path through the step makes before it waits or fails. Set only if accesses are recorded,
  /// and the leaf did not fail before the communication.
  std::optional<std::vector<Access>> sharedReads = {};
};

/// A step that a leaf is ready for, executed up to its communication.
struct Offer {
  enum class Kind { Internal, Action, Write, Read, Call, AnswerCall };
  Kind kind = Kind::Internal;
  InternedLabel label = nullptr; ///< Null for a step without a partner, and if an index of the label is undefined.
  Datum message = {};            ///< The written value, or the arguments. Undefined if the step has already failed.
  const Type *receivedType = nullptr;   ///< The type that a Read can store, or the parameter types of an operation.
  const Type *resultType = nullptr;     ///< The result type of an operation, if it has one.
  bool operationHasSideEffects = false; ///< True if the operation assigns a variable of its provider.
  /// Runs the rest of the step. It gets the received message, arguments or result, and the current shared variables.
  std::function<Outcomes(const Datum &, const SharedVariablesPtr &)> finishStep = {};
  SharedVariablesPtr sharedAtCommunication =
      {}; ///< The shared variables at the communication, or null if the step has not written any so far.
};

/// The offers and status of a leaf in one state.
struct LeafOffers {
  std::vector<Offer> offers = {};
  std::optional<VariableAddress> addressToInitialize = {};
  bool hasEnded = false, isIdle = false, isAccepting = true;
  bool mayUseShared = false; ///< True for a component of a model with shared variables.
  /// Recomputes the offers for the shared variables that a partner has just written. Empty if the leaf's next step uses
  /// no shared variable.
  std::function<LeafOffers(const SharedVariablesPtr &)> recomputeAfterWrites = {};
  std::vector<Access> sharedReads =
      {}; ///< The shared reads of the next step before it waits or fails, if accesses are recorded.
};

/// A summary of what a leaf can do in any of its states.
struct LeafSummary {
  bool hasEnd = false, hasIdle = false, usesShared = false;
  llvm::DenseSet<InternedLabel> awaitedChannels = {}; ///< The channels and operations at which the leaf may wait.
};

/// What a leaf can see of the rest of the system, and what it should record.
struct LeafContext {
  std::shared_ptr<Variables> sharedVariables;
  const ComponentVariableLookup *componentVariables = nullptr;
  bool recordsStatements = false, recordsAccesses = false;
};

class Leaf {
public:
  virtual ~Leaf() = default;
  /// Returns the leaf's initial state, which may be ErrorState.
  virtual Outcome start(const LeafContext &context) = 0;
  virtual LeafOffers offersAt(uint32_t state, const LeafContext &context) = 0;
  /// Summarizes what the leaf can do. With `isSure`, the summary under-approximates: it includes only the code that is
  /// reached regardless of the values of variables.
  virtual LeafSummary summarize(bool isSure, const LeafContext &context) = 0;
  /// Whether the leaf's states are indices into the ThreadStore. False for an FSP process, whose states are those of an
  /// LTS.
  virtual bool hasThreadStates() const { return true; }
};

/// Creates the leaf of a component, or of a property or observer with data. If `hasAccept` is set, only the states
/// marked `accept` are accepting.
std::unique_ptr<Leaf> makeThreadLeaf(Instance instance, bool hasAccept, ThreadStore &store);
std::unique_ptr<Leaf> makeBufferLeaf(const Channel &channel, Definitions &file, ThreadStore &store);
/// Creates the leaf of a process. With `isIdle`, all its states count as idle.
std::unique_ptr<Leaf> processLeaf(const Process &process, bool isIdle, Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_LEAVES_H
