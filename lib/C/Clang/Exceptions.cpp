//===- Exceptions.cpp - Throwing and catching -----------------------------===//
//
// This follows the Itanium C++ ABI, "Exception Handling". The library keeps the exception that is in flight, and first
// looks for a handler, since no destructor runs without one. Then the machine finds the next landing pad, and the pad
// asks the library which of its clauses fits.
//
//===----------------------------------------------------------------------===//

#include "FunctionTranslator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// This has to follow the instruction that makes the call. A landing pad has no `phi` in code that is not optimized.
void FunctionTranslator::addHandler(CallBase &call) {
  auto *invoke = dyn_cast<InvokeInst>(&call);
  if (!invoke)
    return;
  const LandingPadInst &pad = *invoke->getLandingPadInst();
  Label target = labels.lookup(invoke->getUnwindDest());
  if (pad.getNumClauses() == 0)
    writer.emit({.code = Code::Catch, .target = target});
  for (unsigned i = 0; i < pad.getNumClauses(); ++i)
    writer.emit(
        {.code = Code::Catch, .target = target, .constant = pad.isFilter(i) ? -1 : selectorOf(pad.getClause(i))});
}

/// The library has just put an exception in flight. It throws from a call of its own, so that a handler may follow.
void FunctionTranslator::throwFrom(CallBase &call) {
  writer.callLibrary("__find_handler", {}, /*isUsed=*/false);
  addHandler(call);
  writer.produce({.code = Code::Call, .isDiscarded = true, .constant = whole.unwinder()});
  addHandler(call);
}

/// A number for the description of a type, which is not 0. NULL stands for any type.
int64_t FunctionTranslator::selectorOf(llvm::Value *type) {
  bytecode::Value description = whole.valueOf(cast<Constant>(type));
  return description.isAddress() ? int64_t{description.object()} : -1;
}

void FunctionTranslator::land(LandingPadInst &pad) {
  Register selector = writer.constant(0);
  Label end = writer.newLabel();
  for (unsigned i = 0; i < pad.getNumClauses(); ++i) {
    if (pad.isFilter(i)) {
      writer.cutOff("the dynamic specification of exceptions");
      break;
    }
    Label next = writer.newLabel();
    writer.jumpUnless(writer.callLibrary("__is_caught_as", operandOf(pad.getClause(i))).in, next);
    writer.move(selector, writer.constant(selectorOf(pad.getClause(i))));
    writer.emit({.code = Code::Jump, .target = end});
    writer.place(next);
  }
  writer.place(end);
  define(&pad, {writer.callLibrary("__land", {}).in, selector});
}

void FunctionTranslator::resume(ResumeInst &resumption) {
  writer.callLibrary("__resume", {{registersOf(resumption.getValue()).front(), whole.types.pointer()}});
  writer.emit({.code = Code::Unwind});
}

} // namespace tenon::seq::bitcode
