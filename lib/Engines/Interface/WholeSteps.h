//===- WholeSteps.h - Steps that are more than a row of accesses ----------===//
//
// The environment of a definition makes one access at a time, between the steps of the definition. That stands for any
// step of another component unless somebody can tell the difference. A bound and most properties with conditions can,
// because they look at whole steps. So can the definition, if a partner runs in the middle of one of its steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
#define TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The letter for a step of the others that changes nothing in a part. An alphabet cannot leave it out.
constexpr llvm::StringLiteral SkipLetter = "others.skip";

/// Whether such a step may violate the invariant that watches a system. Only then does an environment need the letter.
bool noticesSkips(const ProgramSystem &system);

/// Describes a step of a component outside of the part, for which perhaps no row of accesses can stand. It is empty if
/// there is none. It reads only the code, so it also finds harmless steps. The property may be empty. For an interface
/// that `restricts` its environment, the row must also have the accesses in the order of the step's own code.
std::string describeWholeStep(const SystemModel &part, llvm::StringRef property, const Model &model, bool restricts);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
