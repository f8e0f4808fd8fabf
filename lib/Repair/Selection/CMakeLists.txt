tenon_add_library(Selection OPTIMIZE ${TENON_LEVEL_OF_TRANSLATION}
  DEPENDS Support Syntax Sema Lts Formats Search Program CompiledSteps Ltl Solver Lower Runs Certify Goals Provers
          Contracts RelyGuarantee Edits TraceRemoval
  COLD BrokenContract Candidates ChangedTerms Claims CodeItems ComponentMutation ConstantTests ContractRepair
       Diagnosis EditClaims EditSearch FailingStatements FaultyModel FillingJudge FillingSearch ForbiddenTargets
       ForcedValues GhostChanges GhostCode GivenRepair GivenRevision GoodCycles GuaranteedActions HoleRepair HoleSketch
       IdleFillings JoinedSource LostWorkRules MutationReport QuestionJudge QuestionNames RacyVariables Ranking Regret
       RegretRules RepairAnswers RepairGoals RepairLog RepairQuestion RepairSearch ReportedRuns RunSpace
       SmallInstance TextProver ThreadJudge ThreadRegret TriedRepair TurningPoint Versions Vouching WaitingState)
