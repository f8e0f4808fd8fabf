//===- CPrototypes.cpp - What a compiler knows of a callee ----------------===//
//
// The reader converts a call's arguments according to the callee's definition, wherever that is. A compiler sees only
// the declarations before the call. If these lead to other types, the call is undefined (C11 6.5.2.2).
//
//===----------------------------------------------------------------------===//

#include "CElaborator.h"

#include "tenon/C/Read/NeededHeaders.h"

#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/SaveAndRestore.h"

#include <set>

using namespace llvm;

namespace tenon::seq {

/// Returns the type of an argument after the default promotions, which apply if there is no prototype.
static ScalarType promotionOf(ScalarType type) {
  ScalarType least = type.isFloat ? ScalarType::floating() : ScalarType::integer();
  return type.width < least.width ? least : type;
}

/// Returns true if a file that includes the headers `included` sees the declarations of `header`. A file without any
/// standard header is assumed to be written for Tenon, and sees the whole library. An empty name in `included` is the
/// entry for the predefined macros.
static bool seesHeader(const StringSet<> &included, StringRef header) {
  return all_of(included.keys(), [](StringRef name) { return name.empty(); }) || included.contains(header) ||
         (header == "string.h" && included.contains("memory.h")) ||
         (header == "time.h" && (included.contains("pthread.h") || included.contains("threads.h")));
}

bool CElaborator::isSameInAllFiles(TypeId a, TypeId b) const {
  // Track the compared pairs, since structs may point to each other.
  std::set<std::pair<TypeId, TypeId>> compared;
  for (SmallVector<std::pair<TypeId, TypeId>> pairs{{a, b}}; !pairs.empty();) {
    auto [one, other] = pairs.pop_back_val();
    if (one == other || !compared.emplace(one, other).second)
      continue;
    const ObjectType &x = program.types[one], &y = program.types[other];
    if (x.kind != y.kind || x.isAtomic != y.isAtomic || (x.length && y.length && x.length != y.length) ||
        !x.scalar.hasSameRepresentation(y.scalar) || x.scalar.isSigned != y.scalar.isSigned ||
        (x.kind == ObjectType::Kind::Struct && !isCompatible(one, other)))
      return false;
    pairs.emplace_back(x.element, y.element);
    pairs.emplace_back(x.scalar.pointee, y.scalar.pointee);
    for (auto [left, right] : zip(x.members, y.members))
      pairs.emplace_back(left.type, right.type);
  }
  return true;
}

/// Returns a declaration of the callee that is visible at the call, preferring one with parameters, or null.
const ast::CFunction *CElaborator::visiblePrototype(const Callable &callee, const ast::CExpr *call) const {
  const std::vector<Prototype> &own = callables[currentCallable].prototypes;
  auto definition = find_if(own, [](const Prototype &one) { return one.declaration.body; });
  auto isVisible = [&](const Prototype &one) {
    const char *place = one.declaration.range.Start.getPointer();
    bool isInScope = !one.declaration.isInBlock || (definition->declaration.range.Start.getPointer() <= place &&
                                                    place <= call->source.range.Start.getPointer());
    return one.fileIndex == currentFile && one.declarationIndex <= definition->declarationIndex && isInScope;
  };
  const ast::CFunction *visible = nullptr;
  for (const Prototype &one : make_filter_range(callee.prototypes, isVisible))
    if (!visible || !visible->hasParameters || visible->isOldStyle)
      visible = &one.declaration;
  return visible;
}

bool CElaborator::checkArgumentTypes(const ast::CExpr *call, const Callable &callee, const ast::CFunction *visible) {
  bool hasPrototype = visible && visible->hasParameters && !visible->isOldStyle;
  for (auto [position, wanted] : enumerate(callee.parameterTypes)) {
    TypeId given = None;
    if (!hasPrototype) {
      given = typeOf(call->operands[position]);
    } else if (position < visible->parameters.size()) {
      SaveAndRestore ownScope(scopes, std::vector<Scope>(1));
      given = parameterType(visible->parameters[position].type, nullptr);
    }
    if (given == None)
      return false;
    // With GCC, a prototype before a K&R definition keeps narrow parameter types unpromoted.
    bool isPromoted =
        callee.declaration.isOldStyle && !(hasPrototype && callee.fileIndex == currentFile && given == wanted);
    ScalarType taken = isPromoted ? promotionOf(valueType(wanted)) : valueType(wanted);
    bool agrees = valueType(given).isStruct || taken.isStruct ? isSameInAllFiles(given, wanted)
                  : hasPrototype                              ? valueType(given).hasSameRepresentation(taken)
                                                              : promotionOf(valueType(given)).passesUnchangedAs(taken);
    // A small constant is safe without a prototype, since compilers fill the whole register, as with 0 for a pointer.
    bool isSmall = !hasPrototype && call->operands[position]->kind == ast::CExpr::Kind::Integer && !taken.isFloat &&
                   !taken.isStruct && call->operands[position]->value <= (taken.width == 1 ? 1 : INT32_MAX);
    if (agrees || isSmall)
      continue;
    std::string problem =
        hasPrototype ? formatv("is declared with a parameter of type `{0}`, but defined with `{1}`", spellType(given),
                               spellType(typeIdOfScalar(taken)))
                     : formatv("has no prototype before this call, so a compiler does not convert `{0}` to `{1}`",
                               spellType(given), spellType(wanted));
    diagnostics.error(ErrorCause::WrongCall, call->mark.range, "`" + call->name + "` " + problem)
        .note(callee.declaration.name.source.range, "it is defined here");
    return false;
  }
  return true;
}

TypeId CElaborator::declaredResultType(const ast::CFunction *visible) {
  SaveAndRestore ownScope(scopes, std::vector<Scope>(1));
  return visible ? resolveType(visible->result) : typeIdOfScalar(ScalarType::integer());
}

static std::string describeResultMismatch(const ast::CExpr *call, bool isDeclared, StringRef expected, StringRef real) {
  return formatv("`{0}` gives `{1}`, but {2} `{3}`", call->name, real,
                 isDeclared ? "is declared with" : "is not declared before this call, so a compiler takes that for",
                 expected);
}

ExprId CElaborator::adaptToDeclaration(const ast::CExpr *call, ExprId made, uint32_t number) {
  if (made == None || isInLibrary || currentCallable == None || callables[number].prototypes.empty())
    return made;
  const Callable &callee = callables[number];
  const ast::CFunction *visible = visiblePrototype(callee, call);
  if (visible && ((visible->body && !visible->isOldStyle) || visible->isBad))
    return made;
  if (!checkArgumentTypes(call, callee, visible))
    return None;
  TypeId declared = visible && visible->body ? callee.resultType : declaredResultType(visible);
  if (declared == None || declared == callee.resultType)
    return declared == None ? None : made;
  ScalarType real = exprAt(made).type, expected = valueType(declared);
  if (real.isStruct || expected.isStruct ? isSameInAllFiles(declared, callee.resultType)
                                         : discardedExprs.contains(call))
    return made;
  if (!real.isStruct && !expected.isStruct && real.isPointer() == expected.isPointer() &&
      real.passesUnchangedAs(expected))
    return coerce(made, expected, call, /*isCast=*/true);
  diagnostics
      .error(ErrorCause::WrongCall, call->mark.range,
             describeResultMismatch(call, visible, spellType(declared), spellType(callee.resultType)))
      .note(callee.declaration.name.source.range, "it is defined here");
  return None;
}

/// Checks a library call against the declaration that a compiler sees. Tenon's library has simpler types than the real
/// headers, so only floating-point types and truncated results are checked.
ExprId CElaborator::adaptLibraryCall(const ast::CExpr *call, ExprId made) {
  if (made == None || isInLibrary || currentCallable == None)
    return made;
  Symbol *symbol = findSymbol(call->name);
  const ast::CFunction *visible = symbol ? visiblePrototype(callables[symbol->id], call) : nullptr;
  const NeededHeader *needed = std::ranges::find(NeededHeaders, StringRef(call->name), &NeededHeader::function);
  bool lacksHeader = needed != std::end(NeededHeaders) && !seesHeader(standardHeaders[currentFile], needed->header);
  if (visible ? visible->isBad : !lacksHeader)
    return made;
  // The width of each floating-point argument, and 0 for the others.
  SmallVector<unsigned> passed;
  auto floatWidthOf = [](ScalarType type) { return type.isFloat ? type.width : 0U; };
  if (visible && visible->hasParameters)
    for (const ast::CDeclarator &formal : visible->parameters)
      passed.push_back(formal.type.kind == ast::CType::Kind::Floating ? formal.type.width : 0);
  else if (call->operands.size() ==
           exprAt(made).operands.size()) // Skip a call like `fputs`, whose stream argument was removed.
    for (const ast::CExpr *argument : call->operands)
      if (TypeId type = typeOf(argument); type != None)
        passed.push_back(floatWidthOf(promotionOf(valueType(type))));
  auto taken = map_range(exprAt(made).operands, [&](ExprId argument) { return floatWidthOf(exprAt(argument).type); });
  if (passed.size() == exprAt(made).operands.size() && !equal(passed, taken)) {
    diagnostics.error(ErrorCause::WrongCall, call->mark.range,
                      "`" + call->name + "` gets other types here than it takes in the library; include its header");
    return None;
  }
  TypeId declared = discardedExprs.contains(call) ? None : declaredResultType(visible);
  if (!hasTypeKind(declared, ObjectType::Kind::Scalar))
    return made;
  ScalarType real = exprAt(made).type, expected = valueType(declared);
  bool isCut = expected.width < real.width;
  if (floatWidthOf(real) == floatWidthOf(expected) && !(isCut && real.isPointer()))
    return isCut ? convert(made, expected) : made;
  Diagnostic &message =
      diagnostics.error(ErrorCause::WrongCall, call->mark.range,
                        describeResultMismatch(call, visible, spellType(declared), spellType(typeIdOfScalar(real))));
  if (!visible)
    message.note("include <" + needed->header + ">");
  return None;
}

} // namespace tenon::seq
