//===- tenon/Support/NameSuggestion.h - What a name was meant to be -------===//

#ifndef TENON_SUPPORT_NAMESUGGESTION_H
#define TENON_SUPPORT_NAMESUGGESTION_H

#include "tenon/Support/Diagnostics.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon {

/// Returns the nearest candidate, or an empty string if none is near. Up to a third of the
/// name may differ, but one single letter is never suggested for another.
llvm::StringRef nearestName(llvm::StringRef name, llvm::ArrayRef<llvm::StringRef> candidates);

/// The same for a name in a source, with the candidates of several ranges. These are read only as long as
/// DiagnosticEngine::maySuggest(), so that the time does not grow with the square of the wrong names.
template <typename... Ranges>
std::string nearestName(DiagnosticEngine &diagnostics, llvm::StringRef name, const Ranges &...ranges) {
  llvm::SmallVector<llvm::StringRef, 16> candidates;
  if (diagnostics.maySuggest())
    (llvm::copy(ranges, std::back_inserter(candidates)), ...);
  return nearestName(name, candidates).str();
}

/// Returns "; did you mean 'X'?", or an empty string if `meant` is empty.
std::string suggestion(llvm::StringRef meant);

/// Returns those words for the nearest candidate.
inline std::string suggestion(llvm::StringRef name, llvm::ArrayRef<llvm::StringRef> candidates) {
  return suggestion(nearestName(name, candidates));
}

} // namespace tenon

#endif // TENON_SUPPORT_NAMESUGGESTION_H
