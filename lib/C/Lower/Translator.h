//===- Translator.h - One pass of the translation from C to the IR --------===//
//
// The translator follows the structure of the interpreter (C/Machine/Machine.h), with symbolic expressions in place of
// values. Each call is inlined, so that constants and points-to sets are tracked separately for each call.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_TRANSLATOR_H
#define TENON_LIB_C_LOWER_TRANSLATOR_H

#include "PointerTranslator.h"

namespace tenon::seq::lowering {

class Translator {
public:
  Translator(const Program &program, const TranslationOptions &options, FixpointFacts &facts);

  Translation run();
  /// Returns the number of statements and expressions translated so far.
  uint64_t translatedNodeCount() const { return nodeCount; }

private:
  /// Where a `break`, `continue`, `return` or `goto` leads.
  struct JumpTarget {
    size_t liveObjectCount = 0; ///< The number of local objects that are still live at the jump's target.
    PathSet flow = {};
  };
  /// How the caller uses a function's result. If the function returns no value, that is an error for Required, and
  /// gives an arbitrary value for Optional.
  enum class ResultUse { Dropped, Optional, Required };
  /// An inlined call.
  struct Frame {
    FunctionId function = None;
    const Frame *caller = nullptr;
    ResultUse resultUse = ResultUse::Dropped;
    std::map<VarId, Object *> locals = {};
    std::map<VarId, Value> arguments = {}; ///< The values of the parameters that are never assigned.
    std::map<StmtId, JumpTarget> pendingGotoTargets =
        {}; ///< The `goto` targets not yet reached in the enclosing blocks.
    JumpTarget returnTarget = {};
    JumpTarget *breakTarget = nullptr, *continueTarget = nullptr;
  };

  struct Thread {
    int64_t number = 1;
    CallingContext context = 0; ///< The calling context that owns this thread's thread-local variables.
    std::map<VarId, Object *> threadLocalObjects = {};
    bool isNamedAfterStartRoutine = false; ///< True once the thread's IR unit is named after its start routine.
  };

  // Translator.cpp
  /// Counts a node, and returns true if it should be translated.
  bool countNodeIfReachable();
  Object &objectFor(VarId variable);
  Value arbitraryResult(ScalarType type);
  Value inlineCall(FunctionId function, llvm::ArrayRef<Value> arguments, ResultUse wanted);
  void executeReturn(ExprId returned);

  // Statements.cpp
  void execute(StmtId id);
  void executeBlock(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id);
  void executeIteration(const Stmt &loop, JumpTarget &broken);
  /// Emits a loop. The callback `iteration` emits the steps of its body.
  void emitLoop(Loop &loop, llvm::function_ref<void()> iteration);
  void declare(const Stmt &statement);
  void destroyLocalsAbove(size_t remaining);
  void jumpToTarget(JumpTarget &exit);

  // Expressions.cpp
  /// Translates an expression. The result is valid until the next store.
  Value translateExpr(ExprId id, bool isUsed = true);
  ExprRef translateCondition(ExprId id) { return asCondition(translateExpr(id).expr); }
  /// Translates a condition and splits the current paths on it. Keeps the paths on which it holds, and returns the
  /// others.
  PathSet branchOnCondition(ExprId id);
  bool hasEffects(ExprId id);
  std::vector<Value> translateOperands(llvm::ArrayRef<ExprId> ids);
  Value translateGuardedOperand(const ExprRef &isEvaluated, ExprId id);
  Value selectValueByBranching(ExprId tested, llvm::function_ref<Value(bool)> valueFor);
  Value checkInitialized(const ScalarContent &held);
  Value readVariable(const Expr &node);
  Value translatePlainAssignment(const Expr &node, bool isUsed);
  Value translateAssignment(const Expr &node, bool isUsed);
  Value translateConditional(const Expr &node);
  Value translateLogical(ExprId id);
  Value compare(const Expr &node, const Value &a, const Value &b);
  Value applyOperator(ExprId id, llvm::ArrayRef<Value> operands);
  Value convert(const Value &given, ScalarType from, ScalarType to);

  // Primitives.cpp
  Value translatePrimitive(const Expr &node, llvm::ArrayRef<Value> operands);
  void forEachScalarInRange(const Expr &node, const ExprRef &count, const ExprRef &goesUp,
                            llvm::function_ref<void(const ExprRef &, ScalarType)> visitCell);
  ExprRef bytesToScalarCount(const ExprRef &bytes, TypeId element);
  ExprRef scalarCountToBytes(const ExprRef &cells, TypeId element) const;
  ExprRef checkedScalarCount(const Expr &node, const ExprRef &bytes);
  Value allocate(const Expr &node, const ExprRef &bytes, bool hasZeros);
  void fill(const Expr &node, const Value &to, const ExprRef &byte, const ExprRef &count);
  void copy(const Expr &node, const Value &to, const Value &from, const ExprRef &count);
  void fillWithString(const Stmt &statement);

  // Threads.cpp
  /// Requests that all enclosing loops be unrolled.
  void unrollEnclosingLoops();
  /// Returns the ID of a thread. The value gets a dummy points-to target as a taint, so that isThreadId() can detect
  /// any arithmetic on the ID.
  Value threadIdValue(int64_t number);
  bool isThreadId(const Value &given) const { return given.pointsTo.contains(threadIdTaintObject); }
  Value translateIndirectCall(const Expr &node, llvm::ArrayRef<Value> operands);
  Value startThread(const Expr &node);
  Slot &awaitedConditionSlot();
  void translateConditionWait(const Value &object, const Value &mutex);
  ExprRef hasWaiters(const Value &object);
  void checkNoWaiters(const Value &to, const ExprRef &count);
  void checkLockLifetime(const Expr &node);
  Value translateThreadPrimitive(const Expr &node);

  const Program &program;
  const TranslationOptions &options;
  FixpointFacts &facts;
  Translation result;
  StepWriter writer{options, result};
  SlotAccessor slots{facts, writer};
  IntegerTranslator integers{program, writer, slots};
  ObjectTranslator objects{program, facts, writer, slots, integers};
  PointerTranslator pointers{program, writer, slots, integers, objects};

  Thread thread;
  Frame *frame = nullptr;
  CallingContext context = 0;
  std::vector<Object *> liveObjects;    ///< The live local objects that pointers may refer to, newest last.
  std::vector<bool> isVariableAssigned; ///< For each variable, whether the program has an assignment to it.
  llvm::DenseMap<ExprId, bool> hasEffectsCache;
  std::map<ExprId, Value> evaluatedOperands; ///< The already evaluated operands of the current compound assignment.
  Value lastRead;                            ///< The result of the latest read from a variable or from memory.
  uint64_t nodeCount = 0;
  int64_t threadIdTaintObject = 0;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_TRANSLATOR_H
