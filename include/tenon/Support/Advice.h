//===- tenon/Support/Advice.h - The parts of messages that name options ---===//
//
// Nobody can give an option beside an editor, so messages there leave such advice out. A process has one kind of
// reader.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_ADVICE_H
#define TENON_SUPPORT_ADVICE_H

#include "llvm/ADT/Twine.h"

namespace tenon {

/// The program of a language server clears this before it starts any work.
inline bool readerHasCommandLine = true;

/// A part of a message that advises an option, or nothing if the reader cannot give one.
inline std::string optionAdvice(const llvm::Twine &advice) {
  return readerHasCommandLine ? advice.str() : std::string();
}

/// How the reader chooses a method: with an option, or else in a goal.
inline std::string methodAdvice(const llvm::Twine &method) {
  return readerHasCommandLine ? ("--method=" + method).str() : ("`using " + method + "`").str();
}

} // namespace tenon

#endif // TENON_SUPPORT_ADVICE_H
