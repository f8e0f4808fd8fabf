//===- tenon/Support/PlacedDiagnostic.h - Diagnostics for programs --------===//

#ifndef TENON_SUPPORT_PLACEDDIAGNOSTIC_H
#define TENON_SUPPORT_PLACEDDIAGNOSTIC_H

#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// A diagnostic with lines and columns instead of pointers, so that it can outlive its source.
struct PlacedDiagnostic {
  /// Both count from 1. Columns count bytes, as the printed ones do.
  struct Position {
    size_t line = 0, column = 0;
    size_t utf16Column = 0; ///< The column as editors count it.
    bool operator==(const Position &) const = default;
  };

  /// The first four are those of Severity. The last says that a limit has ended the work.
  enum Level { Error, Warning, Remark, Note, Undecided };

  Level severity = Error;
  std::string message;
  std::string input = {}; ///< The file of the call that led to it, if there is one.
  std::string file = {};  ///< Empty if it has no position.
  Position begin = {}, end = {};
  std::vector<PlacedDiagnostic> notes = {};
  std::string name = {}; ///< Only a warning or a remark has one.
  ErrorCause cause = ErrorCause::Other;
  std::string meant = {}; ///< The name that an error suggests for a wrong one.

  bool operator==(const PlacedDiagnostic &) const = default;
};

/// The name that docs/schema.json has for it.
llvm::StringRef severityName(PlacedDiagnostic::Level severity);

PlacedDiagnostic placed(const llvm::SourceMgr &sources, const Diagnostic &diagnostic);

/// All diagnostics, in the order in which they are printed.
std::vector<PlacedDiagnostic> placed(const DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_SUPPORT_PLACEDDIAGNOSTIC_H
