//===- FiniteSystem.cpp - The states of a system with finite data ---------===//

#include "tenon/Lower/FiniteProgram.h"

#include "tenon/Program/FiniteStates.h"

#include "llvm/ADT/STLExtras.h"

#include <limits>

using namespace tenon;

namespace {

class SystemEnumeration {
public:
  SystemEnumeration(const ProgramSystem &source, const Budget &runBudget, ChannelValues *values)
      : values(values), system(source), budget(runBudget), kept(std::make_shared<FiniteStates>(source)),
        builder(source.labels) {
    for (const Program &component : system.components)
      for (LabelId event : component.events)
        if (!llvm::is_contained(system.hidden, event) && llvm::none_of(system.components, [&](const Program &other) {
              return llvm::binary_search(other.channels, event);
            }))
          builder.addLabel(system.visible(event));
  }

  llvm::Expected<Lts> run(StateMeanings *meanings) {
    StateId start = addInitialStates();
    for (size_t next = 0; next < states.size() && limit == Budget::Limit::None; ++next) {
      if (!isViolation(system, states.place(static_cast<uint32_t>(next))))
        addSteps(static_cast<uint32_t>(next));
      if (next % 1024 == 0)
        checkBudget();
    }
    if (limit != Budget::Limit::None)
      return llvm::createStringError("states of the system: " + budget.describe(limit));
    std::vector<StateId> order;
    Lts lts = builder.build("system", LtsBuilder::Keep::All).reachableFrom(start, order);
    if (meanings)
      *meanings = meaningsOf(order, lts.end());
    return lts;
  }

private:
  StateMeanings meaningsOf(std::vector<StateId> order, std::optional<StateId> end) const {
    constexpr uint32_t None = ~uint32_t(0);
    std::vector<uint32_t> stateAt(points.size() + 1, None);
    for (uint32_t state = 0; state < points.size(); ++state)
      if (points[state])
        stateAt[*points[state]] = state;
    for (StateId &point : order)
      point = stateAt[point];
    return [all = kept, order = std::move(order), end, layout = RowLayout(system.variables),
            count = system.variables.size()](StateId state) -> StateMeaning {
      if (state == end || order[state] == None)
        return {{}, {}, /*isChoosing=*/state != end};
      StateMeaning meaning{all->place(order[state]), std::vector<std::optional<DataValue>>(count)};
      std::vector<int64_t> row = all->row(order[state]);
      for (VariableId id = 0; id < count; ++id)
        if (all->isLive(meaning.locations, id))
          meaning.values[id] = layout.valueOf(id, row);
      return meaning;
    };
  }

  void checkBudget() {
    limit = budget.exceeded();
    budget.progress({states.size(), edgeCount, 0});
  }

  void addEdge(StateId from, LabelId label, StateId to) {
    ++edgeCount;
    builder.add(from, label, to);
  }

  bool isEnd(uint32_t state) {
    return rest.contains(states.place(state)) && stepsFrom(system, states.place(state)).empty();
  }

  /// The state of the LTS, which has one END.
  StateId pointOf(uint32_t state) {
    if (isViolation(system, states.place(state)))
      return ErrorState;
    if (state >= points.size())
      points.resize(state + 1);
    std::optional<StateId> &point = points[state];
    if (point)
      return *point;
    bool ends = isEnd(state);
    if (!ends || !endState)
      point = builder.addState();
    if (ends && !endState) {
      endState = point;
      builder.setEnd(*endState);
    }
    if (ends)
      point = endState;
    else if (rest.contains(states.place(state)))
      builder.setIdle(*point);
    return *point;
  }

  /// A state for each valuation that matters; where there are several, one before them that chooses.
  StateId addInitialStates() {
    if (isViolation(system, initialPlace(system)) || states.initialCount() > 1) {
      StateId start = builder.addState();
      states.initialStates([&](uint32_t state) {
        addEdge(start, LabelTable::Tau, pointOf(state));
        if (states.size() % 1024 == 0)
          checkBudget();
        return limit == Budget::Limit::None;
      });
      return start;
    }
    StateId start = 0;
    states.initialStates([&](uint32_t state) {
      start = pointOf(state);
      return true;
    });
    return start;
  }

  LabelId labelOf(uint32_t state, const FiniteStates::Successor &successor) {
    const ProgramAction &action = successor.action;
    LabelId seen = system.visible(action.label);
    if (seen == LabelTable::Tau)
      return LabelTable::Tau;
    std::vector<DataValue> message;
    for (Term value : successor.message)
      message.push_back(states.evaluator().evaluate(value, states.row(state)));
    LabelId label = action.communicates() ? valueLabel(*system.labels, action, message, successor.delivery) : seen;
    if (seen != action.label)
      label = system.labels->intern(nameOfRule(system.labels->text(label)));
    if (values && label != seen && occurring.insert(label).second && !llvm::is_contained((*values)[seen], label))
      (*values)[seen].push_back(label);
    return label;
  }

  void addSteps(uint32_t state) {
    uint64_t unlimited = std::numeric_limits<uint64_t>::max();
    StateId from = pointOf(state);
    states.successors(state, unlimited, [&](const FiniteStates::Successor &successor) {
      addEdge(from, labelOf(state, successor), pointOf(successor.state));
    });
  }

  ChannelValues *values;
  llvm::DenseSet<LabelId> occurring;
  const ProgramSystem &system;
  PlacesOfRest rest{system};
  const Budget &budget;
  std::shared_ptr<FiniteStates> kept;
  FiniteStates &states = *kept;
  LtsBuilder builder;
  std::vector<std::optional<StateId>> points; ///< By number of the state.
  std::optional<StateId> endState;
  uint64_t edgeCount = 0;
  Budget::Limit limit = Budget::Limit::None;
};

} // namespace

llvm::Expected<Lts> tenon::lowerToLts(const ProgramSystem &system, const Budget &budget, ChannelValues *values,
                                      StateMeanings *meanings) {
  assert(!findInfiniteVariable(system.variables));
  return SystemEnumeration(system, budget, values).run(meanings);
}
