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

/// Identifies one of the two representatives that model a family of N processes. `range` is the range of the members'
/// numbers, which depends on N.
struct MemberIndex {
  DataType range;
  unsigned representativeNumber = 0;
  friend bool operator==(const MemberIndex &, const MemberIndex &) = default;
};

/// An FSP value that may depend on the symbolic N, on a family member's number, or on the state of a process.
struct ParametricValue {
  Value concreteValue = {};
  ir::ExprRef symbolic = {}; ///< If set, the value is this int expression, and `concreteValue` is unused.
  std::optional<DataType> range =
      {}; ///< Set if the value is an index that takes all values of this range, which depends on N.

  ir::ExprRef asIntExpression() const { return symbolic ? symbolic : ir::number(concreteValue.number()); }
};

/// The extra information about a SystemLeaf in a parametric system.
struct ParametricLeaf {
  std::optional<MemberIndex> representative = {};
  std::vector<ParametricValue> arguments = {}; ///< For a process, one per parameter.
  /// A component with one step, which stores the leaf's non-constant initial values into variables named like the
  /// leaf's own. The step fails if a value is undefined or out of range.
  const ComponentModel *initializer = nullptr;
};

struct ParametricConstant {
  // The caller sets these fields, and the name of the symbolic constant in `passContext`.
  const Model *concreteModel = nullptr;
  std::string systemName, propertyName;
  ir::ParametricContext passContext;

  // The analysis sets the rest.
  /// The flattened system, with the property as a leaf. The last leaf provides shared variables, of which the first is
  /// N.
  SystemModel system;
  std::vector<ParametricLeaf> leaves;
  const ComponentModel *sharedInitializer = nullptr;
  /// The invariant, after the layout pass. A variable of leaf `leaves.size() + k` is an array that holds that variable
  /// of leaf k for all members of its family.
  ir::ExprRef invariant;
  llvm::StringMap<MemberIndex> memberIndices;
  std::map<LabelId, llvm::SMRange> expandedLabels; ///< All labels that a ParametricEvaluator has expanded.
  /// Maps placeholder labels to the symbolic values that they encode, since an FSP Value cannot be symbolic.
  llvm::DenseMap<LabelId, ir::ExprRef> symbolicValues;

  PathPart pathPartOf(MemberIndex index);
  /// Returns the family representative that the first member index in a label denotes, or nothing if the label has no
  /// member index.
  std::optional<MemberIndex> memberIndexIn(LabelPath path) const;
  Value encodeAsFspValue(const ParametricValue &value, LabelTable &labels);
  ParametricValue decodeFspValue(Value value) const;
  /// Runs the passes on an expression. Returns null after an error.
  ir::ExprRef runPassesOnExpression(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_PARAMETRICCONSTANT_H
