//===- tenon/Support/Advice.h - The parts of messages that name options ---===//
//
// Users of an editor cannot pass command-line options, so messages there omit such advice. The setting applies to the
// whole process.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_ADVICE_H
#define TENON_SUPPORT_ADVICE_H

#include "llvm/ADT/Twine.h"

namespace tenon {

/// True if the user can pass options. The language server clears this before it starts any work.
inline bool userHasCommandLine = true;

/// Returns the part of a message that suggests an option, or an empty string if the user cannot pass options.
inline std::string optionAdvice(const llvm::Twine &advice) {
  return userHasCommandLine ? advice.str() : std::string();
}

/// Returns how the user selects a method: `--method=NAME`, or `using NAME` in a goal.
inline std::string methodAdvice(const llvm::Twine &method) {
  return userHasCommandLine ? ("--method=" + method).str() : ("`using " + method + "`").str();
}

} // namespace tenon

#endif // TENON_SUPPORT_ADVICE_H
