//===- CheckIndices.cpp - The statements that range over an index ---------===//

#include "ParametricAnalysis.h"
#include "StatementChecker.h"

#include "tenon/IR/Code/Build.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

/// Returns the values that the index of a `choose` or `for` ranges over, or an empty vector after an error. There is one domain, except that a set such as `{1, 5}` gives a one-value domain for each number.
std::vector<ir::Values> StatementChecker::domainsOf(const ast::IndexSpec &index, StringRef word) {
  auto refuse = [&](const Twine &message, const Twine &note) {
    diagnostics.error(index.range, message).note(note);
    return std::vector<ir::Values>();
  };
  if (!index.variable)
    return refuse("`" + word + "` needs a variable", "write `" + word + " [i:0..3] …`");
  std::optional<IndexDomain> all = values.domainOf(index);
  if (!all)
    return {};
  if (all->domain && !all->domain->effects.isPure())
    return refuse("the values of a `" + word + "` cannot depend on a call that takes steps",
                  "keep the result in a variable first");
  if (all->listed.empty())
    return {{all->domain ? all->domain : binary(ir::Op::Span, ir::number(1), ir::number(0)), all->form}};
  std::vector<ir::Values> domains;
  for (const DataSymbol &listed : all->listed) {
    if (!listed.value)
      return refuse("these labels are no values of a type", "give the set a name, as in `set Kind = {ask, ack}`");
    domains.push_back({binary(ir::Op::Span, listed.value, listed.value)});
  }
  return domains;
}

static DataType typeAmong(ArrayRef<ir::Values> domains) {
  DataType type = domains.front().type();
  for (const ir::Values &more : drop_begin(domains))
    type = DataType::range(std::min(type.low(), more.type().low()), std::max(type.high(), more.type().high()));
  return type;
}

/// Declares the variable of an index, and checks its filter. Returns false after an error.
bool StatementChecker::declareIndex(const ast::IndexSpec &index, DataSymbol symbol, ir::Loop &loop) {
  if (symbol.variable->storage == ir::Storage::Local)
    symbol.variable->initial = ir::leastOf(symbol.variable->type)->constant;
  loop.variable = symbol.variable;
  symbol.tag = index.tag.name;
  if (!values.declare(symbol) || !values.checkFilter(index, loop.filter))
    return false;
  return !loop.filter || loop.filter->effects.isPure() ||
         values.operators().reject(index.filter->range, "a filter cannot change, choose or wait for anything",
                                   "test this in the statement behind it");
}

StatementChecker::Flow StatementChecker::choose(const ast::ChooseStatement &written, ArrayRef<ast::IndexSpec> indices) {
  if (indices.empty())
    return nested(*written.body);
  ExprChecker::ScopeGuard region(values);
  // The values and the filter of a `choose` are evaluated as a guard of the body's first step, so check them as code within a step.
  bool isWithinStep = std::exchange(values.checkContext.isWithinStep, true);
  std::vector<ir::Values> domains = domainsOf(indices.front(), "choose");
  if (domains.empty())
    return {};
  values.checkContext.defersFailures = values.checkContext.isInChoose = true;
  ir::Storage storage = canBindDirectly(domains.front()) ? ir::Storage::Bound
                        : isWithinStep                   ? ir::Storage::Temporary
                                                         : ir::Storage::Local;
  ast::Identifier name = indices.front().variable.value_or(ast::Identifier());
  DataSymbol symbol{name, ir::newVariable(name.name, typeAmong(domains), storage, name.range),
                    DataSymbol::Kind::Chosen};

  symbol.variable->isChosen = true;
  Flow body{ir::block({})};
  ir::Loop loop;
  auto checkBody = [&] {
    bool isGood = declareIndex(indices.front(), symbol, loop);
    values.checkContext.isWithinStep = isWithinStep;
    return isGood ? choose(written, indices.drop_front()) : Flow();
  };
  if (domains.front().capacity() == DynamicAPInt(0))
    values.checkUnused([&] {
      checkBody();
      loop.filter = nullptr;
    });
  else
    body = checkBody();
  if (!body.statement)
    return body;
  std::vector<StmtRef> choices;
  choices.reserve(domains.size());
  for (const ir::Values &domain : domains)
    choices.push_back(
        ir::chooseAmong({domain, loop.variable, loop.filter}, body.statement, written.range, isWithinStep));
  return {choices.size() == 1 ? choices.front() : ir::compound(Kind::Select, written.range, choices), body.completes};
}

/// Joins one-value domains, such as those of `[i:{1, 5}]`, into one domain that lists the values in order.
static ir::Values asOneList(ArrayRef<ir::Values> domains) {
  std::vector<Rational> scalars{Rational(DynamicAPInt(std::ssize(domains)))};
  for (const ir::Values &one : domains)
    scalars.emplace_back(one.type().low());
  return {ir::literal(DataType::list(typeAmong(domains), domains.size()), std::move(scalars))};
}

StatementChecker::Flow StatementChecker::forEach(const ast::ForEachStatement &written) {
  ExprChecker::ScopeGuard region(values);
  std::vector<ir::Loop> indices;
  for (const ast::IndexSpec &index : written.indices) {
    std::vector<ir::Values> domains = domainsOf(index, "for");
    if (domains.empty())
      return {};
    ir::Loop &loop = indices.emplace_back(ir::Loop{domains.size() == 1 ? domains.front() : asOneList(domains), {}, {}});
    ast::Identifier name = index.variable.value_or(ast::Identifier());
    DataSymbol symbol{name, unit.localVariable(name, loop.values.type())};
    symbol.isConst = symbol.variable->isAssigned = true;
    if (!declareIndex(index, symbol, loop))
      return {};
  }
  loops.push_back(false);
  StmtRef body = nested(*written.body).statement;
  ir::LoopTraits traits{.hasBreak = loops.back(), .isWithinStep = values.checkContext.isWithinStep || !unit.ports()};
  loops.pop_back();
  if (body && analyzer.parametric)
    return {ir::parametricForEach(indices, body, written.head, traits)};
  return {body ? ir::forEach(indices, body, written.head, traits) : nullptr};
}

} // namespace tenon
