//===- tenon/IR/Types/VariableModel.h - The columns of a variable ---------===//

#ifndef TENON_IR_TYPES_VARIABLEMODEL_H
#define TENON_IR_TYPES_VARIABLEMODEL_H

#include "tenon/IR/Types/DataType.h"

#include "llvm/Support/SMLoc.h"

namespace tenon {

/// Where a column (a scalar or a flat array) lies within its source variable. Reports build the names of its elements
/// from this.
struct ColumnPath {
  using Step = PartStep;
  std::string variableName;
  std::vector<Step> steps = {}; ///< The path from the variable to one scalar or one set.
  bool isMutex = false;
  DataType variableType = {}; ///< The type of the whole variable.
  uint32_t columnIndex = 0;   ///< The position of this column among the variable's columns.
  bool isChooseVariable =
      false;           ///< True for the variable of a `choose`, whose value is meaningless outside that statement.
  bool isCond = false; ///< True if the column counts the threads that wait on a condition variable.
};

/// One column (a scalar or a flat array) of a component's variable. A record `p` has a column `p.id` for its field
/// `id`.
struct VariableModel {
  /// A name that is unique in the component: `f_x` for the `x` of the function `f`, and `x_2` for the second `x`.
  std::string name;
  DataType type, sourceType; ///< The type of the column itself, and the source-level type (a scalar or a set) of the
                             ///< part that it stores.
  llvm::SMRange range;       ///< The range of the name in the declaration.
  /// The initial value of each element. If empty, the column starts with any value of its type.
  std::optional<std::vector<Rational>> initial = {};
  /// True if the variable is declared in a block or a function. It is still part of the state, and keeps its value from
  /// one execution of that block to the next.
  bool isLocal = false;
  std::optional<DataType> declaredType = {}; ///< The type of the whole variable. Set only in the first column.
  bool isScratch = false;                    ///< True if a pass generated the variable, which users do not see.
  /// The column's path in the source.
  ColumnPath sourcePath = {};
  bool isThreadLink = false; ///< True if the variable starts or joins threads (ir::ThreadLinks).
};

/// The ID of the first shared column that a component uses. The component's unshared columns are numbered from 0.
constexpr uint32_t FirstSharedId = uint32_t(1) << 27;
/// The ID of the first column of a temporary, which lives for only one step.
constexpr uint32_t FirstTemporaryId = uint32_t(1) << 28;

} // namespace tenon

#endif // TENON_IR_TYPES_VARIABLEMODEL_H
