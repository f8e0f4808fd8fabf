//===- ThreadSurvey.cpp - One thread's behavior ---------------------------===//

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"

#include "Premise.h"

#include "tenon/Engines/Contracts/ContractEngine.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

namespace rely {
namespace {

std::string surveyedStatement(const Move &move, const ProgramSystem &programs) {
  SMRange range = transitionAt(programs, move.step.movers.front()).range;
  return range.isValid() ? std::string(range.Start.getPointer(), range.End.getPointer()) : "";
}

/// Fills in a ThreadSurvey from a fully explored premise.
class Surveyor {
public:
  Surveyor(Premise &premise, ThreadSurvey &survey) : premise(premise), survey(survey) {
    for (auto [id, role] : enumerate(premise.lowered.roles))
      if (role == VariableRole::Shared)
        watched.insert(id);
    for (const Condition &guarantee : premise.conditions.guarantees)
      watched.insert(guarantee.reads.begin(), guarantee.reads.end());
    std::erase_if(watched, [&](VariableId id) {
      return !programs.variables[id].written || programs.variables[id].written->isMutex;
    });
  }

  void run() {
    findMutexes();
    survey.written = summaryOf(writtenLinks());
    for (const Exploration::Entry &entry : premise.exploration.situations())
      if (!entry.second.reached.isFalse())
        visit(entry.first.place, entry.second);
    survey.taken = summaryOf(takenLinks);
    survey.canIdle = !survey.written.effects.empty() && canIdle();
    unsigned bits = 0;
    for (const Cell *cell : symbolic.shared)
      bits += 2 * cell->bitCount;
    survey.sharedSteps =
        llvm::toString(sharedSteps.without(allUnchanged(symbolic.shared)).count(bits), 10, /*Signed=*/false);
  }

private:
  struct Link {
    Place from;
    const Move *move;
    std::vector<ThreadEffect> effects;
  };

  std::string statementOf(const Move &move) const { return surveyedStatement(move, programs); }

  bool hasEnded(const Place &place) const { return programs.components.front().locations[place.front()].end; }

  void findMutexes() {
    for (const Condition &clause :
         concat<const Condition>(premise.conditions.assumptions, premise.conditions.guarantees))
      for (VariableId id : clause.reads)
        if (const ColumnPath *written = programs.variables[id].written.get();
            written && written->isMutex && written->steps.empty() && !is_contained(survey.mutexes, written->root))
          survey.mutexes.push_back(written->root);
  }

  bool asserts(const Move &move) const {
    auto mover = move.step.movers.front();
    const ProgramTransition &own = transitionAt(programs, mover);
    return any_of(programAt(programs, mover.first).from(own.from), [&](const ProgramTransition &other) {
      return other.range.Start == own.range.Start &&
             any_of(other.action.causes.all,
                    [](const FailureCauses::Cause &cause) { return cause.kind == FailureCauses::Kind::Assertion; });
    });
  }

  /// Returns the effects that `steps`, a subset of the relation of `move`, have. Narrows `steps` to those that have an effect.
  Link linkOf(const Place &from, const Move &move, Bdd &steps) const {
    Link link{from, &move, {}};
    if (LabelId label = transitionAt(programs, move.step.movers.front()).action.label; label != LabelTable::Tau)
      link.effects.push_back({ThreadEffect::Kind::Action, programs.labels->plainText(label).str()});
    if (asserts(move))
      link.effects.push_back({ThreadEffect::Kind::Assertion});
    if (hasEnded(move.step.target))
      link.effects.push_back({ThreadEffect::Kind::End});
    Bdd doing = link.effects.empty() ? Bdd() : steps;
    for (const SystemStep::Update &update : move.step.updates) {
      Bdd changing =
          watched.contains(update.variable) ? steps.without(allUnchanged(symbolic.cellsOf(update.variable))) : Bdd();
      if (!changing.isFalse())
        link.effects.push_back({ThreadEffect::Kind::Change, programs.variables[update.variable].name});
      doing |= changing;
    }
    steps = doing;
    return link;
  }

  std::vector<Link> writtenLinks() {
    constexpr Work WorkOfPlace = 10'000;
    std::vector<Link> links;
    std::set<Place> seen;
    for (std::vector<Place> pending{initialPlace(programs)};
         !pending.empty() && premise.context.table.spend(WorkOfPlace);) {
      Place place = pending.back();
      pending.pop_back();
      if (isViolation(programs, place) || !seen.insert(place).second)
        continue;
      for (const Move &move : symbolic.movesFrom(place))
        if (Bdd steps = move.relation; !move.fails) {
          links.push_back(linkOf(place, move, steps));
          pending.push_back(move.step.target);
        }
    }
    return links;
  }

  static bool liesOnCycle(const Link &link, const std::multimap<Place, const Place *> &targets) {
    std::set<Place> seen;
    for (SmallVector<const Place *> pending{&link.move->step.target}; !pending.empty();)
      if (const Place *place = pending.pop_back_val(); seen.insert(*place).second)
        append_range(pending, make_second_range(make_range(targets.equal_range(*place))));
    return seen.contains(link.from);
  }

  ThreadSteps summaryOf(ArrayRef<Link> links) const {
    constexpr Work WorkOfLink = 100;
    std::multimap<Place, const Place *> targets;
    for (const Link &link : links)
      targets.emplace(link.from, &link.move->step.target);
    ThreadSteps steps;
    for (const Link &link : links) {
      steps.statements.insert(statementOf(*link.move));
      for (VariableId id : transitionAt(programs, link.move->step.movers.front()).action.variablesRead())
        if (watched.contains(id) && programs.variables[id].isShared)
          steps.reads.insert(programs.variables[id].name);
      for (const ThreadEffect &deed : link.effects) {
        steps.effects.insert(deed);
        if (!steps.repeated.contains(deed) && premise.context.table.spend(WorkOfLink * links.size()) &&
            liesOnCycle(link, targets))
          steps.repeated.insert(deed);
      }
    }
    steps.statements.erase("");
    return steps;
  }

  Bdd before(const Bdd &states, const Edge &edge) const {
    return (states & edge.targets).movedToRow(After).andExists(bitsAfter, edge.relation);
  }

  /// Returns the reached states from which the environment alone can get to one of `states`.
  Bdd withHelp(Bdd states, const Exploration::Node &node) const {
    for (Bdd known; states != known && states != node.reached && !premise.context.hasStopped();) {
      known = states;
      for (const Edge &edge : node.edges)
        if (edge.kind == Edge::Kind::Environment)
          states |= node.reached & before(states, edge);
    }
    return states;
  }

  void visit(const Place &place, const Exploration::Node &node) {
    Bdd moving, &working = progressStates[place];
    std::string statement;
    for (const Edge &edge : node.edges) {
      if (!edge.move)
        continue;
      statement = statementOf(*edge.move);
      moving |= node.reached.andExists(bitsAfter, edge.move->relation);
      Bdd steps = node.reached & edge.relation, faults = node.reached & edge.faults;
      for (const Bdd &forbidden : edge.forbidden)
        faults |= steps & forbidden;
      // The behavior after a violation is unknown, so count the violation as progress.
      if (Bdd failing = faults.andExists(bitsAfter); !failing.isFalse()) {
        working |= failing;
        survey.failing.insert(statement);
      }
      steps = steps.without(faults);
      if (!steps.isFalse() && !premise.context.hasStopped()) {
        sharedSteps |= steps.andExists(bitsOf(cellsWithout(symbolic.all, symbolic.shared)));
        takenLinks.push_back(linkOf(place, *edge.move, steps));
        working |= steps.andExists(bitsAfter);
      }
    }
    if (premise.context.hasStopped())
      return;
    survey.canKeepMutex |= hasEnded(place) && node.reached.intersects(~symbolic.mutexes.holdsNone(Holder::Subject));
    if (hasEnded(place) || programs.components.front().locations[place.front()].idle)
      working = node.reached;
    else if (!statement.empty() && withHelp(moving, node) != node.reached)
      survey.blockingStatements.insert(statement);
  }

  bool canIdle() {
    for (bool hasGrown = true; hasGrown && !premise.context.hasStopped();) {
      hasGrown = false;
      for (const auto &[situation, node] : reverse(premise.exploration.situations())) {
        Bdd states = progressStates[situation.place];
        for (const Edge &edge : node.edges)
          if (edge.move && states != node.reached)
            states |= node.reached & before(progressStates[edge.move->step.target], edge);
        states = withHelp(states, node);
        hasGrown |= std::exchange(progressStates[situation.place], states) != states;
      }
    }
    return any_of(premise.exploration.situations(), [&](const Exploration::Entry &entry) {
      return progressStates[entry.first.place] != entry.second.reached;
    });
  }

  Premise &premise;
  ThreadSurvey &survey;
  SymbolicSystem &symbolic = premise.symbolic;
  const ProgramSystem &programs = symbolic.programs;
  Bdd bitsAfter = bitsOf(symbolic.all, After), sharedSteps;
  std::set<VariableId> watched;
  std::vector<Link> takenLinks;
  std::map<Place, Bdd> progressStates; ///< The states from which some run leads to a ThreadEffect or a violation.
};

/// The premise of a ThreadInstance, and its start states. The premise is null after an error.
class SurveyedThread {
public:
  SurveyedThread(const ThreadCase &thread, Context &context) : thread(thread), context(context) {
    if (findSpawned())
      return;
    if (thread.arguments == isolatedArgumentsOf(*contract.contract))
      take(subjectOf(contract, isolatedArgumentsOf(*contract.contract), context.lowering));
    else
      take(subjectOf({"", contract.subject.text.str(), thread.arguments, {&contract}, {}, /*isGroup=*/true}, Subject(),
                     context.lowering));
    if (premise)
      start = premise->declaredStart();
  }

  std::unique_ptr<Premise> premise;
  Bdd start;

private:
  void take(std::optional<Subject> subject) {
    premise.reset();
    if (!subject || context.hasStopped())
      return;
    subject->replacesParts = false;
    subject->contracts.clear();
    for (const std::string &title : thread.contracts)
      subject->contracts.push_back(findContract(context.model, thread.definition, title));
    premise = std::make_unique<Premise>(std::move(*subject), context);
  }

  bool findSpawned() {
    auto isThread = [&](const SystemLeaf &leaf) { return leaf.parent && leaf.definition == contract.subject.text; };
    for (const SystemModel &system : context.model.systems) {
      if (none_of(system.leaves, isThread))
        continue;
      Subject host{.system = system, .checkedContract = &contract};
      for (const ContractCopy &copy : copiesIn(host, context.model)) {
        if (!isThread(system.leaves[copy.leaves.front()]) || copy.arguments != thread.arguments)
          continue;
        take(subjectOf(copy, host, context.lowering));
        if (!premise || takeGivenStart())
          return true;
      }
    }
    return false;
  }

  /// Sets `startStates` from ThreadInstance::startValues. Returns false if these lack one of the instance's argument variables, which is so for all instances but the intended one.
  bool takeGivenStart() {
    start = Bdd::of(true);
    for (auto [id, variable, role] : enumerate(premise->lowered.programs.variables, premise->lowered.roles)) {
      if (role != VariableRole::Shared && role != VariableRole::Argument)
        continue;
      if (auto given = thread.start.find(variable.name); given != thread.start.end()) {
        Words words = premise->symbolic.wordsOf(id, Before);
        for (auto [position, value] :
             enumerate(ArrayRef(given->second.elements.all()).take_front(std::max<uint64_t>(variable.sort.length, 1))))
          start &= words[position].equals(Word(value.numerator));
      } else if (role == VariableRole::Shared) {
        start &= premise->symbolic.initialValueOf(id);
      } else {
        return false;
      }
    }
    return true;
  }

  const ThreadCase &thread;
  Context &context;
  const Goal &contract = *findContract(context.model, thread.definition, thread.contracts.front());
};

} // namespace
} // namespace rely

ThreadSurvey surveyThread(const ThreadCase &thread, bool despiteFault, Lowering &lowering, const Budget &budget) {
  for (const std::string &title : thread.contracts)
    if (!findContract(lowering.theModel(), thread.definition, title))
      return {};
  rely::Context context(lowering, budget);
  rely::SurveyedThread alone(thread, context);
  if (!alone.premise)
    return {};
  rely::Premise &premise = *alone.premise;
  premise.check(alone.start);
  if (context.hasStopped())
    return {};
  ThreadSurvey survey;
  survey.verdict = *premise.verdict;
  const Goal another;
  if (premise.fault) {
    for (const rely::PathStep &step : *premise.fault)
      if (step.edge.move) {
        ++survey.depth;
        survey.fault = rely::surveyedStatement(*step.edge.move, premise.lowered.programs);
      }
    if (!despiteFault)
      return survey;
    // Make a dummy the checked contract, so that the premise skips the violating steps and continues.
    rely::Subject lenient = premise.original;
    lenient.checkedContract = &another;
    alone.premise = std::make_unique<rely::Premise>(std::move(lenient), context);
    alone.premise->check(alone.start);
  }
  if (!context.hasStopped())
    rely::Surveyor(*alone.premise, survey).run();
  return context.hasStopped() ? ThreadSurvey() : survey;
}

std::vector<std::vector<Value>> spawnedArgumentsOf(StringRef definition, const Model &model) {
  std::vector<std::vector<Value>> all;
  for (const SystemModel &system : model.systems)
    for (const SystemLeaf &leaf : system.leaves)
      if (leaf.parent && leaf.definition == definition && !is_contained(all, leaf.component->arguments))
        all.push_back(leaf.component->arguments);
  return all;
}

} // namespace tenon
