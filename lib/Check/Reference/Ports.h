//===- Ports.h - Prefix, sharing, relabelling and hiding ------------------===//
//
// An operand of a composition is known to the others by its ports. Each operator of FSP is a function on these, as in
// Magee and Kramer, "Concurrency: State Models & Java Programs". The ports of `P || Q` are those of both.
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
  Name own = nullptr;               ///< What the leaf calls it.
  const Channel *channel = nullptr; ///< It is null if the port joins.

  Words name = *own;
  uint32_t scope = 0; ///< The named composition that hides it, or 0. No operator changes a hidden port.
  /// The named compositions around it, from the inside out, each with the name that the port has there.
  std::vector<std::pair<uint32_t, Words>> borders = {};
  /// A value that an operator names gets a port of its own, and is an exception of the port for the others.
  std::optional<Message> only = {};
  std::set<Message> exceptions = {};

  /// Each user of a channel with a buffer brings the ports of one along, until the whole system is known.
  struct Candidate {
    Role use = Role::Joins;
    uint32_t user = 0;
    size_t position = 0;           ///< Of the channel.
    std::vector<size_t> copy = {}; ///< Which prefix it has taken at each sharing.

    friend auto operator<=>(const Candidate &, const Candidate &) = default;
  };
  Candidate candidate = {};
  const Channel *cleared = nullptr; ///< It is the `clear` of this channel, in a buffer or a component.
  bool isClearing = false;          ///< It is such a `clear`, and has been renamed only along with its channel.
  bool isCleared = false; ///< It is no port, and only follows the name of a channel that its component clears.
  bool isStep = false;    ///< It is the name of a `step`.
  bool isLook = false;    ///< It only finds the buffer that its leaf looks into.

  /// Whether it passes this message of its leaf.
  bool passes(const Message &message) const { return only ? message == *only : !exceptions.contains(message); }
};
using Ports = std::vector<Port>;

/// `a:P` and `{a, b}::P`. The `shared` channels and their messages take no prefix.
void applyPrefixes(Ports &ports, llvm::ArrayRef<Words> prefixes, const Channels &shared);
/// `P/{new/old}`
void applyRenaming(Ports &ports, const Renaming &renaming);
/// `||N = P \ S.`, where `number` tells this use of N from all others.
void applyDefinition(Ports &ports, uint32_t number, Concealment concealment);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_PORTS_H
