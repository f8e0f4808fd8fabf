//===- LooseEnds.cpp - What a model uses but never supplies ---------------===//

#include "LooseEnds.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

/// A variable without an initial value stands for an input, so nothing has to store to it.
static std::set<StringRef> initializedVariablesOf(const SystemCode &system, const Outline &own) {
  std::set<StringRef> names;
  auto add = [&](const ast::Declaration &declaration) {
    for (const ast::Declarator &item : declaration.items)
      if (Contents value(item.initial); item.initial && value.calls.empty() && value.freeNames().empty())
        names.insert(item.name.name);
  };
  for (const ast::Definition *definition : system.words.system)
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition))
      add(shared->declaration);
  for (Contents all(&own.definition); const ast::Statement *statement : all.statements)
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(statement))
      add(declare->declaration);
  return names;
}

LooseEnds::LooseEnds(const SystemCode &system, const Outline &own) : unchanged(initializedVariablesOf(system, own)) {
  using Kind = ast::SimpleStatement::Kind;
  std::set<StringRef> sent, received;
  for (const Outline &outline : system.outlines)
    for (const Outline::Row &row : outline.rows)
      for (const Outline::Step &step : row.steps) {
        const WrittenStep &form = system[step];
        if (step.isSimple)
          set_subtract(unchanged, form.effects.writes);
        if (!form.simple)
          continue;
        // A process that names a channel can stand at either end, and no definition talks to itself.
        if (form.simple->kind != Kind::Read || &outline == &own)
          sent.insert(form.word);
        if (form.simple->kind != Kind::Write || &outline == &own)
          received.insert(form.word);
      }
  unreceived = set_difference(sent, received);
  unsent = set_difference(received, sent);
}

bool LooseEnds::isTiedBy(const StepForm &step) const {
  if (step.kind == StepForm::Kind::Message)
    return step.receives() && unreceived.contains(step.word);
  return unchanged.contains(step.target);
}

bool LooseEnds::isSuppliedBy(const StepForm &step) const {
  return step.kind == StepForm::Kind::Message && !step.receives() && unsent.contains(step.word);
}

} // namespace tenon
