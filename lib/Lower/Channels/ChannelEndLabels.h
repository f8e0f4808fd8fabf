//===- ChannelEndLabels.h - How a component uses a channel ----------------===//

#ifndef TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H
#define TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H

#include "tenon/Lower/Finite/FiniteProgram.h"

namespace tenon {

/// The role in which a component uses a channel.
enum class ChannelMark : char {
  Write = '!',
  Read = '?',
  Fail = '%',   ///< A read that only another component can cause, not the environment: the value is out of range.
  Others = '*', ///< A read that fails with every value that the component has no label for.
};

/// One side of a communication, before it is paired with the other side.
struct ChannelEndLabel {
  ChannelMark mark = ChannelMark::Write;
  LabelId channel = 0;
  std::optional<LabelPath> values; ///< The message. Empty if computing the message fails.
};
using ChannelEndLabels = llvm::DenseMap<LabelId, ChannelEndLabel>;

/// Like lowerToLts(), but also records in `open` which side of which communication each label stands for.
llvm::Expected<Lts> lowerToUnpairedLts(const Program &program, const std::shared_ptr<LabelTable> &labels,
                                       const Budget &budget, uint64_t maxStates, StateMeanings *meanings,
                                       ChannelEndLabels &open);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_CHANNELENDLABELS_H
