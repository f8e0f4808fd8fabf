//===- Operators.cpp - Arithmetic, comparisons and conversions ------------===//

#include "FunctionTranslator.h"

#include "tenon/C/Read/FloatingPoint.h"

#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

static ScalarType unsignedTypeOf(ScalarType type) {
  return {type.width, false};
}

/// Emits a bitwise operator, a shift or a division. If the left operand is the loaded storage of bit fields, the
/// instruction tracks which bits are uninitialized.
Register FunctionTranslator::emitBitwiseOrDivision(BinaryOperator &operation, Op op, bool isUnsigned) {
  llvm::Value *left = operation.getOperand(0);
  bool isPartial = partlyInitializedValues.contains(left) && operation.getName().starts_with("bf.");
  ScalarType own = typeOf(&operation), type = isUnsigned ? unsignedTypeOf(own) : own;
  auto apply = [&](Op applied, ArrayRef<Register> operands, ScalarType from, ScalarType to) {
    if (applied == Op::Convert && (from == to || to.width == 64))
      return operands.front();
    return writer.emitWithResult({.code = Code::Compute,
                                  .op = applied,
                                  .isOnlyCopied = isPartial,
                                  .operands = SmallVector<Register, 2>(operands),
                                  .type = to,
                                  .operandType = from});
  };
  Register a = apply(Op::Convert, isPartial ? registersOf(left).front() : registerOf(left), own, type);
  // Use the original shift count, since Clang truncates it to the operand's width before checking it.
  auto *cut = operation.isShift() ? dyn_cast<TruncInst>(operation.getOperand(1)) : nullptr;
  bool hasWideCount = cut && cut->getName().starts_with("sh_prom") && cut->getSrcTy()->isIntegerTy(64);
  Register b = hasWideCount ? registerOf(cut->getOperand(0)) : writer.convert(operandOf(operation.getOperand(1)), type);
  if (isPartial)
    partlyInitializedValues.insert(&operation);
  return apply(Op::Convert, apply(op, {a, b}, type, type), type, own);
}

/// Emits a math.h function, given the name of its `double` version. Returns nothing if there is none.
std::optional<Register> FunctionTranslator::emitMathFunction(StringRef name, ScalarType type,
                                                             ArrayRef<Register> operands) {
  for (auto [i, known] : enumerate(mathFunctions()))
    if (known.name == name && known.arity == operands.size() && type.isFloat)
      return writer.emitWithResult({.code = Code::Compute,
                                    .op = Op::Math,
                                    .operands = SmallVector<Register, 2>(operands),
                                    .constant = static_cast<int64_t>(i),
                                    .type = type,
                                    .operandType = type});
  return std::nullopt;
}

void FunctionTranslator::translateBinaryOperator(BinaryOperator &operation) {
  ScalarType type = typeOf(&operation);
  auto bits = [&](Op op, bool isUnsigned = false) {
    bindValueToRegisters(&operation, emitBitwiseOrDivision(operation, op, isUnsigned));
  };
  auto operands = [&] { return Registers{registerOf(operation.getOperand(0)), registerOf(operation.getOperand(1))}; };
  auto ring = [&](Op op) {
    bool isChecked = isa<OverflowingBinaryOperator>(operation) && operation.hasNoSignedWrap();
    bindValueToRegisters(&operation, writer.emitWithResult({.code = Code::Compute,
                                                            .op = op,
                                                            .overflowWraps = !isChecked,
                                                            .operands = operands(),
                                                            .type = type,
                                                            .operandType = type}));
  };
  // Recognize a pointer difference, which Clang computes on integers.
  auto *left = dyn_cast<PtrToIntOperator>(operation.getOperand(0)),
       *right = dyn_cast<PtrToIntOperator>(operation.getOperand(1));
  if (isUserCode && left && right && operation.getName().starts_with("sub.ptr.sub"))
    return bindValueToRegisters(&operation, writer.emitWithResult({.code = Code::PointerDifference,
                                                                   .operands = {registerOf(left->getPointerOperand()),
                                                                                registerOf(right->getPointerOperand())},
                                                                   .constant = 1,
                                                                   .type = type}));
  switch (operation.getOpcode()) {
  case BinaryOperator::Add:
  case BinaryOperator::FAdd:
    return ring(Op::Add);
  case BinaryOperator::Sub:
  case BinaryOperator::FSub:
    return ring(Op::Subtract);
  case BinaryOperator::Mul:
  case BinaryOperator::FMul:
    return ring(Op::Multiply);
  case BinaryOperator::SDiv:
  case BinaryOperator::FDiv:
  case BinaryOperator::UDiv:
    return bits(Op::Divide, operation.getOpcode() == BinaryOperator::UDiv);
  case BinaryOperator::SRem:
  case BinaryOperator::URem:
    return bits(Op::Remainder, operation.getOpcode() == BinaryOperator::URem);
  case BinaryOperator::FRem:
    return bindValueToRegisters(&operation, *emitMathFunction("fmod", type, operands()));
  case BinaryOperator::Shl:
    return bits(Op::ShiftLeft, /*isUnsigned=*/true);
  case BinaryOperator::LShr:
  case BinaryOperator::AShr:
    return bits(Op::ShiftRight, operation.getOpcode() == BinaryOperator::LShr);
  case BinaryOperator::And:
    return bits(Op::BitAnd);
  case BinaryOperator::Or:
    return bits(Op::BitOr);
  default:
    return bits(Op::BitXor);
  }
}

/// Translates an operation on 128-bit integers. Only bitwise logic, equality, and packing or unpacking the two halves
/// are supported, since programs mostly use 128 bits to exchange a pointer and a counter atomically.
void FunctionTranslator::translate128BitOperation(llvm::Instruction &operation) {
  constexpr ScalarType Half = ScalarType::int64();
  Registers a = registersOf(operation.getOperand(0)),
            b = registersOf(operation.getOperand(operation.getNumOperands() - 1));
  auto byHalves = [&](Op op) {
    return Registers{writer.emitOperator(op, Half, {a[0], b[0]}), writer.emitOperator(op, Half, {a[1], b[1]})};
  };
  auto *count = dyn_cast<ConstantInt>(operation.getOperand(operation.getNumOperands() - 1));
  auto *comparison = dyn_cast<ICmpInst>(&operation);
  unsigned opcode = operation.getOpcode();
  if (opcode == llvm::Instruction::ZExt) {
    ScalarType from = typeOf(operation.getOperand(0));
    bindValueToRegisters(&operation, {writer.convert({a[0], from}, unsignedTypeOf(from)), writer.emitConstant(0)});
  } else if (opcode == llvm::Instruction::Trunc && !operation.getType()->isIntegerTy(1)) {
    bindValueToRegisters(&operation, writer.convert({a[0], Half}, typeOf(&operation)));
  } else if (opcode == llvm::Instruction::Shl && count && count->getValue() == 64) {
    bindValueToRegisters(&operation, {writer.emitConstant(0), a[0]});
  } else if (opcode == llvm::Instruction::LShr && count && count->getValue() == 64) {
    bindValueToRegisters(&operation, {a[1], writer.emitConstant(0)});
  } else if (operation.isBitwiseLogicOp()) {
    bindValueToRegisters(&operation, byHalves(opcode == llvm::Instruction::And  ? Op::BitAnd
                                              : opcode == llvm::Instruction::Or ? Op::BitOr
                                                                                : Op::BitXor));
  } else if (comparison && comparison->isEquality()) {
    bool isEqual = comparison->getPredicate() == CmpInst::ICMP_EQ;
    bindValueToRegisters(&operation, writer.emitOperator(isEqual ? Op::BitAnd : Op::BitOr, ScalarType::boolean(),
                                                         byHalves(isEqual ? Op::Equal : Op::NotEqual)));
  } else {
    writer.emitUnsupported("the arithmetic on 128 bits");
  }
}

/// Returns the comparison operator of a predicate, ignoring its signedness and its treatment of NaN.
static Op operatorOf(CmpInst::Predicate predicate) {
  StringRef name = CmpInst::getPredicateName(predicate).take_back(2);
  return name == "lt"   ? Op::Less
         : name == "le" ? Op::LessEqual
         : name == "gt" ? Op::Greater
         : name == "ge" ? Op::GreaterEqual
         : name == "eq" ? Op::Equal
                        : Op::NotEqual;
}

/// Emits a floating-point predicate with C's operators, which are all false for NaN except `!=`.
Register FunctionTranslator::emitFloatComparison(CmpInst::Predicate predicate, ScalarType type, Register a,
                                                 Register b) {
  constexpr ScalarType Truth = ScalarType::boolean();
  if (predicate == CmpInst::FCMP_FALSE || predicate == CmpInst::FCMP_TRUE)
    return writer.emitConstant(predicate == CmpInst::FCMP_TRUE);
  if (CmpInst::isUnordered(predicate))
    return writer.emitOperator(Op::Not, Truth,
                               emitFloatComparison(CmpInst::getInversePredicate(predicate), type, a, b));
  if (predicate == CmpInst::FCMP_ORD)
    return writer.emitOperator(
        Op::BitAnd, Truth,
        {writer.emitOperator(Op::Equal, type, {a, a}), writer.emitOperator(Op::Equal, type, {b, b})});
  if (predicate == CmpInst::FCMP_ONE)
    return writer.emitOperator(
        Op::BitOr, Truth,
        {writer.emitOperator(Op::Less, type, {a, b}), writer.emitOperator(Op::Greater, type, {a, b})});
  return writer.emitOperator(operatorOf(predicate), type, {a, b});
}

/// Translates a comparison. Unsigned operands need no conversion, since sign extension preserves their order.
void FunctionTranslator::translateComparison(CmpInst &comparison) {
  Operand a = operandOf(comparison.getOperand(0)), b = operandOf(comparison.getOperand(1));
  if (comparison.isFPPredicate())
    return bindValueToRegisters(
        &comparison, emitFloatComparison(comparison.getPredicate(), a.type, a.valueRegister, b.valueRegister));
  ScalarType type = comparison.isUnsigned() ? ScalarType{64, false} : a.type;
  bindValueToRegisters(&comparison, writer.emitOperator(operatorOf(comparison.getPredicate()), type,
                                                        {a.valueRegister, b.valueRegister}));
}

/// Translates a bitcast. A non-pointer value is stored and then loaded as the other type.
void FunctionTranslator::translateBitcast(CastInst &cast) {
  Registers given = registersOf(cast.getOperand(0)), results;
  if (cast.getType()->isPointerTy())
    return bindValueToRegisters(&cast, given);
  auto bytes = static_cast<int64_t>(std::max(translator.layout.getTypeAllocSize(cast.getSrcTy()).getFixedValue(),
                                             translator.layout.getTypeAllocSize(cast.getDestTy()).getFixedValue()));
  Register room = emitLocalObject(addTemporary(bytes), bytes);
  for (auto [part, value] : zip(partsOf(cast.getSrcTy()), given))
    writer.store(room, part, value);
  for (RegisterPart part : partsOf(cast.getDestTy()))
    results.push_back(writer.load(room, part));
  writer.emit({.code = Code::Release, .operands = {room}});
  bindValueToRegisters(&cast, results);
}

void FunctionTranslator::translateCast(CastInst &cast) {
  Operand given = operandOf(cast.getOperand(0));
  ScalarType to = typeOf(&cast);
  auto asUnsigned = [&] {
    return Operand{writer.convert(given, unsignedTypeOf(given.type)), unsignedTypeOf(given.type)};
  };
  switch (cast.getOpcode()) {
  case CastInst::ZExt:
  case CastInst::UIToFP:
  case CastInst::IntToPtr:
    return bindValueToRegisters(&cast, writer.convert(asUnsigned(), to));
  case CastInst::SExt:
    return bindValueToRegisters(&cast, given.type.width == 1 ? writer.emitOperator(Op::Negate, to, given.valueRegister)
                                                             : given.valueRegister);
  case CastInst::FPToUI:
    return bindValueToRegisters(&cast,
                                writer.convert({writer.convert(given, unsignedTypeOf(to)), unsignedTypeOf(to)}, to));
  case CastInst::PtrToInt:
    // Always emit this conversion, because it removes a pointer's restriction to one struct member. The integer may be
    // used to reach the whole object.
    return bindValueToRegisters(&cast, writer.emitWithResult({.code = Code::Compute,
                                                              .op = Op::Convert,
                                                              .operands = {given.valueRegister},
                                                              .type = to,
                                                              .operandType = given.type}));
  case CastInst::Trunc:
    // Truncate to one bit with `& 1`, except for a `bool` byte, which is already 0 or 1. The mask would force the
    // search to pick a concrete value for a symbolic input.
    if (to.width == 1 && given.type.width != 8)
      given.valueRegister = writer.emitOperator(Op::BitAnd, given.type, {given.valueRegister, writer.emitConstant(1)});
    [[fallthrough]];
  default:
    bindValueToRegisters(&cast, writer.convert(given, to));
  }
}

/// Translates `extractvalue` and `insertvalue`.
void FunctionTranslator::translateExtractOrInsert(llvm::Instruction &access, ArrayRef<unsigned> path) {
  llvm::Type *type = access.getOperand(0)->getType();
  size_t first = 0;
  for (unsigned position : path) {
    for (unsigned earlier = 0; earlier < position; ++earlier)
      first += partsOf(GetElementPtrInst::getTypeAtIndex(type, earlier)).size();
    type = GetElementPtrInst::getTypeAtIndex(type, position);
  }
  Registers all = registersOf(access.getOperand(0));
  if (isa<ExtractValueInst>(access))
    return bindValueToRegisters(&access, ArrayRef(all).slice(first, partsOf(type).size()));
  llvm::copy(registersOf(access.getOperand(1)), all.begin() + first);
  bindValueToRegisters(&access, all);
}

} // namespace tenon::seq::bitcode
