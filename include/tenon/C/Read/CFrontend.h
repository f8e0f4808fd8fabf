//===- tenon/C/Read/CFrontend.h - C files to a sequential program ---------===//

#ifndef TENON_C_READ_CFRONTEND_H
#define TENON_C_READ_CFRONTEND_H

#include "tenon/C/Read/AstC.h"
#include "tenon/C/Read/SequentialProgram.h"
#include "tenon/Support/Diagnostics.h"

#include "llvm/Support/SourceMgr.h"

#include <deque>
#include <functional>
#include <memory>

namespace tenon {

/// Owns everything that one run of the front end makes of C files (docs/c-programs.md), which are one program together.
class CFrontend {
public:
  /// `macros` overrides the values of macros in the files. `folders` are searched for headers that are not beside the
  /// file that includes them.
  explicit CFrontend(std::map<std::string, std::string> macros = {}, std::vector<std::string> folders = {})
      : diagnostics(sources), macros(std::move(macros)), folders(std::move(folders)) {}
  CFrontend(const CFrontend &) = delete;
  CFrontend &operator=(const CFrontend &) = delete;

  /// Reads and parses a file (`-` is standard input). False if errors were reported.
  bool parse(llvm::StringRef path);
  /// Parses a text that is in memory already.
  bool parseText(llvm::StringRef text, llvm::StringRef name);
  /// Gives a header this text, instead of that on the disk. `path` is as in headers().
  void provideHeader(llvm::StringRef text, llvm::StringRef path);
  /// This is called with each path at which a header is looked for, whether or not it is there.
  std::function<void(llvm::StringRef path)> onHeaderLookup;
  /// A program finds these words in `argv`, behind its name.
  std::vector<std::string> arguments;
  /// Headers that may lie beside a file are looked for here last.
  std::optional<std::string> homeFolder;
  /// Checks all files parsed so far; null if errors were reported. What the parser has reported does not hide other
  /// mistakes; a syntax error leaves those constructs that are outside the subset.
  const seq::Program *analyze(bool isMath);

  const std::deque<ast::CFile> &files() const { return parsed; }
  /// The texts of the program's own headers, by their paths.
  const std::map<std::string, llvm::StringRef> &headers() const { return included; }
  /// There is one list for each of the files.
  llvm::ArrayRef<FollowedDirectives> followedDirectives() const { return followed; }
  const std::map<std::string, std::string> &givenMacros() const { return macros; }
  const std::vector<std::string> &headerFolders() const { return folders; }
  const llvm::SourceMgr &sourceManager() const { return sources; }
  llvm::SourceMgr &sourceManager() { return sources; }
  DiagnosticEngine &diagnosticEngine() { return diagnostics; }
  /// Returns the program, which exists only after analyze(). Mutants are added to it.
  seq::Program &program() { return *analyzed; }
  const seq::Program &program() const { return *analyzed; }

private:
  bool parseBuffer(std::unique_ptr<llvm::MemoryBuffer> buffer);
  std::optional<llvm::StringRef> findHeader(llvm::StringRef name, llvm::SMLoc place, HeaderSearch search);

  llvm::SourceMgr sources;
  DiagnosticEngine diagnostics;
  std::map<std::string, std::string> macros;
  std::vector<std::string> folders;
  std::map<std::string, llvm::StringRef> included;
  std::vector<FollowedDirectives> followed;
  ast::AstContext context;
  std::deque<ast::CFile> parsed;
  std::unique_ptr<seq::Program> analyzed;
};

} // namespace tenon

#endif // TENON_C_READ_CFRONTEND_H
