//===- DocumentBuilder.cpp - The standard layout of each construct --------===//

#include "DocumentBuilder.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/ErrorHandling.h"

#include <map>

using namespace llvm;

namespace tenon::layout {

using namespace ast;

/// Prints a keyword followed by a space.
void DocumentBuilder::word(StringRef keyword) {
  out.text(keyword);
  out.space();
}

void DocumentBuilder::header(StringRef keyword, const Identifier &name) {
  word(keyword);
  out.text(name.name);
}

void DocumentBuilder::equation(StringRef keyword, const Identifier &name) {
  header(keyword, name);
  out.space();
  word("=");
}

void DocumentBuilder::quoted(const Identifier &file) {
  if (const char *start = file.range.Start.getPointer())
    return out.text(StringRef(start, file.range.End.getPointer() - start));
  out.text("\"");
  out.text(file.name);
  out.text("\"");
}

//===----------------------------------------------------------------------===//
// Formulas
//===----------------------------------------------------------------------===//

static StringRef spellingOf(TemporalBinary op) {
  switch (op) {
  case TemporalBinary::And:
    return "&&";
  case TemporalBinary::Or:
    return "||";
  case TemporalBinary::Implies:
    return "->";
  case TemporalBinary::Iff:
    return "<->";
  case TemporalBinary::Until:
    return "U";
  case TemporalBinary::WeakUntil:
    return "W";
  }
  llvm_unreachable("an operator");
}

static StringRef spellingOf(TemporalUnary op) {
  switch (op) {
  case TemporalUnary::Not:
    return "!";
  case TemporalUnary::Next:
    return "X";
  case TemporalUnary::Eventually:
    return "<>";
  case TemporalUnary::Always:
    return "[]";
  }
  llvm_unreachable("an operator");
}

/// Prints a chain of one operator in a loop, because the left-nested tree can be too deep for recursion.
void DocumentBuilder::binaryFormula(const BinaryFormula &formula) {
  SmallVector<const BinaryFormula *, 8> chain;
  const FormulaNode *first = &formula;
  for (const BinaryFormula *link = &formula; link && link->op == formula.op; link = dyn_cast<BinaryFormula>(first)) {
    chain.push_back(link);
    first = link->lhs;
  }
  auto group = out.group();
  this->formula(*first);
  for (const BinaryFormula *link : reverse(chain)) {
    out.line(PartLine);
    word(spellingOf(link->op));
    this->formula(*link->rhs);
  }
}

void DocumentBuilder::formula(const FormulaNode &formula) {
  switch (formula.kind()) {
  case FormulaNode::Kind::Unary: {
    const auto &unary = cast<UnaryFormula>(formula);
    out.text(spellingOf(unary.op));
    if (unary.op == TemporalUnary::Next)
      out.space();
    return this->formula(*unary.operand);
  }
  case FormulaNode::Kind::Binary:
    return binaryFormula(cast<BinaryFormula>(formula));
  case FormulaNode::Kind::Quantifier: {
    const auto &quantifier = cast<QuantifierFormula>(formula);
    word(quantifier.universal ? "forall" : "exists");
    indices(quantifier.indices);
    out.space();
    return this->formula(*quantifier.operand);
  }
  case FormulaNode::Kind::Rigid:
    word("rigid");
    return expr(*cast<RigidFormula>(formula).value);
  case FormulaNode::Kind::Name: {
    const auto &reference = cast<NameFormula>(formula);
    out.text(reference.name.name);
    indices(reference.indices);
    return arguments(reference.arguments, reference.hasArguments);
  }
  case FormulaNode::Kind::Action:
    return label(*cast<ActionFormula>(formula).label);
  case FormulaNode::Kind::Paren: {
    out.text("(");
    {
      auto align = out.align();
      this->formula(*cast<ParenFormula>(formula).inner);
    }
    return out.text(")");
  }
  }
}

//===----------------------------------------------------------------------===//
// Other definitions
//===----------------------------------------------------------------------===//

void DocumentBuilder::progress(const ProgressDefinition &progress) {
  header("progress", progress.name);
  indices(progress.indices);
  out.space();
  word("=");
  if (progress.condition) {
    word("if");
    label(*progress.condition);
    out.space();
    word("then");
  }
  label(*progress.labels);
}

void DocumentBuilder::animation(const AnimationDefinition &animation) {
  auto group = out.group();
  equation("animation", animation.name);
  quoted(animation.file);
  if (animation.target) {
    out.line(PartLine);
    header("target", *animation.target);
  }
  if (animation.hasParts) {
    out.line(PartLine);
    word("compose");
    out.text("{");
    for (const AnimationDefinition::Part &part : animation.parts) {
      if (&part != animation.parts.begin()) {
        out.fill();
        word("||");
      }
      out.text(part.name.name);
      if (part.hasRelabels) {
        out.text("/");
        relabels(part.relabels);
      }
    }
    out.text("}");
  }
  if (animation.hasActions) {
    out.line(PartLine);
    word("actions");
    relabels(animation.actions);
  }
  if (animation.hasControls) {
    out.line(PartLine);
    word("controls");
    relabels(animation.controls);
  }
}

void DocumentBuilder::fluent(const FluentDefinition &fluent) {
  auto group = out.group();
  header("fluent", fluent.name);
  indices(fluent.indices);
  out.space();
  word("=");
  if (fluent.condition)
    return list("[", fluent.condition, "]");
  {
    out.text("<");
    auto align = out.align();
    label(*fluent.starting);
    out.terminator(",");
    out.fill();
    label(*fluent.ending);
    out.text(">");
  }
  if (fluent.initially) {
    out.fill();
    word("initially");
    expr(*fluent.initially);
  }
}

void DocumentBuilder::formulaDefinition(const FormulaDefinition &definition) {
  auto group = out.group();
  header(definition.property ? "ltl_property" : definition.constraint ? "constraint" : "assert", definition.name);
  parameters(definition.parameters);
  out.space();
  out.text("=");
  out.line(WidthLine);
  formula(*definition.formula);
  if (definition.extension) {
    out.fill();
    word("+");
    set(*definition.extension);
  }
}

void DocumentBuilder::names(StringRef open, ArrayRef<Identifier> items, StringRef close) {
  out.text(open);
  auto align = out.align();
  auto group = out.group();
  for (const Identifier &item : items) {
    if (&item != items.begin()) {
      out.terminator(",");
      out.fill();
    }
    out.text(item.name);
  }
  out.text(close);
}

void DocumentBuilder::macro(const MacroDefinition &macro) {
  header(macro.isDirective ? "#define" : "def", macro.name);
  names("(", macro.formals, ")");
  out.space();
  if (!macro.isDirective)
    word("=");
  expr(*macro.value);
}

void DocumentBuilder::spec(const SpecDefinition &spec) {
  using Form = SpecDefinition::Member::Form;
  out.loose = {","};
  auto group = out.group();
  equation("controllerSpec", spec.name);
  out.text("{");
  for (auto indent = out.indent(2); const SpecDefinition::Member &member : spec.members) {
    out.line(ItemLine);
    out.text(member.word.name);
    if (member.form == Form::Flag)
      continue;
    out.space();
    word("=");
    if (member.labels)
      set(*member.labels);
    else if (member.form == Form::Number)
      out.text(member.items.front().name);
    else
      names("{", member.items, "}");
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::specUse(const SpecUse &use) {
  if (use.before) {
    out.text("!");
    set(*use.before);
  }
  out.text("~");
  names("{", use.name, "}");
  if (use.after) {
    out.text("|");
    set(*use.after);
  }
}

/// Prints the name of a checking method token by token, since a name such as `asym-learn` consists of several tokens.
void DocumentBuilder::method(StringRef spelling) {
  for (bool first = true; !spelling.empty(); first = false) {
    auto [name, rest] = spelling.split('-');
    if (!first)
      out.text("-");
    out.text(name);
    spelling = rest;
  }
}

void DocumentBuilder::contract(const GoalDefinition &contract) {
  auto group = out.group();
  header("contract", contract.subject);
  parameters(contract.parameters);
  auto clauses = [&](StringRef keyword, ArrayRef<GoalDefinition::Clause> items) {
    out.line({.flatSpace = true, .sticky = true});
    word(keyword);
    auto align = out.align();
    auto own = out.group();
    for (const GoalDefinition::Clause &clause : items) {
      if (&clause != items.begin()) {
        out.terminator(",");
        out.fill();
      }
      clause.condition ? list("[", clause.condition, "]") : out.text(clause.name.name);
      arguments(clause.arguments, !clause.arguments.empty());
    }
  };
  std::map<const char *, std::pair<StringRef, ArrayRef<GoalDefinition::Clause>>> inOrder;
  for (auto one : {std::pair("assumes", contract.assumptions), std::pair("guarantees", contract.guarantees),
                   std::pair("follows", contract.followed)})
    if (!one.second.empty())
      inOrder[one.second.front().name.range.Start.getPointer()] = one;
  for (const auto &entry : inOrder)
    clauses(entry.second.first, entry.second.second);
}

void DocumentBuilder::goal(const GoalDefinition &goal) {
  switch (goal.goal) {
  case GoalDefinition::GoalKind::Contract:
    contract(goal);
    break;
  case GoalDefinition::GoalKind::DeadlockFree:
  case GoalDefinition::GoalKind::ErrorFree:
  case GoalDefinition::GoalKind::StuckFree:
  case GoalDefinition::GoalKind::RaceFree:
    if (goal.asksForAll) {
      header("check", goal.subject);
      break;
    }
    word("check");
    header(goal.goal == GoalDefinition::GoalKind::DeadlockFree ? "deadlockfree"
           : goal.goal == GoalDefinition::GoalKind::ErrorFree  ? "errorfree"
           : goal.goal == GoalDefinition::GoalKind::RaceFree   ? "racefree"
                                                               : "stuckfree",
           goal.subject);
    break;
  case GoalDefinition::GoalKind::Reaches:
    header("check", goal.subject);
    out.space();
    word("reaches");
    goal.target ? formula(*goal.target) : list("[", goal.condition, "]");
    break;
  case GoalDefinition::GoalKind::Satisfies:
  case GoalDefinition::GoalKind::Refines:
  case GoalDefinition::GoalKind::Simulates:
    header("check", goal.subject);
    out.space();
    header(goal.goal == GoalDefinition::GoalKind::Satisfies ? "satisfies"
           : goal.goal == GoalDefinition::GoalKind::Refines ? "refines"
                                                            : "simulates",
           goal.property);
    break;
  case GoalDefinition::GoalKind::Interface:
    header("interface", goal.subject);
    out.space();
    header("for", goal.property);
    break;
  case GoalDefinition::GoalKind::Repair:
    header("repair", goal.subject);
    out.space();
    header("in", goal.system);
    out.space();
    header("for", goal.property);
    break;
  }
  if (!goal.mapping.empty())
    mapping(goal);
  auto fairness = [&] {
    out.space();
    header("fair", *goal.fairness);
  };
  bool isFairnessLast =
      goal.fairness && goal.method && goal.method->range.Start.getPointer() < goal.fairness->range.Start.getPointer();
  if (goal.fairness && !isFairnessLast)
    fairness();
  if (goal.method) {
    out.space();
    word("using");
    method(goal.method->name);
  }
  if (isFairnessLast)
    fairness();
  if (goal.every) {
    out.space();
    header("every", *goal.every);
  }
  if (goal.everyFrom) {
    out.text("=");
    expr(*goal.everyFrom);
    out.text("..");
  }
  if (goal.everyTo)
    expr(*goal.everyTo);
  if (goal.expectation != GoalDefinition::Expectation::None) {
    out.space();
    word("expect");
    out.text(goal.expectation == GoalDefinition::Expectation::Holds     ? "holds"
             : goal.expectation == GoalDefinition::Expectation::Vacuous ? "vacuous"
                                                                        : "violated");
  }
  out.terminator(";");
}

void DocumentBuilder::include(const IncludeDefinition &include) {
  out.loose = {";"};
  word("include");
  if (!include.isLibrary)
    return quoted(include.file);
  out.text("<");
  out.text(include.file.name);
  out.text(">");
}

void DocumentBuilder::definition(const Definition &definition) {
  if (definition.given)
    word("given");
  if (definition.isInTypedef || isa<TypedefDefinition>(definition))
    return typeDefinition(definition);
  if (const auto *record = dyn_cast<StructDefinition>(&definition))
    return this->record(*record);
  if (const auto *function = dyn_cast<FunctionDefinition>(&definition))
    return this->function(*function->function);
  if (const auto *process = dyn_cast<ProcessDefinition>(&definition))
    return this->process(*process);
  if (const auto *composite = dyn_cast<CompositeDefinition>(&definition))
    return this->composite(*composite);
  if (const auto *component = dyn_cast<ComponentDefinition>(&definition))
    return this->component(*component);
  if (const auto *set = dyn_cast<SetDefinition>(&definition); set && set->isEnum())
    return enumeration(*set);
  if (const auto *spec = dyn_cast<SpecDefinition>(&definition))
    return this->spec(*spec);
  auto indent = out.indent(2);
  switch (definition.kind()) {
  case Definition::Kind::Const:
    return constant(cast<ConstDefinition>(definition));
  case Definition::Kind::Range:
    equation("range", definition.name);
    expr(*cast<RangeDefinition>(definition).low);
    out.text("..");
    return expr(*cast<RangeDefinition>(definition).high);
  case Definition::Kind::Set:
    equation("set", definition.name);
    return set(*cast<SetDefinition>(definition).value);
  case Definition::Kind::Process:
  case Definition::Kind::Composite:
    return;
  case Definition::Kind::Progress:
    return progress(cast<ProgressDefinition>(definition));
  case Definition::Kind::Menu:
    equation("menu", definition.name);
    return label(*cast<MenuDefinition>(definition).labels);
  case Definition::Kind::Animation:
    return animation(cast<AnimationDefinition>(definition));
  case Definition::Kind::Fluent:
    return fluent(cast<FluentDefinition>(definition));
  case Definition::Kind::Formula:
    return formulaDefinition(cast<FormulaDefinition>(definition));
  case Definition::Kind::Import:
    equation("import", definition.name);
    return quoted(cast<ImportDefinition>(definition).file);
  case Definition::Kind::Include:
    return include(cast<IncludeDefinition>(definition));
  case Definition::Kind::Goal:
    return goal(cast<GoalDefinition>(definition));
  case Definition::Kind::Channel:
    return channel(cast<ChannelDefinition>(definition));
  case Definition::Kind::Shared:
    shared(cast<SharedDefinition>(definition));
    return out.terminator(";");
  case Definition::Kind::Restriction:
    word(cast<RestrictionDefinition>(definition).word());
    expr(*cast<RestrictionDefinition>(definition).condition);
    return out.terminator(";");
  case Definition::Kind::Invariant:
    equation("invariant", definition.name);
    expr(*cast<InvariantDefinition>(definition).condition);
    return out.terminator(";");
  case Definition::Kind::Macro:
    return macro(cast<MacroDefinition>(definition));
  case Definition::Kind::Spec:
  case Definition::Kind::Component:
  case Definition::Kind::Struct:
  case Definition::Kind::Typedef:
  case Definition::Kind::Function:
    return;
  }
}

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

namespace {
struct OperatorStyle {
  StringRef spelling;
  unsigned level; ///< The precedence, where a lower level binds more weakly.
  /// Whether the operator has spaces around it. Arithmetic operators have none.
  bool isSpaced() const { return level < 8; }
};
} // namespace

static OperatorStyle styleOf(BinaryOperator op) {
  switch (op) {
  case BinaryOperator::Or:
    return {"||", 0};
  case BinaryOperator::And:
    return {"&&", 1};
  case BinaryOperator::BitOr:
    return {"|", 2};
  case BinaryOperator::BitXor:
    return {"^", 3};
  case BinaryOperator::BitAnd:
    return {"&", 4};
  case BinaryOperator::Equal:
    return {"==", 5};
  case BinaryOperator::NotEqual:
    return {"!=", 5};
  case BinaryOperator::Less:
    return {"<", 6};
  case BinaryOperator::LessEqual:
    return {"<=", 6};
  case BinaryOperator::Greater:
    return {">", 6};
  case BinaryOperator::GreaterEqual:
    return {">=", 6};
  case BinaryOperator::ShiftLeft:
    return {"<<", 7};
  case BinaryOperator::ShiftRight:
    return {">>", 7};
  case BinaryOperator::Add:
    return {"+", 8};
  case BinaryOperator::Subtract:
    return {"-", 8};
  case BinaryOperator::Multiply:
    return {"*", 9};
  case BinaryOperator::Divide:
    return {"/", 9};
  case BinaryOperator::Remainder:
    return {"%", 9};
  case BinaryOperator::Power:
    return {"**", 10};
  case BinaryOperator::In:
    return {"in", 6};
  }
  llvm_unreachable("an operator");
}

static StringRef spellingOf(UnaryOperator op) {
  switch (op) {
  case UnaryOperator::Plus:
    return "+";
  case UnaryOperator::Minus:
    return "-";
  case UnaryOperator::Not:
    return "!";
  case UnaryOperator::Complement:
    return "~";
  case UnaryOperator::Address:
    return "&";
  case UnaryOperator::Size:
    return "#";
  }
  llvm_unreachable("an operator");
}

static bool startsWithSign(const Expr *e) {
  while (const auto *binary = dyn_cast<BinaryExpr>(e))
    e = binary->lhs;
  return isa<UnaryExpr>(e);
}

/// Whether an expression begins with `x++` or `++x`, or their forms with `--`. A preceding sign then needs a space.
static bool counts(const Expr &expr) {
  if (const auto *binary = dyn_cast<BinaryExpr>(&expr))
    return counts(*binary->lhs);
  const auto *call = dyn_cast<CallExpr>(&expr);
  return call && call->label && (call->label->form == CallForm::Prefix || call->label->form == CallForm::Postfix);
}

void DocumentBuilder::binary(const BinaryExpr &expr) {
  if (expr.premise)
    return implication(expr);
  SmallVector<const BinaryExpr *, 8> chain;
  const Expr *first = &expr;
  unsigned level = styleOf(expr.op).level;
  for (const BinaryExpr *link = &expr; link && styleOf(link->op).level == level; link = dyn_cast<BinaryExpr>(first)) {
    chain.push_back(link);
    first = link->lhs;
  }
  auto group = out.group();
  this->expr(*first);
  auto indent = out.indent(2);
  for (const BinaryExpr *link : reverse(chain)) {
    OperatorStyle style = styleOf(link->op);
    bool spaced = style.isSpaced() || startsWithSign(link->rhs) || counts(*link->rhs) ||
                  counts(isa<BinaryExpr>(link->lhs) ? *cast<BinaryExpr>(link->lhs)->rhs : *link->lhs);
    if (spaced)
      out.fill();
    out.text(style.spelling);
    if (spaced)
      out.space();
    this->expr(*link->rhs);
  }
}

void DocumentBuilder::expr(const Expr &expr) {
  switch (expr.kind()) {
  case Expr::Kind::Integer:
    return out.text(cast<IntegerExpr>(expr).spelling);
  case Expr::Kind::Name:
    return out.text(cast<NameExpr>(expr).name);
  case Expr::Kind::LabelConstant:
    out.text("'");
    return label(*cast<LabelConstantExpr>(expr).label);
  case Expr::Kind::SetSize:
    out.text("#");
    return set(*cast<SetSizeExpr>(expr).set);
  case Expr::Kind::SetElement:
    out.text("@");
    out.text("(");
    set(*cast<SetElementExpr>(expr).set);
    out.terminator(",");
    out.space();
    this->expr(*cast<SetElementExpr>(expr).position);
    return out.text(")");
  case Expr::Kind::Unary:
    return unary(cast<UnaryExpr>(expr));
  case Expr::Kind::Binary:
    return binary(cast<BinaryExpr>(expr));
  case Expr::Kind::Paren:
    out.text("(");
    this->expr(*cast<ParenExpr>(expr).inner);
    return out.text(")");
  case Expr::Kind::Decimal:
    return out.text(cast<DecimalExpr>(expr).spelling);
  case Expr::Kind::Path:
    out.text(cast<PathExpr>(expr).root.name);
    return pathSteps(cast<PathExpr>(expr).steps);
  case Expr::Kind::Part:
    this->expr(*cast<PartExpr>(expr).whole);
    return pathSteps(cast<PartExpr>(expr).steps);
  case Expr::Kind::List:
    return list("{", cast<ListExpr>(expr).items, "}");
  case Expr::Kind::Quantifier:
    return quantifier(cast<QuantifierExpr>(expr));
  case Expr::Kind::Container:
    return container(cast<ContainerExpr>(expr));
  case Expr::Kind::Call:
    return call(cast<CallExpr>(expr));
  case Expr::Kind::Conditional: {
    const auto &conditional = cast<ConditionalExpr>(expr);
    auto group = out.group();
    auto indent = out.indent(2);
    this->expr(*conditional.condition);
    out.fill();
    word("?");
    this->expr(*conditional.whenTrue);
    out.fill();
    word(":");
    return this->expr(*conditional.whenFalse);
  }
  }
}

/// Prints a prefix operator. `- -n` needs its space, because `--` is a different operator.
void DocumentBuilder::unary(const UnaryExpr &expr) {
  out.text(spellingOf(expr.op));
  const auto *inner = dyn_cast<UnaryExpr>(expr.operand);
  if (((inner && inner->op == expr.op) || counts(*expr.operand)) &&
      (expr.op == UnaryOperator::Plus || expr.op == UnaryOperator::Minus))
    out.space();
  this->expr(*expr.operand);
}

void DocumentBuilder::pathSteps(ArrayRef<PathStep> steps) {
  for (const PathStep &step : steps) {
    if (step.index) {
      out.text("[");
      expr(*step.index);
      out.text("]");
    } else {
      out.text(".");
      out.text(step.name.name);
    }
  }
}

void DocumentBuilder::call(const CallExpr &call) {
  if (call.label && call.label->form != CallForm::Plain)
    return builtinCall(call);
  if (call.label)
    label(*call.label);
  else
    out.text(call.callee.name);
  if (call.width) {
    out.text("[");
    expr(*call.width);
    out.text("]");
  }
  arguments(call.arguments, /*written=*/true);
}

/// Prints an argument list, or nothing if the source has no parentheses.
void DocumentBuilder::arguments(ArrayRef<const Expr *> arguments, bool written) {
  if (written)
    list("(", arguments, ")");
}

void DocumentBuilder::list(StringRef open, ArrayRef<const Expr *> items, StringRef close) {
  out.text(open);
  auto align = out.align();
  auto group = out.group();
  for (const Expr *item : items) {
    if (item != items.front()) {
      out.terminator(",");
      out.fill();
    }
    expr(*item);
  }
  out.text(close);
}

//===----------------------------------------------------------------------===//
// Labels
//===----------------------------------------------------------------------===//

void DocumentBuilder::index(const IndexSpec &index) {
  if (index.variable) {
    out.text(index.variable->name);
    out.text(":");
  }
  if (index.kind == IndexSpec::Kind::Set)
    return set(*index.set);
  expr(*index.low);
  if (index.kind == IndexSpec::Kind::Range) {
    out.text("..");
    expr(*index.high);
  }
}

void DocumentBuilder::indices(ArrayRef<IndexSpec> indices) {
  for (const IndexSpec &spec : indices) {
    out.text("[");
    if (!spec.tag.name.empty())
      word(spec.tag.name);
    index(spec);
    if (spec.filter) {
      out.space();
      word("if");
      expr(*spec.filter);
    }
    out.text("]");
  }
}

void DocumentBuilder::label(const LabelElement &label) {
  for (const LabelPart &part : label.parts) {
    if (part.dotBefore)
      out.text(".");
    switch (part.kind) {
    case LabelPart::Kind::Name:
      out.text(part.name);
      break;
    case LabelPart::Kind::Set:
      set(*part.set);
      break;
    case LabelPart::Kind::Index:
      indices(part.index);
      break;
    }
  }
}

void DocumentBuilder::set(const LabelSet &set) {
  SmallVector<const LabelSet *, 4> subtracted;
  const LabelSet *first = &set;
  for (; first->kind == LabelSet::Kind::Difference; first = first->left)
    subtracted.push_back(first->right);
  if (first->kind == LabelSet::Kind::Named) {
    out.text(first->name.name);
  } else {
    auto group = out.group();
    out.text("{");
    {
      auto align = out.align();
      for (const LabelElement *element : first->elements) {
        if (element != first->elements.front()) {
          out.terminator(",");
          out.fill();
        }
        label(*element);
      }
    }
    out.text("}");
  }
  for (const LabelSet *right : reverse(subtracted)) {
    out.text("\\");
    this->set(*right);
  }
}

void DocumentBuilder::relabel(const RelabelClause &clause) {
  if (!clause.isForall()) {
    label(*clause.newLabel);
    out.text("/");
    return label(*clause.oldLabel);
  }
  word("forall");
  indices(clause.indices);
  out.space();
  relabels(clause.clauses);
}

void DocumentBuilder::relabels(ArrayRef<const RelabelClause *> clauses) {
  auto align = out.align();
  auto group = out.group();
  out.text("{");
  {
    auto indent = out.indent(2);
    out.brokenSpace(1);
    for (const RelabelClause *clause : clauses) {
      if (clause != clauses.front()) {
        out.terminator(",");
        out.line(ItemLine);
      }
      relabel(*clause);
    }
  }
  out.line(ClosingLine);
  out.text("}");
}

void DocumentBuilder::hiding(const std::optional<HidingClause> &hiding) {
  if (!hiding)
    return;
  out.line(PartLine);
  word(hiding->expose ? "@" : "\\");
  set(*hiding->set);
}

//===----------------------------------------------------------------------===//
// The layout of processes and composites
//===----------------------------------------------------------------------===//

using namespace llvm;

// Processes
//===----------------------------------------------------------------------===//

void DocumentBuilder::modifiers(const Modifiers &modifiers) {
  if (modifiers.deterministic)
    word("deterministic");
  if (modifiers.minimal)
    word("minimal");
  if (modifiers.compose)
    word("compose");
  if (modifiers.property)
    word("property");
  if (modifiers.observer)
    word("observer");
}

void DocumentBuilder::parameters(ArrayRef<Parameter> parameters) {
  if (parameters.empty())
    return;
  out.text("(");
  auto align = out.align();
  auto group = out.group();
  for (const Parameter &parameter : parameters) {
    if (&parameter != parameters.begin()) {
      out.terminator(",");
      out.fill();
    }
    if (parameter.variable) {
      formal(*parameter.variable);
      continue;
    }
    out.text(parameter.name.name);
    out.text("=");
    expr(*parameter.defaultValue);
  }
  out.text(")");
}

void DocumentBuilder::localProcess(const ProcessDefinition &process, size_t position) {
  const LocalProcess &local = process.locals[position];
  if (position != 0)
    return localProcess(local);
  auto group = out.group();
  modifiers(process.modifiers);
  if (local.idle)
    word("idle");
  out.text(local.name.name);
  parameters(process.parameters);
  if (local.accepting)
    out.text("@");
  indices(local.indices);
  processBody(*local.body);
}

void DocumentBuilder::localProcess(const LocalProcess &local) {
  auto group = out.group();
  if (local.idle) {
    if (!is_contained(out.loose, "idle"))
      out.loose.push_back("idle");
    word("idle");
  }
  if (local.mark != LocalProcess::Mark::None)
    word(local.mark == LocalProcess::Mark::Accept ? "accept" : "reject");
  out.text(local.name.name);
  if (local.accepting)
    out.text("@");
  indices(local.indices);
  processBody(*local.body);
}

/// Prints the `=` and the body of a local process.
void DocumentBuilder::processBody(const ProcessBody &content) {
  auto indent = out.indent(2);
  out.line(WidthLine);
  word("=");
  const auto *options = dyn_cast<ChoiceBody>(&content);
  body(content, /*withGroup=*/!options || options->alternatives.size() == 1);
}

void DocumentBuilder::process(const ProcessDefinition &process) {
  {
    auto indent = out.indent(process.modifiers.observer ? 2 : 0);
    for (size_t i = 0; i != process.locals.size(); ++i) {
      if (i != 0) {
        out.terminator(",");
        out.hardLine();
      }
      localProcess(process, i);
    }
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    if (process.extension) {
      out.line(PartLine);
      word("+");
      set(*process.extension);
    }
    if (process.hasRelabels) {
      out.line(PartLine);
      word("/");
      relabels(process.relabels);
    }
    hiding(process.hiding);
  }
  fullStop(process);
}

void DocumentBuilder::body(const ProcessBody &body, bool withGroup) {
  switch (body.kind()) {
  case ProcessBody::Kind::Reference:
    return reference(cast<ReferenceBody>(body));
  case ProcessBody::Kind::If:
    return conditional(cast<IfBody>(body), [this](const ProcessBody &inner) { this->body(inner); });
  case ProcessBody::Kind::Choice:
    return choice(cast<ChoiceBody>(body), withGroup);
  }
}

void DocumentBuilder::reference(const ReferenceBody &body) {
  for (const SequentialCall &call : body.calls) {
    out.text(call.name.name);
    arguments(call.arguments, call.hasArguments);
    out.text(";");
  }
  out.text(body.target.name);
  for (const Expr *position : body.indices) {
    out.text("[");
    expr(*position);
    out.text("]");
  }
}

/// Prints `if … then … else …` for a process or a composite.
template <typename If, typename Body> void DocumentBuilder::conditional(const If &conditional, Body &&printBody) {
  auto align = out.align();
  auto group = out.group();
  for (const auto &branch : conditional.branches) {
    if (&branch != conditional.branches.begin()) {
      out.line(PartLine);
      word("else");
    }
    word("if");
    expr(*branch.condition);
    out.space();
    out.text("then");
    auto indent = out.indent(2);
    out.line(BodyLine);
    printBody(*branch.body);
  }
  if (!conditional.otherwise)
    return;
  out.line(PartLine);
  out.text("else");
  auto indent = out.indent(2);
  out.line(BodyLine);
  printBody(*conditional.otherwise);
}

/// Prints a choice `(a -> P | b -> Q)`. Without `withGroup`, the choice has no layout group of its own, and breaks
/// into lines whenever the enclosing group does.
void DocumentBuilder::choice(const ChoiceBody &body, bool withGroup) {
  auto align = out.align();
  std::optional<Document::Scope> group;
  if (withGroup)
    group.emplace(out, Command::Kind::Group, 0);
  out.text("(");
  for (const Alternative *option : body.alternatives) {
    bool first = option == body.alternatives.front();
    if (!first) {
      out.line(ChoiceLine);
      out.text("|");
    }
    auto indent = out.indent(2);
    if (first)
      out.brokenSpace(1);
    else
      out.space(/*sticky=*/true);
    alternative(*option);
  }
  out.line(ClosingLine);
  out.text(")");
}

void DocumentBuilder::alternative(const Alternative &alternative) {
  auto group = out.group();
  if (alternative.guard) {
    word("when");
    expr(*alternative.guard);
    out.space();
  }
  auto indent = out.indent(2);
  for (const Action *step : alternative.actions) {
    if (step != alternative.actions.front())
      out.fill();
    action(*step);
    out.space();
    out.text("->");
  }
  if (isa<ReferenceBody>(alternative.body))
    out.fill();
  else
    out.line(WidthLine);
  body(*alternative.body);
}

//===----------------------------------------------------------------------===//
// Composites
//===----------------------------------------------------------------------===//

static const Decoration *decorationOf(const CompositeBody &body) {
  if (const auto *parallel = dyn_cast<CompositeParallel>(&body))
    return &parallel->decoration;
  if (const auto *instance = dyn_cast<CompositeInstance>(&body))
    return &instance->decoration;
  return nullptr;
}

/// Prints a composite. Its relabelling, priority and hiding clauses go on one line, or each on its own.
void DocumentBuilder::composite(const CompositeDefinition &composite) {
  {
    auto group = out.group();
    modifiers(composite.modifiers);
    if (!composite.control.name.empty())
      word(composite.control.name);
    out.text("||");
    out.text(composite.name.name);
    parameters(composite.parameters);
    auto indent = out.indent(2);
    out.line(WidthLine);
    word("=");
    compositeBody(*composite.body, /*outermost=*/true);
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    const Decoration *decoration = decorationOf(*composite.body);
    if (decoration && decoration->hasRelabels) {
      out.line(PartLine);
      word("/");
      relabels(decoration->relabels);
    }
    if (composite.priority) {
      out.line(PartLine);
      word(composite.priority->low ? ">>" : "<<");
      set(*composite.priority->set);
    }
    hiding(composite.hiding);
    if (composite.spec)
      specUse(*composite.spec);
  }
  fullStop(composite);
}

void DocumentBuilder::prefix(const Decoration &decoration) {
  if (decoration.share) {
    label(*decoration.share);
    out.text("::");
  }
  if (decoration.prefix) {
    label(*decoration.prefix);
    out.text(":");
  }
}

/// Prints the body of a composite. If `outermost`, omits the relabelling, which printComposite() prints together with
/// the priority and hiding clauses.
void DocumentBuilder::compositeBody(const CompositeBody &body, bool outermost) {
  switch (body.kind()) {
  case CompositeBody::Kind::If:
    return conditional(cast<CompositeIf>(body), [this](const CompositeBody &inner) { compositeBody(inner, false); });
  case CompositeBody::Kind::Forall:
    word("forall");
    indices(cast<CompositeForall>(body).indices);
    out.space();
    return compositeBody(*cast<CompositeForall>(body).body, false);
  case CompositeBody::Kind::Parallel:
    parallel(cast<CompositeParallel>(body), /*withGroup=*/!outermost);
    break;
  case CompositeBody::Kind::Instance: {
    const auto &instance = cast<CompositeInstance>(body);
    prefix(instance.decoration);
    out.text(instance.name.name);
    arguments(instance.arguments, instance.hasArguments);
    break;
  }
  }
  const Decoration *decoration = decorationOf(body);
  if (!outermost && decoration->hasRelabels) {
    out.text("/");
    relabels(decoration->relabels);
  }
}

void DocumentBuilder::parallel(const CompositeParallel &body, bool withGroup) {
  prefix(body.decoration);
  auto align = out.align();
  std::optional<Document::Scope> group;
  if (withGroup)
    group.emplace(out, Command::Kind::Group, 0);
  out.text("(");
  for (const CompositeBody *operand : body.operands) {
    bool first = operand == body.operands.front();
    if (!first) {
      out.line(ChoiceLine);
      out.text("||");
    }
    auto indent = out.indent(3);
    if (first)
      out.brokenSpace(2);
    else
      out.space(/*sticky=*/true);
    compositeBody(*operand, false);
  }
  out.line(ClosingLine);
  out.text(")");
}

//===----------------------------------------------------------------------===//
// The layout of channels and components
//===----------------------------------------------------------------------===//

void DocumentBuilder::channel(const ChannelDefinition &channel) {
  auto group = out.group();
  if (channel.isShared)
    word("shared");
  word("channel");
  {
    auto align = out.align();
    for (const LabelElement *name : channel.names) {
      if (name != channel.names.front()) {
        out.terminator(",");
        out.fill();
      }
      label(*name);
    }
  }
  out.space();
  word(":");
  type(channel.type);
  if (channel.capacity) {
    out.loose = {"lossy", "duplicating", "reordering", ","};
    out.space();
    word("buffer");
    expr(*channel.capacity);
  }
  for (auto [isSet, trait] : {std::pair(channel.lossy, "lossy"), std::pair(channel.duplicating, "duplicating"),
                              std::pair(channel.reordering, "reordering")})
    if (isSet) {
      out.space();
      out.text(trait);
    }
  out.terminator(";");
}

/// Prints one action of a process: a label, a send, a receive, an assignment, a condition or a statement.
void DocumentBuilder::action(const Action &action) {
  switch (action.kind) {
  case Action::Kind::Label:
    return label(*action.label);
  case Action::Kind::Statement:
    if (const auto *call = dyn_cast<StepStatement>(action.statement))
      return simple(call->step);
    return statement(*action.statement);
  case Action::Kind::Else:
    out.text("[");
    out.text("else");
    return out.text("]");
  case Action::Kind::Read:
    label(*action.label);
    out.text("?");
    return label(*action.place);
  case Action::Kind::Write:
    label(*action.label);
    out.text("!");
    return expr(*action.value);
  case Action::Kind::Assign:
    label(*action.label);
    out.space();
    word(":=");
    return expr(*action.value);
  }
}

void DocumentBuilder::record(const StructDefinition &record) {
  if (!record.alternatives.empty())
    out.loose = {";", ","};
  auto group = out.group();
  out.text(record.alternatives.empty() ? "struct" : "union");
  nameBeforeBraces(record);
  members(record.alternatives.empty() ? record.members : ArrayRef<Declaration>(), record.alternatives);
}

void DocumentBuilder::members(ArrayRef<Declaration> all, ArrayRef<StructDefinition::Alternative> alternatives) {
  out.space();
  out.text("{");
  {
    auto indent = out.indent(2);
    for (const StructDefinition::Alternative &alternative : alternatives) {
      out.line(ItemLine);
      auto group = out.group();
      out.text(alternative.tag.name);
      members(alternative.members, {});
    }
    for (const Declaration &member : all) {
      out.line(ItemLine);
      declaration(member);
      out.terminator(";");
    }
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::crash(const ComponentDefinition &component) {
  if (!component.crash.isValid())
    return;
  out.loose.append({"or", "crash", "restart", ".", ";"});
  out.space();
  word("or");
  out.text(component.restarts ? "restart" : "crash");
  if (!component.isAutomaton)
    out.terminator(";");
}

/// Prints a block, on one line if the source has it on one line and it fits.
void DocumentBuilder::shortBlock(ArrayRef<const Statement *> items) {
  out.text("{");
  {
    auto indent = out.indent(2);
    for (const Statement *item : items) {
      out.line(ItemLine);
      statement(*item);
    }
  }
  if (!items.empty())
    out.line(BodyLine);
  out.text("}");
}

/// Prints a component. If it has only declarations, they may stay on the line of its name. Statements get their own
/// lines.
void DocumentBuilder::component(const ComponentDefinition &component) {
  auto outer = out.group();
  {
    auto group = out.group();
    word("component");
    out.text(component.name.name);
    parameters(component.parameters);
    if (component.hasEmptyList) {
      out.text("(");
      if (component.saysVoid)
        out.text("void");
      out.text(")");
    }
    out.space();
    bool onlyDeclares =
        component.isAutomaton && all_of(component.items, [](const Statement *s) { return isa<DeclareStatement>(s); });
    if (onlyDeclares)
      shortBlock(component.items);
    else
      block(component.items);
  }
  if (!component.isAutomaton)
    return crash(component);
  {
    auto group = out.group();
    out.space();
    word("=");
    const LocalProcess &start = component.locals.front();
    if (start.idle)
      word("idle");
    const auto *options = dyn_cast<ChoiceBody>(start.body);
    body(*start.body, /*withGroup=*/!options || options->alternatives.size() == 1);
  }
  {
    auto indent = out.indent(2);
    for (const LocalProcess &local : component.locals.drop_front()) {
      out.terminator(",");
      out.hardLine();
      localProcess(local);
    }
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    if (component.extension) {
      out.line(PartLine);
      word("+");
      set(*component.extension);
    }
    crash(component);
  }
  fullStop(component);
}

//===----------------------------------------------------------------------===//
// Types and declarations
//===----------------------------------------------------------------------===//

void DocumentBuilder::type(const TypeName &type) {
  switch (type.kind) {
  case TypeName::Kind::Int:
    out.text("int");
    break;
  case TypeName::Kind::Real:
    out.text("real");
    break;
  case TypeName::Kind::Bool:
    out.text("bool");
    break;
  case TypeName::Kind::Void:
    out.text("void");
    break;
  case TypeName::Kind::Bits:
    out.text("bits");
    out.text("[");
    expr(*type.width);
    out.text("]");
    break;
  case TypeName::Kind::Set:
  case TypeName::Kind::List:
    out.text(type.kind == TypeName::Kind::List ? "list" : "set");
    out.text("<");
    this->type(*type.member);
    if (type.capacity) {
      word(",");
      expr(*type.capacity);
    }
    out.text(">");
    break;
  case TypeName::Kind::Named:
    typeName(type.name);
    break;
  case TypeName::Kind::Range:
    expr(*type.low);
    out.text("..");
    expr(*type.high);
    break;
  }
  if (type.isOptional)
    out.text("?");
  sizes(type.sizes);
}

void DocumentBuilder::sizes(ArrayRef<const Expr *> sizes) {
  for (const Expr *size : sizes) {
    out.text("[");
    expr(*size);
    out.text("]");
  }
}

void DocumentBuilder::declaration(const Declaration &declaration) {
  auto group = out.group();
  if (declaration.isDurable)
    word("durable");
  if (declaration.isConst)
    word("const");
  type(declaration.type);
  out.space();
  declarators(declaration.items);
}

void DocumentBuilder::shared(const SharedDefinition &definition) {
  word("shared");
  if (!definition.isMutex)
    return declaration(definition.declaration);
  auto group = out.group();
  word("mutex");
  declarators(definition.declaration.items);
}

void DocumentBuilder::declarators(ArrayRef<Declarator> items) {
  auto indent = out.indent(2);
  for (const Declarator &item : items) {
    if (&item != items.begin()) {
      out.terminator(",");
      out.fill();
    }
    out.text(item.name.name);
    sizes(item.sizes);
    if (!item.initial)
      continue;
    out.space();
    word("=");
    expr(*item.initial);
  }
}

/// Prints a parameter. Array sizes stay before or after the name, as in the source.
void DocumentBuilder::formal(const Formal &formal) {
  TypeName front = formal.type;
  front.sizes = front.sizes.drop_while(
      [&](const Expr *size) { return size->range.Start.getPointer() > front.range.End.getPointer(); });
  if (formal.isConst)
    word("const");
  type(front);
  if (formal.name.name.empty())
    return;
  out.space();
  if (formal.isReference)
    out.text("&");
  out.text(formal.name.name);
  sizes(formal.type.sizes.drop_back(front.sizes.size()));
}

void DocumentBuilder::function(const FunctionStatement &function) {
  if (function.isOperation)
    word("operation");
  type(function.result);
  out.space();
  out.text(function.name.name);
  out.text("(");
  {
    auto align = out.align();
    auto group = out.group();
    for (const Formal &formal : function.formals) {
      if (&formal != function.formals.begin()) {
        out.terminator(",");
        out.fill();
      }
      this->formal(formal);
    }
  }
  if (function.saysVoid)
    out.text("void");
  out.text(")");
  if (function.guard) {
    out.space();
    keyword("when", function.guard);
  }
  if (!function.body)
    return out.terminator(";");
  out.space();
  if (!function.isOperation)
    return block(function.body->items);
  auto group = out.group();
  shortBlock(function.body->items);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void DocumentBuilder::statements(ArrayRef<const Statement *> items) {
  for (const Statement *item : items) {
    out.hardLine();
    statement(*item);
  }
}

void DocumentBuilder::block(ArrayRef<const Statement *> items) {
  out.text("{");
  {
    auto indent = out.indent(2);
    statements(items);
  }
  if (!items.empty())
    out.line({.flatSpace = false, .behind = true});
  out.text("}");
}

static StringRef compoundSpelling(BinaryOperator op) {
  switch (op) {
  case BinaryOperator::Add:
    return "+=";
  case BinaryOperator::Subtract:
    return "-=";
  case BinaryOperator::Multiply:
    return "*=";
  case BinaryOperator::Divide:
    return "/=";
  case BinaryOperator::Remainder:
    return "%=";
  case BinaryOperator::BitAnd:
    return "&=";
  case BinaryOperator::BitOr:
    return "|=";
  case BinaryOperator::BitXor:
    return "^=";
  case BinaryOperator::ShiftLeft:
    return "<<=";
  case BinaryOperator::ShiftRight:
    return ">>=";
  default:
    llvm_unreachable("an operator that can stand before `=`");
  }
}

void DocumentBuilder::simple(const SimpleStatement &simple) {
  auto group = out.group();
  auto indent = out.indent(2);
  if (simple.target->form == CallForm::Spawn)
    return spawn(*simple.target, simple.arguments, simple.range);
  if (simple.kind == SimpleStatement::Kind::Step && simple.opRange.Start == simple.range.Start) {
    out.text(*simple.op == BinaryOperator::Add ? "++" : "--");
    return label(*simple.target);
  }
  label(*simple.target);
  switch (simple.kind) {
  case SimpleStatement::Kind::Label:
    return;
  case SimpleStatement::Kind::Read:
    out.text("?");
    return label(*simple.place);
  case SimpleStatement::Kind::Write:
    out.text("!");
    return expr(*simple.value);
  case SimpleStatement::Kind::Assign:
    out.space();
    if (simple.colon)
      out.text(":=");
    else
      out.text(simple.op ? compoundSpelling(*simple.op) : "=");
    out.fill();
    return expr(*simple.value);
  case SimpleStatement::Kind::Step:
    return out.text(*simple.op == BinaryOperator::Add ? "++" : "--");
  case SimpleStatement::Kind::Call:
    return arguments(simple.arguments, /*written=*/true);
  }
}

/// Prints a keyword followed by a condition in parentheses.
void DocumentBuilder::keyword(StringRef keyword, const Expr *condition) {
  word(keyword);
  out.text("(");
  auto align = out.align();
  expr(*condition);
  out.text(")");
}

/// Prints the body of an `if` or a loop. A block opens on the same line. Any other statement moves to the next line if
/// the source has it there or it does not fit.
void DocumentBuilder::substatement(const Statement &inner) {
  if (isa<BlockStatement>(inner) || (isa<AtomicStatement>(inner) && !cast<AtomicStatement>(inner).name)) {
    out.space();
    return statement(inner);
  }
  auto indent = out.indent(2);
  out.line(BodyLine);
  statement(inner);
}

void DocumentBuilder::ifStatement(const IfStatement &conditional) {
  auto group = out.group();
  auto otherwise = [&](const Statement *before) {
    if (isa<BlockStatement>(before))
      out.space();
    else
      out.line(PartLine);
    out.text("else");
  };
  for (const IfStatement::Branch &branch : conditional.branches) {
    if (&branch != conditional.branches.begin()) {
      otherwise((&branch - 1)->body);
      out.space();
    }
    keyword("if", branch.condition);
    substatement(*branch.body);
  }
  if (!conditional.otherwise)
    return;
  otherwise(conditional.branches.back().body);
  substatement(*conditional.otherwise);
}

void DocumentBuilder::loop(const LoopStatement &loop) {
  auto group = out.group();
  switch (loop.form) {
  case LoopStatement::Form::While:
    keyword("while", loop.condition);
    return substatement(*loop.body);
  case LoopStatement::Form::DoWhile:
    out.text("do");
    substatement(*loop.body);
    if (isa<BlockStatement>(loop.body))
      out.space();
    else
      out.line(PartLine);
    keyword("while", loop.condition);
    return out.terminator(";");
  case LoopStatement::Form::For:
    break;
  }
  word("for");
  out.text("(");
  {
    auto align = out.align();
    if (loop.declaration)
      declaration(*loop.declaration);
    else if (loop.initial)
      simple(*loop.initial);
    out.text(";");
    if (loop.condition) {
      out.fill();
      expr(*loop.condition);
    }
    out.text(";");
    if (loop.step) {
      out.fill();
      simple(*loop.step);
    }
  }
  out.text(")");
  substatement(*loop.body);
}

void DocumentBuilder::synchronizedStatement(const SynchronizedStatement &locked) {
  auto group = out.group();
  out.text("synchronized");
  if (locked.lock) {
    out.space();
    out.text("(");
    label(*locked.lock);
    out.text(")");
  }
  substatement(*locked.body);
}

/// Prints a `select`, with its branches below each other and a line with `or` between them.
void DocumentBuilder::select(const SelectStatement &select) {
  word("select");
  out.text("{");
  for (const ArrayRef<const Statement *> &branch : select.branches) {
    if (&branch != select.branches.begin()) {
      out.hardLine();
      out.text("or");
    }
    auto indent = out.indent(2);
    statements(branch);
  }
  out.hardLine();
  out.text("}");
}

void DocumentBuilder::overIndices(llvm::StringRef keyword, ArrayRef<IndexSpec> all, const Statement &body) {
  auto group = out.group();
  word(keyword);
  indices(all);
  substatement(body);
}

static StringRef spellingOf(JumpStatement::Word word) {
  return word == JumpStatement::Word::Break ? "break" : word == JumpStatement::Word::Continue ? "continue" : "accept";
}

void DocumentBuilder::statement(const Statement &statement) {
  switch (statement.kind()) {
  case Statement::Kind::Block:
    return block(cast<BlockStatement>(statement).items);
  case Statement::Kind::Function:
    return function(cast<FunctionStatement>(statement));
  case Statement::Kind::Declare:
    declaration(cast<DeclareStatement>(statement).declaration);
    return out.terminator(";");
  case Statement::Kind::If:
    return ifStatement(cast<IfStatement>(statement));
  case Statement::Kind::Loop:
    return loop(cast<LoopStatement>(statement));
  case Statement::Kind::Select:
    return select(cast<SelectStatement>(statement));
  case Statement::Kind::Switch:
    return switchStatement(cast<SwitchStatement>(statement));
  case Statement::Kind::Jump:
    out.text(spellingOf(cast<JumpStatement>(statement).word));
    return out.terminator(";");
  case Statement::Kind::Return:
    out.text("return");
    if (const Expr *value = cast<ReturnStatement>(statement).value) {
      out.space();
      expr(*value);
    }
    return out.terminator(";");
  case Statement::Kind::Claim:
    out.text(cast<ClaimStatement>(statement).isAssert ? "assert" : "assume");
    out.text("(");
    {
      auto align = out.align();
      expr(*cast<ClaimStatement>(statement).condition);
    }
    out.text(")");
    return out.terminator(";");
  case Statement::Kind::Step:
    simple(cast<StepStatement>(statement).step);
    return out.terminator(";");
  case Statement::Kind::Synchronized:
    return synchronizedStatement(cast<SynchronizedStatement>(statement));
  case Statement::Kind::Atomic: {
    if (cast<AtomicStatement>(statement).name)
      return namedStep(cast<AtomicStatement>(statement));
    auto group = out.group();
    word("atomic");
    return shortBlock(cast<AtomicStatement>(statement).body->items);
  }
  case Statement::Kind::When: {
    auto group = out.group();
    keyword("when", cast<WhenStatement>(statement).condition);
    return substatement(*cast<WhenStatement>(statement).step);
  }
  case Statement::Kind::Choose:
    return overIndices("choose", cast<ChooseStatement>(statement).indices, *cast<ChooseStatement>(statement).body);
  case Statement::Kind::ForEach:
    return overIndices("for", cast<ForEachStatement>(statement).indices, *cast<ForEachStatement>(statement).body);
  case Statement::Kind::Fair:
    word(cast<FairStatement>(statement).word());
    return this->statement(*cast<FairStatement>(statement).body);
  case Statement::Kind::Unfair:
    word("unfair");
    return this->statement(*cast<UnfairStatement>(statement).body);
  case Statement::Kind::Idle:
    word("idle");
    return this->statement(*cast<IdleStatement>(statement).marked);
  case Statement::Kind::Empty:
    return out.text(";"); // Print `;` as text and not as a terminator, so that preceding comments stay before it.
  }
}

} // namespace tenon::layout
