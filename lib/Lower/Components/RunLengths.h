//===- RunLengths.h - Run-length encoding of rows of values ---------------===//
//
// The unused slots of a list form one run, which takes a few bytes and is skipped block by block.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_RUNLENGTHS_H
#define TENON_LIB_LOWER_COMPONENTS_RUNLENGTHS_H

#include "tenon/Core/Program/FiniteValues.h"

namespace tenon {

/// Appends the encoding of a row. Different rows have different encodings.
void encodeRunLengths(ValueRow row, std::string &bytes);

/// Decodes the output of encodeRunLengths() into a row of the same length. Trailing bytes are ignored.
void decodeRunLengths(llvm::StringRef bytes, llvm::MutableArrayRef<int64_t> row);

/// Returns true if all numbers of a row lie in the domain.
bool isWithin(ValueRow row, SmallDomain domain);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_RUNLENGTHS_H
