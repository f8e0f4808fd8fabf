//===- VariableOrder.h - The order of the bits ----------------------------===//
//
// A diagram has to remember a variable until it has passed all that depend on it. So the next variable is always the
// one with the greatest share of its ties to those before it. Names decide between equals, and so the order of
// declarations and of statements does not matter.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H

#include "PremisePlan.h"

namespace tenon::rely {

/// Places the variables of a complete plan among the cells of the context. Those of earlier plans keep their places.
void orderVariables(const PremisePlan &plan, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
