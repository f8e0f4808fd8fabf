//===- Edn.h - Clojure's notation for data --------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EDN_H
#define TENON_LIB_SERVICES_LOGS_EDN_H

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// Parses one value of EDN, the format of Jepsen's histories. Maps become objects, other collections become arrays, and
/// keywords, symbols and characters become strings. Tags are dropped. On failure, sets `column` to the 1-based byte
/// position of the error.
llvm::Expected<llvm::json::Value> parseEdn(llvm::StringRef text, size_t &column);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EDN_H
