//===- Exceptions.cpp - Throwing and catching -----------------------------===//
//
// This follows the Itanium C++ ABI, "Exception Handling". Tenon's library stores the exception in flight. It first
// checks that some handler catches the exception, since no destructor runs otherwise. Then the interpreter unwinds to
// the next landing pad, whose code asks the library which of the pad's clauses matches.
//
//===----------------------------------------------------------------------===//

#include "FunctionTranslator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// Emits the Catch instructions of an `invoke`. They must directly follow the call instruction. No `phi` moves are
/// needed, since a landing pad has none in unoptimized code.
void FunctionTranslator::emitCatchInstructions(CallBase &call) {
  auto *invoke = dyn_cast<InvokeInst>(&call);
  if (!invoke)
    return;
  const LandingPadInst &pad = *invoke->getLandingPadInst();
  Label target = labels.lookup(invoke->getUnwindDest());
  if (pad.getNumClauses() == 0)
    writer.emit({.code = Code::Catch, .target = target});
  for (unsigned i = 0; i < pad.getNumClauses(); ++i)
    writer.emit({.code = Code::Catch,
                 .target = target,
                 .constant = pad.isFilter(i) ? -1 : exceptionSelectorOf(pad.getClause(i))});
}

/// Emits the stack unwinding for an exception that a library function has just raised. The unwinding is done by calling
/// a helper function, because a Catch instruction must follow a call.
void FunctionTranslator::emitUnwindAfterThrow(CallBase &call) {
  writer.callLibrary("__find_handler", {}, /*isUsed=*/false);
  emitCatchInstructions(call);
  writer.emitWithResult({.code = Code::Call, .isResultUnused = true, .constant = translator.unwindHelperFunction()});
  emitCatchInstructions(call);
}

/// Returns the landing pad selector that identifies a `type_info` object, which is never 0. Returns -1 for NULL, which
/// means `catch (...)`.
int64_t FunctionTranslator::exceptionSelectorOf(llvm::Value *type) {
  bytecode::Value description = translator.valueOf(cast<Constant>(type));
  return description.isAddress() ? int64_t{description.object()} : -1;
}

void FunctionTranslator::translateLandingPad(LandingPadInst &pad) {
  Register selector = writer.emitConstant(0);
  Label end = writer.newLabel();
  for (unsigned i = 0; i < pad.getNumClauses(); ++i) {
    if (pad.isFilter(i)) {
      writer.emitUnsupported("the dynamic specification of exceptions");
      break;
    }
    Label next = writer.newLabel();
    writer.jumpUnless(writer.callLibrary("__is_caught_as", operandOf(pad.getClause(i))).valueRegister, next);
    writer.move(selector, writer.emitConstant(exceptionSelectorOf(pad.getClause(i))));
    writer.emit({.code = Code::Jump, .target = end});
    writer.placeLabel(next);
  }
  writer.placeLabel(end);
  bindValueToRegisters(&pad, {writer.callLibrary("__land", {}).valueRegister, selector});
}

void FunctionTranslator::translateResume(ResumeInst &resumption) {
  writer.callLibrary("__resume", {{registersOf(resumption.getValue()).front(), translator.types.genericPointerType()}});
  writer.emit({.code = Code::Unwind});
}

} // namespace tenon::seq::bitcode
