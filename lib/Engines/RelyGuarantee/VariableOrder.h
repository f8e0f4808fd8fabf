//===- VariableOrder.h - The BDD variable order ---------------------------===//
//
// A BDD must remember a variable until it has passed all that depend on it. So the next variable is always the one with
// the greatest fraction of its edge weight (VariableGraph.h) to those already placed. Ties are broken by name, so the
// order of declarations and statements does not matter.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H

#include "PremisePlan.h"

namespace tenon::rely {

/// Places the variables of a complete plan in the order of the context's cells. Those of earlier plans keep their
/// positions.
void orderVariables(const PremisePlan &plan, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
