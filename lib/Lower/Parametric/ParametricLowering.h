//===- ParametricLowering.h - The stages of lowering a parametric system --===//
//
// Each stage reports unsupported constructs through the `decline` callback of the ParametricConstant.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_PARAMETRIC_PARAMETRICLOWERING_H
#define TENON_LIB_LOWER_PARAMETRIC_PARAMETRICLOWERING_H

#include "ParametricTerms.h"

#include "tenon/Lower/Parametric/ParametricSystem.h"
#include "tenon/Lower/SystemParts.h"

namespace tenon {

/// The names of two generated variables: a member's position in its family, and whether it holds the lock of an atomic
/// step that runs as several steps.
constexpr llvm::StringLiteral PositionVariableName = "_position", HoldsStepLockVariableName = "_holdsStep";

/// Returns a program for each leaf, in which N and the leaf's position in its family stay symbolic. Each process is
/// replaced by a component in the SystemModel (ParametricParts.cpp).
SystemParts lowerParametricParts(ParametricConstant &open, Lowering &lowering, const LanguageOptions &language);

/// Lowers a process, turning its indices over parametric ranges into variables (ParametricProcesses.cpp).
Program lowerParametricProcess(const ProcessModel &process, const ParametricLeaf &leaf, Lowering &lowering,
                               const LanguageOptions &language, TermContext &terms);

/// The variables of a process that are in scope at each location.
using VariablesInScopeByLocation = llvm::DenseMap<Location, std::vector<VariableId>>;

/// Rewrites the assignments of constants to a process's counters as increments and decrements (ParametricCounters.cpp).
void rewriteAsIncrements(Program &process, const VariablesInScopeByLocation &scopes, TermContext &terms);

/// Reports as unsupported any distinct labels that may be equal for some N, and labels that name message values
/// (ParametricAlphabets.cpp).
void checkParametricAlphabets(const ParametricConstant &open, llvm::ArrayRef<Program> parts, const Model &model);

/// Groups the system's components into families of N members. A process outside the families that synchronizes with a
/// member gets access to that member's position (ParametricFamilies.cpp).
void findFamilies(ParametricSystem &system, const ParametricConstant &open);

/// Blocks other components during an atomic step that is split into pieces. Returns the condition that such a step is
/// in progress (ParametricSplitSteps.cpp).
Term guardSplitSteps(ParametricSystem &system, const ParametricConstant &open);

inline void sortBySourceLocation(Program &program) {
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// Returns a component's generated variable called PositionVariableName or HoldsStepLockVariableName, or null.
inline Term findGeneratedVariable(const ProgramSystem &programs, uint32_t component, llvm::StringRef name) {
  for (auto [id, variable] : llvm::enumerate(programs.variables))
    if (variable.component == component && variable.isScratch && variable.sourcePath &&
        variable.sourcePath->variableName == name)
      return programs.terms->variable(id, variable.sort);
  return nullptr;
}

} // namespace tenon

#endif // TENON_LIB_LOWER_PARAMETRIC_PARAMETRICLOWERING_H
