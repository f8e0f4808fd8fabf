//===- CFunctionPointers.cpp - Pointers to functions ----------------------===//

#include "CElaborator.h"
#include "CLibrary.h"

using namespace llvm;

namespace tenon::seq {

TypeId CElaborator::functionType(TypeId result) {
  ObjectType type;
  type.kind = ObjectType::Kind::Function;
  type.element = result;
  return result == None ? None : intern(type);
}

bool CElaborator::pointsToFunction(ExprId id) const {
  return id != None && is(node(id).type.pointee, ObjectType::Kind::Function);
}

ExprId CElaborator::functionPointer(const ast::CExpr *expr) {
  uint32_t callable = 0;
  std::string text = libraryText(expr->name) + threadLibraryText(expr->name);
  if (Symbol *symbol = find(expr->name); symbol && (callables[symbol->id].isDefined || text.empty())) {
    callable = symbol->id;
  } else if (!StringRef(threadLibraryText(expr->name)).contains("struct T") && expr->name != "qsort") {
    callable = callableOfLibrary(text, {typeFor(ScalarType::character()), None, true, {}});
  } else {
    refuse(expr, "a pointer to `" + expr->name + "` is outside the subset of C");
    return None;
  }
  return pointerToCallable(callable, expr);
}

/// Returns a constant that points to a function. Until all functions are defined, `Program::addressTakenFunctions` holds indices into `callables`, since a global's initializer may name a function that has no FunctionId yet.
ExprId CElaborator::pointerToCallable(uint32_t callable, const ast::CExpr *expr) {
  Callable &callee = callables[callable];
  if (!callee.isDefined && function != None) {
    error(expr, "`" + expr->name + "` is declared, but defined nowhere");
    return None;
  }
  callee.isCalled = true;
  int64_t position = llvm::find(program.addressTakenFunctions, callable) - program.addressTakenFunctions.begin();
  if (position == std::ssize(program.addressTakenFunctions))
    program.addressTakenFunctions.push_back(callable);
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
    operands.push_back(address(whole(temporary(result)), ScalarType::pointer(result), &noSource));
  ExprId id = make(Op::CallThrough, valueType(result), expr->source, expr->mark, operands);
  program.exprs[id].isDiscarded = discarded.contains(expr);
  return id;
}

} // namespace tenon::seq
