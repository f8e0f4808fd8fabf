//===- BodyLowering.cpp - Translating statements to a control-flow graph --===//

#include "tenon/Lower/Components/ControlGraph.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"
#include "llvm/Support/raw_ostream.h"

using namespace tenon;

namespace {

/// Builds a component's control-flow graph in one pass. Each lowering function takes the point before a statement and
/// returns the point after it. Neither point has outgoing edges yet.
class BodyLowering {
public:
  explicit BodyLowering(const ComponentModel &source) : component(source), isAccepting(!source.hasAccept) {}

  ControlGraph run() {
    if (component.isAutomaton) {
      lowerAutomaton();
      return std::move(graph);
    }
    graph.initial = newStepBoundaryPoint();
    graph.end = breakTo = continueTo = returnTo = newStepBoundaryPoint();
    addEdge(lower(component.code->body, graph.initial), Edge::Pass, *graph.end);
    return std::move(graph);
  }

private:
  using Edge = ControlEdge::Kind;
  using Kind = ir::Stmt::Kind;
  /// The target of one outcome of a test, and whether the step ends there.
  struct BranchTarget {
    Point to;
    bool endsStep;
    std::optional<Point> falsifiedAssume =
        {}; ///< If this outcome makes an `assume` false, the point where that `assume` begins.
  };

  //===--------------------------------------------------------------------===//
  // Points and edges
  //===--------------------------------------------------------------------===//

  Point newPoint() {
    graph.points.emplace_back().isAccepting = isAccepting;
    return static_cast<Point>(graph.points.size() - 1);
  }

  Point newStepBoundaryPoint() { return graph.stepBoundaryPoints.emplace_back(newPoint()); }
  Point newPointAfterAction() { return isInPrelude ? newPoint() : newStepBoundaryPoint(); }

  Point addEdge(Point from, Edge kind, Point to) {
    graph.points[from].edges.push_back({kind, to});
    graph.points[from].edges.back().isUnfair = isUnfair;
    graph.points[from].edges.back().isIdle = kind == Edge::Pass && (hasPendingIdleMark || isInIdleCallOrState);
    return to;
  }

  Point addEdgeToNewPoint(Point from, Edge kind) { return addEdge(from, kind, newPoint()); }

  void namePointIfUnnamed(Point point, llvm::StringRef name, llvm::SMRange range) {
    ControlPoint &data = graph.points[point];
    if (data.name.empty())
      data.name = name.str();
    if (!data.range.isValid())
      data.range = range;
  }

  ControlEdge makeWorkEdge(const ir::Stmt &action, BranchTarget outcome) {
    ControlEdge edge{Edge::Work, outcome.to, &action};
    edge.breakTo = breakTo;
    edge.continueTo = continueTo;
    edge.returnTo = returnTo;
    edge.endsStep = outcome.endsStep;
    edge.isConstantInit = isConstantInit;
    edge.returnEndsStep = !returnsIntoExpression;
    edge.isIdle = (hasPendingIdleMark || isInIdleCallOrState) && !action.endsIdle;
    edge.isUnfair = isUnfair;
    edge.sourceOrder = workEdgeCount++;
    edge.chosenValuesText = chosenValuesText;
    return edge;
  }

  void addTest(Point from, const ir::Stmt &test, std::optional<BranchTarget> yes, std::optional<BranchTarget> no) {
    for (const std::optional<BranchTarget> *outcome : {&yes, &no})
      if (*outcome) {
        ControlEdge &edge = graph.points[from].edges.emplace_back(makeWorkEdge(test, **outcome));
        edge.test = std::exchange(edge.action, nullptr);
        edge.isNegated = outcome == &no;
        const std::optional<BranchTarget> &other = edge.isNegated ? yes : no;
        edge.hasOppositeEdge = other && !other->falsifiedAssume;
        edge.falsifiedAssume = (*outcome)->falsifiedAssume;
      }
  }

  /// Clears the pending `idle` mark once the marked statement has been lowered. The mark stays while the statement's
  /// prelude (the code that computes its operands) is lowered.
  void consumeIdleMark() { hasPendingIdleMark &= isInPrelude; }

  //===--------------------------------------------------------------------===//
  // The automaton form
  //===--------------------------------------------------------------------===//

  void lowerAutomaton() {
    graph.initial = component.code->states.empty() ? ErrorPoint : 0;
    for (const ir::State &state : component.code->states) {
      isAccepting = state.accepting;
      Point point = newStepBoundaryPoint();
      graph.points[point].state = &state;
      namePointIfUnnamed(point, state.name == "STOP" ? "Stop" : state.isEnd ? "End" : state.name, state.range);
    }
    for (auto [number, state] : llvm::enumerate(component.code->states))
      for (const ir::State::Transition &transition : state.transitions) {
        // The points within an action inherit the `accept` and `idle` marks of its source state.
        isAccepting = state.accepting;
        isInIdleCallOrState = state.isIdle;
        auto from = static_cast<Point>(number);
        Point to = transition.target == ErrorTarget ? ErrorPoint : transition.target;
        if (!canBeWorkEdgeAction(*transition.action))
          addEdge(lower(transition.action, addEdgeToNewPoint(from, Edge::Choice)), Edge::Finish, to);
        else
          graph.points[from].edges.push_back(makeWorkEdge(*transition.action, {to, true}));
      }
  }

  //===--------------------------------------------------------------------===//
  // Statements
  //===--------------------------------------------------------------------===//

  Point lower(const ir::StmtRef &given, Point at) {
    const ir::Stmt &statement = *given;
    switch (statement.kind) {
    case Kind::Block: {
      llvm::SaveAndRestore within(isConstantInit, isConstantInit || statement.isConstantInit);
      return lowerBlock(statement, at);
    }
    case Kind::Unfair:
      return lowerUnfair(statement, at);
    case Kind::LockedBlock:
      return lowerLocked(statement, at);
    case Kind::PassArguments:
      return lowerArguments(statement, at);
    case Kind::UnrolledChoice: {
      llvm::SaveAndRestore outer(chosenValuesText,
                                 chosenValuesText + (chosenValuesText.empty() || statement.text.empty() ? "" : ", ") +
                                     statement.text);
      return lowerBlock(statement, at);
    }
    case Kind::Prelude: {
      llvm::SaveAndRestore within(isInPrelude, true);
      return lowerBlock(statement, at);
    }
    case Kind::Assert:
      return lowerAssert(statement, at);
    case Kind::Accept:
      return addEdgeToNewPoint(at, component.isAutomaton ? Edge::Pass : Edge::Accept);
    case Kind::AccessMarker:
      return addEdgeToNewPoint(at, Edge::Access);
    case Kind::Idle:
      return lowerIdle(statement, at);
    case Kind::If:
      return isInPrelude && staysWithinStep(statement) ? lowerAsOneAction(given, at) : lowerIf(statement, at);
    case Kind::While:
    case Kind::DoWhile:
      return isInPrelude ? lowerLoopOfExpression(statement, at) : lowerLoop(statement, at);
    case Kind::Select:
    case Kind::ConfinedSelect:
      return lowerSelect(statement, at);
    case Kind::Breakable: {
      llvm::SaveAndRestore outer(breakTo, newStepBoundaryPoint());
      Point end = lowerBlock(statement, at);
      return addEdge(end, Edge::Pass, breakTo);
    }
    case Kind::Break:
      return addJump(at, breakTo);
    case Kind::Continue:
      return addJump(at, continueTo);
    case Kind::Return:
      if (returnsIntoExpression) // The caller's expression continues this step, so widen the step region to all points.
        graph.points[at].stepRegion = {0, ErrorPoint};
      return addJump(at, returnTo);
    case Kind::FunctionBody:
      return lowerCall(statement, at);
    case Kind::Await:
      return lowerAssume(statement, at);
    case Kind::RetryLoop:
      return lowerRetryingAssume(statement, at);
    default:
      assert(canBeWorkEdgeAction(statement) && "all other statements stand within one step, or in a test");
      return lowerAction(statement, at);
    }
  }

  Point lowerBlock(const ir::Stmt &statement, Point at) {
    for (const ir::StmtRef &child : statement.children)
      at = lower(child, at);
    return at;
  }

  Point lowerUnfair(const ir::Stmt &statement, Point at) {
    llvm::SaveAndRestore within(isUnfair, true);
    Point first = addEdgeToNewPoint(at, Edge::Gate), after = lowerBlock(statement, first);
    setStepRegionFrom(first);
    after = addEdgeToNewPoint(after, Edge::Pass);
    consumeIdleMark();
    graph.points[after].endsUnfair = !within.get();
    return after;
  }

  /// Makes the points created since `first` a step region: a step ends when control leaves that range of points.
  void setStepRegionFrom(Point first) {
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.stepRegion)
        point.stepRegion = {first, static_cast<Point>(graph.points.size() - 1)};
  }

  /// Adds a jump, and returns a new point for the unreachable code after it. Cleaning the program removes that code
  /// later.
  Point addJump(Point from, Point to) {
    addEdge(from, Edge::Pass, to);
    consumeIdleMark();
    return returnsIntoExpression ? newPoint() : newStepBoundaryPoint();
  }

  Point lowerAction(const ir::Stmt &statement, Point at) {
    if (statement.kind == Kind::Assume)
      namePointIfUnnamed(at, "Assume", statement.range);
    if (!isInPrelude || !isStoreOrEvaluation(statement))
      namePointIfUnnamed(at, "", statement.range);
    Point next = newPointAfterAction();
    graph.points[at].edges.push_back(makeWorkEdge(statement, {next, !isInPrelude}));
    consumeIdleMark();
    return next;
  }

  Point lowerAssert(const ir::Stmt &statement, Point at) {
    Point next = newStepBoundaryPoint();
    namePointIfUnnamed(at, "Assert", statement.range);
    addTest(at, statement, BranchTarget{next, true}, BranchTarget{ErrorPoint, true});
    consumeIdleMark();
    return next;
  }

  /// Lowers `idle`. The mark goes on the statement's first edges, because its entry point may be shared with other
  /// code.
  Point lowerIdle(const ir::Stmt &statement, Point at) {
    bool wasMarked = std::exchange(hasPendingIdleMark, true);
    at = lowerBlock(statement, at);
    hasPendingIdleMark &= wasMarked;
    return at;
  }

  //===--------------------------------------------------------------------===//
  // Conditions
  //===--------------------------------------------------------------------===//

  /// Adds the edges that test a condition and continue at `yes` or `no`. If one of these is absent, the component
  /// blocks on that outcome.
  void addBranchEdges(const ir::Stmt &test, Point at, std::optional<BranchTarget> yes, std::optional<BranchTarget> no) {
    if (test.kind == Kind::NotTest)
      return addBranchEdges(*test.children.front(), at, no, yes);
    if (test.kind == Kind::AndTest || test.kind == Kind::OrTest) {
      for (const ir::StmtRef &part : llvm::ArrayRef(test.children).drop_back()) {
        BranchTarget next{newPoint(), false};
        bool needsAll = test.kind == Kind::AndTest;
        addBranchEdges(*part, std::exchange(at, next.to), needsAll ? next : yes, needsAll ? no : next);
      }
      return addBranchEdges(*test.children.back(), at, yes, no);
    }
    at = lowerBlock(test, at);
    namePointIfUnnamed(at, "If", test.range);
    addTest(at, test, yes, no);
  }

  void addCondition(const ir::Stmt &statement, llvm::StringRef name, Point at, Point yes, std::optional<Point> no) {
    namePointIfUnnamed(at, name, statement.range);
    addBranchEdges(statement.test(), at, BranchTarget{yes, !isInPrelude},
                   no ? std::optional(BranchTarget{*no, !isInPrelude}) : std::nullopt);
    consumeIdleMark();
  }

  Point lowerAssume(const ir::Stmt &statement, Point at) {
    Point next = newStepBoundaryPoint();
    namePointIfUnnamed(at, "Assume", statement.range);
    auto first = static_cast<Point>(graph.points.size());
    addCondition(statement, "Assume", addEdgeToNewPoint(at, Edge::Gate), next, std::nullopt);
    if (statement.children.size() == 1)
      return next;
    ControlEdge retest = makeWorkEdge(statement.child(1), {next, true});
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.assumeRetestEdge)
        point.assumeRetestEdge = retest;
    return next;
  }

  /// Lowers an `assume` that is retried until its condition holds. An `idle` before it also applies to the pause
  /// between attempts.
  Point lowerRetryingAssume(const ir::Stmt &statement, Point at) {
    Point next = newStepBoundaryPoint(), pause = newStepBoundaryPoint();
    for (Point point : {at, pause})
      namePointIfUnnamed(point, "Assume", statement.range);
    addBranchEdges(statement.test(), lower(statement.children[1], addEdgeToNewPoint(at, Edge::Gate)),
                   BranchTarget{next, true}, BranchTarget{pause, true, at});
    addEdge(lower(statement.children[2], pause), Edge::Pass, at);
    consumeIdleMark();
    return next;
  }

  static bool staysWithinStep(const ir::Stmt &statement) {
    if (statement.isAtomic() || statement.kind == Kind::Test)
      return statement.isAtomic() || statement.children.empty();
    return !llvm::is_contained({Kind::AccessMarker, Kind::FunctionBody, Kind::AndTest, Kind::OrTest}, statement.kind) &&
           llvm::all_of(llvm::make_pointee_range(statement.children), staysWithinStep);
  }

  /// Lowers a statement as one atomic action, whose branches are merged into conditional terms. With separate edges,
  /// each `if` would double the number of paths.
  Point lowerAsOneAction(const ir::StmtRef &statement, Point at) {
    const ir::Stmt &action = *graph.ownedStatements.emplace_back(ir::atomic({}, {statement}));
    Point next = newPoint();
    graph.points[at].edges.push_back(makeWorkEdge(action, {next, false}));
    return next;
  }

  Point lowerIf(const ir::Stmt &statement, Point at) {
    Point then = newPointAfterAction(), otherwise = newPointAfterAction();
    addCondition(statement, "If", at, then, otherwise);
    then = lower(statement.thenBranch(), then);
    otherwise = lower(statement.elseBranch(), otherwise);
    return addEdge(then, Edge::Pass, addEdgeToNewPoint(otherwise, Edge::Pass));
  }

  Point lowerSelect(const ir::Stmt &statement, Point at) {
    namePointIfUnnamed(at, "Select", statement.range);
    Point after = newPoint();
    for (bool wasMarked = hasPendingIdleMark; const ir::StmtRef &branch : statement.children) {
      hasPendingIdleMark = wasMarked;
      addEdge(lower(branch, addEdgeToNewPoint(at, Edge::Choice)), Edge::Pass, after);
    }
    if (statement.kind == Kind::ConfinedSelect)
      setStepRegionFrom(after + 1);
    consumeIdleMark();
    return after;
  }

  Point lowerLoop(const ir::Stmt &statement, Point head) {
    Point after = newStepBoundaryPoint(), next = newPoint(), body = head;
    bool testsFirst = statement.kind == Kind::While, isEndless = statement.test().isConstantTest(true);
    if (testsFirst && !isEndless) {
      body = newStepBoundaryPoint();
      addCondition(statement, "While", head, body, after);
    }
    {
      llvm::SaveAndRestore outerBreak(breakTo, after), outerContinue(continueTo, next);
      addEdge(lower(statement.loopBody(), body), Edge::Pass, next);
    }
    next = lower(statement.loopStep(), next);
    if (testsFirst || isEndless)
      addEdge(next, Edge::Pass, head);
    else if (statement.test().isConstantTest(false))
      addEdge(next, Edge::Pass, after);
    else
      addCondition(statement, "While", next, head, after);
    graph.stepBoundaryPoints.push_back(head);
    return after;
  }

  /// Lowers the loop that evaluates a quantifier within an expression. It has no jumps, and a step ends in it only at a
  /// shared access, call or communication.
  Point lowerLoopOfExpression(const ir::Stmt &statement, Point at) {
    Point head = addEdgeToNewPoint(at, Edge::Pass), body = newPoint(), after = newPoint();
    addCondition(statement, "If", head, body, after);
    addEdge(lower(statement.loopStep(), lower(statement.loopBody(), addEdgeToNewPoint(body, Edge::BeginIteration))),
            Edge::EndIteration, head);
    return after;
  }

  //===--------------------------------------------------------------------===//
  // Locks
  //===--------------------------------------------------------------------===//

  /// Returns true if a statement contains a jump of this kind that leaves the statement.
  static bool hasEscapingJump(const ir::Stmt &statement, Kind jump) {
    if (statement.kind == Kind::FunctionBody || (statement.isLoop() && jump != Kind::Return) ||
        (statement.kind == Kind::Breakable && jump == Kind::Break))
      return false;
    return statement.kind == jump ||
           llvm::any_of(statement.children, [&](const ir::StmtRef &child) { return hasEscapingJump(*child, jump); });
  }

  /// Returns the target for a jump out of a locked block: code that releases the lock and then continues at `target`.
  Point addUnlockBeforeJump(const ir::Stmt &locked, Kind jump, Point target) {
    if (!hasEscapingJump(*locked.lockedBody(), jump))
      return target;
    Point start = newStepBoundaryPoint(), released = lower(locked.lockRelease(), start);
    if (jump == Kind::Return && locked.children.size() > 2)
      lower(locked.children[2], released);
    else
      addEdge(released, Edge::Pass, target);
    return start;
  }

  Point lowerLocked(const ir::Stmt &locked, Point at) {
    llvm::SaveAndRestore outerBreak(breakTo, addUnlockBeforeJump(locked, Kind::Break, breakTo));
    llvm::SaveAndRestore outerContinue(continueTo, addUnlockBeforeJump(locked, Kind::Continue, continueTo));
    llvm::SaveAndRestore outerReturn(returnTo, addUnlockBeforeJump(locked, Kind::Return, returnTo));
    llvm::SaveAndRestore outerUse(returnsIntoExpression, false);
    return lower(locked.lockRelease(), lower(locked.lockedBody(), at));
  }

  //===--------------------------------------------------------------------===//
  // Calls
  //===--------------------------------------------------------------------===//

  /// Returns true if a path without Work edges leads from one point to another.
  bool isReachableWithoutWorkEdge(Point from, Point to) const {
    llvm::SmallSetVector<Point, 8> reached;
    reached.insert(from);
    for (size_t i = 0; i < reached.size(); ++i)
      for (const ControlEdge &edge : graph.points[reached[i]].edges)
        if (edge.kind != Edge::Work)
          reached.insert(edge.to);
    return reached.contains(to);
  }

  /// Lowers the evaluation of a call's arguments so that it belongs to the next step, even if inlining left no code for
  /// them and the function has no step.
  Point lowerArguments(const ir::Stmt &statement, Point at) {
    Point end = lowerBlock(statement, addEdgeToNewPoint(at, Edge::Pass));
    if (isReachableWithoutWorkEdge(at, end))
      graph.points[at].edges.front().kind = Edge::Gate;
    return end;
  }

  Point lowerCall(const ir::Stmt &statement, Point at) {
    bool isInExpression = isInPrelude, wasMarked = hasPendingIdleMark;
    Point after = isInExpression ? newPoint() : newStepBoundaryPoint();
    {
      llvm::SaveAndRestore outerReturn(returnTo, after);
      llvm::SaveAndRestore outerValues(chosenValuesText, std::string());
      llvm::SaveAndRestore outerUse(returnsIntoExpression, isInExpression);
      llvm::SaveAndRestore covers(isInIdleCallOrState,
                                  isInIdleCallOrState || (hasPendingIdleMark && statement.inheritsIdle));
      llvm::SaveAndRestore within(isInPrelude, statement.runsInPrelude);
      Point entry = addEdgeToNewPoint(at, statement.runsInPrelude ? Edge::Pass : Edge::Entry);
      graph.points[at].edges.back().isIdle = hasPendingIdleMark || isInIdleCallOrState;
      Point end = lower(statement.children.front(), entry);
      // A function with a value always leaves by `return`.
      if (!isInExpression)
        return addEdge(end, Edge::Pass, after);
    }
    hasPendingIdleMark = wasMarked;
    return statement.runsInPrelude ? after : addEdgeToNewPoint(after, Edge::Exit);
  }

  const ComponentModel &component;
  ControlGraph graph;
  Point breakTo = 0, continueTo = 0, returnTo = 0;
  uint32_t workEdgeCount = 0;
  std::string chosenValuesText;
  bool isAccepting;
  bool isUnfair = false;
  bool isInPrelude =
      false; ///< True inside a prelude: code that computes a later statement's operands, and never ends a step.
  bool returnsIntoExpression = false; ///< True if a `return` continues the caller's step.
  bool isConstantInit = false;        ///< True while lowering the constant initializer of a local variable.
  bool hasPendingIdleMark = false;    ///< True if an `idle` directly precedes the current statement.
  bool isInIdleCallOrState = false;   ///< True inside a call or an automaton's action to which an `idle` mark applies.
};

} // namespace

/// Returns true if the graph satisfies its invariants. Otherwise prints the violation and the graph to standard error.
[[maybe_unused]] static bool isValid(const ControlGraph &graph) {
  std::string fault = findInvariantViolation(graph);
  if (!fault.empty())
    llvm::errs() << fault << '\n' << print(graph);
  return fault.empty();
}

ControlGraph tenon::controlGraphOf(const ComponentModel &component) {
  ControlGraph graph = BodyLowering(component).run();
  assert(!hasExpensiveChecks() || isValid(graph));
  return graph;
}
