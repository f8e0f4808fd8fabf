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

/// Whether the model has systems with the component of the question, and no part of these and no property ever fails.
/// It is false if one of them cannot be searched to its end.
bool isFaultlessInModel(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading);

/// The names of the systems in which a brief search finds that the component or the property fails.
std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
