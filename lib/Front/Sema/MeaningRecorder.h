//===- MeaningRecorder.h - Recording the checkers' results in Meanings ----===//

#ifndef TENON_LIB_FRONT_SEMA_MEANINGRECORDER_H
#define TENON_LIB_FRONT_SEMA_MEANINGRECORDER_H

#include "tenon/Front/Sema/Meanings.h"
#include "tenon/IR/Code/Forward.h"

namespace tenon {

class Analyzer;

/// Records the types and resolved names that the checkers find in a Meanings object, and does nothing if there is none.
/// If code is checked several times, its first type is kept. Functions that are given a checked value or type return it
/// unchanged.
class MeaningRecorder {
public:
  explicit MeaningRecorder(Meanings *meanings) : meanings(meanings) {}

  ir::ExprRef recordExpression(const ast::Expr &e, ir::ExprRef value) const;
  /// Records the expected type of a hole, and returns an unknown value of that type.
  ir::ExprRef recordHole(const ast::Expr &e, std::optional<DataType> expected) const;
  std::optional<DataType> recordTypeName(const ast::TypeName &written, std::optional<DataType> found) const;
  std::optional<DataType> recordDeclarationType(llvm::SMRange name, std::optional<DataType> found) const;
  void recordIndexDomain(const ast::IndexSpec &index, const ir::ExprRef &values) const;
  /// Records a use of a name. `declared` is the range of the name in its declaration.
  void recordUse(llvm::SMRange name, llvm::SMRange declared) const;
  void recordMemberUse(const ast::Identifier &name, DataType record) const;
  void recordChannelUse(const ast::LabelElement &label, llvm::SMRange declared) const;
  /// Records the types that the analyzer keeps in its tables: those of ranges, sets, records, shared variables, and
  /// FSP's parameters and indices.
  void recordTopLevelTypes(Analyzer &analyzer) const;

private:
  std::optional<DataType> recordTypeIfNew(const void *key, std::optional<DataType> found) const;
  std::optional<DataType> typeOfFspSymbol(const Symbol &symbol, Analyzer &analyzer) const;

  Meanings *meanings;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_MEANINGRECORDER_H
