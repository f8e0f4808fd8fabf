//===- tenon/Support/PrintedDiagnostics.h - Diagnostics as an error -------===//

#ifndef TENON_SUPPORT_PRINTEDDIAGNOSTICS_H
#define TENON_SUPPORT_PRINTEDDIAGNOSTICS_H

#include "tenon/Support/PlacedDiagnostic.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// An error that carries diagnostics about a text other than the command's input. They are already formatted, with
/// positions and carets, so they are printed without a prefix.
class PrintedDiagnostics : public llvm::ErrorInfo<PrintedDiagnostics> {
public:
  static char ID;
  explicit PrintedDiagnostics(const DiagnosticEngine &engine);

  void log(llvm::raw_ostream &os) const override { os << text; }
  std::error_code convertToErrorCode() const override { return std::make_error_code(std::errc::invalid_argument); }
  const std::vector<PlacedDiagnostic> &all() const { return diagnostics; }

private:
  std::vector<PlacedDiagnostic> diagnostics;
  std::string text; ///< Without the last line's end.
};

} // namespace tenon

#endif // TENON_SUPPORT_PRINTEDDIAGNOSTICS_H
