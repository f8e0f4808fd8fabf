//===- ShortNames.h - Names of components in traces -----------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_SHORTNAMES_H
#define TENON_LIB_CHECK_REVIEW_SHORTNAMES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"

namespace tenon {

/// Maps each component name, such as `SYSTEM.{a,b}::one:LOCK`, to its shortest unambiguous form. The enclosing
/// composites, the sharing and the prefixes are each dropped if they are not needed.
llvm::StringMap<std::string> shortNames(llvm::ArrayRef<llvm::StringRef> names);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SHORTNAMES_H
