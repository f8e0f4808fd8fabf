//===- LoopCounters.h - Variables that count the rounds of a loop ---------===//

#ifndef TENON_LIB_C_THREADS_LOOPCOUNTERS_H
#define TENON_LIB_C_THREADS_LOOPCOUNTERS_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// A variable in a register that gets only constants, apart from one instruction that adds 1 to it or subtracts 1.
struct LoopCounter {
  bytecode::Register variable;
  bytecode::Address test; ///< It compares the variable with something, and so decides whether the loop goes on.
  bytecode::Address step; ///< It computes the next value within that loop.
  int64_t stride;         ///< It is 1 or -1.
};

/// The counters of the program's own loops in which a thread may synchronize. The time is linear in the instructions,
/// times the loops of a function and the depth of calls.
std::vector<LoopCounter> findLoopCounters(const bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_LOOPCOUNTERS_H
