//===- AstBuilder.h - ANTLR's rule contexts to the AST --------------------===//
//
// Also refuses what the grammar admits and the language does not. The parser builds
// no tree of tokens: rules are found through the labels of the grammar.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_FRONT_SYNTAX_ASTBUILDER_H
#define TENON_LIB_FRONT_SYNTAX_ASTBUILDER_H

#include "TenonParser.h"
#include "TokenBuffer.h"

#include "tenon/Front/Syntax/Ast.h"

#include "llvm/ADT/SmallVector.h"

namespace tenon {

class AstBuilder {
public:
  AstBuilder(TokenBuffer &buffer, ast::AstContext &astContext, DiagnosticEngine &diagnosticEngine)
      : tokens(buffer), context(astContext), diagnostics(diagnosticEngine) {}

  using Definitions = llvm::SmallVector<ast::Definition *, 1>;
  /// There is one for each name that the text defines.
  Definitions definitions(grammar::TenonParser::DefinitionContext *rule);
  const ast::LabelSet *bracedLabelSet(grammar::TenonParser::BracesContext *rule);

private:
  using P = grammar::TenonParser;

  // Definitions.
  ast::Definition *singleDefinition(P::DefinitionContext *rule);
  ast::Definition *constDefinition(P::ConstDefinitionContext *rule);
  ast::Definition *rangeDefinition(P::RangeDefinitionContext *rule);
  ast::Definition *setDefinition(P::SetDefinitionContext *rule);
  ast::Definition *modelDefinition(P::ModelDefinitionContext *rule);
  ast::Definition *progressDefinition(P::ProgressDefinitionContext *rule);
  ast::Definition *animationDefinition(P::AnimationDefinitionContext *rule);
  ast::Definition *fluentDefinition(P::FluentDefinitionContext *rule);
  ast::Definition *formulaDefinition(P::FormulaDefinitionContext *rule);
  ast::Definition *goalDefinition(P::GoalDefinitionContext *rule);
  llvm::ArrayRef<ast::GoalDefinition::Clause> contractClauses(const P::GoalDefinitionContext &rule, size_t word);
  void setReachTarget(P::ReachTargetContext *rule, ast::GoalDefinition &goal);
  ast::Definition *macroDefinition(P::MacroDefinitionContext *rule);
  ast::Definition *specDefinition(P::SpecDefinitionContext *rule);
  llvm::ArrayRef<ast::Identifier> identifiers(const std::vector<antlr4::Token *> &names);
  llvm::ArrayRef<ast::Parameter> parameters(P::ParametersContext *rule);
  std::optional<ast::HidingClause> hidingClause(P::HidingContext *rule);

  // Channels, components, statements.
  ast::Definition *channelDefinition(P::ChannelDefinitionContext *rule);
  ast::Definition *componentDefinition(P::ComponentDefinitionContext *rule);
  ast::Formal formal(P::FormalContext *rule);
  void detachArraySizes(P::DataTypeContext *type);
  ast::TypeName dataType(P::DataTypeContext *rule);
  ast::Declaration declaration(P::DeclarationContext *rule);
  ast::Definition *sharedDefinition(P::SharedDefinitionContext *rule, llvm::SMRange whole);
  ast::Declarator declarator(P::DeclaratorContext *rule);
  const ast::BlockStatement *block(P::BlockContext *rule);
  llvm::ArrayRef<const ast::Statement *> statements(const std::vector<P::StatementContext *> &rules);
  const ast::Statement *statement(P::StatementContext *rule);
  template <typename FunctionRule> const ast::FunctionStatement *function(FunctionRule *rule);
  void checkFunction(const ast::FunctionStatement &function, bool isOfFile);
  const ast::Statement *ifStatement(P::StatementContext *rule);
  const ast::Statement *namedStep(P::StatementContext *rule);
  const ast::Statement *whenStatement(P::StatementContext *rule);
  const ast::Expr *implication(const ast::Expr *premise, llvm::SMRange sign, const ast::Expr *consequence);
  void setRefinementMapping(P::GoalDefinitionContext *rule, ast::GoalDefinition &goal);
  const ast::Statement *keywordStatement(P::StatementContext *rule);
  const ast::Statement *loop(P::StatementContext *rule);
  const ast::Statement *synchronizedStatement(P::StatementContext *rule);
  ast::SimpleStatement simpleStatement(P::SimpleStatementContext *rule);
  const ast::Action *action(P::OperationContext *rule);
  const ast::Statement *actionStatement(P::OperationContext *rule);

  // The forms of C, and `spawn` (FormsOfC.cpp).
  Definitions typedConstants(P::TypedConstDefinitionContext *rule);
  Definitions typeDefinitions(P::TypeDefinitionContext *rule);
  Definitions structOrEnumTypedef(P::TypeDefinitionContext *rule);
  /// The value of `e`, or of `y = z = e`. It is null for an empty chain.
  const ast::Expr *assignedValue(llvm::ArrayRef<P::DataExprContext *> chain);
  ast::Definition *enumDefinition(P::EnumDefinitionContext *rule);
  ast::Parameter componentParameter(P::ComponentParameterContext *rule);
  const ast::Statement *switchStatement(P::StatementContext *rule);
  ast::CallExpr *builtinCall(llvm::SMRange where, ast::CallForm form, ast::Identifier callee,
                             const std::vector<const ast::Expr *> &arguments);
  const ast::CallExpr *spawnCall(P::SpawnCallContext *rule);
  const ast::Expr *anyCall(P::DataOperandContext *rule, llvm::SMRange where);
  const ast::LabelElement *asAssignmentTarget(const ast::LabelElement *label);

  // FormsOfData.cpp
  ast::Definition *structDefinition(P::StructDefinitionContext *rule);
  const ast::Expr *containerExpr(llvm::SMRange where, ast::ContainerExpr::Form form, const antlr4::Token *tag,
                                 const std::vector<const ast::Expr *> &operands);
  /// The members, elements and slices of a value.
  const ast::Expr *applySelectors(const ast::Expr *whole, llvm::ArrayRef<P::PathStepContext *> rules);
  void addFilter(ast::IndexSpec &spec, P::IndexSpecContext *rule, bool isOverData);
  ast::QuantifierExpr *quantifier(P::DataOperandContext *rule, llvm::SMRange where,
                                  llvm::ArrayRef<ast::IndexSpec> indices, const ast::Expr *operand);
  ast::BinaryExpr *binaryExpr(ast::BinaryOperator op, llvm::SMRange where, const ast::Expr *left,
                              const ast::Expr *right);

  // Processes, composites and formulas.
  ast::Definition *process(P::ProcessDefinitionContext *rule, ast::Modifiers modifiers, llvm::SMRange range);
  ast::Definition *composite(P::CompositeDefinitionContext *rule, ast::Modifiers modifiers, llvm::SMRange range);
  ast::LocalProcess localProcess(P::LocalProcessContext *rule);
  const ast::ProcessBody *body(P::BodyContext *rule);
  const ast::ProcessBody *conditionalBody(P::ConditionalContext *rule);
  const ast::ProcessBody *choice(P::ChoiceContext *rule);
  const ast::ProcessBody *processReference(P::ReferenceContext *rule);
  const ast::CompositeBody *compositeBody(P::CompositeBodyContext *rule);
  const ast::CompositeBody *compositeOperand(P::CompositeOperandContext *rule);
  const ast::FormulaNode *formula(P::FormulaContext *rule);
  const ast::FormulaNode *formulaPrefix(P::FormulaPrefixContext *prefix, const ast::FormulaNode *operand);
  const ast::FormulaNode *formulaAtom(P::FormulaAtomContext *rule);
  const ast::FormulaNode *formulaOperators(P::FormulaAtomContext *rule);

  // Expressions, labels, sets, indices.
  const ast::Expr *expr(P::ExprContext *rule);
  const ast::Expr *expr(P::AdditiveContext *rule);
  const ast::Expr *expr(P::DataExprContext *rule);
  template <typename OperandRule>
  const ast::Expr *binaryOperatorChain(const std::vector<OperandRule *> &operands,
                                       const std::vector<antlr4::Token *> &ops);
  template <typename OperandRule> const ast::Expr *operand(OperandRule *rule);
  template <typename OperandRule> const ast::Expr *operandWithoutPrefix(OperandRule *rule, llvm::SMRange where);
  void checkPrefixOperators(llvm::ArrayRef<antlr4::Token *> signs);
  llvm::ArrayRef<ast::PathStep> pathSteps(const std::vector<P::PathStepContext *> &rules);
  template <typename ExprRule> const ast::Expr *conditionalExpr(ExprRule *rule);
  const ast::Expr *nameOrPathOrCall(P::DataOperandContext *rule, llvm::SMRange where);
  ast::LabelElement *calleeLabel(ast::Identifier root, llvm::ArrayRef<ast::PathStep> steps);
  void rejectInPlainFsp(llvm::SMRange where, const llvm::Twine &what);
  const ast::Expr *integerLiteral(antlr4::Token *token);
  template <typename ExprRule> llvm::ArrayRef<const ast::Expr *> exprs(const std::vector<ExprRule *> &rules);
  llvm::ArrayRef<const ast::Expr *> arguments(P::ArgumentsContext *rule);
  template <typename LabelRule> const ast::LabelElement *label(LabelRule *rule);
  template <typename PartRule> ast::LabelPart labelPart(PartRule *rule, bool dotBefore);
  ast::LabelPart namePart(antlr4::Token *name, bool dotBefore);
  const ast::LabelSet *set(P::SetContext *rule);
  const ast::LabelSet *labelSetDifference(const ast::LabelSet *left, llvm::ArrayRef<P::SetContext *> subtracted);
  ast::IndexSpec indexSpec(P::IndexSpecContext *rule, bool isOverData = false);
  llvm::ArrayRef<ast::IndexSpec> indexSpecs(const std::vector<P::IndexSpecContext *> &rules, bool isOverData = false);
  const ast::RelabelClause *relabelClause(P::RelabelClauseContext *rule);
  llvm::ArrayRef<const ast::RelabelClause *> relabelClauses(P::RelabelClausesContext *rule);

  // Ranges.
  static const SourceToken &token(const antlr4::Token *t) { return *static_cast<const SourceToken *>(t); }
  llvm::SMRange range(const antlr4::Token *t) const { return tokens.range(token(t)); }
  llvm::SMRange range(const antlr4::ParserRuleContext *rule) const { return span(rule->start, rule->stop); }
  llvm::SMRange span(const antlr4::Token *first, const antlr4::Token *last) const {
    return tokens.range(token(first).begin, token(last).end);
  }
  static llvm::SMRange span(llvm::SMRange first, llvm::SMRange last) { return {first.Start, last.End}; }
  ast::Identifier identifier(const antlr4::Token *t) const { return {tokens.spelling(token(t)), range(t)}; }

  /// Levels of operators around the current rule. A scope that goes too deep reports it, once for a definition.
  class DepthScope {
  public:
    DepthScope(AstBuilder &builder, size_t levels, const antlr4::Token *where);
    ~DepthScope() { builder.depth -= levels; }
    DepthScope(const DepthScope &) = delete;
    DepthScope &operator=(const DepthScope &) = delete;
    bool exceedsDepthLimit() const;

  private:
    AstBuilder &builder;
    size_t levels;
  };

  /// What may stand in the definition at work: plain FSP, also constraints, or also all that components can do.
  enum class Dialect { Fsp, Property, Component };

  TokenBuffer &tokens;
  ast::AstContext &context;
  DiagnosticEngine &diagnostics;
  size_t depth = 0;
  bool depthReported = false;
  Dialect dialect = Dialect::Fsp;
};

extern template const ast::LabelElement *AstBuilder::label(P::LabelContext *);
extern template const ast::LabelElement *AstBuilder::label(P::ActionLabelContext *);
extern template const ast::LabelElement *AstBuilder::label(P::ConstantLabelContext *);

} // namespace tenon

#endif // TENON_LIB_FRONT_SYNTAX_ASTBUILDER_H
