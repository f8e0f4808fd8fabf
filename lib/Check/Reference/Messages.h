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
    Undefined, ///< The sender or caller has failed to compute valid values.
    NoResult,  ///< The operation's body has failed. `values` has only the arguments.
  };
  LabelWords values = {};
  Failure failure = Failure::None;

  friend auto operator<=>(const Message &, const Message &) = default;
};

/// One channel, with concrete values for its indices, or else the signature of an operation.
struct Channel {
  LabelWords name = {};
  const Type *type = nullptr;       ///< The type of the channel's values, or of the operation's arguments as a record.
  const Type *resultType = nullptr; ///< The result type of an operation, or null.
  const ast::ChannelDefinition *definition = nullptr; ///< Null for an operation.
  llvm::SMRange range = {};                           ///< The range of the name in the declaration.
  size_t declarationIndex = 0;                        ///< The channel's index in source order.
  /// The two ends of a buffered channel, `c` and `c.out`. Null without a buffer.
  const Channel *inputEnd = nullptr, *outputEnd = nullptr;

  bool isOperation() const { return !definition; }
  /// Whether this is a buffered channel or an operation. If a relabelling gives two of those the same name, they
  /// synchronize, even if both are inside one named composition.
  bool isBufferOrOperation() const { return isOperation() || inputEnd; }

  /// Returns the types of the scalars of a whole message.
  std::vector<const Type *> scalarTypes() const;
  /// Parses the part of a label after the channel's name as a message, or returns nullopt. Ranges are not checked.
  std::optional<Message> parseMessage(LabelWordsRef words) const;
  LabelWords formatMessage(const Message &message) const;
  /// Prepends `_` to a word until it is not a value of the channel. For example, if the channel's enumeration has the
  /// member `out`, its buffer is read at `c._out` instead of `c.out`.
  std::string escapedWord(const std::string &word) const { return parseMessage(word) ? escapedWord("_" + word) : word; }
  /// Converts a message to a value of the channel's type, without checking ranges. The message must not be a failure,
  /// and the channel must not be an operation.
  Datum valueOf(const Message &message) const;
  /// Whether these distinct messages cover all values of the channel's type.
  bool isCoveredBy(llvm::ArrayRef<Message> messages) const;
};

/// Channels, keyed by their names in some scope.
using Channels = std::map<LabelWords, const Channel *>;

/// A label, split into a channel and a message.
struct Label {
  LabelWords nameWithoutMessage = {};
  const Channel *channel = nullptr; ///< Null for a plain action.
  std::optional<Message> message =
      {}; ///< Unset if the label is just a channel's name, and so matches all its messages.
};
Label splitLabel(LabelWordsRef words, const Channels &channels);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_MESSAGES_H
