//===- tenon/Support/Sizes.h - All values of a constant -------------------===//

#ifndef TENON_SUPPORT_SIZES_H
#define TENON_SUPPORT_SIZES_H

#include <cstdint>
#include <optional>
#include <string>

namespace tenon {

/// The values of a constant in a range, as in `--every N=2..` or `--every N=1..8`. Each is a *size* of the model.
struct Sizes {
  std::string constant;
  int32_t from = 1;
  std::optional<int32_t> to = {}; ///< The upper end of the range. Unset if the range is unbounded.

  bool contains(int64_t size) const { return from <= size && size <= to.value_or(INT32_MAX); }

  friend bool operator==(const Sizes &, const Sizes &) = default;
};

} // namespace tenon

#endif // TENON_SUPPORT_SIZES_H
