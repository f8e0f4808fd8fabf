//===- tenon/C/Repair/RepairedText.h - Repairs of C files, read again -----===//
//
// A repair is found as a tree, but the user gets a text. Before a text is shown it is parsed, and compared with the
// tree that was verified; then the program that was read is checked once more.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_REPAIR_REPAIREDTEXT_H
#define TENON_C_REPAIR_REPAIREDTEXT_H

#include "tenon/C/Read/CFrontend.h"
#include "tenon/C/Repair/MutationText.h"
#include "tenon/Support/Budget.h"

#include <map>

namespace tenon::seq {

/// Whether `read` is the program with the repair in it: the same statements over the same variables and functions, and
/// the same expressions, up to what C leaves open in how a value is written (`-3`; `!(a < b)` and `a >= b`). Linear.
bool isRepaired(const Program &program, llvm::ArrayRef<Mutation> mutations, const ProgramRepair &repair,
                const Program &read);

struct ReadingOptions {
  std::map<std::string, std::string> macros; ///< Given from outside, as for the original.
  unsigned bound = 5;                        ///< Of the check.
  bool checkBounds = false;
  bool checkUndefined = false;
  std::vector<std::string> folders = {};   ///< Of headers.
  std::vector<std::string> arguments = {}; ///< A program with threads gets them.
  std::vector<std::string> testFiles = {}; ///< No repair edits the files with these names.
};

/// The files that were parsed, then their headers.
std::vector<SourceFile> sourceFilesOf(const CFrontend &frontend);

/// Reads and analyzes the files with other texts; null if there is an error.
std::unique_ptr<CFrontend> readProgram(llvm::ArrayRef<SourceFile> files, llvm::ArrayRef<std::string> texts,
                                       const ReadingOptions &options, bool isMath);

/// Returns the repaired files in the first TextStyle in which they spare the test files, parse back to the repair and
/// pass the bounded check. Returns nullopt if no style works, so that the repair cannot be written at this place. A
/// check that does not finish within the budget does not reject the repair.
std::optional<WrittenRepair> writeRepair(const Program &program, llvm::ArrayRef<Mutation> mutations,
                                         const ProgramRepair &repair, llvm::ArrayRef<SourceFile> files,
                                         const ReadingOptions &options, const Budget &budget);

} // namespace tenon::seq

#endif // TENON_C_REPAIR_REPAIREDTEXT_H
