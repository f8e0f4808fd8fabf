//===- ClangProcess.h - Running Clang -------------------------------------===//

#ifndef TENON_LIB_C_CLANG_CLANGPROCESS_H
#define TENON_LIB_C_CLANG_CLANGPROCESS_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/Support/Host/ChildProcess.h"
#include "tenon/Support/Host/TemporaryFolder.h"

#include "llvm/Support/MemoryBuffer.h"

namespace tenon::seq::bitcode {

/// A module depends on a library of this name if NDEBUG would have turned some of its assertions off.
constexpr llvm::StringLiteral MarkOfNdebug = "tenon-ndebug";

/// What Clang has made of one file.
struct Compilation {
  std::unique_ptr<llvm::MemoryBuffer> bitcode = nullptr; ///< It is null after errors.
  std::string messages;
  std::vector<std::string> ownFiles = {}; ///< The file and those of its headers that are not of the system.
  std::string layouts = {};               ///< Clang's description of the structs in the bitcode.
};

/// Runs Clang, which answers through pipes. So a full disk cannot pass for an error in the program.
class ClangProcess {
public:
  /// With `isRelease`, NDEBUG turns assertions off.
  ClangProcess(const ClangInstallation &clang, const Budget &budget, bool isRelease = false);

  /// `texts` are read instead of the files with these paths. The error is about the process, and not about the text.
  llvm::Expected<Compilation> compile(const TranslationUnit &unit, const std::map<std::string, std::string> &texts);
  /// The preprocessed unit with its definitions and line markers, as far as Clang comes. Errors are left to compile().
  llvm::Expected<std::string> listDefinitions(const TranslationUnit &unit,
                                              const std::map<std::string, std::string> &texts);
  /// The text is read with the flags of the unit, but not in its folder.
  llvm::Expected<PreprocessedText> preprocess(TranslationUnit unit, llvm::StringRef text);

private:
  void addReplacements(const std::map<std::string, std::string> &texts, std::vector<std::string> &arguments);
  /// Runs Clang with these arguments, the flags that say how the unit is read, and its path. The exit code is 0 or 1.
  llvm::Expected<ProgramOutput> runOn(const TranslationUnit &unit, std::vector<std::string> arguments);

  const ClangInstallation &clang;
  const Budget &budget;
  const bool isRelease;
  TemporaryFolder folder; ///< It has Tenon's headers, and the texts that Clang reads instead of files.
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CLANGPROCESS_H
