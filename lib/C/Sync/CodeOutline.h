//===- CodeOutline.h - Source statements with their effects ---------------===//
//
// An edit needs both the text of a statement, from the syntax tree, and its meaning, from the Program. The outline
// joins the two by source location. A macro use is one statement, whatever it expands to.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_SYNC_CODEOUTLINE_H
#define TENON_LIB_C_SYNC_CODEOUTLINE_H

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Repair/MutationText.h"

#include <set>

namespace tenon::seq::sync {

/// The kind of synchronization that a library function performs. A set of roles is a bit mask.
enum SyncRole : unsigned {
  Locks = 1 << 0,
  Unlocks = 1 << 1,
  WaitsOnSemaphore = 1 << 2,
  PostsSemaphore = 1 << 3,
  WaitsOnCondition = 1 << 4,
  Signals = 1 << 5,
  Broadcasts = 1 << 6,
  CreatesThread = 1 << 7,
  JoinsThread = 1 << 8,
  WaitsAtBarrier = 1 << 9,
  InitializesSyncObject = 1 << 10,
  EndsThread = 1 << 11,
  IsAtomic = 1 << 12,
  CompareExchanges = 1 << 13, ///< A compare-exchange, which can fail.
  AcquiresLockOrSemaphore = Locks | WaitsOnSemaphore,
  ReleasesLockOrSemaphore = Unlocks | PostsSemaphore,
  SignalsOrBroadcasts = Signals | Broadcasts,
  WaitsForOthers = WaitsOnSemaphore | WaitsOnCondition | JoinsThread | WaitsAtBarrier,
};

/// A call that performs one synchronization and nothing else, directly or through a wrapper function or a macro.
struct SyncOperation {
  unsigned role = 0;
  llvm::StringRef libraryFunction = {}; ///< The name of the library function that is finally called.
  std::string objectKey =
      {}; ///< Identifies the mutex or other object. Two keys are equal if the same expression computes the object.
  llvm::StringRef callText = {};
  llvm::StringRef objectArgumentText = {}; ///< The part of `callText` that names the object, such as `&m`, or empty.

  std::string statementText() const { return callText.str() + ";"; }
  /// Returns the text of the same call on the object `other`, as a statement. `objectArgumentText` must not be empty.
  std::string statementTextForObject(llvm::StringRef other) const;
};

/// What a statement may do, including its substatements and callees.
enum StatementEffect : unsigned {
  UsesMemory = 1 << 0, ///< Accesses anything other than a local variable whose address is never taken.
  WritesMemory = 1 << 1,
  Assigns = 1 << 2,
  Asserts = 1 << 3,
  CallsUserCode = 1 << 4,
  HasLoop = 1 << 5,
  Sleeps = 1 << 6,          ///< Only lets time pass, or yields to other threads.
  MayAccessShared = 1 << 7, ///< Uses a global variable, or dereferences a pointer.
  CallsLibrary = 1 << 8,    ///< Calls a library function that neither synchronizes nor sleeps.
};

using StmtSyntaxKind = ast::CStmt::Kind;
using ExprSyntaxKind = ast::CExpr::Kind;
using Names = std::set<llvm::StringRef>;

struct StatementNode {
  const ast::CStmt *syntax = nullptr;
  const ast::CFunction *function = nullptr;
  StatementNode *parent = nullptr, *previous = nullptr, *next = nullptr; ///< Only the items of a block have neighbors.
  std::vector<StatementNode *> children;
  StmtSyntaxKind kind = StmtSyntaxKind::Expression;
  llvm::StringRef text;
  bool isElseIf =
      false; ///< True for an `else if`. Its text begins at the condition, so no code can be inserted around it.
  unsigned syncRoles = 0, effects = 0;
  SyncOperation syncOperation;
  bool alwaysEndsInError = false;
  Names mentionedNames, assignedNames; ///< The names of variables and struct members, including those in substatements.
  // The next three lists cover only the statement itself, not its substatements.
  std::vector<const ast::CExpr *> expressions;
  std::vector<ExprId> calls;
  std::vector<StmtId> statements;

  bool isSyncCall(unsigned role) const { return syncOperation.role & role; }
  bool isSyncCall(unsigned role, llvm::StringRef object) const {
    return isSyncCall(role) && syncOperation.objectKey == object;
  }
  bool isLoop() const {
    return kind == StmtSyntaxKind::While || kind == StmtSyntaxKind::DoWhile || kind == StmtSyntaxKind::For;
  }
  bool isJump() const;
  /// Returns true if the statement is a single call that only sleeps.
  bool onlySleeps() const;
  /// Returns true if this statement is an error like `assert(0)` or `exit(1)`, or straight-line code leads from it to
  /// one.
  bool alwaysLeadsToFailure() const;
  /// Returns the innermost enclosing loop, or null.
  const StatementNode *enclosingLoop() const;
  /// Returns this statement and all statements within it, in source order.
  std::vector<const StatementNode *> selfAndDescendants() const;
  llvm::StringRef expressionText() const;
  /// Returns true if this statement comes before another one of the same function.
  bool precedes(const StatementNode &other) const { return text.begin() < other.text.begin(); }
};

inline llvm::StringRef textAt(llvm::SMRange range) {
  const char *start = range.Start.getPointer(), *end = range.End.getPointer();
  return start < end ? llvm::StringRef(start, end - start) : llvm::StringRef();
}
inline llvm::StringRef textBetween(const char *start, const char *end) {
  return {start, static_cast<size_t>(end - start)};
}
inline bool encloses(llvm::StringRef outer, llvm::StringRef inner) {
  return outer.begin() <= inner.begin() && inner.end() <= outer.end();
}
/// Returns `whole` with its substring `part` replaced by `other`.
std::string replaceSubstring(llvm::StringRef whole, llvm::StringRef part, llvm::StringRef other);
/// Returns the variables and members in an expression.
Names namesIn(const ast::CExpr *expr);
bool haveCommonName(const Names &a, const Names &b);
/// Returns the first line of a text, in backticks and without a final `;` or `{`.
std::string quote(llvm::StringRef text);

class CodeOutline {
public:
  explicit CodeOutline(const CFrontend &frontend);
  CodeOutline(const CodeOutline &) = delete;

  /// Returns the innermost statement at a location, or null.
  const StatementNode *nodeAt(llvm::SMLoc place) const { return findInnermostNode(place); }
  /// Returns the body of a function, or null for a library function.
  const StatementNode *bodyOf(FunctionId function) const;
  /// Returns the variables and members that a statement or its callees mention.
  Names namesMentionedInCalls(const StatementNode &node) const;
  /// Returns the statements at these locations, except those in the library.
  std::vector<const StatementNode *> nodesAt(llvm::ArrayRef<llvm::SMRange> places) const;
  /// Returns the file that contains this text, or null.
  const SourceFile *fileOf(llvm::StringRef text) const;

  const CFrontend &frontend;
  const Program &program;
  const std::vector<SourceFile> files;
  std::deque<StatementNode> nodes; ///< All statements. Those of one function are in source order.
  std::vector<StatementNode *> functionBodies;

private:
  StatementNode *findInnermostNode(llvm::SMLoc place) const;
  /// Returns the bodies of the functions that these statements call, directly or transitively. Calls in substatements
  /// of `statements` are ignored.
  std::vector<const StatementNode *> calleesOf(const std::vector<const StatementNode *> &statements) const;
  StatementNode *addNode(const ast::CStmt *syntax, const ast::CFunction &function, StatementNode *parent);

  // The synchronization roles and effects of statements (CodeMeanings.cpp).
  using ObjectKeyOfParameter = std::map<VarId, std::string>;
  void annotateNodesFromProgram();
  void propagateEffects();
  std::string objectKeyOf(ExprId id, const ObjectKeyOfParameter &bindings) const;
  SyncOperation operationOf(const StatementNode &node, const ObjectKeyOfParameter &bindings, unsigned depth) const;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_CODEOUTLINE_H
