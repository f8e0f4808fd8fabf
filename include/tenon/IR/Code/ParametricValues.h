//===- tenon/IR/Code/ParametricValues.h - Values that depend on a symbolic N -===//
//
// A proof for every N keeps the constant N symbolic (Lower/Parametric/ParametricSystem.h). A *family* is a group of
// identical threads or processes whose number depends on N. The *symbols* are N and the positions of a family's
// members. They are Bound variables that nothing binds, so they have no bounds and no effects. They become free indices
// in terms.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_PARAMETRICVALUES_H
#define TENON_IR_CODE_PARAMETRICVALUES_H

#include "tenon/IR/Code/Build.h"

namespace tenon::ir {

const VariableRef &sizeSymbol();
/// Returns the symbolic position, within its family of identical threads, of the thread that runs the code.
const VariableRef &positionSymbol();
/// Two members represent each family of identical threads. Returns the symbolic position of one of them (`side` 0 or
/// 1), for use in a process outside the family that synchronizes with that member.
const VariableRef &partnerPositionSymbol(unsigned side);
bool isSymbol(const Variable &variable);

/// Returns true for an array or a set whose size depends on the symbolic constant N.
inline bool isParametricContainer(DataType type) {
  return type.isParametric() && (type.isSet() || (type.isArray() && type.index().isParametric()));
}
/// Returns true if a node's result or one of its operands is an array or a set whose size depends on N.
bool usesParametricContainer(const Expr &e);
/// Returns the constant c for which a range, array or set whose size depends on N has N + c elements.
int64_t sizeOffsetOf(DataType type);
/// For a range, array or set with N + c elements, returns the range of their positions, `0..N+c-1`.
DataType parametricPositionsOf(DataType type);

/// Returns `e + offset`, folding constants.
ExprRef plusConstant(const ExprRef &e, int64_t offset);
/// lastValueOf() returns the upper bound of a range, and spanOf() the Span of its values. The bound may depend on N.
ExprRef lastValueOf(DataType range);
ExprRef spanOf(DataType range);
/// Returns c if the expression equals `variable + c`. Looks through Let nodes, and additions and subtractions of
/// constants.
std::optional<int64_t> constantOffsetFrom(const ExprRef &e, const Variable &variable);
/// Returns the range type `low..N+c`, if `low` is a constant and `high` has the form N + c.
std::optional<DataType> parametricRangeOf(const ExprRef &low, const ExprRef &high);

/// Returns the variables that an expression or its callees use without declaring them, except N and thread positions.
std::vector<VariableRef> freeVariablesOf(const Expr &e);
/// Returns true if an expression or one of its callees uses N or a thread's position, or has a type that depends on N.
bool dependsOnSymbols(const Expr &e);
/// Returns true if constant folding for a concrete N never drops an operand of this node. It may drop an arm of `?:`.
bool foldingKeepsAllOperands(const Expr &e);
/// Returns true if an expression such as `N - 1` is not constant, but folds to a constant or fails once N and the
/// thread positions have values.
bool dependsOnlyOnSymbols(const Expr &e);
/// An index of an FSP process is assumed to fit into 32 bits even when multiplied by this factor.
constexpr int64_t IndexHeadroom = 128;
/// Returns true if an int expression cannot overflow 32 bits, provided that N and the thread positions are at most a
/// million, and that its other variables are process indices within IndexHeadroom.
bool staysIn32Bits(const ExprRef &e);

} // namespace tenon::ir

#endif // TENON_IR_CODE_PARAMETRICVALUES_H
