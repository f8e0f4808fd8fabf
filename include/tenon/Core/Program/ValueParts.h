//===- tenon/Core/Program/ValueParts.h - What a value consists of ---------===//

#ifndef TENON_CORE_PROGRAM_VALUEPARTS_H
#define TENON_CORE_PROGRAM_VALUEPARTS_H

#include "tenon/IR/Types/DataType.h"

namespace tenon {

struct ContainerMembers {
  struct Member {
    std::vector<Rational> value;
    uint64_t offset = 0;    ///< Where its flag or its value begins among the scalars of the container.
    bool isDoubled = false; ///< It is a message that will be read twice.
  };
  bool isOrdered = false;
  std::vector<Member> all = {};
};

/// The members of a container, which have the type `type.element()`. There is nothing for a type that is no container.
/// Traces and pages know containers only through this function and removeMember().
std::optional<ContainerMembers> membersOfValue(DataType type, llvm::ArrayRef<Rational> value);

/// Takes the member with this position among membersOfValue() out of a container.
void removeMember(DataType type, llvm::MutableArrayRef<Rational> value, size_t position);

struct NamedParts {
  struct Part {
    std::string name; ///< It is empty for an element of an array.
    DataType type;
    llvm::ArrayRef<Rational> value;
  };
  std::string opening = "{", closing = "}"; ///< They stand around the parts in a text.
  std::vector<Part> all = {};
};

/// The parts of a value that is no container. There is nothing if textOf() says all about it.
std::optional<NamedParts> namedPartsOfValue(DataType type, llvm::ArrayRef<Rational> value);

/// As textOf(), with the names of the members of records: `{round: 1, value: 0}`.
std::string namedTextOf(DataType type, llvm::ArrayRef<Rational> value);

/// The namedTextOf() of each member of a container. A message that will be read twice stands twice.
std::vector<std::string> namedTextsOf(DataType container, const ContainerMembers &members);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_VALUEPARTS_H
