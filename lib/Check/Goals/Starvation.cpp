//===- Starvation.cpp - The eventualities that a lasso misses -------------===//

#include "Starvation.h"

#include "tenon/Check/Certify/Lasso.h"

using namespace llvm;

namespace tenon {

namespace {

struct StarvationSearch {
  using Op = TemporalFormula::Op;

  /// Whether the run satisfies `[]formula` or `<>formula`, as `outer` says.
  bool isTrue(const TemporalFormula &formula, Op outer) const {
    auto inner = std::make_shared<TemporalFormula>(formula);
    return satisfies(model, {outer, {}, 0, inner, nullptr}, prefix, cycle);
  }

  /// Adds to `missedNames` the actions and fluents of a subformula that are required eventually but absent from the cycle. Skips a subformula
  /// that always has the desired value `isPositive`. `isUnderEventuality` is true below an operator such as `<>`.
  void visit(const TemporalFormula &formula, bool isWanted, bool isDue) {
    if (isWanted ? isTrue(formula, Op::Always) : !isTrue(formula, Op::Eventually))
      return;
    if (formula.op == Op::Action || formula.op == Op::Fluent) {
      TemporalFormula sometimes{Op::Eventually, {}, 0, std::make_shared<TemporalFormula>(formula), nullptr};
      if (!isWanted || !isDue || isTrue(sometimes, Op::Always))
        return;
      if (formula.op == Op::Fluent)
        names.push_back(model.fluents[formula.fluent].name);
      for (LabelId label : formula.labels)
        names.push_back(model.labels->plainText(label).str());
      return;
    }
    bool negatesLeft = formula.op == Op::Not || formula.op == Op::Implies;
    if (formula.lhs)
      visit(*formula.lhs, isWanted != negatesLeft, isDue || formula.op == (isWanted ? Op::Eventually : Op::Always));
    if (formula.rhs)
      visit(*formula.rhs, isWanted, isDue || (isWanted && formula.op == Op::Until));
  }

  const Model &model;
  std::vector<LabelId> prefix = {}, cycle = {};
  std::vector<std::string> names = {};
};

} // namespace

std::vector<std::string> missedEventualities(const Lasso &run, const TemporalFormula &formula, const Model &model) {
  StarvationSearch search{model};
  for (const Step &step : run.prefix.steps)
    search.prefix.push_back(step.label);
  for (const Step &step : run.cycle)
    search.cycle.push_back(step.label);
  if (!run.cycle.empty())
    search.visit(formula, /*isWanted=*/true, /*isDue=*/false);
  llvm::sort(search.names, [](StringRef a, StringRef b) { return comparePaths(readPath(a), readPath(b)) < 0; });
  search.names.erase(llvm::unique(search.names), search.names.end());
  return search.names;
}

} // namespace tenon
