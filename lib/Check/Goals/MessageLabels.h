//===- MessageLabels.h - Labels that spell a value as code does -----------===//

#ifndef TENON_LIB_CHECK_GOALS_MESSAGELABELS_H
#define TENON_LIB_CHECK_GOALS_MESSAGELABELS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The types whose values the label of a message has, one after the other. A channel for numbers has none.
std::vector<DataType> typesInLabel(const ChannelModel &channel);

/// Whether the single values of a type, which a label has, are not those that code writes.
bool hasOtherSpelling(DataType type);

/// The steps of a component that have arguments, also in dead code, each with these as its message. A name has an entry
/// for each list of types.
std::vector<ChannelModel> stepsAsChannels(const ComponentModel &component, const LabelTable &labels);

/// The label of a message with a container, an option or a union has all its single values. So `reply.none` and
/// `reply[2]` would match nothing, and a goal that forbids them would hold. The same goes for only the first values of
/// any message. This reports an error for each channel of which the question or its system names a value in such a way,
/// and returns whether there is one. It does the same for a value of a step that is renamed or hidden by itself, or
/// that the step's labels lack. Nothing is composed.
bool refuseMisspeltMessages(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_MESSAGELABELS_H
