//===- FiniteProgram.cpp - The states of a program with finite data -------===//

#include "tenon/Lower/Finite/FiniteProgram.h"

#include "../Channels/ChannelEndLabels.h"
#include "../Components/RunLengths.h"

#include "tenon/Core/CompiledSteps/RowEvaluator.h"
#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/TermInterpreter.h"
#include "tenon/Support/Advice.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringMap.h"

#include "llvm/ADT/SetVector.h"
#include <cmath>

using namespace tenon;

const ProgramVariable *tenon::findInfiniteVariable(llvm::ArrayRef<ProgramVariable> variables) {
  auto found = llvm::find_if(variables, [](const ProgramVariable &variable) { return !smallDomainOf(variable); });
  return found == variables.end() ? nullptr : found;
}

namespace {

/// A location with values.
struct State {
  Location location = 0;
  std::vector<int64_t> row;
  Work workOfRow = 0; ///< What it takes to make and to look up a row like this.
};

/// A state as it is kept. Its bytes come from encodeRunLengths().
struct StoredState {
  Location location;
  llvm::StringRef runs;
};

class Enumeration {
public:
  Enumeration(const Program &source, const std::shared_ptr<LabelTable> &labelTable, const Budget &runBudget,
              uint64_t mostStates, ChannelEndLabels &openLabels)
      : program(source), opened(openLabels), table(labelTable), budget(runBudget), maxStates(mostStates),
        layout(source.variables), evaluator(source.variables), live(liveVariables(source, source.variables.size())),
        builder(labelTable) {
    for (const ProgramVariable &variable : program.variables) {
      domains.push_back(*smallDomainOf(variable));
      initial.push_back(
          variable.initial ? evaluate(variable.initial, [](VariableId) -> DataValue { llvm_unreachable("a constant"); })
                           : DataValue());
    }
    for (LabelId event : program.events)
      builder.addLabel(event);
  }

  llvm::Expected<Lts> run(StateMeanings *meanings) {
    for (const ProgramTransition &transition : program.transitions)
      if (const ProgramAction &action = transition.action;
          countValues(action.inputs) > maxStates &&
          (action.isCompound || action.inputs.front().name->sort().length > 1))
        return tooLarge(describeInputs(action));
    collectChannels();
    StateId start = addInitialStates();
    State state{0, std::vector<int64_t>(layout.offset(program.variables.size()))};
    for (size_t next = 0; next < states.size() && limit == Budget::Limit::None; ++next) {
      state.location = states[next].location;
      decodeRunLengths(states[next].runs, state.row);
      state.workOfRow = tuning::WorkPerComponentLtsStateValue * std::min(state.row.size(), states[next].runs.size()) +
                        state.row.size();
      StateId from = numberOf[next];
      if (program.locations[state.location].end)
        builder.setEnd(from);
      if (program.locations[state.location].idle)
        builder.setIdle(from);
      for (const ProgramTransition &transition : program.transitionsFrom(state.location))
        addSteps(from, state, transition);
      checkBudget();
    }
    if (states.size() > maxStates)
      return tooLarge("has more than " + std::to_string(maxStates) + " states as a transition system" + largestData());
    if (limit != Budget::Limit::None)
      return llvm::createStringError("states of '" + program.name + "': " + budget.describe(limit));
    std::vector<StateId> order;
    Lts lts = builder.build(program.name, LtsBuilder::Keep::All).reachableFrom(start, order);
    if (meanings)
      *meanings = meaningsOf(order);
    return lts;
  }

private:
  StateMeanings meaningsOf(llvm::ArrayRef<StateId> order) const {
    // Only the first state can be one that is no location.
    size_t extra = numberOf.empty() ? 1 : numberOf.front();
    struct Kept {
      std::vector<Location> locations;
      std::vector<size_t> starts;
      std::string runs;
    };
    auto kept = std::make_shared<Kept>();
    for (StateId old : order.drop_front(extra)) {
      kept->locations.push_back(states[old - extra].location);
      kept->starts.push_back(kept->runs.size());
      kept->runs += states[old - extra].runs;
    }
    size_t width = layout.offset(program.variables.size());
    return [kept, width, extra, rows = layout, matters = live](StateId state) -> StateMeaning {
      if (state < extra)
        return {{}, {}, /*choosesInitialValues=*/true};
      StateMeaning meaning{{kept->locations[state - extra]}};
      std::vector<int64_t> row(width);
      decodeRunLengths(llvm::StringRef(kept->runs).drop_front(kept->starts[state - extra]), row);
      const llvm::BitVector &isLive = matters[meaning.locations.front()];
      meaning.values.resize(isLive.size());
      for (VariableId id : isLive.set_bits())
        meaning.values[id] = rows.valueOf(id, row);
      return meaning;
    };
  }

  //===--------------------------------------------------------------------===//
  // Limits
  //===--------------------------------------------------------------------===//

  llvm::Error tooLarge(const std::string &what) const {
    return llvm::createStringError(std::make_error_code(std::errc::value_too_large),
                                   "'" + program.name + "' " + what + optionAdvice("; --max-states raises the limit"));
  }

  /// A use of shared variables is an operation here, although the model has no message for it.
  std::string describeInputs(const ProgramAction &action) const {
    std::string name = table->plainText(action.label).str(), many = "more than " + std::to_string(maxStates);
    if (action.isOperation())
      return "by itself has to expect " + many + " combinations of values in one use of '" + name + "'";
    return (action.isCompound ? "receives a message on '" : "reads an array on '") + name + "' that can have " + many +
           " values";
  }

  /// Counts work before it is done, and says whether it may be.
  bool pay(Work work) {
    if (limit == Budget::Limit::None && !meter.spend(work))
      limit = meter.limit();
    return limit == Budget::Limit::None;
  }

  /// Returns the work of printing the scalars that a step sends into its label. Arrays that are sent whole cost
  /// nothing, and tuning::WorkPerComponentLtsStep covers the first scalar.
  static Work workOfMessage(const ProgramAction &action) {
    if (action.sentValues.empty() || passesColumns(action))
      return 0;
    uint64_t scalars = 0;
    for (Term value : action.sentValues)
      scalars += std::max<uint64_t>(value->sort().length, 1);
    return tuning::WorkPerMessageLabelScalar * (scalars - 1);
  }

  Work workOfTermsOf(const ProgramAction &action) {
    auto [entry, isNew] = workOfActions.try_emplace(&action);
    if (isNew)
      entry->second = tuning::WorkPerComponentLtsTerm * countSubterms(action.terms()) + workOfMessage(action);
    return entry->second;
  }

  /// The variables with the most values, which a user would look at first.
  std::string largestData() const {
    std::vector<VariableId> ids;
    for (VariableId id = 0; id < program.variables.size(); ++id)
      ids.push_back(id);
    auto bits = [&](VariableId id) { return static_cast<double>(layout.size(id)) * std::log2(domains[id].size()); };
    llvm::stable_sort(ids, [&](VariableId a, VariableId b) { return bits(a) > bits(b); });
    std::string text;
    for (VariableId id : llvm::ArrayRef(ids).take_front(3)) {
      text += (text.empty() ? " ('" : ", '") + program.variables[id].name + "' has ";
      size_t size = layout.size(id);
      text += (size > 1 ? std::to_string(size) + " times " : "") + std::to_string(domains[id].size()) + " values";
    }
    return text.empty() ? text : text + ")";
  }

  void checkBudget() {
    if (states.size() > maxStates && limit == Budget::Limit::None)
      limit = Budget::Limit::States;
    if (++steps % 1024 != 0 || limit != Budget::Limit::None)
      return;
    limit = budget.exceeded();
    budget.progress({states.size(), edgeCount, 0});
  }

  //===--------------------------------------------------------------------===//
  // States
  //===--------------------------------------------------------------------===//

  StateId visit(Location location, std::vector<int64_t> row) {
    if (location == ErrorLocation)
      return ErrorState;
    if (program.locations[location].end) // An LTS has one END. Nothing is live there.
      location = static_cast<Location>(
          llvm::find_if(program.locations, [](const ProgramLocation &l) { return l.end; }) - program.locations.begin());
    for (VariableId id = 0; id < program.variables.size(); ++id)
      if (!live[location][id])
        std::fill_n(row.begin() + static_cast<ptrdiff_t>(layout.offset(id)), layout.size(id), domains[id].low);
    key.clear();
    encodeRunLengths(row, key);
    key.append(reinterpret_cast<const char *>(&location), sizeof(location));
    auto [entry, isNew] = known.try_emplace(key, 0);
    if (isNew) {
      entry->second = builder.addState();
      numberOf.push_back(entry->second);
      states.push_back({location, entry->first().drop_back(sizeof(location))});
    }
    return entry->second;
  }

  /// A state for each valuation that matters; where there are several, one before them that chooses.
  StateId addInitialStates() {
    if (program.initial == ErrorLocation) {
      StateId start = builder.addState();
      addEdge(start, LabelTable::Tau, ErrorState);
      return start;
    }
    std::vector<std::pair<size_t, VariableId>> open; // Numbers in the row that can start with anything.
    std::vector<int64_t> row;
    for (VariableId id = 0; id < program.variables.size(); ++id)
      for (size_t i = 0; i < layout.size(id); ++i) {
        if (!program.variables[id].initial && live[program.initial][id] && domains[id].size() > 1)
          open.emplace_back(row.size(), id);
        row.push_back(program.variables[id].initial ? static_cast<int64_t>(initial[id].elements[i].numerator)
                                                    : domains[id].low);
      }
    if (open.empty())
      return visit(program.initial, row);
    StateId start = builder.addState();
    for (bool more = true; more && limit == Budget::Limit::None;) {
      addEdge(start, LabelTable::Tau, visit(program.initial, row));
      checkBudget();
      more = false;
      for (auto [place, id] : llvm::reverse(open)) { // Counts up.
        if (row[place] < domains[id].high) {
          ++row[place];
          more = true;
          break;
        }
        row[place] = domains[id].low;
      }
    }
    return start;
  }

  void addEdge(StateId from, LabelId label, StateId to) {
    if (++edgeCount % 1024 == 0 && limit == Budget::Limit::None) {
      budget.progress({states.size(), edgeCount, 0});
      limit = budget.exceeded();
    }
    builder.add(from, label, to);
  }

  //===--------------------------------------------------------------------===//
  // Channels
  //===--------------------------------------------------------------------===//

  struct ChannelUse {
    bool isRead = false, isWritten = false;
    llvm::SetVector<LabelId> read; ///< Values that some read takes.
  };

  /// `base` is the label with the values. It is tau for an undefined message.
  LabelId open(LabelId channel, LabelId base, ChannelEndRole mark) {
    auto sign = static_cast<char>(mark);
    auto [entry, isNew] = channelEndNumbers.try_emplace({channel, base, sign});
    if (isNew) {
      pay(tuning::WorkPerComponentLtsLabel);
      std::optional<LabelPath> values =
          base == LabelTable::Tau ? std::nullopt : std::optional(table->after(channel, base));
      entry->second = table->variant(values ? base : channel, values ? values->size() + 1 : 0, {&sign, 1});
      opened[entry->second] = {mark, channel, values};
    }
    return entry->second;
  }

  LabelId undefined(LabelId channel, ChannelEndRole mark) { return open(channel, LabelTable::Tau, mark); }

  void collectChannels() {
    for (LabelId channel : program.channels)
      channels[channel];
    for (const ProgramTransition &transition : program.transitions) {
      const ProgramAction &action = transition.action;
      if (action.kind == ActionKind::Write)
        channels[action.label].isWritten = true;
      if (action.kind != ActionKind::Read)
        continue;
      ChannelUse &use = channels[action.label];
      use.isRead = true;
      if (!action.isOperation() && pay(tuning::WorkPerComponentLtsLabel * countValues(action.inputs)))
        forEachValue(action.inputs,
                     [&](llvm::ArrayRef<DataValue> values) { use.read.insert(valueLabel(*table, action, values)); });
    }
    for (auto &[channel, use] : channels) {
      // Also one that no action uses is in the alphabet: nobody else has it for himself.
      bool isIdle = !use.isRead && !use.isWritten;
      if (use.isRead || isIdle)
        builder.addLabel(undefined(channel, ChannelEndRole::ReadOutOfRange));
      if (use.isWritten || isIdle)
        builder.addLabel(undefined(channel, ChannelEndRole::Write));
      for (LabelId base : use.read)
        builder.addLabel(open(channel, base, ChannelEndRole::Read));
    }
  }

  //===--------------------------------------------------------------------===//
  // Steps
  //===--------------------------------------------------------------------===//

  void addSteps(StateId from, const State &state, const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    if (!pay(tuning::WorkPerComponentLtsGuard))
      return;
    bool defined = evaluator.holds(action.defined, state.row);
    if (defined && !evaluator.holds(action.guard, state.row)) {
      if (isAnswerToCall(action)) // A caller that has failed does not wait for the operation's guard.
        addEdge(from, undefined(action.label, ChannelEndRole::ReadOutOfRange), from);
      return;
    }
    if (!pay((tuning::WorkPerComponentLtsStep + workOfTermsOf(action) + state.workOfRow) * countValues(action.inputs)))
      return;
    if (action.kind == ActionKind::Read)
      addReads(from, state, transition, defined);
    else if (action.kind != ActionKind::Write)
      addEdge(from, action.label, defined ? *finish(state, transition) : ErrorState);
    else if (defined)
      addWrites(from, state, transition);
    else
      addEdge(from, undefined(action.label, ChannelEndRole::Write), ErrorState);
  }

  /// It is false if a value leaves its range.
  bool apply(const ProgramAction::Store &store, ValueRow before, llvm::MutableArrayRef<int64_t> after) {
    SmallDomain domain = domains[store.variable];
    llvm::MutableArrayRef<int64_t> numbers = after.slice(layout.offset(store.variable), layout.size(store.variable));
    if (!store.index)
      return evaluator.assign(store.variable, store.value, before, after) && isWithin(numbers, domain);
    Rational number = evaluator.evaluateScalar(store.value, before);
    if (!domain.contains(number))
      return false;
    numbers[static_cast<int64_t>(evaluator.evaluateScalar(store.index, before).numerator)] =
        static_cast<int64_t>(number.numerator);
    return true;
  }

  /// The state after the step with the evaluator's inputs; nothing if it does not take these.
  std::optional<StateId> finish(const State &state, const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    if (!evaluator.holds(action.definedAfter, state.row))
      return ErrorState;
    if (!evaluator.holds(action.guardAfter, state.row))
      return std::nullopt;
    std::vector<int64_t> row = state.row;
    for (const ProgramAction::Store &store : action.stores)
      if (!apply(store, state.row, row))
        return ErrorState;
    return visit(transition.to, std::move(row));
  }

  void addReads(StateId from, const State &state, const ProgramTransition &transition, bool defined) {
    const ProgramAction &action = transition.action;
    llvm::SmallDenseSet<LabelId, 8> own;
    forEachValue(action.inputs, [&](llvm::ArrayRef<DataValue> values) {
      evaluator.setInputs(values);
      std::optional<StateId> to = defined ? finish(state, transition) : ErrorState;
      // An operation that fails has no result. It says so as if it wrote, and every caller listens.
      if (to == ErrorState && !action.sentValues.empty())
        return addEdge(
            from, open(action.label, valueLabel(*table, action, values, Delivery::ResultFailed), ChannelEndRole::Write),
            ErrorState);
      if (!to && action.isOperation())
        return;
      std::vector<DataValue> message = values;
      for (Term result : action.sentValues)
        message.push_back(evaluator.evaluate(result, state.row));
      LabelId base = *own.insert(valueLabel(*table, action, message)).first;
      if (to)
        addEdge(from, open(action.label, base, ChannelEndRole::Read), *to);
      if (to == ErrorState && action.isOperation())
        addEdge(from, open(action.label, base, ChannelEndRole::FailingAnswer), ErrorState);
    });
    for (LabelId base : channels[action.label].read)
      if (!own.contains(base) && (!action.blocksOutOfRange || !defined))
        addEdge(from, open(action.label, base, ChannelEndRole::ReadOutOfRange), ErrorState);
    if (!action.isOperation() && (!action.blocksOutOfRange || !defined))
      addEdge(from, undefined(action.label, ChannelEndRole::ReadUnlistedValue), ErrorState);
    // What is undefined is the writer's error.
    addEdge(from, undefined(action.label, ChannelEndRole::ReadOutOfRange), from);
  }

  void addWrites(StateId from, const State &state, const ProgramTransition &transition) {
    const ProgramAction &action = transition.action;
    std::vector<DataValue> message;
    for (Term value : action.sentValues)
      message.push_back(evaluator.evaluate(value, state.row));
    if (!action.inputs.empty())
      addEdge(from,
              open(action.label, valueLabel(*table, action, message, Delivery::ResultFailed),
                   ChannelEndRole::ReadOutOfRange),
              from);
    forEachValue(action.inputs, [&](llvm::ArrayRef<DataValue> result) {
      evaluator.setInputs(result);
      message.resize(action.sentValues.size());
      llvm::append_range(message, result);
      if (std::optional<StateId> to = finish(state, transition))
        addEdge(from, open(action.label, valueLabel(*table, action, message), ChannelEndRole::Write), *to);
      else if (isCall(action) && action.inputs.empty())
        addEdge(from, open(action.label, valueLabel(*table, action, message), ChannelEndRole::BlockedCall), from);
    });
  }

  const Program &program;
  ChannelEndLabels &opened;
  llvm::DenseMap<std::tuple<LabelId, LabelId, char>, LabelId> channelEndNumbers;
  llvm::DenseMap<const ProgramAction *, Work> workOfActions;
  std::shared_ptr<LabelTable> table;
  const Budget &budget;
  WorkMeter meter{budget};
  uint64_t maxStates;
  RowLayout layout;
  RowEvaluator evaluator;
  std::vector<llvm::BitVector> live;
  LtsBuilder builder;
  std::vector<SmallDomain> domains;
  std::vector<DataValue> initial;
  llvm::MapVector<LabelId, ChannelUse> channels;
  llvm::StringMap<StateId> known;
  std::vector<StoredState> states; ///< Their bytes belong to `known`.
  std::vector<StateId> numberOf;   ///< Of the states in the LTS.
  std::string key;
  uint64_t steps = 0, edgeCount = 0;
  Budget::Limit limit = Budget::Limit::None;
};

} // namespace

llvm::Expected<Lts> tenon::lowerToLts(const Program &program, const std::shared_ptr<LabelTable> &labels,
                                      const Budget &budget, uint64_t maxStates, StateMeanings *meanings) {
  ChannelEndLabels unwanted;
  return lowerToUnpairedLts(program, labels, budget, maxStates, meanings, unwanted);
}

llvm::Expected<Lts> tenon::lowerToUnpairedLts(const Program &program, const std::shared_ptr<LabelTable> &labels,
                                              const Budget &budget, uint64_t maxStates, StateMeanings *meanings,
                                              ChannelEndLabels &open) {
  assert(!findInfiniteVariable(program.variables));
  return Enumeration(program, labels, budget, maxStates, open).run(meanings);
}
