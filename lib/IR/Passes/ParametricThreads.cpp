//===- ParametricThreads.cpp - Starting and joining N threads -------------===//
//
// For a symbolic N, a `spawn` must run at most once, or at most once per iteration of a counted loop that itself runs
// at most once. The `spawn` sets a flag that starts its thread, in an array indexed by the iteration. If the parent
// joins any thread, each thread clears its flag when it ends.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

const Stmt *builtinStatementOf(const Expr &e, Kind kind) {
  const Stmt *body = e.function ? e.function->body.get() : nullptr;
  return body && body->children.size() == 1 && body->child(0).kind == kind ? &body->child(0) : nullptr;
}

static ExprRef threadLinkAt(const VariableRef &link, const ExprRef &position) {
  return position ? elementOf(variableExpr(link), position) : variableExpr(link);
}

namespace {

/// How the parent identifies the thread that one `spawn` starts.
struct SpawnHandle {
  ExprRef position;        ///< The number of the loop iteration, from 0. Null outside a loop.
  int64_t firstHandle = 1; ///< The handle of the first thread of this `spawn`. If the number of its threads depends on
                           ///< N, all share this handle.
  const Variable *handleArray =
      nullptr;             ///< If the number of threads depends on N, the array variable that stores their handles.
  int64_t indexOffset = 0; ///< A thread's index in `handleArray` is its position plus this offset.
};

/// Finds the `spawn` sites of a unit, in source order.
class SpawnSitePlanner {
public:
  SpawnSitePlanner(const Unit &unit, ParametricContext &open)
      : systemContext(open), offersOperations(!unit.operations.empty()) {
    for (const VariableRef &variable : stateVariablesOf(unit))
      if (variable->storage == Storage::Own && variable->initial && variable->type.isScalar())
        lastAssignedValues[variable.get()] = literal(variable->type, *variable->initial);
    if (!unit.restartStep)
      visit(*unit.body);
  }

  std::vector<SpawnSite> sites;
  std::vector<SpawnHandle> handlesBySite;

private:
  void visit(const Stmt &s) {
    if (is_contained({Kind::Block, Kind::Atomic, Kind::Idle, Kind::Unfair}, s.kind)) {
      for (const StmtRef &child : s.children)
        visit(*child);
      return;
    }
    isExactForEveryN = isExactForEveryN && mayCompleteForEveryN(s);
    if (s.isLoop())
      visitLoop(s);
    else if (!s.operands.empty() && builtinStatementOf(*s.value(), Kind::Spawn))
      addSite(s);
    else
      visitBranches(s);
    forgetChangedVariables(s);
    if ((s.kind == Kind::Declare || s.kind == Kind::Assign) && !s.operands.empty() && s.target->variable)
      lastAssignedValues[s.target->variable.get()] = s.value();
  }

  void forgetChangedVariables(const Stmt &s) {
    for (const VariableRef &variable : variablesChangedBy(s))
      lastAssignedValues.erase(variable.get());
  }

  void visitBranches(const Stmt &s) {
    for (const StmtRef &child : s.children) {
      SaveAndRestore doubt(isExactForEveryN, isExactForEveryN && s.kind == Kind::Synchronized);
      forgetChangedVariables(s);
      visit(*child);
    }
  }

  void visitLoop(const Stmt &s) {
    std::optional<CountedLoop> counted =
        asCountedLoop(s, [&](const Variable &one) { return lastAssignedValues.lookup(&one); });
    if (enclosingLoop || !counted || !counted->low->constant ||
        (offersOperations && counted->counter->storage == Storage::Own))
      return;
    std::optional<DataType> all = parametricRangeOf(counted->low, counted->high);
    if (all)
      all = parametricPositionsOf(*all);
    else if (ExprRef last = binary(Op::Subtract, counted->high, counted->low);
             last->constant && abs(counted->low->constantInteger()) <= INT32_MAX &&
             isKnownToFit(*last, DataType::zeroBasedRange(MaxThreads)))
      all = DataType::range(DynamicAPInt(0), last->constantInteger());
    else
      return;
    SaveAndRestore doubt(isExactForEveryN, isExactForEveryN && counted->ascends);
    SaveAndRestore within(enclosingLoop, &*counted);
    SaveAndRestore range(iterationRange, all);
    size_t first = sites.size();
    visit(*counted->body);
    // If two `spawn` statements in one loop start the same component, the concrete model interleaves their thread
    // numbers. So neither site is exact.
    for (SpawnSite &site : drop_begin(sites, first))
      site.isExactForEveryN &=
          count(map_range(drop_begin(sites, first), std::mem_fn(&SpawnSite::component)), site.component) == 1;
  }

  VariableRef newThreadLink(const Twine &name, DataType type, SMRange range) {
    type = iterationRange ? DataType::array(type, *iterationRange) : type;
    std::shared_ptr<Variable> link =
        newVariable((name + Twine(systemContext.threadLinkCount++)).str(), type, Storage::Shared, range);
    link->initial = literalNearestZero(type)->constant;
    link->isThreadLink = true;
    return link;
  }

  /// If an argument of a `spawn` is constant for each concrete N, returns it in terms of N and the thread's position,
  /// and otherwise null. As in ThreadPlan.cpp, the loop counter counts as unknown if any argument has side effects.
  ExprRef symbolicArgumentOf(ExprRef value, const Expr &call) const {
    if (enclosingLoop &&
        none_of(call.operands, [](const ExprRef &argument) { return argument->effects.has(Effects::HasSideEffects); }))
      value = substitute(
          value, {{enclosingLoop->counter.get(),
                   plusConstant(variableExpr(positionSymbol()), int64_t(enclosingLoop->low->constantInteger()))}});
    if (!value->constant && !dependsOnlyOnSymbols(*value))
      return nullptr;
    bool isSmall =
        value->type == DataType() ? staysIn32Bits(value) : value->type == DataType::boolean() || value->type.isEnum();
    return isSmall ? value : nullptr;
  }

  void addSite(const Stmt &s) {
    const Expr &call = *s.value();
    const Stmt &spawn = *builtinStatementOf(call, Kind::Spawn);
    SpawnSite site{.component = spawn.text,
                   .range = spawn.target->range,
                   .threadNumberRange = iterationRange,
                   .isExactForEveryN = isExactForEveryN};
    if (any_of(sites, [&](const SpawnSite &other) { return other.range.Start == site.range.Start; }))
      systemContext.reportUnsupported(s.range, "several cases of a `switch` lead to this `spawn`");
    site.links.runningFlag = newThreadLink("_runs", DataType::boolean(), site.range);
    Bindings passed;
    for (auto [parameter, argument] : zip(call.function->parameters, call.operands))
      passed[parameter.get()] = argument;
    for (auto [parameter, value] : zip(spawn.target->operands, spawn.operands)) {
      const Variable &formal = *parameter->variable;
      ExprRef fixed = site.arguments.emplace_back(symbolicArgumentOf(substitute(value, passed), call));
      if (!fixed && formal.storage == Storage::Bound)
        systemContext.reportUnsupported(value->range, "the parameter '" + formal.name +
                                                          "' depends on more than the round of its `spawn`");
      site.links.arguments.push_back(fixed ? nullptr : newThreadLink("_" + formal.name, formal.type, value->range));
    }
    sites.push_back(std::move(site));
    addSpawnHandle(s);
  }

  void addSpawnHandle(const Stmt &s) {
    SpawnHandle &spawnHandle = handlesBySite.emplace_back(SpawnHandle{
        enclosingLoop
            ? plusConstant(variableExpr(enclosingLoop->counter), -int64_t(enclosingLoop->low->constantInteger()))
            : nullptr,
        nextHandle});
    bool isFamily = iterationRange && iterationRange->isParametric();
    nextHandle += iterationRange && !isFamily ? int64_t(iterationRange->valueCount()) : 1;
    if (nextHandle > int64_t(MaxThreads))
      systemContext.reportUnsupported(s.range, "there are too many single threads");
    if (!isFamily || s.kind == Kind::Evaluate)
      return;
    bool isKept =
        s.kind == Kind::Assign && s.target->op == Op::Element && isParametricContainer(s.target->operand(0).type);
    std::optional<int64_t> offset =
        isKept ? constantOffsetFrom(s.target->operands[1], *enclosingLoop->counter) : std::nullopt;
    if (!offset)
      return systemContext.reportUnsupported(
          s.range, "the handle of this thread is not kept in an array at the number of its round");
    spawnHandle.handleArray = rootVariableOf(*s.target);
    spawnHandle.indexOffset = *offset + int64_t(enclosingLoop->low->constantInteger());
  }

  ParametricContext &systemContext;
  bool offersOperations, isExactForEveryN = true;
  Bindings lastAssignedValues; ///< The expression last assigned to each variable. Variables within it may have changed
                               ///< since, so only its constants and symbols are reliable.
  CountedLoop *enclosingLoop = nullptr;
  std::optional<DataType> iterationRange;
  int64_t nextHandle = 1;
};

class SpawnSiteLowering final : public CallRewriter {
public:
  SpawnSiteLowering(const SpawnSitePlanner &plan, ParametricContext &open)
      : sites(plan.sites), handlesBySite(plan.handlesBySite), systemContext(open) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (builtinStatementOf(*e, Kind::Join) && !e->operands.empty() && isInHandleArray(e->operand(0)) &&
        e->operand(0).effects.accessCount == 0)
      return lowerJoinOfArrayElement(*e);
    if (isInHandleArray(*e))
      systemContext.reportUnsupported(e->range, "the handles in '" + rootVariableOf(*e)->name +
                                                    "' are used for more than `join()`");
    return CallRewriter::rewriteExpr(e);
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind == Kind::Spawn)
      return lowerSpawn(*s);
    if (s->kind == Kind::Join)
      return s->operands.empty() ? lowerJoinAll(s->range) : lowerJoin(s->value(), nullptr, nullptr, s->range);
    if (!s->target || !isInHandleArray(*s->target))
      return rewriteParts(s);
    return simpleStmt(s->kind, s->range, s->target, s->operands.empty() ? nullptr : rewriteExpr(s->value()));
  }

  bool hasJoin = false;

private:
  bool isInHandleArray(const Expr &e) const {
    return rootVariableOf(e) &&
           is_contained(map_range(handlesBySite, std::mem_fn(&SpawnHandle::handleArray)), rootVariableOf(e));
  }

  StmtRef lowerSpawn(const Stmt &s) {
    const auto *site = find_if(sites, [&](const SpawnSite &one) { return one.range.Start == s.target->range.Start; });
    if (site == sites.end()) {
      systemContext.reportUnsupported(
          s.range, "this `spawn` stands in a function, or in a loop that does not simply count up to " +
                       systemContext.sizeConstantName);
      return block(s.range);
    }
    const SpawnHandle &spawnHandle = handlesBySite[site - sites.begin()];
    std::vector<StmtRef> parts;
    for (auto [link, value] : zip(site->links.arguments, s.operands))
      if (link)
        parts.push_back(assign(threadLinkAt(link, spawnHandle.position), value, s.range));
    parts.push_back(assign(threadLinkAt(site->links.runningFlag, spawnHandle.position), boolLiteral(true), s.range));
    bool counts = spawnHandle.position && !site->links.runningFlag->type.isParametric();
    ExprRef handle = make(
        {Op::ToEnum, threadType(), {plusConstant(counts ? spawnHandle.position : number(0), spawnHandle.firstHandle)}});
    parts.push_back(simpleStmt(Kind::Return, s.range, nullptr, handle));
    return atomic(s.range, std::move(parts));
  }

  StmtRef lowerJoinAll(SMRange range) {
    hasJoin = true;
    std::vector<StmtRef> waits;
    for (const SpawnSite &site : sites) {
      VariableRef at = newVariable("thread", DataType(), Storage::Bound);
      ExprRef runs =
          markCannotFail(threadLinkAt(site.links.runningFlag, site.threadNumberRange ? variableExpr(at) : nullptr));
      waits.push_back(assume(negation(
          site.threadNumberRange ? makeBinderOver(Op::Exists, {spanOf(*site.threadNumberRange)}, at, runs) : runs)));
    }
    return atomic(range, std::move(waits));
  }

  /// Returns the step that joins the thread with this handle. If the handle comes from an array whose size depends on
  /// N, it is `array[index]`. Otherwise both are null.
  StmtRef lowerJoin(const ExprRef &handle, const Variable *array, const ExprRef &index, SMRange range) {
    hasJoin = true;
    auto is = [&](int64_t wanted) {
      return binary(Op::Equal, ordinalOf(wanted == 0 ? handle : markCannotFail(handle)), number(wanted));
    };
    ExprRef missing = failingExpr(DataType::boolean(), "no thread has been started for this handle");
    std::vector<StmtRef> parts{
        simpleStmt(Kind::Evaluate, range, nullptr, conditionalOf(is(0), missing, boolLiteral(true)))};
    auto await = [&](int64_t wanted, const ExprRef &runs) {
      parts.push_back(assume(negation(bothOf(is(wanted), runs))));
    };
    for (auto [site, spawnHandle] : zip(sites, handlesBySite)) {
      const VariableRef &runs = site.links.runningFlag;
      if (!spawnHandle.position)
        await(spawnHandle.firstHandle, variableExpr(runs));
      else if (array && spawnHandle.handleArray == array)
        await(spawnHandle.firstHandle, threadLinkAt(runs, plusConstant(index, -spawnHandle.indexOffset)));
      else if (!runs->type.isParametric())
        for (uint32_t position = 0; position < runs->type.size(); ++position)
          await(spawnHandle.firstHandle + position, threadLinkAt(runs, number(position)));
    }
    return atomic(range, std::move(parts));
  }

  ExprRef lowerJoinOfArrayElement(const Expr &call) {
    Function function{.name = "join", .range = call.range, .effects = ReferenceCallEffects};
    std::vector<ExprRef> arguments;
    ExprRef handle = passByReference(call.operands[0], arguments, function.parameters);
    function.body = lowerJoin(handle, rootVariableOf(*handle), handle->operands[1], call.range);
    return buildCallOf(std::move(function), std::move(arguments));
  }

  ArrayRef<SpawnSite> sites;
  ArrayRef<SpawnHandle> handlesBySite;
  ParametricContext &systemContext;
};

} // namespace

void lowerParametricThreads(Unit &unit, ParametricContext &open, ParametricUnit &own) {
  if (!containsInCallees(*block({}, statementsOf(unit)),
                         [](const Stmt &s) { return s.kind == Kind::Spawn || s.kind == Kind::Join; }))
    return;
  SpawnSitePlanner plan(unit, open);
  SpawnSiteLowering lowering(plan, open);
  lowering.run(unit);
  own.spawnSites = plan.sites;
  for (SpawnSite &site : own.spawnSites)
    site.links.isJoined = lowering.hasJoin;
}

void addStartAndFinishForSite(Unit &unit, const SpawnSite &site, const ExprRef &position,
                              ArrayRef<VariableRef> parameters, SMRange range) {
  ExprRef runs = threadLinkAt(site.links.runningFlag, position);
  std::vector<StmtRef> parts{assume(runs)};
  for (auto [link, parameter] : zip(site.links.arguments, parameters))
    if (link) {
      parts.push_back(assign(variableExpr(parameter), threadLinkAt(link, position), range));
      parts.push_back(simpleStmt(Kind::Reset, range, threadLinkAt(link, position)));
    }
  unit.startStep = atomic(range, std::move(parts), "starts");
  if (site.links.isJoined)
    unit.finishStep = atomic(range, {assign(runs, boolLiteral(false), range)}, "ends");
}

} // namespace tenon::ir
