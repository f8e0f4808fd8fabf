//===- tenon/Lower/StateNames.h - What the text calls states --------------===//
//
// A transition system has numbers for its states. Their names are found on demand, by expanding the process once more,
// so that checks and repairs do not pay for them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_STATENAMES_H
#define TENON_LOWER_STATENAMES_H

#include "tenon/Lower/Lower.h"
#include "tenon/Program/ProgramSystem.h"
#include "tenon/Sema/SystemModel.h"

namespace tenon {

/// For each state of a process that `lowering` has made, under any labels: its local process (`INSIDE[2]`), STOP, END,
/// or its number if it lies within a sequence of actions. Empty for what was composed, minimized or imported.
std::vector<std::string> namesOfStates(const Lts &lts, Lowering &lowering);

/// The same for programAt() of a system with data. Empty for a component, whose locations have their names.
std::vector<std::string> namesOfLocations(const ProgramSystem &system, size_t number, const SystemModel &model,
                                          Lowering &lowering);

/// Whether the LTS is an instance of a definition with the word `property`.
bool isDeclaredProperty(const Lts &lts, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_STATENAMES_H
