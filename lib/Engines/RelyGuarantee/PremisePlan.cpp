//===- PremisePlan.cpp - A premise and its parts, before any diagram ------===//

#include "PremisePlan.h"

using namespace llvm;

namespace tenon::rely {

PremisePlan::PremisePlan(Subject given, Context &context)
    : original(std::move(given)), subject(original), cast(castOf(subject, context)) {
  StringMap<uint32_t> known;
  for (auto [number, copy] : enumerate(cast.copies)) {
    std::string key = instanceName(copy.definition, copy.arguments, *context.model.labels);
    if (copy.isSpawned) // Each thread gets its open arguments in variables of its own.
      key += hasOpenArgument(copy.arguments, context.model) ? " " + std::to_string(number) : " spawned";
    auto [entry, isNew] = known.try_emplace(key, parts.size());
    if (isNew) {
      std::optional<Subject> alone = context.hasStopped() ? std::nullopt : subjectOf(copy, subject, context.lowering);
      if (!alone) {
        context.fail();
        return;
      }
      parts.push_back(std::make_shared<PremisePlan>(std::move(*alone), context));
    }
    partNumbers.push_back(entry->second);
  }
}

} // namespace tenon::rely
