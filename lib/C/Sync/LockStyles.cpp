//===- LockStyles.cpp - The locking idioms of a program -------------------===//

#include "LockStyles.h"

using namespace llvm;

namespace tenon::seq::sync {

LockStyles::LockStyles(const CodeOutline &outline, ArrayRef<std::string> testFiles) : outline(outline) {
  for (const Node *body : outline.bodies)
    if (const SourceFile &file = *outline.fileOf(body->text);
        !file.isHeader && !is_contained(testFiles, file.name) &&
        (!mutexDefinitionSite || body == outline.bodyOf(outline.program.entry)))
      mutexDefinitionSite = body;
  auto add = [&](std::optional<Lock> lock) {
    auto isSame = [&](const Lock &other) { return other.name == lock->name; };
    if (lock && none_of(known, isSame))
      known.push_back(std::move(*lock));
  };
  // Collect the locks that the program acquires, except within wrapper functions that do nothing else. A semaphore counts as a lock only if the same block waits for it and posts it.
  for (const Node &node : outline.nodes)
    if ((node.is(Locks) && node.parent && node.parent->roles != Locks) || (node.is(AcquiresAny) && releaserOf(node)))
      add(lockOf(node));
  for (const Variable &variable : outline.program.variables) {
    auto takesIt = [&](const Node &node) {
      return node.is(AcquiresAny) && node.mentionedNames.contains(variable.name);
    };
    if (variable.function == None && !variable.isHidden && none_of(outline.nodes, takesIt))
      add(declaredLock(variable.layout, variable.name));
  }
}

bool LockStyles::uses(StringRef prefix) const {
  return any_of(outline.program.functions, [&](const Function &function) {
    return function.isLibrary && StringRef(function.name).starts_with(prefix);
  });
}

std::string LockStyles::callOf(StringRef primitive, StringRef argument) const {
  const Operation *model = nullptr;
  for (const Node &node : outline.nodes)
    if (const Operation &one = node.operation; one.primitive == primitive && !one.argument.empty() &&
                                               !one.call.contains(',') &&
                                               (!model || model->call.starts_with(primitive)))
      model = &one;
  return model ? model->statementFor(argument) : (primitive + "(" + argument + ");").str();
}

std::optional<Lock> LockStyles::lockOf(const Node &taker) const {
  const Operation &taking = taker.operation;
  Lock lock{taking.argument.empty() ? "the lock of " + quote(taking.call) : quote(taking.argument.ltrim('&')),
            taking.statement(), "", taking.object};
  StringRef family = taking.primitive.rsplit('_').first;
  const Node *giver = releaserOf(taker);
  for (const Node &node : reverse(outline.nodes))
    if (!giver && node.is(ReleasesAny, taking.object))
      giver = &node;
  if (giver)
    lock.releaseCode = giver->operation.statement();
  else if (!taking.argument.empty())
    lock.releaseCode = callOf(taker.is(Locks) ? family.str() + "_unlock" : "sem_post", taking.argument);
  else
    return std::nullopt;
  if (family == "pthread_rwlock" && !taking.argument.empty()) {
    lock.acquireCode = callOf("pthread_rwlock_wrlock", taking.argument);
    lock.acquireForReading = callOf("pthread_rwlock_rdlock", taking.argument);
  }
  return lock;
}

std::optional<Lock> LockStyles::declaredLock(TypeId type, const std::string &name) const {
  if (type == None || !outline.program.types[type].isOpaque)
    return std::nullopt;
  std::string address = "&" + name;
  for (const Lock &lock : known)
    if (lock.name == quote(name))
      return lock;
  StringRef tag = outline.program.types[type].tag;
  if (tag == "pthread_rwlock_t")
    return Lock{quote(name), callOf("pthread_rwlock_wrlock", address), callOf("pthread_rwlock_unlock", address), "",
                callOf("pthread_rwlock_rdlock", address)};
  // Tenon gives `pthread_mutex_t`, `pthread_spinlock_t` and `mtx_t` one type, but a compiler does not. So infer the right functions from those that the program calls.
  SmallVector<std::string> families;
  for (const char *family : {"pthread_mutex_", "pthread_spin_", "mtx_"})
    if (any_of(outline.nodes, [&](const Node &node) { return node.operation.primitive.starts_with(family); }))
      families.push_back(family);
  if (families.empty() && !uses("thrd_"))
    families.push_back("pthread_mutex_");
  if (tag != "pthread_mutex_t" || families.size() != 1)
    return std::nullopt;
  return Lock{quote(name), callOf(families[0] + "lock", address), callOf(families[0] + "unlock", address)};
}

std::optional<Lock> LockStyles::memberLock(const Node &node, StringRef part) const {
  for (const ast::CExpr *expr : node.expressions) {
    StringRef access = textAt(expr->source.origin);
    if (expr->kind != ExprForm::Member || !encloses(part, access) || !access.consume_back(expr->name))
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

Lock LockStyles::newLock(ArrayRef<Region> regions, ArrayRef<VarId> guarded, Rewriter &rewriter) const {
  StringRef subject = regions.front().first->function->name.name;
  for (Region region : reverse(regions))
    if (const Node &last = *region.last;
        last.effects & WritesMemory && last.assignedNames.size() == 1 && !last.assignedNames.contains(""))
      subject = *last.assignedNames.begin();
  if (!guarded.empty())
    subject = outline.program.variables[guarded.front()].name;
  std::string name = rewriter.freshName(subject.str() + "_lock");
  std::map<const SourceFile *, const ast::CFunction *> firstUsers;
  for (Region region : regions)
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
    rewriter.include(*function, "pthread.h");
    rewriter.declare(*function, guarded, (firstUsers.size() == 1 ? "static " : "") + declared + ";");
  }
  return {"a new mutex " + quote(name), "pthread_mutex_lock(&" + name + ");", "pthread_mutex_unlock(&" + name + ");"};
}

} // namespace tenon::seq::sync
