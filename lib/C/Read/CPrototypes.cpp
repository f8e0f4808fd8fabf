//===- CPrototypes.cpp - What a compiler knows of a callee ----------------===//
//
// The reader converts the arguments of a call for the definition, wherever that stands. A compiler only has the
// declarations before the call. If these lead to other types, the call is undefined (C11 6.5.2.2).
//
//===----------------------------------------------------------------------===//

#include "CElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::seq {

/// The type with which a value is passed if there is no prototype.
static ScalarType promotionOf(ScalarType type) {
  return type.isFloat                               ? ScalarType::floating()
         : type.width < ScalarType::integer().width ? ScalarType::integer()
                                                    : type;
}

/// The result has parameters if any visible declaration has. It is null if there is none.
const ast::CFunction *CElaborator::visiblePrototype(const Callable &callee) const {
  const std::vector<Prototype> &own = callables[caller].prototypes;
  auto definition = find_if(own, [](const Prototype &one) { return one.declaration.body; });
  const ast::CFunction *visible = nullptr;
  for (const Prototype &one : callee.prototypes)
    if (one.file == file && one.position <= definition->position && !(visible && visible->hasParameters))
      visible = &one.declaration;
  return visible;
}

bool CElaborator::agreesWithDefinition(const ast::CExpr *call, const Callable &callee) {
  if (isLibrary || caller == None || callee.prototypes.empty())
    return true;
  const ast::CFunction *visible = visiblePrototype(callee);
  if (visible && (visible->body || visible->isBad))
    return true;
  auto report = [&](const Twine &what) {
    diagnostics.error(call->mark.range, "`" + call->name + "` " + what)
        .note(callee.declaration.name.source.range, "it is defined here");
    return false;
  };
  auto passedAs = [&](TypeId parameter) {
    return callee.declaration.isOldStyle ? promotionOf(valueType(parameter)) : valueType(parameter);
  };
  if (visible && visible->hasParameters) {
    SaveAndRestore ownScope(scopes, std::vector<Scope>(1));
    for (auto [formal, wanted] : zip(visible->parameters, callee.parameters)) {
      TypeId given = parameterType(formal.type, nullptr);
      if (given == None)
        return false;
      bool isStruct = is(given, ObjectType::Kind::Struct) || is(wanted, ObjectType::Kind::Struct);
      if (isStruct ? !isCompatible(given, wanted) : !passedAs(given).isLike(passedAs(wanted)))
        return report("is declared with a parameter of type `" + spell(given) + "`, but defined with `" +
                      spell(wanted) + "`");
    }
    return true;
  }
  bool givesStruct = is(callee.result, ObjectType::Kind::Struct);
  if (!visible &&
      (givesStruct || (!discarded.contains(call) && !valueType(callee.result).isLike(ScalarType::integer()))))
    return report("is not declared before this call, so a compiler takes its result for an `int`");
  for (auto [argument, wanted] : zip(call->operands, callee.parameters)) {
    TypeId type = typeOf(argument);
    if (type == None)
      return false;
    if (!promotionOf(valueType(type)).arrivesAs(passedAs(wanted)))
      return report("has no prototype before this call, so a compiler does not convert `" + spell(type) + "` to `" +
                    spell(wanted) + "`");
  }
  return true;
}

} // namespace tenon::seq
