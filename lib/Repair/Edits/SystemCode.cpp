//===- SystemCode.cpp - The steps and operations of a whole system --------===//

#include "SystemCode.h"

using namespace llvm;

namespace tenon {

std::string labelPrefixOf(const ast::LabelElement &label) {
  return oneLineOf(spellingOf({label.range.Start, lastNamePartOf(label).range.Start}));
}

const ast::LabelElement *AnalyzedStep::callee() const {
  if (kind == Kind::Call)
    return simpleStatement->target;
  const auto *call = kind == Kind::Store ? dyn_cast_or_null<ast::CallExpr>(simpleStatement->value) : nullptr;
  return call ? call->label : nullptr;
}

bool AnalyzedStep::canBeAtomic() const {
  return !effects.hasEndlessLoop && (none_of(contents.statements, IsaPred<ast::LoopStatement>) ||
                                     none_of(contents.statements, IsaPred<ast::SelectStatement, ast::ChooseStatement>));
}

SystemCode::SystemCode(const EditContext &editContext)
    : editContext(editContext), effectFinder(meanings, editContext.systemDefinitions) {
  for (const ast::Definition *definition : editContext.systemDefinitions)
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Parameter &parameter : component->parameters)
        componentParameterNames.insert(parameter.name.name);
  for (const ast::Definition *definition : editContext.systemDefinitions) {
    const Outline &outline = outlines.emplace_back(*definition, editContext);
    for (const Outline::StepSequence &sequence : outline.sequences)
      indexSequence(sequence, outline);
  }
}

void SystemCode::indexSequence(const Outline::StepSequence &sequence, const Outline &owner) {
  for (const Outline::Step &step : sequence.steps) {
    analysisOfStep[&step] = analyzeStep(step);
    sequencesByStepKey[analysisOfStep[&step].key].insert(&sequence);
  }
  // In an alternative, the next state counts as the last step of the sequence.
  if (sequence.alternative && isa<ast::ReferenceBody>(sequence.alternative->body)) {
    AnalyzedStep &end = analysisOfStep[&sequence.steps.back()];
    end.key = end.keyWithoutPrefix = normalizedCode.keyOf(spellingOf(sequence.alternative->body->range));
  }
  // Do not record adjacent steps in a definition that is just one pair of steps, like a lock's `acquire -> release`.
  // Its users do other steps in between.
  if (sequence.steps.size() <= 3 && owner.sequences.size() == 1)
    return;
  for (auto [step, next] : zip(sequence.steps, drop_begin(sequence.steps))) {
    const StepSummary &first = analysisOfStep[&step], &second = analysisOfStep[&next];
    if (first.key.empty() || second.key.empty())
      continue;
    AdjacentPair occurrence{&owner, &sequence, step.text.begin(), &next == &sequence.steps.back()};
    occurrencesOfStepPair[{first.key, second.key}].push_back(occurrence);
    occurrencesOfStepPair[{first.keyWithoutPrefix, second.keyWithoutPrefix}].push_back(occurrence);
    if (first.kind == StepSummary::Kind::Action && second.kind == first.kind && first.baseName != second.baseName)
      sequencesByActionPair[{first.baseName, second.baseName}].push_back(&sequence);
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

AnalyzedStep SystemCode::analyzeStep(const Outline::Step &step) const {
  AnalyzedStep found;
  if (const ast::Statement *whole = step.statement ? step.statement : step.statementWithoutGuard) {
    found.contents.add(whole);
    found.effects = effectFinder.effectsOf(whole);
    if (const auto *simple = dyn_cast<ast::StepStatement>(step.statementWithoutGuard))
      found.simpleStatement = simple->step;
  } else if (step.action && step.action->label) {
    found.simpleStatement = asSimpleStatement(*step.action);
    found.contents.add(&*found.simpleStatement);
    found.effects = effectFinder.effectsOf(&*found.simpleStatement);
    found.effects.stores.clear(); // These pointers into `found` would dangle when it is moved.
  }
  found.affectsAlphabet = !step.statementWithoutGuard || affectsAlphabet(found.effects);
  // Give `assume` statements about the same variables the same key, whatever values they select.
  if (const auto *claim = dyn_cast_or_null<ast::ClaimStatement>(step.statementWithoutGuard);
      claim && !claim->isAssert) {
    std::vector<StringRef> variables = found.contents.freeNames();
    erase_if(variables, [&](StringRef name) { return !step.scope.find(name); });
    found.key = found.keyWithoutPrefix = normalizedCode.keyOf(cat("[", join(variables, ","), "]"));
  }
  if (!step.isSimple)
    return found;
  found.hasAssignment = found.contents.hasAssignment;
  found.hasSendOrReceive = found.contents.hasSendOrReceive;
  found.textAfterPrefix = withoutComments(step.textWithoutGuard);
  if (found.simpleStatement)
    found.kind = stepKindOf(*found.simpleStatement);
  else
    found.kind = isa_and_nonnull<ast::AtomicStatement>(step.statementWithoutGuard) ? StepSummary::Kind::Atomic
                                                                                   : StepSummary::Kind::Jump;
  if (found.simpleStatement && found.simpleStatement->place)
    found.assignedVariable = found.simpleStatement->place->parts.front().name;
  if (found.simpleStatement && !found.hasAssignment && found.simpleStatement->target->form == ast::CallForm::Plain) {
    const ast::LabelPart &last = lastNamePartOf(*found.simpleStatement->target);
    found.labelPrefix = labelPrefixOf(*found.simpleStatement->target);
    found.textAfterPrefix = oneLineOf(textBetween(last.range.Start.getPointer(), step.textWithoutGuard.end()));
    found.baseName = last.name;
    found.isCallWithoutArguments = found.kind == StepSummary::Kind::Call && found.simpleStatement->arguments.empty();
  }
  static_cast<StepSummary &>(found) = withKeys(found);
  return found;
}

StepSummary SystemCode::withKeys(StepSummary step) const {
  step.key = normalizedCode.keyOf(step.text());
  step.keyWithoutPrefix = normalizedCode.keyOf(step.textAfterPrefix);
  return step;
}

bool SystemCode::affectsAlphabet(const Effects &ofCode) const {
  return ofCode.hasActionOrCommunication() ||
         any_of(ofCode.writes, [&](StringRef name) { return componentParameterNames.contains(name); });
}

bool SystemCode::isInEditedFile(const Outline &outline) const {
  return isSliceOf(spellingOf(outline.definition.range), editContext.text);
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

/// Returns, for each adjacent pair in `steps`, an occurrence in a sequence other than `except`. Each pair is looked up
/// both with and without its label prefixes.
std::vector<SystemCode::AdjacentPair> SystemCode::findSamePairsElsewhere(ArrayRef<const StepSummary *> steps,
                                                                         const Outline::StepSequence &except) const {
  std::vector<AdjacentPair> found;
  for (auto [first, second] : zip(steps, drop_begin(steps)))
    for (auto pair :
         {std::pair(first->key, second->key), std::pair(first->keyWithoutPrefix, second->keyWithoutPrefix)}) {
      auto known = occurrencesOfStepPair.find(pair);
      if (known == occurrencesOfStepPair.end())
        continue;
      auto other =
          find_if(known->second, [&](const AdjacentPair &occurrence) { return occurrence.sequence != &except; });
      if (other != known->second.end())
        found.push_back(*other);
    }
  return found;
}

std::string SystemCode::describeTypoEvidence(const Outline::StepSequence &sequence, size_t at, size_t count,
                                             ArrayRef<const StepSummary *> steps) const {
  SmallVector<const StepSummary *> before, after(steps);
  for (size_t i = at > 0 ? at - 1 : 0; i <= at + count; ++i)
    before.push_back(&analysisOfStep.at(&sequence.steps[i]));
  if (at > 0)
    after.insert(after.begin(), before.front());
  after.push_back(before.back());
  std::vector<AdjacentPair> gained = findSamePairsElsewhere(after, sequence);
  auto gain = static_cast<int>(std::ssize(gained) - std::ssize(findSamePairsElsewhere(before, sequence)));
  erase_if(gained, std::mem_fn(&AdjacentPair::endsInNextState));
  if (gain <= 0 || gained.empty())
    return "";
  const AdjacentPair &model = gained.front();
  std::string place =
      isInEditedFile(*model.owner) ? editContext.nameOfLineAt(model.start) : nameOf(model.owner->definition).str();
  return place + " has the same sequence";
}

size_t SystemCode::countMisorderedSteps(const Outline::StepSequence &sequence, size_t at,
                                        const StepSummary &step) const {
  auto others = sequencesByStepKey.find(step.key);
  if (others == sequencesByStepKey.end() || sequence.steps.size() == 1)
    return 0;
  DenseSet<StringRef> earlier, later;
  for (const Outline::StepSequence *other : others->second) {
    bool hasPassed = false;
    for (const Outline::Step &one : other->steps)
      if (StringRef key = analysisOfStep.at(&one).key; key == step.key)
        hasPassed = true;
      else if (one.isSimple && other != &sequence)
        (hasPassed ? later : earlier).insert(key);
  }
  size_t count = 0;
  for (auto [i, own] : enumerate(sequence.steps)) {
    StringRef key = analysisOfStep.at(&own).key;
    count += (i < at ? later : earlier).contains(key) && !(i < at ? earlier : later).contains(key);
  }
  return count;
}

bool SystemCode::areAdjacentElsewhere(const Outline::StepSequence &sequence, const StepSummary &first,
                                      const StepSummary &second) const {
  auto rows = sequencesByActionPair.find({first.baseName, second.baseName});
  return rows != sequencesByActionPair.end() &&
         any_of(rows->second, [&](const Outline::StepSequence *other) { return other != &sequence; });
}

std::string SystemCode::freshName(StringRef base) const {
  std::string tokens = cat(" ", normalizedCode.keyOf(editContext.text));
  for (unsigned number = 2;; ++number)
    if (std::string name = cat(base, "_", std::to_string(number)); !StringRef(tokens).contains(cat(" ", name, " ")))
      return name;
}

} // namespace tenon
