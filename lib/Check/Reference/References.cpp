//===- References.cpp - Parameters by reference ---------------------------===//
//
// The rules that this file implements are in docs/semantics.md.
//
// A reference to `l.last` stays bound to the element that was last at the call. Elsewhere, `l.last` is resolved at the
// moment of the access, so `l.last = f();` sets the element that is last after f has returned.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

Machine::LvalueSyntax Machine::lvalueOf(const ast::Expr &argument) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&argument))
    return {{name->name, name->range}, {}};
  if (const auto *path = dyn_cast<ast::PathExpr>(&argument))
    return {path->root, AccessPath(path->steps)};
  return lvalueOf(*subexpressionsOf(argument).front()); // Strip parentheses or `&`.
}

Machine::LvalueSyntax Machine::replaceLastByIndex(const LvalueSyntax &written) const {
  LvalueSyntax place = written;
  for (auto [i, step] : enumerate(place.steps)) {
    ArrayRef<ast::PathStep> before = ArrayRef(written.steps).take_front(i);
    const Type *whole = step.name.name == "last" ? stripOption(typeOf(written.root, before)) : nullptr;
    if (whole && whole->isSequence())
      step.index = &file().lastIndexExpression(written.root, before, step.range);
  }
  return place;
}

/// Returns the lvalue that a reference argument denotes. A reference stays bound to its element, so `l.last` becomes
/// `l[#l-1]`.
Machine::LvalueSyntax Machine::referenceTargetOf(const ast::Expr &argument) const {
  return replaceLastByIndex(lvalueOf(argument));
}

/// Returns a tuple of the value just read and the indices of its lvalue, with each `.last` resolved to a position. With
/// that tuple, `l.last++` can later write the same element that it has read.
Datum Machine::packWithIndices(const Datum &old, const LvalueSyntax &written, ArrayRef<Datum> indices) {
  std::vector<Datum> all{old};
  ArrayRef<Datum> left = indices;
  for (LvalueSyntax fixed = replaceLastByIndex(written); auto [i, step] : enumerate(fixed.steps)) {
    if (written.steps[i].index) {
      all.push_back(std::exchange(left, left.drop_front()).front());
    } else if (step.index) {
      Lvalue element = locate(written.root, ArrayRef(written.steps).take_front(i + 1), indices);
      all.push_back(element.exists ? Datum::ofInt(element.address.path.back()) : Datum());
    }
  }
  return Datum::ofParts(std::move(all));
}

/// Returns the lvalue of an earlier read. `read` must come from packWithIndices().
Machine::Lvalue Machine::locatePackedLvalue(const LvalueSyntax &written, const Datum &read) {
  return locate(written.root, replaceLastByIndex(written).steps, ArrayRef(read.parts).drop_front());
}

void Machine::appendIndexOperands(const LvalueSyntax &place, Operands &operands) {
  for (const ast::PathStep &step : place.steps)
    if (step.index)
      operands.emplace_back(step.index, nullptr);
}

/// Returns the expressions that a call evaluates, from left to right: the value arguments, and the indices of the
/// references.
Machine::Operands Machine::operandsOfCall(const ast::FunctionStatement &function,
                                          ArrayRef<const ast::Expr *> arguments) const {
  Operands operands;
  for (auto [formal, argument, type] : zip(function.formals, arguments, parameterRecordTypeOf(function).parts))
    if (file().isReference(formal))
      appendIndexOperands(referenceTargetOf(*argument), operands);
    else
      operands.emplace_back(argument, type);
  return operands;
}

/// Locates an lvalue, and consumes its indices from the front of `indices`.
Machine::Lvalue Machine::locateConsumingIndices(const LvalueSyntax &place, ArrayRef<Datum> &indices) {
  size_t count = count_if(place.steps, [](const ast::PathStep &step) { return step.index; });
  return locate(place.root, place.steps, std::exchange(indices, indices.drop_front(count)));
}

/// Binds a reference parameter. An index that is out of bounds fails only where the function uses the reference. In a
/// goal's condition, which cannot change the system, the parameter is a copy. Returns nullopt if the value to copy is
/// still uninitialized.
std::optional<Variable> Machine::referenceTo(const LvalueSyntax &written, const ast::Identifier &name,
                                             ArrayRef<Datum> &indices) {
  if (const Variable *own = findVariable(written.root.name); componentVariables && !own) {
    Lvalue place = locateConsumingIndices(written, indices);
    std::optional<Datum> value = place.variable ? load(place) : fail();
    return value ? std::optional(Variable{&name, *value}) : std::nullopt;
  }
  SaveAndRestore unchanged(hasFailed), referring(isBindingReference, true);
  Lvalue place = locateConsumingIndices(written, indices);
  return Variable{
      &name, Datum::filledWithKind(*place.type, Datum::Kind::Undefined), Variable::Lifetime::Scoped,
      std::make_shared<const ReferenceTarget>(ReferenceTarget{place.address, place.exists, place.isInContainer})};
}

const Variable *Machine::variableAt(const VariableAddress &address) const {
  if (address.leaf == VariableAddress::SharedLeaf)
    return findShared(address.name->name);
  auto isMeant = [&](const Variable &variable) { return variable.name == address.name; };
  for (const Frame &frame : reverse(thread.frames))
    if (auto local = find_if(frame.locals, isMeant); local != frame.locals.end())
      return &*local;
  return enclosingMachine ? enclosingMachine->variableAt(address) : &*find_if(thread.variables, isMeant);
}

} // namespace tenon::reference
