//===- tenon/Core/Program/ValueParts.h - Decomposing values for display ---===//

#ifndef TENON_CORE_PROGRAM_VALUEPARTS_H
#define TENON_CORE_PROGRAM_VALUEPARTS_H

#include "tenon/IR/Types/DataType.h"

namespace tenon {

struct ContainerMembers {
  struct Member {
    std::vector<Rational> value;
    uint64_t offset =
        0; ///< The offset of the member's value, or of its membership flag, among the container's scalars.
    bool isDuplicated = false; ///< True for a message in a channel that is duplicated, and so will be received twice.
  };
  bool isOrdered = false;
  std::vector<Member> members = {};
};

/// Returns the members of a container value, which have the type `type.element()`, or nullopt if the type is no
/// container. Text traces and HTML pages access containers only through this function and removeMember().
std::optional<ContainerMembers> membersOfValue(DataType type, llvm::ArrayRef<Rational> value);

/// Removes a member from a container. `position` is its index in membersOfValue().
void removeMember(DataType type, llvm::MutableArrayRef<Rational> value, size_t position);

struct NamedParts {
  struct Part {
    std::string name; ///< Empty for an array element.
    DataType type;
    llvm::ArrayRef<Rational> value;
  };
  std::string opening = "{", closing = "}"; ///< The brackets around the parts in a text.
  std::vector<Part> parts = {};
};

/// Splits a value that is no container, such as a record or an array, into its parts. Returns nullopt if splitting
/// would show no more than textOf() does.
std::optional<NamedParts> namedPartsOfValue(DataType type, llvm::ArrayRef<Rational> value);

/// Like textOf(), but with the names of record members: `{round: 1, value: 0}`.
std::string namedTextOf(DataType type, llvm::ArrayRef<Rational> value);

/// Returns the namedTextOf() of each member of a container. A message that will be read twice appears twice.
std::vector<std::string> namedTextsOf(DataType container, const ContainerMembers &members);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_VALUEPARTS_H
