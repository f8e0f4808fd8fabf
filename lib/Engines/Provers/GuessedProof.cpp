//===- GuessedProof.cpp - Guess and check ---------------------------------===//

#include "tenon/Engines/Provers/GuessedProof.h"

#include "SolverProofs.h"
#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Tuning.h"

namespace tenon {

ProgramAnswer proveByGuessing(const ProgramSystem &system, bool certifies, const Budget &budget) {
  Task task{.aim = SafetyAim{/*wantError=*/true, /*wantDeadlock=*/false}, .programs = &system};
  if (hasWorkers())
    task.scheduling.startWorker = Worker::start;
  ProgramCheckOptions options{.wantInvariant = certifies};
  SolverProofs proofs(task, options, budget);
  if (!proofs.isGraphComplete())
    return {};
  ProgramAnswer answer = proofs.analyzeIntervals();
  if (answer.verdict == Verdict::Holds || proofs.controlStateCount() > tuning::MaxControlStatesForGuessing)
    return answer;
  answer = proofs.guessAndCheck();
  answer.engine.reset();
  return answer;
}

} // namespace tenon
