//===- tenon/C/Machine/Gap.h - Why some runs are not followed -------------===//

#ifndef TENON_C_MACHINE_GAP_H
#define TENON_C_MACHINE_GAP_H

#include "llvm/Support/SMLoc.h"

#include <cstdint>
#include <string>

namespace tenon::seq {

struct Gap {
  enum class Kind : uint8_t {
    Threads,
    Blocks,
    Calls,
    Inputs,
    Address,  ///< The number of an address is needed,
    Identity, ///< or that of a thread.
    Time,
    Bytes, ///< Of a `long double` or a mathematical integer.
    Library,
    Races, ///< One instruction has several values that threads race for.
    Section,
    Width,
    Result,  ///< A function has returned nothing, or another type than its caller takes.
    Size,    ///< A block is too large for Tenon, but perhaps not for the platform.
    Lacking, ///< A function or a construct is not modelled.
    Foreign, ///< No file of the program defines a variable.
    Stack,
    LivingLock, ///< The private bytes of a lock or the like are needed,
    CopiedLock, ///< or those of a copy of one.
  };
  Kind kind = Kind::Threads;
  llvm::SMRange range;
  std::string lacking = {}; ///< What that is, as the subject of a sentence.
};

/// A clause that says what has happened. `at` is empty, or like " at prog.c:3:10".
std::string describeGap(const Gap &gap, const std::string &at);

} // namespace tenon::seq

#endif // TENON_C_MACHINE_GAP_H
