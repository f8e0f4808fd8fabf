//===- WholeSteps.h - Atomic steps that single accesses cannot simulate ---===//
//
// The environment of a definition makes one access at a time, between the steps of the definition. Such a sequence
// simulates any step of another component, unless the intermediate states are observable. They are observable to a
// `bound` and to most properties with conditions, which look at whole steps. They are also observable to the
// definition, if a partner runs in the middle of one of its steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
#define TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H

#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The label for a stuttering step: a step of other components that changes nothing in the analyzed part. It is always
/// visible.
constexpr llvm::StringLiteral StutteringLabel = "others.skip";

/// Returns true if a stuttering step may violate the invariant that monitors a system. Only then does an environment
/// need StutteringLabel.
bool observesStuttering(const ProgramSystem &system);

/// An interface's environment makes one shared access at a time. Describes an atomic step of a component outside `part`
/// that a sequence of such accesses may fail to simulate, or returns an empty string. The analysis is static, so it
/// also reports harmless steps. `property` may be empty. If the interface `restricts` its environment, the sequence
/// must also keep the order of the step's accesses.
std::string describeIndivisibleStep(const SystemModel &part, llvm::StringRef property, const Model &model,
                                    bool restricts);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WHOLESTEPS_H
