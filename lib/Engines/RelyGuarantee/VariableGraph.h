//===- VariableGraph.h - Which variables depend on each other -------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H

#include "PremisePlan.h"

#include "llvm/ADT/IntEqClasses.h"

namespace tenon::rely {

/// The dependency graph of the variables of a premise and its parts. Two are adjacent if they occur in one subterm of a
/// clause or step.
struct VariableGraph {
  /// One variable, or the corresponding variables of all copies of a definition, which count as one array.
  struct Vertex {
    std::string name;
    Layout layout = Layout::Short;
    uint64_t length = 1;
    std::vector<const ProgramVariable *> variables = {}; ///< Empty if the vertex stands for the inputs of steps.
    bool isUnrelated = false; ///< True if it is unrelated to anything that a clause can name.
    std::map<uint32_t, uint64_t> edgeWeights =
        {}; ///< The edge weights by neighbor. A term with fewer variables weighs more.
  };
  std::vector<Vertex> vertices;
  /// The classes of vertices whose bits must be interleaved: wide numbers that occur in one computation, or arrays
  /// whose elements may correspond.
  llvm::IntEqClasses blocks;
};

/// Builds the graph of a complete plan. The result refers to the plan.
VariableGraph variableGraphOf(const PremisePlan &plan, const Cells &cells);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
