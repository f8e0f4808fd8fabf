//===- tenon/C/Machine/Gap.h - Reasons why a search may have missed runs --===//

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
    Address,  ///< The numeric value of an address is needed.
    Identity, ///< The numeric value of a thread ID is needed.
    Time,
    Bytes, ///< The bytes of a `long double` or of a mathematical integer are needed.
    Library,
    Races, ///< One instruction accesses several values that threads race for.
    Section,
    Width,
    Result,    ///< A function returned nothing, or a different type than its caller expects.
    Size,      ///< A block is too large for Tenon, but perhaps not for the platform.
    Unmodeled, ///< A function or a construct is not modelled.
    Foreign,   ///< No file of the program defines a variable.
    Stack,
    LiveLockBytes,   ///< The private bytes of a live lock or similar object are needed.
    CopiedLockBytes, ///< The private bytes of a copy of such an object are needed.
  };
  Kind kind = Kind::Threads;
  llvm::SMRange range;
  std::string unsupportedFeature = {}; ///< What is not modelled, as the subject of a sentence.
};

/// Returns a clause that describes the gap. `at` is empty, or like " at prog.c:3:10".
std::string describeGap(const Gap &gap, const std::string &at);

} // namespace tenon::seq

#endif // TENON_C_MACHINE_GAP_H
