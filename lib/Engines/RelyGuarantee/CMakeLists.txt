tenon_add_library(RelyGuarantee OPTIMIZE 2
                  DEPENDS Support Sema Lts Program Solver CompiledSteps Ltl Lower Runs Certify Goals Contracts Views
                  COLD ActionClauses Cast Cells ClosedChannels Conditions Crowd Diagnosis Exploration GoalMonitor Hosts
                       Mutexes PartViews PathRuns Premise PremisePlan RelyGuarantee Scene Subject TermWords ThreadLinks
                       VariableGraph VariableOrder Verdicts WellFormed WholeSearch
                       ClauseSearch ClauseText DraftAtoms DraftProtocols ThreadDrafts)
