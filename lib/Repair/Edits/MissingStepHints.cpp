//===- MissingStepHints.cpp - Signs that a statement is missing -----------===//

#include "MissingStepHints.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

/// Returns the variables with a constant initial value. An uninitialized variable is an input of the model, so it is no
/// mistake if nothing assigns it.
static std::set<StringRef> initializedVariablesOf(const SystemCode &system, const Outline &own) {
  std::set<StringRef> names;
  auto add = [&](const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items)
      if (CodeContents value(item.initial); item.initial && value.calls.empty() && value.freeNames().empty())
        names.insert(item.name.name);
  };
  for (const ast::Definition *definition : system.editContext.systemDefinitions)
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
    return std::ranges::count(all.names, input, &CodeContents::NameUse::name) >
           std::ranges::count(assumed.names, input, &CodeContents::NameUse::name);
  });
  return inputs;
}

/// Returns the value that would undo a store of `true` or `false`, an increment or a decrement. Returns an empty string
/// for other stores.
static std::string valueUndoingStore(const ast::SimpleStatement &store) {
  StringRef name = store.target->parts.front().name;
  if (store.op == ast::BinaryOperator::Add || store.op == ast::BinaryOperator::Subtract)
    return cat(name, store.op == ast::BinaryOperator::Add ? "-1" : "+1");
  if (store.op || !store.value || !isBooleanLiteral(*store.value))
    return "";
  return spellingOf(store.value->range) == "true" ? "false" : "true";
}

/// Maps each variable that changes in only one direction to the value that would undo a change, such as `n-1` if all
/// its assignments are `n++`.
static std::map<StringRef, std::string> findReversingValues(const SystemCode &system) {
  std::map<StringRef, std::set<std::string>> needed;
  for (const Outline &outline : system.outlines)
    for (const Outline::Step *step : outline.simpleSteps()) {
      const AnalyzedStep &form = system[*step];
      if (form.receives())
        needed[form.assignedVariable].insert("");
      if (form.kind == StepSummary::Kind::Store)
        needed[form.simpleStatement->target->parts.front().name].insert(valueUndoingStore(*form.simpleStatement));
    }
  std::map<StringRef, std::string> reversing;
  for (const auto &[name, values] : needed)
    if (values.size() == 1 && !values.contains(""))
      reversing[name] = *values.begin();
  return reversing;
}

MissingStepHints::MissingStepHints(const SystemCode &system, const Outline &own)
    : initializedVariables(initializedVariablesOf(system, own)), unchangedVariables(initializedVariables),
      unusedInputs(unusedInputsOf(own)), reversingValues(findReversingValues(system)) {
  using Kind = ast::SimpleStatement::Kind;
  std::set<StringRef> sent, received, named, used;
  for (const Outline &outline : system.outlines)
    for (const Outline::StepSequence &sequence : outline.sequences)
      for (const Outline::Step &step : sequence.steps) {
        const AnalyzedStep &form = system[step];
        // In a declaration or a compound statement, count only writes to shared variables, as by `cas` in a condition.
        // Initializing a variable does not count as changing it.
        set_subtract(unchangedVariables, step.isSimple
                                             ? form.effects.writes
                                             : set_intersection(form.effects.writes, form.effects.sharedVariables));
        if (!form.simpleStatement)
          continue;
        (form.kind == StepSummary::Kind::Message ? used : named).insert(form.baseName);
        if (&outline == &own && form.assignsOrCommunicates())
          for (StringRef variable : form.effects.writes)
            codeAfterStores[variable].push_back(textBetween(
                step.text.end(), sequence.alternative ? own.definition.range.End.getPointer() : sequence.text().end()));
        // An FSP action with a channel's name counts as both a send and a receive. So does the edited definition's own
        // use of a channel without an index, since a thread cannot communicate with itself.
        bool isOwn = &outline == &own && form.simpleStatement->target->parts.back().kind != ast::LabelPart::Kind::Index;
        if (form.simpleStatement->kind != Kind::Read || isOwn)
          sent.insert(form.baseName);
        if (form.simpleStatement->kind != Kind::Write || isOwn)
          received.insert(form.baseName);
      }
  channelsWithoutReceiver = set_difference(sent, received);
  channelsWithoutReceiver.merge(set_difference(named, used));
  channelsWithoutSender = set_difference(received, sent);
}

bool MissingStepHints::stronglySuggestsStep(const StepSummary &step) const {
  if (step.kind == StepSummary::Kind::Message)
    return step.receives() && channelsWithoutReceiver.contains(step.baseName);
  return unchangedVariables.contains(step.assignedVariable);
}

bool MissingStepHints::weaklySuggestsStep(const StepSummary &step) const {
  if (step.kind == StepSummary::Kind::Message)
    return !step.receives() && channelsWithoutSender.contains(step.baseName);
  auto back = reversingValues.find(step.assignedVariable);
  return back != reversingValues.end() && back->second == step.value;
}

bool MissingStepHints::isWorthSendingAt(StringRef variable, const char *place) const {
  auto stores = codeAfterStores.find(variable);
  if (stores == codeAfterStores.end())
    return unusedInputs.contains(variable);
  return initializedVariables.contains(variable) ||
         any_of(stores->second, [&](StringRef rest) { return rest.begin() <= place && place <= rest.end(); });
}

} // namespace tenon
