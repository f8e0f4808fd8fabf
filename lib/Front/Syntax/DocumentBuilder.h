//===- DocumentBuilder.h - The standard layout of each construct ----------===//

#ifndef TENON_LIB_FRONT_SYNTAX_DOCUMENTBUILDER_H
#define TENON_LIB_FRONT_SYNTAX_DOCUMENTBUILDER_H

#include "Layout.h"

#include "tenon/Front/Syntax/Ast.h"

namespace tenon::layout {

/// A line end that the author may ask for: it breaks the group when it stands in the source.
inline constexpr LineStyle ItemLine{.flatSpace = true, .sticky = true, .keepBlank = true};
inline constexpr LineStyle BodyLine{.flatSpace = true, .sticky = true};
/// The same before an operator or a keyword.
inline constexpr LineStyle PartLine{.flatSpace = true, .sticky = true, .behind = true};
inline constexpr LineStyle ChoiceLine{.flatSpace = true, .sticky = true, .keepBlank = true, .behind = true};
/// A line end that only the width asks for.
inline constexpr LineStyle WidthLine{.flatSpace = true};
/// The same before a closing bracket.
inline constexpr LineStyle ClosingLine{.flatSpace = false, .behind = true};

/// Says for each construct of the language which tokens it has, in the order of the source, and where lines may end.
class DocumentBuilder {
public:
  explicit DocumentBuilder(Document &out) : out(out) {}

  void printDefinition(const ast::Definition &definition);
  void printExpr(const ast::Expr &expr);
  void printLabel(const ast::LabelElement &label);

private:
  void printBinary(const ast::BinaryExpr &expr);
  void printUnary(const ast::UnaryExpr &expr);
  void printPathSteps(llvm::ArrayRef<ast::PathStep> steps);
  void printCall(const ast::CallExpr &call);
  void printIndex(const ast::IndexSpec &index);
  void printIndices(llvm::ArrayRef<ast::IndexSpec> indices);
  void printLabelSet(const ast::LabelSet &set);
  void printArguments(llvm::ArrayRef<const ast::Expr *> arguments, bool written);
  void printExprList(llvm::StringRef open, llvm::ArrayRef<const ast::Expr *> items, llvm::StringRef close);
  void printRelabels(llvm::ArrayRef<const ast::RelabelClause *> clauses);
  void printRelabel(const ast::RelabelClause &clause);
  void printHiding(const std::optional<ast::HidingClause> &hiding);

  void printModifiers(const ast::Modifiers &modifiers);
  void printParameters(llvm::ArrayRef<ast::Parameter> parameters);
  void printProcess(const ast::ProcessDefinition &process);
  void printLocalProcess(const ast::ProcessDefinition &process, size_t position);
  void printBodyExpression(const ast::ProcessBody &body, bool withGroup = true);
  void printReference(const ast::ReferenceBody &body);
  void printChoice(const ast::ChoiceBody &body, bool withGroup);
  void printAlternative(const ast::Alternative &alternative);
  void printAction(const ast::Action &action);
  void printLocalProcess(const ast::LocalProcess &local);
  void printEqualsAndBody(const ast::ProcessBody &content);

  void printChannel(const ast::ChannelDefinition &channel);
  void printComponent(const ast::ComponentDefinition &component);
  void printNamedStep(const ast::AtomicStatement &step);
  void printImplication(const ast::BinaryExpr &expr);
  void printRefinementMapping(const ast::GoalDefinition &goal);
  void printIndexedStatement(llvm::StringRef keyword, llvm::ArrayRef<ast::IndexSpec> all, const ast::Statement &body);
  void printMembers(llvm::ArrayRef<ast::Declaration> all,
                    llvm::ArrayRef<ast::StructDefinition::Alternative> alternatives);
  void printContainer(const ast::ContainerExpr &e);
  void printQuantifier(const ast::QuantifierExpr &e);
  void printCrashClause(const ast::ComponentDefinition &component);
  void printRecord(const ast::StructDefinition &record);
  void printInclude(const ast::IncludeDefinition &include);
  void printArraySizes(llvm::ArrayRef<const ast::Expr *> sizes);
  void printFormal(const ast::Formal &formal);
  void printShortBlock(llvm::ArrayRef<const ast::Statement *> items);
  void printType(const ast::TypeName &type);
  void printDeclaration(const ast::Declaration &declaration);
  void printDeclarators(llvm::ArrayRef<ast::Declarator> items);
  void printSharedDefinition(const ast::SharedDefinition &definition);
  void printFunction(const ast::FunctionStatement &function);
  void printStatements(llvm::ArrayRef<const ast::Statement *> items);
  void printBlock(llvm::ArrayRef<const ast::Statement *> items);
  void printStatement(const ast::Statement &statement);
  void printSubstatement(const ast::Statement &statement);
  void printSimpleStatement(const ast::SimpleStatement &simple);
  void printIfStatement(const ast::IfStatement &statement);
  void printLoop(const ast::LoopStatement &loop);
  void printSynchronizedStatement(const ast::SynchronizedStatement &locked);
  void printSelect(const ast::SelectStatement &select);
  void printKeywordAndCondition(llvm::StringRef word, const ast::Expr *condition);

  void printComposite(const ast::CompositeDefinition &composite);
  void printCompositeBody(const ast::CompositeBody &body, bool outermost);
  void printLabelPrefix(const ast::Decoration &decoration);
  void printParallel(const ast::CompositeParallel &body, bool withGroup);

  void printFormula(const ast::FormulaNode &formula);
  void printBinaryFormula(const ast::BinaryFormula &formula);

  void printProgress(const ast::ProgressDefinition &progress);
  void printAnimation(const ast::AnimationDefinition &animation);
  void printFluent(const ast::FluentDefinition &fluent);
  void printFormulaDefinition(const ast::FormulaDefinition &definition);
  void printNameList(llvm::StringRef open, llvm::ArrayRef<ast::Identifier> items, llvm::StringRef close);
  void printMacro(const ast::MacroDefinition &macro);
  void printControllerSpec(const ast::SpecDefinition &spec);
  void printControllerSpecUse(const ast::SpecUse &use);
  void printGoal(const ast::GoalDefinition &goal);
  void printContract(const ast::GoalDefinition &contract);
  void printMethodName(llvm::StringRef spelling);

  // PrintFormsOfC.cpp
  void printConstant(const ast::ConstDefinition &constant);
  void printTypeDefinition(const ast::Definition &first);
  void printNameBeforeBraces(const ast::Definition &definition);
  void printEnumeration(const ast::SetDefinition &enumeration);
  void printSwitchStatement(const ast::SwitchStatement &statement);
  void printBuiltinCall(const ast::CallExpr &call);
  void printSpawn(const ast::LabelElement &component, llvm::ArrayRef<const ast::Expr *> values, llvm::SMRange whole);
  void printTypeName(const ast::Identifier &name);
  void printDefinitionEnd(const ast::Definition &definition);

  void printKeywordAndSpace(llvm::StringRef keyword);
  void printKeywordAndName(llvm::StringRef keyword, const ast::Identifier &name);
  /// `const N =`
  void printKeywordNameEquals(llvm::StringRef keyword, const ast::Identifier &name);
  void printQuotedFileName(const ast::Identifier &file);

  template <typename If, typename Body> void printConditional(const If &conditional, Body &&printBody);

  Document &out;
};

} // namespace tenon::layout

#endif // TENON_LIB_FRONT_SYNTAX_DOCUMENTBUILDER_H
