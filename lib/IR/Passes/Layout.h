//===- Layout.h - Splitting values into columns ---------------------------===//
//
// Engines know only scalars and arrays of scalars, which are called *columns*. So each variable is split into its
// columns (DataType::columns()), and a compound value is only ever asked for one element of one column. The position of
// that element can be the variable of a binder, so that operations on large sets and arrays stay loops.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_LAYOUT_H
#define TENON_LIB_IR_PASSES_LAYOUT_H

#include "PassList.h"

#include "tenon/IR/Code/Rewriter.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::ir {

/// Returns the field of a type that contains a column, and the column's number within that field.
std::pair<uint32_t, uint32_t> fieldWithColumn(DataType type, uint32_t column);

/// Assigns columns to the variables of a unit.
class ColumnTable {
public:
  explicit ColumnTable(Unit &unit);
  llvm::ArrayRef<VariableRef> of(const VariableRef &variable);

private:
  std::string freshName(const Variable &variable);

  Columns &columns;
  llvm::DenseMap<const Variable *, std::pair<VariableRef, std::vector<VariableRef>>> known;
  llvm::StringMap<unsigned> names; ///< For each name in use, the last numeric suffix given to it.
};

/// Translates values to columns. The functions take expressions from before the layout. Positions and results are from
/// after it.
class ValueLayout {
public:
  /// A column with at most this many elements is expanded element by element, which is no larger than a loop.
  static constexpr uint32_t ShortColumn = 64;

  /// The columns that contain a place. If it is inside arrays, `index` is its flattened index in them.
  struct Place {
    llvm::ArrayRef<VariableRef> columns;
    ExprRef index;
  };

  /// The domain of a binder as a Span with a filter, and the value that an index in it stands for.
  struct Domain {
    ExprRef span, index, value;
  };

  explicit ValueLayout(Unit &unit) : table(unit) {}

  ExprRef scalar(const ExprRef &e);
  /// Returns one element of a column of `e`. The result may omit the failures of `e`, which withFailuresOf() adds.
  ExprRef elementAt(const ExprRef &e, uint32_t column, const ExprRef &position);
  /// Returns a whole column of `e`. The result may omit the failures of `e`, which withFailuresOf() adds.
  ExprRef columnOf(const ExprRef &e, uint32_t column);
  /// Returns the number of used elements at the front of a column that holds the items of one sequence, or else null.
  ExprRef usedLengthOf(const ExprRef &e, uint32_t column);
  /// Returns the array `whole`, overwritten from position `first` on with `count` elements of a column of `e`.
  ExprRef withOverwrite(const ExprRef &whole, const ExprRef &first, const ExprRef &count, const ExprRef &e,
                        uint32_t column);
  /// Returns a column that has a usedLengthOf() as a Copy of only its used elements.
  ExprRef usedPartOf(const ExprRef &e, uint32_t column);
  /// Returns all elements, in the order of DataType::scalars().
  std::vector<ExprRef> scalarsOf(const ExprRef &e);
  /// Returns `value`, made to fail if `e` does.
  ExprRef withFailuresOf(const ExprRef &e, const ExprRef &value);
  std::optional<Place> placeOf(const ExprRef &e);
  Domain domainOf(const ExprRef &domain, llvm::StringRef name, Storage storage);
  /// Returns a binder over the positions below `count`, with an optional filter.
  ExprRef overPositions(Op op, uint32_t count, ExprMapper body, ExprMapper filter = {});
  /// Returns the condition that a value fits a finite type, and its position among that type's values if it does.
  std::pair<ExprRef, ExprRef> positionOf(const ExprRef &value, DataType type);

  /// Lays out a statement (LayoutStatements.cpp).
  StmtRef statement(const StmtRef &s);
  /// Lay out a store to a parametric array or set, and a removal from such a set (LayoutParametric.cpp).
  StmtRef parametricStore(llvm::SMRange range, const ExprRef &target, const ExprRef &value);
  StmtRef parametricRemoval(const Stmt &s);

private:
  /// A column of a value that lies within a longer array.
  struct ArraySlice {
    ExprRef whole, first;
  };

  static std::pair<ExprRef, uint32_t> columnSourceOf(ExprRef e, uint32_t column);
  ArraySlice arraySliceOf(const ExprRef &e, uint32_t column);
  ExprRef withCopy(const ExprRef &whole, const ExprRef &first, const Expr &copy, uint32_t column);
  ExprRef computeColumn(const ExprRef &e, uint32_t column);
  ExprRef computeScalar(const ExprRef &e);
  ExprRef constantAt(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef aggregateAt(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef flagAt(const Expr &set, const ExprRef &position);
  ExprRef comprehensionFlagAt(const Expr &set, const ExprRef &position);
  ExprRef layOutComparison(const Expr &e);
  ExprRef layOutBinder(const Expr &e);
  ExprRef hasValue(const ExprRef &e);
  /// Returns the domain of a binder, and its body with the new index substituted.
  std::pair<Domain, ExprRef> bodyOverSpan(const Expr &e);
  ExprRef wrapInDo(const Expr &computation, const ExprRef &value);
  ExprRef newIndex(llvm::StringRef name, DataType type, Storage storage);
  static ExprRef parametricIndex(DataType whole, const ExprRef &row, const ExprRef &index);
  Domain parametricDomain(const ExprRef &set, llvm::StringRef name, Storage storage);
  ExprRef parametricColumn(const ExprRef &e, uint32_t column);
  ExprRef parametricScalar(const Expr &e);

  ColumnTable table;
  /// Caches of results. Each entry also keeps its key alive.
  llvm::DenseMap<const Expr *, std::pair<ExprRef, ExprRef>> scalars;
  llvm::DenseMap<std::pair<const Expr *, uint32_t>, std::pair<ExprRef, ExprRef>> wholeColumns;
  llvm::DenseMap<const Stmt *, std::pair<StmtRef, StmtRef>> bodies;
  uint32_t indices = 0;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_LAYOUT_H
