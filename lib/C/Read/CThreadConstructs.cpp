//===- CThreadConstructs.cpp - What only programs with threads have -------===//

#include "CElaborator.h"
#include "CLibrary.h"

#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

bool CElaborator::requireThreads(SMRange where, const Twine &message) {
  if (!program.hasThreads)
    diagnostics.error(ErrorCause::OutsideSubset, where, message);
  return program.hasThreads;
}

TypeId CElaborator::withAtomic(TypeId type, bool isAtomic) {
  if (program.types[type].isAtomic == isAtomic)
    return type;
  ObjectType changed = program.types[type];
  changed.isAtomic = isAtomic;
  return intern(changed);
}

TypeId CElaborator::functionType(TypeId result) {
  ObjectType type;
  type.kind = ObjectType::Kind::Function;
  type.element = result;
  return result == None ? None : intern(type);
}

bool CElaborator::pointsToFunction(ExprId id) const {
  return id != None && is(node(id).type.pointee, ObjectType::Kind::Function);
}

/// The table has the numbers of callables until all are defined, because a global may point to a later one.
ExprId CElaborator::functionPointer(const ast::CExpr *expr) {
  if (!requireThreads(expr->source.range,
                      "pointers to functions are outside the subset of C: `" + expr->name + "` is a function"))
    return None;
  uint32_t callable = 0;
  std::string text = libraryText(expr->name) + threadLibraryText(expr->name);
  if (Symbol *symbol = find(expr->name); symbol && (callables[symbol->id].isDefined || text.empty())) {
    callable = symbol->id;
  } else if (expr->name == "free" || !StringRef(text).contains("struct T")) {
    callable = callableOfLibrary(text, {intern({}), None, true, {}});
  } else {
    refuse(expr, "a pointer to `" + expr->name + "` is outside the subset of C");
    return None;
  }
  Callable &callee = callables[callable];
  if (!callee.isDefined && function != None) {
    error(expr, "`" + expr->name + "` is declared, but defined nowhere");
    return None;
  }
  callee.isCalled = true;
  int64_t position = llvm::find(program.pointedFunctions, callable) - program.pointedFunctions.begin();
  if (position == std::ssize(program.pointedFunctions))
    program.pointedFunctions.push_back(callable);
  TypeId type = functionType(callee.isLibrary ? callee.result : resolve(callee.declaration.result));
  return type == None ? None : number(pointerTo(-1 - position), ScalarType::pointer(type), expr, true);
}

ExprId CElaborator::callThrough(const ast::CExpr *expr, const ast::CExpr *callee,
                                ArrayRef<const ast::CExpr *> arguments) {
  SmallVector<ExprId> operands{value(callee)};
  for (const ast::CExpr *argument : arguments)
    operands.push_back(value(argument));
  if (is_contained(operands, None))
    return None;
  if (!pointsToFunction(operands.front())) {
    error(callee, "this is no function, and no pointer to one");
    return None;
  }
  TypeId result = program.types[node(operands.front()).type.pointee].element;
  if (is(result, ObjectType::Kind::Struct))
    operands.push_back(address(whole(temporary(result)), ScalarType::pointer(result), &nowhere));
  ExprId id = make(Op::CallThrough, valueType(result), expr->source, expr->mark, operands);
  program.exprs[id].isDiscarded = isLibrary || discarded.contains(expr);
  return id;
}

ExprId CElaborator::running(StmtId statement, const ast::CExpr *expr) {
  ExprId id = make(Op::Statements, ScalarType::integer(), expr->source, expr->mark);
  program.exprs[id].constant = statement;
  return id;
}

StmtId CElaborator::keepValue(const ast::CStmt *last) {
  ExprId result = value(last->expr);
  if (result == None)
    return None;
  keptValue = temporary(typeFor(node(result).type));
  return evaluation(assign(whole(keptValue), result, last->expr), last->range);
}

ExprId CElaborator::statementsAsValue(const ast::CExpr *expr) {
  if (!requireThreads(expr->source.range, "the value of statements within an expression is outside the subset of C"))
    return None;
  ArrayRef<const ast::CStmt *> items = expr->body->items;
  bool isWanted = !discarded.contains(expr);
  if (function == None || (isWanted && (items.empty() || items.back()->kind != ast::CStmt::Kind::Expression))) {
    error(expr, "these statements have no value here");
    return None;
  }
  SaveAndRestore outerStatement(valued, isWanted ? items.back() : nullptr);
  SaveAndRestore outerValue(keptValue, None);
  ExprId effect = running(block(expr->body), expr);
  if (keptValue == None)
    return effect;
  ExprId result = read(whole(keptValue), expr);
  return make(Op::Comma, node(result).type, expr->source, expr->mark, {effect, result});
}

/// Each thread has its own copy of the variables with which the library formats and reads. `strtok` has only one.
void CElaborator::declareThreadLibrary() {
  SaveAndRestore inLibrary(isLibrary, true);
  for (const ast::CExternal &item : parseLibrary(libraryVariables()))
    declareGlobals(item.declaration.value_or(ast::CDeclaration()));
  for (Variable &variable : program.variables)
    variable.isThreadLocal = variable.name != "__token";
  SaveAndRestore constants(scopes, std::vector<Scope>(1));
  for (const ast::CExternal &item : parseLibrary(threadLibraryVariables()))
    declareGlobals(item.declaration.value_or(ast::CDeclaration()));
  for (const auto &[word, symbol] : scopes.back())
    libraryGlobals[word] = symbol;
}

void CElaborator::remarkOnOrders(const ast::CExpr *expr, const ast::CFunction &declared) {
  constexpr int64_t SequentiallyConsistent = 5;
  for (auto [argument, formal] : zip(expr->operands, declared.parameters))
    if (formal.name.name.ends_with("order") && constantValue(argument, "") != SequentiallyConsistent &&
        !std::exchange(hasWeakOrder, true))
      diagnostics
          .remark(Warning::WeakMemoryOrder, argument->source.range,
                  "this memory order is checked as if it were `memory_order_seq_cst`, and so are all others")
          .note("a violation is real, but a goal that holds may fail on hardware that reorders accesses");
}

std::optional<ExprId> CElaborator::threadCall(const ast::CExpr *expr) {
  static constexpr StringLiteral Primitives[] = {"__begin", "__end",    "__await",    "__self", "__admit",
                                                 "__start", "__halt",   "__spurious", "__upto", "__clock",
                                                 "__holds", "__misuse", "__joined"};
  if (const auto *found = llvm::find(Primitives, expr->name); isLibrary && found != std::end(Primitives)) {
    SmallVector<ExprId> operands;
    for (const ast::CExpr *argument : expr->operands) {
      discard(argument);
      operands.push_back(value(argument));
    }
    ExprId id = make(Op::Thread, ScalarType::integer(), {}, {}, operands);
    program.exprs[id].constant = found - Primitives;
    return id;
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
  }
  uint32_t callable = callableOfLibrary(text, made);
  ast::CExpr withoutStream = *expr;
  dropStream(withoutStream);
  ExprId result = functionCall(withoutStream.operands.size() < expr->operands.size() ? &withoutStream : expr, callable);
  if (result != None)
    remarkOnOrders(expr, callables[callable].declaration);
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
  auto count = [&] { return number(std::ssize(words), ScalarType::integer(), &nowhere, true); };
  std::vector<StmtId> items;
  for (auto [i, parameter] : enumerate(parameters)) {
    ExprId given = i == 0 ? count() : read(whole(table), &nowhere);
    items.push_back(
        evaluation(assign(whole(parameter), i < 2 ? given : offset(given, count(), 1, &nowhere), &nowhere), {}));
  }
  return sequence(std::move(items));
}

} // namespace tenon::seq
