//===- Machine.h - Running one step of a thread ---------------------------===//

#ifndef TENON_LIB_C_THREADS_MACHINE_H
#define TENON_LIB_C_THREADS_MACHINE_H

#include "Bytecode.h"
#include "Places.h"
#include "Step.h"

#include "tenon/C/Read/ThreadPrimitives.h"
#include "tenon/C/Threads/ThreadCheck.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/Twine.h"

namespace tenon::seq::threads {

/// The values that an input can still have. Those of 64 bits without a sign are taken as signed.
struct InputRange {
  uint32_t identity = 0; ///< It tells the inputs of one state apart.
  int64_t low = 0, high = 0;
  friend auto operator<=>(const InputRange &, const InputRange &) = default;
};

/// Watches a step that is run again for a report.
class StepObserver {
public:
  virtual ~StepObserver() = default;
  /// The instruction is about to run.
  virtual void runs(const Instruction &instruction) = 0;
  virtual void accessed(PlaceId place, Mode mode) = 0;
  virtual void passed(PlaceId place, Value value, ScalarType type, bool isWrite) = 0;
  virtual void decided(bool isTrue) = 0;
  virtual void narrowed(InputRange range, bool isNew) = 0;
  virtual void failed() = 0;
};

/// Which results of arithmetic a machine keeps. With fewer it has all the runs of the program, and perhaps more. It
/// begins by ignoring all, and learns the instructions whose results it has to keep.
enum class Precision {
  Needed, ///< Those that are indices, or that the library gets. A test of any other goes both ways.
  Tested, ///< Also those that decide a branch.
  Exact,
};

class Machine {
public:
  struct Frame {
    Address at = 0;  ///< In a caller, this is the call.
    size_t base = 0; ///< Of its registers.
  };

  Machine(const Program &program, const ThreadOptions &options, Precision precision = Precision::Exact);

  Word initialState();
  bool isAlive(Word state, ThreadId thread) {
    return store.decode(store.at(state, places.frames(thread))).kind == Value::Kind::Row;
  }
  /// Whether all threads that `main` or others have started have been joined.
  bool isMainAlone(Word state);
  /// Runs the first step that a living thread has.
  void runFirst(Word state, ThreadId thread, Step &result);
  /// Whether that thread has another step, with other choices. runNext() then runs it.
  bool hasNext();
  void runNext(Step &result);
  Word successor(const Step &taken);

  // These tell an observer about the step at work.
  llvm::ArrayRef<Frame> calls() const { return frames; }
  Value operand(size_t position) const { return registers[base + running->from[position]]; }
  const Instruction &instruction() const { return code.instructions[frames.back().at]; }
  InputRange rangeOf(Value input) const { return ranges[input.bits]; }
  llvm::SMRange sourceOf(Address address) const;
  /// The text of the innermost call or instruction that is not in the library.
  llvm::SMRange where() const;
  FunctionId functionAt(Value pointer) const;

  const Program &program;
  const ThreadOptions &options;
  const Precision precision;
  /// Whether a result has been ignored, whether that could hide a fault, and whether one has to be kept from now on.
  bool hasIgnored = false, mayHideFault = false, hasRefined = false;
  const Bytecode code;
  StateStore store;
  Places places;
  StepObserver *observer = nullptr;
  bool allowsSpurious = false, couldBeSpurious = false;
  std::optional<Gap> gap;  ///< The first one.
  llvm::BitVector visited; ///< By address.
  uint64_t instructionsRun = 0;

private:
  using Kind = Value::Kind;
  struct Choice {
    uint32_t taken, count;
  };

  // Control (Machine.cpp).
  void resume(Word row);
  void suspend(ThreadId thread, llvm::ArrayRef<Frame> stack);
  void forEachLive(llvm::ArrayRef<Frame> stack, llvm::function_ref<void(Value &)> visit);
  Value &at(Register number) { return registers[frames.back().base + number]; }
  Frame newFrame(FunctionId function);
  bool mustPauseBefore(const Instruction &next) const;
  void execute(const Instruction &now);
  void call(const Instruction &now);
  void leave(Value result);
  void countRound();
  Value threadPrimitive(const Instruction &now);
  void end(Step::End how);
  void endUnlessAtomic() { isOver |= atomicDepth == 0; }
  uint32_t choose(uint32_t count);
  void noteGap(Gap::Kind kind);
  void cut(Gap::Kind kind);
  void fail(const char *what, const llvm::Twine &detail = "");
  void undefined(const char *what, const llvm::Twine &detail = "");

  // Memory (MachineMemory.cpp).
  Use *findUse(PlaceId place);
  Value peek(PlaceId place);
  Value &use(PlaceId place, Mode mode);
  Value &access(PlaceId place, bool isWrite);
  Shape shapeOf(const Object &object);
  Value blankOf(PlaceId place);
  std::string nameOf(const Object &object, std::optional<int64_t> cell = std::nullopt) const;
  void miss(Value pointer, const char *what);
  PlaceId reach(Value pointer, ScalarType type);
  Value offset(const Instruction &now);
  Value offsetInBytes(const Object &object, int64_t bytes);
  Value load(const Instruction &now);
  void storeCell(const Instruction &now);
  bool fillNew();
  void declare(const Instruction &now);
  void destroy(ObjectId id);
  Value primitive(const Instruction &now);
  void replaceEverywhere(Value like, llvm::function_ref<Value(Value)> replacement);

  // The heap (MachineHeap.cpp).
  Value allocate(const Instruction &now);
  Value adopt(TypeId element);
  void freeBlock(Value pointer);

  // Operators (MachineOperators.cpp).
  Value compute(const Instruction &now);
  std::optional<Value> ignore(const Expr &node);
  void keep(Value ignored);
  Value convert(const Expr &node);
  Value compareAddresses(const Expr &node);
  Value floating(const Expr &node, ScalarType from, int64_t a, int64_t b);
  Value arithmetic(const Expr &node, int64_t a, int64_t b);
  /// The operand at a position as a number, or as a truth value. That may need a choice, or cut the run off.
  int64_t number(size_t position) {
    return operand(position).kind == Kind::Number ? operand(position).bits : asNumber(position);
  }
  int64_t asNumber(size_t position);
  bool isTrue();
  ScalarType effective(ScalarType type) const { return program.isMath && type.width > 1 ? ScalarType::wide() : type; }

  // Inputs (MachineInputs.cpp).
  Value valueOf(InputRange range);
  Value newInput(int64_t low, int64_t high);
  Value newInput(ScalarType type);
  Value readUnset(ScalarType type, const std::string &name);
  void forEachInput(llvm::function_ref<void(Value)> visit);
  bool hasManyValues(Value value) const;
  bool isOnlyCopy(size_t position);
  void narrow(Value input, int64_t low, int64_t high);
  int64_t splitAt(size_t position, llvm::ArrayRef<int64_t> starts);
  void pick(size_t position);
  std::optional<Value> computeOnInput(const Expr &node, ScalarType from);

  llvm::BitVector kept; ///< By address.
  Word before = 0;
  ThreadId self = 0;
  uint32_t variants = 0;
  std::vector<Choice> choices;
  size_t choicesMade = 0;
  Step *step = nullptr;
  std::vector<Frame> frames;
  std::vector<Value> registers;
  const Instruction *running = nullptr; ///< This and `base` are those of the last frame when the instruction has begun.
  size_t base = 0;
  std::vector<uint32_t> useOfPlace; ///< A position in Step::uses, which counts only if that use is of this place.
  unsigned atomicDepth = 0, rounds = 0;
  bool isOver = false;
  ObjectId newest = 0; ///< This step has just made it, and has not written to it.
  std::vector<InputRange> ranges;
  std::map<InputRange, int64_t> rangeIds;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_MACHINE_H
