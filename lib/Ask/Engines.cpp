//===- Engines.cpp - The table of engines ---------------------------------===//

#include "tenon/Ask/Engines.h"

#include "tenon/AssumeGuarantee/PartsEngine.h"
#include "tenon/AssumeGuarantee/RuleGoals.h"
#include "tenon/Symbolic/SymbolicEngine.h"

using namespace llvm;

namespace tenon {

std::shared_ptr<const EngineTable> standardEngines(const EngineOptions &options) {
  using enum Turn::Stage;
  // The direct search takes some milliseconds for a glance, and up to a second for its opening.
  constexpr uint64_t Few = 1 << 16, Many = 1 << 20;
  constexpr Turn RuleTurn{Race, /*states=*/0, /*seconds=*/2};
  auto table = std::make_shared<EngineTable>();
  table->add(directEngine(options.search), {{Glance, Few}, {Opening, Many}, {Race, 4 * Many}});
  table->add(reducedEngine(options.search));
  table->add(compositionalEngine(options.search), {{Glance, Few / 2}, {Opening, Many / 2}, {Race, Many / 2}});
  table->add(partsEngine());
  table->add(ruleEngine(Rule::AsymLearn, options.rules), RuleTurn);
  table->add(ruleEngine(Rule::AsymSat, options.rules));
  table->add(ruleEngine(Rule::Symmetric, options.rules), RuleTurn);
  table->add(ruleEngine(Rule::Circular, options.rules), RuleTurn);
  table->add(ruleEngine(Rule::NWay, options.rules), RuleTurn);
  table->add(ruleEngine(Rule::Simulation, options.rules));
  table->add(symbolicEngine());
  table->add(interfaceEngine(options.interface));
  return table;
}

} // namespace tenon
