//===- SystemVersion.h - One model's version of a graded system -----------===//

#ifndef TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
#define TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H

#include "tenon/Lower/Lower.h"
#include "tenon/Services/Grade/Grade.h"

namespace tenon {

struct SystemVersion {
  static Lowered<SystemVersion> lower(const EngineTable &engines, llvm::StringRef name, Lowering &lowering);
  /// Computes `gradedLts` by composing the network. Returns false if the product exceeds `maxStates` states or the
  /// budget of the lowering.
  bool compose(uint64_t maxStates, Lowering &lowering);
  /// Computes `gradedLts` by compositional minimization, unless that takes too much work.
  void minimize(bool isWeak, const Budget &budget);
  /// Returns true if some graded label is `name` followed by a value, such as `put[1]` for `put`.
  bool hasLabelsWithArguments(LabelId name) const;
  /// Removes the arguments from the labels of `step` in `gradedLts` (`put[1]` becomes `put`), now or once that LTS is
  /// computed.
  void ignoreArguments(LabelId step);
  /// Applies the earlier calls of ignoreArguments() to `network` too, if it has a single component. Goals can then no
  /// longer observe those arguments.
  void dropIgnoredArguments();

  Network
      network; ///< The system. If the product of its components is small enough, that product is the only component.
  Mark errorCheckResult; ///< The result of searching for ERROR: `Holds` if it is unreachable, and otherwise a trace to
                         ///< it.
  Alphabet gradedLabels;
  LtsRef gradedLts; ///< An LTS equivalent to the product with the ungraded actions hidden. Null until computed.
  llvm::DenseSet<LabelId> stepsWithoutArguments = {}; ///< The steps whose labels in `gradedLts` omit the arguments.
};

/// Returns true if a system can perform one of the actions.
bool canPerformAnyOf(const EngineTable &engines, llvm::StringRef system, Lowering &lowering,
                     const LabelMatcher &actions);
/// Searches for a trace to a deadlock, or to ERROR if `isDeadlock` is false. The verdict is `Holds` if there is none,
/// and `Unknown` if a limit is reached. The result's reason is empty if the trace violates one of `properties`.
Mark findErrorOrDeadlockTrace(const EngineTable &engines, Network network, bool isDeadlock, const Budget &budget,
                              llvm::ArrayRef<Lts> properties = {}, uint64_t maxStates = 0);
/// Returns true if the networks are equal up to the order, names and strong bisimilarity of their components.
bool haveSameComponents(const Network &left, const Network &right);
/// Compares a submitted system with the reference by bounded searches, without building their products. The verdict is
/// `Unknown` if those searches are inconclusive.
Mark compareUncomposed(const EngineTable &engines, const SystemVersion &own, const SystemVersion &reference,
                       bool isWeak, const Budget &budget);

constexpr const char *ExtraStepReason = "the last step should not be possible";
constexpr const char *MissingStepReason = "the last step should be possible";

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
