//===- Doubts.h - Doubts about compiler flags -----------------------------===//

#ifndef TENON_LIB_C_PROJECT_DOUBTS_H
#define TENON_LIB_C_PROJECT_DOUBTS_H

#include "tenon/C/Clang/TranslationUnit.h"
#include "tenon/C/Read/SequentialProgram.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq {

/// Records reasons to distrust a proof (Doubts): one for each of the unit's flags that Clang did not get, and one if
/// the language standard may differ from the user's. A flag that only defines macros counts only if the program's own
/// files mention them. `clang` is the version that read the unit, or 0.
void addDoubtsOnFlags(const TranslationUnit &unit, unsigned clang, const llvm::SourceMgr &sources, Program &program);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_DOUBTS_H
