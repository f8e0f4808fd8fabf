//===- LooseEnds.cpp - Signs that a statement is missing ------------------===//

#include "LooseEnds.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

/// Returns the variables with a constant initial value. An uninitialized variable is an input, so it needs no store.
static std::set<StringRef> initializedVariablesOf(const SystemCode &system, const Outline &own) {
  std::set<StringRef> names;
  auto add = [&](const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items)
      if (CodeContents value(item.initial); item.initial && value.calls.empty() && value.freeNames().empty())
        names.insert(item.name.name);
  };
  for (const ast::Definition *definition : system.words.system)
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      add(shared->declaration);
  for (CodeContents all(&own.definition); const ast::Statement *statement : all.statements)
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      add(declare->declaration);
  return names;
}

/// Returns the uninitialized variables that the definition mentions only in assumptions and assertions, or not at all.
static std::set<StringRef> unusedInputsOf(const Outline &own) {
  CodeContents all(&own.definition), assumed;
  std::set<StringRef> inputs;
  for (const ast::Statement *statement : all.statements) {
    if (const auto *claim = dyn_cast<ast::ClaimStatement>(statement))
      assumed.add(claim->condition);
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      for (const ast::Declarator &item : declare->declaration.items)
        if (!item.initial)
          inputs.insert(item.name.name);
  }
  std::erase_if(inputs, [&](StringRef input) {
    return std::ranges::count(all.names, input, &CodeContents::Name::name) >
           std::ranges::count(assumed.names, input, &CodeContents::Name::name);
  });
  return inputs;
}

/// Returns the value that would undo a store of `true` or `false`, an increment or a decrement. Returns an empty string
/// for other stores.
static std::string wayBackFrom(const ast::SimpleStatement &store) {
  StringRef name = store.target->parts.front().name;
  if (store.op == ast::BinaryOperator::Add || store.op == ast::BinaryOperator::Subtract)
    return cat(name, store.op == ast::BinaryOperator::Add ? "-1" : "+1");
  if (store.op || !store.value || !isTruthLiteral(*store.value))
    return "";
  return spellingOf(store.value->range) == "true" ? "false" : "true";
}

/// Maps each variable whose stores could all be undone by the same value to that value.
static std::map<StringRef, std::string> waysBackIn(const SystemCode &system) {
  std::map<StringRef, std::set<std::string>> needed;
  for (const Outline &outline : system.outlines)
    for (const Outline::Step *step : outline.simpleSteps()) {
      const WrittenStep &form = system[*step];
      if (form.receives())
        needed[form.target].insert("");
      if (form.kind == StepForm::Kind::Store)
        needed[form.simple->target->parts.front().name].insert(wayBackFrom(*form.simple));
    }
  std::map<StringRef, std::string> ways;
  for (const auto &[name, values] : needed)
    if (values.size() == 1 && !values.contains(""))
      ways[name] = *values.begin();
  return ways;
}

LooseEnds::LooseEnds(const SystemCode &system, const Outline &own)
    : initialized(initializedVariablesOf(system, own)), unchanged(initialized), unusedInputs(unusedInputsOf(own)),
      reversingValues(waysBackIn(system)) {
  using Kind = ast::SimpleStatement::Kind;
  std::set<StringRef> sent, received, named, used;
  for (const Outline &outline : system.outlines)
    for (const Outline::Row &row : outline.rows)
      for (const Outline::Step &step : row.steps) {
        const WrittenStep &form = system[step];
        // Count only shared writes for a declaration or a test, as by `cas`. Initializing a variable does not change
        // it.
        set_subtract(unchanged,
                     step.isSimple ? form.effects.writes : set_intersection(form.effects.writes, form.effects.shared));
        if (!form.simple)
          continue;
        (form.kind == StepForm::Kind::Message ? used : named).insert(form.word);
        if (&outline == &own && form.transfersValues())
          for (StringRef variable : form.effects.writes)
            afterStores[variable].push_back(
                between(step.text.end(), row.alternative ? own.definition.range.End.getPointer() : row.text().end()));
        // An FSP action with a channel's name counts as both a send and a receive. So does this definition's own use of
        // a channel without an index, since it cannot be its own partner.
        bool isOwn = &outline == &own && form.simple->target->parts.back().kind != ast::LabelPart::Kind::Index;
        if (form.simple->kind != Kind::Read || isOwn)
          sent.insert(form.word);
        if (form.simple->kind != Kind::Write || isOwn)
          received.insert(form.word);
      }
  unreceived = set_difference(sent, received);
  unreceived.merge(set_difference(named, used));
  unsent = set_difference(received, sent);
}

bool LooseEnds::isResolvedBy(const StepForm &step) const {
  if (step.kind == StepForm::Kind::Message)
    return step.receives() && unreceived.contains(step.word);
  return unchanged.contains(step.target);
}

bool LooseEnds::isSuppliedBy(const StepForm &step) const {
  if (step.kind == StepForm::Kind::Message)
    return !step.receives() && unsent.contains(step.word);
  auto back = reversingValues.find(step.target);
  return back != reversingValues.end() && back->second == step.value;
}

bool LooseEnds::hasResultAt(StringRef variable, const char *place) const {
  auto stores = afterStores.find(variable);
  if (stores == afterStores.end())
    return unusedInputs.contains(variable);
  return initialized.contains(variable) ||
         any_of(stores->second, [&](StringRef rest) { return rest.begin() <= place && place <= rest.end(); });
}

} // namespace tenon
