tenon_add_library(Parameterized OPTIMIZE 2 DEPENDS Support Program Solver CompiledSteps Sema Lower Reference Goals
                  COLD Differences AlarmCauses FamilyRules FieldClasses FieldNames FieldTerms LocalSteps NumberUses ProofExplanation ShareLemmas Shares SizeProver
                       ViewsEngine
                       BinderFacts ClosureCertificate ViewDiagram CoverCertificate InvariantFacts OperatorFacts
                       SourceFields FamilyState FamilyStep ViewInvariant)
