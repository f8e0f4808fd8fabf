//===- SavedAssumptions.cpp - The assumptions of earlier format versions --===//

#include "SavedAssumptions.h"

using namespace llvm;

namespace tenon {

std::optional<std::vector<Operand>> operandsOfSavedAssumptions(const MonitoredSystem &system,
                                                               const VerifyOptions &options, const ActionNames &names) {
  bool isGiven = options.assumption || !options.assumptionsOfSides.empty();
  if (!isGiven || names.usesReadableNames(options) || !options.split.items.empty() ||
      none_of(system.network.components, isThreadLink))
    return std::nullopt;
  // isThreadLink() recognizes the start and join flags of threads by their `origin`. Clear it, so that decompose()
  // treats them like any other component.
  std::vector<Operand> operands = system.operands;
  for (Operand &operand : operands)
    for (Component &component : operand.components)
      if (isThreadLink(component))
        component.origin = nullptr;
  return operands;
}

} // namespace tenon
