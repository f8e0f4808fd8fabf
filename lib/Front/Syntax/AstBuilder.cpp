//===- AstBuilder.cpp - ANTLR's rule contexts to the AST ------------------===//

#include "AstBuilder.h"

#include "tenon/Front/Syntax/OperatorOrder.h"
#include "tenon/Front/Syntax/Parser.h"

#include "llvm/ADT/SmallVector.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

using namespace ast;

AstBuilder::Definitions AstBuilder::definitions(P::DefinitionContext *rule) {
  depth = 0;
  depthReported = false;
  dialect = Dialect::Fsp;
  Definitions all = rule->typedConstDef ? typedConstants(rule->typedConstDef)
                    : rule->typeDef     ? typeDefinitions(rule->typeDef)
                                        : Definitions{singleDefinition(rule)};
  for (auto [position, one] : llvm::enumerate(all)) {
    one->given = rule->given != nullptr;
    one->hasSemicolon = rule->ending != nullptr;
    one->range = range(rule);
    one->continues = position > 0;
    one->next = position + 1 < all.size() ? all[position + 1] : nullptr;
  }
  return all;
}

Definition *AstBuilder::singleDefinition(P::DefinitionContext *rule) {
  if (rule->modelDef)
    return modelDefinition(rule->modelDef);
  if (rule->constDef)
    return constDefinition(rule->constDef);
  if (rule->enumDef)
    return enumDefinition(rule->enumDef);
  if (rule->rangeDef)
    return rangeDefinition(rule->rangeDef);
  if (rule->setDef)
    return setDefinition(rule->setDef);
  if (rule->progressDef)
    return progressDefinition(rule->progressDef);
  if (rule->menuDef)
    return context.create<MenuDefinition>(range(rule), identifier(rule->menuDef->name), label(rule->menuDef->labels));
  if (rule->animationDef)
    return animationDefinition(rule->animationDef);
  if (rule->fluentDef)
    return fluentDefinition(rule->fluentDef);
  if (rule->formulaDef)
    return formulaDefinition(rule->formulaDef);
  if (rule->macroDef)
    return macroDefinition(rule->macroDef);
  if (rule->specDef)
    return specDefinition(rule->specDef);
  if (rule->goalDef)
    return goalDefinition(rule->goalDef);
  if (rule->channelDef)
    return channelDefinition(rule->channelDef);
  if (rule->componentDef)
    return componentDefinition(rule->componentDef);
  if (rule->structDef)
    return structDefinition(rule->structDef);
  if (P::InvariantDefinitionContext *invariant = rule->invariantDef) {
    dialect = Dialect::Property;
    return context.create<InvariantDefinition>(range(rule), identifier(invariant->name), expr(invariant->condition));
  }
  if (P::RestrictionDefinitionContext *restriction = rule->restrictionDef) {
    dialect = Dialect::Property;
    return context.create<RestrictionDefinition>(range(rule), identifier(restriction->word).name == "bound",
                                                 expr(restriction->condition));
  }
  if (rule->sharedDef)
    return sharedDefinition(rule->sharedDef, range(rule));
  if (rule->functionDef) {
    dialect = Dialect::Component;
    return context.create<FunctionDefinition>(range(rule), function(rule->functionDef));
  }
  auto path = [&](antlr4::Token *t) {
    return Identifier{tokens.spelling(token(t)).drop_front().drop_back(), range(t)};
  };
  if (P::IncludeDefinitionContext *include = rule->includeDef) {
    auto *result = context.create<IncludeDefinition>(range(rule), include->library ? identifier(include->library)
                                                                                   : path(include->path));
    result->isLibrary = include->library != nullptr;
    return result;
  }
  return context.create<ImportDefinition>(range(rule), identifier(rule->importDef->name), path(rule->importDef->path));
}

Definition *AstBuilder::constDefinition(P::ConstDefinitionContext *rule) {
  auto *definition = context.create<ConstDefinition>(range(rule), identifier(rule->name), expr(rule->value));
  definition->isDirective = identifier(rule->start).name.front() == '#';
  return definition;
}

Definition *AstBuilder::rangeDefinition(P::RangeDefinitionContext *rule) {
  const Expr *low = expr(rule->low);
  return context.create<RangeDefinition>(range(rule), identifier(rule->name), low, expr(rule->high));
}

Definition *AstBuilder::setDefinition(P::SetDefinitionContext *rule) {
  return context.create<SetDefinition>(range(rule), identifier(rule->name), bracedLabelSet(rule->value));
}

Definition *AstBuilder::modelDefinition(P::ModelDefinitionContext *rule) {
  bool isObserver = rule->property && token(rule->property).type == TokenType::Observer;
  Modifiers modifiers{rule->deterministic != nullptr, rule->minimal != nullptr, rule->compose != nullptr,
                      rule->property && !isObserver, isObserver};
  if (rule->property)
    dialect = Dialect::Property;
  return rule->process ? process(rule->process, modifiers, range(rule))
                       : composite(rule->composite, modifiers, range(rule));
}

Definition *AstBuilder::progressDefinition(P::ProgressDefinitionContext *rule) {
  auto *definition = context.create<ProgressDefinition>(range(rule), identifier(rule->name));
  definition->indices = indexSpecs(rule->indices);
  if (rule->condition)
    definition->condition = label(rule->condition);
  definition->labels = label(rule->labels);
  return definition;
}

Definition *AstBuilder::animationDefinition(P::AnimationDefinitionContext *rule) {
  auto *definition = context.create<AnimationDefinition>(range(rule), identifier(rule->name));
  definition->file = {tokens.spelling(token(rule->path)).drop_front().drop_back(), range(rule->path)};
  if (rule->target)
    definition->target = identifier(rule->target);
  definition->hasParts = rule->open != nullptr;
  std::vector<AnimationDefinition::Part> parts;
  for (P::AnimationPartContext *part : rule->parts)
    parts.push_back({identifier(part->name), relabelClauses(part->renaming ? part->renaming->clauses : nullptr),
                     part->renaming != nullptr});
  definition->parts = context.copy(parts);
  definition->hasActions = rule->actions != nullptr;
  definition->actions = relabelClauses(rule->actions);
  definition->hasControls = rule->controls != nullptr;
  definition->controls = relabelClauses(rule->controls);
  return definition;
}

Definition *AstBuilder::fluentDefinition(P::FluentDefinitionContext *rule) {
  auto *definition = context.create<FluentDefinition>(range(rule), identifier(rule->name));
  definition->indices = indexSpecs(rule->indices);
  if (rule->condition) {
    dialect = Dialect::Property;
    definition->condition = expr(rule->condition);
    return definition;
  }
  definition->starting = label(rule->starting);
  definition->ending = label(rule->ending);
  if (rule->initially)
    definition->initially = expr(rule->initially);
  return definition;
}

Definition *AstBuilder::formulaDefinition(P::FormulaDefinitionContext *rule) {
  auto *definition = context.create<FormulaDefinition>(range(rule), identifier(rule->name));
  definition->constraint = token(rule->kind).type != TokenType::Assert;
  definition->property = token(rule->kind).type == TokenType::LtlProperty;
  definition->parameters = parameters(rule->params);
  definition->formula = formula(rule->content);
  if (rule->extension)
    definition->extension = set(rule->extension);
  return definition;
}

static GoalDefinition::GoalKind goalKindOf(size_t word) {
  using GoalKind = GoalDefinition::GoalKind;
  switch (word) {
  case TokenType::Interface:
    return GoalKind::Interface;
  case TokenType::Contract:
    return GoalKind::Contract;
  case TokenType::Repair:
    return GoalKind::Repair;
  case TokenType::Satisfies:
    return GoalKind::Satisfies;
  case TokenType::Refines:
    return GoalKind::Refines;
  case TokenType::Simulates:
    return GoalKind::Simulates;
  case TokenType::Reaches:
    return GoalKind::Reaches;
  case TokenType::ErrorFree:
    return GoalKind::ErrorFree;
  case TokenType::StuckFree:
    return GoalKind::StuckFree;
  case TokenType::RaceFree:
    return GoalKind::RaceFree;
  default:
    return GoalKind::DeadlockFree;
  }
}

void AstBuilder::setReachTarget(P::ReachTargetContext *rule, GoalDefinition &goal) {
  if (rule->condition) {
    dialect = Dialect::Property;
    goal.condition = expr(rule->condition);
  } else if (rule->name) {
    goal.target = context.create<NameFormula>(range(rule), identifier(rule->name), indexSpecs(rule->indices),
                                              llvm::ArrayRef<const Expr *>(), false);
  } else {
    goal.target = context.create<ActionFormula>(range(rule), label(rule->action));
  }
}

llvm::ArrayRef<GoalDefinition::Clause> AstBuilder::contractClauses(const P::GoalDefinitionContext &rule, size_t word) {
  std::vector<GoalDefinition::Clause> clauses;
  for (P::ClauseListContext *list : rule.lists) {
    if (token(list->word).type != word)
      continue;
    if (Identifier again = identifier(list->word); !clauses.empty())
      diagnostics.error(again.range, "this contract has `" + again.name + "` already")
          .note("list all these clauses behind one `" + again.name + "`, with commas between them");
    for (P::ClauseContext *item : list->items) {
      llvm::SaveAndRestore<Dialect> own(dialect, item->condition ? Dialect::Property : dialect);
      if (item->condition)
        clauses.push_back({{"", range(item)}, {}, expr(item->condition)});
      else
        clauses.push_back({identifier(item->name), arguments(item->args)});
    }
  }
  return context.copy(clauses);
}

Definition *AstBuilder::goalDefinition(P::GoalDefinitionContext *rule) {
  auto *definition = context.create<GoalDefinition>(
      range(rule), goalKindOf(token(rule->relation ? rule->relation : rule->start).type));
  definition->asksForAll = rule->relation && token(rule->relation).isImplied;
  if (rule->wanted)
    setReachTarget(rule->wanted, *definition);
  if (rule->fairness) {
    Identifier word = definition->fairness.emplace(identifier(rule->fairness));
    if (word.name != "weak" && word.name != "on" && word.name != "off")
      diagnostics.error(word.range, "there is no fairness `" + word.name + "`")
          .note(word.name == "strong"
                    ? "write `fair weak` here, and `strong` in front of the statements that need it"
                    : "write `fair weak` for fairness to threads, `fair on` for fair choice, or `fair off` for none");
  }
  definition->subject = identifier(rule->subject);
  definition->parameters = parameters(rule->params);
  definition->assumptions = contractClauses(*rule, TokenType::Assumes);
  definition->guarantees = contractClauses(*rule, TokenType::Guarantees);
  definition->followed = contractClauses(*rule, TokenType::Follows);
  setRefinementMapping(rule, *definition);
  if (rule->system)
    definition->system = identifier(rule->system);
  if (rule->property)
    definition->property = identifier(rule->property);
  if (rule->how) {
    std::string name; // A name such as `asym-learn` is several tokens, possibly with spaces between them.
    for (const antlr4::Token *part : rule->how->parts)
      name += tokens.spelling(token(part));
    definition->method = Identifier{context.copy(llvm::StringRef(name)), range(rule->how)};
  }
  if (rule->sizeName)
    definition->every = identifier(rule->sizeName);
  if (rule->leastSize) {
    llvm::SaveAndRestore<Dialect> small(dialect, Dialect::Fsp);
    definition->everyFrom = integerLiteral(rule->leastSize);
    definition->everyTo = rule->lastSize ? integerLiteral(rule->lastSize) : nullptr;
  }
  if (rule->expectation)
    definition->expectation = token(rule->expectation).type == TokenType::Holds ? GoalDefinition::Expectation::Holds
                              : token(rule->expectation).type == TokenType::Vacuous
                                  ? GoalDefinition::Expectation::Vacuous
                                  : GoalDefinition::Expectation::Violated;
  return definition;
}

llvm::ArrayRef<Parameter> AstBuilder::parameters(P::ParametersContext *rule) {
  if (!rule)
    return {};
  std::vector<Parameter> result;
  for (P::ParameterContext *item : rule->items)
    result.push_back({identifier(item->name), expr(item->value)});
  return context.copy(result);
}

std::optional<HidingClause> AstBuilder::hidingClause(P::HidingContext *rule) {
  if (!rule)
    return std::nullopt;
  return HidingClause{range(rule), token(rule->kind).type == TokenType::At, set(rule->labels)};
}

//===----------------------------------------------------------------------===//
// Expressions, labels, sets and indices
//===----------------------------------------------------------------------===//

AstBuilder::DepthScope::DepthScope(AstBuilder &owner, size_t by, const antlr4::Token *where)
    : builder(owner), levels(by) {
  builder.depth += levels;
  if (exceedsDepthLimit() && !builder.depthReported) {
    builder.depthReported = true;
    builder.diagnostics
        .error(builder.range(where), "this expression has too many levels of operators (the limit is " +
                                         llvm::Twine(MaxExpressionDepth) + ")")
        .note("divide it, for example by naming parts of it with `const`");
  }
}

bool AstBuilder::DepthScope::exceedsDepthLimit() const {
  return builder.depth > MaxExpressionDepth;
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

static std::pair<BinaryOperator, unsigned> binaryOperator(size_t type) {
  switch (type) {
  case TokenType::BarBar:
    return {BinaryOperator::Or, 1};
  case TokenType::AmpAmp:
    return {BinaryOperator::And, 2};
  case TokenType::Bar:
    return {BinaryOperator::BitOr, 3};
  case TokenType::Caret:
    return {BinaryOperator::BitXor, 4};
  case TokenType::Ampersand:
    return {BinaryOperator::BitAnd, 5};
  case TokenType::EqualEqual:
    return {BinaryOperator::Equal, 6};
  case TokenType::NotEqual:
    return {BinaryOperator::NotEqual, 6};
  case TokenType::Less:
    return {BinaryOperator::Less, 7};
  case TokenType::LessEqual:
    return {BinaryOperator::LessEqual, 7};
  case TokenType::Greater:
    return {BinaryOperator::Greater, 7};
  case TokenType::GreaterEqual:
    return {BinaryOperator::GreaterEqual, 7};
  case TokenType::In:
    return {BinaryOperator::In, 7};
  case TokenType::ShiftLeft:
    return {BinaryOperator::ShiftLeft, 8};
  case TokenType::ShiftRight:
    return {BinaryOperator::ShiftRight, 8};
  case TokenType::Plus:
    return {BinaryOperator::Add, 9};
  case TokenType::Minus:
    return {BinaryOperator::Subtract, 9};
  case TokenType::Star:
    return {BinaryOperator::Multiply, 10};
  case TokenType::Slash:
    return {BinaryOperator::Divide, 10};
  case TokenType::StarStar:
    return {BinaryOperator::Power, PowerPrecedence};
  default:
    assert(type == TokenType::Percent);
    return {BinaryOperator::Remainder, 10};
  }
}

template <typename OperandRule>
const Expr *AstBuilder::binaryOperatorChain(const std::vector<OperandRule *> &operands,
                                            const std::vector<antlr4::Token *> &ops) {
  if (ops.empty())
    return operand(operands.front());
  auto precedence = [&](size_t i) { return binaryOperator(token(ops[i]).type).second; };
  size_t levels = 1;
  if (ops.size() > 1) {
    std::vector<size_t> leaves(operands.size(), 0);
    levels = resolveOperators<size_t>(leaves, ops.size(), precedence,
                                      [](size_t left, size_t, size_t right) { return std::max(left, right) + 1; });
  }
  DepthScope scope(*this, levels, operands.front()->start);
  if (scope.exceedsDepthLimit())
    return operand(operands.front());

  llvm::SmallVector<const Expr *, 4> built;
  for (OperandRule *rule : operands)
    built.push_back(operand(rule));
  for (size_t i = 0; i < ops.size(); ++i)
    if (token(ops[i]).type == TokenType::StarStar && !operands[i]->signs.empty())
      diagnostics
          .error(range(operands[i]->signs.back()), "it is not clear what this sign is of: `" +
                                                       tokens.spelling(token(operands[i]->signs.back())) +
                                                       "` or `**` first?")
          .note("write parentheses: `-(x**2)` or `(-x)**2`");
  return resolveOperators<const Expr *>(
      built, ops.size(), precedence, [&](const Expr *left, size_t i, const Expr *right) -> const Expr * {
        return binaryExpr(binaryOperator(token(ops[i]).type).first, range(ops[i]), left, right);
      });
}

/// Reports invalid prefix operators. Plain FSP allows only one, as LTSA does. Expressions with data reject adjacent
/// signs, as in `--x` and `x-- - y`, because C gives them another meaning.
void AstBuilder::checkPrefixOperators(llvm::ArrayRef<antlr4::Token *> signs) {
  if (signs.size() == 1 && token(signs.front()).type == TokenType::Tilde)
    rejectInPlainFsp(range(signs.front()), "the operator `~`");
  if (signs.size() < 2)
    return;
  if (dialect == Dialect::Fsp) {
    diagnostics.error(range(signs[1]), "an operand can have one sign only")
        .note("use parentheses: `" + identifier(signs[0]).name + "(" + identifier(signs[1]).name + "x)`");
    return;
  }
  for (const antlr4::Token *sign : signs) {
    size_t begin = tokens.at(token(sign).index - 1).begin, end = token(sign).end;
    llvm::StringRef pair = tokens.source().slice(begin, end);
    if (pair != "++" && pair != "--")
      continue;
    diagnostics.error(tokens.range(begin, end), "`" + pair + "` changes a variable, and cannot stand here")
        .note("two signs need a space between them");
    return;
  }
}

static UnaryOperator unaryOperator(size_t type) {
  return type == TokenType::Plus          ? UnaryOperator::Plus
         : type == TokenType::Minus       ? UnaryOperator::Minus
         : type == TokenType::ByReference ? UnaryOperator::Address
         : type == TokenType::Bang        ? UnaryOperator::Not
                                          : UnaryOperator::Complement;
}

template <typename OperandRule> const Expr *AstBuilder::operand(OperandRule *rule) {
  // The first prefix operator already counts toward the nesting limit, so only the others add depth.
  DepthScope scope(*this, rule->signs.empty() ? 0 : rule->signs.size() - 1, rule->start);
  const antlr4::Token *first = rule->signs.empty() ? rule->start : tokens.get(token(rule->signs.back()).index + 1);
  const Expr *result = nullptr;
  if constexpr (std::is_same_v<OperandRule, P::DataOperandContext>) {
    // In `a[i][1..2][j]`, the variable's path ends before the slice. The slice and the later selectors apply to a
    // value.
    auto slice = llvm::find_if(rule->steps,
                               [&](P::PathStepContext *step) { return step->high && !rule->args && !rule->postfix; });
    rule->parts.insert(rule->parts.begin(), slice, rule->steps.end());
    rule->steps.erase(slice, rule->steps.end());
    const antlr4::Token *last = !rule->parts.empty() ? tokens.get(token(rule->parts.front()->start).index - 1)
                                : rule->tested       ? tokens.get(token(rule->tested).index - 2)
                                                     : rule->stop;
    result = applySelectors(operandWithoutPrefix(rule, span(first, last)), rule->parts);
    if (rule->tested)
      result = containerExpr(span(first, rule->stop), ContainerExpr::Form::Is, rule->tested, {result});
  } else {
    result = operandWithoutPrefix(rule, span(first, rule->stop));
  }
  if (scope.exceedsDepthLimit())
    return result;
  llvm::ArrayRef<antlr4::Token *> signs = rule->signs;
  if (signs.size() >= 2 && dialect == Dialect::Component && llvm::isa<NameExpr, PathExpr>(result)) {
    const antlr4::Token *front = signs.end()[-2];
    if (llvm::StringRef pair = tokens.source().slice(token(front).begin, token(signs.back()).end);
        pair == "++" || pair == "--") {
      result = builtinCall(span(front, rule->stop), CallForm::Prefix, {pair, span(front, signs.back())}, {result});
      signs = signs.drop_back(2);
    }
  }
  checkPrefixOperators(signs);
  for (const antlr4::Token *sign : llvm::reverse(signs))
    result = context.create<UnaryExpr>(span(sign, rule->stop), unaryOperator(token(sign).type), result);
  return result;
}

template <typename OperandRule> const Expr *AstBuilder::operandWithoutPrefix(OperandRule *rule, llvm::SMRange where) {
  constexpr bool IsData = std::is_same_v<OperandRule, P::DataOperandContext>;
  const Expr *result = nullptr;
  if constexpr (IsData) {
    if (rule->decimal) {
      rejectInPlainFsp(range(rule->decimal), "a decimal number");
      result = context.create<DecimalExpr>(range(rule->decimal), tokens.spelling(token(rule->decimal)));
    } else if (rule->postfix) {
      const Expr *changed = nameOrPathOrCall(rule, span(rule->name, tokens.get(token(rule->postfix).index - 1)));
      result = builtinCall(where, CallForm::Postfix, identifier(rule->postfix), {changed});
    } else if (rule->spawned) {
      result = spawnCall(rule->spawned);
    } else if (rule->any) {
      result = anyCall(rule, where);
    } else if (rule->name) {
      result = nameOrPathOrCall(rule, where);
    } else if (rule->quantifier) {
      rejectInPlainFsp(range(rule->quantifier), "a quantifier");
      llvm::ArrayRef<IndexSpec> indices = indexSpecs(rule->indices, /*isOverData=*/true);
      QuantifierExpr *whole = quantifier(rule, where, indices, rule->quantified ? operand(rule->quantified) : nullptr);
      whole->otherwise = rule->otherwise.empty() ? nullptr : binaryOperatorChain(rule->otherwise, rule->ops);
      result = whole;
    } else if (rule->tag) {
      result = containerExpr(where, ContainerExpr::Form::Tagged, rule->tag, exprs(rule->items));
    } else if (rule->counted) {
      result = context.create<UnaryExpr>(where, UnaryOperator::Size, operand(rule->counted));
    } else if (rule->list) {
      result = context.create<ListExpr>(where, exprs(rule->items));
    }
  } else if (rule->name) {
    result = context.create<NameExpr>(identifier(rule->name));
  } else if (rule->macro) {
    auto *call = context.create<CallExpr>(where, identifier(rule->macro), nullptr, exprs(rule->args->items));
    call->label = calleeLabel(call->callee, {});
    result = call;
  }
  if (result)
    ;
  else if (rule->integer)
    result = integerLiteral(rule->integer);
  else if (rule->inner)
    result = context.create<ParenExpr>(where, expr(rule->inner));
  else if (rule->constant)
    result = context.create<LabelConstantExpr>(where, label(rule->constant));
  else if (rule->sizeOf)
    result = context.create<SetSizeExpr>(where, set(rule->sizeOf));
  else
    result = context.create<SetElementExpr>(where, set(rule->elementOf), expr(rule->position));
  return result;
}

const Expr *AstBuilder::expr(P::ExprContext *rule) {
  return conditionalExpr(rule);
}

const Expr *AstBuilder::expr(P::AdditiveContext *rule) {
  return binaryOperatorChain(rule->operands, rule->ops);
}

/// Reports the construct `what`, such as a call, if the current definition is plain FSP. The grammar cannot reject
/// such constructs, because FSP's indices, bounds and guards share its rules with the expressions of components.
void AstBuilder::rejectInPlainFsp(llvm::SMRange where, const llvm::Twine &what) {
  if (dialect == Dialect::Fsp)
    diagnostics.error(where, what + " cannot be used here")
        .note("expressions of FSP have the operators `|| && | ^ & == != < <= > >= << >> + - * / % !` on numbers; more "
              "can be written in a `component`, and in the constraints of a `property` or `observer`");
}

const Expr *AstBuilder::expr(P::DataExprContext *rule) {
  for (const antlr4::Token *op : rule->ops)
    if (token(op).type == TokenType::StarStar)
      rejectInPlainFsp(range(op), "the operator `**`");
  const Expr *front = conditionalExpr(rule);
  if (!rule->implies)
    return front;
  DepthScope scope(*this, 2, rule->start);
  return scope.exceedsDepthLimit() ? front : implication(front, range(rule->implies), expr(rule->consequence));
}

template <typename ExprRule> const Expr *AstBuilder::conditionalExpr(ExprRule *rule) {
  const Expr *condition = binaryOperatorChain(rule->operands, rule->ops);
  if (!rule->whenTrue)
    return condition;
  DepthScope scope(*this, 1, rule->start);
  if (scope.exceedsDepthLimit())
    return condition;
  const Expr *whenTrue = expr(rule->whenTrue);
  const Expr *whenFalse = expr(rule->whenFalse);
  // The grammar parses `c ? a : b ==> d` as `c ? a : (b ==> d)`. But `==>` has the lower precedence, so rebuild the
  // expression as `(c ? a : b) ==> d`.
  if (const auto *last = llvm::dyn_cast<BinaryExpr>(whenFalse); last && last->premise)
    return implication(context.create<ConditionalExpr>(span(condition->range, last->premise->range), condition,
                                                       whenTrue, last->premise),
                       last->opRange, last->rhs);
  return context.create<ConditionalExpr>(range(rule), condition, whenTrue, whenFalse);
}

llvm::ArrayRef<PathStep> AstBuilder::pathSteps(const std::vector<P::PathStepContext *> &rules) {
  std::vector<PathStep> steps;
  for (P::PathStepContext *item : rules) {
    PathStep step;
    step.range = range(item);
    if (item->high)
      diagnostics.error(step.range, "one index is needed here, and this is a range");
    if (item->name)
      step.name = identifier(item->name);
    else
      step.index = expr(item->index);
    steps.push_back(step);
  }
  return context.copy(steps);
}

/// Builds an operand that starts with a name: a plain name, a path such as `a[i].x`, or a call.
const Expr *AstBuilder::nameOrPathOrCall(P::DataOperandContext *rule, llvm::SMRange where) {
  Identifier root = identifier(rule->name);
  llvm::ArrayRef<PathStep> steps = pathSteps(rule->steps);
  if (rule->args) {
    bool isBits = root.name == "bits" && steps.size() == 1 && steps[0].index;
    if (!steps.empty() || token(rule->name).type == TokenType::Lower)
      rejectInPlainFsp(where, "a call");
    auto *call = context.create<CallExpr>(where, root, isBits ? steps[0].index : nullptr, exprs(rule->args->items));
    if (!isBits && !(steps.empty() && (root.name == "int" || root.name == "real")))
      call->label = calleeLabel(root, steps);
    for (const PathStep &step : steps)
      if (!step.index)
        call->callee = step.name;
    if (root.name == "any" && call->arguments.size() == 1 && llvm::isa<NameExpr>(call->arguments.front())) {
      const auto &name = llvm::cast<NameExpr>(*call->arguments.front());
      auto *type = context.create<TypeName>();
      type->kind = TypeName::Kind::Named;
      type->range = name.range;
      type->name = {name.name, name.range};
      call->type = type;
    }
    return call;
  }
  if (steps.empty()) {
    // Error recovery inserts an empty name for a missing value.
    auto *name = context.create<NameExpr>(root.name.empty() ? Identifier{"_", root.range} : root);
    name->isDeclaredType = !name->mayNameType() && token(rule->name).type == TokenType::Upper;
    return name;
  }
  rejectInPlainFsp(steps.front().range, steps.front().index ? "an element of an array" : "a name with a dot");
  return context.create<PathExpr>(where, root, steps);
}

LabelElement *AstBuilder::calleeLabel(Identifier root, llvm::ArrayRef<PathStep> steps) {
  std::vector<LabelPart> parts(1);
  parts.front().name = root.name;
  parts.front().range = root.range;
  for (const PathStep &step : steps) {
    LabelPart &part = parts.emplace_back();
    if (step.index) {
      part.kind = LabelPart::Kind::Index;
      part.range = step.range;
      part.index.range = step.index->range;
      part.index.low = step.index;
    } else {
      part.name = step.name.name;
      part.range = step.name.range;
      part.dotBefore = true;
    }
  }
  auto *result = context.create<LabelElement>();
  result->range = span(root.range, parts.back().range);
  result->parts = context.copy(parts);
  return result;
}

const Expr *AstBuilder::integerLiteral(antlr4::Token *t) {
  llvm::StringRef spelling = tokens.spelling(token(t)), digits = spelling;
  unsigned radix = 10;
  if (digits.size() > 1 && digits[0] == '0') {
    radix = digits[1] == 'x' || digits[1] == 'X' ? 16 : 8;
    digits = digits.drop_front(radix == 16 ? 2 : 1);
  }
  uint32_t value = 0;
  bool fits = !digits.getAsInteger(radix, value) && value <= INT32_MAX;
  if (!fits) {
    value = 0;
    // Outside plain FSP, an integer literal may have any length. Sema rejects one that does not fit its context.
    if (dialect != Dialect::Fsp)
      return context.create<IntegerExpr>(range(t), spelling, 0, false);
    diagnostics.error(range(t), "the number " +
                                    (spelling.size() > 40 ? spelling.take_front(37).str() + "..." : spelling.str()) +
                                    " is too large: the largest is 2147483647");
  }
  return context.create<IntegerExpr>(range(t), spelling, static_cast<int32_t>(value));
}

template <typename ExprRule> llvm::ArrayRef<const Expr *> AstBuilder::exprs(const std::vector<ExprRule *> &rules) {
  std::vector<const Expr *> result;
  result.reserve(rules.size());
  for (ExprRule *rule : rules)
    result.push_back(expr(rule));
  return context.copy(result);
}

template llvm::ArrayRef<const Expr *> AstBuilder::exprs(const std::vector<P::ExprContext *> &);
template llvm::ArrayRef<const Expr *> AstBuilder::exprs(const std::vector<P::DataExprContext *> &);

llvm::ArrayRef<const Expr *> AstBuilder::arguments(P::ArgumentsContext *rule) {
  return rule ? exprs(rule->items) : llvm::ArrayRef<const Expr *>();
}

//===----------------------------------------------------------------------===//
// Labels and sets
//===----------------------------------------------------------------------===//

LabelPart AstBuilder::namePart(antlr4::Token *name, bool dotBefore) {
  LabelPart part;
  part.kind = LabelPart::Kind::Name;
  part.range = range(name);
  part.name = tokens.spelling(token(name));
  part.dotBefore = dotBefore;
  if (part.name == "tau")
    diagnostics.error(part.range, "`tau` is the silent action and cannot be written as a label")
        .note("to make an action silent, hide it with `\\ {…}` at the end of the definition");
  return part;
}

template <typename PartRule> static grammar::TenonParser::BracesContext *listedBracesOf(PartRule *rule) {
  if constexpr (requires { rule->listed; })
    return rule->listed;
  else
    return nullptr;
}

template <typename PartRule> LabelPart AstBuilder::labelPart(PartRule *rule, bool dotBefore) {
  if (rule->name)
    return namePart(rule->name, dotBefore);
  LabelPart part;
  part.dotBefore = dotBefore;
  // The range excludes the dot before the part.
  part.range = span(tokens.get(token(rule->start).index + (dotBefore ? 1 : 0)), rule->stop);
  if (rule->index) {
    part.kind = LabelPart::Kind::Index;
    part.index = indexSpec(rule->index);
    return part;
  }
  part.kind = LabelPart::Kind::Set;
  llvm::ArrayRef<P::SetContext *> sets = rule->sets;
  if (P::BracesContext *first = listedBracesOf(rule)) {
    part.set = labelSetDifference(bracedLabelSet(first), sets);
  } else {
    part.set = labelSetDifference(set(sets.front()), sets.drop_front());
  }
  return part;
}

template <typename LabelRule> const LabelElement *AstBuilder::label(LabelRule *rule) {
  llvm::SmallVector<LabelPart, 4> parts;
  parts.push_back(labelPart(rule->head, false));
  for (P::LabelTailContext *tail : rule->tail)
    parts.push_back(labelPart(tail, token(tail->start).type == TokenType::Dot));
  auto *result = context.create<LabelElement>();
  result->range = range(rule);
  result->parts = context.copy(llvm::ArrayRef<LabelPart>(parts));
  return result;
}

template const LabelElement *AstBuilder::label(P::LabelContext *);
template const LabelElement *AstBuilder::label(P::ActionLabelContext *);
template const LabelElement *AstBuilder::label(P::ConstantLabelContext *);

const LabelSet *AstBuilder::set(P::SetContext *rule) {
  if (rule->listed)
    return bracedLabelSet(rule->listed);
  return context.create<LabelSet>(range(rule), identifier(rule->name));
}

const LabelSet *AstBuilder::bracedLabelSet(P::BracesContext *rule) {
  std::vector<const LabelElement *> elements;
  elements.reserve(rule->items.size());
  for (P::LabelContext *item : rule->items)
    elements.push_back(label(item));
  return context.create<LabelSet>(range(rule), context.copy(elements));
}

const LabelSet *AstBuilder::labelSetDifference(const LabelSet *left, llvm::ArrayRef<P::SetContext *> subtracted) {
  DepthScope scope(*this, subtracted.size(), subtracted.empty() ? nullptr : subtracted.front()->start);
  if (scope.exceedsDepthLimit())
    return left;
  for (P::SetContext *rule : subtracted) {
    const LabelSet *right = set(rule);
    left = context.create<LabelSet>(span(left->range, right->range), left, right);
  }
  return left;
}

//===----------------------------------------------------------------------===//
// Indices and relabelling
//===----------------------------------------------------------------------===//

static bool isUpperName(const Expr *e) {
  const auto *name = llvm::dyn_cast<NameExpr>(e);
  return name && name->mayNameType();
}

IndexSpec AstBuilder::indexSpec(P::IndexSpecContext *rule, bool isOverData) {
  IndexSpec spec;
  spec.range = range(rule);
  if (rule->variable)
    spec.variable = identifier(rule->variable);
  addFilter(spec, rule, isOverData);
  if (rule->listed) {
    spec.kind = IndexSpec::Kind::Set;
    spec.set = labelSetDifference(bracedLabelSet(rule->listed), rule->minus);
    return spec;
  }
  if (rule->variable && !rule->high && rule->low->start == rule->low->stop &&
      token(rule->low->start).type == TokenType::Decimal) {
    auto [low, high] = llvm::StringRef(tokens.spelling(token(rule->low->start))).split('.');
    diagnostics.error(range(rule->low), "a range is written with two dots")
        .note("write `" + spec.variable->name + ":" + low + ".." + high + "`");
    spec.kind = IndexSpec::Kind::Range;
    spec.low = spec.high = context.create<IntegerExpr>(range(rule->low), "0", 0);
    return spec;
  }
  spec.low = expr(rule->low);
  if (rule->high) {
    spec.kind = IndexSpec::Kind::Range;
    spec.high = expr(rule->high);
  } else if (!rule->minus.empty()) {
    const auto *name = llvm::dyn_cast<NameExpr>(spec.low);
    if (!name || !isUpperName(name)) {
      diagnostics.error(spec.low->range, "expected a set before `\\`: its name, or labels in braces");
      return spec;
    }
    spec.kind = IndexSpec::Kind::Set;
    spec.set =
        labelSetDifference(context.create<LabelSet>(name->range, Identifier{name->name, name->range}), rule->minus);
    spec.low = nullptr;
  } else if (spec.variable && !isUpperName(spec.low) && (!isOverData || llvm::isa<IntegerExpr>(spec.low))) {
    diagnostics.error(spec.low->range, "expected a range or a set for the variable `" + spec.variable->name + "`")
        .note("a range is written `" + spec.variable->name + ":0..3`; a single value needs no variable");
  }
  return spec;
}

llvm::ArrayRef<IndexSpec> AstBuilder::indexSpecs(const std::vector<P::IndexSpecContext *> &rules, bool isOverData) {
  std::vector<IndexSpec> result;
  result.reserve(rules.size());
  for (P::IndexSpecContext *rule : rules)
    result.push_back(indexSpec(rule, isOverData));
  return context.copy(result);
}

const RelabelClause *AstBuilder::relabelClause(P::RelabelClauseContext *rule) {
  auto *clause = context.create<RelabelClause>();
  clause->range = range(rule);
  if (rule->newLabel) {
    clause->newLabel = label(rule->newLabel);
    clause->oldLabel = label(rule->oldLabel);
  } else {
    clause->indices = indexSpecs(rule->indices);
    clause->clauses = relabelClauses(rule->clauses);
  }
  return clause;
}

llvm::ArrayRef<const RelabelClause *> AstBuilder::relabelClauses(P::RelabelClausesContext *rule) {
  if (!rule)
    return {};
  std::vector<const RelabelClause *> clauses;
  clauses.reserve(rule->items.size());
  for (P::RelabelClauseContext *item : rule->items)
    clauses.push_back(relabelClause(item));
  return context.copy(clauses);
}

//===----------------------------------------------------------------------===//
// Processes
//===----------------------------------------------------------------------===//

Definition *AstBuilder::process(P::ProcessDefinitionContext *rule, Modifiers modifiers, llvm::SMRange where) {
  P::FirstProcessContext *first = rule->first;
  auto *definition = context.create<ProcessDefinition>(where, identifier(first->name));
  definition->modifiers = modifiers;
  definition->parameters = parameters(first->params);

  std::vector<LocalProcess> locals;
  locals.reserve(rule->others.size() + 1);
  LocalProcess start;
  start.range = range(first);
  start.idle = first->idle != nullptr;
  start.name = definition->name;
  start.accepting = first->accepting != nullptr;
  start.indices = indexSpecs(first->indices);
  start.body = body(first->content);
  if (!start.indices.empty())
    diagnostics
        .error(start.indices.front().range,
               "process name cannot be indexed: `" + start.name.name + "` is the start state, which is one state")
        .note(
            "start from one value of the index: `" + start.name.name + " = " + start.name.name + "[0], " +
            start.name.name + "[" +
            tokens.source().slice(token(first->indices.front()->start).begin, token(first->indices.front()->stop).end) +
            "] = …`")
        .note("if it is a local process of the definition before, end that one with `,` instead of `.`");
  locals.push_back(start);
  for (P::LocalProcessContext *other : rule->others)
    locals.push_back(localProcess(other));
  definition->locals = context.copy(locals);

  if (rule->extension)
    definition->extension = set(rule->extension);
  if (rule->renaming) {
    definition->hasRelabels = true;
    definition->relabels = relabelClauses(rule->renaming->clauses);
  }
  definition->hiding = hidingClause(rule->hide);
  return definition;
}

LocalProcess AstBuilder::localProcess(P::LocalProcessContext *rule) {
  LocalProcess local;
  local.range = range(rule);
  local.idle = rule->idle != nullptr;
  if (rule->mark) {
    local.mark = token(rule->mark).type == TokenType::Accept ? LocalProcess::Mark::Accept : LocalProcess::Mark::Reject;
    if (dialect == Dialect::Fsp)
      diagnostics
          .error(range(rule->mark), "only the states of components, properties and observers can be marked `" +
                                        tokens.spelling(token(rule->mark)) + "`")
          .note("write `property` or `observer` in front of the definition if that is what it is");
  }
  local.name = identifier(rule->name);
  if (!rule->dotted.empty()) {
    std::string name = local.name.name.str();
    for (antlr4::Token *part : rule->dotted)
      name += "." + tokens.spelling(token(part)).str();
    local.name.name = context.copy(llvm::StringRef(name));
    local.name.range = span(rule->name, rule->dotted.back());
  }
  local.accepting = rule->accepting != nullptr;
  local.indices = indexSpecs(rule->indices);
  local.body = body(rule->content);
  return local;
}

const ProcessBody *AstBuilder::body(P::BodyContext *rule) {
  if (rule->ref)
    return processReference(rule->ref);
  return rule->cond ? conditionalBody(rule->cond) : choice(rule->options);
}

const ProcessBody *AstBuilder::conditionalBody(P::ConditionalContext *rule) {
  std::vector<IfBody::Branch> branches;
  branches.reserve(rule->conditions.size());
  for (size_t i = 0; i < rule->conditions.size(); ++i) {
    const Expr *condition = expr(rule->conditions[i]);
    branches.push_back({condition, body(rule->bodies[i])});
  }
  const ProcessBody *otherwise = rule->otherwiseReference ? processReference(rule->otherwiseReference)
                                 : rule->otherwiseChoice  ? choice(rule->otherwiseChoice)
                                                          : nullptr;
  return context.create<IfBody>(range(rule), context.copy(branches), otherwise);
}

const ProcessBody *AstBuilder::choice(P::ChoiceContext *rule) {
  std::vector<const Alternative *> alternatives;
  alternatives.reserve(rule->items.size());
  std::vector<const Action *> actions;
  for (P::AlternativeContext *item : rule->items) {
    auto *alternative = context.create<Alternative>();
    alternative->range = range(item);
    if (item->guard)
      alternative->guard = expr(item->guard);
    actions.clear();
    for (P::OperationContext *operation : item->acts)
      actions.push_back(action(operation));
    alternative->actions = context.copy(actions);
    alternative->body = body(item->content);
    alternatives.push_back(alternative);
  }
  return context.create<ChoiceBody>(range(rule), context.copy(alternatives));
}

const ProcessBody *AstBuilder::processReference(P::ReferenceContext *rule) {
  std::vector<SequentialCall> calls;
  for (P::CallContext *item : rule->calls) {
    calls.push_back({identifier(item->name), arguments(item->args), item->args != nullptr});
    if (item->separator && token(item->separator).type != TokenType::Semicolon)
      diagnostics.warning(Warning::SuspectSign, range(item->separator),
                          "this `" + tokens.spelling(token(item->separator)) +
                              "` is read as `;`, as LTSA does after parameters");
  }
  return context.create<ReferenceBody>(range(rule), context.copy(calls), identifier(rule->name), exprs(rule->indices));
}

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

Definition *AstBuilder::composite(P::CompositeDefinitionContext *rule, Modifiers modifiers, llvm::SMRange where) {
  auto *definition = context.create<CompositeDefinition>(where, identifier(rule->name));
  definition->modifiers = modifiers;
  definition->parameters = parameters(rule->params);
  definition->body = compositeBody(rule->content);
  if (rule->control)
    definition->control = identifier(rule->control);
  if (P::SpecUseContext *use = rule->use)
    definition->spec = {identifier(use->name), use->before ? set(use->before) : nullptr,
                        use->after ? set(use->after) : nullptr};
  if (rule->priority)
    definition->priority =
        PriorityClause{span(rule->priority, rule->priorityLabels->stop),
                       token(rule->priority).type == TokenType::ShiftRight, set(rule->priorityLabels)};
  definition->hiding = hidingClause(rule->hide);
  return definition;
}

const CompositeBody *AstBuilder::compositeBody(P::CompositeBodyContext *rule) {
  if (rule->single)
    return compositeOperand(rule->single);
  std::vector<CompositeIf::Branch> branches;
  branches.reserve(rule->conditions.size());
  for (size_t i = 0; i < rule->conditions.size(); ++i) {
    const Expr *condition = expr(rule->conditions[i]);
    branches.push_back({condition, compositeBody(rule->bodies[i])});
  }
  const CompositeBody *otherwise = rule->otherwise ? compositeOperand(rule->otherwise) : nullptr;
  return context.create<CompositeIf>(range(rule), context.copy(branches), otherwise);
}

const CompositeBody *AstBuilder::compositeOperand(P::CompositeOperandContext *rule) {
  if (rule->inner) {
    llvm::ArrayRef<IndexSpec> indices = indexSpecs(rule->indices);
    return context.create<CompositeForall>(range(rule), indices, compositeBody(rule->inner));
  }
  Decoration decoration;
  if (rule->share) {
    decoration.share = label(rule->firstLabel);
    decoration.prefix = rule->secondLabel ? label(rule->secondLabel) : nullptr;
  } else if (rule->firstLabel) {
    decoration.prefix = label(rule->firstLabel);
  }
  if (rule->renaming) {
    decoration.hasRelabels = true;
    decoration.relabels = relabelClauses(rule->renaming->clauses);
  }
  if (rule->name)
    return context.create<CompositeInstance>(range(rule), decoration, identifier(rule->name), arguments(rule->args),
                                             rule->args != nullptr);
  std::vector<const CompositeBody *> operands;
  operands.reserve(rule->operands.size());
  for (P::CompositeBodyContext *item : rule->operands)
    operands.push_back(compositeBody(item));
  return context.create<CompositeParallel>(range(rule), decoration, context.copy(operands));
}

//===----------------------------------------------------------------------===//
// Formulas
//===----------------------------------------------------------------------===//

const FormulaNode *AstBuilder::formula(P::FormulaContext *rule) {
  const FormulaNode *result = formulaAtom(rule->content);
  for (size_t i = rule->prefixes.size(); i-- > 0;)
    result = formulaPrefix(rule->prefixes[i], result);
  return result;
}

const FormulaNode *AstBuilder::formulaPrefix(P::FormulaPrefixContext *prefix, const FormulaNode *operand) {
  llvm::SMRange where = span(range(prefix->start), operand->range);
  size_t type = token(prefix->op).type;
  if (type == TokenType::Forall || type == TokenType::Exists)
    return context.create<QuantifierFormula>(where, type == TokenType::Forall, indexSpecs(prefix->indices), operand);
  TemporalUnary op = type == TokenType::Bang         ? TemporalUnary::Not
                     : type == TokenType::Next       ? TemporalUnary::Next
                     : type == TokenType::Eventually ? TemporalUnary::Eventually
                                                     : TemporalUnary::Always;
  return context.create<UnaryFormula>(where, op, operand);
}

const FormulaNode *AstBuilder::formulaAtom(P::FormulaAtomContext *rule) {
  if (rule->value)
    return context.create<RigidFormula>(range(rule), expr(rule->value));
  if (rule->name)
    return context.create<NameFormula>(range(rule), identifier(rule->name), indexSpecs(rule->indices),
                                       arguments(rule->args), rule->args != nullptr);
  if (rule->action) {
    // In a formula, `[x == 1]` parses as a label with an index, but may be meant as a condition. Accept the syntax of
    // conditions in such an index, so that Sema can give a better error message.
    llvm::SaveAndRestore<Dialect> own(dialect, rule->action->head->index ? Dialect::Property : dialect);
    return context.create<ActionFormula>(range(rule), label(rule->action));
  }
  return context.create<ParenFormula>(range(rule), formulaOperators(rule));
}

static TemporalBinary temporalOperator(size_t type) {
  switch (type) {
  case TokenType::BarBar:
    return TemporalBinary::Or;
  case TokenType::AmpAmp:
    return TemporalBinary::And;
  case TokenType::Arrow:
    return TemporalBinary::Implies;
  case TokenType::Iff:
    return TemporalBinary::Iff;
  case TokenType::Until:
    return TemporalBinary::Until;
  default:
    assert(type == TokenType::WeakUntil);
    return TemporalBinary::WeakUntil;
  }
}

const FormulaNode *AstBuilder::formulaOperators(P::FormulaAtomContext *rule) {
  DepthScope scope(*this, rule->ops.size(), rule->start);
  if (scope.exceedsDepthLimit())
    return formula(rule->operands.front());

  auto combine = [&](const FormulaNode *left, size_t op, const FormulaNode *right) -> const FormulaNode * {
    if (!left)
      return right;
    return context.create<BinaryFormula>(span(left->range, right->range), temporalOperator(token(rule->ops[op]).type),
                                         left, right);
  };
  // There are three precedence levels, lowest first: `||`, then at most one of `U W -> <->`, then `&&`. A null operand
  // has not been read yet.
  const FormulaNode *disjunction = nullptr, *middle = nullptr, *conjunction = formula(rule->operands.front());
  size_t orOp = 0, middleOp = 0;
  for (size_t i = 0; i < rule->ops.size(); ++i) {
    const FormulaNode *next = formula(rule->operands[i + 1]);
    size_t type = token(rule->ops[i]).type;
    if (type == TokenType::AmpAmp) {
      conjunction = combine(conjunction, i, next);
      continue;
    }
    if (type == TokenType::BarBar) {
      disjunction = combine(disjunction, orOp, combine(middle, middleOp, conjunction));
      middle = nullptr;
      orOp = i;
    } else {
      if (middle)
        diagnostics
            .error(range(rule->ops[i]), "`" + tokens.spelling(token(rule->ops[i])) + "` cannot follow `" +
                                            tokens.spelling(token(rule->ops[middleOp])) + "` without parentheses")
            .note(range(rule->ops[middleOp]), "put the part that belongs together in parentheses");
      middle = combine(middle, middleOp, conjunction);
      middleOp = i;
    }
    conjunction = next;
  }
  return combine(disjunction, orOp, combine(middle, middleOp, conjunction));
}

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

Definition *AstBuilder::channelDefinition(P::ChannelDefinitionContext *rule) {
  dialect = Dialect::Component;
  auto *definition = context.create<ChannelDefinition>(range(rule));
  std::vector<const LabelElement *> names;
  for (P::LabelContext *name : rule->names)
    names.push_back(label(name));
  definition->names = context.copy(names);
  definition->type = dataType(rule->type);
  llvm::StringSet<> seen;
  for (P::ChannelTraitContext *trait : rule->traits) {
    Identifier word = identifier(trait->start);
    if (!seen.insert(word.name).second)
      diagnostics.error(word.range, "`" + word.name + "` is written twice");
    if (trait->capacity)
      definition->capacity = expr(trait->capacity);
  }
  definition->isShared = rule->shared != nullptr;
  definition->lossy = seen.contains("lossy");
  definition->duplicating = seen.contains("duplicating");
  definition->reordering = seen.contains("reordering");
  if (!seen.empty() && !definition->capacity) {
    Identifier word = identifier(rule->traits.front()->start);
    diagnostics.error(word.range, "only a channel with a buffer can be `" + word.name + "`")
        .note("say how many values it holds: `buffer 2 " + word.name + "`");
  }
  return definition;
}

Definition *AstBuilder::sharedDefinition(P::SharedDefinitionContext *rule, llvm::SMRange whole) {
  dialect = Dialect::Component;
  if (rule->declares)
    return context.create<SharedDefinition>(whole, declaration(rule->declares));
  Declaration mutexes;
  mutexes.range = span(rule->word, rule->items.back()->stop);
  mutexes.type.kind = TypeName::Kind::Bool;
  mutexes.type.range = range(rule->word);
  std::vector<Declarator> items;
  for (P::DeclaratorContext *item : rule->items)
    items.push_back(declarator(item));
  mutexes.items = context.copy(items);
  auto *definition = context.create<SharedDefinition>(whole, mutexes);
  definition->isMutex = true;
  return definition;
}

Definition *AstBuilder::componentDefinition(P::ComponentDefinitionContext *rule) {
  dialect = Dialect::Component;
  auto *definition = context.create<ComponentDefinition>(range(rule), identifier(rule->name));
  std::vector<Parameter> all;
  for (P::ComponentParameterContext *parameter : rule->params)
    all.push_back(componentParameter(parameter));
  definition->parameters = context.copy(all);
  definition->hasEmptyList = rule->listed && all.empty();
  definition->saysVoid = rule->nothing != nullptr;
  definition->braces = span(rule->open, rule->close);
  definition->items = statements(rule->items);
  definition->restarts = rule->crash && token(rule->crash).type == TokenType::Restart;
  if (rule->crash)
    definition->crash = span(&tokens.at(token(rule->crash).index - 1), rule->crash);
  if (!rule->content)
    return definition;
  definition->isAutomaton = true;
  std::vector<LocalProcess> locals;
  LocalProcess start;
  start.range = range(rule->content);
  start.idle = rule->idle != nullptr;
  start.name = definition->name;
  start.body = body(rule->content);
  locals.push_back(start);
  for (P::LocalProcessContext *other : rule->others)
    locals.push_back(localProcess(other));
  definition->locals = context.copy(locals);
  if (rule->extension)
    definition->extension = set(rule->extension);
  return definition;
}

const Statement *AstBuilder::actionStatement(P::OperationContext *rule) {
  if (rule->atomic) {
    if (dialect != Dialect::Component)
      diagnostics.error(range(rule->start), "only a component can have an `atomic` block");
    return context.create<AtomicStatement>(range(rule), block(rule->atomic));
  }
  if (dialect != Dialect::Component)
    diagnostics.error(range(rule->args), "only a component can call an operation")
        .note("a property or observer names its action, alone or with values: `swap`, `swap[0][3].true`");
  SimpleStatement call;
  call.kind = SimpleStatement::Kind::Call;
  call.range = range(rule);
  call.target = label(rule->target);
  call.arguments = exprs(rule->args->items);
  return context.create<StepStatement>(call.range, call);
}

const Action *AstBuilder::action(P::OperationContext *rule) {
  auto *action = context.create<Action>();
  action->range = range(rule);
  if (rule->otherwise) {
    action->kind = Action::Kind::Else;
    if (dialect == Dialect::Fsp)
      diagnostics.error(action->range, "`[else]` can stand in a `component`, `property` or `observer` only");
    return action;
  }
  if (rule->atomic || rule->args) {
    action->kind = Action::Kind::Statement;
    action->statement = actionStatement(rule);
    return action;
  }
  action->label = label(rule->target);
  if (!rule->op)
    return action;
  size_t op = token(rule->op).type;
  action->kind = op == TokenType::Question ? Action::Kind::Read
                 : op == TokenType::Bang   ? Action::Kind::Write
                                           : Action::Kind::Assign;
  if (action->kind == Action::Kind::Assign)
    action->label = asAssignmentTarget(action->label);
  if (rule->place)
    action->place = asAssignmentTarget(label(rule->place));
  if (rule->value)
    action->value = expr(rule->value);
  if (dialect == Dialect::Component)
    return action;
  llvm::StringRef spelling = tokens.spelling(token(rule->op));
  Diagnostic &error = diagnostics.error(range(rule->op), "only a component can " +
                                                             llvm::Twine(op == TokenType::Question ? "read (`?`)"
                                                                         : op == TokenType::Bang   ? "write (`!`)"
                                                                                                   : "assign (`:=`)"));
  if (dialect == Dialect::Property && op != TokenType::ColonEqual)
    error.note("a property or observer names the channel alone: write `" +
               tokens.source().slice(token(rule->target->start).begin, token(rule->target->stop).end) + "`");
  else
    error.note("variables and `" + spelling + "` need `component C { int x; } = …`");
  return action;
}

//===----------------------------------------------------------------------===//
// Types and declarations
//===----------------------------------------------------------------------===//

/// Turns the `[3]` in the types `0..N[3]` and `0..(N-1)[3]` into an array size. The parser reads it as an index into
/// the last operand of the upper bound.
void AstBuilder::detachArraySizes(P::DataTypeContext *type) {
  llvm::SmallVector<antlr4::ParserRuleContext *, 4> around;
  P::DataExprContext *bound = type->base->high;
  for (; bound->whenFalse; bound = bound->whenFalse)
    around.push_back(bound);
  P::DataOperandContext *last = bound->operands.back();
  for (; last->quantified || last->counted; last = last->quantified ? last->quantified : last->counted)
    around.push_back(last);
  std::vector<P::PathStepContext *> &steps = last->name && !last->args ? last->steps : last->parts;
  if (last->stop != type->stop || steps.empty() || !llvm::all_of(steps, [](auto *step) { return step->index; }))
    return;
  last->stop = tokens.get(token(steps.front()->start).index - 1);
  for (antlr4::ParserRuleContext *rule : around)
    rule->stop = last->stop;
  for (P::PathStepContext *step : std::exchange(steps, {}))
    type->sizes.push_back(step->index);
}

TypeName AstBuilder::dataType(P::DataTypeContext *rule) {
  TypeName type;
  type.range = range(rule);
  P::DataBaseContext *base = rule->base;
  if (base->name) {
    type.kind = TypeName::Kind::Named;
    type.name = identifier(base->name);
  } else if (base->member) {
    type.kind = identifier(base->start).name == "list" ? TypeName::Kind::List : TypeName::Kind::Set;
    type.capacity = base->capacity ? expr(base->capacity) : nullptr;
    type.member = context.create<TypeName>(dataType(base->member));
  } else if (base->low) {
    type.kind = TypeName::Kind::Range;
    detachArraySizes(rule);
    type.low = expr(base->low);
    type.high = expr(base->high);
  } else {
    size_t word = token(base->word).type;
    type.kind = word == TokenType::IntType    ? TypeName::Kind::Int
                : word == TokenType::RealType ? TypeName::Kind::Real
                : word == TokenType::BoolType ? TypeName::Kind::Bool
                                              : TypeName::Kind::Bits;
    if (base->width)
      type.width = expr(base->width);
  }
  type.isOptional = rule->optional != nullptr;
  type.sizes = exprs(rule->sizes);
  return type;
}

Declarator AstBuilder::declarator(P::DeclaratorContext *rule) {
  Declarator declarator;
  declarator.name = identifier(rule->name);
  declarator.sizes = exprs(rule->sizes);
  declarator.initial = assignedValue(rule->chain);
  return declarator;
}

Declaration AstBuilder::declaration(P::DeclarationContext *rule) {
  Declaration declaration;
  declaration.range = range(rule);
  declaration.type = dataType(rule->type);
  std::vector<Declarator> items;
  for (P::DeclaratorContext *item : rule->items)
    items.push_back(declarator(item));
  declaration.items = context.copy(items);
  return declaration;
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

llvm::ArrayRef<const Statement *> AstBuilder::statements(const std::vector<P::StatementContext *> &rules) {
  std::vector<const Statement *> result;
  result.reserve(rules.size());
  for (P::StatementContext *rule : rules)
    result.push_back(statement(rule));
  return context.copy(result);
}

const BlockStatement *AstBuilder::block(P::BlockContext *rule) {
  return context.create<BlockStatement>(range(rule), statements(rule->inner));
}

const Statement *AstBuilder::statement(P::StatementContext *rule) {
  if (rule->compound)
    return block(rule->compound);
  if (rule->function)
    return function(rule);
  if (rule->simple)
    return context.create<StepStatement>(range(rule), simpleStatement(rule->simple));
  if (rule->kind)
    return keywordStatement(rule);
  if (!rule->declares)
    return ifStatement(rule);
  auto *declared = context.create<DeclareStatement>(range(rule), declaration(rule->declares));
  declared->declaration.isDurable = rule->durable != nullptr;
  declared->declaration.isConst = rule->readOnly != nullptr;
  return declared;
}

Formal AstBuilder::formal(P::FormalContext *rule) {
  Formal result{dataType(rule->type), rule->name ? identifier(rule->name) : Identifier(), rule->readOnly != nullptr,
                rule->byReference != nullptr};
  std::vector<const Expr *> sizes = exprs(rule->sizes);
  llvm::append_range(sizes, result.type.sizes);
  result.type.sizes = context.copy(sizes);
  return result;
}

void AstBuilder::checkFunction(const FunctionStatement &function, bool isOfFile) {
  const auto &[name, where] = function.name;
  if (isOfFile && function.isOperation) {
    if (function.body || function.guard)
      diagnostics.error(where, "the operation `" + name + "` must be defined in the component that offers it")
          .note("outside of components only its signature can stand, with `;` behind the parameters");
    return;
  }
  if (!function.body) {
    diagnostics.error(where, "`" + name + "` has no body in braces")
        .note("only an operation is declared without one, outside of components: `operation bool swap(int, int);`");
    return;
  }
  if (function.guard && !function.isOperation)
    diagnostics.error(function.guard->range, "only an `operation` can have a guard, and `" + name + "` is a function");
  for (const Formal &each : function.formals)
    if (each.name.name.empty())
      diagnostics.error(each.type.range, "expected the name of the parameter after its type");
}

template <typename FunctionRule> const FunctionStatement *AstBuilder::function(FunctionRule *rule) {
  P::FunctionTailContext *tail = rule->function;
  auto *function = context.create<FunctionStatement>(range(rule));
  if (rule->type) {
    function->result = dataType(rule->type);
  } else {
    function->result.kind = TypeName::Kind::Void;
    function->result.range = range(&tokens.at(token(tail->name).index - 1));
  }
  function->name = identifier(tail->name);
  std::vector<Formal> formals;
  for (P::FormalContext *item : tail->items)
    formals.push_back(formal(item));
  function->formals = context.copy(formals);
  function->saysVoid = tail->nothing != nullptr;
  bool isOfFile = token(rule->start).isMark();
  function->isOperation = tokens.at(token(rule->start).index + isOfFile).type == TokenType::Operation;
  function->guard = tail->guard ? expr(tail->guard) : nullptr;
  function->body = tail->content ? block(tail->content) : nullptr;
  checkFunction(*function, isOfFile);
  return function;
}

const Statement *AstBuilder::ifStatement(P::StatementContext *rule) {
  std::vector<IfStatement::Branch> branches;
  for (size_t i = 0; i < rule->conditions.size(); ++i) {
    // The range of a branch's head extends from `if` to the closing parenthesis.
    const antlr4::Token *close = tokens.get(token(rule->conditions[i]->stop).index + 1);
    const antlr4::Token *open = tokens.get(token(rule->conditions[i]->start).index - 2);
    const Expr *condition = expr(rule->conditions[i]);
    branches.push_back({span(open, close), condition, statement(rule->inner[i])});
  }
  const Statement *otherwise = rule->otherwise ? statement(rule->otherwise) : nullptr;
  return context.create<IfStatement>(range(rule), context.copy(branches), otherwise);
}

const Statement *AstBuilder::keywordStatement(P::StatementContext *rule) {
  switch (token(rule->kind).type) {
  case TokenType::Select: {
    std::vector<llvm::ArrayRef<const Statement *>> branches;
    for (P::SelectBranchContext *branch : rule->branches)
      branches.push_back(statements(branch->inner));
    return context.create<SelectStatement>(range(rule), context.copy(branches));
  }
  case TokenType::Switch:
    return switchStatement(rule);
  case TokenType::Atomic:
    return context.create<AtomicStatement>(range(rule), block(rule->atomic));
  case TokenType::Idle:
    return context.create<IdleStatement>(range(rule), statement(rule->content));
  case TokenType::Unfair:
    return context.create<UnfairStatement>(range(rule), statement(rule->content));
  case TokenType::Choose: {
    llvm::ArrayRef<IndexSpec> indices = indexSpecs(rule->indices, /*isOverData=*/true);
    return context.create<ChooseStatement>(range(rule), indices, statement(rule->content));
  }
  case TokenType::Synchronized:
    return synchronizedStatement(rule);
  case TokenType::When:
    return whenStatement(rule);
  case TokenType::StepWord:
    return namedStep(rule);
  case TokenType::FairnessWord:
    return context.create<FairStatement>(range(rule), identifier(rule->kind).name == "strong",
                                         statement(rule->content));
  case TokenType::Break:
    return context.create<JumpStatement>(range(rule), JumpStatement::Word::Break);
  case TokenType::Continue:
    return context.create<JumpStatement>(range(rule), JumpStatement::Word::Continue);
  case TokenType::Accept:
    return context.create<JumpStatement>(range(rule), JumpStatement::Word::Accept);
  case TokenType::Return:
    return context.create<ReturnStatement>(range(rule), rule->value ? expr(rule->value) : nullptr);
  case TokenType::Assume:
  case TokenType::Assert:
    return context.create<ClaimStatement>(range(rule), token(rule->kind).type == TokenType::Assert,
                                          expr(rule->condition));
  case TokenType::Semicolon:
    return context.create<EmptyStatement>(range(rule));
  default:
    return loop(rule);
  }
}

const Statement *AstBuilder::synchronizedStatement(P::StatementContext *rule) {
  if (!rule->lock)
    return context.create<SynchronizedStatement>(range(rule), range(rule->kind), nullptr, block(rule->locked));
  llvm::SMRange head = span(rule->kind, tokens.get(token(rule->lock->stop).index + 1));
  const LabelElement *lock = label(rule->lock);
  return context.create<SynchronizedStatement>(range(rule), head, lock, statement(rule->content));
}

const Statement *AstBuilder::loop(P::StatementContext *rule) {
  using Form = LoopStatement::Form;
  size_t kind = token(rule->kind).type;
  if (!rule->indices.empty()) {
    llvm::ArrayRef<IndexSpec> indices = indexSpecs(rule->indices, /*isOverData=*/true);
    return context.create<ForEachStatement>(range(rule),
                                            span(rule->kind, tokens.get(token(rule->indices.back()->stop).index + 1)),
                                            indices, statement(rule->content));
  }
  Form form = kind == TokenType::While ? Form::While : kind == TokenType::Do ? Form::DoWhile : Form::For;
  auto *loop = context.create<LoopStatement>(range(rule), form);
  if (rule->declares)
    loop->declaration = declaration(rule->declares);
  if (rule->initial)
    loop->initial = simpleStatement(rule->initial);
  if (rule->condition)
    loop->condition = expr(rule->condition);
  if (rule->step)
    loop->step = simpleStatement(rule->step);
  loop->body = statement(rule->content);
  if (form == Form::DoWhile)
    loop->head = span(tokens.get(token(rule->content->stop).index + 1), tokens.get(token(rule->stop).index - 1));
  else
    loop->head = span(rule->kind, tokens.get(token(rule->content->start).index - 1));
  return loop;
}

static BinaryOperator operatorOf(size_t type) {
  switch (type) {
  case TokenType::Plus:
    return BinaryOperator::Add;
  case TokenType::Minus:
    return BinaryOperator::Subtract;
  case TokenType::Star:
    return BinaryOperator::Multiply;
  case TokenType::Slash:
    return BinaryOperator::Divide;
  case TokenType::Percent:
    return BinaryOperator::Remainder;
  case TokenType::Ampersand:
    return BinaryOperator::BitAnd;
  case TokenType::Bar:
    return BinaryOperator::BitOr;
  case TokenType::Caret:
    return BinaryOperator::BitXor;
  case TokenType::ShiftLeft:
    return BinaryOperator::ShiftLeft;
  default:
    assert(type == TokenType::ShiftRight);
    return BinaryOperator::ShiftRight;
  }
}

SimpleStatement AstBuilder::simpleStatement(P::SimpleStatementContext *rule) {
  using Kind = SimpleStatement::Kind;
  SimpleStatement simple;
  simple.range = range(rule);
  if (rule->spawned) {
    const CallExpr *call = spawnCall(rule->spawned);
    simple.kind = Kind::Call;
    simple.target = call->label;
    simple.arguments = call->arguments;
    return simple;
  }
  simple.target = label(rule->target);
  if (rule->args) {
    simple.kind = Kind::Call;
    simple.arguments = exprs(rule->args->items);
    return simple;
  }
  if (!rule->op)
    return simple;
  size_t op = token(rule->op).type;
  simple.opRange = tokens.range(token(rule->op).begin, token(rule->op).end - (op == TokenType::Postfix));
  if (op == TokenType::Postfix)
    op = identifier(rule->op).name == "++" ? TokenType::Plus : TokenType::Minus;
  if (rule->place)
    simple.place = asAssignmentTarget(label(rule->place));
  simple.value = assignedValue(rule->chain);
  if (op == TokenType::Question) {
    simple.kind = Kind::Read;
  } else if (op == TokenType::Bang) {
    simple.kind = Kind::Write;
  } else {
    simple.kind = simple.value ? Kind::Assign : Kind::Step;
    simple.target = asAssignmentTarget(simple.target);
    simple.colon = op == TokenType::ColonEqual;
    if (!simple.colon && op != TokenType::Equal)
      simple.op = operatorOf(op);
  }
  return simple;
}

} // namespace tenon
