//===- tenon/C/Machine/Gap.h - Reasons why a search may have missed runs --===//

#ifndef TENON_C_MACHINE_GAP_H
#define TENON_C_MACHINE_GAP_H

#include "llvm/Support/SMLoc.h"

#include <cstdint>
#include <string>

namespace tenon::seq {

/// A reason why some runs of a C program were not explored, with its source location.
struct Gap {
  enum class Kind : uint8_t {
    TooManyThreads,
    TooManyHeapBlocks,
    CallsTooDeep,
    InputValuesSkipped,
    AddressValueNeeded,  ///< The numeric value of an address is needed.
    ThreadIdValueNeeded, ///< The numeric value of a thread ID is needed.
    ClockValueNeeded,
    NumberBytesNeeded, ///< The bytes of a `long double` or of a mathematical integer are needed.
    UnsupportedLibraryUse,
    SeveralRacesInOneAccess, ///< One instruction accesses several values, each of which has a data race.
    AtomicSectionTooLong,
    TooManyBigIntegers,
    MissingOrMistypedResult, ///< A function returned nothing, or a different type than its caller expects.
    BlockTooLarge,           ///< A block is too large for Tenon, but perhaps not for the platform.
    Unmodeled,               ///< A function or a construct is not modelled.
    UndefinedExternal,       ///< The program uses a variable that none of its files defines.
    StackExhausted,
    LiveLockBytes,   ///< The program reads the internal bytes of a live lock or similar object.
    CopiedLockBytes, ///< The program reads the internal bytes of a copy of a lock or similar object.
  };
  Kind kind = Kind::TooManyThreads;
  llvm::SMRange range;
  std::string unsupportedFeature = {}; ///< What is not modelled, as a noun phrase such as "the operation on a vector".
};

/// Returns a clause for messages that says why runs were missed. `at` is empty, or a location such as " at
/// prog.c:3:10".
std::string describeGap(const Gap &gap, const std::string &at);

} // namespace tenon::seq

#endif // TENON_C_MACHINE_GAP_H
