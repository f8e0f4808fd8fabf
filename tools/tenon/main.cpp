//===- main.cpp - The driver ----------------------------------------------===//

#include "Session.h"

#include "tenon/Support/Host/Files.h"

#include "llvm/Support/raw_ostream.h"

#include <cstdio>
#include <cstdlib>

using namespace tenon;
using namespace tenon::driver;

static ExitCode run(Session &session) {
  const Options &options = session.options();
  switch (options.command) {
  case Command::Check:
    return runCheck(session);
  case Command::Interface:
    return runInterface(session);
  case Command::Verify:
    return runVerify(session);
  case Command::Repair:
    return options.isProgramRepair() ? runRepairProgram(session) : runRepair(session);
  case Command::Synthesize:
    return runSynthesize(session);
  case Command::Lts:
    return runLts(session);
  case Command::Compare:
    return runCompare(session);
  case Command::Fmt:
    return runFmt(session);
  case Command::Animate:
    return runAnimate(session);
  case Command::Lsp:
    return runLsp(session);
  case Command::View:
    return runView(session);
  case Command::Grade:
    return runGrade(session);
  case Command::Completion:
    return runCompletion(session);
  case Command::Man:
    return runMan(session);
  case Command::None:
    break;
  }
  return ExitCode::BadInput;
}

/// Help and the version are printed by LLVM, whose stream aborts at exit if it could not write.
static void reportUnwrittenOutput() {
  llvm::outs().flush();
  if (!llvm::outs().has_error())
    return;
  llvm::outs().clear_error();
  std::fputs("tenon: cannot write to standard output\n", stderr);
  std::_Exit(static_cast<int>(ExitCode::BadInput));
}

int main(int argc, char **argv) {
  surviveClosedPipes();
  llvm::outs();
  std::atexit(reportUnwrittenOutput);
  int exitCode;
  std::optional<Options> options = parseCommandLine(argc, argv, exitCode);
  if (!options)
    return exitCode;
  Session session(*options);
  supervise(session, run);
}
