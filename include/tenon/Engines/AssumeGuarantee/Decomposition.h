//===- tenon/Engines/AssumeGuarantee/Decomposition.h - A system as two or more sides -===//

#ifndef TENON_ENGINES_ASSUMEGUARANTEE_DECOMPOSITION_H
#define TENON_ENGINES_ASSUMEGUARANTEE_DECOMPOSITION_H

#include "tenon/Core/Search/Compose.h"
#include "tenon/Lower/Lower.h"

#include "llvm/Support/Error.h"

#include <string>
#include <vector>

namespace tenon {

/// A system and a safety property, brought into the shape that the rules need.
///
/// Hiding of the system takes effect before the property looks, and is the environment's concern no more: labels of the
/// property that the system hides, or does not have, never occur, so they leave the property's alphabet.
struct Decomposition {
  std::string system;
  std::string propertyName;
  /// The question is whether this network can reach ERROR. The property is the first component.
  Network whole;
  /// The property with its labels that can occur; every transition it lacks goes to ERROR.
  LtsRef property;
  struct Side {
    std::string name;
    std::vector<Component> components;
  };
  std::vector<Side> sides; ///< Together, the sides hold all components of `whole` except the property.
};

/// How the user wants the system to be divided. Each item names a side by one or several operands or components of the
/// system, or processes of which it has all instances, joined by `+`; together the items must name every component
/// once, but the shared variables and buffers of threads go with their first user if they are left out.
/// Empty: a side for each operand, or with `leaves` one for each component. The flags that start and join threads go
/// with the parent.
struct Split {
  std::vector<std::string> items;
  bool leaves = false;
};

/// Whether a component only has the flags by which a parent starts and joins its threads.
bool isThreadLink(const Component &component);

/// Puts the parts that `about` names on one side and everything else on the other. The split is empty if the operands
/// already divide the system that way, or if there is no such side.
Split splitAround(llvm::ArrayRef<Operand> operands, llvm::StringRef about);

/// Divides a system. Fails if the system has priority (its parts do not determine it), if an item names nothing or
/// something twice, or if something is left over. `operands` are Lowering::operands() of `network`.
llvm::Expected<Decomposition> decompose(const Network &network, llvm::ArrayRef<Operand> operands,
                                        llvm::StringRef property, const LtsRef &monitor, const Split &split);

/// The composition of a side's components as one LTS.
llvm::Expected<LtsRef> composeSide(const Decomposition &decomposition, const Decomposition::Side &side,
                                   const Budget &budget);

} // namespace tenon

#endif // TENON_ENGINES_ASSUMEGUARANTEE_DECOMPOSITION_H
