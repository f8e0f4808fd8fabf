//===- UnitChecker.h - What the bodies of one unit have in common ---------===//
//
// Checking turns the syntax tree into the IR, node for node. It resolves names, gives types and reports mistakes, and
// leaves all lowering to the passes. A unit is a component with values for its parameters, a condition, or a constant.
//
// Throughout the checkers, null means that a mistake has been reported.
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
  std::shared_ptr<ir::Variable> variable = {}; ///< It is null if the declaration has an error.
  Kind kind = Kind::Variable;
  /// In an instance of a quantifier, the index is a constant, a label, or both for the member of an enumeration.
  /// A `const` and a fixed parameter may have a constant here, and a reference has the place that it stands for.
  ir::ExprRef value = {};
  llvm::StringRef label = {};
  bool isConst = false;
  llvm::StringRef tag = {}; ///< Its index takes only the values of a union that have this tag.
};

/// What the code around a place allows. A function is checked once for each situation that it is called in.
struct Situation {
  bool isWithinStep = false, isInOperation = false;
  /// A constant index outside of its array and a constant divisor of zero are no errors here, but fail if they run. A
  /// constant condition rules the code out, or a guard may do so.
  bool defersFailures = false;
  bool isInChoose = false;
  bool isInInitializer = false; ///< The list for an array may leave out its last elements.
  bool isUnused = false;        ///< The result of the check is dropped.
  bool lacksCaller = false;     ///< A function is checked by itself, so the prefix of its call is unknown.
  ir::NameRef prefix = {};      ///< Within `m.f()`, all names begin with it.

  bool allowsOld = false, isOld = false;    ///< It is a part of an invariant; it stands within `old(…)`.
  bool allowsHolds = false, isHeld = false; ///< It is a clause of a contract; it stands within `holds(…)`.
  friend bool operator==(const Situation &, const Situation &) = default;
};

/// By itself, this is the unit of a constant, which sees no variables.
class UnitChecker {
public:
  /// Mistakes other than unknown names go to `diagnostics`.
  UnitChecker(Analyzer &analyzer, DiagnosticEngine &diagnostics) : analyzer(analyzer), diagnostics(diagnostics) {}
  virtual ~UnitChecker() = default;

  /// The variables and functions of the component's outermost block, as far as they are declared.
  virtual const DataSymbol *ownVariable(llvm::StringRef) const { return nullptr; }
  virtual const ast::FunctionStatement *ownFunction(llvm::StringRef) const { return nullptr; }
  virtual ir::ExprRef sharedVariable(const ast::Identifier &name, const Situation &situation);
  /// The member of a set that a name without a variable would mean.
  virtual std::optional<llvm::StringRef> memberNamed(llvm::StringRef name) const { return analyzer.memberNamed(name); }
  /// Whether a path that begins with no variable of the unit's code leads into a component of a system.
  virtual bool isForeign(const ast::PathExpr &) const { return false; }
  /// The value of a path that begins with no variable, or is foreign.
  virtual ir::ExprRef foreignValue(const ast::PathExpr &path, ExprChecker &checker);
  /// `what` is "variable" or "array", and `type` that of the values which it should hold.
  virtual void reportUnknown(const ast::Identifier &name, llvm::StringRef what, const ExprChecker &checker,
                             std::optional<DataType> type);
  virtual void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker);
  /// It is null unless the unit is a component.
  virtual ComponentPorts *ports() { return nullptr; }
  /// Reports an assignment to a path that begins with the name of a component or a prefix.
  virtual void refuseForeignChange(llvm::SMRange where, llvm::StringRef) { refuseEffect(where); }
  /// Whether a variable can be durable although its declaration is a step. If not, it says so.
  virtual bool allowsLateDurable(const ast::Identifier &) { return true; }

  /// The function that a callee means where the innermost active function stands. It is null for an operation.
  const ast::FunctionStatement *functionOf(const ast::LabelElement &callee) const;
  bool seesComponent() const { return active.empty() || !analyzer.functionOrders.contains(active.back().function); }
  /// `places` are the arguments by reference. Their indices and those of the call's prefix are passed as `prefixes`.
  ir::FunctionRef check(const ast::FunctionStatement &function, llvm::SMRange call, const Situation &situation,
                        std::vector<ir::VariableRef> prefixes = {}, llvm::ArrayRef<ir::ExprRef> places = {});
  /// The variable of a declaration in a block or a function, which is the same for all calls.
  std::shared_ptr<ir::Variable> localVariable(const ast::Identifier &name, DataType type);
  /// The innermost call at work that the user has written.
  llvm::SMRange writtenCall() const;
  /// Reports a statement that a condition or a constant cannot run.
  void refuseEffect(llvm::SMRange where);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics;
  llvm::DenseSet<const ast::LabelElement *> polls; ///< The ast::pollsOf() each `select` so far.

protected:
  /// Puts the parameters into the analyzer's scope that a function sees.
  virtual void declareParameters(const ast::FunctionStatement &) {}
  /// What the functions mean changes with each variable of the component.
  void forgetFunctions() { checked.clear(); }

  llvm::SetVector<const ast::FunctionStatement *> borrowed; ///< The functions of the file that have been called.

private:
  struct ActiveCall {
    const ast::FunctionStatement *function;
    llvm::SMRange range;
  };
  struct Instance {
    Situation situation;
    std::vector<const ast::FunctionStatement *> wrappers; ///< The active functions that are named like operations.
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
