//===- ProgramStatements.h - The statements that the user has written -----===//

#ifndef TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H
#define TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H

#include "tenon/C/Machine/Bytecode.h"
#include "tenon/C/Threads/ThreadSurvey.h"

namespace tenon::seq::threads {

/// Lists the statements that have instructions, for either reader. The time is linear in the program.
class ProgramStatements {
public:
  ProgramStatements(const Program &program, const bytecode::Bytecode &code);

  /// The position of the statement that an instruction is a part of, or None.
  uint32_t around(const bytecode::Instruction &instruction) const {
    return instruction.within == None ? None : positions[instruction.within];
  }

  std::vector<ProgramStatement> all;

private:
  std::vector<uint32_t> positions; ///< By the id of a statement.
};

/// The name of the function of the library that an instruction outside of the library calls. Otherwise it is empty.
llvm::StringRef libraryCallOf(const bytecode::Instruction &instruction, const Program &program);
/// Whether the function of the library with this name writes to a stream.
bool isOutputFunction(llvm::StringRef name);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_PROGRAMSTATEMENTS_H
