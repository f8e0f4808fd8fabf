//===- CFunctionPointers.cpp - Pointers to functions ----------------------===//

#include "CElaborator.h"
#include "CLibrary.h"

using namespace llvm;

namespace tenon::seq {

TypeId CElaborator::functionType(TypeId result) {
  ObjectType type;
  type.kind = ObjectType::Kind::Function;
  type.element = result;
  return result == None ? None : internType(type);
}

bool CElaborator::pointsToFunction(ExprId id) const {
  return id != None && hasTypeKind(exprAt(id).type.pointee, ObjectType::Kind::Function);
}

ExprId CElaborator::functionPointer(const ast::CExpr *expr) {
  uint32_t callable = 0;
  std::string text = libraryFunctionSource(expr->name) + threadFunctionSource(expr->name);
  if (Symbol *symbol = findSymbol(expr->name); symbol && (callables[symbol->id].isDefined || text.empty())) {
    callable = symbol->id;
  } else if (!StringRef(threadFunctionSource(expr->name)).contains("struct T") && expr->name != "qsort") {
    callable = instantiateLibraryFunction(text, {typeIdOfScalar(ScalarType::character()), None, true, {}});
  } else {
    reportUnsupported(expr, "a pointer to `" + expr->name + "` is outside the subset of C");
    return None;
  }
  return pointerToCallable(callable, expr);
}

/// Returns a constant that points to a function. Until all functions are defined, `Program::addressTakenFunctions`
/// holds indices into `callables`, since a global's initializer may name a function that has no FunctionId yet.
ExprId CElaborator::pointerToCallable(uint32_t callable, const ast::CExpr *expr) {
  Callable &callee = callables[callable];
  if (!callee.isDefined && currentFunction != None) {
    error(expr, "`" + expr->name + "` is declared, but defined nowhere");
    return None;
  }
  callee.isCalled = true;
  int64_t position = llvm::find(program.addressTakenFunctions, callable) - program.addressTakenFunctions.begin();
  if (position == std::ssize(program.addressTakenFunctions))
    program.addressTakenFunctions.push_back(callable);
  TypeId type = functionType(callee.isLibrary ? callee.resultType : resolveType(callee.declaration.result));
  return type == None ? None : makeConstant(pointerTo(-1 - position), ScalarType::pointer(type), expr, true);
}

ExprId CElaborator::elaborateIndirectCall(const ast::CExpr *expr, const ast::CExpr *callee,
                                          ArrayRef<const ast::CExpr *> arguments) {
  SmallVector<ExprId> operands{elaborateExpression(callee)};
  for (const ast::CExpr *argument : arguments)
    operands.push_back(elaborateExpression(argument));
  if (is_contained(operands, None))
    return None;
  if (!pointsToFunction(operands.front())) {
    error(callee, "this is no function, and no pointer to one");
    return None;
  }
  TypeId result = program.types[exprAt(operands.front()).type.pointee].element;
  if (hasTypeKind(result, ObjectType::Kind::Struct))
    operands.push_back(makeAddressOf(lvalueOfVariable(addTemporary(result)), ScalarType::pointer(result), &noSource));
  ExprId id = makeExpr(Op::IndirectCall, valueType(result), expr->source, expr->mark, operands);
  program.exprs[id].isResultDiscarded = discardedExprs.contains(expr);
  return id;
}

} // namespace tenon::seq
