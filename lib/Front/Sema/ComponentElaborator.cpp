//===- ComponentElaborator.cpp - Components: declarations and actions -----===//

#include "ComponentElaborator.h"

#include "SystemFlattener.h"
#include "UnsetLocals.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

void ComponentElaborator::run() {
  component.isAutomaton = definition.isAutomaton;
  declareFunctions();
  reserveNames();
  if (definition.isAutomaton) {
    for (const ast::Statement *item : definition.items) {
      if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
        for (const ast::Declarator &declarator : declare->declaration.items)
          declareGlobal(declare->declaration, declarator);
      else if (!isa<ast::FunctionStatement>(item))
        diagnostics.error(item->range, "only declarations and functions can stand here: what '" + definition.name.name +
                                           "' does is said behind the `=`");
    }
    takeStates();
  } else {
    Flow body = block(definition.items, definition.braces, /*isOutermost=*/true);
    component.body = std::move(body.statement);
  }
  for (const ast::Statement *item : definition.items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item))
      function->isOperation ? offer(*function) : checkFunction(*function);
  for (const ast::FunctionStatement *function : borrowed.takeVector())
    if (analyzer.checkedFunctions.insert({&definition, function}).second)
      checkFunction(*function);
  if (definition.crash.isValid()) {
    extend(definition.crash);
    component.crash.emplace().range = definition.crash;
    component.crash->labels = {analyzer.model->labels->intern(definition.restarts ? "restart" : "crash")};
    checkLabel(component.crash->labels.front(), {definition.crash, {}});
  }
  if (definition.restarts && !diagnostics.hasErrors())
    addRestart();
  for (uint32_t position = 1; joinsAllShared && position < component.shared.size(); ++position)
    component.sharedTogether.emplace_back(0, position);
  finishAlphabet();
  // A variable of the component itself is meant to start with any value.
  for (const Symbol &symbol : symbols)
    llvm::erase(uninitialized, symbol.range.Start);
  if (!diagnostics.hasErrors())
    warnOfUnsetLocals(component, uninitialized, diagnostics);
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

const ComponentElaborator::Symbol *ComponentElaborator::findSymbol(StringRef name) const {
  if (!symbolNames.contains(name))
    return nullptr;
  for (const Symbol &symbol : reverse(symbols))
    if (symbol.name == name)
      return &symbol;
  return nullptr;
}

std::optional<ComponentElaborator::Symbol> ComponentElaborator::findVariable(const ast::Identifier &name) {
  if (const Symbol *own = findSymbol(name.name))
    return *own;
  if (!isShared(name.name))
    return std::nullopt;
  const SharedDeclaration &declared = analyzer.shared->find(name.name)->second;
  bool isMisused = declared.isMutex && name.range.Start != lockName;
  if (isMisused)
    refuseMutex(name.name, name.range, "a component cannot read or assign it");
  if (isMisused || declared.variables.empty())
    return Symbol{name.name, declared.range, 0, nullptr, {}, false, /*isBroken=*/true};
  auto position = static_cast<uint32_t>(
      find_if(component.shared, [&](const VariableModel &known) { return declaredNameOf(known) == name.name; }) -
      component.shared.begin());
  if (position == component.shared.size())
    append_range(component.shared, declared.variables);
  if (std::pair both(sharedInStep.value_or(position), position); isAtomic) {
    sharedInStep = both.first;
    if (!is_contained(component.sharedTogether, both))
      component.sharedTogether.push_back(both);
  }
  extend(name.range);
  analyzer.model->hasIdle = true;
  return Symbol{name.name, declared.range, FirstShared + position, nullptr, *declared.variables.front().declared};
}

void ComponentElaborator::addSymbol(const Symbol &symbol) {
  symbolNames.insert(symbol.name);
  symbols.push_back(symbol);
}

bool ComponentElaborator::declareSymbol(const Symbol &symbol) {
  Slot slot;
  bool good = true;
  if (analyzer.isInLibrary(symbol.range)) {
    // The library cannot know which names the user's file has.
  } else if (const Symbol *earlier = findSymbol(symbol.name)) {
    diagnostics.error(symbol.range, "'" + symbol.name + "' is declared already; choose another name")
        .note(earlier->range, "the earlier declaration, still in scope");
    good = false;
  } else if (const Scope::Variable *index = analyzer.scope.find(symbol.name, slot)) {
    diagnostics.error(symbol.range, "'" + symbol.name + "' is declared already; choose another name")
        .note(index->range, "the earlier declaration");
    good = false;
  } else if (const ast::FunctionStatement *function = innerFunction(symbol.name)) {
    diagnostics.error(symbol.range, "'" + symbol.name + "' is a function already; choose another name")
        .note(function->name.range, "it is defined here");
    good = false;
  } else if (symbol.name == "true" || symbol.name == "false") {
    diagnostics.error(symbol.range, "'" + symbol.name + "' is a value, not a name");
    good = false;
  } else if (LabelId label; analyzer.model->labels->lookup(symbol.name, label)) {
    auto channel = analyzer.channelNumbers.find(label);
    if (channel != analyzer.channelNumbers.end()) {
      diagnostics.error(symbol.range, "'" + symbol.name + "' is the name of a channel; choose another name")
          .note(analyzer.model->channels[channel->second].range, "it is declared here");
      good = false;
    }
  }
  addSymbol(symbol);
  return good;
}

void ComponentElaborator::reserveNames() {
  for (const ast::Statement *item : definition.items) {
    while (const auto *idle = dyn_cast<ast::IdleStatement>(item))
      item = idle->marked;
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
      for (const ast::Declarator &declarator : declare->declaration.items)
        reservedNames.insert(declarator.name.name);
  }
}

std::vector<VariableModel> ComponentElaborator::localVariables(StringRef name, const DataType &type, SMRange range) {
  auto isTaken = [&](StringRef candidate) {
    // A trial reading of a function takes its variables back.
    auto [number, first] = variableNamed.lookup(candidate);
    return reservedNames.contains(candidate) ||
           (number < component.variables.size() && component.variables[number].name == first);
  };
  std::string base = active.empty() ? name.str() : (active.back()->name.name + "_" + name).str();
  std::string candidate = base;
  for (unsigned i = 2; isTaken(candidate); ++i)
    candidate = base + "_" + std::to_string(i);
  std::vector<VariableModel> variables = variablesFor(candidate, type, range);
  variableNamed[candidate] = {component.variables.size(), variables.front().name};
  return variables;
}

/// A declaration in a function is read for each call, and means one variable.
DataTarget ComponentElaborator::addVariable(const void *declaration, const ast::Identifier &name,
                                            const std::optional<DataType> &declared, bool isLocal) {
  DataType type = declared.value_or(DataType());
  if (type.named || type.isCompound())
    extend(name.range);
  DataTarget place =
      isAtomic
          ? addTemporary(name.name.str(), type, name.range)
          : wholeOf(
                variableOf.try_emplace(declaration, static_cast<uint32_t>(component.variables.size())).first->second,
                type, name.range);
  if (place.variable == component.variables.size())
    for (VariableModel &variable :
         isLocal ? localVariables(name.name, type, name.range) : variablesFor(name.name.str(), type, name.range)) {
      variable.written.root = name.name;
      component.variables.emplace_back(std::move(variable)).isLocal = isLocal;
    }
  if (choices > 1 && declared && component.variable(place.variable).declared != type) {
    diagnostics.error(name.range, "the type of '" + name.name + "' cannot depend on the variable of a `choose`");
    place = addTemporary(name.name.str(), type, name.range);
  }
  declareSymbol({name.name, name.range, place.variable, nullptr, type, false, !declared});
  return place;
}

DataTarget ComponentElaborator::addTemporary(const std::string &name, const DataType &type, SMRange range) {
  DataTarget place = wholeOf(FirstTemporary + static_cast<uint32_t>(component.temporaries.size()), type, range);
  append_range(component.temporaries, variablesFor(name, type, range));
  return place;
}

std::optional<DataType> ComponentElaborator::declaredType(const ast::Declaration &declaration,
                                                          const ast::Declarator &item) {
  return analyzer.arrayOf(analyzer.resolveType(declaration.type, typer), item.sizes, typer);
}

void ComponentElaborator::declareGlobal(const ast::Declaration &declaration, const ast::Declarator &item) {
  StringRef name = item.name.name;
  std::optional<DataType> type = declaredType(declaration, item);
  noteDurable(declaration, item, /*isAtBeginning=*/true);
  DataTarget place = addVariable(&item, item.name, type, false);
  DataExprRef value = type && item.initial ? typer.initializer(*item.initial, *type, name) : nullptr;
  outermostSymbols = symbols.size();
  if (!value)
    return;
  typer.checkInitial(value, *type, item,
                     definition.isAutomaton ? "assign it in an action: `" + name + " := …`"
                                            : "assign it in a statement: `" + name + " = …;`");
  initialize(component.variables, place, value);
}

void ComponentElaborator::finishAlphabet() {
  if (definition.extension) {
    unsigned errors = diagnostics.errorCount();
    const SetPattern *set = analyzer.resolve(*definition.extension);
    std::vector<LabelId> extension;
    if (diagnostics.errorCount() == errors && analyzer.evaluator.expandSet(*set, analyzer.environment, extension))
      for (LabelId label : extension) {
        auto channel = analyzer.channelNumbers.find(label);
        if (channel == analyzer.channelNumbers.end()) {
          labels.push_back(label);
        } else {
          component.reads.push_back(channel->second);
          component.writes.push_back(channel->second);
        }
      }
  }
  auto sortUnique = [](std::vector<uint32_t> &numbers) {
    sort(numbers);
    numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
  };
  component.alphabet = labels;
  sortUnique(component.alphabet);
  sortUnique(component.reads);
  sortUnique(component.writes);
}

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

/// What declares a variable that takes values of the type.
static std::string declarationOf(StringRef name, const DataType &type) {
  std::string size = type.isArray() ? "[" + std::to_string(type.size) + "]" : "";
  return "`" + toString(type.isArray() ? type.element() : type) + " " + name.str() + size + ";`";
}

void ComponentElaborator::reportUnknownName(StringRef name, SMRange range, StringRef what, const DataType *type) {
  LabelId label;
  if (analyzer.model->labels->lookup(name, label) && analyzer.channelNumbers.contains(label)) {
    diagnostics.error(range, "'" + name + "' is a channel, not a variable")
        .note("`" + name + "?x` reads from it into a variable");
    return;
  }
  if (innerFunction(name)) {
    diagnostics.error(range, "'" + name + "' is a function: its arguments are missing");
    return;
  }
  for (const auto &set : analyzer.sets)
    if (set.second.type && set.second.type->find(name)) {
      Diagnostic &error =
          diagnostics.error(range, "'" + name + "' is a member of '" + set.getKey() + "', and " +
                                       (type ? "a variable is needed here" : "no value of that type is expected here"));
      if (type)
        error.note("`atomic { c?x; assume(x == " + name + "); }` takes only this value");
      return;
    }
  std::string meant =
      nearestName(diagnostics, name, map_range(symbols, std::mem_fn(&Symbol::name)),
                  map_range(analyzer.scope.all(), std::mem_fn(&Scope::Variable::name)), analyzer.shared->keys());
  // A name that is misspelt is mended where it stands, one that is not declared at one place.
  if (meant.empty() && !undeclared.insert(name).second)
    return;
  Diagnostic &error = diagnostics.wrongName(
      range, "no " + what + " named '" + name + "' in component '" + definition.name.name + "'", meant);
  for (const auto &other : analyzer.componentDefinitions) {
    if (other.second == &definition)
      continue;
    for (const ast::Statement *item : other.second->items)
      if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
        for (const ast::Declarator &declarator : declare->declaration.items)
          if (declarator.name.name == name) {
            error.note(declarator.name.range,
                       "this one is of component '" + other.second->name.name +
                           "'; declare it `shared`, outside of the components, if both are to use it");
            return;
          }
  }
  if (what != "array" && analyzer.isInSomeSet(name))
    error.note("a member of a set can stand only where its type is expected; to use it as an index or a number, "
               "store it in a variable of that type");
  else if (meant.empty())
    error.note("declare it: " + (what == "array" ? "`int " + name.str() + "[4];`, with its length"
                                                 : declarationOf(name, type ? *type : DataType())));
}

DataExprRef ComponentElaborator::name(const ast::Identifier &name) {
  if (std::optional<Symbol> symbol = isIndex(name.name) ? std::nullopt : findVariable(name)) {
    if (symbol->isBroken)
      return nullptr;
    if (!symbol->isValue)
      return load(wholeOf(symbol->variable, symbol->type, name.range));
    return DataTyper::placed(symbol->value, name.range);
  }
  bool found = false;
  DataExprRef constant = analyzer.constantNamed(name, found);
  if (!found)
    reportUnknownName(name.name, name.range, "variable");
  return constant;
}

/// A set of labels cannot use the variable of a quantifier, and must not take an index of that name for it.
std::optional<IndexDomain> ComponentElaborator::domain(const ast::IndexSpec &index) {
  SaveAndRestore outer(analyzer.scope);
  for (StringRef name : make_first_range(typer.quantified))
    analyzer.scope.hide(name);
  return analyzer.domainOf(index);
}

DataExprRef ComponentElaborator::path(const ast::PathExpr &path, DataTyper &) {
  std::optional<Symbol> symbol = findVariable(path.root);
  const ast::PathStep &first = path.steps.front();
  if (!symbol) {
    if (first.index) {
      reportUnknownName(path.root.name, path.root.range, "array");
    } else if (LabelId label;
               analyzer.model->labels->lookup(path.root.name, label) && analyzer.channelNumbers.contains(label)) {
      diagnostics
          .error(path.range, "a component cannot look into the channel '" + path.root.name + "'; only properties can")
          .note("a component can look into a `shared channel` that has a buffer");
    } else if (path.root.name == definition.name.name) {
      diagnostics.error(path.range, "a component writes its own variables without its name: `" + first.name.name + "`");
    } else {
      diagnostics
          .error(path.range, "component '" + definition.name.name + "' cannot use a variable of another component")
          .note("declare it `shared`, outside of the components, or send the value over a channel");
    }
    return nullptr;
  }
  if (symbol->isBroken)
    return nullptr;
  if (symbol->isValue)
    return typer.partOf(symbol->value, path);
  DataTarget place = wholeOf(symbol->variable, symbol->type, path.range);
  ArrayRef<DataType> indexTypes;
  if (isShared(path.root.name))
    indexTypes = analyzer.shared->at(path.root.name).indices;
  return typer.follow(place, path.steps, path.root.name, indexTypes) ? load(place) : nullptr;
}

//===----------------------------------------------------------------------===//
// What a step changes
//===----------------------------------------------------------------------===//

void ComponentElaborator::refuseOthers(const ast::LabelElement &label) {
  diagnostics
      .error(label.range, "component '" + definition.name.name + "' cannot change a variable of another component")
      .note("declare it `shared`, outside of the components, or send the value over a channel");
}

std::optional<DataTarget> ComponentElaborator::locate(const ast::LabelElement &label, const DataType *wanted) {
  const ast::LabelPart &first = label.parts.front();
  if (first.kind != ast::LabelPart::Kind::Name) {
    bool isNamed = first.kind == ast::LabelPart::Kind::Set && first.set->kind == ast::LabelSet::Kind::Named;
    if (isNamed && label.parts.size() > 1 && first.set->name.name == definition.name.name)
      diagnostics.error(label.range, "a component writes its own variables without its name");
    else if (isNamed && label.parts.size() > 1)
      refuseOthers(label);
    else
      diagnostics.error(label.range, "a variable is needed here");
    return std::nullopt;
  }
  std::optional<Symbol> symbol = findVariable({first.name, first.range});
  if (!symbol) {
    bool isOthers = label.parts.size() > 1 && label.parts[1].kind == ast::LabelPart::Kind::Name;
    Slot slot;
    if (isOthers)
      diagnostics
          .error(label.range, "component '" + definition.name.name + "' cannot change a variable of another component")
          .note("declare it `shared`, outside of the components, or send the value over a channel");
    else if (const Scope::Variable *index = analyzer.scope.find(first.name, slot))
      diagnostics.error(first.range, "'" + first.name + "' is an index, which cannot be changed")
          .note(index->range, "it is declared here");
    else
      reportUnknownName(first.name, first.range, label.parts.size() == 1 ? "variable" : "array", wanted);
    return std::nullopt;
  }
  if (symbol->isBroken)
    return std::nullopt;
  if (symbol->isChosen || isQueue(label)) {
    diagnostics
        .error(first.range, "'" + first.name +
                                (symbol->isChosen ? "' is the variable of a `choose`" : "' is a channel") +
                                ", and cannot be assigned")
        .note(symbol->isChosen ? "copy it into a variable" : "it changes by `!`, `?` and `.clear`");
    return std::nullopt;
  }
  assigned.insert(symbol->range.Start.getPointer());
  DataTarget target = wholeOf(symbol->variable, symbol->type, label.range);
  for (const ast::LabelPart &part : label.parts.drop_front()) {
    bool isElement = part.kind == ast::LabelPart::Kind::Index && !part.dotBefore &&
                     part.index.kind == ast::IndexSpec::Kind::Expression && !part.index.variable;
    if (!typer.descend(target, {part.range, {part.name, part.range}, isElement ? part.index.low : nullptr}, first.name))
      return std::nullopt;
  }
  return target;
}

std::optional<DataTarget> ComponentElaborator::place(const ast::LabelElement &label, const DataType *wanted) {
  std::optional<DataTarget> target = locate(label, wanted);
  return target ? withParts(*target) : target;
}

std::string ComponentElaborator::nameOfPlace(const DataTarget &target) const {
  if (!target.range.isValid())
    return "a condition";
  return (target.index ? "'" : "variable '") +
         std::string(target.range.Start.getPointer(), target.range.End.getPointer()) + "'";
}

/// A constant that a range does not have: legal, and hardly meant.
void ComponentElaborator::warnOutside(const DataExprRef &value, const DataType &type) {
  if (value && value->op == DataOp::Aggregate)
    for (auto [scalar, wanted] : zip(value->operands, type.scalars()))
      warnOutside(scalar, wanted);
  if (!value || !value->isConstant() || type.kind != DataType::Kind::Range)
    return;
  const DynamicAPInt &number = value->constant.numerator;
  if (number < type.low || number > type.high)
    diagnostics.warning(Warning::OutOfRange, value->range,
                        "the value " + toString(value->constant, value->type) + " is outside of " +
                            toString(type.element()) + ": this goes to ERROR");
}

std::optional<uint32_t> ComponentElaborator::channel(LabelId label, SMRange range) {
  auto channel = analyzer.channelNumbers.find(label);
  if (channel != analyzer.channelNumbers.end())
    return channel->second;
  std::string text = sourceName(analyzer.model->labels->path(label));
  const std::vector<ChannelModel> &channels = analyzer.model->channels;
  Diagnostic &error =
      diagnostics.wrongName(range, "no channel named '" + text + "'",
                            nearestName(diagnostics, text, map_range(channels, std::mem_fn(&ChannelModel::name))));
  std::string parts;
  for (const ChannelModel &known : diagnostics.maySuggest() ? ArrayRef(channels) : ArrayRef<ChannelModel>())
    if (analyzer.model->labels->covers(label, known.label) && parts.size() < 40)
      parts += (parts.empty() ? "" : ", ") + known.name;
  if (!parts.empty())
    error.note("its channels have indices: " + parts);
  else if (findSymbol(text) || isShared(text))
    error.note("it is a variable; a channel is declared outside of components, `channel c : int;`");
  else
    error.note("a channel is declared with the type of its values: `channel " + text + " : int;`");
  return std::nullopt;
}

bool ComponentElaborator::read(uint32_t number, const ast::LabelElement &where, DataAction &action,
                               const DataAction *same) {
  action.kind = DataAction::Kind::Read;
  if (const auto &buffer = analyzer.model->channels[number].buffer)
    number = buffer->writes.front();
  action.channel = number;
  component.reads.push_back(number);
  ChannelModel source = analyzer.model->channels[number]; // A call in an index can add channels.
  std::optional<DataTarget> target = same ? same->target : place(where, &source.type);
  if (!target)
    return false;
  if (isSharedPlace(*target) && !isAtomic) {
    DataTarget received = scratch(target->type, target->range);
    prelude->after = makeAction(makeAtomic(prelude->range, {makeAssign(*target, valueAt(received), prelude->range)}));
    target = withParts(received);
  }
  receive(action.target = *target);
  DataType from = source.type.valueType(), to = target->type.valueType();
  bool widens = from.kind == DataType::Kind::Int && to.kind == DataType::Kind::Real && !from.isArray() && !to.isArray();
  if (from == to || widens)
    return true;
  diagnostics
      .error(where.range, "channel '" + source.name + "' carries values of type " + toString(source.type) + ", and " +
                              nameOfPlace(*target) + " is of type " + toString(target->type))
      .note(source.range, "the channel is declared here");
  return false;
}

bool ComponentElaborator::write(uint32_t number, const ast::Expr &value, DataAction &action, const DataAction *same) {
  action.kind = DataAction::Kind::Write;
  action.channel = number;
  component.writes.push_back(number);
  const ChannelModel &channel = analyzer.model->channels[number];
  if (channel.buffer && channel.buffer->writes.front() == number)
    diagnostics.error(action.range, "only the buffer writes to '" + channel.name + "'; write to '" +
                                        channel.buffer->declaredName + "'");
  if (channel.message || channel.buffer || isa<ast::ListExpr>(value))
    extend(action.range);
  std::string what = "channel '" + channel.name + "'";
  DataType type = channel.type; // A call in the value can add channels.
  action.value = same ? typer.convert(same->value, type, what) : typer.typeAs(value, type, what);
  warnOutside(action.value, type);
  return action.value != nullptr;
}

//===----------------------------------------------------------------------===//
// The automaton form
//===----------------------------------------------------------------------===//

bool ComponentElaborator::isConstraint(const ast::Expr &e) {
  return anyPart(e, [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    if (!name)
      return isDataOnly(part);
    bool isUpper = name->name.front() >= 'A' && name->name.front() <= 'Z';
    return !isUpper && !isIndex(name->name);
  });
}

size_t ComponentElaborator::constraint(const ast::Expr &e) {
  SaveAndRestore atomic(isAtomic, true);
  constraintPreludes.push_back(
      preludeOf(e.range, &e, Use::Local, [&] { constraints.push_back(typer.condition(e, "a constraint")); }));
  return constraints.size() - 1;
}

void ComponentElaborator::warnIfOfChannel(LabelPath action, SMRange range) {
  LabelPath owner = action.drop_back();
  StringRef verb = action.back().text();
  std::optional<LabelId> name = owner.empty() ? std::nullopt : analyzer.model->labels->find(owner);
  if (!name || !analyzer.channelNumbers.contains(*name))
    return;
  const ChannelModel &channel = analyzer.model->channels[analyzer.channelNumbers[*name]];
  bool clears = verb == channel.bufferWord("clear");
  if (clears && !channel.buffer)
    diagnostics.warning(Warning::ChannelAction, range,
                        "channel '" + sourceName(owner) +
                            "' has no buffer, so this is a plain action that clears nothing");
  else if (!clears && !channel.valuesNamed(action.take_back()))
    diagnostics
        .warning(Warning::ChannelAction, range,
                 "'" + verb + "' is no operation of channel '" + sourceName(owner) +
                     "', so this is a plain action that does nothing to it")
        .note("a channel has only `!`, `?` and, with a buffer, `clear`; to tell the reader something, send a value");
}

bool ComponentElaborator::checkLabel(LabelId label, const ast::LabelElement &element) {
  if (!element.parts.empty() && isMutex(element.parts.front().name)) {
    refuseMutex(element.parts.front().name, element.range, "it has no actions");
    return false;
  }
  auto channel = analyzer.channelNumbers.find(label);
  if (channel == analyzer.channelNumbers.end()) {
    StringRef text = analyzer.model->labels->text(label);
    if (analyzer.operations.contains(text) ||
        (analyzer.functions.contains(text) && !analyzer.isInLibrary(element.range))) {
      diagnostics.error(element.range, "'" + text + "' is " +
                                           (analyzer.operations.contains(text) ? "an operation" : "a function") +
                                           ": call it with parentheses, `" + text + "(…)`");
      return false;
    }
    warnIfOfChannel(analyzer.model->labels->path(label), element.range);
    labels.push_back(label);
    return analyzer.checkNoValue(label, element.range);
  }
  const ChannelModel &found = analyzer.model->channels[channel->second];
  diagnostics.error(element.range, "'" + found.name + "' is a channel: read from it or write to it")
      .note(found.range, "it is declared here")
      .note("`" + found.name + "?x` reads into a variable, `" + found.name + "!e` writes a value");
  return false;
}

bool ComponentElaborator::communicate(LabelId label, const ast::Action &action, DataAction &result) {
  std::optional<uint32_t> number = channel(label, action.label->range);
  if (!number)
    return false;
  bool good = false;
  auto pass = [&](DataAction &one) {
    return good = action.place ? read(*number, *action.place, one) : write(*number, *action.value, one);
  };
  Operands operands = indicesOf(action.place);
  operands.push_back(action.value);
  bool changesShared = action.place && isShared(action.place->parts.front().name);
  if (!needsPrelude(operands) && !changesShared)
    return pass(result);
  result = actionOf(action, [&] {
    return inOrder(action.range, operands, changesShared ? Use::Accesses : Use::Access, [&] {
      DataAction one;
      one.range = action.range;
      return pass(one) ? Flow{makeAction(one)} : Flow();
    });
  });
  return good;
}

bool ComponentElaborator::assign(const ast::Action &action, DataAction &result) {
  result.kind = DataAction::Kind::Assign;
  std::optional<DataTarget> target = place(*action.label);
  if (!target) {
    typer.type(*action.value);
    return false;
  }
  result.target = *target;
  result.value = typer.typeAs(*action.value, target->type, nameOfPlace(*target));
  warnOutside(result.value, target->type);
  return result.value != nullptr;
}

bool ComponentElaborator::isData(const ast::Expr &e) {
  const auto *name = dyn_cast<ast::NameExpr>(&e);
  return (name && ((findSymbol(name->name) && !isIndex(name->name)) || typer.findQuantified(name->name) ||
                   isShared(name->name))) ||
         isDataOnly(e);
}

/// The guard and the constraint of a transition as statements. It is null if a plain constraint can say it all.
StatementRef ComponentElaborator::requirement(const Transition &transition, const State &state) {
  bool isCompound = transition.guard && !transition.isConstraint;
  auto conditionsOf = [&](const Transition &tested) {
    SmallVector<size_t, 2> numbers;
    if (tested.guard)
      numbers.push_back(*tested.guard);
    if (tested.isConstraint && !tested.action.isElse)
      numbers.push_back(tested.number);
    for (size_t number : numbers)
      isCompound |= constraintPreludes[number].usesShared || !constraintPreludes[number].parts.empty();
    return numbers;
  };
  auto behindPrelude = [&](size_t number, const StatementRef &statement) {
    std::vector<StatementRef> parts = constraintPreludes[number].parts;
    parts.push_back(statement);
    return makeStatement(Statement::Kind::Block, transition.action.range, std::move(parts));
  };
  if (diagnostics.hasErrors())
    return nullptr;
  std::vector<StatementRef> all;
  for (size_t number : conditionsOf(transition))
    all.push_back(behindPrelude(number, makeAssume(constraints[number])));
  for (const Transition &rival : transition.action.isElse ? ArrayRef(state.transitions) : ArrayRef<Transition>()) {
    SmallVector<size_t, 2> numbers = conditionsOf(rival);
    if (rival.action.isElse || numbers.empty())
      continue;
    StatementRef fails = behindPrelude(numbers.back(), makeAssume(DataTyper::negation(constraints[numbers.back()])));
    if (numbers.size() > 1) { // The constraint is evaluated only where the guard holds.
      std::shared_ptr<Statement> guarded = makeStatement(Statement::Kind::If, transition.action.range, {fails});
      guarded->condition = constraints[numbers.front()];
      fails = behindPrelude(numbers.front(), guarded);
    }
    all.push_back(fails);
  }
  return isCompound ? makeStatement(Statement::Kind::Block, transition.action.range, std::move(all)) : nullptr;
}

void ComponentElaborator::takeStates() {
  // The place behind a crash is no local process, so it cannot have the mark.
  component.hasAccept |=
      definition.crash.isValid() && is_contained(map_range(definition.locals, std::mem_fn(&ast::LocalProcess::mark)),
                                                 ast::LocalProcess::Mark::Accept);
  for (State &state : build(definition.locals)) {
    ComponentState &result = component.states.emplace_back();
    result.name = std::move(state.name);
    result.range = state.range;
    result.accepting = state.accepting;
    result.isEnd = state.isEnd;
    result.isStop = state.isStop;
    result.isIdle = state.isIdle;
    if (state.isIdle)
      extend(state.range);
    for (const Transition &transition : state.transitions) {
      DataAction action = transition.action;
      if (transition.guard)
        extend(action.range);
      if (transition.isConstraint)
        action.value = conditionOf(transition, state, constraints);
      if (StatementRef first = requirement(transition, state))
        action = makeAtomic({transition.guard ? transition.start : action.range.Start, action.range.End},
                            {first, transition.isConstraint ? nullptr : makeAction(action)});
      result.transitions.push_back({std::move(action), transition.target});
    }
  }
}

} // namespace tenon
