//===- Messages.h - Channels, and the labels of what they pass ------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_MESSAGES_H
#define TENON_LIB_CHECK_REFERENCE_MESSAGES_H

#include "tenon/Check/Reference/Datum.h"
#include "tenon/Front/Syntax/Ast.h"

#include <map>

namespace tenon::reference {

/// The values that follow the name of a channel or an operation in a label.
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
  const Type *type = nullptr;   ///< The type of the channel's values, or of the operation's arguments as a record.
  const Type *result = nullptr; ///< The result type of an operation, or null.
  const ast::ChannelDefinition *definition = nullptr; ///< Null for an operation.
  llvm::SMRange range = {};                           ///< The range of the name in the declaration.
  size_t position = 0;                                ///< The channel's index in source order.
  /// The two ends of a buffered channel, `c` and `c.out`. Null without a buffer.
  const Channel *input = nullptr, *output = nullptr;

  bool isOperation() const { return !definition; }
  /// Whether this is a buffer or an operation. Those that get the same name are joined even inside a named composition.
  bool isJoinedByName() const { return isOperation() || input; }

  /// Returns the types of the scalars of a whole message.
  std::vector<const Type *> scalars() const;
  /// Parses words as a message, or returns nullopt. A number may be outside its range.
  std::optional<Message> read(WordsRef words) const;
  Words spell(const Message &message) const;
  /// Returns the word, with `_` prepended until it is not a message. So a buffer for an enumeration with the member
  /// `out` has `c._out`.
  std::string escapedWord(const std::string &word) const { return read(word) ? escapedWord("_" + word) : word; }
  /// Returns the value of a message that is not a failure. It may not fit the type. Must not be called for an
  /// operation.
  Datum valueOf(const Message &message) const;
  /// Whether these distinct messages cover all values of the channel's type.
  bool isCoveredBy(llvm::ArrayRef<Message> messages) const;
};

/// Channels, keyed by their names in some scope.
using Channels = std::map<Words, const Channel *>;

/// A label, split into a channel and a message.
struct Label {
  Words path = {};
  const Channel *channel = nullptr;    ///< Null for a plain action.
  std::optional<Message> message = {}; ///< If unset, the channel's name stands for all its messages.
};
Label labelOf(WordsRef words, const Channels &channels);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_MESSAGES_H
