//===- SurroundingSystems.h - Whether a definition fails in its model -----===//
//
// An interface is about a definition by itself. These functions search the systems that have it as a part, where the
// interface may not cover all that happens.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
#define TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// It is empty if the model has systems with the component of the question, and a full search of each finds that
/// neither the component nor the property fails. Otherwise it says what is in the way, as in "it fails in Main".
std::string whyNotFaultless(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading);

/// The names of the systems in which a brief search finds that the component or the property fails.
std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
