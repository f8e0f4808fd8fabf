//===- SystemCode.cpp - The steps and operations of a whole system --------===//

#include "SystemCode.h"

using namespace llvm;

namespace tenon {

std::string labelPrefixOf(const ast::LabelElement &label) {
  return oneLineOf(spellingOf({label.range.Start, lastNamePartOf(label).range.Start}));
}

const ast::LabelElement *WrittenStep::callee() const {
  if (kind == Kind::Call)
    return simple->target;
  const auto *call = kind == Kind::Store ? dyn_cast_or_null<ast::CallExpr>(simple->value) : nullptr;
  return call ? call->label : nullptr;
}

bool WrittenStep::canBeAtomic() const {
  return !effects.isEndless && (none_of(contents.statements, IsaPred<ast::LoopStatement>) ||
                                none_of(contents.statements, IsaPred<ast::SelectStatement, ast::ChooseStatement>));
}

SystemCode::SystemCode(const EditContext &editContext)
    : editContext(editContext), effects(meanings, editContext.system) {
  for (const ast::Definition *definition : editContext.system)
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Parameter &parameter : component->parameters)
        parameters.insert(parameter.name.name);
  for (const ast::Definition *definition : editContext.system) {
    const Outline &outline = outlines.emplace_back(*definition, editContext);
    for (const Outline::Row &row : outline.rows)
      add(row, outline);
  }
}

void SystemCode::add(const Outline::Row &row, const Outline &owner) {
  for (const Outline::Step &step : row.steps) {
    writtenSteps[&step] = analyzeStep(step);
    rowsByStepKey[writtenSteps[&step].key].insert(&row);
  }
  // In an alternative, the next state counts as the last step of the sequence.
  if (row.alternative && isa<ast::ReferenceBody>(row.alternative->body)) {
    WrittenStep &end = writtenSteps[&row.steps.back()];
    end.key = end.keyWithoutPrefix = keys.of(spellingOf(row.alternative->body->range));
  }
  // Do not record adjacent steps in a definition that is just one pair of steps, like a lock's `acquire -> release`. Its users do other steps in between.
  if (row.steps.size() <= 3 && owner.rows.size() == 1)
    return;
  for (auto [step, next] : zip(row.steps, drop_begin(row.steps))) {
    const StepSummary &first = writtenSteps[&step], &second = writtenSteps[&next];
    if (first.key.empty() || second.key.empty())
      continue;
    Sequence sequence{&owner, &row, step.text.begin(), &next == &row.steps.back()};
    adjacentSteps[{first.key, second.key}].push_back(sequence);
    adjacentSteps[{first.keyWithoutPrefix, second.keyWithoutPrefix}].push_back(sequence);
    if (first.kind == StepSummary::Kind::Action && second.kind == first.kind && first.word != second.word)
      adjacentActionNames[{first.word, second.word}].push_back(&row);
  }
}

static StepSummary::Kind stepKindOf(const ast::SimpleStatement &step) {
  switch (step.kind) {
  case ast::SimpleStatement::Kind::Label:
    return StepSummary::Kind::Action;
  case ast::SimpleStatement::Kind::Read:
  case ast::SimpleStatement::Kind::Write:
    return StepSummary::Kind::Message;
  case ast::SimpleStatement::Kind::Call:
    return StepSummary::Kind::Call;
  default:
    return StepSummary::Kind::Store;
  }
}

WrittenStep SystemCode::analyzeStep(const Outline::Step &step) const {
  WrittenStep found;
  if (const ast::Statement *whole = step.statement ? step.statement : step.bareStatement) {
    found.contents.add(whole);
    found.effects = effects.of(whole);
    if (const auto *simple = dyn_cast<ast::StepStatement>(step.bareStatement))
      found.simple = simple->step;
  } else if (step.action && step.action->label) {
    found.simple = asSimpleStatement(*step.action);
    found.contents.add(&*found.simple);
    found.effects = effects.of(&*found.simple);
    found.effects.stores.clear(); // These pointers into `found` would dangle when it is moved.
  }
  found.affectsAlphabet = !step.bareStatement || affectsAlphabet(found.effects);
  // Give `assume` statements about the same variables the same key, whatever values they select.
  if (const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(step.bareStatement); claim && !claim->isAssert) {
    std::vector<StringRef> variables = found.contents.freeNames();
    erase_if(variables, [&](StringRef name) { return !step.scope.find(name); });
    found.key = found.keyWithoutPrefix = keys.of(cat("[", join(variables, ","), "]"));
  }
  if (!step.isSimple)
    return found;
  found.stores = found.contents.stores;
  found.communicates = found.contents.communicates;
  found.rest = withoutComments(step.bareText);
  if (found.simple)
    found.kind = stepKindOf(*found.simple);
  else
    found.kind =
        isa_and_nonnull<ast::AtomicStatement>(step.bareStatement) ? StepSummary::Kind::Atomic : StepSummary::Kind::Jump;
  if (found.simple && found.simple->place)
    found.target = found.simple->place->parts.front().name;
  if (found.simple && !found.stores && found.simple->target->form == ast::CallForm::Plain) {
    const ast::LabelPart &last = lastNamePartOf(*found.simple->target);
    found.prefix = labelPrefixOf(*found.simple->target);
    found.rest = oneLineOf(between(last.range.Start.getPointer(), step.bareText.end()));
    found.word = last.name;
    found.isPlainCall = found.kind == StepSummary::Kind::Call && found.simple->arguments.empty();
  }
  static_cast<StepSummary &>(found) = withKeys(found);
  return found;
}

StepSummary SystemCode::withKeys(StepSummary step) const {
  step.key = keys.of(step.text());
  step.keyWithoutPrefix = keys.of(step.rest);
  return step;
}

bool SystemCode::affectsAlphabet(const Effects &ofCode) const {
  return ofCode.isVisible() || any_of(ofCode.writes, [&](StringRef name) { return parameters.contains(name); });
}

bool SystemCode::isInEditedFile(const Outline &outline) const {
  return isPartOf(spellingOf(outline.definition.range), editContext.text);
}

std::vector<SystemCode::Operation> SystemCode::operationsOfSameProvider(StringRef operation) const {
  auto isCalled = [&](const ast::FunctionStatement *function) {
    return function->isOperation && function->name.name == operation;
  };
  std::vector<Operation> siblings;
  for (const Outline &provider : outlines) {
    if (none_of(provider.functions, isCalled))
      continue;
    for (const ast::FunctionStatement *function : provider.functions)
      if (function->isOperation)
        siblings.push_back({function, &provider.definition});
  }
  return siblings;
}

/// Returns, for each adjacent pair in `steps`, an occurrence in a sequence other than `except`. Each pair is looked up both with and without its label prefixes.
std::vector<SystemCode::Sequence> SystemCode::matchingSequences(ArrayRef<const StepSummary *> steps,
                                                                const Outline::Row &except) const {
  std::vector<Sequence> found;
  for (auto [first, second] : zip(steps, drop_begin(steps)))
    for (auto pair :
         {std::pair(first->key, second->key), std::pair(first->keyWithoutPrefix, second->keyWithoutPrefix)}) {
      auto known = adjacentSteps.find(pair);
      if (known == adjacentSteps.end())
        continue;
      auto other = find_if(known->second, [&](const Sequence &sequence) { return sequence.row != &except; });
      if (other != known->second.end())
        found.push_back(*other);
    }
  return found;
}

std::string SystemCode::describeEvidenceFor(const Outline::Row &row, size_t at, size_t count,
                                            ArrayRef<const StepSummary *> steps) const {
  SmallVector<const StepSummary *> before, after(steps);
  for (size_t i = at > 0 ? at - 1 : 0; i <= at + count; ++i)
    before.push_back(&writtenSteps.at(&row.steps[i]));
  if (at > 0)
    after.insert(after.begin(), before.front());
  after.push_back(before.back());
  std::vector<Sequence> gained = matchingSequences(after, row);
  auto gain = static_cast<int>(std::ssize(gained) - std::ssize(matchingSequences(before, row)));
  erase_if(gained, std::mem_fn(&Sequence::endsInState));
  if (gain <= 0 || gained.empty())
    return "";
  const Sequence &model = gained.front();
  std::string place =
      isInEditedFile(*model.owner) ? editContext.nameOfPlace(model.start) : nameOf(model.owner->definition).str();
  return place + " has the same sequence";
}

size_t SystemCode::countMisordered(const Outline::Row &row, size_t at, const StepSummary &step) const {
  auto others = rowsByStepKey.find(step.key);
  if (others == rowsByStepKey.end() || row.steps.size() == 1)
    return 0;
  DenseSet<StringRef> earlier, later;
  for (const Outline::Row *other : others->second) {
    bool hasPassed = false;
    for (const Outline::Step &one : other->steps)
      if (StringRef key = writtenSteps.at(&one).key; key == step.key)
        hasPassed = true;
      else if (one.isSimple && other != &row)
        (hasPassed ? later : earlier).insert(key);
  }
  size_t count = 0;
  for (auto [i, own] : enumerate(row.steps)) {
    StringRef key = writtenSteps.at(&own).key;
    count += (i < at ? later : earlier).contains(key) && !(i < at ? earlier : later).contains(key);
  }
  return count;
}

bool SystemCode::areAdjacentElsewhere(const Outline::Row &row, const StepSummary &first,
                                      const StepSummary &second) const {
  auto rows = adjacentActionNames.find({first.word, second.word});
  return rows != adjacentActionNames.end() &&
         any_of(rows->second, [&](const Outline::Row *other) { return other != &row; });
}

std::string SystemCode::freshName(StringRef base) const {
  std::string tokens = cat(" ", keys.of(editContext.text));
  for (unsigned number = 2;; ++number)
    if (std::string name = cat(base, "_", std::to_string(number)); !StringRef(tokens).contains(cat(" ", name, " ")))
      return name;
}

} // namespace tenon
