//===- tenon/IR/Types/ValueText.h - Values as text and as JSON ------------===//

#ifndef TENON_IR_TYPES_VALUETEXT_H
#define TENON_IR_TYPES_VALUETEXT_H

#include "tenon/IR/Types/DataType.h"

namespace llvm::json {
class Value;
} // namespace llvm::json

namespace tenon {

/// Formats a value as in the source: `3`, `1.25`, `{3, {ack, nack}}`, or `1.0/3` if there is no finite decimal. A queue
/// is printed as `[1, 2]`, with a duplicated message listed twice.
std::string textOf(DataType type, llvm::ArrayRef<Rational> value);

/// Returns the source text of an array's index value at this position, such as an enumerator. `index` is the index
/// type.
std::string indexText(DataType index, uint64_t position);
/// Returns the source text of each member of a set. `flags` has one bool for each value of the member type.
std::vector<std::string> memberTexts(DataType set, llvm::ArrayRef<Rational> flags);

/// Converts a value to JSON. A record is an object, and an array or a container is an array. A member of an enumeration
/// is a string, as is `none`. A union is an object with one member, which is named after the tag.
llvm::json::Value jsonOf(DataType type, llvm::ArrayRef<int64_t> value);

} // namespace tenon

#endif // TENON_IR_TYPES_VALUETEXT_H
