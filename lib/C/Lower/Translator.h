//===- Translator.h - One walk through a C program ------------------------===//
//
// It follows the machine (C/Machine/Machine.h), with expressions in the place of values. Each call gets
// its own copy of the function, so that constants and the targets of pointers are known apart for each.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_TRANSLATOR_H
#define TENON_LIB_C_LOWER_TRANSLATOR_H

#include "Pointers.h"

namespace tenon::seq::lowering {

class Translator {
public:
  Translator(const Program &program, const TranslationOptions &options, Findings &findings);

  Translation run();
  /// How many statements and expressions it has translated.
  uint64_t size() const { return nodes; }

private:
  /// Where a `break`, `continue`, `return` or `goto` leads.
  struct Exit {
    size_t living = 0; ///< So many local objects are left there.
    Flow flow = {};
  };
  /// What the caller does with the result of a function. An Optional one is 0 if it is missing.
  enum class Result { Dropped, Optional, Required };
  /// One call.
  struct Frame {
    FunctionId function = None;
    const Frame *caller = nullptr;
    Result result = Result::Dropped;
    std::map<VarId, Object *> locals = {};
    std::map<VarId, Value> arguments = {}; ///< Those of the parameters that are never assigned.
    std::map<StmtId, Exit> labels = {};    ///< Those that lie ahead in the blocks around the present point.
    Exit returned = {};
    Exit *broken = nullptr, *continued = nullptr;
  };

  struct Thread {
    int64_t number = 1;
    Context context = 0; ///< Its thread-local variables belong to this one.
    std::map<VarId, Object *> locals = {};
    bool isNamed = false; ///< Its unit has got the name of its start routine.
  };

  // Translator.cpp
  /// Counts a node, and says whether it is to be translated.
  bool visit();
  Object &objectFor(VarId variable);
  Value openResult(ScalarType type);
  Value invoke(FunctionId function, llvm::ArrayRef<Value> arguments, Result wanted);
  void giveBack(ExprId returned);

  // Statements.cpp
  void execute(StmtId id);
  void executeBlock(StmtId id);
  void executeIf(const Stmt &statement);
  void executeLoop(StmtId id);
  void executeRound(const Stmt &loop, Exit &broken);
  /// Makes a loop of the steps that `round` writes.
  void repeat(Loop &loop, llvm::function_ref<void()> round);
  void declare(const Stmt &statement);
  void release(size_t remaining);
  void leaveBy(Exit &exit);

  // Expressions.cpp
  /// The expression of the result is good until the next store.
  Value value(ExprId id, bool isUsed = true);
  ExprRef condition(ExprId id) { return asCondition(value(id).expr); }
  /// Goes on where a condition holds, and returns the flow in which it does not.
  Flow test(ExprId id);
  bool hasEffects(ExprId id);
  std::vector<Value> values(llvm::ArrayRef<ExprId> ids);
  Value valueIf(const ExprRef &isEvaluated, ExprId id);
  Value valueByBranch(ExprId tested, llvm::function_ref<Value(bool)> valueFor);
  Value checked(const Held &held);
  Value readVariable(const Expr &node);
  Value assign(const Expr &node, bool isUsed);
  Value update(const Expr &node, bool isUsed);
  Value choose(const Expr &node);
  Value connect(ExprId id);
  Value compare(const Expr &node, const Value &a, const Value &b);
  Value operate(ExprId id, llvm::ArrayRef<Value> operands);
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
  void takeString(const Stmt &statement);

  // Threads.cpp
  /// Asks for a copy of each round of the loops around this point.
  void writeOutLoops();
  /// The identity of a thread has a table of the library as its target, so that any computation with it is seen.
  Value identityOf(int64_t number);
  bool isIdentity(const Value &given) const { return given.targets.contains(markOfIdentities); }
  Value callThrough(const Expr &node, llvm::ArrayRef<Value> operands);
  Value startThread(const Expr &node);
  Slot &restingPlace();
  void sleep(const Value &object, const Value &mutex);
  ExprRef hasSleepers(const Value &object);
  void checkNoWaiters(const Value &to, const ExprRef &count);
  void followLife(const Expr &node);
  Value threadPrimitive(const Expr &node);

  const Program &program;
  const TranslationOptions &options;
  Findings &findings;
  Translation result;
  StepWriter writer{options, result};
  Slots slots{findings, writer};
  Integers integers{program, writer, slots};
  Objects objects{program, findings, writer, slots, integers};
  Pointers pointers{program, writer, slots, integers, objects};

  Thread thread;
  Frame *frame = nullptr;
  Context context = 0;
  std::vector<Object *> living; ///< The local objects to which there may be pointers, the youngest last.
  std::vector<bool> isAssigned; ///< By variable.
  llvm::DenseMap<ExprId, bool> effects;
  std::map<ExprId, Value> evaluated; ///< The operands of the compound assignment at work.
  Value lastRead;                    ///< What the latest read of a variable or a cell has given.
  uint64_t nodes = 0;
  int64_t markOfIdentities = 0;
};

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_TRANSLATOR_H
