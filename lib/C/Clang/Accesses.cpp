//===- Accesses.cpp - Loads, stores and addresses -------------------------===//

#include "FunctionTranslator.h"

#include "tenon/C/Read/CLibraryFaults.h"

#include "llvm/IR/DebugInfo.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

const DIGlobalVariable *debugInfoOf(const GlobalVariable &global) {
  SmallVector<DIGlobalVariableExpression *, 1> all;
  global.getDebugInfo(all);
  return all.empty() ? nullptr : all.front()->getVariable();
}

//===-- What the declarations say -----------------------------------------===//

FunctionTranslator::DeclaredPointee FunctionTranslator::declaredPointeeOf(llvm::Value *pointer) {
  if (const Local *local = localAt(pointer))
    return {local->type};
  if (auto *conversion = dyn_cast<BitCastOperator>(pointer))
    return declaredPointeeOf(conversion->getOperand(0));
  if (auto *global = dyn_cast<GlobalVariable>(pointer)) {
    auto *definition = dyn_cast<GlobalVariable>(translator.linkage.resolve(global));
    const DIGlobalVariable *declared = definition ? debugInfoOf(*definition) : nullptr;
    return {declared ? declared->getType() : nullptr};
  }
  auto *path = dyn_cast<GEPOperator>(pointer);
  if (!path)
    return {DebugTypes::pointeeOf(declaredTypeOf(pointer))};
  // All elements of an array have the same type, so treat a variable index as 0.
  DeclaredPointee target = declaredPointeeOf(path->getPointerOperand());
  SmallMapVector<llvm::Value *, APInt, 4> varying;
  APInt constant(64, 0);
  path->collectOffset(translator.layout, 64, varying, constant);
  return {target.type, target.byteOffset + constant.getSExtValue()};
}

/// Returns the declared scalar type at a pointer, or null if it is unknown or differs in size from the access.
const DIType *FunctionTranslator::declaredTypeAt(llvm::Value *pointer, Type *accessed) {
  DeclaredPointee target = declaredPointeeOf(pointer);
  const DIType *type = DebugTypes::scalarAt(target.type, target.byteOffset);
  return type && type->getSizeInBits() == translator.layout.getTypeAllocSizeInBits(accessed) ? type : nullptr;
}

/// Returns the declared type of a loaded value, or null.
const DIType *FunctionTranslator::declaredTypeOf(llvm::Value *value) {
  auto *load = dyn_cast<LoadInst>(value);
  return load ? declaredTypeAt(load->getPointerOperand(), load->getType()) : nullptr;
}

/// Returns true for an atomic exchange or compare-exchange whose operand may be a struct with uninitialized padding.
/// Clang emits such a struct as an integer.
bool FunctionTranslator::mayExchangePadding(User *user) {
  auto *update = dyn_cast<AtomicRMWInst>(user);
  if (update ? update->getOperation() != AtomicRMWInst::Xchg : !isa<AtomicCmpXchgInst>(user))
    return false;
  // Both instructions have the pointer first, and then a value.
  Type *type = user->getOperand(1)->getType();
  return type->isIntegerTy() && !declaredTypeAt(user->getOperand(0), type);
}

/// Returns true if the loaded value is only copied, and so may be uninitialized. For example, Clang passes a small
/// struct as an integer without `noundef`, including its padding and unset members. A program may also copy single
/// bytes.
bool FunctionTranslator::isOnlyCopied(LoadInst &load) {
  bool isVariable = isUserCode && !source.getSubprogram()->isArtificial() && declaredTypeOf(&load);
  return all_of(load.uses(), [&](const llvm::Use &use) {
    if (auto *call = dyn_cast<CallBase>(use.getUser()))
      return call->isArgOperand(&use) && !isa<IntrinsicInst>(call) && !call->isInlineAsm() &&
             !call->paramHasAttr(call->getArgOperandNo(&use), Attribute::NoUndef);
    if (isa<StoreInst>(use.getUser()))
      return use.getOperandNo() == 0 && (!isVariable || load.getType()->isIntegerTy(8));
    return isa<ReturnInst>(use.getUser()) && !isVariable;
  });
}

/// If the pointer refers to a global variable that no file defines, emits an instruction that ends the run as
/// unsupported, and returns true.
bool FunctionTranslator::rejectUndefinedGlobal(llvm::Value *pointer) {
  auto *global = dyn_cast<GlobalVariable>(pointer->stripInBoundsOffsets());
  if (!global || translator.valueOf(global).kind != bytecode::Value::Kind::PlatformDependent)
    return false;
  writer.emitUnsupported("`" + demangledName(global->getName()) + "`, which no file of the program defines,");
  return true;
}

//===-- Accesses ----------------------------------------------------------===//

/// Returns true if a pointer is derived from a byte array, and not through a packed struct.
static bool isDerivedFromByteArray(const llvm::Value *pointer) {
  const auto *path = dyn_cast<GEPOperator>(pointer);
  const auto *global = dyn_cast<GlobalVariable>(pointer);
  Type *type = path ? path->getSourceElementType() : global ? global->getValueType() : nullptr;
  if (type && type->isArrayTy() && type->getArrayElementType()->isIntegerTy(8))
    return true;
  return path && !(type->isStructTy() && cast<StructType>(type)->isPacked()) &&
         isDerivedFromByteArray(path->getPointerOperand());
}

/// Emits an alignment check for an access into a byte array. Newer versions of Clang omit their own sanitizer check
/// there, since they know the array's alignment.
void FunctionTranslator::emitAlignmentCheck(llvm::Instruction &access, Register pointer) {
  Type *type = getLoadStoreType(&access);
  Align natural = translator.layout.getABITypeAlign(type);
  if (isUserCode && getLoadStoreAlignment(&access) < natural &&
      isDerivedFromByteArray(getLoadStorePointerOperand(&access)))
    writer.emit({.code = Code::CheckPointer, .operands = {pointer}, .size = static_cast<int64_t>(natural.value())});
}

void FunctionTranslator::beginAtomic(AtomicOrdering order) {
  using bytecode::MemoryOrder;
  writer.emitThreadPrimitive(ThreadPrimitive::BeginAtomic,
                             order == AtomicOrdering::SequentiallyConsistent ? MemoryOrder::Sequential
                             : order == AtomicOrdering::AcquireRelease       ? MemoryOrder::AcquireRelease
                             : order == AtomicOrdering::Acquire              ? MemoryOrder::Acquire
                             : order == AtomicOrdering::Release              ? MemoryOrder::Release
                                                                             : MemoryOrder::Relaxed);
}

/// Emits a run-time test of a memory order that is passed to libatomic. If the order is weaker than `seq_cst`, an empty
/// relaxed atomic section tells the search that the program uses weak memory.
void FunctionTranslator::emitWeakOrderTest(Operand order) {
  Label end = writer.newLabel();
  Register sequential = writer.emitConstant(static_cast<int64_t>(AtomicOrderingCABI::seq_cst));
  writer.jumpUnless(writer.emitOperator(Op::NotEqual, order.type, {order.valueRegister, sequential}), end);
  beginAtomic(AtomicOrdering::Monotonic);
  writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
  writer.placeLabel(end);
}

void FunctionTranslator::translateLoad(LoadInst &load) {
  if (rejectUndefinedGlobal(load.getPointerOperand()))
    return;
  RegisterParts parts = partsOf(load.getType());
  bool hasBitFields = load.getName().starts_with("bf.load") && parts.size() == 1;
  bool isCopied = hasBitFields || load.getType()->isAggregateType() || isOnlyCopied(load);
  if (hasBitFields && !isOnlyCopied(load))
    partlyInitializedValues.insert(&load);
  if (const Local *local = localAt(load.getPointerOperand()); local && local->isInRegister)
    return bindValueToRegisters(&load, writer.emitWithResult({.code = Code::ReadVariable,
                                                              .isOnlyCopied = isCopied,
                                                              .operands = {local->valueOrAddress},
                                                              .constant = local->variable,
                                                              .type = parts.front().type}));
  Register pointer = registerOf(load.getPointerOperand());
  emitAlignmentCheck(load, pointer);
  // Treat the guard of a static variable as sequentially consistent, since the compiler chose its order.
  bool isGuard = load.getPointerOperand()->stripPointerCasts()->getName().starts_with("_ZGV");
  if (load.isAtomic())
    beginAtomic(isGuard ? AtomicOrdering::SequentiallyConsistent : load.getOrdering());
  bool mayHavePadding =
      !load.getType()->isPointerTy() && all_of(load.users(), [&](User *user) { return mayExchangePadding(user); });
  using InitializedBytes = CodeWriter::RequiredInitialization;
  Registers loaded;
  for (RegisterPart part : parts)
    loaded.push_back(writer.load(pointer, part,
                                 isCopied         ? InitializedBytes::None
                                 : mayHavePadding ? InitializedBytes::Some
                                                  : InitializedBytes::All));
  if (load.isAtomic())
    writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
  bindValueToRegisters(&load, loaded);
}

/// Emits a Cast that tells the interpreter the pointee type of a pointer that is being stored. Reports use the first
/// such type of a heap block to name its members, as in `heap1.next`.
Register FunctionTranslator::emitPointeeTypeCast(StoreInst &store, Register pointer) {
  DeclaredPointee target = declaredPointeeOf(store.getPointerOperand());
  const DIType *pointee = DebugTypes::pointeeOf(DebugTypes::scalarAt(target.type, target.byteOffset));
  if (!pointee || isa<Constant>(store.getValueOperand()) || declaredPointeeOf(store.getValueOperand()).type == pointee)
    return pointer;
  return writer.emitWithResult(
      {.code = Code::Cast, .operands = {pointer}, .type = ScalarType::pointer(translator.types.layoutOf(pointee))});
}

static bool isOnlyWritten(const llvm::Value *pointer) {
  return all_of(pointer->users(), [&](const User *user) {
    return isa<BitCastInst>(user) ? isOnlyWritten(user) : isa<StoreInst>(user) && user->getOperand(1) == pointer;
  });
}

void FunctionTranslator::translateStore(StoreInst &store) {
  if (rejectUndefinedGlobal(store.getPointerOperand()))
    return;
  // Clang drops an atomic store with an invalid order, leaving only its operand, whereas GCC performs it.
  if (llvm::Value *to = store.getPointerOperand(); to->getName().starts_with(".atomictmp") && isOnlyWritten(to))
    return writer.emitUnsupported("an atomic store with an invalid memory order");
  RegisterParts parts = partsOf(store.getValueOperand()->getType());
  Registers stored = registersOf(store.getValueOperand());
  if (returnEndsProgram && isReturnSlot(store.getPointerOperand()))
    emitExitStatusCheck(store.getValueOperand());
  if (store.getValueOperand()->getType()->isPointerTy())
    stored = {emitPointeeTypeCast(store, stored.front())};
  if (const Local *local = localAt(store.getPointerOperand()); local && local->isInRegister)
    return writer.emit({.code = Code::WriteVariable,
                        .destination = local->valueOrAddress,
                        .operands = stored,
                        .constant = local->variable,
                        .type = parts.front().type});
  Register pointer = registerOf(store.getPointerOperand());
  emitAlignmentCheck(store, pointer);
  if (store.isAtomic())
    beginAtomic(store.getOrdering());
  for (auto [part, value] : zip(parts, stored))
    writer.store(pointer, part, value);
  if (store.isAtomic())
    writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
}

/// Emits the comparison of a compare-exchange. It works like `memcmp` (C11 7.17.7.4), so uninitialized bytes may
/// compare either way.
void FunctionTranslator::compareBytes(RegisterPart part, Register a, Register b, Label ifDifferent) {
  Label plain = writer.newLabel(), end = writer.newLabel();
  Register padding = writer.emitWithResult(
      {.code = Code::Primitive, .operands = {a, b, writer.emitConstant(part.size())}, .constant = PaddingPrimitive});
  writer.jumpUnless(padding, plain);
  Register decides = writer.emitConstant(static_cast<int64_t>(PaddingEffect::DecidesEquality));
  writer.jumpUnless(writer.emitOperator(Op::Equal, ScalarType::integer(), {padding, decides}), ifDifferent);
  writer.jumpUnless(writer.emitWithResult({.code = Code::Thread,
                                           .operands = {writer.emitConstant(1)},
                                           .constant = static_cast<int64_t>(ThreadPrimitive::ArbitraryUpTo),
                                           .type = ScalarType::integer()}),
                    ifDifferent);
  writer.emit({.code = Code::Jump, .target = end});
  writer.placeLabel(plain);
  writer.jumpUnless(writer.emitOperator(Op::Equal, part.type, {a, b}), ifDifferent);
  writer.placeLabel(end);
}

void FunctionTranslator::compareAndExchange(AtomicCmpXchgInst &exchange) {
  RegisterParts parts = partsOf(exchange.getNewValOperand()->getType());
  Register pointer = registerOf(exchange.getPointerOperand());
  Registers expected = registersOf(exchange.getCompareOperand()), given = registersOf(exchange.getNewValOperand());
  Registers results;
  beginAtomic(exchange.getSuccessOrdering() == AtomicOrdering::SequentiallyConsistent ? exchange.getFailureOrdering()
                                                                                      : exchange.getSuccessOrdering());
  for (RegisterPart part : parts)
    results.push_back(writer.load(pointer, part,
                                  mayExchangePadding(&exchange) ? CodeWriter::RequiredInitialization::Some
                                                                : CodeWriter::RequiredInitialization::All));
  Register swaps = writer.emitConstant(0);
  Label end = writer.newLabel();
  for (auto [part, old, wanted] : zip(parts, results, expected))
    compareBytes(part, old, wanted, end);
  if (exchange.isWeak())
    writer.jumpUnless(writer.emitOperator(Op::Not, ScalarType::boolean(),
                                          writer.emitThreadPrimitive(ThreadPrimitive::SpuriousChoice)),
                      end);
  for (auto [part, value] : zip(parts, given))
    writer.store(pointer, part, value);
  writer.move(swaps, writer.emitConstant(1));
  writer.placeLabel(end);
  writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
  results.push_back(swaps);
  bindValueToRegisters(&exchange, results);
}

std::optional<Register> FunctionTranslator::computeUpdatedValue(AtomicRMWInst &update, Register old, Register given) {
  ScalarType type = typeOf(&update);
  auto extreme = [&](Op keeps, bool isSigned) {
    return writer.emitSelect(writer.emitOperator(keeps, {64, isSigned}, {old, given}), old, given);
  };
  switch (update.getOperation()) {
  case AtomicRMWInst::Add:
  case AtomicRMWInst::FAdd:
    return writer.emitOperator(Op::Add, type, {old, given});
  case AtomicRMWInst::Sub:
  case AtomicRMWInst::FSub:
    return writer.emitOperator(Op::Subtract, type, {old, given});
  case AtomicRMWInst::And:
    return writer.emitOperator(Op::BitAnd, type, {old, given});
  case AtomicRMWInst::Nand:
    return writer.emitOperator(Op::Complement, type, writer.emitOperator(Op::BitAnd, type, {old, given}));
  case AtomicRMWInst::Or:
    return writer.emitOperator(Op::BitOr, type, {old, given});
  case AtomicRMWInst::Xor:
    return writer.emitOperator(Op::BitXor, type, {old, given});
  case AtomicRMWInst::Max:
  case AtomicRMWInst::UMax:
    return extreme(Op::Greater, update.getOperation() == AtomicRMWInst::Max);
  case AtomicRMWInst::Min:
  case AtomicRMWInst::UMin:
    return extreme(Op::Less, update.getOperation() == AtomicRMWInst::Min);
  default:
    return std::nullopt;
  }
}

/// Returns true if an atomic read-modify-write acts as a plain store: an exchange, or an `and` with 0, whose result is
/// unused. Libraries older than C11 write atomic stores like that, even to uninitialized memory.
static bool actsAsPlainStore(const AtomicRMWInst &update) {
  const auto *mask = dyn_cast<ConstantInt>(update.getValOperand());
  bool isUnused = all_of(update.users(), [](const User *user) { return isa<IntToPtrInst>(user) && user->use_empty(); });
  return isUnused && (update.getOperation() == AtomicRMWInst::Xchg ||
                      (update.getOperation() == AtomicRMWInst::And && mask && mask->isZero()));
}

void FunctionTranslator::translateAtomicRmw(AtomicRMWInst &update) {
  RegisterParts parts = partsOf(update.getType());
  Register pointer = registerOf(update.getPointerOperand());
  Registers given = registersOf(update.getValOperand()), old;
  beginAtomic(update.getOrdering());
  using InitializedBytes = CodeWriter::RequiredInitialization;
  InitializedBytes needs = actsAsPlainStore(update)      ? InitializedBytes::None
                           : mayExchangePadding(&update) ? InitializedBytes::Some
                                                         : InitializedBytes::All;
  for (RegisterPart part : parts)
    old.push_back(writer.load(pointer, part, needs));
  if (update.getOperation() != AtomicRMWInst::Xchg && !actsAsPlainStore(update)) {
    std::optional<Register> result = parts.size() == 1 ? computeUpdatedValue(update, old[0], given[0]) : std::nullopt;
    if (!result)
      return writer.emitUnsupported("the atomic operation");
    given = {*result};
  }
  for (auto [part, value] : zip(parts, given))
    writer.store(pointer, part, value);
  writer.emitThreadPrimitive(ThreadPrimitive::EndAtomic);
  bindValueToRegisters(&update, old);
}

//===-- Addresses ---------------------------------------------------------===//

/// If a GEP indexes an array that is a struct member, returns the array's size in bytes, and otherwise 0 (no bound).
/// The struct's last member also gives 0, since programs allocate it longer than declared.
static int64_t memberArrayBoundInBytes(GetElementPtrInst &path, const DataLayout &layout) {
  auto *array = dyn_cast<ArrayType>(path.getSourceElementType());
  auto *member = dyn_cast<GetElementPtrInst>(path.getPointerOperand());
  auto *record = member ? dyn_cast<StructType>(member->getSourceElementType()) : nullptr;
  if (!array || !record || member->getResultElementType() != array || member->getNumIndices() != 2 ||
      array->getNumElements() <= 1)
    return 0;
  bool isLast = cast<ConstantInt>(member->getOperand(2))->getZExtValue() + 1 == record->getNumElements();
  return isLast ? 0 : static_cast<int64_t>(layout.getTypeAllocSize(array));
}

/// Returns true if the program stores a pointer, passes it on or computes with it.
static bool escapes(const llvm::Value *pointer) {
  return any_of(pointer->uses(), [](const llvm::Use &use) {
    const User *user = use.getUser();
    if (const auto *call = dyn_cast<CallBase>(user))
      return !call->getCalledOperand()->getName().starts_with("__ubsan_");
    if (isa<BitCastInst>(user))
      return escapes(user);
    return isa<GetElementPtrInst>(user) || (isa<StoreInst>(user) && use.getOperandNo() == 0);
  });
}

/// If a GEP decays one row of a multidimensional array to a pointer, as `rows[i]` does, returns the row's size in
/// bytes, and otherwise 0 (no bound). `&rows[0][0]` gives 0, since programs use it to traverse all rows.
static int64_t arrayRowBoundInBytes(GetElementPtrInst &path, const DataLayout &layout) {
  auto *row = dyn_cast<ArrayType>(path.getSourceElementType());
  auto *outer = dyn_cast<GEPOperator>(path.getPointerOperand());
  bool isRow = row && outer && outer->getSourceElementType()->isArrayTy() && outer->getResultElementType() == row;
  // Do not bound a pointer that is passed to a call such as `memset(rows[0], 0, sizeof rows)`, which covers all rows.
  auto isCopiedOrFilled = [](const User *user) {
    const auto *call = dyn_cast<CallBase>(user);
    return call && (isa<MemIntrinsic>(call) || call->getCalledOperand()->getName().starts_with("mem"));
  };
  isRow &= none_of(path.users(), isCopiedOrFilled);
  return isRow && path.getName().starts_with("arraydecay") ? static_cast<int64_t>(layout.getTypeAllocSize(row)) : 0;
}

/// Bounds a constant pointer into a global array such as `char rows[4][8]` to its row, for a call that writes a string.
/// Clang's constant folding makes `rows[0]` and `&rows[0][0]` look alike, but a string must stay within its row in
/// either case.
Register FunctionTranslator::boundPointerToArrayRow(llvm::Value *text) {
  APInt offset(64, 0);
  auto *global = dyn_cast<GlobalVariable>(text->stripAndAccumulateConstantOffsets(translator.layout, offset, true));
  Type *row = global && isa<Constant>(text) ? global->getValueType() : nullptr;
  while (row && row->isArrayTy() && row->getArrayElementType()->isArrayTy())
    row = row->getArrayElementType();
  if (!row || row == global->getValueType() || !row->getArrayElementType()->isIntegerTy(8) ||
      row->getArrayNumElements() == 0 || offset.isNegative())
    return registerOf(text);
  uint64_t rest = row->getArrayNumElements() - offset.urem(row->getArrayNumElements());
  return writer.emitWithResult(
      {.code = Code::Member, .operands = {registerOf(text)}, .size = static_cast<int64_t>(rest)});
}

/// Returns true if a declared pointer type points to `void` or to characters.
static bool pointsToBytes(const DIType *pointer) {
  const DIType *pointee = DebugTypes::scalarAt(DebugTypes::pointeeOf(pointer), 0);
  return pointee ? pointee->getSizeInBits() == 8 : pointer && !DebugTypes::pointeeOf(pointer);
}

/// Returns true if a function treats this argument as a pointer to raw bytes.
static bool takesRawBytePointer(const llvm::Function &callee, unsigned position) {
  if (callee.isDeclaration())
    return callee.isIntrinsic() || callee.getName().starts_with("mem") ||
           is_contained({"bzero", "bcmp", "read", "write", "fwrite", "_ZNSo5writeEPKcl"}, callee.getName());
  // Take the parameter's type from the local variable that it is copied to, since an LLVM argument's position may
  // differ from the source parameter's.
  auto isCopiedToBytes = [](User *user) {
    auto *copy = dyn_cast<StoreInst>(user);
    return copy && any_of(findDVRDeclares(copy->getPointerOperand()),
                          [](const DbgVariableRecord *slot) { return pointsToBytes(slot->getVariable()->getType()); });
  };
  return position < callee.arg_size() && any_of(callee.getArg(position)->users(), isCopiedToBytes);
}

/// Returns true if the program converts a pointer to a byte pointer, with which it may traverse the whole object.
bool FunctionTranslator::isUsedAsBytePointer(llvm::Value *pointer) {
  return any_of(pointer->uses(), [&](llvm::Use &use) {
    User *user = use.getUser();
    if (auto *call = dyn_cast<CallBase>(user); call && call->isArgOperand(&use)) {
      const llvm::Function *callee = translator.linkage.calleeOf(*call);
      return callee && takesRawBytePointer(*callee, call->getArgOperandNo(&use));
    }
    if (auto *store = dyn_cast<StoreInst>(user); store && use.getOperandNo() == 0)
      return pointsToBytes(declaredTypeAt(store->getPointerOperand(), pointer->getType()));
    if (auto *path = dyn_cast<GetElementPtrInst>(user))
      return path->getSourceElementType()->isIntegerTy(8);
    return isa<BitCastInst>(user) && isUsedAsBytePointer(user);
  });
}

/// Returns the register for a pointer argument. A pointer that is bounded to one scalar member loses that bound if the
/// callee treats it as a pointer to raw bytes.
Register FunctionTranslator::emitPointerArgument(CallBase &call, unsigned position) {
  llvm::Value *pointer = call.getArgOperand(position);
  const DIType *declared = declaredTypeOf(pointer);
  if (auto *getter = dyn_cast<CallBase>(pointer))
    if (const llvm::Function *body = translator.linkage.calleeOf(*getter); body && body->getSubprogram())
      if (auto types = body->getSubprogram()->getType()->getTypeArray(); types.size() > 0)
        declared = types[0];
  const DIType *pointee = DebugTypes::scalarAt(DebugTypes::pointeeOf(declared), 0);
  const llvm::Function *callee = translator.linkage.calleeOf(call);
  if (!pointee || !callee || !takesRawBytePointer(*callee, position))
    return registerOf(pointer);
  return writer.emitWithResult({.code = Code::Cast,
                                .operands = {registerOf(pointer)},
                                .size = static_cast<int64_t>(pointee->getSizeInBits() / 8),
                                .type = translator.types.genericPointerType()});
}

/// If a GEP selects a scalar struct member whose address escapes, returns the member's size in bytes, and otherwise 0
/// (no bound). The last member gives 0, since it may be allocated longer than declared. So do the members of an unnamed
/// LLVM struct, which only Clang's calling convention creates.
static int64_t scalarMemberBoundInBytes(GetElementPtrInst &path, const DataLayout &layout) {
  auto *record = dyn_cast<StructType>(path.getSourceElementType());
  if (!record || record->isLiteral() || path.getNumIndices() != 2 || path.getResultElementType()->isAggregateType() ||
      !escapes(&path))
    return 0;
  bool isLast = cast<ConstantInt>(path.getOperand(2))->getZExtValue() + 1 == record->getNumElements();
  return isLast ? 0 : static_cast<int64_t>(layout.getTypeAllocSize(path.getResultElementType()));
}

/// Returns true if some use requires an object at the pointer: an access, a member selection, a reference or a copy.
static bool isAccessed(const llvm::Value *pointer) {
  return any_of(pointer->uses(), [](const llvm::Use &use) {
    const User *user = use.getUser();
    if (isa<BitCastInst>(user))
      return isAccessed(user);
    if (const auto *path = dyn_cast<GetElementPtrInst>(user))
      return path->getSourceElementType()->isAggregateType() && path->getNumIndices() > 1 && isAccessed(path);
    if (const auto *call = dyn_cast<CallBase>(user); call && call->isArgOperand(&use))
      if (unsigned position = call->getArgOperandNo(&use);
          call->isByValArgument(position) || call->getParamDereferenceableBytes(position))
        return true;
    return isa<LoadInst, MemTransferInst>(user) || (isa<StoreInst>(user) && use.getOperandNo() == 1) ||
           (isa<AtomicRMWInst, AtomicCmpXchgInst>(user) && use.getOperandNo() == 0);
  });
}

/// Emits a check that an accessed index does not equal the array's length. Clang's own bounds check accepts that index
/// wherever Clang only computes an address, as for `a[i]++`.
void FunctionTranslator::checkIndex(GetElementPtrInst &path) {
  auto *array = dyn_cast<ArrayType>(path.getSourceElementType());
  if (!isUserCode || !array || array->getNumElements() <= 1 || path.getNumIndices() != 2 ||
      !path.getName().starts_with("arrayidx") || !isAccessed(&path))
    return;
  Label fits = writer.newLabel();
  Register length = writer.emitConstant(static_cast<int64_t>(array->getNumElements()));
  writer.jumpUnless(writer.emitOperator(Op::Equal, ScalarType::int64(), {registerOf(path.getOperand(2)), length}),
                    fits);
  writer.callLibrary("__ubsan_report_out_of_bounds", {});
  writer.placeLabel(fits);
}

/// Returns true if the program goes on to index an array within this member.
static bool isFollowedByArrayIndexing(const GetElementPtrInst &member) {
  return any_of(member.users(), [](const User *user) {
    const auto *next = dyn_cast<GetElementPtrInst>(user);
    return next && (next->getSourceElementType()->isArrayTy() ||
                    (next->getSourceElementType()->isStructTy() && next->getNumIndices() > 1 &&
                     isFollowedByArrayIndexing(*next)));
  });
}

/// Translates a GEP. Pointer arithmetic must stay within its object. Selecting a member, or subtracting its offset as
/// `container_of` does, is not checked, since the struct need not exist, as at the head of an intrusive list. But
/// indexing an array member of NULL fails.
void FunctionTranslator::translateGep(GetElementPtrInst &path) {
  Register pointer = registerOf(path.getPointerOperand());
  auto toMember = [&](int64_t bytes, int64_t bound) {
    pointer = writer.emitWithResult({.code = Code::Member, .operands = {pointer}, .constant = bytes, .size = bound});
  };
  DeclaredPointee target = declaredPointeeOf(path.getPointerOperand());
  const DIType *element = DebugTypes::scalarAt(target.type, target.byteOffset);
  bool isText =
      element && element->getSizeInBits() == 8 && isa<LoadInst>(path.getPointerOperand()) && target.type == element;
  // Recognize the source's pointer arithmetic by the name that Clang gives the GEP. The `inbounds` flag is missing with
  // `-fwrapv` and for `void *`.
  bool isInSource = any_of(std::array{"add.ptr", "incdec.ptr", "arrayidx"},
                           [&](StringRef name) { return path.getName().starts_with(name); });
  // Compiler-generated constructors get no member bounds, since they copy several members at once.
  bool isWrittenByUser = isUserCode && !source.getSubprogram()->isArtificial();
  checkIndex(path);
  if (int64_t bound = std::max(memberArrayBoundInBytes(path, translator.layout),
                               isUserCode ? arrayRowBoundInBytes(path, translator.layout) : 0))
    toMember(0, bound);
  for (auto step = gep_type_begin(path); step != gep_type_end(path); ++step) {
    auto *known = dyn_cast<ConstantInt>(step.getOperand());
    if (StructType *record = step.getStructTypeOrNull()) {
      if (isUserCode && isFollowedByArrayIndexing(path))
        pointer = writer.emitWithResult({.code = Code::Member, .mustStayInObject = true, .operands = {pointer}});
      toMember(offsetOfElement(record, known->getZExtValue(), translator.layout),
               isWrittenByUser && !isUsedAsBytePointer(&path) ? scalarMemberBoundInBytes(path, translator.layout) : 0);
      continue;
    }
    auto stride = static_cast<int64_t>(step.getSequentialElementStride(translator.layout));
    if (known && path.getSourceElementType()->isIntegerTy(8) && known->getSExtValue() < 0 && !isText)
      toMember(known->getSExtValue(), 0);
    else if (!known || !known->isZero())
      pointer = writer.emitWithResult({.code = Code::Offset,
                                       .mustStayInObject = path.isInBounds() || isInSource,
                                       .usesPlusOrMinus = !path.getName().starts_with("arrayidx"),
                                       .operands = {pointer, registerOf(step.getOperand())},
                                       .constant = stride,
                                       .operandType = ScalarType::int64()});
  }
  bindValueToRegisters(&path, pointer);
}

} // namespace tenon::seq::bitcode
