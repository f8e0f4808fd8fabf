//===- tenon/C/Read/CLibraryFaults.h - Undefined behavior in the library --===//
//
// Tenon's C library detects some undefined behavior itself. It reports this to the machine and to the bounded model
// checker through Op::Primitive nodes, whose numbers follow those of seq::Primitive.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_CLIBRARYFAULTS_H
#define TENON_C_READ_CLIBRARYFAULTS_H

#include "tenon/C/Read/SequentialProgram.h"

namespace tenon::seq {

/// The primitive that returns 1 if undefined behavior is an error, and 0 if it is ignored.
constexpr int64_t ChecksUndefinedPrimitive = static_cast<int64_t>(Primitive::PutCharacter) + 1;
/// The primitive that returns 1 if its operand has a concrete value. That is always so in execution, but only for a
/// constant in bounded model checking.
constexpr int64_t IsConcretePrimitive = ChecksUndefinedPrimitive + 1;
/// The primitive (a, b, size) that says, as a PaddingEffect, whether the bytewise equality of two values depends on
/// their padding bytes. Only programs read by Clang use it.
constexpr int64_t PaddingPrimitive = IsConcretePrimitive + 1;
enum class PaddingEffect : uint8_t {
  None,
  DecidesEquality,
  DoesNotMatter
}; ///< DoesNotMatter means that the values differ outside their padding too.
/// The number of the primitive that reports `LibraryFaults[0]`. Those for the other entries follow consecutively.
constexpr int64_t FirstFaultPrimitive = PaddingPrimitive + 1;

/// A kind of undefined behavior that the library reports by calling `functionName`. The call's arguments replace the
/// `#` signs in `detail`.
struct LibraryFault {
  const char *functionName, *summary, *detail;
};
inline constexpr LibraryFault LibraryFaults[] = {
    {"__no_character", "invalid character", "# is neither a character nor EOF"},
    {"__overlap", "overlapping copy", "source and destination overlap, which only `memmove` allows"},
    {"__no_order", "inconsistent order", "the comparison that `qsort` is given contradicts itself"},
    {"__too_large", "number out of range", "the number that is read does not fit into # bits"},
    {"__wrong_width", "wrong format", "argument # after the format has # bits, but its conversion is for #"},
    {"__no_integer", "wrong format", "argument # after the format is floating, but its conversion is not"},
    {"__no_real", "wrong format", "argument # after the format is an integer, but its conversion is floating"},
    {"__no_pointer", "missing `&`", "argument # after the format is no pointer"},
    {"__bad_index", "access outside of the array", "the index is outside of the declared length"},
    {"__bad_shift", "invalid shift", "the count is negative or too large, or a signed result does not fit"},
    {"__bad_number", "undefined constant", "a constant is divided by 0, or does not fit into its type"},
    {"__bad_value", "invalid value", "a `bool` or an enumeration has a value that its type does not have"},
    {"__bad_length", "invalid length of an array", "it is not positive"},
    {"__bad_null", "use of a NULL pointer", "the declaration of a function rules it out"},
    {"__bad_cast", "invalid cast", "the object is not of the class that it is cast to"},
    {"__unreachable", "unreachable code", "a run gets where the program says that none does"}};

} // namespace tenon::seq

#endif // TENON_C_READ_CLIBRARYFAULTS_H
