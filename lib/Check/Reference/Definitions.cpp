//===- Definitions.cpp - The symbol table of the reference interpreter ----===//

#include "Definitions.h"

#include "Steps.h"

#include "tenon/Front/Syntax/Polling.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::reference {

Instance::Instance(Definitions &file, uint32_t leaf, const ast::ComponentDefinition *component)
    : file(&file), leaf(leaf), component(component) {
  if (!component)
    return;
  localProcesses = component->locals;
  for (const ast::Statement *item : component->items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->body)
      (function->isOperation ? operations : functions)[function->name.name] = function;
}

bool Instance::defines(const ast::FunctionStatement &function) const {
  return (function.isOperation ? operations : functions).lookup(function.name.name) == &function;
}

const ast::Definition *definitionNamed(StringRef name, ArrayRef<const ast::Definition *> definitions) {
  const ast::Definition *other = nullptr;
  for (const ast::Definition *definition : definitions) {
    const auto *formula = dyn_cast<ast::FormulaDefinition>(definition);
    bool isComposition = isa<ast::CompositeDefinition>(definition);
    bool isLeaf =
        formula
            ? formula->constraint
            : isa<ast::ProcessDefinition, ast::ComponentDefinition, ast::ImportDefinition, ast::InvariantDefinition>(
                  definition);
    if (definition->name.name != name || (!isComposition && !isLeaf))
      continue;
    if (isLeaf)
      return definition;
    other = definition;
  }
  return other;
}

Definitions::Definitions(const Source &source) : source(source), globalScope(*this) {
  for (const ast::Definition *definition : source.definitions) {
    definitionsByName[definition->name.name].push_back(definition);
    positionOfDefinition.try_emplace(definition, positionOfDefinition.size());
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *select = node.as<ast::SelectStatement>())
        nonblockingCalls.insert_range(ast::nonblockingCallsOf(*select));
      return true;
    });
    if (const auto *shared = dyn_cast<ast::SharedDefinition>(definition); shared && shared->isMutex)
      for (const ast::Declarator &item : shared->declaration.items)
        mutexes.insert(item.name.name);
    if (const auto *declared = dyn_cast<ast::FunctionDefinition>(definition))
      (declared->function->isOperation ? operations : functions)[declared->name.name] = declared->function;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->isOperation)
          operations[function->name.name] = function;
  }
  for (const ast::Definition *definition : source.definitions)
    if (const auto *constant = dyn_cast<ast::ConstDefinition>(definition);
        constant && (constant->type || constant->isDirective))
      addTypedConstant(*constant);
  for (const ast::Definition *definition : source.sharedBufferedChannels)
    for (const auto *channel = cast<ast::ChannelDefinition>(definition);
         const ast::LabelElement *label : channel->names) {
      const ast::LabelPart &root = label->parts.front();
      queueChannelsByName[root.name] = {{root.name, root.range}, label->parts.drop_front(), channel};
    }
  for (const ast::Definition *definition : source.definitions)
    if (isa<ast::ChannelDefinition>(definition) && !is_contained(source.sharedBufferedChannels, definition))
      addChannels(cast<ast::ChannelDefinition>(*definition));
  for (const auto &[name, operation] : operations)
    signatures[name] = {{name.str()},
                        &Machine(globalScope).parameterRecordTypeOf(*operation),
                        Machine(globalScope).resultTypeOf(*operation)};
  addReadableBuffers();
  addSharedVariables();
  scanForSpawnsAndWaits();
}

/// Evaluates a `const` with a type, or a `#define`, by the rules of component code. If that gives no number, or bits of
/// the wrong width, the constant keeps the value that FSP's untyped evaluation gives it.
void Definitions::addTypedConstant(const ast::ConstDefinition &definition) {
  StringRef name = definition.name.name;
  Machine evaluator(globalScope);
  const Type *type = definition.type ? &evaluator.typeOf(*definition.type) : nullptr;
  if (type && type->kind == Type::Kind::Enum)
    return;
  Datum value = source.overriddenConstants.contains(name) || source.isLtsaCompatible
                    ? Datum()
                    : evaluator.evaluateStatically(*definition.value);
  bool isNumber = value.kind == Datum::Kind::Number &&
                  (value.type->kind == Type::Kind::Int || value.type->kind == Type::Kind::Real || value.type == type ||
                   (!type && value.type->kind == Type::Kind::Bits));
  if (!isNumber)
    value = Datum::ofNumberOrLabel(source.constants.at(name));
  if (value.kind != Datum::Kind::Number)
    return;
  typedConstants[name] = type == &boolType() ? Datum::ofBool(isTrue(value.number))
                                             : castUnchecked(value.number, type ? *type : *value.type);
}

const ast::Definition *Definitions::setNamed(StringRef name) const {
  if (!source.sets.contains(name))
    return nullptr;
  const ast::Definition *named = typedefNamed(name);
  return named ? named : find<ast::SetDefinition>(name);
}

const ast::Definition *Definitions::rangeNamed(StringRef name) const {
  const ast::Definition *range = find<ast::RangeDefinition>(name);
  if (range || !source.ranges.contains(name))
    return range;
  const ast::Definition *named = typedefNamed(name);
  return named ? named : find<ast::SetDefinition>(name);
}

const ast::TypedefDefinition *Definitions::typedefNamed(StringRef name) const {
  auto all = definitionsByName.find(name);
  for (const ast::Definition *definition :
       all == definitionsByName.end() ? ArrayRef<const ast::Definition *>() : all->second)
    if (const auto *named = dyn_cast<ast::TypedefDefinition>(definition); named && !named->repeatsName())
      return named;
  return nullptr;
}

bool Definitions::mayBeConstant(StringRef name) const {
  return isUpper(name.front()) || source.constants.contains(name);
}

bool Definitions::isOldCall(const ast::Expr &e) const {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  return call && call->callee.name == "old" && !function("old") && !find<ast::MacroDefinition>("old");
}

bool Definitions::isReference(const ast::Formal &formal) const {
  return formal.isReference || isBuiltinTypeName(formal.type.name.name, ast::MutexWord) ||
         isBuiltinTypeName(formal.type.name.name, ast::CondWord);
}

const ast::Identifier &Definitions::addInternalVariable(const Type &type) {
  internalVariableNames.push_back({internLabel({std::to_string(internalVariableNames.size())})->front(), {}});
  initialSharedVariables->push_back({&internalVariableNames.back(), Datum::filledWithKind(type, Datum::Kind::Number)});
  return internalVariableNames.back();
}

const ast::Expr &Definitions::lastIndexExpression(const ast::Identifier &root, ArrayRef<ast::PathStep> before,
                                                  SMRange last) {
  const ast::Expr *&position = lastIndexExpressionCache[last.Start.getPointer()];
  if (position)
    return *position;
  const ast::Expr *list = new (astAllocator) ast::NameExpr(root);
  if (!before.empty())
    list = new (astAllocator) ast::PathExpr(root.range, root, before.copy(astAllocator));
  position = new (astAllocator) ast::BinaryExpr(last, ast::BinaryOperator::Subtract, last,
                                                new (astAllocator) ast::UnaryExpr(last, ast::UnaryOperator::Size, list),
                                                new (astAllocator) ast::IntegerExpr(last, "1", 1));
  return *position;
}

static const Type &conditionTypeForMutexes(const Type &mutexes, Definitions &file) {
  return mutexes.isCompound() ? file.arrayType(conditionTypeForMutexes(mutexes.part(0), file), mutexes.size)
                              : file.conditionVariableType();
}

/// Records which components are spawned. If any code waits or notifies, also gives each mutex its own condition
/// variable.
void Definitions::scanForSpawnsAndWaits() {
  bool mayWait = false;
  for (const ast::Definition *definition : source.definitions)
    ast::walk(definition, [&](ast::Node node) {
      const auto *label = node.as<ast::LabelElement>();
      mayWait |= label && is_contained({"wait", "notify", "notifyAll"}, label->parts.back().name);
      if (label && label->form == ast::CallForm::Spawn && label->parts.front().name != definition->name.name)
        spawnedComponentNames.insert(label->parts.front().name);
      return isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition);
    });
  for (const Variable &variable : mayWait ? *initialSharedVariables : Variables())
    if (isMutex(variable.name->name))
      conditionVariableOfMutex[variable.name->name] =
          &addInternalVariable(conditionTypeForMutexes(*variable.value.type, *this));
}

/// Adds the channels of a declaration. A buffered channel gets two: `c` for writes and `c.out` for reads.
void Definitions::addChannels(const ast::ChannelDefinition &definition) {
  Machine evaluator(globalScope);
  const Type &type = evaluator.typeOf(definition.type);
  for (const ast::LabelElement *label : definition.names)
    for (const LabelWords &name : PlainScope(*this, definition).labelsOf(*label)) {
      auto add = [&](const LabelWords &end) {
        return &(channels[end] = {end, &type, nullptr, &definition, label->range, channels.size()});
      };
      Channel *input = add(name);
      if (definition.isShared)
        sharedChannels[name] = input;
      if (!definition.capacity)
        continue;
      Channel *output = add(concatLabels(name, {input->escapedWord("out")}));
      input->inputEnd = output->inputEnd = input;
      input->outputEnd = output->outputEnd = output;
    }
}

/// Returns the names `c` for which a component or function has `c.length` or `c.item`.
static StringSet<> inspectedBufferNames(ArrayRef<const ast::Definition *> definitions) {
  StringSet<> names;
  for (const ast::Definition *definition : definitions)
    ast::walk(definition, [&](ast::Node node) {
      if (const auto *path = node.as<ast::PathExpr>())
        for (const ast::PathStep &step : path->steps)
          if (step.name.name == "length" || step.name.name == "item")
            names.insert(path->root.name);
      return isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition);
    });
  return names;
}

/// Registers the buffered channels that are not `shared`, but whose contents are read, as in `c.length`. To a thread,
/// the buffers of an indexed channel look like one array.
void Definitions::addReadableBuffers() {
  StringSet<> names = inspectedBufferNames(source.definitions);
  auto isIndex = [&](const ast::LabelPart &part) {
    std::vector<Datum> values = part.index.low ? Machine(globalScope).valuesOf(part.index) : std::vector<Datum>();
    return !values.empty() && all_of(values, [](const Datum &value) {
      return value.kind == Datum::Kind::Number && value.number.numerator >= 0 && value.number.numerator < UINT16_MAX;
    });
  };
  for (const auto &[name, channel] : channels) {
    if (channel.inputEnd != &channel || !names.contains(name.front()))
      continue;
    for (const ast::LabelElement *label : channel.definition->names)
      if (const ast::LabelPart &root = label->parts.front();
          label->range.Start == channel.range.Start && all_of(label->parts.drop_front(), isIndex))
        queueChannelsByName
            .try_emplace(root.name,
                         SharedChannel{{root.name, root.range}, label->parts.drop_front(), channel.definition})
            .first->second.unsharedBuffers.push_back(&channel);
  }
}

/// Creates the system's shared variables. A variable without an initializer can start with any value.
void Definitions::addSharedVariables() {
  initialSharedVariables = std::make_shared<Variables>();
  for (const ast::Definition *definition : source.definitions)
    if (const auto *declared = dyn_cast<ast::SharedDefinition>(definition))
      for (const ast::Declarator &item : declared->declaration.items) {
        Variable &variable = initialSharedVariables->emplace_back(
            Machine(globalScope).makeInitialVariable(declared->declaration.type, item));
        if (declared->isMutex || isBuiltinTypeName(declared->declaration.type.name.name,
                                                   ast::CondWord)) // Nobody holds or waits for it at first.
          variable.value = Datum::filledWithKind(*variable.value.type, Datum::Kind::Number);
      }
  for (const SharedChannel &channel : make_second_range(queueChannelsByName))
    initialSharedVariables->push_back(Machine(globalScope).makeInitialVariable(channel));
}

const Channel *Definitions::channel(const LabelWords &name) const {
  auto found = channels.find(name);
  return found == channels.end() ? nullptr : &found->second;
}

bool Definitions::clearsUndeclaredChannel(LabelWordsRef action, bool mayHaveComputedWords) {
  if (action.empty() || channel(action.drop_back()))
    return false;
  auto isNumber = [](const std::string &word) { return Datum::ofNumberOrLabel(word).kind == Datum::Kind::Number; };
  bool isUnclear = false;
  for (const Channel &bufferedChannel : make_second_range(channels)) {
    LabelWordsRef declared = bufferedChannel.inputEnd ? LabelWordsRef(*clearLabelOf(bufferedChannel)) : LabelWordsRef();
    if (declared.size() != action.size() || declared.back() != action.back())
      continue;
    bool differsInWords = false, differsInKind = false;
    for (auto [word, written] : zip(declared, action)) {
      differsInKind |= isNumber(word) != isNumber(written);
      differsInWords |= word != written && !isNumber(word);
    }
    if (!differsInKind && !differsInWords)
      return true;
    isUnclear |= !differsInKind && mayHaveComputedWords;
  }
  if (isUnclear)
    giveUp("it is unclear whether a word is a wrong index of a channel");
  return false;
}

std::vector<Datum> Definitions::channelIndices() const {
  std::vector<Datum> numbers;
  StringSet<> known;
  for (const LabelWords &name : make_first_range(channels))
    for (const std::string &word : name)
      if (Datum index = Datum::ofNumberOrLabel(word); index.kind == Datum::Kind::Number && known.insert(word).second)
        numbers.push_back(index);
  return numbers;
}

const ast::Definition *Definitions::findCompositionOperand(StringRef name) {
  const ast::Definition *named = definitionNamed(name, definitionsByName.lookup(name));
  if (!named)
    giveUp("a process is not defined");
  return named;
}

Process Definitions::translate(const ast::Definition &definition, ArrayRef<LabelWords> arguments,
                               const MessagesByChannel &named) {
  if (std::optional<Process> process = source.translate(definition, arguments, named))
    return std::move(*process);
  giveUp("a process has no transition system");
  return {{}, {Process::StateInfo()}};
}

void Definitions::giveUp(StringRef reason) {
  if (giveUpReason.empty())
    giveUpReason = reason;
}

bool Definitions::canContinue(size_t size) {
  if (size > tuning::MaxInterpretedDefinitionSize || nestingDepth > tuning::MaxInterpretedNesting)
    giveUp("a definition is too large to be written out");
  if (source.budget && ++budgetPollCount % tuning::InterpreterBudgetPollInterval == 0)
    if (Budget::Limit limit = source.budget->exceeded(); limit != Budget::Limit::None)
      giveUp(source.budget->describe(limit));
  return giveUpReason.empty();
}

Error Definitions::takeGiveUpError() {
  return giveUpReason.empty() ? Error::success() : problem(std::exchange(giveUpReason, {}));
}

std::vector<Datum> Definitions::membersOf(ArrayRef<LabelWords> set) {
  std::vector<StringRef> names;
  std::vector<Datum> values;
  for (const LabelWords &label : set)
    if (values.emplace_back(Datum::ofNumberOrLabel(label)).label.size() == 1)
      names.emplace_back(label.front());
  if (names.size() != values.size())
    return values;
  const Type &type = enumType(std::move(names));
  for (auto [position, value] : enumerate(values))
    value = Datum::ofNumber(Integer(static_cast<int64_t>(position)), type);
  return values;
}

bool Definitions::TypeOrder::operator()(const Type &a, const Type &b) const {
  return std::tie(a.kind, a.size, a.bounds, a.memberNames, a.parts, a.setElementType, a.shape, a.partsOfUnionTag,
                  a.indexType, a.sparseEnumValues, a.libraryTypeName) <
         std::tie(b.kind, b.size, b.bounds, b.memberNames, b.parts, b.setElementType, b.shape, b.partsOfUnionTag,
                  b.indexType, b.sparseEnumValues, b.libraryTypeName);
}

const Type &Definitions::rangeType(const Integer &low, const Integer &high) {
  return intern({Type::Kind::Int, std::pair(low, high)});
}

/// For an `enum` whose numbers have gaps, the type also lists the members, since `any` and indices take only those.
const Type &Definitions::rangeType(StringRef name) {
  if (const ast::TypedefDefinition *named = typedefNamed(name))
    return Machine(globalScope).typeOf(*named->type);
  auto [low, high] = source.ranges.at(name);
  Type range{Type::Kind::Int, std::pair(Integer(low), Integer(high))};
  std::set<Integer> numbers;
  if (const auto *enumeration = dyn_cast<ast::SetDefinition>(rangeNamed(name)))
    for (const ast::LabelElement *member : enumeration->value->elements)
      numbers.insert(Datum::ofNumberOrLabel(source.constants.at(member->parts.front().name)).number.numerator);
  if (std::ssize(numbers) <= int64_t(high) - low)
    append_range(range.sparseEnumValues, numbers);
  return intern(std::move(range));
}

const Type &Definitions::bitsType(uint32_t width) {
  return intern({Type::Kind::Bits, std::pair(Integer(0), powerOfTwo(width) - 1), width});
}

const Type &Definitions::arrayType(const Type &element, uint32_t length) {
  return intern({Type::Kind::Array, std::nullopt, length, {}, {&element}});
}

const Type &Definitions::optionType(const Type &value) {
  return intern({.kind = Type::Kind::Record,
                 .memberNames = {"some", "value"},
                 .parts = {&boolType(), &value},
                 .shape = Type::Shape::Option});
}

const Type &Definitions::sequenceType(Type::Shape shape, const Type &element, uint32_t capacity) {
  if (capacity == 0)
    return intern({.kind = Type::Kind::Array, .parts = {&element}, .shape = shape});
  return intern({.kind = Type::Kind::Record,
                 .size = capacity,
                 .memberNames = {"length", "item"},
                 .parts = {&rangeType(Integer(0), Integer(capacity)), &arrayType(element, capacity)},
                 .shape = shape});
}

const Type &Definitions::setType(const Type &member) {
  std::vector<Datum> &all = valuesOfSetElementType[&member];
  for (uint32_t i = 0, count = all.empty() ? Domain(member).size() : 0; i < count; ++i)
    all.push_back(Domain(member)[i]);
  return intern({Type::Kind::Array, std::nullopt, static_cast<uint32_t>(all.size()), {}, {&boolType()}, &member});
}

const Type &Definitions::enumType(std::vector<StringRef> names) {
  std::pair bounds(Integer(0), Integer(std::ssize(names) - 1));
  return intern({Type::Kind::Enum, bounds, 0, std::move(names)});
}

} // namespace tenon::reference
