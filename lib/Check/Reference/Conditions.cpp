//===- Conditions.cpp - Targets, fluents and formulas as written ----------===//
//
// A match of a whole message takes precedence over a match of its channel. So the fluent `<c, c[1]>` becomes false at
// the message 1, and true at any other. One silent step chooses all initial values, and formulas do not count that step.
// Under weak fairness, an action that only properties have is fair too.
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

static bool isAboutData(const ast::Expr &e, const IndexNames &indices, const Definitions &file) {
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
static const ast::Expr *conditionIn(const ast::LabelElement &label, const IndexNames &indices,
                                    const Definitions &file) {
  const ast::IndexSpec &index = label.parts.front().index;
  bool isBracket = label.parts.size() == 1 && index.low && !index.high && !index.variable;
  return isBracket && isAboutData(*index.low, indices, file) ? index.low : nullptr;
}

static bool testsData(const ast::ProcessBody *body, const IndexNames &around, const Definitions &file) {
  if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body))
    return testsData(conditional->otherwise, around, file) ||
           any_of(conditional->branches, [&](const auto &branch) { return testsData(branch.body, around, file); });
  const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body);
  return choice && any_of(choice->alternatives, [&](const ast::Alternative *alternative) {
           IndexNames indices = around;
           for (const ast::Action *action : alternative->actions) {
             if (!action->label || conditionIn(*action->label, indices, file))
               return true;
             for (const ast::LabelPart &part : action->label->parts)
               if (part.index.variable)
                 indices.push_back(part.index.variable->name);
           }
           return (alternative->guard && isAboutData(*alternative->guard, around, file)) ||
                  testsData(alternative->body, indices, file);
         });
}

bool watchesData(const ast::ProcessDefinition &definition, const Definitions &file) {
  return definition.modifiers.observer || any_of(definition.locals, [&](const ast::LocalProcess &local) {
           IndexNames indices;
           for (const ast::IndexSpec &index : local.indices)
             if (index.variable)
               indices.push_back(index.variable->name);
           return local.mark != ast::LocalProcess::Mark::None || testsData(local.body, indices, file);
         });
}

//===----------------------------------------------------------------------===//
// Formulas
//===----------------------------------------------------------------------===//

std::optional<bool> Fluent::after(const Words &label, const Words &name) const {
  for (const Words *sought : {&label, &name})
    if (is_contained(starting, *sought) || is_contained(ending, *sought))
      return is_contained(starting, *sought);
  return std::nullopt;
}

namespace {

class FormulaWriter {
public:
  using Node = Formula::Node;

  explicit FormulaWriter(Definitions &file) : file(file) {}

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
      return overAll(quantifier->indices, quantifier->universal, scope,
                     [&](const Words &, const PlainScope &within) { return nodeOf(*quantifier->operand, within); });
    if (const auto *action = dyn_cast<ast::ActionFormula>(&formula))
      return nodeOf(*action->label, scope);
    // A name in a formula is looked up first as a fluent, and then as an assertion.
    const auto &name = cast<ast::NameFormula>(formula);
    if (const auto *fluent = file.find<ast::FluentDefinition>(name.name.name))
      return overAll(name.indices, /*isUniversal=*/false, scope,
                     [&](const Words &indices, const PlainScope &) { return nodeOf(*fluent, indices); });
    const auto &other = *file.find<ast::FormulaDefinition>(name.name.name);
    return nodeOf(*other.formula, {file, other, other.parameters, scope.valuesOf(name.arguments)});
  }

  std::vector<Fluent> fluents;

private:
  static Node overAll(ArrayRef<ast::IndexSpec> indices, bool isUniversal, const PlainScope &scope,
                      function_ref<Node(const Words &, const PlainScope &)> operand) {
    Node node{Node::Kind::Binary, {}, isUniversal ? ast::TemporalBinary::And : ast::TemporalBinary::Or};
    scope.forEach(indices, [&](const Words &values, const PlainScope &within) {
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
    if (const ast::Expr *condition = conditionIn(label, indices, file))
      return add(condition, {{condition, scope.bindings}});
    return {.kind = Node::Kind::Action, .labels = scope.labelsOf(label)};
  }

  Node nodeOf(const ast::FluentDefinition &definition, const Words &indices) {
    auto [family, isNew] = families.try_emplace(&definition);
    std::map<Words, PlainScope> &scopes = family->second;
    if (isNew)
      PlainScope(file, definition).forEach(definition.indices, [&](const Words &values, const PlainScope &within) {
        scopes.emplace(values, within);
      });
    if (!scopes.contains(indices)) {
      file.giveUp("a fluent lacks one of its indices");
      return {};
    }
    const PlainScope &scope = scopes.at(indices);
    Fluent fluent{{definition.condition, scope.bindings}};
    if (!definition.condition) {
      fluent.starting = scope.labelsOf(*definition.starting);
      fluent.ending = scope.labelsOf(*definition.ending);
      fluent.initially = definition.initially && scope.numberOf(*definition.initially) > 0;
    }
    return add(&definition, std::move(fluent), indices);
  }

  Node add(const void *declaration, Fluent fluent, const Words &indices = {}) {
    auto [entry, isNew] = numbers.try_emplace({declaration, fluent.condition.bindings, indices}, fluents.size());
    if (isNew)
      fluents.push_back(std::move(fluent));
    return {.kind = Node::Kind::Fluent, .fluent = entry->second};
  }

  Definitions &file;
  std::map<const ast::FluentDefinition *, std::map<Words, PlainScope>> families;
  std::map<std::tuple<const void *, Bindings, Words>, uint32_t> numbers;
};

} // namespace

Expected<Formula> formulaOf(const ast::FormulaDefinition &assertion, const Source &source) {
  Definitions file(source);
  FormulaWriter writer(file);
  Formula::Node root = writer.nodeOf(*assertion.formula, {file, assertion, assertion.parameters});
  if (Error obstacle = file.takeObstacle())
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
      PlainScope(file, *test).forEach(test->indices, [&](const Words &indices, const PlainScope &scope) {
        if (names.contains(textOf(followedBy(test->name.name.str(), indices))))
          tests.push_back({test->condition ? std::optional(scope.labelsOf(*test->condition)) : std::nullopt,
                           scope.labelsOf(*test->labels)});
      });
  if (tests.empty() || tests.size() != names.size())
    file.giveUp("a progress test is not defined");
  if (Error obstacle = file.takeObstacle())
    return obstacle;
  return tests;
}

Formula formulaOf(ArrayRef<Progress> tests) {
  using Node = Formula::Node;
  auto recurs = [](const std::vector<Words> &labels) {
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
    return {Fluent{.starting = file.source.sets.at(name->name.name)}};
  FormulaWriter writer(file);
  Formula::Node root = writer.nodeOf(*goal.target, {file, goal});
  if (root.kind == Formula::Node::Kind::Action)
    return {Fluent{.starting = root.labels}};
  return std::move(writer.fluents);
}

Process monitorOfTargets(ArrayRef<Fluent> targets, const Channels &channels) {
  std::set<Words> named;
  for (const Fluent &target : targets)
    for (const Words &label : concat<const Words>(target.starting, target.ending))
      named.insert(label);
  Process watcher;
  std::vector<Process::Transition> &transitions = watcher.states.emplace_back().transitions;
  if (any_of(targets, std::mem_fn(&Fluent::initially)))
    transitions.push_back({Process::Silent, ErrorState});
  for (const Words &label : named) {
    Words name = labelOf(label, channels).path;
    bool starts = any_of(targets, [&](const Fluent &target) { return target.after(label, name) == true; });
    transitions.push_back({static_cast<uint32_t>(watcher.alphabet.size()), starts ? ErrorState : 0});
    watcher.alphabet.push_back(label);
  }
  return watcher;
}

} // namespace tenon::reference
