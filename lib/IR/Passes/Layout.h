//===- Layout.h - Values as columns ---------------------------------------===//
//
// Engines know scalars and arrays of them. So each variable becomes its columns (DataType::columns()), and a value with
// parts is only ever asked for the element of one column at one position. That position can be the variable of a
// binder, so that operations on large sets and arrays stay loops.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_IR_PASSES_LAYOUT_H
#define TENON_LIB_IR_PASSES_LAYOUT_H

#include "PassList.h"

#include "tenon/IR/Code/Rewriter.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::ir {

/// The field of a type that has a column, and the number of that column within the field.
std::pair<uint32_t, uint32_t> fieldWithColumn(DataType type, uint32_t column);

/// Gives the variables of a unit their columns.
class ColumnTable {
public:
  explicit ColumnTable(Unit &unit);
  llvm::ArrayRef<VariableRef> of(const VariableRef &variable);

private:
  std::string freshName(const Variable &variable);

  Columns &columns;
  llvm::DenseMap<const Variable *, std::pair<VariableRef, std::vector<VariableRef>>> known;
  llvm::StringMap<unsigned> names; ///< For each name that is taken, the last number that was put behind it.
};

/// All of these take expressions from before the layout, and positions and results from after it.
class ValueLayout {
public:
  /// A column with at most so many elements is written out, which is no longer than a loop.
  static constexpr uint32_t ShortColumn = 64;

  /// The columns that a place lies in. If arrays are around it, it is the one with this index among all like it.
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
  /// An element of a column. It need not fail where the whole value would.
  ExprRef elementAt(const ExprRef &e, uint32_t column, const ExprRef &position);
  /// A whole column, for which the same goes.
  ExprRef columnOf(const ExprRef &e, uint32_t column);
  /// How many elements at the front of a column are in use, if it has the items of one sequence. Otherwise it is null.
  ExprRef usedLengthOf(const ExprRef &e, uint32_t column);
  /// The array `whole`, which has a column of `e` from the position `first` on. Of that, it takes `count` elements.
  ExprRef overwritten(const ExprRef &whole, const ExprRef &first, const ExprRef &count, const ExprRef &e,
                      uint32_t column);
  /// A column with a usedLengthOf(), as a copy of so many elements.
  ExprRef usedPartOf(const ExprRef &e, uint32_t column);
  /// All elements, in the order of DataType::scalars().
  std::vector<ExprRef> scalarsOf(const ExprRef &e);
  /// `value`, which fails if `e` does.
  ExprRef checked(const ExprRef &e, const ExprRef &value);
  std::optional<Place> placeOf(const ExprRef &e);
  Domain domainOf(const ExprRef &domain, llvm::StringRef name, Storage storage);
  /// A binder over the positions below `count`, which may have a filter.
  ExprRef overPositions(Op op, uint32_t count, ExprMapper body, ExprMapper filter = {});
  /// Whether a value fits a finite type, and its position among the values of that type if it does.
  std::pair<ExprRef, ExprRef> positionOf(const ExprRef &value, DataType type);

  /// Lays out a statement. It is in LayoutStatements.cpp.
  StmtRef statement(const StmtRef &s);
  /// These change an open array or set. They are in LayoutOpen.cpp, like the private functions for such values.
  StmtRef openStore(llvm::SMRange range, const ExprRef &target, const ExprRef &value);
  StmtRef openRemoval(const Stmt &s);

private:
  /// A column of a value that lies within a longer array.
  struct Window {
    ExprRef whole, first;
  };

  static std::pair<ExprRef, uint32_t> holderOf(ExprRef e, uint32_t column);
  Window windowOf(const ExprRef &e, uint32_t column);
  ExprRef withCopy(const ExprRef &whole, const ExprRef &first, const Expr &copy, uint32_t column);
  ExprRef computeColumn(const ExprRef &e, uint32_t column);
  ExprRef computeScalar(const ExprRef &e);
  ExprRef constantAt(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef aggregateAt(const Expr &e, uint32_t column, const ExprRef &position);
  ExprRef flagAt(const Expr &set, const ExprRef &position);
  ExprRef collectedAt(const Expr &set, const ExprRef &position);
  ExprRef comparison(const Expr &e);
  ExprRef binder(const Expr &e);
  ExprRef hasValue(const ExprRef &e);
  /// The domain of a binder, and its body with the new index in it.
  std::pair<Domain, ExprRef> opened(const Expr &e);
  ExprRef within(const Expr &computation, const ExprRef &value);
  ExprRef newIndex(llvm::StringRef name, DataType type, Storage storage);
  static ExprRef openIndex(DataType whole, const ExprRef &row, const ExprRef &index);
  Domain openDomain(const ExprRef &set, llvm::StringRef name, Storage storage);
  ExprRef openColumn(const ExprRef &e, uint32_t column);
  ExprRef openScalar(const Expr &e);

  ColumnTable table;
  /// These keep their keys alive.
  llvm::DenseMap<const Expr *, std::pair<ExprRef, ExprRef>> scalars;
  llvm::DenseMap<std::pair<const Expr *, uint32_t>, std::pair<ExprRef, ExprRef>> wholeColumns;
  llvm::DenseMap<const Stmt *, std::pair<StmtRef, StmtRef>> bodies;
  uint32_t indices = 0;
};

} // namespace tenon::ir

#endif // TENON_LIB_IR_PASSES_LAYOUT_H
