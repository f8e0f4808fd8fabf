//===- SpawnedLeaves.cpp - The threads of a system as its leaves ----------===//
//
// Each spawned thread becomes a leaf after its parent's, with the same prefixes, relabelings and hidings. The thread's
// name is an extra prefix of its plain actions. Each leaf gets a copy of its component, in which the variables that
// link parent and thread (ir::ThreadLinks) have unique names.
//
//===----------------------------------------------------------------------===//

#include "SystemFlattener.h"

#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

namespace {

class ThreadLeafBuilder {
public:
  ThreadLeafBuilder(const Model &model, std::deque<LabelOperation> &operations)
      : model(model), operations(operations) {}

  std::vector<SystemLeaf> run(ArrayRef<SystemLeaf> roots) {
    for (const SystemLeaf &root : roots)
      if (root.component)
        countInstancesByName(root, *root.component);
    for (const SystemLeaf &root : roots) {
      leaves.push_back(root);
      if (root.component && !root.component->threads.empty())
        addThreadsOfLastLeaf(root, {});
    }
    return std::move(leaves);
  }

private:
  struct SameNameCounts {
    size_t totalCount = 0, numberedCount = 0;
  };

  SameNameCounts &sameNameCountsOf(const SystemLeaf &root, const ComponentModel &component) {
    return countsByPrefixAndComponent[{dottedText(root.prefix), component.declaredName}];
  }

  void countInstancesByName(const SystemLeaf &root, const ComponentModel &component) {
    ++sameNameCountsOf(root, component).totalCount;
    for (const ComponentModel *thread : component.threads)
      countInstancesByName(root, *thread);
  }

  /// Returns the operation that prefixes a thread's plain actions with its name. A buffer's `clear` action belongs to
  /// its channel, so it gets no prefix.
  LabelOperation threadPrefixOperation(const ComponentModel &thread, LabelId name) const {
    std::vector<LabelId> own = thread.alphabet;
    for (const ChannelModel &channel : model.channels)
      if (channel.buffer)
        llvm::erase(own, channel.buffer->alphabet.front());
    return {.labels = {name}, .isExemptFromPrefix = [own](LabelId label) { return !binary_search(own, label); }};
  }

  /// Adds the leaf of a thread, and returns its name relative to `root`.
  std::string addLeaf(const SystemLeaf &root, const ComponentModel &thread, SMRange site, uint32_t parent) {
    SameNameCounts &others = sameNameCountsOf(root, thread);
    LabelId name = model.labels->intern(thread.declaredName +
                                        (others.totalCount > 1 ? "." + std::to_string(others.numberedCount++) : ""));
    SystemLeaf &leaf = leaves.emplace_back(root);
    append_range(leaf.prefix, model.labels->path(name));
    leaf.component = &thread;
    leaf.definition = thread.declaredName;
    leaf.arguments = thread.arguments;
    leaf.range = site;
    leaf.parentLeafIndex = parent;
    leaf.operations.insert(leaf.operations.begin(), &operations.emplace_back(threadPrefixOperation(thread, name)));
    return sourceName(model.labels->path(name));
  }

  /// Adds leaves for the threads that the last leaf spawns, recursively. `links` gives the system-wide names of the
  /// variables through which that leaf's parent starts and joins it.
  void addThreadsOfLastLeaf(const SystemLeaf &root, StringMap<std::string> links) {
    auto number = static_cast<uint32_t>(leaves.size() - 1);
    auto kept = std::make_shared<std::pair<ComponentModel, std::shared_ptr<const void>>>(*leaves.back().component,
                                                                                         root.operationStorage);
    ComponentModel &own = kept->first;
    leaves.back().component = &own;
    leaves.back().operationStorage = kept;
    std::vector<std::string> handles = ir::threadType().memberNames();
    for (auto [position, thread, instance] : enumerate(own.code->threads, own.threads)) {
      StringMap<std::string> theirs;
      for (auto [outer, inner] : zip(thread.links.allVariables(), instance->links->allVariables()))
        theirs[inner->name] = links[outer->name] = outer->name + "_" + std::to_string(number);
      handles[position + 1] = addLeaf(root, *instance, thread.spawnSite, number);
      addThreadsOfLastLeaf(root, std::move(theirs));
    }
    for (VariableModel &column : own.shared)
      if (column.isThreadLink) {
        const std::string &name = links.at(column.sourcePath.variableName);
        column.name.replace(0, column.sourcePath.variableName.size(), name);
        column.sourcePath.variableName = name;
      }
    for (VariableModel &column : own.variables)
      if (column.sourceType == ir::threadType())
        column.sourceType = DataType::enumeration(column.sourceType.name(), handles);
  }

  const Model &model;
  std::deque<LabelOperation> &operations;
  std::map<std::pair<std::string, std::string>, SameNameCounts>
      countsByPrefixAndComponent; ///< Keyed by prefix and component.
  std::vector<SystemLeaf> leaves;
};

} // namespace

void SystemFlattener::addThreads() {
  if (any_of(system.leaves, [](const SystemLeaf &leaf) { return leaf.component && !leaf.component->threads.empty(); }))
    system.leaves = ThreadLeafBuilder(model, *store).run(system.leaves);
}

} // namespace tenon
