//===- BodyLowering.cpp - Statements to an automaton ----------------------===//

#include "ComponentBuilder.h"

#include "tenon/Support/Portable.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace tenon;

namespace {

/// One pass over the statements. A statement begins at a point and says where control is after it, if it gets there.
class BodyLowering {
public:
  BodyLowering(const ComponentModel &source, const Model &model, TermContext &terms, std::optional<Diagnostic> &problem)
      : component(source), builder(source, model, terms, problem) {
    failure.labels = {LabelTable::Tau};
  }

  Program run() {
    if (component.isAutomaton)
      return runAutomaton();
    Point start = builder.newPoint();
    finish = builder.newPoint();
    builder.setEnd(finish);
    if (std::optional<Point> end = lower(*component.body, start))
      builder.pass(*end, finish);
    return builder.build(start);
  }

private:
  struct LoopTargets {
    Point breakTo, continueTo;
  };

  Program runAutomaton() {
    for (const ComponentState &state : component.states) {
      Point point = builder.newPoint();
      builder.suggestName(point, state.name == "STOP" ? "Stop" : state.isEnd ? "End" : state.name, state.range);
      builder.setAccepting(point, state.accepting);
      if (state.isEnd)
        builder.setEnd(point);
      if (state.isIdle)
        builder.setIdle(point);
    }
    for (Point point = 0; point < component.states.size(); ++point)
      for (const ComponentTransition &transition : component.states[point].transitions)
        if (Point to = transition.target == ErrorTarget ? ErrorPoint : transition.target;
            transition.action.kind == DataAction::Kind::Sequence)
          lowerSequence(*transition.action.body, point, to);
        else
          builder.addAction(point, transition.action, to);
    return builder.build(component.states.empty() ? ErrorPoint : 0);
  }

  /// The points between its steps are marked as the state that it leaves.
  void lowerSequence(const Statement &steps, Point from, Point to) {
    llvm::SaveAndRestore covers(isInIdleCall, component.states[from].isIdle);
    builder.setChoice(from);
    Point first = builder.newPoint();
    std::optional<Point> end = lower(steps, from);
    for (Point last = builder.newPoint(); first < last; ++first)
      builder.setAccepting(first, component.states[from].accepting);
    if (end && to == ErrorPoint)
      builder.addAction(*end, failure, to);
    else if (end)
      builder.pass(*end, to);
  }

  std::optional<Point> lower(const Statement &statement, Point at) {
    switch (statement.kind) {
    case Statement::Kind::Block:
      return statement.callee.empty() ? lowerBlock(statement, at) : enterCall(statement, at);
    case Statement::Kind::Action:
      return lowerAction(statement, at);
    case Statement::Kind::Assert:
      return lowerAssert(statement, at);
    case Statement::Kind::Accept:
      builder.setAccepting(at, true);
      return at;
    case Statement::Kind::Idle:
      builder.setIdle(at);
      return at;
    case Statement::Kind::If:
      return lowerIf(statement, at);
    case Statement::Kind::Loop:
      return lowerLoop(statement, at);
    case Statement::Kind::Select:
      return lowerSelect(statement, at);
    case Statement::Kind::Break:

    case Statement::Kind::Continue:
    case Statement::Kind::Return:
      return jump(at, exits().targetOf(statement.kind, at));
    case Statement::Kind::Call:
      return lowerCall(statement, at);
    case Statement::Kind::Assume:
      return lowerAssume(statement, at);
    case Statement::Kind::Test:
    case Statement::Kind::All:
    case Statement::Kind::Any:
    case Statement::Kind::Not:
      break;
    }
    llvm_unreachable("the parts of a condition are lowered by branch()");
  }

  ComponentBuilder::Exits exits() const {
    return {loop ? loop->breakTo : finish, loop ? loop->continueTo : finish, returnTo.value_or(finish)};
  }

  std::nullopt_t jump(Point from, Point to) {
    builder.pass(from, to);
    return std::nullopt;
  }

  std::optional<Point> lowerBlock(const Statement &statement, Point at) {
    for (const StatementRef &child : statement.children) {
      std::optional<Point> next = lower(*child, at);
      // What follows cannot be reached, but its locations are the program's all the same until it is cleaned.
      at = next ? *next : builder.newPoint();
      if (!next && child == statement.children.back())
        return std::nullopt;
    }
    return at;
  }

  std::optional<Point> lowerAction(const Statement &statement, Point at) {
    Point next = builder.newPoint();
    if (statement.action.kind == DataAction::Kind::Constraint)
      builder.suggestName(at, "Assume", statement.range);
    builder.suggestName(at, "", statement.range);
    mayWait(at);
    builder.addAction(at, statement.action, next, exits());
    return next;
  }

  std::optional<Point> lowerAssert(const Statement &statement, Point at) {
    Point next = builder.newPoint();
    builder.suggestName(at, "Assert", statement.range);
    builder.addTest(at, statement, false, next);
    builder.addTest(at, statement, true, ErrorPoint);
    return next;
  }

  /// Adds the steps that test a condition, and go on at `yes` or `no`. Without such a point, they wait instead, and
  /// `waits` gets the points at which they do.
  void branch(const Statement &test, Point at, std::optional<Point> yes, std::optional<Point> no,
              llvm::SmallVectorImpl<Point> &waits) {
    if (test.kind == Statement::Kind::Not)
      return branch(*test.children.front(), at, no, yes, waits);
    if (test.kind == Statement::Kind::All || test.kind == Statement::Kind::Any) {
      for (const StatementRef &part : llvm::ArrayRef(test.children).drop_back()) {
        Point next = builder.newPoint();
        bool needsAll = test.kind == Statement::Kind::All;
        branch(*part, std::exchange(at, next), needsAll ? next : yes, needsAll ? no : next, waits);
      }
      return branch(*test.children.back(), at, yes, no, waits);
    }
    if (std::optional<Point> end = test.before ? lower(*test.before, at) : at)
      at = *end;
    else
      return;
    mayWait(at);
    builder.suggestName(at, "If", test.range);
    if (yes)
      builder.addTest(at, test, false, *yes);
    if (no)
      builder.addTest(at, test, true, *no);
    if (!yes || !no)
      waits.push_back(at);
  }

  llvm::SmallVector<Point> addCondition(const Statement &statement, llvm::StringRef name, Point at, Point yes,
                                        std::optional<Point> no) {
    llvm::SaveAndRestore covers(isInIdleCall, isInIdleCall || (statement.test && builder.isIdle(at)));
    builder.suggestName(at, name, statement.range);
    llvm::SmallVector<Point> waits;
    branch(statement.test ? *statement.test : statement, at, yes, no, waits);
    return waits;
  }

  std::optional<Point> lowerAssume(const Statement &statement, Point at) {
    Point next = builder.newPoint();
    for (Point waiting : addCondition(statement, "Assume", at, next, std::nullopt))
      if (waiting != at && !statement.children.empty())
        builder.addAction(waiting, statement.children.front()->action, next);
    return next;
  }

  std::optional<Point> lowerIf(const Statement &statement, Point at) {
    Point then = builder.newPoint(), otherwise = builder.newPoint();
    addCondition(statement, "If", at, then, otherwise);
    std::optional<Point> ends[] = {lower(*statement.children[0], then), otherwise};
    if (statement.children.size() > 1)
      ends[1] = lower(*statement.children[1], otherwise);
    return join(ends);
  }

  std::optional<Point> join(llvm::ArrayRef<std::optional<Point>> ends) {
    std::optional<Point> joined;
    for (std::optional<Point> end : ends) {
      if (!end)
        continue;
      if (!joined)
        joined = builder.newPoint();
      builder.pass(*end, *joined);
    }
    return joined;
  }

  std::optional<Point> lowerSelect(const Statement &statement, Point at) {
    builder.suggestName(at, "Select", statement.range);
    builder.setChoice(at);
    std::vector<std::optional<Point>> ends;
    for (const StatementRef &branch : statement.children)
      ends.push_back(lower(*branch, at));
    return join(ends);
  }

  std::optional<Point> lowerLoop(const Statement &statement, Point at) {
    // Control comes back to the head: where other things can be done first, the head is a point of its own.
    Point head = at;
    if (builder.isOccupied(at)) {
      head = builder.newPoint();
      builder.pass(at, head);
    }
    Point after = builder.newPoint();
    // Where control is after the body: at the step, or else at the test, which is the head of a `while`.
    bool testsAtHead = statement.testFirst || !statement.condition;
    Point next = statement.hasStep || !testsAtHead ? builder.newPoint() : head;
    Point body = head;
    if (statement.testFirst && statement.condition) {
      body = builder.newPoint();
      addCondition(statement, "While", head, body, after);
    }
    {
      ScopeExit restore([this, outer = loop] { loop = outer; });
      loop = LoopTargets{after, next};
      if (std::optional<Point> end = lower(*statement.children[0], body))
        builder.pass(*end, next);
    }
    if (statement.hasStep)
      if (std::optional<Point> end = lower(*statement.children[1], next))
        builder.pass(*end, head);
    if (!testsAtHead)
      addCondition(statement, "While", next, head, after);
    return after;
  }

  void mayWait(Point at) {
    if (isInIdleCall)
      builder.setIdle(at);
  }

  std::optional<Point> enterCall(const Statement &block, Point at) {
    llvm::ArrayRef<StatementRef> arguments = llvm::ArrayRef(block.children).drop_back();
    bool isIdle = block.children.front()->kind == Statement::Kind::Idle;
    llvm::SaveAndRestore covers(isInIdleCall, isInIdleCall || isIdle);
    arguments = arguments.drop_front(isIdle);
    return lowerCall(*block.children.back(), arguments.empty() ? at : builder.passArguments(at, arguments));
  }

  std::optional<Point> lowerCall(const Statement &statement, Point at) {
    ScopeExit restore([this, outer = returnTo, outerLoop = loop] {
      returnTo = outer;
      loop = outerLoop;
    });
    Point after = builder.newPoint();
    returnTo = after;
    loop = std::nullopt;
    if (std::optional<Point> end = lower(*statement.children[0], at))
      builder.pass(*end, after);
    return after;
  }

  const ComponentModel &component;
  ComponentBuilder builder;
  Point finish = 0;
  DataAction failure; ///< The step from the end of a sequence to ERROR.
  std::optional<LoopTargets> loop;
  std::optional<Point> returnTo;
  bool isInIdleCall = false;
};

} // namespace

Program tenon::lowerBody(const ComponentModel &component, const Model &model, TermContext &terms,
                         std::optional<Diagnostic> &problem) {
  return BodyLowering(component, model, terms, problem).run();
}
