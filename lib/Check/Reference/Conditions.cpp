//===- Conditions.cpp - Targets, fluents and formulas as written ----------===//
//
// A match of a whole message takes precedence over a match of its channel. So the fluent `<c, c[1]>` becomes false at
// the message 1, and true at any other. One silent step chooses all initial values, and formulas do not count that
// step. Under weak fairness, an action that only properties have is fair too.
//
//===----------------------------------------------------------------------===//

#include "Conditions.h"

#include "Machine.h"

#include "tenon/Check/Reference/Progress.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::reference {

//===----------------------------------------------------------------------===//
// Conditions in the place of labels
//===----------------------------------------------------------------------===//

using IndexNames = SmallVector<StringRef, 4>;

static bool mentionsVariables(const ast::Expr &e, const IndexNames &indices, const Definitions &file) {
  return ast::anySubexpression(e, [&](const ast::Expr &part) {
    if (const auto *name = dyn_cast<ast::NameExpr>(&part))
      return !file.mayBeConstant(name->name) && !is_contained(indices, name->name);
    const auto *call = dyn_cast<ast::CallExpr>(&part);
    return isa<ast::PathExpr, ast::QuantifierExpr>(part) ||
           (call && !file.find<ast::MacroDefinition>(call->callee.name));
  });
}

/// Returns e if the label is a constraint `[e]`, and otherwise null. `[e]` is a constraint, and not an index, if e
/// mentions a shared variable or a variable of a component.
static const ast::Expr *constraintOfLabel(const ast::LabelElement &label, const IndexNames &indices,
                                          const Definitions &file) {
  const ast::IndexSpec &index = label.parts.front().index;
  bool isBracket = label.parts.size() == 1 && index.low && !index.high && !index.variable;
  return isBracket && mentionsVariables(*index.low, indices, file) ? index.low : nullptr;
}

static bool hasConditionOnVariables(const ast::ProcessBody *body, const IndexNames &around, const Definitions &file) {
  if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body))
    return hasConditionOnVariables(conditional->otherwise, around, file) ||
           any_of(conditional->branches,
                  [&](const auto &branch) { return hasConditionOnVariables(branch.body, around, file); });
  const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body);
  return choice && any_of(choice->alternatives, [&](const ast::Alternative *alternative) {
           IndexNames indices = around;
           for (const ast::Action *action : alternative->actions) {
             if (!action->label || constraintOfLabel(*action->label, indices, file))
               return true;
             for (const ast::LabelPart &part : action->label->parts)
               if (part.index.variable)
                 indices.push_back(part.index.variable->name);
           }
           return (alternative->guard && mentionsVariables(*alternative->guard, around, file)) ||
                  hasConditionOnVariables(alternative->body, indices, file);
         });
}

bool isObserverOrDataProperty(const ast::ProcessDefinition &definition, const Definitions &file) {
  return definition.modifiers.observer || any_of(definition.locals, [&](const ast::LocalProcess &local) {
           IndexNames indices;
           for (const ast::IndexSpec &index : local.indices)
             if (index.variable)
               indices.push_back(index.variable->name);
           return local.mark != ast::LocalProcess::Mark::None || hasConditionOnVariables(local.body, indices, file);
         });
}

//===----------------------------------------------------------------------===//
// Formulas
//===----------------------------------------------------------------------===//

std::optional<bool> Fluent::valueAfterAction(const LabelWords &label, const LabelWords &name) const {
  for (const LabelWords *sought : {&label, &name})
    if (is_contained(initiatingActions, *sought) || is_contained(terminatingActions, *sought))
      return is_contained(initiatingActions, *sought);
  return std::nullopt;
}

namespace {

class FormulaTreeBuilder {
public:
  using Node = Formula::Node;

  explicit FormulaTreeBuilder(Definitions &file) : file(file) {}

  Node nodeOf(const ast::FormulaNode &formula, const PlainScope &scope) {
    if (const auto *paren = dyn_cast<ast::ParenFormula>(&formula))
      return nodeOf(*paren->inner, scope);
    if (const auto *unary = dyn_cast<ast::UnaryFormula>(&formula))
      return {Node::Kind::Unary, unary->op, {}, {nodeOf(*unary->operand, scope)}};
    if (const auto *binary = dyn_cast<ast::BinaryFormula>(&formula))
      return {Node::Kind::Binary, {}, binary->op, {nodeOf(*binary->lhs, scope), nodeOf(*binary->rhs, scope)}};
    if (const auto *rigid = dyn_cast<ast::RigidFormula>(&formula))
      return {scope.numberOf(*rigid->value) > 0 ? Node::Kind::True : Node::Kind::False};
    if (const auto *quantifier = dyn_cast<ast::QuantifierFormula>(&formula))
      return expandQuantifier(
          quantifier->indices, quantifier->universal, scope,
          [&](const LabelWords &, const PlainScope &within) { return nodeOf(*quantifier->operand, within); });
    if (const auto *action = dyn_cast<ast::ActionFormula>(&formula))
      return nodeOf(*action->label, scope);
    // A name in a formula is looked up first as a fluent, and then as an assertion.
    const auto &name = cast<ast::NameFormula>(formula);
    if (const auto *fluent = file.find<ast::FluentDefinition>(name.name.name))
      return expandQuantifier(name.indices, /*isUniversal=*/false, scope,
                              [&](const LabelWords &indices, const PlainScope &) { return nodeOf(*fluent, indices); });
    const auto &other = *file.find<ast::FormulaDefinition>(name.name.name);
    return nodeOf(*other.formula, {file, other, other.parameters, scope.valuesOf(name.arguments)});
  }

  std::vector<Fluent> fluents;

private:
  static Node expandQuantifier(ArrayRef<ast::IndexSpec> indices, bool isUniversal, const PlainScope &scope,
                               function_ref<Node(const LabelWords &, const PlainScope &)> operand) {
    Node node{Node::Kind::Binary, {}, isUniversal ? ast::TemporalBinary::And : ast::TemporalBinary::Or};
    scope.forEachExpansion(indices, [&](const LabelWords &values, const PlainScope &within) {
      node.operands.push_back(operand(values, within));
    });
    if (node.operands.empty())
      node.kind = isUniversal ? Node::Kind::True : Node::Kind::False;
    return node;
  }

  Node nodeOf(const ast::LabelElement &label, const PlainScope &scope) {
    IndexNames indices;
    for (const ast::Identifier *index : make_first_range(scope.bindings))
      indices.push_back(index->name);
    if (const ast::Expr *condition = constraintOfLabel(label, indices, file))
      return addFluentNode(condition, {{condition, scope.bindings}});
    return {.kind = Node::Kind::Action, .labels = scope.labelsOf(label)};
  }

  Node nodeOf(const ast::FluentDefinition &definition, const LabelWords &indices) {
    auto [family, isNew] = scopesOfFluentInstances.try_emplace(&definition);
    std::map<LabelWords, PlainScope> &scopes = family->second;
    if (isNew)
      PlainScope(file, definition)
          .forEachExpansion(definition.indices, [&](const LabelWords &values, const PlainScope &within) {
            scopes.emplace(values, within);
          });
    if (!scopes.contains(indices)) {
      file.giveUp("a fluent lacks one of its indices");
      return {};
    }
    const PlainScope &scope = scopes.at(indices);
    Fluent fluent{{definition.condition, scope.bindings}};
    if (!definition.condition) {
      fluent.initiatingActions = scope.labelsOf(*definition.starting);
      fluent.terminatingActions = scope.labelsOf(*definition.ending);
      fluent.initialValue = definition.initially && scope.numberOf(*definition.initially) > 0;
    }
    return addFluentNode(&definition, std::move(fluent), indices);
  }

  Node addFluentNode(const void *declaration, Fluent fluent, const LabelWords &indices = {}) {
    auto [entry, isNew] = indexOfFluent.try_emplace({declaration, fluent.condition.bindings, indices}, fluents.size());
    if (isNew)
      fluents.push_back(std::move(fluent));
    return {.kind = Node::Kind::Fluent, .fluentIndex = entry->second};
  }

  Definitions &file;
  std::map<const ast::FluentDefinition *, std::map<LabelWords, PlainScope>> scopesOfFluentInstances;
  std::map<std::tuple<const void *, Bindings, LabelWords>, uint32_t> indexOfFluent;
};

} // namespace

Expected<Formula> formulaOf(const ast::FormulaDefinition &assertion, const Source &source) {
  Definitions file(source);
  FormulaTreeBuilder writer(file);
  Formula::Node root = writer.nodeOf(*assertion.formula, {file, assertion, assertion.parameters});
  if (Error obstacle = file.takeGiveUpError())
    return obstacle;
  return Formula{std::move(root), std::move(writer.fluents)};
}

//===----------------------------------------------------------------------===//
// Progress tests
//===----------------------------------------------------------------------===//

Expected<std::vector<Progress>> progressTestsNamed(const StringSet<> &names, const Source &source) {
  Definitions file(source);
  std::vector<Progress> tests;
  for (const ast::Definition *definition : source.definitions)
    if (const auto *test = dyn_cast<ast::ProgressDefinition>(definition))
      PlainScope(file, *test).forEachExpansion(test->indices, [&](const LabelWords &indices, const PlainScope &scope) {
        if (names.contains(textOf(concatLabels(test->name.name.str(), indices))))
          tests.push_back({test->condition ? std::optional(scope.labelsOf(*test->condition)) : std::nullopt,
                           scope.labelsOf(*test->labels)});
      });
  if (tests.empty() || tests.size() != names.size())
    file.giveUp("a progress test is not defined");
  if (Error obstacle = file.takeGiveUpError())
    return obstacle;
  return tests;
}

Formula formulaOf(ArrayRef<Progress> tests) {
  using Node = Formula::Node;
  auto recurs = [](const std::vector<LabelWords> &labels) {
    Node occurs{.kind = Node::Kind::Action, .labels = labels};
    Node comes{Node::Kind::Unary, ast::TemporalUnary::Eventually, {}, {occurs}};
    return Node{Node::Kind::Unary, ast::TemporalUnary::Always, {}, {comes}};
  };
  Node all{Node::Kind::Binary, {}, ast::TemporalBinary::And};
  for (const auto &[condition, labels] : tests)
    all.operands.push_back(
        condition ? Node{Node::Kind::Binary, {}, ast::TemporalBinary::Implies, {recurs(*condition), recurs(labels)}}
                  : recurs(labels));
  return {std::move(all), {}};
}

//===----------------------------------------------------------------------===//
// Targets
//===----------------------------------------------------------------------===//

std::vector<Fluent> targetsOf(const ast::GoalDefinition &goal, Definitions &file) {
  if (goal.condition)
    return {Fluent{{goal.condition}}};
  if (const auto *name = dyn_cast<ast::NameFormula>(goal.target);
      name && !file.find<ast::FluentDefinition>(name->name.name))
    return {Fluent{.initiatingActions = file.source.sets.at(name->name.name)}};
  FormulaTreeBuilder writer(file);
  Formula::Node root = writer.nodeOf(*goal.target, {file, goal});
  if (root.kind == Formula::Node::Kind::Action)
    return {Fluent{.initiatingActions = root.labels}};
  return std::move(writer.fluents);
}

Process monitorOfTargets(ArrayRef<Fluent> targets, const Channels &channels) {
  std::set<LabelWords> named;
  for (const Fluent &target : targets)
    for (const LabelWords &label : concat<const LabelWords>(target.initiatingActions, target.terminatingActions))
      named.insert(label);
  Process watcher;
  std::vector<Process::Transition> &transitions = watcher.states.emplace_back().transitions;
  if (any_of(targets, std::mem_fn(&Fluent::initialValue)))
    transitions.push_back({Process::Silent, ErrorState});
  for (const LabelWords &label : named) {
    LabelWords name = splitLabel(label, channels).nameWithoutMessage;
    bool starts = any_of(targets, [&](const Fluent &target) { return target.valueAfterAction(label, name) == true; });
    transitions.push_back({static_cast<uint32_t>(watcher.alphabet.size()), starts ? ErrorState : 0});
    watcher.alphabet.push_back(label);
  }
  return watcher;
}

} // namespace tenon::reference
