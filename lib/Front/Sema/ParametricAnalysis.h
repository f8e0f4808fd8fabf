//===- ParametricAnalysis.h - Analyzing one system with a symbolic N ------===//
//
// This class runs an Analyzer over the definitions that the system needs, and the checkers call it wherever a symbol
// may occur. Everywhere else, a name that depends on N has no value, so using it is an error.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H
#define TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H

#include "ConditionChecker.h"
#include "ExprChecker.h"

#include "tenon/Front/Sema/ParametricEvaluator.h"

namespace tenon {

/// Returns the roots and the definitions that they name, transitively, in source order (ParametricSlice.cpp).
std::vector<const ast::Definition *> neededDefinitions(llvm::ArrayRef<const ast::Definition *> all,
                                                       llvm::function_ref<bool(const ast::Definition &)> isRoot);

/// Returns the range of a step that may send or receive more than once, or an invalid range (ParametricBuffers.cpp).
llvm::SMRange stepWithSeveralMessages(llvm::ArrayRef<const ast::Definition *> all);

/// The state of a component while it is checked and compiled for one leaf.
struct ParametricInstance {
  std::optional<MemberIndex> member = {};
  const ir::SpawnSite *site = nullptr;
  ir::ExprRef position = {}; ///< Its position among the threads of its site.
  ir::ParametricUnit unit = {};
  std::vector<ir::StmtRef> initial = {}, restart = {}; ///< The statements that store the non-constant initial values.
  bool hasUnknownInitialValue = false; ///< True if an initializer may or may not be constant in the model.
};

class ParametricAnalysis {
public:
  ParametricAnalysis(const SemaOptions &options, DiagnosticEngine &diagnostics)
      : result(*options.parametricConstant), analyzer(options, diagnostics) {
    analyzer.parametric = this;
  }
  ~ParametricAnalysis() { analyzer.parametric = nullptr; }

  // ParametricAnalysis.cpp
  std::unique_ptr<Model> run(llvm::ArrayRef<const ast::SourceFile *> files);
  void declineDependent(llvm::SMRange range, const llvm::Twine &what) const;
  /// Returns the index of the first representative, if the names of members continue with a member index after this
  /// path, and `number` may be that of a member.
  std::optional<PathPart> memberIndexAfter(LabelPath path, const ir::Expr &number) const;
  /// Maps a value of the first representative, which may be null, to the same value of the member with this number.
  ir::ExprRef generalizeToMember(const ir::ExprRef &value, PathPart first, const ir::ExprRef &number);

  // ParametricDefinitions.cpp. Each of these returns nothing if no symbol is involved.
  ir::ExprRef valueNamed(llvm::StringRef name, const Analyzer &place) const;
  ir::ExprRef spanNamed(llvm::StringRef name) const { return spans.lookup(name); }
  const SetPattern *setNamed(llvm::StringRef name) const { return sets.lookup(name); }
  std::optional<DataType> rangeNamed(llvm::StringRef name) const;
  /// Returns a named range as the set of its values.
  ir::ExprRef membersOf(const ast::NameExpr &name) const;
  bool resolveNamedIndex(const ast::NameExpr &name, IndexPattern &pattern);
  std::optional<DataType> rangeOf(const ast::TypeName &type, ExprChecker &checker);
  std::optional<DataType> indexOfSize(const ast::Expr &size, ExprChecker &checker);
  std::optional<DataType> setOf(DataType member, const ast::TypeName &written, ExprChecker &checker);

  /// Expands a label to the channels that it declares. Returns false after an error.
  bool expandChannels(const ast::LabelElement &name, std::vector<LabelId> &channels);
  /// Wraps a symbolic value in an expression that only a ParametricEvaluator can evaluate.
  const Expression *expressionOf(const ir::ExprRef &value, llvm::SMRange range);
  Value defaultOf(const ast::Identifier &parameter, const Expression &written, std::optional<Value> overridden);
  /// Returns the position of an index in an array over `own`. A shared channel may be `declared` with fewer indices.
  static ir::ExprRef positionIn(DataType own, DataType declared, const ir::ExprRef &index);

  // ParametricInstances.cpp. The first three return true if the checker has nothing more to do.
  bool bindParameter(DataSymbol &symbol, Value argument, ComponentModel &component);
  bool initializeOwn(const std::shared_ptr<ir::Variable> &variable, const ir::ExprRef &value, bool &isAtBeginning);
  bool initializeShared(const ir::VariableRef &variable, const ir::ExprRef &value);
  /// Returns true if a value that depends on the symbols is a constant of this type for all their values.
  static bool fitsForAllSizes(const ir::Expr &value, DataType type);
  void completeUnit(ir::Unit &unit, llvm::ArrayRef<ir::VariableRef> parameters, llvm::SMRange range);
  bool runPasses(ir::Unit &unit, const ir::PassContext &context);
  /// Both functions return null after an error. initializerOf() also does so if there are no statements.
  const ComponentModel *instantiate(llvm::StringRef name, llvm::ArrayRef<Value> arguments, ParametricInstance &wanted);
  const ComponentModel *initializerOf(llvm::ArrayRef<ir::StmtRef> statements);

  ParametricConstant &result;
  Analyzer analyzer;
  LabelTable &labels = *analyzer.model->labels;
  ParametricEvaluator evaluator{result, labels, analyzer.evaluator};
  llvm::StringSet<> unnumberedComponents; ///< The components whose threads have no reliable numbering.

private:
  // ParametricAnalysis.cpp
  void defineAll(llvm::ArrayRef<const ast::Definition *> definitions);
  void addMemory(llvm::ArrayRef<ast::Identifier> read);
  void bindInvariant(llvm::ArrayRef<const ast::Definition *> definitions);

  // ParametricDefinitions.cpp
  void define(const ast::Definition &definition);

  void defineConstant(const ast::ConstDefinition &definition);
  void defineRange(const ast::RangeDefinition &definition);
  void defineSet(const ast::SetDefinition &definition);
  ir::ExprRef evaluateFspNumber(const ast::Expr &e);

  // ParametricSlice.cpp
  bool namesSymbol(const ast::Definition &definition) const;

  // ParametricFlattener.cpp
  void flatten(llvm::ArrayRef<std::string> parts);

  llvm::StringSet<> dependentNames; ///< The names of the constants, ranges, sets and macros that may depend on N.
  llvm::StringMap<ir::ExprRef> spans;
  llvm::StringMap<const SetPattern *> sets;
  std::vector<ir::StmtRef> sharedInitial; ///< Initializes shared variables, and tests the constants that may fail.
  ParametricInstance *instance = nullptr;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H
