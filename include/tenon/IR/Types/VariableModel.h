//===- tenon/IR/Types/VariableModel.h - The columns of a variable ---------===//

#ifndef TENON_IR_TYPES_VARIABLEMODEL_H
#define TENON_IR_TYPES_VARIABLEMODEL_H

#include "tenon/IR/Types/DataType.h"

#include "llvm/Support/SMLoc.h"

namespace tenon {

/// The source-level path of a column, from which the names of its elements are built.
struct ColumnPath {
  using Step = PartStep;
  std::string root;
  std::vector<Step> steps = {}; ///< The path from `root` to one scalar or one set.
  bool isMutex = false;
  DataType type = {};    ///< The type of the whole variable.
  uint32_t column = 0;   ///< The position of this column among the variable's columns.
  bool isChosen = false; ///< True for the index of a `choose`, whose value is meaningless outside it.
  bool isCond = false;   ///< True if it counts the threads that wait on a condition variable.
};

/// One column (a scalar or a flat array) of a component's variable. A record `p` has a column `p.id` for its field
/// `id`.
struct VariableModel {
  /// A name that is unique in the component: `f_x` for the `x` of the function `f`, and `x_2` for the second `x`.
  std::string name;
  DataType type, item; ///< The column's flat type, and the scalar or set type of the source-level part that it stores.
  llvm::SMRange range; ///< The range of the name in the declaration.
  /// The initial value of each element. If empty, the column starts with any value of its type.
  std::optional<std::vector<Rational>> initial = {};
  /// True if declared in a block or a function. It still keeps its value from one execution to the next.
  bool isLocal = false;
  std::optional<DataType> declared = {}; ///< The type of the whole variable. Set only in the first column.
  bool isScratch = false;                ///< True if it is generated, and not user-visible.
  /// The column's path in the source.
  ColumnPath written = {};
  bool linksThreads = false; ///< True if it is one of the ir::ThreadLinks.
};

/// The first ID of the shared columns that a component uses. Its own columns are numbered from 0.
constexpr uint32_t FirstShared = uint32_t(1) << 27;
/// The first ID of the columns that live for only one step.
constexpr uint32_t FirstTemporary = uint32_t(1) << 28;

} // namespace tenon

#endif // TENON_IR_TYPES_VARIABLEMODEL_H
