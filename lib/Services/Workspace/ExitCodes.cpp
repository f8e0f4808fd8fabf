//===- ExitCodes.cpp - Exit codes of results ------------------------------===//

#include "tenon/Services/Workspace/ExitCodes.h"

using namespace llvm;

namespace tenon {

ExitCode exitCodeOf(ArrayRef<Answer> results) {
  bool undecided = false;
  for (const Answer &result : results) {
    if (result.certified == false || (result.vacuous && result.expectation != Expectation::Vacuous))
      return ExitCode::Failure;
    if (result.verdict == Verdict::Unknown)
      undecided = true;
    else if (!result.meetsExpectation())
      return ExitCode::Failure;
  }
  return undecided ? ExitCode::Undecided : ExitCode::Success;
}

ExitCode exitCodeOf(const MutationReport &report) {
  if (report.isVacuous || report.verdict == Verdict::Violated)
    return ExitCode::Failure;
  return report.verdict == Verdict::Holds ? ExitCode::Success : ExitCode::Undecided;
}

ExitCode worseOf(ExitCode first, ExitCode second) {
  return first == ExitCode::Success || second == ExitCode::Failure ? second : first;
}

} // namespace tenon
