//===- tenon/C/Repair/TestFiles.h - The files that no repair edits --------===//
//
// Tenon cannot tell a test from the program that it tests, so the user names its files. They are read like all others.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_TESTFILES_H
#define TENON_C_REPAIR_TESTFILES_H

#include "tenon/C/Repair/MutationText.h"

#include "llvm/Support/Error.h"

namespace tenon::seq {

/// Returns the program's names for the files at these paths. Fails if a path is not one of the program's files, or if
/// no file is left to repair.
llvm::Expected<std::vector<std::string>> findTestFiles(llvm::ArrayRef<SourceFile> files,
                                                       llvm::ArrayRef<std::string> paths);

/// Excludes the code in the named files from mutation.
void protectTestFiles(Program &program, llvm::ArrayRef<SourceFile> files, llvm::ArrayRef<std::string> names);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_TESTFILES_H
