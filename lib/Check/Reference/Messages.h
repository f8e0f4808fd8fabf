//===- Messages.h - Channels, and the labels of what they pass ------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_MESSAGES_H
#define TENON_LIB_CHECK_REFERENCE_MESSAGES_H

#include "tenon/Check/Reference/Datum.h"
#include "tenon/Front/Syntax/Ast.h"

#include <map>

namespace tenon::reference {

/// What follows the name of a channel or an operation in a label.
struct Message {
  enum class Failure : uint8_t {
    None,
    Undefined, ///< The writer or the caller has no values that fit.
    NoResult,  ///< The operation fails. The values are its arguments.
  };
  Words values = {};
  Failure failure = Failure::None;

  friend auto operator<=>(const Message &, const Message &) = default;
};

/// A channel with all its indices, or the signature of an operation.
struct Channel {
  Words name = {};
  const Type *type = nullptr;                         ///< That of its values, or of the arguments as a record.
  const Type *result = nullptr;                       ///< Only an operation can have one.
  const ast::ChannelDefinition *definition = nullptr; ///< It is null for an operation.
  llvm::SMRange range = {};                           ///< Of the name in the declaration.
  size_t position = 0;                                ///< It counts the channels in the order of the text.
  const Channel *input = nullptr, *output = nullptr;  ///< With a buffer, these are `c` and `c.out`.

  bool isOperation() const { return !definition; }
  /// "Buffers and operations that get the same name are joined even inside a named composition."
  bool isOnePerName() const { return isOperation() || input; }

  /// The types of the single values of a whole message.
  std::vector<const Type *> scalars() const;
  /// The message that these words spell, if they spell one. A number may be outside of its range.
  std::optional<Message> read(WordsRef words) const;
  Words spell(const Message &message) const;
  /// "A buffer for an enumeration with the member `out` or `clear` has `c._out` or `c._clear`."
  std::string freeWord(const std::string &word) const { return read(word) ? freeWord("_" + word) : word; }
  /// The value of a message that is no failure. It may not fit the type. This is not for operations.
  Datum valueOf(const Message &message) const;
  /// Whether these different messages include all that fit the type.
  bool hasNoMoreThan(llvm::ArrayRef<Message> messages) const;
};

/// Channels by the names that they have at some place.
using Channels = std::map<Words, const Channel *>;

/// A label, taken apart by the channels of a system.
struct Label {
  Words path = {};
  const Channel *channel = nullptr;    ///< It is null for a plain action.
  std::optional<Message> message = {}; ///< Without one, the name of a channel stands for all its messages.
};
Label labelOf(WordsRef words, const Channels &channels);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_MESSAGES_H
