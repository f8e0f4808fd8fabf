//===- tenon/IR/Formulas/TemporalFormula.h - Formulas over actions --------===//
//
// This is fluent linear temporal logic, in the form that a front end hands to the translation into automata.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_FORMULAS_TEMPORALFORMULA_H
#define TENON_IR_FORMULAS_TEMPORALFORMULA_H

#include "tenon/Support/LabelTable.h"

#include <memory>

namespace tenon {

/// A proposition that some actions make true and others make false.
struct ActionFluent {
  std::string name;
  std::vector<LabelId> initiatingLabels;
  std::vector<LabelId> terminatingLabels;
  bool initially = false;
};

/// The tables in which the label IDs and fluent numbers of a TemporalFormula are looked up.
class FluentTable {
public:
  explicit FluentTable(std::shared_ptr<LabelTable> table) : labels(std::move(table)) {}
  virtual ~FluentTable() = default;

  virtual const ActionFluent &fluent(uint32_t number) const = 0;

  std::shared_ptr<LabelTable> labels;
};

/// A temporal formula with all quantifiers, names and parameters expanded. Subformulas may be shared.
struct TemporalFormula {
  enum class Op { True, False, Action, Fluent, Not, Next, Eventually, Always, And, Or, Implies, Iff, Until, WeakUntil };
  Op op = Op::True;
  std::vector<LabelId> labels; ///< For Op::Action: the formula is true at a step that has one of these labels.
  uint32_t fluent = 0;         ///< For Op::Fluent: the fluent's number in the FluentTable.
  std::shared_ptr<const TemporalFormula> lhs;
  std::shared_ptr<const TemporalFormula> rhs;
};
using TemporalFormulaRef = std::shared_ptr<const TemporalFormula>;

/// Appends the labels that the formula names, and those of its fluents. It visits a shared node once for each use.
void collectLabels(const FluentTable &table, const TemporalFormula &formula, std::vector<LabelId> &labels);

} // namespace tenon

#endif // TENON_IR_FORMULAS_TEMPORALFORMULA_H
