//===- BodyLowering.cpp - Statements to a graph of control ----------------===//

#include "ControlGraph.h"

#include "tenon/Front/Sema/LockedBlock.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace tenon;

namespace {

/// One pass over the statements. A statement begins at a point without edges, and returns such a point for its end.
class BodyLowering {
public:
  explicit BodyLowering(const ComponentModel &source) : component(source), isAccepting(!source.hasAccept) {}

  ControlGraph run() {
    if (component.isAutomaton) {
      lowerAutomaton();
      return std::move(graph);
    }
    graph.initial = restPoint();
    graph.end = breakTo = continueTo = returnTo = restPoint();
    link(lower(component.body, graph.initial), Edge::Pass, *graph.end);
    return std::move(graph);
  }

private:
  using Edge = ControlEdge::Kind;
  /// Where a test goes on, and whether its step ends there.
  struct Outcome {
    Point to;
    bool endsStep;
    std::optional<Point> failsAssume = {}; ///< As in ControlEdge.
  };

  //===--------------------------------------------------------------------===//
  // Points and edges
  //===--------------------------------------------------------------------===//

  Point newPoint() {
    graph.points.emplace_back().isAccepting = isAccepting;
    return static_cast<Point>(graph.points.size() - 1);
  }

  Point restPoint() { return graph.restPoints.emplace_back(newPoint()); }
  Point pointAfterWork() { return isInPrelude ? newPoint() : restPoint(); }

  Point link(Point from, Edge kind, Point to) {
    graph.points[from].edges.push_back({kind, to});
    graph.points[from].edges.back().isUnfair = isUnfair;
    graph.points[from].edges.back().isIdle = kind == Edge::Pass && (isMarked || isCovered);
    return to;
  }

  Point follow(Point from, Edge kind) { return link(from, kind, newPoint()); }

  void suggestName(Point point, llvm::StringRef name, llvm::SMRange range) {
    ControlPoint &data = graph.points[point];
    if (data.name.empty())
      data.name = name.str();
    if (!data.range.isValid())
      data.range = range;
  }

  ControlEdge work(const DataAction &action, Outcome outcome) {
    ControlEdge edge{Edge::Work, outcome.to, &action};
    edge.breakTo = breakTo;
    edge.continueTo = continueTo;
    edge.returnTo = returnTo;
    edge.endsStep = outcome.endsStep;
    edge.returnEndsStep = !returnsIntoExpression;
    edge.isIdle = isMarked || isCovered;
    edge.isUnfair = isUnfair;
    edge.order = works++;
    return edge;
  }

  void addTest(Point from, const Statement &test, std::optional<Outcome> yes, std::optional<Outcome> no) {
    for (const std::optional<Outcome> *outcome : {&yes, &no})
      if (*outcome) {
        ControlEdge &edge = graph.points[from].edges.emplace_back(work(test.action, **outcome));
        edge.test = &test;
        edge.isNegated = outcome == &no;
        const std::optional<Outcome> &other = edge.isNegated ? yes : no;
        edge.isBranch = other && !other->failsAssume;
        edge.failsAssume = (*outcome)->failsAssume;
      }
  }

  /// A statement that is done uses up the `idle` in front of it.
  void useMark() { isMarked &= isInPrelude; }

  //===--------------------------------------------------------------------===//
  // The automaton form
  //===--------------------------------------------------------------------===//

  void lowerAutomaton() {
    graph.initial = component.states.empty() ? ErrorPoint : 0;
    for (const ComponentState &state : component.states) {
      isAccepting = state.accepting;
      Point point = restPoint();
      graph.points[point].state = &state;
      suggestName(point, state.name == "STOP" ? "Stop" : state.isEnd ? "End" : state.name, state.range);
    }
    for (auto [number, state] : llvm::enumerate(component.states))
      for (const ComponentTransition &transition : state.transitions) {
        // The places between the steps of an action are marked as the state that it leaves.
        isAccepting = state.accepting;
        isCovered = state.isIdle;
        auto from = static_cast<Point>(number);
        Point to = transition.target == ErrorTarget ? ErrorPoint : transition.target;
        if (transition.action.kind == DataAction::Kind::Sequence)
          link(lower(transition.action.body, follow(from, Edge::Choice)), Edge::Finish, to);
        else
          graph.points[from].edges.push_back(work(transition.action, {to, true}));
      }
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  Point lower(const StatementRef &given, Point at) {
    const Statement &statement = *given;
    switch (statement.kind) {
    case Statement::Kind::Block:
      if (statement.isUnfair)
        return lowerUnfair(statement, at);
      if (std::optional<LockedBlock> locked = LockedBlock::of(statement))
        return lowerLocked(*locked, at);
      return statement.passesVariables ? lowerArguments(statement, at) : lowerBlock(statement, at);
    case Statement::Kind::Prelude: {
      llvm::SaveAndRestore within(isInPrelude, true);
      return lowerBlock(statement, at);
    }
    case Statement::Kind::Action:
      return lowerAction(statement, at);
    case Statement::Kind::Assert:
      return lowerAssert(statement, at);
    case Statement::Kind::Accept:
      return follow(at, component.isAutomaton ? Edge::Pass : Edge::Accept);
    case Statement::Kind::Access:
      return follow(at, Edge::Access);
    case Statement::Kind::Idle:
      return lowerIdle(statement, at);
    case Statement::Kind::If:
      return isInPrelude && staysWithinStep(statement) ? lowerAsOneAction(given, at) : lowerIf(statement, at);
    case Statement::Kind::Loop:
      return lowerLoop(statement, at);
    case Statement::Kind::Select:
      return lowerSelect(statement, at);
    case Statement::Kind::Break:
      return jump(at, breakTo);
    case Statement::Kind::Continue:
      return jump(at, continueTo);
    case Statement::Kind::Return:
      if (returnsIntoExpression) // The step goes on with the expression, wherever that is.
        graph.points[at].confinement = {0, ErrorPoint};
      return jump(at, returnTo);
    case Statement::Kind::Call:
      return lowerCall(statement, at);
    case Statement::Kind::Assume:
      return statement.children.size() == 2 ? lowerRounds(statement, at) : lowerAssume(statement, at);
    case Statement::Kind::Test:
    case Statement::Kind::All:
    case Statement::Kind::Any:
    case Statement::Kind::Not:
      break;
    }
    llvm_unreachable("the parts of a condition are lowered by branch()");
  }

  Point lowerBlock(const Statement &statement, Point at) {
    for (const StatementRef &child : statement.children)
      at = lower(child, at);
    return at;
  }

  Point lowerUnfair(const Statement &statement, Point at) {
    llvm::SaveAndRestore within(isUnfair, true);
    Point first = follow(at, Edge::Gate), after = lowerBlock(statement, first);
    confineFrom(first);
    after = follow(after, Edge::Pass);
    useMark();
    graph.points[after].endsUnfair = !within.get();
    return after;
  }

  /// No step goes on beyond the points that have been made since `first`.
  void confineFrom(Point first) {
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.confinement)
        point.confinement = {first, static_cast<Point>(graph.points.size() - 1)};
  }

  /// What follows cannot be reached, but its locations are the program's all the same until it is cleaned.
  Point jump(Point from, Point to) {
    link(from, Edge::Pass, to);
    useMark();
    return returnsIntoExpression ? newPoint() : restPoint();
  }

  Point lowerAction(const Statement &statement, Point at) {
    if (statement.action.kind == DataAction::Kind::Constraint)
      suggestName(at, "Assume", statement.range);
    if (!isInPrelude || statement.action.kind != DataAction::Kind::Assign)
      suggestName(at, "", statement.range);
    Point next = pointAfterWork();
    graph.points[at].edges.push_back(work(statement.action, {next, !isInPrelude}));
    useMark();
    return next;
  }

  Point lowerAssert(const Statement &statement, Point at) {
    Point next = restPoint();
    suggestName(at, "Assert", statement.range);
    addTest(at, statement, Outcome{next, true}, Outcome{ErrorPoint, true});
    useMark();
    return next;
  }

  /// The mark belongs to the edges with which the statement begins, and not to a point, which others may share.
  Point lowerIdle(const Statement &statement, Point at) {
    bool wasMarked = std::exchange(isMarked, true);
    at = lowerBlock(statement, at);
    isMarked &= wasMarked;
    return at;
  }

  //===--------------------------------------------------------------------===//
  // Conditions
  //===--------------------------------------------------------------------===//

  /// Adds the edges that test a condition, and go on at `yes` or `no`. Without such an outcome, they wait instead.
  void branch(const Statement &test, Point at, std::optional<Outcome> yes, std::optional<Outcome> no) {
    if (test.kind == Statement::Kind::Not)
      return branch(*test.children.front(), at, no, yes);
    if (test.kind == Statement::Kind::All || test.kind == Statement::Kind::Any) {
      for (const StatementRef &part : llvm::ArrayRef(test.children).drop_back()) {
        Outcome next{newPoint(), false};
        bool needsAll = test.kind == Statement::Kind::All;
        branch(*part, std::exchange(at, next.to), needsAll ? next : yes, needsAll ? no : next);
      }
      return branch(*test.children.back(), at, yes, no);
    }
    if (test.before)
      at = lower(test.before, at);
    suggestName(at, "If", test.range);
    addTest(at, test, yes, no);
  }

  void addCondition(const Statement &statement, llvm::StringRef name, Point at, Point yes, std::optional<Point> no) {
    suggestName(at, name, statement.range);
    branch(statement.test ? *statement.test : statement, at, Outcome{yes, !isInPrelude},
           no ? std::optional(Outcome{*no, !isInPrelude}) : std::nullopt);
    useMark();
  }

  Point lowerAssume(const Statement &statement, Point at) {
    Point next = restPoint();
    suggestName(at, "Assume", statement.range);
    auto first = static_cast<Point>(graph.points.size());
    addCondition(statement, "Assume", follow(at, Edge::Gate), next, std::nullopt);
    if (statement.children.empty())
      return next;
    ControlEdge retest = work(statement.children.front()->action, {next, true});
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.retest)
        point.retest = retest;
    return next;
  }

  /// An `assume` that starts over. An `idle` in front of it also covers the pause between its rounds.
  Point lowerRounds(const Statement &statement, Point at) {
    Point next = restPoint(), pause = restPoint();
    for (Point point : {at, pause})
      suggestName(point, "Assume", statement.range);
    branch(statement.test ? *statement.test : statement, lower(statement.children[0], follow(at, Edge::Gate)),
           Outcome{next, true}, Outcome{pause, true, at});
    link(lower(statement.children[1], pause), Edge::Pass, at);
    useMark();
    return next;
  }

  static bool staysWithinStep(const Statement &statement) {
    return statement.kind != Statement::Kind::Access && statement.kind != Statement::Kind::Call && !statement.test &&
           llvm::all_of(llvm::make_pointee_range(statement.children), staysWithinStep);
  }

  /// An atomic action joins its ways again, whereas the paths of a step would double with each `if`.
  Point lowerAsOneAction(const StatementRef &statement, Point at) {
    DataAction &action = graph.actions.emplace_back();
    action.kind = DataAction::Kind::Atomic;
    action.body = statement;
    Point next = newPoint();
    graph.points[at].edges.push_back(work(action, {next, false}));
    return next;
  }

  Point lowerIf(const Statement &statement, Point at) {
    Point then = pointAfterWork(), otherwise = pointAfterWork();
    addCondition(statement, "If", at, then, otherwise);
    then = lower(statement.children[0], then);
    if (statement.children.size() > 1)
      otherwise = lower(statement.children[1], otherwise);
    return link(then, Edge::Pass, follow(otherwise, Edge::Pass));
  }

  Point lowerSelect(const Statement &statement, Point at) {
    suggestName(at, "Select", statement.range);
    Point after = newPoint();
    for (bool wasMarked = isMarked; const StatementRef &branch : statement.children) {
      isMarked = wasMarked;
      link(lower(branch, follow(at, Edge::Choice)), Edge::Pass, after);
    }
    if (!statement.callee.empty())
      confineFrom(after + 1);
    useMark();
    return after;
  }

  Point lowerLoop(const Statement &statement, Point head) {
    Point after = restPoint(), next = newPoint(), body = head;
    if (statement.testFirst && statement.condition) {
      body = restPoint();
      addCondition(statement, "While", head, body, after);
    }
    {
      llvm::SaveAndRestore outerBreak(breakTo, after), outerContinue(continueTo, next);
      link(lower(statement.children[0], body), Edge::Pass, next);
    }
    if (statement.hasStep)
      next = lower(statement.children[1], next);
    if (statement.testFirst || !statement.condition)
      link(next, Edge::Pass, head);
    else if (!statement.test && !statement.action.body && statement.condition->isConstant())
      link(next, Edge::Pass, after);
    else
      addCondition(statement, "While", next, head, after);
    graph.restPoints.push_back(head);
    return after;
  }

  //===--------------------------------------------------------------------===//
  // Locks
  //===--------------------------------------------------------------------===//

  /// Whether a jump of this kind leads out of a statement.
  static bool isLeftBy(const Statement &statement, Statement::Kind jump) {
    if (statement.kind == Statement::Kind::Call ||
        (statement.kind == Statement::Kind::Loop && jump != Statement::Kind::Return))
      return false;
    return statement.kind == jump || (statement.action.body && isLeftBy(*statement.action.body, jump)) ||
           llvm::any_of(statement.children, [&](const StatementRef &child) { return isLeftBy(*child, jump); });
  }

  /// The point at which a jump to `target` has to go on, so that it releases the lock on its way.
  Point detour(const LockedBlock &locked, Statement::Kind jump, Point target) {
    if (!isLeftBy(*locked.body, jump))
      return target;
    Point start = restPoint(), released = lower(locked.release, start);
    if (jump == Statement::Kind::Return && locked.handOver)
      lower(locked.handOver, released);
    else
      link(released, Edge::Pass, target);
    return start;
  }

  Point lowerLocked(const LockedBlock &locked, Point at) {
    llvm::SaveAndRestore outerBreak(breakTo, detour(locked, Statement::Kind::Break, breakTo));
    llvm::SaveAndRestore outerContinue(continueTo, detour(locked, Statement::Kind::Continue, continueTo));
    llvm::SaveAndRestore outerReturn(returnTo, detour(locked, Statement::Kind::Return, returnTo));
    llvm::SaveAndRestore outerUse(returnsIntoExpression, false);
    return lower(locked.release, lower(locked.body, at));
  }

  //===--------------------------------------------------------------------===//
  // Calls
  //===--------------------------------------------------------------------===//

  /// Whether control can get from one point to a later one without any work.
  bool passesFreely(Point from, Point to) const {
    llvm::SmallSetVector<Point, 8> reached;
    reached.insert(from);
    for (size_t i = 0; i < reached.size(); ++i)
      for (const ControlEdge &edge : graph.points[reached[i]].edges)
        if (edge.kind != Edge::Work)
          reached.insert(edge.to);
    return reached.contains(to);
  }

  /// The arguments belong to the next step, also where they stand for their parameters and the function has no step.
  Point lowerArguments(const Statement &statement, Point at) {
    Point end = lowerBlock(statement, follow(at, Edge::Pass));
    if (passesFreely(at, end))
      graph.points[at].edges.front().kind = Edge::Gate;
    return end;
  }

  Point lowerCall(const Statement &statement, Point at) {
    bool isInExpression = isInPrelude, wasMarked = isMarked;
    Point after = isInExpression ? newPoint() : restPoint();
    {
      llvm::SaveAndRestore outerReturn(returnTo, after);
      llvm::SaveAndRestore outerUse(returnsIntoExpression, isInExpression);
      llvm::SaveAndRestore covers(isCovered, isCovered || (isMarked && statement.takesIdle));
      llvm::SaveAndRestore within(isInPrelude, statement.onlyComputes);
      Point entry = follow(at, statement.onlyComputes ? Edge::Pass : Edge::Entry);
      graph.points[at].edges.back().isIdle = isMarked || isCovered;
      Point end = lower(statement.children.front(), entry);
      // A function with a value always leaves by `return`.
      if (!isInExpression)
        return link(end, Edge::Pass, after);
    }
    isMarked = wasMarked;
    return statement.onlyComputes ? after : follow(after, Edge::Exit);
  }

  const ComponentModel &component;
  ControlGraph graph;
  Point breakTo = 0, continueTo = 0, returnTo = 0;
  uint32_t works = 0;
  bool isAccepting;
  bool isUnfair = false;
  bool isInPrelude = false;           ///< No statement ends a step.
  bool returnsIntoExpression = false; ///< Nor does a `return`.
  bool isMarked = false;              ///< An `idle` stands in front of the statement at work.
  bool isCovered = false;             ///< One covers the call or the action that the statement is in.
};

} // namespace

ControlGraph tenon::controlGraphOf(const ComponentModel &component) {
  return BodyLowering(component).run();
}
