//===- ComponentLocks.cpp - Mutexes and `synchronized` --------------------===//
//
// A mutex is a shared bool. `synchronized` becomes the step that takes its lock and a LockedBlock, which Lower gives a
// release on each way out.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

#include "tenon/Front/Sema/LockedBlock.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The steps of a `synchronized` all stand at its head, so a trace needs a remark to tell them apart.
static StatementRef remarkedStep(SMRange range, StringRef remark, std::vector<StatementRef> parts) {
  DataAction action = makeAtomic(range, std::move(parts));
  action.remark = remark;
  return makeAction(std::move(action));
}

/// The range of the positions among so many things.
static DataType positionsAmong(size_t count) {
  DataType type;
  type.kind = DataType::Kind::Range;
  type.high = DynamicAPInt(static_cast<int64_t>(count) - 1);
  return type;
}

bool ComponentElaborator::checkBetweenSteps(SMRange range) {
  if (!isAtomic)
    return true;
  Diagnostic &error = diagnostics.error(range, Twine("a lock cannot be taken or released within ") +
                                                   (isOffering ? "an operation" : "`atomic`, `when` or a constraint"));
  if (ownCall.isValid())
    error.note(ownCall, "its function is called here");
  error.note(isOffering ? "an operation is one step, so it needs no lock; its caller can take one"
                        : "that needs a step of its own; take the lock first: `synchronized (m) atomic { … }`");
  return false;
}

//===----------------------------------------------------------------------===//
// Mutexes
//===----------------------------------------------------------------------===//

static StatementRef takeMutex(const DataTarget &mutex, SMRange range, const StatementRef &remember = nullptr) {
  return remarkedStep(range, "takes the lock",
                      {makeAssume(DataTyper::negation(valueAt(mutex))),
                       makeAssign(mutex, DataTyper::constantBool(true, range), range), remember});
}

static StatementRef releaseMutex(const DataTarget &mutex, SMRange range) {
  std::shared_ptr<Statement> isHeld = makeStatement(Statement::Kind::Assert, range);
  // An assertion that begins where its condition does would be reported as an undefined index.
  isHeld->condition = DataTyper::placed(valueAt(mutex), {});
  return remarkedStep(range, "releases the lock",
                      {isHeld, makeAssign(mutex, DataTyper::constantBool(false, range), range)});
}

void ComponentElaborator::refuseMutex(StringRef name, SMRange range, StringRef problem) {
  const std::vector<VariableModel> &variables = analyzer.shared->find(name)->second.variables;
  std::string one = name.str();
  for (DataType type = variables.empty() ? DataType() : *variables.front().declared; type.isArray();
       type = type.element())
    one += "[…]";
  diagnostics.error(range, "'" + name + "' is " + (one == name ? "a mutex" : "an array of mutexes") + ": " + problem)
      .note("write `synchronized (" + one + ") …`, or `" + one + ".lock();` and `" + one + ".unlock();`");
}

std::optional<DataTarget> ComponentElaborator::mutexAt(const ast::LabelElement &label) {
  const ast::LabelPart &root = label.parts.front();
  const std::vector<VariableModel> &variables = analyzer.shared->find(root.name)->second.variables;
  if (variables.empty())
    return std::nullopt;
  size_t dimensions = 0;
  for (DataType type = *variables.front().declared; type.isArray(); type = type.element())
    ++dimensions;
  if (label.parts.size() != 1 + dimensions || indicesOf(&label).size() != dimensions) {
    refuseMutex(root.name, label.range,
                dimensions == 0 ? "it has no elements or members" : "exactly one of them is needed here");
    return std::nullopt;
  }
  SaveAndRestore allowed(lockName, root.range.Start);
  return place(label);
}

ComponentElaborator::Flow ComponentElaborator::callMutex(const ast::LabelElement &callee,
                                                         ArrayRef<const ast::Expr *> arguments, SMRange range) {
  StringRef name = callee.parts.back().name;
  if ((name != "lock" && name != "unlock") || !arguments.empty()) {
    refuseMutex(callee.parts.front().name, range, "only `lock()` and `unlock()` can be called");
    return {};
  }
  ArrayRef<ast::LabelPart> parts = callee.parts.drop_back();
  std::optional<DataTarget> mutex =
      checkBetweenSteps(range) ? mutexAt({{callee.range.Start, parts.back().range.End}, parts}) : std::nullopt;
  if (!mutex)
    return {};
  return {name == "lock" ? takeMutex(*mutex, range) : releaseMutex(*mutex, range)};
}

ComponentElaborator::LockSteps ComponentElaborator::mutexSteps(const ast::SynchronizedStatement &statement) {
  SMRange head = statement.head;
  std::optional<DataTarget> mutex = mutexAt(*statement.lock);
  if (!mutex)
    return {};
  if (!mutex->index || mutex->index->isConstant())
    return {takeMutex(*mutex, head), releaseMutex(*mutex, head), std::nullopt};
  DataTarget which = scratch(positionsAmong(component.variable(mutex->variable).type.size), statement.lock->range);
  DataTarget taken = *mutex;
  taken.index = valueAt(which);
  return {takeMutex(*mutex, head, makeAssign(which, mutex->index, head)), releaseMutex(taken, head), which};
}

//===----------------------------------------------------------------------===//
// Providers
//===----------------------------------------------------------------------===//

static SMRange rangeOfLock(const ast::SynchronizedStatement &statement) {
  return statement.lock ? statement.lock->range : statement.head;
}

bool ComponentElaborator::checkLockOperation(const ast::SynchronizedStatement &statement,
                                             const ast::LabelElement &callee) {
  StringRef name = callee.parts.back().name, root = callee.parts.front().name;
  auto operation = analyzer.operations.find(name);
  if (operation == analyzer.operations.end()) {
    std::vector<StringRef> mutexes;
    copy_if(analyzer.shared->keys(), std::back_inserter(mutexes), [&](StringRef other) { return isMutex(other); });
    std::string problem = !statement.lock || root.empty()      ? "this names no mutex"
                          : findSymbol(root) || isShared(root) ? "'" + root.str() + "' is a variable and no mutex"
                                                               : "no mutex named '" + root.str() + "'";
    diagnostics
        .wrongName(callee.range, problem + ", and nobody offers the operation '" + name + "'",
                   (statement.lock ? nearestName(diagnostics, root, mutexes) : ""))
        .note("declare `shared mutex m;` outside of components, and write `synchronized (m) …`");
    return false;
  }
  if (const ast::FunctionStatement *function = functionOf(callee)) {
    diagnostics.error(callee.range, "`synchronized` calls the operation '" + name + "', which a function hides here")
        .note(function->name.range, "rename this function, or call it without `synchronized`");
    return false;
  }
  const auto &[declared, message] = operation->second;
  if (message && (message->result || !message->parameters.empty())) {
    diagnostics.error(callee.range, "`synchronized` needs the operation `void " + name + "()`")
        .note(declared, "this one has other types; call it without `synchronized`");
    return false;
  }
  return message != nullptr;
}

/// Each case has one label. The step stores the position of its case in `which`, if there is such a variable.
StatementRef ComponentElaborator::callProvider(const ast::SynchronizedStatement &statement, ArrayRef<LabelCase> cases,
                                               StringRef name, const std::optional<DataTarget> &which) {
  DataAction call;
  call.kind = DataAction::Kind::Call;
  call.range = statement.head;
  call.value = DataTyper::make(DataOp::Aggregate, {}, {}, {});
  component.calls.push_back({rangeOfLock(statement), {}});
  int64_t position = 0;
  auto describe = [&](ArrayRef<LabelId> found, DataAction &action) {
    std::optional<uint32_t> number = operationChannel(found.front(), name, call.range);
    if (!number)
      return false;
    component.writes.push_back(call.channel = *number);
    component.calls.back().channels.push_back(*number);
    DataExprRef chosen = DataTyper::constantInt(DynamicAPInt(position++), call.range);
    action = makeAtomic(call.range, {makeAction(call), which ? makeAssign(*which, chosen, call.range) : nullptr});
    return true;
  };
  return oneOf(cases, call.range, describe).statement;
}

ComponentElaborator::LockSteps ComponentElaborator::providerSteps(const ast::SynchronizedStatement &statement) {
  SmallVector<ast::LabelPart, 4> parts(statement.lock ? statement.lock->parts : ArrayRef<ast::LabelPart>());
  parts.emplace_back().range = rangeOfLock(statement);
  auto calleeOf = [&](StringRef name) {
    parts.back().name = name;
    return ast::LabelElement{rangeOfLock(statement), parts};
  };
  if (!checkLockOperation(statement, calleeOf("lock")) || !checkLockOperation(statement, calleeOf("unlock")))
    return {};
  std::vector<LabelCase> cases = casesOf(calleeOf("lock"));
  if (any_of(cases, [](const LabelCase &one) { return one.labels.size() != 1; })) {
    diagnostics.error(rangeOfLock(statement), "`synchronized` takes exactly one lock")
        .note("nest it to take several, or choose one with `select { … or … }`");
    return {};
  }
  LockSteps steps;
  if (cases.size() > 1)
    steps.which = scratch(positionsAmong(cases.size()), rangeOfLock(statement));
  steps.take = callProvider(statement, cases, "lock", steps.which);
  LabelTable &table = *analyzer.model->labels;
  for (auto [position, one] : enumerate(cases)) {
    LabelPath prefix = table.path(one.labels.front()).drop_back();
    DataExprRef chosen = DataTyper::constantInt(DynamicAPInt(static_cast<int64_t>(position)), statement.head);
    one.labels = {table.intern(joinedPath(prefix, PathPart("unlock")))};
    one.condition = steps.which ? DataTyper::test(DataOp::Equal, valueAt(*steps.which), chosen) : nullptr;
  }
  steps.release = callProvider(statement, cases, "unlock", std::nullopt);
  return steps;
}

//===----------------------------------------------------------------------===//
// The statement
//===----------------------------------------------------------------------===//

/// Within the outermost lock of a function, a `return` keeps its value in a variable. The step `handOver` returns that.
ComponentElaborator::Flow ComponentElaborator::lockedBody(const ast::SynchronizedStatement &statement,
                                                          StatementRef &handOver) {
  Block region(*this);
  bool keepsResult =
      !calls.empty() && !calls.back()->isUnderLock && calls.back()->function->result.kind != ast::TypeName::Kind::Void;
  std::optional<DataType> type =
      keepsResult ? typeIn(*calls.back()->function, calls.back()->function->result) : std::nullopt;
  if (!type)
    return this->statement(*statement.body);
  // An `int` would make finite data infinite, so it gets a variable of its own, with the range of what is returned.
  bool isNarrowed = *type == DataType();
  Call inner = *calls.back();
  DataTarget kept = scratch(*type, inner.function->name.range, isNarrowed ? 0 : SIZE_MAX);
  inner.result = &kept;
  inner.isUnderLock = true;
  inner.returned = false;
  Flow body;
  {
    SaveAndRestore returned(narrowed, {isNarrowed ? &kept : nullptr, std::nullopt});
    calls.push_back(&inner);
    body = this->statement(*statement.body);
    calls.pop_back();
    if (isNarrowed) {
      VariableModel &variable = component.variables[kept.variable];
      variable.declared = variable.type = narrowed.second.value_or(positionsAmong(1));
      variable.initial = {leastOf(variable.type)->constant};
    }
  }
  calls.back()->returned |= inner.returned;
  if (inner.returned)
    handOver = remarkedStep(statement.head, "returns the value", {returnValue(valueAt(kept), *type, statement.head)});
  return body;
}

ComponentElaborator::Flow ComponentElaborator::synchronize(const ast::SynchronizedStatement &statement) {
  extend(statement.head);
  LockSteps steps;
  Flow taking = inOrder(statement.head, indicesOf(statement.lock), Use::Access, [&] {
    if (checkBetweenSteps(statement.head))
      steps = statement.lock && isMutex(statement.lock->parts.front().name) ? mutexSteps(statement)
                                                                            : providerSteps(statement);
    return Flow{steps.take};
  });
  SaveAndRestore inUse(scratchInUse);
  if (steps.which)
    scratchInUse.push_back(*steps.which);
  LockedBlock locked;
  Flow body = lockedBody(statement, locked.handOver);
  if (!taking.statement || !steps.release)
    return body;
  locked.body = makeStatement(Statement::Kind::Block, statement.body->range, {body.statement});
  locked.release = steps.release;
  return {makeStatement(Statement::Kind::Block, statement.range, {taking.statement, locked.asStatement()}),
          body.completes};
}

} // namespace tenon
