//===- SuspiciousCode.h - Suspicious code that compilers warn about -------===//

#ifndef TENON_LIB_C_REPAIR_SUSPICIOUSCODE_H
#define TENON_LIB_C_REPAIR_SUSPICIOUSCODE_H

#include "tenon/C/Read/CFrontend.h"

namespace tenon::seq {

/// Counts the constructs that C allows but compilers warn about: a truth value used as a number, an operation on two
/// equal operands, a comparison of constants, an assignment as a condition, a statement without effect, and an argument
/// that does not fit its format. A repair that increases this count probably passes the tests only by accident.
size_t countSuspiciousCode(CFrontend &frontend);

} // namespace tenon::seq

#endif // TENON_LIB_C_REPAIR_SUSPICIOUSCODE_H
