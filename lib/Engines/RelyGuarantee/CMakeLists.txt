tenon_add_library(RelyGuarantee OPTIMIZE 2
                  DEPENDS Support Sema Lts Program Solver CompiledSteps Ltl Lower Runs Certify Goals Contracts Views
                  COLD ActionClauses PremisePrograms StateEncoding ClosedChannels Conditions CopySteps Diagnosis Exploration GoalMonitor Hosts
                       Mutexes PartAbstraction PathRuns Premise PremisePlan RelyGuarantee SymbolicSystem Subject TermEncoder ThreadLinks
                       VariableGraph VariableOrder Verdicts WellFormed WholeSearch
                       ClauseSearch ClauseText DraftAtoms DraftProtocols ThreadDrafts)
