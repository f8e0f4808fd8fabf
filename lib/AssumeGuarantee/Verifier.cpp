//===- Verifier.cpp - Safety of a system by a rule ------------------------===//

#include "tenon/AssumeGuarantee/Verifier.h"

#include "AsymmetricRule.h"
#include "CircularRule.h"
#include "SimulationRule.h"
#include "SymmetricRule.h"

#include "llvm/ADT/STLExtras.h"

#include <chrono>

using namespace llvm;

namespace tenon {

/// In the order of Rule.
static constexpr std::pair<const char *, const char *> RuleWords[] = {
    {"asym-learn", "learn an assumption about one side of the system"},
    {"asym-sat", "find the smallest assumption with a SAT solver"},
    {"symmetric", "learn an assumption for each side"},
    {"circular", "find the smallest two assumptions that rely on each other"},
    {"nway", "like circular, for any number of sides; not always smallest"},
    {"simulation", "check that the property, which may be any process, simulates the system"},
};

StringRef ruleName(Rule rule) {
  return RuleWords[static_cast<size_t>(rule)].first;
}

StringRef ruleSummary(Rule rule) {
  return RuleWords[static_cast<size_t>(rule)].second;
}

static Expected<Answer> apply(const Decomposition &decomposition, const VerifyOptions &options, const Budget &budget) {
  switch (options.rule) {
  case Rule::AsymLearn:
  case Rule::AsymSat:
    return AsymmetricRule(decomposition, options, budget).run();
  case Rule::Symmetric:
    return SymmetricRule(decomposition, options, budget).run();
  case Rule::Circular:
  case Rule::NWay:
    return CircularRule(decomposition, options, budget).run();
  case Rule::Simulation:
    return SimulationRule(decomposition, options, budget).run();
  }
  llvm_unreachable("all rules are covered");
}

Expected<Answer> verify(const Network &network, ArrayRef<Operand> operands, StringRef property, const LtsRef &monitor,
                        const VerifyOptions &options, const Budget &budget) {
  auto start = std::chrono::steady_clock::now();
  Split split = options.split;
  split.leaves |= options.rule == Rule::NWay;
  bool isAsymmetric = options.rule == Rule::AsymLearn || options.rule == Rule::AsymSat;
  if (isAsymmetric && split.items.empty() && !options.assume.empty())
    split = splitAround(operands, options.assume);
  Expected<Decomposition> decomposition = decompose(network, operands, property, monitor, split);
  if (!decomposition)
    return decomposition.takeError();
  Expected<Answer> result = apply(*decomposition, options, budget);
  if (!result)
    return result.takeError();
  result->kind = options.rule == Rule::Simulation ? CheckKind::Simulation : CheckKind::Safety;
  result->system = decomposition->system;
  result->property = decomposition->propertyName;
  result->method = ruleName(options.rule).str();
  result->seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  return result;
}

} // namespace tenon
