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
  enum class Kind { Variable, Chosen, Quantified, Reference };
  ast::Identifier name;
  std::shared_ptr<ir::Variable> variable = {}; ///< Null if the declaration has an error.
  Kind kind = Kind::Variable;
  /// The constant that the name stands for, if any. In an instance of a quantifier, the index has a `value`, a `label`,
  /// or both for a member of an enumeration. A `const` or a fixed parameter may have a `value` too. For a reference,
  /// `value` is the place that it refers to.
  ir::ExprRef value = {};
  llvm::StringRef label = {};
  bool isConst = false;
  llvm::StringRef tag = {}; ///< If set, the index takes only the values of a union that have this tag.
};

/// The context of the code being checked. A function is checked once for each context in which it is called.
struct CheckContext {
  bool isWithinStep = false, isInOperation = false;
  /// True if a constant condition or a guard may make the code unreachable. A constant index out of bounds and a
  /// constant zero divisor are then not compile errors, but fail at run time.
  bool defersFailures = false;
  bool isInChoose = false;
  bool isInInitializer = false; ///< True in an initializer, where an array's list may omit its last elements.
  bool isUnused = false;        ///< True if the result of the check is discarded.
  bool lacksCaller = false;     ///< True if a function is checked in isolation, so the prefix of its call is unknown.
  ir::NameRef prefix = {};      ///< Within `m.f()`, the prefix `m` of all names.

  bool allowsOld = false, isOld = false;    ///< True in an invariant, and inside `old(…)`, respectively.
  bool allowsHolds = false, isHeld = false; ///< True in a clause of a contract, and inside `holds(…)`, respectively.
  friend bool operator==(const CheckContext &, const CheckContext &) = default;
};

/// The base of the checkers of units. Used directly, it checks a constant, which sees no variables.
class UnitChecker {
public:
  /// Errors other than unknown names go to `diagnostics`.
  UnitChecker(Analyzer &analyzer, DiagnosticEngine &diagnostics) : analyzer(analyzer), diagnostics(diagnostics) {}
  virtual ~UnitChecker() = default;

  /// These two look up the variables and functions declared so far in the component's outermost block.
  virtual const DataSymbol *ownVariable(llvm::StringRef) const { return nullptr; }
  virtual const ast::FunctionStatement *ownFunction(llvm::StringRef) const { return nullptr; }
  virtual ir::ExprRef sharedVariable(const ast::Identifier &name, const CheckContext &checkContext);
  /// Returns the set member that a name would denote if no variable has it.
  virtual std::optional<llvm::StringRef> memberNamed(llvm::StringRef name) const { return analyzer.memberNamed(name); }
  /// Returns true if a path that does not begin with a variable of the unit leads into a component of a system.
  virtual bool isPathIntoComponent(const ast::PathExpr &) const { return false; }
  /// Returns the value of a path that is foreign, or does not begin with a variable.
  virtual ir::ExprRef valueInComponent(const ast::PathExpr &path, ExprChecker &checker);
  /// Reports an unknown name. `what` is "variable" or "array", and `type` is the type of the values that it should
  /// hold.
  virtual void reportUnknown(const ast::Identifier &name, llvm::StringRef what, const ExprChecker &checker,
                             std::optional<DataType> type);
  virtual void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker);
  /// Returns null unless the unit is a component.
  virtual ComponentPorts *ports() { return nullptr; }
  /// Reports an assignment to a path that begins with the name of a component or a prefix.
  virtual void refuseStoreIntoComponent(llvm::SMRange where, llvm::StringRef) { refuseEffect(where); }
  /// Returns true if a variable can be durable although its declaration is a step. Otherwise reports an error.
  virtual bool checkLateDurable(const ast::Identifier &) { return true; }

  /// Returns the function that a callee denotes in the scope of the innermost active function, or null for an
  /// operation.
  const ast::FunctionStatement *functionOf(const ast::LabelElement &callee) const;
  bool isInComponentScope() const {
    return active.empty() || !analyzer.functionOrders.contains(active.back().function);
  }
  /// Checks a called function. `places` are the reference arguments. `prefixes` are the parameters for their indices
  /// and for those of the call's prefix.
  ir::FunctionRef check(const ast::FunctionStatement &function, llvm::SMRange call, const CheckContext &checkContext,
                        std::vector<ir::VariableRef> prefixes = {}, llvm::ArrayRef<ir::ExprRef> places = {});
  /// Returns the variable of a declaration in a block or a function, which is the same for all calls.
  std::shared_ptr<ir::Variable> localVariable(const ast::Identifier &name, DataType type);
  /// Returns the innermost active call that is in the user's code.
  llvm::SMRange innermostUserCall() const;
  /// Reports a statement that a condition or a constant cannot run.
  void refuseEffect(llvm::SMRange where);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics;
  llvm::DenseSet<const ast::LabelElement *>
      polls; ///< The results of ast::nonblockingCallsOf() for each `select` so far.

protected:
  /// Adds the parameters that a function sees to the analyzer's scope.
  virtual void declareParameters(const ast::FunctionStatement &) {}
  /// Clears the cache of checked functions, since each new variable of the component can change their meaning.
  void clearFunctionCache() { checked.clear(); }

  llvm::SetVector<const ast::FunctionStatement *>
      calledFileFunctions; ///< The file-level functions that have been called.

private:
  struct ActiveCall {
    const ast::FunctionStatement *function;
    llvm::SMRange range;
  };
  struct Instance {
    CheckContext checkContext;
    std::vector<const ast::FunctionStatement *>
        operationWrappers; ///< The active functions that are named like operations.
    ir::FunctionRef function;
  };

  bool isActive(const ast::FunctionStatement *function) const;

  std::vector<ActiveCall> active;
  size_t order = analyzer.order, checks = 0;
  std::map<const ast::FunctionStatement *, std::vector<Instance>> checked;
  llvm::DenseMap<const char *, std::shared_ptr<ir::Variable>> locals;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_UNITCHECKER_H
