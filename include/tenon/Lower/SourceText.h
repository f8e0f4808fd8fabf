//===- tenon/Lower/SourceText.h - Quotes from the source ------------------===//

#ifndef TENON_LOWER_SOURCETEXT_H
#define TENON_LOWER_SOURCETEXT_H

#include "llvm/Support/SMLoc.h"

#include <string>

namespace tenon {

/// What the source says at a place, on one line. An expression gets back the parentheses at its ends.
std::string sourceText(llvm::SMRange range);

} // namespace tenon

#endif // TENON_LOWER_SOURCETEXT_H
