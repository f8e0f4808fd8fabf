tenon_add_library(CompiledSteps OPTIMIZE 2 DEPENDS Support Search Program
  COLD ElementLinks PrivateCalls StepAccess StepPlan StepSymmetries StepTable SymmetryProof ValueMatching)
