//===- Engines.cpp - The table of engines ---------------------------------===//

#include "tenon/Ask/Engines.h"

#include "tenon/AssumeGuarantee/PartsEngine.h"
#include "tenon/AssumeGuarantee/RuleGoals.h"
#include "tenon/Check/WalkEngine.h"
#include "tenon/Diagram/SaturationEngine.h"
#include "tenon/Symbolic/MonitorConstraints.h"
#include "tenon/Symbolic/SymbolicEngine.h"

using namespace llvm;

namespace tenon {

std::shared_ptr<const EngineTable> standardEngines(const EngineOptions &options) {
  auto table = std::make_shared<EngineTable>();
  table->checkConstraints = checkMonitorConstraints;
  table->add(directEngine(options.search));
  table->add(saturationEngine(), Turn());
  table->add(walkEngine(options.seed), Turn{.onlyRefutes = true});
  table->add(reducedEngine(options.search), Turn());
  table->add(compositionalEngine(options.search), Turn());
  table->add(partsEngine(), Turn());
  table->add(ruleEngine(Rule::AsymLearn, options.rules));
  table->add(ruleEngine(Rule::AsymSat, options.rules));
  table->add(ruleEngine(Rule::Symmetric, options.rules));
  table->add(ruleEngine(Rule::Circular, options.rules));
  table->add(ruleEngine(Rule::NWay, options.rules));
  table->add(ruleEngine(Rule::Simulation, options.rules));
  table->add(statesEngine(options.search));
  table->add(solverEngine(), Turn{.suits = suitsSolver});
  table->add(symbolicEngine(options.search.reductions));
  table->add(interfaceEngine(options.interface));
  return table;
}

} // namespace tenon
