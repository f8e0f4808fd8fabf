//===- tenon/Support/Host/Stack.h - The room for recursion ----------------===//

#ifndef TENON_SUPPORT_HOST_STACK_H
#define TENON_SUPPORT_HOST_STACK_H

#include <cstddef>
#include <optional>

namespace tenon {

/// The size of the calling thread's stack in bytes, if the host knows it. Only a thread's first call asks the system.
std::optional<size_t> stackSize();

} // namespace tenon

#endif // TENON_SUPPORT_HOST_STACK_H
