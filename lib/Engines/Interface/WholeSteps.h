//===- WholeSteps.h - Steps that are more than a row of accesses ----------===//
//
// The environment of a definition makes one access at a time, between the steps of the definition. That stands for any
// step of another component unless somebody can tell the difference. An invariant with `old` and a bound can, because
// they look at whole steps. So can the definition, if a partner runs in the middle of one of its steps.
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

/// Says which step of a component outside of the part no row of accesses can stand for. It is empty if there is none.
/// The invariant may be empty. It lowers the components that share a variable with the part, and searches no states.
std::string whyWholeStepsMatter(const SystemModel &part, llvm::StringRef invariant, const Model &model);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
