//===- WholeSteps.h - Atomic steps that single accesses cannot simulate ---===//
//
// The environment of a definition makes one access at a time, between the steps of the definition. That simulates any
// step of another component unless the difference is observable. A bound and most properties with conditions observe
// it, because they look at whole steps. So does the definition, if a partner runs in the middle of one of its steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
#define TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The letter for a step of other components that changes nothing in the part. An alphabet cannot leave it out.
constexpr llvm::StringLiteral SkipLetter = "others.skip";

/// Returns true if such a step may violate the invariant that monitors a system. Only then does an environment need
/// SkipLetter.
bool observesStuttering(const ProgramSystem &system);

/// Describes a step of a component outside the part that a sequence of single accesses may be unable to simulate, or
/// returns an empty string. The analysis is static, so it also reports harmless steps. The property may be empty. If
/// the interface `restricts` its environment, the sequence must also keep the order of the accesses in the step's code.
std::string describeIndivisibleStep(const SystemModel &part, llvm::StringRef property, const Model &model,
                                    bool restricts);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
