tenon_add_library(Selection OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION}
  DEPENDS Support Syntax Sema Lts Formats Search Program CompiledSteps Ltl Solver Lower Runs Certify Goals Provers
          Contracts RelyGuarantee Edits Judge TraceRemoval
  COLD BrokenContract Candidates QuestionChanges Claims CodeItems ComponentMutation ConstantTests ContractRepair
       Diagnosis EditClaims EditSearch FailingStatements FaultyModel FillingJudge FillingSearch ForbiddenTargets
       GhostCode GivenRepair GoalAdvice GuaranteedActions HoleRepair HoleSketch
       TrivialFillings JoinedSource MutationReport ProcessRules QuestionJudge QuestionNames Ranking RegressionChecker
       RepairAnswers RepairGoals RepairLog RepairQuestion RepairSearch ReportedRuns RunSpace
       SmallInstance TextProver ThreadJudge ThreadRegressions TriedChanges TriedRepair TurningPoint Versions SyncVariables)
