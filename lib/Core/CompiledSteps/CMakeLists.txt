tenon_add_library(CompiledSteps OPTIMIZE 2 DEPENDS Support Search Program Solver
  COLD Asymmetry ChoiceSuccessors CodeWriter Conjugates CopiedPlans DataSymmetries DeclaredData ElementLinks
       FactoredGuards FusedRules ListLengths PackedScans PlaceProof PrivateCalls ReachedValues RunReconstructor
       RoutineArrays RoutineConditions RoutineLoops ShortLoops StateMap StepAccess StepPlan StepSymmetries Symmetries
       SymmetryProof SystemRules ValueMatching)

tenon_add_to_host(tenonPlainHost NoMachineCode NoMachineCode tenonCompiledSteps)
if(TARGET tenon::asmjit)
  tenon_add_to_host(tenonFullHost X86 X86 tenonCompiledSteps)
  target_link_libraries(tenonX86 PRIVATE tenon::asmjit)
else()
  target_link_libraries(tenonFullHost INTERFACE $<TARGET_OBJECTS:tenonNoMachineCode>)
endif()
