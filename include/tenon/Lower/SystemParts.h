//===- tenon/Lower/SystemParts.h - The leaves of a system, one by one -----===//
//
// This header splits lowerSystem() into two halves, so that an assumption can take the place of a leaf in between.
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
/// Lets a lowering copy the programs of components from that of an earlier version of its model, which has to outlive
/// it. This holds for the system that was lowered last there, and for the code that analyzeAfterEdit() has taken over.
void reusePartsOf(Lowering &earlier, Lowering &lowering);
Lowered<ProgramSystem> joinParts(const SystemModel &system, SystemParts parts, Lowering &lowering,
                                 const ProgramOptions &options = {});

/// Makes the variables of the programs those of the system, with qualified names. The users of a shared variable get
/// that of its memory. This ends joinParts().
void gatherVariables(ProgramSystem &system);

/// Whether a user means this leaf by the name: its own, that of its definition, or that of a composite around it.
bool isLeafNamed(const SystemLeaf &leaf, llvm::StringRef name, const Model &model);

/// printProgram() of a part, for a text that has the channels and operations of the model.
std::string printPart(Program part, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_SYSTEMPARTS_H
