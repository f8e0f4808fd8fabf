//===- Gap.cpp - Reasons why a search may have missed runs ----------------===//

#include "tenon/C/Machine/Gap.h"

#include "llvm/Support/ErrorHandling.h"

namespace tenon::seq {

std::string describeGap(const Gap &gap, const std::string &at) {
  using Kind = Gap::Kind;
  switch (gap.kind) {
  case Kind::TooManyThreads:
    return "a run has too many threads" + at;
  case Kind::TooManyHeapBlocks:
    return "a thread has allocated too many living blocks" + at;
  case Kind::CallsTooDeep:
    return "the call" + at + " is nested more deeply than Tenon can follow";
  case Kind::InputValuesSkipped:
    return "only some values of an input were tried" + at + "; an `assume` can make them few";
  case Kind::AddressValueNeeded:
    return "the number of an address is needed" + at + ", which differs from run to run";
  case Kind::ThreadIdValueNeeded:
    return "the number of a thread is needed" + at + ", which differs from run to run";
  case Kind::ClockValueNeeded:
    return "the value of a clock is needed" + at;
  case Kind::NumberBytesNeeded:
    return "the bytes or digits of a `long double`, or the bytes of a mathematical integer, are needed" + at;
  case Kind::UnsupportedLibraryUse:
    return "the call" + at +
           " has arguments outside the subset of C, or exceeds the 65,535 characters of `tenon_output`";
  case Kind::SeveralRacesInOneAccess:
    return "threads race for several parts of what is accessed at once" + at + "; fix these races first";
  case Kind::AtomicSectionTooLong:
    return "the atomic section" + at + " has too many rounds or choices";
  case Kind::TooManyBigIntegers:
    return "too many numbers" + at + " need more than 64 bits";
  case Kind::MissingOrMistypedResult:
    return "the result of a thread is needed" + at +
           ", and its function returns nothing, or another type than `void *`";
  case Kind::BlockTooLarge:
    return "the block that is allocated" + at + " has more than 2^28 values, so only its failure was checked";
  case Kind::Unmodeled:
    return gap.unsupportedFeature + at + " is not modelled";
  case Kind::StackExhausted:
    return "the local variables" + at + " need more room than the stack has";
  case Kind::LiveLockBytes:
  case Kind::CopiedLockBytes:
    return "the private bytes of a lock are needed" + at;
  case Kind::UndefinedExternal:
    return "a variable is used" + at + " that no file of the program defines";
  }
  llvm_unreachable("all gaps are listed");
}

} // namespace tenon::seq
