//===- Assembly.h - From a composition to its leaves and ports ------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
#define TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H

#include "Machine.h"
#include "Ports.h"

namespace tenon::reference {

/// The leaves of a definition and their ports, found by recursion over its syntax tree.
struct Assembly {
  struct Part {
    Port::Owner kind = Port::Owner::Process;
    Words prefix = {}; ///< Those of all compositions around it. A buffer has its name here.

    const ast::ComponentDefinition *component = nullptr;
    Bindings parameters = {};
    Uses uses = {};
    std::vector<std::pair<const Channel *, uint32_t>> looks = {}; ///< What it looks into, with the leaf of the buffer.

    /// A thread has the leaf that starts it, and what that has planned for it.
    uint32_t parent = 0;
    const ThreadPlan::Entry *planned = nullptr;
    bool isJoined = false;
    const Channel *buffered = nullptr;

    const ast::Definition *definition = nullptr;
    std::vector<Words> arguments = {};
    const Process *process = nullptr;
    /// What is composed first has no process yet, because that depends on the channels of the system.
    std::shared_ptr<const Assembly> composed = nullptr;

    std::vector<Words> alphabet() const { return composed ? composed->alphabet() : process->alphabet; }
  };
  /// They are in the order of the text, and the buffers come last.
  std::vector<Part> parts;
  Ports ports;
  /// For the number of each use of a named composition, its first leaf and the one after its last.
  std::map<uint32_t, std::pair<uint32_t, uint32_t>> scopes;
  uint32_t ownScope = 0; ///< The number of the definition itself, if that is a composition.
  bool isAlone = false;  ///< The environment calls its operations, and answers its calls.

  Concealment low; ///< If it is composed first, this picks the labels of low priority.

  /// The names of the ports that are not hidden, sorted and each once.
  std::vector<Words> alphabet() const;
};

/// Assembles a definition, or DEFAULT if it is null. Its own priority and modifiers are left out if it is a
/// composition. The time is O(ports × depth²). The result means nothing if the file has an obstacle afterwards.
Assembly assemble(const ast::Definition *definition, bool isAlone, Definitions &file);

/// A definition of plain FSP as one leaf.
Assembly::Part partOf(const ast::Definition &definition, llvm::ArrayRef<Words> arguments, Definitions &file);

/// Whether it is a composition of which the interpreter makes a process by itself.
bool isProductOfLeaves(const ast::Definition &definition, const Definitions &file);

/// Whether some definition, in any system, has an idle state. If the Source says otherwise, that is an obstacle.
bool hasIdleStates(Definitions &file);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_ASSEMBLY_H
