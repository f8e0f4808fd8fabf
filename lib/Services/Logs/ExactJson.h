//===- ExactJson.h - Values that a parser of JSON would lose --------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EXACTJSON_H
#define TENON_LIB_SERVICES_LOGS_EXACTJSON_H

#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon::logs {

/// Rewrites what llvm::json::parse() would refuse, or would merge with another value. `NaN`, `Infinity` and numbers
/// whose digits it cannot keep are put in quotes. A lone surrogate becomes U+FFFD, followed by its four digits. The
/// time is linear.
std::string withExactValues(llvm::StringRef json);

/// Says whether withExactValues() may change a text that is valid JSON. It looks at few of its bytes.
bool mayLoseInformation(llvm::StringRef json);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EXACTJSON_H
