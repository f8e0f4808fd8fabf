//===- ComponentMistakes.cpp - Reporting unknown names in a component -----===//

#include "ComponentChecker.h"

#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/Front/Syntax/ForeignWords.h"
#include "tenon/IR/Passes/Builtins.h"
#include "tenon/Support/NameSuggestion.h"

using namespace llvm;

namespace tenon {

static constexpr StringLiteral AdviceToDeclareShared =
    "declare it `shared`, outside of the components, or send the value over a channel";

/// Returns a suggested declaration for a variable of this type, such as `int a[2];`.
static std::string suggestedDeclaration(StringRef name, DataType type) {
  const std::string &base = type.innermostElement().name();
  return "`" + base + " " + name.str() + type.name().substr(base.size()) + ";`";
}

static const ast::Declarator *findOwnDeclarator(const ast::ComponentDefinition &component, StringRef name) {
  for (const ast::Statement *item : component.items)
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
      for (const ast::Declarator &declarator : declare->declaration.items)
        if (declarator.name.name == name)
          return &declarator;
  return nullptr;
}

std::vector<StringRef> ComponentChecker::visibleVariables(const ExprChecker &checker) const {
  std::vector<StringRef> visible;
  if (isInComponentScope())
    append_range(visible, variables.keys());
  for (const DataSymbol &symbol : checker.symbolsInScope)
    visible.push_back(symbol.name.name);
  return visible;
}

void ComponentChecker::reportUnknown(const ast::Identifier &written, StringRef what, const ExprChecker &checker,
                                     std::optional<DataType> type) {
  const auto &[name, range] = written;
  if (analyzer.findChannel(name)) {
    diagnostics.error(range, "'" + name + "' is a channel, not a variable")
        .note("`" + name + "?x` reads from it into a variable");
    return;
  }
  if (isInComponentScope() && ownFunction(name)) {
    diagnostics.error(range, "'" + name + "' is a function: its arguments are missing");
    return;
  }
  if (type && type->isEnum() && type->findMember(name)) {
    diagnostics.error(range, "'" + name + "' is a member of '" + type->name() + "', and a variable is needed here")
        .note("`atomic { c?x; assume(x == " + name + "); }` takes only this value");
    return;
  }
  std::string meant = nearestName(diagnostics, name, visibleVariables(checker),
                                  map_range(analyzer.scope.all(), std::mem_fn(&Scope::Variable::name)),
                                  analyzer.sharedDeclarations->keys());
  // Report a misspelling at each use, but a missing declaration only once.
  if (meant.empty() && !checker.checkContext.isResultDiscarded && !reportedUnknownNames.insert(name).second)
    return;
  Diagnostic &error = diagnostics.wrongName(
      range, "no " + what + " named '" + name + "' in component '" + definition.name.name + "'", meant);
  for (const auto &other : analyzer.componentDefinitions)
    if (const ast::Declarator *same = other.second == &definition ? nullptr : findOwnDeclarator(*other.second, name)) {
      error.note(same->name.range, "this one is of component '" + other.getKey() +
                                       "'; declare it `shared`, outside of the components, if both are to use it");
      return;
    }
  if (StringRef advice = adviceForForeignWord(WordUse::Value, name); !advice.empty())
    error.note(advice);
  else if (meant.empty())
    error.note("declare it: " + (what == "array" ? "`int " + name.str() + "[4];`, with its length"
                                                 : suggestedDeclaration(name, type.value_or(DataType()))));
}

ir::ExprRef ComponentChecker::checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &checker) {
  const ast::PathStep &first = path.steps.front();
  if (analyzer.hasUnsharedBuffer(path.root.name))
    return peekIntoBuffer(path, checker);
  if (first.index)
    reportUnknown(path.root, "array", checker, std::nullopt);
  else if (analyzer.findChannel(path.root.name))
    diagnostics.error(path.range, "the channel '" + path.root.name + "' has no buffer to look into")
        .note("a channel that is declared with `buffer 2` has `length` and `item`");
  else if (path.root.name == definition.name.name)
    diagnostics.error(path.range, "a component writes its own variables without its name: `" + first.name.name + "`");
  else
    diagnostics.error(path.range, "component '" + definition.name.name + "' cannot use a variable of another component")
        .note(AdviceToDeclareShared);
  return nullptr;
}

void ComponentChecker::refuseStoreIntoComponent(SMRange where, StringRef owner) {
  if (owner == definition.name.name)
    diagnostics.error(where, "a component writes its own variables without its name");
  else
    diagnostics.error(where, "component '" + definition.name.name + "' cannot change a variable of another component")
        .note(AdviceToDeclareShared);
}

/// Whether a variable is a mutex, a condition variable or a thread that has this built-in method.
static bool hasBuiltinMethod(const ir::Variable &variable, StringRef call) {
  using Kind = BuiltinWord::Kind;
  if (variable.isMutex || variable.isCond)
    return findBuiltin(variable.isMutex ? Kind::MutexMember : Kind::CondVariableMember, call) != nullptr;
  return variable.type.innermostElement() == ir::threadType() && findBuiltin(Kind::ThreadMember, call) != nullptr;
}

std::string ComponentChecker::misspelledObjectOf(const ast::LabelElement &callee, const ExprChecker &checker) {
  StringRef object = callee.parts.front().name;
  if (callee.parts.size() == 1 || checker.findSymbol(object) || checker.findSharedVariable(object))
    return {};
  auto hasCall = [&](StringRef name) {
    const ir::Variable *variable = checker.variableNamed(name);
    return variable && hasBuiltinMethod(*variable, callee.parts.back().name);
  };
  const std::vector<StringRef> own = visibleVariables(checker);
  auto shared = map_range(*analyzer.sharedDeclarations, [](const auto &entry) { return entry.getKey(); });
  return nearestName(diagnostics, object, make_filter_range(own, hasCall), make_filter_range(shared, hasCall));
}

void ComponentChecker::reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker) {
  const ast::LabelPart &name = callee.parts.back();
  std::string lack = ("no function named '" + name.name + "' in component '" + definition.name.name + "'").str();
  StringRef object = callee.parts.front().name, advice = adviceForForeignWord(WordUse::Call, name.name);
  if (callee.parts.size() > 1 && analyzer.findChannel(object) && name.name != "close") {
    diagnostics.error(callee.range, "'" + object + "' is a channel, which has no calls")
        .note("`" + object + "!1;` sends, and `" + object + "?v;` receives into a declared variable");
  } else if (name.kind != ast::LabelPart::Kind::Name) {
    diagnostics.error(callee.range, "only a function or an operation can be called, by its name")
        .note("such a name begins with a lower-case letter; a component is started with `spawn Worker(1);`");
  } else if (is_contained({"min", "max", "subsets", "permutations"}, name.name)) {
    diagnostics
        .error(name.range, "'" + name.name +
                               (name.name.front() == 'm' ? "' only computes a value, which is not used here"
                                                         : "' can stand only in an index"))
        .note(name.name.front() == 'm' ? "write `x = " + name.name + "(a, b);`"
                                       : "write `choose [x:" + name.name + "(s)] …`");
  } else {
    std::string meant = nearestName(diagnostics, name.name, functions.keys(), analyzer.functions.keys(),
                                    analyzer.operationSignatures.keys());
    // If the call resembles an operation, the name before the dot is probably its prefix and not a misspelled object.
    std::string meantObject = nearestName(diagnostics, name.name, analyzer.operationSignatures.keys()).empty()
                                  ? misspelledObjectOf(callee, checker)
                                  : "";
    Diagnostic &error =
        meantObject.empty()
            ? diagnostics.wrongName(name.range, lack + ", and nobody offers such an operation", meant)
            : diagnostics.wrongName(callee.parts.front().range,
                                    "no variable named '" + object + "' in component '" + definition.name.name + "'",
                                    meantObject);
    if (!advice.empty())
      error.note(advice);
  }
}

} // namespace tenon
