//===- PrintedDiagnostics.cpp - Diagnostics as an error -------------------===//

#include "tenon/Support/PrintedDiagnostics.h"

namespace tenon {

char PrintedDiagnostics::ID;

PrintedDiagnostics::PrintedDiagnostics(const DiagnosticEngine &engine) : diagnostics(toPlacedDiagnostic(engine)) {
  llvm::raw_string_ostream os(text);
  engine.print(os);
  text.resize(llvm::StringRef(text).rtrim('\n').size());
}

} // namespace tenon
