//===- Asymmetry.cpp - Why symmetry reduction fails -----------------------===//

#include "tenon/Core/CompiledSteps/Asymmetry.h"

#include "StepReductions.h"

#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

std::string Asymmetry::describe(const ProgramSystem &system, const SourceMgr *sources) const {
  auto nameOf = [](const Program &program) { return program.shownName.empty() ? program.name : program.shownName; };
  std::string both = nameOf(system.components[firstComponent]) + " and " + nameOf(system.components[secondComponent]),
              place = "a step";
  if (unsigned file = sources && statement.isValid() ? sources->FindBufferContainingLoc(statement.Start) : 0) {
    place = "line " + std::to_string(sources->FindLineNumber(statement.Start, file));
    if (file != sources->getMainFileID())
      place += " of " + sources->getMemoryBuffer(file)->getBufferIdentifier().str();
  }
  if (isUndecided)
    return "symmetry: it is too hard to prove that " + (statement.isValid() ? place : "each step") + " treats " + both +
           " alike";
  return "symmetry: " +
         (statement.isValid() ? place + " tells " + both + " apart" : both + " differ in their variables");
}

ArrayRef<Asymmetry> asymmetriesOf(const StepPlan &plan) {
  return plan.reductions ? ArrayRef(plan.reductions->asymmetries) : ArrayRef<Asymmetry>();
}

} // namespace tenon
