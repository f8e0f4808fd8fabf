//===- LearnedTreeAssumption.cpp - The teacher of rule AG-NC --------------===//

#include "tenon/Engines/AssumeGuarantee/LearnedTreeAssumption.h"

#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

using namespace llvm;

namespace tenon {

static TreeLanguage languageOf(const TreeSide &side) {
  std::vector<TreeLetter> letterOf;
  for (std::optional<TreeLetter> letter : side.letterOf)
    letterOf.push_back(letter.value_or(TreeLanguage::Silent));
  return {*side.lts, letterOf, side.everywhere};
}

namespace {

/// Knows M1 and S as tree automata, made deterministic as far as they are asked about.
class WeakestAssumption : public TreeTeacher {
public:
  WeakestAssumption(const TreeSide &checked, const TreeSide &specification, uint32_t letters, TreeDag &treeDag,
                    const Budget &budget)
      : meter(budget), trees(treeDag), m1(languageOf(checked)), s(languageOf(specification)),
        inM1(recognizer(m1, letters)), notInS(recognizer(s, letters, /*complement=*/true)) {}

  std::optional<bool> isMember(ContextId context, TreeId tree) override {
    if (!meter.spend(tuning::WorkPerTreeMembershipQuery + m1.stateCount()))
      return std::nullopt;
    return allows(context, tree);
  }

  bool allows(ContextId context, TreeId tree) {
    Value value = valueOf(tree);
    for (; context != TreeDag::Hole; context = trees.frame(context).outer) {
      const TreeDag::Frame &frame = trees.frame(context);
      value = frame.isSum ? sum(value, valueOf(frame.sibling)) : under(frame.letter, value);
    }
    return !(inM1->accepts(value.first) && notInS->accepts(value.second));
  }

  /// Premise C1: a smallest tree of D that is in the language of M1 and not in that of S.
  Expected<std::optional<TreeId>> wronglyAccepted(const TreeDfa &automaton, const Budget &budget) {
    std::unique_ptr<TreeRecognizer> accepted = recognizer(automaton);
    std::unique_ptr<TreeRecognizer> both = intersection(*accepted, *notInS);
    return smallestTree(m1, *both, trees, budget);
  }

private:
  using Value = std::pair<uint32_t, uint32_t>; ///< Of M1 and of S.
  static constexpr Value Unknown{~uint32_t(0), 0};

  Value under(TreeLetter letter, Value value) {
    return {inM1->forward(value.first, letter), notInS->forward(value.second, letter)};
  }
  Value sum(Value a, Value b) { return {inM1->cross(a.first, b.first), notInS->cross(a.second, b.second)}; }

  Value valueOf(TreeId tree) {
    if (values.size() < trees.size())
      values.resize(trees.size(), Unknown);
    std::vector<TreeId> todo{tree};
    while (!todo.empty()) {
      TreeId t = todo.back();
      const TreeDag::Node &node = trees[t];
      bool isLeaf = node.kind == TreeDag::Kind::Empty, isSum = node.kind == TreeDag::Kind::Sum;
      size_t before = todo.size();
      if (!isLeaf && values[node.first] == Unknown)
        todo.push_back(node.first);
      if (isSum && values[node.second] == Unknown)
        todo.push_back(node.second);
      if (todo.size() != before)
        continue;
      values[t] = isLeaf  ? Value{inM1->initial(), notInS->initial()}
                  : isSum ? sum(values[node.first], values[node.second])
                          : under(node.letter, values[node.first]);
      todo.pop_back();
    }
    return values[tree];
  }

  WorkMeter meter;
  TreeDag &trees;
  TreeLanguage m1, s;
  std::unique_ptr<TreeRecognizer> inM1, notInS;
  std::vector<Value> values; ///< By tree.
};

} // namespace

TreeAssumption learnTreeAssumption(const TreeProblem &problem, const Budget &budget) {
  TreeAssumption result;
  WeakestAssumption teacher(problem.checked, problem.specification, problem.letters, result.trees, budget);
  TreeLanguage m2 = languageOf(problem.covered);
  TreeLearner learner(teacher, result.trees, problem.letters);
  while (const TreeDfa *conjecture = learner.conjecture()) {
    const TreeDfa &candidate = *conjecture;
    result.statistics = learner.statistics();
    budget.proofProgress({candidate.stateCount(), problem.letters, result.statistics.equivalenceQueries,
                          result.statistics.membershipQueries});
    Expected<std::optional<TreeId>> tree = teacher.wronglyAccepted(candidate, budget);
    bool isSafe = tree && !*tree;
    if (isSafe)
      tree = smallestTree(m2, *recognizer(candidate, /*complement=*/true), result.trees, budget);
    if (!tree) {
      consumeError(tree.takeError());
      break;
    }
    if (!*tree) {
      result.assumption = candidate;
      break;
    }
    if (isSafe && !teacher.allows(TreeDag::Hole, **tree)) {
      result.violation = **tree;
      break;
    }
    if (!learner.refine(**tree) || budget.exceeded() != Budget::Limit::None)
      break;
  }
  if (!result.assumption && !result.violation)
    result.limit = budget.causeOfFailure();
  result.statistics = learner.statistics();
  return result;
}

} // namespace tenon
