//===- ExpensiveChecks.cpp - Assertions on request ------------------------===//

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/StringRef.h"

#include <cstdlib>

namespace tenon {

bool hasExpensiveChecks() {
  static const bool isOn = llvm::StringRef(std::getenv("TENON_EXPENSIVE_CHECKS")) == "1";
  return isOn;
}

} // namespace tenon
