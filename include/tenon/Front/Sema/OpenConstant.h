//===- tenon/Front/Sema/OpenConstant.h - What the analysis makes of an open constant -===//
//
// In a label, the number of a representative is a word that no source can write. Labels with such *member indices* are
// prefixed, renamed, hidden and synchronized like all others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_OPENCONSTANT_H
#define TENON_FRONT_SEMA_OPENCONSTANT_H

#include "tenon/Front/Sema/Evaluator.h"
#include "tenon/IR/Passes/OpenPasses.h"

namespace tenon {

/// The first or second representative, as the values of an open range number the members.
struct MemberIndex {
  DataType range;
  unsigned side = 0;
  friend bool operator==(const MemberIndex &, const MemberIndex &) = default;
};

/// A value of FSP that may depend on the symbols, or on the state of a process.
struct OpenValue {
  Value fixed = {};
  ir::ExprRef symbolic = {};          ///< If it is set, it is an int, and `fixed` means nothing.
  std::optional<DataType> range = {}; ///< It is an index that takes all values of this open range.

  ir::ExprRef number() const { return symbolic ? symbolic : ir::number(fixed.number()); }
};

/// What an open system knows about a leaf, beside its SystemLeaf.
struct OpenLeaf {
  std::optional<MemberIndex> member = {};
  std::vector<OpenValue> arguments = {}; ///< A process has one for each parameter.
  /// Its one step stores the initial values that are no constants, in variables of the same names. It fails where one
  /// is undefined or does not fit.
  const ComponentModel *initializer = nullptr;
};

struct OpenConstant {
  // The caller sets these, and the name of the constant in `code`.
  const Model *original = nullptr;
  std::string systemName, propertyName;
  ir::OpenContext code;

  // The analysis sets the rest.
  SystemModel system; ///< A property is one of its leaves. The last is a memory whose first variable is N.
  std::vector<OpenLeaf> leaves;
  const ComponentModel *sharedInitializer = nullptr;
  /// These are laid out. Their variables in the second row of leaves are arrays over all members.
  ir::ExprRef invariant;
  llvm::StringMap<MemberIndex> memberIndices;
  std::map<LabelId, llvm::SMRange> writtenLabels; ///< All that an OpenEvaluator has expanded.
  /// A Value cannot be symbolic, so one of these labels stands for it.
  llvm::DenseMap<LabelId, ir::ExprRef> symbolicValues;

  PathPart partFor(MemberIndex index);
  /// The first member index in a path.
  std::optional<MemberIndex> memberIn(LabelPath path) const;
  Value packed(const OpenValue &value, LabelTable &labels);
  OpenValue unpacked(Value value) const;
  /// Runs the passes over an expression. The result is null after an error.
  ir::ExprRef compile(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);
};

} // namespace tenon

#endif // TENON_FRONT_SEMA_OPENCONSTANT_H
