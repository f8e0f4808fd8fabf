//===- Answer.cpp - The answer to a question ------------------------------===//

#include "tenon/Check/Goals/Answer.h"

using namespace llvm;

namespace tenon {

std::string remarkOnMissingRun(StringRef limit) {
  return "the run could not be shown in full: " + limit.str();
}

StringRef verdictName(Verdict verdict) {
  switch (verdict) {
  case Verdict::Holds:
    return "holds";
  case Verdict::Violated:
    return "violated";
  case Verdict::Unknown:
    return "unknown";
  }
  llvm_unreachable("all verdicts are covered");
}

StringRef outcomeName(RepairOutcome outcome) {
  switch (outcome) {
  case RepairOutcome::Verified:
    return "verified";
  case RepairOutcome::Repaired:
    return "repaired";
  case RepairOutcome::Trivial:
    return "trivial";
  case RepairOutcome::Diverges:
    return "diverges";
  case RepairOutcome::Unrepairable:
    return "unrepairable";
  case RepairOutcome::Unknown:
    return "unknown";
  }
  llvm_unreachable("all outcomes are covered");
}

StringRef Answer::verdictText() const {
  return vacuous && verdict == Verdict::Holds ? "vacuous" : verdictName(verdict);
}

void Answer::setVacuous(const std::string &why) {
  vacuous = true;
  reason += (reason.empty() ? "" : "; ") + ("nothing was checked: " + why);
  if (certified == true)
    certified.reset();
}

StringRef checkKindName(CheckKind kind) {
  static constexpr const char *Names[] = {
      "deadlock",    "safety",     "progress",      "ltl",          "refinement", "simulation", "interface", "repair",
      "equivalence", "controller", "compatibility", "reachability", "stuck",      "invariant",  "contract",  "race"};
  return Names[static_cast<size_t>(kind)];
}

std::vector<Run *> Answer::runs() {
  std::vector<Run *> all;
  if (counterexample)
    all.push_back(&*counterexample);
  if (auto *sets = std::get_if<TerminalSets>(&evidence))
    for (TerminalSetReport &set : sets->listedSets)
      all.push_back(&set.run);
  if (auto *proof = std::get_if<ContractReport>(&evidence); proof && proof->run)
    all.push_back(&*proof->run);
  return all;
}

} // namespace tenon
