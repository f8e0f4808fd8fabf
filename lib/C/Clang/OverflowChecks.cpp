//===- OverflowChecks.cpp - Signed arithmetic that Clang must not fold ----===//

#include "OverflowChecks.h"

#include "llvm/IR/IntrinsicInst.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Only the result of the operation is still used.
static void makePlain(WithOverflowInst &checked) {
  auto *plain =
      BinaryOperator::CreateNSW(checked.getBinaryOp(), checked.getLHS(), checked.getRHS(), "", checked.getIterator());
  plain->setDebugLoc(checked.getDebugLoc());
  for (User *result : make_early_inc_range(checked.users())) {
    result->replaceAllUsesWith(plain);
    cast<Instruction>(result)->eraseFromParent();
  }
  checked.eraseFromParent();
}

static void removeTest(Value *test) {
  auto *instruction = dyn_cast<Instruction>(test);
  if (!instruction || !instruction->use_empty() || !instruction->getType()->isIntegerTy(1))
    return;
  SmallVector<Value *, 2> operands(instruction->operand_values());
  instruction->eraseFromParent();
  if (auto *checked = dyn_cast<WithOverflowInst>(operands.front()))
    return makePlain(*checked);
  for_each(operands, removeTest);
}

/// The block reports an overflow, and a branch leads there unless its test holds.
static void removeCheck(BasicBlock &report) {
  auto *branch = cast<BranchInst>(report.getSinglePredecessor()->getTerminator());
  Value *test = branch->getCondition();
  BranchInst::Create(branch->getSuccessor(0), branch->getIterator())->setDebugLoc(branch->getDebugLoc());
  branch->eraseFromParent();
  report.eraseFromParent();
  removeTest(test);
}

void removeOverflowChecks(Module &module) {
  for (StringRef operation : {"add", "sub", "mul", "negate", "divrem"})
    if (llvm::Function *handler = module.getFunction(("__ubsan_handle_" + operation + "_overflow_minimal").str()))
      for (User *call : make_early_inc_range(handler->users()))
        removeCheck(*cast<Instruction>(call)->getParent());
}

} // namespace tenon::seq::bitcode
