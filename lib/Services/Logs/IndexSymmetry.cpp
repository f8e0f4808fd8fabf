//===- IndexSymmetry.cpp - Whether a model is symmetric in its threads ----===//

#include "IndexSymmetry.h"

#include "UnloggedClosure.h"

#include "tenon/Core/Lts/Relations.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

namespace {

struct GraphStep {
  StateId from, to;
  const StepRule *rule; ///< Null for a step from the artificial root, state 0, to an initial state.
  ScalarValues message;
};

} // namespace

/// Returns all transitions of the system's state graph. Returns none if there are too many, or if some values were not
/// enumerated.
static std::vector<GraphStep> allStepsOf(ValidationContext &context) {
  std::vector<GraphStep> steps;
  std::deque<Row> rows(1);
  StringMap<StateId> numbers;
  StateKey key;
  auto numberOf = [&](const Row &row) {
    if (context.goalMonitors.violatedWatcher(row))
      return ErrorState;
    context.keyBuilder.buildKey(row, key);
    auto [entry, isNew] = numbers.try_emplace(key.bytes, rows.size());
    if (isNew)
      rows.push_back(row);
    return entry->second;
  };
  context.stepper.skippedStepReason = nullptr;
  for (Row &row : context.stepper.initialRows()) {
    if (Stepper::firstUnspecified(context.rules.monitoredSlots, row))
      return {};
    context.goalMonitors.startIn(row);
    steps.push_back({0, numberOf(row), nullptr, {}});
  }
  for (StateId from = 1; from < rows.size(); ++from)
    for (const StepRule *rule : candidateRulesIn(context.rules, rows[from])) {
      if (steps.size() > tuning::MaxTransitionsForLogSymmetry ||
          Stepper::firstUnspecified(rule->access.reads, rows[from]))
        return {};
      context.stepper.forEachMove(*rule, rows[from], {}, [&](const Move &move) {
        if (!move.step.leadsToError)
          context.goalMonitors.advance(rows[from], move);
        steps.push_back({from, move.step.leadsToError ? ErrorState : numberOf(move.successor), rule, move.message});
      });
    }
  return context.stepper.skippedStepReason ? std::vector<GraphStep>() : steps;
}

bool isSymmetricIn(ValidationContext &context, const NumberRange &family) {
  std::vector<GraphStep> steps = allStepsOf(context);
  NameParts prefix = splitName(family.familyName);
  auto labels = std::make_shared<LabelTable>();
  // Builds the LTS with permuted indices. Each label has everything that a log can reveal: the action, its message, and
  // which of the indexed components take part.
  auto permuted = [&](function_ref<int64_t(int64_t)> permutation) {
    auto renumber = [&](NameParts &name) {
      int64_t index = 0;
      bool isMember = name.size() > prefix.size() && ArrayRef(name).take_front(prefix.size()).equals(prefix) &&
                      to_integer(name[prefix.size()], index, 10);
      if (isMember)
        name[prefix.size()] = itostr(permutation(index));
      return isMember;
    };
    LtsBuilder builder(labels);
    for (const GraphStep &step : steps) {
      NameParts label;
      if (step.rule && step.rule->action) {
        renumber(label = step.rule->action->parts);
        append_range(label, map_range(step.message, itostr));
        std::set<NameParts> members;
        for (uint32_t partner : step.rule->participants)
          if (NameParts name = splitName(context.programs.components[partner].name); renumber(name))
            members.insert(std::move(name));
        for (const NameParts &member : members)
          append_range(label, member);
      }
      builder.reserveStates((step.to == ErrorState ? step.from : step.to) + 1);
      builder.add(step.from, label.empty() ? LabelTable::Tau : labels->intern(join(label, ".")), step.to);
    }
    return builder.build("");
  };
  if (steps.empty() || family.low == family.high)
    return family.low == family.high;
  Lts original = permuted([](int64_t index) { return index; });
  auto keepsRuns = [&](function_ref<int64_t(int64_t)> permutation) {
    return cantFail(compareLts(original, permuted(permutation), Equivalence::Branching, Budget())).equivalent;
  };
  int64_t low = family.low;
  return keepsRuns([&](int64_t index) { return index == low       ? low + 1
                                               : index == low + 1 ? low
                                                                  : index; }) &&
         keepsRuns([&](int64_t index) { return index == family.high ? low : index + 1; });
}

} // namespace tenon::logs
