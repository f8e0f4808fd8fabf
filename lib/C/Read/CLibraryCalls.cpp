//===- CLibraryCalls.cpp - Calls of the library of C ----------------------===//

#include "CElaborator.h"
#include "CLibrary.h"
#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/FloatingPoint.h"
#include "tenon/C/Read/ProgramEnds.h"

#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon::seq {

using Kind = ast::CExpr::Kind;

uint32_t CElaborator::instantiateLibraryFunction(llvm::StringRef text, const LibraryInstantiation &wanted) {
  auto [entry, isNew] =
      callableOfInstantiation.try_emplace({text.str(), wanted}, static_cast<uint32_t>(callables.size()));
  if (!isNew)
    return entry->second;
  llvm::SaveAndRestore inLibrary(isInLibrary, true);
  llvm::SaveAndRestore outer(currentInstantiation, wanted);
  Callable &callable = callables.emplace_back();
  callable.declaration = parseLibrary(text).back().function.value_or(ast::CFunction());
  callable.isDefined = callable.isLibrary = true;
  callable.instantiation = wanted;
  resolveSignature(callable);
  return entry->second;
}

/// Elaborates a call of an intrinsic that only the library can use (see CLibrary.cpp), or returns nothing.
std::optional<ExprId> CElaborator::intrinsicCall(const ast::CExpr *expr) {
  if (!expr->name.starts_with("__"))
    return std::nullopt;
  if (expr->name == "__compare")
    return functionCall(expr, currentInstantiation.qsortComparator);
  if (expr->name == "__starts_threads")
    return makeConstant(program.startsThreads, ScalarType::integer(), expr, true);
  if (expr->name == "__reads_errno")
    return makeConstant(program.readsErrno, ScalarType::integer(), expr, true);
  if (expr->name == "__random") {
    ExprId id = makeExpr(Op::Input, ScalarType::integer(), {}, {});
    program.exprs[id].input = static_cast<InputId>(program.inputs.size());
    program.inputs.push_back({"rand", ScalarType::integer(), None, {}, INT32_MAX});
    return id;
  }
  if (expr->name == "__some_real") {
    ExprId id = elaborateNondetCall(expr, ScalarType::integer());
    program.inputs.back().samplesFloatingPoint = true;
    return id;
  }
  if (expr->name == "__is_used" || expr->name == "__is_seen")
    return makeConstant(expr->name == "__is_used" ? currentInstantiation.isResultUsed : isOutputObserved,
                        ScalarType::integer(), expr, true);
  using Meaning = std::pair<Primitive, ScalarType>;
  ScalarType pointer = ScalarType::pointer(currentInstantiation.elementType);
  auto meaning =
      llvm::StringSwitch<std::optional<Meaning>>(expr->name)
          .Case("__allocate", Meaning(Primitive::Allocate, pointer))
          .Case("__free", Meaning(Primitive::Free, ScalarType::integer()))
          .Case("__extent", Meaning(Primitive::ObjectSize, ScalarType::int64()))
          .Case("__whole", Meaning(Primitive::DropMemberBounds, pointer))
          .Case("__catches",
                Meaning(Primitive::CaughtType, ScalarType::pointer(typeIdOfScalar(ScalarType::character()))))
          .Case("__fill", Meaning(Primitive::Fill, pointer))
          .Case("__copy", Meaning(Primitive::Copy, pointer))
          .Case("__gap", Meaning(Primitive::PointerDistance, ScalarType::int64()))
          .Case("__may_reuse", Meaning(Primitive::MayReuseFreedBlocks, ScalarType::integer()))
          .Case("__text", Meaning(Primitive::TestInput, ScalarType::pointer(typeIdOfScalar(ScalarType::character()))))
          .Case("__digits", Meaning(Primitive::FormatFloat, ScalarType::integer()))
          .Case("__span", Meaning(Primitive::FloatPrefixLength, ScalarType::integer()))
          .Case("__real", Meaning(Primitive::ParseFloat, ScalarType::floating()))
          .Case("__write", Meaning(Primitive::PutCharacter, ScalarType::integer()))
          .Case("__is_strict", Meaning(Primitive{ChecksUndefinedPrimitive}, ScalarType::integer()))
          .Case("__is_known", Meaning(Primitive{IsConcretePrimitive}, ScalarType::integer()))
          .Case("__padding", Meaning(Primitive{PaddingPrimitive}, ScalarType::integer()))
          .Default(std::nullopt);
  for (auto [i, fault] : llvm::enumerate(LibraryFaults))
    if (expr->name == fault.functionName)
      meaning = Meaning(static_cast<Primitive>(FirstFaultPrimitive + i), ScalarType::integer());
  if (!meaning)
    return std::nullopt;
  llvm::SmallVector<ExprId, 3> operands;
  for (const ast::CExpr *operand : expr->operands)
    operands.push_back(elaborateExpression(operand));
  return makePrimitiveCall(meaning->first, meaning->second, operands, expr);
}

/// Elaborates a math.h call as an operator node, so that it can appear in constant expressions, as with GCC.
std::optional<ExprId> CElaborator::mathCall(const ast::CExpr *expr) {
  for (auto [i, known] : llvm::enumerate(mathFunctions())) {
    llvm::StringRef ending = expr->name;
    if (!ending.consume_front(known.name) || !llvm::is_contained({"", "f", "l"}, ending))
      continue;
    if (!checkArgumentCount(expr, known.arity))
      return None;
    ScalarType type = ScalarType::floating(ending == "f" ? 32 : ending == "l" ? 128 : 64);
    llvm::SmallVector<ExprId, 2> operands;
    for (const ast::CExpr *argument : expr->operands)
      operands.push_back(elaborateAsType(argument, type));
    if (llvm::is_contained(operands, None))
      return None;
    ExprId id = makeExpr(Op::Math, type, expr->source, expr->mark, operands);
    program.exprs[id].constant = static_cast<int64_t>(i);
    return id;
  }
  return std::nullopt;
}

/// Removes a call's stream argument. The library has only the standard streams, so its functions have no such
/// parameter.
bool CElaborator::dropStreamArgument(ast::CExpr &call) {
  bool isIdle =
      call.name == "fflush" || call.name == "setbuf" || call.name == "setvbuf"; // Buffering does not change the output.
  bool isRead = llvm::is_contained({"fscanf", "fgets", "fgetc", "getc"}, call.name);
  if ((!isRead && !isIdle && !llvm::is_contained({"fprintf", "fputs", "fputc", "putc"}, call.name)) ||
      call.operands.empty())
    return true;
  bool isFirst = call.name.ends_with("f");
  const ast::CExpr *stream = isFirst ? call.operands.front() : call.operands.back();
  call.operands = isFirst ? call.operands.drop_front() : call.operands.drop_back();
  if (stream->name == "stderr" && !isRead && !isIdle) {
    call.name = isFirst ? "eprintf" : call.name == "fputs" ? "__drop_string" : "__drop_character";
    return true;
  }
  const ast::CExpr *inner = stream->kind == Kind::Cast ? stream->operands.front() : stream;
  bool isNull = inner->kind == Kind::Integer && inner->value == 0;
  bool isStandard = stream->kind == Kind::Name && llvm::is_contained({"stdin", "stdout", "stderr"}, stream->name);
  if (stream->name == (isRead ? "stdin" : "stdout") || (isIdle && (isStandard || (isNull && call.name == "fflush"))))
    return true;
  reportUnsupported(stream, "streams other than `" + llvm::Twine(isRead ? "stdin" : "stdout") +
                                "` are outside the subset of C here");
  return false;
}

/// Returns the source of a function specialized for the call's format, or an empty string after reporting an error.
std::string CElaborator::specializedFormatSource(const ast::CExpr *call, LibraryInstantiation &wanted) {
  size_t position = call->name == "snprintf" ? 2 : call->name == "sprintf" || call->name == "sscanf" ? 1 : 0;
  if (call->operands.size() <= position || call->operands[position]->kind != Kind::String) {
    if (call->name == "printf" && call->operands.size() == 1)
      return libraryFunctionSource("__print_plain");
    reportUnsupported(call, "formats that are no string literals are outside the subset of C");
    return "";
  }
  const ast::CExpr *format = call->operands[position];
  llvm::ArrayRef<const ast::CExpr *> arguments = call->operands.drop_front(position + 1);
  bool isScan = call->name.ends_with("scanf");
  if (isScan)
    dereferencedAddresses.insert(arguments.begin(), arguments.end());
  std::vector<FormatArgument> given;
  for (const ast::CExpr *argument : arguments) {
    TypeId type = typeOf(argument);
    if (type == None)
      return "";
    bool isPointer = valueType(type).isPointer();
    if (isPointer)
      type = program.innermostElementType(valueType(type).pointee);
    bool isNumber = hasTypeKind(type, ObjectType::Kind::Scalar) && !valueType(type).isPointer();
    given.push_back({isNumber ? valueType(type).width : 0U, isNumber && valueType(type).isFloat, isPointer});
  }
  FormatFunction made = isScan ? generateScanFunction(call->name, format->text, given)
                               : generatePrintFunction(call->name, format->text, given, program.usesUnboundedIntegers,
                                                       diagnostics.allows(Warning::FormatMismatch, call->source.range));
  if (!made.unsupportedConversion.empty()) {
    llvm::StringRef shown = llvm::StringRef(made.unsupportedConversion).rtrim();
    reportUnsupported(format, "the conversion `" + shown + "` is outside the subset of C" +
                                  (shown == "%" ? "; `%%` is a percent sign" : ""));
    return "";
  }
  if (arguments.size() != made.expectedArguments.size()) {
    error(format, "this format takes " + llvm::Twine(made.expectedArguments.size()) + " of the arguments, not " +
                      llvm::Twine(arguments.size()));
    return "";
  }
  if (made.hasFloat)
    recordFloatingPointUse(ScalarType::floating(), spanUnlessInLibrary(format->source).range);
  for (auto [argument, has, number] : llvm::zip(arguments, given, made.expectedArguments)) {
    unsigned width = number.bits;
    // A narrower argument of `printf` is passed as an `int` or as a `double`.
    auto passed = [&, least = has.isFloat ? 64U : 32U](unsigned bits) { return isScan ? bits : std::max(bits, least); };
    if (isScan && !has.isPointer)
      diagnostics.warning(Warning::FormatMismatch, argument->source.range,
                          "`" + call->name + "` needs a pointer; is a `&` missing?");
    else if (width && has.bits && has.isFloat != number.isFloat)
      diagnostics.warning(Warning::FormatMismatch, argument->source.range,
                          has.isFloat ? "the format is for an integer, not for a floating point number"
                                      : "the format is for a floating point number, not for an integer");
    else if (width && has.bits && has.isPointer == isScan && passed(has.bits) != passed(width))
      diagnostics.warning(Warning::FormatMismatch, argument->source.range,
                          "the format is for a number of " + llvm::Twine(width) + " bits, not of " +
                              llvm::Twine(has.bits));
    if (width && isScan) {
      const ast::CExpr *named = argument;
      while (named->name.empty() && !named->operands.empty())
        named = named->operands[0];
      wanted.inputNames.push_back(named->name.str());
    }
  }
  return made.sourceCode;
}

/// Rewrites `printf(c ? "a" : "b", x)` as `c ? printf("a", x) : printf("b", x)`.
ExprId CElaborator::splitConditionalPrintf(const ast::CExpr *call) {
  ast::CExpr choice = *call->operands[0], calls[2] = {*call, *call};
  std::vector<const ast::CExpr *> arguments[2], parts{choice.operands[0]};
  for (size_t i = 0; i < 2; ++i) {
    arguments[i] = call->operands.vec();
    arguments[i][0] = choice.operands[i + 1];
    calls[i].operands = arguments[i];
    parts.push_back(&calls[i]);
  }
  choice.operands = parts;
  llvm::SaveAndRestore outer(discardedExprs);
  if (discardedExprs.contains(call))
    markValueUnused(&choice);
  // Protect the arguments from being mutated by a repair, since they now exist twice and only one copy would change.
  llvm::SaveAndRestore fixed(isInAssertion, true);
  return elaborateConditional(&choice);
}

/// Determines the element type for a generic library function. Returns false after reporting an error.
bool CElaborator::findElementType(const ast::CExpr *call, LibraryInstantiation &wanted) {
  if (call->name != "malloc" && call->name != "calloc" && !call->operands.empty()) {
    TypeId first = typeOf(call->operands[0]);
    if (first == None)
      return false;
    if (valueType(first).isPointer())
      wanted.elementType = valueType(first).pointee;
  }
  if (call->name == "free") {
    wanted.elementType = wanted.elementType == None ? internType({}) : wanted.elementType;
    return true;
  }
  if (wanted.elementType != None && call->name != "qsort")
    wanted.elementType = program.innermostElementType(wanted.elementType);
  if (wanted.elementType == None || program.types[wanted.elementType].sizeInCells == 0)
    wanted.elementType = typeIdOfScalar(ScalarType::character());
  return true;
}

/// Returns the comparison function of a `qsort` call if the argument names one of the program's functions, or None.
/// `qsort` can then call it directly, which the bounded model checker can encode, unlike a call through a pointer.
uint32_t CElaborator::qsortComparatorOf(const ast::CExpr *call) {
  const ast::CExpr *order = call->operands.size() == 4 ? call->operands[3] : &noSource;
  while (order->kind == Kind::Address || order->kind == Kind::Dereference)
    order = order->operands[0];
  Symbol *symbol = order->kind == Kind::Name ? findSymbol(order->name) : nullptr;
  if (!symbol || symbol->kind != Symbol::Kind::Function)
    return None;
  auto isPointer = [&](TypeId type) {
    return hasTypeKind(type, ObjectType::Kind::Scalar) && valueType(type).isPointer();
  };
  const Callable &callable = callables[symbol->id];
  bool fits = callable.parameterTypes.size() == 2 && llvm::all_of(callable.parameterTypes, isPointer) &&
              callable.resultType == typeIdOfScalar(ScalarType::integer());
  return fits ? symbol->id : None;
}

std::optional<ExprId> CElaborator::libraryCall(const ast::CExpr *expr, TypeId wanted) {
  if (std::optional<ExprId> made = isInLibrary ? intrinsicCall(expr) : std::nullopt)
    return made;
  if (std::string text = libraryExtension ? libraryExtension->sourceOfFunction.lookup(expr->name) : ""; !text.empty())
    return functionCall(expr,
                        instantiateLibraryFunction(text, {typeIdOfScalar(ScalarType::character()), None, true, {}}));
  if (std::optional<ExprId> made = elaborateThreadLibraryCall(expr))
    return made;
  if (std::optional<ExprId> made = mathCall(expr))
    return made;
  llvm::ArrayRef<const ast::CExpr *> given = expr->operands;
  auto isLiteral = [&](size_t i) { return i < given.size() && given[i]->kind == Kind::String; };
  // Windows programs often end with `system("pause")`, which on Linux is an unknown command.
  if (expr->name == "system" && isLiteral(0) && given[0]->text.equals_insensitive("pause"))
    return functionCall(expr, instantiateLibraryFunction(libraryFunctionSource("__unknown_command"), {}));
  // Use a special version for a call like `strcmp("a", "c")`, since compilers fold it to another value than the library
  // would return.
  if (isLiteral(0) && isLiteral(1))
    if (std::string text = libraryFunctionSource("__literal_" + expr->name.str()); !text.empty())
      return functionCall(expr, instantiateLibraryFunction(text, {}));
  bool hasFormat =
      llvm::is_contained({"printf", "fprintf", "sprintf", "snprintf", "scanf", "fscanf", "sscanf"}, expr->name);
  bool isPrivate = expr->name.starts_with("__") && expr->name != "__assert_fail" && expr->name != "__VERIFIER_error";
  if (!hasFormat && ((!isInLibrary && isPrivate) || libraryFunctionSource(expr->name).empty()))
    return std::nullopt;
  if (expr->name == "printf" && expr->operands.size() > 1 && expr->operands[0]->kind == Kind::Conditional)
    return splitConditionalPrintf(expr);
  ast::CExpr call = *expr;
  if (!dropStreamArgument(call))
    return None;
  auto isAllowed = [&](Warning kind) { return diagnostics.allows(kind, expr->source.range); };
  if (call.name == "abort" && (program.isSvCompTask || isAllowed(Warning::Abort)))
    call.name = AllowedAbortFunction;
  LibraryInstantiation made;
  if (call.name == "qsort")
    made.qsortComparator = qsortComparatorOf(&call);
  bool sortsBytes = call.name == "qsort" && made.qsortComparator == None;
  std::string text =
      hasFormat ? specializedFormatSource(&call, made) : libraryFunctionSource(sortsBytes ? "__any_qsort" : call.name);
  if (text.empty())
    return None;
  // An input function may be assumed to succeed only if its result is unused and the user allows unchecked input.
  bool mayFail = readsStandardInput(call.name) && !isAllowed(Warning::UncheckedInput);
  made.isResultUsed = (!discardedExprs.contains(expr) || mayFail) && llvm::StringRef(text).contains("__is_used");
  if (llvm::StringRef(text).contains("struct T")) {
    made.elementType = wanted;
    if (!findElementType(&call, made))
      return None;
  }
  if (made.qsortComparator != None)
    call.operands = call.operands.drop_back();
  isOutputObserved |= call.name == "tenon_output";
  if (discardedExprs.contains(expr))
    markValueUnused(&call);
  ExprId result = functionCall(&call, instantiateLibraryFunction(text, made));
  discardedExprs.erase(&call);
  // If a function like `malloc` returns a typed pointer and the context asks for no type, convert the result to the
  // `void *` that the program expects.
  if (result != None && wanted == None && !isInLibrary && !discardedExprs.contains(expr) &&
      llvm::StringRef(text).ltrim().starts_with("struct T *"))
    return convert(result, ScalarType::pointer(internType({})));
  return result;
}

} // namespace tenon::seq
