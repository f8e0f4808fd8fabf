//===- LspCommand.cpp - tenon lsp -----------------------------------------===//

#include "Session.h"

#include "tenon/Lsp/Server.h"

#include "llvm/Support/FileSystem.h"

namespace tenon::driver {

ExitCode runLsp(Session &session) {
  const Options &options = session.options();
  lsp::ServerOptions server;
  server.language = session.language();
  server.overrides = options.definitions;
  if (options.timeout > 0)
    server.checkSeconds = options.timeout;
  if (options.maxMemory > 0)
    server.maxMemory = options.maxMemory;
  server.jobs = options.jobs;
  server.maxStates = options.maxStates;
  server.searchStates = options.searchStates;
  bool isShutDown = lsp::serve(llvm::sys::fs::getStdinHandle(), llvm::sys::fs::getStdoutHandle(), server);
  return isShutDown ? ExitCode::Success : ExitCode::Failure;
}

} // namespace tenon::driver
