//===- SanitizerChecks.cpp - The checks that Clang inserts ----------------===//

#include "SanitizerChecks.h"

#include "llvm/IR/Constants.h"
#include "llvm/IR/IntrinsicInst.h"
#include "llvm/IR/Operator.h"
#include "llvm/IR/ValueHandle.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// The sanitizer runtime's codes for why a pointer is checked.
enum class PointerUse : uint8_t { Load = 0, Store = 1, DowncastOfPointer = 6, DowncastOfReference = 7 };

/// Replaces an overflow intrinsic, whose overflow flag is no longer used, with the plain signed operation.
static void replaceWithPlainOperation(WithOverflowInst &checked) {
  auto *plain =
      BinaryOperator::CreateNSW(checked.getBinaryOp(), checked.getLHS(), checked.getRHS(), "", checked.getIterator());
  plain->setDebugLoc(checked.getDebugLoc());
  for (User *result : make_early_inc_range(checked.users())) {
    result->replaceAllUsesWith(plain);
    cast<Instruction>(result)->eraseFromParent();
  }
  checked.eraseFromParent();
}

/// Erases a sanitizer instruction that has no uses left, and then its operands if they become unused too.
static void removeIfUnused(Value *value) {
  auto *instruction = dyn_cast_or_null<Instruction>(value);
  if (!instruction || !instruction->use_empty() ||
      !(instruction->hasMetadata(LLVMContext::MD_nosanitize) || instruction->getType()->isIntegerTy(1)) ||
      isa<CallBase>(instruction))
    return;
  SmallVector<WeakVH, 2> operands(instruction->operand_values());
  auto *flag = dyn_cast<ExtractValueInst>(instruction);
  auto *checked = flag ? dyn_cast<WithOverflowInst>(flag->getAggregateOperand()) : nullptr;
  instruction->eraseFromParent();
  if (checked)
    return replaceWithPlainOperation(*checked);
  for_each(operands, removeIfUnused);
}

static void makeUnconditional(BranchInst &branch) {
  Value *test = branch.getCondition();
  BranchInst::Create(branch.getSuccessor(0), branch.getIterator())->setDebugLoc(branch.getDebugLoc());
  branch.eraseFromParent();
  removeIfUnused(test);
}

static void insertCallBefore(Instruction &next, const Twine &name, ArrayRef<Value *> arguments, DebugLoc place) {
  auto types = to_vector(map_range(arguments, std::mem_fn(&Value::getType)));
  auto *type = FunctionType::get(Type::getVoidTy(next.getContext()), types, /*isVarArg=*/false);
  CallInst::Create(next.getModule()->getOrInsertFunction(name.str(), type), arguments, "", next.getIterator())
      ->setDebugLoc(std::move(place));
}

/// Returns a field of the static data, such as the source location or the type, that a UBSan handler call gets as its
/// first argument.
static Constant *handlerDataField(CallBase &report, unsigned position) {
  auto *data = cast<GlobalVariable>(report.getArgOperand(0)->stripPointerCasts());
  return data->getInitializer()->getAggregateElement(position);
}

/// Returns the checked pointer, which the handler receives as an integer.
static Value *checkedPointerOf(CallBase &report) {
  if (auto *conversion = dyn_cast<PtrToIntOperator>(report.getArgOperand(1)))
    return conversion->getPointerOperand();
  return ConstantExpr::getIntToPtr(cast<Constant>(report.getArgOperand(1)),
                                   PointerType::getUnqual(report.getContext()));
}

/// Returns true if this is the `type_info` symbol of a libstdc++ class, whose model may have no vtable.
static bool isLibstdcxxTypeInfo(StringRef symbol) {
  return any_of(std::array{"_ZTIS", "_ZTINS", "_ZTIN9__gnu_cxx", "_ZTIN11__gnu_debug"},
                [&](StringRef start) { return symbol.starts_with(start); });
}

/// Adds the `__ubsan_expect_…` call that replaces a pointer check, if one is needed.
static void insertPointerCheckCall(StringRef kind, CallBase &report, BranchInst &branch) {
  auto expect = [&](StringRef name, ArrayRef<Value *> arguments) {
    insertCallBefore(branch, name, arguments, report.getDebugLoc());
  };
  auto number = [&](uint64_t value) { return ConstantInt::get(Type::getInt64Ty(report.getContext()), value); };
  auto fieldOf = [&](unsigned position) {
    return cast<ConstantInt>(handlerDataField(report, position))->getZExtValue();
  };
  auto *comparison = dyn_cast<ICmpInst>(branch.getCondition());
  if (kind == "nonnull_arg")
    return expect(CheckPointerName, {comparison->getOperand(0), number(1), number(true), number(false)});
  Value *pointer = checkedPointerOf(report);
  if (kind == "function_type_mismatch")
    return expect(CheckFunctionTypeName,
                  {pointer, number(cast<ConstantInt>(comparison->getOperand(1))->getZExtValue())});
  auto use = static_cast<PointerUse>(fieldOf(3));
  if (kind == "dynamic_type_cache_miss") {
    if (use == PointerUse::DowncastOfPointer || use == PointerUse::DowncastOfReference)
      expect(CheckDowncastName, {pointer, handlerDataField(report, 2)});
    else if (!isLibstdcxxTypeInfo(handlerDataField(report, 2)->stripPointerCasts()->getName()))
      expect(CheckDynamicTypeName, {pointer, handlerDataField(report, 2)});
    return;
  }
  bool isAccess = use == PointerUse::Load || use == PointerUse::Store;
  bool testsOnlyAlignment = comparison && !comparison->getOperand(0)->getType()->isPointerTy();
  // Skip a member access, since the member is aligned if its struct is, which was already checked.
  auto *member = dyn_cast<GEPOperator>(pointer);
  if (!isAccess || !member || !member->getSourceElementType()->isStructTy() || member->getNumIndices() < 2)
    expect(CheckPointerName,
           {pointer, number(uint64_t(1) << fieldOf(2)), number(!testsOnlyAlignment), number(isAccess)});
}

/// Rewrites one sanitizer check. `report` is the call of the UBSan handler. Its block has a single predecessor, which
/// branches there if the check fails.
static void rewriteSanitizerCheck(StringRef kind, CallBase &report) {
  BasicBlock &block = *report.getParent();
  auto &branch = *cast<BranchInst>(block.getSinglePredecessor()->getTerminator());
  bool isOfPointer = is_contained({"type_mismatch_v1", "dynamic_type_cache_miss", "function_type_mismatch"}, kind) ||
                     (kind == "nonnull_arg" && isa<ICmpInst>(branch.getCondition()));
  if (isOfPointer)
    insertPointerCheckCall(kind, report, branch);
  DebugLoc place = report.getDebugLoc();
  while (block.size() > 1)
    block.getTerminator()->getPrevNode()->eraseFromParent();
  if (!isOfPointer && !kind.ends_with("_overflow"))
    return insertCallBefore(*block.getTerminator(), "__ubsan_report_" + kind, {}, place);
  makeUnconditional(branch);
  block.eraseFromParent();
}

/// Returns true if a branch only jumps over a sanitizer check, as Clang does for a null pointer or a function without a
/// type hash.
static bool skipsCheck(const BranchInst &branch) {
  if (!branch.isConditional() || !branch.hasMetadata(LLVMContext::MD_nosanitize))
    return false;
  SmallPtrSet<const BasicBlock *, 4> seen;
  auto isOfCheck = [](const Instruction &one) {
    const auto *call = dyn_cast<CallInst>(&one);
    return isa<BranchInst>(one) || (call && call->getCalledOperand()->getName().starts_with("__ubsan_expect_"));
  };
  const BasicBlock *block = branch.getSuccessor(0), *end = branch.getSuccessor(1);
  for (; block && block != end && all_of(*block, isOfCheck) && seen.insert(block).second;)
    block = cast<BranchInst>(block->getTerminator())->getSuccessor(0);
  return block == end && end->phis().empty();
}

void simplifySanitizerChecks(Module &module) {
  SmallVector<llvm::Function *> handlers;
  for (llvm::Function &function : module)
    if (function.isDeclaration() && function.getName().starts_with("__ubsan_handle_"))
      handlers.push_back(&function);
  for (llvm::Function *handler : handlers)
    for (User *report : make_early_inc_range(handler->users()))
      rewriteSanitizerCheck(handler->getName().split("_handle_").second, *cast<CallBase>(report));
  for (llvm::Function &function : module)
    for (BasicBlock &block : reverse(function))
      if (auto *branch = dyn_cast<BranchInst>(block.getTerminator()); branch && skipsCheck(*branch))
        makeUnconditional(*branch);
}

int64_t typeHashOf(const llvm::Function &function) {
  const MDNode *signature = function.getMetadata(LLVMContext::MD_func_sanitize);
  auto *hash = signature ? mdconst::dyn_extract<ConstantInt>(signature->getOperand(1)) : nullptr;
  return hash ? static_cast<int64_t>(hash->getZExtValue()) : 0;
}

} // namespace tenon::seq::bitcode
