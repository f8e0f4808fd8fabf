//===- CheckSwitch.cpp - The cases of a `switch` --------------------------===//

#include "StatementChecker.h"

using namespace llvm;

namespace tenon {

/// Returns the condition of each case, or an empty vector after an error. If the `switch` has no `default`, the
/// condition that no case matches is appended.
std::vector<ir::ExprRef> StatementChecker::conditionsOfCases(const ast::SwitchStatement &written,
                                                             const ir::ExprRef &whole, const ir::ExprRef &tested) {
  std::vector<ir::ExprRef> conditions;
  ir::ExprRef isOther = ir::boolLiteral(true);
  auto equals = [&](const ir::Expr &value) {
    return tested->type.containsValue(*value.constant)
               ? binary(ir::Op::Equal, tested, ir::literal(tested->type, *value.constant, value.range))
               : ir::boolLiteral(false);
  };
  std::map<std::optional<DynamicAPInt>, SMRange> seen;
  for (const ast::SwitchStatement::Case &one : written.cases) {
    ir::ExprRef value;
    if (one.value) {
      // As in C, a bool counts as 0 or 1 here, so it never matches `case 2`.
      DataType compared = tested->type == DataType::boolean()
                              ? DataType()
                              : exprChecker.typeFromNeighbor(*one.value, *written.value, whole).value_or(tested->type);
      value = exprChecker.checkAs(*one.value, compared, "the value of this `switch`");
    }
    if (value && !value->constant)
      value = exprChecker.operatorChecker().reject(one.value->range, "a `case` needs a constant",
                                                   "compare with a variable in an `if`");
    if (one.value && !value)
      return {};
    if (auto [earlier, isNew] = seen.emplace(value ? std::optional(value->constantInteger()) : std::nullopt, one.head);
        !isNew) {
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

/// Returns the first place where the code mentions a name, as a value or as the first word of a label.
static SMRange firstMentionOf(StringRef name, ast::Node code) {
  SMRange found;
  auto note = [&](StringRef word, SMRange range) {
    if (word == name && !found.isValid())
      found = range;
  };
  walk(code, [&](ast::Node node) {
    if (const auto *word = node.as<ast::NameExpr>())
      note(word->name, word->range);
    else if (const auto *path = node.as<ast::PathExpr>())
      note(path->root.name, path->root.range);
    else if (const auto *label = node.as<ast::LabelElement>())
      note(label->parts.front().name, label->parts.front().range);
    return !node.is<ast::LabelConstantExpr>();
  });
  return found;
}

static void addDeclaredNames(const ast::Statement &item, std::vector<ast::Identifier> &names) {
  if (const auto *marked = dyn_cast<ast::IdleStatement>(&item))
    addDeclaredNames(*marked->marked, names);
  else if (const auto *statement = dyn_cast<ast::DeclareStatement>(&item))
    append_range(names, map_range(statement->declaration.items, std::mem_fn(&ast::Declarator::name)));
}

/// Reports an error and returns true if the code mentions one of `names`, which earlier cases of the `switch` declare.
static bool refuseNameOfEarlierCase(ArrayRef<ast::Identifier> names, ast::Node code, DiagnosticEngine &diagnostics) {
  for (const ast::Identifier &name : names)
    if (SMRange use = firstMentionOf(name.name, code); use.isValid()) {
      diagnostics.error(use, "an earlier case declares '" + name.name + "', and another case cannot use that")
          .note(name.range, "put braces around this case, or declare the variable before the `switch`");
      return true;
    }
  return false;
}

/// Checks the body of each case. A variable's scope ends with its case, unlike in C, and using it in a later case is an
/// error. For that, later cases see the name as an invalid declaration, whose use fails without a message, and
/// refuseNameOfEarlierCase() then reports the use.
std::vector<StatementChecker::CheckedStatement> StatementChecker::bodiesOfCases(const ast::SwitchStatement &written) {
  std::vector<CheckedStatement> bodies;
  std::vector<ast::Identifier> declared;
  for (const ast::SwitchStatement::Case &one : written.cases) {
    ExprChecker::ScopeGuard region(exprChecker);
    for (const ast::Identifier &name : declared)
      exprChecker.symbolsInScope.push_back({name});
    unsigned errors = diagnostics.errorCount();
    bool isRefused = one.value && refuseNameOfEarlierCase(declared, one.value, diagnostics);
    if (!bodies.emplace_back(isRefused ? CheckedStatement() : checkInNewScope(*one.body)).statement &&
        diagnostics.errorCount() == errors)
      refuseNameOfEarlierCase(declared, one.body, diagnostics);
    for (const ast::Statement *item : one.body->items)
      addDeclaredNames(*item, declared);
  }
  return bodies;
}

/// Checks a `switch`. A case that falls through also gets the statements of the next one.
StatementChecker::CheckedStatement StatementChecker::checkSwitch(const ast::SwitchStatement &written) {
  ir::ExprRef value = exprChecker.check(*written.value);
  if (value && (!value->type.isScalar() || value->type == DataType::real()))
    value = exprChecker.operatorChecker().reject(
        value->range,
        "`switch` needs an integer or a member of an enumeration, and this is of type " + value->type.name());
  ir::ExprRef tested = value ? ir::variableExpr(ir::newVariable("tested", value->type, ir::Storage::Bound)) : nullptr;
  std::vector<ir::ExprRef> conditions = tested ? conditionsOfCases(written, value, tested) : std::vector<ir::ExprRef>();

  SaveAndRestore deeper(enclosingSwitchCount, enclosingSwitchCount + 1);
  enclosingLoopHasBreak.push_back(false);
  std::vector<CheckedStatement> bodies = bodiesOfCases(written);
  bool isLeft = enclosingLoopHasBreak.back();
  enclosingLoopHasBreak.pop_back();
  if (conditions.empty() || !all_of(bodies, [](const CheckedStatement &body) { return body.statement != nullptr; }))
    return {};

  bool coversAll = storedType(*value).valueCount() == std::ssize(bodies) && !bodies.empty() &&
                   value->type != DataType() &&
                   none_of(ArrayRef(conditions).take_front(bodies.size()),
                           [](const ir::ExprRef &one) { return one->isConstantBool(false); });
  if (coversAll)
    conditions.resize(bodies.size());
  bodies.resize(conditions.size(), {ir::block({})});
  std::vector<ir::StmtRef> cases(conditions.size());
  ir::StmtRef rest;
  for (size_t i = cases.size(); i-- > 0;) {
    rest = ir::block(written.head, {bodies[i].statement, bodies[i].canFallThrough ? rest : nullptr});
    cases[i] = ir::make(ir::Stmt{Kind::Case, written.head, {rest}, {conditions[i]}});
  }
  return {ir::make(ir::Stmt{Kind::Switch, written.head, std::move(cases), {value}, tested}),
          isLeft || bodies.back().canFallThrough};
}

} // namespace tenon
