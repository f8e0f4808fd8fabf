//===- Engines.cpp - The table of engines ---------------------------------===//
//
// Refinement, simulation, stuck threads and controller synthesis have dedicated algorithms, which are not in this
// table.
//
// Two engines prove goals by contracts. For contracts about variables, the library RelyGuarantee explores one thread at
// a time with binary decision diagrams, and infers contracts from candidates that the library Views supplies. For
// contracts about actions, the library Contracts turns each premise into a network of LTSs, which decide() checks.
//
//===----------------------------------------------------------------------===//

#include "tenon/Services/Workspace/Engines.h"

#include "tenon/Check/Goals/WalkEngine.h"
#include "tenon/Check/Review/Review.h"
#include "tenon/Engines/AssumeGuarantee/PartsEngine.h"
#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"
#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Engines/Counting/CountingEngine.h"
#include "tenon/Engines/Parameterized/ViewsEngine.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Engines/Provers/SymbolicEngine.h"
#include "tenon/Engines/RelyGuarantee/RelyGuarantee.h"
#include "tenon/Engines/Saturation/SaturationEngine.h"

using namespace llvm;

namespace tenon {

std::shared_ptr<const EngineTable> standardEngines(const EngineOptions &options) {
  auto table = std::make_shared<EngineTable>();
  table->checkConstraints = checkMonitorConstraints;
  table->makeReviewer = makeReview;
  table->proveStuckFreeBySaturation = proveStuckFreeBySaturation;
  table->allowsPartialOrder = options.search.reductions.partialOrder;
  table->allowsSymmetry = options.search.reductions.symmetry;
  table->isOnCluster = static_cast<bool>(options.search.distributedSearch);
  table->add(directEngine(options.search));
  table->add(saturationEngine(), TurnPolicy());
  table->add(walkEngine(options.seed), TurnPolicy{.onlyRefutes = true});
  table->add(reducedEngine(options.search), TurnPolicy());
  table->add(compositionalEngine(options.search), TurnPolicy());
  table->add(partsEngine(), TurnPolicy());
  table->add(countingEngine(), TurnPolicy());
  table->add(viewsEngine(Engine::Input::Network), TurnPolicy());
  table->add(relyGuaranteeEngine(contractEngine()));
  table->add(ruleEngine(Rule::AsymLearn, options.assumeGuarantee));
  table->add(ruleEngine(Rule::AsymSat, options.assumeGuarantee));
  table->add(ruleEngine(Rule::Symmetric, options.assumeGuarantee));
  table->add(ruleEngine(Rule::Circular, options.assumeGuarantee));
  table->add(ruleEngine(Rule::NWay, options.assumeGuarantee));
  table->add(ruleEngine(Rule::Simulation, options.assumeGuarantee));
  table->add(statesEngine(options.search));
  addEnginesForData(*table, options.search.reductions);
  table->add(viewsEngine(Engine::Input::Programs), TurnPolicy());
  table->add(interfaceEngine(options.interface));
  return table;
}

} // namespace tenon
