//===- PartialRun.h - A run that more components join -----------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H

#include "PartsSystem.h"

#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// A run of some components of a system, which the others join one by one. A component that joins must do the *settled*
/// labels exactly as the run has them, and may insert steps with its other labels, which are settled from then on.
/// Nothing is ever taken back, so a failure only suggests that the whole system has no such run.
class PartialRun {
public:
  /// Of each step only the rule is needed, and the movers and targets of those who will not join.
  PartialRun(const PartsSystem &system, Trace steps, llvm::DenseSet<LabelId> settled, bool allowsError,
             const Budget &budget);

  /// Adds a shortest way for the component to follow the run, or with `toError` to reach ERROR along it. The run ends
  /// where a component reaches ERROR. Returns whether there is a way. O(length × transitions of the component).
  bool join(uint32_t component, bool toError = false);
  /// The outsiders that cannot follow the run even if they have their other labels to themselves, the earliest first.
  std::vector<uint32_t> refusers(const std::vector<bool> &isInside);
  /// Lets all outsiders join that the run involves, and returns nothing if they have. Otherwise it returns the first
  /// that cannot, or that makes the run too long, and those whose steps have involved it.
  std::vector<uint32_t> complete(std::vector<bool> isInside);

  const Trace &trace() const { return run; }
  /// If there is one, the results mean nothing.
  Budget::Limit limit() const { return meter.limit(); }

private:
  struct Way {
    std::optional<std::vector<Transition>> transitions;
    size_t refused = 0; ///< If there are none, this is the first step of the run that the component cannot take.
  };
  Way findWay(uint32_t component, bool toError);
  std::vector<uint32_t> involved(std::vector<bool> &isKnown);

  const PartsSystem &system;
  Trace run;
  llvm::DenseSet<LabelId> settled;
  bool allowsError;
  WorkMeter meter;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H
