//===- tenon/C/Clang/ClangReader.h - C and C++, read by Clang -------------===//
//
// The alternative to the built-in C reader (docs/c-projects.md). The user's Clang compiles each file to unoptimized
// bitcode, and everything reachable from `main` is translated into the bytecode of Machine.h. Names and source
// locations come from the debug information. A function that no file defines comes from Tenon's library. If that lacks
// it too, the runs that call it end as unsupported.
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
  unsigned version = 0; ///< The major version.
};

/// Finds the program that the variable TENON_CLANG names, or else the newest Clang on the PATH whose bitcode Tenon can
/// read. The error says what to install.
llvm::Expected<ClangInstallation> findClang();

/// Asks a compiler such as `cc` or `/usr/bin/g++` for its default language standard, such as `gnu23`. Runs nothing and
/// returns nothing unless the compiler is on the PATH.
std::optional<std::string> defaultStandardOf(llvm::StringRef compiler, bool isCxx);

/// Returns true if a target such as `x86_64-linux-gnu` has the same processor, system and type sizes as the host.
bool tripleMatchesHost(llvm::StringRef triple);

/// Returns the arguments of a compile command as Clang sees them: `arguments` if given, or else `line` split into
/// words. Expands each response file `@file`, whose path is relative to `folder`.
llvm::Expected<std::vector<std::string>> splitCommand(const std::optional<std::vector<std::string>> &arguments,
                                                      llvm::StringRef line, llvm::StringRef folder);

struct ClangRequest {
  std::vector<TranslationUnit> units;
  std::map<std::string, std::string> macros = {}; ///< Macros that override any `#define` of the same name.
  std::vector<std::string> arguments = {};        ///< The program's `argv`.
  /// Optional. May return a text to read in place of one of the program's files.
  std::function<std::optional<std::string>(llvm::StringRef path)> overlay = {};
  std::vector<std::string> overlaidFiles = {}; ///< Files to look up in the overlay even if they are system headers.
  /// Optional callbacks that propose files which may define a missing symbol. The first returns the files that seem to
  /// define `name`, and the second the sources that belong to these headers (`a.c` for `a.h`). The file that really
  /// defines the symbol is added to the program.
  std::function<std::vector<TranslationUnit>(llvm::StringRef name, bool allMentions)> findUnitsDefining = {};
  std::function<std::vector<TranslationUnit>(llvm::ArrayRef<std::string> headers, llvm::StringRef name)>
      findUnitsForHeaders = {};
  /// The files that the user named. Each must be a translation unit or be included by one. One of the files must define
  /// `main`.
  std::vector<std::string> userNamedFiles = {};
  /// Optional. Called for each file that might define a missing name, even if only under other flags.
  std::function<void(llvm::StringRef path)> onCandidateFile = {};
  /// Optional. Called for each translation unit that is linked into the program, with the flags that it was compiled
  /// with.
  std::function<void(const TranslationUnit &unit)> onUnitLinked = {};
  /// Optional. Called for each file that is added to the program because it defines a missing symbol.
  std::function<void(llvm::StringRef path)> onFileAdded = {};
  /// Optional. Called for each file that is not linked although it defines a needed function, because Tenon's library
  /// has a model of that function.
  std::function<void(llvm::StringRef path, llvm::StringRef name)> onFileOmitted = {};
};

/// Reads a program and sets its `clangBytecode`. Returns null after errors, or if the budget runs out. Clang's errors
/// are reported verbatim. The program's own files are added to `sources`, which `diagnostics` must refer to. Clang
/// takes most of the time, and compiles a program twice if it defines NDEBUG.
std::unique_ptr<Program> readWithClang(const ClangInstallation &clang, const ClangRequest &request,
                                       llvm::SourceMgr &sources, DiagnosticEngine &diagnostics, const Budget &budget);

struct PreprocessedText {
  std::string text;   ///< The output. After errors, it ends where Clang stopped.
  std::string errors; ///< Clang's messages, or empty if it accepted the text.
};

/// Runs Clang's preprocessor on a text, with the flags of a unit. Returns an error only if the process itself fails.
llvm::Expected<PreprocessedText> preprocessWithClang(const TranslationUnit &unit, llvm::StringRef text,
                                                     const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_CLANG_CLANGREADER_H
