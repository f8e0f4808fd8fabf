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

/// Builds a component's control-flow graph in one pass. Each lowering function takes the point before a statement and returns the point after it. Neither point has outgoing edges yet.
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
    link(lower(component.code->body, graph.initial), Edge::Pass, *graph.end);
    return std::move(graph);
  }

private:
  using Edge = ControlEdge::Kind;
  using Kind = ir::Stmt::Kind;
  /// The target of one outcome of a test, and whether the step ends there.
  struct Outcome {
    Point to;
    bool endsStep;
    std::optional<Point> falsifiedAssume = {}; ///< If this outcome makes an `assume` false, the point where that `assume` begins.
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

  ControlEdge work(const ir::Stmt &action, Outcome outcome) {
    ControlEdge edge{Edge::Work, outcome.to, &action};
    edge.breakTo = breakTo;
    edge.continueTo = continueTo;
    edge.returnTo = returnTo;
    edge.endsStep = outcome.endsStep;
    edge.isConstantInit = isConstantInit;
    edge.returnEndsStep = !returnsIntoExpression;
    edge.isIdle = (isMarked || isCovered) && !action.endsIdle;
    edge.isUnfair = isUnfair;
    edge.order = works++;
    edge.chosenValuesText = chosenValuesText;
    return edge;
  }

  void addTest(Point from, const ir::Stmt &test, std::optional<Outcome> yes, std::optional<Outcome> no) {
    for (const std::optional<Outcome> *outcome : {&yes, &no})
      if (*outcome) {
        ControlEdge &edge = graph.points[from].edges.emplace_back(work(test, **outcome));
        edge.test = std::exchange(edge.action, nullptr);
        edge.isNegated = outcome == &no;
        const std::optional<Outcome> &other = edge.isNegated ? yes : no;
        edge.isBranch = other && !other->falsifiedAssume;
        edge.falsifiedAssume = (*outcome)->falsifiedAssume;
      }
  }

  /// Clears the pending `idle` mark once the marked statement has been lowered. The mark stays while the statement's prelude (the code that computes its operands) is lowered.
  void useMark() { isMarked &= isInPrelude; }

  //===--------------------------------------------------------------------===//
  // The automaton form
  //===--------------------------------------------------------------------===//

  void lowerAutomaton() {
    graph.initial = component.code->states.empty() ? ErrorPoint : 0;
    for (const ir::State &state : component.code->states) {
      isAccepting = state.accepting;
      Point point = restPoint();
      graph.points[point].state = &state;
      suggestName(point, state.name == "STOP" ? "Stop" : state.isEnd ? "End" : state.name, state.range);
    }
    for (auto [number, state] : llvm::enumerate(component.code->states))
      for (const ir::State::Transition &transition : state.transitions) {
        // The points within an action inherit the `accept` and `idle` marks of its source state.
        isAccepting = state.accepting;
        isCovered = state.isIdle;
        auto from = static_cast<Point>(number);
        Point to = transition.target == ErrorTarget ? ErrorPoint : transition.target;
        if (!isWorkStatement(*transition.action))
          link(lower(transition.action, follow(from, Edge::Choice)), Edge::Finish, to);
        else
          graph.points[from].edges.push_back(work(*transition.action, {to, true}));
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
    case Kind::Locked:
      return lowerLocked(statement, at);
    case Kind::Arguments:
      return lowerArguments(statement, at);
    case Kind::Instance: {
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
      return follow(at, component.isAutomaton ? Edge::Pass : Edge::Accept);
    case Kind::Access:
      return follow(at, Edge::Access);
    case Kind::Idle:
      return lowerIdle(statement, at);
    case Kind::If:
      return isInPrelude && staysWithinStep(statement) ? lowerAsOneAction(given, at) : lowerIf(statement, at);
    case Kind::While:
    case Kind::DoWhile:
      return isInPrelude ? lowerLoopOfExpression(statement, at) : lowerLoop(statement, at);
    case Kind::Select:
    case Kind::Confined:
      return lowerSelect(statement, at);
    case Kind::Breakable: {
      llvm::SaveAndRestore outer(breakTo, restPoint());
      Point end = lowerBlock(statement, at);
      return link(end, Edge::Pass, breakTo);
    }
    case Kind::Break:
      return jump(at, breakTo);
    case Kind::Continue:
      return jump(at, continueTo);
    case Kind::Return:
      if (returnsIntoExpression) // The caller's expression continues this step, so widen the step region to all points.
        graph.points[at].stepRegion = {0, ErrorPoint};
      return jump(at, returnTo);
    case Kind::Body:
      return lowerCall(statement, at);
    case Kind::Await:
      return lowerAssume(statement, at);
    case Kind::Rounds:
      return lowerRounds(statement, at);
    default:
      assert(isWorkStatement(statement) && "all other statements stand within one step, or in a test");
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
    Point first = follow(at, Edge::Gate), after = lowerBlock(statement, first);
    confineFrom(first);
    after = follow(after, Edge::Pass);
    useMark();
    graph.points[after].endsUnfair = !within.get();
    return after;
  }

  /// Makes the points created since `first` a step region: a step ends when control leaves that range of points.
  void confineFrom(Point first) {
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.stepRegion)
        point.stepRegion = {first, static_cast<Point>(graph.points.size() - 1)};
  }

  /// Adds a jump, and returns a new point for the unreachable code after it. Cleaning the program removes that code
  /// later.
  Point jump(Point from, Point to) {
    link(from, Edge::Pass, to);
    useMark();
    return returnsIntoExpression ? newPoint() : restPoint();
  }

  Point lowerAction(const ir::Stmt &statement, Point at) {
    if (statement.kind == Kind::Assume)
      suggestName(at, "Assume", statement.range);
    if (!isInPrelude || !onlyStores(statement))
      suggestName(at, "", statement.range);
    Point next = pointAfterWork();
    graph.points[at].edges.push_back(work(statement, {next, !isInPrelude}));
    useMark();
    return next;
  }

  Point lowerAssert(const ir::Stmt &statement, Point at) {
    Point next = restPoint();
    suggestName(at, "Assert", statement.range);
    addTest(at, statement, Outcome{next, true}, Outcome{ErrorPoint, true});
    useMark();
    return next;
  }

  /// Lowers `idle`. The mark goes on the statement's first edges, because its entry point may be shared with other
  /// code.
  Point lowerIdle(const ir::Stmt &statement, Point at) {
    bool wasMarked = std::exchange(isMarked, true);
    at = lowerBlock(statement, at);
    isMarked &= wasMarked;
    return at;
  }

  //===--------------------------------------------------------------------===//
  // Conditions
  //===--------------------------------------------------------------------===//

  /// Adds the edges that test a condition and continue at `yes` or `no`. If one of these is absent, the component blocks on that outcome.
  void branch(const ir::Stmt &test, Point at, std::optional<Outcome> yes, std::optional<Outcome> no) {
    if (test.kind == Kind::Not)
      return branch(*test.children.front(), at, no, yes);
    if (test.kind == Kind::All || test.kind == Kind::Any) {
      for (const ir::StmtRef &part : llvm::ArrayRef(test.children).drop_back()) {
        Outcome next{newPoint(), false};
        bool needsAll = test.kind == Kind::All;
        branch(*part, std::exchange(at, next.to), needsAll ? next : yes, needsAll ? no : next);
      }
      return branch(*test.children.back(), at, yes, no);
    }
    at = lowerBlock(test, at);
    suggestName(at, "If", test.range);
    addTest(at, test, yes, no);
  }

  void addCondition(const ir::Stmt &statement, llvm::StringRef name, Point at, Point yes, std::optional<Point> no) {
    suggestName(at, name, statement.range);
    branch(statement.test(), at, Outcome{yes, !isInPrelude},
           no ? std::optional(Outcome{*no, !isInPrelude}) : std::nullopt);
    useMark();
  }

  Point lowerAssume(const ir::Stmt &statement, Point at) {
    Point next = restPoint();
    suggestName(at, "Assume", statement.range);
    auto first = static_cast<Point>(graph.points.size());
    addCondition(statement, "Assume", follow(at, Edge::Gate), next, std::nullopt);
    if (statement.children.size() == 1)
      return next;
    ControlEdge retest = work(statement.child(1), {next, true});
    for (ControlPoint &point : llvm::drop_begin(graph.points, first))
      if (!point.retest)
        point.retest = retest;
    return next;
  }

  /// Lowers an `assume` that is retried until its condition holds. An `idle` before it also applies to the pause between attempts.
  Point lowerRounds(const ir::Stmt &statement, Point at) {
    Point next = restPoint(), pause = restPoint();
    for (Point point : {at, pause})
      suggestName(point, "Assume", statement.range);
    branch(statement.test(), lower(statement.children[1], follow(at, Edge::Gate)), Outcome{next, true},
           Outcome{pause, true, at});
    link(lower(statement.children[2], pause), Edge::Pass, at);
    useMark();
    return next;
  }

  static bool staysWithinStep(const ir::Stmt &statement) {
    if (statement.isAtomic() || statement.kind == Kind::Test)
      return statement.isAtomic() || statement.children.empty();
    return !llvm::is_contained({Kind::Access, Kind::Body, Kind::All, Kind::Any}, statement.kind) &&
           llvm::all_of(llvm::make_pointee_range(statement.children), staysWithinStep);
  }

  /// Lowers a statement as one atomic action, whose branches are merged into conditional terms. With separate edges, each `if` would double the number of paths.
  Point lowerAsOneAction(const ir::StmtRef &statement, Point at) {
    const ir::Stmt &action = *graph.actions.emplace_back(ir::atomic({}, {statement}));
    Point next = newPoint();
    graph.points[at].edges.push_back(work(action, {next, false}));
    return next;
  }

  Point lowerIf(const ir::Stmt &statement, Point at) {
    Point then = pointAfterWork(), otherwise = pointAfterWork();
    addCondition(statement, "If", at, then, otherwise);
    then = lower(statement.thenBranch(), then);
    otherwise = lower(statement.elseBranch(), otherwise);
    return link(then, Edge::Pass, follow(otherwise, Edge::Pass));
  }

  Point lowerSelect(const ir::Stmt &statement, Point at) {
    suggestName(at, "Select", statement.range);
    Point after = newPoint();
    for (bool wasMarked = isMarked; const ir::StmtRef &branch : statement.children) {
      isMarked = wasMarked;
      link(lower(branch, follow(at, Edge::Choice)), Edge::Pass, after);
    }
    if (statement.kind == Kind::Confined)
      confineFrom(after + 1);
    useMark();
    return after;
  }

  Point lowerLoop(const ir::Stmt &statement, Point head) {
    Point after = restPoint(), next = newPoint(), body = head;
    bool testsFirst = statement.kind == Kind::While, isEndless = statement.test().isDecided(true);
    if (testsFirst && !isEndless) {
      body = restPoint();
      addCondition(statement, "While", head, body, after);
    }
    {
      llvm::SaveAndRestore outerBreak(breakTo, after), outerContinue(continueTo, next);
      link(lower(statement.loopBody(), body), Edge::Pass, next);
    }
    next = lower(statement.loopStep(), next);
    if (testsFirst || isEndless)
      link(next, Edge::Pass, head);
    else if (statement.test().isDecided(false))
      link(next, Edge::Pass, after);
    else
      addCondition(statement, "While", next, head, after);
    graph.restPoints.push_back(head);
    return after;
  }

  /// Lowers the loop that evaluates a quantifier within an expression. It has no jumps, and a step ends in it only at a shared access, call or communication.
  Point lowerLoopOfExpression(const ir::Stmt &statement, Point at) {
    Point head = follow(at, Edge::Pass), body = newPoint(), after = newPoint();
    addCondition(statement, "If", head, body, after);
    link(lower(statement.loopStep(), lower(statement.loopBody(), follow(body, Edge::Round))), Edge::Repeat, head);
    return after;
  }

  //===--------------------------------------------------------------------===//
  // Locks
  //===--------------------------------------------------------------------===//

  /// Returns true if a statement contains a jump of this kind that leaves the statement.
  static bool isLeftBy(const ir::Stmt &statement, Kind jump) {
    if (statement.kind == Kind::Body || (statement.isLoop() && jump != Kind::Return) ||
        (statement.kind == Kind::Breakable && jump == Kind::Break))
      return false;
    return statement.kind == jump ||
           llvm::any_of(statement.children, [&](const ir::StmtRef &child) { return isLeftBy(*child, jump); });
  }

  /// Returns the target for a jump out of a locked block: code that releases the lock and then continues at `target`.
  Point detour(const ir::Stmt &locked, Kind jump, Point target) {
    if (!isLeftBy(*locked.lockedBody(), jump))
      return target;
    Point start = restPoint(), released = lower(locked.release(), start);
    if (jump == Kind::Return && locked.children.size() > 2)
      lower(locked.children[2], released);
    else
      link(released, Edge::Pass, target);
    return start;
  }

  Point lowerLocked(const ir::Stmt &locked, Point at) {
    llvm::SaveAndRestore outerBreak(breakTo, detour(locked, Kind::Break, breakTo));
    llvm::SaveAndRestore outerContinue(continueTo, detour(locked, Kind::Continue, continueTo));
    llvm::SaveAndRestore outerReturn(returnTo, detour(locked, Kind::Return, returnTo));
    llvm::SaveAndRestore outerUse(returnsIntoExpression, false);
    return lower(locked.release(), lower(locked.lockedBody(), at));
  }

  //===--------------------------------------------------------------------===//
  // Calls
  //===--------------------------------------------------------------------===//

  /// Returns true if a path without Work edges leads from one point to another.
  bool passesFreely(Point from, Point to) const {
    llvm::SmallSetVector<Point, 8> reached;
    reached.insert(from);
    for (size_t i = 0; i < reached.size(); ++i)
      for (const ControlEdge &edge : graph.points[reached[i]].edges)
        if (edge.kind != Edge::Work)
          reached.insert(edge.to);
    return reached.contains(to);
  }

  /// Lowers the evaluation of a call's arguments so that it belongs to the next step, even if inlining left no code for them and the function has no step.
  Point lowerArguments(const ir::Stmt &statement, Point at) {
    Point end = lowerBlock(statement, follow(at, Edge::Pass));
    if (passesFreely(at, end))
      graph.points[at].edges.front().kind = Edge::Gate;
    return end;
  }

  Point lowerCall(const ir::Stmt &statement, Point at) {
    bool isInExpression = isInPrelude, wasMarked = isMarked;
    Point after = isInExpression ? newPoint() : restPoint();
    {
      llvm::SaveAndRestore outerReturn(returnTo, after);
      llvm::SaveAndRestore outerValues(chosenValuesText, std::string());
      llvm::SaveAndRestore outerUse(returnsIntoExpression, isInExpression);
      llvm::SaveAndRestore covers(isCovered, isCovered || (isMarked && statement.inheritsIdle));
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
  std::string chosenValuesText;
  bool isAccepting;
  bool isUnfair = false;
  bool isInPrelude = false; ///< True inside a prelude: code that computes a later statement's operands, and never ends a step.
  bool returnsIntoExpression = false; ///< True if a `return` continues the caller's step.
  bool isConstantInit = false;        ///< True while lowering the constant initializer of a local variable.
  bool isMarked = false;              ///< True if an `idle` directly precedes the current statement.
  bool isCovered = false; ///< True inside a call or an automaton's action to which an `idle` mark applies.
};

} // namespace

/// Returns true if the graph satisfies its invariants. Otherwise prints the violation and the graph to standard error.
[[maybe_unused]] static bool isValid(const ControlGraph &graph) {
  std::string fault = findFault(graph);
  if (!fault.empty())
    llvm::errs() << fault << '\n' << print(graph);
  return fault.empty();
}

ControlGraph tenon::controlGraphOf(const ComponentModel &component) {
  ControlGraph graph = BodyLowering(component).run();
  assert(!hasExpensiveChecks() || isValid(graph));
  return graph;
}
