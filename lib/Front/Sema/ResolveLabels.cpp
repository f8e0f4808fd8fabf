//===- ResolveLabels.cpp - Expressions, indices, labels, sets -------------===//

#include "Analyzer.h"
#include "ParametricAnalysis.h"

#include "tenon/Front/Syntax/ForeignWords.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isUpper(StringRef name) {
  return !name.empty() && name[0] >= 'A' && name[0] <= 'Z';
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

Expression *Analyzer::constantExpression(const Value &value, SMRange range) {
  auto *e = model->create<Expression>();
  e->range = range;
  e->constant = value;
  return e;
}

static ExprOp exprOpOf(ast::BinaryOperator op) {
  static_assert(static_cast<int>(ast::BinaryOperator::Remainder) ==
                static_cast<int>(ExprOp::Remainder) - static_cast<int>(ExprOp::Or));
  return static_cast<ExprOp>(static_cast<int>(ExprOp::Or) + static_cast<int>(op));
}

static std::string shortened(StringRef spelling) {
  return spelling.size() > 40 ? spelling.take_front(37).str() + "..." : spelling.str();
}

/// In an index, a guard or a bound of a component or observer.
const Expression *Analyzer::refuseDataInFspExpr(const ast::Expr &expr, StringRef what, SMRange where) {
  diagnostics.error(where.isValid() ? where : expr.range,
                    what + " cannot be used in an index, a guard or a bound: these are decided when the "
                           "model is compiled");
  return constantExpression(0, expr.range);
}

const Expression *Analyzer::resolve(const ast::Expr &expr) {
  auto *e = model->create<Expression>();
  e->range = expr.range;
  switch (expr.kind()) {
  case ast::Expr::Kind::Integer:
    if (!cast<ast::IntegerExpr>(expr).fits)
      diagnostics.error(expr.range, "the number " + shortened(cast<ast::IntegerExpr>(expr).spelling) +
                                        " is too large here: the largest is 2147483647");
    return constantExpression(cast<ast::IntegerExpr>(expr).value, expr.range);
  case ast::Expr::Kind::Name:
    return resolveName(cast<ast::NameExpr>(expr));
  case ast::Expr::Kind::Paren:
    return resolve(*cast<ast::ParenExpr>(expr).inner);
  case ast::Expr::Kind::LabelConstant: {
    Scope::ScopeGuard region(scope);
    e->op = ExprOp::Label;
    ast::LabelElement label = *cast<ast::LabelConstantExpr>(expr).label;
    // `'Worker` is that word itself, unless it has a definition. A printed process names a thread in this way.
    ast::LabelPart word;
    if (const ast::LabelSet *set = label.parts.size() == 1 ? label.parts.front().set : nullptr)
      word.name = set->name.name;
    if (Slot slot; !word.name.empty() && !sets.contains(word.name) && !ranges.contains(word.name) &&
                   !constants.contains(word.name) && !scope.find(word.name, slot))
      label.parts = word;
    e->label = resolve(label);
    return e;
  }
  case ast::Expr::Kind::SetSize:
    e->op = ExprOp::SetSize;
    e->set = resolve(*cast<ast::SetSizeExpr>(expr).set);
    return e;
  case ast::Expr::Kind::SetElement:
    e->op = ExprOp::SetElement;
    e->set = resolve(*cast<ast::SetElementExpr>(expr).set);
    e->lhs = resolve(*cast<ast::SetElementExpr>(expr).position);
    return e;
  case ast::Expr::Kind::Unary: {
    const auto &unary = cast<ast::UnaryExpr>(expr);
    if (unary.op == ast::UnaryOperator::Complement)
      return refuseDataInFspExpr(expr, "'~'");
    if (unary.op == ast::UnaryOperator::Address)
      return refuseDataInFspExpr(expr, "`&`");
    if (unary.op == ast::UnaryOperator::Size)
      return refuseDataInFspExpr(expr, "the size of a variable");
    e->op = unary.op == ast::UnaryOperator::Plus    ? ExprOp::Plus
            : unary.op == ast::UnaryOperator::Minus ? ExprOp::Minus
                                                    : ExprOp::Not;
    e->lhs = resolve(*unary.operand);
    return e;
  }
  case ast::Expr::Kind::Binary: {
    const auto &binary = cast<ast::BinaryExpr>(expr);
    if (binary.op == ast::BinaryOperator::Power)
      return refuseDataInFspExpr(expr, "'**'", binary.opRange);
    if (binary.op == ast::BinaryOperator::In)
      return refuseDataInFspExpr(expr, "'in'", binary.opRange);
    e->op = exprOpOf(binary.op);
    e->lhs = resolve(*binary.lhs);
    e->rhs = resolve(*binary.rhs);
    return e;
  }
  case ast::Expr::Kind::Decimal:
    return refuseDataInFspExpr(expr, "a decimal number");
  case ast::Expr::Kind::Path:
    return refuseDataInFspExpr(expr, "a variable of a component");
  case ast::Expr::Kind::Part:
    return refuseDataInFspExpr(expr, "a member or an element");
  case ast::Expr::Kind::Call:
    if (const auto &call = cast<ast::CallExpr>(expr); isUpper(call.callee.name))
      return resolveMacroCall(call);
    return refuseDataInFspExpr(expr, "a call");
  case ast::Expr::Kind::Container:
    return refuseDataInFspExpr(expr, "a list or a union");
  case ast::Expr::Kind::Quantifier:
    return refuseDataInFspExpr(expr, "a quantifier");
  case ast::Expr::Kind::List:
    return refuseDataInFspExpr(expr, "a record");
  case ast::Expr::Kind::Conditional: {
    const auto &conditional = cast<ast::ConditionalExpr>(expr);
    e->op = ExprOp::Conditional;
    e->arguments = model->copy(ArrayRef<const Expression *>(resolve(*conditional.condition)));
    e->lhs = resolve(*conditional.whenTrue);
    e->rhs = resolve(*conditional.whenFalse);
    return e;
  }
  }
  llvm_unreachable("all kinds of expression are covered");
}

/// A problem has been reported; the value only lets the analysis go on.
static const Value Recovery = 0;

const Expression *Analyzer::resolveName(const ast::NameExpr &expr) {
  Slot slot;
  if (const Scope::Variable *variable = areVariablesForbidden() ? nullptr : scope.find(expr.name, slot)) {
    if (variable->pending)
      diagnostics
          .error(expr.range, "variable '" + expr.name +
                                 "' cannot be used here: ranges and sets are evaluated before the "
                                 "variables of the same label or index list")
          .note(variable->range, "'" + expr.name + "' is declared here; a later action or a nested forall can use it");
    if (ir::ExprRef value = parametric ? parametric->symbolicValueNamed(expr.name, *this) : nullptr)
      return parametric->wrapAsFspExpression(value, expr.range);
    auto *e = model->create<Expression>();
    e->op = ExprOp::Variable;
    e->range = expr.range;
    e->slot = slot;
    return e;
  }
  if (acceptsTypedLiterals && !mayBeConstant(expr.name) && (expr.name == "true" || expr.name == "false"))
    return constantExpression(expr.name == "true" ? 1 : 0, expr.range);
  if (acceptsTypedLiterals && !mayBeConstant(expr.name) && isInSomeSet(expr.name))
    return constantExpression(Value::ofLabel(model->labels->intern(expr.name), *model->labels), expr.range);
  if (!mayBeConstant(expr.name)) {
    reportUndefinedVariable(expr.name, expr.range);
    return constantExpression(Recovery, expr.range);
  }
  if (const Entry *entry = lookupVisible(constants, expr.name)) {
    Expression *e = constantExpression(entry->fspValue, expr.range);
    e->typed = entry->typedValue.get();
    return e;
  }
  if (lookupVisible(ranges, expr.name) || lookupVisible(sets, expr.name))
    diagnostics.error(expr.range, "'" + expr.name + "' is a " + (lookupVisible(ranges, expr.name) ? "range" : "set") +
                                      ", not a value; declare a variable over it: [i:" + expr.name + "]");
  else
    reportUndefinedUpperCaseName(expr.name, expr.range, UpperCaseNameUse::SingleValue);
  return constantExpression(Recovery, expr.range);
}

void Analyzer::reportUndefinedVariable(StringRef name, SMRange range) {
  if (auto declared = sharedDeclarations->find(name); declared != sharedDeclarations->end()) {
    diagnostics.error(range, "'" + name + "' is a shared variable, and only constants and indices can be used here")
        .note(declared->second.range, "it is declared here")
        .note("a `component` can use it, and so can the condition of an invariant, a fluent or a property");
    return;
  }
  SmallVector<StringRef, 8> candidates;
  if (!areVariablesForbidden())
    for (const Scope::Variable &variable : scope.all())
      if (!variable.isHidden)
        candidates.push_back(variable.name);
  Diagnostic &error =
      diagnostics.wrongName(range, "variable '" + name + "' is not defined here", nearestName(name, candidates));
  if (areVariablesForbidden())
    error.note(whyVariablesAreForbidden);
  else if (!candidates.empty() && error.meant.empty())
    error.note("the variables that can be used here: " + join(candidates, ", "));
}

void Analyzer::reportUndefinedUpperCaseName(StringRef name, SMRange range, UpperCaseNameUse use) {
  for (const EntryTable *table : {&constants, &ranges, &sets, &records}) {
    auto later = table->find(name);
    if (later != table->end()) {
      if (later->second.sourceOrder > currentSourceOrder)
        diagnostics.error(range, "'" + name + "' is used before it is defined")
            .note(later->second.range, "it is defined here; constants, ranges and sets must come before their use");
      else if (table == &records && later->second.isValid)
        diagnostics
            .error(range, "'" + name + "' is a " + (later->second.type.name() == name ? "record" : "type") +
                              ", which cannot stand here")
            .note("it can be a type, or what a quantifier over data or a `choose` ranges over");
      return; // Otherwise it was defined with an error, which is reported.
    }
  }
  auto variables = map_range(scope.all(), std::mem_fn(&Scope::Variable::name));
  bool isValue = use == UpperCaseNameUse::SingleValue;
  if (isValue && (fluents.contains(name) || invariants.contains(name))) {
    diagnostics
        .error(range, "'" + name + "' is " + (fluents.contains(name) ? "a fluent" : "an invariant") +
                          ", which has no value here")
        .note("write its condition again; only formulas can name fluents");
    return;
  }
  Diagnostic &error = isValue ? diagnostics.wrongName(range, "no constant or parameter named '" + name + "'",
                                                      nearestName(diagnostics, name, variables, constants.keys(),
                                                                  ranges.keys(), sets.keys()))
                              : diagnostics.wrongName(range, "no range or set named '" + name + "'",
                                                      nearestName(diagnostics, name, ranges.keys(), sets.keys()));
  // A model in plain FSP has no use for advice about code.
  StringRef advice = adviceForForeignWord(isValue ? WordUse::Value : WordUse::Type, name);
  if (!advice.empty() && error.meant.empty() && !componentDefinitions.empty())
    error.note(advice);
}

//===----------------------------------------------------------------------===//
// Indices
//===----------------------------------------------------------------------===//

Slot Analyzer::declareVariable(const ast::Identifier &variable, std::optional<Value> example) {
  Slot slot;
  // Where variables cannot be used, their names do not matter, as in LTSA.
  if (const Scope::Variable *earlier = scope.find(variable.name, slot); earlier && !areVariablesForbidden())
    diagnostics.error(variable.range, "variable '" + variable.name + "' is declared already; choose another name")
        .note(earlier->range, "the earlier declaration, still in scope");
  return scope.declare({variable.name, variable.range, false, true, false, example});
}

/// The look-up order is LTSA's: set, range, parameter, constant.
void Analyzer::resolveNamedIndex(const ast::NameExpr &name, bool isBinding, IndexPattern &pattern) {
  if (parametric && parametric->resolveNamedIndex(name, pattern))
    return;
  const Entry *set = lookupVisible(sets, name.name), *range = lookupVisible(ranges, name.name);
  if (!set && range && range->type.hasGaps())
    set = range;
  if (set) {
    auto *constant = model->create<SetPattern>();
    constant->range = name.range;
    constant->constant = set->memberLabels;
    pattern.kind = IndexPattern::Kind::Set;
    pattern.set = constant;
  } else if (range) {
    pattern.kind = IndexPattern::Kind::Range;
    pattern.low = constantExpression(range->low, name.range);
    pattern.high = constantExpression(range->high, name.range);
  } else if (Slot slot; isBinding && !lookupVisible(constants, name.name) && !scope.find(name.name, slot)) {
    reportUndefinedUpperCaseName(name.name, name.range, UpperCaseNameUse::RangeOrSet);
    pattern.low = constantExpression(Recovery, name.range);
  } else {
    pattern.low = resolveName(name);
  }
}

IndexPattern Analyzer::resolve(const ast::IndexSpec &index) {
  IndexPattern pattern;
  pattern.range = index.range;
  if (index.kind == ast::IndexSpec::Kind::Set) {
    pattern.kind = IndexPattern::Kind::Set;
    pattern.set = resolve(*index.set);
  } else if (index.kind == ast::IndexSpec::Kind::Range) {
    pattern.kind = IndexPattern::Kind::Range;
    pattern.low = resolve(*index.low);
    pattern.high = resolve(*index.high);
  } else if (const auto *name = dyn_cast<ast::NameExpr>(index.low); name && name->mayNameType()) {
    unsigned errors = diagnostics.errorCount();
    resolveNamedIndex(*name, index.variable.has_value(), pattern);
    if (index.variable && pattern.kind == IndexPattern::Kind::Expression && diagnostics.errorCount() == errors)
      diagnostics.error(name->range, "'" + name->name + "' is a single value; a variable needs a range or a set");
  } else if (index.variable) {
    diagnostics.error(index.low->range, "a variable needs a range (low..high, or the name of one) or a set");
    pattern.low = constantExpression(Recovery, index.low->range);
  } else {
    // A value may use the variables that its own label declares.
    size_t mark = scope.size();
    while (mark > 0 && scope.all()[mark - 1].pending)
      --mark;
    scope.setPending(mark, false);
    pattern.low = resolve(*index.low);
    scope.setPending(mark, true);
  }
  if (index.variable) {
    std::optional<Value> example;
    if (!pattern.set)
      example = Value(0);
    else if (!pattern.set->constant.empty())
      example = Value::ofLabel(pattern.set->constant.front(), *model->labels);
    pattern.slot = declareVariable(*index.variable, example);
    pattern.variable = index.variable->name;
  }
  return pattern;
}

ArrayRef<IndexPattern> Analyzer::resolveIndices(ArrayRef<ast::IndexSpec> indices) {
  std::vector<IndexPattern> patterns;
  size_t mark = scope.size();
  for (const ast::IndexSpec &index : indices)
    patterns.push_back(resolve(index));
  scope.setPending(mark, false);
  return model->copy(ArrayRef<IndexPattern>(patterns));
}

//===----------------------------------------------------------------------===//
// Labels and sets
//===----------------------------------------------------------------------===//

/// Labels are expanded part by part, each within the one before.
static constexpr size_t MaxLabelParts = 1000;

/// Variables that the label declares stay in scope, settled, when this returns.
const LabelPattern *Analyzer::resolve(const ast::LabelElement &label) {
  std::vector<LabelPattern::Part> parts;
  refuseSharedChannelAsAction(label);
  if (label.parts.size() > MaxLabelParts)
    diagnostics.error(label.range, "this label has more than " + Twine(MaxLabelParts) + " parts");
  size_t mark = scope.size();
  for (const ast::LabelPart &part : label.parts) {
    LabelPattern::Part resolved;
    switch (part.kind) {
    case ast::LabelPart::Kind::Name:
      resolved.kind = LabelPattern::Part::Kind::Text;
      resolved.text = part.name;
      break;
    case ast::LabelPart::Kind::Set:
      resolved.kind = LabelPattern::Part::Kind::Set;
      resolved.set = resolve(*part.set);
      break;
    case ast::LabelPart::Kind::Index:
      resolved.kind = LabelPattern::Part::Kind::Index;
      resolved.index = resolve(part.index);
      break;
    }
    parts.push_back(resolved);
  }
  scope.setPending(mark, false);
  auto *pattern = model->create<LabelPattern>();
  pattern->range = label.range;
  pattern->parts = model->copy(ArrayRef<LabelPattern::Part>(parts));
  return pattern;
}

const SetPattern *Analyzer::resolve(const ast::LabelSet &set) {
  auto *pattern = model->create<SetPattern>();
  pattern->range = set.range;
  switch (set.kind) {
  case ast::LabelSet::Kind::Named:
    if (const SetPattern *named = parametric ? parametric->setNamed(set.name.name) : nullptr)
      return named;
    if (const Entry *entry = lookupVisible(sets, set.name.name))
      pattern->constant = entry->memberLabels;
    else if (!sets.contains(set.name.name) && (model->spawned.contains(set.name.name) || isInSomeSet(set.name.name)))
      pattern->constant = model->copy(ArrayRef(model->labels->intern(set.name.name))); // A thread, or a member.
    else if (lookupVisible(ranges, set.name.name) || lookupVisible(constants, set.name.name))
      diagnostics.error(set.name.range, "'" + set.name.name + "' is a " +
                                            (lookupVisible(ranges, set.name.name) ? "range" : "constant") +
                                            ", and a label or a set is needed here; as an index write [" +
                                            set.name.name + "]");
    else if (Slot slot; scope.find(set.name.name, slot))
      diagnostics.error(set.name.range, "'" + set.name.name +
                                            "' is a parameter, and a label or a set is needed here; "
                                            "as an index write [" +
                                            set.name.name + "]");
    else if (auto later = sets.find(set.name.name); later != sets.end()) {
      if (later->second.sourceOrder > currentSourceOrder)
        diagnostics.error(set.name.range, "set '" + set.name.name + "' is used before it is defined")
            .note(later->second.range, "it is defined here; constants, ranges and sets must come before their use");
    } else {
      diagnostics
          .wrongName(set.name.range, "no set named '" + set.name.name + "'",
                     nearestName(diagnostics, set.name.name, sets.keys()))
          .note(componentDefinitions.contains(set.name.name)
                    ? "a component is started with `spawn " + set.name.name.str() + ";`"
                    : "actions start with a lower-case letter");
    }
    break;
  case ast::LabelSet::Kind::Explicit: {
    pattern->kind = SetPattern::Kind::Explicit;
    std::vector<const LabelPattern *> elements;
    for (const ast::LabelElement *element : set.elements) {
      Scope::ScopeGuard region(scope);
      elements.push_back(resolve(*element));
    }
    pattern->elements = model->copy(ArrayRef<const LabelPattern *>(elements));
    break;
  }
  case ast::LabelSet::Kind::Difference:
    pattern->kind = SetPattern::Kind::Difference;
    pattern->left = resolve(*set.left);
    pattern->right = resolve(*set.right);
    break;
  }
  return pattern;
}

//===----------------------------------------------------------------------===//
// Relabelling and hiding
//===----------------------------------------------------------------------===//

ArrayRef<const RelabelPattern *> Analyzer::resolve(ArrayRef<const ast::RelabelClause *> clauses) {
  std::vector<const RelabelPattern *> patterns;
  for (const ast::RelabelClause *clause : clauses) {
    Scope::ScopeGuard region(scope);
    auto *pattern = model->create<RelabelPattern>();
    pattern->range = clause->range;
    if (clause->isForall()) {
      pattern->indices = resolveIndices(clause->indices);
      pattern->clauses = resolve(clause->clauses);
    } else {
      pattern->newLabel = resolve(*clause->newLabel);
      pattern->oldLabel = resolve(*clause->oldLabel);
    }
    patterns.push_back(pattern);
  }
  return model->copy(ArrayRef<const RelabelPattern *>(patterns));
}

std::optional<HidingPattern> Analyzer::resolve(const std::optional<ast::HidingClause> &hiding) {
  if (!hiding)
    return std::nullopt;
  return HidingPattern{hiding->expose, resolve(*hiding->set)};
}

} // namespace tenon
