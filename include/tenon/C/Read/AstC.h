//===- tenon/C/Read/AstC.h - The abstract syntax of a C file --------------===//
//
// This is the AST of the C subset (docs/c-subset.md). It shares names, operators and the context with the AST of
// models, but has its own expressions, because an assignment is an expression in C. The parser reports and omits
// constructs outside the subset, and leaves a Bad node in place of such an expression.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_ASTC_H
#define TENON_C_READ_ASTC_H

#include "tenon/C/Read/FollowedDirective.h"
#include "tenon/C/Read/SourceSpan.h"
#include "tenon/Front/Syntax/Ast.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/StringSet.h"

#include <functional>
#include <map>
#include <string>

namespace tenon::ast {

/// A name, spelled in the text or in a macro.
struct CName {
  llvm::StringRef name;
  SourceSpan source;
};

struct CEnum;
struct CExpr;
struct CInitializer;
struct CStmt;
struct CStruct;

/// A type, with the names of types put in place.
struct CType {
  enum class Kind { Void, Bool, Integer, Floating, Pointer, Array, Struct, Function, Typeof, Bad };
  Kind kind = Kind::Integer;
  unsigned width = 32;
  bool isSigned = true;
  bool isConst = false, isAtomic = false;
  bool isDefinition = false;    ///< The braces of `record` or `enumeration` stand here.
  const CType *alias = nullptr; ///< The type as its `typedef` has it, where its lengths are evaluated.
  llvm::SMRange range;          ///< Of the specifiers.
  const CType *inner = nullptr; ///< Of a pointer or an array; the result of a function.
  const CExpr *size = nullptr;  ///< Of an array; null: `[]`. The operand of Typeof.
  const CStruct *record = nullptr;
  const CEnum *enumeration = nullptr; ///< Its constants decide the width and sign of this Integer.
};

struct CExpr {
  enum class Kind {
    Bad,
    Integer,     ///< `value`, `type`; also characters.
    Floating,    ///< `value` has the bits of a `double`; `type`
    String,      ///< `text`, without its final 0.
    Name,        ///< `name`
    Element,     ///< operand 0 `[` operand 1 `]`
    Call,        ///< `name(operands)`
    CallThrough, ///< Operand 0 points to a function, and the others are its arguments.
    Unary,       ///< `unaryOp`
    Step,        ///< `++` and `--`: `binaryOp` is Add or Subtract; isPostfix
    Binary,      ///< `binaryOp`
    Conditional, ///< operands 0 ? 1 : 2
    Assign,      ///< operand 0 = operand 1; with `binaryOp` if isCompound.
    Comma,
    Cast,        ///< (`type`) operand 0
    SizeOf,      ///< operand 0, or `type` if there is none
    Address,     ///< `&` operand 0
    Dereference, ///< `*` operand 0
    Member,      ///< operand 0 `.name`; `p->name` is `(*p).name`.
    Literal,     ///< (`type`) `initial`
    Block,       ///< `(` `body` `)`, as GCC has it.
  };
  Kind kind = Kind::Bad;
  SourceSpan source; ///< With parentheses around it.
  SourceSpan mark;   ///< The operator, the literal, the name.
  llvm::ArrayRef<const CExpr *> operands;
  llvm::StringRef name, text;
  uint64_t value = 0;
  CType type;
  const CInitializer *initial = nullptr;
  const CStmt *body = nullptr;
  UnaryOperator unaryOp = UnaryOperator::Plus;
  BinaryOperator binaryOp = BinaryOperator::Add;
  bool isPostfix = false, isCompound = false;
};

/// `[index]` or `.member`
struct CDesignator {
  const CExpr *index = nullptr;
  llvm::StringRef member;
};

/// `_Static_assert(condition, reason)`
struct CAssertion {
  const CExpr *condition = nullptr;
  llvm::StringRef reason;
};

/// What stands behind `=`: an expression, or a list in braces.
struct CInitializer {
  llvm::SMRange range;
  const CExpr *value = nullptr;
  llvm::ArrayRef<const CInitializer *> items;
  llvm::ArrayRef<CDesignator> designators; ///< They stand before it, with `=`.
};

struct CDeclarator {
  CName name;
  CType type;
  const CInitializer *initial = nullptr;
};

struct CStruct {
  llvm::StringRef tag;
  llvm::ArrayRef<CDeclarator> members;
  llvm::ArrayRef<CAssertion> assertions;
  bool hasRefusedMembers = false; ///< They are missing, which has been reported.
};

struct CDeclaration {
  llvm::SMRange range;
  llvm::ArrayRef<CDeclarator> items;
  bool isExtern = false, isStatic = false;
  CType base = {}; ///< What the specifiers say. It may define a type, even if there are no items.
  llvm::ArrayRef<const CType *> typedefs = {}; ///< The types that get a name here.
  llvm::ArrayRef<CName> functions = {};        ///< Their prototypes are items of the file.
  CAssertion assertion = {};                   ///< If it has a condition, the declaration is nothing else.
  bool isThreadLocal = false;
};

struct CStmt {
  enum class Kind {
    Block,
    Declare,
    Expression,
    If,
    While,
    DoWhile,
    For,
    Break,
    Continue,
    Return,
    Empty,
    Switch,
    Case,
    Goto,
    Label
  };
  Kind kind = Kind::Empty;
  llvm::SMRange range;
  const CExpr *expr = nullptr;                     ///< The condition, the value; may be null for For, Return and Case.
  llvm::StringRef label;                           ///< Goto, Label
  const CExpr *initial = nullptr, *step = nullptr; ///< For
  CDeclaration declaration;                        ///< Declare; For, if it has items
  const CStmt *first = nullptr, *second = nullptr; ///< The body, or the branches; null: no else
  llvm::ArrayRef<const CStmt *> items;             ///< Block
};

struct CFunction {
  llvm::SMRange range;
  CName name;
  CType result;
  llvm::ArrayRef<CDeclarator> parameters;
  const CStmt *body = nullptr; ///< Null: a prototype
  bool hasParameters = false;  ///< `()` says nothing about them.
  bool isInBlock = false;      ///< It is declared within a function.
  bool isOldStyle = false; ///< Its parameters are declared behind the parentheses, and are passed with promoted types.
  bool isStatic = false;   ///< Other files do not know it.
  bool isBad = false;      ///< It was reported as outside the subset, so its uses are not reported again.
};

/// A constant in `enum { NAME = e }`.
struct CConstant {
  CName name;
  const CExpr *value = nullptr; ///< Null: one more than that before.
};

struct CEnum {
  llvm::ArrayRef<CConstant> constants;
};

/// A top-level item of a file. One of the two members is set.
struct CExternal {
  std::optional<CFunction> function;
  std::optional<CDeclaration> declaration;
};

struct CFile {
  unsigned bufferId = 0;
  bool hasSyntaxErrors = false; ///< Parts of it are missing here.
  bool hasThreads = false;      ///< It includes a header of threads or atomics, or uses their words.
  bool startsThreads = false;   ///< It names a function that starts one.
  llvm::StringSet<> headers;    ///< The standard ones that it includes.
  std::vector<CExternal> items;
};

} // namespace tenon::ast

namespace tenon {

/// Where a header is looked for: beside the file that includes it, and in the folders of `-I`.
enum class HeaderSearch { BesideFirst, FoldersFirst, OnlyFolders };

/// What a file gets from outside.
struct CSurroundings {
  /// These macros are defined from the start, and a `#define` of one has no effect.
  std::map<std::string, std::string> macros;
  /// The text of the header that is included at a place, at the same address each time; nullopt if there is none.
  std::function<std::optional<llvm::StringRef>(llvm::StringRef name, llvm::SMLoc place, HeaderSearch search)> header;
  FollowedDirectives *followed = nullptr; ///< If this is set, it gets what the preprocessor has done.
};

/// Parses one buffer as C. Everything outside the subset and every syntax error is reported, up to MaxSyntaxErrors of
/// the latter.
ast::CFile parseC(const llvm::SourceMgr &sources, unsigned bufferId, const CSurroundings &surroundings,
                  ast::AstContext &context, DiagnosticEngine &diagnostics);

/// Words that no name of a C program may be, in order.
llvm::ArrayRef<std::string> reservedCWords();

} // namespace tenon

#endif // TENON_C_READ_ASTC_H
