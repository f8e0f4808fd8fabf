//===- DivisionSearch.cpp - Tries a rule on several decompositions --------===//

#include "DivisionSearch.h"

#include "SavedAssumptions.h"

#include "tenon/Engines/AssumeGuarantee/ActionNames.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

/// One decomposition of the system, and the options with which to apply the rule to it.
struct DecompositionCandidate {
  VerifyOptions options;
  std::vector<Operand> operands;
};

} // namespace

/// Returns true if a component interacts with others only by starting and joining threads. Splitting it off is useless,
/// because the rest is effectively the whole system.
static bool onlyStartsThreads(const Component &part, const MonitoredSystem &system) {
  auto shares = [&](const Lts &other) {
    return any_of(part.lts->alphabet().labels(), [&](LabelId label) { return other.alphabet().contains(label); });
  };
  return !shares(*system.monitor) && none_of(system.network.components, [&](const Component &other) {
    return &other != &part && !isThreadLink(other) && shares(*other.lts);
  });
}

/// Returns the components that are worth splitting off alone: the last copy of each kind of thread, followed by each
/// buffer and each group of shared variables.
static std::vector<const Component *> partsWorthSplittingOff(const MonitoredSystem &system, const SystemModel &source) {
  std::vector<const Component *> threads, memories;
  StringSet<> kinds;
  for (size_t i = source.leaves.size(); i-- > 0;) {
    const SystemLeaf &leaf = source.leaves[i];
    const Component &part = system.network.components[i];
    if (isThreadLink(part) || !kinds.insert(leaf.definition).second ||
        (!threads.empty() && onlyStartsThreads(part, system)))
      continue;
    bool isMemory = leaf.component && (leaf.component->isShared || leaf.component->isBuffer);
    (isMemory ? memories : threads).push_back(&part);
  }
  append_range(threads, memories);
  return threads;
}

static void addDecompositionCandidates(std::vector<DecompositionCandidate> &all, const VerifyOptions &options,
                                       const MonitoredSystem &system, const SystemModel *source) {
  const Network &network = system.network;
  size_t first = all.size();
  all.push_back({options, system.operands});
  if (none_of(network.components, isThreadLink) || !options.split.items.empty() || !options.assume.empty() ||
      options.rule == Rule::NWay || !source || source->leaves.size() != network.components.size())
    return;
  for (const Component *part : partsWorthSplittingOff(system, *source)) {
    Operand rest{"the rest", {}};
    copy_if(network.components, std::back_inserter(rest.components),
            [&](const Component &other) { return &other != part; });
    all.push_back({options, {std::move(rest), {part->name, {*part}}}});
  }
  // Unless the user has written a composition with several operands, first split off a single thread, whose assumption
  // is the easiest to read. The default split comes second, or last if it has only two sides: that happens if all
  // threads compete for a call, and so form one side that is nearly the whole system.
  auto isSide = [](const Operand &operand) { return !all_of(operand.components, isThreadLink); };
  auto byOperands = all.begin() + static_cast<ptrdiff_t>(first);
  if (all_of(source->leaves, [](const SystemLeaf &leaf) { return leaf.topLevelOperandIndex == 0; }))
    std::rotate(byOperands, byOperands + 1, count_if(system.operands, isSide) > 2 ? byOperands + 2 : all.end());
}

/// Returns the assume-guarantee rules to try. If the user gives `Assumption1`, `Assumption2` and so on, but the chosen
/// rule takes a single assumption, the rules with one assumption per side are tried.
static std::vector<Rule> rulesToTry(const VerifyOptions &options) {
  bool isAsymmetric = options.rule == Rule::AsymLearn || options.rule == Rule::AsymSat;
  if (!isAsymmetric || options.assumptionsOfSides.empty())
    return {options.rule};
  std::vector<Rule> rules{Rule::Circular, Rule::NWay, Rule::Symmetric};
  if (options.assumption)
    rules.insert(rules.begin(), options.rule);
  return rules;
}

static Expected<AssumeGuaranteeEvidence> verifyInTurns(std::vector<DecompositionCandidate> open,
                                                       const MonitoredSystem &system, StringRef property,
                                                       const Budget &budget) {
  std::optional<AssumeGuaranteeEvidence> undecided;
  std::string obstacle;
  for (Work turn = tuning::FirstDecompositionTurnWork; !open.empty();
       turn = SaturatingMultiply(turn, tuning::DecompositionTurnGrowth)) {
    bool isAlone = open.size() == 1;
    for (DecompositionCandidate &division : std::exchange(open, {})) {
      Budget share;
      share.inherit(budget);
      share.onProofProgress = budget.onProofProgress;
      share.limitWork(turn);
      VerifyOptions options = division.options;
      if (!isAlone)
        options.jobs = 1; // The work limit is only enforced with a single job.
      Expected<AssumeGuaranteeEvidence> result =
          verify(system.network, division.operands, property, system.monitor, options, isAlone ? budget : share);
      if (!result) {
        std::string why = toString(result.takeError());
        obstacle = obstacle.empty() ? why : obstacle;
      } else if (result->verdict != Verdict::Unknown || budget.exceeded() != Budget::Limit::None) {
        return result;
      } else if (share.exceeded() != Budget::Limit::None) {
        open.push_back(std::move(division));
      } else if (!undecided) {
        undecided = std::move(*result);
      }
    }
  }
  if (!undecided)
    return problem(obstacle);
  return std::move(*undecided);
}

Expected<AssumeGuaranteeEvidence> verifyAnyDecomposition(const MonitoredSystem &system, const Question &question,
                                                         const VerifyOptions &options, Lowering &lowering,
                                                         const Budget &budget) {
  ActionNames names(system.network, lowering);
  VerifyOptions own = names.translateToRules(options);
  std::optional<std::vector<Operand>> savedOperands = operandsOfSavedAssumptions(system, options, names);
  std::vector<DecompositionCandidate> divisions;
  for (Rule rule : rulesToTry(options)) {
    own.rule = rule;
    addDecompositionCandidates(divisions, own, system, lowering.theModel().findSystem(question.system));
    if (savedOperands)
      divisions.push_back({own, *savedOperands});
  }
  Expected<AssumeGuaranteeEvidence> result = verifyInTurns(std::move(divisions), system, question.property, budget);
  if (result)
    names.writeAssumptionSources(*result, options);
  else if (names.usesReadableNames(options))
    return problem(
        toString(result.takeError()) +
        "; repeat any --assume or --split with which it was found, or find it anew if the model has changed");
  return result;
}

} // namespace tenon
