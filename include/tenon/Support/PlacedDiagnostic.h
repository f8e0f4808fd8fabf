//===- tenon/Support/PlacedDiagnostic.h - Diagnostics with lines and columns -===//

#ifndef TENON_SUPPORT_PLACEDDIAGNOSTIC_H
#define TENON_SUPPORT_PLACEDDIAGNOSTIC_H

#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// A diagnostic with lines and columns instead of pointers, so that it can outlive its source.
struct PlacedDiagnostic {
  /// A line and column, both 1-based. `column` counts bytes, as in printed diagnostics.
  struct Position {
    size_t line = 0, column = 0;
    size_t utf16Column = 0; ///< The column as editors count it.
    bool operator==(const Position &) const = default;
  };

  /// The first four levels are those of Severity. `Undecided` means that a limit has ended the work.
  enum Level { Error, Warning, Remark, Note, Undecided };

  Level severity = Error;
  std::string message;
  std::string input = {}; ///< The command's input file that led to the diagnostic, if any.
  std::string file = {};  ///< The source file. Empty if the diagnostic has no position.
  Position begin = {}, end = {};
  std::vector<PlacedDiagnostic> notes = {};
  std::string name = {}; ///< The name of a warning or remark. Empty otherwise.
  ErrorCause cause = ErrorCause::Other;
  std::string suggestedName = {}; ///< The "did you mean" suggestion for a wrong name.

  bool operator==(const PlacedDiagnostic &) const = default;
};

/// Returns the name of the severity in docs/schema.json.
llvm::StringRef severityName(PlacedDiagnostic::Level severity);

PlacedDiagnostic toPlacedDiagnostic(const llvm::SourceMgr &sources, const Diagnostic &diagnostic);

/// Converts all diagnostics, in the order in which they are printed.
std::vector<PlacedDiagnostic> toPlacedDiagnostic(const DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_SUPPORT_PLACEDDIAGNOSTIC_H
