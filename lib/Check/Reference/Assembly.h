//===- Assembly.h - From a composition to its leaves and ports ------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
#define TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H

#include "Machine.h"
#include "Ports.h"

namespace tenon::reference {

/// The leaves of a definition (its instances of processes, components and buffers) and their ports, found by recursion
/// over its syntax tree.
struct Assembly {
  struct Part {
    Port::Owner kind = Port::Owner::Process;
    Words prefix = {}; ///< The prefixes of all enclosing compositions. For a buffer, its name.

    const ast::ComponentDefinition *component = nullptr;
    Bindings parameters = {};
    Uses uses = {};
    /// The buffered channels whose contents the part reads, each with its buffer's leaf.
    std::vector<std::pair<const Channel *, uint32_t>> bufferReads = {};

    /// For a spawned thread, the leaf that starts it, and its entry in that leaf's ThreadPlan.
    uint32_t parent = 0;
    const ThreadPlan::Entry *planEntry = nullptr;
    bool isJoined = false;
    const Channel *bufferedChannel = nullptr;

    const ast::Definition *definition = nullptr;
    std::vector<Words> arguments = {};
    const Process *process = nullptr;
    /// The assembly of a nested composition that is composed first, into one leaf. Its process is built later, because
    /// that depends on the system's channels.
    std::shared_ptr<const Assembly> composed = nullptr;

    std::vector<Words> alphabet() const { return composed ? composed->alphabet() : process->alphabet; }
  };
  /// The leaves in source order, with the buffers last.
  std::vector<Part> parts;
  Ports ports;
  /// The half-open range of leaves of each use of a named composition, keyed by the number of that use.
  std::map<uint32_t, std::pair<uint32_t, uint32_t>> scopes;
  uint32_t ownScope = 0; ///< The scope number of the definition itself, if that is a composition.
  bool isAlone = false;  ///< True if the environment calls the definition's operations, and answers its calls.

  HidingSet low; ///< Selects the labels of low priority, if the definition is composed first.

  /// Returns the names of the visible ports, sorted and without duplicates.
  std::vector<Words> alphabet() const;
};

/// Assembles a definition, or DEFAULT if it is null. A composition's own priority and modifiers are ignored. The time
/// is O(ports × depth²). The result is meaningless if `file` has an obstacle afterwards.
Assembly assemble(const ast::Definition *definition, bool isAlone, Definitions &file);

/// Returns a plain FSP definition as one leaf.
Assembly::Part partOf(const ast::Definition &definition, llvm::ArrayRef<Words> arguments, Definitions &file);

/// Whether the definition is a composition that the interpreter composes itself, without Source::translate.
bool isProductOfLeaves(const ast::Definition &definition, const Definitions &file);

/// Whether some definition, in any system, has an idle state. If the Source says otherwise, that is an obstacle.
bool hasIdleStates(Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
