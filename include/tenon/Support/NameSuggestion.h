//===- tenon/Support/NameSuggestion.h - What a name was meant to be -------===//

#ifndef TENON_SUPPORT_NAMESUGGESTION_H
#define TENON_SUPPORT_NAMESUGGESTION_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon {

/// Returns "; did you mean 'X'?" for the nearest candidate, or an empty string if none is near. Up to a third of the
/// name may differ, but one single letter is never suggested for another.
std::string suggestion(llvm::StringRef name, llvm::ArrayRef<llvm::StringRef> candidates);

} // namespace tenon

#endif // TENON_SUPPORT_NAMESUGGESTION_H
