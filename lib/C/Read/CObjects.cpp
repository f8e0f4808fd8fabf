//===- CObjects.cpp - Types, places, pointers and initial values of C -----===//

#include "CElaborator.h"

namespace tenon::seq {

using Kind = ast::CExpr::Kind;
using TypeKind = ObjectType::Kind;

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

TypeId CElaborator::intern(const ObjectType &type) {
  auto key = [](const ObjectType &t) {
    return std::tie(t.kind, t.scalar, t.isAtomic, t.element, t.length, t.lengthVariable);
  };
  for (TypeId id = 0; id < program.types.size() && type.kind != TypeKind::Struct; ++id)
    if (key(program.types[id]) == key(type))
      return id;
  program.types.push_back(type);
  return static_cast<TypeId>(program.types.size() - 1);
}

TypeId CElaborator::typeFor(ScalarType scalar) {
  if (scalar.isStruct)
    return scalar.pointee;
  ObjectType type;
  type.kind = TypeKind::Scalar;
  type.scalar = scalar.isTruth() ? ScalarType::integer() : scalar;
  type.cells = 1;
  type.bytes = type.alignment = type.scalar.bytes();
  return intern(type);
}

TypeId CElaborator::arrayOf(TypeId element, int64_t length, VarId lengthVariable) {
  ObjectType type;
  type.kind = TypeKind::Array;
  type.element = element;
  type.length = length;
  type.lengthVariable = lengthVariable;
  type.cells = length * program.types[element].cells;
  type.bytes = length * program.types[element].bytes;
  type.alignment = program.types[element].alignment;
  return intern(type);
}

TypeId CElaborator::structFor(const ast::CStruct *record) {
  auto [entry, isNew] = structs.try_emplace(record);
  if (isNew) {
    ObjectType type;
    type.kind = TypeKind::Struct;
    type.tag = record->tag.str();
    type.isOpaque = !record->members.empty() && record->members.front().name.name == "__opaque";
    entry->second = intern(type);
  }
  return entry->second;
}

void CElaborator::defineStruct(const ast::CStruct *record) {
  if (!definedStructs.insert(record).second)
    return;
  TypeId id = structFor(record);
  if (record->hasRefusedMembers)
    refusedStructs.insert(id);
  ObjectType type = program.types[id];
  auto align = [&](int64_t step) { type.bytes = (type.bytes + step - 1) / step * step; };
  for (const ast::CDeclarator &item : record->members) {
    TypeId member = declaredType(item);
    bool isFlexible = is(member, TypeKind::Array) && !item.type.size;
    if (isFlexible)
      diagnostics
          .error(ErrorCause::OutsideSubset, item.name.source.range,
                 "flexible array members are outside the subset of C")
          .note("give the array a length, or make it a pointer");
    if (isFlexible || !hasSize(member, item.name.source.range)) {
      structs[record] = None;
      refusedStructs.insert(id);
      return;
    }
    const ObjectType &info = program.types[member];
    noteFloating(valueType(program.innermost(member)), item.name.source.range);
    type.members.push_back({item.name.name.str(), member, type.cells});
    type.cells += info.cells + (info.kind == TypeKind::Array ? 1 : 0);
    align(info.alignment);
    type.members.back().byte = type.bytes;
    type.members.back().range = item.name.source.range;
    type.bytes += info.bytes;
    type.alignment = std::max(type.alignment, info.alignment);
    if (type.cells > MostCells) {
      diagnostics.error(item.name.source.range, "the struct is too large");
      return;
    }
  }
  // Align a mutex or similar type to 8 bytes. The real type contains pointers, although Tenon's model has only integers.
  if (type.isOpaque && type.bytes > type.alignment)
    type.alignment = 8;
  align(type.alignment);
  program.types[id] = type;
  for (const ast::CAssertion &assertion : record->assertions)
    checkAssertion(assertion);
  // Update the globals that were declared before this struct was complete.
  for (VarId global : llvm::make_first_range(isGlobalDefined))
    if (program.variables[global].layout == id)
      setType(global, id);
}

void CElaborator::checkAssertion(const ast::CAssertion &assertion) {
  if (assertion.condition && constantValue(assertion.condition, "the condition of a static assertion") == 0)
    error(assertion.condition,
          "the static assertion fails" + llvm::Twine(assertion.reason.empty() ? "" : ": ") + assertion.reason);
}

/// Defines the structs, enumerations and typedefs of a declaration. This must happen at the declaration, since their array lengths and constants depend on the names in scope there.
void CElaborator::defineTypes(const ast::CDeclaration &declaration, std::vector<StmtId> *items) {
  checkAssertion(declaration.assertion);
  // A base type such as `typeof(int[n])` must be constant if several declarators share it.
  bool isShared = declaration.items.size() + declaration.typedefs.size() > 1;
  if (declaration.base.isDefinition || (isShared && declaration.base.inner && !declaration.base.alias))
    resolve(declaration.base);
  for (const ast::CType *type : declaration.typedefs) {
    TypeId resolved = resolve(*type, items);
    aliases[type] = resolved;
  }
}

TypeId CElaborator::resolve(const ast::CType &type, std::vector<StmtId> *items) {
  TypeId plain = resolvePlain(type, items);
  if (!type.isAtomic || plain == None)
    return plain;
  if (is(plain, TypeKind::Scalar))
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

/// Returns the type of a `sizeof` or `typeof` operand. Rejects an operand that has a variable-length type and may have side effects, since C would evaluate it and Tenon does not.
TypeId CElaborator::typeOfOperand(const ast::CExpr *expr) {
  TypeId type = typeOf(expr);
  if (hasVariableLength(program, type) && mayHaveEffect(expr))
    refuse(expr, "an operand of `sizeof` or `typeof` that has a variable length and may have effects is outside the "
                 "subset of C");
  return type;
}

TypeId CElaborator::resolvePlain(const ast::CType &type, std::vector<StmtId> *items) {
  if (auto known = aliases.find(type.alias); type.inner && known != aliases.end())
    return known->second;
  if (type.isDefinition && type.record)
    defineStruct(type.record);
  if (type.isDefinition && type.enumeration)
    defineEnum(type.enumeration);
  switch (type.kind) {
  case ast::CType::Kind::Bad:
    return None;
  case ast::CType::Kind::Void:
    return intern({});
  case ast::CType::Kind::Struct:
    return isLibrary ? instance.element : structFor(type.record);
  case ast::CType::Kind::Typeof:
    return typeOfOperand(type.size);
  case ast::CType::Kind::Function:
    return functionType(resolve(*type.inner));
  case ast::CType::Kind::Array:
    return resolveArray(type, items);
  case ast::CType::Kind::Pointer: {
    TypeId inner = resolve(*type.inner, items);
    return inner == None ? None : typeFor(ScalarType::pointer(inner));
  }
  default:
    return typeFor(scalar(type));
  }
}

TypeId CElaborator::resolveArray(const ast::CType &type, std::vector<StmtId> *items) {
  TypeId element = resolve(*type.inner, items);
  if (!hasSize(element, type.range))
    return None;
  if (!type.size)
    return arrayOf(element, 0);
  size_t errors = diagnostics.errorCount();
  if (std::optional<int64_t> length = constantValue(type.size, items ? "" : "the size of an array")) {
    int64_t most = MostCells / std::max<int64_t>(1, program.types[element].cells);
    if (*length >= 1 && *length <= most)
      return arrayOf(element, *length);
    error(type.size, "an array has 1 to " + llvm::Twine(most) + " elements, not " + llvm::Twine(*length));
  }
  if (!items || diagnostics.errorCount() != errors)
    return None;
  UnitScope scope(*this, newUnit(UnitKind::Assignment, type.size->source.range));
  VarId length = temporary(typeFor(ScalarType::wide()));
  ExprId given = assign(whole(length), value(type.size), type.size);
  if (given == None)
    return None;
  items->push_back(evaluation(implicit(given), type.size->source.range));
  return arrayOf(element, 0, length);
}

/// Returns the type of a declarator. The length of a `[]` array comes from its initializer.
TypeId CElaborator::declaredType(const ast::CDeclarator &item, std::vector<StmtId> *items) {
  TypeId type = resolve(item.type, items);
  if (!is(type, TypeKind::Array))
    return hasSize(type, item.name.source.range) ? type : None;
  if (!items && item.type.size && program.types[type].cells == 0) {
    diagnostics.error(item.name.source.range, "the size of this array must be constant");
    return None;
  }
  if (item.type.size || !item.initial)
    return type;
  size_t errors = diagnostics.errorCount();
  std::vector<InitialPart> parts;
  Initializers rest(item.initial);
  int64_t length = std::max<int64_t>(1, flatten(type, 0, rest, parts));
  return diagnostics.errorCount() == errors ? arrayOf(program.types[type].element, length) : None;
}

/// Returns the type of a parameter after array and function decay. If `items` is null, the inner array dimensions are dropped too, since callers do not need them.
TypeId CElaborator::parameterType(const ast::CType &type, std::vector<StmtId> *items) {
  if (type.alias || type.kind == ast::CType::Kind::Function) {
    TypeId named = resolve(type);
    return is(named, TypeKind::Array) || is(named, TypeKind::Function) ? typeFor(valueType(named)) : named;
  }
  // Evaluate the length in a parameter like `int a[f()]`, as compilers do although the array decays to a pointer. Skip a length that is a constant or another parameter.
  auto isNumber = [&](const ast::CExpr *size) {
    Symbol *symbol = size->kind == Kind::Name ? find(size->name) : nullptr;
    bool isGlobal = symbol && symbol->kind == Symbol::Kind::Variable && program.variables[symbol->id].function == None;
    return size->kind == Kind::Name ? !isGlobal : constantValue(size, "").has_value();
  };
  if (items && type.kind == ast::CType::Kind::Array && type.size && !isNumber(type.size)) {
    UnitScope scope(*this, newUnit(UnitKind::Operand, type.size->source.range, true));
    if (ExprId length = value(type.size); length != None)
      items->push_back(evaluation(length, type.size->source.range));
  }
  ast::CType pointer = type;
  if (type.inner)
    pointer.kind = ast::CType::Kind::Pointer;
  while (!items && pointer.inner && pointer.inner->kind == ast::CType::Kind::Array)
    pointer.inner = pointer.inner->inner;
  return resolve(pointer, items);
}

/// Returns an expression's type, without evaluating it and without array decay.
TypeId CElaborator::typeOf(const ast::CExpr *expr) {
  ScratchScope trial(program);
  Symbol *symbol = expr->kind == Kind::Name ? find(expr->name) : nullptr;
  if (isLvalue(expr) && (!symbol || symbol->kind == Symbol::Kind::Variable))
    return place(expr).value_or(Place()).type;
  ExprId id = value(expr);
  return id == None ? None : typeFor(node(id).type);
}

ScalarType CElaborator::valueType(TypeId type) const {
  if (is(type, TypeKind::Struct))
    return {64, true, true, false, type};
  if (is(type, TypeKind::Function))
    return ScalarType::pointer(type);
  return is(type, TypeKind::Array) ? ScalarType::pointer(program.types[type].element) : program.types[type].scalar;
}

/// Returns true if two types are equal except for signedness and array lengths. Structs are compared by their members, since each file has its own TypeId for the same struct.
bool CElaborator::isCompatible(TypeId a, TypeId b) const {
  const ObjectType &x = program.types[a], &y = program.types[b];
  if (a == b || x.kind != y.kind)
    return a == b;
  if (x.kind == TypeKind::Array)
    return isCompatible(x.element, y.element);
  if (x.kind == TypeKind::Scalar)
    return x.scalar.isLike(y.scalar) && (!x.scalar.isPointer() || isCompatible(x.scalar.pointee, y.scalar.pointee));
  auto isSame = [&](const ObjectType::Member &m, const ObjectType::Member &n) {
    return m.name == n.name && m.cell == n.cell && spell(m.type) == spell(n.type);
  };
  return x.tag == y.tag && (!x.cells || !y.cells ||
                            (x.cells == y.cells && std::equal(x.members.begin(), x.members.end(), y.members.begin(),
                                                              y.members.end(), isSame)));
}

bool CElaborator::hasSize(TypeId type, llvm::SMRange where) {
  if (type == None)
    return false;
  const ObjectType &info = program.types[type];
  if (info.cells || info.length || info.lengthVariable != None)
    return true;
  if (refusedStructs.contains(type))
    return false;
  diagnostics.error(where, "the size of `" + spell(type) + "` is not known here");
  return false;
}

ExprId CElaborator::size(TypeId type, int64_t ObjectType::*measure) {
  const ObjectType info = program.types[type];
  if (info.*measure || info.kind != TypeKind::Array)
    return number(info.*measure, ScalarType::wide(), &noSource, true);
  ExprId length = info.lengthVariable == None ? number(info.length, ScalarType::wide(), &noSource, true)
                                              : implicit(read(whole(info.lengthVariable), &noSource));
  return implicit(make(Op::Multiply, ScalarType::wide(), {}, {}, {length, size(info.element, measure)}));
}

std::string CElaborator::spell(TypeId type) const {
  const ObjectType &info = program.types[type];
  if (info.kind == TypeKind::Void)
    return "void";
  if (info.kind == TypeKind::Function)
    return spell(info.element) + " ()";
  if (info.isOpaque)
    return info.tag;
  if (info.kind == TypeKind::Struct)
    return info.tag.empty() ? "struct" : "struct " + info.tag;
  if (info.kind == TypeKind::Array)
    return spell(info.element) + "[]";
  if (info.scalar.isPointer())
    return spell(info.scalar.pointee) + " *";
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

CElaborator::Place CElaborator::whole(VarId variable) {
  const Variable &info = program.variables[variable];
  return {info.isScalar() ? withAtomic(typeFor(info.type), info.isAtomic) : info.layout, variable};
}

std::optional<CElaborator::Place> CElaborator::place(const ast::CExpr *expr, bool mayBeEnd) {
  switch (expr->kind) {
  case Kind::Name:
    if (Symbol *symbol = find(expr->name); symbol && symbol->kind == Symbol::Kind::Variable)
      return whole(symbol->id);
    if (ExprId id = name(expr); pointsToFunction(id))
      return pointedTo(id, expr);
    else if (id != None)
      error(expr, "`" + expr->name + "` is a constant");
    return std::nullopt;
  case Kind::Element:
    return element(expr, mayBeEnd);
  case Kind::Dereference:
    if (!mayBeEnd)
      accessed.insert(expr->operands[0]);
    return pointedTo(value(expr->operands[0]), expr->operands[0]);
  case Kind::Member:
    return member(expr);
  case Kind::String:
  case Kind::Literal:
    return literal(expr);
  default:
    if (expr->kind != Kind::Bad)
      error(expr, "only a variable or a part of one can be changed or pointed to");
    return std::nullopt;
  }
}

std::optional<CElaborator::Place> CElaborator::target(const ast::CExpr *expr) {
  std::optional<Place> result = place(expr);
  if (result && is(result->type, TypeKind::Function)) {
    error(expr, "a function cannot be changed");
    return std::nullopt;
  }
  if (result && is(result->type, TypeKind::Array)) {
    error(expr, "an array cannot be changed as a whole");
    return std::nullopt;
  }
  const ast::CExpr *base = result && result->index != None ? expr->operands[0] : expr;
  while (base->kind == Kind::Member)
    base = base->operands[0];
  if (Symbol *symbol = base->kind == Kind::Name ? find(base->name) : nullptr; symbol && symbol->isConst)
    error(base, "`" + base->name + "` is constant").note(symbol->range, "it is declared here");
  return result;
}

std::optional<CElaborator::Place> CElaborator::pointedTo(ExprId pointer, const ast::CExpr *expr) {
  if (pointer == None)
    return std::nullopt;
  ScalarType type = node(pointer).type;
  if (!type.isPointer() || type.isStruct) {
    error(expr, (expr->kind == Kind::Name ? "`" + expr->name.str() + "`" : "this") + " is no array and no pointer");
    return std::nullopt;
  }
  if (!pointsToFunction(pointer) && !hasSize(type.pointee, expr->source.range))
    return std::nullopt;
  if (!isLibrary && !firstArgvAccess.isValid() && node(pointer).op != Op::Address && spell(type.pointee) == "char *")
    firstArgvAccess = expr->source.range;
  return Place{type.pointee, None, None, pointer};
}

std::optional<CElaborator::Place> CElaborator::element(const ast::CExpr *expr, bool mayBeEnd) {
  const ast::CExpr *base = expr->operands[0];
  Place array = isLvalue(base) ? place(base).value_or(Place()) : Place();
  bool isArray = is(array.type, TypeKind::Array);
  bool isDirect = isArray && base->kind == Kind::Name && program.variables[array.variable].isArray;
  std::optional<Place> result;
  if (isDirect)
    result = {program.types[array.type].element, array.variable};
  else if (array.type != None || !isLvalue(base))
    result = pointedTo(array.type != None ? read(array, base) : value(base), base);
  ExprId index = integral(numeric(expr->operands[1]), expr->operands[1]);
  if (!result || index == None)
    return std::nullopt;
  index = promoted(index);
  if (isDirect) {
    result->index = index;
    return result;
  }
  // Add a bounds check, except for a flexible array member, whose length is known only at run time.
  if (isArray && (array.address == None || !program.isFlexibleArray(node(array.address)))) {
    VarId length = program.types[array.type].lengthVariable;
    ExprId limit = length != None ? implicit(read(whole(length), &noSource))
                                  : number(program.types[array.type].length, ScalarType::wide(), &noSource, true);
    if (mayBeEnd)
      limit =
          implicit(make(Op::Add, ScalarType::wide(), {}, {}, {limit, number(1, ScalarType::wide(), &noSource, true)}));
    index = implicit(make(Op::Index, node(index).type, expr->operands[1]->source, expr->mark, {index, limit}));
    program.exprs[index].constant = mayBeEnd;
  }
  result->address = implicit(offset(result->address, index, 1, expr));
  return result;
}

std::optional<CElaborator::Place> CElaborator::member(const ast::CExpr *expr) {
  ExprId outer = value(expr->operands[0]);
  if (outer == None)
    return std::nullopt;
  TypeId type = typeFor(node(outer).type);
  for (const ObjectType::Member &item : program.types[type].members)
    if (item.name == expr->name)
      return part({type, None, None, outer}, item.cell, item.type, expr);
  if (!refusedStructs.contains(type))
    diagnostics.error(expr->mark.range, "`" + spell(type) + "` has no member `" + expr->name + "`");
  return std::nullopt;
}

CElaborator::Place CElaborator::part(const Place &outer, int64_t cell, TypeId type, const ast::CExpr *expr) {
  if (outer.type == type)
    return outer;
  ExprId index = number(cell, ScalarType::integer(), &noSource, true);
  if (outer.variable != None && program.variables[outer.variable].isArray)
    return {type, outer.variable, index};
  ExprId base = outer.address != None ? outer.address : implicit(read(outer, &noSource));
  ExprId id = implicit(make(Op::Offset, ScalarType::pointer(type), expr->source, expr->mark, {base, index}));
  program.exprs[id].constant = 1;
  program.exprs[id].isMember = true;
  if (!isLibrary && is(type, TypeKind::Array)) {
    program.hasMemberArrays = true;
    program.hasStructsInMemberArrays |= is(program.innermost(type), TypeKind::Struct);
  }
  return {type, None, None, id};
}

std::optional<CElaborator::Place> CElaborator::literal(const ast::CExpr *expr) {
  if (expr->kind == Kind::String) {
    VarId id = addVariable(arrayOf(typeFor(ScalarType::character()), static_cast<int64_t>(expr->text.size()) + 1), {});
    Variable &variable = program.variables[id];
    variable.function = None;
    variable.isLiteral = true;
    for (char c : expr->text)
      variable.initial.push_back(static_cast<signed char>(c));
    return whole(id);
  }
  ast::CDeclarator item{{"", expr->source}, expr->type, expr->initial};
  TypeId type = declaredType(item);
  if (type == None)
    return std::nullopt;
  VarId id = temporary(type);
  // A compound literal lives only as long as the block around it (C11 6.5.2.5).
  if (function != None) {
    literals.push_back(temporaries.back());
    temporaries.pop_back();
  }
  std::vector<ExprId> steps = initialize(id, item);
  ExprId result = implicit(address(whole(id), ScalarType::pointer(type), &noSource));
  for (ExprId step : llvm::reverse(steps))
    result = implicit(make(Op::Comma, node(result).type, expr->source, expr->mark, {step, result}));
  return Place{type, None, None, result};
}

ExprId CElaborator::address(const Place &place, ScalarType type, const ast::CExpr *expr) {
  if (place.address != None)
    return convert(place.address, type);
  ExprId id = make(Op::Address, type, expr->source, expr->mark);
  program.exprs[id].variable = place.variable;
  program.variables[place.variable].isAddressed = true;
  return place.index == None ? id : implicit(offset(implicit(id), place.index, 1, expr));
}

ExprId CElaborator::read(const Place &place, const ast::CExpr *expr) {
  ScalarType type = valueType(place.type);
  if (!is(place.type, TypeKind::Scalar))
    return address(place, type, expr);
  ExprId id = place.address != None ? make(Op::Load, type, expr->source, expr->mark, place.address)
              : place.index == None ? make(Op::Variable, type, expr->source, expr->mark)
                                    : make(Op::Element, type, expr->source, expr->mark, place.index);
  program.exprs[id].variable = place.variable;
  program.exprs[id].isAtomic = program.types[place.type].isAtomic;
  return id;
}

ExprId CElaborator::assign(const Place &place, ExprId value, const ast::CExpr *expr) {
  ScalarType type = valueType(place.type);
  value = coerce(value, type, expr);
  if (value == None)
    return None;
  if (type.isStruct)
    return primitive(Primitive::Copy, type,
                     {address(place, type, &noSource), value, size(place.type, &ObjectType::bytes)}, expr);
  ExprId id = make(place.address != None ? Op::Store : Op::Assign, type, expr->source, expr->mark, value);
  program.exprs[id].variable = place.variable;
  program.exprs[id].isAtomic = program.types[place.type].isAtomic;
  if (ExprId way = place.address != None ? place.address : place.index; way != None)
    program.exprs[id].operands.push_back(way);
  while (node(value).op == Op::Convert)
    value = node(value).operands[0];
  if (node(value).op == Op::Input && place.variable != None && !program.variables[place.variable].isHidden)
    program.inputs[node(value).input].name = program.variables[place.variable].name;
  return id;
}

//===----------------------------------------------------------------------===//
// Pointers
//===----------------------------------------------------------------------===//

ExprId CElaborator::primitive(Primitive which, ScalarType type, llvm::ArrayRef<ExprId> operands,
                              const ast::CExpr *expr) {
  ExprId id = implicit(make(Op::Primitive, type, expr->source, expr->mark, operands));
  program.exprs[id].constant = static_cast<int64_t>(which);
  return id;
}

ExprId CElaborator::offset(ExprId pointer, ExprId index, int64_t sign, const ast::CExpr *expr) {
  ScalarType type = node(pointer).type;
  int64_t cells = program.types[type.pointee].cells;
  if (cells == 0) {
    SourceSpan source = node(index).source;
    index = implicit(make(Op::Multiply, ScalarType::wide(), source, {},
                          {convert(index, ScalarType::wide()), size(type.pointee, &ObjectType::cells)}));
  }
  ExprId id = make(Op::Offset, type, expr->source, expr->mark, {pointer, index});
  program.exprs[id].constant = sign * std::max<int64_t>(cells, 1);
  return id;
}

ExprId CElaborator::pointerArithmetic(Op op, ExprId left, ExprId right, const ast::CExpr *expr) {
  ScalarType a = node(left).type, b = node(right).type, type = a.isPointer() ? a : b;
  bool areBoth = a.isPointer() && b.isPointer(), isComparison = op >= Op::Less && op <= Op::NotEqual;
  bool isMove = !areBoth && (op == Op::Add || (op == Op::Subtract && a.isPointer()));
  ScalarType bytes = ScalarType::pointer(typeFor(ScalarType::character()));
  if (areBoth && op == Op::Subtract && is(type.pointee, TypeKind::Void))
    type = bytes;
  bool isDistance = areBoth && op == Op::Subtract && program.types[type.pointee].cells;
  if (a.isStruct || b.isStruct || !(isComparison || isMove || isDistance)) {
    diagnostics.error(expr->mark.range,
                      "this operator does not take `" + spell(typeFor(a)) + "` and `" + spell(typeFor(b)) + "`");
    return None;
  }
  if (isMove) {
    if (!a.isPointer())
      std::swap(left, right);
    // Arithmetic on `void *` counts bytes, as in GCC.
    if (is(type.pointee, TypeKind::Void))
      return convert(pointerArithmetic(op, coerce(left, bytes, expr), right, expr), type);
    return hasSize(type.pointee, expr->source.range) ? offset(left, promoted(right), op == Op::Add ? 1 : -1, expr)
                                                     : None;
  }
  left = coerce(left, type, expr);
  right = coerce(right, type, expr);
  if (left == None || right == None)
    return None;
  if (isComparison)
    return make(op, ScalarType::truth(), expr->source, expr->mark, {left, right});
  ExprId id = make(Op::Distance, ScalarType::wide(), expr->source, expr->mark, {left, right});
  program.exprs[id].constant = program.types[type.pointee].cells;
  return id;
}

/// Converts a value as an assignment does, or as a cast if `isCast`.
ExprId CElaborator::coerce(ExprId id, ScalarType type, const ast::CExpr *expr, bool isCast) {
  if (id == None)
    return None;
  ScalarType from = node(id).type;
  if (!from.isPointer() && !type.isPointer())
    return convert(integer(id), type);
  if (type == ScalarType::boolean())
    return convert(truth(id), type);
  if (type.isPointer() && !type.isStruct && !from.isFloat && fold(id) == 0)
    return convert(id, type);
  bool areBoth = from.isPointer() && type.isPointer() && from.isStruct == type.isStruct;
  TypeId a = areBoth ? program.innermost(from.pointee) : None, b = areBoth ? program.innermost(type.pointee) : None;
  if (areBoth && (isCompatible(a, b) || is(b, TypeKind::Void)))
    return convert(id, type);
  if (from.isStruct || type.isStruct || from.isFloat || type.isFloat) {
    error(expr, "a `" + spell(typeFor(from)) + "` cannot be converted to a `" + spell(typeFor(type)) + "`");
    return None;
  }
  program.hasPointerCasts |= !isLibrary;
  program.missingCasts += !isCast && !isLibrary && !is(a, TypeKind::Void);
  return convert(integer(id), type);
}

/// Elaborates an expression and converts it to `type`, which also gives `malloc` its element type.
ExprId CElaborator::valueAs(const ast::CExpr *expr, ScalarType type, bool isCast) {
  if (expr->kind == Kind::Call && type.isPointer() && isProvidedByTenon(expr->name))
    if (std::optional<ExprId> made = libraryCall(expr, type.pointee))
      return coerce(adaptLibraryCall(expr, *made), type, expr, isCast);
  return coerce(value(expr), type, expr, isCast);
}

//===----------------------------------------------------------------------===//
// Initial values
//===----------------------------------------------------------------------===//

/// Removes from `parts` the earlier initializers within the subobject at offset `cell`, since a later one overrides them (C11 6.7.9). Returns true if an earlier initializer of an enclosing struct still covers the subobject.
bool CElaborator::dropOverriddenParts(TypeId type, int64_t cell, std::vector<InitialPart> &parts) const {
  if (parts.empty() || parts.back().end <= cell)
    return false;
  int64_t end = cell + program.types[type].cells;
  auto endOf = [&](const InitialPart &old) { return old.cell + program.types[old.type].cells; };
  llvm::erase_if(parts, [&](const InitialPart &old) { return old.cell >= cell && endOf(old) <= end; });
  return llvm::any_of(parts, [&](const InitialPart &old) { return old.cell < end && endOf(old) > cell; });
}

void CElaborator::addPart(InitialPart part, std::vector<InitialPart> &parts) const {
  dropOverriddenParts(part.type, part.cell, parts);
  part.end = std::max(part.cell + program.types[part.type].cells, parts.empty() ? 0 : parts.back().end);
  parts.push_back(std::move(part));
}

/// Consumes the initializers of one object from `rest`, and returns its number of elements.
int64_t CElaborator::flatten(TypeId type, int64_t cell, Initializers &rest, std::vector<InitialPart> &parts) {
  const ObjectType info = program.types[type];
  const ast::CInitializer *first = rest.front();
  auto beginAnew = [&] {
    if (dropOverriddenParts(type, cell, parts))
      diagnostics.error(ErrorCause::OutsideSubset, first->range,
                        "to override a part of a struct value with braces or a string is outside the subset of C");
  };
  const ast::CExpr *text = first->items.size() == 1 ? first->items[0]->value : first->value;
  if (text && text->kind == Kind::String && is(info.element, TypeKind::Scalar) && valueType(info.element).width == 8) {
    rest = rest.drop_front();
    beginAnew();
    ast::CExpr letter = *text;
    letter.kind = Kind::Integer;
    for (char c : info.length ? text->text.take_front(static_cast<size_t>(info.length)) : text->text) {
      letter.value = static_cast<uint64_t>(Program::normalize(ScalarType::character(), c));
      addPart({cell++, info.element, letter}, parts);
    }
    return static_cast<int64_t>(text->text.size()) + 1;
  }
  if (!first->value) {
    rest = rest.drop_front();
    beginAnew();
    // Accept an all-zero initializer of any shape for a mutex or similar type, since a preprocessed file has the initializer for its own system's layout.
    if (info.isOpaque && isAllZero(first))
      return 1;
    Initializers items = first->items;
    int64_t count = flattenItems(type, cell, items, true, parts);
    if (!items.empty())
      diagnostics.error(items.front()->range, "`" + spell(type) + "` has no place for this initial value");
    return count;
  }
  bool isWhole = info.kind == TypeKind::Scalar;
  if (info.kind == TypeKind::Struct && !(first->value->kind == Kind::Call && isProvidedByTenon(first->value->name))) {
    TypeId given = typeOf(first->value);
    isWhole = given == None || isCompatible(given, type);
  }
  if (!isWhole)
    return flattenItems(type, cell, rest, false, parts);
  addPart({cell, type, *first->value}, parts);
  rest = rest.drop_front();
  return 1;
}

/// Flattens the initializers of an array or a struct. If nested designators like `.a.b = 1` led here, `path` holds the remaining ones (`.b`).
int64_t CElaborator::flattenItems(TypeId type, int64_t cell, Initializers &rest, bool isBraced,
                                  std::vector<InitialPart> &parts, llvm::ArrayRef<ast::CDesignator> path) {
  const ObjectType info = program.types[type];
  if (info.kind == TypeKind::Scalar)
    return rest.empty() || !path.empty() ? 0 : flatten(type, cell, rest, parts);
  bool isArray = info.kind == TypeKind::Array;
  int64_t step = isArray ? std::max<int64_t>(1, program.types[info.element].cells) : 0;
  int64_t most = !isArray ? std::ssize(info.members) : info.length ? info.length : MostCells / step, count = 0;
  for (int64_t i = 0; !rest.empty(); count = std::max(count, ++i), path = {}) {
    const ast::CInitializer *item = rest.front();
    // A designator is relative to the innermost braces, so it ends the initializers of a subobject whose braces were omitted.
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
    int64_t first = cell + (isArray ? i * step : info.members[static_cast<size_t>(i)].cell);
    if (path.size() > 1)
      flattenItems(inner, first, rest, false, parts, path.drop_front());
    else
      flatten(inner, first, rest, parts);
    if (!rest.empty() && rest.front() == item)
      break;
  }
  return count;
}

std::vector<CElaborator::InitialPart> CElaborator::initialParts(VarId variable, const ast::CInitializer *initial) {
  TypeId type = whole(variable).type;
  if (initial->value && !is(type, TypeKind::Array))
    return {{0, type, *initial->value}};
  std::vector<InitialPart> parts;
  Initializers rest(initial);
  if (initial->value && initial->value->kind != Kind::String)
    error(initial->value, "the initial value of an array is a list in braces, or a string");
  else
    flatten(type, 0, rest, parts);
  return parts;
}

void CElaborator::initializeStatic(VarId variable, const ast::CInitializer *initial) {
  if (!initial)
    return;
  std::vector<int64_t> values;
  for (const InitialPart &item : initialParts(variable, initial)) {
    auto cell = static_cast<size_t>(item.cell);
    values.resize(std::max(values.size(), cell + 1));
    values[cell] = constantValue(&item.value, "the initial value of a global variable", item.type).value_or(0);
  }
  program.variables[variable].initial = std::move(values);
}

static int64_t bytesWithoutPadding(const seq::Program &program, seq::TypeId type) {
  const seq::ObjectType &inner = program.types[program.innermost(type)];
  int64_t bytes = inner.members.empty() ? inner.bytes : 0;
  for (const seq::ObjectType::Member &member : inner.members)
    bytes += bytesWithoutPadding(program, member.type);
  return inner.bytes ? program.types[type].bytes / inner.bytes * bytes : 0;
}

std::vector<ExprId> CElaborator::initialize(VarId variable, const ast::CDeclarator &item) {
  Place all = whole(variable);
  std::vector<InitialPart> parts = initialParts(variable, item.initial);
  std::vector<ExprId> steps;
  bool isWhole = parts.size() == 1 && parts[0].type == all.type;
  // Zero the object first only if the initializers leave out some member. Otherwise its padding stays uninitialized, and so does each member until it is assigned.
  int64_t data = bytesWithoutPadding(program, all.type), named = 0, next = 0;
  for (const InitialPart &one : parts)
    if (one.cell >= next) {
      named += bytesWithoutPadding(program, one.type);
      next = one.cell + program.types[one.type].cells;
    }
  if (!isWhole && named < data) {
    ScalarType pointer = ScalarType::pointer(all.type);
    steps.push_back(primitive(Primitive::Fill, pointer,
                              {implicit(address(all, pointer, &noSource)),
                               number(0, ScalarType::integer(), &noSource, true), size(all.type, &ObjectType::bytes)},
                              &noSource));
  }
  for (const InitialPart &one : parts) {
    ExprId given = valueAs(&one.value, valueType(one.type));
    if (given == None)
      continue;
    // In `char s[] = "ab"`, mark the nodes of the characters as implicit, since the source has no such integer constants.
    if (one.value.kind == Kind::Integer && !one.value.text.empty())
      implicit(node(given).op == Op::Convert ? node(given).operands[0] : given);
    ast::CExpr text = one.value;
    if (isWhole) {
      text.source = SourceSpan();
      text.source.range = {item.name.source.range.Start, one.value.source.range.End};
      text.mark = item.name.source;
    }
    steps.push_back(assign(part(all, one.cell, one.type, &noSource), given, &text));
  }
  return steps;
}

} // namespace tenon::seq
