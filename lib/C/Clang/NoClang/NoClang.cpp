//===- NoClang.cpp - A host that cannot start a compiler ------------------===//

#include "tenon/C/Clang/ClangReader.h"

#include "tenon/Support/Problem.h"

using namespace llvm;

namespace tenon::seq {

Expected<ClangInstallation> findClang() {
  return problem("only the installed Tenon can start Clang");
}

std::optional<std::string> defaultStandardOf(StringRef, bool) {
  return std::nullopt;
}

bool tripleMatchesHost(StringRef) {
  return false;
}

Expected<std::vector<std::string>> splitCommand(const std::optional<std::vector<std::string>> &, StringRef, StringRef) {
  return findClang().takeError();
}

std::unique_ptr<Program> readWithClang(const ClangInstallation &, const ClangRequest &, SourceMgr &, DiagnosticEngine &,
                                       const Budget &) {
  llvm_unreachable("findClang() gives no installation");
}

Expected<PreprocessedText> preprocessWithClang(const TranslationUnit &, StringRef, const Budget &) {
  return findClang().takeError();
}

} // namespace tenon::seq
