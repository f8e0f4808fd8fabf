//===- Names.cpp - Variables and types ------------------------------------===//
//
// Rules for types:
// - A `typedef` makes no new type, and FSP can use one that names a range or an enumeration.
// - `int a[2][3] = {1, 2, 3};` sets each row. An array indexed by an `enum` with gaps has elements for the gaps too.
// - `set Kind = {data, ack}` is an enumeration whose members compare by position. As an index, `{data, ack}` is a set
// of
//   labels.
//
// Rules for variables:
// - After a restart, a variable of an inner block that has no initializer has the value nearest to zero.
// - The names in a function are resolved where it is defined. A function within a component sees the top-level
// variables
//   that are declared before the call. A function that only goals call can read the variables of components.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

//===----------------------------------------------------------------------===//
// Scopes
//===----------------------------------------------------------------------===//

/// Returns a machine without frames that sees the same names as this one.
Machine Machine::makeNestedEvaluator() const {
  Machine own(*instance, {}, sharedVariables);
  own.enclosingMachine = this;
  return own;
}

static const Variable *findLastVariableNamed(ArrayRef<Variable> variables, StringRef name) {
  for (const Variable &variable : reverse(variables))
    if (variable.name->name == name)
      return &variable;
  return nullptr;
}

/// Whether a constant, range or set is visible at a location. It must precede the definition that contains the
/// location, or the current component.
bool Machine::isDefinedAt(const ast::Definition *sought, SMLoc place) const {
  if (!sought)
    return false;
  bool isPastPlace = false, isPastComponent = !instance->component;
  for (const ast::Definition *definition : file().source.definitions) {
    if (definition == sought)
      break;
    // A function that a goal's condition calls may also use definitions that follow the function but precede the
    // condition.
    isPastPlace |= definition->range.Start.getPointer() <= place.getPointer() &&
                   place.getPointer() < definition->range.End.getPointer() &&
                   (instance->component || !isa<ast::FunctionDefinition>(definition));
    isPastComponent |= definition == instance->component;
  }
  return !isPastPlace || !isPastComponent;
}

/// Returns the innermost variable, parameter or index of this name, or null. Shared variables are not searched. A
/// function does not see its caller's blocks, and a top-level function sees none of its caller's variables.
const Variable *Machine::findVariable(StringRef name, Frame::Visibility visibility) const {
  for (const Frame &frame : reverse(thread.frames)) {
    if (visibility != Frame::Visibility::All)
      break;
    if (const Variable *local = findLastVariableNamed(frame.locals, name))
      return local;
    visibility = frame.visibility;
    // A top-level function sees a parameter of the calling component only if no constant has that name.
    if (const auto *function = visibility == Frame::Visibility::File ? frame.as<ast::FunctionStatement>() : nullptr;
        function && instance->component &&
        !isDefinedAt(file().find<ast::ConstDefinition>(name), function->name.range.Start))
      return any_of(instance->component->parameters,
                    [&](const ast::Parameter &one) { return one.variable && one.name.name == name; })
                 ? nullptr
                 : findLastVariableNamed(instance->parameters, name);
  }
  if (visibility == Frame::Visibility::File)
    return nullptr;
  if (enclosingMachine)
    return enclosingMachine->findVariable(name, visibility);
  const Variable *own = findLastVariableNamed(ArrayRef(thread.variables).take_front(visibleVariableCount()), name);
  return own ? own : findLastVariableNamed(instance->parameters, name);
}

/// Returns how many of the component's top-level variables are in scope. Until its declaration has run, a variable does
/// not hide a shared variable of the same name. Operations see all top-level variables.
uint32_t Machine::visibleVariableCount() const {
  if (enclosingMachine)
    return enclosingMachine->visibleVariableCount();
  return isInOperation ? static_cast<uint32_t>(thread.variables.size()) : thread.declaredCount;
}

bool Machine::isShared(const ast::Identifier &root) const {
  const Variable *own = findVariable(root.name);
  return !componentVariables &&
         (!own || (own->referenceTarget && own->referenceTarget->address.leaf == VariableAddress::SharedLeaf));
}

std::optional<Variable> Machine::asConstant(const ast::Declaration &declaration, const ast::Declarator &item) const {
  const Type *type = declaration.isConst ? &typeOf(declaration.type, item.sizes) : nullptr;
  // An initializer that reads the variable of a `choose` takes a step, so it does not count as constant.
  std::optional<Datum> value = type && !type->isCompound() && !mentionsChooseVariable(*item.initial)
                                   ? constantValueOf(*item.initial, type)
                                   : std::nullopt;
  value = value ? convert(*value, *type) : std::nullopt;
  return value ? std::optional(Variable{&item.name, *value, Variable::Lifetime::Constant}) : std::nullopt;
}

/// Returns the shared variable of this name, or null. For a goal's condition, this omits the buffers of channels that
/// are not `shared`, since a condition refers to those by their prefixed names in the system.
const Variable *Machine::findShared(StringRef name) const {
  return sharedVariables && (instance->component || !file().isReadableBuffer(name))
             ? findLastVariableNamed(*sharedVariables, name)
             : nullptr;
}

/// The variables of a component's outermost block exist from the start. One with a constant initializer starts with
/// that value. One with another initializer has the value nearest to zero until its declaration runs.
Variable Machine::makeInitialVariable(const ast::TypeName &type, const ast::Declarator &item) const {
  const Type &declared = typeOf(type, item.sizes);
  std::optional<Datum> value;
  if (item.initial && instance->component && !instance->component->isAutomaton)
    value = constantValueOf(*item.initial, &initializerType(*item.initial, declared));
  else if (item.initial) // No step will ever run this initializer, so evaluate it now.
    value = evaluateStatically(*item.initial, &initializerType(*item.initial, declared));
  if (value)
    value = convert(*value, declared);
  // A shared variable of a library type, such as `Semaphore`, starts at zero if it has no initializer.
  if (!item.initial && !instance->component && !declared.innermostElement().libraryTypeName.empty())
    value = Datum::filledWithKind(declared, Datum::Kind::Number);
  return {&item.name,
          value ? std::move(*value)
                : Datum::filledWithKind(declared, item.initial || &declared.innermostElement() == &file().threadType()
                                                      ? Datum::Kind::Number
                                                      : Datum::Kind::Unset)};
}

//===----------------------------------------------------------------------===//
// Places
//===----------------------------------------------------------------------===//

/// Converts the target of an assignment, which the parser reads as a label, to an access path.
Machine::AccessPath Machine::pathOf(const ast::LabelElement &place) {
  AccessPath steps;
  for (const ast::LabelPart &part : place.parts.drop_front())
    steps.push_back({part.range, {part.name, part.range}, part.index.low});
  return steps;
}

/// Evaluates the indices of an access path into `frame.values`, from position `first` on. Returns true if all are
/// there. Otherwise pushes a frame for the next index, and returns false.
bool Machine::evaluateIndices(Frame &frame, ArrayRef<ast::PathStep> steps, size_t first) {
  for (const ast::PathStep &step : steps)
    if (step.index && first++ == frame.values.size()) {
      evaluate(*step.index);
      return false;
    }
  return true;
}

/// Returns the type at the end of an access path, or null if the type has no such part.
static const Type *typeAtEndOfPath(ArrayRef<ast::PathStep> steps, const Type *type) {
  for (const ast::PathStep &step : steps)
    type = typeOfPathStep(type, step);
  return type;
}

/// Finds the variable at the beginning of an access path, and removes from `steps` and `indices` the part that names
/// it. In a property, that part can be long: `c[1].pw` is the variable `pw` of the component `c[1]:Client`.
Machine::Lvalue Machine::locateRootVariable(const ast::Identifier &root, ArrayRef<ast::PathStep> &steps,
                                            ArrayRef<Datum> &indices) const {
  auto placeOf = [](const Variable *variable, uint32_t leaf) {
    return Lvalue{const_cast<Variable *>(variable), {leaf, variable->name, variable->value.type}, variable->value.type};
  };
  const Variable *own = findVariable(root.name);
  if (own &&
      own->lifetime ==
          Variable::Lifetime::FspParameterOrIndex) // An FSP index hides a variable only as a plain name, not in a path.
    own = findVariable(root.name, Frame::Visibility::Component);
  if (const ReferenceTarget *referent = own ? own->referenceTarget.get() : nullptr)
    return {const_cast<Variable *>(variableAt(referent->address)), referent->address, own->value.type, referent->exists,
            referent->isInContainer && !hasFailed};
  if (own && (!own->isConstant() || own->value.kind == Datum::Kind::Parts))
    return placeOf(own, instance->leaf);
  // If a shared record and a component's prefix have the same name, the record's members take precedence.
  const Variable *variable = findShared(root.name);
  if (variable && typeAtEndOfPath(steps, variable->value.type))
    return placeOf(variable, VariableAddress::SharedLeaf);
  LabelWords key{root.name.str()};
  ArrayRef<Datum> left = indices;
  for (size_t i = 0; componentVariables && i < steps.size(); ++i) {
    if (steps[i].index) {
      append_range(key, std::exchange(left, left.drop_front()).front().labelWords());
    } else if (auto other = componentVariables->find(key, steps[i].name.name)) {
      steps = steps.drop_front(i + 1);
      indices = left;
      return placeOf(other->first, other->second);
    } else {
      key.push_back(steps[i].name.name.str());
    }
  }
  return {};
}

/// Whether the part at `path` currently exists: it is not beyond a list's length, inside `none`, or under another union
/// tag.
static bool partExists(const Datum &value, ArrayRef<uint32_t> path) {
  if (path.empty() || value.containsKind(Datum::Kind::Undefined))
    return true;
  const Type &type = *value.type;
  bool isThere = type.isSequence() ? path[1] < tagOrLengthOf(value)
                 : type.shape == Type::Shape::Union
                     ? is_contained(type.partsOfUnionTag[tagOrLengthOf(value)], path.front())
                     : !isNone(value);
  return isThere && partExists(value.parts[path.front()], path.drop_front());
}

/// Resolves an access path to an lvalue. The step fails if an index is outside its array.
Machine::Lvalue Machine::locate(const ast::Identifier &root, ArrayRef<ast::PathStep> steps, ArrayRef<Datum> indices) {
  Lvalue place = locateRootVariable(root, steps, indices);
  assert((place.variable || componentVariables) && "Sema has resolved all names");
  if (!place.variable)
    return place;
  if (place.exists && !ignoresValues && !isBindingReference) // Check that the target of a reference still exists.
    place.exists = partExists(place.variable->value, place.address.path);
  if (!place.exists)
    fail();
  ArrayRef<ast::LabelPart> declared; // The indices of a shared channel need not begin at 0.
  if (auto channel = file().queueChannelsByName.find(root.name);
      channel != file().queueChannelsByName.end() && place.address.leaf == VariableAddress::SharedLeaf)
    declared = channel->second.indices;
  // For a channel that is not `shared`, fetch the buffer's contents first, since they decide which elements
  // exist.
  Variable *variable = place.variable;
  std::optional<Variable> looked;
  if (place.address.leaf == VariableAddress::SharedLeaf && instance && instance->readBuffers &&
      file().isReadableBuffer(place.address.name->name)) {
    place.variable = &looked.emplace(*variable);
    instance->readBuffers(place.address.name->name, looked->value);
  }
  for (const ast::PathStep &step : steps) {
    Datum index = step.index ? std::exchange(indices, indices.drop_front()).front() : Datum();
    if (size_t depth = place.address.path.size(); depth < declared.size() && index.kind == Datum::Kind::Number &&
                                                  none_of(Machine(file().globalScope).valuesOf(declared[depth]),
                                                          [&](const Datum &one) { return one.number == index.number; }))
      index = Datum::ofInt(-1);
    selectPart(place, step, index);
  }
  if (place.exists && !ignoresValues && !isBindingReference && isBeyondQueueLength(place)) {
    fail();
    place.exists = false;
  }
  place.variable = variable;
  return place;
}

static Datum &partAt(Datum &whole, ArrayRef<uint32_t> path) {
  return path.empty() ? whole : partAt(whole.parts[path.front()], path.drop_front());
}

/// Reads an lvalue. If it is still uninitialized, sets StepPaths::addressToInitialize and returns nullopt.
std::optional<Datum> Machine::load(const Lvalue &place) {
  recordAccess(place, /*isWrite=*/false);
  if (place.address.leaf == VariableAddress::SharedLeaf) {
    foundPaths->usesShared = true;
    hasReadShared = hasReadShared || !isWithinRemainderByOne();
  }
  if (!place.exists || (ignoresValues && !place.variable->isConstant()))
    return Datum::filledWithKind(*place.type, Datum::Kind::Undefined);
  if (place.address.leaf == VariableAddress::SharedLeaf && instance->readBuffers &&
      file().isReadableBuffer(place.address.name->name)) {
    Datum queues = place.variable->value;
    instance->readBuffers(place.address.name->name, queues);
    return partAt(queues, place.address.path);
  }
  const Datum *value = &partAt(place.variable->value, place.address.path);
  if (!value->containsKind(Datum::Kind::Unset))
    return *value;
  VariableAddress &address = foundPaths->addressToInitialize.emplace(place.address);
  while (value->kind == Datum::Kind::Parts) {
    auto part = find_if(value->parts, [](const Datum &one) { return one.containsKind(Datum::Kind::Unset); });
    address.path.push_back(part - value->parts.begin());
    value = &*part;
  }
  status = Status::Blocked;
  return std::nullopt;
}

/// Writes a value to an lvalue. The step fails if the value is outside the lvalue's range.
void Machine::store(const Lvalue &place, const Datum &value) {
  bool hadFailed = failsUnlessCut;
  Datum stored = convertOrFail(value, *place.type);
  if (failsUnlessCut && mayLeaveRangeInStep(place))
    failsUnlessCut = hadFailed;
  if (!place.variable || ignoresValues)
    return;
  recordAccess(place, /*isWrite=*/true);
  Variable *variable = place.variable;
  if (place.address.leaf == VariableAddress::SharedLeaf) {
    size_t number = findShared(place.address.name->name) - sharedVariables->data();
    sharedVariables = std::make_shared<Variables>(*sharedVariables);
    variable = &(*sharedVariables)[number];
    hasWrittenShared = foundPaths->usesShared = true;
  }
  // If the place does not exist, the step has already failed, and the whole variable becomes undefined.
  if (place.exists)
    partAt(variable->value, place.address.path) = std::move(stored);
  else
    variable->value = Datum::filledWithKind(*variable->value.type, Datum::Kind::Undefined);
}

Datum Machine::convertOrFail(const Datum &value, const Type &type) {
  std::optional<Datum> converted = convert(value, type);
  return converted             ? std::move(*converted)
         : defersRangeChecks() ? convertWithOverflow(value, type)
                               : *convert(fail(), type);
}

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

const Type &Machine::typeOf(const ast::TypeName &name, ArrayRef<const ast::Expr *> sizes) const {
  using Kind = ast::TypeName::Kind;
  auto number = [&](const ast::Expr *e) { return evaluateStatically(*e).number.numerator; };
  auto size = [&](const ast::Expr *e) { return static_cast<uint32_t>(static_cast<int64_t>(number(e))); };
  const Type *type = name.kind == Kind::Real    ? &realType()
                     : name.kind == Kind::Bool  ? &boolType()
                     : name.kind == Kind::Bits  ? &file().bitsType(size(name.width))
                     : name.kind == Kind::Range ? &file().rangeType(number(name.low), number(name.high))
                     : name.capacity
                         ? &file().sequenceType(name.kind == Kind::List ? Type::Shape::List : Type::Shape::SortedSet,
                                                typeOf(*name.member), size(name.capacity))
                     : name.kind == Kind::Set   ? &file().setType(typeOf(*name.member))
                     : name.kind == Kind::Named ? &namedType(name.name.name)
                                                : &intType();
  if (name.isOptional)
    type = &file().optionType(*type);
  for (ArrayRef<const ast::Expr *> dimensions : {name.sizes, sizes})
    for (const ast::Expr *length : reverse(dimensions)) {
      const auto *word = dyn_cast<ast::NameExpr>(length);
      const Type *index = word ? rangeOrEnumTypeNamed({word->name, word->range}) : nullptr;
      type = &file().intern({.kind = Type::Kind::Array,
                             .size = index ? Domain(*index).size() : size(length),
                             .parts = {type},
                             .indexType = index});
    }
  return *type;
}

const Type *Machine::rangeOrEnumTypeNamed(const ast::Identifier &name) const {
  const Source &source = file().source;
  if (source.constants.contains(name.name) || findVariable(name.name))
    return nullptr;
  if (source.ranges.contains(name.name))
    return &namedType(name.name);
  std::vector<Datum> members =
      source.sets.contains(name.name) ? file().membersOf(source.sets.at(name.name)) : std::vector<Datum>();
  return !members.empty() && members.front().type && members.front().type->bounds ? members.front().type : nullptr;
}

/// Whether an expression such as `s | t == u` has sets as operands. It is then read as `(s | t) == u`, because on sets,
/// `|` and `&` have higher precedence than comparisons.
bool Machine::parsesAsSetComparison(const ast::BinaryExpr &e) const {
  return e.overSets && (isa<ast::ListExpr>(e.besideComparison()) || isContainer(typeOf(e.besideComparison())));
}

/// Returns the type with this name: a built-in type, a `typedef`, a range, a record, or an enumeration (a set of plain
/// names).
const Type &Machine::namedType(StringRef name) const {
  for (StringRef word : {ast::ThreadWord, ast::MutexWord, ast::CondWord})
    if (file().isBuiltinTypeName(name, word))
      return word == ast::ThreadWord ? file().threadType()
             : word == ast::CondWord ? file().conditionVariableType()
                                     : boolType();
  if (const ast::TypedefDefinition *named = file().typedefNamed(name))
    return Machine(file().globalScope).typeOf(*named->type, named->sizes);
  const Source &source = file().source;
  if (source.ranges.contains(name))
    return file().rangeType(name);
  const auto *definition = file().find<ast::StructDefinition>(name);
  if (!definition)
    return *file().membersOf(source.sets.at(name)).front().type;
  Type record{.kind = Type::Kind::Record,
              .libraryTypeName = source.libraryDefinitionNames.contains("struct " + name.str()) ? name : ""};
  // Members of a union with the same name and type share one part.
  auto add = [&](ArrayRef<ast::Declaration> members) {
    std::vector<uint32_t> positions;
    for (const ast::Declaration &declaration : members)
      for (const ast::Declarator &item : declaration.items) {
        const Type *type = &Machine(file().globalScope).typeOf(declaration.type, item.sizes);
        uint32_t &at = positions.emplace_back(0);
        while (at < record.parts.size() && (record.memberNames[at] != item.name.name || record.parts[at] != type))
          ++at;
        record.memberNames.resize(std::max<size_t>(at + 1, record.memberNames.size()), item.name.name);
        record.parts.resize(record.memberNames.size(), type);
      }
    return positions;
  };
  std::vector<StringRef> tags;
  for (const ast::StructDefinition::Alternative &one : definition->alternatives)
    tags.push_back(one.tag.name);
  if (tags.empty())
    add(definition->members);
  else
    record = {.kind = Type::Kind::Record,
              .memberNames = {""},
              .parts = {&file().enumType(tags)},
              .shape = Type::Shape::Union};
  for (const ast::StructDefinition::Alternative &one : definition->alternatives)
    record.partsOfUnionTag.push_back(add(one.members));
  return file().intern(std::move(record));
}

/// Returns a machine that sees the names that are in scope in a function's signature.
Machine Machine::signatureScopeOf(const ast::FunctionStatement &function) const {
  Machine scope(function.isOperation ? file().globalScope : *instance);
  scope.push(&function).visibility =
      instance->defines(function) ? Frame::Visibility::Component : Frame::Visibility::File;
  return scope;
}

const Type &Machine::parameterRecordTypeOf(const ast::FunctionStatement &function) const {
  Machine scope = signatureScopeOf(function);
  Type parameters{Type::Kind::Record};
  for (const ast::Formal &formal : function.formals)
    parameters.parts.push_back(&scope.typeOf(formal.type));
  return file().intern(std::move(parameters));
}

const Type *Machine::resultTypeOf(const ast::FunctionStatement &function) const {
  Machine scope = signatureScopeOf(function);
  return function.result.kind == ast::TypeName::Kind::Void ? nullptr : &scope.typeOf(function.result);
}

/// Returns the type of an expression. Null for a label or a list in braces, which have no type by themselves.
const Type *Machine::typeOf(const ast::Expr &e) const {
  using Op = ast::BinaryOperator;
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    const Variable *own = findVariable(name->name), *variable = own ? own : findShared(name->name);
    return variable && variable->lifetime != Variable::Lifetime::FspParameterOrIndex ? variable->value.type
                                                                                     : evaluateStatically(e).type;
  }
  if (const auto *path = dyn_cast<ast::PathExpr>(&e))
    return typeOf(path->root, path->steps);
  if (const auto *part = dyn_cast<ast::PartExpr>(&e))
    return typeAtEndOfPath(part->steps, typeOf(*part->whole));
  if (const auto *value = dyn_cast<ast::ContainerExpr>(&e))
    return value->form == ast::ContainerExpr::Form::Is      ? &boolType()
           : value->form == ast::ContainerExpr::Form::Slice ? stripOption(typeOf(*value->operands.front()))
                                                            : unionTypeWithTag(value->tag.name, nullptr);
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return typeOf(*paren->inner);
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e))
    return unary->op == ast::UnaryOperator::Not    ? &boolType()
           : unary->op == ast::UnaryOperator::Size ? &intType()
                                                   : typeOf(*unary->operand);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&e); both && both->op >= Op::Add && both->op <= Op::Remainder)
    return commonType(promotedType(typeOf(*both->lhs)), promotedType(typeOf(*both->rhs)));
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&e))
    return both->op == Op::Or || both->op == Op::And || both->op == Op::In || parsesAsSetComparison(*both) ||
                   (both->op >= Op::Equal && both->op <= Op::GreaterEqual)
               ? &boolType()
           : isShiftOrPower(both->op) ? commonType(&intType(), typeOf(*both->lhs))
                                      : commonType(typeOf(*both->lhs), typeOf(*both->rhs));
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e))
    return commonType(typeOf(*choice->whenTrue), typeOf(*choice->whenFalse));
  if (const auto *called = dyn_cast<ast::CallExpr>(&e)) {
    if (file().find<ast::MacroDefinition>(called->callee.name))
      return nullptr;
    if (oldComponentVariables && file().isOldCall(e))
      return typeOf(*called->arguments.front());
    if (called->width)
      return &file().bitsType(
          static_cast<uint32_t>(static_cast<int64_t>(evaluateStatically(*called->width).number.numerator)));
    if (!called->label)
      return called->callee.name == "real" ? &realType() : &intType();
    if (Builtin builtin = resolveBuiltin(*called->label); builtin != Builtin::None)
      return resultTypeOf(builtin, *called);
    const ast::FunctionStatement *function = resolveFunction(*called->label);
    return resultTypeOf(function ? *function : *file().operation(called->callee.name));
  }
  if (const auto *all = dyn_cast<ast::QuantifierExpr>(&e); all && all->word >= ast::QuantifierExpr::Word::Set)
    return all->word == ast::QuantifierExpr::Word::First
               ? typeOfQuantifierBody(*all)
               : &file().sequenceType(Type::Shape::SortedSet, *typeOfQuantifierBody(*all), 0);
  if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e)) {
    const Type *extreme =
        quantifier->word >= ast::QuantifierExpr::Word::Min ? typeOfQuantifierBody(*quantifier) : &intType();
    return !quantifier->isAggregate() ? &boolType() : extreme->kind == Type::Kind::Int ? &intType() : extreme;
  }
  return isa<ast::DecimalExpr>(e) ? &realType() : isa<ast::IntegerExpr, ast::SetSizeExpr>(e) ? &intType() : nullptr;
}

const Type *Machine::typeOf(const ast::Identifier &root, ArrayRef<ast::PathStep> steps) const {
  // Array indices do not affect the type. A variable index in a component's name matches any instance.
  std::vector<Datum> values;
  for (const ast::PathStep &step : steps)
    if (step.index)
      values.push_back(componentVariables ? constantValueOf(*step.index).value_or(Datum::ofLabel("")) : Datum());
  ArrayRef<Datum> indices = values;
  const Type *type = locateRootVariable(root, steps, indices).type;
  return typeAtEndOfPath(steps, type);
}

} // namespace tenon::reference
