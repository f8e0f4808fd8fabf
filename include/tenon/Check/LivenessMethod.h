//===- tenon/Check/LivenessMethod.h - Ways to decide progress and formulas ===//
//
// These functions apply the methods of SafetyMethod.h to liveness. All give the same verdicts, and runs of the network
// itself. Where a method would be unsound, the direct search answers: docs/liveness.md says where, and in which order
// Auto tries them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_LIVENESSMETHOD_H
#define TENON_CHECK_LIVENESSMETHOD_H

#include "tenon/Certify/Certify.h"
#include "tenon/Check/SafetyMethod.h"

namespace tenon {

/// What a search found, and how.
template <typename Search> struct LivenessAnswer {
  Search search;
  SafetyMethod method = SafetyMethod::Direct; ///< Never Auto.
  std::vector<std::string> notes = {};        ///< For the user: why the engine's method does not apply.
};

/// Decides as searchProgress() does. Methods other than the direct one find one terminal set for each requirement that
/// is violated. With `mayGiveUp`, a search that would take more than a few seconds ends with Budget::Limit::States.
LivenessAnswer<ProgressSearch> decideProgress(const Network &network, llvm::ArrayRef<ProgressRequirement> requirements,
                                              const SafetyEngine &engine, const Budget &budget, bool mayGiveUp = false);

/// Searches for a run of the network that violates a formula, such as certifyViolation() accepts. The statistics have
/// no states if the formula holds for every system.
LivenessAnswer<AcceptanceSearch> decideFormula(const Network &network, const FormulaQuestion &question,
                                               const SafetyEngine &engine, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_LIVENESSMETHOD_H
