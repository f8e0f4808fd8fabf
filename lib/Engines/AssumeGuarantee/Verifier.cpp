//===- Verifier.cpp - Checks safety by an assume-guarantee rule -----------===//

#include "tenon/Engines/AssumeGuarantee/Verifier.h"

#include "RuleReport.h"

using namespace llvm;

namespace tenon {

/// The name and summary of each rule, indexed by Rule.
static constexpr std::pair<const char *, const char *> RuleNamesAndSummaries[] = {
    {"asym-learn", "learn an assumption about one side of the system"},
    {"asym-sat", "find the smallest assumption with a SAT solver"},
    {"symmetric", "learn an assumption for each side"},
    {"circular", "find the smallest two assumptions that rely on each other"},
    {"nway", "like circular, for any number of sides; not always smallest"},
    {"simulation", "check that the property simulates the system"},
};

StringRef ruleName(Rule rule) {
  return RuleNamesAndSummaries[static_cast<size_t>(rule)].first;
}

StringRef ruleSummary(Rule rule) {
  return RuleNamesAndSummaries[static_cast<size_t>(rule)].second;
}

static Expected<AssumeGuaranteeEvidence> applyChosenRule(const Decomposition &decomposition,
                                                         const VerifyOptions &options, const Budget &budget) {
  if (decomposition.sides.size() < 2) {
    bool hasParts = decomposition.whole.components.size() > 2; // One component is the property.
    return createStringError(hasParts
                                 ? "the split leaves '" + decomposition.system + "' on one side; two or more are needed"
                                 : "'" + decomposition.system + "' cannot be divided: it has a single component");
  }
  switch (options.rule) {
  case Rule::AsymLearn:
  case Rule::AsymSat:
    return applyAsymmetricRule(decomposition, options, budget);
  case Rule::Symmetric:
    return applySymmetricRule(decomposition, options, budget);
  case Rule::Circular:
  case Rule::NWay:
    return applyCircularRule(decomposition, options, budget);
  case Rule::Simulation:
    return applySimulationRule(decomposition, options, budget);
  }
  llvm_unreachable("all rules are covered");
}

Split splitFor(ArrayRef<Operand> operands, const VerifyOptions &options) {
  Split split = options.split;
  split.leaves |= options.rule == Rule::NWay;
  bool isAsymmetric =
      options.rule == Rule::AsymLearn || options.rule == Rule::AsymSat || options.rule == Rule::Simulation;
  if (isAsymmetric && split.items.empty() && !options.assume.empty())
    split = splitAround(operands, options.assume);
  return split;
}

Expected<AssumeGuaranteeEvidence> verify(const Network &network, ArrayRef<Operand> operands, StringRef property,
                                         const LtsRef &monitor, const VerifyOptions &options, const Budget &budget) {
  Expected<Decomposition> decomposition = decompose(network, operands, property, monitor, splitFor(operands, options));
  if (!decomposition)
    return decomposition.takeError();
  Expected<AssumeGuaranteeEvidence> result = applyChosenRule(*decomposition, options, budget);
  if (!result)
    return result.takeError();
  result->rule = ruleName(options.rule);
  return result;
}

} // namespace tenon
