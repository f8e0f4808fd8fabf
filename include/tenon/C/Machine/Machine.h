//===- tenon/C/Machine/Machine.h - What instructions mean -----------------===//
//
// This one machine runs all C. It knows operators, calls, pointers and undefined behavior. Its two kinds say where the
// bytes are kept, and how choices are made: a Runner follows one run in plain memory, and the StepMachine of the search
// follows all runs, from state to state.
//
// Memory is objects and bytes. A pointer keeps its object through copies and casts, and has no number. So the machine
// can tell where a result depends on the platform, and that is a Gap unless all ways are tried.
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

/// `malloc` gives addresses that are multiples of this.
constexpr int64_t AlignmentOfBlocks = 16;

/// The last `int` of a lock, a condition variable, a barrier or a semaphore has the first value from its initialization
/// until it is destroyed. That of a copy has the second.
constexpr Value LivingLock{static_cast<int64_t>(Gap::Kind::LivingLock), Value::Kind::Open},
    CopiedLock{static_cast<int64_t>(Gap::Kind::CopiedLock), Value::Kind::Open};

/// How a block has been allocated, which decides how it must be released. The bit Aligned may come with the others.
enum Form : uint8_t { Malloc, New, NewArray, Aligned = 4 };

/// What is known of the object of a pointer.
struct ObjectFacts {
  int64_t bytes = -1;                    ///< It is negative if the object has died.
  VarId variable = None;                 ///< It is None on the heap.
  TypeId layout = None;                  ///< The type that it has been given, if it is an aggregate or a block.
  int64_t alignment = AlignmentOfBlocks; ///< Of a block.
  int64_t form = Malloc;                 ///< Of a living block.
  bool lives() const { return bytes >= 0; }
};

/// Why a run goes no further.
enum class Stop : uint8_t { Exit, Assumption, Fault, Gap };

class Machine {
public:
  struct Frame {
    Address at = 0;  ///< In a caller, this is the call.
    size_t base = 0; ///< Of its registers.
  };

  Machine(const Program &program, Purpose purpose);
  virtual ~Machine() = default;
  Machine(const Machine &) = delete;
  Machine &operator=(const Machine &) = delete;

  // These tell an observer about the instruction at work.
  llvm::ArrayRef<Frame> calls() const { return frames; }
  const Instruction &instruction() const { return code.instructions[frames.back().at]; }
  Value operand(size_t position) const { return own[running->from[position]]; }
  /// The innermost call or instruction that is not in the library, or else the innermost of all.
  Address site() const;
  llvm::SMRange where() const { return frames.empty() ? llvm::SMRange() : code.instructions[site()].range; }
  /// The integer that a Number or a Big value of a type stands for.
  llvm::DynamicAPInt integerOf(Value value, ScalarType type) const;

  /// The machine takes only names and types from the program, and none of its trees.
  const Program &program;
  Bytecode code;
  std::vector<uint8_t> visited; ///< By address.

protected:
  using Kind = Value::Kind;
  enum class Fault : uint8_t { Assertion, OutOfBounds, Undefined };

  /// Runs instructions until `isOver` is set, but at most so many, and returns how many it has run.
  uint64_t run(uint64_t most);
  /// Makes room for the registers of a call behind those of the last one.
  Frame newFrame(FunctionId function);
  /// Gives the running instruction its result, and goes on to the next one.
  void finish(Value result);
  void undefined(const char *what, const llvm::Twine &detail = "");
  void cut(Gap::Kind kind);
  /// The operand at a position as a number. That may need a choice, or cut the run off.
  int64_t number(size_t position) {
    return operand(position).kind == Kind::Number ? operand(position).bits : asNumber(position);
  }
  /// Applies the operator of an instruction to two numbers. One with a single operand takes it twice.
  Value computeNumbers(const Instruction &now, int64_t a, int64_t b);
  Value load(Value pointer, const Instruction &as);
  /// What a message calls an object, or its cell at an offset.
  std::string nameOf(ObjectFacts facts, std::optional<int64_t> offset = std::nullopt) const;
  /// Whether the bytes at a pointer may be accessed. If not, that is reported if it is checked.
  bool reach(Value pointer, int64_t size, bool isWrite);
  /// Gives each cell of a variable a value of an input. A pointer gets NULL.
  void takeArbitrary(Value pointer, VarId variable, InputId id);
  Value valueOf(const llvm::DynamicAPInt &integer);
  /// The number of a thread, as ThreadPrimitive::Number gives it.
  int64_t numberOfThread(size_t position);
  void reportMisuse();
  /// Does ThreadPrimitive::Life.
  void followLife();
  /// Why the running Primitive::Free must not release this living block. It is empty if it may.
  std::string describeWrongRelease(ObjectFacts block);
  /// Forgets the tables that values refer to.
  void forgetValues();

  // Memory. Pointers are to living objects, and all bytes are within them. A value has at most WidestValue bytes.
  virtual ObjectFacts factsOf(Value pointer, bool isAccess) = 0;
  /// The address of the object is a multiple of this. Unlike factsOf(), it does not depend on whether that lives.
  virtual int64_t alignmentOf(Value pointer) = 0;
  virtual Value read(Value pointer, unsigned size) = 0;
  virtual void write(Value pointer, unsigned size, Value value) = 0;
  /// These two return whether they are done. Otherwise their instruction runs again.
  virtual bool fill(Value to, int64_t byte, int64_t count) = 0;
  virtual bool copy(Value to, Value from, int64_t count) = 0;
  virtual Value locateOwn(VarId variable) { return Value::pointer(variable + 1); }
  virtual Value declare(const Instruction &now, int64_t bytes) = 0;
  virtual Value allocate(TypeId element, int64_t bytes, bool hasZeros, int64_t alignment, int64_t form) = 0;
  virtual void destroy(Value pointer) = 0;
  /// Destroys the local objects of the calls beyond the first so many. Only a search runs programs that unwind.
  virtual void destroyAbove(size_t /*calls*/) {}
  /// The program takes a pointer for one to this type.
  virtual void noteType(Value /*pointer*/, TypeId) {}
  /// Gives a value to what has none, which has been reported if it is checked. `pointer` is NULL for a register.
  virtual Value readUnset(Value pointer, ScalarType type, const std::string &name) = 0;

  // What the platform leaves open.
  /// Whether two addresses are equal, of which one is that of a block that has been freed.
  virtual bool isReused(Value a, Value b) = 0;
  /// Whether the first of two living objects has the lower address.
  virtual bool isBelow(ObjectId a, ObjectId b) = 0;
  /// The run goes on in only one of the ways in which it could.
  virtual void noteGap(Gap::Kind kind) = 0;

  // Inputs, control and threads.
  virtual Value input(InputId id, ScalarType type, uint64_t element) = 0;
  /// Does Forget, Unknown, Count and Thread, and the primitives for the input and output of a test.
  virtual Value perform(const Instruction &now) = 0;
  /// Returns whether the call may begin. The new frame has its arguments.
  virtual bool enter(FunctionId callee, const Frame &frame) = 0;
  virtual void repeat() {}
  /// This is called before each instruction while `isWatched` is set, and returns whether it is to run.
  virtual bool watch(const Instruction &now) = 0;
  virtual void report(Fault fault, const char *what, const llvm::Twine &detail) = 0;
  virtual void stop(Stop why) = 0;

  // The values of a search. A single run has none of them.
  /// Makes a value of a search plain, wherever it stands, and returns it. That may end the step.
  virtual Value decide(Value value) { return value; }
  /// The result of an operator, if the search need not make its operands plain.
  virtual std::optional<Value> computeLazily(const Instruction & /*now*/) { return std::nullopt; }
  /// Makes what has been read fit the type that it is read as.
  virtual Value retype(Value value, ScalarType /*type*/) { return value; }
  virtual bool isTrue() { return number(0) != 0; }
  virtual Value willStore(Value value) { return value; }

  bool checksUndefined = true, checksBounds = true;
  bool isOver = false, isWatched = false;
  bool isLazy = false; ///< computeLazily() and willStore() also get plain numbers.
  std::vector<Frame> frames;
  std::vector<Value> registers;
  const Instruction *running = nullptr; ///< This and `own` are those of the last frame when an instruction has begun.
  Value *own = nullptr;
  PieceTable pieces;

private:
  // Control (Machine.cpp).
  uint64_t runWithinCall(uint64_t most);
  void call(const Instruction &now);
  Value passThrough(size_t position, ScalarType from, ScalarType to);
  void leave(Value result);
  Value handledType(int64_t position);
  void unwind();
  void claim(const Instruction &now);
  Value readVariable(const Instruction &now);
  Gap::Kind whyNoNumber(Value value) const;
  int64_t asNumber(size_t position);

  // Memory (Accesses.cpp).
  Value pointerAt(size_t position) {
    return operand(position).kind == Kind::Pointer ? operand(position) : decide(operand(position));
  }
  void miss(Value pointer, int64_t size, const char *what);
  Value move(const Instruction &now, int64_t bytes);
  Value offset(const Instruction &now);
  Value member(const Instruction &now);
  Value cast(const Instruction &now);
  void expectObject(const Instruction &now);
  void expectFunction(const Instruction &now);
  Value distance(const Instruction &now);
  bool lacksValue(Value value) const;
  Value typed(Value value, const Instruction &as);
  void store(const Instruction &now);
  bool fillOrCopy(const Instruction &now);
  void takeString(const Instruction &now);
  Value allocateBlock(const Instruction &now);
  Value declareObject(const Instruction &now);

  // Operators (Operators.cpp).
  Value compute(const Instruction &now);
  Value computeOnOthers(const Instruction &now);
  Value computeFloating(const Operation &operation, ScalarType from, int64_t a, int64_t b);
  Value computeExactly(const Instruction &now, const llvm::DynamicAPInt &a, const llvm::DynamicAPInt &b);
  Value open(const Instruction &now, Gap::Kind why);

  // Values of which some bits are missing (BitFields.cpp).
  struct Bits {
    uint64_t known = 0, unset = 0;
  };
  Bits bitsAt(size_t position, unsigned size);
  Value computeOnBits(const Instruction &now);
  Padding comparePadded(unsigned size);

  // Addresses and identities (Addresses.cpp).
  std::optional<bool> areEqual(Value a, Value b);
  bool areSameAddress(Value a, Value b);
  bool areSameLiteral(Value a, Value b);
  std::optional<Value> computeOnAddress(const Instruction &now, Value a, Value b);
  std::optional<Value> computeOnLowBits(Op op, Value address, int64_t bits);

  // The library (Primitives.cpp).
  Value primitive(const Instruction &now);
  void freeBlock(Value pointer);
  void printReal(Value to);
  std::pair<int64_t, double> readReal(Value from, int64_t most, bool isFloat);

  std::map<llvm::DynamicAPInt, int64_t> bigNumbers;
  std::vector<const llvm::DynamicAPInt *> bigs;
};

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_MACHINE_H
