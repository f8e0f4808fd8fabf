//===- RepairQuestion.cpp - What a repair is asked for, in words ----------===//

#include "tenon/Repair/Selection/RepairSearch.h"

using namespace llvm;

namespace tenon {

RepairQuestion RepairQuestion::of(const Goal &goal) {
  bool isRepair = goal.kind == Goal::Kind::Repair;
  return {(isRepair ? goal.system : goal.subject).text.str(), "", goal.property.text.str(),
          isRepair ? Goal::Kind::Satisfies : goal.kind, goal.fairness};
}

bool RepairQuestion::hasSameGoal(const RepairQuestion &other) const {
  return kind == other.kind && system == other.system && property == other.property && fairness == other.fairness;
}

std::string RepairQuestion::goalText() const {
  static constexpr const char *Fairness[] = {"", " fair on", " fair off", " fair weak"};
  switch (kind) {
  case Goal::Kind::DeadlockFree:
    return "deadlockfree";
  case Goal::Kind::ErrorFree:
    return "errorfree";
  case Goal::Kind::StuckFree:
    return "stuckfree";
  case Goal::Kind::RaceFree:
    return "racefree";
  case Goal::Kind::Refines:
    return "refines " + property;
  case Goal::Kind::Simulates:
    return "simulates " + property;
  default:
    return property.empty() ? "safety" : property + Fairness[static_cast<size_t>(fairness)];
  }
}

std::string RepairQuestion::statement() const {
  if (kind == Goal::Kind::DeadlockFree)
    return system + " has no deadlock";
  if (kind == Goal::Kind::Contract)
    return system + " keeps its " + property;
  if (kind == Goal::Kind::StuckFree)
    return system + " has no stuck thread";
  if (kind == Goal::Kind::RaceFree)
    return system + " has no data race";
  if (kind == Goal::Kind::ErrorFree ||
      (kind == Goal::Kind::Satisfies && (property.empty() || property == DefaultProgress)))
    return system + (property.empty() ? " never comes to ERROR" : " makes progress");
  return system + (kind == Goal::Kind::Satisfies ? " satisfies " : " ") + goalText();
}

ArrayRef<StringLiteral> repairMethodNames() {
  static constexpr StringLiteral Names[] = {"exact", "approximate", "aggressive", "restriction", "best", "mutation"};
  return Names;
}

StringRef repairMethodName(RepairMethod method) {
  return repairMethodNames()[static_cast<size_t>(method)];
}

std::optional<RepairMethod> findRepairMethod(StringRef name) {
  ArrayRef<StringLiteral> names = repairMethodNames();
  const StringLiteral *found = find(names, name);
  return found == names.end() ? std::nullopt : std::optional(static_cast<RepairMethod>(found - names.begin()));
}

} // namespace tenon
