//===- LockRoles.cpp - Which operations lock, wait and wake ---------------===//

#include "LockRoles.h"

#include "CodeContents.h"
#include "EditText.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

namespace {

using VariableNames = std::set<StringRef>;

/// How an operation uses the variables of the component that defines it.
struct OperationFacts {
  const ast::FunctionStatement *operation = nullptr;
  std::vector<const ast::Expr *> guards;
  VariableNames guardVariables, reads, writes;
  std::vector<const ast::SimpleStatement *> stores;
  bool storesArgument = false;

  bool waits() const { return !guards.empty(); }
  bool hasResult() const { return operation->result.kind != ast::TypeName::Kind::Void; }
};

StringRef variableOfStore(const ast::SimpleStatement &store) {
  return store.target->parts.front().name;
}

/// Returns 1 for a store that counts up, -1 for one that counts down, and 0 for any other.
int incrementSignOf(const ast::SimpleStatement &store) {
  std::optional<ast::BinaryOperator> op = store.op;
  if (const auto *sum = dyn_cast_or_null<ast::BinaryExpr>(store.value);
      sum && !op && normalizedCodeOf(spellingOf(sum->lhs->range)) == normalizedCodeOf(spellingOf(store.target->range)))
    op = sum->op;
  return op == ast::BinaryOperator::Add ? 1 : op == ast::BinaryOperator::Subtract ? -1 : 0;
}

/// Returns true if the guard is certainly false when `variable`, or the element of it that the guard reads, has
/// `value`.
bool isGuardFalsifiedBy(const ast::Expr &guard, StringRef variable, bool value) {
  if (const auto *parentheses = dyn_cast<ast::ParenExpr>(&guard))
    return isGuardFalsifiedBy(*parentheses->inner, variable, value);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&guard))
    return both->op == ast::BinaryOperator::And &&
           (isGuardFalsifiedBy(*both->lhs, variable, value) || isGuardFalsifiedBy(*both->rhs, variable, value));
  const auto *negation = dyn_cast<ast::UnaryExpr>(&guard);
  const ast::Expr *operand = negation ? negation->operand : &guard;
  const auto *name = dyn_cast<ast::NameExpr>(operand);
  const auto *element = dyn_cast<ast::PathExpr>(operand);
  return ((name && name->name == variable) || (element && element->root.name == variable)) &&
         value == (negation != nullptr);
}

class ProviderFacts {
public:
  ProviderFacts(const ast::ComponentDefinition &provider, const EffectFinder &finder) : effectFinder(finder) {
    for (const ast::Statement *item : provider.items)
      if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
        for (const ast::Declarator &variable : declare->declaration.items)
          initialValueOfVariable[variable.name.name] =
              variable.initial ? normalizedCodeOf(spellingOf(variable.initial->range)) : "";
    for (const ast::FunctionStatement *operation : operationsOf(provider))
      operations.push_back(factsOf(*operation));
  }

  /// Returns the operation that does nothing but undo the assignments of `take`, or null.
  const OperationFacts *findReleaseOperation(const OperationFacts &take) const {
    bool isTry = take.operation->result.kind == ast::TypeName::Kind::Bool;
    if (!take.waits() && !isTry)
      return nullptr;
    auto isUndoing = [&](const ast::SimpleStatement *back) {
      return any_of(take.stores, [&](const ast::SimpleStatement *forth) { return undoes(*back, *forth); });
    };
    auto found = find_if(operations, [&](const OperationFacts &other) {
      return !other.waits() && !other.hasResult() && !other.stores.empty() && all_of(other.stores, isUndoing);
    });
    return found == operations.end() ? nullptr : &*found;
  }

  /// Returns the variables that the operations' guards depend on, directly or through the operations that assign them.
  VariableNames variablesAffectingGuards() const {
    VariableNames state;
    for (const OperationFacts &one : operations)
      set_union(state, one.guardVariables);
    for (bool hasGrown = true; std::exchange(hasGrown, false);)
      for (const OperationFacts &one : operations)
        if (!set_intersection(one.writes, state).empty())
          hasGrown |= set_union(state, one.reads);
    return state;
  }

  bool mayEndWait(const ast::SimpleStatement &store) const {
    const auto *literal = dyn_cast_or_null<ast::NameExpr>(store.value);
    bool isTruth = literal && isBooleanLiteral(*literal);
    auto isClosed = [&](const ast::Expr *guard) {
      return isTruth && isGuardFalsifiedBy(*guard, variableOfStore(store), literal->name == "true");
    };
    return any_of(operations, [&](const OperationFacts &one) {
      return one.guardVariables.contains(variableOfStore(store)) && none_of(one.guards, isClosed);
    });
  }

  std::vector<OperationFacts> operations;

private:
  VariableNames onlyProviderVariables(VariableNames names) const {
    std::erase_if(names, [&](StringRef name) { return !initialValueOfVariable.contains(name); });
    return names;
  }

  OperationFacts factsOf(const ast::FunctionStatement &operation) const {
    OperationFacts facts;
    facts.operation = &operation;
    if (operation.guard)
      facts.guards.push_back(operation.guard);
    for (const ast::Statement *item : operation.body->items)
      if (const auto *claim = dyn_cast<ast::ClaimStatement>(item); claim && !claim->isAssert)
        facts.guards.push_back(claim->condition);
      else if (const auto *guarded = dyn_cast<ast::WhenStatement>(item))
        facts.guards.push_back(guarded->condition);
    for (const ast::Expr *guard : facts.guards)
      set_union(facts.guardVariables, onlyProviderVariables(effectFinder.effectsOf(guard).reads));
    Effects body = effectFinder.effectsOf(operation.body);
    facts.reads = onlyProviderVariables(body.reads);
    facts.writes = onlyProviderVariables(body.writes);
    set_union(facts.writes, set_intersection(body.writes, body.sharedVariables));
    for (const ast::SimpleStatement *store : body.stores) {
      if (!initialValueOfVariable.contains(variableOfStore(*store)))
        continue;
      facts.stores.push_back(store);
      for (const ast::Formal &formal : operation.formals)
        facts.storesArgument |= store->value && effectFinder.effectsOf(store->value).reads.contains(formal.name.name);
    }
    return facts;
  }

  bool assignsInitialValue(const ast::SimpleStatement &store) const {
    return !store.op &&
           normalizedCodeOf(spellingOf(store.value->range)) == initialValueOfVariable.at(variableOfStore(store));
  }

  bool undoes(const ast::SimpleStatement &back, const ast::SimpleStatement &forth) const {
    if (variableOfStore(back) != variableOfStore(forth))
      return false;
    if (incrementSignOf(forth) != 0)
      return incrementSignOf(back) == -incrementSignOf(forth);
    return assignsInitialValue(back) && !assignsInitialValue(forth);
  }

  const EffectFinder &effectFinder;
  std::map<StringRef, std::string> initialValueOfVariable;
};

/// The CallRole of a function of a library synchronization type, such as `Semaphore`. Functions that are not listed
/// have the role Read.
struct PrimitiveCall {
  StringLiteral primitive, name;
  CallRole role;
  StringLiteral releaseName = "";
  StringLiteral writeLockName = ""; ///< For a read lock, the function that acquires the same lock for writing.
  bool isCounting = false;
  bool hasNoArgumentsOrResult = true; ///< True if the call has no result and needs no further arguments.
};

// Each read lock is listed before its write lock, so that the repair search tries the weaker one first.
constexpr PrimitiveCall PrimitiveCalls[] = {
    {"RWMutex", "rLock", CallRole::Acquire, "rUnlock", "lock"},
    {"RWMutex", "rUnlock", CallRole::Release},
    {"RWMutex", "lock", CallRole::Acquire, "unlock"},
    {"RWMutex", "unlock", CallRole::Release},
    {"ReadWriteLock", "readLock", CallRole::Acquire, "readUnlock", "writeLock"},
    {"ReadWriteLock", "readUnlock", CallRole::Release},
    {"ReadWriteLock", "writeLock", CallRole::Acquire, "writeUnlock"},
    {"ReadWriteLock", "writeUnlock", CallRole::Release},
    {.primitive = "WaitGroup", .name = "add", .role = CallRole::RegisterPending, .isCounting = true},
    {.primitive = "WaitGroup", .name = "done", .role = CallRole::Wake, .isCounting = true},
    {"WaitGroup", "wait", CallRole::Wait},
    {.primitive = "Semaphore",
     .name = "acquire",
     .role = CallRole::Acquire,
     .releaseName = "release",
     .isCounting = true},
    {.primitive = "Semaphore",
     .name = "tryAcquire",
     .role = CallRole::Acquire,
     .releaseName = "release",
     .isCounting = true,
     .hasNoArgumentsOrResult = false},
    {.primitive = "Semaphore", .name = "release", .role = CallRole::Release, .isCounting = true},
    {.primitive = "Once",
     .name = "beginOnce",
     .role = CallRole::Acquire,
     .releaseName = "endOnce",
     .hasNoArgumentsOrResult = false},
    {"Once", "endOnce", CallRole::Release},
    {.primitive = "Chan", .name = "send", .role = CallRole::Write, .hasNoArgumentsOrResult = false},
    {.primitive = "Chan", .name = "recv", .role = CallRole::Wait, .hasNoArgumentsOrResult = false},
    {.primitive = "Chan", .name = "recvOk", .role = CallRole::Wait, .hasNoArgumentsOrResult = false},
    {"Chan", "close", CallRole::Wake},
};

/// Returns the entry of PrimitiveCalls for this call, or null.
const PrimitiveCall *primitiveCallOf(const OperationCall &call) {
  const auto *found = find_if(PrimitiveCalls, [&](const PrimitiveCall &known) {
    return known.primitive == call.primitiveTypeName && known.name == call.name;
  });
  return found == std::end(PrimitiveCalls) ? nullptr : found;
}

} // namespace

std::vector<OperationCall> argumentFreeCallsOfPrimitive(const OperationCall &call) {
  std::vector<OperationCall> plain;
  for (const PrimitiveCall &known : PrimitiveCalls)
    if (known.primitive == call.primitiveTypeName && known.hasNoArgumentsOrResult)
      plain.emplace_back(call).name = known.name;
  return plain;
}

std::optional<OperationCall> writeLockCallFor(const OperationCall &take) {
  const PrimitiveCall *known = primitiveCallOf(take);
  if (!known || known->writeLockName.empty())
    return std::nullopt;
  OperationCall exclusive = take;
  exclusive.name = known->writeLockName;
  return exclusive;
}

std::string providerKeyOf(const OperationCall &call) {
  return cat(call.prefix, call.provider ? call.provider->name.name : "");
}

LockRoles::LockRoles(ArrayRef<const ast::Definition *> system, const EffectFinder &finder) {
  for (const ast::Definition *definition : system) {
    std::vector<OperationCall> &own = callsByDefinition[definition];
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition)) {
      classifyOperationsOf(*component, finder);
      for (const ast::Statement *item : component->items)
        append_range(own, finder.effectsOf(item).calls);
    } else if (const auto *global = dyn_cast<ast::FunctionDefinition>(definition); global && global->function->body) {
      own = finder.effectsOf(global->function->body).calls;
    }
  }
  for (ArrayRef<OperationCall> own : make_second_range(callsByDefinition))
    for (const OperationCall &take : own)
      for (const OperationCall &other : declaredRoleOf(take) == CallRole::Acquire ? own : ArrayRef<OperationCall>())
        if (other.prefix == take.prefix && other.provider == take.provider && other.name == releaseOf(take).name)
          providersUsedAsLocks.insert(providerKeyOf(take));
}

void LockRoles::classifyOperationsOf(const ast::ComponentDefinition &provider, const EffectFinder &finder) {
  ProviderFacts facts(provider, finder);
  VariableNames ofLocks, ofWaits = facts.variablesAffectingGuards();
  for (const OperationFacts &one : facts.operations) {
    if (const OperationFacts *release = facts.findReleaseOperation(one))
      set_union(ofLocks, release->writes);
    if (any_of(make_pointee_range(one.stores), incrementSignOf))
      countingOperations.insert(one.operation);
    writtenVariables[one.operation] = one.writes;
    CallRole &role = roleOfOperation[one.operation];
    if (one.waits())
      role = CallRole::Wait;
    else if (one.writes.empty() && one.hasResult())
      role = CallRole::Read;
    else if (one.writes.empty() || one.hasResult() || one.storesArgument || !set_is_subset(one.writes, ofWaits))
      role = CallRole::Write;
    else if (any_of(one.stores, [&](const ast::SimpleStatement *store) { return facts.mayEndWait(*store); }))
      role = CallRole::Wake;
    else
      role = CallRole::RegisterPending;
  }
  for (const OperationFacts &one : facts.operations)
    if (const OperationFacts *release = facts.findReleaseOperation(one);
        release && set_is_subset(one.guardVariables, ofLocks)) {
      roleOfOperation[one.operation] = CallRole::Acquire;
      roleOfOperation[release->operation] = CallRole::Release;
      releaseOfAcquire[one.operation] = release->operation;
    }
}

CallRole LockRoles::declaredRoleOf(const OperationCall &call) const {
  if (call.isCondCall)
    return call.name == "wait" ? CallRole::Wait : CallRole::Wake;
  if (call.isMutexCall)
    return call.name == MutexLock ? CallRole::Acquire : CallRole::Release;
  if (!call.primitiveTypeName.empty())
    return primitiveCallOf(call) ? primitiveCallOf(call)->role : CallRole::Read;
  return call.operation ? roleOfOperation.at(call.operation) : CallRole::Write;
}

bool LockRoles::isCounting(const OperationCall &call) const {
  return primitiveCallOf(call) ? primitiveCallOf(call)->isCounting : countingOperations.contains(call.operation);
}

bool LockRoles::storesToSameVariables(const OperationCall &one, const OperationCall &other) const {
  return !one.operation || writtenVariables.at(one.operation) == writtenVariables.at(other.operation);
}

CallRole LockRoles::roleOf(const OperationCall &call) const {
  CallRole role = declaredRoleOf(call);
  // A semaphore that no single definition both acquires and releases is used as a signal, not as a lock.
  if (isCounting(call) && !providersUsedAsLocks.contains(providerKeyOf(call)))
    return role == CallRole::Acquire ? CallRole::Wait : role == CallRole::Release ? CallRole::Wake : role;
  return role;
}

OperationCall LockRoles::releaseOf(const OperationCall &take) const {
  OperationCall release = take;
  if (const PrimitiveCall *known = primitiveCallOf(take)) {
    release.name = known->releaseName;
    return release;
  }
  release.operation = take.isMutexCall ? nullptr : releaseOfAcquire.at(take.operation);
  release.name = take.isMutexCall ? StringRef(MutexUnlock) : release.operation->name.name;
  return release;
}

} // namespace tenon
