//===- tenon/Support/Host/Stack.h - The size of the stack -----------------===//

#ifndef TENON_SUPPORT_HOST_STACK_H
#define TENON_SUPPORT_HOST_STACK_H

#include <cstddef>
#include <optional>

namespace tenon {

/// The size of the stacks of the threads that startThreads() starts, whatever `ulimit -s` says.
constexpr size_t WorkerThreadStackBytes = 8 << 20;

/// Returns the size of the calling thread's stack in bytes, if the host knows it. The result is cached for each thread.
std::optional<size_t> stackSize();

} // namespace tenon

#endif // TENON_SUPPORT_HOST_STACK_H
