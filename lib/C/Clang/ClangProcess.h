//===- ClangProcess.h - Running Clang -------------------------------------===//

#ifndef TENON_LIB_C_CLANG_CLANGPROCESS_H
#define TENON_LIB_C_CLANG_CLANGPROCESS_H

#include "tenon/C/Clang/ClangReader.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/Support/MemoryBuffer.h"

namespace tenon::seq::bitcode {

/// A module depends on a library of this name if NDEBUG would have turned some of its assertions off.
constexpr llvm::StringLiteral MarkOfNdebug = "tenon-ndebug";

/// What Clang has made of one file.
struct Compilation {
  std::unique_ptr<llvm::MemoryBuffer> bitcode = nullptr; ///< It is null after errors.
  std::string messages;
  std::vector<std::string> ownFiles = {}; ///< The file and those of its headers that are not of the system.
  std::unique_ptr<llvm::MemoryBuffer> layouts = nullptr; ///< Clang's description of the structs in the bitcode.
};

/// Starts Clang without a shell. What it writes goes to a temporary folder, which is removed with this object.
class ClangProcess {
public:
  /// With `isRelease`, NDEBUG turns assertions off.
  ClangProcess(const ClangInstallation &clang, const Budget &budget, bool isRelease = false)
      : clang(clang), budget(budget), isRelease(isRelease) {}
  ~ClangProcess();
  ClangProcess(const ClangProcess &) = delete;
  ClangProcess &operator=(const ClangProcess &) = delete;

  /// `texts` are read instead of the files with these paths. The error is about the process, and not about the text.
  llvm::Expected<Compilation> compile(const TranslationUnit &unit, const std::map<std::string, std::string> &texts);
  /// The preprocessed unit with its definitions and line markers, as far as Clang comes. Errors are left to compile().
  llvm::Expected<std::string> listDefinitions(const TranslationUnit &unit,
                                              const std::map<std::string, std::string> &texts);
  /// The text is read with the flags of the unit, but not in its folder.
  llvm::Expected<PreprocessedText> preprocess(TranslationUnit unit, llvm::StringRef text);
  /// Returns the standard output, or an error if the exit code is not 0.
  llvm::Expected<std::string> ask(llvm::ArrayRef<std::string> arguments);

private:
  struct Ending {
    bool succeeded = false;
    std::unique_ptr<llvm::MemoryBuffer> output;
    std::string messages;
  };

  llvm::Error makeFolder();
  std::string pathOf(const llvm::Twine &name) const { return (folder + "/" + name).str(); }
  llvm::Error write(const llvm::Twine &name, llvm::StringRef text) const;
  llvm::Error addReplacements(const std::map<std::string, std::string> &texts, std::vector<std::string> &arguments);
  /// Runs Clang with these arguments, the flags that say how the unit is read, and its path.
  llvm::Expected<Ending> runOn(const TranslationUnit &unit, std::vector<std::string> arguments);
  llvm::Expected<Ending> run(llvm::ArrayRef<std::string> arguments);

  const ClangInstallation &clang;
  const Budget &budget;
  const bool isRelease;
  llvm::SmallString<128> folder;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_CLANGPROCESS_H
