//===- Intrinsics.cpp - Translating LLVM intrinsics -----------------------===//

#include "Externals.h"
#include "FunctionTranslator.h"

#include "tenon/C/Machine/Gap.h"

#include "llvm/TargetParser/Triple.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Emits a Fill or a Copy. A copy onto exactly the same bytes is always allowed, since Clang assigns structs with
/// `memcpy`.
void FunctionTranslator::fillOrCopy(Code code, ArrayRef<Register> operands, bool mayOverlap) {
  bytecode::Instruction made{
      .code = code, .operands = SmallVector<Register, 2>(operands), .type = translator.types.genericPointerType()};
  made.type.isStruct = !mayOverlap;
  made.operands.append({writer.emitConstant(0), writer.emitConstant(0), writer.emitConstant(0)});
  writer.emitWithResult(std::move(made));
}

/// Translates `va_start`. It marks all argument registers as used up, so Clang's inline `va_arg` takes everything from
/// the stack.
void FunctionTranslator::translateVaStart(Register list) {
  constexpr int64_t ExhaustedGpOffset = 48, ExhaustedFpOffset = 176;
  if (Triple(source.getParent()->getTargetTriple()).getArch() != Triple::x86_64)
    return writer.emitUnsupported("`va_start` for another processor than x86-64");
  writer.store(list, {ScalarType::integer(), 0}, writer.emitConstant(ExhaustedGpOffset));
  writer.store(list, {ScalarType::integer(), 4}, writer.emitConstant(ExhaustedFpOffset));
  writer.store(list, {translator.types.genericPointerType(), 8}, variadicArgumentsPointer);
  writer.store(list, {translator.types.genericPointerType(), 16}, writer.emitConstant(0));
}

/// Returns true if the target may have a fused multiply-add instruction, which rounds only once.
static bool mayFuseMultiplyAdd(const llvm::Function &function) {
  return Triple(function.getParent()->getTargetTriple()).getArch() != Triple::x86_64 ||
         function.getFnAttribute("target-features").getValueAsString().contains("+fma");
}

/// Returns true if everything computed from `result` is discarded when `number` is 0. For example, for `__builtin_ffs`
/// and `__builtin_ctzg`, Clang counts the zero bits unconditionally, and a `select` then replaces the count if `number`
/// is 0.
static bool isDiscardedIfOperandIsZero(const llvm::Value *result, const llvm::Value *number) {
  return !result->use_empty() && all_of(result->users(), [&](const User *user) {
    const auto *choice = dyn_cast<SelectInst>(user);
    if (!choice)
      return isa<CastInst, BinaryOperator>(user) && isDiscardedIfOperandIsZero(user, number);
    // If `number` is a constant, Clang has already folded `number == 0` into a constant condition.
    if (const auto *known = dyn_cast<ConstantInt>(choice->getCondition()))
      return known->isOne() && choice->getTrueValue() != result;
    const auto *test = dyn_cast<ICmpInst>(choice->getCondition());
    const auto *limit = test ? dyn_cast<ConstantInt>(test->getOperand(1)) : nullptr;
    return limit && limit->isZero() && test->getPredicate() == ICmpInst::ICMP_EQ && test->getOperand(0) == number &&
           choice->getTrueValue() != result;
  });
}

/// Translates a numeric intrinsic as a math.h function, or else as a library function that takes the bit width as its
/// first argument.
void FunctionTranslator::translateNumericIntrinsic(IntrinsicInst &call) {
  StringRef name = Intrinsic::getBaseName(call.getIntrinsicID());
  std::string function = "__" + name.str();
  std::ranges::replace(function, '.', '_');
  auto isScalar = [&](const llvm::Value *argument) { return partsOf(argument->getType()).size() == 1; };
  if (!all_of(call.args(), isScalar))
    return writer.emitUnsupported("`" + name + "`");
  SmallVector<Operand, 4> arguments = argumentsOf(call, 0, call.arg_size());
  Registers operands(map_range(arguments, std::mem_fn(&Operand::valueRegister)));
  ScalarType type = arguments.empty() ? ScalarType() : arguments.front().type;
  StringRef inMath = name == "llvm.maxnum" ? "fmax" : name == "llvm.minnum" ? "fmin" : name.split('.').second;
  if (std::optional<Register> result = emitMathFunction(inMath, type, operands))
    return bindValueToRegisters(&call, *result);
  if (call.getIntrinsicID() == Intrinsic::fmuladd && mayFuseMultiplyAdd(source))
    return writer.emitUnsupported("the multiplication and addition that the processor may fuse");
  if (call.getIntrinsicID() == Intrinsic::fmuladd)
    return bindValueToRegisters(
        &call, writer.emitOperator(Op::Add, type,
                                   {writer.emitOperator(Op::Multiply, type, {operands[0], operands[1]}), operands[2]}));
  if (!LibraryLinker::hasFunction(function, clangOnlyLibrary()))
    return writer.emitUnsupported("`" + name + "`");

  // Clear the `is_zero_poison` argument of `cttz` and `ctlz` if the result is discarded for an operand of 0.
  if (is_contained({Intrinsic::cttz, Intrinsic::ctlz}, call.getIntrinsicID()) &&
      isDiscardedIfOperandIsZero(&call, call.getArgOperand(0)))
    arguments[1].valueRegister = writer.emitConstant(0);
  if (constexpr ScalarType Double = ScalarType::floating(64); call.getIntrinsicID() == Intrinsic::is_fpclass)
    arguments[0] = {writer.convert(arguments[0], Double, bytecode::Narrowing::KeepsSignAndFpClass), Double};
  arguments.insert(arguments.begin(), {writer.emitConstant(type.width), ScalarType::integer()});
  auto *checked = dyn_cast<WithOverflowInst>(&call);
  if (!checked)
    return bindCallResult(call, writer.callLibrary(function, arguments));
  Op op = checked->getBinaryOp() == BinaryOperator::Add   ? Op::Add
          : checked->getBinaryOp() == BinaryOperator::Sub ? Op::Subtract
                                                          : Op::Multiply;
  Register wrapped = writer.emitOperator(op, type, operands);
  arguments.push_back({wrapped, type});
  bindValueToRegisters(&call, {wrapped, writer.callLibrary(function, arguments).valueRegister});
}

void FunctionTranslator::callIntrinsic(IntrinsicInst &call) {
  auto argument = [&](unsigned position) { return registerOf(call.getArgOperand(position)); };
  switch (call.getIntrinsicID()) {
  case Intrinsic::lifetime_start:
  case Intrinsic::lifetime_end:
    return translateLifetimeMarker(call);
  case Intrinsic::stackrestore:
    return restoreStack(call);
  case Intrinsic::memcpy:
  case Intrinsic::memcpy_inline:
  case Intrinsic::memmove:
    return fillOrCopy(Code::Copy, {argument(0), argument(1), argument(2)}, isa<MemMoveInst>(call));
  case Intrinsic::memset:
    return fillOrCopy(Code::Fill,
                      {argument(0), writer.convert(operandOf(call.getArgOperand(1)), {8, false}), argument(2)});
  case Intrinsic::vastart:
    return translateVaStart(argument(0));
  case Intrinsic::vacopy:
    return fillOrCopy(Code::Copy, {argument(0), argument(1), writer.emitConstant(24)});
  case Intrinsic::expect:
  case Intrinsic::expect_with_probability:
  case Intrinsic::threadlocal_address:
  case Intrinsic::launder_invariant_group:
  case Intrinsic::ptr_annotation:
    return bindValueToRegisters(&call, argument(0));
  case Intrinsic::eh_typeid_for:
    return bindValueToRegisters(&call, writer.emitConstant(exceptionSelectorOf(call.getArgOperand(0))));
  case Intrinsic::ptrmask:
    return bindValueToRegisters(&call,
                                writer.emitOperator(Op::BitAnd, ScalarType::int64(), {argument(0), argument(1)}));
  case Intrinsic::objectsize: // Without optimization, no size is known.
    return bindValueToRegisters(&call,
                                writer.emitConstant(cast<ConstantInt>(call.getArgOperand(1))->isZero() ? -1 : 0));
  case Intrinsic::is_constant:
  case Intrinsic::stacksave:
  case Intrinsic::invariant_start:
    return bindValueToRegisters(&call, writer.emitConstant(0));
  case Intrinsic::returnaddress:
  case Intrinsic::frameaddress:
    return bindValueToRegisters(&call, writer.emitValue({static_cast<int64_t>(Gap::Kind::AddressValueNeeded),
                                                         bytecode::Value::Kind::PlatformDependent}));
  case Intrinsic::vaend:
  case Intrinsic::prefetch:
  case Intrinsic::donothing:
  case Intrinsic::var_annotation:
    return;
  default:
    return translateNumericIntrinsic(call);
  }
}

} // namespace tenon::seq::bitcode
