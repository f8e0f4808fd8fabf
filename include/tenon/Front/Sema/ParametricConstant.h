//===- tenon/Front/Sema/ParametricConstant.h - The result of analysis with a symbolic N -===//
//
// A *family* is a group of processes or threads whose count depends on the symbolic constant N. The analysis models it
// by two *representatives*. In a label, the number of a representative is a reserved word, called a *member index*.
// Labels with member indices are prefixed, renamed, hidden and synchronized like all others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_PARAMETRICCONSTANT_H
#define TENON_FRONT_SEMA_PARAMETRICCONSTANT_H

#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/IR/Passes/ParametricPasses.h"

namespace tenon {

/// Representative 0 or 1 (`side`) of a family whose members are numbered by a parametric range.
struct MemberIndex {
  DataType range;
  unsigned side = 0;
  friend bool operator==(const MemberIndex &, const MemberIndex &) = default;
};

/// An FSP value that may depend on the symbols, or on the state of a process.
struct ParametricValue {
  Value fixed = {};
  ir::ExprRef symbolic = {};          ///< If set, the value is this int, and `fixed` is unused.
  std::optional<DataType> range = {}; ///< Set for an index that takes all values of this parametric range.

  ir::ExprRef number() const { return symbolic ? symbolic : ir::number(fixed.number()); }
};

/// The extra information about a SystemLeaf in a parametric system.
struct ParametricLeaf {
  std::optional<MemberIndex> member = {};
  std::vector<ParametricValue> arguments = {}; ///< For a process, one per parameter.
  /// A component whose single step stores the non-constant initial values, in variables of the same names. The step
  /// fails if a value is undefined or out of range.
  const ComponentModel *initializer = nullptr;
};

struct ParametricConstant {
  // The caller sets these, and the name of the constant in `code`.
  const Model *original = nullptr;
  std::string systemName, propertyName;
  ir::ParametricContext code;

  // The analysis sets the rest.
  /// The flattened system, with the property as a leaf. The last leaf provides shared variables, of which the first is
  /// N.
  SystemModel system;
  std::vector<ParametricLeaf> leaves;
  const ComponentModel *sharedInitializer = nullptr;
  /// The invariant, after the layout pass. Its variables in the second row of leaves are arrays over all members.
  ir::ExprRef invariant;
  llvm::StringMap<MemberIndex> memberIndices;
  std::map<LabelId, llvm::SMRange> expandedLabels; ///< All labels that a ParametricEvaluator has expanded.
  /// Placeholder labels for symbolic values, since a Value cannot be symbolic.
  llvm::DenseMap<LabelId, ir::ExprRef> symbolicValues;

  PathPart pathPartOf(MemberIndex index);
  /// Returns the first member index in a path.
  std::optional<MemberIndex> memberIndexIn(LabelPath path) const;
  Value packed(const ParametricValue &value, LabelTable &labels);
  ParametricValue unpacked(Value value) const;
  /// Runs the passes on an expression. Returns null after an error.
  ir::ExprRef compile(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_PARAMETRICCONSTANT_H
