//===- OpenLowering.h - The stages of lowerOpenSystem() -------------------===//
//
// Each stage reports its obstacles through the `decline` of the OpenConstant.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_OPENLOWERING_H
#define TENON_LIB_LOWER_OPENLOWERING_H

#include "OpenTerms.h"

#include "tenon/Lower/OpenSystem.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// The own variables that a program gets if it belongs to a member, and if it runs a step in pieces.
constexpr llvm::StringLiteral PositionName = "_position", HoldsStepName = "_holdsStep";

/// A program for each leaf, over its own position and the other symbols. A process becomes a component of the
/// SystemModel (OpenParts.cpp).
SystemParts lowerOpenParts(OpenConstant &open, Lowering &lowering, const LanguageOptions &language);

/// A process whose indices over open ranges are variables (OpenProcesses.cpp).
Program lowerOpenProcess(const ProcessModel &process, const OpenLeaf &leaf, Lowering &lowering,
                         const LanguageOptions &language, TermContext &terms);

/// The variables of a process that are in scope at each location.
using ScopedVariables = llvm::DenseMap<Location, std::vector<VariableId>>;

/// Lets a process add to its counters where it would set them to a constant (OpenCounters.cpp).
void countByChanges(Program &process, const ScopedVariables &scopes, TermContext &terms);

/// Declines labels that differ here and may be equal at some size, and those that name values (OpenAlphabets.cpp).
void checkOpenAlphabets(const OpenConstant &open, llvm::ArrayRef<Program> parts, const Model &model);

/// Finds the families of the joined programs, and gives single processes the positions of their partners
/// (OpenFamilies.cpp).
void findFamilies(OpenSystem &system, const OpenConstant &open);

/// Keeps the others out of the steps that run in pieces. Returns the condition that there is one (OpenPieces.cpp).
Term guardPieces(OpenSystem &system, const OpenConstant &open);

inline void sortByOrigin(Program &program) {
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// One of the two variables above in a component of a system, or null.
inline Term addedVariableOf(const ProgramSystem &programs, uint32_t component, llvm::StringRef name) {
  for (auto [id, variable] : llvm::enumerate(programs.variables))
    if (variable.component == component && variable.isScratch && variable.written && variable.written->root == name)
      return programs.terms->variable(id, variable.sort);
  return nullptr;
}

} // namespace tenon

#endif // TENON_LIB_LOWER_OPENLOWERING_H
