//===- Trial.h - The run of a premise in the whole system -----------------===//

#ifndef TENON_LIB_ENGINES_CONTRACTS_TRIAL_H
#define TENON_LIB_ENGINES_CONTRACTS_TRIAL_H

#include "Premises.h"

namespace tenon {

/// What has become of a run that breaks a premise.
struct Trial {
  std::optional<bool> isReal;     ///< Whether the system can do it. It is empty if a short search does not tell.
  std::vector<size_t> refusing;   ///< The copies that cannot do their part of it.
  std::optional<Trace> violation; ///< A run of Argument::watched() into ERROR that begins like it.
};

/// The copies that cannot do their part of a run of a premise, whatever they do with other rules in between.
std::vector<size_t> copiesRefusing(const Trace &run, const Network &premise, const Argument &argument,
                                   const EngineTable &engines, const Budget &budget);

/// For a run of the last premise that is not real, finds copies that cannot do it together, while the others only keep
/// their guarantees. None of them can be left out, as far as a fixed amount of work shows.
std::vector<size_t> copiesRefusingTogether(const Trace &run, const Network &premise, const Argument &argument,
                                           const EngineTable &engines, const Budget &budget);

/// Looks for a run of the system that agrees with this one on the rules of the premise, and for a way from there into a
/// violation of the goal. Each search gets a fixed amount of work.
Trial tryInSystem(const Trace &run, const Network &premise, const Argument &argument, const EngineTable &engines,
                  const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_CONTRACTS_TRIAL_H
