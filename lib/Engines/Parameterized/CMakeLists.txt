tenon_add_library(Parameterized OPTIMIZE 2 DEPENDS Support Program CompiledSteps Sema Lower Goals
                  COLD Differences Doubts FamilyRules FieldClasses FieldNames FieldTerms NumberUses Grounds Shares SizeProver
                       ViewsEngine)
