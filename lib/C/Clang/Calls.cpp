//===- Calls.cpp - Calls of the program and of the library ----------------===//

#include "Externals.h"
#include "FunctionTranslator.h"
#include "SanitizerChecks.h"

#include "tenon/C/Machine/Machine.h"
#include "tenon/C/Read/ProgramEnds.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/IR/InlineAsm.h"

using namespace llvm;

namespace tenon::seq::bitcode {

SmallVector<Operand, 4> FunctionTranslator::argumentsOf(CallBase &call, size_t first, size_t end) {
  SmallVector<Operand, 4> arguments;
  for (size_t i = first; i < end; ++i) {
    llvm::Value *argument = call.getArgOperand(i);
    if (partlyInitializedValues.contains(argument))
      arguments.push_back(operandOf(argument));
    else if (isUserCode && argument->getType()->isPointerTy())
      arguments.push_back({emitPointerArgument(call, i), typeOf(argument)});
    else
      for (auto [part, in] : zip(partsOf(argument->getType()), registersOf(argument)))
        arguments.push_back({in, part.type});
  }
  return arguments;
}

/// Stores the arguments from `first` on in a new object, laid out like the x86-64 stack. The caller must release that
/// object.
Register FunctionTranslator::packVariadicArguments(CallBase &call, size_t first) {
  SmallVector<int64_t> offsets, sizes;
  uint64_t end = 0;
  for (size_t i = first; i < call.arg_size(); ++i) {
    llvm::Type *type = call.isByValArgument(i) ? call.getParamByValType(i) : call.getArgOperand(i)->getType();
    end = alignTo(end, std::max(translator.layout.getABITypeAlign(type), Align(8)));
    offsets.push_back(static_cast<int64_t>(end));
    end += sizes.emplace_back(translator.layout.getTypeAllocSize(type));
  }
  auto bytes = static_cast<int64_t>(alignTo(end, 8));
  Register area = emitLocalObject(addTemporary(bytes), bytes);
  for (size_t i = first; i < call.arg_size(); ++i) {
    llvm::Value *argument = call.getArgOperand(i);
    Register slot = writer.emitPointerOffset(area, offsets[i - first]);
    if (call.isByValArgument(i))
      fillOrCopy(Code::Copy, {slot, registerOf(argument), writer.emitConstant(sizes[i - first])});
    else
      for (auto [part, value] : zip(partsOf(argument->getType()), registersOf(argument)))
        writer.store(slot, part, value);
  }
  return area;
}

/// Loads a call result that needs several registers from the thread-local result slots. Clears the slots, so that stale
/// values do not make equal states differ.
void FunctionTranslator::loadMultiPartResult(CallBase &call) {
  Registers results;
  for (auto [i, part] : enumerate(partsOf(call.getType()))) {
    RegisterPart slot{part.type, 16 * static_cast<int64_t>(i)};
    results.push_back(writer.load(emitResultSlotsAddress(), slot, CodeWriter::RequiredInitialization::None));
    writer.store(emitResultSlotsAddress(), slot, writer.emitConstant(0));
  }
  bindValueToRegisters(&call, results);
}

void FunctionTranslator::bindCallResult(CallBase &call, Operand result) {
  if (size_t parts = partsOf(call.getType()).size(); parts > 1)
    loadMultiPartResult(call);
  else if (parts == 1 && !call.use_empty())
    bindValueToRegisters(&call, writer.convert(result, typeOf(&call)));
}

static std::string describeSignatureMismatch(StringRef symbol) {
  return "a call of `" + demangledName(symbol) + "` with the wrong types";
}

/// Returns true if the signatures of a call and its callee differ at most in scalar types, which the interpreter checks
/// at run time. Mismatched structs, vectors or variadic arguments are not supported.
static bool differsOnlyInScalars(const CallBase &call, const llvm::Function &callee) {
  auto areAlike = [](llvm::Type *one, llvm::Type *other) {
    auto isScalar = [](llvm::Type *type) { return type->isIntOrPtrTy() || type->isFloatingPointTy(); };
    return one == other || (isScalar(one) && isScalar(other));
  };
  const DataLayout &layout = callee.getParent()->getDataLayout();
  auto passingOf = [&](AttributeSet attributes) {
    llvm::Type *copied = attributes.getByValType();
    return std::pair(copied ? layout.getTypeAllocSize(copied).getFixedValue() : 0,
                     attributes.hasAttribute(Attribute::StructRet));
  };
  llvm::FunctionType *type = call.getFunctionType();
  if ((callee.isVarArg() || type->getNumParams() < call.arg_size()) && type != callee.getFunctionType())
    return false;
  for (unsigned i = 0; i < std::min<size_t>(type->getNumParams(), callee.arg_size()); ++i)
    if (!areAlike(type->getParamType(i), callee.getArg(i)->getType()) ||
        passingOf(call.getAttributes().getParamAttrs(i)) != passingOf(callee.getAttributes().getParamAttrs(i)))
      return false;
  return call.use_empty() || areAlike(call.getType(), callee.getReturnType());
}

/// Returns false only if the callee has `std::memory_order` parameters, and this call passes `memory_order_seq_cst` for
/// all of them.
static bool mayPassWeakMemoryOrder(const CallBase &call, const llvm::Function &callee) {
  size_t orders = std::min<size_t>(countMemoryOrderParameters(callee), call.arg_size());
  return orders == 0 || any_of(drop_begin(call.args(), call.arg_size() - orders), [](const llvm::Use &argument) {
           const auto *order = dyn_cast<ConstantInt>(argument);
           return !order || !order->equalsInt(static_cast<uint64_t>(AtomicOrderingCABI::seq_cst));
         });
}

/// Emits a call of a defined function, or an indirect call if `callee` is null. The machine checks a call whose type
/// differs from its callee's.
void FunctionTranslator::callDefinedOrIndirect(CallBase &call, llvm::Function *callee) {
  if (callee && !differsOnlyInScalars(call, *callee))
    writer.emitUnsupported(describeSignatureMismatch(callee->getName()));
  bool isDirect = callee && callee->getFunctionType() == call.getFunctionType();
  RegisterParts result = partsOf(call.getType());
  bytecode::Instruction made{.code = isDirect ? Code::Call : Code::CallIndirect,
                             .isResultUnused = call.use_empty() || result.size() != 1,
                             .type = result.size() == 1 ? result.front().type : ScalarType()};
  size_t named = call.getFunctionType()->getNumParams();
  SmallVector<Operand, 4> arguments = argumentsOf(call, 0, named);
  Register area =
      named < call.arg_size() || (isDirect && callee->isVarArg()) ? packVariadicArguments(call, named) : None;
  if (area != None)
    arguments.push_back({area, translator.types.genericPointerType()});
  if (isDirect) {
    made.constant = translator.functionFor(callee);
    if (program.functions[made.constant].forwardsMemoryOrder && !program.functions[id].ignoresWeakOrders &&
        mayPassWeakMemoryOrder(call, *callee))
      made.order = bytecode::MemoryOrder::Relaxed;
  } else {
    made.operands.push_back(registerOf(call.getCalledOperand()));
    made.constant = std::ssize(translator.code.signatures);
    append_range(translator.code.signatures.emplace_back(), map_range(arguments, std::mem_fn(&Operand::type)));
  }
  append_range(made.operands, map_range(arguments, std::mem_fn(&Operand::valueRegister)));
  Operand given{writer.emitWithResult(made), made.type};
  emitCatchInstructions(call);
  if (area != None)
    writer.emit({.code = Code::Release, .operands = {area}});
  bindCallResult(call, given);
}

static std::optional<StringRef> stringLiteralAt(llvm::Value *pointer) {
  auto *global = dyn_cast<GlobalVariable>(pointer->stripPointerCasts());
  auto *text = global && global->isConstant() && global->hasDefinitiveInitializer()
                   ? dyn_cast<ConstantDataArray>(global->getInitializer())
                   : nullptr;
  return text && text->isCString() ? std::optional(text->getAsCString()) : std::nullopt;
}

/// Returns true if a library call must compute its result. A function such as `scanf` must do so even if the result is
/// unused, so that the read can fail, unless the user allows unchecked input.
bool FunctionTranslator::needsResult(CallBase &call, StringRef function) const {
  return !call.use_empty() ||
         (readsStandardInput(function) && !program.isWarningAllowed(Warning::UncheckedInput, writer.range));
}

/// Emits a call of the `printf` or `scanf` family. `first` is 1 if the call has a leading stream, which `arguments`
/// omits. A literal format becomes a specialized function, so that values which are only printed are not stored.
void FunctionTranslator::callPrintfOrScanf(CallBase &call, StringRef name, size_t first,
                                           SmallVector<Operand, 4> arguments) {
  size_t position = first + formatArgumentIndex(name);
  if (call.arg_size() <= position)
    return writer.emitUnsupported("the call of `" + name + "` without a format");
  auto given = to_vector(map_range(drop_begin(arguments, position - first + 1), std::mem_fn(&Operand::type)));
  std::optional<StringRef> format = stringLiteralAt(call.getArgOperand(position));
  bool isUsed = needsResult(call, name), mayTruncate = program.isWarningAllowed(Warning::FormatMismatch, writer.range);
  if (auto callee =
          format ? translator.library.linkFormatFunction(name, *format, given, isUsed, mayTruncate) : std::nullopt)
    return bindCallResult(call, writer.call(*callee, arguments, isUsed));
  if (name.ends_with("scanf"))
    return writer.emitUnsupported("the format of `" + name + "`");
  arguments.resize(position - first + 1);
  Register area = packVariadicArguments(call, position + 1);
  arguments.push_back({area, translator.types.genericPointerType()});
  Operand result = writer.callLibrary(("__any_" + name).str(), arguments, isUsed);
  writer.emit({.code = Code::Release, .operands = {area}});
  bindCallResult(call, result);
}

/// Translates assumptions, assertions and inputs, and returns whether the call is one of these.
bool FunctionTranslator::callVerifierFunction(CallBase &call, StringRef name) {
  if (std::optional<Code> claim = assertOrAssumeCodeOf(name); claim && call.arg_size() > 0) {
    writer.emit(
        {.code = *claim, .operands = {writer.convert(operandOf(call.getArgOperand(0)), ScalarType::boolean())}});
    bindCallResult(call, {writer.emitConstant(0), ScalarType::integer()});
    return true;
  }
  std::optional<ScalarType> named = typeOfInputFunction(name);
  if (!named && !isModelled(call.getCalledOperand()->getName()) &&
      program.isWarningAllowed(Warning::MissingBody, writer.range)) {
    if (call.use_empty())
      return true;
    named = ScalarType::truthValue();
  }
  if (!named || !call.getType()->isIntegerTy() || partsOf(call.getType()).size() != 1)
    return false;
  // Without a prototype, the call returns `int`, so take the range of values from the function's name.
  ScalarType type = typeOf(&call);
  if (call.getFunctionType()->isVarArg() && !named->isTruthValue() && named->width < type.width)
    type = *named;
  program.inputs.push_back({name.str(), type, None, writer.range});
  bindCallResult(
      call,
      {writer.emitWithResult({.code = Code::Input, .constant = std::ssize(program.inputs) - 1, .type = type}), type});
  return true;
}

/// Returns true if the real library function would call code of the program, such as the program's own `malloc` or a
/// stream manipulator. Tenon's model of the function makes no such call.
static bool wouldCallBackIntoProgram(CallBase &call, StringRef symbol, const ProgramTranslator &translator) {
  auto definesOne = [&](ArrayRef<StringRef> names) {
    return any_of(names, [&](StringRef name) { return translator.linkage.definitionOf(name); });
  };
  bool allocates = is_contained({"malloc", "calloc", "realloc", "reallocarray", "free", "strdup", "strndup"}, symbol) ||
                   StringRef(demangledName(symbol)).starts_with("operator ");
  if (allocates && definesOne({"malloc", "calloc", "realloc", "free"}))
    return true;
  if (symbol.starts_with("_Znw") || symbol.starts_with("_Zna"))
    return definesOne({"_Znwm", "_ZnwmSt11align_val_t"}) ||
           (symbol.starts_with("_Zna") && definesOne({"_Znam", "_ZnamSt11align_val_t"}));
  if (symbol.starts_with("_Zdl") || symbol.starts_with("_Zda"))
    return definesOne({"_ZdlPv", "_ZdlPvSt11align_val_t"}) ||
           (symbol.starts_with("_Zda") && definesOne({"_ZdaPv", "_ZdaPvSt11align_val_t"}));
  // The compiled part of libstdc++ may call any system function that the program replaces.
  if ((symbol.starts_with("_Z") || symbol == "__cxa_allocate_exception") && translator.replacesSystemFunction &&
      modelOfExternal(symbol).function != "__nothing")
    return true;
  return symbol.starts_with("_ZNSolsEPFRSt") &&
         !StringRef(demangledName(call.getArgOperand(1)->getName())).starts_with("std::");
}

/// Returns true if a call and Tenon's model of its callee agree on which arguments and results are floating-point. The
/// ABI passes those in separate registers, so a wrong prototype would lose their values.
static bool agreesOnFloatingPointTypes(const CallBase &call, ArrayRef<Operand> arguments,
                                       const LibraryLinker::Callee &model) {
  for (auto [argument, parameter] : zip(arguments, model.parameterTypes))
    if (argument.type.isFloat != parameter.isFloat)
      return false;
  return call.use_empty() || !model.resultType || model.resultType->isFloat == call.getType()->isFloatingPointTy();
}

/// If `symbol` is a sized `operator delete`, returns the program's own unsized version, to which the library's sized
/// one forwards. Otherwise returns null.
static llvm::Function *findUserUnsizedDelete(StringRef symbol, ProgramTranslator &translator) {
  if (symbol != "_ZdlPvm" && symbol != "_ZdaPvm")
    return nullptr;
  auto *plain = dyn_cast_or_null<llvm::Function>(translator.linkage.definitionOf(symbol.drop_back()));
  return plain && !plain->isDeclaration() && plain->arg_size() == 1 ? plain : nullptr;
}

/// Translates the calls that SanitizerChecks.h describes, and returns whether the call is one of these.
bool FunctionTranslator::callSanitizerCheck(CallBase &call, StringRef symbol) {
  if (symbol == CheckDynamicTypeName) {
    if (isUserCode)
      writer.callLibrary(CheckDowncastName, argumentsOf(call, 0, call.arg_size()), /*isUsed=*/false);
    return true;
  }
  if (symbol != CheckPointerName && symbol != CheckFunctionTypeName)
    return false;
  auto number = [&](unsigned position) { return cast<ConstantInt>(call.getArgOperand(position))->getSExtValue(); };
  if (symbol == CheckFunctionTypeName) {
    writer.emit(
        {.code = Code::CheckFunctionType, .operands = {registerOf(call.getArgOperand(0))}, .constant = number(1)});
    return true;
  }
  // A load or store detects a null pointer by itself, so it needs only the alignment check. Skip other checks inside
  // system headers, since their objects were checked at the user's call.
  bool isAccess = number(3);
  if (isAccess ? number(1) > 1 : isUserCode)
    writer.emit({.code = Code::CheckPointer,
                 .operands = {registerOf(call.getArgOperand(0))},
                 .constant = number(2) && !isAccess,
                 .size = number(1)});
  return true;
}

void FunctionTranslator::emitExitStatusCheck(llvm::Value *status) {
  auto *known = dyn_cast<Constant>(status);
  if (translator.checksExitStatus && !(known && known->isNullValue()) &&
      !program.isWarningAllowed(Warning::ExitStatus, writer.range))
    writer.callLibrary(CheckStatusFunction, operandOf(status));
}

/// Returns the AllocationForm (array or not, aligned or not) of an `operator new` or `operator delete`.
static int64_t allocationFormOf(StringRef symbol) {
  std::string name = demangledName(symbol, /*withParameters=*/true);
  return (name.contains("[]") ? bytecode::NewArray : bytecode::New) |
         (name.contains("align_val_t") ? bytecode::Aligned : 0);
}

/// Returns true if a library function writes a string to its first argument.
static bool writesString(StringRef function) {
  return is_contained(
      {"strcpy", "strncpy", "strcat", "strncat", "sprintf", "snprintf", "vsprintf", "vsnprintf", "strftime", "fgets"},
      function);
}

void FunctionTranslator::callExternal(CallBase &call, StringRef symbol) {
  if (callSanitizerCheck(call, symbol) || callVerifierFunction(call, demangledName(symbol)))
    return;
  if (llvm::Function *plain = call.arg_empty() ? nullptr : findUserUnsizedDelete(symbol, translator)) {
    writer.emitWithResult({.code = Code::Call,
                           .isResultUnused = true,
                           .operands = {registerOf(call.getArgOperand(0))},
                           .constant = translator.functionFor(plain)});
    return emitCatchInstructions(call);
  }
  bool hasOneType = all_of(call.args(), [&](const Use &argument) { return argument->getType() == call.getType(); });
  if (RegisterParts result = partsOf(call.getType()); result.size() == 1 && result.front().type.isFloat && hasOneType) {
    ScalarType type = result.front().type;
    Registers operands;
    for (Operand argument : argumentsOf(call, 0, call.arg_size()))
      operands.push_back(argument.valueRegister);
    StringRef name = symbol;
    if (name.consume_back(type.width == 64 ? "" : type.width == 32 ? "f" : "l"))
      if (std::optional<Register> computed = emitMathFunction(name, type, operands))
        return bindValueToRegisters(&call, *computed);
  }
  ExternalFunctionModel external = modelOfExternal(symbol);
  if (std::string stricter = cxxLockModelFor(symbol, source.getName()); !stricter.empty())
    external.function = stricter;
  // The thunk for a pointer to a variadic function forwards only the named arguments, so it is unsupported.
  bool isThroughPointer = !source.hasName() && source.isVarArg();
  if (external.function.empty() || isThroughPointer)
    return writer.emitUnsupported(describeUnmodelledCall(symbol));
  if (wouldCallBackIntoProgram(call, symbol, translator))
    return writer.emitUnsupported("the way in which `" + demangledName(symbol) +
                                  "` may call a function of the program");
  if (is_contained({"pthread_exit", "thrd_exit"}, symbol) &&
      (isa<InvokeInst>(call) || translator.callersMayHaveCleanups(&source)))
    return writer.emitUnsupported("the unwinding of the stack by `" + symbol + "`");

  SmallVector<Operand, 4> arguments = argumentsOf(call, 0, call.arg_size());
  if (StringRef(external.function).starts_with("__system___atomic_"))
    for (Operand order : ArrayRef(arguments).take_back(symbol.ends_with("compare_exchange") ? 2 : 1))
      emitWeakOrderTest(order);
  if (StringRef(external.function).starts_with("__operator_"))
    arguments.insert(arguments.begin(), {writer.emitConstant(allocationFormOf(symbol)), ScalarType::integer()});
  if (takesExitStatus(external.function) && !arguments.empty())
    emitExitStatusCheck(call.getArgOperand(0));
  if (external.function == "abort" && (program.isSvCompTask || program.isWarningAllowed(Warning::Abort, writer.range)))
    external.function = AllowedAbortFunction;
  if (external.streamArgumentIndex && *external.streamArgumentIndex < arguments.size()) {
    writer.callLibrary(external.streamCheckFunction, arguments[*external.streamArgumentIndex]);
    arguments.erase(arguments.begin() + *external.streamArgumentIndex);
  }
  if (isUserCode && !arguments.empty() && writesString(external.function))
    arguments.front().valueRegister = boundPointerToArrayRow(call.getArgOperand(0));
  // If the library has a function `__before_f` that validates the arguments of `f`, call it first. Skip it in SV-COMP
  // tasks, where an allocation that a sanitizer would report simply fails.
  if (std::string test = "__before_" + external.function;
      !program.isSvCompTask && LibraryLinker::hasFunction(test, clangOnlyLibrary()))
    writer.callLibrary(test, arguments);
  if (external.hasFormat)
    return callPrintfOrScanf(call, external.function, external.streamArgumentIndex.has_value(), arguments);
  if (!external.vtableSymbol.empty())
    arguments.insert(arguments.begin(), operandOf(translator.linkage.definitionOf(external.vtableSymbol)));
  LibraryLinker::Callee model =
      *translator.library.linkFunction(external.function, needsResult(call, external.function));
  if (!agreesOnFloatingPointTypes(call, arguments, model))
    return writer.emitUnsupported(describeSignatureMismatch(symbol));
  Operand result = writer.call(model, arguments, !call.use_empty());
  emitCatchInstructions(call);
  bindCallResult(call, result);
  if (external.throws)
    emitUnwindAfterThrow(call);
}

/// Translates inline assembly. Only fences and spin-wait hints are supported, and they have no effect.
void FunctionTranslator::translateInlineAssembly(CallBase &call) {
  StringRef text = cast<InlineAsm>(call.getCalledOperand())->getAsmString();
  SmallVector<StringRef> words;
  SplitString(text, words, " \t\n;");
  bool isHint = all_of(words, [](StringRef word) {
    return is_contained({"mfence", "lfence", "sfence", "pause", "rep", "nop", "yield", "isb", "dmb", "ish"}, word);
  });
  if (!isHint || !call.getType()->isVoidTy())
    writer.emitUnsupported("the assembler `" + join(words, " ") + "`");
}

void FunctionTranslator::translateCall(CallBase &call) {
  if (auto *intrinsic = dyn_cast<IntrinsicInst>(&call))
    return callIntrinsic(*intrinsic);
  if (call.isInlineAsm())
    return translateInlineAssembly(call);
  invalidateLaterMembers(call);
  llvm::Function *callee = translator.linkage.calleeOf(call);
  // Replace a blocking function from the libstdc++ headers with Tenon's model, unless the program redefines a system
  // function that the original could call.
  bool isReplacedWait = callee && !translator.replacesSystemFunction && !waitModelFor(callee->getName()).empty();
  if (StringRef model = callee ? debugModeModelFor(callee->getName(), source.getName()) : ""; !model.empty())
    bindCallResult(call, writer.callLibrary(model, argumentsOf(call, 0, call.arg_size()), !call.use_empty()));
  else if (isReplacedWait || (callee && callee->isDeclaration()))
    callExternal(call, callee->getName());
  else
    callDefinedOrIndirect(call, callee);
  endTemporaryLifetime(call);
}

} // namespace tenon::seq::bitcode
