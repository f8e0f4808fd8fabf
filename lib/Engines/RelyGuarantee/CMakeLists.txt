tenon_add_library(RelyGuarantee OPTIMIZE 2 DEPENDS Support Sema Lts Program Ltl Lower Runs Certify Goals Contracts
                  COLD ActionClauses Cast Cells Conditions Crowd Diagnosis Exploration GoalMonitor Hosts Mutexes
                       PartViews PathRuns Premise PremisePlan RelyGuarantee Scene Subject TermWords ThreadLinks
                       VariableGraph VariableOrder Verdicts WellFormed WholeSearch)
