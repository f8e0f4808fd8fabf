//===- ComponentPorts.h - The actions, channels and calls of a component --===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
#define TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H

#include "Analyzer.h"

#include "tenon/IR/Passes/Passes.h"

namespace tenon {

/// Knows what labels mean in a model, and collects those that the passes find in one component.
class ComponentPorts final : public ir::Ports {
public:
  ComponentPorts(Analyzer &analyzer, ComponentModel &component) : analyzer(analyzer), component(component) {}

  /// These return false after an error. The labels of a name with data in it are checked when the passes know them.
  bool checkAction(const ir::Name &name);
  bool checkAction(LabelId label, llvm::SMRange range);
  /// Gives a name its signature and its site.
  bool addCall(ir::Name &name, llvm::StringRef operation);
  std::optional<uint32_t> operationChannel(LabelId label, llvm::SMRange range);
  /// The channels that a name may mean.
  llvm::SmallVector<const ChannelModel *, 1> findChannels(const ir::Name &name) const;
  void reportNoChannel(const ir::Name &name, bool isVariable) const;
  /// Adds the labels of `+ {…}`, where the name of a channel counts as both of its ends.
  void extendAlphabet(const ast::LabelSet &extension);
  /// Sorts what has been collected.
  void finish();

  bool action(LabelId label, const ir::Name &name) override;
  std::optional<Channel> channel(LabelId label, const ir::Stmt &use) override;
  bool clearsUndeclared(LabelId label, const ir::Name &name) override;
  std::optional<ir::Interval> declaredIndices(const ir::Name &name, size_t part) const override;
  std::optional<uint32_t> operation(LabelId label, const ir::Name &name) override;
  bool changesState(llvm::StringRef operation) const override {
    return analyzer.changingOperations.contains(operation);
  }

private:
  bool addStep(LabelId label, const ir::Name &name);
  struct Site {
    ComponentModel::CallSite call;
    bool isUsed = false;
  };

  /// The channel that one of the labels of a name means.
  const ChannelModel *channelMeant(LabelId label, const ir::Name &name) const;
  /// What a channel's label has where each part of a name begins, if the name may mean that channel. The
  /// `label` is that of the channel, or of its clearing.
  std::optional<PathBuffer> indicesIn(const ChannelModel &channel, LabelId label, const ir::Name &name) const;
  void refuseIfOfChannel(LabelPath action, llvm::SMRange range);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics = analyzer.diagnostics;
  LabelTable &labels = *analyzer.model->labels;
  std::vector<ChannelModel> &channels = analyzer.model->channels;
  ComponentModel &component;
  std::vector<Site> sites;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
