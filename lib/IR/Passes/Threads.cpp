//===- Threads.cpp - Starting and joining threads -------------------------===//
//
// Every thread that may start is part of the system from the beginning, and waits for a shared flag. A `spawn` sets the
// flag of the first of its threads that has matching constant arguments and has not started yet. Each step uses few of
// these flags, so that compositional methods can split the system into small parts.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon::ir {

static VariableRef newThreadLink(const Twine &name, DataType type, Storage storage, SMRange range) {
  std::shared_ptr<Variable> link = newVariable(name.str(), type, storage, range);
  link->initial = literalNearestZero(type)->constant;
  link->isThreadLink = true;
  return link;
}

/// Returns a saturating increment. The counter never overflows anyway, but this shows engines that the step cannot
/// fail.
static StmtRef saturatingIncrement(const VariableRef &counter, SMRange range) {
  ExprRef old = variableExpr(counter), hasRoom = binary(Op::Less, old, number(counter->type.high()));
  return simpleStmt(Kind::Store, range, old, conditionalOf(hasRoom, binary(Op::Add, old, number(1)), old));
}

static ExprRef handleOf(size_t thread) {
  return literal(threadType(), {Rational(DynamicAPInt(static_cast<int64_t>(thread) + 1))});
}

static bool haveSameSiteAndArguments(const Thread &a, const Thread &b) {
  return a.spawnSite.Start == b.spawnSite.Start &&
         std::ranges::equal(a.constantArguments, b.constantArguments, [](const ExprRef &one, const ExprRef &other) {
           return !one || one->constantInteger() == other->constantInteger();
         });
}

namespace {

class ThreadLowering final : public Rewriter {
public:
  ThreadLowering(Unit &unit, ArrayRef<const Stmt *> uses) : threads(unit.threads) {
    bool joinsOne = false;
    for (const Stmt *use : uses)
      if (use->kind == Kind::Join && use->operands.empty() && !threads.empty()) {
        startedCounter =
            newThreadLink("_started", DataType::zeroBasedRange(threads.size() + 1), Storage::Local, use->range);
        endedCounter = newThreadLink("_ended", startedCounter->type, Storage::Shared, use->range);
      } else {
        joinsOne |= use->kind == Kind::Join;
      }
    for (size_t i = 0; i < threads.size(); ++i) {
      Thread &thread = threads[i];
      const Stmt &spawn =
          **find_if(uses, [&](const Stmt *s) { return s->target && s->target->range.Start == thread.spawnSite.Start; });
      thread.links = {newThreadLink("_runs" + Twine(i), DataType::boolean(), Storage::Shared, thread.spawnSite),
                      endedCounter,
                      {},
                      joinsOne};
      for (auto [fixed, parameter, value] : zip(thread.constantArguments, spawn.target->operands, spawn.operands))
        thread.links.arguments.push_back(fixed
                                             ? nullptr
                                             : newThreadLink("_for" + Twine(i) + "_" + parameter->variable->name,
                                                             parameter->variable->type, Storage::Shared, value->range));
      addStartOrder(i);
    }
  }

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (!e->effects.has(Effects::MayWaitOrChoose))
      return e;
    Expr copy = *rewriteParts(e);
    if (e->function && !loweredFunctions.contains(e->function)) {
      Function lowered = *e->function;
      lowered.body = rewriteStmt(lowered.body);
      loweredFunctions[e->function] = make(std::move(lowered));
    }
    copy.function = loweredFunctions[e->function];
    return make(std::move(copy));
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    return s->kind == Kind::Spawn ? lowerSpawn(*s) : s->kind == Kind::Join ? lowerJoin(*s) : rewriteParts(s);
  }

private:
  /// A thread's `rank` among the threads with the same `spawn` and constant arguments. They share the variable
  /// `counter`, which holds the rank of the next one to start.
  struct StartOrder {
    VariableRef counter;
    int64_t rank = 0;
  };

  void addStartOrder(size_t i) {
    auto isAlike = [&](const Thread &other) { return haveSameSiteAndArguments(other, threads[i]); };
    StartOrder &turn = startOrders.emplace_back(StartOrder{nullptr, count_if(threads.take_front(i), isAlike)});
    if (turn.rank > 0)
      turn.counter = startOrders[find_if(threads, isAlike) - threads.begin()].counter;
    else if (size_t all = count_if(threads, isAlike); all > 1)
      turn.counter = newThreadLink("_turn", DataType::zeroBasedRange(all + 1), Storage::Local, threads[i].spawnSite);
  }

  static StmtRef selectAmong(SMRange range, std::vector<StmtRef> steps) {
    if (steps.empty()) // The `spawn` is unreachable.
      return atomic(range, {assume(boolLiteral(false, range))});
    return steps.size() == 1 ? steps.front() : compoundStmt(Kind::Select, range, std::move(steps));
  }

  StmtRef lowerSpawn(const Stmt &s) const {
    std::vector<StmtRef> steps;
    for (auto [i, thread, turn] : enumerate(threads, startOrders)) {
      if (thread.spawnSite.Start != s.target->range.Start)
        continue;
      ExprRef isMeant =
          turn.counter ? binary(Op::Equal, variableExpr(turn.counter), number(turn.rank)) : boolLiteral(true);
      std::vector<StmtRef> stores;
      for (auto [fixed, link, value] : zip(thread.constantArguments, thread.links.arguments, s.operands))
        if (fixed)
          isMeant = bothOf(isMeant, binary(Op::Equal, value, fixed));
        else
          stores.push_back(assign(variableExpr(link, value->range), value, s.range));
      steps.push_back(
          atomic(s.range, {assume(isMeant), block(s.range, stores),
                           turn.counter ? assign(variableExpr(turn.counter), number(turn.rank + 1), s.range) : nullptr,
                           startedCounter ? saturatingIncrement(startedCounter, s.range) : nullptr,
                           assign(variableExpr(thread.links.runningFlag), boolLiteral(true), s.range),
                           simpleStmt(Kind::Return, s.range, nullptr, handleOf(i))}));
    }
    return selectAmong(s.range, std::move(steps));
  }

  StmtRef lowerJoin(const Stmt &s) const {
    if (s.operands.empty())
      return atomic(s.range, {startedCounter
                                  ? assume(binary(Op::Equal, variableExpr(endedCounter), variableExpr(startedCounter)))
                                  : nullptr});
    auto holds = [&](const ExprRef &handle) { return assume(binary(Op::Equal, s.value(), handle)); };
    ExprRef missing =
        withSourceRange(failingExpr(DataType::boolean(), "no thread has been started for this handle"), s.range);
    std::vector<StmtRef> steps{atomic(
        s.range, {holds(literalNearestZero(threadType())), simpleStmt(Kind::Assert, s.range, nullptr, missing)})};
    for (auto [i, thread] : enumerate(threads))
      steps.push_back(atomic(s.range, {holds(handleOf(i)), assume(negation(variableExpr(thread.links.runningFlag)))}));
    return selectAmong(s.range, std::move(steps));
  }

  MutableArrayRef<Thread> threads;
  std::vector<StartOrder> startOrders;
  VariableRef startedCounter, endedCounter; ///< For `joinAll()`, the variables that count the started and the ended
                                            ///< threads. Null if it is not used.
  std::map<FunctionRef, FunctionRef> loweredFunctions; ///< Maps each function to its lowered form.
};

} // namespace

bool lowerThreads(Unit &unit, const PassContext &context) {
  std::vector<const Stmt *> uses;
  auto note = [&](const Stmt &s) {
    if (s.kind == Kind::Spawn || s.kind == Kind::Join)
      uses.push_back(&s);
  };
  walk(unit, {.statement = note, .entersCalls = true});
  if (uses.empty())
    return true;
  std::optional<std::vector<Thread>> threads = planThreads(unit, context.diagnostics);
  if (!threads)
    return false;
  unit.threads = std::move(*threads);
  ThreadLowering(unit, uses).run(unit);
  return true;
}

void addStartAndFinishSteps(Unit &unit, const ThreadLinks &links, ArrayRef<VariableRef> parameters, SMRange range) {
  std::vector<StmtRef> parts{assume(variableExpr(links.runningFlag))};
  for (auto [link, parameter] : zip(links.arguments, parameters))
    if (link)
      parts.push_back(block(range, {assign(variableExpr(parameter), variableExpr(link), range),
                                    assign(variableExpr(link), literalNearestZero(link->type), range)}));
  unit.startStep = atomic(range, std::move(parts), "starts");
  if (links.isJoined || links.endedCounter)
    unit.finishStep =
        atomic(range,
               {links.isJoined ? assign(variableExpr(links.runningFlag), boolLiteral(false), range) : nullptr,
                links.endedCounter ? saturatingIncrement(links.endedCounter, range) : nullptr},
               "ends");
}

} // namespace tenon::ir
