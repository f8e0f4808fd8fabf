//===- VariableOrder.h - The BDD variable order ---------------------------===//
//
// A BDD stays small if related variables are close together in the order. So the order is built greedily: the next
// variable is the one with the greatest fraction of its edge weight (VariableGraph.h) to those already placed. Ties are
// broken by name, so the order of declarations and statements does not matter.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H

#include "PremisePlan.h"

namespace tenon::rely {

/// Places the variables of a complete plan in the context's BDD variable order. Variables that earlier plans have
/// placed keep their positions.
void orderVariables(const PremisePlan &plan, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEORDER_H
