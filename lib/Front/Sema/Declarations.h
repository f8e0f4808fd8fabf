//===- Declarations.h - What the top level of a model declares ------------===//

#ifndef TENON_LIB_FRONT_SEMA_DECLARATIONS_H
#define TENON_LIB_FRONT_SEMA_DECLARATIONS_H

#include "SharedVariables.h"

#include "tenon/Front/Sema/Model.h"
#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"

namespace tenon {

class ParametricAnalysis;

/// The file-level constants, types, functions and shared variables that expressions can name. They outlive the
/// analysis, because a condition is checked again for each system.
struct Declarations {
  /// A constant, range, set or record. It is visible only to later definitions, which have a higher `sourceOrder`.
  struct Entry {
    llvm::SMRange range;
    size_t sourceOrder = 0;
    bool isValid = false;            ///< True if the definition was evaluated without errors.
    bool hasExactArithmetic = false; ///< True for a typed constant or a `#define`, whose numbers do not wrap around.
    Value fspValue;
    int32_t low = 0, high = 0;
    llvm::ArrayRef<LabelId> memberLabels; ///< The members of a set, or of a range with gaps.
    DataType type;                        ///< The type of a record, a `typedef`, a constant, or a nonempty range.
    /// A constant's value in component code. Null if components can use `fspValue`, as for a 32-bit int. If FSP cannot
    /// represent the number, `fspValue` is a label with the number's text.
    ir::ExprRef typedValue;
  };
  struct Macro {
    const Expression *body;
    size_t parameterCount;
    Slot slotCount;
    uint64_t expandedLength; ///< The number of characters in the macro's text, with all calls expanded.
  };

  /// The definitions by name. Every `typedef` is in `records`. A `typedef` for a range or an enumeration is also in
  /// `ranges` or `sets`.
  llvm::StringMap<Entry> constants, ranges, sets, records;
  llvm::StringSet<> typedefNames;
  llvm::StringMap<const ast::FunctionStatement *> functions; ///< The functions outside of components.
  llvm::DenseMap<const ast::FunctionStatement *, size_t> sourceOrderOfFunction;
  SharedDeclarations shared;
  /// The names that occur in `bound` conditions and in the functions that these call. Only variables with these names
  /// may leave their ranges within a step (Passes/Stretching.h).
  llvm::StringSet<> namesUsedInBounds;
  llvm::StringMap<llvm::SMRange> macroNames;
  llvm::StringMap<Macro> macros;            ///< The macros defined so far.
  ParametricAnalysis *parametric = nullptr; ///< Set during an analysis with a symbolic N.
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_DECLARATIONS_H
