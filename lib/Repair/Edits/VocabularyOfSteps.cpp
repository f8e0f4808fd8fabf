//===- VocabularyOfSteps.cpp - The steps that edits can insert ------------===//

#include "Vocabulary.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

void Vocabulary::add(CandidateList<StepSummary> &all, StepSummary step) const {
  step = system.withKeys(std::move(step));
  all.insert({step.key, step});
}

const Vocabulary::CandidateList<StepSummary> &Vocabulary::insertableStepsIn(const Scope &scope) {
  const char *innermost = scope.variables.empty() ? nullptr : scope.variables.back().name.data();
  auto [entry, isNew] = insertableStepCache.try_emplace({innermost, scope.isAtomic});
  CandidateList<StepSummary> &all = entry->second;
  if (!isNew)
    return all;
  for (const Outline::Step *step : editedOutline.simpleSteps())
    if (hasIndicesInScope(system[*step].contents, scope))
      add(all, system[*step]);
  if (!scope.isAtomic)
    for (const auto &[key, action] : actionsIn(scope))
      if (mayInsertAction(action))
        add(all, action);
  if (!editedOutline.isComponentCode())
    return all;
  addStores(all, scope);
  if (!scope.isAtomic)
    addArgumentFreeCalls(all, /*onlyWaiting=*/false);
  for (const Outline &other : system.outlines)
    addStepsFromDefinition(all, other, scope);
  return all;
}

//===----------------------------------------------------------------------===//
// Actions
//===----------------------------------------------------------------------===//

/// Groups the system's action labels that differ only in their numbers, such as `put[0]` and `put[1]`.
std::vector<std::vector<Vocabulary::ActionPart>> Vocabulary::actionsGroupedByName() const {
  auto labels = system.editContext.actionsByDefinition.find(nameOf(editedOutline.definition));
  if (labels == system.editContext.actionsByDefinition.end())
    return {};
  std::vector<std::vector<ActionPart>> families;
  std::map<std::vector<StringRef>, size_t> positions;
  for (LabelPath label : labels->second) {
    std::vector<ActionPart> parts;
    std::vector<StringRef> names;
    for (const PathPart &part : label) {
      parts.push_back(part.number() ? ActionPart{{}, {*part.number()}} : ActionPart{part.text(), {}});
      names.push_back(parts.back().name);
    }
    auto [entry, isNew] = positions.try_emplace(names, families.size());
    if (isNew)
      families.push_back(parts);
    for (auto [known, part] : zip(families[entry->second], parts))
      known.numbers.merge(part.numbers);
  }
  return families;
}

/// Returns the index expressions that could replace one part of a label, such as `i`, `i+1` or `0..3` for a number. A
/// variable may also replace a member of a set.
std::vector<std::string> Vocabulary::indicesFor(const ActionPart &part, const Scope &scope, bool isLast) const {
  const std::set<int64_t> &numbers = part.numbers;
  std::vector<std::string> indices;
  if (!numbers.empty() || setMembers.contains(part.name))
    for (const Outline::Variable &variable : scope.variables)
      indices.push_back(variable.name.str());
  if (numbers.size() > 1)
    indices.push_back(cat(std::to_string(*numbers.begin()), "..", std::to_string(*numbers.rbegin())));
  for (int64_t number : numbers)
    if (numbers.size() <= tuning::MaxLiteralIndexValues || number == *numbers.begin())
      indices.push_back(std::to_string(number));
  if (isLast && !numbers.empty())
    for (const Outline::Variable &variable : scope.variables)
      for (StringRef step : {"+1", "-1"})
        indices.push_back(cat(variable.name, step));
  return indices;
}

Vocabulary::CandidateList<StepSummary> Vocabulary::actionsIn(const Scope &scope) const {
  CandidateList<StepSummary> all;
  for (const std::vector<ActionPart> &family : actionsGroupedByName()) {
    std::vector<StepSummary> actions{{StepSummary::Kind::Action}};
    for (auto [i, part] : enumerate(family)) {
      std::vector<std::string> indices;
      if (i > 0 || part.name.empty())
        indices = indicesFor(part, scope, i + 1 == family.size());
      for (const StepSummary &start : std::exchange(actions, {})) {
        if (!part.name.empty())
          actions.push_back({start.kind, i == 0 ? "" : start.text() + ".", part.name.str(), part.name});
        for (const std::string &index : indices)
          actions.emplace_back(start).textAfterPrefix += cat("[", index, "]");
      }
      actions.resize(std::min(actions.size(), tuning::MaxIndexVariantsPerAction));
    }
    for (StepSummary &action : actions)
      add(all, std::move(action));
  }
  return all;
}

/// Returns true if an edit may insert this action into the definition. A thread may join an action that several others
/// share, but must not take over one that only one other thread performs, or clear a buffer.
bool Vocabulary::mayInsertAction(const StepSummary &action) const {
  auto doesIt = [&](const Outline &thread) {
    return thread.localProcesses.empty() && any_of(thread.simpleSteps(), [&](const Outline::Step *step) {
             return system[*step].baseName == action.baseName;
           });
  };
  if (!editedOutline.isComponentCode() || doesIt(editedOutline))
    return true;
  auto isBuffer = [](const ast::Definition *definition) {
    const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
    return channel && channel->capacity;
  };
  // Every buffered channel implicitly has the action `clear`.
  bool emptiesBuffer = action.baseName == "clear" && !action.labelPrefix.empty() &&
                       any_of(system.editContext.systemDefinitions, isBuffer);
  return !emptiesBuffer && (!editedOutline.localProcesses.empty() || count_if(system.outlines, doesIt) != 1);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

std::vector<StringRef> Vocabulary::operandsOfType(const SourceType &type, const Scope &scope) const {
  std::vector<StringRef> operands = boundsOrMembersOf(type);
  if (operands.empty() && type.isNumber())
    operands = {"0"};
  for (const Outline::Variable &variable : scope.variables)
    if (areInterchangeable(type, variable.resolvedType))
      operands.push_back(variable.name);
  return operands;
}

/// Returns the fields of the records in scope that could stand for a value of this type, such as `message.round`.
std::vector<std::string> Vocabulary::fieldsOfType(const SourceType &type, const Scope &scope) const {
  std::vector<std::string> fields;
  for (const Outline::Variable &variable : scope.variables)
    for (const Symbol *member : system.meanings.membersOf(variable.resolvedType))
      if (areInterchangeable(type, system.meanings.typeOf(*member)))
        fields.push_back(cat(variable.name, ".", member->name));
  return fields;
}

StepSummary Vocabulary::makeAssignment(StringRef place, StringRef value, const Scope &scope) const {
  StringRef sign = editedOutline.localProcesses.empty() || scope.isAtomic ? " = " : " := ";
  Effects ofStore;
  ofStore.writes.insert(codeTokensOf(place).front().text);
  return {.kind = StepSummary::Kind::Store,
          .textAfterPrefix = oneLineOf(cat(place, sign, value)),
          .hasAssignment = true,
          .assignedVariable = *ofStore.writes.begin(),
          .value = value.str(),
          .affectsAlphabet = system.affectsAlphabet(ofStore)};
}

static void collectElementsAndFields(const ast::Expr &expression, std::vector<const ast::Expr *> &places) {
  if (isa<ast::PathExpr>(expression))
    places.push_back(&expression);
  for (const ast::Expr *part : subexpressionsOf(expression))
    collectElementsAndFields(*part, places);
}

/// Collects the expressions that `variable` is compared with by `==` or `!=`.
static void collectTestedValues(const ast::Expr &expression, StringRef variable, std::vector<StringRef> &values) {
  const auto *test = dyn_cast<ast::BinaryExpr>(&expression);
  if (test && (test->op == ast::BinaryOperator::Equal || test->op == ast::BinaryOperator::NotEqual))
    for (auto [side, other] : {std::pair(test->lhs, test->rhs), std::pair(test->rhs, test->lhs)})
      if (const auto *name = dyn_cast<ast::NameExpr>(side); name && name->name == variable)
        values.push_back(spellingOf(other->range));
  for (const ast::Expr *part : subexpressionsOf(expression))
    collectTestedValues(*part, variable, values);
}

void Vocabulary::addStores(CandidateList<StepSummary> &all, const Scope &scope) const {
  for (const Outline::Variable &variable : scope.variables) {
    // A library primitive, such as a semaphore, is changed only through its calls.
    if (variable.isParameter() || containsLibraryPrimitive(variable.resolvedType.type))
      continue;
    for (StringRef sign : {"+", "-"}) {
      StepSummary count = makeAssignment(variable.name, cat(variable.name, sign, "1"), scope);
      if (editedOutline.localProcesses.empty() || scope.isAtomic)
        count.textAfterPrefix = cat(variable.name, sign, sign);
      if (variable.resolvedType.isNumber())
        add(all, count);
    }
    std::vector<StringRef> stored = operandsOfType(variable.resolvedType, scope);
    for (const Outline &reader : system.outlines)
      if (&reader == &editedOutline || variable.isShared)
        for (const Outline::Expression &expression : reader.expressions)
          collectTestedValues(*expression.root, variable.name, stored);
    for (StringRef value : stored)
      if (value != variable.name)
        add(all, makeAssignment(variable.name, value, scope));
    for (const std::string &field : fieldsOfType(variable.resolvedType, scope))
      add(all, makeAssignment(variable.name, field, scope));
  }
  auto addStoresTo = [&](SMRange place, const ast::Expr *like) {
    SourceType type = like ? system.meanings.typeOf(*like) : SourceType();
    if (containsLibraryPrimitive(type.type))
      return;
    for (StringRef value : operandsOfType(type, scope))
      add(all, makeAssignment(spellingOf(place), value, scope));
    if (type.isNumber())
      add(all, makeAssignment(spellingOf(place), "1", scope));
  };
  std::vector<const ast::Expr *> places;
  for (const Outline::Expression &expression : editedOutline.expressions)
    collectElementsAndFields(*expression.root, places);
  for (const ast::Expr *place : places)
    addStoresTo(place->range, place);
  for (const Outline::Step *step : editedOutline.simpleSteps())
    if (const AnalyzedStep &form = system[*step];
        form.kind == StepSummary::Kind::Store && form.simpleStatement->target->parts.size() > 1)
      addStoresTo(form.simpleStatement->target->range, form.simpleStatement->value);
}

/// Adds a call of each operation without arguments and result, for each component that the system calls. With
/// `onlyWaiting`, adds only guarded operations.
void Vocabulary::addArgumentFreeCalls(CandidateList<StepSummary> &all, bool onlyWaiting) const {
  for (const Outline &other : system.outlines)
    for (const ast::LabelElement *callee : other.calledLabels)
      for (auto [sibling, provider] : system.operationsOfSameProvider(lastNamePartOf(*callee).name))
        if (StringRef name = sibling->name.name; sibling->formals.empty() &&
                                                 sibling->result.kind == ast::TypeName::Kind::Void &&
                                                 (sibling->guard || !onlyWaiting))
          add(all, {.kind = StepSummary::Kind::Call,
                    .labelPrefix = labelPrefixOf(*callee),
                    .textAfterPrefix = cat(name, "()"),
                    .baseName = name,
                    .isCallWithoutArguments = true,
                    .affectsAlphabet = false});
}

static bool isAssignableIn(const Outline::Scope &scope, StringRef operand) {
  const Outline::Variable *variable = scope.find(operand);
  return variable && !variable->isParameter();
}

/// Returns the channel expressions for a declared channel. For a single channel `c`, that is `c`. For an array `c[R]`,
/// they are `c[i]` for each suitable parameter or variable, and `c[(i+1)%N]` for each parameter.
std::vector<std::string> Vocabulary::channelExpressionsFor(const ast::LabelElement &channel, const Scope &scope) const {
  const ast::LabelPart &word = lastNamePartOf(channel), &end = channel.parts.back();
  SourceType range = system.meanings.typeOf(end.index);
  if (!range.low && !range.labels)
    return {spellingOf({word.range.Start, channel.range.End}).str()};
  StringRef name = spellingOf({word.range.Start, end.range.Start});
  std::vector<std::string> members;
  for (const Outline::Variable &variable : scope.variables) {
    if (variable.isParameter() || ((variable.resolvedType.low || variable.resolvedType.labels) &&
                                   areInterchangeable(range, variable.resolvedType)))
      members.push_back(cat(name, "[", variable.name, "]"));
    if (variable.isParameter() && range.low && isNumberLiteral(*range.low, 0))
      members.push_back(cat(name, "[", cyclicSuccessorText(variable.name, *range.high), "]"));
  }
  return members;
}

void Vocabulary::addMessages(CandidateList<StepSummary> &all, const ast::ChannelDefinition &channel,
                             const Scope &scope) const {
  for (const ast::LabelElement *label : channel.names) {
    const ast::LabelPart &last = lastNamePartOf(*label);
    std::vector<std::string> members = channelExpressionsFor(*label, scope);
    auto addMessage = [&](StringRef direction, StringRef value) {
      for (const std::string &member : members)
        add(all, {.kind = StepSummary::Kind::Message,
                  .labelPrefix = labelPrefixOf(*label),
                  .textAfterPrefix = oneLineOf(cat(member, direction, value)),
                  .baseName = last.name,
                  .hasSendOrReceive = true,
                  .assignedVariable = direction == "?" ? value : "",
                  .value = direction == "!" ? value.str() : ""});
    };
    for (StringRef value : operandsOfType(system.meanings.typeOf(channel.type), scope)) {
      addMessage("!", value);
      if (isAssignableIn(scope, value))
        addMessage("?", value);
    }
  }
}

void Vocabulary::addCalls(CandidateList<StepSummary> &all, const ast::FunctionStatement &callee,
                          const Scope &scope) const {
  std::vector<StringRef> arguments(1);
  if (!callee.formals.empty())
    arguments = operandsOfType(system.meanings.typeOf(callee.formals.front().type), scope);
  // A call of an operation does not affect the caller's alphabet, since the body's actions belong to the called
  // component.
  bool affectsAlphabet = !callee.isOperation && system.affectsAlphabet(system.effectFinder.effectsOf(callee.body));
  for (StringRef argument : arguments) {
    std::string call = cat(callee.name.name, "(", oneLineOf(argument), ")");
    if (callee.result.kind == ast::TypeName::Kind::Void) {
      add(all, {.kind = StepSummary::Kind::Call,
                .textAfterPrefix = call,
                .baseName = callee.name.name,
                .isCallWithoutArguments = callee.formals.empty(),
                .affectsAlphabet = affectsAlphabet});
      continue;
    }
    for (StringRef target : operandsOfType(system.meanings.typeOf(callee.result), scope)) {
      if (!isAssignableIn(scope, target) || containsLibraryPrimitive(scope.find(target)->resolvedType.type))
        continue;
      StepSummary store = makeAssignment(target, call, scope);
      store.affectsAlphabet |= affectsAlphabet;
      add(all, store);
    }
  }
}

/// Adds sends, receives and calls for the channels and functions that the definition `other` declares. Also adds the
/// steps of `other` that use shared variables, call or send.
void Vocabulary::addStepsFromDefinition(CandidateList<StepSummary> &all, const Outline &other,
                                        const Scope &scope) const {
  std::vector<const Outline::Step *> steps;
  if (system.isInEditedFile(other))
    steps = other.simpleSteps();
  for (const Outline::Step *step : steps)
    if (const AnalyzedStep &form = system[*step];
        !step->scope.isAtomic && form.usesSharedVariables() && form.kind != StepSummary::Kind::Action)
      add(all, form);
  if (scope.isAtomic)
    return;
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&other.definition);
      channel && !isRendezvous(system.meanings.typeOf(channel->type).type))
    addMessages(all, *channel, scope);
  for (const ast::FunctionStatement *callee : other.functions)
    if (callee->formals.size() <= 1 && (!callee->isOperation || &other != &editedOutline))
      addCalls(all, *callee, scope);
  for (const Outline::Step *step : steps) {
    const AnalyzedStep &form = system[*step];
    bool onlyReceives = form.simpleStatement && form.simpleStatement->kind == ast::SimpleStatement::Kind::Read;
    if (form.callee() || (form.hasSendOrReceive && !onlyReceives))
      add(all, form);
  }
}

//===----------------------------------------------------------------------===//
// Extra branches for `select`
//===----------------------------------------------------------------------===//

/// Returns true if the step can be blocked by another thread: it is guarded, waits, communicates, or is an action that
/// a process such as a timer also has.
bool Vocabulary::canBeBlockedByOtherThread(const Outline::Step &step) const {
  const AnalyzedStep &form = system[step];
  if (step.isGuarded || form.effects.mayWait || form.effects.communicates)
    return true;
  if (!form.contents.calls.empty())
    return any_of(form.effects.calls,
                  [](const OperationCall &call) { return !call.operation || call.operation->guard; });
  return any_of(system.outlines, [&](const Outline &process) {
    return isa<ast::ProcessDefinition>(process.definition) &&
           any_of(process.simpleSteps(), [&](const Outline::Step *offer) { return system[*offer].key == form.key; });
  });
}

/// Collects the branches that could be added to a `select`: those of the model's other `select` statements, and calls
/// of guarded operations.
void Vocabulary::findExtraSelectBranches() {
  auto note = [&](const std::string &text, StringRef firstKey) {
    extraSelectBranches.insert({system.normalizedCode.keyOf(text), {text, firstKey}});
  };
  CandidateList<StepSummary> calls;
  addArgumentFreeCalls(calls, /*onlyWaiting=*/true);
  std::vector<SelectBranch> firsts;
  for (const auto &[key, call] : calls)
    firsts.push_back({call.text() + ";", key});
  for (const Outline &other : system.outlines)
    for (const Outline::StepSequence &sequence : other.sequences) {
      const Outline::Step &first = sequence.steps.front();
      if (!sequence.isSelectBranch || !system.isInEditedFile(other) || !canBeBlockedByOtherThread(first))
        continue;
      StringRef key = first.isGuarded ? "" : system[first].key;
      if (none_of(sequence.steps, [&](const Outline::Step &step) { return system[step].effects.hasAssertion; }))
        note(oneLineOf(sequence.text()), key);
      if (first.isSimple)
        firsts.push_back({oneLineOf(first.text), key});
    }
  for (const SelectBranch &first : firsts)
    for (StringRef rest : {"", " return;", " break;"})
      note(cat(first.text, rest), first.firstStepKey);
}

} // namespace tenon
