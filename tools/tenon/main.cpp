//===- main.cpp - The driver ----------------------------------------------===//

#include "Session.h"

#include "tenon/Support/Host/Supervisor.h"

#include "llvm/Support/raw_ostream.h"

#include <cstdio>
#include <cstdlib>

using namespace tenon;
using namespace tenon::driver;

/// Help and the version go to LLVM's stream, which aborts at exit if it could not write.
static void reportUnwrittenOutput() {
  llvm::outs().flush();
  if (!llvm::outs().has_error())
    return;
  std::fprintf(stderr, "tenon: cannot write standard output: %s\n", llvm::outs().error().message().c_str());
  std::_Exit(static_cast<int>(ExitCode::BadInput));
}

int main(int argc, char **argv) {
  installFailureHandlers();
  llvm::outs();
  std::atexit(reportUnwrittenOutput);
  int exitCode;
  std::optional<Options> options = parseCommandLine(argc, argv, exitCode);
  if (!options)
    return exitCode;
  Session session(*options);
  supervise(session, options->run);
}
