//===- OpenThread.cpp - The states of a thread beside any order of letters ===//

#include "OpenThread.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

namespace {

class ThreadExplorer {
public:
  ThreadExplorer(const SystemSurvey &survey, const ThreadAmongOthers &open, uint32_t thread,
                 ArrayRef<std::string> prefixes, const Budget &budget)
      : survey(survey), open(open), thread(thread), prefixes(prefixes), budget(budget) {}
  Lowered<OpenThread> run(const SystemModel &whole);

private:
  using Edges = std::vector<std::pair<LabelId, uint32_t>>;

  bool isListed(LabelId label) const;
  LabelId statementOf(const SystemStep &step);
  std::optional<LabelId> labelOf(const FiniteStates::Successor &next, const Place &place, ValueRow row);
  std::optional<VariableId> findEscaped(const Place &place, ValueRow row) const;
  std::optional<Edges> edgesFrom(uint32_t state);
  LoweredInPlace explore();

  const SystemSurvey &survey;
  const ThreadAmongOthers &open;
  uint32_t thread;
  ArrayRef<std::string> prefixes;
  const Budget &budget;
  const ProgramSystem &system = open.system;
  const Program &program = system.components[thread];
  const uint64_t most = stateLimitOfThreads(budget);
  FiniteStates states{system};
  std::map<VariableId, SmallDomain> room; ///< The values that each wide number may take.
  std::set<VariableId> confined;          ///< It is an ERROR if one of these leaves its room.
  DenseMap<std::pair<uint32_t, uint32_t>, LabelId> statementLabels;
  SetVector<LabelId> visible;
  OpenThread result{program.name};
};

} // namespace

bool ThreadExplorer::isListed(LabelId label) const {
  return prefixes.empty() ||
         any_of(prefixes, [&](StringRef prefix) { return startsWith(system.labels->path(label), readPath(prefix)); });
}

LabelId ThreadExplorer::statementOf(const SystemStep &step) {
  const ProgramTransition &transition = transitionAt(system, step.movers.front());
  if (step.movers.front().first >= open.isOwn.size() ||
      (transition.text.empty() && transition.action.label == LabelTable::Tau))
    return LabelTable::Tau;
  auto [entry, isNew] = statementLabels.try_emplace(step.movers.front());
  if (isNew) {
    entry->second = system.labels->variant(LabelTable::Tau, statementLabels.size(), "statement");
    result.statements[entry->second] = describeStep(system, step);
  }
  return entry->second;
}

/// There is none if the step does not happen.
std::optional<LabelId> ThreadExplorer::labelOf(const FiniteStates::Successor &next, const Place &place, ValueRow row) {
  using Kind = ThreadLetter::Kind;
  size_t ownMovers = 0;
  for (auto [component, position] : next.step.movers) {
    ownMovers += component < open.isOwn.size();
    if (component != open.isOwn.size())
      continue;
    const ThreadLetter &letter = open.letters[position];
    if (letter.kind == Kind::Start) {
      bool isDue = place[thread] == program.initial &&
                   !states.evaluator().holds(program.from(program.initial).front().action.guard, row);
      return isDue ? std::optional(letter.label) : std::nullopt;
    }
    if (letter.kind == Kind::End && !program.locations[place[thread]].end)
      return std::nullopt;
    if (visible.contains(letter.label))
      return letter.label;
    return letter.kind == Kind::Action ? std::optional(statementOf(next.step)) : std::nullopt;
  }
  // What is left for an environment is a channel without another user, and a common event that fails.
  bool needsPartner = next.action.communicates() ? ownMovers == 1 && !next.action.signature
                                                 : binary_search(system.components.back().events, next.action.label);
  if (!needsPartner || system.visible(next.action.label) == LabelTable::Tau)
    return statementOf(next.step);
  std::vector<DataValue> message;
  for (Term part : next.message)
    message.push_back(states.evaluator().evaluate(part, row));
  LabelId label = system.labels->plain(valueLabel(*system.labels, next.action, message, next.delivery));
  if (!isListed(label))
    return statementOf(next.step);
  visible.insert(label);
  return label;
}

std::optional<VariableId> ThreadExplorer::findEscaped(const Place &place, ValueRow row) const {
  const RowLayout &layout = survey.cells.layout;
  for (const auto &[id, range] : room)
    for (int64_t value : states.isLive(place, id) ? row.slice(layout.offset(id), layout.size(id)) : ValueRow())
      if (value < range.low || value > range.high)
        return id;
  return std::nullopt;
}

/// There are none if they are too many. Where the thread can fail by itself, nothing else matters.
std::optional<ThreadExplorer::Edges> ThreadExplorer::edgesFrom(uint32_t state) {
  Place place = states.place(state);
  std::vector<int64_t> row = states.row(state);
  Edges edges, failures;
  auto visit = [&](const FiniteStates::Successor &next) {
    std::optional<LabelId> label = next.step.isCut ? std::nullopt : labelOf(next, place, row);
    if (!label)
      return;
    bool fails = isViolation(system, states.place(next.state));
    (fails && !visible.contains(*label) ? failures : edges).emplace_back(*label, fails ? ErrorState : next.state);
  };
  if (uint64_t steps = most; !states.successors(state, steps, visit))
    return std::nullopt;
  return failures.empty() ? edges : failures;
}

/// It makes the transition system, or else confines one more variable.
LoweredInPlace ThreadExplorer::explore() {
  constexpr Work WorkOfEdge = 500;
  LtsBuilder builder(system.labels);
  std::vector<uint32_t> queue;
  DenseMap<uint32_t, StateId> numbers;
  auto numberOf = [&](uint32_t state) {
    auto [entry, isNew] = numbers.try_emplace(state);
    if (isNew) {
      entry->second = builder.addState();
      queue.push_back(state);
    }
    return entry->second;
  };
  StateId start = builder.addState();
  states.initialStates([&](uint32_t state) {
    builder.add(start, LabelTable::Tau, isViolation(system, states.place(state)) ? ErrorState : numberOf(state));
    return true;
  });
  WorkMeter meter(budget);
  for (size_t next = 0; next < queue.size(); ++next) {
    uint32_t state = queue[next];
    std::optional<VariableId> escaped = findEscaped(states.place(state), states.row(state));
    if (escaped && confined.insert(*escaped).second) {
      if (survey.ranges.contains(*escaped))
        room[*escaped] = survey.ranges.at(*escaped);
      return IsLowered;
    }
    std::optional<Edges> edges = escaped ? Edges{{LabelTable::Tau, ErrorState}} : edgesFrom(state);
    if (!edges || queue.size() > most)
      return LoweringFailure{Budget::Limit::States, "beside all that the other threads do, " + result.name +
                                                        " has more than " + std::to_string(most) + " states" +
                                                        optionAdvice("; --max-states raises the limit")};
    if (states.hasOverflowed())
      return LoweringFailure{Budget::Limit::States, "a number of " + result.name + " needs more than 32 bits"};
    for (StateId from = numberOf(state); auto [label, target] : *edges)
      builder.add(from, label, target == ErrorState ? ErrorState : numberOf(target));
    if (!meter.spend(WorkOfEdge * (1 + edges->size())))
      return LoweringFailure::at(meter.limit(), budget);
  }
  for (LabelId label : visible)
    builder.addLabel(label);
  result.lts = std::make_shared<const Lts>(builder.build(result.name));
  return IsLowered;
}

Lowered<OpenThread> ThreadExplorer::run(const SystemModel &whole) {
  std::vector<LabelId> internal = whole.leaves[thread].component->alphabet;
  for (const ThreadLetter &letter : open.letters)
    if (letter.label != LabelTable::Tau && (letter.kind == ThreadLetter::Kind::Start || isListed(letter.label)))
      visible.insert(letter.label);
    else if (letter.kind == ThreadLetter::Kind::Action)
      internal.push_back(letter.label);
  // The thread may add all of its share to the greatest value that the others write, and still be finite.
  int64_t greatest = 1;
  for (const SmallDomain &range : make_second_range(survey.ranges))
    greatest = std::max({greatest, -range.low, range.high});
  for (auto [id, variable] : enumerate(system.variables))
    if (!variable.isScratch && !smallDomainOf(variable))
      room[id] = {-2 * greatest - 1, 2 * greatest + 1};

  while (!result.lts)
    if (LoweredInPlace explored = explore(); !explored)
      return explored.failure();
  for (VariableId id : confined) {
    StringRef name = system.variables[id].name;
    name.consume_front(program.name + ".");
    result.notes.push_back(("it counts as an ERROR if '" + name + "' leaves " + Twine(room[id].low) + ".." +
                            Twine(room[id].high) + ", where it stays in " + whole.name)
                               .str());
  }
  system.labels->sortUnique(internal);
  for (LabelId label : internal)
    if (!visible.contains(label))
      result.internal.push_back(system.labels->text(label).str());
  result.visible.assign(visible.begin(), visible.end());
  result.failsInSystem = survey.failing.back() || survey.failing.anyCommon(open.isOwn);
  return std::move(result);
}

Lowered<OpenThread> openThread(const SystemSurvey &survey, const SystemModel &whole, uint32_t thread,
                               ArrayRef<std::string> prefixes, const Budget &budget) {
  Lowered<ThreadAmongOthers> open = amongOthers(survey, whole, thread);
  if (!open)
    return open.failure();
  return ThreadExplorer(survey, *open, thread, prefixes, budget).run(whole);
}

} // namespace tenon
