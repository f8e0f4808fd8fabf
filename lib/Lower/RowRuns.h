//===- RowRuns.h - Rows as runs of equal numbers --------------------------===//
//
// The free places of a list are one run, which takes a few bytes and is skipped block by block.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_ROWRUNS_H
#define TENON_LIB_LOWER_ROWRUNS_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

/// Appends bytes that are the same only for the same row.
void appendRuns(ValueRow row, std::string &bytes);

/// Fills a row from the bytes that appendRuns() has made for one of its length. Further bytes may follow them.
void readRuns(llvm::StringRef bytes, llvm::MutableArrayRef<int64_t> row);

/// Whether a domain has all numbers of a row.
bool isWithin(ValueRow row, SmallDomain domain);

} // namespace tenon

#endif // TENON_LIB_LOWER_ROWRUNS_H
