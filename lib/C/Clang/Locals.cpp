//===- Locals.cpp - Local variables and their lifetimes -------------------===//

#include "FunctionTranslator.h"

#include "llvm/IR/DebugInfo.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Returns the source variable that `storage` holds as a whole, or null.
static const DILocalVariable *declarationOf(llvm::Value *storage) {
  for (const DbgVariableRecord *record : findDVRDeclares(storage))
    if (record->getExpression()->getNumElements() == 0)
      return record->getVariable();
  return nullptr;
}

/// Returns the lexical block in which a variable or a compound literal is declared, or null if that is the function's
/// outermost block.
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

/// How a function uses the address of a variable, looking through the casts that older versions of Clang emit.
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
  VarId variable = translator.addVariable("", nullptr, bytes, Alignment);
  program.variables[variable].function = id;
  return variable;
}

FunctionTranslator::Local &FunctionTranslator::addLocal(llvm::Value *storage, llvm::Type *type, Align alignment) {
  const DILocalVariable *declared = declarationOf(storage);
  bool isShown = declared && isUserCode && !declared->isArtificial();
  Local &local = locals[storage];
  local.type = declared ? declared->getType() : nullptr;
  local.valueOrAddress = writer.newRegister();
  local.variable = translator.addVariable(isShown ? declared->getName() : "", local.type,
                                          static_cast<int64_t>(translator.layout.getTypeAllocSize(type)),
                                          static_cast<int64_t>(alignment.value()));
  program.variables[local.variable].function = id;
  if (isShown)
    program.variables[local.variable].range = translator.sources.startOfLine(declared->getFile(), declared->getLine());

  AddressUses uses(storage, type);
  local.isInRegister = !uses.needsObject && partsOf(type).size() == 1 && !type->isAggregateType();
  local.hasLifetimeMarkers = uses.hasLifetimeMarkers;
  return local;
}

Register FunctionTranslator::emitLocalObject(VarId variable, int64_t bytes, ArrayRef<Register> count) {
  return writer.emitWithResult(
      {.code = Code::Declare, .operands = SmallVector<Register, 2>(count), .constant = variable, .size = bytes});
}

void FunctionTranslator::beginLifetime(const Local &local, AllocaInst &slot) {
  if (local.isInRegister)
    return writer.emit({.code = Code::MakeUninitialized, .destination = local.valueOrAddress});
  bytecode::Instruction made{.code = Code::Declare,
                             .destination = local.valueOrAddress,
                             .constant = local.variable,
                             .size = static_cast<int64_t>(translator.layout.getTypeAllocSize(slot.getAllocatedType()))};
  if (slot.isArrayAllocation())
    made.operands = {registerOf(slot.getArraySize())};
  writer.emit(std::move(made));
}

/// Returns true if a pointer is the `alloca` for the function's return value. Clang emits that `alloca` first, and
/// keeps it if the result is a struct or there are several `return` statements. A struct variable that every `return`
/// names is stored there too.
bool FunctionTranslator::isReturnSlot(llvm::Value *pointer) {
  if (pointer != &source.front().front() || source.getReturnType()->isVoidTy() || !source.getSubprogram())
    return false;
  auto isReturned = [](const User *user) { return isa<LoadInst>(user) && any_of(user->users(), IsaPred<ReturnInst>); };
  if (!declarationOf(pointer))
    return any_of(pointer->users(), isReturned);
  auto types = source.getSubprogram()->getType()->getTypeArray();
  return types.size() > 0 && types[0] &&
         program.types[translator.types.layoutOf(types[0])].kind != ObjectType::Kind::Scalar;
}

void FunctionTranslator::addLocals() {
  // Copy each `byval` argument, since the callee is responsible for that copy.
  for (Argument &argument : source.args()) {
    if (!argument.hasByValAttr())
      continue;
    Local &local = addLocal(&argument, argument.getParamByValType(), argument.getParamAlign().valueOrOne());
    auto bytes = static_cast<int64_t>(translator.layout.getTypeAllocSize(argument.getParamByValType()));
    local.isInRegister = false;
    local.valueOrAddress = emitLocalObject(local.variable, bytes);
    fillOrCopy(Code::Copy, {local.valueOrAddress, registerOf(&argument), writer.emitConstant(bytes)});
    registersOfValue[&argument] = {local.valueOrAddress};
  }
  for (BasicBlock &block : source)
    for (llvm::Instruction &instruction : block) {
      auto *slot = dyn_cast<AllocaInst>(&instruction);
      if (!slot)
        continue;
      Local &local = addLocal(slot, slot->getAllocatedType(), slot->getAlign());
      local.isInRegister &= !slot->isArrayAllocation();
      registersOfValue[slot] = {local.valueOrAddress};
      if (slot->isStaticAlloca() && !local.hasLifetimeMarkers && !isReturnSlot(slot))
        local.lifetimeScope = blockOf(*slot);
      // Do not tie a variable to its block if it is used outside, as by the call for the `cleanup` attribute.
      if (any_of(slot->users(), [&](const User *user) {
            const DebugLoc &place = cast<llvm::Instruction>(user)->getDebugLoc();
            return place && !isNestedIn(place->getScope(), local.lifetimeScope);
          }))
        local.lifetimeScope = nullptr;
      if (local.isInRegister || (slot->isStaticAlloca() && !local.hasLifetimeMarkers))
        beginLifetime(local, *slot);
      else
        writer.emit({.code = Code::Constant, .destination = local.valueOrAddress});
    }
}

/// Translates a dynamic `alloca`. The search identifies a local object by its variable and call depth, so a second live
/// block from the same `alloca` in one call is unsupported.
void FunctionTranslator::translateAlloca(AllocaInst &slot) {
  const Local &local = *localAt(&slot);
  if (slot.isStaticAlloca() || local.isInRegister)
    return;
  Label isFirst = writer.newLabel();
  writer.jumpUnless(writer.emitOperator(Op::NotEqual, translator.types.genericPointerType(),
                                        {local.valueOrAddress, writer.emitConstant(0)}),
                    isFirst);
  writer.emitUnsupported("the repeated call of `alloca`");
  writer.placeLabel(isFirst);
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
    writer.emit({.code = Code::Release, .operands = {registerOf(pointer)}});
}

/// Translates `llvm.stackrestore`, by releasing the variable-length arrays of the source block that has the matching
/// `llvm.stacksave`.
void FunctionTranslator::restoreStack(IntrinsicInst &restore) {
  const DIScope *block = nullptr;
  if (auto *saved = dyn_cast<LoadInst>(restore.getArgOperand(0)))
    for (llvm::User *user : saved->getPointerOperand()->users())
      if (auto *saving = dyn_cast<StoreInst>(user); saving && saving->getDebugLoc())
        block = saving->getDebugLoc()->getScope();
  for (auto &[storage, local] : locals)
    if (auto *slot = dyn_cast<AllocaInst>(storage);
        slot && !slot->isStaticAlloca() && slot->getDebugLoc() && slot->getDebugLoc()->getScope() == block) {
      writer.emit({.code = Code::Release, .operands = {local.valueOrAddress}});
      writer.emit({.code = Code::Constant, .destination = local.valueOrAddress});
    }
}

bool FunctionTranslator::isNestedIn(const DIScope *inner, const DIScope *block) {
  while (block && inner && inner != block)
    inner = inner->getScope();
  return block && inner;
}

/// Ends the lifetimes of the locals without lifetime intrinsics whose blocks are left. Each is recreated at once,
/// uninitialized, since no instruction marks where its next lifetime starts.
void FunctionTranslator::leaveScopes(const DIScope *from, const DIScope *to) {
  if (from == to)
    return;
  for (auto &[storage, local] : locals) {
    if (!isNestedIn(from, local.lifetimeScope) || isNestedIn(to, local.lifetimeScope))
      continue;
    if (!local.isInRegister)
      writer.emit({.code = Code::Release, .operands = {local.valueOrAddress}});
    beginLifetime(local, *cast<AllocaInst>(storage));
  }
}

/// Ends the lifetime of a temporary at its destructor call. Clang emits no lifetime markers for by-value arguments or
/// unused results.
void FunctionTranslator::endTemporaryLifetime(CallBase &call) {
  StringRef callee = call.getCalledOperand()->getName();
  auto *slot = call.arg_size() == 1 && (callee.ends_with("D1Ev") || callee.ends_with("D2Ev"))
                   ? dyn_cast<AllocaInst>(call.getArgOperand(0)->stripPointerCasts())
                   : nullptr;
  const Local *local = slot && slot->getName().starts_with("agg.tmp") ? localAt(slot) : nullptr;
  if (!local || local->hasLifetimeMarkers)
    return;
  writer.emit({.code = Code::Release, .operands = {local->valueOrAddress}});
  beginLifetime(*local, *slot);
}

/// If `call` destroys a member or base within a destructor, makes all members declared after that one uninitialized.
/// Members are destroyed in reverse order, so these are already dead, even if they have no destructor.
void FunctionTranslator::invalidateLaterMembers(CallBase &call) {
  StringRef callee = call.getCalledOperand()->getName();
  const DISubprogram *debug = source.getSubprogram();
  const auto *owner = debug ? dyn_cast_or_null<DICompositeType>(debug->getScope()) : nullptr;
  if (!owner || !translator.sources.has(debug->getFile()) || !debug->getName().starts_with("~") ||
      !source.getName().ends_with("D2Ev") || call.arg_empty() ||
      !(callee.ends_with("D1Ev") || callee.ends_with("D2Ev")))
    return;
  // Continue only for a destructor call that Clang has generated. Such a call has the same source location as the
  // function's return: the closing brace.
  if (none_of(source, [&](const BasicBlock &block) {
        const DebugLoc &end = block.getTerminator()->getDebugLoc(), &place = call.getDebugLoc();
        return isa<ReturnInst>(block.getTerminator()) && end && place && end.getLine() == place.getLine() &&
               end.getCol() == place.getCol();
      }))
    return;
  APInt offset(64, 0);
  llvm::Value *part = call.getArgOperand(0);
  auto *self = dyn_cast<LoadInst>(part->stripAndAccumulateConstantOffsets(translator.layout, offset, true));
  const DILocalVariable *declared = self ? declarationOf(self->getPointerOperand()) : nullptr;
  if (!declared || !declared->isObjectPointer())
    return;
  auto *path = dyn_cast<GEPOperator>(part);
  bool isMember = path && path->getSourceElementType()->isStructTy();
  auto end = static_cast<int64_t>(source.getParamDereferenceableBytes(0));
  if (std::optional<int64_t> first = DebugTypes::offsetOfLaterMembers(*owner, offset.getSExtValue(), isMember);
      first && *first < end)
    fillOrCopy(Code::Fill, {writer.emitPointerOffset(registerOf(source.getArg(0)), *first),
                            writer.emitConstant(bytecode::UninitializedByte), writer.emitConstant(end - *first)});
}

/// Makes an object uninitialized at the end of its destructor. An empty class is skipped, since its byte may belong to
/// another object.
void FunctionTranslator::invalidateDestroyedObject() {
  const DISubprogram *debug = source.getSubprogram();
  const auto *owner = debug ? dyn_cast_or_null<DICompositeType>(debug->getScope()) : nullptr;
  bool releasesMemory = source.getName().ends_with("D0Ev");
  if (!owner || !debug->getName().starts_with("~") || releasesMemory || !DebugTypes::hasDataOrVtable(*owner))
    return;
  auto bytes = static_cast<int64_t>(source.getParamDereferenceableBytes(0));
  fillOrCopy(Code::Fill, {registerOf(source.getArg(0)), writer.emitConstant(bytecode::UninitializedByte),
                          writer.emitConstant(bytes)});
}

void FunctionTranslator::releaseLocals() {
  for (const Local &local : reverse(make_second_range(locals)))
    if (!local.isInRegister && !local.hasLifetimeMarkers)
      writer.emit({.code = Code::Release, .operands = {local.valueOrAddress}});
}

} // namespace tenon::seq::bitcode
