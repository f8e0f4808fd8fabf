//===- tenon/IR/Passes/RecordedPorts.h - Ports that outlive the front end -===//

#ifndef TENON_IR_PASSES_RECORDEDPORTS_H
#define TENON_IR_PASSES_RECORDEDPORTS_H

#include "tenon/IR/Passes/Passes.h"

#include "llvm/ADT/StringMap.h"

#include <map>

namespace tenon::ir {

/// Records the answers of another Ports object, so that the passes can later run on the same unit without it.
class RecordedPorts final : public Ports {
public:
  explicit RecordedPorts(Ports &source) : source(&source) {}
  /// Disconnects from the source. From then on, only recorded answers are replayed.
  void detach() { source = nullptr; }

  bool registerAction(LabelId label, const Name &name) override;
  std::optional<Channel> resolveChannel(LabelId label, const Stmt &use) override;
  bool clearsUndeclaredBuffer(LabelId label, const Name &name) override;
  std::optional<Interval> declaredIndices(const Name &name, size_t part) const override;
  std::optional<uint32_t> resolveOperation(LabelId label, const Name &name) override;
  bool operationChangesState(llvm::StringRef operation) const override;

private:
  /// Identifies a Name in the recorded answers: its number of prefix parts, and the labels of each part.
  using NameKey = std::pair<size_t, std::vector<std::vector<LabelId>>>;
  static NameKey keyOf(const Name &name);

  Ports *source;
  std::map<std::tuple<LabelId, Stmt::Kind, NameKey>, std::optional<Channel>> recordedChannels;
  std::map<std::pair<LabelId, NameKey>, bool> recordedUndeclaredClears;
  mutable std::map<std::pair<NameKey, size_t>, std::optional<Interval>> recordedIndexRanges;
  std::map<LabelId, std::optional<uint32_t>> recordedOperations;
  mutable llvm::StringMap<bool> changesStateByName;
};

} // namespace tenon::ir

#endif // TENON_IR_PASSES_RECORDEDPORTS_H
