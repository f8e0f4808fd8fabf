//===- tenon/C/Read/ProgramEnds.h - Which ends of a program are failures --===//
//
// A program fails if it aborts, and one without input also if its exit status is not 0. In a task of SV-COMP, only its
// error function is a failure. Both readers decide by these names.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_PROGRAMENDS_H
#define TENON_C_READ_PROGRAMENDS_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

namespace tenon::seq {

/// This function of the library stands for an `abort` that is no failure.
constexpr llvm::StringLiteral AllowedAbort = "__allowed_abort";
/// This one gives its argument back, and fails if that is the exit status of a failure.
constexpr llvm::StringLiteral CheckOfStatus = "__check_status";

/// Whether a program that names this function is a task of SV-COMP.
inline bool marksTask(llvm::StringRef function) {
  return llvm::is_contained({"reach_error", "__VERIFIER_error", "assume_abort_if_not"}, function);
}

/// Whether this function of the library ends the program with its argument as the status.
inline bool takesExitStatus(llvm::StringRef function) {
  return llvm::is_contained({"exit", "_exit", "_Exit", "__system_exit"}, function);
}

inline bool readsStandardInput(llvm::StringRef function) {
  return llvm::is_contained({"scanf", "getchar", "getc", "fgetc", "fgets", "gets"}, function);
}

/// What has happened if an assertion of this function of the library fails, as in "… at prog.c:3:10".
inline const char *describeFailureOf(llvm::StringRef function) {
  return function == "abort"         ? "call of `abort`"
         : function == CheckOfStatus ? "failing exit status"
                                     : "assertion fails";
}

} // namespace tenon::seq

#endif // TENON_C_READ_PROGRAMENDS_H
