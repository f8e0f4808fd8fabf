//===- ChannelEndLabels.h - How a component uses a channel ----------------===//

#ifndef TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H
#define TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H

#include "tenon/Lower/Finite/FiniteProgram.h"

namespace tenon {

/// The role in which a component uses a channel.
enum class ChannelEndRole : char {
  Write = '!',
  Read = '?',
  ReadOutOfRange =
      '%', ///< A read of a value outside the variable's range. Only a component can send one, not the environment.
  ReadUnlistedValue = '*', ///< A failing read that matches every value for which the component has no label.
  /// A call of an operation without a result, after which the caller blocks. It pairs only with FailingAnswer.
  BlockedCall = '&',
  FailingAnswer = '^', ///< An operation without a result that fails. It pairs only with BlockedCall.
};

/// A read or write of one component, before it is paired with a writer or reader.
struct ChannelEndLabel {
  ChannelEndRole role = ChannelEndRole::Write;
  LabelId channel = 0;
  std::optional<LabelPath> messageValues; ///< The message. Empty if computing the message fails.
};
using ChannelEndLabels = llvm::DenseMap<LabelId, ChannelEndLabel>;

/// Like lowerToLts(), but also records in `open` the channel, role and message of each communication label.
llvm::Expected<Lts> lowerToUnpairedLts(const Program &program, const std::shared_ptr<LabelTable> &labels,
                                       const Budget &budget, uint64_t maxStates, StateMeanings *meanings,
                                       ChannelEndLabels &open);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H
