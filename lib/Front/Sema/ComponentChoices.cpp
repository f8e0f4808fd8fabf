//===- ComponentChoices.cpp - `choose`, `unfair` and the statements of sets -===//

#include "ComponentElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// A `choose`, with those around it, may take this many values,
static constexpr int64_t MaxChoices = 4096;
/// and the quantifiers in all its branches this many.
static constexpr size_t MaxChosenInstances = 262144;
/// The sets that its branches use as a whole may have this many flags in all.
static constexpr size_t MaxChosenFlags = 262144;

std::optional<std::vector<IndexValue>> ComponentElaborator::choicesOf(const ast::IndexSpec &index,
                                                                      std::vector<StatementRef> &before) {
  const ast::Expr *set = index.setVariable();
  if (!index.variable || (set && (effectsOf(*set).acts || effectsOf(*set).hasSteps))) {
    diagnostics
        .error(index.range,
               set ? "the set of a `choose` cannot depend on a call that takes steps" : "`choose` needs a variable")
        .note(set ? "keep the result in a variable first" : "write `choose [i:0..3] …`");
    return std::nullopt;
  }
  std::optional<IndexDomain> domain;
  joinsAllShared |= !isAtomic && accessCount(set) != 0;
  SaveAndRestore atomic(isAtomic, true);
  before = preludeOf(index.range, set, Use::Local, [&] { domain = typer.domainOf(index); }).parts;
  if (!domain)
    return std::nullopt;
  DynamicAPInt count = std::max(domain->high - domain->low + 1, DynamicAPInt(std::ssize(domain->listed)));
  if (count * int64_t(choices) > MaxChoices) {
    std::string written(index.range.Start.getPointer(), index.range.End.getPointer());
    diagnostics
        .error(index.range, "with '" + written + "', this `choose` has " + printInteger(count * int64_t(choices)) +
                                " values; the limit is " + Twine(MaxChoices))
        .note("it is written out for each value; use smaller ranges, or `exists` where the value is only tested");
    return std::nullopt;
  }
  for (DynamicAPInt value = domain->low; value <= domain->high; ++value)
    domain->listed.push_back({DataTyper::constantInt(value, {})});
  if (all_of(domain->listed, [](const IndexValue &value) { return value.constant != nullptr; }))
    return std::move(domain->listed);
  diagnostics.error(index.range, "these labels are no values of a type")
      .note("give the set a name, as in `set Kind = {ask, ack}`");
  return std::nullopt;
}

ComponentElaborator::Flow ComponentElaborator::chooseFrom(const ast::ChooseStatement &statement,
                                                          ArrayRef<ast::IndexSpec> indices) {
  if (indices.empty())
    return block(statement.body, statement.body->range);
  const ast::IndexSpec &index = indices.front();
  unsigned errors = diagnostics.errorCount();
  std::vector<StatementRef> before;
  std::optional<std::vector<IndexValue>> values = choicesOf(index, before);
  if (!values || values->empty())
    return {makeAssume(DataTyper::constantBool(false, statement.range))};
  SaveAndRestore more(choices, choices * values->size());
  SaveAndRestore deferred(typer.defersFailures, true);
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Select, statement.range);
  result->callee = "choose";
  bool completes = false;
  for (const IndexValue &value : *values) {
    Block region(*this);
    declareSymbol({index.variable->name, index.variable->range, 0, value.constant, value.constant->type,
                   /*isValue=*/true, /*isBroken=*/false, /*isChosen=*/true});
    StatementRef test;
    if (value.isMember) {
      DataAction tests = makeAtomic(
          statement.range, {makeStatement(Statement::Kind::Block, index.range, before), makeAssume(value.isMember)});
      test = makeStatement(Statement::Kind::Prelude, index.range, {makeAction(std::move(tests))});
    }
    Flow branch = chooseFrom(statement, indices.drop_front());
    completes |= branch.completes;
    result->children.push_back(makeStatement(Statement::Kind::Block, statement.range, {test, branch.statement}));
    if (diagnostics.errorCount() == errors && typer.allInstances - instancesBeforeChoice > MaxChosenInstances)
      diagnostics
          .error(index.range,
                 "the quantifiers within this `choose` have more than " + Twine(MaxChosenInstances) + " values in all")
          .note("both are written out; use smaller types, or `x in s` instead of a quantifier over the set");
    if (diagnostics.errorCount() == errors && typer.allFlags - flagsBeforeChoice > MaxChosenFlags)
      diagnostics
          .error(index.range, "the branches of this `choose` use a whole " + toString(typer.widestSet) +
                                  " too often; the limit is " + Twine(MaxChosenFlags) + " values in all")
          .note("use a smaller type, or `x in s`, `s += x;` and `s -= x;`, which touch one member");
    if (diagnostics.hasErrors())
      break;
  }
  return {result, completes};
}

ComponentElaborator::Flow ComponentElaborator::choose(const ast::ChooseStatement &statement) {
  extend(statement.range);
  if (choices == 1) {
    instancesBeforeChoice = typer.allInstances;
    flagsBeforeChoice = typer.allFlags;
    typer.widestSet = {};
  }
  size_t mark = diagnostics.all().size(), callSites = component.calls.size();
  Flow flow = chooseFrom(statement, statement.indices);
  // The statement may rule out the values for which these would be said.
  for (const Diagnostic &said : diagnostics.takeSince(mark))
    if (said.name != warningName(Warning::OutOfRange) && said.name != warningName(Warning::UnreachableCode))
      diagnostics.add(said);
  // Likewise, a call needs a provider only for some of them.
  std::vector<ComponentModel::CallSite> sites = ArrayRef(component.calls).drop_front(callSites);
  component.calls.resize(callSites);
  for (const ComponentModel::CallSite &site : sites) {
    auto same = find_if(drop_begin(component.calls, callSites),
                        [&](const auto &other) { return other.range.Start == site.range.Start; });
    if (same == component.calls.end())
      component.calls.push_back(site);
    else
      append_range(same->channels, site.channels);
  }
  return flow;
}

bool ComponentElaborator::namesChosen(const ast::Expr &e) const {
  if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e))
    return namesChosen(*quantifier->operand);
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  const auto *path = dyn_cast<ast::PathExpr>(&e);
  const Symbol *named = name ? findSymbol(name->name) : path ? findSymbol(path->root.name) : nullptr;
  return (named && named->isChosen) ||
         any_of(operandsOf(e), [&](const ast::Expr *operand) { return operand && namesChosen(*operand); });
}

StatementRef ComponentElaborator::decidedTest(SMRange range) {
  DataAction action = makeAtomic(range, {});
  action.chosen = chosenValues();
  return makeAction(std::move(action));
}

StringRef ComponentElaborator::chosenValues() {
  std::string text;
  for (const Symbol &symbol : choices > 1 ? ArrayRef(symbols) : ArrayRef<Symbol>()) {
    if (!symbol.isChosen)
      continue;
    std::vector<Rational> scalars;
    for (const DataExprRef &scalar : scalarsOf(symbol.value))
      scalars.push_back(scalar->constant);
    ArrayRef<Rational> rest = scalars;
    text += ((text.empty() ? "" : ", ") + symbol.name + " = " + takeText(symbol.type, rest)).str();
  }
  return {analyzer.model->copy(ArrayRef(text.data(), text.size())).data(), text.size()};
}

ComponentElaborator::Flow ComponentElaborator::unfair(const ast::UnfairStatement &statement) {
  extend(statement.range);
  checkMark("unfair", statement.range);
  if (!component.unfair.isValid())
    component.unfair = statement.range;
  Flow body = block(statement.body, statement.body->range);
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Block, statement.range, {body.statement});
  result->isUnfair = true;
  return {result, body.completes};
}

bool ComponentElaborator::changesMember(const ast::SimpleStatement &step) {
  if (!step.value || (step.op != ast::BinaryOperator::Add && step.op != ast::BinaryOperator::Subtract))
    return false;
  StringRef name = step.target->parts.front().name;
  DataType type;
  if (const Symbol *own = findSymbol(name))
    type = own->type;
  else if (isShared(name) && !analyzer.shared->at(name).variables.empty())
    type = *analyzer.shared->at(name).variables.front().declared;
  for (const ast::LabelPart &part : step.target->parts.drop_front()) {
    std::optional<uint32_t> member = type.kind == DataType::Kind::Record ? type.named->find(part.name) : std::nullopt;
    type = member ? DataType(type.named->types[*member]) : type.element();
  }
  return type.isSet();
}

StatementRef ComponentElaborator::changeMember(const ast::SimpleStatement &step, const DataTarget &set) {
  const DataType &type = *set.type.named->setOf;
  if (isa<ast::ListExpr>(step.value) && !type.isArray() && !type.isCompound()) {
    diagnostics.error(step.value->range, "`+=` and `-=` take one member, without braces")
        .note("for several, write `s = s | {a, b};` or `s = s - {a, b};`");
    return nullptr;
  }
  DataExprRef value = typer.type(*step.value, &type);
  if (value && value->type == set.type) {
    diagnostics.error(step.value->range, "`+=` and `-=` take one member, and this is a whole set")
        .note("write `s = s | t;` or `s = s - t;`");
    return nullptr;
  }
  value = typer.convert(value, type, "a member of " + nameOfPlace(set));
  if (!value)
    return nullptr;
  bool adds = step.op == ast::BinaryOperator::Add;
  DataExprRef fits = typer.isWithin(value, type);
  // An addition has failed by now unless the value fits. To fall back on the first flag would hide symmetries.
  DataExprRef position = typer.positionOf(value, set.type);
  DataTarget flag =
      elementOf(memberOf(set, 0), adds && !fits->isConstant() ? position : choiceOf(fits, position, numberValue(0)));
  if (adds)
    warnOutside(value, type);
  DataAction action = makeAtomic(
      step.range,
      {adds ? makeAssign(addTemporary("member", type, step.value->range), value, step.range) : nullptr,
       makeAssign(flag, adds ? truthValue(true) : dependingOn(value, bothOf(DataTyper::negation(fits), valueAt(flag))),
                  step.range)});
  action.chosen = chosenValues();
  return makeAction(std::move(action));
}

} // namespace tenon
