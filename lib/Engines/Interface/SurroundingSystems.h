//===- SurroundingSystems.h - Whether a definition fails in its model -----===//
//
// An interface is about a definition by itself. These functions search the systems that have it as a part, where the
// interface may not cover all that happens.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
#define TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

#include <set>

namespace tenon {

/// A lowering remembers the questions for which whyNotFaultless() has found nothing, so that it searches only once.
struct FaultlessQuestions {
  using Key = std::tuple<std::string, std::string, ConstraintReading>; ///< It begins with the component and property.
  std::set<Key> keys;
};

/// It is empty if the model has systems with the component of the question, each shows that under the names that the
/// property uses, and a full search of each finds no failure of the property or of any part. Otherwise it says what is
/// in the way, as in "it fails in Main". The component must have data.
std::string whyNotFaultless(Lowering &lowering, const InterfaceQuestion &question, ConstraintReading reading);

/// The names of the systems in which a brief search finds that the component or the property fails.
std::vector<std::string> systemsWithFailure(Lowering &lowering, const InterfaceQuestion &question,
                                            ConstraintReading reading);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_SURROUNDINGSYSTEMS_H
