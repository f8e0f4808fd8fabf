//===- Edn.h - Clojure's notation for data --------------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EDN_H
#define TENON_LIB_SERVICES_LOGS_EDN_H

#include "llvm/Support/JSON.h"

namespace tenon::logs {

/// Reads one value of EDN, in which Jepsen writes its histories. Maps become objects, other collections arrays, and
/// keywords, symbols and characters strings. Tags are left out. After an error, `column` says where it is, counted in
/// bytes from 1.
llvm::Expected<llvm::json::Value> parseEdn(llvm::StringRef text, size_t &column);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EDN_H
