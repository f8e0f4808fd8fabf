//===- tenon/Support/Diagnostics.h - Errors, warnings and notes -----------===//
//
// Diagnostics are values: they are collected while a stage runs, sorted by
// position when the stage ends, and printed by a separate function. So one run
// reports several errors, and output is the same whatever order they were found in.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_DIAGNOSTICS_H
#define TENON_SUPPORT_DIAGNOSTICS_H

#include "tenon/Support/Warnings.h"

#include "llvm/ADT/StringRef.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/SMLoc.h"
#include "llvm/Support/SourceMgr.h"
#include "llvm/Support/raw_ostream.h"

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace tenon {

class AllowComments;

/// Warnings and remarks give advice that hides no fault. A warning fails a run under --strict, and a remark never does.
enum class Severity { Error, Warning, Remark, Note };

/// The errors that some caller treats differently from all others.
enum class ErrorCause {
  Other,
  OutsideSubset, ///< The analysis of a C program has met a construct that Tenon does not support.
  WrongCall,     ///< A call in a C program has other types than its callee, so that compilers differ on what it does.
  NoEntry,       ///< A C program has neither `main` nor a single other function to start with.
};

/// One message about a place in a source file.
///
/// `range` is half open and may be invalid (default constructed), in which case only the message is printed.
struct Diagnostic {
  Severity severity = Severity::Error;
  llvm::SMRange range;
  std::string message;
  /// Places that explain the message, printed after it: an earlier definition, a parameter's declaration, what to do.
  std::vector<Diagnostic> notes;
  llvm::StringRef name = {}; ///< A refusal, a warning or a remark has one of WarningNames.
  ErrorCause cause = ErrorCause::Other;
  std::string meant = {}; ///< The name that an error suggests for a wrong one.

  /// Turns an error into a warning of this kind, and returns *this. A warning keeps its name.
  Diagnostic &demote(Warning kind);
  /// Adds a note that points at `where`; returns *this so that notes can be chained.
  Diagnostic &note(llvm::SMRange where, const llvm::Twine &text);
  /// Adds a note without a position.
  Diagnostic &note(const llvm::Twine &text);
};

/// Collects diagnostics about the buffers of one llvm::SourceMgr.
class DiagnosticEngine {
public:
  explicit DiagnosticEngine(const llvm::SourceMgr &sources) : sources(sources) {}

  /// Reports an error. The result may be used to add notes and is valid until the engine is destroyed or cleared.
  /// The same message at the same place is kept once (evaluation visits one expression for many index values).
  Diagnostic &error(llvm::SMRange where, const llvm::Twine &message);
  Diagnostic &error(llvm::SMLoc where, const llvm::Twine &message) {
    return error(llvm::SMRange(where, where), message);
  }
  Diagnostic &error(ErrorCause cause, llvm::SMRange where, const llvm::Twine &message);
  /// Reports an error about a name. Unless `meant` is empty, the message goes on to suggest it.
  Diagnostic &wrongName(llvm::SMRange where, const llvm::Twine &message, llvm::StringRef meant);
  /// Refuses a construct that could hide a fault. This is an error with the name of `kind`, unless the source allows()
  /// the construct. Then nothing is reported, and notes that are added to the result are dropped.
  Diagnostic &refuse(Warning kind, llvm::SMRange where, const llvm::Twine &message);
  Diagnostic &warning(Warning kind, llvm::SMRange where, const llvm::Twine &message);
  Diagnostic &remark(Warning kind, llvm::SMRange where, const llvm::Twine &message);

  /// Says whether a comment `// tenon: allow NAME` covers the place. It reads the sources once, and again after one has
  /// been added.
  bool allows(Warning kind, llvm::SMRange where) const;

  /// Takes back what was reported since all() had `mark` members.
  std::vector<Diagnostic> takeSince(size_t mark);
  /// Reports again what was taken back.
  void add(const Diagnostic &diagnostic);

  /// Counts a search for what a wrong name was meant to be, and says whether it is among the first hundred. Each
  /// compares the name with all others, and nobody reads more.
  bool maySuggest() { return ++suggestions <= 100; }

  unsigned errorCount() const { return errors; }
  bool hasErrors() const { return errors != 0; }
  const std::deque<Diagnostic> &all() const { return diagnostics; }
  /// Returns what users are told, sorted by file, position and severity: all() without what a comment
  /// `// tenon: allow NAME` silences, and with a warning for each mistake in such a comment.
  std::vector<Diagnostic> reported() const;

  /// Prints the diagnostics that are reported(), each as `file:line:col: error: …`, the source
  /// line (cut to a window around the caret if it is long) and a caret under the range. After `maxErrors` errors
  /// one line says how many more there are.
  void print(llvm::raw_ostream &os, unsigned maxErrors = 20) const;

  const llvm::SourceMgr &sourceManager() const { return sources; }

private:
  Diagnostic &add(Severity severity, llvm::SMRange where, const llvm::Twine &message);
  const AllowComments &allowComments() const;

  const llvm::SourceMgr &sources;
  mutable std::shared_ptr<const AllowComments> comments;
  mutable unsigned buffersWithKnownComments = 0;
  std::deque<Diagnostic> diagnostics;
  llvm::StringSet<> seen;
  Diagnostic dropped; ///< Receives the notes of a diagnostic that is repeated or allowed.
  unsigned errors = 0;
  size_t suggestions = 0;
};

} // namespace tenon

#endif // TENON_SUPPORT_DIAGNOSTICS_H
