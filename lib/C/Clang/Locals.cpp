//===- Locals.cpp - Local variables and their lifetimes -------------------===//

#include "FunctionTranslator.h"

#include "llvm/IR/DebugInfo.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// The variable of the source that `storage` holds as a whole, if any.
static const DILocalVariable *declarationOf(llvm::Value *storage) {
  for (const DbgVariableRecord *record : findDVRDeclares(storage))
    if (record->getExpression()->getNumElements() == 0)
      return record->getVariable();
  return nullptr;
}

/// The inner block of the source in which a variable or a compound literal stands, if any.
static const DIScope *blockOf(AllocaInst &slot) {
  const DILocalScope *scope = nullptr;
  if (const DILocalVariable *declared = declarationOf(&slot))
    scope = declared->isArtificial() ? nullptr : declared->getScope();
  else if (slot.getName().starts_with(".compoundliteral"))
    for (const User *user : slot.users())
      if (const DebugLoc &place = cast<llvm::Instruction>(user)->getDebugLoc())
        scope = place->getScope();
  return scope ? dyn_cast<DILexicalBlock>(scope->getNonLexicalBlockFileScope()) : nullptr;
}

namespace {

/// What a function does with the address of a variable. The casts of older versions of Clang change nothing.
struct AddressUses {
  AddressUses(llvm::Value *address, llvm::Type *type) {
    auto isWord = [](llvm::Type *one) { return one->isPointerTy() || one->isIntegerTy(64); };
    for (SmallVector<llvm::Value *> open{address}; !open.empty();)
      for (llvm::Use &use : open.pop_back_val()->uses()) {
        auto *user = cast<llvm::Instruction>(use.getUser());
        bool isAccess = (isa<LoadInst>(user) || (isa<StoreInst>(user) && use.getOperandNo() == 1)) && !user->isAtomic();
        if (isa<BitCastInst>(user))
          open.push_back(user);
        else if (user->isLifetimeStartOrEnd())
          hasLifetimeMarkers |= cast<IntrinsicInst>(user)->getIntrinsicID() == Intrinsic::lifetime_start;
        else if (!isAccess || (getLoadStoreType(user) != type && !(isWord(type) && isWord(getLoadStoreType(user)))))
          needsObject = true;
      }
  }

  bool hasLifetimeMarkers = false, needsObject = false;
};

} // namespace

FunctionTranslator::Local *FunctionTranslator::localAt(llvm::Value *pointer) {
  while (auto *conversion = dyn_cast<BitCastInst>(pointer))
    pointer = conversion->getOperand(0);
  auto *found = locals.find(pointer);
  return found == locals.end() ? nullptr : &found->second;
}

VarId FunctionTranslator::addTemporary(int64_t bytes) {
  constexpr int64_t Alignment = 16;
  VarId variable = whole.addVariable("", nullptr, bytes, Alignment);
  program.variables[variable].function = id;
  return variable;
}

FunctionTranslator::Local &FunctionTranslator::addLocal(llvm::Value *storage, llvm::Type *type, Align alignment) {
  const DILocalVariable *declared = declarationOf(storage);
  bool isShown = declared && isOwn && !declared->isArtificial();
  Local &local = locals[storage];
  local.type = declared ? declared->getType() : nullptr;
  local.in = writer.newRegister();
  local.variable = whole.addVariable(isShown ? declared->getName() : "", local.type,
                                     static_cast<int64_t>(whole.layout.getTypeAllocSize(type)),
                                     static_cast<int64_t>(alignment.value()));
  program.variables[local.variable].function = id;
  if (isShown)
    program.variables[local.variable].range = whole.sources.lineAt(declared->getFile(), declared->getLine());

  AddressUses uses(storage, type);
  local.isInRegister = !uses.needsObject && partsOf(type).size() == 1 && !type->isAggregateType();
  local.hasLifetimeMarkers = uses.hasLifetimeMarkers;
  return local;
}

Register FunctionTranslator::declare(VarId variable, int64_t bytes, ArrayRef<Register> count) {
  return writer.produce(
      {.code = Code::Declare, .from = SmallVector<Register, 2>(count), .constant = variable, .size = bytes});
}

void FunctionTranslator::beginLifetime(const Local &local, AllocaInst &slot) {
  if (local.isInRegister)
    return writer.emit({.code = Code::Forget, .to = local.in});
  bytecode::Instruction made{.code = Code::Declare,
                             .to = local.in,
                             .constant = local.variable,
                             .size = static_cast<int64_t>(whole.layout.getTypeAllocSize(slot.getAllocatedType()))};
  if (slot.isArrayAllocation())
    made.from = {registerOf(slot.getArraySize())};
  writer.emit(std::move(made));
}

/// Clang makes the first variable of a function for its result. It keeps that for a number that several statements
/// return, and for a struct. A struct of the source that each `return` names lives there too.
bool FunctionTranslator::isSlotOfResult(llvm::Value *pointer) {
  if (pointer != &source.front().front() || source.getReturnType()->isVoidTy() || !source.getSubprogram())
    return false;
  auto isReturned = [](const User *user) { return isa<LoadInst>(user) && any_of(user->users(), IsaPred<ReturnInst>); };
  if (!declarationOf(pointer))
    return any_of(pointer->users(), isReturned);
  auto types = source.getSubprogram()->getType()->getTypeArray();
  return types.size() > 0 && types[0] && program.types[whole.types.layoutOf(types[0])].kind != ObjectType::Kind::Scalar;
}

void FunctionTranslator::addLocals() {
  // The callee makes the copy of a struct that is passed in memory.
  for (Argument &argument : source.args()) {
    if (!argument.hasByValAttr())
      continue;
    Local &local = addLocal(&argument, argument.getParamByValType(), argument.getParamAlign().valueOrOne());
    auto bytes = static_cast<int64_t>(whole.layout.getTypeAllocSize(argument.getParamByValType()));
    local.isInRegister = false;
    local.in = declare(local.variable, bytes);
    fillOrCopy(Code::Copy, {local.in, registerOf(&argument), writer.constant(bytes)});
    values[&argument] = {local.in};
  }
  for (BasicBlock &block : source)
    for (llvm::Instruction &instruction : block) {
      auto *slot = dyn_cast<AllocaInst>(&instruction);
      if (!slot)
        continue;
      Local &local = addLocal(slot, slot->getAllocatedType(), slot->getAlign());
      local.isInRegister &= !slot->isArrayAllocation();
      values[slot] = {local.in};
      if (slot->isStaticAlloca() && !local.hasLifetimeMarkers && !isSlotOfResult(slot))
        local.block = blockOf(*slot);
      // The call for the attribute `cleanup` stands outside of the block.
      if (any_of(slot->users(), [&](const User *user) {
            const DebugLoc &place = cast<llvm::Instruction>(user)->getDebugLoc();
            return place && !isNestedIn(place->getScope(), local.block);
          }))
        local.block = nullptr;
      if (local.isInRegister || (slot->isStaticAlloca() && !local.hasLifetimeMarkers))
        beginLifetime(local, *slot);
      else
        writer.emit({.code = Code::Constant, .to = local.in});
    }
}

/// An object is named by its variable and its call, so a call cannot have two blocks from one use of `alloca`.
void FunctionTranslator::allocate(AllocaInst &slot) {
  const Local &local = *localAt(&slot);
  if (slot.isStaticAlloca() || local.isInRegister)
    return;
  Label isFirst = writer.newLabel();
  writer.jumpUnless(writer.compute(Op::NotEqual, whole.types.pointer(), {local.in, writer.constant(0)}), isFirst);
  writer.cutOff("the repeated call of `alloca`");
  writer.place(isFirst);
  beginLifetime(local, slot);
}

void FunctionTranslator::translateLifetimeMarker(IntrinsicInst &mark) {
  llvm::Value *pointer = mark.getArgOperand(mark.arg_size() - 1);
  const Local *local = localAt(pointer);
  if (local && !local->hasLifetimeMarkers)
    return;
  if (mark.getIntrinsicID() == Intrinsic::lifetime_start)
    beginLifetime(*local, *cast<AllocaInst>(pointer->stripPointerCasts()));
  else if (!local || !local->isInRegister)
    writer.emit({.code = Code::Release, .from = {registerOf(pointer)}});
}

/// The arrays of variable length die that stand in the same block of the source as the place where the stack was saved.
void FunctionTranslator::restoreStack(IntrinsicInst &restore) {
  const DIScope *block = nullptr;
  if (auto *saved = dyn_cast<LoadInst>(restore.getArgOperand(0)))
    for (llvm::User *user : saved->getPointerOperand()->users())
      if (auto *saving = dyn_cast<StoreInst>(user); saving && saving->getDebugLoc())
        block = saving->getDebugLoc()->getScope();
  for (auto &[storage, local] : locals)
    if (auto *slot = dyn_cast<AllocaInst>(storage);
        slot && !slot->isStaticAlloca() && slot->getDebugLoc() && slot->getDebugLoc()->getScope() == block) {
      writer.emit({.code = Code::Release, .from = {local.in}});
      writer.emit({.code = Code::Constant, .to = local.in});
    }
}

bool FunctionTranslator::isNestedIn(const DIScope *inner, const DIScope *block) {
  while (block && inner && inner != block)
    inner = inner->getScope();
  return block && inner;
}

/// No instruction says where such a variable begins its life, so it gets its next one as soon as it dies.
void FunctionTranslator::leaveScopes(const DIScope *from, const DIScope *to) {
  if (from == to)
    return;
  for (auto &[storage, local] : locals) {
    if (!isNestedIn(from, local.block) || isNestedIn(to, local.block))
      continue;
    if (!local.isInRegister)
      writer.emit({.code = Code::Release, .from = {local.in}});
    beginLifetime(local, *cast<AllocaInst>(storage));
  }
}

/// Clang does not mark the life of an object that is passed by value, or of a result that is not used. Its memory goes
/// with its destructor.
void FunctionTranslator::endArgument(CallBase &call) {
  StringRef callee = call.getCalledOperand()->getName();
  auto *slot = call.arg_size() == 1 && (callee.ends_with("D1Ev") || callee.ends_with("D2Ev"))
                   ? dyn_cast<AllocaInst>(call.getArgOperand(0)->stripPointerCasts())
                   : nullptr;
  const Local *local = slot && slot->getName().starts_with("agg.tmp") ? localAt(slot) : nullptr;
  if (!local || local->hasLifetimeMarkers)
    return;
  writer.emit({.code = Code::Release, .from = {local->in}});
  beginLifetime(*local, *slot);
}

/// After its body, a destructor destroys the members and then the bases, from the last to the first. Those without a
/// destructor of their own lose their values in that order too.
void FunctionTranslator::endLaterMembers(CallBase &call) {
  StringRef callee = call.getCalledOperand()->getName();
  const DISubprogram *debug = source.getSubprogram();
  const auto *owner = debug ? dyn_cast_or_null<DICompositeType>(debug->getScope()) : nullptr;
  if (!owner || !whole.sources.has(debug->getFile()) || !debug->getName().starts_with("~") ||
      !source.getName().ends_with("D2Ev") || call.arg_empty() ||
      !(callee.ends_with("D1Ev") || callee.ends_with("D2Ev")))
    return;
  // The calls that Clang adds stand at the closing brace, as the return does.
  if (none_of(source, [&](const BasicBlock &block) {
        const DebugLoc &end = block.getTerminator()->getDebugLoc(), &place = call.getDebugLoc();
        return isa<ReturnInst>(block.getTerminator()) && end && place && end.getLine() == place.getLine() &&
               end.getCol() == place.getCol();
      }))
    return;
  APInt offset(64, 0);
  llvm::Value *part = call.getArgOperand(0);
  auto *self = dyn_cast<LoadInst>(part->stripAndAccumulateConstantOffsets(whole.layout, offset, true));
  const DILocalVariable *declared = self ? declarationOf(self->getPointerOperand()) : nullptr;
  if (!declared || !declared->isObjectPointer())
    return;
  auto *path = dyn_cast<GEPOperator>(part);
  bool isMember = path && path->getSourceElementType()->isStructTy();
  auto end = static_cast<int64_t>(source.getParamDereferenceableBytes(0));
  if (std::optional<int64_t> first = DebugTypes::startOfLaterParts(*owner, offset.getSExtValue(), isMember);
      first && *first < end)
    fillOrCopy(Code::Fill, {writer.moved(registerOf(source.getArg(0)), *first), writer.constant(bytecode::NoByte),
                            writer.constant(end - *first)});
}

/// The bytes of an object have no values after its destructor. Those of an empty class may belong to another object.
void FunctionTranslator::endDestroyedObject() {
  const DISubprogram *debug = source.getSubprogram();
  const auto *owner = debug ? dyn_cast_or_null<DICompositeType>(debug->getScope()) : nullptr;
  bool releasesMemory = source.getName().ends_with("D0Ev");
  if (!owner || !debug->getName().starts_with("~") || releasesMemory || !DebugTypes::holdsData(*owner))
    return;
  auto bytes = static_cast<int64_t>(source.getParamDereferenceableBytes(0));
  fillOrCopy(Code::Fill, {registerOf(source.getArg(0)), writer.constant(bytecode::NoByte), writer.constant(bytes)});
}

void FunctionTranslator::releaseLocals() {
  for (const Local &local : reverse(make_second_range(locals)))
    if (!local.isInRegister && !local.hasLifetimeMarkers)
      writer.emit({.code = Code::Release, .from = {local.in}});
}

} // namespace tenon::seq::bitcode
