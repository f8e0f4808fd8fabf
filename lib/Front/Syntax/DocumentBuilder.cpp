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
void DocumentBuilder::printKeywordAndSpace(StringRef keyword) {
  out.text(keyword);
  out.space();
}

void DocumentBuilder::printKeywordAndName(StringRef keyword, const Identifier &name) {
  printKeywordAndSpace(keyword);
  out.text(name.name);
}

void DocumentBuilder::printKeywordNameEquals(StringRef keyword, const Identifier &name) {
  printKeywordAndName(keyword, name);
  out.space();
  printKeywordAndSpace("=");
}

void DocumentBuilder::printQuotedFileName(const Identifier &file) {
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
void DocumentBuilder::printBinaryFormula(const BinaryFormula &formula) {
  SmallVector<const BinaryFormula *, 8> chain;
  const FormulaNode *first = &formula;
  for (const BinaryFormula *link = &formula; link && link->op == formula.op; link = dyn_cast<BinaryFormula>(first)) {
    chain.push_back(link);
    first = link->lhs;
  }
  auto group = out.group();
  this->printFormula(*first);
  for (const BinaryFormula *link : reverse(chain)) {
    out.line(PartLine);
    printKeywordAndSpace(spellingOf(link->op));
    this->printFormula(*link->rhs);
  }
}

void DocumentBuilder::printFormula(const FormulaNode &formula) {
  switch (formula.kind()) {
  case FormulaNode::Kind::Unary: {
    const auto &unary = cast<UnaryFormula>(formula);
    out.text(spellingOf(unary.op));
    if (unary.op == TemporalUnary::Next)
      out.space();
    return this->printFormula(*unary.operand);
  }
  case FormulaNode::Kind::Binary:
    return printBinaryFormula(cast<BinaryFormula>(formula));
  case FormulaNode::Kind::Quantifier: {
    const auto &quantifier = cast<QuantifierFormula>(formula);
    printKeywordAndSpace(quantifier.universal ? "forall" : "exists");
    printIndices(quantifier.indices);
    out.space();
    return this->printFormula(*quantifier.operand);
  }
  case FormulaNode::Kind::Rigid:
    printKeywordAndSpace("rigid");
    return printExpr(*cast<RigidFormula>(formula).value);
  case FormulaNode::Kind::Name: {
    const auto &reference = cast<NameFormula>(formula);
    out.text(reference.name.name);
    printIndices(reference.indices);
    return printArguments(reference.arguments, reference.hasArguments);
  }
  case FormulaNode::Kind::Action:
    return printLabel(*cast<ActionFormula>(formula).label);
  case FormulaNode::Kind::Paren: {
    out.text("(");
    {
      auto align = out.align();
      this->printFormula(*cast<ParenFormula>(formula).inner);
    }
    return out.text(")");
  }
  }
}

//===----------------------------------------------------------------------===//
// Other definitions
//===----------------------------------------------------------------------===//

void DocumentBuilder::printProgress(const ProgressDefinition &progress) {
  printKeywordAndName("progress", progress.name);
  printIndices(progress.indices);
  out.space();
  printKeywordAndSpace("=");
  if (progress.condition) {
    printKeywordAndSpace("if");
    printLabel(*progress.condition);
    out.space();
    printKeywordAndSpace("then");
  }
  printLabel(*progress.labels);
}

void DocumentBuilder::printAnimation(const AnimationDefinition &animation) {
  auto group = out.group();
  printKeywordNameEquals("animation", animation.name);
  printQuotedFileName(animation.file);
  if (animation.target) {
    out.line(PartLine);
    printKeywordAndName("target", *animation.target);
  }
  if (animation.hasParts) {
    out.line(PartLine);
    printKeywordAndSpace("compose");
    out.text("{");
    for (const AnimationDefinition::Part &part : animation.parts) {
      if (&part != animation.parts.begin()) {
        out.fill();
        printKeywordAndSpace("||");
      }
      out.text(part.name.name);
      if (part.hasRelabels) {
        out.text("/");
        printRelabels(part.relabels);
      }
    }
    out.text("}");
  }
  if (animation.hasActions) {
    out.line(PartLine);
    printKeywordAndSpace("actions");
    printRelabels(animation.actions);
  }
  if (animation.hasControls) {
    out.line(PartLine);
    printKeywordAndSpace("controls");
    printRelabels(animation.controls);
  }
}

void DocumentBuilder::printFluent(const FluentDefinition &fluent) {
  auto group = out.group();
  printKeywordAndName("fluent", fluent.name);
  printIndices(fluent.indices);
  out.space();
  printKeywordAndSpace("=");
  if (fluent.condition)
    return printExprList("[", fluent.condition, "]");
  {
    out.text("<");
    auto align = out.align();
    printLabel(*fluent.starting);
    out.terminator(",");
    out.fill();
    printLabel(*fluent.ending);
    out.text(">");
  }
  if (fluent.initially) {
    out.fill();
    printKeywordAndSpace("initially");
    printExpr(*fluent.initially);
  }
}

void DocumentBuilder::printFormulaDefinition(const FormulaDefinition &definition) {
  auto group = out.group();
  printKeywordAndName(definition.property     ? "ltl_property"
                      : definition.constraint ? "constraint"
                                              : "assert",
                      definition.name);
  printParameters(definition.parameters);
  out.space();
  out.text("=");
  out.line(WidthLine);
  printFormula(*definition.formula);
  if (definition.extension) {
    out.fill();
    printKeywordAndSpace("+");
    printLabelSet(*definition.extension);
  }
}

void DocumentBuilder::printNameList(StringRef open, ArrayRef<Identifier> items, StringRef close) {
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

void DocumentBuilder::printMacro(const MacroDefinition &macro) {
  printKeywordAndName(macro.isDirective ? "#define" : "def", macro.name);
  printNameList("(", macro.formals, ")");
  out.space();
  if (!macro.isDirective)
    printKeywordAndSpace("=");
  printExpr(*macro.value);
}

void DocumentBuilder::printControllerSpec(const SpecDefinition &spec) {
  using Form = SpecDefinition::Member::Form;
  out.loose = {","};
  auto group = out.group();
  printKeywordNameEquals("controllerSpec", spec.name);
  out.text("{");
  for (auto indent = out.indent(2); const SpecDefinition::Member &member : spec.members) {
    out.line(ItemLine);
    out.text(member.word.name);
    if (member.form == Form::Flag)
      continue;
    out.space();
    printKeywordAndSpace("=");
    if (member.labels)
      printLabelSet(*member.labels);
    else if (member.form == Form::Number)
      out.text(member.items.front().name);
    else
      printNameList("{", member.items, "}");
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::printControllerSpecUse(const SpecUse &use) {
  if (use.before) {
    out.text("!");
    printLabelSet(*use.before);
  }
  out.text("~");
  printNameList("{", use.name, "}");
  if (use.after) {
    out.text("|");
    printLabelSet(*use.after);
  }
}

/// Prints the name of a checking method token by token, since a name such as `asym-learn` consists of several tokens.
void DocumentBuilder::printMethodName(StringRef spelling) {
  for (bool first = true; !spelling.empty(); first = false) {
    auto [name, rest] = spelling.split('-');
    if (!first)
      out.text("-");
    out.text(name);
    spelling = rest;
  }
}

void DocumentBuilder::printContract(const GoalDefinition &contract) {
  auto group = out.group();
  printKeywordAndName("contract", contract.subject);
  printParameters(contract.parameters);
  auto clauses = [&](StringRef keyword, ArrayRef<GoalDefinition::Clause> items) {
    out.line({.flatSpace = true, .sticky = true});
    printKeywordAndSpace(keyword);
    auto align = out.align();
    auto own = out.group();
    for (const GoalDefinition::Clause &clause : items) {
      if (&clause != items.begin()) {
        out.terminator(",");
        out.fill();
      }
      clause.condition ? printExprList("[", clause.condition, "]") : out.text(clause.name.name);
      printArguments(clause.arguments, !clause.arguments.empty());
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

void DocumentBuilder::printGoal(const GoalDefinition &goal) {
  switch (goal.goal) {
  case GoalDefinition::GoalKind::Contract:
    printContract(goal);
    break;
  case GoalDefinition::GoalKind::DeadlockFree:
  case GoalDefinition::GoalKind::ErrorFree:
  case GoalDefinition::GoalKind::StuckFree:
  case GoalDefinition::GoalKind::RaceFree:
    if (goal.asksForAll) {
      printKeywordAndName("check", goal.subject);
      break;
    }
    printKeywordAndSpace("check");
    printKeywordAndName(goal.goal == GoalDefinition::GoalKind::DeadlockFree ? "deadlockfree"
                        : goal.goal == GoalDefinition::GoalKind::ErrorFree  ? "errorfree"
                        : goal.goal == GoalDefinition::GoalKind::RaceFree   ? "racefree"
                                                                            : "stuckfree",
                        goal.subject);
    break;
  case GoalDefinition::GoalKind::Reaches:
    printKeywordAndName("check", goal.subject);
    out.space();
    printKeywordAndSpace("reaches");
    goal.target ? printFormula(*goal.target) : printExprList("[", goal.condition, "]");
    break;
  case GoalDefinition::GoalKind::Satisfies:
  case GoalDefinition::GoalKind::Refines:
  case GoalDefinition::GoalKind::Simulates:
    printKeywordAndName("check", goal.subject);
    out.space();
    printKeywordAndName(goal.goal == GoalDefinition::GoalKind::Satisfies ? "satisfies"
                        : goal.goal == GoalDefinition::GoalKind::Refines ? "refines"
                                                                         : "simulates",
                        goal.property);
    break;
  case GoalDefinition::GoalKind::Interface:
    printKeywordAndName("interface", goal.subject);
    out.space();
    printKeywordAndName("for", goal.property);
    break;
  case GoalDefinition::GoalKind::Repair:
    printKeywordAndName("repair", goal.subject);
    out.space();
    printKeywordAndName("in", goal.system);
    out.space();
    printKeywordAndName("for", goal.property);
    break;
  }
  if (!goal.mapping.empty())
    printRefinementMapping(goal);
  auto fairness = [&] {
    out.space();
    printKeywordAndName("fair", *goal.fairness);
  };
  bool isFairnessLast =
      goal.fairness && goal.method && goal.method->range.Start.getPointer() < goal.fairness->range.Start.getPointer();
  if (goal.fairness && !isFairnessLast)
    fairness();
  if (goal.method) {
    out.space();
    printKeywordAndSpace("using");
    printMethodName(goal.method->name);
  }
  if (isFairnessLast)
    fairness();
  if (goal.every) {
    out.space();
    printKeywordAndName("every", *goal.every);
  }
  if (goal.everyFrom) {
    out.text("=");
    printExpr(*goal.everyFrom);
    out.text("..");
  }
  if (goal.everyTo)
    printExpr(*goal.everyTo);
  if (goal.expectation != GoalDefinition::Expectation::None) {
    out.space();
    printKeywordAndSpace("expect");
    out.text(goal.expectation == GoalDefinition::Expectation::Holds     ? "holds"
             : goal.expectation == GoalDefinition::Expectation::Vacuous ? "vacuous"
                                                                        : "violated");
  }
  out.terminator(";");
}

void DocumentBuilder::printInclude(const IncludeDefinition &include) {
  out.loose = {";"};
  printKeywordAndSpace("include");
  if (!include.isLibrary)
    return printQuotedFileName(include.file);
  out.text("<");
  out.text(include.file.name);
  out.text(">");
}

void DocumentBuilder::printDefinition(const Definition &definition) {
  if (definition.given)
    printKeywordAndSpace("given");
  if (definition.isInTypedef || isa<TypedefDefinition>(definition))
    return printTypeDefinition(definition);
  if (const auto *record = dyn_cast<StructDefinition>(&definition))
    return this->printRecord(*record);
  if (const auto *function = dyn_cast<FunctionDefinition>(&definition))
    return this->printFunction(*function->function);
  if (const auto *process = dyn_cast<ProcessDefinition>(&definition))
    return this->printProcess(*process);
  if (const auto *composite = dyn_cast<CompositeDefinition>(&definition))
    return this->printComposite(*composite);
  if (const auto *component = dyn_cast<ComponentDefinition>(&definition))
    return this->printComponent(*component);
  if (const auto *set = dyn_cast<SetDefinition>(&definition); set && set->isEnum())
    return printEnumeration(*set);
  if (const auto *spec = dyn_cast<SpecDefinition>(&definition))
    return this->printControllerSpec(*spec);
  auto indent = out.indent(2);
  switch (definition.kind()) {
  case Definition::Kind::Const:
    return printConstant(cast<ConstDefinition>(definition));
  case Definition::Kind::Range:
    printKeywordNameEquals("range", definition.name);
    printExpr(*cast<RangeDefinition>(definition).low);
    out.text("..");
    return printExpr(*cast<RangeDefinition>(definition).high);
  case Definition::Kind::Set:
    printKeywordNameEquals("set", definition.name);
    return printLabelSet(*cast<SetDefinition>(definition).value);
  case Definition::Kind::Process:
  case Definition::Kind::Composite:
    return;
  case Definition::Kind::Progress:
    return printProgress(cast<ProgressDefinition>(definition));
  case Definition::Kind::Menu:
    printKeywordNameEquals("menu", definition.name);
    return printLabel(*cast<MenuDefinition>(definition).labels);
  case Definition::Kind::Animation:
    return printAnimation(cast<AnimationDefinition>(definition));
  case Definition::Kind::Fluent:
    return printFluent(cast<FluentDefinition>(definition));
  case Definition::Kind::Formula:
    return printFormulaDefinition(cast<FormulaDefinition>(definition));
  case Definition::Kind::Import:
    printKeywordNameEquals("import", definition.name);
    return printQuotedFileName(cast<ImportDefinition>(definition).file);
  case Definition::Kind::Include:
    return printInclude(cast<IncludeDefinition>(definition));
  case Definition::Kind::Goal:
    return printGoal(cast<GoalDefinition>(definition));
  case Definition::Kind::Channel:
    return printChannel(cast<ChannelDefinition>(definition));
  case Definition::Kind::Shared:
    printSharedDefinition(cast<SharedDefinition>(definition));
    return out.terminator(";");
  case Definition::Kind::Restriction:
    printKeywordAndSpace(cast<RestrictionDefinition>(definition).word());
    printExpr(*cast<RestrictionDefinition>(definition).condition);
    return out.terminator(";");
  case Definition::Kind::Invariant:
    printKeywordNameEquals("invariant", definition.name);
    printExpr(*cast<InvariantDefinition>(definition).condition);
    return out.terminator(";");
  case Definition::Kind::Macro:
    return printMacro(cast<MacroDefinition>(definition));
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
  unsigned precedence; ///< The precedence, where a lower level binds more weakly.
  /// Whether the operator has spaces around it. Arithmetic operators have none.
  bool isSpaced() const { return precedence < 8; }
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
static bool startsWithIncrement(const Expr &expr) {
  if (const auto *binary = dyn_cast<BinaryExpr>(&expr))
    return startsWithIncrement(*binary->lhs);
  const auto *call = dyn_cast<CallExpr>(&expr);
  return call && call->label && (call->label->form == CallForm::Prefix || call->label->form == CallForm::Postfix);
}

void DocumentBuilder::printBinary(const BinaryExpr &expr) {
  if (expr.premise)
    return printImplication(expr);
  SmallVector<const BinaryExpr *, 8> chain;
  const Expr *first = &expr;
  unsigned level = styleOf(expr.op).precedence;
  for (const BinaryExpr *link = &expr; link && styleOf(link->op).precedence == level;
       link = dyn_cast<BinaryExpr>(first)) {
    chain.push_back(link);
    first = link->lhs;
  }
  auto group = out.group();
  this->printExpr(*first);
  auto indent = out.indent(2);
  for (const BinaryExpr *link : reverse(chain)) {
    OperatorStyle style = styleOf(link->op);
    bool spaced = style.isSpaced() || startsWithSign(link->rhs) || startsWithIncrement(*link->rhs) ||
                  startsWithIncrement(isa<BinaryExpr>(link->lhs) ? *cast<BinaryExpr>(link->lhs)->rhs : *link->lhs);
    if (spaced)
      out.fill();
    out.text(style.spelling);
    if (spaced)
      out.space();
    this->printExpr(*link->rhs);
  }
}

void DocumentBuilder::printExpr(const Expr &expr) {
  switch (expr.kind()) {
  case Expr::Kind::Integer:
    return out.text(cast<IntegerExpr>(expr).spelling);
  case Expr::Kind::Name:
    return out.text(cast<NameExpr>(expr).name);
  case Expr::Kind::LabelConstant:
    out.text("'");
    return printLabel(*cast<LabelConstantExpr>(expr).label);
  case Expr::Kind::SetSize:
    out.text("#");
    return printLabelSet(*cast<SetSizeExpr>(expr).set);
  case Expr::Kind::SetElement:
    out.text("@");
    out.text("(");
    printLabelSet(*cast<SetElementExpr>(expr).set);
    out.terminator(",");
    out.space();
    this->printExpr(*cast<SetElementExpr>(expr).position);
    return out.text(")");
  case Expr::Kind::Unary:
    return printUnary(cast<UnaryExpr>(expr));
  case Expr::Kind::Binary:
    return printBinary(cast<BinaryExpr>(expr));
  case Expr::Kind::Paren:
    out.text("(");
    this->printExpr(*cast<ParenExpr>(expr).inner);
    return out.text(")");
  case Expr::Kind::Decimal:
    return out.text(cast<DecimalExpr>(expr).spelling);
  case Expr::Kind::Path:
    out.text(cast<PathExpr>(expr).root.name);
    return printPathSteps(cast<PathExpr>(expr).steps);
  case Expr::Kind::Part:
    this->printExpr(*cast<PartExpr>(expr).whole);
    return printPathSteps(cast<PartExpr>(expr).steps);
  case Expr::Kind::List:
    return printExprList("{", cast<ListExpr>(expr).items, "}");
  case Expr::Kind::Quantifier:
    return printQuantifier(cast<QuantifierExpr>(expr));
  case Expr::Kind::Container:
    return printContainer(cast<ContainerExpr>(expr));
  case Expr::Kind::Call:
    return printCall(cast<CallExpr>(expr));
  case Expr::Kind::Conditional: {
    const auto &conditional = cast<ConditionalExpr>(expr);
    auto group = out.group();
    auto indent = out.indent(2);
    this->printExpr(*conditional.condition);
    out.fill();
    printKeywordAndSpace("?");
    this->printExpr(*conditional.whenTrue);
    out.fill();
    printKeywordAndSpace(":");
    return this->printExpr(*conditional.whenFalse);
  }
  }
}

/// Prints a prefix operator. `- -n` needs its space, because `--` is a different operator.
void DocumentBuilder::printUnary(const UnaryExpr &expr) {
  out.text(spellingOf(expr.op));
  const auto *inner = dyn_cast<UnaryExpr>(expr.operand);
  if (((inner && inner->op == expr.op) || startsWithIncrement(*expr.operand)) &&
      (expr.op == UnaryOperator::Plus || expr.op == UnaryOperator::Minus))
    out.space();
  this->printExpr(*expr.operand);
}

void DocumentBuilder::printPathSteps(ArrayRef<PathStep> steps) {
  for (const PathStep &step : steps) {
    if (step.index) {
      out.text("[");
      printExpr(*step.index);
      out.text("]");
    } else {
      out.text(".");
      out.text(step.name.name);
    }
  }
}

void DocumentBuilder::printCall(const CallExpr &call) {
  if (call.label && call.label->form != CallForm::Plain)
    return printBuiltinCall(call);
  if (call.label)
    printLabel(*call.label);
  else
    out.text(call.callee.name);
  if (call.width) {
    out.text("[");
    printExpr(*call.width);
    out.text("]");
  }
  printArguments(call.arguments, /*written=*/true);
}

/// Prints an argument list, or nothing if the source has no parentheses.
void DocumentBuilder::printArguments(ArrayRef<const Expr *> arguments, bool written) {
  if (written)
    printExprList("(", arguments, ")");
}

void DocumentBuilder::printExprList(StringRef open, ArrayRef<const Expr *> items, StringRef close) {
  out.text(open);
  auto align = out.align();
  auto group = out.group();
  for (const Expr *item : items) {
    if (item != items.front()) {
      out.terminator(",");
      out.fill();
    }
    printExpr(*item);
  }
  out.text(close);
}

//===----------------------------------------------------------------------===//
// Labels
//===----------------------------------------------------------------------===//

void DocumentBuilder::printIndex(const IndexSpec &index) {
  if (index.variable) {
    out.text(index.variable->name);
    out.text(":");
  }
  if (index.kind == IndexSpec::Kind::Set)
    return printLabelSet(*index.set);
  printExpr(*index.low);
  if (index.kind == IndexSpec::Kind::Range) {
    out.text("..");
    printExpr(*index.high);
  }
}

void DocumentBuilder::printIndices(ArrayRef<IndexSpec> indices) {
  for (const IndexSpec &spec : indices) {
    out.text("[");
    if (!spec.tag.name.empty())
      printKeywordAndSpace(spec.tag.name);
    printIndex(spec);
    if (spec.filter) {
      out.space();
      printKeywordAndSpace("if");
      printExpr(*spec.filter);
    }
    out.text("]");
  }
}

void DocumentBuilder::printLabel(const LabelElement &label) {
  for (const LabelPart &part : label.parts) {
    if (part.dotBefore)
      out.text(".");
    switch (part.kind) {
    case LabelPart::Kind::Name:
      out.text(part.name);
      break;
    case LabelPart::Kind::Set:
      printLabelSet(*part.set);
      break;
    case LabelPart::Kind::Index:
      printIndices(part.index);
      break;
    }
  }
}

void DocumentBuilder::printLabelSet(const LabelSet &set) {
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
        printLabel(*element);
      }
    }
    out.text("}");
  }
  for (const LabelSet *right : reverse(subtracted)) {
    out.text("\\");
    this->printLabelSet(*right);
  }
}

void DocumentBuilder::printRelabel(const RelabelClause &clause) {
  if (!clause.isForall()) {
    printLabel(*clause.newLabel);
    out.text("/");
    return printLabel(*clause.oldLabel);
  }
  printKeywordAndSpace("forall");
  printIndices(clause.indices);
  out.space();
  printRelabels(clause.clauses);
}

void DocumentBuilder::printRelabels(ArrayRef<const RelabelClause *> clauses) {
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
      printRelabel(*clause);
    }
  }
  out.line(ClosingLine);
  out.text("}");
}

void DocumentBuilder::printHiding(const std::optional<HidingClause> &hiding) {
  if (!hiding)
    return;
  out.line(PartLine);
  printKeywordAndSpace(hiding->expose ? "@" : "\\");
  printLabelSet(*hiding->set);
}

//===----------------------------------------------------------------------===//
// The layout of processes and composites
//===----------------------------------------------------------------------===//

using namespace llvm;

// Processes
//===----------------------------------------------------------------------===//

void DocumentBuilder::printModifiers(const Modifiers &modifiers) {
  if (modifiers.deterministic)
    printKeywordAndSpace("deterministic");
  if (modifiers.minimal)
    printKeywordAndSpace("minimal");
  if (modifiers.compose)
    printKeywordAndSpace("compose");
  if (modifiers.property)
    printKeywordAndSpace("property");
  if (modifiers.observer)
    printKeywordAndSpace("observer");
}

void DocumentBuilder::printParameters(ArrayRef<Parameter> parameters) {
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
      printFormal(*parameter.variable);
      continue;
    }
    out.text(parameter.name.name);
    out.text("=");
    printExpr(*parameter.defaultValue);
  }
  out.text(")");
}

void DocumentBuilder::printLocalProcess(const ProcessDefinition &process, size_t position) {
  const LocalProcess &local = process.locals[position];
  if (position != 0)
    return printLocalProcess(local);
  auto group = out.group();
  printModifiers(process.modifiers);
  if (local.idle)
    printKeywordAndSpace("idle");
  out.text(local.name.name);
  printParameters(process.parameters);
  if (local.accepting)
    out.text("@");
  printIndices(local.indices);
  printEqualsAndBody(*local.body);
}

void DocumentBuilder::printLocalProcess(const LocalProcess &local) {
  auto group = out.group();
  if (local.idle) {
    if (!is_contained(out.loose, "idle"))
      out.loose.push_back("idle");
    printKeywordAndSpace("idle");
  }
  if (local.mark != LocalProcess::Mark::None)
    printKeywordAndSpace(local.mark == LocalProcess::Mark::Accept ? "accept" : "reject");
  out.text(local.name.name);
  if (local.accepting)
    out.text("@");
  printIndices(local.indices);
  printEqualsAndBody(*local.body);
}

/// Prints the `=` and the body of a local process.
void DocumentBuilder::printEqualsAndBody(const ProcessBody &content) {
  auto indent = out.indent(2);
  out.line(WidthLine);
  printKeywordAndSpace("=");
  const auto *options = dyn_cast<ChoiceBody>(&content);
  printBodyExpression(content, /*withGroup=*/!options || options->alternatives.size() == 1);
}

void DocumentBuilder::printProcess(const ProcessDefinition &process) {
  {
    auto indent = out.indent(process.modifiers.observer ? 2 : 0);
    for (size_t i = 0; i != process.locals.size(); ++i) {
      if (i != 0) {
        out.terminator(",");
        out.hardLine();
      }
      printLocalProcess(process, i);
    }
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    if (process.extension) {
      out.line(PartLine);
      printKeywordAndSpace("+");
      printLabelSet(*process.extension);
    }
    if (process.hasRelabels) {
      out.line(PartLine);
      printKeywordAndSpace("/");
      printRelabels(process.relabels);
    }
    printHiding(process.hiding);
  }
  printDefinitionEnd(process);
}

void DocumentBuilder::printBodyExpression(const ProcessBody &body, bool withGroup) {
  switch (body.kind()) {
  case ProcessBody::Kind::Reference:
    return printReference(cast<ReferenceBody>(body));
  case ProcessBody::Kind::If:
    return printConditional(cast<IfBody>(body), [this](const ProcessBody &inner) { this->printBodyExpression(inner); });
  case ProcessBody::Kind::Choice:
    return printChoice(cast<ChoiceBody>(body), withGroup);
  }
}

void DocumentBuilder::printReference(const ReferenceBody &body) {
  for (const SequentialCall &call : body.calls) {
    out.text(call.name.name);
    printArguments(call.arguments, call.hasArguments);
    out.text(";");
  }
  out.text(body.target.name);
  for (const Expr *position : body.indices) {
    out.text("[");
    printExpr(*position);
    out.text("]");
  }
}

/// Prints `if … then … else …` for a process or a composite.
template <typename If, typename Body> void DocumentBuilder::printConditional(const If &conditional, Body &&printBody) {
  auto align = out.align();
  auto group = out.group();
  for (const auto &branch : conditional.branches) {
    if (&branch != conditional.branches.begin()) {
      out.line(PartLine);
      printKeywordAndSpace("else");
    }
    printKeywordAndSpace("if");
    printExpr(*branch.condition);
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
void DocumentBuilder::printChoice(const ChoiceBody &body, bool withGroup) {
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
    printAlternative(*option);
  }
  out.line(ClosingLine);
  out.text(")");
}

void DocumentBuilder::printAlternative(const Alternative &alternative) {
  auto group = out.group();
  if (alternative.guard) {
    printKeywordAndSpace("when");
    printExpr(*alternative.guard);
    out.space();
  }
  auto indent = out.indent(2);
  for (const Action *step : alternative.actions) {
    if (step != alternative.actions.front())
      out.fill();
    printAction(*step);
    out.space();
    out.text("->");
  }
  if (isa<ReferenceBody>(alternative.body))
    out.fill();
  else
    out.line(WidthLine);
  printBodyExpression(*alternative.body);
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
void DocumentBuilder::printComposite(const CompositeDefinition &composite) {
  {
    auto group = out.group();
    printModifiers(composite.modifiers);
    if (!composite.control.name.empty())
      printKeywordAndSpace(composite.control.name);
    out.text("||");
    out.text(composite.name.name);
    printParameters(composite.parameters);
    auto indent = out.indent(2);
    out.line(WidthLine);
    printKeywordAndSpace("=");
    printCompositeBody(*composite.body, /*outermost=*/true);
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    const Decoration *decoration = decorationOf(*composite.body);
    if (decoration && decoration->hasRelabels) {
      out.line(PartLine);
      printKeywordAndSpace("/");
      printRelabels(decoration->relabels);
    }
    if (composite.priority) {
      out.line(PartLine);
      printKeywordAndSpace(composite.priority->low ? ">>" : "<<");
      printLabelSet(*composite.priority->set);
    }
    printHiding(composite.hiding);
    if (composite.spec)
      printControllerSpecUse(*composite.spec);
  }
  printDefinitionEnd(composite);
}

void DocumentBuilder::printLabelPrefix(const Decoration &decoration) {
  if (decoration.share) {
    printLabel(*decoration.share);
    out.text("::");
  }
  if (decoration.prefix) {
    printLabel(*decoration.prefix);
    out.text(":");
  }
}

/// Prints the body of a composite. If `outermost`, omits the relabelling, which printComposite() prints together with
/// the priority and hiding clauses.
void DocumentBuilder::printCompositeBody(const CompositeBody &body, bool outermost) {
  switch (body.kind()) {
  case CompositeBody::Kind::If:
    return printConditional(cast<CompositeIf>(body),
                            [this](const CompositeBody &inner) { printCompositeBody(inner, false); });
  case CompositeBody::Kind::Forall:
    printKeywordAndSpace("forall");
    printIndices(cast<CompositeForall>(body).indices);
    out.space();
    return printCompositeBody(*cast<CompositeForall>(body).body, false);
  case CompositeBody::Kind::Parallel:
    printParallel(cast<CompositeParallel>(body), /*withGroup=*/!outermost);
    break;
  case CompositeBody::Kind::Instance: {
    const auto &instance = cast<CompositeInstance>(body);
    printLabelPrefix(instance.decoration);
    out.text(instance.name.name);
    printArguments(instance.arguments, instance.hasArguments);
    break;
  }
  }
  const Decoration *decoration = decorationOf(body);
  if (!outermost && decoration->hasRelabels) {
    out.text("/");
    printRelabels(decoration->relabels);
  }
}

void DocumentBuilder::printParallel(const CompositeParallel &body, bool withGroup) {
  printLabelPrefix(body.decoration);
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
    printCompositeBody(*operand, false);
  }
  out.line(ClosingLine);
  out.text(")");
}

//===----------------------------------------------------------------------===//
// The layout of channels and components
//===----------------------------------------------------------------------===//

void DocumentBuilder::printChannel(const ChannelDefinition &channel) {
  auto group = out.group();
  if (channel.isShared)
    printKeywordAndSpace("shared");
  printKeywordAndSpace("channel");
  {
    auto align = out.align();
    for (const LabelElement *name : channel.names) {
      if (name != channel.names.front()) {
        out.terminator(",");
        out.fill();
      }
      printLabel(*name);
    }
  }
  out.space();
  printKeywordAndSpace(":");
  printType(channel.type);
  if (channel.capacity) {
    out.loose = {"lossy", "duplicating", "reordering", ","};
    out.space();
    printKeywordAndSpace("buffer");
    printExpr(*channel.capacity);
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
void DocumentBuilder::printAction(const Action &action) {
  switch (action.kind) {
  case Action::Kind::Label:
    return printLabel(*action.label);
  case Action::Kind::Statement:
    if (const auto *call = dyn_cast<StepStatement>(action.statement))
      return printSimpleStatement(call->step);
    return printStatement(*action.statement);
  case Action::Kind::Else:
    out.text("[");
    out.text("else");
    return out.text("]");
  case Action::Kind::Read:
    printLabel(*action.label);
    out.text("?");
    return printLabel(*action.place);
  case Action::Kind::Write:
    printLabel(*action.label);
    out.text("!");
    return printExpr(*action.value);
  case Action::Kind::Assign:
    printLabel(*action.label);
    out.space();
    printKeywordAndSpace(":=");
    return printExpr(*action.value);
  }
}

void DocumentBuilder::printRecord(const StructDefinition &record) {
  if (!record.alternatives.empty())
    out.loose = {";", ","};
  auto group = out.group();
  out.text(record.alternatives.empty() ? "struct" : "union");
  printNameBeforeBraces(record);
  printMembers(record.alternatives.empty() ? record.members : ArrayRef<Declaration>(), record.alternatives);
}

void DocumentBuilder::printMembers(ArrayRef<Declaration> all, ArrayRef<StructDefinition::Alternative> alternatives) {
  out.space();
  out.text("{");
  {
    auto indent = out.indent(2);
    for (const StructDefinition::Alternative &alternative : alternatives) {
      out.line(ItemLine);
      auto group = out.group();
      out.text(alternative.tag.name);
      printMembers(alternative.members, {});
    }
    for (const Declaration &member : all) {
      out.line(ItemLine);
      printDeclaration(member);
      out.terminator(";");
    }
  }
  out.line(BodyLine);
  out.text("}");
}

void DocumentBuilder::printCrashClause(const ComponentDefinition &component) {
  if (!component.crash.isValid())
    return;
  out.loose.append({"or", "crash", "restart", ".", ";"});
  out.space();
  printKeywordAndSpace("or");
  out.text(component.restarts ? "restart" : "crash");
  if (!component.isAutomaton)
    out.terminator(";");
}

/// Prints a block, on one line if the source has it on one line and it fits.
void DocumentBuilder::printShortBlock(ArrayRef<const Statement *> items) {
  out.text("{");
  {
    auto indent = out.indent(2);
    for (const Statement *item : items) {
      out.line(ItemLine);
      printStatement(*item);
    }
  }
  if (!items.empty())
    out.line(BodyLine);
  out.text("}");
}

/// Prints a component. If it has only declarations, they may stay on the line of its name. Statements get their own
/// lines.
void DocumentBuilder::printComponent(const ComponentDefinition &component) {
  auto outer = out.group();
  {
    auto group = out.group();
    printKeywordAndSpace("component");
    out.text(component.name.name);
    printParameters(component.parameters);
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
      printShortBlock(component.items);
    else
      printBlock(component.items);
  }
  if (!component.isAutomaton)
    return printCrashClause(component);
  {
    auto group = out.group();
    out.space();
    printKeywordAndSpace("=");
    const LocalProcess &start = component.locals.front();
    if (start.idle)
      printKeywordAndSpace("idle");
    const auto *options = dyn_cast<ChoiceBody>(start.body);
    printBodyExpression(*start.body, /*withGroup=*/!options || options->alternatives.size() == 1);
  }
  {
    auto indent = out.indent(2);
    for (const LocalProcess &local : component.locals.drop_front()) {
      out.terminator(",");
      out.hardLine();
      printLocalProcess(local);
    }
  }
  {
    auto group = out.group();
    auto indent = out.indent(2);
    if (component.extension) {
      out.line(PartLine);
      printKeywordAndSpace("+");
      printLabelSet(*component.extension);
    }
    printCrashClause(component);
  }
  printDefinitionEnd(component);
}

//===----------------------------------------------------------------------===//
// Types and declarations
//===----------------------------------------------------------------------===//

void DocumentBuilder::printType(const TypeName &type) {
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
    printExpr(*type.width);
    out.text("]");
    break;
  case TypeName::Kind::Set:
  case TypeName::Kind::List:
    out.text(type.kind == TypeName::Kind::List ? "list" : "set");
    out.text("<");
    this->printType(*type.member);
    if (type.capacity) {
      printKeywordAndSpace(",");
      printExpr(*type.capacity);
    }
    out.text(">");
    break;
  case TypeName::Kind::Named:
    printTypeName(type.name);
    break;
  case TypeName::Kind::Range:
    printExpr(*type.low);
    out.text("..");
    printExpr(*type.high);
    break;
  }
  if (type.isOptional)
    out.text("?");
  printArraySizes(type.sizes);
}

void DocumentBuilder::printArraySizes(ArrayRef<const Expr *> sizes) {
  for (const Expr *size : sizes) {
    out.text("[");
    printExpr(*size);
    out.text("]");
  }
}

void DocumentBuilder::printDeclaration(const Declaration &declaration) {
  auto group = out.group();
  if (declaration.isDurable)
    printKeywordAndSpace("durable");
  if (declaration.isConst)
    printKeywordAndSpace("const");
  printType(declaration.type);
  out.space();
  printDeclarators(declaration.items);
}

void DocumentBuilder::printSharedDefinition(const SharedDefinition &definition) {
  printKeywordAndSpace("shared");
  if (!definition.isMutex)
    return printDeclaration(definition.declaration);
  auto group = out.group();
  printKeywordAndSpace("mutex");
  printDeclarators(definition.declaration.items);
}

void DocumentBuilder::printDeclarators(ArrayRef<Declarator> items) {
  auto indent = out.indent(2);
  for (const Declarator &item : items) {
    if (&item != items.begin()) {
      out.terminator(",");
      out.fill();
    }
    out.text(item.name.name);
    printArraySizes(item.sizes);
    if (!item.initial)
      continue;
    out.space();
    printKeywordAndSpace("=");
    printExpr(*item.initial);
  }
}

/// Prints a parameter. Array sizes stay before or after the name, as in the source.
void DocumentBuilder::printFormal(const Formal &formal) {
  TypeName front = formal.type;
  front.sizes = front.sizes.drop_while(
      [&](const Expr *size) { return size->range.Start.getPointer() > front.range.End.getPointer(); });
  if (formal.isConst)
    printKeywordAndSpace("const");
  printType(front);
  if (formal.name.name.empty())
    return;
  out.space();
  if (formal.isReference)
    out.text("&");
  out.text(formal.name.name);
  printArraySizes(formal.type.sizes.drop_back(front.sizes.size()));
}

void DocumentBuilder::printFunction(const FunctionStatement &function) {
  if (function.isOperation)
    printKeywordAndSpace("operation");
  printType(function.result);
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
      this->printFormal(formal);
    }
  }
  if (function.saysVoid)
    out.text("void");
  out.text(")");
  if (function.guard) {
    out.space();
    printKeywordAndCondition("when", function.guard);
  }
  if (!function.body)
    return out.terminator(";");
  out.space();
  if (!function.isOperation)
    return printBlock(function.body->items);
  auto group = out.group();
  printShortBlock(function.body->items);
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

void DocumentBuilder::printStatements(ArrayRef<const Statement *> items) {
  for (const Statement *item : items) {
    out.hardLine();
    printStatement(*item);
  }
}

void DocumentBuilder::printBlock(ArrayRef<const Statement *> items) {
  out.text("{");
  {
    auto indent = out.indent(2);
    printStatements(items);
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

void DocumentBuilder::printSimpleStatement(const SimpleStatement &simple) {
  auto group = out.group();
  auto indent = out.indent(2);
  if (simple.target->form == CallForm::Spawn)
    return printSpawn(*simple.target, simple.arguments, simple.range);
  if (simple.kind == SimpleStatement::Kind::Step && simple.opRange.Start == simple.range.Start) {
    out.text(*simple.op == BinaryOperator::Add ? "++" : "--");
    return printLabel(*simple.target);
  }
  printLabel(*simple.target);
  switch (simple.kind) {
  case SimpleStatement::Kind::Label:
    return;
  case SimpleStatement::Kind::Read:
    out.text("?");
    return printLabel(*simple.place);
  case SimpleStatement::Kind::Write:
    out.text("!");
    return printExpr(*simple.value);
  case SimpleStatement::Kind::Assign:
    out.space();
    if (simple.colon)
      out.text(":=");
    else
      out.text(simple.op ? compoundSpelling(*simple.op) : "=");
    out.fill();
    return printExpr(*simple.value);
  case SimpleStatement::Kind::Step:
    return out.text(*simple.op == BinaryOperator::Add ? "++" : "--");
  case SimpleStatement::Kind::Call:
    return printArguments(simple.arguments, /*written=*/true);
  }
}

/// Prints a keyword followed by a condition in parentheses.
void DocumentBuilder::printKeywordAndCondition(StringRef keyword, const Expr *condition) {
  printKeywordAndSpace(keyword);
  out.text("(");
  auto align = out.align();
  printExpr(*condition);
  out.text(")");
}

/// Prints the body of an `if` or a loop. A block opens on the same line. Any other statement moves to the next line if
/// the source has it there or it does not fit.
void DocumentBuilder::printSubstatement(const Statement &inner) {
  if (isa<BlockStatement>(inner) || (isa<AtomicStatement>(inner) && !cast<AtomicStatement>(inner).name)) {
    out.space();
    return printStatement(inner);
  }
  auto indent = out.indent(2);
  out.line(BodyLine);
  printStatement(inner);
}

void DocumentBuilder::printIfStatement(const IfStatement &conditional) {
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
    printKeywordAndCondition("if", branch.condition);
    printSubstatement(*branch.body);
  }
  if (!conditional.otherwise)
    return;
  otherwise(conditional.branches.back().body);
  printSubstatement(*conditional.otherwise);
}

void DocumentBuilder::printLoop(const LoopStatement &loop) {
  auto group = out.group();
  switch (loop.form) {
  case LoopStatement::Form::While:
    printKeywordAndCondition("while", loop.condition);
    return printSubstatement(*loop.body);
  case LoopStatement::Form::DoWhile:
    out.text("do");
    printSubstatement(*loop.body);
    if (isa<BlockStatement>(loop.body))
      out.space();
    else
      out.line(PartLine);
    printKeywordAndCondition("while", loop.condition);
    return out.terminator(";");
  case LoopStatement::Form::For:
    break;
  }
  printKeywordAndSpace("for");
  out.text("(");
  {
    auto align = out.align();
    if (loop.declaration)
      printDeclaration(*loop.declaration);
    else if (loop.initial)
      printSimpleStatement(*loop.initial);
    out.text(";");
    if (loop.condition) {
      out.fill();
      printExpr(*loop.condition);
    }
    out.text(";");
    if (loop.step) {
      out.fill();
      printSimpleStatement(*loop.step);
    }
  }
  out.text(")");
  printSubstatement(*loop.body);
}

void DocumentBuilder::printSynchronizedStatement(const SynchronizedStatement &locked) {
  auto group = out.group();
  out.text("synchronized");
  if (locked.lock) {
    out.space();
    out.text("(");
    printLabel(*locked.lock);
    out.text(")");
  }
  printSubstatement(*locked.body);
}

/// Prints a `select`, with its branches below each other and a line with `or` between them.
void DocumentBuilder::printSelect(const SelectStatement &select) {
  printKeywordAndSpace("select");
  out.text("{");
  for (const ArrayRef<const Statement *> &branch : select.branches) {
    if (&branch != select.branches.begin()) {
      out.hardLine();
      out.text("or");
    }
    auto indent = out.indent(2);
    printStatements(branch);
  }
  out.hardLine();
  out.text("}");
}

void DocumentBuilder::printIndexedStatement(llvm::StringRef keyword, ArrayRef<IndexSpec> all, const Statement &body) {
  auto group = out.group();
  printKeywordAndSpace(keyword);
  printIndices(all);
  printSubstatement(body);
}

static StringRef spellingOf(JumpStatement::Word word) {
  return word == JumpStatement::Word::Break ? "break" : word == JumpStatement::Word::Continue ? "continue" : "accept";
}

void DocumentBuilder::printStatement(const Statement &statement) {
  switch (statement.kind()) {
  case Statement::Kind::Block:
    return printBlock(cast<BlockStatement>(statement).items);
  case Statement::Kind::Function:
    return printFunction(cast<FunctionStatement>(statement));
  case Statement::Kind::Declare:
    printDeclaration(cast<DeclareStatement>(statement).declaration);
    return out.terminator(";");
  case Statement::Kind::If:
    return printIfStatement(cast<IfStatement>(statement));
  case Statement::Kind::Loop:
    return printLoop(cast<LoopStatement>(statement));
  case Statement::Kind::Select:
    return printSelect(cast<SelectStatement>(statement));
  case Statement::Kind::Switch:
    return printSwitchStatement(cast<SwitchStatement>(statement));
  case Statement::Kind::Jump:
    out.text(spellingOf(cast<JumpStatement>(statement).word));
    return out.terminator(";");
  case Statement::Kind::Return:
    out.text("return");
    if (const Expr *value = cast<ReturnStatement>(statement).value) {
      out.space();
      printExpr(*value);
    }
    return out.terminator(";");
  case Statement::Kind::Claim:
    out.text(cast<ClaimStatement>(statement).isAssert ? "assert" : "assume");
    out.text("(");
    {
      auto align = out.align();
      printExpr(*cast<ClaimStatement>(statement).condition);
    }
    out.text(")");
    return out.terminator(";");
  case Statement::Kind::Step:
    printSimpleStatement(cast<StepStatement>(statement).step);
    return out.terminator(";");
  case Statement::Kind::Synchronized:
    return printSynchronizedStatement(cast<SynchronizedStatement>(statement));
  case Statement::Kind::Atomic: {
    if (cast<AtomicStatement>(statement).name)
      return printNamedStep(cast<AtomicStatement>(statement));
    auto group = out.group();
    printKeywordAndSpace("atomic");
    return printShortBlock(cast<AtomicStatement>(statement).body->items);
  }
  case Statement::Kind::When: {
    auto group = out.group();
    printKeywordAndCondition("when", cast<WhenStatement>(statement).condition);
    return printSubstatement(*cast<WhenStatement>(statement).step);
  }
  case Statement::Kind::Choose:
    return printIndexedStatement("choose", cast<ChooseStatement>(statement).indices,
                                 *cast<ChooseStatement>(statement).body);
  case Statement::Kind::ForEach:
    return printIndexedStatement("for", cast<ForEachStatement>(statement).indices,
                                 *cast<ForEachStatement>(statement).body);
  case Statement::Kind::Fair:
    printKeywordAndSpace(cast<FairStatement>(statement).word());
    return this->printStatement(*cast<FairStatement>(statement).body);
  case Statement::Kind::Unfair:
    printKeywordAndSpace("unfair");
    return this->printStatement(*cast<UnfairStatement>(statement).body);
  case Statement::Kind::Idle:
    printKeywordAndSpace("idle");
    return this->printStatement(*cast<IdleStatement>(statement).marked);
  case Statement::Kind::Empty:
    return out.text(";"); // Print `;` as text and not as a terminator, so that preceding comments stay before it.
  }
}

} // namespace tenon::layout
