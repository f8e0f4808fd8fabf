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
    bool operator==(const Position &) const = default;
  };

  std::string severity; ///< As docs/schema.json names it.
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

PlacedDiagnostic placed(const llvm::SourceMgr &sources, const Diagnostic &diagnostic);

/// All diagnostics, in the order in which they are printed.
std::vector<PlacedDiagnostic> placed(const DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_SUPPORT_PLACEDDIAGNOSTIC_H
