//===- StepTransitions.cpp - The transitions of one step ------------------===//

#include "StepTransitions.h"

#include "tenon/Lower/StateNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Texts
//===----------------------------------------------------------------------===//

/// `x = e` is `x := e`; `x += e`, `x++` and what calls assign print as the assignments they stand for.
static std::string assignmentText(const DataAction &action) {
  std::string source = sourceText(action.range), target = sourceText(action.target.range);
  StringRef rest(source);
  if (rest.contains(":="))
    return source;
  if (target.empty() || !rest.consume_front(target))
    return {};
  rest = rest.ltrim();
  if (!rest.consume_front("=") || rest.starts_with("="))
    return {};
  return target + " := " + rest.trim(" ;").str();
}

/// An operand of a comparison keeps its parentheses if it binds less tightly.
static std::string comparedText(const DataExpr &operand) {
  bool isLoose = (operand.op >= DataOp::Or && operand.op <= DataOp::GreaterEqual) ||
                 (operand.op == DataOp::Conditional && operand.operand(0).range.isValid());
  return isLoose ? "(" + sourceText(operand.range) + ")" : sourceText(operand.range);
}

/// The negation of a condition in the source's words.
static std::string negatedText(const DataExpr &condition) {
  StringRef negated = condition.op == DataOp::Less           ? " >= "
                      : condition.op == DataOp::LessEqual    ? " > "
                      : condition.op == DataOp::Greater      ? " <= "
                      : condition.op == DataOp::GreaterEqual ? " < "
                      : condition.op == DataOp::Equal        ? " != "
                      : condition.op == DataOp::NotEqual     ? " == "
                                                             : "";
  auto textOf = [](const DataExpr &e) { return sourceText(e.range); };
  // The operands of a call that has become a formula stand in its function, and have other names.
  bool isSpelledOut = all_of(condition.operands, [&](const DataExprRef &operand) {
    return operand->range.Start.getPointer() >= condition.range.Start.getPointer() &&
           operand->range.End.getPointer() <= condition.range.End.getPointer();
  });
  if (!negated.empty() && isSpelledOut)
    return comparedText(condition.operand(0)) + negated.str() + comparedText(condition.operand(1));
  if (condition.op == DataOp::Not && isSpelledOut)
    return textOf(condition.operand(0));
  std::string text = textOf(condition);
  // A temporary has the text of the whole comparison or junction whose value it keeps.
  bool isAtom = (condition.op == DataOp::Variable || condition.op == DataOp::Element) &&
                text.find_first_of("<>=&|?") == std::string::npos;
  return text.empty() ? text : isAtom ? "!" + text : "!(" + text + ")";
}

static std::string testText(const ControlEdge &edge) {
  return edge.isNegated ? negatedText(*edge.test->condition) : sourceText(edge.test->condition->range);
}

/// A test that Sema has added, such as whether the set of a quantifier has a member, has no text.
static bool isWrittenTest(const ControlEdge &edge) {
  return edge.test && edge.test->condition->range.isValid();
}

/// The written tests at the end of the pieces, as one condition.
static std::string testsText(ArrayRef<StepPath::Piece> pieces) {
  size_t count = 0;
  while (count < pieces.size() && isWrittenTest(*pieces.rbegin()[count].edge))
    ++count;
  std::vector<std::string> texts;
  for (const StepPath::Piece &piece : pieces.take_back(count)) {
    DataOp op = piece.edge->test->condition->op;
    bool isLoose = count > 1 && !piece.edge->isNegated && (op == DataOp::Or || op == DataOp::Conditional);
    texts.push_back(isLoose ? "(" + testText(*piece.edge) + ")" : testText(*piece.edge));
  }
  return "[" + join(texts, " && ") + "]";
}

static SMRange rangeOf(const ControlEdge &edge) {
  return edge.test && !edge.action->body ? edge.test->range : edge.action->range;
}

/// The pieces up to the one that people know the step by. Those behind it only prepare the next step.
static ArrayRef<StepPath::Piece> shownPieces(ArrayRef<StepPath::Piece> pieces) {
  for (ArrayRef<StepPath::Piece> front = pieces; !front.empty(); front = front.drop_back())
    if (const ControlEdge &edge = *front.back().edge;
        edge.endsStep || edge.test || (edge.action->kind != DataAction::Kind::Assign && edge.action->range.isValid()))
      return front;
  return pieces;
}

//===----------------------------------------------------------------------===//
// Plain actions
//===----------------------------------------------------------------------===//

StepTransitions::StepTransitions(const ComponentModel &component, const Model &model,
                                 ArrayRef<ProgramVariable> variables, TermContext &terms,
                                 std::optional<Diagnostic> &problem)
    : component(component), model(model), variables(variables), terms(terms), problem(problem),
      expressions(terms, variables, [](const VariableRef &variable) { return variable.variable; }),
      withTemporaries(variables) {
  for (const VariableModel &temporary : component.temporaries)
    withTemporaries.push_back(variableOf(temporary.name, temporary.type));
}

void StepTransitions::setDefined(ProgramAction &action, ArrayRef<Term> conditions) {
  Term defined = terms.andOf(conditions);
  action.defined = defined == terms.boolean(true) ? nullptr : defined;
}

/// It is defined where it is inside. The value is null for a whole variable.
DefinedTerm StepTransitions::indexOf(const DataTarget &target) {
  if (!target.index)
    return {nullptr, terms.boolean(true)};
  DefinedTerm index = expressions.lower(*target.index);
  return {index.value,
          terms.andOf({index.defined, expressions.isInside(index.value, variables[target.variable].sort)})};
}

ProgramTransition StepTransitions::ofRead(const DataAction &source) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm index = indexOf(source.target);
  ProgramAction action = ProgramAction::read(terms, channel.label, variableOf({}, channel.type), variables,
                                             source.target.variable, index.value);
  setDefined(action, index.defined);
  return {0, action, 0, source.range, sourceText(source.target.range)};
}

ProgramTransition StepTransitions::ofWrite(const DataAction &source) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm value = expressions.lower(*source.value);
  ProgramAction action = ProgramAction::write(channel.label, value.value);
  ProgramVariable type = variableOf({}, channel.type);
  Term fits = withinRange(terms, type, value.value);
  setDefined(action, {value.defined, fits});
  if (type.low)
    action.causes.all.push_back({FailureCauses::Kind::OutOfRange, terms.andOf({value.defined, terms.notOf(fits)}),
                                 source.range, value.value, *type.low, *type.high});
  return {0, action, 0, source.range, sourceText(source.value->range)};
}

ProgramTransition StepTransitions::ofAssignment(const DataAction &source) {
  DefinedTerm value = expressions.lower(*source.value), index = indexOf(source.target);
  ProgramAction action = ProgramAction::assignment(source.target.variable, value.value, index.value);
  setDefined(action, {value.defined, index.defined});
  return {0, action, 0, source.range, assignmentText(source)};
}

/// The negated test of an `assert` is the step by which it fails.
static void noteAssertion(ProgramAction &action, const ControlEdge &edge, TermContext &terms) {
  if (edge.test && edge.isNegated && edge.test->kind == Statement::Kind::Assert)
    action.causes.all.emplace_back(causeOf(*edge.test)).condition =
        action.defined ? action.defined : terms.boolean(true);
}

ProgramTransition StepTransitions::ofTest(const ControlEdge &edge) {
  DefinedTerm lowered = expressions.lower(*edge.test->condition);
  ProgramAction action = ProgramAction::constraint(edge.isNegated ? terms.notOf(lowered.value) : lowered.value);
  setDefined(action, lowered.defined);
  noteAssertion(action, edge, terms);
  return {0, action, 0, edge.test->range, testText(edge)};
}

bool StepTransitions::isPlain(const ControlEdge &edge) const {
  const DataAction &source = *edge.action;
  bool communicates = source.kind == DataAction::Kind::Read || source.kind == DataAction::Kind::Write;
  return edge.endsStep && !source.body && source.target.parts.empty() &&
         !(communicates && model.channels[source.channel].message);
}

/// A set of labels is several transitions.
std::vector<ProgramTransition> StepTransitions::ofPlain(const ControlEdge &edge) {
  const DataAction &source = *edge.action;
  if (edge.test)
    return {ofTest(edge)};
  switch (source.kind) {
  case DataAction::Kind::Label: {
    std::vector<ProgramTransition> all(source.labels.size(), {0, {}, 0, source.range, {}});
    for (auto [transition, label] : zip(all, source.labels))
      transition.action.label = label;
    return all;
  }
  case DataAction::Kind::Read:
    return {ofRead(source)};
  case DataAction::Kind::Write:
    return {ofWrite(source)};
  case DataAction::Kind::Assign:
    return {ofAssignment(source)};
  case DataAction::Kind::Constraint:
    break;
  case DataAction::Kind::Call:
  case DataAction::Kind::Reply:
  case DataAction::Kind::Atomic:
  case DataAction::Kind::Sequence:
    llvm_unreachable("these have bodies, or are within them");
  }
  DefinedTerm condition = expressions.lower(*source.value);
  ProgramAction action = ProgramAction::constraint(condition.value);
  setDefined(action, condition.defined);
  return {{0, action, 0, source.range, source.isElse ? "else" : sourceText(source.value->range)}};
}

//===----------------------------------------------------------------------===//
// Paths
//===----------------------------------------------------------------------===//

std::pair<bool, bool> StepTransitions::waysOut(const DataAction &action) {
  auto [known, isNew] = knownWays.try_emplace(&action);
  ControlEdge alone{ControlEdge::Kind::Work, 0, &action};
  if (isNew)
    for (const AtomicStep &step :
         atomicSteps(StepPath::Piece{&alone}, model, component, withTemporaries, terms, problem))
      (step.exit == Statement::Kind::Return ? known->second.first : known->second.second) = true;
  return known->second;
}

std::vector<ProgramTransition> StepTransitions::ofCompound(const StepPath &path) {
  ArrayRef<StepPath::Piece> shown = shownPieces(path.pieces);
  const ControlEdge &last = *path.pieces.back().edge;
  SMRange range = rangeOf(*shown.back().edge);
  std::vector<ProgramTransition> all;
  for (AtomicStep &step : atomicSteps(path.pieces, model, component, withTemporaries, terms, problem)) {
    if (path.onlyFails && !step.action.defined)
      continue;
    if (path.onlyFails)
      step.action.guard = terms.boolean(false);
    noteAssertion(step.action, last, terms);
    ProgramTransition &transition =
        all.emplace_back(ProgramTransition{0, step.action, path.to.value_or(last.targetOf(step.exit)), range, {}});
    if (const DataAction *own = step.communication) {
      transition.text = sourceText(own->value ? own->value->range : own->target.range);
      transition.remark = own->remark;
    } else {
      transition.text = isWrittenTest(*shown.back().edge) ? testsText(shown) : quoteOf(range);
      transition.remark = shown.back().edge->action->remark;
      if (StringRef chosen = shown.back().edge->action->chosen; !chosen.empty())
        transition.text += " (with " + chosen.str() + ")";
      if (!transition.remark.empty())
        transition.text += " (" + transition.remark.str() + ")";
    }
  }
  return all;
}

std::vector<ProgramTransition> StepTransitions::of(const StepPath &path) {
  if (path.pieces.empty())
    return {{0, {}, *path.to, {}, {}}};
  const ControlEdge &edge = *path.pieces.front().edge;
  if (!isPlain(edge))
    return ofCompound(path);
  std::vector<ProgramTransition> all = ofPlain(edge);
  for (ProgramTransition &transition : all) {
    transition.to = edge.to;
    for (const DataExprRef &used : {edge.test ? edge.test->condition : edge.action->value, edge.action->target.index})
      if (used)
        append_range(transition.action.causes.all, expressions.namedFailures(*used));
  }
  return all;
}

} // namespace tenon
