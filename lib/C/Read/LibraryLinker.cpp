//===- LibraryLinker.cpp - Linking Tenon's C library into a program -------===//

#include "tenon/C/Read/LibraryLinker.h"

#include "CElaborator.h"
#include "CLibrary.h"

using namespace llvm;

namespace tenon::seq {

LibraryExtension::LibraryExtension(StringRef functionTexts, StringRef declarations)
    : functions(functionsOf(functionTexts)), variables(declarations) {}

LibraryLinker::LibraryLinker(Program &program, const LibraryExtension &extension, DiagnosticEngine &diagnostics)
    : extension(extension), elaborator(std::make_unique<CElaborator>(program, diagnostics)) {
  elaborator->extension = &extension;
}

LibraryLinker::~LibraryLinker() = default;

static std::string linkedText(StringRef name, const LibraryExtension &extension) {
  if (auto found = extension.functions.find(name); found != extension.functions.end())
    return found->second;
  // Omit generic atomic operations, which need their object's type. Clang turns them into instructions anyway.
  if (std::string text = threadLibraryText(name); !text.empty())
    return StringRef(text).contains("struct T") ? "" : text;
  return libraryText(name == "qsort" ? "__any_qsort" : name);
}

bool LibraryLinker::hasFunction(StringRef name, const LibraryExtension &extension) {
  return !name.empty() && !linkedText(name, extension).empty();
}

LibraryLinker::Callee LibraryLinker::calleeOf(const std::string &text, bool isUsed) {
  CElaborator::Instance wanted{
      elaborator->typeFor(ScalarType::character()), None, isUsed || !StringRef(text).contains("__is_used"), {}};
  const CElaborator::Callable &callable = elaborator->callables[elaborator->callableOfLibrary(text, wanted)];
  Callee callee{callable.id};
  for (TypeId parameter : callable.parameters)
    callee.parameters.push_back(elaborator->valueType(parameter));
  if (!elaborator->is(callable.result, ObjectType::Kind::Void))
    callee.result = elaborator->valueType(callable.result);
  return callee;
}

std::optional<LibraryLinker::Callee> LibraryLinker::function(StringRef name, bool isUsed) {
  if (!hasFunction(name, extension))
    return std::nullopt;
  return calleeOf(linkedText(name, extension), isUsed);
}

std::optional<LibraryLinker::Callee> LibraryLinker::formatFunction(StringRef name, StringRef format,
                                                                   ArrayRef<ScalarType> given, bool isUsed,
                                                                   bool mayTruncate) {
  std::vector<FormatArgument> arguments;
  for (ScalarType type : given)
    arguments.push_back({type.isPointer() ? 0U : type.width, type.isFloat, type.isPointer()});
  FormatFunction made = name.ends_with("scanf") ? scanFunction(name, format, arguments)
                                                : printFunction(name, format, arguments, /*isMath=*/false, mayTruncate,
                                                                /*isForSearch=*/true);
  if (!made.refused.empty() || made.wanted.size() > given.size())
    return std::nullopt;
  return calleeOf(made.text, isUsed);
}

VarId LibraryLinker::variable(StringRef name) {
  CElaborator::Symbol *symbol = elaborator->findInLibrary(name);
  return symbol && symbol->kind == CElaborator::Symbol::Kind::Variable ? symbol->id : None;
}

void LibraryLinker::finish() {
  elaborator->defineAll();
}

} // namespace tenon::seq
