//===- tenon/Lower/SourceText.h - Quotes from the source ------------------===//

#ifndef TENON_LOWER_SOURCETEXT_H
#define TENON_LOWER_SOURCETEXT_H

#include "llvm/Support/SMLoc.h"

#include <string>

namespace tenon {

/// Returns the source text of a range on one line, restoring the parentheses at the ends of an expression.
std::string sourceText(llvm::SMRange range);

} // namespace tenon

#endif // TENON_LOWER_SOURCETEXT_H
