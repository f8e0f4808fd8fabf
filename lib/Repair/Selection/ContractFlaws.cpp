//===- ContractFlaws.cpp - Ways to keep a contract that help nobody -------===//

#include "ContractFlaws.h"

#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

ContractFlaws::ContractFlaws(StringRef system, const StateSpace &faulty, const DenseSet<LabelId> &watched,
                             Lowering &lowering)
    : faulty(faulty), guaranteed(watched.begin(), watched.end()) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  if (!data)
    return;
  if (std::optional<ProgramSystem> programs = lowerSystem(*data, lowering))
    for (const Program &program : programs->components)
      for (const ProgramTransition &transition : program.transitions)
        for (const ProgramAction::Store &store : transition.action.stores)
          // The assumptions may allow only one value to be received.
          if (const ProgramVariable &variable = programs->variables[store.variable];
              !variable.isScratch && transition.action.inputs.empty())
            assigned.insert(variable.name);
}

bool ContractFlaws::isGuaranteed(LabelId action) const {
  return any_of(guaranteed, [&](LabelId label) { return faulty.labels->covers(action, label); });
}

bool ContractFlaws::isOutOfRange(LabelId action) const {
  auto withoutValue = [&](LabelId label) {
    LabelPath path = faulty.labels->path(label);
    return path.back().isNumber() && !faulty.labels->isTagged(label) ? path.drop_back() : LabelPath();
  };
  LabelPath own = withoutValue(action);
  return !own.empty() && !isGuaranteed(action) &&
         count_if(guaranteed, [&](LabelId label) { return withoutValue(label) == own; }) > 1;
}

unsigned ContractFlaws::count(const Revision &revision, const Behavior &after) const {
  bool invents = any_of(make_first_range(after.partners), [&](LabelId action) {
    return !faulty.partners.contains(action) && !faulty.labels->isTagged(action) && !isGuaranteed(action);
  });
  bool drops = any_of(make_first_range(faulty.partners), [&](LabelId action) {
    return after.partners.lookup(action) < faulty.partners.lookup(action) && isGuaranteed(action);
  });
  bool refuses = revision.isGuess() &&
                 (any_of(revision.kinds, restricts) || (revision.has(EditKind::Remove) && revision.changesValues));
  bool standsStill = after.isComplete && !after.isSampled && !std::ranges::includes(after.varying, assigned);
  return unsigned(invents) + unsigned(drops) + unsigned(refuses) + unsigned(standsStill);
}

} // namespace tenon
