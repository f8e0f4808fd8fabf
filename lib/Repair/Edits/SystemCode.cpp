//===- SystemCode.cpp - The steps and operations of a whole system --------===//

#include "SystemCode.h"

using namespace llvm;

namespace tenon {

std::string labelPrefixOf(const ast::LabelElement &label) {
  return oneLineOf(spellingOf({label.range.Start, lastWordIn(label).range.Start}));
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

SystemCode::SystemCode(const EditContext &words) : words(words), effects(meanings, words.system) {
  for (const ast::Definition *definition : words.system)
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Parameter &parameter : component->parameters)
        parameters.insert(parameter.name.name);
  for (const ast::Definition *definition : words.system) {
    const Outline &outline = outlines.emplace_back(*definition, words);
    for (const Outline::Row &row : outline.rows)
      add(row, outline);
  }
}

void SystemCode::add(const Outline::Row &row, const Outline &owner) {
  for (const Outline::Step &step : row.steps) {
    written[&step] = describe(step);
    rowsWith[written[&step].key].insert(&row);
  }
  // In an alternative, the next state counts as the last step of the sequence.
  if (row.alternative && isa<ast::ReferenceBody>(row.alternative->body)) {
    WrittenStep &end = written[&row.steps.back()];
    end.key = end.keyOfRest = keys.of(spellingOf(row.alternative->body->range));
  }
  // Do not record the neighbors in a definition that is just a pair of steps, like a lock. Its users do other steps in
  // between.
  if (row.steps.size() <= 3 && owner.rows.size() == 1)
    return;
  for (auto [step, next] : zip(row.steps, drop_begin(row.steps))) {
    const StepForm &first = written[&step], &second = written[&next];
    if (first.key.empty() || second.key.empty())
      continue;
    Sequence sequence{&owner, &row, step.text.begin(), &next == &row.steps.back()};
    neighbors[{first.key, second.key}].push_back(sequence);
    neighbors[{first.keyOfRest, second.keyOfRest}].push_back(sequence);
    if (first.kind == StepForm::Kind::Action && second.kind == first.kind && first.word != second.word)
      neighborWords[{first.word, second.word}].push_back(&row);
  }
}

static StepForm::Kind stepKindOf(const ast::SimpleStatement &step) {
  switch (step.kind) {
  case ast::SimpleStatement::Kind::Label:
    return StepForm::Kind::Action;
  case ast::SimpleStatement::Kind::Read:
  case ast::SimpleStatement::Kind::Write:
    return StepForm::Kind::Message;
  case ast::SimpleStatement::Kind::Call:
    return StepForm::Kind::Call;
  default:
    return StepForm::Kind::Store;
  }
}

WrittenStep SystemCode::describe(const Outline::Step &step) const {
  WrittenStep found;
  if (const ast::Statement *whole = step.statement ? step.statement : step.core) {
    found.contents.add(whole);
    found.effects = effects.of(whole);
    if (const auto *simple = dyn_cast<ast::StepStatement>(step.core))
      found.simple = simple->step;
  } else if (step.action && step.action->label) {
    found.simple = asSimpleStatement(*step.action);
    found.contents.add(&*found.simple);
    found.effects = effects.of(&*found.simple);
    found.effects.stores.clear(); // These pointers into `found` would dangle when it is moved.
  }
  found.affectsAlphabet = !step.core || affectsAlphabet(found.effects);
  // Give assumptions about the same variables the same key, whatever values they select.
  if (const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(step.core); claim && !claim->isAssert) {
    std::vector<StringRef> variables = found.contents.freeNames();
    erase_if(variables, [&](StringRef name) { return !step.scope.find(name); });
    found.key = found.keyOfRest = keys.of(cat("[", join(variables, ","), "]"));
  }
  if (!step.isSimple)
    return found;
  found.stores = found.contents.stores;
  found.communicates = found.contents.communicates;
  found.rest = withoutComments(step.plain);
  if (found.simple)
    found.kind = stepKindOf(*found.simple);
  else
    found.kind = isa_and_nonnull<ast::AtomicStatement>(step.core) ? StepForm::Kind::Atomic : StepForm::Kind::Jump;
  if (found.simple && found.simple->place)
    found.target = found.simple->place->parts.front().name;
  if (found.simple && !found.stores && found.simple->target->form == ast::CallForm::Plain) {
    const ast::LabelPart &last = lastWordIn(*found.simple->target);
    found.prefix = labelPrefixOf(*found.simple->target);
    found.rest = oneLineOf(between(last.range.Start.getPointer(), step.plain.end()));
    found.word = last.name;
    found.isPlainCall = found.kind == StepForm::Kind::Call && found.simple->arguments.empty();
  }
  static_cast<StepForm &>(found) = keyed(found);
  return found;
}

StepForm SystemCode::keyed(StepForm step) const {
  step.key = keys.of(step.text());
  step.keyOfRest = keys.of(step.rest);
  return step;
}

bool SystemCode::affectsAlphabet(const Effects &ofCode) const {
  return ofCode.isVisible() || any_of(ofCode.writes, [&](StringRef name) { return parameters.contains(name); });
}

bool SystemCode::isInEditedFile(const Outline &outline) const {
  return isPartOf(spellingOf(outline.definition.range), words.text);
}

std::vector<SystemCode::Operation> SystemCode::siblingsOf(StringRef operation) const {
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

/// Returns, for each adjacent pair in `steps`, an occurrence in a row other than `except`. Each pair is looked up both
/// with and without its label prefixes.
std::vector<SystemCode::Sequence> SystemCode::sequencesLike(ArrayRef<const StepForm *> steps,
                                                            const Outline::Row &except) const {
  std::vector<Sequence> found;
  for (auto [first, second] : zip(steps, drop_begin(steps)))
    for (auto pair : {std::pair(first->key, second->key), std::pair(first->keyOfRest, second->keyOfRest)}) {
      auto known = neighbors.find(pair);
      if (known == neighbors.end())
        continue;
      auto other = find_if(known->second, [&](const Sequence &sequence) { return sequence.row != &except; });
      if (other != known->second.end())
        found.push_back(*other);
    }
  return found;
}

std::string SystemCode::evidenceFor(const Outline::Row &row, size_t at, size_t count,
                                    ArrayRef<const StepForm *> steps) const {
  SmallVector<const StepForm *> before, after(steps);
  for (size_t i = at > 0 ? at - 1 : 0; i <= at + count; ++i)
    before.push_back(&written.at(&row.steps[i]));
  if (at > 0)
    after.insert(after.begin(), before.front());
  after.push_back(before.back());
  std::vector<Sequence> gained = sequencesLike(after, row);
  auto gain = static_cast<int>(std::ssize(gained) - std::ssize(sequencesLike(before, row)));
  erase_if(gained, std::mem_fn(&Sequence::endsInState));
  if (gain <= 0 || gained.empty())
    return "";
  const Sequence &model = gained.front();
  std::string place =
      isInEditedFile(*model.owner) ? words.nameOfPlace(model.start) : nameOf(model.owner->definition).str();
  return place + " has the same sequence";
}

size_t SystemCode::countMisordered(const Outline::Row &row, size_t at, const StepForm &step) const {
  auto others = rowsWith.find(step.key);
  if (others == rowsWith.end() || row.steps.size() == 1)
    return 0;
  DenseSet<StringRef> earlier, later;
  for (const Outline::Row *other : others->second) {
    bool hasPassed = false;
    for (const Outline::Step &one : other->steps)
      if (StringRef key = written.at(&one).key; key == step.key)
        hasPassed = true;
      else if (one.isSimple && other != &row)
        (hasPassed ? later : earlier).insert(key);
  }
  size_t count = 0;
  for (auto [i, own] : enumerate(row.steps)) {
    StringRef key = written.at(&own).key;
    count += (i < at ? later : earlier).contains(key) && !(i < at ? earlier : later).contains(key);
  }
  return count;
}

bool SystemCode::areAdjacentElsewhere(const Outline::Row &row, const StepForm &first, const StepForm &second) const {
  auto rows = neighborWords.find({first.word, second.word});
  return rows != neighborWords.end() && any_of(rows->second, [&](const Outline::Row *other) { return other != &row; });
}

std::string SystemCode::freshName(StringRef base) const {
  std::string tokens = cat(" ", keys.of(words.text));
  for (unsigned number = 2;; ++number)
    if (std::string name = cat(base, "_", std::to_string(number)); !StringRef(tokens).contains(cat(" ", name, " ")))
      return name;
}

} // namespace tenon
