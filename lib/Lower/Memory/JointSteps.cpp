//===- JointSteps.cpp - The shared variables of steps with partners -------===//

#include "JointSteps.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

static void addIfShared(const ir::Variable *variable, const ComponentModel &component, std::vector<VariableId> &ids) {
  if (!variable || variable->storage != ir::Storage::Shared)
    return;
  auto id = static_cast<VariableId>(component.variables.size() + variable->firstColumnId - FirstSharedId);
  if (!is_contained(ids, id))
    ids.push_back(id);
}

/// Adds to `ids` the shared variables that a statement assigns, ignoring its child statements.
static void collectSharedStoreTargets(const ir::Stmt &s, const ComponentModel &component,
                                      std::vector<VariableId> &ids) {
  if (s.target)
    for (const ir::ExprRef &place : s.target->op == ir::Op::Tuple ? ArrayRef(s.target->operands) : ArrayRef(s.target))
      addIfShared(rootVariableOf(*place), component, ids);
}

/// Visits the parts of `code` that can run in the same step as the synchronizing statement `meeting`. The alternatives
/// to a branch that contains `meeting` are skipped.
static void walkPathsThroughSync(const ir::Stmt &meeting, const ir::Stmt &code, const ir::Visitor &visitor) {
  using Kind = ir::Stmt::Kind;
  auto hasMeeting = [&](const ir::Stmt &part) {
    return contains(part, [&](const ir::Stmt &s) { return &s == &meeting; });
  };
  if (code.isLoop() || !hasMeeting(code))
    return walk(code, visitor);
  visitor.statement(code);
  for (const ir::ExprRef &expression : expressionsOf(code))
    walk(*expression, visitor);
  bool branches = is_contained({Kind::Select, Kind::ConfinedSelect}, code.kind) ||
                  (code.kind == Kind::If && !hasMeeting(code.test()));
  for (const ir::StmtRef &child : code.children)
    if (!branches || hasMeeting(*child) || (code.kind == Kind::If && child.get() == &code.test()))
      walkPathsThroughSync(meeting, *child, visitor);
}

static const ir::Stmt &statementOfPiece(const StepPath::Piece &piece) {
  return piece.edge->test ? *piece.edge->test : *piece.edge->action;
}

static void collectSharedVariablesOfStep(const StepPath &path, const ir::Stmt &meeting, const ComponentModel &component,
                                         JointStep &step) {
  auto addTargets = [&](const ir::Stmt &s) { collectSharedStoreTargets(s, component, step.storedVariables); };
  auto addName = [&](const ir::Expr &e) {
    if (e.op == ir::Op::Variable)
      addIfShared(e.variable.get(), component, step.mentionedVariables);
  };
  for (const StepPath::Piece &piece : path.pieces)
    walkPathsThroughSync(meeting, statementOfPiece(piece), {addTargets, addName});
}

std::vector<JointStep> jointStepsOf(const StepPath &path, SMRange range, const SharedAccessSummary &notes,
                                    bool mayEndOutOfRange, const ComponentModel &component, const Model &model) {
  using Kind = ir::Stmt::Kind;
  std::vector<JointStep> steps;
  if (component.shared.empty())
    return steps;
  auto addMeeting = [&](const ir::Stmt &meeting) {
    if (!meeting.isSynchronization() || isStepNameMarker(meeting))
      return;
    ActionKind kind = meeting.kind == Kind::Action    ? ActionKind::Event
                      : meeting.kind == Kind::Receive ? ActionKind::Read
                                                      : ActionKind::Write;
    JointStep step{LabelTable::Tau, kind, range, notes.splitObstacle};
    if (kind == ActionKind::Read && model.channels[meeting.channel].isOperation())
      step.obstacle = mayEndOutOfRange ? JointStep::Obstacle::MayLeaveRange : JointStep::Obstacle::None;
    collectSharedVariablesOfStep(path, meeting, component, step);
    copy_if(notes.temporarilyOutOfRangeVariables, std::back_inserter(step.brieflyOutOfRange),
            [&](VariableId id) { return is_contained(step.storedVariables, id); });
    for (LabelId label :
         kind == ActionKind::Event ? meeting.labels : std::vector{model.channels[meeting.channel].label})
      steps.emplace_back(step).label = label;
  };
  for (const StepPath::Piece &piece : path.pieces)
    walk(statementOfPiece(piece), {addMeeting});
  return steps;
}

std::vector<VariableId> storesBeyondTransitions(const Program &program, const ComponentModel &component) {
  std::vector<VariableId> ids;
  auto hasObstacle = [](const JointStep &step) { return step.obstacle != JointStep::Obstacle::None; };
  if (any_of(program.jointSteps, hasObstacle))
    walk(*component.code, {[&](const ir::Stmt &s) { collectSharedStoreTargets(s, component, ids); }});
  return ids;
}

} // namespace tenon
