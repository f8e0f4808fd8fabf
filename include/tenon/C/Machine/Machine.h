//===- tenon/C/Machine/Machine.h - The bytecode interpreter ---------------===//
//
// Machine implements the operators, calls, pointers and undefined behavior of C. Its two subclasses define how memory
// is stored and how nondeterministic choices are made: Runner executes a single run in plain memory, and StepMachine
// computes the transitions for a search of all runs.
//
// Memory consists of objects, which are arrays of bytes. A pointer keeps its object through copies and casts, and has
// no numeric address. So the machine can tell where a result depends on the platform. Unless it tries every possibility
// there, it reports a Gap, which means that some runs were not explored.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_MACHINE_MACHINE_H
#define TENON_C_MACHINE_MACHINE_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Machine/Gap.h"
#include "tenon/C/Read/CLibraryFaults.h"

#include "llvm/ADT/DynamicAPInt.h"
#include "llvm/ADT/Twine.h"

namespace tenon::seq::bytecode {

/// The alignment of the blocks that `malloc` returns.
constexpr int64_t MallocAlignment = 16;

/// Markers in the last `int` of a lock, condition variable, barrier or semaphore. LiveLockBytes is there from
/// initialization until destruction, and a copy of the object has CopiedLockBytes.
constexpr Value LiveLockBytes{static_cast<int64_t>(Gap::Kind::LiveLockBytes), Value::Kind::PlatformDependent},
    CopiedLockBytes{static_cast<int64_t>(Gap::Kind::CopiedLockBytes), Value::Kind::PlatformDependent};

/// How a heap block was allocated, which decides how it must be freed. Aligned may be combined with the others.
enum AllocationForm : uint8_t { Malloc, New, NewArray, Aligned = 4 };

/// The size, type and origin of the object that a pointer points to.
struct ObjectInfo {
  int64_t bytes = -1;                  ///< The size, or a negative number if the lifetime has ended.
  VarId variable = None;               ///< The object's variable, or None on the heap.
  TypeId layout = None;                ///< The type of an aggregate or a heap block.
  int64_t alignment = MallocAlignment; ///< The alignment of a heap block.
  int64_t allocationForm = Malloc;     ///< How a live heap block was allocated.
  bool isLive() const { return bytes >= 0; }
};

/// Why a run goes no further.
enum class StopReason : uint8_t { Exit, Assumption, Fault, Gap };

class Machine {
public:
  struct Frame {
    Address instructionAddress = 0; ///< The current instruction. In a caller, this is the call.
    size_t firstRegister = 0;       ///< The index of the frame's first register.
  };

  Machine(const Program &program, CompilationPurpose purpose);
  virtual ~Machine() = default;
  Machine(const Machine &) = delete;
  Machine &operator=(const Machine &) = delete;

  // Accessors that tell an observer about the current instruction.
  llvm::ArrayRef<Frame> callStack() const { return frames; }
  const Instruction &instruction() const { return code.instructions[frames.back().instructionAddress]; }
  Value operand(size_t position) const { return frameRegisters[runningInstruction->operands[position]]; }
  /// Returns the address of the current instruction or, inside the library, of the user's call that led there. If no
  /// frame has user code, returns the current instruction.
  Address innermostUserInstruction() const;
  llvm::SMRange currentSourceRange() const {
    return frames.empty() ? llvm::SMRange() : code.instructions[innermostUserInstruction()].range;
  }
  /// Returns the integer that a value of the kind Number or BigInteger represents in this type.
  llvm::DynamicAPInt integerOf(Value value, ScalarType type) const;

  /// The interpreter takes only names and types from this program. It executes `code`, never the program's statements
  /// or expressions.
  const Program &program;
  Bytecode code;
  std::vector<uint8_t> wasInstructionExecuted; ///< Nonzero for each instruction that has been executed.

protected:
  using Kind = Value::Kind;
  enum class Fault : uint8_t { Assertion, OutOfBounds, Undefined };

  /// Runs at most `most` instructions, or until `isRunOver` is set. Returns how many it ran.
  uint64_t run(uint64_t most);
  /// Allocates the registers for a call, after those of the current frame.
  Frame newFrame(FunctionId function);
  /// Gives the running instruction its result, and goes on to the next one.
  void finishInstruction(Value result);
  void reportUndefinedBehavior(const char *what, const llvm::Twine &detail = "");
  void cutOffRun(Gap::Kind kind);
  /// Returns an operand as a concrete number. A symbolic operand causes a nondeterministic choice, and one without a
  /// numeric value, such as an address, ends the run with a Gap.
  int64_t operandAsNumber(size_t position) {
    return operand(position).kind == Kind::Number ? operand(position).bits : concretizeOperandToNumber(position);
  }
  /// Applies the instruction's operator to two numbers. For a unary operator, pass the operand twice.
  Value computeNumbers(const Instruction &now, int64_t a, int64_t b);
  Value load(Value pointer, const Instruction &as);
  /// Returns the name that messages use for an object or, given a byte `offset`, for the element or member there.
  std::string nameOf(ObjectInfo facts, std::optional<int64_t> offset = std::nullopt) const;
  /// Returns true if the bytes at `pointer` may be accessed. Otherwise reports a fault, if that check is enabled.
  bool checkAccess(Value pointer, int64_t size, bool isWrite);
  /// Fills each scalar element of a variable with a value of the input `id`. Pointers become NULL.
  void fillWithInputs(Value pointer, VarId variable, InputId id);
  Value valueOf(const llvm::DynamicAPInt &integer);
  /// Returns the index of the thread whose ID is in an operand, or a number above all indices if that thread no longer
  /// exists. A plain number is returned unchanged.
  int64_t operandAsThreadNumber(size_t position);
  void reportInvalidLibraryCall();
  /// Reports a lock or similar object that is initialized twice, or used through a copy.
  void checkLockLifetime();
  /// Explains why the current `free` or `delete` does not match how this live block was allocated. Returns an empty
  /// string if it matches.
  std::string describeMismatchedFree(ObjectInfo block);
  /// Clears the tables that values of the kinds BigInteger and Pieces refer to.
  void clearValueTables();

  // Memory. Pointers refer to live objects, and all accesses are in bounds. A value has at most MaxValueBytes bytes.
  virtual ObjectInfo objectInfoOf(Value pointer, bool isAccess) = 0;
  /// Returns the object's alignment. Unlike objectInfoOf(), this does not depend on whether the object is live.
  virtual int64_t alignmentOf(Value pointer) = 0;
  virtual Value read(Value pointer, unsigned size) = 0;
  virtual void write(Value pointer, unsigned size, Value value) = 0;
  /// fill() and copy() return true when they are done. Otherwise their instruction runs again.
  virtual bool fill(Value to, int64_t byte, int64_t count) = 0;
  virtual bool copy(Value to, Value from, int64_t count) = 0;
  virtual Value threadLocalAddress(VarId variable) { return Value::pointer(variable + 1); }
  virtual Value declare(const Instruction &now, int64_t bytes) = 0;
  virtual Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t allocationForm) = 0;
  virtual void destroy(Value pointer) = 0;
  /// Destroys the local objects of all frames beyond the first `calls`. Only a search runs programs that unwind.
  virtual void destroyLocalsAbove(size_t /*calls*/) {}
  /// Records that the program uses the pointer as a pointer to this type, so that reports can name the members of a
  /// heap block.
  virtual void recordPointeeType(Value /*pointer*/, TypeId) {}
  /// Returns the value that a read of uninitialized memory gives, and reports the read if that check is enabled.
  /// `pointer` is NULL for a variable in a register.
  virtual Value readUninitialized(Value pointer, ScalarType type, const std::string &name) = 0;

  // Platform-dependent behavior.
  /// Decides whether two addresses are equal, one of which belongs to a freed block.
  virtual bool isAddressReused(Value a, Value b) = 0;
  /// Decides whether the first of two live objects has the lower address.
  virtual bool hasLowerAddress(ObjectId a, ObjectId b) = 0;
  /// Records that some possible continuations of the run are not explored.
  virtual void recordGap(Gap::Kind kind) = 0;

  // Inputs, control and threads.
  virtual Value input(InputId id, ScalarType type, uint64_t element) = 0;
  /// Executes the instructions that differ between a single run and a search: MakeUninitialized, UnknownConstant,
  /// CountIteration, Thread, and the primitives for a test's input and output.
  virtual Value executeInSubclass(const Instruction &now) = 0;
  /// Returns true if the call may begin. The new frame already holds its arguments.
  virtual bool tryEnterCall(FunctionId callee, const Frame &frame) = 0;
  virtual void onBackJump() {}
  /// Called before each instruction while `isInstructionHookOn` is set. Returns true if the instruction should run.
  virtual bool beforeInstruction(const Instruction &now) = 0;
  virtual void report(Fault fault, const char *what, const llvm::Twine &detail) = 0;
  virtual void stop(StopReason why) = 0;

  // Abstract values, such as intervals of inputs. Only a search has them.
  /// Makes an abstract value concrete in all its copies, and returns it. This may end the step.
  virtual Value concretize(Value value) { return value; }
  /// Returns the result of an operator, if it can be computed without making the operands concrete.
  virtual std::optional<Value> computeOnAbstractValues(const Instruction & /*now*/) { return std::nullopt; }
  /// Lets a search convert a loaded abstract value to the type that the program reads it as.
  virtual Value adaptLoadedValue(Value value, ScalarType /*type*/) { return value; }
  virtual bool isConditionOperandTrue() { return operandAsNumber(0) != 0; }
  virtual Value prepareForStore(Value value) { return value; }

  bool checksUndefined = true, checksBounds = true;
  bool isRunOver = false, isInstructionHookOn = false;
  bool abstractsConcreteNumbers =
      false; ///< If true, computeOnAbstractValues() and prepareForStore() are also called for concrete numbers.
  std::vector<Frame> frames;
  std::vector<Value> registers;
  /// The instruction that is being executed, and the registers of the innermost frame.
  const Instruction *runningInstruction = nullptr;
  Value *frameRegisters = nullptr;
  PieceTable pieces;

private:
  // Control (Machine.cpp).
  uint64_t runWithinCall(uint64_t most);
  void call(const Instruction &now);
  Value convertIndirectArgument(size_t position, ScalarType from, ScalarType to);
  void leave(Value result);
  Value typeCaughtByHandler(int64_t position);
  void unwind();
  void executeAssertOrAssume(const Instruction &now);
  Value readVariable(const Instruction &now);
  Gap::Kind gapKindForNonNumber(Value value) const;
  int64_t concretizeOperandToNumber(size_t position);

  // Memory (Accesses.cpp).
  Value operandAsPointer(size_t position) {
    return operand(position).kind == Kind::Pointer ? operand(position) : concretize(operand(position));
  }
  void reportBadAccess(Value pointer, int64_t size, const char *what);
  Value movePointerOperand(const Instruction &now, int64_t bytes);
  Value executeOffset(const Instruction &now);
  Value executeMember(const Instruction &now);
  Value cast(const Instruction &now);
  void executeCheckPointer(const Instruction &now);
  void executeCheckFunctionType(const Instruction &now);
  Value executePointerDifference(const Instruction &now);
  bool isUninitialized(Value value) const;
  Value toRegisterValue(Value value, const Instruction &as);
  void store(const Instruction &now);
  bool fillOrCopy(const Instruction &now);
  void fillWithString(const Instruction &now);
  Value allocateBlock(const Instruction &now);
  Value declareObject(const Instruction &now);

  // Operators (Operators.cpp).
  Value compute(const Instruction &now);
  Value computeOnNonNumbers(const Instruction &now);
  Value computeFloating(const Operation &operation, ScalarType from, int64_t a, int64_t b);
  Value computeOnBigIntegers(const Instruction &now, const llvm::DynamicAPInt &a, const llvm::DynamicAPInt &b);
  Value computePlatformDependent(const Instruction &now, Gap::Kind why);

  // Partially initialized values (BitFields.cpp).
  struct PartlyInitializedBits {
    uint64_t valueBits = 0, uninitializedMask = 0;
  };
  PartlyInitializedBits operandAsBits(size_t position, unsigned size);
  Value computeOnPartlyInitialized(const Instruction &now);
  PaddingEffect compareWithPadding(unsigned size);

  // Addresses and thread IDs (Addresses.cpp).
  std::optional<bool> areEqual(Value a, Value b);
  bool areSameAddress(Value a, Value b);
  bool mayBeMergedLiterals(Value a, Value b);
  std::optional<Value> computeOnAddress(const Instruction &now, Value a, Value b);
  std::optional<Value> computeOnLowBits(Op op, Value address, int64_t bits);

  // The library (Primitives.cpp).
  Value executePrimitive(const Instruction &now);
  void freeBlock(Value pointer);
  void formatFloatInto(Value to);
  std::pair<int64_t, double> parseFloatAt(Value from, int64_t most, bool isFloat);

  std::map<llvm::DynamicAPInt, int64_t> indexOfBigInteger;
  std::vector<const llvm::DynamicAPInt *> bigIntegerByIndex;
};

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_MACHINE_H
