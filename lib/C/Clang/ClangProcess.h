//===- ClangProcess.h - Running Clang -------------------------------------===//

#ifndef TENON_LIB_C_CLANG_CLANGPROCESS_H
#define TENON_LIB_C_CLANG_CLANGPROCESS_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/Support/Host/ChildProcess.h"
#include "tenon/Support/Host/TemporaryFolder.h"

#include "llvm/Support/MemoryBuffer.h"

namespace tenon::seq::bitcode {

/// The name that Tenon's assert.h adds to a module's `llvm.dependent-libraries` metadata if NDEBUG was defined when the
/// header was included.
constexpr llvm::StringLiteral NdebugMarker = "tenon-ndebug";

/// Clang's output for one file.
struct Compilation {
  std::unique_ptr<llvm::MemoryBuffer> bitcode = nullptr; ///< The bitcode, or null after errors.
  std::string messages;
  std::vector<std::string> nonSystemFiles = {}; ///< The file and its headers, except system headers.
  std::string recordLayoutDump = {};            ///< Clang's description of the structs in the bitcode.
};

/// Runs Clang and reads its output through pipes, so a full disk cannot be mistaken for an error in the program.
class ClangProcess {
public:
  /// If `isRelease` is true, NDEBUG disables assertions.
  ClangProcess(const ClangInstallation &clang, const Budget &budget, bool isRelease = false);

  /// Compiles a unit, reading `texts` in place of the files with those paths. Returns an error only if the process
  /// itself fails.
  llvm::Expected<Compilation> compile(const TranslationUnit &unit, const std::map<std::string, std::string> &texts);
  /// Returns the preprocessed unit with its macro definitions and line markers, as far as Clang gets. Errors in the
  /// source are left to compile().
  llvm::Expected<std::string> listMacroDefinitions(const TranslationUnit &unit,
                                                   const std::map<std::string, std::string> &texts);
  /// Preprocesses a text with the flags of the unit, but outside the unit's folder.
  llvm::Expected<PreprocessedText> preprocess(TranslationUnit unit, llvm::StringRef text);

private:
  void appendFileRemapFlags(const std::map<std::string, std::string> &texts, std::vector<std::string> &arguments);
  /// Runs Clang on a unit, with `arguments` followed by the unit's language and preprocessor flags. Returns an error
  /// unless Clang exits with 0, or with 1 and a message.
  llvm::Expected<ProgramOutput> runClangOn(const TranslationUnit &unit, std::vector<std::string> arguments);

  const ClangInstallation &clang;
  const Budget &budget;
  const bool isRelease;
  TemporaryFolder folder; ///< Holds Tenon's headers, and the texts that Clang reads in place of files.
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CLANGPROCESS_H
