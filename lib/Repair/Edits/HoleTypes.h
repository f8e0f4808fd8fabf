//===- HoleTypes.h - Types in a text that Sema cannot analyze yet ---------===//

#ifndef TENON_LIB_REPAIR_EDITS_HOLETYPES_H
#define TENON_LIB_REPAIR_EDITS_HOLETYPES_H

#include "tenon/Repair/Edits/Holes.h"

namespace tenon {

/// A `set<T>` has the type of an array of T whose index is of this sort.
constexpr llvm::StringLiteral MemberIndex = "set";
inline bool isSetType(const HoleType &type) {
  return !type.indices.empty() && type.indices.front() == MemberIndex;
}

/// Reads types off declarations. What it cannot tell has an empty sort. A scope has its innermost names last.
class HoleTypes {
public:
  explicit HoleTypes(const HoleContext &context);

  HoleType of(const ast::TypeName &name, llvm::ArrayRef<const ast::Expr *> sizes, llvm::ArrayRef<HoleTerm> scope) const;
  HoleType of(const ast::IndexSpec &index, llvm::ArrayRef<HoleTerm> scope) const;
  HoleType of(const ast::Expr &expression, llvm::ArrayRef<HoleTerm> scope, const ast::Definition &user) const;
  /// The type of a variable, or of a part of it.
  HoleType ofPlace(const ast::LabelElement &label, llvm::ArrayRef<HoleTerm> scope) const;
  HoleType ofChannel(const ast::LabelElement &label) const;
  /// The type of a field, or of an element if no field is named.
  HoleType ofPart(HoleType whole, llvm::StringRef field) const;
  std::vector<HoleTerm> fieldsOf(llvm::StringRef record) const;

  /// The functions and operations that a definition could call, its own first.
  std::vector<const ast::FunctionStatement *> functionsFor(const ast::Definition &user) const;
  /// Null if there is none.
  const ast::FunctionStatement *calledBy(const ast::LabelElement *label, const ast::Definition &user) const;

  const HoleContext &context;

private:
  HoleType named(llvm::StringRef name) const;
  HoleType ofName(llvm::StringRef name, llvm::ArrayRef<HoleTerm> scope) const;
  std::optional<double> valueOf(const ast::Expr &expression, llvm::ArrayRef<HoleTerm> scope) const;

  llvm::StringMap<const ast::Definition *> typeDefinitions;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_HOLETYPES_H
