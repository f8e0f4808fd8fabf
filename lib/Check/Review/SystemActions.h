//===- SystemActions.h - A system's actions, and lookup of similar names --===//

#ifndef TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
#define TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H

#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/MapVector.h"

namespace tenon {

/// The participants of a system, looked up by the actions that they take part in.
class SystemActions {
public:
  /// A participant with one of its actions.
  struct Use {
    const Participant *who = nullptr;
    const Participant::Part *part = nullptr;
  };
  using Uses = llvm::SmallVector<Use, 2>;

  SystemActions(llvm::StringRef system, Lowering &lowering);
  SystemActions(const SystemActions &) = delete;
  SystemActions &operator=(const SystemActions &) = delete;

  const std::string system;
  const std::vector<Participant> participants;

  /// Whether the system has participants other than properties.
  bool hasProcesses() const { return !uses.empty(); }
  /// Returns the text of a label, whether it is hidden or not.
  llvm::StringRef nameOf(LabelId label) const { return table.plainText(label); }
  LabelPath pathOf(LabelId label) const { return table.path(label); }
  /// Returns the processes and components that have a label, or the channel that it is a value of. Properties do not
  /// count.
  llvm::ArrayRef<Use> usesOf(LabelId label) const;
  /// Whether some process or component has a transition with this label.
  bool hasTransition(LabelId label) const;

  // The next functions find the system's labels that resemble a name. They find none if the system has over 50,000
  // labels, and hasSimilarityIndex() is then false.
  bool hasSimilarityIndex() const { return !byName.empty(); }
  llvm::ArrayRef<LabelId> named(LabelPath name) const;
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> similarlySpelled(LabelPath name) const;
  /// Returns the labels that have one prefix or index more, or one less.
  std::vector<LabelId> withOtherPrefix(LabelPath name) const;
  /// Returns the system's names for an action that a definition calls `written`.
  llvm::ArrayRef<LabelId> renamedFrom(LabelId written) const;
  /// Returns the labels that differ only in the prefix, if nothing in the system has the prefix of this name.
  std::vector<LabelId> withKnownPrefix(LabelPath name) const;
  /// Returns the likely intended labels for one that the system lacks: the result of withOtherPrefix(), or else a
  /// similar spelling.
  std::vector<LabelId> likelyIntended(LabelId absent) const;
  /// Returns the labels in which one number is off by one.
  std::vector<LabelId> withIndexOffByOne(LabelPath name) const;

  /// Describes labels as in `p[1..2].enter`, shortened if that would fill more than a line.
  std::string describe(llvm::ArrayRef<LabelId> labels) const { return describeActions(labels, table); }
  /// Returns a hint such as `the system does p[1..2].enter` for absent labels, or an empty string if nothing resembles
  /// them.
  std::string describeLikelyIntended(llvm::ArrayRef<LabelId> absent) const;
  /// Explains why a property saw nothing, as in `MUTEX watches enter, but the system does p[1..2].enter`.
  std::string explainVacuity(const std::string &property, llvm::ArrayRef<LabelId> watched) const;

private:
  llvm::ArrayRef<LabelId> withLastName(llvm::StringRef verb) const;

  const LabelTable &table;
  llvm::MapVector<LabelId, Uses> uses;
  llvm::DenseSet<LabelId> channels;
  LabelSpelling spelling;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> byName, byShortenedName;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> bySourceLabel;
  mutable llvm::StringMap<std::vector<LabelId>> byLastName; ///< The labels by their last name. Filled on first use.
};

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
