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

static VariableRef newLink(const Twine &name, DataType type, Storage storage, SMRange range) {
  std::shared_ptr<Variable> link = newVariable(name.str(), type, storage, range);
  link->initial = leastOf(type)->constant;
  link->linksThreads = true;
  return link;
}

/// Returns a saturating increment. The counter never overflows anyway, but this shows engines that the step cannot
/// fail.
static StmtRef countUp(const VariableRef &counter, SMRange range) {
  ExprRef old = use(counter), hasRoom = binary(Op::Less, old, number(counter->type.high()));
  return simple(Kind::Store, range, old, conditionalOf(hasRoom, binary(Op::Add, old, number(1)), old));
}

static ExprRef handleOf(size_t thread) {
  return literal(threadType(), {Rational(DynamicAPInt(static_cast<int64_t>(thread) + 1))});
}

static bool areAlike(const Thread &a, const Thread &b) {
  return a.site.Start == b.site.Start &&
         std::ranges::equal(a.fixed, b.fixed, [](const ExprRef &one, const ExprRef &other) {
           return !one || one->number() == other->number();
         });
}

namespace {

class ThreadLowering final : public Rewriter {
public:
  ThreadLowering(Unit &unit, ArrayRef<const Stmt *> uses) : threads(unit.threads) {
    bool joinsOne = false;
    for (const Stmt *use : uses)
      if (use->kind == Kind::Join && use->operands.empty() && !threads.empty()) {
        started = newLink("_started", DataType::positions(threads.size() + 1), Storage::Local, use->range);
        ended = newLink("_ended", started->type, Storage::Shared, use->range);
      } else {
        joinsOne |= use->kind == Kind::Join;
      }
    for (size_t i = 0; i < threads.size(); ++i) {
      Thread &thread = threads[i];
      const Stmt &spawn =
          **find_if(uses, [&](const Stmt *s) { return s->target && s->target->range.Start == thread.site.Start; });
      thread.links = {
          newLink("_runs" + Twine(i), DataType::boolean(), Storage::Shared, thread.site), ended, {}, joinsOne};
      for (auto [fixed, parameter, value] : zip(thread.fixed, spawn.target->operands, spawn.operands))
        thread.links.arguments.push_back(fixed ? nullptr
                                               : newLink("_for" + Twine(i) + "_" + parameter->variable->name,
                                                         parameter->variable->type, Storage::Shared, value->range));
      addTurn(i);
    }
  }

  ExprRef expression(const ExprRef &e) override {
    if (!e->effects.has(Effects::Waits))
      return e;
    Expr copy = *rewriteParts(e);
    if (e->function && !functions.contains(e->function)) {
      Function lowered = *e->function;
      lowered.body = statement(lowered.body);
      functions[e->function] = make(std::move(lowered));
    }
    copy.function = functions[e->function];
    return make(std::move(copy));
  }

  StmtRef statement(const StmtRef &s) override {
    return s->kind == Kind::Spawn ? spawn(*s) : s->kind == Kind::Join ? join(*s) : rewriteParts(s);
  }

private:
  /// A thread's `rank` among the threads with the same `spawn` and constant arguments. They share the variable `counter`,
  /// which holds the rank of the next one to start.
  struct Turn {
    VariableRef counter;
    int64_t number = 0;
  };

  void addTurn(size_t i) {
    auto isAlike = [&](const Thread &other) { return areAlike(other, threads[i]); };
    Turn &turn = turns.emplace_back(Turn{nullptr, count_if(threads.take_front(i), isAlike)});
    if (turn.number > 0)
      turn.counter = turns[find_if(threads, isAlike) - threads.begin()].counter;
    else if (size_t all = count_if(threads, isAlike); all > 1)
      turn.counter = newLink("_turn", DataType::positions(all + 1), Storage::Local, threads[i].site);
  }

  static StmtRef oneOf(SMRange range, std::vector<StmtRef> steps) {
    if (steps.empty()) // The `spawn` is unreachable.
      return atomic(range, {assume(truth(false, range))});
    return steps.size() == 1 ? steps.front() : compound(Kind::Select, range, std::move(steps));
  }

  StmtRef spawn(const Stmt &s) const {
    std::vector<StmtRef> steps;
    for (auto [i, thread, turn] : enumerate(threads, turns)) {
      if (thread.site.Start != s.target->range.Start)
        continue;
      ExprRef isMeant = turn.counter ? binary(Op::Equal, use(turn.counter), number(turn.number)) : truth(true);
      std::vector<StmtRef> stores;
      for (auto [fixed, link, value] : zip(thread.fixed, thread.links.arguments, s.operands))
        if (fixed)
          isMeant = bothOf(isMeant, binary(Op::Equal, value, fixed));
        else
          stores.push_back(assign(use(link, value->range), value, s.range));
      steps.push_back(atomic(
          s.range, {assume(isMeant), block(s.range, stores),
                    turn.counter ? assign(use(turn.counter), number(turn.number + 1), s.range) : nullptr,
                    started ? countUp(started, s.range) : nullptr, assign(use(thread.links.runs), truth(true), s.range),
                    simple(Kind::Return, s.range, nullptr, handleOf(i))}));
    }
    return oneOf(s.range, std::move(steps));
  }

  StmtRef join(const Stmt &s) const {
    if (s.operands.empty())
      return atomic(s.range, {started ? assume(binary(Op::Equal, use(ended), use(started))) : nullptr});
    auto holds = [&](const ExprRef &handle) { return assume(binary(Op::Equal, s.value(), handle)); };
    ExprRef missing =
        withSourceRange(failure(DataType::boolean(), "no thread has been started for this handle"), s.range);
    std::vector<StmtRef> steps{
        atomic(s.range, {holds(leastOf(threadType())), simple(Kind::Assert, s.range, nullptr, missing)})};
    for (auto [i, thread] : enumerate(threads))
      steps.push_back(atomic(s.range, {holds(handleOf(i)), assume(negation(use(thread.links.runs)))}));
    return oneOf(s.range, std::move(steps));
  }

  MutableArrayRef<Thread> threads;
  std::vector<Turn> turns;
  VariableRef started, ended; ///< For `joinAll()`, the variables that count the started and the ended threads. Null if it is not used.
  std::map<FunctionRef, FunctionRef> functions; ///< Maps each function to its lowered form.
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

void linkToParent(Unit &unit, const ThreadLinks &links, ArrayRef<VariableRef> parameters, SMRange range) {
  std::vector<StmtRef> parts{assume(use(links.runs))};
  for (auto [link, parameter] : zip(links.arguments, parameters))
    if (link)
      parts.push_back(
          block(range, {assign(use(parameter), use(link), range), assign(use(link), leastOf(link->type), range)}));
  unit.start = atomic(range, std::move(parts), "starts");
  if (links.isJoined || links.ended)
    unit.finish = atomic(range,
                         {links.isJoined ? assign(use(links.runs), truth(false), range) : nullptr,
                          links.ended ? countUp(links.ended, range) : nullptr},
                         "ends");
}

} // namespace tenon::ir
