//===- tenon/Services/Lsp/Server.h - A language server --------------------===//
//
// The server answers an editor's questions about models and C programs while they are written, by the language server
// protocol (version 3.17) on a pair of streams, or message by message.
//
// The server itself reads, parses and resolves names; that is linear. All that may take long or run out of memory, the
// analysis among it, is done by workers (Support/Host/Worker.h), which are copies of the server with the text as it
// was: they can be abandoned at any time, and if one breaks down the server goes on. An edit cancels the work on the
// previous text. There are no threads.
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
  double checkSeconds = 60; ///< The time limit for a check or a repair that the user asked for.
  double lookSeconds = 2;   ///< The time limit for information shown unasked: sizes and warnings of lowering.
  double maxMemory = 4;     ///< GiB, of one worker.
  std::optional<uint64_t> searchStates; ///< The state limit for each search of a check.
};

/// Serves until the client says `exit`, closes its end, or its process ends. Returns false if that was without
/// `shutdown`. Nothing must have been read from `input` before.
bool serve(std::FILE *input, int output, const ServerOptions &options);

class Session;
/// Takes a message to the client. It returns false if nobody listens any more.
using MessageSink = std::function<bool(const llvm::json::Value &)>;

/// The same server for a host that must not wait, such as a browser.
class Server {
public:
  Server(const ServerOptions &options, MessageSink sink);
  ~Server();

  /// Takes the JSON text of one message. It is answered by work().
  void receive(llvm::StringRef content);
  /// Does all that is due. It has to be called again after a message, when a worker has said something, and at the
  /// latest after the milliseconds that it returns, unless that is -1.
  int work();

private:
  std::unique_ptr<Session> session;
};

} // namespace tenon::lsp

#endif // TENON_SERVICES_LSP_SERVER_H
