//===- CheckIndices.cpp - The statements that range over an index ---------===//

#include "ParametricAnalysis.h"
#include "StatementChecker.h"

#include "tenon/IR/Code/Build.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

/// Returns the values that the index of a `choose` or `for` ranges over, or an empty vector after an error. There
/// is one domain, except that a set such as `{1, 5}` gives a one-value domain for each number.
std::vector<ir::IterationDomain> StatementChecker::domainsOf(const ast::IndexSpec &index, StringRef word) {
  auto refuse = [&](const Twine &message, const Twine &note) {
    diagnostics.error(index.range, message).note(note);
    return std::vector<ir::IterationDomain>();
  };
  if (!index.variable)
    return refuse("`" + word + "` needs a variable", "write `" + word + " [i:0..3] …`");
  std::optional<IndexDomain> all = exprChecker.domainOf(index);
  if (!all)
    return {};
  if (all->domain && !all->domain->effects.isPure())
    return refuse("the values of a `" + word + "` cannot depend on a call that takes steps",
                  "keep the result in a variable first");
  if (all->listedMembers.empty())
    return {{all->domain ? all->domain : binary(ir::Op::Span, ir::number(1), ir::number(0)), all->form}};
  std::vector<ir::IterationDomain> domains;
  for (const DataSymbol &listed : all->listedMembers) {
    if (!listed.value)
      return refuse("these labels are no values of a type", "give the set a name, as in `set Kind = {ask, ack}`");
    domains.push_back({binary(ir::Op::Span, listed.value, listed.value)});
  }
  return domains;
}

static DataType typeCoveringDomains(ArrayRef<ir::IterationDomain> domains) {
  DataType type = domains.front().valueType();
  for (const ir::IterationDomain &more : drop_begin(domains))
    type =
        DataType::range(std::min(type.low(), more.valueType().low()), std::max(type.high(), more.valueType().high()));
  return type;
}

/// Declares the variable of an index, and checks its filter. Returns false after an error.
bool StatementChecker::declareIndex(const ast::IndexSpec &index, DataSymbol symbol, ir::LoopIndex &loop) {
  if (symbol.variable->storage == ir::Storage::Local)
    symbol.variable->initial = ir::literalNearestZero(symbol.variable->type)->constant;
  loop.variable = symbol.variable;
  symbol.requiredUnionTag = index.tag.name;
  if (!exprChecker.declare(symbol) || !exprChecker.checkFilter(index, loop.filter))
    return false;
  return !loop.filter || loop.filter->effects.isPure() ||
         exprChecker.operatorChecker().reject(index.filter->range,
                                              "a filter cannot change, choose or wait for anything",
                                              "test this in the statement behind it");
}

StatementChecker::CheckedStatement StatementChecker::checkChoose(const ast::ChooseStatement &written,
                                                                 ArrayRef<ast::IndexSpec> indices) {
  if (indices.empty())
    return checkInNewScope(*written.body);
  ExprChecker::ScopeGuard region(exprChecker);
  // The values and the filter of a `choose` are evaluated as a guard of the body's first step, so check them as
  // code within a step.
  bool isWithinStep = std::exchange(exprChecker.checkContext.isWithinStep, true);
  std::vector<ir::IterationDomain> domains = domainsOf(indices.front(), "choose");
  if (domains.empty())
    return {};
  exprChecker.checkContext.defersFailuresToRunTime = exprChecker.checkContext.mayDependOnChosenValue = true;
  ir::Storage storage = canBindDirectly(domains.front()) ? ir::Storage::Bound
                        : isWithinStep                   ? ir::Storage::Temporary
                                                         : ir::Storage::Local;
  ast::Identifier name = indices.front().variable.value_or(ast::Identifier());
  DataSymbol symbol{name, ir::newVariable(name.name, typeCoveringDomains(domains), storage, name.range),
                    DataSymbol::Kind::ChooseIndex};

  symbol.variable->isChooseVariable = true;
  CheckedStatement body{ir::block({})};
  ir::LoopIndex loop;
  auto checkBody = [&] {
    bool isGood = declareIndex(indices.front(), symbol, loop);
    exprChecker.checkContext.isWithinStep = isWithinStep;
    return isGood ? checkChoose(written, indices.drop_front()) : CheckedStatement();
  };
  if (domains.front().maxValueCount() == DynamicAPInt(0))
    exprChecker.checkAsUnusedCode([&] {
      checkBody();
      loop.filter = nullptr;
    });
  else
    body = checkBody();
  if (!body.statement)
    return body;
  std::vector<StmtRef> choices;
  choices.reserve(domains.size());
  for (const ir::IterationDomain &domain : domains)
    choices.push_back(
        ir::chooseAmong({domain, loop.variable, loop.filter}, body.statement, written.range, isWithinStep));
  return {choices.size() == 1 ? choices.front() : ir::compoundStmt(Kind::Select, written.range, choices),
          body.canFallThrough};
}

/// Joins one-value domains, such as those of `[i:{1, 5}]`, into one domain that lists the values in order.
static ir::IterationDomain joinDomainsIntoList(ArrayRef<ir::IterationDomain> domains) {
  std::vector<Rational> scalars{Rational(DynamicAPInt(std::ssize(domains)))};
  for (const ir::IterationDomain &one : domains)
    scalars.emplace_back(one.valueType().low());
  return {ir::literal(DataType::list(typeCoveringDomains(domains), domains.size()), std::move(scalars))};
}

StatementChecker::CheckedStatement StatementChecker::checkForEach(const ast::ForEachStatement &written) {
  ExprChecker::ScopeGuard region(exprChecker);
  std::vector<ir::LoopIndex> indices;
  for (const ast::IndexSpec &index : written.indices) {
    std::vector<ir::IterationDomain> domains = domainsOf(index, "for");
    if (domains.empty())
      return {};
    ir::LoopIndex &loop = indices.emplace_back(
        ir::LoopIndex{domains.size() == 1 ? domains.front() : joinDomainsIntoList(domains), {}, {}});
    ast::Identifier name = index.variable.value_or(ast::Identifier());
    DataSymbol symbol{name, unit.localVariable(name, loop.domain.valueType())};
    symbol.isConst = symbol.variable->isAssigned = true;
    if (!declareIndex(index, symbol, loop))
      return {};
  }
  enclosingLoopHasBreak.push_back(false);
  StmtRef body = checkInNewScope(*written.body).statement;
  ir::LoopTraits traits{.hasBreak = enclosingLoopHasBreak.back(),
                        .isWithinStep = exprChecker.checkContext.isWithinStep || !unit.ports()};
  enclosingLoopHasBreak.pop_back();
  if (body && analyzer.parametric)
    return {ir::parametricForEach(indices, body, written.head, traits)};
  return {body ? ir::forEach(indices, body, written.head, traits) : nullptr};
}

} // namespace tenon
