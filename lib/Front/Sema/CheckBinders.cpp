//===- CheckBinders.cpp - Quantifiers and aggregates ----------------------===//
//
// A quantifier is checked once, and becomes a binder. But an index that takes part in names, as in `t[i].x`, or that
// ranges over labels, gives each instance other declarations and types. Such a quantifier is checked for each value.
//
//===----------------------------------------------------------------------===//

#include "ExprChecker.h"

#include "tenon/IR/Code/Interpreter.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::Op;

bool hasNamedDomain(const ast::IndexSpec &index) {
  const auto *name = index.kind == ast::IndexSpec::Kind::Expression ? dyn_cast<ast::NameExpr>(index.low) : nullptr;
  return index.kind == ast::IndexSpec::Kind::Set || (name && name->mayNameType());
}

static Op binderOf(const ast::QuantifierExpr &e) {
  constexpr Op Binders[] = {Op::Forall, Op::Exists, Op::Sum, Op::Sum, Op::Min, Op::Max};
  return Binders[static_cast<int>(e.word)];
}

std::optional<IndexDomain> ExprChecker::domainOf(const ast::IndexSpec &index) {
  ExprRef domain;
  if (!index.variable) {
    operators().reject(index.range, "a quantifier needs a variable and a range or a set",
                       "write `[i:0..3]`, or `[i:R]` with the name of a range or set");
  } else if (hasNamedDomain(index)) {
    // A set of labels cannot use a variable, and must not take an index of that name for it.
    SaveAndRestore outer(analyzer.scope);
    for (const DataSymbol &symbol : symbols)
      analyzer.scope.hide(symbol.name.name);
    return analyzer.domainOf(index);
  } else if (index.isOverBool()) {
    domain = ir::make({Op::Every, DataType::boolean()});
  } else if (index.setVariable()) {
    domain = operators().asSet(check(*index.low), "an index without a range");
  } else {
    auto bound = [&](const ast::Expr &e) {
      return operators().convert(check(e), DataType(), "the bound of an index", /*isNeeded=*/true);
    };
    ExprRef low = bound(*index.low), high = bound(*index.high);
    domain = low && high ? ir::binary(Op::Span, low, high) : nullptr;
  }
  analyzer.recorder.domain(index, domain);
  return domain ? std::optional(IndexDomain{domain}) : std::nullopt;
}

bool ExprChecker::takesPartInNames(const ast::QuantifierExpr &e, StringRef variable) const {
  auto names = [&](const ast::Expr *part) {
    return part && anyPart(*part, [&](const ast::Expr &one) {
             const auto *name = dyn_cast<ast::NameExpr>(&one);
             const auto *path = dyn_cast<ast::PathExpr>(&one);
             return (name && name->name == variable) || (path && path->root.name == variable);
           });
  };
  bool hasSelector = false, isInBound = false;
  bool selects = anyPart(e, [&](const ast::Expr &part) {
    if (const auto *inner = dyn_cast<ast::QuantifierExpr>(&part))
      isInBound |= any_of(inner->indices, [&](const ast::IndexSpec &index) {
        return index.high && (names(index.low) || names(index.high));
      });
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    ArrayRef<ast::PathStep> steps = path && unit.isForeign(*path) ? path->steps : ArrayRef<ast::PathStep>();
    while (!steps.empty() && steps.back().index)
      steps = steps.drop_back();
    hasSelector |= any_of(steps, [](const ast::PathStep &step) { return step.index != nullptr; });
    return any_of(steps, [&](const ast::PathStep &step) { return names(step.index); }) ||
           (isa<ast::CallExpr>(part) && names(cast<ast::CallExpr>(part).width));
  });
  return selects || (hasSelector && isInBound);
}

ExprRef ExprChecker::instantiate(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices, IndexDomain values) {
  constexpr int64_t MaxQuantified = 65536;
  DynamicAPInt count(std::ssize(values.listed));
  count = values.domain ? capacityOf(*values.domain).value_or(count) : count;
  if (count + int64_t(instances) > MaxQuantified) {
    diagnostics
        .error(e.range, "this quantifier has more than " + Twine(MaxQuantified) + " values, with those around it")
        .note(indices.front().range, "an index that names components or labels is written out; use smaller ranges");
    return nullptr;
  }
  instances += int64_t(count);
  if (values.domain)
    forEachCandidate(*values.domain, [&](const ExprRef &value) {
      values.listed.emplace_back().value = value;
      return true;
    });
  std::vector<ExprRef> parts;
  for (DataSymbol &symbol : values.listed) {
    Region region(*this);
    // The variable only tells which instance this is.
    ExprRef shown = symbol.value ? symbol.value : ir::leastOf(DataType::enumeration("label", {symbol.label.str()}));
    symbol.name = indices.front().variable.value_or(ast::Identifier());
    symbol.variable = ir::newVariable(symbol.name.name, shown->type, ir::Storage::Bound, symbol.name.range);
    symbol.kind = DataSymbol::Kind::Quantified;
    symbols.push_back(symbol);
    ExprRef part = bind(e, indices.drop_front());
    if (!part)
      return nullptr;
    if (decides(binderOf(e), *parts.emplace_back(let(symbol.variable, shown, part))))
      break;
  }
  return joinInstances(binderOf(e), parts, e.range);
}

ExprRef ExprChecker::bind(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices) {
  if (indices.empty()) {
    if (!e.isAggregate() && isa<ast::ParenExpr>(e.operand))
      return condition(*e.operand, "what '" + e.spelling() + "' is given");
    // If a number would do here, `forall [i:R] x[i] == 0` would mean `(forall [i:R] x[i]) == 0`.
    if (!e.isAggregate())
      return operators().convert(check(*e.operand), DataType::boolean(),
                                 "what '" + e.spelling() + "' is given (put a comparison in parentheses)",
                                 /*isNeeded=*/true);
    DataType type = e.word == ast::QuantifierExpr::Word::Count ? DataType::boolean() : DataType();
    ExprRef value =
        operators().convert(check(*e.operand), type, "what '" + e.spelling() + "' is given", /*isNeeded=*/true);
    return value ? ordinalOf(value) : nullptr;
  }
  std::optional<IndexDomain> values = domainOf(indices.front());
  if (!values)
    return nullptr;
  ast::Identifier name = indices.front().variable.value_or(ast::Identifier());
  const ExprRef &domain = values->domain;
  DynamicAPInt count = (domain && isFixed(*domain) ? capacityOf(*domain) : std::nullopt).value_or(DynamicAPInt(-1));
  if (!domain || (count > 0 && takesPartInNames(e, name.name)))
    return instantiate(e, indices, *values);

  Region region(*this);
  situation.defersFailures |= count < 0;
  std::shared_ptr<ir::Variable> variable =
      ir::newVariable(name.name, memberType(*domain), ir::Storage::Bound, name.range);
  symbols.push_back({name, variable, DataSymbol::Kind::Quantified});
  if (count == 0) {
    checkUnused([&] { bind(e, indices.drop_front()); });
    return neutralOf(binderOf(e));
  }
  // The index may rule out what would fail. Instances tell whether it does, and a few are worth their time.
  constexpr int64_t FewInstances = 1024;
  bool defers = std::exchange(situation.defersFailures, true);
  ExprRef body = bind(e, indices.drop_front());
  situation.defersFailures = defers;
  if (!body ||
      (body->mayFail && !defers && count + int64_t(instances) <= FewInstances && !instantiate(e, indices, *values)))
    return nullptr;
  return ir::make({binderOf(e), body->type, {domain, body}, e.range, variable});
}

ExprRef ExprChecker::quantifier(const ast::QuantifierExpr &e) {
  if (!operators().isLazy)
    instances = 0;
  ExprRef value = bind(e, e.indices);
  if (!value || binderOf(e) <= Op::Sum)
    return value ? placed(value, e.range) : nullptr;
  StringRef why = binderOf(e) == Op::Min ? "`min` is taken of no values" : "`max` is taken of no values";
  return ir::make(ir::Expr{.op = Op::Present, .type = {}, .operands = {value}, .range = e.range, .text = why});
}

} // namespace tenon
