//===- ShortNames.h - Names of components in traces -----------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_SHORTNAMES_H
#define TENON_LIB_CHECK_REVIEW_SHORTNAMES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"

namespace tenon {

/// For each name of a component, such as `SYSTEM.{a,b}::one:LOCK`, the shortest one that fits no other: the
/// composites around it, the sharing and the prefixes are each left out where they are not needed.
llvm::StringMap<std::string> shortNames(llvm::ArrayRef<llvm::StringRef> names);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SHORTNAMES_H
