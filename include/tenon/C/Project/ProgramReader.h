//===- tenon/C/Project/ProgramReader.h - Which reader reads a program -----===//
//
// Clang reads a program wherever it is installed, unless a patch or a proof for arbitrary input needs the trees of the
// built-in reader. Where that reader would miss a fault, it hands over to Clang or leaves a doubt (docs/c-projects.md).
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
  std::map<std::string, std::string> macros = {}; ///< They override those of the files.
  std::vector<std::string> folders = {};          ///< Of headers.
  std::vector<std::string> flags = {};            ///< Further ones, as meaningfulFlags() gives them.
  std::string database = {};                      ///< A compilation database or its folder, if any.
  std::vector<std::string> arguments = {};        ///< `main` finds them in `argv`.
  bool isMath = false;                            ///< Only the built-in reader has mathematical integers.
  bool needsTrees = false; ///< The built-in reader is kept wherever it reads the files, as for a repair.
  /// If a file is meant to stand in another folder, the headers beside it are also looked for there.
  std::optional<std::string> homeFolder = {};
  /// If this is set, it may give a text that is read instead of a file.
  std::function<std::optional<std::string>(llvm::StringRef path)> overlay = {};
  /// Clang takes the texts of these from the overlay even where it finds them among the headers of the system.
  std::vector<std::string> overlaidFiles = {};
};

/// Owns a program, its texts and its diagnostics.
class ProgramReader {
public:
  explicit ProgramReader(ReaderOptions options);

  /// Reads files that are one program together, once. The result is null after errors, or if the budget has ended.
  const Program *read(llvm::ArrayRef<std::string> files, const Budget &budget);

  // These are about the reader whose result counts.
  DiagnosticEngine &diagnostics() { return byClang ? byClang->diagnostics : frontend.diagnosticEngine(); }
  const Program &program() const { return byClang ? *byClang->program : frontend.program(); }
  /// It is null if Clang has read the program.
  CFrontend *builtIn() { return byClang ? nullptr : &frontend; }
  /// This is the built-in reader if it has accepted the files, even if Clang's reading counts. Otherwise it is null.
  CFrontend *trees() { return hasTrees ? &frontend : nullptr; }
  bool hasTriedBuiltIn() const { return !frontend.files().empty(); }
  /// A sentence for reports that names Clang, and says why it was chosen. It is empty for the built-in reader.
  const std::string &note() const { return choice; }
  /// Whether Clang's reading counts only because it is the default, and not because the built-in reader lacks
  /// something.
  bool hasNoReasonForClang() const { return byClang && program().secondReading; }
  /// Whether, beyond that, both readers have seen the same code. This may run Clang's preprocessor.
  bool readsAlike() const {
    return hasNoReasonForClang() && program().trustsSecondReading(Program::Evidence::Violation);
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
  TranslationUnit withOwnFlags(TranslationUnit unit);
  const Program *readBuiltIn(llvm::ArrayRef<std::string> files);
  Program *readByClang(const ClangInstallation &clang, llvm::ArrayRef<std::string> files, llvm::StringRef reason,
                       const Budget &budget);
  llvm::Expected<const MacroName *> findDecisiveMacro(llvm::ArrayRef<std::string> files, const Budget &budget);
  std::optional<Doubt> findOtherCode(llvm::ArrayRef<std::string> files, const Budget &budget);
  Program *handOver(llvm::ArrayRef<std::string> files, const Budget &budget);
  const Program *chooseReading(llvm::ArrayRef<std::string> files, const Budget &budget);
  const Program *retry(llvm::ArrayRef<std::string> files, const Budget &budget);

  CFrontend frontend;
  std::unique_ptr<ClangResult> byClang;
  std::unique_ptr<ClangResult> besideBuiltIn; ///< Clang has read the program too, but its reading is only the second.
  std::string choice;
  bool hasTrees = false;
  std::map<std::pair<std::string, bool>, std::optional<std::string>> defaultStandards; ///< By compiler and language.
};

} // namespace tenon::seq

#endif // TENON_C_PROJECT_PROGRAMREADER_H
