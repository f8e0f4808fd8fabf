//===- AtomicSteps.cpp - Statements as one step ---------------------------===//

#include "AtomicSteps.h"

#include "tenon/Core/Program/Clean.h"
#include "tenon/Core/Program/SharedMemory.h"

#include "llvm/Support/SaveAndRestore.h"

#include <map>

using namespace llvm;

namespace tenon {
namespace {

class AtomicRunner {
public:
  AtomicRunner(const Model &model, const ComponentModel &component, ArrayRef<ProgramVariable> variables,
               TermContext &terms, std::optional<Diagnostic> &problem)
      : model(model), ownVariables(static_cast<VariableId>(component.variables.size())),
        stateVariables(ownVariables + static_cast<VariableId>(component.shared.size())), variables(variables),
        terms(terms), problem(problem),
        expressions(terms, variables, [this](const VariableRef &variable) { return idOf(variable.variable); }) {}

  std::vector<AtomicStep> steps(ArrayRef<StepPath::Piece> pieces, bool withHalves) {
    makesHalves = withHalves;
    Ways ways(1);
    ways.front().now.failure = ways.front().before.failure = never;
    needsPartner = any_of(pieces, [](const StepPath::Piece &piece) { return meetsPartner(*piece.edge->action); });
    for (const StepPath::Piece &piece : pieces)
      for (Way &way : std::exchange(ways, {}))
        llvm::move(follow(piece, std::move(way)), std::back_inserter(ways));
    std::vector<AtomicStep> all;
    for (Way &way : ways)
      if (!problem)
        completeHalves(all.emplace_back(finished(way)).action);
    return all;
  }

private:
  using Kind = Statement::Kind;
  using Cause = FailureCauses::Cause;

  /// The conditions on one side of the communication.
  struct Phase {
    std::vector<Term> guard;
    Term failure = nullptr;
  };
  /// Ways with the same `choice` exclude each other by their guards, and agree up to their communication.
  struct Way {
    AtomicStep step;
    Phase before, now;
    std::map<VariableId, Term> values; ///< Of what has been assigned.
    unsigned choice = 0;
    bool surelyFails = false;
  };
  using Ways = std::vector<Way>;

  VariableId idOf(uint32_t number) {
    if (number < FirstShared || number >= FirstTemporary)
      return number < FirstShared ? number : stateVariables + number - FirstTemporary;
    return ownVariables + number - FirstShared;
  }
  Term simplified(Term term) const { return ranges.simplified(term); }
  Diagnostic &refuse(SMRange where, const Twine &message) {
    return problem.emplace(Diagnostic{Severity::Error, where, message.str(), {}});
  }

  //===--------------------------------------------------------------------===//
  // Values
  //===--------------------------------------------------------------------===//

  Term current(const Way &way, VariableId id) const {
    if (auto assigned = way.values.find(id); assigned != way.values.end())
      return assigned->second;
    return id < stateVariables ? terms.variable(id, variables[id].sort) : constantOf(terms, leastValue(variables[id]));
  }

  /// An element in terms of the variables' own elements, so that no engine has to build the arrays in between.
  Term elementOf(Term array, Term index) {
    if (Term known = elements.lookup({array, index}))
      return known;
    Term element = terms.select(array, index);
    if (element->op() == TermOp::Select) {
      Term rest = element->operand(0), at = element->operand(1);
      if (rest->op() == TermOp::Fill)
        element = rest->operand(0);
      else if (rest->op() == TermOp::Store)
        element =
            terms.ifThenElse(terms.equal(at, rest->operand(1)), rest->operand(2), elementOf(rest->operand(0), at));
      else if (rest->op() == TermOp::IfThenElse)
        element = terms.ifThenElse(rest->operand(0), elementOf(rest->operand(1), at), elementOf(rest->operand(2), at));
    }
    return elements[{array, index}] = element;
  }

  Term substituted(Term term, const Way &way, DenseMap<Term, Term> &done) {
    if (term->operands().empty())
      return isConstant(term) ? term : current(way, term->variable());
    if (Term known = done.lookup(term))
      return known;
    SmallVector<Term, 4> operands;
    for (Term operand : term->operands())
      operands.push_back(substituted(operand, way, done));
    // Sums are flat, so one that is added to itself would double in length each time.
    if (term->op() == TermOp::Add && operands.size() == 2 && operands[0] == operands[1])
      return done[term] = terms.multiply(terms.number(term->sort(), DynamicAPInt(2)), operands[0]);
    return done[term] = term->op() == TermOp::Select ? elementOf(operands[0], operands[1])
                                                     : terms.make(term->op(), operands, term->sort());
  }

  Term valueOf(const DataExpr &expression, Way &way) {
    DefinedTerm lowered = expressions.lower(expression);
    DenseMap<Term, Term> done;
    for (Cause cause : expressions.namedFailures(expression)) {
      cause.condition =
          terms.andOf({terms.andOf(way.now.guard), simplified(substituted(simplified(cause.condition), way, done))});
      cause.range = running;
      addCauses(way, cause);
    }
    check(way, substituted(simplified(lowered.defined), way, done));
    return substituted(simplified(lowered.value), way, done);
  }

  std::vector<Term> scalarsOf(Term value) {
    std::vector<Term> scalars;
    for (uint64_t i = 0; i < value->sort().length; ++i)
      scalars.push_back(elementOf(value, terms.integer(static_cast<int64_t>(i))));
    return scalars.empty() ? std::vector{value} : scalars;
  }

  std::vector<Term> scalarsOf(const DataExpr &expression, Way &way) {
    if (expression.op != DataOp::Aggregate)
      return scalarsOf(valueOf(expression, way));
    std::vector<Term> scalars;
    for (const DataExprRef &operand : expression.operands)
      scalars.push_back(valueOf(*operand, way));
    return scalars;
  }

  /// The way goes to ERROR unless the condition holds.
  void check(Way &way, Term condition, Cause cause = {}) {
    Term broken = terms.notOf(simplified(condition));
    if (broken == never)
      return;
    way.surelyFails |= isConstant(broken);
    cause.condition = terms.andOf({terms.andOf(way.now.guard), broken});
    cause.range = running;
    way.now.failure = terms.orOf({way.now.failure, cause.condition});
    addCauses(way, cause);
  }

  /// Ways are copied at each branch, so a step that can fail in very many places names only the first of them.
  static void addCauses(Way &way, ArrayRef<Cause> more) {
    constexpr size_t MaxCauses = 200;
    std::vector<Cause> &causes = way.step.action.causes.all;
    append_range(causes, more.take_front(MaxCauses - causes.size()));
  }

  void checkRange(Way &way, const ProgramVariable &type, Term scalar) {
    if (!type.low)
      return;
    // The other side of a call has seen to the signature.
    if (const ProgramAction &action = way.step.action;
        action.isOperation() && scalar->op() == TermOp::Variable && scalar->variable() >= FirstInput)
      if (const StepInput &input = action.inputs[scalar->variable() - FirstInput];
          input.low && !(*input.low < *type.low) && !(*type.high < *input.high))
        return;
    check(way, withinRange(terms, type, scalar, /*element=*/true),
          {FailureCauses::Kind::OutOfRange, nullptr, {}, scalar, *type.low, *type.high});
  }

  void assume(Way &way, Term condition) {
    condition = simplified(condition);
    // What does not depend on the message is tested before it, so that a partner does not fail in front of a closed
    // door.
    bool isEarly = way.step.action.communicates() && way.now.guard.empty() && way.now.failure == never &&
                   !mentionsInputs(condition);
    (isEarly ? way.before : way.now).guard.push_back(condition);
  }

  /// A way that has failed goes to ERROR only when its own partner is ready. So if a condition may decide which partner
  /// that is, the failures before it are taken from the way, and keepFailure() gives them back for one outcome.
  Term evaluateBranch(const DataExpr &condition, Way &way, Term &earlierFailure, bool mayPartPartners) {
    earlierFailure = mayPartPartners && !way.step.communication ? std::exchange(way.now.failure, never) : never;
    return simplified(valueOf(condition, way));
  }

  void keepFailure(Way &way, Term earlierFailure, Term outcome) {
    if (earlierFailure != never)
      way.now.failure = terms.orOf({terms.andOf({earlierFailure, outcome}), way.now.failure});
  }

  void require(Way &way, const DataExpr &condition, bool isNegated, bool isBranch) {
    Term earlierFailure = nullptr, value = evaluateBranch(condition, way, earlierFailure, isBranch);
    Term outcome = isNegated ? terms.notOf(value) : value;
    keepFailure(way, earlierFailure, outcome);
    assume(way, outcome);
  }

  /// All indices are computed before anything is stored, from the values `earlier` if there are any.
  void store(Way &way, const DataTarget &target, ArrayRef<Term> scalars,
             const std::map<VariableId, Term> *earlier = nullptr) {
    auto indexOf = [&](const DataExpr &index) {
      if (!earlier)
        return valueOf(index, way);
      SaveAndRestore then(way.values, *earlier);
      return valueOf(index, way);
    };
    SmallVector<std::pair<VariableId, Term>, 4> places;
    for (const DataTarget &part : target.parts.empty() ? ArrayRef(target) : ArrayRef(target.parts)) {
      VariableId id = idOf(part.variable);
      if (part.type.isArray()) {
        way.values[id] = terms.fill(scalars.front(), part.type.size);
        for (uint32_t i = 0; i < part.type.size; ++i)
          places.emplace_back(id, terms.integer(i));
      } else if (Term index = places.emplace_back(id, part.index ? indexOf(*part.index) : nullptr).second) {
        check(way, expressions.isInside(index, variables[id].sort));
      }
    }
    for (auto [place, scalar] : zip(places, scalars)) {
      auto [id, index] = place;
      Sort sort = index ? variables[id].sort.elementSort() : variables[id].sort;
      Term value = scalar->sort() == sort ? scalar : terms.make(TermOp::IntToReal, scalar, sort),
           old = current(way, id);
      checkRange(way, variables[id], value);
      way.values[id] = !index ? value : terms.select(old, index) == value ? old : terms.store(old, index, value);
    }
  }

  //===--------------------------------------------------------------------===//
  // Actions
  //===--------------------------------------------------------------------===//

  static bool meetsPartner(const DataAction &action) {
    using Action = DataAction::Kind;
    return action.body
               ? meetsPartner(*action.body)
               : !action.labels.empty() || is_contained({Action::Read, Action::Write, Action::Call}, action.kind);
  }

  static bool meetsPartner(const Statement &statement) {
    return meetsPartner(statement.action) ||
           any_of(statement.children, [](const StatementRef &child) { return meetsPartner(*child); });
  }

  bool isBuffered(const DataAction &action) const {
    return (action.kind == DataAction::Kind::Read || action.kind == DataAction::Kind::Write) &&
           model.channels[action.channel].buffer;
  }

  void suggestSharing(const DataAction &action) {
    if (isBuffered(action))
      problem->note("a step can use any number of buffers if they are declared `shared channel`");
  }

  /// Ends the first half. From here on, the shared variables have what the partners leave in them.
  void pause(Way &way) {
    ProgramAction &first = way.step.action.halves.emplace_back();
    first.isCompound = true;
    first.choices = way.step.action.choices;
    first.guard = terms.andOf(way.now.guard);
    first.defined = terms.notOf(way.now.failure);
    for (VariableId id = ownVariables; id < stateVariables; ++id) {
      if (Term value = current(way, id); value != terms.variable(id, value->sort()))
        first.stores.push_back({id, nullptr, value});
      way.values[id] = terms.variable(FirstResumed + id, variables[id].sort);
    }
  }

  void meet(Way &way, const DataAction &source, ActionKind kind, LabelId label) {
    if (way.step.communication) {
      refuse(source.range,
             "a `when` or `atomic` step can have only one communication, call or action on each way through it")
          .note(way.step.communication->range, way.step.communication->range.Start == source.range.Start
                                                   ? "it is done more than once"
                                                   : "the first is here");
      suggestSharing(isBuffered(source) ? source : *way.step.communication);
    }
    way.step.communication = &source;
    way.step.action.kind = kind;
    way.step.action.label = label;
    way.choice = ++choices;
    if (makesHalves && !(kind == ActionKind::Read && way.step.action.isOperation()))
      pause(way);
    if (kind != ActionKind::Event)
      way.before = std::exchange(way.now, {{}, never});
  }

  void communicate(Way &way, const DataAction &source) {
    const ChannelModel &channel = model.channels[source.channel];
    ProgramAction &action = way.step.action;
    action.message = channel.message;
    bool reads = source.kind == DataAction::Kind::Read;
    ArrayRef<DataType> types = channel.message ? ArrayRef(channel.message->scalars) : ArrayRef(channel.type);
    size_t arguments = channel.message ? channel.message->argumentScalars : 1;
    if (!reads) {
      action.sent = channel.message ? scalarsOf(*source.value, way) : std::vector{valueOf(*source.value, way)};
      for (auto [value, type] : zip(action.sent, types))
        for (Term scalar : scalarsOf(value))
          checkRange(way, variableOf({}, type), scalar);
    }
    std::map<VariableId, Term> beforeMeeting = way.values;
    meet(way, source, reads ? ActionKind::Read : ActionKind::Write, channel.label);
    std::vector<Term> received;
    for (const DataType &type : reads ? types.take_front(arguments) : types.drop_front(arguments)) {
      StepInput input{terms.variable(FirstInput + static_cast<VariableId>(action.inputs.size()), sortOf(type)), {}, {}};
      if (!channel.isOperation() && !channel.type.named) {
        input.narrowTo(variableOf({}, source.target.type));
        action.storable = input;
      }
      input.narrowTo(variableOf({}, type));
      append_range(received, scalarsOf(action.inputs.emplace_back(input).name));
    }
    if (!received.empty())
      store(way, source.target, received, &beforeMeeting);
  }

  Ways run(const DataAction &action, Way way) {
    SaveAndRestore within(running, action.range.isValid() ? action.range : running);
    switch (action.kind) {
    case DataAction::Kind::Atomic: {
      SaveAndRestore cuts(cutsLoops, cutsLoops || action.cutsLoops);
      return run(*action.body, std::move(way));
    }
    case DataAction::Kind::Sequence:
      llvm_unreachable("it is several steps");
    case DataAction::Kind::Label: {
      Ways ways;
      for (LabelId label : action.labels)
        meet(ways.emplace_back(way), action, ActionKind::Event, label);
      return ways;
    }
    case DataAction::Kind::Read:
    case DataAction::Kind::Write:
    case DataAction::Kind::Call:
      communicate(way, action);
      break;
    case DataAction::Kind::Reply:
      way.step.action.sent = scalarsOf(*action.value, way);
      break;
    case DataAction::Kind::Assign:
      store(way, action.target, scalarsOf(*action.value, way));
      break;
    case DataAction::Kind::Constraint:
      require(way, *action.value, /*isNegated=*/false, action.isBranch);
      break;
    }
    return {std::move(way)};
  }

  //===--------------------------------------------------------------------===//
  // Control
  //===--------------------------------------------------------------------===//

  /// Makes `way` stand for `other`, too.
  void join(Way &way, const Way &other) {
    way.surelyFails &= other.surelyFails;
    std::vector<Term> &guard = way.now.guard;
    size_t common = std::ranges::mismatch(guard, other.now.guard).in1 - guard.begin();
    ArrayRef<Term> ownRest = ArrayRef(guard).drop_front(common),
                   otherRest = ArrayRef(other.now.guard).drop_front(common);
    Term own = terms.andOf(ownRest), theirs = terms.andOf(otherRest);
    Term isOther = !ownRest.empty() && !otherRest.empty() && ownRest.front() == terms.notOf(otherRest.front())
                       ? otherRest.front()
                       : theirs;
    for (const auto &[id, value] : other.values)
      way.values.emplace(id, current(way, id));
    for (auto &[id, value] : way.values)
      value = terms.ifThenElse(isOther, current(other, id), value);
    guard.resize(common);
    if (own != terms.notOf(theirs))
      guard.push_back(terms.orOf({theirs, own}));
    way.now.failure = terms.orOf({other.now.failure, way.now.failure});
    ArrayRef<Cause> causes = other.step.action.causes.all;
    auto firstNew = std::ranges::mismatch(way.step.action.causes.all, causes, {}, &Cause::condition, &Cause::condition);
    addCauses(way, {firstNew.in2, causes.end()});
  }

  /// Those that leave by `arrived` go on from here.
  Ways joined(Ways ways, Kind arrived = Kind::Block) {
    Ways result;
    std::map<std::pair<unsigned, Kind>, size_t> positions;
    for (Way &way : reverse(ways)) {
      if (way.step.exit == arrived)
        way.step.exit = Kind::Block;
      auto [position, isNew] = positions.try_emplace({way.choice, way.step.exit}, result.size());
      if (isNew)
        result.push_back(std::move(way));
      else
        join(result[position->second], way);
    }
    std::ranges::reverse(result);
    return result;
  }

  /// Runs a statement on those ways that have not left.
  Ways advance(const Statement &statement, Ways ways) {
    Ways result;
    for (Way &way : ways)
      if (way.step.exit == Kind::Block)
        llvm::move(run(statement, std::move(way)), std::back_inserter(result));
      else
        result.push_back(std::move(way));
    return result;
  }

  /// Whether constants and ranges rule a condition out. A variable that has been given another value than a constant is
  /// still within its range, unless the way has failed. The bounds of that value can be much wider.
  bool isRuledOut(const DataExpr &condition, const Way &way) {
    Way known;
    Term value = expressions.lower(condition).value;
    for (VariableId id : variablesOf(value)) {
      Term now = current(way, id);
      known.values[id] = isConstant(now) ? now : terms.variable(id, variables[id].sort);
    }
    DenseMap<Term, Term> done;
    return simplified(substituted(value, known, done)) == never;
  }

  /// The ways on which the condition of an `if` or a loop holds. The others are added to `others`.
  Ways branch(const Statement &statement, Ways ways, Ways &others) {
    Ways taken;
    for (Way &way : statement.action.body ? advance(*statement.action.body, std::move(ways)) : std::move(ways)) {
      Term earlierFailure = never;
      Term condition = statement.condition ? evaluateBranch(*statement.condition, way, earlierFailure, needsPartner)
                                           : terms.boolean(true);
      if (statement.kind == Kind::Loop && !isConstant(condition) && isRuledOut(*statement.condition, way))
        condition = never;
      if (!isConstant(condition)) {
        others.emplace_back(way).now.guard.push_back(terms.notOf(condition));
        keepFailure(others.back(), earlierFailure, terms.notOf(condition));
        way.now.guard.push_back(condition);
      }
      keepFailure(way, earlierFailure, isConstant(condition) ? terms.boolean(true) : condition);
      (condition == never ? others : taken).push_back(std::move(way));
    }
    return taken;
  }

  Ways runLoop(const Statement &loop, Ways ways) {
    constexpr unsigned MaxRounds = 256;
    Ways left;
    if (loop.testFirst)
      ways = branch(loop, std::move(ways), left);
    std::vector<std::map<VariableId, Term>> values;
    for (unsigned round = 0; !ways.empty() && !problem; ++round) {
      // After a round that has changed nothing, all later ones would be the same.
      auto now = map_range(ways, std::mem_fn(&Way::values));
      bool isEndless = round == MaxRounds || equal(values, now);
      values.assign(now.begin(), now.end());
      if (isEndless && cutsLoops)
        break;
      if (isEndless)
        refuse(loop.range, "within one step a loop needs a constant bound, of at most " + Twine(MaxRounds) + " rounds")
            .note("count them in a variable that is set within the step: `for (int i = 0; i < N; i++)`");
      for (Way &way : joined(advance(*loop.children.front(), std::exchange(ways, {})), Kind::Continue))
        (way.step.exit == Kind::Block ? ways : left).push_back(std::move(way));
      // Once a way has failed, more rounds could only change its partner. So a counter's range bounds its loop.
      for (Way &way : loop.hasStep ? advance(*loop.children.back(), std::exchange(ways, {})) : std::exchange(ways, {}))
        (way.surelyFails && (!needsPartner || way.step.communication) ? left : ways).push_back(std::move(way));
      ways = branch(loop, std::move(ways), left);
    }
    return problem ? Ways() : joined(std::move(left), Kind::Break);
  }

  Ways runSelect(const Statement &select, Way way) {
    Ways ways;
    for (const StatementRef &child : select.children) {
      way.choice = ++choices;
      llvm::move(run(*child, way), std::back_inserter(ways));
    }
    erase_if(ways, [&](const Way &one) {
      return (is_contained(one.before.guard, never) && one.before.failure == never) ||
             (is_contained(one.now.guard, never) && one.before.failure == never && one.now.failure == never);
    });
    return ways;
  }

  Ways run(const Statement &statement, Way way) {
    constexpr unsigned MaxStatements = 100'000;
    if (++statements > MaxStatements && !problem)
      refuse(statement.range,
             "with its loops and choices written out, this step has more than " + Twine(MaxStatements) + " statements");
    if (problem)
      return {};
    SaveAndRestore within(running, statement.range.isValid() ? statement.range : running);
    switch (statement.kind) {
    case Kind::Action:
      return run(statement.action, std::move(way));
    case Kind::Block:
    case Kind::Prelude:
    case Kind::Call: {
      Ways ways{std::move(way)};
      for (const StatementRef &child : statement.children)
        ways = advance(*child, std::move(ways));
      return joined(std::move(ways), statement.kind == Kind::Call ? Kind::Return : Kind::Block);
    }
    case Kind::If: {
      Ways others, ways = advance(*statement.children.front(), branch(statement, {std::move(way)}, others));
      append_range(ways, statement.children.size() > 1 ? advance(*statement.children.back(), others) : others);
      return joined(std::move(ways));
    }
    case Kind::Loop:
      return runLoop(statement, {std::move(way)});
    case Kind::Select:
      return runSelect(statement, std::move(way));
    case Kind::Assert:
      check(way, valueOf(*statement.condition, way), causeOf(statement));
      break;
    case Kind::Break:
    case Kind::Continue:
    case Kind::Return:
      way.step.exit = statement.kind;
      break;
    case Kind::Accept:
    case Kind::Idle:
      llvm_unreachable("Sema refuses marks within a step");
    case Kind::Access:
    case Kind::Assume:
    case Kind::Test:
    case Kind::All:
    case Kind::Any:
    case Kind::Not:
      llvm_unreachable("these are several steps");
    }
    return {std::move(way)};
  }

  Ways follow(const StepPath::Piece &piece, Way way) {
    using Wanted = StepPath::Piece::Ways;
    const ControlEdge &edge = *piece.edge;
    running = edge.test && !edge.action->body ? edge.test->range : edge.action->range;
    Ways ways = edge.test && !edge.action->body ? Ways{std::move(way)} : run(*edge.action, std::move(way));
    if (piece.ways != Wanted::All)
      erase_if(ways,
               [&](const Way &one) { return (one.step.exit == Kind::Return) != (piece.ways == Wanted::Returning); });
    for (Way &one : ways) {
      if (piece.ways == Wanted::Returning)
        one.step.exit = Kind::Block;
      if (edge.test)
        require(one, *edge.test->condition, edge.isNegated, edge.isBranch);
    }
    return ways;
  }

  AtomicStep finished(Way &way) {
    ProgramAction &action = way.step.action;
    auto unlessTrue = [&](Term condition) { return condition == terms.boolean(true) ? nullptr : condition; };
    action.isCompound = true;
    VariableId resumed = action.halves.empty() ? 0 : FirstResumed;
    for (auto [id, value] : way.values)
      if (id < stateVariables && value != terms.variable(id < ownVariables ? id : resumed + id, variables[id].sort))
        action.stores.push_back({id, nullptr, value});
    Term guard = terms.andOf(way.now.guard);
    if (!action.communicates()) {
      way.before = way.now;
    } else {
      if (action.inputs.empty())
        way.before.guard.push_back(terms.orOf({guard, way.now.failure}));
      else
        action.guardAfter = unlessTrue(guard);
      action.definedAfter = unlessTrue(terms.notOf(way.now.failure));
    }
    action.guard = unlessTrue(terms.andOf(way.before.guard));
    action.defined = unlessTrue(terms.notOf(way.before.failure));
    if (action.label == LabelTable::Tau && (action.guard || !action.stores.empty()))
      action.kind = action.stores.empty() ? ActionKind::Constraint : ActionKind::Assign;
    return std::move(way.step);
  }

  /// An action that has paused becomes its own second half. Its members then say what it does if nobody comes between.
  void completeHalves(ProgramAction &action) {
    if (action.halves.empty())
      return;
    std::vector<ProgramAction> halves = std::exchange(action.halves, {});
    halves.push_back(action);
    std::map<VariableId, Term> stored;
    for (const ProgramAction::Store &store : halves.front().stores)
      stored[store.variable] = store.value;
    Way alone;
    for (VariableId id = ownVariables; id < stateVariables; ++id)
      alone.values[FirstResumed + id] = stored.contains(id) ? stored[id] : terms.variable(id, variables[id].sort);
    for (const StepInput &input : action.inputs)
      alone.values[input.name->variable()] = input.name;
    DenseMap<Term, Term> done;
    action.rewrite([&](Term term) { return substituted(term, alone, done); });
    for (const ProgramAction::Store &store : std::exchange(action.stores, {}))
      stored[store.variable] = store.value;
    for (auto [id, value] : stored)
      if (value != terms.variable(id, variables[id].sort))
        action.stores.push_back({id, nullptr, value});
    if (any_of(halves, [&](const ProgramAction &half) { return !sharedVariablesOf(half, variables).empty(); }))
      action.halves = std::move(halves);
  }

  const Model &model;
  VariableId ownVariables;
  VariableId stateVariables; ///< How many of `variables` are no temporaries.
  ArrayRef<ProgramVariable> variables;
  TermContext &terms;
  mutable RangeSimplifier ranges{variables, terms};
  Term never = terms.boolean(false);
  std::optional<Diagnostic> &problem;
  DataTerms expressions;
  DenseMap<std::pair<Term, Term>, Term> elements;
  SMRange running; ///< The innermost statement that is being run.
  unsigned choices = 0, statements = 0;
  bool needsPartner = false; ///< Some way through the step has a communication, a call or an action.
  bool makesHalves = false;
  bool cutsLoops = false; ///< As in DataAction.
};

} // namespace

FailureCauses::Cause causeOf(const Statement &assertion) {
  // Sema makes an assertion of an index that picks no action. Nobody has written that one.
  bool isWritten = assertion.condition->range.Start != assertion.range.Start;
  return {isWritten ? FailureCauses::Kind::Assertion : FailureCauses::Kind::Undefined, nullptr, assertion.range};
}

std::vector<AtomicStep> atomicSteps(ArrayRef<StepPath::Piece> pieces, const Model &model,
                                    const ComponentModel &component, ArrayRef<ProgramVariable> variables,
                                    TermContext &terms, std::optional<Diagnostic> &problem) {
  // A step may have bounded loops and one label only because of what it has stored in shared variables. It then gets no
  // halves, and is still good in a system whose partners leave these alone.
  if (std::optional<Diagnostic> obstacle; !component.shared.empty() && !problem)
    if (auto all = AtomicRunner(model, component, variables, terms, obstacle).steps(pieces, /*withHalves=*/true);
        !obstacle)
      return all;
  return AtomicRunner(model, component, variables, terms, problem).steps(pieces, /*withHalves=*/false);
}

} // namespace tenon
