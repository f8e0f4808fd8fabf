//===- Methods.h - The methods of the product, by name --------------------===//

#ifndef TENON_TEST_UNIT_METHODS_H
#define TENON_TEST_UNIT_METHODS_H

#include "tenon/Services/Workspace/Engines.h"

namespace tenon::test {

/// Options with all engines, and with one of them as the method, as `tenon check --method` sets it.
inline CheckOptions optionsFor(llvm::StringRef method = "auto", const EngineOptions &engines = {}) {
  CheckOptions options{standardEngines(engines)};
  options.method.engine = options.engines->findMethod(method).value().engine;
  return options;
}

/// Whether an engine may answer Unknown where the others have a verdict.
inline bool onlyRefutes(const EngineTable &table, const Engine *engine) {
  return llvm::any_of(table.schedule().turnPolicies,
                      [&](const TurnPolicy &turn) { return turn.engine == engine && turn.onlyRefutes; });
}

} // namespace tenon::test

#endif // TENON_TEST_UNIT_METHODS_H
