//===- CodeMeanings.cpp - The roles and effects of source statements ------===//

#include "CodeOutline.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace tenon::seq::sync {

static unsigned roleOf(const Function &function) {
  StringRef name = function.name;
  if (!function.isLibrary)
    return 0;
  if (name.starts_with("atomic_") || name.starts_with("__atomic_") || name.starts_with("__sync_"))
    return name.contains("compare") ? IsAtomic | CompareExchanges : IsAtomic;
  return StringSwitch<unsigned>(name)
      .Cases({"pthread_mutex_lock", "pthread_spin_lock", "pthread_rwlock_rdlock", "pthread_rwlock_wrlock", "mtx_lock"},
             Locks)
      .Cases({"pthread_mutex_unlock", "pthread_spin_unlock", "pthread_rwlock_unlock", "mtx_unlock"}, Unlocks)
      .Case("sem_wait", WaitsOnSemaphore)
      .Case("sem_post", PostsSemaphore)
      .Cases({"pthread_cond_wait", "pthread_cond_timedwait", "cnd_wait", "cnd_timedwait"}, WaitsOnCondition)
      .Cases({"pthread_cond_signal", "cnd_signal"}, Signals)
      .Cases({"pthread_cond_broadcast", "cnd_broadcast"}, Broadcasts)
      .Cases({"pthread_create", "thrd_create"}, CreatesThread)
      .Cases({"pthread_join", "thrd_join"}, JoinsThread)
      .Case("pthread_barrier_wait", WaitsAtBarrier)
      .Cases({"pthread_mutex_init", "pthread_spin_init", "pthread_rwlock_init", "pthread_cond_init",
              "pthread_barrier_init", "sem_init", "mtx_init", "cnd_init"},
             InitializesSyncObject)
      .Cases({"pthread_exit", "thrd_exit"}, EndsThread)
      .Default(0);
}

static bool isSleep(const Function &function) {
  return function.isLibrary &&
         is_contained({"sleep", "usleep", "nanosleep", "thrd_sleep", "sched_yield", "pthread_yield", "thrd_yield"},
                      function.name);
}

/// Returns the truth value of a constant expression, or nothing if it is not constant.
static std::optional<bool> constantTruthValueOf(const Program &program, ExprId id) {
  const Expr &expr = program.expr(id);
  if (expr.op == Op::Constant)
    return expr.constant != 0;
  if (expr.op == Op::Convert || expr.op == Op::Negate || (expr.op == Op::NotEqual && expr.isImplicit))
    return constantTruthValueOf(program, expr.operands[0]);
  if (expr.op == Op::And && constantTruthValueOf(program, expr.operands[0]) == false)
    return false;
  return std::nullopt;
}

static bool alwaysFails(const Program &program, StmtId id, unsigned depth) {
  if (id == None || depth > tuning::MaxSyncWrapperDepth)
    return false;
  const Stmt &statement = program.stmt(id);
  if (statement.kind == StmtKind::Assert || statement.kind == StmtKind::Assume)
    return constantTruthValueOf(program, statement.expr) == false;
  for (StmtId item : statement.items) {
    if (alwaysFails(program, item, depth))
      return true;
    if (program.stmt(item).first != None)
      return false;
  }
  if (statement.kind != StmtKind::Evaluate || program.expr(statement.expr).op != Op::Call)
    return false;
  const Expr &call = program.expr(statement.expr);
  const Function &callee = program.functions[call.callee];
  if (callee.isLibrary && callee.name == "exit")
    return constantTruthValueOf(program, call.operands[0]) == true;
  return alwaysFails(program, callee.body, depth + 1);
}

static unsigned effectsOf(const Program &program, const Expr &expr) {
  const Variable *variable = expr.variable == None ? nullptr : &program.variables[expr.variable];
  bool isMemory = variable && (variable->function == None || variable->isObject());
  if (expr.op == Op::Store || (expr.op == Op::Assign && isMemory))
    return UsesMemory | WritesMemory | Assigns;
  if (expr.op == Op::Assign)
    return Assigns;
  if (expr.op == Op::IndirectCall || (expr.op == Op::Call && !program.functions[expr.callee].isLibrary))
    return UsesMemory | CallsUserCode;
  if (expr.op == Op::Call && isSleep(program.functions[expr.callee]))
    return UsesMemory | Sleeps;
  if (expr.op == Op::Call && !roleOf(program.functions[expr.callee]))
    return UsesMemory | CallsLibrary;
  if (isMemory || expr.op == Op::Load || expr.op == Op::Call || expr.op == Op::Primitive)
    return UsesMemory;
  return 0;
}

void CodeOutline::annotateNodesFromProgram() {
  for (auto [id, expr] : enumerate(program.exprs)) {
    StatementNode *node = findInnermostNode(expr.source.range.Start);
    if (!node)
      continue;
    node->effects |= effectsOf(program, expr);
    if (expr.op == Op::Load || (expr.variable != None && program.variables[expr.variable].function == None))
      node->effects |= MayAccessShared;
    if (expr.isAtomic)
      node->syncRoles |= IsAtomic;
    if (expr.op == Op::Call) {
      node->calls.push_back(id);
      node->syncRoles |= roleOf(program.functions[expr.callee]);
    }
  }
  for (auto [id, statement] : enumerate(program.stmts)) {
    StatementNode *node = findInnermostNode(statement.range.Start);
    if (!node || statement.kind == StmtKind::Block || statement.kind == StmtKind::Declare)
      continue;
    node->statements.push_back(id);
    node->alwaysEndsInError = node->statements.size() == 1 && node->children.empty() && alwaysFails(program, id, 0);
    if (statement.kind == StmtKind::Assert)
      node->effects |= Asserts;
    if (node->isLoop())
      node->effects |= HasLoop;
  }
}

void CodeOutline::propagateEffects() {
  std::vector<std::pair<const StatementNode *, StatementNode *>> flows;
  for (StatementNode &node : reverse(nodes)) {
    for (ExprId call : node.calls)
      if (const StatementNode *body = bodyOf(program.expr(call).callee))
        flows.emplace_back(body, &node);
    if (node.parent)
      flows.emplace_back(&node, node.parent);
  }
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (auto [from, to] : flows) {
      hasGrown |= (from->syncRoles & ~to->syncRoles) || (from->effects & ~to->effects);
      to->syncRoles |= from->syncRoles;
      to->effects |= from->effects;
    }
}

/// Returns a key for the object that an expression denotes. Variables are identified by name, so `&q->lock` has the
/// same key in every function with a `q`.
std::string CodeOutline::objectKeyOf(ExprId id, const ObjectKeyOfParameter &bindings) const {
  const Expr &expr = program.expr(id);
  if (expr.op == Op::Convert)
    return objectKeyOf(expr.operands[0], bindings);
  if (auto bound = bindings.find(expr.variable); bound != bindings.end())
    return bound->second;
  std::string key = "(" + std::to_string(static_cast<int>(expr.op)) + " " + std::to_string(expr.constant) + " ";
  if (expr.variable != None)
    key += program.variables[expr.variable].name;
  if (expr.op == Op::Call)
    key += program.functions[expr.callee].name;
  for (ExprId operand : expr.operands)
    key += objectKeyOf(operand, bindings);
  return key + ")";
}

SyncOperation CodeOutline::operationOf(const StatementNode &node, const ObjectKeyOfParameter &bindings,
                                       unsigned depth) const {
  bool handlesError =
      node.kind == StmtSyntaxKind::If && !node.isElseIf && node.children.size() == 1 && !node.children[0]->syncRoles;
  bool isSimple = node.kind == StmtSyntaxKind::Expression || node.kind == StmtSyntaxKind::Declare ||
                  (depth && node.kind == StmtSyntaxKind::Return);
  if (!isPowerOf2_32(node.syncRoles) || node.syncRoles == IsAtomic || !(isSimple || handlesError) ||
      depth > tuning::MaxSyncWrapperDepth)
    return {};
  auto synchronizing = to_vector(make_filter_range(node.calls, [&](ExprId id) {
    const StatementNode *body = bodyOf(program.expr(id).callee);
    return body ? body->syncRoles : roleOf(program.functions[program.expr(id).callee]);
  }));
  if (synchronizing.size() != 1)
    return {};
  const Expr &call = program.expr(synchronizing.front());
  const Function &callee = program.functions[call.callee];
  SyncOperation found;
  if (const StatementNode *body = bodyOf(call.callee)) {
    auto inner = to_vector(make_filter_range(body->children, std::mem_fn(&StatementNode::syncRoles)));
    if (inner.size() != 1 || body->effects & WritesMemory)
      return {};
    ObjectKeyOfParameter passed;
    for (auto [parameter, operand] : zip(callee.parameters, call.operands))
      passed[parameter] = objectKeyOf(operand, bindings);
    found = operationOf(*inner.front(), passed, depth + 1);
  } else {
    found = {node.syncRoles, callee.name, objectKeyOf(call.operands.front(), bindings)};
  }
  if (call.source.isInMacro() && node.effects & WritesMemory)
    return {};
  found.callText = textAt(call.source.range);
  found.objectArgumentText = {};
  for (const ast::CExpr *written : node.expressions) {
    if (written->kind != ExprSyntaxKind::Call || written->name != callee.name)
      continue;
    for (auto [operand, argument] : zip(call.operands, written->operands))
      if (StringRef typed = textAt(argument->source.origin);
          encloses(found.callText, typed) && objectKeyOf(operand, bindings) == found.objectKey)
        found.objectArgumentText = typed;
  }
  return found;
}

} // namespace tenon::seq::sync
