//===- JointMonitor.cpp - Several monitors at once ------------------------===//

#include "tenon/Core/Program/JointMonitor.h"

#include "llvm/ADT/STLExtras.h"

#include <map>

using namespace llvm;

namespace tenon {

static bool rejectsAt(const Program &monitor, Location location) {
  return location == ErrorLocation || !monitor.locations[location].accepting;
}

static bool hasInAlphabet(const Program &program, LabelId label) {
  return binary_search(program.events, label) || binary_search(program.channels, label);
}

bool isPassiveMonitor(const Monitor &monitor, const ProgramSystem &system) {
  const Program &program = monitor.program;
  bool allAccept = all_of(system.components, [](const Program &component) {
    return all_of(component.locations, std::mem_fn(&ProgramLocation::accepting));
  });
  // Joint monitors exclude a spawned thread with a non-accepting initial location, because a property gives such a
  // thread an extra step (Lower/Properties/UnstartedThreads.h).
  auto rejectsUnstarted = [](const Program &one) { return one.isSpawned && !one.locations[one.initial].accepting; };
  return monitor.role != Monitor::Role::Target && none_of(system.components, rejectsUnstarted) &&
         (!monitor.isObserver || (program.events.empty() && program.channels.empty())) &&
         all_of(program.transitions, [&](const ProgramTransition &t) {
           bool isUrgent = system.reading == ConstraintReading::Urgent && t.from != program.initial;
           return t.action.kind != ActionKind::Constraint || (allAccept && !isUrgent && rejectsAt(program, t.to));
         });
}

bool mayBeViolated(const Monitor &monitor, const ProgramSystem &system) {
  const Program &program = monitor.program;
  auto isSeen = [&](LabelId label) { return hasInAlphabet(program, system.visible(label)); };
  return rejectsAt(program, program.initial) ||
         any_of(program.transitions,
                [](const ProgramTransition &t) { return t.action.kind == ActionKind::Constraint; }) ||
         any_of(system.components,
                [&](const Program &part) { return any_of(part.events, isSeen) || any_of(part.channels, isSeen); });
}

namespace {

class MonitorProduct {
public:
  MonitorProduct(ArrayRef<Monitor> factors, TermContext &context) : monitors(factors), terms(context) {}
  std::optional<Program> build(size_t maxTransitions);

private:
  Location locationOf(const Place &tuple);
  void addConstraints(Location from);
  bool addEvents(Location from, LabelId label, size_t maxTransitions);
  Term conjunction(Term a, Term b) const { return a && b ? terms.andOf({a, b}) : a ? a : b; }

  ArrayRef<Monitor> monitors;
  TermContext &terms;
  Program product;
  std::vector<Place> tuples;
  std::map<Place, Location> locationOfTuple;
};

} // namespace

Location MonitorProduct::locationOf(const Place &tuple) {
  if (is_contained(tuple, ErrorLocation))
    return ErrorLocation;
  auto [known, isNew] = locationOfTuple.try_emplace(tuple, tuples.size());
  if (isNew) {
    ProgramLocation &location = product.locations.emplace_back();
    location.name = "Q" + std::to_string(tuples.size());
    for (auto [monitor, at] : zip(monitors, tuple))
      location.accepting &= !rejectsAt(monitor.program, at);
    tuples.push_back(tuple);
  }
  return known->second;
}

void MonitorProduct::addConstraints(Location from) {
  for (auto [monitor, at] : zip(monitors, tuples[from]))
    for (const ProgramTransition &transition : monitor.program.transitionsFrom(at))
      if (transition.action.kind == ActionKind::Constraint) {
        ProgramTransition &test = product.transitions.emplace_back(transition);
        test.from = from;
        test.to = ErrorLocation;
      }
}

/// Adds the product's transitions for a label, and returns false if there are too many. If one monitor has no
/// transition for the label, the product has none either, and so goes to ERROR like that monitor.
bool MonitorProduct::addEvents(Location from, LabelId label, size_t maxTransitions) {
  std::vector<std::pair<ProgramAction, Place>> combinations{{ProgramAction(), tuples[from]}};
  combinations.front().first.label = label;
  for (auto [number, monitor] : enumerate(monitors)) {
    if (!hasInAlphabet(monitor.program, label))
      continue;
    for (const auto &[action, tuple] : std::exchange(combinations, {}))
      for (const ProgramTransition &transition : monitor.program.transitionsFrom(tuple[number])) {
        const ProgramAction &own = transition.action;
        if (own.kind != ActionKind::Event || own.label != label)
          continue;
        auto &[joint, target] = combinations.emplace_back(action, tuple);
        joint.guard =
            conjunction(joint.guard, own.defined && own.guard ? terms.implies(own.defined, own.guard) : own.guard);
        joint.guardAfter = conjunction(joint.guardAfter, own.guardAfter);
        joint.acceptsUndefined &= own.acceptsUndefined;
        if (joint.inputs.empty())
          joint.inputs = own.inputs;
        target[number] = transition.to;
      }
    if (product.transitions.size() + combinations.size() > maxTransitions)
      return false;
  }
  for (const auto &[action, tuple] : combinations)
    product.transitions.push_back({from, action, locationOf(tuple), {}, {}});
  return true;
}

std::optional<Program> MonitorProduct::build(size_t maxTransitions) {
  Place start;
  for (const Monitor &monitor : monitors) {
    start.push_back(monitor.program.initial);
    append_range(product.events, concat<const LabelId>(monitor.program.events, monitor.program.channels));
  }
  llvm::sort(product.events);
  product.events.erase(llvm::unique(product.events), product.events.end());
  product.initial = locationOf(start);
  for (Location from = 0; from < tuples.size(); ++from) {
    addConstraints(from);
    for (LabelId label : product.events)
      if (!addEvents(from, label, maxTransitions))
        return std::nullopt;
  }
  return std::move(product);
}

std::optional<ProgramSystem> withJointMonitor(ProgramSystem system, ArrayRef<Monitor> monitors, size_t maxTransitions) {
  std::optional<Program> product = MonitorProduct(monitors, *system.terms).build(maxTransitions);
  if (!product)
    return std::nullopt;
  system.monitor = Monitor{std::move(*product)};
  system.reading = ConstraintReading::Interleaved; // isPassiveMonitor() excludes urgent constraints.
  return system;
}

SmallVector<size_t, 2> monitorsViolatedBy(ArrayRef<std::pair<uint32_t, uint32_t>> movers, const ProgramSystem &joint,
                                          ArrayRef<Monitor> monitors) {
  const ProgramTransition &last = transitionAt(joint, movers.back());
  LabelId label = joint.visible(transitionAt(joint, movers.front()).action.label);
  bool isConstraint = movers.back().first == joint.components.size() && last.action.kind == ActionKind::Constraint;
  auto isSame = [&](const ProgramTransition &own) {
    return own.action.kind == ActionKind::Constraint && own.range.Start == last.range.Start;
  };

  SmallVector<size_t, 2> found;
  for (auto [position, monitor] : enumerate(monitors))
    if (isConstraint ? any_of(monitor.program.transitions, isSame) : hasInAlphabet(monitor.program, label))
      found.push_back(position);
  return found;
}

} // namespace tenon
