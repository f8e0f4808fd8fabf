//===- SimulationCheck.cpp - Simulation between definitions ---------------===//

#include "tenon/Check/Goals/SimulationCheck.h"

#include "tenon/Support/Stopwatch.h"

#include "tenon/Check/Certify/CertifySimulation.h"
#include "tenon/Check/Goals/Engine.h"
#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Specification.h"
#include "tenon/Lower/Finite/ComparedSystems.h"

using namespace llvm;

namespace tenon {

/// Trees with common subtrees can be far larger than their graphs.
static constexpr size_t MaxShownTreeActions = 2000;

/// Of a chain in a tree that is too large, so many actions are shown at either end.
static constexpr size_t ActionsShownPerChainEnd = 50;

/// The tree at the end of a chain of `length` actions that begins at `root`.
static TreeId chainEnd(const TreeDag &store, TreeId root, size_t length) {
  for (; length > 0; --length)
    root = store.branches(root).front().second;
  return root;
}

static std::vector<ActionTree> unfolded(const SpelledTree &tree, TreeId root, bool isWhole, size_t &left,
                                        size_t inChain = 0) {
  std::vector<ActionTree> result;
  std::vector<std::pair<TreeLetter, TreeId>> branches = tree.store.branches(root);
  if (!isWhole && branches.size() == 1 && inChain == ActionsShownPerChainEnd) {
    size_t length = 0;
    for (TreeId t = root; tree.store.branches(t).size() == 1; t = tree.store.branches(t).front().second)
      ++length;
    if (length > ActionsShownPerChainEnd) {
      root = chainEnd(tree.store, root, length - ActionsShownPerChainEnd);
      result.push_back({"… (" + std::to_string(length - ActionsShownPerChainEnd) + " more)", {}});
      result.back().children = unfolded(tree, root, isWhole, left, inChain + 1);
      return result;
    }
  }
  for (auto [letter, rest] : branches) {
    if (left == 0) {
      result.push_back({"…", {}});
      break;
    }
    --left;
    ActionTree &branch = result.emplace_back();
    branch.action = tree.letters[letter];
    branch.children = unfolded(tree, rest, isWhole, left, branches.size() == 1 ? inChain + 1 : 0);
  }
  return result;
}

std::vector<ActionTree> unfoldTree(const SpelledTree &tree) {
  size_t left = MaxShownTreeActions;
  bool isWhole = tree.store.letterCount(tree.root) <= MaxShownTreeActions;
  return unfolded(tree, tree.root, isWhole, left);
}

/// Where the actions that the simulating side lacks are ignored, its plain `c` has to stand for the values of `c`.
/// Otherwise none of them would be checked.
static Lowered<LtsRef> followerOf(const ComparedSystem &side, const Network &system, const SimulationOptions &options) {
  std::optional<DefinitionRef> definition = side.lowering.theModel().findDefinition(side.name);
  if (definition && options.ignoreForeign)
    return lowerSpecification(*definition, side.lowering.channelsOf(system.name), system.visibleAlphabet(),
                              side.lowering);
  return side.lowering.ltsNamed(side.name);
}

static void certifyResult(const LtsRef &composed, const Lts &right, const SimulationOptions &options,
                          const SimulationSearch &search, const Budget &budget, Answer &result) {
  if (composed && !search.simulated) {
    result.certified = certifyTree(*composed, right, options, search.tree);
    return;
  }
  if (composed)
    result.certified = certifySimulation(*composed, right, options, budget);
  if (result.certified)
    return;
  markUnconfirmed(result, Verdict::Holds, "was not certified: " + budget.describe(budget.causeOfFailure()));
}

std::optional<Answer> checkSimulation(const ComparedSystem &left, const ComparedSystem &right,
                                      const SimulationOptions &options, bool certify) {
  Stopwatch watch;
  const Budget &budget = left.lowering.theBudget();
  Answer result;
  result.kind = CheckKind::Simulation;
  result.system = left.title;
  result.property = right.title;
  Lowered<Network> network = lowerSimulatedSystem(left.name, left.lowering, options.weak);
  Lowered<LtsRef> specification = network ? followerOf(right, *network, options) : std::unexpected(network.error());
  if (!specification) {
    if (!specification.error().isLimit())
      return std::nullopt;
    result.reason = specification.error().reason;
    result.engineProgress = {{"translation of " + (network ? right.title : left.title), "not finished"}};
    return result;
  }
  auto compare = [&, result](const Network &system, const Lts &follower, function_ref<LtsRef()> composed) {
    Answer found = result;
    SimulationSearch search = searchSimulation(system, follower, options, budget);
    found.statistics = search.statistics;
    found.hasStatistics = true;
    if (search.limit != Budget::Limit::None) {
      found.reason = budget.describe(search.limit);
      return found;
    }
    found.verdict = search.simulated ? Verdict::Holds : Verdict::Violated;
    if (!search.simulated) {
      found.reason = left.title + " can do this tree, and " + right.title + " cannot";
      found.counterexampleTree = unfoldTree(search.tree);
    }
    found.seconds = watch.seconds();
    if (certify)
      certifyResult(composed(), follower, options, search, budget, found);
    return found;
  };
  result = compare(*network, **specification, [&] { return left.lowering.ltsNamed(left.name).value_or(nullptr); });
  auto compareWhole = [&](const LtsRef &one, const LtsRef &other) {
    return compare(singleComponentNetwork(one), *other, [&] { return one; });
  };
  compareInEnvironment(result, left, right, compareWhole,
                       options.ignoreForeign ? ComparisonKind::Specification : ComparisonKind::Preorder);
  return result;
}

} // namespace tenon
