//===- TemporalFormula.cpp - Formulas over actions ------------------------===//

#include "tenon/IR/Formulas/TemporalFormula.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

void collectLabels(const FluentTable &table, const TemporalFormula &formula, std::vector<LabelId> &labels) {
  append_range(labels, formula.labels);
  if (formula.op == TemporalFormula::Op::Fluent) {
    append_range(labels, table.fluent(formula.fluent).initiatingLabels);
    append_range(labels, table.fluent(formula.fluent).terminatingLabels);
  }
  for (const TemporalFormula *operand : {formula.lhs.get(), formula.rhs.get()})
    if (operand)
      collectLabels(table, *operand, labels);
}

} // namespace tenon
