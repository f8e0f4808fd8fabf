//===- CAstBuilder.h - ANTLR's rule contexts of C to the AST --------------===//
//
// Reports what is outside the subset, by the name of the construct, and goes on.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_READ_CASTBUILDER_H
#define TENON_LIB_C_READ_CASTBUILDER_H

#include "CTokenBuffer.h"
#include "TenonCParser.h"

#include "tenon/C/Read/AstC.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/ScopeExit.h"

namespace tenon {

class CAstBuilder {
public:
  CAstBuilder(ast::AstContext &astContext, DiagnosticEngine &diagnosticEngine)
      : context(astContext), diagnostics(diagnosticEngine) {}

  /// Adds what it defines and declares.
  void external(grammar::TenonCParser::ExternalContext *rule, std::vector<ast::CExternal> &items);

private:
  using P = grammar::TenonCParser;
  using Rule = antlr4::ParserRuleContext;

  /// What the specifiers of a declaration say.
  struct Specifiers {
    ast::CType type;
    bool isTypedef = false, isExtern = false, isStatic = false, isConst = false, isAtomic = false,
         isThreadLocal = false;
  };
  /// What a declarator makes of them.
  struct Shape {
    ast::CName name;
    ast::CType type; ///< Of the result, for a function.
    P::DeclaratorSuffixContext *function = nullptr;
  };

  /// The types that a file, block or list of parameters declares. Sema resolves all other names.
  struct TypeScope {
    llvm::StringMap<const ast::CType *> typedefs;
    llvm::StringMap<ast::CStruct *> structs;
    llvm::StringMap<ast::CEnum *> enums;
  };
  auto openScope() {
    scopes.emplace_back();
    return llvm::scope_exit([this] { scopes.pop_back(); });
  }
  template <typename Node> Node *lookup(llvm::StringMap<Node *> TypeScope::*table, llvm::StringRef name) const;
  template <typename Node>
  Node *tagged(llvm::StringMap<Node *> TypeScope::*table, P::SpecifierContext *rule, bool isAlone);

  // Declarations.
  /// With `isAlone`, no declarator follows.
  Specifiers specifiers(P::SpecifiersContext *rule, bool isAlone = false);
  void enumeration(P::SpecifierContext *rule, Specifiers &result);
  void addWord(const CToken &word, Specifiers &result, unsigned (&counts)[8]);
  void finishType(Specifiers &result, const unsigned (&counts)[8]);
  void namedType(const CToken &word, Specifiers &result);
  void typeInParentheses(P::SpecifierContext *rule, Specifiers &result);
  ast::CType functionType(const ast::CType &result, llvm::SMRange where);
  void structure(P::SpecifierContext *rule, Specifiers &result, bool isAlone);
  template <typename Declarator> Shape shape(const Specifiers &specs, Declarator *rule);
  ast::CDeclarator declared(const Shape &shape, P::InitializerContext *initial = nullptr);
  ast::CDeclaration declaration(P::DeclarationContext *rule);
  ast::CDeclaration assertion(P::StaticAssertionContext *rule);
  using InitDeclarator = std::pair<P::DeclaratorContext *, P::InitializerContext *>;
  ast::CDeclaration declaration(const Specifiers &specs, llvm::ArrayRef<InitDeclarator> rules, llvm::SMRange where);
  ast::CInitializer *initializers(llvm::ArrayRef<P::InitializerContext *> rules, llvm::SMRange where);
  ast::CInitializer *initializer(P::InitializerContext *rule);
  ast::CFunction function(const Specifiers &specs, const Shape &shape, llvm::SMRange where);
  std::vector<ast::CDeclarator> parameters(P::DeclaratorSuffixContext *rule);
  ast::CDeclarator parameter(P::ParameterContext *rule);
  std::vector<ast::CDeclarator> oldStyleParameters(P::ExternalContext *rule, P::DeclaratorSuffixContext *suffix);
  ast::CType typeName(P::TypeNameContext *rule);

  // Statements.
  const ast::CStmt *statement(P::StatementContext *rule);
  const ast::CStmt *innerStatement(P::StatementContext *rule);
  const ast::CStmt *branchStatement(P::BranchContext *rule);
  const ast::CStmt *ifStatement(P::StatementContext *rule);
  const ast::CStmt *loop(P::StatementContext *rule, size_t word);
  const ast::CStmt *jumpOrLabel(P::StatementContext *rule, ast::CStmt::Kind kind);
  const ast::CStmt *block(P::BlockContext *rule);
  ast::CStmt *make(ast::CStmt::Kind kind, const Rule *rule);

  // Expressions.
  const ast::CExpr *expression(P::ExpressionContext *rule);
  const ast::CExpr *assignment(P::AssignmentContext *rule);
  const ast::CExpr *conditional(P::ConditionalContext *rule);
  const ast::CExpr *cast(P::CastContext *rule);
  const ast::CExpr *unary(P::UnaryContext *rule);
  const ast::CExpr *prefixed(P::UnaryContext *rule);
  const ast::CExpr *sizeOf(P::UnaryContext *rule);
  const ast::CExpr *postfixed(const ast::CExpr *result, llvm::ArrayRef<P::SuffixContext *> suffixes);
  const ast::CExpr *primary(P::PrimaryContext *rule);
  const ast::CExpr *integer(const CToken &token);
  const ast::CExpr *floating(const CToken &token);
  const ast::CExpr *character(const CToken &token);
  const ast::CExpr *string(const std::vector<antlr4::Token *> &parts);
  uint64_t escape(llvm::StringRef &rest, llvm::SMRange where);
  ast::CExpr *make(ast::CExpr::Kind kind, const SourceSpan &source, const SourceSpan &mark,
                   const std::vector<const ast::CExpr *> &operands = {});
  const ast::CExpr *bad(const SourceSpan &source) { return make(ast::CExpr::Kind::Bad, source, source); }

  void refuse(const SourceSpan &where, const llvm::Twine &what) { refuse(where.range, what); }
  Diagnostic &refuse(llvm::SMRange where, const llvm::Twine &what) {
    return diagnostics.error(where, what + " outside the subset of C");
  }
  static const CToken &token(const antlr4::Token *t) { return *static_cast<const CToken *>(t); }
  static SourceSpan span(const antlr4::Token *t) { return token(t).source; }
  static SourceSpan span(const Rule *rule) { return SourceSpan::join(span(rule->start), span(rule->stop)); }
  static llvm::SMRange range(const Rule *rule) { return span(rule).range; }
  static ast::CName name(const antlr4::Token *t) { return {token(t).text, span(t)}; }

  ast::AstContext &context;
  DiagnosticEngine &diagnostics;
  std::vector<TypeScope> scopes = std::vector<TypeScope>(1); ///< The innermost is last.
  llvm::DenseSet<const void *> definedTags;
  llvm::DenseSet<llvm::StringRef> refusedUnions;
  std::vector<ast::CExternal> *output = nullptr;
  llvm::StringRef functionName; ///< It is empty outside of functions.
};

} // namespace tenon

#endif // TENON_LIB_C_READ_CASTBUILDER_H
