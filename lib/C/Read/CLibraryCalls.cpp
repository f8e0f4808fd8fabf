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

uint32_t CElaborator::callableOfLibrary(llvm::StringRef text, const Instance &wanted) {
  auto [entry, isNew] = instances.try_emplace({text.str(), wanted}, static_cast<uint32_t>(callables.size()));
  if (!isNew)
    return entry->second;
  llvm::SaveAndRestore inLibrary(isLibrary, true);
  llvm::SaveAndRestore outer(instance, wanted);
  Callable &callable = callables.emplace_back();
  callable.declaration = parseLibrary(text).back().function.value_or(ast::CFunction());
  callable.isDefined = callable.isLibrary = true;
  callable.instance = wanted;
  resolveSignature(callable);
  return entry->second;
}

/// Elaborates a call of an intrinsic that only the library can use (see CLibrary.cpp), or returns nothing.
std::optional<ExprId> CElaborator::intrinsicCall(const ast::CExpr *expr) {
  if (!expr->name.starts_with("__"))
    return std::nullopt;
  if (expr->name == "__compare")
    return functionCall(expr, instance.comparison);
  if (expr->name == "__starts_threads")
    return number(program.startsThreads, ScalarType::integer(), expr, true);
  if (expr->name == "__reads_errno")
    return number(program.readsErrno, ScalarType::integer(), expr, true);
  if (expr->name == "__random") {
    ExprId id = make(Op::Input, ScalarType::integer(), {}, {});
    program.exprs[id].input = static_cast<InputId>(program.inputs.size());
    program.inputs.push_back({"rand", ScalarType::integer(), None, {}, INT32_MAX});
    return id;
  }
  if (expr->name == "__some_real") {
    ExprId id = inputCall(expr, ScalarType::integer());
    program.inputs.back().isSample = true;
    return id;
  }
  if (expr->name == "__is_used" || expr->name == "__is_seen")
    return number(expr->name == "__is_used" ? instance.isUsed : isOutputObserved, ScalarType::integer(), expr, true);
  using Meaning = std::pair<Primitive, ScalarType>;
  ScalarType pointer = ScalarType::pointer(instance.element);
  auto meaning =
      llvm::StringSwitch<std::optional<Meaning>>(expr->name)
          .Case("__allocate", Meaning(Primitive::Allocate, pointer))
          .Case("__free", Meaning(Primitive::Free, ScalarType::integer()))
          .Case("__extent", Meaning(Primitive::Extent, ScalarType::wide()))
          .Case("__whole", Meaning(Primitive::Whole, pointer))
          .Case("__catches", Meaning(Primitive::Catches, ScalarType::pointer(typeFor(ScalarType::character()))))
          .Case("__fill", Meaning(Primitive::Fill, pointer))
          .Case("__copy", Meaning(Primitive::Copy, pointer))
          .Case("__gap", Meaning(Primitive::Gap, ScalarType::wide()))
          .Case("__may_reuse", Meaning(Primitive::MayReuse, ScalarType::integer()))
          .Case("__text", Meaning(Primitive::Text, ScalarType::pointer(typeFor(ScalarType::character()))))
          .Case("__digits", Meaning(Primitive::Digits, ScalarType::integer()))
          .Case("__span", Meaning(Primitive::Span, ScalarType::integer()))
          .Case("__real", Meaning(Primitive::Real, ScalarType::floating()))
          .Case("__write", Meaning(Primitive::Put, ScalarType::integer()))
          .Case("__is_strict", Meaning(Primitive{IsStrictPrimitive}, ScalarType::integer()))
          .Case("__is_known", Meaning(Primitive{IsKnownPrimitive}, ScalarType::integer()))
          .Case("__padding", Meaning(Primitive{PaddingPrimitive}, ScalarType::integer()))
          .Default(std::nullopt);
  for (auto [i, fault] : llvm::enumerate(LibraryFaults))
    if (expr->name == fault.name)
      meaning = Meaning(static_cast<Primitive>(FirstFaultPrimitive + i), ScalarType::integer());
  if (!meaning)
    return std::nullopt;
  llvm::SmallVector<ExprId, 3> operands;
  for (const ast::CExpr *operand : expr->operands)
    operands.push_back(value(operand));
  return primitive(meaning->first, meaning->second, operands, expr);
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
      operands.push_back(valueAs(argument, type));
    if (llvm::is_contained(operands, None))
      return None;
    ExprId id = make(Op::Math, type, expr->source, expr->mark, operands);
    program.exprs[id].constant = static_cast<int64_t>(i);
    return id;
  }
  return std::nullopt;
}

/// Removes a call's stream argument. The library has only the standard streams, so its functions have no such
/// parameter.
bool CElaborator::dropStream(ast::CExpr &call) {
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
  refuse(stream,
         "streams other than `" + llvm::Twine(isRead ? "stdin" : "stdout") + "` are outside the subset of C here");
  return false;
}

/// Returns the source of a function specialized for the call's format, or an empty string after reporting an error.
std::string CElaborator::formatText(const ast::CExpr *call, Instance &wanted) {
  size_t position = call->name == "snprintf" ? 2 : call->name == "sprintf" || call->name == "sscanf" ? 1 : 0;
  if (call->operands.size() <= position || call->operands[position]->kind != Kind::String) {
    if (call->name == "printf" && call->operands.size() == 1)
      return libraryText("__print_plain");
    refuse(call, "formats that are no string literals are outside the subset of C");
    return "";
  }
  const ast::CExpr *format = call->operands[position];
  llvm::ArrayRef<const ast::CExpr *> arguments = call->operands.drop_front(position + 1);
  bool isScan = call->name.ends_with("scanf");
  if (isScan)
    accessed.insert(arguments.begin(), arguments.end());
  std::vector<FormatArgument> given;
  for (const ast::CExpr *argument : arguments) {
    TypeId type = typeOf(argument);
    if (type == None)
      return "";
    bool isPointer = valueType(type).isPointer();
    if (isPointer)
      type = program.innermost(valueType(type).pointee);
    bool isNumber = is(type, ObjectType::Kind::Scalar) && !valueType(type).isPointer();
    given.push_back({isNumber ? valueType(type).width : 0U, isNumber && valueType(type).isFloat, isPointer});
  }
  FormatFunction made = isScan ? scanFunction(call->name, format->text, given)
                               : printFunction(call->name, format->text, given, program.isMath,
                                               diagnostics.allows(Warning::FormatMismatch, call->source.range));
  if (!made.refused.empty()) {
    llvm::StringRef shown = llvm::StringRef(made.refused).rtrim();
    refuse(format, "the conversion `" + shown + "` is outside the subset of C" +
                       (shown == "%" ? "; `%%` is a percent sign" : ""));
    return "";
  }
  if (arguments.size() != made.wanted.size()) {
    error(format, "this format takes " + llvm::Twine(made.wanted.size()) + " of the arguments, not " +
                      llvm::Twine(arguments.size()));
    return "";
  }
  if (made.hasFloat)
    noteFloating(ScalarType::floating(), shown(format->source).range);
  for (auto [argument, has, number] : llvm::zip(arguments, given, made.wanted)) {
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
      wanted.targets.push_back(named->name.str());
    }
  }
  return made.text;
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
  llvm::SaveAndRestore outer(discarded);
  if (discarded.contains(call))
    discard(&choice);
  // Protect the arguments from being mutated by a repair, since they now exist twice and only one copy would change.
  llvm::SaveAndRestore fixed(isInAssertion, true);
  return conditional(&choice);
}

/// Determines the element type for a generic library function. Returns false after reporting an error.
bool CElaborator::findElementType(const ast::CExpr *call, Instance &wanted) {
  if (call->name != "malloc" && call->name != "calloc" && !call->operands.empty()) {
    TypeId first = typeOf(call->operands[0]);
    if (first == None)
      return false;
    if (valueType(first).isPointer())
      wanted.element = valueType(first).pointee;
  }
  if (call->name == "free") {
    wanted.element = wanted.element == None ? intern({}) : wanted.element;
    return true;
  }
  if (wanted.element != None && call->name != "qsort")
    wanted.element = program.innermost(wanted.element);
  if (wanted.element == None || program.types[wanted.element].cells == 0)
    wanted.element = typeFor(ScalarType::character());
  return true;
}

/// Returns the comparison function of a `qsort` call if the argument names one of the program's functions, or None. `qsort` can then call it directly, which the bounded model checker can encode, unlike a call through a pointer.
uint32_t CElaborator::qsortComparatorOf(const ast::CExpr *call) {
  const ast::CExpr *order = call->operands.size() == 4 ? call->operands[3] : &noSource;
  while (order->kind == Kind::Address || order->kind == Kind::Dereference)
    order = order->operands[0];
  Symbol *symbol = order->kind == Kind::Name ? find(order->name) : nullptr;
  if (!symbol || symbol->kind != Symbol::Kind::Function)
    return None;
  auto isPointer = [&](TypeId type) { return is(type, ObjectType::Kind::Scalar) && valueType(type).isPointer(); };
  const Callable &callable = callables[symbol->id];
  bool fits = callable.parameters.size() == 2 && llvm::all_of(callable.parameters, isPointer) &&
              callable.result == typeFor(ScalarType::integer());
  return fits ? symbol->id : None;
}

std::optional<ExprId> CElaborator::libraryCall(const ast::CExpr *expr, TypeId wanted) {
  if (std::optional<ExprId> made = isLibrary ? intrinsicCall(expr) : std::nullopt)
    return made;
  if (std::string text = extension ? extension->functions.lookup(expr->name) : ""; !text.empty())
    return functionCall(expr, callableOfLibrary(text, {typeFor(ScalarType::character()), None, true, {}}));
  if (std::optional<ExprId> made = threadCall(expr))
    return made;
  if (std::optional<ExprId> made = mathCall(expr))
    return made;
  llvm::ArrayRef<const ast::CExpr *> given = expr->operands;
  auto isLiteral = [&](size_t i) { return i < given.size() && given[i]->kind == Kind::String; };
  // Windows programs often end with `system("pause")`, which on Linux is an unknown command.
  if (expr->name == "system" && isLiteral(0) && given[0]->text.equals_insensitive("pause"))
    return functionCall(expr, callableOfLibrary(libraryText("__unknown_command"), {}));
  // Use a special version for a call like `strcmp("a", "c")`, since compilers fold it to another value than the library would return.
  if (isLiteral(0) && isLiteral(1))
    if (std::string text = libraryText("__literal_" + expr->name.str()); !text.empty())
      return functionCall(expr, callableOfLibrary(text, {}));
  bool hasFormat =
      llvm::is_contained({"printf", "fprintf", "sprintf", "snprintf", "scanf", "fscanf", "sscanf"}, expr->name);
  bool isPrivate = expr->name.starts_with("__") && expr->name != "__assert_fail" && expr->name != "__VERIFIER_error";
  if (!hasFormat && ((!isLibrary && isPrivate) || libraryText(expr->name).empty()))
    return std::nullopt;
  if (expr->name == "printf" && expr->operands.size() > 1 && expr->operands[0]->kind == Kind::Conditional)
    return splitConditionalPrintf(expr);
  ast::CExpr call = *expr;
  if (!dropStream(call))
    return None;
  auto isAllowed = [&](Warning kind) { return diagnostics.allows(kind, expr->source.range); };
  if (call.name == "abort" && (program.isSvCompTask || isAllowed(Warning::Abort)))
    call.name = AllowedAbort;
  Instance made;
  if (call.name == "qsort")
    made.comparison = qsortComparatorOf(&call);
  bool sortsBytes = call.name == "qsort" && made.comparison == None;
  std::string text = hasFormat ? formatText(&call, made) : libraryText(sortsBytes ? "__any_qsort" : call.name);
  if (text.empty())
    return None;
  // An input function may be assumed to succeed only if its result is unused and the user allows unchecked input.
  bool mayFail = readsStandardInput(call.name) && !isAllowed(Warning::UncheckedInput);
  made.isUsed = (!discarded.contains(expr) || mayFail) && llvm::StringRef(text).contains("__is_used");
  if (llvm::StringRef(text).contains("struct T")) {
    made.element = wanted;
    if (!findElementType(&call, made))
      return None;
  }
  if (made.comparison != None)
    call.operands = call.operands.drop_back();
  isOutputObserved |= call.name == "tenon_output";
  if (discarded.contains(expr))
    discard(&call);
  ExprId result = functionCall(&call, callableOfLibrary(text, made));
  discarded.erase(&call);
  // If a function like `malloc` returns a typed pointer and the context asks for no type, convert the result to the `void *` that the program expects.
  if (result != None && wanted == None && !isLibrary && !discarded.contains(expr) &&
      llvm::StringRef(text).ltrim().starts_with("struct T *"))
    return convert(result, ScalarType::pointer(intern({})));
  return result;
}

} // namespace tenon::seq
