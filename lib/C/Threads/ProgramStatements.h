//===- ProgramStatements.h - The statements that the user has written -----===//

#ifndef TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H
#define TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::threads {

/// Lists the user's statements that have bytecode, whether Clang or the built-in front end has read the program. The
/// time is linear in the program.
class ProgramStatements {
public:
  ProgramStatements(const Program &program, const bytecode::Bytecode &code);

  /// Returns the index in `all` of the statement that contains an instruction, or None.
  uint32_t indexContaining(const bytecode::Instruction &instruction) const {
    return instruction.enclosingStatement == None ? None : indexOfStatementId[instruction.enclosingStatement];
  }

  std::vector<ProgramStatement> all;

private:
  std::vector<uint32_t> indexOfStatementId; ///< For each statement ID, the statement's index in `all`, or None.
};

/// Returns the name of the library function that a non-library instruction calls, or an empty string.
llvm::StringRef libraryCallOf(const bytecode::Instruction &instruction, const Program &program);
/// Returns true if the named library function writes to a stream.
bool isOutputFunction(llvm::StringRef name);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H
