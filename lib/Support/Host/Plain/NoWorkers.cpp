//===- NoWorkers.cpp - A host without worker processes --------------------===//

#include "tenon/Support/Host/Worker.h"

namespace tenon {

// clang-format off
bool hasWorkers() { return false; }
std::unique_ptr<Worker> Worker::start(llvm::function_ref<std::string()>) { return nullptr; }
Worker::~Worker() = default;
void Worker::report(llvm::StringRef) {}
void Worker::setPaused(bool) const {}
double Worker::processorSeconds() const { return 0; }
std::optional<size_t> Worker::waitForAny(llvm::ArrayRef<Worker *>, int) { return std::nullopt; }
// clang-format on

} // namespace tenon
