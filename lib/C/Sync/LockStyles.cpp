//===- LockStyles.cpp - The locking idioms of a program -------------------===//

#include "LockStyles.h"

using namespace llvm;

namespace tenon::seq::sync {

LockStyles::LockStyles(const CodeOutline &outline, ArrayRef<std::string> testFiles) : outline(outline) {
  for (const StatementNode *body : outline.functionBodies)
    if (const SourceFile &file = *outline.fileOf(body->text);
        !file.isHeader && !is_contained(testFiles, file.name) &&
        (!mutexDefinitionSite || body == outline.bodyOf(outline.program.entry)))
      mutexDefinitionSite = body;
  auto add = [&](std::optional<Lock> lock) {
    auto isSame = [&](const Lock &other) { return other.name == lock->name; };
    if (lock && none_of(programLocks, isSame))
      programLocks.push_back(std::move(*lock));
  };
  // Collect the locks that the program acquires, except within wrapper functions that do nothing else. A semaphore
  // counts as a lock only if the same block waits for it and posts it.
  for (const StatementNode &node : outline.nodes)
    if ((node.isSyncCall(Locks) && node.parent && node.parent->syncRoles != Locks) ||
        (node.isSyncCall(AcquiresLockOrSemaphore) && releaserOf(node)))
      add(lockOf(node));
  for (const Variable &variable : outline.program.variables) {
    auto takesIt = [&](const StatementNode &node) {
      return node.isSyncCall(AcquiresLockOrSemaphore) && node.mentionedNames.contains(variable.name);
    };
    if (variable.function == None && !variable.isGenerated && none_of(outline.nodes, takesIt))
      add(declaredLock(variable.aggregateType, variable.name));
  }
}

bool LockStyles::usesLibraryPrefix(StringRef prefix) const {
  return any_of(outline.program.functions, [&](const Function &function) {
    return function.isLibrary && StringRef(function.name).starts_with(prefix);
  });
}

std::string LockStyles::callInProgramStyle(StringRef primitive, StringRef argument) const {
  const SyncOperation *model = nullptr;
  for (const StatementNode &node : outline.nodes)
    if (const SyncOperation &one = node.syncOperation; one.libraryFunction == primitive &&
                                                       !one.objectArgumentText.empty() && !one.callText.contains(',') &&
                                                       (!model || model->callText.starts_with(primitive)))
      model = &one;
  return model ? model->statementTextForObject(argument) : (primitive + "(" + argument + ");").str();
}

std::optional<Lock> LockStyles::lockOf(const StatementNode &acquirer) const {
  const SyncOperation &taking = acquirer.syncOperation;
  Lock lock{taking.objectArgumentText.empty() ? "the lock of " + quote(taking.callText)
                                              : quote(taking.objectArgumentText.ltrim('&')),
            taking.statementText(), "", taking.objectKey};
  StringRef family = taking.libraryFunction.rsplit('_').first;
  const StatementNode *releaser = releaserOf(acquirer);
  for (const StatementNode &node : reverse(outline.nodes))
    if (!releaser && node.isSyncCall(ReleasesLockOrSemaphore, taking.objectKey))
      releaser = &node;
  if (releaser)
    lock.releaseCode = releaser->syncOperation.statementText();
  else if (!taking.objectArgumentText.empty())
    lock.releaseCode = callInProgramStyle(acquirer.isSyncCall(Locks) ? family.str() + "_unlock" : "sem_post",
                                          taking.objectArgumentText);
  else
    return std::nullopt;
  if (family == "pthread_rwlock" && !taking.objectArgumentText.empty()) {
    lock.acquireCode = callInProgramStyle("pthread_rwlock_wrlock", taking.objectArgumentText);
    lock.acquireForReading = callInProgramStyle("pthread_rwlock_rdlock", taking.objectArgumentText);
  }
  return lock;
}

std::optional<Lock> LockStyles::declaredLock(TypeId type, const std::string &name) const {
  if (type == None || !outline.program.types[type].isOpaque)
    return std::nullopt;
  std::string address = "&" + name;
  for (const Lock &lock : programLocks)
    if (lock.name == quote(name))
      return lock;
  StringRef tag = outline.program.types[type].tag;
  if (tag == "pthread_rwlock_t")
    return Lock{quote(name), callInProgramStyle("pthread_rwlock_wrlock", address),
                callInProgramStyle("pthread_rwlock_unlock", address), "",
                callInProgramStyle("pthread_rwlock_rdlock", address)};
  // Tenon gives `pthread_mutex_t`, `pthread_spinlock_t` and `mtx_t` one type, but a compiler does not. So infer the
  // right functions from those that the program calls.
  SmallVector<std::string> families;
  for (const char *family : {"pthread_mutex_", "pthread_spin_", "mtx_"})
    if (any_of(outline.nodes,
               [&](const StatementNode &node) { return node.syncOperation.libraryFunction.starts_with(family); }))
      families.push_back(family);
  if (families.empty() && !usesLibraryPrefix("thrd_"))
    families.push_back("pthread_mutex_");
  if (tag != "pthread_mutex_t" || families.size() != 1)
    return std::nullopt;
  return Lock{quote(name), callInProgramStyle(families[0] + "lock", address),
              callInProgramStyle(families[0] + "unlock", address)};
}

std::optional<Lock> LockStyles::lockInSameStruct(const StatementNode &node, StringRef part) const {
  for (const ast::CExpr *expr : node.expressions) {
    StringRef access = textAt(expr->source.origin);
    if (expr->kind != ExprSyntaxKind::Member || !encloses(part, access) || !access.consume_back(expr->name))
      continue;
    for (const ObjectType &type : outline.program.types) {
      if (none_of(type.members, [&](const ObjectType::Member &member) { return member.name == expr->name; }))
        continue;
      for (const ObjectType::Member &member : type.members)
        if (std::optional<Lock> lock = declaredLock(member.type, access.str() + member.name))
          return lock;
    }
  }
  return std::nullopt;
}

Lock LockStyles::declareNewMutex(ArrayRef<StatementRange> regions, ArrayRef<VarId> guarded, Rewriter &rewriter) const {
  StringRef subject = regions.front().first->function->name.name;
  for (StatementRange region : reverse(regions))
    if (const StatementNode &last = *region.last;
        last.effects & WritesMemory && last.assignedNames.size() == 1 && !last.assignedNames.contains(""))
      subject = *last.assignedNames.begin();
  if (!guarded.empty())
    subject = outline.program.variables[guarded.front()].name;
  std::string name = rewriter.freshName(subject.str() + "_lock");
  std::map<const SourceFile *, const ast::CFunction *> firstUsers;
  for (StatementRange region : regions)
    firstUsers.emplace(outline.fileOf(region.text()), region.first->function);
  // Define the mutex in a source file, since a definition in a header would give each includer its own.
  if (firstUsers.begin()->first->isHeader && outline.frontend.files().size() > 1 && mutexDefinitionSite)
    firstUsers.emplace(outline.fileOf(mutexDefinitionSite->text), mutexDefinitionSite->function);
  for (auto [file, function] : firstUsers) {
    std::string declared = "pthread_mutex_t " + name;
    if (file != firstUsers.begin()->first)
      declared.insert(0, "extern ");
    else
      declared += " = PTHREAD_MUTEX_INITIALIZER";
    rewriter.insertInclude(*function, "pthread.h");
    rewriter.insertDeclaration(*function, guarded, (firstUsers.size() == 1 ? "static " : "") + declared + ";");
  }
  return {"a new mutex " + quote(name), "pthread_mutex_lock(&" + name + ");", "pthread_mutex_unlock(&" + name + ");"};
}

} // namespace tenon::seq::sync
