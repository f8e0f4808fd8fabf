//===- Starvation.cpp - The eventualities that a lasso misses -------------===//

#include "Starvation.h"

#include "tenon/Check/Certify/Lasso.h"

using namespace llvm;

namespace tenon {

namespace {

struct StarvationSearch {
  using Op = TemporalFormula::Op;

  /// Whether the run satisfies `[]formula` or `<>formula`, as `outer` says.
  bool holdsUnderOperator(const TemporalFormula &formula, Op outer) const {
    auto inner = std::make_shared<TemporalFormula>(formula);
    return satisfies(model, {outer, {}, 0, inner, nullptr}, prefix, cycle);
  }

  /// Adds to `missedNames` the actions and fluents of a subformula that are required eventually but absent from the
  /// cycle. Skips a subformula that always has the desired value `isPositive`. `isUnderEventuality` is true below an
  /// operator such as `<>`.
  void visit(const TemporalFormula &formula, bool isPositive, bool isUnderEventuality) {
    if (isPositive ? holdsUnderOperator(formula, Op::Always) : !holdsUnderOperator(formula, Op::Eventually))
      return;
    if (formula.op == Op::Action || formula.op == Op::Fluent) {
      TemporalFormula sometimes{Op::Eventually, {}, 0, std::make_shared<TemporalFormula>(formula), nullptr};
      if (!isPositive || !isUnderEventuality || holdsUnderOperator(sometimes, Op::Always))
        return;
      if (formula.op == Op::Fluent)
        missedNames.push_back(model.fluents[formula.fluent].name);
      for (LabelId label : formula.labels)
        missedNames.push_back(model.labels->plainText(label).str());
      return;
    }
    bool negatesLeft = formula.op == Op::Not || formula.op == Op::Implies;
    if (formula.lhs)
      visit(*formula.lhs, isPositive != negatesLeft,
            isUnderEventuality || formula.op == (isPositive ? Op::Eventually : Op::Always));
    if (formula.rhs)
      visit(*formula.rhs, isPositive, isUnderEventuality || (isPositive && formula.op == Op::Until));
  }

  const Model &model;
  std::vector<LabelId> prefix = {}, cycle = {};
  std::vector<std::string> missedNames = {};
};

} // namespace

std::vector<std::string> missedEventualities(const Lasso &run, const TemporalFormula &formula, const Model &model) {
  StarvationSearch search{model};
  for (const Step &step : run.prefix.steps)
    search.prefix.push_back(step.label);
  for (const Step &step : run.cycle)
    search.cycle.push_back(step.label);
  if (!run.cycle.empty())
    search.visit(formula, /*isPositive=*/true, /*isUnderEventuality=*/false);
  llvm::sort(search.missedNames, [](StringRef a, StringRef b) { return comparePaths(readPath(a), readPath(b)) < 0; });
  search.missedNames.erase(llvm::unique(search.missedNames), search.missedNames.end());
  return search.missedNames;
}

} // namespace tenon
