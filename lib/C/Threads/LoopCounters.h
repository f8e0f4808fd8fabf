//===- LoopCounters.h - Finding the counters of loops ---------------------===//

#ifndef TENON_LIB_C_THREADS_LOOPCOUNTERS_H
#define TENON_LIB_C_THREADS_LOOPCOUNTERS_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

/// A register variable that is assigned only constants, except by one instruction that increments or decrements it.
struct LoopCounter {
  bytecode::Register variable;
  bytecode::Address testAddress;      ///< The comparison of the variable that decides whether the loop continues.
  bytecode::Address incrementAddress; ///< The instruction in the loop that increments or decrements the variable.
  int64_t stride;                     ///< Either 1 or -1.
};

/// Returns the counters of the user's loops in which a thread may synchronize. The time is linear in the instructions,
/// times the loops of a function and the call depth.
std::vector<LoopCounter> findLoopCounters(const bytecode::Bytecode &code, const Program &program);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_LOOPCOUNTERS_H
