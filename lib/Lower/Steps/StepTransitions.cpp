//===- StepTransitions.cpp - The transitions of one step ------------------===//

#include "StepTransitions.h"

#include "../Memory/JointSteps.h"

#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/Primitives.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Texts
//===----------------------------------------------------------------------===//

/// Returns the text `x := e` for the source `x = e`. Returns an empty string for `x += e`, `x++` and calls, which are
/// printed from their terms.
static std::string assignmentText(const ir::Stmt &action) {
  std::string source = sourceText(action.range), target = sourceText(action.target->range);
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

/// Returns the text of a comparison's operand, in parentheses if its precedence is not higher.
static std::string comparisonOperandText(const ir::Expr &operand) {
  bool isLoose = (operand.op >= ir::Op::Or && operand.op <= ir::Op::GreaterEqual) ||
                 (operand.op == ir::Op::Conditional && operand.operand(0).range.isValid());
  return isLoose ? "(" + sourceText(operand.range) + ")" : sourceText(operand.range);
}

static bool endsInAccessMarker(const ir::Expr &e) {
  return e.op == ir::Op::RecordAccess || (e.op == ir::Op::AfterEvaluating && endsInAccessMarker(e.operand(1)));
}

/// Returns the negation of a condition as source text, such as `a >= b` for `a < b`.
static std::string negatedText(const ir::Expr &condition) {
  if (condition.op == ir::Op::AfterEvaluating && endsInAccessMarker(condition.operand(0)))
    return negatedText(condition.operand(1));
  StringRef negated = condition.op == ir::Op::Less           ? " >= "
                      : condition.op == ir::Op::LessEqual    ? " > "
                      : condition.op == ir::Op::Greater      ? " <= "
                      : condition.op == ir::Op::GreaterEqual ? " < "
                      : condition.op == ir::Op::Equal        ? " != "
                      : condition.op == ir::Op::NotEqual     ? " == "
                                                             : "";
  auto textOf = [](const ir::Expr &e) { return sourceText(e.range); };
  // Quote the operands only if they lie within the condition. Those of an inlined call lie in the function, and use its
  // names.
  bool isSpelledOut = all_of(condition.operands, [&](const ir::ExprRef &operand) {
    return operand->range.Start.getPointer() >= condition.range.Start.getPointer() &&
           operand->range.End.getPointer() <= condition.range.End.getPointer();
  });
  if (!negated.empty() && isSpelledOut)
    return comparisonOperandText(condition.operand(0)) + negated.str() + comparisonOperandText(condition.operand(1));
  if (condition.op == ir::Op::Not && isSpelledOut)
    return textOf(condition.operand(0));
  std::string text = textOf(condition);
  // A temporary has the source range of the whole expression that it holds, so check the text for operators too.
  bool isAtom = (condition.op == ir::Op::Variable || condition.op == ir::Op::Element) &&
                text.find_first_of("<>=&|?") == std::string::npos;
  return text.empty() ? text : isAtom ? "!" + text : "!(" + text + ")";
}

static std::string testText(const ControlEdge &edge) {
  // The premise of `==>` is wrapped in a generated negation, which has no source text of its own.
  if (const ir::Expr &test = *edge.test->value(); !edge.isNegated && test.op == ir::Op::Not && test.range.isValid() &&
                                                  test.operand(0).range.Start == test.range.Start &&
                                                  test.operand(0).range.End == test.range.End)
    return negatedText(test.operand(0));
  return edge.isNegated ? negatedText(*edge.test->value()) : sourceText(edge.test->value()->range);
}

/// Returns true for a test that appears in the source, unlike one that Sema adds, such as a quantifier's emptiness
/// test.
static bool isTestFromSource(const ControlEdge &edge) {
  return edge.test && edge.test->value()->range.isValid();
}

/// Returns the text of the source-level tests at the end of the pieces, as one conjunction.
static std::string trailingTestsText(ArrayRef<StepPath::Piece> pieces) {
  size_t count = 0;
  while (count < pieces.size() && isTestFromSource(*pieces.rbegin()[count].edge))
    ++count;
  std::vector<std::string> texts;
  for (const StepPath::Piece &piece : pieces.take_back(count)) {
    ir::Op op = piece.edge->test->value()->op;
    bool isLoose = count > 1 && !piece.edge->isNegated && (op == ir::Op::Or || op == ir::Op::Conditional);
    texts.push_back(isLoose ? "(" + testText(*piece.edge) + ")" : testText(*piece.edge));
  }
  return "[" + join(texts, " && ") + "]";
}

/// Returns the pieces up to the one that a trace shows for the step. The later ones only prepare the next step.
static ArrayRef<StepPath::Piece> piecesShownInTrace(ArrayRef<StepPath::Piece> pieces) {
  for (ArrayRef<StepPath::Piece> front = pieces; !front.empty(); front = front.drop_back())
    if (const ControlEdge &edge = *front.back().edge;
        edge.endsStep || ((edge.test || !isStoreOrEvaluation(*edge.action)) && edge.range().isValid()))
      return front;
  return pieces;
}

//===----------------------------------------------------------------------===//
// Plain actions
//===----------------------------------------------------------------------===//

StepTransitions::StepTransitions(const ComponentModel &component, const Model &model,
                                 ArrayRef<ProgramVariable> variables, TermContext &terms,
                                 std::optional<Diagnostic> &problem)
    : component(component), model(model), variables(variables), terms(terms), stepError(problem),
      translator(terms, variables, [](const ir::Variable &variable) { return variable.firstColumnId; }),
      variablesWithTemporaries(variables) {
  for (const VariableModel &temporary : component.temporaries)
    variablesWithTemporaries.push_back(programVariableOfType(temporary.name, temporary.type));
}

void StepTransitions::setDefinedCondition(ProgramAction &action, ArrayRef<Term> conditions) {
  Term defined = terms.andOf(conditions);
  action.defined = defined == terms.boolean(true) ? nullptr : defined;
}

/// Returns the index of an element target, which is defined only within bounds. Its value is null for a whole variable.
DefinedTerm StepTransitions::indexOfStoreTarget(const ir::Expr &target) {
  if (target.op != ir::Op::Element)
    return {nullptr, terms.boolean(true)};
  DefinedTerm index = translator.lower(target.operand(1));
  return {index.value,
          terms.andOf({index.defined, translator.indexInBoundsCondition(index.value, sortOf(target.operand(0).type))})};
}

ProgramTransition StepTransitions::readTransitionOf(const ir::Stmt &source) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm index = indexOfStoreTarget(*source.target);
  ProgramAction action = ProgramAction::read(terms, channel.label, programVariableOfType({}, channel.type), variables,
                                             rootVariableOf(*source.target)->firstColumnId, index.value);
  setDefinedCondition(action, index.defined);
  return {0, action, 0, source.range, sourceText(source.target->range)};
}

ProgramTransition StepTransitions::writeTransitionOf(const ir::Stmt &source) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm value = translator.lower(*source.value());
  ProgramAction action = ProgramAction::write(channel.label, value.value);
  ProgramVariable type = programVariableOfType({}, channel.type);
  Term fits = withinRange(terms, type, value.value);
  setDefinedCondition(action, {value.defined, fits});
  if (type.low)
    action.failureCauses.causes.push_back({FailureCauses::Kind::OutOfRange,
                                           terms.andOf({value.defined, terms.notOf(fits)}), source.range, value.value,
                                           *type.low, *type.high});
  return {0, action, 0, source.range, sourceText(source.value()->range)};
}

ProgramTransition StepTransitions::assignTransitionOf(const ir::Stmt &source) {
  DefinedTerm value = translator.lower(*source.value()), index = indexOfStoreTarget(*source.target);
  ProgramAction action =
      ProgramAction::assignment(rootVariableOf(*source.target)->firstColumnId, value.value, index.value);
  setDefinedCondition(action, {value.defined, index.defined});
  return {0, action, 0, source.range, assignmentText(source)};
}

/// Returns true for the edge on which an `assert` fails, which is its negated test.
static bool failsAssertion(const ControlEdge &edge) {
  return edge.test && edge.isNegated && edge.test->kind == ir::Stmt::Kind::Assert;
}

static void addAssertionFailureCause(ProgramAction &action, const ControlEdge &edge, TermContext &terms) {
  if (failsAssertion(edge))
    action.failureCauses.causes.emplace_back(failureCauseOfAssertion(*edge.test)).condition =
        action.defined ? action.defined : terms.boolean(true);
}

ProgramTransition StepTransitions::testTransitionOf(const ControlEdge &edge) {
  DefinedTerm lowered = translator.lower(*edge.test->value());
  ProgramAction action = ProgramAction::constraint(edge.isNegated ? terms.notOf(lowered.value) : lowered.value);
  setDefinedCondition(action, lowered.defined);
  addAssertionFailureCause(action, edge, terms);
  return {0, action, 0, edge.test->range, testText(edge)};
}

bool StepTransitions::isBasicAction(const ControlEdge &edge) const {
  if (edge.test)
    return edge.endsStep && !edge.test->value()->effects.has(ir::Effects::ReadsShared);
  if (model.parametric) // Only a compound action checks parametric ranges.
    return false;
  const ir::Stmt &source = *edge.action;
  // A basic action checks its ranges immediately, so it cannot be used if checks are deferred or disabled.
  if (loweringOptions.rangeTests == RangeTests::AfterBound ? source.target != nullptr
                                                           : loweringOptions.rangeTests == RangeTests::Never)
    return false;
  if (loweringOptions.generatesPartialSteps && source.kind == ir::Stmt::Kind::Receive)
    return false;
  bool communicates = source.kind == ir::Stmt::Kind::Receive || source.kind == ir::Stmt::Kind::Send;
  return edge.endsStep && !source.isAtomic() && !(source.target && source.target->op == ir::Op::Tuple) &&
         !(communicates && model.channels[source.channel].message);
}

/// Returns the transitions of an edge that isBasicAction(). An action with a set of labels gives one transition per
/// label.
std::vector<ProgramTransition> StepTransitions::basicTransitionsOf(const ControlEdge &edge) {
  if (edge.test)
    return {testTransitionOf(edge)};
  const ir::Stmt &source = *edge.action;
  switch (source.kind) {
  case ir::Stmt::Kind::Action: {
    std::vector<ProgramTransition> all(source.labels.size(), {0, {}, 0, source.range, {}});
    for (auto [transition, label] : zip(all, source.labels))
      transition.action.label = label;
    return all;
  }
  case ir::Stmt::Kind::Receive:
    return {readTransitionOf(source)};
  case ir::Stmt::Kind::Send:
    return {writeTransitionOf(source)};
  case ir::Stmt::Kind::Assign:
    return {assignTransitionOf(source)};
  default:
    assert(source.kind == ir::Stmt::Kind::Assume && "other statements are no steps by themselves");
  }
  DefinedTerm condition = translator.lower(*source.value());
  ProgramAction action = ProgramAction::constraint(condition.value);
  setDefinedCondition(action, condition.defined);
  return {{0, action, 0, source.range, !source.text.empty() ? source.text : sourceText(source.value()->range)}};
}

//===----------------------------------------------------------------------===//
// Paths
//===----------------------------------------------------------------------===//

std::pair<bool, bool> StepTransitions::exitKinds(const ir::Stmt &action) {
  auto [known, isNew] = exitKindsCache.try_emplace(&action);
  ControlEdge alone{ControlEdge::Kind::Work, 0, &action};
  if (isNew)
    for (const AtomicStep &step : translateToAtomicSteps(StepPath::Piece{&alone}, model, component,
                                                         variablesWithTemporaries, terms, stepError, loweringOptions))
      (step.exitKind == ir::Stmt::Kind::Return ? known->second.first : known->second.second) |= !step.isPartialStep;
  return known->second;
}

/// Disables an action except for its failures, and returns true if it can fail. Under a `bound`, a call with an
/// out-of-range argument continues into the function, where the bound may cut the step. The call fails here only if the
/// function would wait for a partner.
static bool keepOnlyFailure(ProgramAction &action, bool awaitsPartner, TermContext &terms) {
  if (Term fits = std::exchange(action.staysInRange, nullptr); fits && awaitsPartner) {
    Term isSpared = action.guard ? terms.implies(action.guard, fits) : fits;
    action.defined = action.defined ? terms.andOf({action.defined, isSpared}) : isSpared;
  }
  action.guard = terms.boolean(false);
  return action.defined != nullptr;
}

std::vector<ProgramTransition> StepTransitions::compoundTransitionsOf(const StepPath &path) {
  ArrayRef<StepPath::Piece> shown = piecesShownInTrace(path.pieces);
  const ControlEdge &last = *path.pieces.back().edge;
  SMRange range = shown.back().edge->range();
  std::vector<ProgramTransition> all;
  SharedAccessSummary notes;
  std::vector<AtomicStep> steps = translateToAtomicSteps(path.pieces, model, component, variablesWithTemporaries, terms,
                                                         stepError, loweringOptions, &notes);
  addAccesses(sharedReadsBeforeSync, notes.sharedReadsBeforeSync, terms.boolean(true), terms);
  bool mayEndOutOfRange = any_of(steps, [](const AtomicStep &step) { return step.action.staysInRange != nullptr; });
  append_range(jointSteps, jointStepsOf(path, range, notes, mayEndOutOfRange, component, model));
  for (AtomicStep &step : steps) {
    if (path.isFailureOnly && (step.isPartialStep || !keepOnlyFailure(step.action, path.mayWaitForPartnerLater, terms)))
      continue;
    // For race detection, omit a failed assertion. A failing step takes part in no race, but this one would look like
    // an explicit step to ERROR, which does.
    if (loweringOptions.generatesPartialSteps && !step.isPartialStep && failsAssertion(last))
      continue;
    addAssertionFailureCause(step.action, last, terms);
    ProgramTransition &transition = all.emplace_back(
        ProgramTransition{0, step.action, path.to.value_or(last.targetOfJump(step.exitKind)), range, {}});
    transition.isPartialStep = step.isPartialStep;
    if (const ir::Stmt *own = step.communication; own && !isRendezvous(step.action.message.get())) {
      transition.text = sourceText(!own->operands.empty() ? own->value()->range
                                   : own->target          ? own->target->range
                                                          : SMRange());
      transition.remark = own->traceRemark;
    } else {
      transition.text = isTestFromSource(*shown.back().edge) ? trailingTestsText(shown) : shortSourceText(range);
      if (const ControlEdge &edge = *shown.back().edge; edge.isAtomic()) {
        transition.remark = edge.action->traceRemark;
        if (!edge.chosenValuesText.empty() && transition.remark.empty())
          transition.traceNotes.push_back("with " + edge.chosenValuesText);
      }
      if (!transition.remark.empty())
        transition.traceNotes.push_back(transition.remark.str());
    }
  }
  return all;
}

std::vector<ProgramTransition> StepTransitions::transitionsOf(const StepPath &path) {
  if (path.pieces.empty())
    return {{0, {}, *path.to, {}, {}}};
  const ControlEdge &edge = *path.pieces.front().edge;
  if (path.pieces.size() > 1 || path.to || !isBasicAction(edge))
    return compoundTransitionsOf(path);
  std::vector<ProgramTransition> all = basicTransitionsOf(edge);
  if (!stepError)
    stepError = translator.unboundedLoopError;
  for (ProgramTransition &transition : all) {
    transition.to = edge.to;
    for (const ir::ExprRef &used : evaluatedExpressionsOf(edge.test ? *edge.test : *edge.action))
      append_range(transition.action.failureCauses.causes, translator.failureCausesOf(*used));
  }
  return all;
}

} // namespace tenon
