//===- Methods.h - The methods of the product, by name --------------------===//

#ifndef TENON_TEST_UNIT_METHODS_H
#define TENON_TEST_UNIT_METHODS_H

#include "tenon/Ask/Engines.h"

namespace tenon::test {

/// Options with all engines, and with one of them as the method, as `tenon check --method` sets it.
inline CheckOptions optionsFor(llvm::StringRef method = "auto", const EngineOptions &engines = {}) {
  CheckOptions options{standardEngines(engines)};
  options.method.engine = options.engines->findMethod(method).value().engine;
  return options;
}

} // namespace tenon::test

#endif // TENON_TEST_UNIT_METHODS_H
