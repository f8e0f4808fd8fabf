//===- RaceChecks.cpp - Freedom from data races ---------------------------===//

#include "tenon/Check/Goals/Checker.h"

namespace tenon {

void Checker::checkRaces(const Question &question, std::optional<DefinitionRef>) {
  addUnknown(question, CheckKind::Race, "", "no engine looks for the races of a model");
}

} // namespace tenon
