//===- CObjects.cpp - Types, places, pointers and initial values of C -----===//

#include "CElaborator.h"

namespace tenon::seq {

using Kind = ast::CExpr::Kind;
using TypeKind = ObjectType::Kind;

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

TypeId CElaborator::internType(const ObjectType &type) {
  auto key = [](const ObjectType &t) {
    return std::tie(t.kind, t.scalar, t.isAtomic, t.element, t.length, t.lengthVariable);
  };
  for (TypeId id = 0; id < program.types.size() && type.kind != TypeKind::Struct; ++id)
    if (key(program.types[id]) == key(type))
      return id;
  program.types.push_back(type);
  return static_cast<TypeId>(program.types.size() - 1);
}

TypeId CElaborator::typeIdOfScalar(ScalarType scalar) {
  if (scalar.isStruct)
    return scalar.pointee;
  ObjectType type;
  type.kind = TypeKind::Scalar;
  type.scalar = scalar.isTruthValue() ? ScalarType::integer() : scalar;
  type.sizeInCells = 1;
  type.sizeInBytes = type.alignment = type.scalar.bytes();
  return internType(type);
}

TypeId CElaborator::arrayOf(TypeId element, int64_t length, VarId lengthVariable) {
  ObjectType type;
  type.kind = TypeKind::Array;
  type.element = element;
  type.length = length;
  type.lengthVariable = lengthVariable;
  type.sizeInCells = length * program.types[element].sizeInCells;
  type.sizeInBytes = length * program.types[element].sizeInBytes;
  type.alignment = program.types[element].alignment;
  return internType(type);
}

TypeId CElaborator::typeIdOfStruct(const ast::CStruct *record) {
  auto [entry, isNew] = typeOfStruct.try_emplace(record);
  if (isNew) {
    ObjectType type;
    type.kind = TypeKind::Struct;
    type.tag = record->tag.str();
    type.isOpaque = !record->members.empty() && record->members.front().name.name == "__opaque";
    entry->second = internType(type);
  }
  return entry->second;
}

void CElaborator::defineStruct(const ast::CStruct *record) {
  if (!definedStructs.insert(record).second)
    return;
  TypeId id = typeIdOfStruct(record);
  if (record->hasRefusedMembers)
    invalidStructs.insert(id);
  ObjectType type = program.types[id];
  auto align = [&](int64_t step) { type.sizeInBytes = (type.sizeInBytes + step - 1) / step * step; };
  for (const ast::CDeclarator &item : record->members) {
    TypeId member = declaredType(item);
    bool isFlexible = hasTypeKind(member, TypeKind::Array) && !item.type.size;
    if (isFlexible)
      diagnostics
          .error(ErrorCause::OutsideSubset, item.name.source.range,
                 "flexible array members are outside the subset of C")
          .note("give the array a length, or make it a pointer");
    if (isFlexible || !checkCompleteType(member, item.name.source.range)) {
      typeOfStruct[record] = None;
      invalidStructs.insert(id);
      return;
    }
    const ObjectType &info = program.types[member];
    recordFloatingPointUse(valueType(program.innermostElementType(member)), item.name.source.range);
    type.members.push_back({item.name.name.str(), member, type.sizeInCells});
    type.sizeInCells += info.sizeInCells + (info.kind == TypeKind::Array ? 1 : 0);
    align(info.alignment);
    type.members.back().byteOffset = type.sizeInBytes;
    type.members.back().range = item.name.source.range;
    type.sizeInBytes += info.sizeInBytes;
    type.alignment = std::max(type.alignment, info.alignment);
    if (type.sizeInCells > MaxObjectCells) {
      diagnostics.error(item.name.source.range, "the struct is too large");
      return;
    }
  }
  // Align a mutex or similar type to 8 bytes. The real type contains pointers, although Tenon's model has only
  // integers.
  if (type.isOpaque && type.sizeInBytes > type.alignment)
    type.alignment = 8;
  align(type.alignment);
  program.types[id] = type;
  for (const ast::CAssertion &assertion : record->assertions)
    checkStaticAssertion(assertion);
  // Update the globals that were declared before this struct was complete.
  for (VarId global : llvm::make_first_range(isGlobalDefined))
    if (program.variables[global].aggregateType == id)
      setType(global, id);
}

void CElaborator::checkStaticAssertion(const ast::CAssertion &assertion) {
  if (assertion.condition && constantValue(assertion.condition, "the condition of a static assertion") == 0)
    error(assertion.condition,
          "the static assertion fails" + llvm::Twine(assertion.reason.empty() ? "" : ": ") + assertion.reason);
}

/// Defines the structs, enumerations and typedefs of a declaration. This must happen at the declaration, since their
/// array lengths and constants depend on the names in scope there.
void CElaborator::defineTypes(const ast::CDeclaration &declaration, std::vector<StmtId> *items) {
  checkStaticAssertion(declaration.assertion);
  // A base type such as `typeof(int[n])` must be constant if several declarators share it.
  bool isShared = declaration.items.size() + declaration.typedefs.size() > 1;
  if (declaration.base.isDefinition || (isShared && declaration.base.inner && !declaration.base.alias))
    resolveType(declaration.base);
  for (const ast::CType *type : declaration.typedefs) {
    TypeId resolved = resolveType(*type, items);
    typeOfTypedef[type] = resolved;
  }
}

TypeId CElaborator::resolveType(const ast::CType &type, std::vector<StmtId> *items) {
  TypeId plain = resolveNonAtomicType(type, items);
  if (!type.isAtomic || plain == None)
    return plain;
  if (hasTypeKind(plain, TypeKind::Scalar))
    return withAtomic(plain, true);
  diagnostics.error(ErrorCause::OutsideSubset, type.range, "atomic structs are outside the subset of C");
  return None;
}

static bool mayHaveEffect(const ast::CExpr *expr) {
  using enum ast::CExpr::Kind;
  return !expr ||
         !llvm::is_contained({Integer, Name, Element, Member, Unary, Binary, Conditional, Cast, Address, Dereference},
                             expr->kind) ||
         llvm::any_of(expr->operands, mayHaveEffect);
}

/// Returns true if a type is, contains or points to a variable-length array.
static bool hasVariableLength(const Program &program, TypeId id) {
  if (id == None)
    return false;
  const ObjectType &type = program.types[id];
  return type.lengthVariable != None ||
         hasVariableLength(program, type.scalar.isPointer() ? type.scalar.pointee : type.element);
}

/// Returns the type of a `sizeof` or `typeof` operand. Rejects an operand that has a variable-length type and may have
/// side effects, since C would evaluate it and Tenon does not.
TypeId CElaborator::typeOfSizeofOperand(const ast::CExpr *expr) {
  TypeId type = typeOf(expr);
  if (hasVariableLength(program, type) && mayHaveEffect(expr))
    reportUnsupported(
        expr, "an operand of `sizeof` or `typeof` that has a variable length and may have effects is outside the "
              "subset of C");
  return type;
}

TypeId CElaborator::resolveNonAtomicType(const ast::CType &type, std::vector<StmtId> *items) {
  if (auto known = typeOfTypedef.find(type.alias); type.inner && known != typeOfTypedef.end())
    return known->second;
  if (type.isDefinition && type.record)
    defineStruct(type.record);
  if (type.isDefinition && type.enumeration)
    defineEnum(type.enumeration);
  switch (type.kind) {
  case ast::CType::Kind::Bad:
    return None;
  case ast::CType::Kind::Void:
    return internType({});
  case ast::CType::Kind::Struct:
    return isInLibrary ? currentInstantiation.elementType : typeIdOfStruct(type.record);
  case ast::CType::Kind::Typeof:
    return typeOfSizeofOperand(type.size);
  case ast::CType::Kind::Function:
    return functionType(resolveType(*type.inner));
  case ast::CType::Kind::Array:
    return resolveArray(type, items);
  case ast::CType::Kind::Pointer: {
    TypeId inner = resolveType(*type.inner, items);
    return inner == None ? None : typeIdOfScalar(ScalarType::pointer(inner));
  }
  default:
    return typeIdOfScalar(scalarTypeOf(type));
  }
}

TypeId CElaborator::resolveArray(const ast::CType &type, std::vector<StmtId> *items) {
  TypeId element = resolveType(*type.inner, items);
  if (!checkCompleteType(element, type.range))
    return None;
  if (!type.size)
    return arrayOf(element, 0);
  size_t errors = diagnostics.errorCount();
  if (std::optional<int64_t> length = constantValue(type.size, items ? "" : "the size of an array")) {
    int64_t most = MaxObjectCells / std::max<int64_t>(1, program.types[element].sizeInCells);
    if (*length >= 1 && *length <= most)
      return arrayOf(element, *length);
    error(type.size, "an array has 1 to " + llvm::Twine(most) + " elements, not " + llvm::Twine(*length));
  }
  if (!items || diagnostics.errorCount() != errors)
    return None;
  RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Assignment, type.size->source.range));
  VarId length = addTemporary(typeIdOfScalar(ScalarType::int64()));
  ExprId given = makeAssignment(lvalueOfVariable(length), elaborateExpression(type.size), type.size);
  if (given == None)
    return None;
  items->push_back(makeEvaluateStmt(markImplicit(given), type.size->source.range));
  return arrayOf(element, 0, length);
}

/// Returns the type of a declarator. The length of a `[]` array comes from its initializer.
TypeId CElaborator::declaredType(const ast::CDeclarator &item, std::vector<StmtId> *items) {
  TypeId type = resolveType(item.type, items);
  if (!hasTypeKind(type, TypeKind::Array))
    return checkCompleteType(type, item.name.source.range) ? type : None;
  if (!items && item.type.size && program.types[type].sizeInCells == 0) {
    diagnostics.error(item.name.source.range, "the size of this array must be constant");
    return None;
  }
  if (item.type.size || !item.initial)
    return type;
  size_t errors = diagnostics.errorCount();
  std::vector<FlatInitializer> parts;
  Initializers rest(item.initial);
  int64_t length = std::max<int64_t>(1, flattenInitializer(type, 0, rest, parts));
  return diagnostics.errorCount() == errors ? arrayOf(program.types[type].element, length) : None;
}

/// Returns the type of a parameter after array and function decay. If `items` is null, the inner array dimensions are
/// dropped too, since callers do not need them.
TypeId CElaborator::parameterType(const ast::CType &type, std::vector<StmtId> *items) {
  if (type.alias || type.kind == ast::CType::Kind::Function) {
    TypeId named = resolveType(type);
    return hasTypeKind(named, TypeKind::Array) || hasTypeKind(named, TypeKind::Function)
               ? typeIdOfScalar(valueType(named))
               : named;
  }
  // Evaluate the length in a parameter like `int a[f()]`, as compilers do although the array decays to a pointer. Skip
  // a length that is a constant or another parameter.
  auto isNumber = [&](const ast::CExpr *size) {
    Symbol *symbol = size->kind == Kind::Name ? findSymbol(size->name) : nullptr;
    bool isGlobal = symbol && symbol->kind == Symbol::Kind::Variable && program.variables[symbol->id].function == None;
    return size->kind == Kind::Name ? !isGlobal : constantValue(size, "").has_value();
  };
  if (items && type.kind == ast::CType::Kind::Array && type.size && !isNumber(type.size)) {
    RepairUnitScope scope(*this, addRepairUnit(RepairUnitKind::Operand, type.size->source.range, true));
    if (ExprId length = elaborateExpression(type.size); length != None)
      items->push_back(makeEvaluateStmt(length, type.size->source.range));
  }
  ast::CType pointer = type;
  if (type.inner)
    pointer.kind = ast::CType::Kind::Pointer;
  while (!items && pointer.inner && pointer.inner->kind == ast::CType::Kind::Array)
    pointer.inner = pointer.inner->inner;
  return resolveType(pointer, items);
}

/// Returns an expression's type, without evaluating it and without array decay.
TypeId CElaborator::typeOf(const ast::CExpr *expr) {
  NodeRollbackScope trial(program);
  Symbol *symbol = expr->kind == Kind::Name ? findSymbol(expr->name) : nullptr;
  if (isLvalue(expr) && (!symbol || symbol->kind == Symbol::Kind::Variable))
    return elaborateLvalue(expr).value_or(Lvalue()).type;
  ExprId id = elaborateExpression(expr);
  return id == None ? None : typeIdOfScalar(exprAt(id).type);
}

ScalarType CElaborator::valueType(TypeId type) const {
  if (hasTypeKind(type, TypeKind::Struct))
    return {64, true, true, false, type};
  if (hasTypeKind(type, TypeKind::Function))
    return ScalarType::pointer(type);
  return hasTypeKind(type, TypeKind::Array) ? ScalarType::pointer(program.types[type].element)
                                            : program.types[type].scalar;
}

/// Returns true if two types are equal except for signedness and array lengths. Structs are compared by their members,
/// since each file has its own TypeId for the same struct.
bool CElaborator::isCompatible(TypeId a, TypeId b) const {
  const ObjectType &x = program.types[a], &y = program.types[b];
  if (a == b || x.kind != y.kind)
    return a == b;
  if (x.kind == TypeKind::Array)
    return isCompatible(x.element, y.element);
  if (x.kind == TypeKind::Scalar)
    return x.scalar.hasSameRepresentation(y.scalar) &&
           (!x.scalar.isPointer() || isCompatible(x.scalar.pointee, y.scalar.pointee));
  auto isSame = [&](const ObjectType::Member &m, const ObjectType::Member &n) {
    return m.name == n.name && m.cellOffset == n.cellOffset && spellType(m.type) == spellType(n.type);
  };
  return x.tag == y.tag && (!x.sizeInCells || !y.sizeInCells ||
                            (x.sizeInCells == y.sizeInCells && std::equal(x.members.begin(), x.members.end(),
                                                                          y.members.begin(), y.members.end(), isSame)));
}

bool CElaborator::checkCompleteType(TypeId type, llvm::SMRange where) {
  if (type == None)
    return false;
  const ObjectType &info = program.types[type];
  if (info.sizeInCells || info.length || info.lengthVariable != None)
    return true;
  if (invalidStructs.contains(type))
    return false;
  diagnostics.error(where, "the size of `" + spellType(type) + "` is not known here");
  return false;
}

ExprId CElaborator::makeSizeExpr(TypeId type, int64_t ObjectType::*measure) {
  const ObjectType info = program.types[type];
  if (info.*measure || info.kind != TypeKind::Array)
    return makeConstant(info.*measure, ScalarType::int64(), &noSource, true);
  ExprId length = info.lengthVariable == None
                      ? makeConstant(info.length, ScalarType::int64(), &noSource, true)
                      : markImplicit(makeLoad(lvalueOfVariable(info.lengthVariable), &noSource));
  return markImplicit(
      makeExpr(Op::Multiply, ScalarType::int64(), {}, {}, {length, makeSizeExpr(info.element, measure)}));
}

std::string CElaborator::spellType(TypeId type) const {
  const ObjectType &info = program.types[type];
  if (info.kind == TypeKind::Void)
    return "void";
  if (info.kind == TypeKind::Function)
    return spellType(info.element) + " ()";
  if (info.isOpaque)
    return info.tag;
  if (info.kind == TypeKind::Struct)
    return info.tag.empty() ? "struct" : "struct " + info.tag;
  if (info.kind == TypeKind::Array)
    return spellType(info.element) + "[]";
  if (info.scalar.isPointer())
    return spellType(info.scalar.pointee) + " *";
  unsigned width = info.scalar.width;
  if (info.scalar.isFloat)
    return width == 32 ? "float" : width == 64 ? "double" : "long double";
  if (width == 1)
    return "_Bool";
  return std::string(info.scalar.isSigned ? "" : "unsigned ") + (width == 8    ? "char"
                                                                 : width == 16 ? "short"
                                                                 : width == 32 ? "int"
                                                                               : "long");
}

//===----------------------------------------------------------------------===//
// Lvalues
//===----------------------------------------------------------------------===//

bool CElaborator::isLvalue(const ast::CExpr *expr) {
  return llvm::is_contained({Kind::Name, Kind::Element, Kind::Dereference, Kind::Member, Kind::String, Kind::Literal},
                            expr->kind);
}

CElaborator::Lvalue CElaborator::lvalueOfVariable(VarId variable) {
  const Variable &info = program.variables[variable];
  return {info.isScalar() ? withAtomic(typeIdOfScalar(info.type), info.isAtomic) : info.aggregateType, variable};
}

std::optional<CElaborator::Lvalue> CElaborator::elaborateLvalue(const ast::CExpr *expr, bool mayBeEnd) {
  switch (expr->kind) {
  case Kind::Name:
    if (Symbol *symbol = findSymbol(expr->name); symbol && symbol->kind == Symbol::Kind::Variable)
      return lvalueOfVariable(symbol->id);
    if (ExprId id = elaborateName(expr); pointsToFunction(id))
      return dereference(id, expr);
    else if (id != None)
      error(expr, "`" + expr->name + "` is a constant");
    return std::nullopt;
  case Kind::Element:
    return elaborateSubscript(expr, mayBeEnd);
  case Kind::Dereference:
    if (!mayBeEnd)
      dereferencedAddresses.insert(expr->operands[0]);
    return dereference(elaborateExpression(expr->operands[0]), expr->operands[0]);
  case Kind::Member:
    return elaborateMemberAccess(expr);
  case Kind::String:
  case Kind::Literal:
    return elaborateLiteralObject(expr);
  default:
    if (expr->kind != Kind::Bad)
      error(expr, "only a variable or a part of one can be changed or pointed to");
    return std::nullopt;
  }
}

std::optional<CElaborator::Lvalue> CElaborator::elaborateAssignmentTarget(const ast::CExpr *expr) {
  std::optional<Lvalue> result = elaborateLvalue(expr);
  if (result && hasTypeKind(result->type, TypeKind::Function)) {
    error(expr, "a function cannot be changed");
    return std::nullopt;
  }
  if (result && hasTypeKind(result->type, TypeKind::Array)) {
    error(expr, "an array cannot be changed as a whole");
    return std::nullopt;
  }
  const ast::CExpr *base = result && result->index != None ? expr->operands[0] : expr;
  while (base->kind == Kind::Member)
    base = base->operands[0];
  if (Symbol *symbol = base->kind == Kind::Name ? findSymbol(base->name) : nullptr; symbol && symbol->isConst)
    error(base, "`" + base->name + "` is constant").note(symbol->range, "it is declared here");
  return result;
}

std::optional<CElaborator::Lvalue> CElaborator::dereference(ExprId pointer, const ast::CExpr *expr) {
  if (pointer == None)
    return std::nullopt;
  ScalarType type = exprAt(pointer).type;
  if (!type.isPointer() || type.isStruct) {
    error(expr, (expr->kind == Kind::Name ? "`" + expr->name.str() + "`" : "this") + " is no array and no pointer");
    return std::nullopt;
  }
  if (!pointsToFunction(pointer) && !checkCompleteType(type.pointee, expr->source.range))
    return std::nullopt;
  if (!isInLibrary && !firstArgvAccess.isValid() && exprAt(pointer).op != Op::Address &&
      spellType(type.pointee) == "char *")
    firstArgvAccess = expr->source.range;
  return Lvalue{type.pointee, None, None, pointer};
}

std::optional<CElaborator::Lvalue> CElaborator::elaborateSubscript(const ast::CExpr *expr, bool mayBeEnd) {
  const ast::CExpr *base = expr->operands[0];
  Lvalue array = isLvalue(base) ? elaborateLvalue(base).value_or(Lvalue()) : Lvalue();
  bool isArray = hasTypeKind(array.type, TypeKind::Array);
  bool isDirect = isArray && base->kind == Kind::Name && program.variables[array.variable].isArray;
  std::optional<Lvalue> result;
  if (isDirect)
    result = {program.types[array.type].element, array.variable};
  else if (array.type != None || !isLvalue(base))
    result = dereference(array.type != None ? makeLoad(array, base) : elaborateExpression(base), base);
  ExprId index = rejectIfFloating(elaborateAsNumber(expr->operands[1]), expr->operands[1]);
  if (!result || index == None)
    return std::nullopt;
  index = applyIntegerPromotion(index);
  if (isDirect) {
    result->index = index;
    return result;
  }
  // Add a bounds check, except for a flexible array member, whose length is known only at run time.
  if (isArray && (array.address == None || !program.isFlexibleArray(exprAt(array.address)))) {
    VarId length = program.types[array.type].lengthVariable;
    ExprId limit = length != None
                       ? markImplicit(makeLoad(lvalueOfVariable(length), &noSource))
                       : makeConstant(program.types[array.type].length, ScalarType::int64(), &noSource, true);
    if (mayBeEnd)
      limit = markImplicit(makeExpr(Op::Add, ScalarType::int64(), {}, {},
                                    {limit, makeConstant(1, ScalarType::int64(), &noSource, true)}));
    index = markImplicit(
        makeExpr(Op::CheckedIndex, exprAt(index).type, expr->operands[1]->source, expr->mark, {index, limit}));
    program.exprs[index].constant = mayBeEnd;
  }
  result->address = markImplicit(makePointerOffset(result->address, index, 1, expr));
  return result;
}

std::optional<CElaborator::Lvalue> CElaborator::elaborateMemberAccess(const ast::CExpr *expr) {
  ExprId outer = elaborateExpression(expr->operands[0]);
  if (outer == None)
    return std::nullopt;
  TypeId type = typeIdOfScalar(exprAt(outer).type);
  for (const ObjectType::Member &item : program.types[type].members)
    if (item.name == expr->name)
      return lvalueOfSubobject({type, None, None, outer}, item.cellOffset, item.type, expr);
  if (!invalidStructs.contains(type))
    diagnostics.error(expr->mark.range, "`" + spellType(type) + "` has no member `" + expr->name + "`");
  return std::nullopt;
}

CElaborator::Lvalue CElaborator::lvalueOfSubobject(const Lvalue &outer, int64_t cell, TypeId type,
                                                   const ast::CExpr *expr) {
  if (outer.type == type)
    return outer;
  ExprId index = makeConstant(cell, ScalarType::integer(), &noSource, true);
  if (outer.variable != None && program.variables[outer.variable].isArray)
    return {type, outer.variable, index};
  ExprId base = outer.address != None ? outer.address : markImplicit(makeLoad(outer, &noSource));
  ExprId id = markImplicit(makeExpr(Op::Offset, ScalarType::pointer(type), expr->source, expr->mark, {base, index}));
  program.exprs[id].constant = 1;
  program.exprs[id].isMemberAccess = true;
  if (!isInLibrary && hasTypeKind(type, TypeKind::Array)) {
    program.hasMemberArrays = true;
    program.hasStructsInMemberArrays |= hasTypeKind(program.innermostElementType(type), TypeKind::Struct);
  }
  return {type, None, None, id};
}

std::optional<CElaborator::Lvalue> CElaborator::elaborateLiteralObject(const ast::CExpr *expr) {
  if (expr->kind == Kind::String) {
    VarId id =
        addVariable(arrayOf(typeIdOfScalar(ScalarType::character()), static_cast<int64_t>(expr->text.size()) + 1), {});
    Variable &variable = program.variables[id];
    variable.function = None;
    variable.isLiteral = true;
    for (char c : expr->text)
      variable.initialValues.push_back(static_cast<signed char>(c));
    return lvalueOfVariable(id);
  }
  ast::CDeclarator item{{"", expr->source}, expr->type, expr->initial};
  TypeId type = declaredType(item);
  if (type == None)
    return std::nullopt;
  VarId id = addTemporary(type);
  // A compound literal lives only as long as the block around it (C11 6.5.2.5).
  if (currentFunction != None) {
    compoundLiteralDeclarations.push_back(temporaryDeclarations.back());
    temporaryDeclarations.pop_back();
  }
  std::vector<ExprId> steps = makeInitializingExprs(id, item);
  ExprId result = markImplicit(makeAddressOf(lvalueOfVariable(id), ScalarType::pointer(type), &noSource));
  for (ExprId step : llvm::reverse(steps))
    result = markImplicit(makeExpr(Op::Comma, exprAt(result).type, expr->source, expr->mark, {step, result}));
  return Lvalue{type, None, None, result};
}

ExprId CElaborator::makeAddressOf(const Lvalue &place, ScalarType type, const ast::CExpr *expr) {
  if (place.address != None)
    return convert(place.address, type);
  ExprId id = makeExpr(Op::Address, type, expr->source, expr->mark);
  program.exprs[id].variable = place.variable;
  program.variables[place.variable].isAddressTaken = true;
  return place.index == None ? id : markImplicit(makePointerOffset(markImplicit(id), place.index, 1, expr));
}

ExprId CElaborator::makeLoad(const Lvalue &place, const ast::CExpr *expr) {
  ScalarType type = valueType(place.type);
  if (!hasTypeKind(place.type, TypeKind::Scalar))
    return makeAddressOf(place, type, expr);
  ExprId id = place.address != None ? makeExpr(Op::Load, type, expr->source, expr->mark, place.address)
              : place.index == None ? makeExpr(Op::Variable, type, expr->source, expr->mark)
                                    : makeExpr(Op::Element, type, expr->source, expr->mark, place.index);
  program.exprs[id].variable = place.variable;
  program.exprs[id].isAtomic = program.types[place.type].isAtomic;
  return id;
}

ExprId CElaborator::makeAssignment(const Lvalue &place, ExprId value, const ast::CExpr *expr) {
  ScalarType type = valueType(place.type);
  value = coerce(value, type, expr);
  if (value == None)
    return None;
  if (type.isStruct)
    return makePrimitiveCall(
        Primitive::Copy, type,
        {makeAddressOf(place, type, &noSource), value, makeSizeExpr(place.type, &ObjectType::sizeInBytes)}, expr);
  ExprId id = makeExpr(place.address != None ? Op::Store : Op::Assign, type, expr->source, expr->mark, value);
  program.exprs[id].variable = place.variable;
  program.exprs[id].isAtomic = program.types[place.type].isAtomic;
  if (ExprId indexOrAddress = place.address != None ? place.address : place.index; indexOrAddress != None)
    program.exprs[id].operands.push_back(indexOrAddress);
  while (exprAt(value).op == Op::Convert)
    value = exprAt(value).operands[0];
  if (exprAt(value).op == Op::Input && place.variable != None && !program.variables[place.variable].isGenerated)
    program.inputs[exprAt(value).input].name = program.variables[place.variable].name;
  return id;
}

//===----------------------------------------------------------------------===//
// Pointers
//===----------------------------------------------------------------------===//

ExprId CElaborator::makePrimitiveCall(Primitive which, ScalarType type, llvm::ArrayRef<ExprId> operands,
                                      const ast::CExpr *expr) {
  ExprId id = markImplicit(makeExpr(Op::Primitive, type, expr->source, expr->mark, operands));
  program.exprs[id].constant = static_cast<int64_t>(which);
  return id;
}

ExprId CElaborator::makePointerOffset(ExprId pointer, ExprId index, int64_t sign, const ast::CExpr *expr) {
  ScalarType type = exprAt(pointer).type;
  int64_t cells = program.types[type.pointee].sizeInCells;
  if (cells == 0) {
    SourceSpan source = exprAt(index).source;
    index = markImplicit(
        makeExpr(Op::Multiply, ScalarType::int64(), source, {},
                 {convert(index, ScalarType::int64()), makeSizeExpr(type.pointee, &ObjectType::sizeInCells)}));
  }
  ExprId id = makeExpr(Op::Offset, type, expr->source, expr->mark, {pointer, index});
  program.exprs[id].constant = sign * std::max<int64_t>(cells, 1);
  return id;
}

ExprId CElaborator::pointerArithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr) {
  ScalarType a = exprAt(left).type, b = exprAt(right).type, type = a.isPointer() ? a : b;
  bool areBoth = a.isPointer() && b.isPointer(), isComparison = op >= Op::Less && op <= Op::NotEqual;
  bool isMove = !areBoth && (op == Op::Add || (op == Op::Subtract && a.isPointer()));
  ScalarType bytes = ScalarType::pointer(typeIdOfScalar(ScalarType::character()));
  if (areBoth && op == Op::Subtract && hasTypeKind(type.pointee, TypeKind::Void))
    type = bytes;
  bool isDistance = areBoth && op == Op::Subtract && program.types[type.pointee].sizeInCells;
  if (a.isStruct || b.isStruct || !(isComparison || isMove || isDistance)) {
    diagnostics.error(expr->mark.range, "this operator does not take `" + spellType(typeIdOfScalar(a)) + "` and `" +
                                            spellType(typeIdOfScalar(b)) + "`");
    return None;
  }
  if (isMove) {
    if (!a.isPointer())
      std::swap(left, right);
    // Arithmetic on `void *` counts bytes, as in GCC.
    if (hasTypeKind(type.pointee, TypeKind::Void))
      return convert(pointerArithmetic(op, coerce(left, bytes, expr), right, expr), type);
    return checkCompleteType(type.pointee, expr->source.range)
               ? makePointerOffset(left, applyIntegerPromotion(right), op == Op::Add ? 1 : -1, expr)
               : None;
  }
  left = coerce(left, type, expr);
  right = coerce(right, type, expr);
  if (left == None || right == None)
    return None;
  if (isComparison)
    return makeExpr(op, ScalarType::truthValue(), expr->source, expr->mark, {left, right});
  ExprId id = makeExpr(Op::PointerDifference, ScalarType::int64(), expr->source, expr->mark, {left, right});
  program.exprs[id].constant = program.types[type.pointee].sizeInCells;
  return id;
}

/// Converts a value as an assignment does, or as a cast if `isCast`.
ExprId CElaborator::coerce(ExprId id, ScalarType type, const ast::CExpr *expr, bool isCast) {
  if (id == None)
    return None;
  ScalarType from = exprAt(id).type;
  if (!from.isPointer() && !type.isPointer())
    return convert(truthValueToInt(id), type);
  if (type == ScalarType::boolean())
    return convert(toTruthValue(id), type);
  if (type.isPointer() && !type.isStruct && !from.isFloat && foldConstant(id) == 0)
    return convert(id, type);
  bool areBoth = from.isPointer() && type.isPointer() && from.isStruct == type.isStruct;
  TypeId a = areBoth ? program.innermostElementType(from.pointee) : None,
         b = areBoth ? program.innermostElementType(type.pointee) : None;
  if (areBoth && (isCompatible(a, b) || hasTypeKind(b, TypeKind::Void)))
    return convert(id, type);
  if (from.isStruct || type.isStruct || from.isFloat || type.isFloat) {
    error(expr, "a `" + spellType(typeIdOfScalar(from)) + "` cannot be converted to a `" +
                    spellType(typeIdOfScalar(type)) + "`");
    return None;
  }
  program.hasPointerCasts |= !isInLibrary;
  program.missingCastCount += !isCast && !isInLibrary && !hasTypeKind(a, TypeKind::Void);
  return convert(truthValueToInt(id), type);
}

/// Elaborates an expression and converts it to `type`, which also gives `malloc` its element type.
ExprId CElaborator::elaborateAsType(const ast::CExpr *expr, ScalarType type, bool isCast) {
  if (expr->kind == Kind::Call && type.isPointer() && isProvidedByTenon(expr->name))
    if (std::optional<ExprId> made = libraryCall(expr, type.pointee))
      return coerce(adaptLibraryCall(expr, *made), type, expr, isCast);
  return coerce(elaborateExpression(expr), type, expr, isCast);
}

//===----------------------------------------------------------------------===//
// Initial values
//===----------------------------------------------------------------------===//

/// Removes from `parts` the earlier initializers within the subobject at offset `cell`, since a later one overrides
/// them (C11 6.7.9). Returns true if an earlier initializer of an enclosing struct still covers the subobject.
bool CElaborator::dropOverriddenInitializers(TypeId type, int64_t cell, std::vector<FlatInitializer> &parts) const {
  if (parts.empty() || parts.back().maxEndCell <= cell)
    return false;
  int64_t end = cell + program.types[type].sizeInCells;
  auto endOf = [&](const FlatInitializer &old) { return old.firstCell + program.types[old.type].sizeInCells; };
  llvm::erase_if(parts, [&](const FlatInitializer &old) { return old.firstCell >= cell && endOf(old) <= end; });
  return llvm::any_of(parts, [&](const FlatInitializer &old) { return old.firstCell < end && endOf(old) > cell; });
}

void CElaborator::addFlatInitializer(FlatInitializer part, std::vector<FlatInitializer> &parts) const {
  dropOverriddenInitializers(part.type, part.firstCell, parts);
  part.maxEndCell =
      std::max(part.firstCell + program.types[part.type].sizeInCells, parts.empty() ? 0 : parts.back().maxEndCell);
  parts.push_back(std::move(part));
}

/// Consumes the initializers of one object from `rest`, and returns its number of elements.
int64_t CElaborator::flattenInitializer(TypeId type, int64_t cell, Initializers &rest,
                                        std::vector<FlatInitializer> &parts) {
  const ObjectType info = program.types[type];
  const ast::CInitializer *first = rest.front();
  auto beginAnew = [&] {
    if (dropOverriddenInitializers(type, cell, parts))
      diagnostics.error(ErrorCause::OutsideSubset, first->range,
                        "to override a part of a struct value with braces or a string is outside the subset of C");
  };
  const ast::CExpr *text = first->items.size() == 1 ? first->items[0]->value : first->value;
  if (text && text->kind == Kind::String && hasTypeKind(info.element, TypeKind::Scalar) &&
      valueType(info.element).width == 8) {
    rest = rest.drop_front();
    beginAnew();
    ast::CExpr letter = *text;
    letter.kind = Kind::Integer;
    for (char c : info.length ? text->text.take_front(static_cast<size_t>(info.length)) : text->text) {
      letter.value = static_cast<uint64_t>(Program::normalize(ScalarType::character(), c));
      addFlatInitializer({cell++, info.element, letter}, parts);
    }
    return static_cast<int64_t>(text->text.size()) + 1;
  }
  if (!first->value) {
    rest = rest.drop_front();
    beginAnew();
    // Accept an all-zero initializer of any shape for a mutex or similar type, since a preprocessed file has the
    // initializer for its own system's layout.
    if (info.isOpaque && isAllZero(first))
      return 1;
    Initializers items = first->items;
    int64_t count = flattenAggregateInitializer(type, cell, items, true, parts);
    if (!items.empty())
      diagnostics.error(items.front()->range, "`" + spellType(type) + "` has no place for this initial value");
    return count;
  }
  bool isWhole = info.kind == TypeKind::Scalar;
  if (info.kind == TypeKind::Struct && !(first->value->kind == Kind::Call && isProvidedByTenon(first->value->name))) {
    TypeId given = typeOf(first->value);
    isWhole = given == None || isCompatible(given, type);
  }
  if (!isWhole)
    return flattenAggregateInitializer(type, cell, rest, false, parts);
  addFlatInitializer({cell, type, *first->value}, parts);
  rest = rest.drop_front();
  return 1;
}

/// Flattens the initializers of an array or a struct. If nested designators like `.a.b = 1` led here, `path` holds the
/// remaining ones (`.b`).
int64_t CElaborator::flattenAggregateInitializer(TypeId type, int64_t cell, Initializers &rest, bool isBraced,
                                                 std::vector<FlatInitializer> &parts,
                                                 llvm::ArrayRef<ast::CDesignator> path) {
  const ObjectType info = program.types[type];
  if (info.kind == TypeKind::Scalar)
    return rest.empty() || !path.empty() ? 0 : flattenInitializer(type, cell, rest, parts);
  bool isArray = info.kind == TypeKind::Array;
  int64_t step = isArray ? std::max<int64_t>(1, program.types[info.element].sizeInCells) : 0;
  int64_t most = !isArray ? std::ssize(info.members) : info.length ? info.length : MaxObjectCells / step, count = 0;
  for (int64_t i = 0; !rest.empty(); count = std::max(count, ++i), path = {}) {
    const ast::CInitializer *item = rest.front();
    // A designator is relative to the innermost braces, so it ends the initializers of a subobject whose braces were
    // omitted.
    if (isBraced)
      path = item->designators;
    else if (count > 0 && !item->designators.empty())
      break;
    if (!path.empty()) {
      auto isNamed = [&](const ObjectType::Member &member) { return member.name == path[0].member; };
      i = isArray && path[0].index ? constantValue(path[0].index, "this index").value_or(0)
          : isArray                ? most
                                   : llvm::find_if(info.members, isNamed) - info.members.begin();
    }
    if (i < 0 || i >= most)
      break;
    TypeId inner = isArray ? info.element : info.members[static_cast<size_t>(i)].type;
    int64_t first = cell + (isArray ? i * step : info.members[static_cast<size_t>(i)].cellOffset);
    if (path.size() > 1)
      flattenAggregateInitializer(inner, first, rest, false, parts, path.drop_front());
    else
      flattenInitializer(inner, first, rest, parts);
    if (!rest.empty() && rest.front() == item)
      break;
  }
  return count;
}

std::vector<CElaborator::FlatInitializer> CElaborator::flatInitializersOf(VarId variable,
                                                                          const ast::CInitializer *initial) {
  TypeId type = lvalueOfVariable(variable).type;
  if (initial->value && !hasTypeKind(type, TypeKind::Array))
    return {{0, type, *initial->value}};
  std::vector<FlatInitializer> parts;
  Initializers rest(initial);
  if (initial->value && initial->value->kind != Kind::String)
    error(initial->value, "the initial value of an array is a list in braces, or a string");
  else
    flattenInitializer(type, 0, rest, parts);
  return parts;
}

void CElaborator::initializeStatic(VarId variable, const ast::CInitializer *initial) {
  if (!initial)
    return;
  std::vector<int64_t> values;
  for (const FlatInitializer &item : flatInitializersOf(variable, initial)) {
    auto cell = static_cast<size_t>(item.firstCell);
    values.resize(std::max(values.size(), cell + 1));
    values[cell] = constantValue(&item.value, "the initial value of a global variable", item.type).value_or(0);
  }
  program.variables[variable].initialValues = std::move(values);
}

static int64_t bytesWithoutPadding(const seq::Program &program, seq::TypeId type) {
  const seq::ObjectType &inner = program.types[program.innermostElementType(type)];
  int64_t bytes = inner.members.empty() ? inner.sizeInBytes : 0;
  for (const seq::ObjectType::Member &member : inner.members)
    bytes += bytesWithoutPadding(program, member.type);
  return inner.sizeInBytes ? program.types[type].sizeInBytes / inner.sizeInBytes * bytes : 0;
}

std::vector<ExprId> CElaborator::makeInitializingExprs(VarId variable, const ast::CDeclarator &item) {
  Lvalue all = lvalueOfVariable(variable);
  std::vector<FlatInitializer> parts = flatInitializersOf(variable, item.initial);
  std::vector<ExprId> steps;
  bool isWhole = parts.size() == 1 && parts[0].type == all.type;
  // Zero the object first only if the initializers leave out some member. Otherwise its padding stays uninitialized,
  // and so does each member until it is assigned.
  int64_t data = bytesWithoutPadding(program, all.type), named = 0, next = 0;
  for (const FlatInitializer &one : parts)
    if (one.firstCell >= next) {
      named += bytesWithoutPadding(program, one.type);
      next = one.firstCell + program.types[one.type].sizeInCells;
    }
  if (!isWhole && named < data) {
    ScalarType pointer = ScalarType::pointer(all.type);
    steps.push_back(makePrimitiveCall(Primitive::Fill, pointer,
                                      {markImplicit(makeAddressOf(all, pointer, &noSource)),
                                       makeConstant(0, ScalarType::integer(), &noSource, true),
                                       makeSizeExpr(all.type, &ObjectType::sizeInBytes)},
                                      &noSource));
  }
  for (const FlatInitializer &one : parts) {
    ExprId given = elaborateAsType(&one.value, valueType(one.type));
    if (given == None)
      continue;
    // In `char s[] = "ab"`, mark the nodes of the characters as implicit, since the source has no such integer
    // constants.
    if (one.value.kind == Kind::Integer && !one.value.text.empty())
      markImplicit(exprAt(given).op == Op::Convert ? exprAt(given).operands[0] : given);
    ast::CExpr text = one.value;
    if (isWhole) {
      text.source = SourceSpan();
      text.source.range = {item.name.source.range.Start, one.value.source.range.End};
      text.mark = item.name.source;
    }
    steps.push_back(makeAssignment(lvalueOfSubobject(all, one.firstCell, one.type, &noSource), given, &text));
  }
  return steps;
}

} // namespace tenon::seq
