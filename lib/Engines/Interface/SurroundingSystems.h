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

/// A cache, kept by a lowering, of the questions for which whyNotFaultless() has found no problem.
struct FaultlessQuestions {
  using Key = std::tuple<std::string, std::string, ConstraintReading>; ///< Component, property and reading.
  std::set<Key> keys;
};

/// Returns an empty string if the question's component occurs in some systems of the model, each exposes it under the
/// names that the property uses, and a full search of each finds no failure of the property or of any part. Otherwise
/// returns the reason, as in "it fails in Main". The component must have data.
std::string whyNotFaultless(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading);

/// Returns the names of the systems in which a brief search finds a failure of the component or the property.
std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
