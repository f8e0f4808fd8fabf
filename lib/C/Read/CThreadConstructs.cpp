//===- CThreadConstructs.cpp - Threads and a program's environment --------===//

#include "CElaborator.h"
#include "CLibrary.h"

#include "tenon/C/Read/ThreadPrimitives.h"

using namespace llvm;

namespace tenon::seq {

TypeId CElaborator::withAtomic(TypeId type, bool isAtomic) {
  if (program.types[type].isAtomic == isAtomic)
    return type;
  ObjectType changed = program.types[type];
  changed.isAtomic = isAtomic;
  return internType(changed);
}

void CElaborator::recordWeakMemoryOrders(const ast::CExpr *expr, const ast::CFunction &declared) {
  constexpr int64_t SequentiallyConsistent = 5;
  auto noteWeak = [&](SMRange order) {
    if (!program.firstWeakMemoryOrder.isValid() && !diagnostics.allows(Warning::WeakMemoryOrder, order))
      program.firstWeakMemoryOrder = order;
  };
  // `__sync_lock_release` takes no memory order, but GCC defines it as a release store.
  if (declared.name.name == "__sync_lock_release")
    noteWeak(expr->source.range);
  for (auto [argument, formal] : zip(expr->operands, declared.parameters))
    if (formal.name.name.ends_with("order") && constantValue(argument, "") != SequentiallyConsistent)
      noteWeak(argument->source.range);
}

std::optional<ExprId> CElaborator::elaborateThreadLibraryCall(const ast::CExpr *expr) {
  if (const auto *found = llvm::find(ThreadPrimitiveNames, expr->name);
      isInLibrary && found != std::end(ThreadPrimitiveNames)) {
    auto which = static_cast<ThreadPrimitive>(found - ThreadPrimitiveNames);
    // The last operand of Start and Defer is a call that runs later, and whose result is unused.
    if (which == ThreadPrimitive::Start || which == ThreadPrimitive::Defer)
      markValueUnused(expr->operands.back());
    SmallVector<ExprId> operands;
    for (const ast::CExpr *argument : expr->operands)
      operands.push_back(elaborateExpression(argument));
    bool isWide = is_contained({ThreadPrimitive::Start, ThreadPrimitive::Clock, ThreadPrimitive::FindReferrer}, which);
    ExprId id = makeExpr(Op::ThreadOperation, isWide ? ScalarType::int64() : ScalarType::integer(), {}, {}, operands);
    program.exprs[id].constant = static_cast<int64_t>(which);
    return id;
  }
  if (isInLibrary && expr->name == "__loosely") {
    ExprId call = elaborateExpression(expr->operands.front());
    program.exprs[call].isResultDiscarded = true;
    return call;
  }
  std::string text = threadFunctionSource(expr->name);
  if (text.empty() || (!isInLibrary && expr->name.starts_with("__thread_")))
    return std::nullopt;
  LibraryInstantiation made;
  made.isResultUsed = !discardedExprs.contains(expr) && StringRef(text).contains("__is_used");
  if (StringRef(text).contains("struct T")) {
    TypeId first = expr->operands.empty() ? typeIdOfScalar({}) : typeOf(expr->operands[0]);
    if (first == None)
      return None;
    if (!hasTypeKind(valueType(first).pointee, ObjectType::Kind::Scalar)) {
      reportUnsupported(expr, "`" + expr->name +
                                  "` is outside the subset of C unless it gets the address of a number or a pointer");
      return None;
    }
    made.elementType = withAtomic(valueType(first).pointee, false);
    if (expr->name == "__thread_swap_if" && program.types[made.elementType].scalar.isFloat)
      text = threadFunctionSource("__thread_swap_real_if");
  }
  uint32_t callable = instantiateLibraryFunction(text, made);
  ast::CExpr withoutStream = *expr;
  dropStreamArgument(withoutStream);
  // If the call matches the program's prototype but not the library's parameter count, the callee is the program's own
  // function with the same name.
  if (Symbol *own = isInLibrary ? nullptr : findSymbol(expr->name);
      own && withoutStream.operands.size() != callables[callable].parameterTypes.size() &&
      callables[own->id].declaration.parameters.size() == expr->operands.size())
    return std::nullopt;
  ExprId result = functionCall(withoutStream.operands.size() < expr->operands.size() ? &withoutStream : expr, callable);
  if (result != None)
    recordWeakMemoryOrders(expr, callables[callable].declaration);
  return result;
}

bool CElaborator::isAllZero(const ast::CInitializer *initial) {
  if (initial->value)
    return constantValue(initial->value, "") == 0;
  return all_of(initial->items, [&](const ast::CInitializer *item) { return isAllZero(item); });
}

/// Gives `main` its `argc` and `argv`. The environment is empty.
StmtId CElaborator::passArgumentsToMain(ArrayRef<VarId> parameters) {
  std::vector<std::string> words{"a.out"};
  append_range(words, programArguments);
  TypeId letter = typeIdOfScalar(ScalarType::character());
  VarId table = addVariable(arrayOf(typeIdOfScalar(ScalarType::pointer(letter)), std::ssize(words) + 1), {"argv", {}});
  for (auto [i, word] : enumerate(words)) {
    std::string shownName = "argv[" + std::to_string(i) + "]";
    VarId text = addVariable(arrayOf(letter, std::ssize(word) + 1), {shownName, {}});
    for (char c : word)
      program.variables[text].initialValues.push_back(static_cast<signed char>(c));
    program.variables[table].initialValues.push_back(pointerTo(text + 1));
  }
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, {}, true));
  auto count = [&] { return makeConstant(std::ssize(words), ScalarType::integer(), &noSource, true); };
  std::vector<StmtId> items;
  for (auto [i, parameter] : enumerate(parameters)) {
    ExprId given = i == 0 ? count() : makeLoad(lvalueOfVariable(table), &noSource);
    items.push_back(
        makeEvaluateStmt(makeAssignment(lvalueOfVariable(parameter),
                                        i < 2 ? given : makePointerOffset(given, count(), 1, &noSource), &noSource),
                         {}));
  }
  return makeBlock(std::move(items));
}

} // namespace tenon::seq
