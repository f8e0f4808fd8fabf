//===- Value.h - What a register or a cell holds --------------------------===//

#ifndef TENON_LIB_C_THREADS_VALUE_H
#define TENON_LIB_C_THREADS_VALUE_H

#include "tenon/C/Read/SequentialProgram.h"

namespace tenon::seq::threads {

using ThreadId = uint32_t; ///< It is 1 for `main`.
using ObjectId = uint32_t; ///< As in the pointers of a Program.
using PlaceId = uint32_t;  ///< The number of something that a state gives a value to.

struct Value {
  enum class Kind : uint8_t {
    Initial,  ///< The place has what it began with. No register holds this.
    Number,   ///< It may also be NULL, or point to a function.
    Pointer,  ///< It stays one when it is converted to a `long`.
    Dangling, ///< It has pointed to an object that has died, whose number another one may have by now.
    Unset,
    Arbitrary, ///< It is an input that is known up to an interval, whose number is in `bits`.
    Time,      ///< It comes from a clock.
    Ignored,   ///< The search does not keep this number. `bits` has the instruction that has computed it, or None.
    Row,       ///< `bits` has a row of the StateStore.
  };
  int64_t bits = 0;
  Kind kind = Kind::Number;

  bool isAddress() const { return kind == Kind::Pointer || kind == Kind::Dangling; }
  friend bool operator==(const Value &, const Value &) = default;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_VALUE_H
