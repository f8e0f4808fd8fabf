//===- Problem.h - Mistakes without a position ------------------*- C++ -*-===//

#ifndef TENON_SUPPORT_PROBLEM_H
#define TENON_SUPPORT_PROBLEM_H

#include "llvm/ADT/Twine.h"
#include "llvm/Support/Error.h"

namespace tenon {

/// Creates an input error without a source location, such as an unknown name on the command line. Errors in a source
/// are diagnostics instead (Diagnostics.h).
inline llvm::Error problem(const llvm::Twine &message) {
  return llvm::createStringError(std::make_error_code(std::errc::invalid_argument), message);
}

} // namespace tenon

#endif
