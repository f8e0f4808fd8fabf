//===- ParametricAnalysis.h - Analyzing one system with a symbolic N ------===//
//
// ParametricAnalysis runs an Analyzer over the definitions that the system needs, with one constant, N, left symbolic.
// The checkers call back into it wherever they support a value that depends on N. Everywhere else, such a name has no
// value, so using it is an error.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H
#define TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H

#include "ConditionChecker.h"
#include "ExprChecker.h"

#include "tenon/Front/Sema/ParametricEvaluator.h"

namespace tenon {

/// Returns the definitions that satisfy `isRoot` and all that they name, transitively, in source order
/// (ParametricSlice.cpp).
std::vector<const ast::Definition *> neededDefinitions(llvm::ArrayRef<const ast::Definition *> all,
                                                       llvm::function_ref<bool(const ast::Definition &)> isRoot);

/// Returns the range of a step that may send or receive more than once, or an invalid range (ParametricBuffers.cpp).
llvm::SMRange stepWithSeveralMessages(llvm::ArrayRef<const ast::Definition *> all);

/// The state for checking and compiling one instance of a component with a symbolic N.
struct ParametricInstance {
  std::optional<MemberIndex> representative = {};
  const ir::SpawnSite *spawnSite = nullptr;
  ir::ExprRef positionInSpawnSite = {}; ///< The thread's index among those that its `spawn` statement starts.
  ir::ParametricUnit unit = {};
  std::vector<ir::StmtRef> initialStores = {},
                           storesOnRestart = {}; ///< The statements that store the non-constant initial values.
  bool hasUnknownInitialValue =
      false; ///< True if it is unknown whether some initializer is a constant in the model with a concrete N.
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
  void declineAsDependentOnN(llvm::SMRange range, const llvm::Twine &what) const;
  /// If `path` names a family of N leaves, as `Worker` does in `Worker[i].x`, and `number` may be the index of a
  /// member, returns the label part that numbers the family's first representative.
  std::optional<PathPart> memberIndexAfter(LabelPath path, const ir::Expr &number) const;
  /// Rewrites a value over the variables of a family's first representative, so that it reads those of the member with
  /// this `number`. Returns null if `value` is null.
  ir::ExprRef valueForFamilyMember(const ir::ExprRef &value, PathPart first, const ir::ExprRef &number);

  // ParametricDefinitions.cpp. Each of these returns null or nothing unless its argument depends on N.
  ir::ExprRef symbolicValueNamed(llvm::StringRef name, const Analyzer &place) const;
  ir::ExprRef symbolicBoundsNamed(llvm::StringRef name) const { return symbolicBoundsByName.lookup(name); }
  const SetPattern *setNamed(llvm::StringRef name) const { return symbolicSetsByName.lookup(name); }
  std::optional<DataType> rangeNamed(llvm::StringRef name) const;
  /// Returns the set of all values of a named range that depends on N, or null for any other name.
  ir::ExprRef rangeAsSetOfValues(const ast::NameExpr &name) const;
  bool resolveNamedIndex(const ast::NameExpr &name, IndexPattern &pattern);
  std::optional<DataType> parametricRangeType(const ast::TypeName &type, ExprChecker &checker);
  std::optional<DataType> indexTypeOfArraySize(const ast::Expr &size, ExprChecker &checker);
  std::optional<DataType> parametricSetType(DataType member, const ast::TypeName &written, ExprChecker &checker);

  /// Expands a label to the channels that it declares. Returns false after an error.
  bool expandChannels(const ast::LabelElement &name, std::vector<LabelId> &channels);
  /// Wraps a symbolic value in an expression that only a ParametricEvaluator can evaluate.
  const Expression *wrapAsFspExpression(const ir::ExprRef &value, llvm::SMRange range);
  Value defaultValueOfParameter(const ast::Identifier &parameter, const Expression &written,
                                std::optional<Value> overridden);
  /// Returns the zero-based position of an index in an array whose index type is `own`. For a shared channel, the
  /// `declared` range may be smaller than `own`, and an index outside it fails.
  static ir::ExprRef arrayPositionOfIndex(DataType own, DataType declared, const ir::ExprRef &index);

  // ParametricInstances.cpp. The first three return true if they have handled the variable, so that the caller must
  // not.
  bool bindParameter(DataSymbol &symbol, Value argument, ComponentModel &component);
  bool initializeOwnVariable(const std::shared_ptr<ir::Variable> &variable, const ir::ExprRef &value,
                             bool &isAtBeginning);
  bool initializeSharedVariable(const ir::VariableRef &variable, const ir::ExprRef &value);
  /// Returns true if a value depends only on N and other symbolic constants, never fails, and is within the type's
  /// range for all their values.
  static bool fitsForAllSizes(const ir::Expr &value, DataType type);
  void addSpawnLinksAndRestartCode(ir::Unit &unit, llvm::ArrayRef<ir::VariableRef> parameters, llvm::SMRange range);
  bool runPasses(ir::Unit &unit, const ir::PassContext &context);
  /// instantiate() compiles a component for one leaf, and compileInitializerComponent() compiles statements into a
  /// component with one step. Both return null after an error, and the latter also if there are no statements.
  const ComponentModel *instantiate(llvm::StringRef name, llvm::ArrayRef<Value> arguments, ParametricInstance &wanted);
  const ComponentModel *compileInitializerComponent(llvm::ArrayRef<ir::StmtRef> statements);

  ParametricConstant &result;
  Analyzer analyzer;
  LabelTable &labels = *analyzer.model->labels;
  ParametricEvaluator evaluator{result, labels, analyzer.evaluator};
  llvm::StringSet<> unnumberedComponents; ///< The components whose threads cannot be numbered as in the concrete model,
                                          ///< so that an invariant must not name `Worker[i]`.

private:
  // ParametricAnalysis.cpp
  void defineAll(llvm::ArrayRef<const ast::Definition *> definitions);
  void addProviderOfNAndShared(llvm::ArrayRef<ast::Identifier> read);
  void bindInvariant(llvm::ArrayRef<const ast::Definition *> definitions);

  // ParametricDefinitions.cpp
  void define(const ast::Definition &definition);

  void defineConstant(const ast::ConstDefinition &definition);
  void defineRange(const ast::RangeDefinition &definition);
  void defineSet(const ast::SetDefinition &definition);
  ir::ExprRef evaluateFspNumber(const ast::Expr &e);

  // ParametricSlice.cpp
  bool mayDependOnN(const ast::Definition &definition) const;

  // ParametricFlattener.cpp
  void flatten(llvm::ArrayRef<std::string> parts);

  llvm::StringSet<> namesDependingOnN; ///< The names of the constants, ranges, sets and macros that may depend on N.
  llvm::StringMap<ir::ExprRef> symbolicBoundsByName;
  llvm::StringMap<const SetPattern *> symbolicSetsByName;
  std::vector<ir::StmtRef> sharedInitialStores; ///< The statements that initialize shared variables, and that evaluate
                                                ///< the constants which may fail or be out of range.
  ParametricInstance *currentInstance = nullptr;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_PARAMETRICANALYSIS_H
