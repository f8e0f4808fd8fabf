//===- SourceComponents.cpp - Random functions and components -------------===//

#include "SourceComponents.h"

#include "SourceStatements.h"
#include "SourceText.h"

#include <algorithm>

namespace tenon::test::source {

//===----------------------------------------------------------------------===//
// Functions and operations
//===----------------------------------------------------------------------===//

/// Writes the result, name and parameters, and puts the parameters in scope.
static std::string headOf(const Callable &callable, Scope &scope, StatementWriter &writer) {
  std::vector<std::string> formals;
  scope.blockStart = scope.variables.size();
  for (const Type &type : callable.parameters) {
    scope.variables.push_back({writer.localName(), type, Variable::Kind::Local, 2});
    formals.push_back(type.declaring(scope.variables.back().name));
  }
  writer.result = callable.result;
  return concat({callable.result ? callable.result->name + callable.result->sizes() : "void", " ", callable.name, "(",
                 joined(formals), ") "});
}

static std::string bodyOf(StatementWriter &writer, int count) {
  return braced(concat({writer.sequence(count, 1), writer.result ? writer.returning() + "\n" : ""})) + "\n";
}

static Callable signatureOf(Choices &choices, const std::string &name, llvm::function_ref<Type()> pickType) {
  Callable callable{name};
  for (int count = choices.pick<int>({0, 0, 1, 1, 1, 2}); count > 0; --count)
    callable.parameters.push_back(pickType());
  if (choices.percent(80)) {
    Type type = choices.percent(20) ? Type() : pickType();
    while (type.isArray() && choices.percent(60))
      type = Type(type.parts.front());
    callable.result = type;
  }
  return callable;
}

std::string randomFunction(Draft &draft, Scope &scope, const std::string &name) {
  Choices &choices = draft.choices;
  Scope inner = scope;
  inner.mayFail = choices.has(Feature::Errors);
  inner.rights = choices.oneOf<Rights>({
      {3, [] { return Rights::computing(); }},
      {choices.has(Feature::Shared) ? 6 : 0, [] { return Rights::sharing(); }},
      {1, [] { return Rights::communicating(); }},
      {1, [] { return Rights::oneStep(); }},
      {scope.locks.empty() ? 3 : 20, [] { return Rights(); }},
  });
  if (scope.isForCondition)
    inner.rights = Rights::sharing();
  StatementWriter writer(draft, inner);
  writer.isPlain = inner.rights.isOneStep && !inner.rights.mayAct && choices.percent(scope.isForCondition ? 15 : 55);
  Callable function = signatureOf(choices, name, [&] { return writer.localType(); });
  function.needs = inner.rights;
  std::string head = headOf(function, inner, writer);
  std::string body = bodyOf(writer, choices.between(function.result ? 0 : 1, writer.isPlain ? 3 : 2));
  function.takesSteps = body.find(scope.ownAction) != std::string::npos;
  scope.callables.push_back(function);
  return head + body;
}

std::string randomWrapper(Draft &draft, Scope &scope, size_t operation) {
  Scope inner = scope;
  inner.channels.clear();
  inner.callables = {scope.callables[operation]};
  Callable &wrapped = inner.callables.front();
  wrapped.prefix = Callable::Prefix::None;
  scope.callables[operation].needs = Rights();
  StatementWriter writer(draft, inner);
  std::string head = headOf(wrapped, inner, writer);
  std::string call = ExpressionWriter(draft, inner).callOf(wrapped, 1);
  if (!wrapped.result)
    return concat({head, braced(concat({call, ";\n", writer.sequence(1, 1)})), "\n"});
  return concat({head, braced(concat({writer.step(), ";\nreturn ", call, ";\n"})), "\n"});
}

static std::string randomOperation(Draft &draft, Scope scope, Component &provider) {
  Choices &choices = draft.choices;
  scope.rights = Rights::sharing();
  scope.mayFail = choices.has(Feature::Errors);
  std::string name = concat({"op", static_cast<int>(provider.operations.size())});
  // The environment may be the caller, so the types have few values.
  Callable operation = signatureOf(choices, name, [&] { return draft.palette.small(); });
  if (operation.result && choices.uses(Feature::Ints, 15))
    operation.result = Type::integer();
  provider.operations.push_back(operation);
  StatementWriter writer(draft, scope);
  return concat(
      {"operation ", headOf(operation, scope, writer),
       choices.uses(Feature::When, 25) ? concat({"when (", ExpressionWriter(draft, scope).condition(1), ") "}) : "",
       bodyOf(writer, choices.pick<int>({0, 1, 1, 1, 2}))});
}

//===----------------------------------------------------------------------===//
// Components
//===----------------------------------------------------------------------===//

static bool isSmall(const Type &type) {
  return type.isFinite() && type.valueCount() <= 4;
}

/// Lines that end with a declaration, ready for one more name in it.
static std::string continued(const std::string &lines) {
  return lines.substr(0, lines.rfind(';')) + ", ";
}

static std::string firstDeclarations(Draft &draft, Scope &scope, int size) {
  Choices &choices = draft.choices;
  std::vector<Type> types;
  for (const Channel &channel : scope.channels)
    if (channel.mayRead)
      types.push_back(channel.type);
  for (int count = choices.between(size > 2 ? 2 : 1, size > 2 ? 3 : 2); std::ssize(types) < count;)
    types.push_back(draft.palette.any());
  std::string text;
  int number = 0;
  for (const Type &type : types) {
    std::string name = number == 1 && choices.uses(Feature::Shadowing, 4) ? "s0" : concat({"v", number});
    bool sharesLine = number > 0 && types[number - 1].name == type.name && choices.percent(40);
    ++number;
    bool isUnset = draft.leavesUnset(type);
    if (!sharesLine && choices.uses(Feature::Protocols, 25))
      text += "durable ";
    text = sharesLine ? concat({continued(text), name, type.sizes()}) : concat({text, type.declaring(name)});
    text += concat({isUnset ? "" : " = " + draft.palette.initializer(type), ";\n"});
    scope.variables.push_back({name, type, Variable::Kind::Own, 2});
  }
  return text;
}

/// The first initializer takes a step. Such a variable has any value until then, so its type is small.
static std::string readingDeclarations(Draft &draft, Scope &scope) {

  Scope outside = scope;

  std::erase_if(outside.callables, [](const Callable &callee) { return !callee.takesSteps; });
  for (Variable &variable : outside.variables)
    if (variable.kind != Variable::Kind::Shared)
      variable.weight = 0;
  ExpressionWriter expressions(draft, outside);
  bool reads = expressions.canRead(isSmall), calls = expressions.canCall(isSmall);
  if (!reads && !calls)
    return "";
  Term first = reads && (!calls || draft.choices.percent(50)) ? expressions.read(isSmall) : expressions.call(isSmall);
  std::string text = concat({first.type.declaring("u0"), " = ", first.text, ";\n"});
  scope.variables.push_back({"u0", first.type, Variable::Kind::Own, 2});
  draft.noteUnset(first.type);
  if (draft.choices.percent(65)) {
    Type type = draft.palette.pick(isSmall);
    std::string line = StatementWriter(draft, scope).declaration("u1", type, Variable::Kind::Own) + "\n";
    bool sharesLine = type.name == first.type.name && draft.choices.percent(40);
    text = sharesLine ? continued(text) + line.substr(type.name.size() + 1) : text + line;
    draft.noteUnset(type);
  }
  return text;
}

static std::string statementsOf(Draft &draft, Scope &scope, int size) {
  Choices &choices = draft.choices;
  StatementWriter writer(draft, scope);
  bool isEndless = choices.percent(45);
  int depth = size > 2 || choices.percent(40) ? 2 : 1;
  int first = isEndless ? choices.below(2) : size;
  std::string text;
  for (int i = 0; i < first; ++i) {
    text += writer.statement(depth) + "\n";
    // An error in the first statement would hide all others.
    scope.mayFail = choices.has(Feature::Errors);
    if (i == 0 && choices.uses(Feature::LateDeclarations, 20))
      text += writer.declaration("late", draft.palette.pick(isSmall), Variable::Kind::Local) + "\n";
  }
  scope.mayFail = choices.has(Feature::Errors);
  if (isEndless)
    return text + writer.endlessLoop(std::max(size - first, 1), depth) + "\n";
  // The last action shows that the component got through.
  return choices.percent(40) ? concat({text, scope.ownAction, ".done;\n"}) : text;
}

Component randomComponent(Draft &draft, Scope scope, const std::string &name, int size, bool isProvider) {
  Choices &choices = draft.choices;
  Component component{name};
  component.hasParameter = choices.uses(Feature::Constants, 70);
  if (component.hasParameter)
    scope.variables.push_back({"Me", Type::range(0, 1), Variable::Kind::Constant});
  std::string items = firstDeclarations(draft, scope, size), automaton;
  for (int i = 0; i < 2 && choices.uses(Feature::Functions, i == 0 ? 65 : 15); ++i)
    items += randomFunction(draft, scope, concat({"f", i}));
  for (int count = isProvider ? choices.between(1, 2) : 0; count > 0; --count)
    items += randomOperation(draft, scope, component);
  size_t declared = items.size();
  if (size > 0 && choices.uses(Feature::Automata, 70)) {
    automaton = randomAutomaton(draft, scope, size);
  } else if (size > 0) {
    if (choices.uses(Feature::LateDeclarations, 40))
      items += readingDeclarations(draft, scope);
    items += statementsOf(draft, scope, size);
  }
  std::string code = items.substr(declared) + automaton;
  bool isEndless =
      !automaton.empty() || code.find("(true) {") != std::string::npos || code.find("(;;)") != std::string::npos;
  component.positions = (isProvider ? 2 : 1) * (isEndless ? 2 : 1) * (1 + static_cast<int>(code.size()) / 25);
  bool crashes = choices.uses(Feature::Crashes, 70);
  std::string failure = choices.uses(Feature::Protocols, 70) ? "restart" : "crash";
  if (crashes)
    draft.labels.insert(failure);
  component.text = concat({"component ", name, component.hasParameter ? "(Me=0) " : " ", braced(items), automaton,
                           crashes ? " or " + failure : "",
                           !automaton.empty() ? "."
                           : crashes          ? ";"
                                              : "",
                           "\n"});
  for (const Variable &variable : scope.variables)
    if (variable.kind == Variable::Kind::Own)
      component.variables.push_back(variable);
  return component;
}

} // namespace tenon::test::source
