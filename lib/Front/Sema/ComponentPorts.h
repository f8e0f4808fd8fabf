//===- ComponentPorts.h - The actions, channels and calls of a component --===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
#define TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H

#include "Analyzer.h"

#include "tenon/IR/Passes/Passes.h"

namespace tenon {

/// Resolves the labels in one component's code to actions, channels and operations, and records those that the IR
/// passes find in its ComponentModel.
class ComponentPorts final : public ir::Ports {
public:
  ComponentPorts(Analyzer &analyzer, ComponentModel &component) : analyzer(analyzer), component(component) {}

  /// Checks that a label is valid as a plain action, and returns false after an error. A name with a non-constant
  /// index, such as `a[x]`, is checked later, once the passes have computed its labels.
  bool checkAction(const ir::Name &name);
  bool checkAction(LabelId label, llvm::SMRange range);
  /// Registers a call of an operation, and stores its signature and call site number in `name`. Returns false after an
  /// error.
  bool addOperationCallSite(ir::Name &name, llvm::StringRef operation);
  std::optional<uint32_t> operationChannel(LabelId label, llvm::SMRange range);
  /// Returns the channels that a name may denote.
  llvm::SmallVector<const ChannelModel *, 1> findChannels(const ir::Name &name) const;
  void reportUnknownChannel(const ir::Name &name, bool isVariable) const;
  /// Adds the labels of an alphabet extension `+ {…}`. A channel listed there counts as both read and written.
  void extendAlphabet(const ast::LabelSet &extension);
  /// Sorts the component's alphabet, reads and writes, removes duplicates, and stores the call sites that the code
  /// uses.
  void sortCollectedLabels();

  bool registerAction(LabelId label, const ir::Name &name) override;
  std::optional<Channel> resolveChannel(LabelId label, const ir::Stmt &use) override;
  bool clearsUndeclaredBuffer(LabelId label, const ir::Name &name) override;
  std::optional<ir::Interval> declaredIndices(const ir::Name &name, size_t part) const override;
  std::optional<uint32_t> resolveOperation(LabelId label, const ir::Name &name) override;
  bool operationChangesState(llvm::StringRef operation) const override {
    return analyzer.stateChangingOperations.contains(operation);
  }

private:
  bool addNamedStep(LabelId label, const ir::Name &name);
  struct OperationCallSite {
    ComponentModel::CallSite call;
    bool isUsed = false;
  };

  /// Returns the channel for `label`, which is one of the labels that `name` expands to, or null. A shared channel
  /// ignores the prefix of the enclosing call.
  const ChannelModel *denotedChannel(LabelId label, const ir::Name &name) const;
  /// Matches a name such as `c[x]` against a label such as `c.2`. Returns the first label element that each part of the
  /// name matches, or nothing on a mismatch. `label` is the channel's label, or that of its `clear` action.
  std::optional<PathBuffer> matchChannelName(const ChannelModel &channel, LabelId label, const ir::Name &name) const;
  void refuseChannelAsAction(LabelPath action, llvm::SMRange range);

  Analyzer &analyzer;
  DiagnosticEngine &diagnostics = analyzer.diagnostics;
  LabelTable &labels = *analyzer.model->labels;
  std::vector<ChannelModel> &channels = analyzer.model->channels;
  ComponentModel &component;
  std::vector<OperationCallSite> callSites;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTPORTS_H
