//===- tenon/Front/Sema/DataExpr.h - Expressions over data ----------------===//
//
// These expressions compute with the variables of components. FSP's own expressions (Model.h) are separate: they have
// 32 bits and are evaluated during compilation. All names are resolved, all types checked, constants folded; nothing
// here depends on parameters or index values.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_DATAEXPR_H
#define TENON_FRONT_SEMA_DATAEXPR_H

#include "tenon/IR/Types/DataType.h"

#include "llvm/Support/SMLoc.h"

#include "llvm/ADT/StringRef.h"
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// Which variable an expression means. In a component: `component` is 0 and `variable` an index into
/// ComponentModel::variables. In an observer bound to a system: an index into SystemModel::leaves, and one into the
/// variables of that leaf's component.
struct VariableRef {
  uint32_t component = 0;
  uint32_t variable = 0;
  friend bool operator==(const VariableRef &, const VariableRef &) = default;
};

enum class DataOp {
  Constant,
  Variable, ///< Also a whole array.
  Element,  ///< Of an array; the operand is its index, an int. An index outside of the array goes to ERROR.
  IntToReal,
  IntToBits, ///< Modulo 2^N.
  BitsToInt,
  Negate,
  Not,
  Complement, ///< Bits
  Or,
  And,
  BitOr,  ///< Bits, bool
  BitXor, ///< Bits, bool
  BitAnd, ///< Bits, bool
  Equal,  ///< Operands of one type, arrays too.
  NotEqual,
  Less, ///< Int, real, bits (unsigned)
  LessEqual,
  Greater,
  GreaterEqual,
  ShiftLeft,  ///< Bits by bits of the same width; by at least the width: 0.
  ShiftRight, ///< Likewise, unsigned.
  Add,        ///< Int, real, bits (wrapping); so are the next three.
  Subtract,
  Multiply,
  Divide,      ///< Int: truncates. Real: exact. Bits: unsigned. Dividing by zero goes to ERROR.
  Remainder,   ///< Int: of the division that truncates, so it has the sign of the dividend. Bits: unsigned.
  Conditional, ///< `c ? a : b`
  Aggregate,   ///< A record or array, with an operand for each of DataType::scalars().
};

/// The operator of terms that computes the same from the same operands, if there is one. For bit operations that is so
/// on bits only.
std::optional<TermOp> termOpOf(DataOp op);

struct DataExpr;
using DataExprRef = std::shared_ptr<const DataExpr>;

/// A node of an expression; immutable, and shared where an expression function is used twice.
///
/// Sema has already refused expressions that the solvers cannot decide: int and real products have a constant factor
/// unless both factors are bounded (computed from ranges); divisors are constants other than zero, unless both operands
/// are bounded or bits; shifts and bit operations are those of bits (and bool); a shift of an int to the left by a
/// constant has become a product, and so has a power.
struct DataExpr {
  DataOp op = DataOp::Constant;
  DataType type; ///< Never a Range; an array only for Variable, Conditional and Aggregate.
  /// In the source. An expression from the body of an inlined function has its place there.
  llvm::SMRange range;
  Rational constant;                 ///< Constant
  VariableRef variable;              ///< Variable, Element
  std::vector<DataExprRef> operands; ///< In the order of the source.
  llvm::StringRef failure = {}; ///< A division by zero that nobody has written stands for the failure that this names.

  const DataExpr &operand(size_t i) const { return *operands[i]; }
  bool isConstant() const { return op == DataOp::Constant; }
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_DATAEXPR_H
