//===- LspCommand.cpp - tenon lsp -----------------------------------------===//

#include "Session.h"

#include "tenon/Services/Lsp/Server.h"
#include "tenon/Support/Advice.h"

#include "llvm/Support/FileSystem.h"

#include <cstdio>

namespace tenon::driver {

ExitCode runLsp(Session &session) {
  const Options &options = session.options();
  userHasCommandLine = false;
  lsp::ServerOptions server;
  server.workspace = session.workspaceOptions();
  if (options.timeout > 0)
    server.checkTimeoutSeconds = options.timeout;
  if (options.maxMemory > 0)
    server.maxMemory = options.maxMemory;

  server.maxSearchStates = options.searchStates;
  bool isShutDown = lsp::serve(stdin, llvm::sys::fs::getStdoutHandle(), server);
  return isShutDown ? ExitCode::Success : ExitCode::Failure;
}

} // namespace tenon::driver
