//===- UnitChecker.h - The state shared by the bodies of one unit ---------===//
//
// Checking translates the syntax tree to the IR, node for node. It resolves names, assigns types and reports errors,
// and leaves all lowering to the passes. A *unit* is a component with values for its parameters, a condition, or a
// constant.
//
// Throughout the checkers, null means that an error has been reported.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_UNITCHECKER_H
#define TENON_LIB_FRONT_SEMA_UNITCHECKER_H

#include "Analyzer.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/SetVector.h"

#include <map>

namespace tenon {

class ComponentPorts;
class ExprChecker;

/// A name in scope.
struct DataSymbol {
  enum class Kind { Variable, ChooseIndex, QuantifierIndex, Reference };
  ast::Identifier name;
  std::shared_ptr<ir::Variable> variable = {}; ///< Null if the declaration has an error.
  Kind kind = Kind::Variable;
  /// The constant that replaces each use of the name, if any. In an expanded quantifier, the index has a `value`, a
  /// `label`, or both for a member of an enumeration. A `const` or a parameter with a constant argument may have a
  /// `value` too. For a reference parameter, `value` is the place that it refers to.
  ir::ExprRef value = {};
  llvm::StringRef label = {};
  bool isConst = false;
  llvm::StringRef requiredUnionTag = {}; ///< If set, the index takes only the values of a union that have this tag.
};

/// The context of the code being checked. A function is checked once for each context in which it is called.
struct CheckContext {
  bool isWithinStep = false, isInOperation = false;
  /// True if a constant condition or a guard may make the code unreachable. A constant index out of bounds and a
  /// constant zero divisor are then not compile errors, but fail at run time.
  bool defersFailuresToRunTime = false;
  /// True in the body of a `choose`, and in a component with a constant argument for a typed parameter. Warnings about
  /// constant values and unreachable code are then suppressed.
  bool mayDependOnChosenValue = false;
  bool isInInitializer = false;   ///< True in an initializer, where an array's list may omit its last elements.
  bool isResultDiscarded = false; ///< True if the result of the check is discarded.
  bool isCheckedWithoutCaller =
      false; ///< True if a function is checked by itself, so that a prefix such as `m` in the call `m.f()` is unknown.
  ir::NameRef callPrefix =
      {}; ///< Inside a function that is called as `m.f()`, the prefix `m`, which all its labels get.

  bool allowsOldCalls = false,
       isInsideOldCall =
           false; ///< Whether `old(…)` may be used, as in an invariant, and whether the code is inside it.
  bool allowsHoldsCalls = false,
       isInsideHoldsCall =
           false; ///< Whether `holds(…)` may be used, as in a contract's condition, and whether the code is inside it.
  friend bool operator==(const CheckContext &, const CheckContext &) = default;
};

/// The base class for type-checking one component, condition or constant. The base class itself checks a constant
/// expression, which sees no variables.
class UnitChecker {
public:
  /// Errors other than unknown names go to `diagnostics`.
  UnitChecker(Analyzer &analyzer, DiagnosticEngine &diagnostics) : analyzer(analyzer), diagnostics(diagnostics) {}
  virtual ~UnitChecker() = default;

  /// ownVariable() and ownFunction() look up a name among those declared so far in the component's outermost block.
  virtual const DataSymbol *ownVariable(llvm::StringRef) const { return nullptr; }
  virtual const ast::FunctionStatement *ownFunction(llvm::StringRef) const { return nullptr; }
  virtual ir::ExprRef useSharedVariable(const ast::Identifier &name, const CheckContext &checkContext);
  /// Returns the set member that a name would denote if no variable has it.
  virtual std::optional<llvm::StringRef> setMemberNamed(llvm::StringRef name) const {
    return analyzer.setMemberNamed(name);
  }
  /// Returns true if a path such as `a.x`, whose first name is no local variable, denotes a component's variable rather
  /// than a part of a shared variable.
  virtual bool isPathIntoComponent(const ast::PathExpr &) const { return false; }
  /// Checks a path such as `Client.x` that leads into a component, or whose first name is not a variable. Returns its
  /// value, or null after an error.
  virtual ir::ExprRef checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &checker);
  /// Reports an unknown name. `what` is "variable" or "array", and `type` is the type of the values that it should
  /// hold.
  virtual void reportUnknown(const ast::Identifier &name, llvm::StringRef what, const ExprChecker &checker,
                             std::optional<DataType> type);
  virtual void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker);
  /// Returns the table of the component's actions, channels and calls, or null if a condition or a constant is being
  /// checked.
  virtual ComponentPorts *ports() { return nullptr; }
  /// Reports an assignment to a path that begins with the name of a component or a prefix.
  virtual void refuseStoreIntoComponent(llvm::SMRange where, llvm::StringRef) { refuseSideEffect(where); }
  /// Checks a `durable` variable whose declaration is executed as a step, rather than giving an initial value. Reports
  /// an error and returns false if a restart would run the declaration again.
  virtual bool checkDurableAfterFirstStep(const ast::Identifier &) { return true; }

  /// Returns the function that a callee denotes at the current point of the check. Returns null for an operation or an
  /// unknown name.
  const ast::FunctionStatement *resolveFunction(const ast::LabelElement &callee) const;
  bool isInComponentScope() const {
    return activeCalls.empty() || !analyzer.sourceOrderOfFunction.contains(activeCalls.back().function);
  }
  /// Checks the body of a called function. `places` are the reference arguments. `prefixes` are extra parameters, which
  /// pass the non-constant indices in those arguments and in the call's prefix, such as `i` in `m[i].f()`.
  ir::FunctionRef checkCalledFunction(const ast::FunctionStatement &function, llvm::SMRange call,
                                      const CheckContext &checkContext, std::vector<ir::VariableRef> prefixes = {},
                                      llvm::ArrayRef<ir::ExprRef> places = {});
  /// Returns the IR variable for a local declaration. All calls of a function get the same variable, as long as its
  /// type is the same.
  std::shared_ptr<ir::Variable> localVariable(const ast::Identifier &name, DataType type);
  /// Returns the source range of the innermost call being checked that is outside the library, or an invalid range.
  llvm::SMRange innermostUserCall() const;
  /// Reports a statement with a side effect in a function that a condition or a constant calls.
  void refuseSideEffect(llvm::SMRange where);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics;
  llvm::DenseSet<const ast::LabelElement *> nonblockingCalls; ///< The callees of the nonblocking calls in each `select`
                                                              ///< checked so far (ast::nonblockingCallsOf()).

protected:
  /// Adds the parameters that a function sees to the analyzer's scope.
  virtual void declareParameters(const ast::FunctionStatement &) {}
  /// Clears the cache of checked functions, since each new variable of the component can change their meaning.
  void clearFunctionCache() { checkedFunctionCache.clear(); }

  llvm::SetVector<const ast::FunctionStatement *>
      calledFileFunctions; ///< The file-level functions that have been called.

private:
  struct ActiveCall {
    const ast::FunctionStatement *function;
    llvm::SMRange range;
  };
  struct CheckedFunction {
    CheckContext checkContext;
    std::vector<const ast::FunctionStatement *>
        callersNamedLikeOperations; ///< The functions on the call stack that have the name of an operation. Inside
                                    ///< them, that name means the operation.
    ir::FunctionRef function;
  };

  bool isActive(const ast::FunctionStatement *function) const;

  std::vector<ActiveCall> activeCalls;
  size_t unitSourceOrder = analyzer.currentSourceOrder, functionCheckCount = 0;
  std::map<const ast::FunctionStatement *, std::vector<CheckedFunction>> checkedFunctionCache;
  llvm::DenseMap<const char *, std::shared_ptr<ir::Variable>> localVariableByPosition;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNITCHECKER_H
