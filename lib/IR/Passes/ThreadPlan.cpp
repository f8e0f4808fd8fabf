//===- ThreadPlan.cpp - How many threads a component can start ------------===//
//
// An abstract interpretation with intervals for the component's unshared scalars, along all paths that the intervals
// allow. Shared variables and messages have any value of their types. Each `spawn` gets as many threads as it starts on
// any one path. A loop with a `spawn` is iterated to a fixpoint, and any other loop forgets the values that it changes.
//
// An argument of a `spawn` is *fixed*, a constant of its thread, if its value is known whenever the `spawn` runs, and
// if having a thread for each value does not increase the number of threads. If there are too many abstract states, the
// analysis restarts without tracking the variable that has the most different intervals.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon::ir {

bool mayEvaluateTo(bool outcome, const Expr &e) {
  if (e.constant)
    return e.isConstantBool(outcome);
  if (e.op == Op::Not)
    return mayEvaluateTo(!outcome, e.operand(0));
  if (e.op == Op::And || e.op == Op::Or) {
    bool first = mayEvaluateTo(outcome, e.operand(0)), second = mayEvaluateTo(outcome, e.operand(1));
    return outcome == (e.op == Op::And) ? first && second : first || second;
  }
  if (!isComparison(e.op))
    return true;
  const std::optional<Interval> &a = e.operand(0).bounds, &b = e.operand(1).bounds;
  if (!a || !b)
    return true;
  auto wants = [&](std::initializer_list<Op> holding) { return is_contained(holding, e.op) == outcome; };
  return (a->low < b->high && wants({Op::Less, Op::LessEqual, Op::NotEqual})) ||
         (a->high > b->low && wants({Op::Greater, Op::GreaterEqual, Op::NotEqual})) ||
         (a->low <= b->high && b->low <= a->high && wants({Op::Equal, Op::LessEqual, Op::GreaterEqual}));
}

/// Returns the first `spawn` in the code or its callees, or null. Also adds the variables that they write to `changed`.
static const Stmt *firstSpawnIn(const Stmt &code, DenseSet<const Variable *> &changed) {
  const Stmt *found = nullptr;
  auto note = [&](const Stmt &s) {
    found = !found && s.kind == Kind::Spawn ? &s : found;
    if (s.target && rootVariableOf(*s.target))
      changed.insert(rootVariableOf(*s.target));
  };
  walk(code, {.statement = note, .entersCalls = true});
  return found;
}

namespace {

/// What the analysis no longer tracks, because an earlier attempt had too many states or threads.
struct Coarsening {
  DenseSet<const Variable *> untrackedVariables;
  std::set<std::pair<const char *, size_t>> runtimeArguments; ///< The arguments that are passed at run time, by the
                                                              ///< source position of their `spawn` and their number.
};

class ThreadCountAnalysis {
public:
  ThreadCountAnalysis(Coarsening &learned, DiagnosticEngine &diagnostics)
      : coarsening(learned), diagnostics(diagnostics) {}

  void run(const Unit &unit) {
    AbstractStates states = run(*unit.body, initialStatesOf(unit));
    std::vector<AbstractStates> seen(unit.states.size());
    std::vector<std::pair<uint32_t, AbstractStates>> pending{{0, states}};
    for (size_t next = 0; next < pending.size() && !seen.empty(); ++next) {
      uint32_t state = pending[next].first;
      AbstractStates fresh = state == ErrorTarget ? AbstractStates() : mergeStates(seen[state], pending[next].second);
      for (const State::Transition &step :
           fresh.empty() ? ArrayRef<State::Transition>() : ArrayRef(unit.states[state].transitions))
        pending.emplace_back(step.target, run(*step.action, fresh));
    }
    for (const auto &[site, spawn] : spawnBySite)
      if (status == Status::Complete)
        passDifferingArguments(*spawn);
  }

  enum class Status { Complete, Coarsened, Failed } status = Status::Complete;
  std::vector<Thread> threads;

private:
  using Bounds = std::pair<DynamicAPInt, DynamicAPInt>;
  using VariableIntervals = std::map<const Variable *, Bounds>;
  /// What started threads are counted by: the source position of a `spawn`, and its constant arguments. With nullopt
  /// for the arguments, all threads of that `spawn` are counted.
  using SpawnKey = std::pair<const char *, std::optional<std::vector<DynamicAPInt>>>;
  using SpawnCounts = std::map<SpawnKey, size_t>;
  using AbstractStates = MapVector<VariableIntervals, SpawnCounts, std::map<VariableIntervals, unsigned>,
                                   std::vector<std::pair<VariableIntervals, SpawnCounts>>>;

  AbstractStates initialStatesOf(const Unit &unit) {
    DenseSet<const Variable *> arguments;
    if (unit.startStep)
      firstSpawnIn(*unit.startStep, arguments);
    VariableIntervals values;
    for (const VariableRef &variable : stateVariablesOf(unit))
      if (variable->initial && !arguments.contains(variable.get()))
        store(values, *variable, literal(variable->type, *variable->initial));
    AbstractStates states;
    states.insert({values, {}});
    return states;
  }

  /// Merges the abstract states of `more` into `all`. Returns those that are new, or whose counts of threads have
  /// grown.
  AbstractStates mergeStates(AbstractStates &all, const AbstractStates &more) {
    AbstractStates fresh;
    for (const auto &[values, counts] : more)
      if (mergeStates(all, values, counts))
        fresh[values] = all[values];
    if (all.size() > tuning::MaxThreadAnalysisStates && status == Status::Complete)
      untrackMostVariedVariables(all);
    return fresh;
  }

  static bool mergeStates(AbstractStates &all, const VariableIntervals &values, const SpawnCounts &counts) {
    auto [entry, grows] = all.insert({values, counts});
    for (const auto &[start, count] : counts)
      grows |= std::exchange(entry->second[start], std::max(count, entry->second[start])) < count;
    return grows;
  }

  void untrackMostVariedVariables(const AbstractStates &states) {
    std::map<const Variable *, std::set<Bounds>> seen;
    for (const VariableIntervals &values : make_first_range(states))
      for (const auto &[variable, bounds] : values)
        seen[variable].insert(bounds);
    size_t widest = 0;
    for (const std::set<Bounds> &all : make_second_range(seen))
      widest = std::max(widest, all.size());
    for (const auto &[variable, all] : seen)
      if (all.size() == widest)
        coarsening.untrackedVariables.insert(variable);
    status = Status::Coarsened;
  }

  /// Substitutes the known intervals of variables into an expression, to tighten its bounds. Leaves an expression with
  /// side effects unchanged, since it may change those variables.
  static ExprRef substituteIntervals(const ExprRef &e, const VariableIntervals &values) {
    Bindings known;
    walk(*e, {.expression = [&](const Expr &part) {
      auto entry = part.op == Op::Variable ? values.find(part.variable.get()) : values.end();
      if (entry == values.end() || e->effects.has(Effects::HasSideEffects))
        return;
      if (const auto &[low, high] = entry->second; low == high)
        known[entry->first] = literal(part.type, {Rational(low)});
      else if (part.type == DataType())
        known[entry->first] = variableExpr(newVariable({}, DataType::range(low, high), Storage::Bound));
    }});
    return substitute(e, known);
  }

  /// Records the interval of a value that is assigned to `variable`, and returns false if the value cannot fit. A null
  /// value means any value. If `isStretched`, the value has to fit the variable's range only at the end of the step.
  bool store(VariableIntervals &values, const Variable &variable, const ExprRef &value,
             bool isStretched = false) const {
    values.erase(&variable);
    DataType type = variable.type;
    std::optional<Interval> all = value ? value->bounds : std::nullopt;
    if (!all || !type.isScalar() || type == DataType::real() || variable.storage == Storage::Shared)
      return true;
    auto [low, high] = type.isFinite() && !isStretched
                           ? Bounds(std::max(all->low, type.low()), std::min(all->high, type.high()))
                           : Bounds(all->low, all->high);
    if (!coarsening.untrackedVariables.contains(&variable) && low >= INT32_MIN && high <= INT32_MAX)
      values[&variable] = {low, high};
    return low <= high;
  }

  /// Clamps all intervals to their variables' ranges at the end of a step. Returns false if one becomes empty.
  static bool clampToDeclaredRanges(VariableIntervals &values) {
    for (auto &[variable, bounds] : values) {
      if (DataType type = variable->type; type.isFinite())
        bounds = {std::max(bounds.first, type.low()), std::min(bounds.second, type.high())};
      if (bounds.second < bounds.first)
        return false;
    }
    return true;
  }

  /// Applies `change` to each abstract state, and drops those for which it returns false.
  static AbstractStates transformStates(const AbstractStates &states, function_ref<bool(VariableIntervals &)> change) {
    AbstractStates after;
    for (const auto &[before, counts] : states)
      if (VariableIntervals values = before; change(values))
        mergeStates(after, values, counts);
    return after;
  }

  static AbstractStates filterByCondition(const ExprRef &condition, bool outcome, const AbstractStates &states) {
    return transformStates(states, [&](VariableIntervals &values) {
      return mayEvaluateTo(outcome, *substituteIntervals(condition, values));
    });
  }

  /// Interprets the calls within an expression.
  AbstractStates run(const Expr &e, AbstractStates states) {
    if (!e.effects.has(Effects::HasSideEffects))
      return states;
    bool isLazy = e.op == Op::And || e.op == Op::Or || e.op == Op::Conditional || isBinder(e.op);
    ExprList parts = expressionsOf(e);
    for (const ExprRef &part : parts)
      if (!isLazy || &part == parts.begin())
        states = run(*part, std::move(states));
      else
        states =
            runRepeatedly(*part, isBinder(e.op) ? ir::IterationDomain{parts.front()}.maxValueCount() : DynamicAPInt(1),
                          std::move(states));
    return e.function ? runCall(e, states) : states;
  }

  /// Interprets an expression zero or more times, up to `limit` if there is one.
  AbstractStates runRepeatedly(const Expr &e, const std::optional<DynamicAPInt> &limit, AbstractStates states) {
    AbstractStates fresh = states;
    for (int64_t iteration = 0; !fresh.empty() && (!limit || *limit > iteration); ++iteration)
      fresh = mergeStates(states, run(e, std::move(fresh)));
    return states;
  }

  AbstractStates runCall(const Expr &e, const AbstractStates &states) {
    bool isSteady =
        none_of(e.operands, [](const ExprRef &argument) { return argument->effects.has(Effects::HasSideEffects); });
    SaveAndRestore outer(returnStates, AbstractStates());
    mergeStates(returnStates, run(*e.function->body, transformStates(states, [&](VariableIntervals &values) {
                  for (auto [parameter, argument] : zip(e.function->parameters, e.operands))
                    if (!store(values, *parameter, isSteady ? substituteIntervals(argument, values) : argument))
                      return false;
                  return true;
                })));
    return transformStates(returnStates, [&](VariableIntervals &values) {
      for (const VariableRef &parameter : e.function->parameters)
        values.erase(parameter.get());
      return true;
    });
  }

  AbstractStates runLoop(const Stmt &s, AbstractStates states) {
    DenseSet<const Variable *> forgotten;
    if (firstSpawnIn(s, forgotten))
      forgotten.clear();
    auto forget = [&](VariableIntervals &values) {
      std::erase_if(values, [&](const auto &entry) { return forgotten.contains(entry.first); });
      return true;
    };
    SaveAndRestore outerBreak(breakStates, AbstractStates()), outerContinue(continueStates, AbstractStates());
    AbstractStates seen;
    for (bool tests = s.kind == Kind::While; !states.empty(); tests = true) {
      if (tests) {
        states = run(s.child(0), mergeStates(seen, transformStates(states, forget)));
        mergeStates(breakStates, filterByCondition(s.child(0).value(), false, states));
        states = filterByCondition(s.child(0).value(), true, states);
      }
      mergeStates(continueStates, run(s.child(1), states));
      states = run(s.child(2), std::exchange(continueStates, {}));
    }
    return breakStates;
  }

  AbstractStates runBranches(ArrayRef<StmtRef> branches, const AbstractStates &states) {
    AbstractStates after;
    for (const StmtRef &branch : branches)
      mergeStates(after, run(*branch, states));
    return after;
  }

  AbstractStates applyAssignment(const Stmt &s, const AbstractStates &states) const {
    const Variable *variable = s.target ? rootVariableOf(*s.target) : nullptr;
    if (!variable || (s.kind == Kind::Declare && s.operands.empty() && variable->storage == Storage::Own))
      return states;
    bool copies = is_contained({Kind::Declare, Kind::Assign, Kind::Store, Kind::Switch}, s.kind) && !s.operands.empty();
    ExprRef value = s.kind == Kind::Update ? binary(s.op, s.target, s.value()) : copies ? s.value() : nullptr;
    bool isStretched = s.kind == Kind::Assign && isStretchedValue(*value);
    if (isStretched)
      value = s.value()->operands.front();
    return transformStates(states, [&](VariableIntervals &values) {
      if (variable->isLoopCursor && s.kind == Kind::Store && values.contains(variable))
        return advanceCursor(values, *variable, substituteIntervals(value, values));
      return store(values, *variable, value ? substituteIntervals(value, values) : nullptr, isStretched);
    });
  }

  /// Like store(), for the position variable of a `for [x:s]`. Keeps the old lower bound, since the position never
  /// decreases.
  bool advanceCursor(VariableIntervals &values, const Variable &cursor, const ExprRef &value) const {
    DynamicAPInt least = values.at(&cursor).first;
    bool fits = store(values, cursor, value);
    if (auto known = values.find(&cursor); known != values.end())
      known->second.first = std::max(known->second.first, least);
    return fits;
  }

  AbstractStates run(const Stmt &s, AbstractStates states) {
    if (states.empty() || status != Status::Complete)
      return {};
    for (const ExprRef &value : evaluatedExpressionsOf(s))
      states = run(*value, std::move(states));
    if (s.kind == Kind::Assume && !isWithinStep && retriesOnFalse(s))
      for (AbstractStates fresh = states; !fresh.empty();)
        fresh = mergeStates(states, run(*s.value(), filterByCondition(s.value(), false, fresh)));
    states = applyAssignment(s, states);
    switch (s.kind) {
    case Kind::Atomic: {
      SaveAndRestore outer(isWithinStep, true);
      for (const StmtRef &child : s.children)
        states = run(*child, std::move(states));
      return outer.get() ? states : transformStates(states, clampToDeclaredRanges);
    }
    case Kind::Spawn:
      for (auto &[values, counts] : states)
        runSpawn(s, values, counts);
      return states;
    case Kind::If: {
      states = run(s.child(0), std::move(states));
      AbstractStates after = run(s.child(1), filterByCondition(s.child(0).value(), true, states));
      mergeStates(after, run(s.child(2), filterByCondition(s.child(0).value(), false, states)));
      return after;
    }
    case Kind::While:
    case Kind::DoWhile:
      return runLoop(s, std::move(states));
    case Kind::Select:
      return runBranches(s.children, states);
    case Kind::Switch: {
      SaveAndRestore outer(breakStates, AbstractStates());
      mergeStates(breakStates, runBranches(s.children, states));
      return breakStates;
    }
    case Kind::Break:
    case Kind::Continue:
    case Kind::Return:
      mergeStates(s.kind == Kind::Break      ? breakStates
                  : s.kind == Kind::Continue ? continueStates
                                             : returnStates,
                  states);
      return {};
    case Kind::Assume:
    case Kind::Assert:
    case Kind::Case:
      states = filterByCondition(s.value(), true, states);
      [[fallthrough]];
    default:
      for (const StmtRef &child : s.children)
        states = run(*child, std::move(states));
      return states;
    }
  }

  void passArgumentAtRunTime(const Stmt &spawn, size_t position) {
    if (status == Status::Failed ||
        !coarsening.runtimeArguments.emplace(spawn.target->range.Start.getPointer(), position).second)
      return;
    const Variable &parameter = *spawn.target->operand(position).variable;
    status = parameter.storage == Storage::Bound ? Status::Failed : Status::Coarsened;
    if (status == Status::Failed)
      diagnostics
          .error(spawn.operands[position]->range,
                 "'" + parameter.name + "' is a constant, and this argument depends on the run")
          .note(parameter.range, "a parameter with a type, as in `int id`, can get any value");
  }

  /// If a `spawn` has more threads than any one path starts, passes the arguments in which they differ at run time,
  /// instead of having a thread for each value.
  void passDifferingArguments(const Stmt &spawn) {
    SMLoc site = spawn.target->range.Start;
    auto own = make_filter_range(threads, [&](const Thread &thread) { return thread.spawnSite.Start == site; });
    if (range_size(own) == maxSpawnCounts[{site.getPointer(), std::nullopt}])
      return;
    for (const Thread &thread : own)
      for (auto [position, value, first] : enumerate(thread.constantArguments, own.begin()->constantArguments))
        if (value && value->constantInteger() != first->constantInteger())
          passArgumentAtRunTime(spawn, position);
  }

  void runSpawn(const Stmt &s, const VariableIntervals &values, SpawnCounts &counts) {
    const char *site = s.target->range.Start.getPointer();
    spawnBySite[site] = &s;
    Thread thread{s.text, s.target->range, std::vector<ExprRef>(s.operands.size())};
    std::vector<DynamicAPInt> numbers;
    for (auto [position, argument, parameter] : enumerate(s.operands, s.target->operands)) {
      VariableIntervals passed;
      bool fits = store(passed, *parameter->variable, substituteIntervals(argument, values)) && !passed.empty();
      if (!fits || !substituteIntervals(argument, values)->constant)
        passArgumentAtRunTime(s, position);
      else if (!coarsening.runtimeArguments.contains({site, position}))
        thread.constantArguments[position] =
            literal(argument->type, {Rational(numbers.emplace_back(passed.begin()->second.first))});
    }
    auto isMost = [&](const SpawnKey &start) {
      size_t count = ++counts[start];
      return std::exchange(maxSpawnCounts[start], std::max(count, maxSpawnCounts[start])) < count;
    };
    if (isMost({site, numbers}))
      threads.push_back(std::move(thread));
    if (!isMost({site, std::nullopt}) || maxSpawnCounts[{site, std::nullopt}] <= MaxThreads ||
        status != Status::Complete)
      return;
    status = Status::Failed;
    diagnostics.error(s.range, "nothing keeps this `spawn` from starting more than " + Twine(MaxThreads) + " threads")
        .note("let constants or ranges bound its loop, as in `for (int i = 0; i < 3; i++)`, with a counter that is not "
              "shared")
        .note("to serve for ever, start a few threads, and let each of them loop");
  }

  Coarsening &coarsening;
  DiagnosticEngine &diagnostics;
  AbstractStates breakStates, continueStates, returnStates;
  bool isWithinStep = false;
  SpawnCounts maxSpawnCounts;
  MapVector<const char *, const Stmt *> spawnBySite;
};

} // namespace

std::optional<std::vector<Thread>> planThreads(const Unit &unit, DiagnosticEngine &diagnostics) {
  Coarsening learned;
  for (const StmtRef &repeated : unit.restartStep ? statementsOf(unit) : unit.operations)
    if (const Stmt *spawn = firstSpawnIn(*repeated, learned.untrackedVariables)) {
      diagnostics
          .error(spawn->range, Twine("this `spawn` would start another thread with each ") +
                                   (unit.restartStep ? "restart" : "call of the operation") +
                                   ", and nothing bounds their number")
          .note("start a few threads in another component, and let them wait for their work");
      return std::nullopt;
    }
  for (;;) {
    ThreadCountAnalysis attempt(learned, diagnostics);
    attempt.run(unit);
    if (attempt.status == ThreadCountAnalysis::Status::Failed)
      return std::nullopt;
    if (attempt.status == ThreadCountAnalysis::Status::Coarsened)
      continue;
    if (attempt.threads.size() <= MaxThreads)
      return std::move(attempt.threads);
    diagnostics.error(attempt.threads[MaxThreads].spawnSite,
                      "'" + unit.name + "' can start more than " + Twine(MaxThreads) + " threads");
    return std::nullopt;
  }
}

} // namespace tenon::ir
