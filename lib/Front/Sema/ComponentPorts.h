//===- ComponentPorts.h - The actions, channels and calls of a component --===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
#define TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H

#include "Analyzer.h"

#include "tenon/IR/Passes/Passes.h"

namespace tenon {

/// Resolves labels against the model, and collects those that the passes find in one component.
class ComponentPorts final : public ir::Ports {
public:
  ComponentPorts(Analyzer &analyzer, ComponentModel &component) : analyzer(analyzer), component(component) {}

  /// These checks return false after an error. If a name has indices with data, its labels are checked later, once the
  /// passes know them.
  bool checkAction(const ir::Name &name);
  bool checkAction(LabelId label, llvm::SMRange range);
  /// Sets the signature and the call site of a name.
  bool addCall(ir::Name &name, llvm::StringRef operation);
  std::optional<uint32_t> operationChannel(LabelId label, llvm::SMRange range);
  /// Returns the channels that a name may denote.
  llvm::SmallVector<const ChannelModel *, 1> findChannels(const ir::Name &name) const;
  void reportNoChannel(const ir::Name &name, bool isVariable) const;
  /// Adds the labels of `+ {…}`, where the name of a channel counts as both of its ends.
  void extendAlphabet(const ast::LabelSet &extension);
  /// Sorts the collected labels.
  void finish();

  bool action(LabelId label, const ir::Name &name) override;
  std::optional<Channel> channel(LabelId label, const ir::Stmt &use) override;
  bool clearsUndeclaredBuffer(LabelId label, const ir::Name &name) override;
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

  /// Returns the channel that one of the labels of a name denotes.
  const ChannelModel *denotedChannel(LabelId label, const ir::Name &name) const;
  /// If the name may denote the channel, returns for each part of the name the first element of `label` that it
  /// matches. `label` is the channel's label, or that of its `clear` action.
  std::optional<PathBuffer> matchChannelName(const ChannelModel &channel, LabelId label, const ir::Name &name) const;
  void refuseChannelAsAction(LabelPath action, llvm::SMRange range);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics = analyzer.diagnostics;
  LabelTable &labels = *analyzer.model->labels;
  std::vector<ChannelModel> &channels = analyzer.model->channels;
  ComponentModel &component;
  std::vector<Site> sites;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
