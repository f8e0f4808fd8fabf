//===- ComponentBuilder.cpp -----------------------------------------------===//

#include "ComponentBuilder.h"

#include "tenon/Lower/StateNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace tenon;

static Program declare(const ComponentModel &component, const Model &model, TermContext &terms) {
  Program program;
  program.name = component.name;
  program.isBuffer = component.isBuffer;
  program.isShared = component.isShared;
  program.isLibrary = !component.isBuffer && !component.isShared && model.library.contains(component.declaredName);
  for (const VariableModel &declared : llvm::concat<const VariableModel>(component.variables, component.shared)) {
    ProgramVariable variable = variableOf(declared.name, declared.type);
    variable.range = declared.range;
    variable.isScratch = declared.isScratch;
    variable.isShared = component.isShared || program.variables.size() >= component.variables.size();
    if (declared.initial)
      variable.initial = constantOf(terms, {variable.sort, *declared.initial});
    program.variables.push_back(std::move(variable));
  }
  program.events = component.alphabet;
  for (llvm::ArrayRef<uint32_t> channels : {llvm::ArrayRef(component.reads), llvm::ArrayRef(component.writes)})
    for (uint32_t channel : channels)
      program.channels.push_back(model.channels[channel].label);
  llvm::sort(program.channels);
  program.channels.erase(llvm::unique(program.channels), program.channels.end());
  return program;
}

ComponentBuilder::ComponentBuilder(const ComponentModel &source, const Model &theModel, TermContext &context,
                                   std::optional<Diagnostic> &problem)
    : component(source), model(theModel), terms(context), program(declare(source, theModel, context)),
      expressions(context, program.variables, [](const VariableRef &variable) { return variable.variable; }),
      withTemporaries(program.variables), problem(problem) {
  for (const VariableModel &temporary : source.temporaries)
    withTemporaries.push_back(variableOf(temporary.name, temporary.type));
}

//===----------------------------------------------------------------------===//
// Points
//===----------------------------------------------------------------------===//

Point ComponentBuilder::newPoint() {
  points.emplace_back().accepting = !component.hasAccept;
  return static_cast<Point>(points.size() - 1);
}

Point ComponentBuilder::leaderOf(Point point) const {
  while (points[point].mergedInto != ErrorPoint)
    point = points[point].mergedInto;
  return point;
}

void ComponentBuilder::suggestName(Point point, llvm::StringRef name, llvm::SMRange range) {
  PointData &data = points[leaderOf(point)];
  if (data.name.empty())
    data.name = name.str();
  if (!data.range.isValid())
    data.range = range;
}

bool ComponentBuilder::isOccupied(Point point) const {
  const PointData &data = points[leaderOf(point)];
  return data.hasTransitions || data.isChoice || (component.hasAccept && data.accepting);
}

void ComponentBuilder::pass(Point from, Point to) {
  from = leaderOf(from);
  to = leaderOf(to);
  if (from != to && !isOccupied(from))
    points[to].idle |= points[from].idle;
  if (from == to)
    points[from].diverges = true;
  else if (isOccupied(from) || !points[from].continuesAt.empty())
    points[from].continuesAt.push_back(to);
  else
    points[from].mergedInto = to;
}

std::vector<Point> ComponentBuilder::closureOf(Point point) const {
  std::vector<Point> closure{leaderOf(point)};
  llvm::SmallDenseSet<Point, 8> seen{closure.front()};
  for (size_t next = 0; next < closure.size(); ++next)
    for (Point other : points[closure[next]].continuesAt)
      if (seen.insert(leaderOf(other)).second)
        closure.push_back(leaderOf(other));
  return closure;
}

//===----------------------------------------------------------------------===//
// Actions
//===----------------------------------------------------------------------===//

void ComponentBuilder::add(Point from, ProgramAction action, Point to, llvm::SMRange range, std::string text) {
  from = leaderOf(from);
  points[from].hasTransitions = true;
  transitions.push_back({from, action, to, range, std::move(text)});
}

void ComponentBuilder::setDefined(ProgramAction &action, llvm::ArrayRef<Term> conditions) {
  Term defined = terms.andOf(conditions);
  action.defined = defined == terms.boolean(true) ? nullptr : defined;
}

/// It is defined where it is inside. The value is null for a whole variable.
DefinedTerm ComponentBuilder::indexOf(const DataTarget &target) {
  if (!target.index)
    return {nullptr, terms.boolean(true)};
  DefinedTerm index = expressions.lower(*target.index);
  return {index.value,
          terms.andOf({index.defined, expressions.isInside(index.value, program.variables[target.variable].sort)})};
}

void ComponentBuilder::addRead(Point from, const DataAction &source, Point to) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm index = indexOf(source.target);
  ProgramAction action = ProgramAction::read(terms, channel.label, variableOf({}, channel.type), program.variables,
                                             source.target.variable, index.value);
  setDefined(action, index.defined);
  add(from, action, to, source.range, sourceText(source.target.range));
}

void ComponentBuilder::addWrite(Point from, const DataAction &source, Point to) {
  const ChannelModel &channel = model.channels[source.channel];
  DefinedTerm value = expressions.lower(*source.value);
  ProgramAction action = ProgramAction::write(channel.label, value.value);
  ProgramVariable type = variableOf({}, channel.type);
  Term fits = withinRange(terms, type, value.value);
  setDefined(action, {value.defined, fits});
  if (type.low)
    action.causes.all.push_back({FailureCauses::Kind::OutOfRange, terms.andOf({value.defined, terms.notOf(fits)}),
                                 source.range, value.value, *type.low, *type.high});
  add(from, action, to, source.range, sourceText(source.value->range));
}

/// `x = e` is `x := e`; `x += e`, `x++` and what calls assign print as the assignments they stand for.
static std::string assignmentText(const DataAction &action) {
  std::string source = sourceText(action.range), target = sourceText(action.target.range);
  llvm::StringRef rest(source);
  if (rest.contains(":="))
    return source;
  if (target.empty() || !rest.consume_front(target))
    return {};
  rest = rest.ltrim();
  if (!rest.consume_front("=") || rest.starts_with("="))
    return {};
  return target + " := " + rest.trim(" ;").str();
}

void ComponentBuilder::addAssignment(Point from, const DataAction &source, Point to) {
  DefinedTerm value = expressions.lower(*source.value), index = indexOf(source.target);
  ProgramAction action = ProgramAction::assignment(source.target.variable, value.value, index.value);
  setDefined(action, {value.defined, index.defined});
  add(from, action, to, source.range, assignmentText(source));
}

std::vector<AtomicStep> ComponentBuilder::stepsOf(const DataAction &action, const DataExpr *test, bool outcome) {
  return atomicSteps(action, test, outcome, model, component, withTemporaries, terms, problem);
}

ProgramTransition ComponentBuilder::transitionOf(Point from, const AtomicStep &step, const DataAction &source,
                                                 Point to) const {
  if (const DataAction *own = step.communication)
    return {from,       step.action, to, source.range, sourceText(own->value ? own->value->range : own->target.range),
            own->remark};
  return {from, step.action, to, source.range, quoteOf(source.range)};
}

Point ComponentBuilder::Exits::targetOf(Statement::Kind exit, Point next) const {
  return exit == Statement::Kind::Return     ? returnTo
         : exit == Statement::Kind::Break    ? breakTo
         : exit == Statement::Kind::Continue ? continueTo
                                             : next;
}

void ComponentBuilder::addAction(Point from, const DataAction &source, Point to, Exits exits) {
  points[leaderOf(from)].steps.push_back({&source, to, exits});
  bool communicates = source.kind == DataAction::Kind::Read || source.kind == DataAction::Kind::Write;
  if (source.body || !source.target.parts.empty() || (communicates && model.channels[source.channel].message)) {
    points[leaderOf(from)].hasTransitions = true;
    for (const AtomicStep &step : stepsOf(source))
      transitions.push_back(transitionOf(from, step, source, exits.targetOf(step.exit, to)));
    return;
  }
  ProgramAction action;
  switch (source.kind) {
  case DataAction::Kind::Label:
    for (LabelId label : source.labels) {
      action.label = label;
      add(from, action, to, source.range);
    }
    return;
  case DataAction::Kind::Read:
    return addRead(from, source, to);
  case DataAction::Kind::Write:
    return addWrite(from, source, to);
  case DataAction::Kind::Assign:
    return addAssignment(from, source, to);
  case DataAction::Kind::Constraint:
    break;
  case DataAction::Kind::Call:
  case DataAction::Kind::Reply:
  case DataAction::Kind::Atomic:
  case DataAction::Kind::Sequence:
    llvm_unreachable("these have bodies, or are within them");
  }
  DefinedTerm condition = expressions.lower(*source.value);
  action = ProgramAction::constraint(condition.value);
  setDefined(action, condition.defined);
  add(from, action, to, source.range, source.isElse ? "else" : sourceText(source.value->range));
}

/// The negation of a condition in the source's words.
static std::string negatedText(const DataExpr &condition) {
  llvm::StringRef negated = condition.op == DataOp::Less           ? " >= "
                            : condition.op == DataOp::LessEqual    ? " > "
                            : condition.op == DataOp::Greater      ? " <= "
                            : condition.op == DataOp::GreaterEqual ? " < "
                            : condition.op == DataOp::Equal        ? " != "
                            : condition.op == DataOp::NotEqual     ? " == "
                                                                   : "";
  auto textOf = [](const DataExpr &e) { return sourceText(e.range); };
  if (!negated.empty()) {
    std::string left = textOf(condition.operand(0)), right = textOf(condition.operand(1));
    return left.empty() || right.empty() ? std::string() : left + negated.str() + right;
  }
  bool isAtom = condition.op == DataOp::Variable || condition.op == DataOp::Element;
  if (condition.op == DataOp::Not)
    return textOf(condition.operand(0));
  std::string text = textOf(condition);
  return text.empty() ? text : isAtom ? "!" + text : "!(" + text + ")";
}

static std::string testText(const DataExpr &condition, bool negated) {
  return "[" + (negated ? negatedText(condition) : sourceText(condition.range)) + "]";
}

/// The negated test of an `assert` is the step by which it fails.
static void noteAssertion(ProgramAction &action, const Statement *test, bool negated, TermContext &terms) {
  if (test && negated && test->kind == Statement::Kind::Assert)
    action.causes.all.emplace_back(causeOf(*test)).condition = action.defined ? action.defined : terms.boolean(true);
}

void ComponentBuilder::addTest(Point from, const Statement &statement, bool negated, Point to) {
  points[leaderOf(from)].steps.push_back({&statement.action, to, {}, &statement, negated});
  const DataExpr &condition = *statement.condition;
  if (statement.action.body) {
    points[leaderOf(from)].hasTransitions = true;
    for (const AtomicStep &step : stepsOf(statement.action, &condition, !negated)) {
      transitions.push_back(transitionOf(from, step, statement.action, to));
      if (!step.communication)
        transitions.back().text = testText(condition, negated);
    }
    return;
  }
  DefinedTerm lowered = expressions.lower(condition);
  ProgramAction action = ProgramAction::constraint(negated ? terms.notOf(lowered.value) : lowered.value);
  setDefined(action, lowered.defined);
  noteAssertion(action, &statement, negated, terms);
  add(from, action, to, statement.range, negated ? negatedText(condition) : sourceText(condition.range));
}

//===----------------------------------------------------------------------===//
// Arguments
//===----------------------------------------------------------------------===//

Point ComponentBuilder::passArguments(Point from, llvm::ArrayRef<StatementRef> assignments) {
  Point to = newPoint();
  PointData &data = points[leaderOf(from)];
  data.hasTransitions = true;
  data.calls.push_back({assignments, to});
  return to;
}

static DataAction asOneStep(std::vector<StatementRef> statements, llvm::SMRange range) {
  auto block = std::make_shared<Statement>();
  block->children = std::move(statements);
  DataAction action;
  action.kind = DataAction::Kind::Atomic;
  action.range = range;
  action.body = std::move(block);
  return action;
}

void ComponentBuilder::addAfterArguments(Point from, std::vector<StatementRef> passed, const SourceStep &source) {
  const DataExpr *condition = source.test ? source.test->condition.get() : nullptr;
  bool onlyTests = condition && !source.action->body;
  if (!onlyTests) {
    auto statement = std::make_shared<Statement>();
    statement->kind = Statement::Kind::Action;
    statement->action = *source.action;
    passed.push_back(std::move(statement));
  }
  DataAction whole = asOneStep(std::move(passed), onlyTests ? source.test->range : source.action->range);
  for (const AtomicStep &step : stepsOf(whole, condition, !source.negated)) {
    transitions.push_back(transitionOf(from, step, whole, source.exits.targetOf(step.exit, source.to)));
    noteAssertion(transitions.back().action, source.test, source.negated, terms);
    if (condition && !step.communication)
      transitions.back().text = testText(*condition, source.negated);
  }
}

/// Gives `from` the steps and marks with which a call begins. `passed` has the arguments of the calls on the way to it.
void ComponentBuilder::addFirstSteps(Point from, const Arguments &call, std::vector<StatementRef> passed,
                                     llvm::DenseSet<const Arguments *> &entered) {
  llvm::append_range(passed, call.assignments);
  // A bad argument is an ERROR even if the first step has to wait.
  DataAction passing = asOneStep(passed, call.assignments.front()->range);
  for (AtomicStep &step : stepsOf(passing))
    if (step.action.defined) {
      step.action.guard = terms.boolean(false);
      transitions.push_back(transitionOf(from, step, passing, from));
    }
  for (Point part : closureOf(call.to)) {
    const PointData &data = points[part];
    suggestName(from, data.name, data.range);
    points[from].idle |= data.idle;
    points[from].accepting |= data.accepting;
    points[from].diverges |= data.diverges;
    if (data.end)
      points[from].continuesAt.push_back(part);
    for (const SourceStep &step : data.steps)
      addAfterArguments(from, passed, step);
    for (const Arguments &next : data.calls)
      if (entered.insert(&next).second)
        addFirstSteps(from, next, passed, entered);
      else
        points[from].diverges = true;
  }
}

//===----------------------------------------------------------------------===//
// Locations
//===----------------------------------------------------------------------===//

Program ComponentBuilder::build(Point initial) {
  for (Point point = 0; point < points.size(); ++point)
    for (const Arguments &call : points[point].calls) {
      llvm::DenseSet<const Arguments *> entered{&call};
      addFirstSteps(point, call, {}, entered);
    }
  std::vector<std::vector<uint32_t>> transitionsOf(points.size());
  for (uint32_t i = 0; i < transitions.size(); ++i)
    transitionsOf[leaderOf(transitions[i].from)].push_back(i);
  std::vector<Point> leaders;
  for (Point point = 0; point < points.size(); ++point)
    if (leaderOf(point) == point)
      leaders.push_back(point);
  if (!component.isAutomaton) // As the source is read.
    llvm::stable_sort(leaders,
                      [&](Point a, Point b) { return firstStep(a, transitionsOf) < firstStep(b, transitionsOf); });
  llvm::DenseMap<Point, Location> locationOf;
  for (Point point : leaders)
    locationOf[point] = static_cast<Location>(locationOf.size());
  for (Point point : leaders)
    buildLocation(point, transitionsOf, locationOf);
  program.initial = initial == ErrorPoint ? ErrorLocation : locationOf.lookup(leaderOf(initial));
  if (component.crash || !component.operations.empty())
    addEverywhere();
  nameLocations();
  return std::move(program);
}

/// Operations are offered between any two steps and after the last. A crash can come instead of any step.
void ComponentBuilder::addEverywhere() {
  std::vector<ProgramTransition> offers, added;
  for (const DataAction &operation : component.operations)
    for (const AtomicStep &step : stepsOf(operation))
      offers.push_back(transitionOf(0, step, operation, 0));
  auto crashed = static_cast<Location>(program.locations.size());
  for (Location at = 0; at < crashed; ++at) {
    ProgramLocation &location = program.locations[at];
    if (location.end && !component.operations.empty())
      location = {"Idle", location.accepting, /*end=*/false, location.range, /*idle=*/true};
    for (ProgramTransition offer : offers) {
      offer.from = offer.to = at;
      added.push_back(std::move(offer));
    }
    if (component.crash && !(offers.empty() && program.from(at).empty()))
      added.emplace_back(ProgramTransition{at, {}, crashed, component.crash->range, {}}).action.label =
          component.crash->labels.front();
  }
  if (component.crash)
    program.locations.push_back({"End", !component.hasAccept, /*end=*/true, component.crash->range});
  llvm::append_range(program.transitions, added);
  llvm::stable_sort(program.transitions,
                    [](const ProgramTransition &a, const ProgramTransition &b) { return a.from < b.from; });
}

/// The least number of a transition that can be done at the point.
size_t ComponentBuilder::firstStep(Point point, llvm::ArrayRef<std::vector<uint32_t>> transitionsOf) const {
  size_t first = transitions.size();
  for (Point part : closureOf(point))
    if (!transitionsOf[part].empty())
      first = std::min<size_t>(first, transitionsOf[part].front());
  return first;
}

void ComponentBuilder::buildLocation(Point point, llvm::ArrayRef<std::vector<uint32_t>> transitionsOf,
                                     const llvm::DenseMap<Point, Location> &locationOf) {
  const PointData &data = points[point];
  Location from = locationOf.lookup(point);
  std::vector<Point> closure = closureOf(point);
  std::vector<uint32_t> own;
  for (Point part : closure)
    own.insert(own.end(), transitionsOf[part].begin(), transitionsOf[part].end());
  llvm::sort(own);
  for (uint32_t i : own) {
    ProgramTransition transition = transitions[i];
    transition.from = from;
    if (transition.to != ErrorPoint)
      transition.to = locationOf.lookup(leaderOf(transition.to));
    program.transitions.push_back(std::move(transition));
  }
  ProgramLocation location{data.name, false, false, data.range};
  for (Point part : closure) {
    location.accepting |= points[part].accepting;
    location.idle |= points[part].idle;
  }
  auto isOnlyFailure = [&](const ProgramAction &action) {
    return action.defined && action.guard == terms.boolean(false);
  };
  auto ending = llvm::find_if(closure, [&](Point part) { return points[part].end; });
  if (ending != closure.end() && own.empty())
    location.end = true;
  else if (ending != closure.end())
    program.transitions.push_back({from, {}, locationOf.lookup(*ending), data.range, {}});
  else if (llvm::all_of(own, [&](uint32_t i) { return isOnlyFailure(transitions[i].action); }) &&
           llvm::any_of(closure, [&](Point part) { return points[part].diverges; }))
    program.transitions.push_back({from, {}, from, data.range, {}});
  program.locations.push_back(std::move(location));
}

/// What a location without a name of its own is called: after what it does.
static std::string nameAfter(llvm::ArrayRef<ProgramTransition> transitions, const Program &program,
                             const LabelTable &labels) {
  if (transitions.empty())
    return "Stop";
  const ProgramAction &action = transitions.front().action;
  std::string name;
  auto append = [&](llvm::StringRef word) {
    size_t start = name.size();
    for (char c : word)
      name += llvm::isAlnum(c) ? c : '_';
    name[start] = llvm::toUpper(name[start]);
  };
  switch (action.kind) {
  case ActionKind::Read:
  case ActionKind::Write:
    append(labels.text(action.label));
    break;
  case ActionKind::Event:
    append(action.label == LabelTable::Tau ? "Step" : labels.text(action.label));
    break;
  case ActionKind::Assign:
    append("Set");
    append(program.variables[action.stores.front().variable].name);
    break;
  case ActionKind::Constraint:
    append("Test");
    break;
  }
  return llvm::isAlpha(name[0]) ? name : "S" + name;
}

void ComponentBuilder::nameLocations() {
  llvm::StringSet<> used{"STOP", "END", "ERROR"};
  std::vector<bool> named;
  for (const ProgramLocation &location : program.locations)
    named.push_back(component.isAutomaton && !location.name.empty() && used.insert(location.name).second);
  for (Location i = 0; i < program.locations.size(); ++i) {
    ProgramLocation &location = program.locations[i];
    if (named[i])
      continue;
    std::string base = location.end ? "End" : component.isAutomaton ? "" : location.name;
    if (base.empty())
      base = nameAfter(program.from(i), program, *model.labels);
    std::string separator = llvm::isDigit(base.back()) ? "_" : "";
    location.name = base;
    for (unsigned number = 2; !used.insert(location.name).second; ++number)
      location.name = base + separator + std::to_string(number);
  }
}
