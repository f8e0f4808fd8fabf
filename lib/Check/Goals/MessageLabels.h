//===- MessageLabels.h - Finding labels that match no message -------------===//

#ifndef TENON_LIB_CHECK_GOALS_MESSAGELABELS_H
#define TENON_LIB_CHECK_GOALS_MESSAGELABELS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the types of the values in a message's label, in order. The result is empty for a channel of numbers.
std::vector<DataType> typesInLabel(const ChannelModel &channel);

/// Whether labels write a value of this type as a flat list of its scalars, unlike source code. That holds for options,
/// unions and sets, for example.
bool hasFlattenedLabel(DataType type);

/// Returns a component's named steps that have arguments, including those in dead code. Each is described as a channel
/// whose message is the arguments. A name has one entry for each list of argument types.
std::vector<ChannelModel> stepsAsChannels(const ComponentModel &component, const LabelTable &labels);

/// Reports an error for each channel for which the question or its system names a value in a way that matches no label,
/// and returns true if there is one. The label of a message with a container, an option or a union lists all its
/// scalars. So `reply.none` and `reply[2]` match nothing, and a goal that forbids them would hold vacuously. A label
/// with only the first few values of a message matches nothing either. Also reports a single value of a step that is
/// renamed or hidden, or that the step's labels lack. Composes nothing.
bool refuseMisspeltMessages(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_MESSAGELABELS_H
