//===- tenon/IR/Types/ValueText.h - Values as text and as JSON ------------===//

#ifndef TENON_IR_TYPES_VALUETEXT_H
#define TENON_IR_TYPES_VALUETEXT_H

#include "tenon/IR/Types/DataType.h"

namespace llvm::json {
class Value;
} // namespace llvm::json

namespace tenon {

/// As the source writes the value with these scalars: `3`, `1.25`, `{3, {ack, nack}}`, and `1.0/3` where there is no
/// finite decimal. A queue is `[1, 2]`, where a message that will be read twice stands twice.
std::string textOf(DataType type, llvm::ArrayRef<Rational> value);

/// What stands in the brackets for an element of an array with this DataType::index().
std::string indexText(DataType index, uint64_t position);
/// The members of a set with these flags, as the source writes them.
std::vector<std::string> memberTexts(DataType set, llvm::ArrayRef<Rational> flags);

/// A record is an object, an array or a container is an array, and the member of an enumeration is a string. So is
/// `none`. A union is an object whose one member has the name of the tag.
llvm::json::Value jsonOf(DataType type, llvm::ArrayRef<int64_t> value);

} // namespace tenon

#endif // TENON_IR_TYPES_VALUETEXT_H
