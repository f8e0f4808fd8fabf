//===- SystemActions.h - The actions of a system, and those like them -----===//

#ifndef TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
#define TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H

#include "tenon/Core/Lts/LabelSpelling.h"
#include "tenon/Lower/Participants.h"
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

  /// Whether there is something beside properties.
  bool hasProcesses() const { return !uses.empty(); }
  /// The text of a label, hidden or not.
  llvm::StringRef nameOf(LabelId label) const { return table.plainText(label); }
  LabelPath pathOf(LabelId label) const { return table.path(label); }
  /// The processes and components that have a label, or the channel that it is a value of. Properties do not count.
  llvm::ArrayRef<Use> usesOf(LabelId label) const;
  bool isDone(LabelId label) const;

  // Each of these finds labels of processes that resemble a name. They find none if there are more than 50,000.
  bool isCompared() const { return !byName.empty(); }
  llvm::ArrayRef<LabelId> named(LabelPath name) const;
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> respelt(LabelPath name) const;
  /// With a prefix or an index more, or less.
  std::vector<LabelId> reprefixed(LabelPath name) const;
  /// What the system calls an action that a definition writes in this way.
  llvm::ArrayRef<LabelId> renamedFrom(LabelId written) const;
  /// Those that differ only in the prefix, if nothing in the system has the prefix of this name.
  std::vector<LabelId> underKnownPrefixes(LabelPath name) const;
  /// What was most likely meant by a label that the system lacks: those that are reprefixed(), or else a near spelling.
  std::vector<LabelId> meantBy(LabelId absent) const;
  /// With one number that is larger or smaller by one.
  std::vector<LabelId> shifted(LabelPath name) const;

  /// `p[1..2].enter`, shortened if it would fill more than a line.
  std::string describe(llvm::ArrayRef<LabelId> labels) const { return describeActions(labels, table); }
  /// `the system does p[1..2].enter`, for labels that it does not have; empty if nothing resembles them.
  std::string describeLikely(llvm::ArrayRef<LabelId> absent) const;
  /// Why a property has seen nothing: `MUTEX watches enter, but the system does p[1..2].enter`.
  std::string describeUnseen(const std::string &property, llvm::ArrayRef<LabelId> watched) const;

private:
  llvm::ArrayRef<LabelId> withVerb(llvm::StringRef verb) const;

  const LabelTable &table;
  llvm::MapVector<LabelId, Uses> uses;
  llvm::DenseSet<LabelId> channels;
  LabelSpelling spelling;
  llvm::StringMap<llvm::SmallVector<LabelId, 1>> byName, byShortening;
  llvm::DenseMap<LabelId, llvm::SmallVector<LabelId, 1>> byWritten;
  mutable llvm::StringMap<std::vector<LabelId>> byVerb; ///< By their last names. It is filled when it is first needed.
};

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_SYSTEMACTIONS_H
