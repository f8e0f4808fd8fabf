tenon_add_library(CompiledSteps OPTIMIZE 2 DEPENDS Support Search Program
  COLD CopiedPlans ElementLinks PrivateCalls ShortLoops StepAccess StepPlan StepSymmetries StepTable SymmetryProof ValueMatching)
