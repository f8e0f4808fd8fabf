//===- SystemActions.h - A system's actions, and lookup of similar names --===//

#ifndef TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
#define TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H

#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// An index from each action of a system to the processes and components that take part in it.
class SystemActions {
public:
  /// A process, component or property of the system, together with one of its actions.
  struct ActionUse {
    const Participant *participant = nullptr;
    const Participant::ParticipantAction *action = nullptr;
  };
  using ActionUses = llvm::SmallVector<ActionUse, 2>;

  SystemActions(llvm::StringRef system, Lowering &lowering);
  SystemActions(const SystemActions &) = delete;
  SystemActions &operator=(const SystemActions &) = delete;

  const std::string system;
  const std::vector<Participant> participants;

  /// Whether the system has participants other than properties.
  bool hasProcesses() const { return !usesOfLabel.empty(); }
  /// Returns the text of a label, which is the same for its hidden and its visible version.
  llvm::StringRef nameOf(LabelId label) const { return table.plainText(label); }
  LabelPath pathOf(LabelId label) const { return table.path(label); }
  /// Returns the processes and components that have a label in their alphabets. For a message `c.3` that none has,
  /// returns the users of the channel `c`. Properties do not count.
  llvm::ArrayRef<ActionUse> usesOf(LabelId label) const;
  /// Whether some process or component has a transition with this label.
  bool hasTransition(LabelId label) const;

  // The following functions find the system's labels that resemble a name. They find none if the system has more than
  // tuning::MaxLabelsForSimilarity labels, and hasSimilarityIndex() is then false.
  bool hasSimilarityIndex() const { return !labelsByName.empty(); }
  llvm::ArrayRef<LabelId> labelsWithName(LabelPath name) const;
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> similarlySpelled(LabelPath name) const;
  /// Returns the system's labels that equal `name` with a prefix or index added or removed, such as `p.1.enter` for
  /// `enter`.
  std::vector<LabelId> labelsWithOtherPrefix(LabelPath name) const;
  /// Returns the system's names for an action that a definition calls `written`.
  llvm::ArrayRef<LabelId> labelsRenamedFrom(LabelId written) const;
  /// If no part of the system has the prefix of `name`, returns the labels with the same ending under other prefixes,
  /// such as `q.enter` for `p.enter`.
  std::vector<LabelId> labelsWithExistingPrefix(LabelPath name) const;
  /// Returns the likely intended labels for one that the system lacks: the result of labelsWithOtherPrefix(), or else a
  /// similar spelling.
  std::vector<LabelId> likelyIntendedLabels(LabelId absent) const;
  /// Returns the system's labels that differ from `name` by 1 in a single index, such as `a.2` for `a.3`.
  std::vector<LabelId> labelsWithIndexOffByOne(LabelPath name) const;

  /// Describes labels as in `p[1..2].enter`, shortened if that would fill more than a line.
  std::string describe(llvm::ArrayRef<LabelId> labels) const { return describeActions(labels, table); }
  /// Returns a hint such as `the system does p[1..2].enter` for absent labels, or an empty string if nothing resembles
  /// them.
  std::string describeLikelyIntended(llvm::ArrayRef<LabelId> absent) const;
  /// Explains why a property saw nothing, as in `MUTEX watches enter, but the system does p[1..2].enter`.
  std::string explainVacuity(const std::string &property, llvm::ArrayRef<LabelId> watched) const;

private:
  llvm::ArrayRef<LabelId> labelsWithLastWord(llvm::StringRef verb) const;

  const LabelTable &table;
  llvm::MapVector<LabelId, ActionUses> usesOfLabel;
  llvm::DenseSet<LabelId> channels;
  LabelSpelling spellingIndex;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> labelsByName, labelsByShortenedName;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> labelsBySourceLabel;
  mutable llvm::StringMap<std::vector<LabelId>>
      labelsByLastWord; ///< The labels by their last word that is not an index. Filled on first use.
};

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
