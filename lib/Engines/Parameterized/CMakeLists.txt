tenon_add_library(Parameterized OPTIMIZE 2 DEPENDS Support Program Solver CompiledSteps Sema Lower Reference Goals
                  COLD Differences Doubts FamilyRules FieldClasses FieldNames FieldTerms LocalSteps NumberUses Grounds ShareLemmas Shares SizeProver
                       ViewsEngine
                       BinderFacts ClosureCertificate CodeDiagram CoverCertificate InvariantFacts OperatorFacts
                       SourceFields FamilyState FamilyStep ViewInvariant)
