//===- Doubts.h - Where a reading may differ from the user's program ------===//

#ifndef TENON_LIB_C_PROJECT_DOUBTS_H
#define TENON_LIB_C_PROJECT_DOUBTS_H

#include "tenon/C/Clang/TranslationUnit.h"
#include "tenon/C/Read/CFrontend.h"

namespace tenon::seq {

/// Adds a doubt for each flag that a unit has dropped, and for a standard that may not be the user's. What only defines
/// macros counts if one of the program's own texts names them. `clang` is the version that has read the unit, or 0.
void addDoubtsOnFlags(const TranslationUnit &unit, unsigned clang, const llvm::SourceMgr &sources, Program &program);

/// The first construct that the built-in reader has read in another way than a compiler, unless the user allows that.
std::optional<Doubt> findIgnoredConstruct(CFrontend &frontend);

/// The first such construct, or else one in which the built-in reader would miss a fault that Clang's reading shows,
/// unless the user allows that. The time is linear in the program.
std::optional<Doubt> findUncheckedConstruct(CFrontend &frontend);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DOUBTS_H
