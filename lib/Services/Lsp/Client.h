//===- Client.h - What a client understands -------------------------------===//

#ifndef TENON_LIB_SERVICES_LSP_CLIENT_H
#define TENON_LIB_SERVICES_LSP_CLIENT_H

#include "tenon/Services/Lsp/Positions.h"

#include "llvm/Support/JSON.h"

namespace tenon::lsp {

/// The capabilities that an LSP client has announced. Responses are computed in their richest form, and the `adapt`
/// functions reduce them to what this client supports, in linear time.
class Client {
public:
  explicit Client(const llvm::json::Object *capabilities = nullptr);

  /// Returns the capabilities with which the server answers `initialize`.
  llvm::json::Object serverCapabilities() const;
  llvm::json::Value adaptHover(llvm::json::Value hover) const;
  llvm::json::Value adaptCompletions(llvm::json::Value list) const;
  llvm::json::Value adaptOutline(llvm::json::Value symbols, llvm::StringRef uri) const;

  PositionEncoding encoding = PositionEncoding::Utf16;
  bool canShowProgress = false, canRefreshLenses = false, canApplyEdits = false, canResolveEdits = false;
  bool canShowMessageRequests = false, supportsVersionedEdits = false, supportsCodeActionLiterals = false;

private:
  bool canPrepareRename = false, supportsNestedSymbols = false;
  bool supportsMarkdownHovers = false, supportsMarkdownCompletions = false;
  bool supportsAllSymbolKinds = false, supportsAllCompletionKinds = false;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_CLIENT_H
