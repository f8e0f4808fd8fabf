//===- UncheckedConstructs.h - What the built-in reader would miss --------===//

#ifndef TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H
#define TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H

#include "tenon/C/Read/CFrontend.h"

namespace tenon::seq {

/// Returns the first construct that the built-in reader interprets differently from a compiler, unless the user allows
/// it.
std::optional<Doubt> findIgnoredConstruct(CFrontend &frontend);

/// Returns the result of findIgnoredConstruct(), or else the first construct in which only Clang's version of the
/// program could show a fault. Constructs with a `// tenon: allow` comment are skipped. The time is the program's size
/// times the depth of its expressions and calls.
std::optional<Doubt> findUncheckedConstruct(CFrontend &frontend);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H
