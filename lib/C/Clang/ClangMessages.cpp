//===- ClangMessages.cpp - Clang's errors as diagnostics ------------------===//

#include "ClangMessages.h"

#include "tenon/Support/Input.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace tenon::seq::bitcode {

void reportClangMessages(StringRef messages, SourceMap &sources, DiagnosticEngine &diagnostics) {
  const Regex placed("^(.+):([0-9]+):([0-9]+): (fatal error|error|note): (.*)$"), plain("(^|: )error: (.*)$");
  Diagnostic *last = nullptr;
  for (StringRef line : split(messages, '\n')) {
    SmallVector<StringRef, 6> parts;
    unsigned row = 0, column = 0;
    if (placed.match(line, &parts) && to_integer(parts[2], row) && to_integer(parts[3], column)) {
      if (auto text = readInput(parts[1]))
        sources.add(parts[1], (*text)->getBuffer());
      SMLoc at = sources.locationAt(parts[1], row, column);
      SMRange range = at.isValid() ? SMRange(at, at) : SMRange();
      if (parts[4] != "note")
        last = &diagnostics.error(range, parts[5]);
      else if (last)
        last->note(range, parts[5]);
    } else if (plain.match(line, &parts)) {
      last = &diagnostics.error(SMRange(), parts[2]);
    }
  }
  if (!last)
    diagnostics.error(SMRange(), "Clang has failed: " + messages.trim());
}

} // namespace tenon::seq::bitcode
