//===- PlainScope.h - Expressions, labels and sets of plain FSP -----------===//

#ifndef TENON_LIB_CHECK_REFERENCE_PLAINSCOPE_H
#define TENON_LIB_CHECK_REFERENCE_PLAINSCOPE_H

#include "Definitions.h"

#include "tenon/Check/Reference/Formula.h"

namespace tenon::reference {

/// A relabelling, `/{new/old}`.
struct Renaming {
  std::map<LabelWords, std::set<LabelWords>> oldToNew;
  /// Returns the new names of a label. A clause for `a` also applies to `a.b`, and the longest matching prefix wins.
  std::vector<LabelWords> imagesOf(LabelWordsRef label) const;
};

/// A hiding `\ S`, or an interface `@ S`.
struct HidingSet {
  std::set<LabelWords> labelPrefixes;
  bool isInterface = false;
  bool hides(LabelWords label) const;
};

/// Evaluates expressions, labels and sets of plain FSP, given the values of the parameters and indices in scope. If an
/// expression has no value, Definitions::giveUp() is called, and the results are meaningless.
class PlainScope {
public:
  /// A callback for each expansion of a label or of a list of indices. It gets the values, and a scope that also binds
  /// the index variables, such as `i` in `a[i:R]`.
  using Visitor = llvm::function_ref<void(const LabelWords &, const PlainScope &)>;

  /// Creates the scope of a definition. Parameters without an argument get their default values.
  PlainScope(Definitions &file, const ast::Definition &definition, llvm::ArrayRef<ast::Parameter> parameters = {},
             llvm::ArrayRef<LabelWords> arguments = {});

  LabelWords valueOf(const ast::Expr &e) const;
  int32_t numberOf(const ast::Expr &e) const;
  std::vector<LabelWords> valuesOf(llvm::ArrayRef<const ast::Expr *> list) const;
  std::vector<LabelWords> membersOf(const ast::LabelSet &set) const;
  std::vector<LabelWords> labelsOf(const ast::LabelElement &label) const;
  Renaming renamingOf(llvm::ArrayRef<const ast::RelabelClause *> clauses) const;
  HidingSet hidingSetOf(const ast::HidingClause &clause) const;

  void forEachExpansion(llvm::ArrayRef<ast::LabelPart> parts, Visitor visit, const LabelWords &before = {}) const;
  void forEachExpansion(llvm::ArrayRef<ast::IndexSpec> indices, Visitor visit, const LabelWords &before = {}) const;

  /// Returns the branch of an `if` that its conditions select, or null.
  template <typename Conditional> auto branchOf(const Conditional &conditional) const {
    for (const auto &branch : conditional.branches)
      if (numberOf(*branch.condition) != 0)
        return branch.body;
    return conditional.otherwise;
  }

  /// Returns the value of the innermost parameter or index with this name, or null.
  const LabelWords *find(llvm::StringRef name) const;

  Bindings bindings;

private:
  std::vector<LabelWords> domainOf(const ast::IndexSpec &index) const;
  int64_t evaluateBinary(const ast::BinaryExpr &e) const;
  LabelWords elementOf(llvm::ArrayRef<LabelWords> labels, int64_t position) const;
  void addRelabelClauses(llvm::ArrayRef<const ast::RelabelClause *> clauses, Renaming &renaming) const;
  int32_t giveUpOnMissingValue() const;

  Definitions *file;
  const ast::Definition *definition;
};

/// Converts bindings to the parameters of an Instance.
Variables variablesOf(const Bindings &bindings);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_PLAINSCOPE_H
