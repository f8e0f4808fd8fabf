//===- Doubts.h - Where the flags of a reading differ from the user's -----===//

#ifndef TENON_LIB_C_PROJECT_DOUBTS_H
#define TENON_LIB_C_PROJECT_DOUBTS_H

#include "tenon/C/Clang/TranslationUnit.h"
#include "tenon/C/Read/SequentialProgram.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq {

/// Adds a doubt for each flag that a unit has dropped, and for a standard that may not be the user's. What only defines
/// macros counts if one of the program's own texts names them. `clang` is the version that has read the unit, or 0.
void addDoubtsOnFlags(const TranslationUnit &unit, unsigned clang, const llvm::SourceMgr &sources, Program &program);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DOUBTS_H
