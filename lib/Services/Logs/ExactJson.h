//===- ExactJson.h - Values that a parser of JSON would lose --------------===//

#ifndef TENON_LIB_SERVICES_LOGS_EXACTJSON_H
#define TENON_LIB_SERVICES_LOGS_EXACTJSON_H

#include "llvm/ADT/StringRef.h"

#include <string>

namespace tenon::logs {

/// Rewrites the values in a JSON text that llvm::json::parse() would reject or would make indistinguishable. `NaN`,
/// `Infinity` and numbers that it cannot represent exactly are quoted. A lone surrogate becomes U+FFFD, followed by its
/// four digits. Takes linear time.
std::string escapeLossyValues(llvm::StringRef json);

/// Returns true if escapeLossyValues() may change this valid JSON text. Examines only a few of its bytes.
bool mayLoseInformation(llvm::StringRef json);

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_EXACTJSON_H
