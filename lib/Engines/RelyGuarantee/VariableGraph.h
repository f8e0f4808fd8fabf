//===- VariableGraph.h - Which variables depend on each other -------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H

#include "PremisePlan.h"

#include "llvm/ADT/IntEqClasses.h"

namespace tenon::rely {

/// The variables of a premise and of its parts. Two are tied if a part of a clause or of a step has both.
struct VariableGraph {
  /// One variable, or the like variables of all copies of a definition, which count as one array.
  struct Vertex {
    std::string name;
    Layout layout = Layout::Short;
    uint64_t length = 1;
    std::vector<const ProgramVariable *> variables = {}; ///< A vertex without any stands for the inputs of steps.
    bool isAloof = false;                                ///< It has nothing to do with what a clause can name.
    std::map<uint32_t, uint64_t> ties = {};              ///< The fewer variables a term has, the more it weighs.
  };
  std::vector<Vertex> vertices;
  /// The vertices of a class have to mix their bits. They are long numbers that meet in a computation, or arrays whose
  /// elements may correspond.
  llvm::IntEqClasses blocks;
};

/// The result refers to the plan, which must be complete.
VariableGraph variableGraphOf(const PremisePlan &plan, const Cells &cells);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_VARIABLEGRAPH_H
