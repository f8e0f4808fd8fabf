//===- VocabularyOfSteps.cpp - The steps that edits can insert ------------===//

#include "Vocabulary.h"

#include "tenon/IR/Types/Primitives.h"

using namespace llvm;

namespace tenon {

void Vocabulary::add(List<StepSummary> &all, StepSummary step) const {
  step = system.withKeys(std::move(step));
  all.insert({step.key, step});
}

const Vocabulary::List<StepSummary> &Vocabulary::stepsIn(const Scope &scope) {
  const char *innermost = scope.variables.empty() ? nullptr : scope.variables.back().name.data();
  auto [entry, isNew] = knownSteps.try_emplace({innermost, scope.isAtomic});
  List<StepSummary> &all = entry->second;
  if (!isNew)
    return all;
  for (const Outline::Step *step : own.simpleSteps())
    if (hasIndicesInScope(system[*step].contents, scope))
      add(all, system[*step]);
  if (!scope.isAtomic)
    for (const auto &[key, action] : actionsIn(scope))
      if (mayTakePartIn(action))
        add(all, action);
  if (!own.hasData())
    return all;
  addStores(all, scope);
  if (!scope.isAtomic)
    addPlainCalls(all, /*onlyWaiting=*/false);
  for (const Outline &other : system.outlines)
    addStepsOf(all, other, scope);
  return all;
}

//===----------------------------------------------------------------------===//
// Actions
//===----------------------------------------------------------------------===//

/// Groups the system's action labels that differ only in their numbers, such as `put[0]` and `put[1]`.
std::vector<std::vector<Vocabulary::ActionPart>> Vocabulary::actionFamilies() const {
  auto labels = system.editContext.labels.find(nameOf(own.definition));
  if (labels == system.editContext.labels.end())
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

/// Returns the index expressions that could replace one part of a label, such as `i`, `i+1` or `0..3` for a number. A variable may also replace a member of a set.
std::vector<std::string> Vocabulary::indicesFor(const ActionPart &part, const Scope &scope, bool isLast) const {
  constexpr size_t FewValues = 4;
  const std::set<int64_t> &numbers = part.numbers;
  std::vector<std::string> indices;
  if (!numbers.empty() || setMembers.contains(part.name))
    for (const Outline::Variable &variable : scope.variables)
      indices.push_back(variable.name.str());
  if (numbers.size() > 1)
    indices.push_back(cat(std::to_string(*numbers.begin()), "..", std::to_string(*numbers.rbegin())));
  for (int64_t number : numbers)
    if (numbers.size() <= FewValues || number == *numbers.begin())
      indices.push_back(std::to_string(number));
  if (isLast && !numbers.empty())
    for (const Outline::Variable &variable : scope.variables)
      for (StringRef step : {"+1", "-1"})
        indices.push_back(cat(variable.name, step));
  return indices;
}

Vocabulary::List<StepSummary> Vocabulary::actionsIn(const Scope &scope) const {
  constexpr size_t MaxSpellings = 24;
  List<StepSummary> all;
  for (const std::vector<ActionPart> &family : actionFamilies()) {
    std::vector<StepSummary> actions{{StepSummary::Kind::Action}};
    for (auto [i, part] : enumerate(family)) {
      std::vector<std::string> indices;
      if (i > 0 || part.name.empty())
        indices = indicesFor(part, scope, i + 1 == family.size());
      for (const StepSummary &start : std::exchange(actions, {})) {
        if (!part.name.empty())
          actions.push_back({start.kind, i == 0 ? "" : start.text() + ".", part.name.str(), part.name});
        for (const std::string &index : indices)
          actions.emplace_back(start).rest += cat("[", index, "]");
      }
      actions.resize(std::min(actions.size(), MaxSpellings));
    }
    for (StepSummary &action : actions)
      add(all, std::move(action));
  }
  return all;
}

/// Returns true if an edit may insert this action into the definition. A thread may join an action that several others share, but must not take over one that only one other thread performs, or clear a buffer.
bool Vocabulary::mayTakePartIn(const StepSummary &action) const {
  auto doesIt = [&](const Outline &thread) {
    return thread.locals.empty() &&
           any_of(thread.simpleSteps(), [&](const Outline::Step *step) { return system[*step].word == action.word; });
  };
  if (!own.hasData() || doesIt(own))
    return true;
  auto isBuffer = [](const ast::Definition *definition) {
    const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
    return channel && channel->capacity;
  };
  // Every buffered channel implicitly has the action `clear`.
  bool emptiesBuffer = action.word == "clear" && !action.prefix.empty() && any_of(system.editContext.system, isBuffer);
  return !emptiesBuffer && (!own.locals.empty() || count_if(system.outlines, doesIt) != 1);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

std::vector<StringRef> Vocabulary::operandsOf(const SourceType &type, const Scope &scope) const {
  std::vector<StringRef> operands = valuesOf(type);
  if (operands.empty() && type.isNumber())
    operands = {"0"};
  for (const Outline::Variable &variable : scope.variables)
    if (areInterchangeable(type, variable.resolvedType))
      operands.push_back(variable.name);
  return operands;
}

/// Returns the fields of the records in scope that could stand for a value of this type, such as `message.round`.
std::vector<std::string> Vocabulary::fieldsOf(const SourceType &type, const Scope &scope) const {
  std::vector<std::string> fields;
  for (const Outline::Variable &variable : scope.variables)
    for (const Symbol *member : system.meanings.membersOf(variable.resolvedType))
      if (areInterchangeable(type, system.meanings.typeOf(*member)))
        fields.push_back(cat(variable.name, ".", member->name));
  return fields;
}

StepSummary Vocabulary::storeOf(StringRef place, StringRef value, const Scope &scope) const {
  StringRef sign = own.locals.empty() || scope.isAtomic ? " = " : " := ";
  Effects ofStore;
  ofStore.writes.insert(codeTokensOf(place).front().text);
  return {.kind = StepSummary::Kind::Store,
          .rest = oneLineOf(cat(place, sign, value)),
          .stores = true,
          .target = *ofStore.writes.begin(),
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

void Vocabulary::addStores(List<StepSummary> &all, const Scope &scope) const {
  for (const Outline::Variable &variable : scope.variables) {
    // A library primitive, such as a semaphore, is changed only through its calls.
    if (variable.isParameter() || holdsPrimitive(variable.resolvedType.type))
      continue;
    for (StringRef sign : {"+", "-"}) {
      StepSummary count = storeOf(variable.name, cat(variable.name, sign, "1"), scope);
      if (own.locals.empty() || scope.isAtomic)
        count.rest = cat(variable.name, sign, sign);
      if (variable.resolvedType.isNumber())
        add(all, count);
    }
    std::vector<StringRef> stored = operandsOf(variable.resolvedType, scope);
    for (const Outline &reader : system.outlines)
      if (&reader == &own || variable.isShared)
        for (const Outline::Expression &expression : reader.expressions)
          collectTestedValues(*expression.root, variable.name, stored);
    for (StringRef value : stored)
      if (value != variable.name)
        add(all, storeOf(variable.name, value, scope));
    for (const std::string &field : fieldsOf(variable.resolvedType, scope))
      add(all, storeOf(variable.name, field, scope));
  }
  auto addStoresTo = [&](SMRange place, const ast::Expr *like) {
    SourceType type = like ? system.meanings.typeOf(*like) : SourceType();
    if (holdsPrimitive(type.type))
      return;
    for (StringRef value : operandsOf(type, scope))
      add(all, storeOf(spellingOf(place), value, scope));
    if (type.isNumber())
      add(all, storeOf(spellingOf(place), "1", scope));
  };
  std::vector<const ast::Expr *> places;
  for (const Outline::Expression &expression : own.expressions)
    collectElementsAndFields(*expression.root, places);
  for (const ast::Expr *place : places)
    addStoresTo(place->range, place);
  for (const Outline::Step *step : own.simpleSteps())
    if (const WrittenStep &form = system[*step];
        form.kind == StepSummary::Kind::Store && form.simple->target->parts.size() > 1)
      addStoresTo(form.simple->target->range, form.simple->value);
}

/// Adds a call of each operation without arguments and result, for each component that the system calls. With `onlyWaiting`, adds only guarded operations.
void Vocabulary::addPlainCalls(List<StepSummary> &all, bool onlyWaiting) const {
  for (const Outline &other : system.outlines)
    for (const ast::LabelElement *callee : other.calledLabels)
      for (auto [sibling, provider] : system.operationsOfSameProvider(lastNamePartOf(*callee).name))
        if (StringRef name = sibling->name.name; sibling->formals.empty() &&
                                                 sibling->result.kind == ast::TypeName::Kind::Void &&
                                                 (sibling->guard || !onlyWaiting))
          add(all, {.kind = StepSummary::Kind::Call,
                    .prefix = labelPrefixOf(*callee),
                    .rest = cat(name, "()"),
                    .word = name,
                    .isPlainCall = true,
                    .affectsAlphabet = false});
}

static bool isAssignableIn(const Outline::Scope &scope, StringRef operand) {
  const Outline::Variable *variable = scope.find(operand);
  return variable && !variable->isParameter();
}

/// Returns the channel expressions for a declared channel. For a single channel `c`, that is `c`. For an array `c[R]`,
/// they are `c[i]` for each suitable parameter or variable, and `c[(i+1)%N]` for each parameter.
std::vector<std::string> Vocabulary::membersOf(const ast::LabelElement &channel, const Scope &scope) const {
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
      members.push_back(cat(name, "[", nextInRing(variable.name, *range.high), "]"));
  }
  return members;
}

void Vocabulary::addMessages(List<StepSummary> &all, const ast::ChannelDefinition &channel, const Scope &scope) const {
  for (const ast::LabelElement *label : channel.names) {
    const ast::LabelPart &last = lastNamePartOf(*label);
    std::vector<std::string> members = membersOf(*label, scope);
    auto addMessage = [&](StringRef direction, StringRef value) {
      for (const std::string &member : members)
        add(all, {.kind = StepSummary::Kind::Message,
                  .prefix = labelPrefixOf(*label),
                  .rest = oneLineOf(cat(member, direction, value)),
                  .word = last.name,
                  .communicates = true,
                  .target = direction == "?" ? value : "",
                  .value = direction == "!" ? value.str() : ""});
    };
    for (StringRef value : operandsOf(system.meanings.typeOf(channel.type), scope)) {
      addMessage("!", value);
      if (isAssignableIn(scope, value))
        addMessage("?", value);
    }
  }
}

void Vocabulary::addCalls(List<StepSummary> &all, const ast::FunctionStatement &callee, const Scope &scope) const {
  std::vector<StringRef> arguments(1);
  if (!callee.formals.empty())
    arguments = operandsOf(system.meanings.typeOf(callee.formals.front().type), scope);
  // A call of an operation does not affect the caller's alphabet, since the body's actions belong to the called component.
  bool affectsAlphabet = !callee.isOperation && system.affectsAlphabet(system.effects.of(callee.body));
  for (StringRef argument : arguments) {
    std::string call = cat(callee.name.name, "(", oneLineOf(argument), ")");
    if (callee.result.kind == ast::TypeName::Kind::Void) {
      add(all, {.kind = StepSummary::Kind::Call,
                .rest = call,
                .word = callee.name.name,
                .isPlainCall = callee.formals.empty(),
                .affectsAlphabet = affectsAlphabet});
      continue;
    }
    for (StringRef target : operandsOf(system.meanings.typeOf(callee.result), scope)) {
      if (!isAssignableIn(scope, target) || holdsPrimitive(scope.find(target)->resolvedType.type))
        continue;
      StepSummary store = storeOf(target, call, scope);
      store.affectsAlphabet |= affectsAlphabet;
      add(all, store);
    }
  }
}

/// Adds sends, receives and calls for the channels and functions that the definition `other` declares. Also adds the steps of `other` that use shared variables, call or send.
void Vocabulary::addStepsOf(List<StepSummary> &all, const Outline &other, const Scope &scope) const {
  std::vector<const Outline::Step *> steps;
  if (system.isInEditedFile(other))
    steps = other.simpleSteps();
  for (const Outline::Step *step : steps)
    if (const WrittenStep &form = system[*step];
        !step->scope.isAtomic && form.usesShared() && form.kind != StepSummary::Kind::Action)
      add(all, form);
  if (scope.isAtomic)
    return;
  if (const auto *channel = dyn_cast<ast::ChannelDefinition>(&other.definition);
      channel && !isRendezvous(system.meanings.typeOf(channel->type).type))
    addMessages(all, *channel, scope);
  for (const ast::FunctionStatement *callee : other.functions)
    if (callee->formals.size() <= 1 && (!callee->isOperation || &other != &own))
      addCalls(all, *callee, scope);
  for (const Outline::Step *step : steps) {
    const WrittenStep &form = system[*step];
    bool onlyReceives = form.simple && form.simple->kind == ast::SimpleStatement::Kind::Read;
    if (form.callee() || (form.communicates && !onlyReceives))
      add(all, form);
  }
}

//===----------------------------------------------------------------------===//
// Extra branches for `select`
//===----------------------------------------------------------------------===//

/// Returns true if the step can be blocked by another thread: it is guarded, waits, communicates, or is an action that
/// a process such as a timer also has.
bool Vocabulary::dependsOnOthers(const Outline::Step &step) const {
  const WrittenStep &form = system[step];
  if (step.isGuarded || form.effects.waits || form.effects.communicates)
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
void Vocabulary::findExtraBranches() {
  auto note = [&](const std::string &text, StringRef firstKey) {
    extraBranches.insert({system.keys.of(text), {text, firstKey}});
  };
  List<StepSummary> calls;
  addPlainCalls(calls, /*onlyWaiting=*/true);
  std::vector<SelectBranch> firsts;
  for (const auto &[key, call] : calls)
    firsts.push_back({call.text() + ";", key});
  for (const Outline &other : system.outlines)
    for (const Outline::Row &row : other.rows) {
      const Outline::Step &first = row.steps.front();
      if (!row.isSelectBranch || !system.isInEditedFile(other) || !dependsOnOthers(first))
        continue;
      StringRef key = first.isGuarded ? "" : system[first].key;
      if (none_of(row.steps, [&](const Outline::Step &step) { return system[step].effects.asserts; }))
        note(oneLineOf(row.text()), key);
      if (first.isSimple)
        firsts.push_back({oneLineOf(first.text), key});
    }
  for (const SelectBranch &first : firsts)
    for (StringRef rest : {"", " return;", " break;"})
      note(cat(first.text, rest), first.firstKey);
}

} // namespace tenon
