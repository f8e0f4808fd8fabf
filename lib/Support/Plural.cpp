//===- Plural.cpp - A number with its noun --------------------------------===//

#include "tenon/Support/Plural.h"

using namespace llvm;

namespace tenon {

std::string countWithNoun(uint64_t count, StringRef noun, StringRef many) {
  return std::to_string(count) + " " + (count == 1 ? noun.str() : many.empty() ? noun.str() + "s" : many.str());
}

} // namespace tenon
