//===- SurroundingSystems.h - Whether a definition fails in its model -----===//
//
// An interface describes a definition in isolation. These functions search the systems that contain the definition,
// where the interface may not cover everything that happens.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
#define TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

#include <set>

namespace tenon {

/// A cache, kept by a lowering, of the questions for which whyNotProvedSafe() has found no problem.
struct ProvedSafeQuestions {
  using Key = std::tuple<std::string, std::string, ConstraintReading>; ///< The component's name, the property's name,
                                                                       ///< and how its constraints are interpreted.
  std::set<Key> keys;
};

/// Searches all systems of the model that contain the question's component, which must have data. Returns an empty
/// string if there is at least one, none renames what the property observes, and each is searched completely without
/// any failure. Otherwise returns the reason, as in "it fails in Main".
std::string whyNotProvedSafe(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading);

/// Returns the names of the systems in which a brief search finds a failure of the component or the property.
std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
