//===- tenon/Support/Sizes.h - All values of a constant -------------------===//

#ifndef TENON_SUPPORT_SIZES_H
#define TENON_SUPPORT_SIZES_H

#include <cstdint>
#include <string>

namespace tenon {

/// The values of a constant from a least one on, as in `--every N=2..`. Each is a *size* of the model.
struct Sizes {
  std::string constant;
  int32_t from = 1;

  friend bool operator==(const Sizes &, const Sizes &) = default;
};

} // namespace tenon

#endif // TENON_SUPPORT_SIZES_H
