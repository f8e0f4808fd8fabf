//===- OpenThreads.cpp - Starting and joining families of threads ---------===//
//
// A `spawn` runs at most once, or at most once in each round of a counted loop that does. It sets the flag of its
// thread, in an array at the position of the round. A thread whose parent joins any clears its flag at its end.
//
//===----------------------------------------------------------------------===//

#include "OpenPassList.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

/// The Spawn or Join that a built-in call consists of, or null.
static const Stmt *builtinOf(const Expr &e, Kind kind) {
  const Stmt *body = e.function ? e.function->body.get() : nullptr;
  return body && body->children.size() == 1 && body->child(0).kind == kind ? &body->child(0) : nullptr;
}

static ExprRef linkAt(const VariableRef &link, const ExprRef &position) {
  return position ? elementOf(use(link), position) : use(link);
}

/// Whether the count of threads (ThreadPlan.cpp) knows no more about a value than its bounds here say.
static bool isUntracked(const Expr &value) {
  return !dependsOnSymbols(value) && all_of(freeVariablesOf(value), [](const VariableRef &variable) {
    return variable->storage == Storage::Shared;
  });
}

static bool planAllows(bool outcome, const Expr &test) {
  return isUntracked(test) && mayGive(outcome, test);
}

static bool planMayRefuse(const Expr &value, const Variable &receiver) {
  return receiver.storage != Storage::Shared && receiver.type.isScalar() && !staysWithin(value, receiver.type) &&
         (value.bounds || !isUntracked(value));
}

/// Whether the count may find at some size that a statement always fails. It lets any argument of a `spawn` pass.
static bool mayFailInPlan(const Stmt &s) {
  bool fails = false;
  auto checkStatement = [&](const Stmt &part) {
    if (part.kind == Kind::Assert)
      fails |= !planAllows(true, *part.value());
    else if (is_contained({Kind::Declare, Kind::Assign, Kind::Update}, part.kind) && !part.operands.empty() &&
             part.target->variable && part.target->type == DataType())
      fails |= planMayRefuse(*(part.kind == Kind::Update ? binary(part.op, part.target, part.value()) : part.value()),
                             *part.target->variable);
  };
  auto checkCall = [&](const Expr &e) {
    if (e.function && !builtinOf(e, Kind::Spawn))
      for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
        fails |= planMayRefuse(*argument, *parameter);
  };
  walk(s, {checkStatement, checkCall, /*entersCalls=*/true});
  return fails;
}

/// Whether each run that begins a statement gets past it, or fails.
static bool runsThrough(const Stmt &s) {
  bool goesOn = true;
  auto check = [&](const Stmt &part) {
    if (std::optional<CountedLoop> loop = asCountedLoop(part, [](const Variable &) { return number(0); }))
      goesOn &= part.test().value()->op != Op::NotEqual && loop->low->constant &&
                (loop->high->constant || dependsOnlyOnSymbols(*loop->high));
    else
      goesOn &=
          is_contained({Kind::Block, Kind::Atomic, Kind::Declare, Kind::Assign, Kind::Update, Kind::Insert,
                        Kind::Remove, Kind::Assert, Kind::Evaluate, Kind::If, Kind::Test, Kind::Spawn, Kind::Return},
                       part.kind);
  };
  walk(s, {check, [&](const Expr &e) { goesOn &= !e.name; }, /*entersCalls=*/true});
  return goesOn;
}

/// Whether the count may find at some size that control never gets past a statement, although nothing fails.
static bool mayEndPlan(const Stmt &s) {
  auto mayBlock = [&](const Stmt &part) {
    if (part.isLoop())
      return !planAllows(false, *part.test().value()) &&
             !asCountedLoop(part, [](const Variable &) { return number(0); });
    if (part.kind == Kind::Choose && part.value()->op == Op::Span)
      return !isFixed(*part.value()) && !openRangeOf(part.value()->operands[0], part.value()->operands[1]);
    return part.kind == Kind::Assume && !planAllows(true, *part.value());
  };
  return reaches(s, mayBlock) || contains(s, [](const Stmt &part) { return part.kind == Kind::Return; });
}

namespace {

/// How the parent names the thread that a `spawn` starts.
struct SpawnRound {
  ExprRef position;                  ///< It is null outside of a loop.
  int64_t firstHandle = 1;           ///< All members of a family have the same handle.
  const Variable *handles = nullptr; ///< This open array keeps the handles of a family.
  int64_t shift = 0;                 ///< The index of a handle is greater than the position by this.
};

/// Finds the sites, in the order of the text.
class SitePlanner {
public:
  SitePlanner(const Unit &unit, OpenContext &open)
      : open(open), isProvider(!unit.operations.empty()), isReached(!unit.start) {
    for (const VariableRef &variable : stateVariablesOf(unit))
      if (variable->storage == Storage::Own && variable->initial && variable->type.isScalar())
        known[variable.get()] = literal(variable->type, *variable->initial);
    if (!unit.restart)
      visit(*unit.body);
  }

  std::vector<SpawnSite> sites;
  std::vector<SpawnRound> rounds;

private:
  void visit(const Stmt &s) {
    isReached &= s.kind == Kind::Block || runsThrough(s);
    if (is_contained({Kind::Block, Kind::Atomic, Kind::Idle, Kind::Unfair}, s.kind)) {
      for (const StmtRef &child : s.children)
        visit(*child);
      return;
    }
    mayHaveFailed |= !isReached && mayFailInPlan(s);
    if (s.isLoop())
      visitLoop(s);
    else if (!s.operands.empty() && builtinOf(*s.value(), Kind::Spawn))
      addSite(s);
    else
      visitBranches(s);
    isCertain &= !mayEndPlan(s);
    forget(s);
    if ((s.kind == Kind::Declare || s.kind == Kind::Assign) && !s.operands.empty() && s.target->variable)
      known[s.target->variable.get()] = s.value();
  }

  void forget(const Stmt &s) {
    for (const VariableRef &variable : changedBy(s))
      known.erase(variable.get());
  }

  void visitBranches(const Stmt &s) {
    for (const StmtRef &child : s.children) {
      SaveAndRestore doubt(isCertain, isCertain && s.kind == Kind::Synchronized);
      forget(s);
      visit(*child);
    }
  }

  void visitLoop(const Stmt &s) {
    std::optional<CountedLoop> counted = asCountedLoop(s, [&](const Variable &one) { return known.lookup(&one); });
    if (loop || !counted || !counted->low->constant || (isProvider && counted->counter->storage == Storage::Own))
      return;
    std::optional<DataType> all = openRangeOf(counted->low, counted->high);
    if (all)
      all = openPositionsOf(*all);
    else if (ExprRef last = binary(Op::Subtract, counted->high, counted->low);
             last->constant && abs(counted->low->number()) <= INT32_MAX &&
             staysWithin(*last, DataType::positions(MaxThreads)))
      all = DataType::range(DynamicAPInt(0), last->number());
    else
      return;
    bool jumps = contains(s, [](const Stmt &part) { return part.kind == Kind::Break || part.kind == Kind::Continue; });
    SaveAndRestore doubt(isCertain, isCertain && counted->ascends && !jumps && !mayEndPlan(*counted->body));
    SaveAndRestore within(loop, &*counted);
    SaveAndRestore range(positions, all);
    size_t first = sites.size();
    visit(*counted->body);
    // The threads of two such sites would be numbered in turns.
    for (SpawnSite &site : drop_begin(sites, first))
      site.isCertain &= !mayHaveFailed && count(map_range(drop_begin(sites, first), std::mem_fn(&SpawnSite::component)),
                                                site.component) == 1;
  }

  VariableRef addLink(const Twine &name, DataType type, SMRange range) {
    type = positions ? DataType::array(type, *positions) : type;
    std::shared_ptr<Variable> link = newVariable((name + Twine(open.linkCount++)).str(), type, Storage::Shared, range);
    link->initial = leastOf(type)->constant;
    link->linksThreads = true;
    return link;
  }

  /// The argument over the symbols, if the model has it as a constant. Beside an argument that acts, the count of
  /// threads does not look at the counter.
  ExprRef fixedArgument(ExprRef value, const Expr &call) const {
    if (loop && none_of(call.operands, [](const ExprRef &argument) { return argument->effects.has(Effects::Acts); }))
      value = substitute(value, {{loop->counter.get(), shifted(use(positionSymbol()), int64_t(loop->low->number()))}});
    if (!value->constant && !dependsOnlyOnSymbols(*value))
      return nullptr;
    bool isSmall =
        value->type == DataType() ? staysIn32Bits(value) : value->type == DataType::boolean() || value->type.isEnum();
    return isSmall ? value : nullptr;
  }

  void addSite(const Stmt &s) {
    const Expr &call = *s.value();
    const Stmt &spawn = *builtinOf(call, Kind::Spawn);
    SpawnSite site{.component = spawn.text,
                   .range = spawn.target->range,
                   .positions = positions,
                   .isCertain = isCertain && !mayHaveFailed};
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
    SpawnRound &round = rounds.emplace_back(
        SpawnRound{loop ? shifted(use(loop->counter), -int64_t(loop->low->number())) : nullptr, nextHandle});
    bool isFamily = positions && positions->isOpen();
    nextHandle += positions && !isFamily ? int64_t(positions->valueCount()) : 1;
    if (nextHandle > int64_t(MaxThreads))
      open.decline(s.range, "there are too many single threads");
    if (!isFamily || s.kind == Kind::Evaluate)
      return;
    bool isKept = s.kind == Kind::Assign && s.target->op == Op::Element && isOpenContainer(s.target->operand(0).type);
    std::optional<int64_t> offset = isKept ? offsetFrom(s.target->operands[1], *loop->counter) : std::nullopt;
    if (!offset)
      return open.decline(s.range, "the handle of this thread is not kept in an array at the number of its round");
    round.handles = rootOf(*s.target);
    round.shift = *offset + int64_t(loop->low->number());
  }

  OpenContext &open;
  bool isProvider, isCertain = true;
  bool isReached; ///< Some run gets here or fails, so no proof covers a size at which a failure has ended the count.
  bool mayHaveFailed = false; ///< A failure that no run meets may have ended the count.
  Bindings known; ///< What has last been assigned to a variable. Only constants and symbols are still the same.
  CountedLoop *loop = nullptr;
  std::optional<DataType> positions;
  int64_t nextHandle = 1;
};

class SiteLowering final : public CallRewriter {
public:
  SiteLowering(const SitePlanner &plan, OpenContext &open) : sites(plan.sites), rounds(plan.rounds), open(open) {}

  ExprRef expression(const ExprRef &e) override {
    if (builtinOf(*e, Kind::Join) && !e->operands.empty() && keepsFamily(e->operand(0)) &&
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
    return rootOf(e) && is_contained(map_range(rounds, std::mem_fn(&SpawnRound::handles)), rootOf(e));
  }

  StmtRef spawn(const Stmt &s) {
    const auto *site = find_if(sites, [&](const SpawnSite &one) { return one.range.Start == s.target->range.Start; });
    if (site == sites.end()) {
      open.decline(s.range,
                   "this `spawn` stands in a function, or in a loop that does not simply count up to " + open.constant);
      return block(s.range);
    }
    const SpawnRound &round = rounds[site - sites.begin()];
    std::vector<StmtRef> parts;
    for (auto [link, value] : zip(site->links.arguments, s.operands))
      if (link)
        parts.push_back(assign(linkAt(link, round.position), value, s.range));
    parts.push_back(assign(linkAt(site->links.runs, round.position), truth(true), s.range));
    bool counts = round.position && !site->links.runs->type.isOpen();
    ExprRef handle =
        make({Op::ToEnum, threadType(), {shifted(counts ? round.position : number(0), round.firstHandle)}});
    parts.push_back(simple(Kind::Return, s.range, nullptr, handle));
    return atomic(s.range, std::move(parts));
  }

  StmtRef joinEach(SMRange range) {
    joins = true;
    std::vector<StmtRef> waits;
    for (const SpawnSite &site : sites) {
      VariableRef at = newVariable("thread", DataType(), Storage::Bound);
      ExprRef runs = surely(linkAt(site.links.runs, site.positions ? use(at) : nullptr));
      waits.push_back(
          assume(negation(site.positions ? bindOver(Op::Exists, {spanOf(*site.positions)}, at, runs) : runs)));
    }
    return atomic(range, std::move(waits));
  }

  /// If the handle comes from an open array, it has this index there.
  StmtRef join(const ExprRef &handle, const Variable *array, const ExprRef &index, SMRange range) {
    joins = true;
    auto is = [&](int64_t wanted) {
      return binary(Op::Equal, ordinalOf(wanted == 0 ? handle : surely(handle)), number(wanted));
    };
    ExprRef missing = failure(DataType::boolean(), "no thread has been started for this handle");
    std::vector<StmtRef> parts{simple(Kind::Evaluate, range, nullptr, choiceOf(is(0), missing, truth(true)))};
    auto await = [&](int64_t wanted, const ExprRef &runs) {
      parts.push_back(assume(negation(bothOf(is(wanted), runs))));
    };
    for (auto [site, round] : zip(sites, rounds)) {
      const VariableRef &runs = site.links.runs;
      if (!round.position)
        await(round.firstHandle, use(runs));
      else if (array && round.handles == array)
        await(round.firstHandle, linkAt(runs, shifted(index, -round.shift)));
      else if (!runs->type.isOpen())
        for (uint32_t position = 0; position < runs->type.size(); ++position)
          await(round.firstHandle + position, linkAt(runs, number(position)));
    }
    return atomic(range, std::move(parts));
  }

  ExprRef joinMember(const Expr &call) {
    Function function{.name = "join", .range = call.range, .effects = EffectsOfLending};
    std::vector<ExprRef> arguments;
    ExprRef handle = passPlace(call.operands[0], arguments, function.parameters);
    function.body = join(handle, rootOf(*handle), handle->operands[1], call.range);
    return callOf(std::move(function), std::move(arguments));
  }

  ArrayRef<SpawnSite> sites;
  ArrayRef<SpawnRound> rounds;
  OpenContext &open;
};

} // namespace

static bool holdsHandles(DataType type) {
  if (type.isScalar())
    return type == threadType();
  return type.size() != 0 ? holdsHandles(type.element()) : any_of(type.parts(), holdsHandles);
}

/// Handles have other values than in the model, so they may only be copied and joined.
static void checkUsesOfHandles(const Unit &unit, OpenContext &open) {
  auto check = [&](const Expr &e) {
    if (!is_contained({Op::Element, Op::Call, Op::Let, Op::Then, Op::Conditional}, e.op) &&
        any_of(e.operands, [](const ExprRef &operand) { return holdsHandles(operand->type); }))
      open.decline(e.range, "the handle of a thread is used for more than `join()`");
  };
  walk(unit, {.expression = check, .entersCalls = true});
}

void lowerOpenThreads(Unit &unit, OpenContext &open, OpenUnit &own) {
  checkUsesOfHandles(unit, open);
  if (!reaches(*block({}, statementsOf(unit)),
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
