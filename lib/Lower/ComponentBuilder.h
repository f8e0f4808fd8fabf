//===- ComponentBuilder.h - Control flow to locations -----------*- C++ -*-===//
//
// What both forms of components are made with: transitions between points of control. Points through which control
// passes without a step become one location, so that a C-like body has no silent steps.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_COMPONENTBUILDER_H
#define TENON_LIB_LOWER_COMPONENTBUILDER_H

#include "AtomicSteps.h"

#include "tenon/Sema/Model.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// A point of control, before points are merged.
using Point = uint32_t;
constexpr Point ErrorPoint = ErrorLocation;

class ComponentBuilder {
public:
  ComponentBuilder(const ComponentModel &source, const Model &model, TermContext &context,
                   std::optional<Diagnostic> &problem);

  Point newPoint();
  /// What the location is called, unless it has a name already.
  void suggestName(Point point, llvm::StringRef name, llvm::SMRange range);
  void setAccepting(Point point, bool accepting) { points[leaderOf(point)].accepting = accepting; }
  void setIdle(Point point) { points[leaderOf(point)].idle = true; }
  bool isIdle(Point point) const { return points[leaderOf(point)].idle; }
  void setEnd(Point point) { points[leaderOf(point)].end = true; }
  /// More than one branch begins here: control never comes back to a point that is merged with this one.
  void setChoice(Point point) { points[leaderOf(point)].isChoice = true; }
  /// Whether what is done from here would also be done wherever control joins later.
  bool isOccupied(Point point) const;

  /// Where an `atomic` block goes by `break`, `continue` and `return`.
  struct Exits {
    Point breakTo, continueTo, returnTo;
    /// `next` is where the block goes at its end.
    Point targetOf(Statement::Kind exit, Point next) const;
  };
  /// Adds what an action does; a set of labels is several transitions.
  void addAction(Point from, const DataAction &action, Point to, Exits exits = {});
  /// Adds the condition of the statement, or its negation, as a constraint.
  void addTest(Point from, const Statement &statement, bool negated, Point to);
  /// Control at `from` goes on at `to` without a step.
  void pass(Point from, Point to);
  /// Returns a point at which control goes on without a step. The assignments become part of the next step from there.
  Point passArguments(Point from, llvm::ArrayRef<StatementRef> assignments);

  /// The program that begins at `initial`. Points that nothing leads to are locations too.
  Program build(Point initial);

private:
  /// A step as the source has it, which is lowered again if arguments are passed on the way to it.
  struct SourceStep {
    const DataAction *action = nullptr;
    Point to = 0;
    Exits exits = {};
    const Statement *test = nullptr;
    bool negated = false;
  };
  struct Arguments {
    llvm::ArrayRef<StatementRef> assignments;
    Point to = 0;
  };
  struct PointData {
    std::string name;
    llvm::SMRange range;
    bool accepting = true, end = false, idle = false;
    bool hasTransitions = false, isChoice = false;
    bool diverges = false;          ///< Control can go round here for ever without a step.
    Point mergedInto = ErrorPoint;  ///< Another point, or none.
    std::vector<Point> continuesAt; ///< Control here can also do what it can do there.
    std::vector<SourceStep> steps;
    std::vector<Arguments> calls;
  };

  Point leaderOf(Point point) const;
  void add(Point from, ProgramAction action, Point to, llvm::SMRange range, std::string text = {});
  void addRead(Point from, const DataAction &action, Point to);
  void addWrite(Point from, const DataAction &action, Point to);
  void addAssignment(Point from, const DataAction &action, Point to);
  DefinedTerm indexOf(const DataTarget &target);
  ProgramTransition transitionOf(Point from, const AtomicStep &step, const DataAction &source, Point to) const;
  std::vector<AtomicStep> stepsOf(const DataAction &action, const DataExpr *test = nullptr, bool outcome = true);
  void addFirstSteps(Point from, const Arguments &call, std::vector<StatementRef> passed,
                     llvm::DenseSet<const Arguments *> &entered);
  void addAfterArguments(Point from, std::vector<StatementRef> passed, const SourceStep &source);
  void addEverywhere();
  void setDefined(ProgramAction &action, llvm::ArrayRef<Term> conditions);
  /// Leaders of the points whose transitions are those of `point`: its own and those where it continues.
  std::vector<Point> closureOf(Point point) const;
  size_t firstStep(Point point, llvm::ArrayRef<std::vector<uint32_t>> transitionsOf) const;
  void buildLocation(Point point, llvm::ArrayRef<std::vector<uint32_t>> transitionsOf,
                     const llvm::DenseMap<Point, Location> &locationOf);
  void nameLocations();

  const ComponentModel &component;
  const Model &model;
  TermContext &terms;
  Program program;
  DataTerms expressions;
  std::vector<ProgramVariable> withTemporaries;
  std::optional<Diagnostic> &problem;
  std::vector<PointData> points;
  std::vector<ProgramTransition> transitions; ///< Between points.
};

/// The program of a component, in either form.
Program lowerBody(const ComponentModel &component, const Model &model, TermContext &terms,
                  std::optional<Diagnostic> &problem);

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTBUILDER_H
