//===- CheckSwitch.cpp - The cases of a `switch` --------------------------===//

#include "StatementChecker.h"

using namespace llvm;

namespace tenon {

/// The condition of each case. If `default` is not written, it comes last. There are none after an error.
std::vector<ir::ExprRef> StatementChecker::conditionsOfCases(const ast::SwitchStatement &written,
                                                             const ir::ExprRef &tested) {
  std::vector<ir::ExprRef> conditions;
  ir::ExprRef isOther = ir::truth(true);
  // As in C, a truth value counts as 0 or 1 here, so it never takes `case 2`.
  DataType compared = tested->type == DataType::boolean() ? DataType() : tested->type;
  auto equals = [&](const ir::Expr &value) {
    return tested->type.holds(*value.constant)
               ? binary(ir::Op::Equal, tested, ir::literal(tested->type, *value.constant, value.range))
               : ir::truth(false);
  };
  std::map<std::optional<DynamicAPInt>, SMRange> seen;
  for (const ast::SwitchStatement::Case &one : written.cases) {
    ir::ExprRef value = one.value ? values.checkAs(*one.value, compared, "the value of this `switch`") : nullptr;
    if (value && !value->constant)
      value = values.operators().reject(one.value->range, "a `case` needs a constant",
                                        "compare with a variable in an `if`");
    if (one.value && !value)
      return {};
    if (auto [earlier, isNew] = seen.emplace(value ? std::optional(value->number()) : std::nullopt, one.head); !isNew) {
      diagnostics.error(one.head, "the `switch` has this case already").note(earlier->second, "it stands here");
      return {};
    }
    if (conditions.emplace_back(value ? equals(*value) : nullptr))
      isOther = bothOf(isOther, negation(conditions.back()));
  }
  if (!seen.contains(std::nullopt))
    conditions.emplace_back();
  *find(conditions, nullptr) = isOther;
  return conditions;
}

/// A case that falls through gets the statements of the next one, too.
StatementChecker::Flow StatementChecker::dispatch(const ast::SwitchStatement &written) {
  ir::ExprRef value = values.check(*written.value);
  if (value && (!value->type.isScalar() || value->type == DataType::real()))
    value = values.operators().reject(value->range,
                                      "`switch` needs an integer or a member of an enumeration, and this is of type " +
                                          value->type.name());
  ir::ExprRef tested = value ? ir::use(ir::newVariable("tested", value->type, ir::Storage::Bound)) : nullptr;
  std::vector<ir::ExprRef> conditions = tested ? conditionsOfCases(written, tested) : std::vector<ir::ExprRef>();

  SaveAndRestore deeper(switches, switches + 1);
  loops.push_back(false);
  std::vector<Flow> bodies;
  for (const ast::SwitchStatement::Case &one : written.cases)
    bodies.push_back(nested(*one.body));
  bool isLeft = loops.back();
  loops.pop_back();
  if (conditions.empty() || !all_of(bodies, [](const Flow &body) { return body.statement != nullptr; }))
    return {};

  bool coversAll = storedType(*value).valueCount() == std::ssize(bodies) && !bodies.empty() &&
                   value->type != DataType() &&
                   none_of(ArrayRef(conditions).take_front(bodies.size()),
                           [](const ir::ExprRef &one) { return one->isSurely(false); });
  if (coversAll)
    conditions.resize(bodies.size());
  bodies.resize(conditions.size(), {ir::block({})});
  std::vector<ir::StmtRef> cases(conditions.size());
  ir::StmtRef rest;
  for (size_t i = cases.size(); i-- > 0;) {
    rest = ir::block(written.head, {bodies[i].statement, bodies[i].completes ? rest : nullptr});
    cases[i] = ir::make(ir::Stmt{Kind::Case, written.head, {rest}, {conditions[i]}});
  }
  return {ir::make(ir::Stmt{Kind::Switch, written.head, std::move(cases), {value}, tested}),
          isLeft || bodies.back().completes};
}

} // namespace tenon
