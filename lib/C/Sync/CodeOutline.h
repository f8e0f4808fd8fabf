//===- CodeOutline.h - Statements, as they are written --------------------===//
//
// An edit needs both the text of a statement, which the syntax tree has, and its meaning, which the Program has. The
// outline joins them by their places. The use of a macro is one statement, whatever it stands for.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_CODEOUTLINE_H
#define TENON_LIB_C_SYNC_CODEOUTLINE_H

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Repair/MutationText.h"

#include <set>

namespace tenon::seq::sync {

/// What a function of the library does for synchronization. Sets of roles are masks.
enum Role : unsigned {
  Locks = 1 << 0,
  Unlocks = 1 << 1,
  CountsDown = 1 << 2,
  CountsUp = 1 << 3,
  Waits = 1 << 4,
  Signals = 1 << 5,
  Broadcasts = 1 << 6,
  Creates = 1 << 7,
  Joins = 1 << 8,
  Meets = 1 << 9,
  Initializes = 1 << 10,
  EndsThread = 1 << 11,
  IsAtomic = 1 << 12,
  Exchanges = 1 << 13, ///< It is a compare-exchange, which can fail.
  Takes = Locks | CountsDown,
  Gives = Unlocks | CountsUp,
  Wakes = Signals | Broadcasts,
  NeedsOthers = CountsDown | Waits | Joins | Meets,
};

/// A call that only synchronizes, directly or through a wrapper or a macro.
struct Operation {
  unsigned role = 0;
  llvm::StringRef primitive = {}; ///< The function of the library.
  std::string object = {};        ///< It is equal for first arguments of primitives that are computed in the same way.
  llvm::StringRef call = {};
  llvm::StringRef argument = {}; ///< The part of `call` that gives the object, if there is one.

  std::string statement() const { return call.str() + ";"; }
  /// The statement for another object. There must be an `argument`.
  std::string statementFor(llvm::StringRef other) const;
};

/// What a statement may do, with its parts and the functions that it calls.
enum Effect : unsigned {
  UsesMemory = 1 << 0, ///< Memory is all but the local variables whose address is never taken.
  WritesMemory = 1 << 1,
  Assigns = 1 << 2,
  Asserts = 1 << 3,
  CallsOwn = 1 << 4,
  Repeats = 1 << 5,
  Sleeps = 1 << 6,       ///< It only lets time pass, or lets other threads run.
  SeesShared = 1 << 7,   ///< It uses a global variable, or what a pointer points to.
  CallsLibrary = 1 << 8, ///< It calls a function of the library that neither synchronizes nor sleeps.
};

using Form = ast::CStmt::Kind;
using ExprForm = ast::CExpr::Kind;
using Names = std::set<llvm::StringRef>;

struct Node {
  const ast::CStmt *syntax = nullptr;
  const ast::CFunction *function = nullptr;
  Node *parent = nullptr, *previous = nullptr, *next = nullptr; ///< Only the items of a block have neighbors.
  std::vector<Node *> children;
  Form form = Form::Expression;
  llvm::StringRef text;
  bool isElseIf = false; ///< Its text begins at the condition, so nothing can be put around it.
  unsigned roles = 0, effects = 0;
  Operation operation;
  bool fails = false;        ///< It always ends the program with an error.
  Names mentioned, assigned; ///< Variables and members, with those of its parts.
  // These leave out what belongs to its children.
  std::vector<const ast::CExpr *> expressions;
  std::vector<ExprId> calls;
  std::vector<StmtId> statements;

  bool is(unsigned role) const { return operation.role & role; }
  bool is(unsigned role, llvm::StringRef object) const { return is(role) && operation.object == object; }
  bool isLoop() const { return form == Form::While || form == Form::DoWhile || form == Form::For; }
  bool isJump() const;
  /// Whether it is a single call that sleeps, and does nothing else.
  bool onlySleeps() const;
  /// Whether nothing but a failure can follow.
  bool isDoomed() const;
  /// The innermost loop around it, or null.
  const Node *loop() const;
  /// Itself and all statements within, in the order of the text.
  std::vector<const Node *> all() const;
  llvm::StringRef condition() const;
  /// Whether it comes before another statement in the text of their function.
  bool precedes(const Node &other) const { return text.begin() < other.text.begin(); }
};

inline llvm::StringRef textAt(llvm::SMRange range) {
  const char *start = range.Start.getPointer(), *end = range.End.getPointer();
  return start < end ? llvm::StringRef(start, end - start) : llvm::StringRef();
}
inline llvm::StringRef between(const char *start, const char *end) {
  return {start, static_cast<size_t>(end - start)};
}
inline bool encloses(llvm::StringRef outer, llvm::StringRef inner) {
  return outer.begin() <= inner.begin() && inner.end() <= outer.end();
}
/// The text with another in the place of one of its parts.
std::string withPart(llvm::StringRef whole, llvm::StringRef part, llvm::StringRef other);
/// The variables and members in an expression.
Names namesIn(const ast::CExpr *expr);
bool haveCommonName(const Names &a, const Names &b);
/// The first line of a text, in backquotes and without a final `;` or `{`.
std::string quote(llvm::StringRef text);

class CodeOutline {
public:
  explicit CodeOutline(const CFrontend &frontend);
  CodeOutline(const CodeOutline &) = delete;

  /// The innermost statement at a place, or null.
  const Node *nodeAt(llvm::SMLoc place) const { return find(place); }
  /// It is null for a function of the library.
  const Node *bodyOf(FunctionId function) const;
  /// The variables and members that a statement or the functions that it calls mention.
  Names namesWithCallees(const Node &node) const;
  /// The statements at these places, without those of the library.
  std::vector<const Node *> nodesAt(llvm::ArrayRef<llvm::SMRange> places) const;
  /// The file that has this text as a part, or null.
  const SourceFile *fileOf(llvm::StringRef text) const;

  const CFrontend &frontend;
  const Program &program;
  const std::vector<SourceFile> files;
  std::deque<Node> nodes; ///< Those of a function are in the order of its text.
  std::vector<Node *> bodies;

private:
  Node *find(llvm::SMLoc place) const;
  /// The bodies of the functions that these statements call without their parts, themselves or through others.
  std::vector<const Node *> calleesOf(const std::vector<const Node *> &statements) const;
  Node *add(const ast::CStmt *syntax, const ast::CFunction &function, Node *parent);

  // Meanings (CodeMeanings.cpp).
  using Bindings = std::map<VarId, std::string>;
  void attachProgram();
  void spreadEffects();
  std::string objectOf(ExprId id, const Bindings &bindings) const;
  Operation operationOf(const Node &node, const Bindings &bindings, unsigned depth) const;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_CODEOUTLINE_H
