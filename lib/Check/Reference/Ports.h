//===- Ports.h - Prefix, sharing, relabelling and hiding ------------------===//
//
// A *port* is one action or channel end of a process, component or buffer. An operand of a composition is represented
// by the list of its ports. Each FSP operator transforms that list, as in Magee and Kramer, "Concurrency: State Models
// & Java Programs". The ports of `P || Q` are the union of those of P and Q.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_PORTS_H
#define TENON_LIB_CHECK_REFERENCE_PORTS_H

#include "PlainScope.h"

namespace tenon::reference {

/// An action or channel end of a process, component or buffer, with the name that prefixes and relabellings have given
/// it.
struct Port {
  enum class Role : uint8_t { Synchronizes, Reads, Writes };
  enum class OwnerKind : uint8_t { Component, Buffer, Process, Property };
  uint32_t leaf = 0;
  OwnerKind ownerKind = OwnerKind::Component;
  Role role = Role::Synchronizes;
  InternedLabel originalName = nullptr; ///< The action's name in the leaf's code, before prefixes and relabellings.
  const Channel *channel = nullptr;     ///< Null for a plain action.

  LabelWords name = *originalName;
  uint32_t hidingScope =
      0; ///< The scope number of the composition that hides the port, or 0. A hidden port is never renamed.
  /// The scope numbers of the enclosing named compositions, innermost first, each with the port's name within it.
  std::vector<std::pair<uint32_t, LabelWords>> enclosingScopes = {};
  /// If a relabelling or hiding names a single message, such as `c[1]`, the port is split. The new port for that
  /// message has `onlyMessage` set, and the port for all other messages lists it in `excludedMessages`.
  std::optional<Message> onlyMessage = {};
  std::set<Message> excludedMessages = {};

  /// Identifies a tentative buffer. Each user of a buffered channel gets ports for a buffer of its own. Once all names
  /// in the system are known, one buffer is kept for each name.
  struct BufferCandidate {
    Role userRole = Role::Synchronizes;
    uint32_t userLeaf = 0;
    size_t channelIndex = 0; ///< The channel's index in source order.
    std::vector<size_t> sharingPrefixIndices =
        {}; ///< For each sharing operator `{a, b}::` applied, the index of the prefix taken.

    friend auto operator<=>(const BufferCandidate &, const BufferCandidate &) = default;
  };
  BufferCandidate bufferCandidate = {};
  const Channel *clearedChannel = nullptr; ///< If the port is the action `c.clear`, the channel `c`.
  bool isBufferClearAction = false;        ///< True for a `c.clear` that no relabelling has separated from `c`.
  bool tracksClearedChannel =
      false; ///< True for a pseudo-port that only tracks how `c` is renamed, in a component with `c.clear`.
  bool isStepName = false; ///< True if the port is the name of a `step`.
  bool isBufferRead =
      false; ///< True for a pseudo-port that only tracks how `c` is renamed, for a read like `c.length`.

  /// Whether the leaf sends or receives this message through this port, and not through one split off for another
  /// message.
  bool passesMessage(const Message &message) const {
    return onlyMessage ? message == *onlyMessage : !excludedMessages.contains(message);
  }
};
using Ports = std::vector<Port>;

/// Applies `a:P` or `{a, b}::P`. The `shared` channels and their messages get no prefix.
void applyPrefixes(Ports &ports, llvm::ArrayRef<LabelWords> prefixes, const Channels &shared);
/// Applies `P/{new/old}`.
void applyRenaming(Ports &ports, const Renaming &renaming);
/// Wraps the ports in the named composition `||N = P \ S.`, and hides those in S. `number` identifies this instance of
/// N.
void applyNamedComposition(Ports &ports, uint32_t number, HidingSet concealment);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_PORTS_H
