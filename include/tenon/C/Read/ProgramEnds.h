//===- tenon/C/Read/ProgramEnds.h - Which ends of a program are failures --===//
//
// A program fails if it aborts. A program without input also fails if its exit status is not 0. In an SV-COMP task,
// only a call of the error function is a failure. Both readers use the names in this file.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_PROGRAMENDS_H
#define TENON_C_READ_PROGRAMENDS_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

namespace tenon::seq {

/// The library function that replaces an `abort` that is not a failure.
constexpr llvm::StringLiteral AllowedAbortFunction = "__allowed_abort";
/// The library function that returns its argument, and fails if that is a failing exit status.
constexpr llvm::StringLiteral CheckStatusFunction = "__check_status";

/// Returns true if mentioning this function makes a program an SV-COMP task.
inline bool marksSvCompTask(llvm::StringRef function) {
  return llvm::is_contained({"reach_error", "__VERIFIER_error", "assume_abort_if_not"}, function);
}

/// Returns true if this library function ends the program, with its argument as the exit status.
inline bool takesExitStatus(llvm::StringRef function) {
  return llvm::is_contained({"exit", "_exit", "_Exit", "__system_exit"}, function);
}

inline bool readsStandardInput(llvm::StringRef function) {
  return llvm::is_contained({"scanf", "getchar", "getc", "fgetc", "fgets", "gets"}, function);
}

/// Describes a failed assertion within this library function. The caller appends a location, such as " at prog.c:3:10".
inline const char *describeFailureOf(llvm::StringRef function) {
  return function == "abort"               ? "call of `abort`"
         : function == CheckStatusFunction ? "failing exit status"
                                           : "assertion fails";
}

} // namespace tenon::seq

#endif // TENON_C_READ_PROGRAMENDS_H
