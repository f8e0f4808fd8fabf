//===- tenon/Lower/SystemParts.h - Lowering the parts of a system separately -===//
//
// Splits lowerSystem() into lowerParts() and joinParts(). In between, an assumption can replace a *leaf*, which is one
// process or component of the system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_SYSTEMPARTS_H
#define TENON_LOWER_SYSTEMPARTS_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// A program for each leaf, with the labels and variables of its definition.
struct SystemParts {
  std::shared_ptr<TermContext> terms;
  std::vector<Program> programs;
};

Lowered<SystemParts> lowerParts(const SystemModel &system, Lowering &lowering, const ProgramOptions &options = {});
/// Lets `lowering` copy the programs of components from `earlier`, the lowering of a previous version of the model,
/// which must outlive it. This applies to the system that `earlier` lowered last, and to the code that
/// analyzeAfterEdit() has reused.
void reusePartsOf(Lowering &earlier, Lowering &lowering);
Lowered<ProgramSystem> joinParts(const SystemModel &system, SystemParts parts, Lowering &lowering,
                                 const ProgramOptions &options = {});

/// Moves the variables of the programs into the system, under qualified names such as `P.x`. All users of a shared
/// variable then refer to the single copy in the component that owns it. This is the last stage of joinParts().
void gatherVariables(ProgramSystem &system);

/// Returns true if `name` denotes the leaf: it is the name of the leaf, its definition, or an enclosing composite.
bool isLeafNamed(const SystemLeaf &leaf, llvm::StringRef name, const Model &model);

/// Prints a part with printProgram(), for use in a text that declares the model's channels and operations.
std::string printPart(Program part, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_SYSTEMPARTS_H
