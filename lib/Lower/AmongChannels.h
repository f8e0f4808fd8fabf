//===- AmongChannels.h - Processes beside the channels of a system --------===//

#ifndef TENON_LIB_LOWER_AMONGCHANNELS_H
#define TENON_LIB_LOWER_AMONGCHANNELS_H

#include "tenon/Front/Sema/SyncRules.h"
#include "tenon/Lower/ChannelNames.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// Of some messages in a composition, returns those whose channel is among the `own` actions of a leaf. They get the
/// names that they have inside of that leaf.
ChannelValues valuesInLeaf(const ChannelValues &values, const SystemLeaf &leaf, const Alphabet &own);

/// Lets the plain actions of a specification's parts stand for the `outer` messages, whose channels only the system has
/// that it watches.
Lowered<SystemParts> withOuterValues(SystemParts parts, const SystemModel &specification, const ChannelValues &outer,
                                     Lowering &lowering);

/// The same for one leaf that is no component, beside the specification's own `channels`.
LoweredLts processWithOuterValues(const SystemLeaf &leaf, const ChannelNames &channels, const ChannelValues &outer,
                                  Lowering &lowering);

/// Gives a program the event `value`, which it then does wherever it does `event`.
void addValueOfEvent(Program &program, LabelId event, LabelId value);

/// Whether one of these actions of a leaf has the longer label when its operation applies.
bool hasLongerLabel(const SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const LongerLabel &longer,
                    LabelTable &labels);

/// A relabelling or hiding of `c[1]` does nothing to an operand that has only a plain `c`. This takes such clauses out
/// of a leaf with these actions, so that they do not catch the values that the leaf is given afterwards. The clauses
/// for which `isOfChannel` holds stay.
void dropUnusedClauses(SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const Model &model,
                       llvm::function_ref<bool(const LongerLabel &)> isOfChannel = nullptr);

/// The rules of processes whose leaves have got values from valuesInLeaf(). `plain` has the processes without these.
/// Such a value takes part only in the rules of `values`. There is nothing if the budget ends.
std::optional<SyncRules> rulesWithValues(SystemModel system, llvm::ArrayRef<LeafAction> actions,
                                         llvm::ArrayRef<LtsRef> plain, const ChannelValues &values, const Model &model,
                                         const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_LOWER_AMONGCHANNELS_H
