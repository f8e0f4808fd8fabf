//===- ParametricThreads.cpp - Starting and joining N threads -------------===//
//
// For a symbolic N, a `spawn` must run at most once, or at most once per iteration of a counted loop that itself runs at
// most once. The `spawn` sets a flag that starts its thread, in an array indexed by the iteration. If the parent joins any
// thread, each thread clears its flag when it ends.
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

static ExprRef linkAt(const VariableRef &link, const ExprRef &position) {
  return position ? elementOf(use(link), position) : use(link);
}

namespace {

/// How the parent identifies the thread that one `spawn` starts.
struct SpawnHandle {
  ExprRef position;                  ///< The number of the loop iteration, from 0. Null outside a loop.
  int64_t firstHandle = 1; ///< The handle of the first thread of this `spawn`. If the number of its threads depends on N, all share this handle.
  const Variable *handles = nullptr; ///< If the number of threads depends on N, the array variable that stores their handles.
  int64_t shift = 0; ///< A thread's index in `handleArray` is its position plus this offset.
};

/// Finds the `spawn` sites of a unit, in source order.
class SitePlanner {
public:
  SitePlanner(const Unit &unit, ParametricContext &open) : open(open), offersOperations(!unit.operations.empty()) {
    for (const VariableRef &variable : stateVariablesOf(unit))
      if (variable->storage == Storage::Own && variable->initial && variable->type.isScalar())
        known[variable.get()] = literal(variable->type, *variable->initial);
    if (!unit.restart)
      visit(*unit.body);
  }

  std::vector<SpawnSite> sites;
  std::vector<SpawnHandle> rounds;

private:
  void visit(const Stmt &s) {
    if (is_contained({Kind::Block, Kind::Atomic, Kind::Idle, Kind::Unfair}, s.kind)) {
      for (const StmtRef &child : s.children)
        visit(*child);
      return;
    }
    isExactForEveryN = isExactForEveryN && alwaysContinuesPast(s);
    if (s.isLoop())
      visitLoop(s);
    else if (!s.operands.empty() && builtinStatementOf(*s.value(), Kind::Spawn))
      addSite(s);
    else
      visitBranches(s);
    forget(s);
    if ((s.kind == Kind::Declare || s.kind == Kind::Assign) && !s.operands.empty() && s.target->variable)
      known[s.target->variable.get()] = s.value();
  }

  void forget(const Stmt &s) {
    for (const VariableRef &variable : variablesChangedBy(s))
      known.erase(variable.get());
  }

  void visitBranches(const Stmt &s) {
    for (const StmtRef &child : s.children) {
      SaveAndRestore doubt(isExactForEveryN, isExactForEveryN && s.kind == Kind::Synchronized);
      forget(s);
      visit(*child);
    }
  }

  void visitLoop(const Stmt &s) {
    std::optional<CountedLoop> counted = asCountedLoop(s, [&](const Variable &one) { return known.lookup(&one); });
    if (loop || !counted || !counted->low->constant || (offersOperations && counted->counter->storage == Storage::Own))
      return;
    std::optional<DataType> all = parametricRangeOf(counted->low, counted->high);
    if (all)
      all = parametricPositionsOf(*all);
    else if (ExprRef last = binary(Op::Subtract, counted->high, counted->low);
             last->constant && abs(counted->low->number()) <= INT32_MAX &&
             staysWithin(*last, DataType::positions(MaxThreads)))
      all = DataType::range(DynamicAPInt(0), last->number());
    else
      return;
    SaveAndRestore doubt(isExactForEveryN, isExactForEveryN && counted->ascends);
    SaveAndRestore within(loop, &*counted);
    SaveAndRestore range(positions, all);
    size_t first = sites.size();
    visit(*counted->body);
    // If two `spawn` statements in one loop start the same component, the concrete model interleaves their thread numbers.
    // So neither site is exact.
    for (SpawnSite &site : drop_begin(sites, first))
      site.isExactForEveryN &=
          count(map_range(drop_begin(sites, first), std::mem_fn(&SpawnSite::component)), site.component) == 1;
  }

  VariableRef addLink(const Twine &name, DataType type, SMRange range) {
    type = positions ? DataType::array(type, *positions) : type;
    std::shared_ptr<Variable> link = newVariable((name + Twine(open.linkCount++)).str(), type, Storage::Shared, range);
    link->initial = leastOf(type)->constant;
    link->linksThreads = true;
    return link;
  }

  /// If an argument of a `spawn` is constant for each concrete N, returns it in terms of N and the thread's position, and
  /// otherwise null. As in ThreadPlan.cpp, the loop counter counts as unknown if any argument has side effects.
  ExprRef fixedArgument(ExprRef value, const Expr &call) const {
    if (loop &&
        none_of(call.operands, [](const ExprRef &argument) { return argument->effects.has(Effects::HasSideEffects); }))
      value =
          substitute(value, {{loop->counter.get(), plusConstant(use(positionSymbol()), int64_t(loop->low->number()))}});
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
                   .positions = positions,
                   .isExactForEveryN = isExactForEveryN};
    if (any_of(sites, [&](const SpawnSite &other) { return other.range.Start == site.range.Start; }))
      open.decline(s.range, "several cases of a `switch` lead to this `spawn`");
    site.links.runs = addLink("_runs", DataType::boolean(), site.range);
    Bindings passed;
    for (auto [parameter, argument] : zip(call.function->parameters, call.operands))
      passed[parameter.get()] = argument;
    for (auto [parameter, value] : zip(spawn.target->operands, spawn.operands)) {
      const Variable &formal = *parameter->variable;
      ExprRef fixed = site.arguments.emplace_back(fixedArgument(substitute(value, passed), call));
      if (!fixed && formal.storage == Storage::Bound)
        open.decline(value->range, "the parameter '" + formal.name + "' depends on more than the round of its `spawn`");
      site.links.arguments.push_back(fixed ? nullptr : addLink("_" + formal.name, formal.type, value->range));
    }
    sites.push_back(std::move(site));
    addRound(s);
  }

  void addRound(const Stmt &s) {
    SpawnHandle &round = rounds.emplace_back(
        SpawnHandle{loop ? plusConstant(use(loop->counter), -int64_t(loop->low->number())) : nullptr, nextHandle});
    bool isFamily = positions && positions->isParametric();
    nextHandle += positions && !isFamily ? int64_t(positions->valueCount()) : 1;
    if (nextHandle > int64_t(MaxThreads))
      open.decline(s.range, "there are too many single threads");
    if (!isFamily || s.kind == Kind::Evaluate)
      return;
    bool isKept =
        s.kind == Kind::Assign && s.target->op == Op::Element && isParametricContainer(s.target->operand(0).type);
    std::optional<int64_t> offset = isKept ? offsetFrom(s.target->operands[1], *loop->counter) : std::nullopt;
    if (!offset)
      return open.decline(s.range, "the handle of this thread is not kept in an array at the number of its round");
    round.handles = rootOf(*s.target);
    round.shift = *offset + int64_t(loop->low->number());
  }

  ParametricContext &open;
  bool offersOperations, isExactForEveryN = true;
  Bindings known; ///< The expression last assigned to each variable. Variables within it may have changed since, so only its constants and symbols are reliable.
  CountedLoop *loop = nullptr;
  std::optional<DataType> positions;
  int64_t nextHandle = 1;
};

class SiteLowering final : public CallRewriter {
public:
  SiteLowering(const SitePlanner &plan, ParametricContext &open) : sites(plan.sites), rounds(plan.rounds), open(open) {}

  ExprRef expression(const ExprRef &e) override {
    if (builtinStatementOf(*e, Kind::Join) && !e->operands.empty() && keepsFamily(e->operand(0)) &&
        e->operand(0).effects.accesses == 0)
      return joinMember(*e);
    if (keepsFamily(*e))
      open.decline(e->range, "the handles in '" + rootOf(*e)->name + "' are used for more than `join()`");
    return CallRewriter::expression(e);
  }

  StmtRef statement(const StmtRef &s) override {
    if (s->kind == Kind::Spawn)
      return spawn(*s);
    if (s->kind == Kind::Join)
      return s->operands.empty() ? joinEach(s->range) : join(s->value(), nullptr, nullptr, s->range);
    if (!s->target || !keepsFamily(*s->target))
      return rewriteParts(s);
    return simple(s->kind, s->range, s->target, s->operands.empty() ? nullptr : expression(s->value()));
  }

  bool joins = false;

private:
  bool keepsFamily(const Expr &e) const {
    return rootOf(e) && is_contained(map_range(rounds, std::mem_fn(&SpawnHandle::handles)), rootOf(e));
  }

  StmtRef spawn(const Stmt &s) {
    const auto *site = find_if(sites, [&](const SpawnSite &one) { return one.range.Start == s.target->range.Start; });
    if (site == sites.end()) {
      open.decline(s.range,
                   "this `spawn` stands in a function, or in a loop that does not simply count up to " + open.constant);
      return block(s.range);
    }
    const SpawnHandle &round = rounds[site - sites.begin()];
    std::vector<StmtRef> parts;
    for (auto [link, value] : zip(site->links.arguments, s.operands))
      if (link)
        parts.push_back(assign(linkAt(link, round.position), value, s.range));
    parts.push_back(assign(linkAt(site->links.runs, round.position), truth(true), s.range));
    bool counts = round.position && !site->links.runs->type.isParametric();
    ExprRef handle =
        make({Op::ToEnum, threadType(), {plusConstant(counts ? round.position : number(0), round.firstHandle)}});
    parts.push_back(simple(Kind::Return, s.range, nullptr, handle));
    return atomic(s.range, std::move(parts));
  }

  StmtRef joinEach(SMRange range) {
    joins = true;
    std::vector<StmtRef> waits;
    for (const SpawnSite &site : sites) {
      VariableRef at = newVariable("thread", DataType(), Storage::Bound);
      ExprRef runs = withoutFailure(linkAt(site.links.runs, site.positions ? use(at) : nullptr));
      waits.push_back(
          assume(negation(site.positions ? bindOver(Op::Exists, {spanOf(*site.positions)}, at, runs) : runs)));
    }
    return atomic(range, std::move(waits));
  }

  /// Returns the step that joins the thread with this handle. If the handle comes from an array whose size depends on N,
  /// it is `array[index]`. Otherwise both are null.
  StmtRef join(const ExprRef &handle, const Variable *array, const ExprRef &index, SMRange range) {
    joins = true;
    auto is = [&](int64_t wanted) {
      return binary(Op::Equal, ordinalOf(wanted == 0 ? handle : withoutFailure(handle)), number(wanted));
    };
    ExprRef missing = failure(DataType::boolean(), "no thread has been started for this handle");
    std::vector<StmtRef> parts{simple(Kind::Evaluate, range, nullptr, conditionalOf(is(0), missing, truth(true)))};
    auto await = [&](int64_t wanted, const ExprRef &runs) {
      parts.push_back(assume(negation(bothOf(is(wanted), runs))));
    };
    for (auto [site, round] : zip(sites, rounds)) {
      const VariableRef &runs = site.links.runs;
      if (!round.position)
        await(round.firstHandle, use(runs));
      else if (array && round.handles == array)
        await(round.firstHandle, linkAt(runs, plusConstant(index, -round.shift)));
      else if (!runs->type.isParametric())
        for (uint32_t position = 0; position < runs->type.size(); ++position)
          await(round.firstHandle + position, linkAt(runs, number(position)));
    }
    return atomic(range, std::move(parts));
  }

  ExprRef joinMember(const Expr &call) {
    Function function{.name = "join", .range = call.range, .effects = ReferenceCallEffects};
    std::vector<ExprRef> arguments;
    ExprRef handle = passByReference(call.operands[0], arguments, function.parameters);
    function.body = join(handle, rootOf(*handle), handle->operands[1], call.range);
    return callOf(std::move(function), std::move(arguments));
  }

  ArrayRef<SpawnSite> sites;
  ArrayRef<SpawnHandle> rounds;
  ParametricContext &open;
};

} // namespace

void lowerParametricThreads(Unit &unit, ParametricContext &open, ParametricUnit &own) {
  if (!containsInCallees(*block({}, statementsOf(unit)),
                         [](const Stmt &s) { return s.kind == Kind::Spawn || s.kind == Kind::Join; }))
    return;
  SitePlanner plan(unit, open);
  SiteLowering lowering(plan, open);
  lowering.run(unit);
  own.sites = plan.sites;
  for (SpawnSite &site : own.sites)
    site.links.isJoined = lowering.joins;
}

void linkToSite(Unit &unit, const SpawnSite &site, const ExprRef &position, ArrayRef<VariableRef> parameters,
                SMRange range) {
  ExprRef runs = linkAt(site.links.runs, position);
  std::vector<StmtRef> parts{assume(runs)};
  for (auto [link, parameter] : zip(site.links.arguments, parameters))
    if (link) {
      parts.push_back(assign(use(parameter), linkAt(link, position), range));
      parts.push_back(simple(Kind::Reset, range, linkAt(link, position)));
    }
  unit.start = atomic(range, std::move(parts), "starts");
  if (site.links.isJoined)
    unit.finish = atomic(range, {assign(runs, truth(false), range)}, "ends");
}

} // namespace tenon::ir
