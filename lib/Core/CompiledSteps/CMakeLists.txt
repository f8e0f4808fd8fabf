tenon_add_library(CompiledSteps OPTIMIZE 2 DEPENDS Support Search Program
  COLD CodeWriter CopiedPlans ElementLinks FusedRules PackedCode PackedLayout PackedScans PrivateCalls
       ReachedValues RoutineArrays RoutineBuilder RoutineConditions RoutineLoops
       ShortLoops StepAccess StepPlan StepSymmetries StepTable SymmetryProof ValueMatching)
