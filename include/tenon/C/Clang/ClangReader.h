//===- tenon/C/Clang/ClangReader.h - C and C++, read by Clang -------------===//
//
// This is the second reader of programs (docs/c-projects.md). It has the user's Clang compile each file to bitcode,
// without optimization, and translates all that `main` can reach into the bytecode of the machine. Names and places
// come from the debug information. Functions that no file defines come from Tenon's library, or else cut a run off.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_CLANG_CLANGREADER_H
#define TENON_C_CLANG_CLANGREADER_H

#include "tenon/C/Clang/TranslationUnit.h"
#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/Support/Error.h"

#include <functional>
#include <map>

namespace tenon::seq {

struct ClangInstallation {
  std::string path;
  unsigned version = 0; ///< The major one.
};

/// Finds the program that the variable TENON_CLANG names, or else the newest Clang on the PATH whose bitcode Tenon can
/// read. The error says what to install.
llvm::Expected<ClangInstallation> findClang();

/// Asks a compiler such as `cc` or `/usr/bin/g++` for the standard that it takes without a flag, such as `gnu23`. There
/// is no result, and nothing is run, unless the compiler is on the PATH.
std::optional<std::string> defaultStandardOf(llvm::StringRef compiler, bool isCxx);

/// Whether a target such as `x86_64-linux-gnu` has the processor, the system and the sizes of types that Tenon runs on.
bool isThisMachine(llvm::StringRef triple);

/// The words of a compiler's command as Clang takes them. They are `arguments` if these are given, and else the parts
/// of `line`. A word `@file` stands for the words in that file, whose path is relative to `folder`.
llvm::Expected<std::vector<std::string>> wordsOfCommand(const std::optional<std::vector<std::string>> &arguments,
                                                        llvm::StringRef line, llvm::StringRef folder);

struct ClangRequest {
  std::vector<TranslationUnit> units;
  std::map<std::string, std::string> macros = {}; ///< A `#define` of one of these in the program has no effect.
  std::vector<std::string> arguments = {};        ///< `main` finds them in `argv`.
  /// If this is set, it may give a text that is read instead of a file of the program.
  std::function<std::optional<std::string>(llvm::StringRef path)> overlay = {};
  std::vector<std::string> overlaidFiles = {}; ///< The overlay is also asked for these, even if they are of the system.
  /// If these are set, they list the files that seem to define an identifier which the program needs, and those that go
  /// with one of its own headers. The file that does define the name is added to the program.
  std::function<std::vector<TranslationUnit>(llvm::StringRef name, bool allMentions)> definersOf = {};
  std::function<std::vector<TranslationUnit>(llvm::ArrayRef<std::string> headers, llvm::StringRef name)> companionsOf =
      {};
  /// The files that the user has named. Each has to be a unit or be included by one, and `main` has to be theirs.
  std::vector<std::string> namedFiles = {};
  /// If this is set, it hears of each file that might define a missing name, be it only with other flags.
  std::function<void(llvm::StringRef path)> onCandidate = {};
  /// If this is set, it hears of each unit of the program, as it has been compiled.
  std::function<void(const TranslationUnit &unit)> onUnit = {};
  /// If this is set, it hears of each file that is added.
  std::function<void(llvm::StringRef path)> onAddition = {};
  /// If this is set, it hears of each file that is left out although it defines a name that Tenon models.
  std::function<void(llvm::StringRef path, llvm::StringRef name)> onOmission = {};
};

/// Returns the program, whose `translated` is set, or null after errors or at the end of the budget. Clang's errors are
/// reported in its words. `sources` gets those of the program's own files that it lacks, and `diagnostics` has to be
/// about these. Most of the time is Clang's, which reads a program that defines NDEBUG twice.
std::unique_ptr<Program> readWithClang(const ClangInstallation &clang, const ClangRequest &request,
                                       llvm::SourceMgr &sources, DiagnosticEngine &diagnostics, const Budget &budget);

struct PreprocessedText {
  std::string text;   ///< After errors, it reaches as far as Clang has come.
  std::string errors; ///< It is empty if Clang has accepted the text.
};

/// What Clang's preprocessor makes of a text, with the flags of a unit. An error is about the process.
llvm::Expected<PreprocessedText> preprocessWithClang(const TranslationUnit &unit, llvm::StringRef text,
                                                     const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_CLANG_CLANGREADER_H
