//===- UncheckedConstructs.h - What the built-in reader would miss --------===//

#ifndef TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H
#define TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H

#include "tenon/C/Read/CFrontend.h"

namespace tenon::seq {

/// The first construct that the built-in reader has read in another way than a compiler, unless the user allows that.
std::optional<Doubt> findIgnoredConstruct(CFrontend &frontend);

/// The first such construct, or else one in which the built-in reader would miss a fault that Clang's reading shows,
/// unless the user allows that. The time is linear in the program, times the depth of its expressions and calls.
std::optional<Doubt> findUncheckedConstruct(CFrontend &frontend);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_UNCHECKEDCONSTRUCTS_H
