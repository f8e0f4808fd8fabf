//===- tenon/IR/Code/ParametricValues.h - Values that depend on a symbolic N -===//
//
// The *symbols* are the parametric constant N (Lower/Parametric/ParametricSystem.h) and the positions of the members of
// a family. They are Bound variables that nothing binds, so they have no bounds and no effects. They become free
// indices in terms.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_PARAMETRICVALUES_H
#define TENON_IR_CODE_PARAMETRICVALUES_H

#include "tenon/IR/Code/Build.h"

namespace tenon::ir {

const VariableRef &sizeSymbol();
/// Returns the symbol for the position of the member that runs the code.
const VariableRef &positionSymbol();
/// Returns the symbol for the position of one of the two members (side 0 or 1) that represent a family, as seen by a
/// single process that synchronizes with that member.
const VariableRef &partnerSymbol(unsigned side);
bool isSymbol(const Variable &variable);

/// Returns true for an array or a set over a parametric range.
inline bool isParametricContainer(DataType type) {
  return type.isParametric() && (type.isSet() || (type.isArray() && type.index().isParametric()));
}
/// Returns true if a node's result or one of its operands is an array or a set over a parametric range.
bool touchesParametricContainer(const Expr &e);
/// Returns c such that a parametric range, or a container over one, has N + c elements.
int64_t sizeOffsetOf(DataType type);
/// Returns the parametric range from 0 that numbers the elements of a parametric range or container.
DataType parametricPositionsOf(DataType type);

/// Returns `e + offset`, folding constants.
ExprRef plusConstant(const ExprRef &e, int64_t offset);
/// Return the upper bound of a range, and the Span of its values. The range may be ordinary or parametric.
ExprRef lastValueOf(DataType range);
ExprRef spanOf(DataType range);
/// Returns c if the expression is `variable + c`, written with bindings and with constants that are added or
/// subtracted.
std::optional<int64_t> offsetFrom(const ExprRef &e, const Variable &variable);
/// Returns the parametric range with these bounds, if they are a constant and N + c.
std::optional<DataType> parametricRangeOf(const ExprRef &low, const ExprRef &high);

/// Returns the variables that an expression or its callees use without declaring them, apart from the symbols.
std::vector<VariableRef> freeVariablesOf(const Expr &e);
/// Returns true if an expression or one of its callees uses a symbol or has a parametric type.
bool dependsOnSymbols(const Expr &e);
/// Returns true if a node keeps all its operands even when some become constants for a concrete N. `?:` does not.
bool needsAllOperands(const Expr &e);
/// Returns true if an expression is not constant, but becomes so for all values of the symbols for which it succeeds.
bool dependsOnlyOnSymbols(const Expr &e);
/// The index of a process must still fit into 32 bits when multiplied by this factor.
constexpr int64_t IndexHeadroom = 128;
/// Returns true if an int over process indices fits into 32 bits, provided that no symbol exceeds a million.
bool staysIn32Bits(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_CODE_PARAMETRICVALUES_H
