//===- Ports.h - Prefix, sharing, relabelling and hiding ------------------===//
//
// An operand of a composition is represented by its ports. Each FSP operator is a function on ports, as in Magee and
// Kramer, "Concurrency: State Models & Java Programs". The ports of `P || Q` are the union of those of P and Q.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_PORTS_H
#define TENON_LIB_CHECK_REFERENCE_PORTS_H

#include "PlainScope.h"

namespace tenon::reference {

/// An action of a leaf, or its end of a channel, under one of the names that the operators have given it.
struct Port {
  enum class Role : uint8_t { Joins, Reads, Writes };
  enum class Owner : uint8_t { Component, Buffer, Process, Property };
  uint32_t leaf = 0;
  Owner owner = Owner::Component;
  Role role = Role::Joins;
  Name own = nullptr;               ///< The leaf's own name for the action.
  const Channel *channel = nullptr; ///< Null if the role is Joins.

  Words name = *own;
  uint32_t scope = 0; ///< The named composition that hides the port, or 0. No operator changes a hidden port.
  /// The enclosing named compositions, innermost first, each with the port's name there.
  std::vector<std::pair<uint32_t, Words>> enclosingScopes = {};
  /// A message that a relabelling or hiding names gets its own port, with `onlyMessage` set. The port for the remaining
  /// messages lists it in `excludedMessages`.
  std::optional<Message> onlyMessage = {};
  std::set<Message> excludedMessages = {};

  /// Each user of a buffered channel carries the ports of a candidate buffer, until the whole system is known.
  struct Candidate {
    Role use = Role::Joins;
    uint32_t user = 0;
    size_t position = 0;           ///< The channel's index in source order.
    std::vector<size_t> copy = {}; ///< The prefix that the candidate took at each sharing operator.

    friend auto operator<=>(const Candidate &, const Candidate &) = default;
  };
  Candidate candidate = {};
  const Channel *clearedChannel = nullptr; ///< The channel whose `clear` action this is, in a buffer or a component.
  bool isClearing = false;                 ///< True for such a `clear` that was renamed only together with its channel.
  bool tracksClearedChannel =
      false;                 ///< True for a pseudo-port that tracks the name of a channel which its component clears.
  bool isStep = false;       ///< True if the port is the name of a `step`.
  bool isBufferRead = false; ///< True for a pseudo-port that locates a buffer whose contents the leaf reads.

  /// Whether the port passes this message of its leaf.
  bool passes(const Message &message) const {
    return onlyMessage ? message == *onlyMessage : !excludedMessages.contains(message);
  }
};
using Ports = std::vector<Port>;

/// Applies `a:P` or `{a, b}::P`. The `shared` channels and their messages get no prefix.
void applyPrefixes(Ports &ports, llvm::ArrayRef<Words> prefixes, const Channels &shared);
/// Applies `P/{new/old}`.
void applyRenaming(Ports &ports, const Renaming &renaming);
/// Applies the definition `||N = P \ S.`, where `number` identifies this use of N.
void applyDefinition(Ports &ports, uint32_t number, HidingSet concealment);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_PORTS_H
