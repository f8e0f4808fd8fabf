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

/// Emits the Catch instructions of an `invoke`, which must directly follow its call. In unoptimized code, a landing pad
/// has no `phi`.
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

/// Emits the unwinding for an exception that the library has just raised. It uses a separate call, so that a Catch can
/// follow.
void FunctionTranslator::throwFrom(CallBase &call) {
  writer.callLibrary("__find_handler", {}, /*isUsed=*/false);
  addHandler(call);
  writer.emitWithResult({.code = Code::Call, .isDiscarded = true, .constant = translator.unwinder()});
  addHandler(call);
}

/// Returns the nonzero selector for a `type_info` object, or -1 for NULL, which matches any type.
int64_t FunctionTranslator::selectorOf(llvm::Value *type) {
  bytecode::Value description = translator.valueOf(cast<Constant>(type));
  return description.isAddress() ? int64_t{description.object()} : -1;
}

void FunctionTranslator::translateLandingPad(LandingPadInst &pad) {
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
  writer.callLibrary("__resume", {{registersOf(resumption.getValue()).front(), translator.types.pointer()}});
  writer.emit({.code = Code::Unwind});
}

} // namespace tenon::seq::bitcode
