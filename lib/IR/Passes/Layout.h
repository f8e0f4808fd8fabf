//===- Layout.h - Splitting values into columns ---------------------------===//
//
// Engines know only scalars and arrays of scalars, which are called *columns*. So each variable is split into its
// columns (DataType::columns()): an array of records becomes one array for each field. A compound expression is
// translated for one element of one column at a time. The element's position can be the variable of a quantifier, so
// that operations on large sets and arrays stay loops.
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

/// Maps each variable of a unit to its columns: the scalar and flat-array variables that replace it.
class ColumnTable {
public:
  explicit ColumnTable(Unit &unit);
  llvm::ArrayRef<VariableRef> columnVariablesOf(const VariableRef &variable);

private:
  std::string freshName(const Variable &variable);

  Columns &columns;
  llvm::DenseMap<const Variable *, std::pair<VariableRef, std::vector<VariableRef>>> columnsByVariable;
  llvm::StringMap<unsigned> lastSuffixOfName; ///< For each name in use, the last numeric suffix given to it.
};

/// Translates expressions over compound values to expressions over columns (scalars and flat arrays). The methods take
/// untranslated expressions. Their position arguments and their results are already translated.
class ValueLayout {
public:
  /// The location of a variable or of a part such as `a[i].x`: the columns that store it and, if it is inside arrays,
  /// its flattened index in them.
  struct Place {
    llvm::ArrayRef<VariableRef> columns;
    ExprRef index;
  };

  /// The domain of a quantifier or a choice, as a filtered range of numbers. `index` runs over `span`, and `value` is
  /// the domain's value at that index.
  struct Domain {
    ExprRef span, index, value;
  };

  explicit ValueLayout(Unit &unit) : columnTable(unit) {}

  ExprRef layOutScalar(const ExprRef &e);
  /// Returns one element of a column of `e`. The result may omit the error checks of `e`, which withFailuresOf() adds.
  ExprRef elementAt(const ExprRef &e, uint32_t column, const ExprRef &position);
  /// Returns a whole column of `e`. The result may omit the error checks of `e`, which withFailuresOf() adds.
  ExprRef columnOf(const ExprRef &e, uint32_t column);
  /// If a column of `e` holds the items of one list or sorted set, returns how many of its leading elements are in use.
  /// Otherwise returns null.
  ExprRef usedLengthOf(const ExprRef &e, uint32_t column);
  /// Returns the array `whole`, overwritten from position `first` on with `count` elements of a column of `e`.
  ExprRef withRangeOverwritten(const ExprRef &whole, const ExprRef &first, const ExprRef &count, const ExprRef &e,
                               uint32_t column);
  /// Returns a column that holds the items of a list, computed by copying only its usedLengthOf() elements in use.
  ExprRef usedPartOf(const ExprRef &e, uint32_t column);
  /// Returns all scalars of `e`, in the order of DataType::scalarTypes().
  std::vector<ExprRef> scalarsOf(const ExprRef &e);
  /// Returns `value`, preceded by the error checks of `e`, so that the result fails whenever evaluating `e` would.
  ExprRef withFailuresOf(const ExprRef &e, const ExprRef &value);
  std::optional<Place> placeOf(const ExprRef &e);
  Domain layOutDomain(const ExprRef &domain, llvm::StringRef name, Storage storage);
  /// Returns a quantifier or aggregate over the numbers `0..count-1`, with an optional filter.
  ExprRef binderOverRange(Op op, uint32_t count, ExprMapper body, ExprMapper filter = {});
  /// Returns a pair: the condition that `value` fits a finite type, and its position among the type's values if it
  /// fits.
  std::pair<ExprRef, ExprRef> fitAndPositionOf(const ExprRef &value, DataType type);

  /// Translates a statement to one over columns (LayoutStatements.cpp).
  StmtRef layOutStatement(const StmtRef &s);
  /// These translate a store to an array or a set whose size depends on N, and a removal from such a set
  /// (LayoutParametric.cpp).
  StmtRef parametricStore(llvm::SMRange range, const ExprRef &target, const ExprRef &value);
  StmtRef parametricRemoval(const Stmt &s);

private:
  /// The part of the flat array `array` that starts at the position `offset`.
  struct ArraySlice {
    ExprRef array, offset;
  };

  static std::pair<ExprRef, uint32_t> columnSourceOf(ExprRef e, uint32_t column);
  ArraySlice arraySliceOf(const ExprRef &e, uint32_t column);
  ExprRef applyCopyToColumn(const ExprRef &whole, const ExprRef &first, const Expr &copy, uint32_t column);
  ExprRef computeColumn(const ExprRef &e, uint32_t column);
  ExprRef computeScalar(const ExprRef &e);
  ExprRef elementOfConstant(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef elementOfAggregate(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef setMembershipAt(const Expr &set, const ExprRef &position);
  ExprRef comprehensionMembershipAt(const Expr &set, const ExprRef &position);
  ExprRef layOutComparison(const Expr &e);
  ExprRef layOutBinder(const Expr &e);
  ExprRef hasValue(const ExprRef &e);
  /// Returns the domain of a quantifier or aggregate as a range of numbers, and its body in terms of the index over
  /// that range.
  std::pair<Domain, ExprRef> domainAndBodyOf(const Expr &e);
  ExprRef wrapInDo(const Expr &computation, const ExprRef &value);
  ExprRef newIndex(llvm::StringRef name, DataType type, Storage storage);
  static ExprRef parametricIndex(DataType whole, const ExprRef &row, const ExprRef &index);
  Domain parametricDomain(const ExprRef &set, llvm::StringRef name, Storage storage);
  ExprRef parametricColumn(const ExprRef &e, uint32_t column);
  ExprRef parametricScalar(const Expr &e);

  ColumnTable columnTable;
  /// Caches of the translated scalars, columns and bodies. Each entry pairs the original node, to keep it alive, with
  /// its translation.
  llvm::DenseMap<const Expr *, std::pair<ExprRef, ExprRef>> scalarCache;
  llvm::DenseMap<std::pair<const Expr *, uint32_t>, std::pair<ExprRef, ExprRef>> columnCache;
  llvm::DenseMap<const Stmt *, std::pair<StmtRef, StmtRef>> doBodyCache;
  uint32_t nextIndexId = 0;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_LAYOUT_H
