//===- Files.cpp - Descriptors and changes on disk ------------------------===//

#include "tenon/Support/Host/Files.h"

#include <csignal>

namespace tenon {

void surviveClosedPipes() {
  std::signal(SIGPIPE, SIG_IGN);
}

} // namespace tenon
