//===- tenon/Services/Lsp/Server.h - A language server --------------------===//
//
// The server answers an editor's questions about models and C programs while they are written, by the language server
// protocol (version 3.17) on a pair of streams, or message by message.
//
// The server itself only reads, parses and resolves names, which takes linear time. Whatever may take long or run out
// of memory, including semantic analysis, runs in workers (Support/Host/Worker.h). A worker is a copy of the server
// with a snapshot of the text. It can be abandoned at any time, and the server survives its crash. An edit cancels the
// work on the previous text. There are no threads.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_LSP_SERVER_H
#define TENON_SERVICES_LSP_SERVER_H

#include "tenon/Services/Workspace/Workspace.h"

#include "llvm/Support/JSON.h"

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace tenon::lsp {

struct ServerOptions {
  WorkspaceOptions workspace;
  double checkTimeoutSeconds = 60; ///< The time limit for a check or a repair that the user asked for.
  double backgroundTimeoutSeconds =
      2; ///< The time limit for analyses that run unasked: automaton sizes, and the warnings from lowering.
  double maxMemory = 4;                    ///< The memory limit of one worker, in GiB.
  std::optional<uint64_t> maxSearchStates; ///< The state limit for each search of a check.
};

/// Serves until the client sends `exit`, closes its stream, or terminates. Returns false if no `shutdown` came first.
/// Nothing must have been read from `input` before.
bool serve(std::FILE *input, int output, const ServerOptions &options);

class Session;
/// Sends a message to the client. Returns false if the client no longer listens.
using MessageSink = std::function<bool(const llvm::json::Value &)>;

/// The language server with a non-blocking interface, for a host such as a browser.
class Server {
public:
  Server(const ServerOptions &options, MessageSink sink);
  ~Server();

  /// Queues the JSON text of one message, which processPendingWork() will answer.
  void receive(llvm::StringRef content);
  /// Does all pending work. Returns the milliseconds after which it must be called again, or -1 if there is no
  /// deadline. It must also be called after each message and after output from a worker process.
  int processPendingWork();

private:
  std::unique_ptr<Session> session;
};

} // namespace tenon::lsp

#endif // TENON_SERVICES_LSP_SERVER_H
