//===- LibraryLinker.cpp - Linking Tenon's C library into a program -------===//

#include "tenon/C/Read/LibraryLinker.h"

#include "CElaborator.h"
#include "CLibrary.h"

using namespace llvm;

namespace tenon::seq {

LibraryExtension::LibraryExtension(StringRef functionTexts, StringRef declarations)
    : sourceOfFunction(splitIntoFunctions(functionTexts)), variableDeclarations(declarations) {}

LibraryLinker::LibraryLinker(Program &program, const LibraryExtension &extension, DiagnosticEngine &diagnostics)
    : extension(extension), elaborator(std::make_unique<CElaborator>(program, diagnostics)) {
  elaborator->libraryExtension = &extension;
}

LibraryLinker::~LibraryLinker() = default;

static std::string findLinkableSource(StringRef name, const LibraryExtension &extension) {
  if (auto found = extension.sourceOfFunction.find(name); found != extension.sourceOfFunction.end())
    return found->second;
  // Omit generic atomic operations, which need their object's type. Clang turns them into instructions anyway.
  if (std::string text = threadFunctionSource(name); !text.empty())
    return StringRef(text).contains("struct T") ? "" : text;
  return libraryFunctionSource(name == "qsort" ? "__any_qsort" : name);
}

bool LibraryLinker::hasFunction(StringRef name, const LibraryExtension &extension) {
  return !name.empty() && !findLinkableSource(name, extension).empty();
}

LibraryLinker::Callee LibraryLinker::instantiateCallee(const std::string &text, bool isUsed) {
  CElaborator::LibraryInstantiation wanted{
      elaborator->typeIdOfScalar(ScalarType::character()), None, isUsed || !StringRef(text).contains("__is_used"), {}};
  const CElaborator::Callable &callable = elaborator->callables[elaborator->instantiateLibraryFunction(text, wanted)];
  Callee callee{callable.id};
  for (TypeId parameter : callable.parameterTypes)
    callee.parameterTypes.push_back(elaborator->valueType(parameter));
  if (!elaborator->hasTypeKind(callable.resultType, ObjectType::Kind::Void))
    callee.resultType = elaborator->valueType(callable.resultType);
  return callee;
}

std::optional<LibraryLinker::Callee> LibraryLinker::linkFunction(StringRef name, bool isUsed) {
  if (!hasFunction(name, extension))
    return std::nullopt;
  return instantiateCallee(findLinkableSource(name, extension), isUsed);
}

std::optional<LibraryLinker::Callee> LibraryLinker::linkFormatFunction(StringRef name, StringRef format,
                                                                       ArrayRef<ScalarType> given, bool isUsed,
                                                                       bool mayTruncate) {
  std::vector<FormatArgument> arguments;
  for (ScalarType type : given)
    arguments.push_back({type.isPointer() ? 0U : type.width, type.isFloat, type.isPointer()});
  FormatFunction made = name.ends_with("scanf")
                            ? generateScanFunction(name, format, arguments)
                            : generatePrintFunction(name, format, arguments, /*isMath=*/false, mayTruncate,
                                                    /*isForSearch=*/true);
  if (!made.unsupportedConversion.empty() || made.expectedArguments.size() > given.size())
    return std::nullopt;
  return instantiateCallee(made.sourceCode, isUsed);
}

VarId LibraryLinker::linkVariable(StringRef name) {
  CElaborator::Symbol *symbol = elaborator->findInLibrary(name);
  return symbol && symbol->kind == CElaborator::Symbol::Kind::Variable ? symbol->id : None;
}

void LibraryLinker::finish() {
  elaborator->defineAllFunctions();
}

} // namespace tenon::seq
