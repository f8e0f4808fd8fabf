//===- UseFinder.h - The alphabet of a component --------------------------===//
//
// A component's alphabet has the labels of all its code, including dead code, with each call inlined (Uses.cpp). An
// index that depends on variables contributes all values within the bounds that their types imply (Bounds.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_USEFINDER_H
#define TENON_LIB_CHECK_REFERENCE_USEFINDER_H

#include "Machine.h"

namespace tenon::reference {

class Machine::UseFinder {
public:
  /// `machine` is used only to look up names and evaluate constants. It never takes a step.
  explicit UseFinder(Machine machine) : machine(std::move(machine)), file(this->machine.file()) {}

  MentionedNames run(const ast::LabelSet *extension);
  /// Returns the values that the types allow for the variable of a quantifier or `choose`, or
  /// Domain::unknown() if there are too many.
  Domain domainByTypes(const ast::IndexSpec &index);

private:
  using Bounds = std::optional<std::pair<Integer, Integer>>;
  using Labels = std::vector<LabelWords>;

  // The traversal of the syntax tree (Uses.cpp).
  void withNewScope(llvm::function_ref<void()> visit);
  void declare(Variable variable) { machine.thread.frames.back().locals.push_back(std::move(variable)); }
  void forEachExpansion(llvm::ArrayRef<ast::IndexSpec> indices, Variable::Lifetime lifetime,
                        llvm::function_ref<bool()> visit);
  void forEachExpansion(llvm::ArrayRef<ast::LabelPart> parts, Labels labels,
                        llvm::function_ref<void(const Labels &)> visit, bool isChannel = false);
  void visit(const ast::ProcessBody *body);
  void visit(llvm::ArrayRef<const ast::Action *> actions, const ast::ProcessBody *body);
  void visit(const ast::Statement *statement);
  void visitBlock(llvm::ArrayRef<const ast::Statement *> items);
  void visitChildren(const ast::Statement &statement);
  void visit(const ast::SynchronizedStatement &locked);
  void visit(const ast::Declaration &declaration);
  void visit(
      const ast::SimpleStatement &simple, llvm::function_ref<void()> then = [] {});
  void visit(const ast::Expr *e);
  void visitIndices(const ast::LabelElement &label);
  void visitLvalue(const ast::LabelElement &place);
  void recordSharedVariableUse(llvm::StringRef name);
  void addLabel(ast::SimpleStatement::Kind kind, const LabelWords &label, bool isComputed);
  void addOperationCalls(llvm::ArrayRef<ast::LabelPart> provider, llvm::StringRef operation);
  void visitCall(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments,
                 std::vector<Bounds> *results = nullptr);
  void visitBody(const ast::FunctionStatement &function, Variables parameters);

  // Interval analysis of index expressions (Bounds.cpp).
  std::vector<Datum> valuesOf(const ast::Expr &index, bool isChannel);
  Bounds boundsOf(const ast::Expr &e);
  static Bounds boundsOf(ast::BinaryOperator op, const Bounds &left, const Bounds &right);
  static Bounds boundsOfPowers(const Bounds &base, const Bounds &exponent);
  static Bounds boundsOfBitwise(ast::BinaryOperator op, const Bounds &left, const Bounds &right);
  const Type *typeOf(const ast::Expr &e);
  bool tryExpandMacro(const ast::CallExpr &call, llvm::function_ref<void(const ast::Expr &)> visit);
  void updateBoundsOnAssignment(const ast::SimpleStatement &assignment);
  Bounds boundsOf(const ast::CallExpr &e);
  Bounds boundsOf(const ast::QuantifierExpr &e);
  static Bounds hull(llvm::ArrayRef<Bounds> all);
  static Variable variableWithUnknownValue(const ast::Identifier &name, const Type &type);
  Variable boundedVariable(const ast::Expr &e, const ast::Identifier &name, const Type &type);
  bool mayFail(const ast::Expr &e);
  bool isStableDuringCall(const ast::Expr &e, const Effects &during);

  Machine machine;
  Definitions &file;
  MentionedNames foundNames;
  Labels prefixes{LabelWords()}; ///< The possible prefixes of the innermost call, such as `m` in `m.f()`.
  bool isAtomic = false;
  bool isInPureFunction = false; ///< True if the innermost called function is just an expression over its parameters.
                                 /// While the interval of a call's result is computed, collects the interval of each
                                 /// `return` value. Otherwise null.
  std::vector<Bounds> *returnBounds = nullptr;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_USEFINDER_H
