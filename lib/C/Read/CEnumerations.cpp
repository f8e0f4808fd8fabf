//===- CEnumerations.cpp - The values and types of enumerations of C ------===//
//
// C11 leaves the type of an enumeration to the implementation, and has no constants beyond `int`. Tenon follows GCC 12
// for x86-64 in both.
//
//===----------------------------------------------------------------------===//

#include "CElaborator.h"

namespace tenon::seq {

/// Returns true if converting the value between these types preserves it.
static bool conversionPreservesValue(int64_t value, ScalarType from, ScalarType to) {
  return Program::normalize(to, value) == value && (value >= 0 || from.isSigned == to.isSigned);
}

/// Evaluates an enumerator. If its value does not fit into `int`, it has the type of its initializer until the
/// enumeration is complete.
CElaborator::Symbol CElaborator::evaluateEnumerator(const ast::CConstant &constant, const Symbol *previous) {
  Symbol symbol;
  symbol.kind = Symbol::Kind::Constant;
  symbol.range = constant.name.source.range;
  if (constant.value) {
    if (std::optional<int64_t> given = constantValue(constant.value, "the value of an enumeration's constant")) {
      symbol.value = *given;
      symbol.type = program.usesUnboundedIntegers ? ScalarType::int64() : valueType(typeOf(constant.value));
    }
  } else if (previous) {
    symbol.type = previous->type;
    auto last = static_cast<uint64_t>(previous->value);
    if (last == llvm::maxUIntN(symbol.type.width - symbol.type.isSigned))
      diagnostics.error(symbol.range, "the value of `" + constant.name.name + "` overflows `" +
                                          spellType(typeIdOfScalar(symbol.type)) +
                                          "`, the type of the constant before it");
    else
      symbol.value = static_cast<int64_t>(last + 1);
  }
  if (conversionPreservesValue(symbol.value, symbol.type, ScalarType::integer()))
    symbol.type = ScalarType::integer();
  return symbol;
}

/// Defines an enumeration and binds its constants. The same definition may be visited several times, as once for each
/// declarator, but its constants are evaluated only on the first visit.
void CElaborator::defineEnum(const ast::CEnum *definition) {
  auto [entry, isNew] = enumerations.try_emplace(definition);
  auto &[type, constants] = entry->second;
  if (isNew) {
    for (const ast::CConstant &constant : definition->constants) {
      constants.push_back(evaluateEnumerator(constant, constants.empty() ? nullptr : &constants.back()));
      bindName(innermostScope(), constant.name, constants.back());
    }
    type.isSigned = llvm::any_of(constants, [](const Symbol &one) { return one.type.isSigned && one.value < 0; });
    for (const Symbol &constant : constants) {
      if (!conversionPreservesValue(constant.value, constant.type, type))
        type.width = 64;
      if (!conversionPreservesValue(constant.value, constant.type, type))
        diagnostics.error(constant.range, "no type holds both this constant and the negative ones of its enumeration");
    }
  }
  for (auto [constant, symbol] : llvm::zip(definition->constants, constants)) {
    if (symbol.type != ScalarType::integer())
      symbol.type = type;
    innermostScope()[constant.name.name] = symbol;
  }
}

} // namespace tenon::seq
