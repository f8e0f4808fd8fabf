//===- Translator.h - One pass of the translation from C to the IR --------===//
//
// The translator follows the structure of the interpreter (C/Machine/Machine.h), with symbolic expressions in place of
// values. Each call is inlined, so that constants and points-to sets are tracked separately for each call.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_TRANSLATOR_H
#define TENON_LIB_C_LOWER_TRANSLATOR_H

#include "Pointers.h"

namespace tenon::seq::lowering {

class Translator {
public:
  Translator(const Program &program, const TranslationOptions &options, FixpointFacts &facts);

  Translation run();
  /// Returns the number of statements and expressions translated so far.
  uint64_t size() const { return nodes; }

private:
  /// Where a `break`, `continue`, `return` or `goto` leads.
  struct Exit {
    size_t liveObjects = 0; ///< The number of local objects that are still live at the jump's target.
    Flow flow = {};
  };
  /// How the caller uses a function's result. If the function returns no value, that is an error for Required, and gives an arbitrary value for Optional.
  enum class Result { Dropped, Optional, Required };
  /// An inlined call.
  struct Frame {
    FunctionId function = None;
    const Frame *caller = nullptr;
    Result result = Result::Dropped;
    std::map<VarId, Object *> locals = {};
    std::map<VarId, Value> arguments = {}; ///< The values of the parameters that are never assigned.
    std::map<StmtId, Exit> labels = {}; ///< The `goto` targets not yet reached in the enclosing blocks.
    Exit returned = {};
    Exit *broken = nullptr, *continued = nullptr;
  };

  struct Thread {
    int64_t number = 1;
    Context context = 0; ///< The calling context that owns this thread's thread-local variables.
    std::map<VarId, Object *> locals = {};
    bool hasRoutineName = false; ///< True once the thread's IR unit is named after its start routine.
  };

  // Translator.cpp
  /// Counts a node, and returns true if it should be translated.
  bool visit();
  Object &objectFor(VarId variable);
  Value arbitraryResult(ScalarType type);
  Value invoke(FunctionId function, llvm::ArrayRef<Value> arguments, Result wanted);
  void executeReturn(ExprId returned);

  // Statements.cpp
  void execute(StmtId id);
  void executeBlock(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id);
  void executeIteration(const Stmt &loop, Exit &broken);
  /// Emits a loop. The callback `iteration` emits the steps of its body.
  void repeat(Loop &loop, llvm::function_ref<void()> round);
  void declare(const Stmt &statement);
  void release(size_t remaining);
  void jumpToExit(Exit &exit);

  // Expressions.cpp
  /// Translates an expression. The result is valid until the next store.
  Value value(ExprId id, bool isUsed = true);
  ExprRef condition(ExprId id) { return asCondition(value(id).expr); }
  /// Translates a condition and splits the current paths on it. Keeps the paths on which it holds, and returns the others.
  Flow test(ExprId id);
  bool hasEffects(ExprId id);
  std::vector<Value> values(llvm::ArrayRef<ExprId> ids);
  Value valueIf(const ExprRef &isEvaluated, ExprId id);
  Value valueByBranch(ExprId tested, llvm::function_ref<Value(bool)> valueFor);
  Value checkInitialized(const CellContent &held);
  Value readVariable(const Expr &node);
  Value assign(const Expr &node, bool isUsed);
  Value update(const Expr &node, bool isUsed);
  Value choose(const Expr &node);
  Value translateLogical(ExprId id);
  Value compare(const Expr &node, const Value &a, const Value &b);
  Value applyOperator(ExprId id, llvm::ArrayRef<Value> operands);
  Value convert(const Value &given, ScalarType from, ScalarType to);

  // Primitives.cpp
  Value primitive(const Expr &node, llvm::ArrayRef<Value> operands);
  void forEachCell(const Expr &node, const ExprRef &count, const ExprRef &goesUp,
                   llvm::function_ref<void(const ExprRef &, ScalarType)> visitCell);
  ExprRef cellsIn(const ExprRef &bytes, TypeId element);
  ExprRef bytesIn(const ExprRef &cells, TypeId element) const;
  ExprRef countOf(const Expr &node, const ExprRef &bytes);
  Value allocate(const Expr &node, const ExprRef &bytes, bool hasZeros);
  void fill(const Expr &node, const Value &to, const ExprRef &byte, const ExprRef &count);
  void copy(const Expr &node, const Value &to, const Value &from, const ExprRef &count);
  void fillWithString(const Stmt &statement);

  // Threads.cpp
  /// Requests that all enclosing loops be unrolled.
  void unrollEnclosingLoops();
  /// Returns the ID of a thread. The value gets a dummy points-to target as a taint, so that isThreadId() can detect any arithmetic on the ID.
  Value threadIdValue(int64_t number);
  bool isThreadId(const Value &given) const { return given.targets.contains(threadIdTarget); }
  Value callThrough(const Expr &node, llvm::ArrayRef<Value> operands);
  Value startThread(const Expr &node);
  Slot &sleepSlot();
  void sleep(const Value &object, const Value &mutex);
  ExprRef hasSleepers(const Value &object);
  void checkNoWaiters(const Value &to, const ExprRef &count);
  void checkLockLifetime(const Expr &node);
  Value threadPrimitive(const Expr &node);

  const Program &program;
  const TranslationOptions &options;
  FixpointFacts &facts;
  Translation result;
  StepWriter writer{options, result};
  Slots slots{facts, writer};
  Integers integers{program, writer, slots};
  Objects objects{program, facts, writer, slots, integers};
  Pointers pointers{program, writer, slots, integers, objects};

  Thread thread;
  Frame *frame = nullptr;
  Context context = 0;
  std::vector<Object *> liveObjects; ///< The live local objects that pointers may refer to, newest last.
  std::vector<bool> isAssigned; ///< For each variable, whether the program has an assignment to it.
  llvm::DenseMap<ExprId, bool> effects;
  std::map<ExprId, Value> evaluated; ///< The already evaluated operands of the current compound assignment.
  Value lastRead; ///< The result of the latest read from a variable or from memory.
  uint64_t nodes = 0;
  int64_t threadIdTarget = 0;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_TRANSLATOR_H
