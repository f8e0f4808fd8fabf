//===- OpenPart.h - A component in an arbitrary environment ---------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_OPENPART_H
#define TENON_LIB_ENGINES_INTERFACE_OPENPART_H

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

struct OpenPart {
  ProgramSystem system;
  /// The actions that only the environment performs: its accesses to shared variables, and the property's actions that
  /// the component lacks.
  std::vector<LabelId> environmentActions;
  std::vector<std::string> notes;
};

/// Lowers the component of a question to programs. If `isWatched`, the property becomes their monitor.
Lowered<OpenPart> lowerOpenPart(Lowering &lowering, const InterfaceQuestion &question, const InterfaceOptions &options,
                                bool isWatched);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_OPENPART_H
