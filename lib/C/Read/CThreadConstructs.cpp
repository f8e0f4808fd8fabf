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
  return intern(changed);
}

void CElaborator::noteWeakOrders(const ast::CExpr *expr, const ast::CFunction &declared) {
  constexpr int64_t SequentiallyConsistent = 5;
  auto noteWeak = [&](SMRange order) {
    if (!program.weakOrder.isValid() && !diagnostics.allows(Warning::WeakMemoryOrder, order))
      program.weakOrder = order;
  };
  // `__sync_lock_release` takes no memory order, but GCC defines it as a release store.
  if (declared.name.name == "__sync_lock_release")
    noteWeak(expr->source.range);
  for (auto [argument, formal] : zip(expr->operands, declared.parameters))
    if (formal.name.name.ends_with("order") && constantValue(argument, "") != SequentiallyConsistent)
      noteWeak(argument->source.range);
}

std::optional<ExprId> CElaborator::threadCall(const ast::CExpr *expr) {
  if (const auto *found = llvm::find(ThreadPrimitiveNames, expr->name);
      isLibrary && found != std::end(ThreadPrimitiveNames)) {
    auto which = static_cast<ThreadPrimitive>(found - ThreadPrimitiveNames);
    // The last operand of Start and Defer is a call that runs later, and whose result is unused.
    if (which == ThreadPrimitive::Start || which == ThreadPrimitive::Defer)
      discard(expr->operands.back());
    SmallVector<ExprId> operands;
    for (const ast::CExpr *argument : expr->operands)
      operands.push_back(value(argument));
    bool isWide = is_contained({ThreadPrimitive::Start, ThreadPrimitive::Clock, ThreadPrimitive::FindReferrer}, which);
    ExprId id = make(Op::Thread, isWide ? ScalarType::wide() : ScalarType::integer(), {}, {}, operands);
    program.exprs[id].constant = static_cast<int64_t>(which);
    return id;
  }
  if (isLibrary && expr->name == "__loosely") {
    ExprId call = value(expr->operands.front());
    program.exprs[call].isDiscarded = true;
    return call;
  }
  std::string text = threadLibraryText(expr->name);
  if (text.empty() || (!isLibrary && expr->name.starts_with("__thread_")))
    return std::nullopt;
  Instance made;
  made.isUsed = !discarded.contains(expr) && StringRef(text).contains("__is_used");
  if (StringRef(text).contains("struct T")) {
    TypeId first = expr->operands.empty() ? typeFor({}) : typeOf(expr->operands[0]);
    if (first == None)
      return None;
    if (!is(valueType(first).pointee, ObjectType::Kind::Scalar)) {
      refuse(expr,
             "`" + expr->name + "` is outside the subset of C unless it gets the address of a number or a pointer");
      return None;
    }
    made.element = withAtomic(valueType(first).pointee, false);
    if (expr->name == "__thread_swap_if" && program.types[made.element].scalar.isFloat)
      text = threadLibraryText("__thread_swap_real_if");
  }
  uint32_t callable = callableOfLibrary(text, made);
  ast::CExpr withoutStream = *expr;
  dropStream(withoutStream);
  // If the call matches the program's prototype but not the library's parameter count, the callee is the program's own function with the same name.
  if (Symbol *own = isLibrary ? nullptr : find(expr->name);
      own && withoutStream.operands.size() != callables[callable].parameters.size() &&
      callables[own->id].declaration.parameters.size() == expr->operands.size())
    return std::nullopt;
  ExprId result = functionCall(withoutStream.operands.size() < expr->operands.size() ? &withoutStream : expr, callable);
  if (result != None)
    noteWeakOrders(expr, callables[callable].declaration);
  return result;
}

bool CElaborator::isAllZero(const ast::CInitializer *initial) {
  if (initial->value)
    return constantValue(initial->value, "") == 0;
  return all_of(initial->items, [&](const ast::CInitializer *item) { return isAllZero(item); });
}

/// Gives `main` its `argc` and `argv`. The environment is empty.
StmtId CElaborator::passArguments(ArrayRef<VarId> parameters) {
  std::vector<std::string> words{"a.out"};
  append_range(words, programArguments);
  TypeId letter = typeFor(ScalarType::character());
  VarId table = addVariable(arrayOf(typeFor(ScalarType::pointer(letter)), std::ssize(words) + 1), {"argv", {}});
  for (auto [i, word] : enumerate(words)) {
    std::string shownName = "argv[" + std::to_string(i) + "]";
    VarId text = addVariable(arrayOf(letter, std::ssize(word) + 1), {shownName, {}});
    for (char c : word)
      program.variables[text].initial.push_back(static_cast<signed char>(c));
    program.variables[table].initial.push_back(pointerTo(text + 1));
  }
  UnitScope scope(*this, newUnit(UnitKind::Assignment, {}, true));
  auto count = [&] { return number(std::ssize(words), ScalarType::integer(), &noSource, true); };
  std::vector<StmtId> items;
  for (auto [i, parameter] : enumerate(parameters)) {
    ExprId given = i == 0 ? count() : read(whole(table), &noSource);
    items.push_back(
        evaluation(assign(whole(parameter), i < 2 ? given : offset(given, count(), 1, &noSource), &noSource), {}));
  }
  return sequence(std::move(items));
}

} // namespace tenon::seq
