//===- tenon/C/Project/ProgramReader.h - Clang or the built-in reader -----===//
//
// A program is read by Clang if Clang is installed, unless a repair or a proof for arbitrary input needs the syntax
// trees of the built-in reader. If the built-in reader would miss a fault, Clang is used instead, or a Doubt is
// recorded, which turns the verdict *holds* into *unknown* (docs/c-projects.md).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_PROJECT_PROGRAMREADER_H
#define TENON_C_PROJECT_PROGRAMREADER_H

#include "tenon/C/Clang/ClangReader.h"
#include "tenon/C/Read/CFrontend.h"

namespace tenon::seq {

enum class Reader { Auto, BuiltIn, Clang };

struct ReaderOptions {
  Reader reader = Reader::Auto;
  std::map<std::string, std::string> macros = {}; ///< Macros that override the definitions in the files.
  std::vector<std::string> includeFolders = {};   ///< The include path.
  std::vector<std::string> flags = {};            ///< Further compiler flags, as extractSemanticFlags() returns them.
  std::string database = {};                      ///< A compilation database or its folder, if any.
  std::vector<std::string> arguments = {};        ///< The program's `argv`.
  bool usesMathIntegers = false; ///< True for mathematical integers, which only the built-in reader supports.
  bool needsSyntaxTrees =
      false; ///< If true, the built-in reader is used whenever it accepts the files, as for a repair.
  /// The folder that the file belongs in, if it is read from somewhere else. Its headers are also looked up in this
  /// folder.
  std::optional<std::string> homeFolder = {};
  /// Optional. May return a text to read in place of a file.
  std::function<std::optional<std::string>(llvm::StringRef path)> overlay = {};
  /// Files that Clang takes from the overlay even if they are system headers.
  std::vector<std::string> overlaidFiles = {};
};

/// Owns a program, its texts and its diagnostics.
class ProgramReader {
public:
  explicit ProgramReader(ReaderOptions options);

  /// Reads the files of one program. Call it only once. Returns null after errors, or if the budget runs out.
  const Program *read(llvm::ArrayRef<std::string> files, const Budget &budget);

  // These accessors refer to the reader that was chosen.
  DiagnosticEngine &diagnostics() { return clangResult ? clangResult->diagnostics : frontend.diagnosticEngine(); }
  const Program &program() const { return clangResult ? *clangResult->program : frontend.program(); }
  /// Returns the built-in front end, or null if Clang was chosen.
  CFrontend *builtInFrontendIfChosen() { return clangResult ? nullptr : &frontend; }
  /// Returns the built-in front end if it accepted the files, even if Clang was chosen. Otherwise returns null.
  CFrontend *frontendWithSyntaxTrees() { return hasSyntaxTrees ? &frontend : nullptr; }
  bool hasTriedBuiltIn() const { return !frontend.files().empty(); }
  /// Returns a sentence for reports that names Clang and says why it was chosen. Empty for the built-in reader.
  const std::string &readerChoiceNote() const { return readerNote; }
  /// Returns true if Clang was chosen only as the default, and not because the built-in reader lacks something.
  bool isClangByDefault() const { return clangResult && program().otherReaderVersion; }
  /// Returns true if isClangByDefault() holds and both readers saw the same code. May run Clang's preprocessor.
  bool readersAgree() const {
    return isClangByDefault() && program().trustsOtherReaderVersion(Program::Evidence::Violation);
  }

  const ReaderOptions options;

private:
  struct ClangResult {
    explicit ClangResult(const llvm::SourceMgr &sources) : diagnostics(sources) {}
    DiagnosticEngine diagnostics;
    std::unique_ptr<Program> program;
  };

  std::optional<std::string> reasonForClang(llvm::ArrayRef<std::string> files) const;
  void addDefaultStandard(TranslationUnit &unit);
  TranslationUnit addUserFlags(TranslationUnit unit);
  const Program *readBuiltIn(llvm::ArrayRef<std::string> files);
  Program *readByClang(const ClangInstallation &clang, llvm::ArrayRef<std::string> files, llvm::StringRef reason,
                       const Budget &budget);
  llvm::Expected<const MacroName *> findDivergentMacro(llvm::ArrayRef<std::string> files, const Budget &budget);
  std::optional<Doubt> findReaderMismatch(llvm::ArrayRef<std::string> files, const Budget &budget);
  Program *rereadWithClang(llvm::ArrayRef<std::string> files, const Budget &budget);
  const Program *choosePrimaryVersion(llvm::ArrayRef<std::string> files, const Budget &budget);
  const Program *retryWithClang(llvm::ArrayRef<std::string> files, const Budget &budget);

  CFrontend frontend;
  std::unique_ptr<ClangResult> clangResult;
  std::unique_ptr<ClangResult>
      secondaryClangResult; ///< Clang's result, if the built-in reader's version is the primary one.
  std::string readerNote;
  bool hasSyntaxTrees = false;
  std::map<std::pair<std::string, bool>, std::optional<std::string>> defaultStandards; ///< By compiler and language.
};

} // namespace tenon::seq

#endif // TENON_C_PROJECT_PROGRAMREADER_H
