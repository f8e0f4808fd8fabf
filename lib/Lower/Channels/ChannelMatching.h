//===- ChannelMatching.h - Plain actions that match a system's channels ---===//

#ifndef TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H
#define TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H

#include "tenon/Front/Sema/SyncRules.h"
#include "tenon/Lower/Channels/ChannelNames.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// Selects from `values` the messages whose channel is among the `own` actions of a leaf (a process or component).
/// Returns them under the leaf's local names, before its relabeling.
MessagesByChannel messagesInLeaf(const MessagesByChannel &values, const SystemLeaf &leaf, const Alphabet &own);

/// Makes each plain action `c` in a specification's parts also match the messages `c.v` in `outer`. Those are the
/// messages of channels that only the monitored system has.
Lowered<SystemParts> matchingMonitoredMessages(SystemParts parts, const SystemModel &specification,
                                               const MessagesByChannel &outer, Lowering &lowering);

/// Like matchingMonitoredMessages(), for a single process. `channels` are the specification's own channels.
Lowered<LtsRef> processMatchingMessages(const SystemLeaf &leaf, const ChannelNames &channels,
                                        const MessagesByChannel &outer, Lowering &lowering);

/// Adds the message label `value` (such as `c.3`) to a program, by copying each transition labeled `event` (such as
/// `c`).
void addMessageEvent(Program &program, LabelId event, LabelId value);

/// Returns true if one of a leaf's actions is named `longer.label` just before the relabeling or hiding
/// `longer.operation`.
bool hasLabelBeforeRelabeling(const SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const ExtendedLabel &longer,
                              LabelTable &labels);

/// Removes the relabeling and hiding clauses that have no effect on a leaf with these actions, such as a clause for
/// `c[1]` when the leaf has only a plain `c`. Otherwise they would capture the messages that the leaf is given later.
/// Clauses that satisfy `isOfChannel` are kept.
void dropUnusedRelabelClauses(SystemLeaf &leaf, llvm::ArrayRef<LabelId> actions, const Model &model,
                              llvm::function_ref<bool(const ExtendedLabel &)> isOfChannel = nullptr);

/// Returns the synchronization rules of processes whose alphabets were extended by messagesInLeaf(). `plain` holds the
/// processes before that extension. An added label synchronizes only in rules that are named after a message in
/// `values`. Returns nothing if the budget runs out.
std::optional<SyncRules> syncRulesWithAddedMessages(SystemModel system, llvm::ArrayRef<LeafAction> actions,
                                                    llvm::ArrayRef<LtsRef> plain, const MessagesByChannel &values,
                                                    const Model &model, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_LOWER_CHANNELS_CHANNELMATCHING_H
