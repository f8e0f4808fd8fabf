//===- ProgramCheck.cpp - The goals of a C program ------------------------===//

#include "tenon/C/Check/ProgramCheck.h"

#include "ThreadProofs.h"
#include "tenon/C/Prove/SequentialCheck.h"

using namespace llvm;

namespace tenon::seq {

ProgramAnswers checkGoals(const Program &program, const SourceMgr &sources, const ProgramOptions &options,
                          const Budget &budget) {
  ThreadOptions searching = options.threads;
  if (options.hasTimeLimit)
    searching.workAfterFinding.reset();
  if (!program.hasThreads) {
    ProgramAnswers result{{checkSequential(program, sources, options.bounded, options.hasTimeLimit, budget)}};
    if (searching.wantsCoverage)
      result.coverage = searchThreads(program, sources, searching, budget).coverage;
    return result;
  }
  ProgramAnswers result = searchAndProve(program, sources, options, searching, budget);
  for (Answer &answer : result.answers)
    if (options.bounded.certify && answer.verdict != Verdict::Unknown && !answer.certified)
      answer.notes.emplace_back("not certified: the search of a C program with threads has no certificate");
  return result;
}

} // namespace tenon::seq
