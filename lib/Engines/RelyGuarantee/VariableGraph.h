//===- VariableGraph.h - Which variables depend on each other -------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H

#include "PremisePlan.h"

#include "llvm/ADT/IntEqClasses.h"

namespace tenon::rely {

/// The dependency graph of the variables of a premise and its parts. Two are adjacent if they occur in one subterm of a
/// clause or step.
struct VariableGraph {
  /// One variable, or the same local variable of all instances of a definition, which counts as one array.
  struct Vertex {
    std::string name;
    BitLayout layout = BitLayout::Contiguous;
    uint64_t scalarCount = 1;
    std::vector<const ProgramVariable *> variables =
        {}; ///< The vertex's variables. Empty if the vertex represents the inputs of steps.
    bool isUnrelatedToClauses =
        false; ///< True if no chain of steps connects the variable to one that a clause can name.
    std::map<uint32_t, uint64_t> edgeWeights =
        {}; ///< The edge weights by neighbor. A term with fewer variables weighs more.
  };
  std::vector<Vertex> vertices;
  /// The classes of vertices whose bits must be interleaved in the BDD order: many-bit numbers that occur in one
  /// computation, or arrays whose elements may correspond.
  llvm::IntEqClasses interleavedBlocks;
};

/// Builds the graph of a complete plan. The result refers to the plan.
VariableGraph variableGraphOf(const PremisePlan &plan, const StateEncoding &encoding);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
