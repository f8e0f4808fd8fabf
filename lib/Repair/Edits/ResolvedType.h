//===- ResolvedType.h - The values that a variable can have ---------------===//

#ifndef TENON_LIB_REPAIR_EDITS_RESOLVEDTYPE_H
#define TENON_LIB_REPAIR_EDITS_RESOLVEDTYPE_H

#include "tenon/Repair/Edits/ModelEdits.h"

namespace tenon {

/// Returns the definition of this kind and name, or null if the system has none.
template <typename Kind>
const Kind *definitionNamed(llvm::StringRef name, llvm::ArrayRef<const ast::Definition *> system) {
  for (const ast::Definition *definition : system)
    if (llvm::isa<Kind>(definition) && definition->name.name == name)
      return llvm::cast<Kind>(definition);
  return nullptr;
}

/// A type or the range of an index, with its name looked up. By default it is that of any integer.
struct ResolvedType {
  enum class Kind { Integer, Real, Truth, Set, Record, Array };
  Kind kind = Kind::Integer;
  const ast::Expr *low = nullptr, *high = nullptr; ///< Of a range.
  const ast::LabelSet *set = nullptr;
  const ast::StructDefinition *record = nullptr;
  const ast::TypeName *member = nullptr; ///< A `set<T>` counts as an array, and has its T here.

  static ResolvedType of(const ast::TypeName &type, llvm::ArrayRef<const ast::Definition *> system);
  static ResolvedType of(const ast::IndexSpec &index, llvm::ArrayRef<const ast::Definition *> system);
  /// The same for an index within `user`, which may also range over a `set<T>` at the top of that or of the file.
  static ResolvedType of(const ast::IndexSpec &index, const ast::Definition &user,
                         llvm::ArrayRef<const ast::Definition *> system);
  /// Returns the range or set that an expression names, or the default if it names none.
  static ResolvedType namedBy(const ast::Expr &expression, llvm::ArrayRef<const ast::Definition *> system);

  bool isNumeric() const { return kind == Kind::Integer || kind == Kind::Real; }
  bool isTruth() const { return kind == Kind::Truth; }
  bool isRangeOrSet() const { return low || set; }
  /// Whether a value of one type could stand for a value of the other.
  bool goesWith(const ResolvedType &other) const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_EDITS_RESOLVEDTYPE_H
