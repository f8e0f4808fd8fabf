//===- CheckLocks.cpp - Mutexes and `synchronized` ------------------------===//

#include "ComponentPorts.h"
#include "StatementChecker.h"

#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

ir::ExprRef StatementChecker::resolveMutex(const ast::LabelElement &label) {
  const ast::LabelPart &root = label.parts.front();
  ir::ExprRef whole = exprChecker.resolveVariable({root.name, root.range});
  if (!whole)
    return nullptr;
  size_t dimensions = whole->type.columns().front().pathSteps.size();
  if (label.parts.size() == 1 + dimensions && all_of(label.parts.drop_front(), isSingleIndex))
    return exprChecker.applyPathSteps(whole, label);
  exprChecker.reportMutexMisuse(
      root.name, label.range, dimensions == 0 ? "it has no elements or members" : "exactly one of them is needed here");
  return nullptr;
}

ir::StmtRef StatementChecker::checkLockOrUnlock(const ast::SimpleStatement &written, SMRange range) {
  StringRef word = written.target->parts.back().name;
  ArrayRef<ast::LabelPart> parts = written.target->parts.drop_back();
  if (!written.arguments.empty()) {
    exprChecker.reportMutexMisuse(parts.front().name, range, "`lock()` and `unlock()` take no arguments");
    return nullptr;
  }
  ir::ExprRef mutex = resolveMutex({{written.target->range.Start, parts.back().range.End}, parts});
  return mutex ? simpleStmt(word == "lock" ? Kind::Lock : Kind::Unlock, range, mutex) : nullptr;
}

static ast::LabelElement lockLabelOf(const ast::SynchronizedStatement &statement) {
  return statement.lock ? *statement.lock : ast::LabelElement{statement.head, {}};
}

bool StatementChecker::checkLockOperation(const ast::SynchronizedStatement &statement, StringRef word) {
  SMRange range = lockLabelOf(statement).range;
  SmallVector<ast::LabelPart, 4> parts(lockLabelOf(statement).parts);
  StringRef root = parts.empty() ? StringRef() : parts.front().name;
  parts.emplace_back().name = word;
  if (!analyzer.operationSignatures.contains(word)) {
    std::vector<StringRef> mutexes;
    copy_if(analyzer.sharedDeclarations->keys(), std::back_inserter(mutexes),
            [&](StringRef other) { return exprChecker.isMutex(other); });
    std::string problem = root.empty() ? "this names no mutex"
                          : exprChecker.findSymbol(root) || exprChecker.findSharedVariable(root)
                              ? "'" + root.str() + "' is a variable and no mutex"
                              : "no mutex named '" + root.str() + "'";
    diagnostics
        .wrongName(range, problem + ", and nobody offers the operation '" + word + "'",
                   root.empty() ? "" : nearestName(diagnostics, root, mutexes))
        .note("declare `shared mutex m;` outside of components, and write `synchronized (m) …`");
    return false;
  }
  if (const ast::FunctionStatement *hiding = unit.resolveFunction({range, parts})) {
    diagnostics.error(range, "`synchronized` calls the operation '" + word + "', which a function hides here")
        .note(hiding->name.range, "rename this function, or call it without `synchronized`");
    return false;
  }
  const auto &[declared, message] = analyzer.operationSignatures.at(word);
  if (!message || (!message->result && message->parameters.empty()))
    return message != nullptr;
  diagnostics.error(range, "`synchronized` needs the operation `void " + word + "()`")
      .note(declared, "this one has other types; call it without `synchronized`");
  return false;
}

/// Registers the calls of the `lock` and `unlock` operations for a `synchronized`, with consecutive call site numbers.
/// Returns the name of the `lock` call, or null after an error.
ir::NameRef StatementChecker::resolveLockOperationName(const ast::SynchronizedStatement &statement) {
  if (!checkLockOperation(statement, "lock") || !checkLockOperation(statement, "unlock"))
    return nullptr;
  if (exprChecker.checkContext.isWithinStep) {
    Diagnostic &error =
        diagnostics.error(statement.head, "the lock of a provider takes two calls, and one step can have only one");
    if (unit.innermostUserCall().isValid())
      error.note(unit.innermostUserCall(), "its function is called here");
    error.note("use a `shared mutex`, or take the lock first: `synchronized (m) atomic { … }`");
    return nullptr;
  }
  std::shared_ptr<ir::Name> lock = exprChecker.withCallPrefix(exprChecker.resolveLabelName(lockLabelOf(statement)));
  if (!lock)
    return nullptr;
  if (any_of(lock->parts, [](const ir::Name::Part &part) { return !part.index && part.labels.size() != 1; })) {
    diagnostics.error(lock->range, "`synchronized` takes exactly one lock")
        .note("nest it to take several, or choose one with `select { … or … }`");
    return nullptr;
  }
  ir::Name unlock = *lock;
  lock->parts.push_back({{analyzer.model->labels->intern("lock")}});
  unlock.parts.push_back({{analyzer.model->labels->intern("unlock")}});
  return unit.ports()->addOperationCallSite(*lock, "lock") && unit.ports()->addOperationCallSite(unlock, "unlock")
             ? lock
             : nullptr;
}

StatementChecker::CheckedStatement StatementChecker::checkSynchronized(const ast::SynchronizedStatement &statement) {
  ir::Stmt whole{Kind::Synchronized, statement.head};
  if (statement.lock && exprChecker.isMutex(statement.lock->parts.front().name))
    whole.target = resolveMutex(*statement.lock);
  else
    whole.name = resolveLockOperationName(statement);
  CheckedStatement inner = checkInNewScope(*statement.body);
  whole.children = {inner.statement};
  return {inner.statement && (whole.target || whole.name) ? ir::make(std::move(whole)) : nullptr, inner.canFallThrough};
}

} // namespace tenon
