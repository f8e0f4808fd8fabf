//===- Assembly.h - From a composition to its leaves and ports ------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
#define TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H

#include "Machine.h"
#include "Ports.h"

namespace tenon::reference {

/// The flattened structure of a definition: its leaves (instances of processes, components and buffers), and their
/// ports (the actions and channel ends by which they synchronize). It is built by recursion over the syntax tree.
struct Assembly {
  struct Part {
    Port::OwnerKind kind = Port::OwnerKind::Process;
    LabelWords prefix = {}; ///< The prefixes of all enclosing compositions. For a buffer, its name.

    const ast::ComponentDefinition *component = nullptr;
    Bindings parameters = {};
    MentionedNames mentionedNames = {};
    /// The buffered channels whose contents the part reads, each with its buffer's leaf.
    std::vector<std::pair<const Channel *, uint32_t>> bufferReads = {};

    /// For a spawned thread, the index of the leaf that spawns it, and the thread's entry in that leaf's ThreadPlan.
    uint32_t parentLeaf = 0;
    const ThreadPlan::Entry *planEntry = nullptr;
    bool isJoinedByParent = false;
    const Channel *bufferedChannel = nullptr;

    const ast::Definition *definition = nullptr;
    std::vector<LabelWords> arguments = {};
    const Process *process = nullptr;
    /// Set if this leaf is a nested composition with a priority or modifier, which is composed into one LTS beforehand.
    /// That LTS is built later, because it depends on the system's channels.
    std::shared_ptr<const Assembly> nestedAssembly = nullptr;

    std::vector<LabelWords> alphabet() const { return nestedAssembly ? nestedAssembly->alphabet() : process->alphabet; }
  };
  /// The leaves in source order, with the buffers last.
  std::vector<Part> parts;
  Ports ports;
  /// Maps the scope number of each instantiation of a named composition to the half-open range of its leaves.
  std::map<uint32_t, std::pair<uint32_t, uint32_t>> leafRangeOfScope;
  uint32_t rootScope = 0;      ///< The scope number of the definition itself, if that is a composition.
  bool isCheckedAlone = false; ///< True if the environment calls the definition's operations, and answers its calls.

  HidingSet lowPriorityLabels; ///< Matches the labels of low priority. Set only for a nested composition that becomes
                               ///< one leaf.

  /// Returns the names of the visible ports, sorted and without duplicates.
  std::vector<LabelWords> alphabet() const;
};

/// Flattens a definition, or the system DEFAULT if it is null. A composition's own priority and modifiers are ignored.
/// The time is O(ports × depth²). The result is meaningless if Definitions::giveUp() has been called on `file`.
Assembly assemble(const ast::Definition *definition, bool isAlone, Definitions &file);

/// Returns a plain FSP process or composition, instantiated with these arguments, as a single leaf of a system.
Assembly::Part assembleAsSingleLeaf(const ast::Definition &definition, llvm::ArrayRef<LabelWords> arguments,
                                    Definitions &file);

/// Whether the definition is a composition that the interpreter composes itself, without Source::translate.
bool isComposedByInterpreter(const ast::Definition &definition, const Definitions &file);

/// Whether any definition of the model has an idle state. Calls Definitions::giveUp() if Source::hasIdle disagrees.
bool hasIdleStates(Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
