//===- SystemFlattener.h - Compositions to lists of leaves ----------------===//

#ifndef TENON_LIB_FRONT_SEMA_SYSTEMFLATTENER_H
#define TENON_LIB_FRONT_SEMA_SYSTEMFLATTENER_H

#include "Analyzer.h"

namespace tenon {

class SystemFlattener {
public:
  SystemFlattener(Analyzer &analyzer, SystemModel &system)
      : analyzer(&analyzer), model(*analyzer.model), evaluator(analyzer.evaluator), system(system) {}
  /// For a finished model.
  SystemFlattener(const Model &model, Evaluator &evaluator, SystemModel &system, FlatteningOptions options)
      : model(model), evaluator(evaluator), system(system), options(std::move(options)) {}

  /// False after an error.
  bool run(const CompositeModel &composite, llvm::ArrayRef<Value> arguments = {});
  /// A component by itself.
  void run(const ComponentModel &component);
  /// All components and processes of a file without composites, or the one that is named.
  void runDefault(std::optional<DefinitionRef> only = {});

private:
  friend class ParametricFlattener;

  bool composite(const CompositeModel &composite, llvm::ArrayRef<Value> arguments);
  bool body(const CompositeBodyModel &body, Environment &env);
  bool countInstances(const CompositeBodyModel &forall, Environment &env);
  bool decorated(const CompositeBodyModel &body, Environment &env);
  bool operands(const CompositeBodyModel &body, Environment &env);
  bool reference(const CompositeBodyModel &body, const Environment &env);
  bool hide(const CompositeModel &composite, const Environment &env, size_t first);
  void completeHiding(LabelOperation &hiding) const;
  void apply(size_t first, LabelOperation operation);
  bool admitsComponents(const CompositeModel &composite);
  SystemLeaf &addLeaf(llvm::SMRange range);
  void nameLeaves();
  /// Puts the threads of each leaf behind it (SpawnedLeaves.cpp).
  void addThreads();
  std::vector<SystemLeaf> unshared(const SystemLeaf &leaf, LabelId label);
  LabelOperation prefixing(LabelOperation::Kind kind);
  void hideWholeChannels();
  void addBuffers();
  /// Connects the leaves that look into buffers with these (BufferMirrors.cpp).
  void addMirrors();
  bool isCalled(const ComponentModel &provider) const;

  Analyzer *analyzer = nullptr;
  const Model &model;
  Evaluator &evaluator;
  DiagnosticEngine &diagnostics = evaluator.diagnosticEngine();
  SystemModel &system;
  FlatteningOptions options;
  llvm::StringSet<> around; ///< The instances of composites that are being taken apart.
  std::shared_ptr<std::deque<LabelOperation>> store = std::make_shared<std::deque<LabelOperation>>();
  std::function<bool(LabelId)> isExemptFromPrefix;
  const CompositeModel *current = nullptr;
  bool isRepeated = false;
  size_t forallInstances = 0;
  uint32_t operandCount = 0;
};

/// Problems of a system that only the whole shows: channels that become one and differ in type, and warnings about
/// channels that nobody can use.
void checkChannels(const SystemModel &system, const Model &model, DiagnosticEngine &diagnostics);

/// Reports the calls that no other component of the system offers; false if there are some.
bool checkCalls(const SystemModel &system, const Model &model, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_SYSTEMFLATTENER_H
