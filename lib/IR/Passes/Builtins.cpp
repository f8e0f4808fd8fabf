//===- Builtins.cpp - The code of the built-in calls ----------------------===//
//
// A condition variable counts its waiting threads, and those of them that were signaled but have not woken yet. No
// thread starts to wait while a signal is pending, so a signal cannot go to a later thread. Since only counts are
// stored, threads stay symmetric.
//
// A wait decides at its start whether it will need a signal. Other threads cannot distinguish that from a later
// decision, because the thread may take any time to reacquire the lock. But a thread that needs a signal has no step,
// so a lost signal shows as a deadlock.
//
//===----------------------------------------------------------------------===//

#include "tenon/IR/Passes/Builtins.h"

#include "PassList.h"
#include "UpdatedPlace.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

DataType threadType() {
  static const DataType Handle = [] {
    std::vector<std::string> handles{"none"};
    while (handles.size() <= MaxThreads)
      handles.push_back("thread" + std::to_string(handles.size()));
    return DataType::enumeration("thread", std::move(handles));
  }();
  return Handle;
}

DataType condType(uint32_t sleepers) {
  DataType count = DataType::zeroBasedRange(uint64_t(sleepers) + 1);
  return DataType::record("cond", {"asleep", "woken"}, {count, count});
}

static DataType withInnermostType(DataType arrays, DataType element) {
  return arrays.isArray() ? DataType::array(withInnermostType(arrays.element(), element), arrays.size()) : element;
}

VariableRef newMutexOrCond(Variable variable, uint32_t sleepers) {
  variable.initial = literalNearestZero(variable.type)->constant;
  variable.isMutex = variable.type.innermostElement() == DataType::boolean();
  variable.isCond = !variable.isMutex;
  if (variable.isMutex)
    variable.builtinCond =
        newMutexOrCond({"_waitersOf_" + variable.name, withInnermostType(variable.type, condType(sleepers)),
                        variable.storage, variable.range},
                       sleepers);
  return std::make_shared<const Variable>(std::move(variable));
}

ExprRef builtinCondOf(const ExprRef &mutex) {
  return mutex->variable ? variableExpr(mutex->variable->builtinCond, mutex->range)
                         : elementOf(builtinCondOf(mutex->operands[0]), mutex->operands[1]);
}

static ExprRef passValue(const ExprRef &value, std::vector<ExprRef> &arguments, std::vector<VariableRef> &parameters) {
  if (value->constant && !value->effects.has(Effects::HasSideEffects))
    return value;
  arguments.push_back(value);
  return variableExpr(
      parameters.emplace_back(newVariable("argument", storedType(*value), Storage::SubstitutedParameter)),
      value->range);
}

ExprRef passByReference(const ExprRef &place, std::vector<ExprRef> &arguments, std::vector<VariableRef> &parameters) {
  return mapIndices(place, [&](const ExprRef &index, DataType) { return passValue(index, arguments, parameters); });
}

namespace {

class CallBuilder {
public:
  CallBuilder(StringRef name, SMRange range) : function{.name = name, .range = range, .isPartOfStatement = true} {}

  /// passValueArgument() and passReferenceArgument() add an argument to the call, by value or by reference. They return
  /// the expression that denotes the argument in the function's body.
  ExprRef passValueArgument(const ExprRef &argument) { return passValue(argument, arguments, function.parameters); }
  ExprRef passReferenceArgument(const ExprRef &argument) {
    return passByReference(argument, arguments, function.parameters);
  }

  StmtRef buildReturn(const ExprRef &result) {
    function.resultType = storedType(*result);
    return simpleStmt(Kind::Return, function.range, nullptr, result);
  }

  ExprRef buildCall(std::vector<StmtRef> steps) {
    function.body = block(function.range, std::move(steps));
    function.effects = ReferenceCallEffects;
    Expr call{Op::Call, function.resultType.value_or(DataType()), arguments, function.range};
    call.function = make(function);
    return make(std::move(call));
  }

  Function function;

private:
  std::vector<ExprRef> arguments;
};

} // namespace

ExprRef compareAndSet(const ExprRef &place, const ExprRef &expected, const ExprRef &value, SMRange range) {
  CallBuilder call("cas", range);
  ExprRef target = call.passReferenceArgument(place), isSame = newTemporaryExpr("same", DataType::boolean(), range);
  StmtRef compare = assign(isSame, binary(Op::Equal, target, call.passValueArgument(expected)), range);
  StmtRef store = ifElse(range, isSame, assign(target, call.passValueArgument(value), range), block(range));
  return call.buildCall({atomic(range, {compare, store, call.buildReturn(isSame)})});
}

ExprRef fetchAndStore(const ExprRef &place, std::optional<Op> op, const ExprRef &value, SMRange range) {
  CallBuilder call("fetch", range);
  ExprRef target = call.passReferenceArgument(place), operand = call.passValueArgument(value),
          source = op ? unwrapOption(target) : target;
  ExprRef old = newTemporaryExpr("old", storedType(*source), range);
  ExprRef stored = op ? converted(binary(*op, old, operand, range), target->type) : operand;
  return call.buildCall(
      {atomic(range, {assign(old, source, range), assign(target, stored, range), call.buildReturn(old)})});
}

ExprRef storeAtomically(const ExprRef &place, const ExprRef &value, SMRange range) {
  CallBuilder call("store", range);
  ExprRef target = call.passReferenceArgument(place);
  Stmt read = *atomic(range, {assign(newTemporaryExpr("old", storedType(*target), range), target, range)});
  read.wrapsNonAtomicAccess = true;
  return call.buildCall({atomic(range, {make(std::move(read)), assign(target, call.passValueArgument(value), range)})});
}

/// Returns the value that an update such as `list.last++` reads in one access, here the whole list. The expression
/// fails if the updated place does not exist.
static ExprRef checkedReadForUpdate(const UpdatedPlace &updated) {
  const ExprRef &source = updated.placeToRead();
  if (updated.oldValueIn(source) == source)
    return source;
  return evaluateOnce(source, [&](const ExprRef &read) { return afterEvaluating(updated.oldValueIn(read), read); });
}

ExprRef storeAndYield(const ExprRef &place, const ExprRef &value, SMRange range) {
  CallBuilder call("store", range);
  ExprRef target = call.passReferenceArgument(place), stored = call.passValueArgument(value);
  Stmt step = *atomic(range, {assign(target, stored, range), call.buildReturn(stored)});
  step.wrapsNonAtomicAccess = true;
  return call.buildCall({make(std::move(step))});
}

ExprRef incrementOrDecrement(const ExprRef &place, Op op, bool givesOld, SMRange range) {
  CallBuilder reading("count", range), writing("count", range);
  bool isShared = isSharedPlace(*place);
  UpdatedPlace updated((isShared ? reading : writing).passReferenceArgument(place));
  ExprRef read = isShared ? writing.passValueArgument(checkedReadForUpdate(updated)) : updated.placeToRead();
  ExprRef target = updated.placeToWrite(read), old = newTemporaryExpr("old", storedType(*unwrapOption(place)), range);
  StmtRef load = assign(old, updated.oldValueIn(read), range);
  StmtRef store =
      assign(target, converted(binary(op, old, converted(number(1), old->type), range), target->type), range);
  Stmt step = *atomic(range, {load, store, writing.buildReturn(givesOld ? old : unwrapOption(target))});
  step.wrapsNonAtomicAccess = true;
  ExprRef write = writing.buildCall({make(std::move(step))});
  return isShared ? reading.buildCall({reading.buildReturn(write)}) : write;
}

/// Assembles a value of `type` from consecutive fields of the record `row`, starting at the field `next`. Each field
/// supplies one part of the value, as large as possible while DataType::isEnumerable() holds.
static ExprRef assembleFromFields(const ExprRef &row, DataType type, uint32_t &next) {
  if (type.isEnumerable())
    return memberOf(row, next++);
  std::vector<ExprRef> parts(type.partCount());
  for (auto [number, part] : enumerate(parts))
    part = assembleFromFields(row, type.part(number), next);
  return make({Op::Aggregate, type, std::move(parts)});
}

ExprRef arbitraryValueOf(const ExprRef &domain, DataType type, SMRange range) {
  CallBuilder call("any", range);
  std::vector<ExprRef> bounds;
  for (const ExprRef &bound : domain->operands)
    bounds.push_back(call.passValueArgument(bound));
  ExprRef chosen = variableExpr(newVariable("any", memberType(*domain), Storage::Bound, range), range);
  uint32_t next = 0;
  bool isRow = chosen->type != type.valueType();
  ExprRef value = isRow ? assembleFromFields(chosen, type, next) : chosen;
  StmtRef body = call.buildReturn(value);
  if (type.hasGaps())
    body = block(range, {assume(hasOnlyEnumerators(value, type)), body});
  if (isRow && type.mayHaveUnusedSlots())
    body = block(range, {assume(isWellFormed(value)), body});
  StmtRef choice = make(Stmt{Kind::Choose, range, {body}, {withOperands(domain, bounds)}, chosen});
  return call.buildCall({atomic(range, {choice})});
}

static StmtRef addTo(const ExprRef &count, const ExprRef &more, SMRange range) {
  return assign(count, binary(Op::Add, count, more, range), range);
}

static ExprRef isZero(const ExprRef &count) {
  return binary(Op::Equal, count, number(0));
}

ExprRef waitOn(const ExprRef &cond, const ExprRef &mutex, SMRange range) {
  CallBuilder call("wait", range);
  call.function.isPartOfStatement = false;
  ExprRef own = cond ? call.passReferenceArgument(cond) : nullptr, lock = call.passReferenceArgument(mutex),
          counts = own ? own : builtinCondOf(lock);
  ExprRef asleep = memberOf(counts, 0), woken = memberOf(counts, 1);
  ExprRef isHeld =
      conditionalOf(lock, boolLiteral(true), failingExpr(DataType::boolean(), "the mutex of a wait is not locked"));
  StmtRef release = block(range, {simpleStmt(Kind::Evaluate, range, nullptr, isHeld), assume(isZero(woken)),
                                  assign(lock, boolLiteral(false), range)});
  Stmt wakes = *atomic(range, {assume(negation(isZero(woken))), addTo(woken, number(-1), range)}, "is woken");
  wakes.endsSleep = true;
  StmtRef sleeps = atomic(range, {release, addTo(asleep, number(1), range)}, "releases the lock, and sleeps");
  Stmt wakesSpuriously = *atomic(range, {release}, "releases the lock, and wakes without a signal");
  wakesSpuriously.isSpuriousWakeup = true;
  Stmt takes = *atomic(range, {assume(negation(lock)), assign(lock, boolLiteral(true), range)}, "takes the lock again");
  takes.endsIdle = true;
  return call.buildCall(
      {compoundStmt(Kind::Select, range,
                    {block(range, {sleeps, make(std::move(wakes))}), make(std::move(wakesSpuriously))}),
       make(std::move(takes))});
}

ExprRef signalCond(const ExprRef &cond, bool wakesAll, SMRange range) {
  CallBuilder call("wake", range);
  ExprRef counts = call.passReferenceArgument(cond), asleep = memberOf(counts, 0), woken = memberOf(counts, 1);
  StmtRef some = atomic(range, {assume(negation(isZero(asleep))), addTo(woken, wakesAll ? asleep : number(1), range),
                                wakesAll ? assign(asleep, number(0), range) : addTo(asleep, number(-1), range)});
  return call.buildCall(
      {compoundStmt(Kind::Select, range, {some, atomic(range, {assume(isZero(asleep))}, "nobody waits")})});
}

ExprRef spawnCall(StringRef component, const ExprRef &parameters, ArrayRef<ExprRef> arguments, SMRange range) {
  CallBuilder call("spawn", range);
  Stmt spawn{.kind = Kind::Spawn, .range = range, .target = parameters, .text = component.str()};
  for (const ExprRef &argument : arguments)
    spawn.operands.push_back(call.passValueArgument(argument));
  call.function.resultType = threadType();
  return call.buildCall({make(std::move(spawn))});
}

ExprRef joinThreadCall(const ExprRef &handle, SMRange range) {
  CallBuilder call("join", range);
  return call.buildCall({simpleStmt(Kind::Join, range, nullptr, handle ? call.passValueArgument(handle) : nullptr)});
}

} // namespace tenon::ir
