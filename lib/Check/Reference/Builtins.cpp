//===- Builtins.cpp - The built-in calls ----------------------------------===//
//
// Quoted sentences in this file are rules of the language. Some are more detailed than docs/semantics.md and
// docs/components.md. The calls for threads are implemented in Threads.cpp.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::reference {

Machine::Builtin Machine::resolveBuiltin(const ast::LabelElement &callee) const {
  if (callee.form != ast::CallForm::Plain)
    return callee.form == ast::CallForm::Spawn   ? Builtin::Spawn
           : callee.form == ast::CallForm::Any   ? Builtin::Any
           : callee.form == ast::CallForm::Store ? Builtin::NestedAssignment
                                                 : Builtin::IncrementOrDecrement;
  StringRef root = callee.parts.front().name, word = callee.parts.back().name;
  Builtin named = callee.parts.size() == 1 ? StringSwitch<Builtin>(word)
                                                 .Case("cas", Builtin::CompareAndSwap)
                                                 .Case("exchange", Builtin::Exchange)
                                                 .Case("fetchAdd", Builtin::FetchAdd)
                                                 .Case("any", Builtin::Any)
                                                 .Cases({"min", "max"}, Builtin::MinOrMax)
                                                 .Case("subsets", Builtin::Subsets)
                                                 .Case("permutations", Builtin::Permutations)
                                                 .Case("joinAll", Builtin::JoinAll)
                                                 .Default(Builtin::None)
                                           : StringSwitch<Builtin>(word)
                                                 .Case("join", Builtin::Join)
                                                 .Case("wait", Builtin::Wait)
                                                 .Cases({"signal", "notify"}, Builtin::Signal)
                                                 .Cases({"broadcast", "notifyAll"}, Builtin::Broadcast)
                                                 .Default(Builtin::None);
  // A function or operation that the model defines hides the built-in function of the same name.
  if (named == Builtin::None || (!functionCalled(callee, callers(), *instance) && !file().operation(word)))
    return named;
  const Variable *object = callee.parts.size() == 1 ? nullptr
                           : findVariable(root)     ? findVariable(root)
                                                    : findShared(root);
  const Type *type = object && object->value.type ? &object->value.type->innermostElement() : nullptr;
  return type && (type == &file().threadType() || type == &file().conditionVariableType() || isMutex(callee))
             ? named
             : Builtin::None;
}

const Type *Machine::resultTypeOf(Builtin builtin, const ast::CallExpr &call) const {
  if (builtin == Builtin::MinOrMax)
    return commonType(typeOf(*call.arguments.front()), typeOf(*call.arguments.back()));
  if (const Type *set = builtin > Builtin::MinOrMax ? stripOption(typeOf(*call.arguments.front())) : nullptr)
    return &file().sequenceType(
        Type::Shape::List,
        builtin == Builtin::Subsets ? *set : file().sequenceType(Type::Shape::List, set->element(), set->size), 0);
  if (builtin == Builtin::Any)
    return call.type ? &typeOf(*call.type) : &intType();
  return builtin == Builtin::CompareAndSwap ? &boolType()
         : builtin == Builtin::Spawn        ? &file().threadType()
                                            : typeOf(*call.arguments.front());
}

/// Runs a built-in call. "Its arguments are evaluated like those of a function, and the call itself is an access."
/// `frame.values` collects the array indices within the lvalue arguments, followed by the values of the other
/// arguments.
void Machine::callBuiltin(Frame &frame, const ast::LabelElement &callee, ArrayRef<const ast::Expr *> arguments) {
  if (resolveBuiltin(callee) >= Builtin::MinOrMax)
    return evaluatePureBuiltin(frame, *cast<ast::CallExpr>(frame.as<ast::Expr>()));
  if (isEvaluatingConstant) {
    status = Status::Blocked;
    return;
  }
  const auto *expression = cast_or_null<ast::CallExpr>(frame.as<ast::Expr>());
  if (!expression && (frame.values.empty() || isStepOver) && !tryBeginStep())
    return;
  Builtin builtin = resolveBuiltin(callee);
  SmallVector<LvalueSyntax, 2> written;
  if (callee.parts.size() > 1)
    written.push_back(
        {{callee.parts.front().name, callee.parts.front().range}, pathOf({{}, callee.parts.drop_back()})});
  if (!arguments.empty() && (builtin <= Builtin::IncrementOrDecrement || builtin == Builtin::Wait))
    written.push_back(lvalueOf(*std::exchange(arguments, arguments.drop_front()).front()));
  Operands operands;
  for (const LvalueSyntax &place : written)
    appendIndexOperands(place, operands);
  for (auto [position, argument] : enumerate(arguments))
    if (builtin == Builtin::Spawn)
      operands.emplace_back(
          argument,
          &threadRecordTypeOf(*file().find<ast::ComponentDefinition>(callee.parts.front().name)).part(1 + position));
    else if (builtin == Builtin::FetchAdd)
      operands.emplace_back(argument, stripOption(typeOf(written.front().root, written.front().steps)));
    else if (builtin != Builtin::Any)
      operands.emplace_back(argument, typeOf(written.front().root, written.front().steps));
    else if (callee.form == ast::CallForm::Any)
      operands.emplace_back(argument, &intType());
  if (frame.values.size() < operands.size())
    return evaluate(*operands[frame.values.size()].first, operands[frame.values.size()].second);

  // The handle of a `join` is passed by value, so it is read together with the arguments.
  if (builtin == Builtin::Join && frame.values.size() == operands.size())
    return frame.values.push_back(
        load(locate(written.front().root, written.front().steps, frame.values)).value_or(Datum()));
  if (!forcedChoice && !tryBeginAccess())
    return;
  branchedOnUndefined |= ignoresValues;
  ArrayRef<Datum> values = frame.values;
  SmallVector<Lvalue, 2> places;
  for (const LvalueSyntax &place : drop_begin(written, builtin == Builtin::IncrementOrDecrement
                                                           ? 1
                                                           : 0)) // incrementOrDecrement() locates its operand itself.
    places.push_back(locateConsumingIndices(place, values));
  std::optional<Datum> value = Datum();
  if (builtin < Builtin::NestedAssignment) {
    bool hadRead = hasReadShared;
    value = atomicUpdate(builtin, places.front(), values);
    if (builtin == Builtin::Exchange && !expression) // An `exchange` whose result is unused counts as a plain write.
      hasReadShared = hadRead;
  } else if (builtin == Builtin::NestedAssignment) { // "`x = y = e` stores into y, and then the same value into x."
    store(places.front(), values.front());
    // store() has already checked the range, and lets a variable that a `bound` reads leave its range temporarily. So
    // the conversion of the result must not change `failsUnlessCut`.
    SaveAndRestore decidedByStore(failsUnlessCut);
    value = convertOrFail(values.front(), *places.front().type);
  } else if (builtin == Builtin::IncrementOrDecrement)
    value = incrementOrDecrement(frame, callee, written.front());
  else if (builtin == Builtin::Any)
    value = chooseArbitraryValue(expression, values);
  else if (builtin == Builtin::Spawn)
    value = spawn(callee, values);
  else if (builtin >= Builtin::Signal)
    wakeSleepers(locateConditionVariable(places.front()), builtin == Builtin::Broadcast);
  else if (builtin == Builtin::Wait
               ? !waitOnConditionVariable(frame, locateConditionVariable(places.front()), places.back())
               : !joinThreads(values.empty() ? nullptr : &values.front()))
    return;
  if (!value)
    return;
  if (expression)
    return yieldValue(std::move(*value));
  popFrame();
  endStep();
}

/// Runs `cas`, `exchange` or `fetchAdd`. `cas(x, old, new)` stores `new` if x equals `old`, and returns whether it has.
/// The other two return the old value.
std::optional<Datum> Machine::atomicUpdate(Builtin builtin, const Lvalue &place, ArrayRef<Datum> operands) {
  SaveAndRestore atomically(isInAtomicUpdate, true);
  std::optional<Datum> old = load(place);
  if (!old)
    return std::nullopt;
  if (builtin != Builtin::CompareAndSwap) {
    store(place, builtin == Builtin::Exchange ? operands.front()
                                              : applyBinary(ast::BinaryOperator::Add, *old, operands.front()));
    return old;
  }
  Datum isSame =
      applyBinary(ast::BinaryOperator::Equal, *old, convert(operands.front(), *place.type).value_or(operands.front()));
  if (isSame.kind == Datum::Kind::Undefined || isTrue(isSame.number))
    store(place, isSame.kind == Datum::Kind::Undefined ? Datum() : operands.back());
  return isSame;
}

/// Runs `++` or `--` within an expression. A shared variable is read in one step and written in another, and the frame
/// keeps the old value in between.
std::optional<Datum> Machine::incrementOrDecrement(Frame &frame, const ast::LabelElement &sign,
                                                   const LvalueSyntax &written) {
  Lvalue place = frame.count == 0 ? locate(written.root, written.steps, frame.values)
                                  : locatePackedLvalue(written, frame.values.back());
  std::optional<Datum> old = frame.count == 0 ? load(place) : frame.values.back().parts.front();
  if (!old)
    return std::nullopt;
  old = unwrapOption(*old);
  if (frame.count == 0 && place.address.leaf == VariableAddress::SharedLeaf) {
    frame.count = 1;
    frame.values.push_back(packWithIndices(*old, written, frame.values));
    return std::nullopt;
  }
  Datum counted = convertOrFail(
      applyBinary(sign.parts.front().name == "++" ? ast::BinaryOperator::Add : ast::BinaryOperator::Subtract, *old,
                  Datum::ofInt(1)),
      *place.type);
  store(place, counted);
  return sign.form == ast::CallForm::Postfix ? *old : counted;
}

/// Runs `any`, which nondeterministically chooses a value of a finite type or range. It blocks if the range is empty.
std::optional<Datum> Machine::chooseArbitraryValue(const ast::CallExpr *call, ArrayRef<Datum> bounds) {
  if (!call || ignoresValues || any_of(bounds, [](const Datum &bound) { return bound.kind == Datum::Kind::Undefined; }))
    return Datum();
  Domain all = canonicalValuesOf(
      bounds.empty() ? typeOf(*call->type) : file().rangeType(bounds[0].number.numerator, bounds[1].number.numerator));
  if (all.size() == 0)
    return passOrBlock(Datum::ofBool(false)) ? std::optional(Datum()) : std::nullopt;
  file().hasSkippedPaths |= all.size() > tuning::MaxInterpretedStepPaths;
  return all[choose(std::min<size_t>(all.size(), tuning::MaxInterpretedStepPaths))];
}

} // namespace tenon::reference
