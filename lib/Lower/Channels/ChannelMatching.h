//===- ChannelMatching.h - Plain actions that match a system's channels ---===//

#ifndef TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H
#define TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H

#include "tenon/Front/Sema/SyncRules.h"
#include "tenon/Lower/Channels/ChannelNames.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// Returns the messages of a composition whose channel is among the `own` actions of a leaf (a process or component),
/// under the names that they have inside the leaf.
ChannelValues messagesInLeaf(const ChannelValues &values, const SystemLeaf &leaf, const Alphabet &own);

/// Makes the plain actions of a specification's parts also match the `outer` messages, whose channels exist only in the
/// system that the specification monitors.
Lowered<SystemParts> withOuterMessages(SystemParts parts, const SystemModel &specification, const ChannelValues &outer,
                                       Lowering &lowering);

/// Like withOuterMessages(), for a single process. `channels` are the specification's own channels.
Lowered<LtsRef> processWithOuterMessages(const SystemLeaf &leaf, const ChannelNames &channels, const ChannelValues &outer,
                                    Lowering &lowering);

/// Adds the event `value` to a program, enabled wherever `event` is.
void addMessageEvent(Program &program, LabelId event, LabelId value);

/// Returns true if one of a leaf's actions is named `longer.label` just before the relabeling or hiding
/// `longer.operation`.
bool hasExtendedLabel(const SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const ExtendedLabel &longer,
                      LabelTable &labels);

/// Removes the relabeling and hiding clauses that have no effect on a leaf with these actions, such as a clause for
/// `c[1]` when the leaf has only a plain `c`. Otherwise they would capture the messages that the leaf is given later.
/// Clauses that satisfy `isOfChannel` are kept.
void dropUnusedClauses(SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const Model &model,
                       llvm::function_ref<bool(const ExtendedLabel &)> isOfChannel = nullptr);

/// Returns the synchronization rules of processes that were given messages from messagesInLeaf(). `plain` holds the
/// processes without those messages. An added message takes part only in the rules of `values`. Returns nothing if the
/// budget runs out.
std::optional<SyncRules> rulesWithMessages(SystemModel system, llvm::ArrayRef<LeafAction> actions,
                                           llvm::ArrayRef<LtsRef> plain, const ChannelValues &values,
                                           const Model &model, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H
