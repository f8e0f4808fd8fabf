//===- SystemVersion.h - One model's version of a graded system -----------===//

#ifndef TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
#define TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H

#include "tenon/Lower/Lower.h"
#include "tenon/Services/Grade/Grade.h"

namespace tenon {

/// A system with up to FewStates states is composed, so that its counterexamples are shortest. Optional searches stop
/// at ManyStates.
constexpr uint64_t FewStates = 100'000, ManyStates = uint64_t(1) << 20;

struct SystemVersion {
  static Lowered<SystemVersion> lower(const EngineTable &engines, llvm::StringRef name, Lowering &lowering);
  /// Sets `visible` if the product has at most `maxStates` states, and fits the budget of the lowering.
  bool compose(uint64_t maxStates, Lowering &lowering);
  /// Sets `visible` if compositional minimization succeeds with bounded work.
  void minimize(bool isWeak, const Budget &budget);
  /// Returns true if some graded action extends the label `name` with a value.
  bool hasValuesOf(LabelId name) const;
  /// Replaces this step's labels with its plain name in `visible`, now or once that is computed.
  void ignoreArguments(LabelId step);
  /// Also removes the ignored arguments from a `network` of one component. Goals can then no longer see them.
  void dropIgnoredArguments();

  Network network;       ///< The system. It has the product as its only component, unless that is too large.
  Mark error;            ///< A run to ERROR. The mark holds if there is none.
  Alphabet gradedLabels; ///< The graded actions.
  LtsRef visible;        ///< An LTS equivalent to the product with the ungraded actions hidden. Null until computed.
  llvm::DenseSet<LabelId> stepsWithoutArguments = {}; ///< The steps whose arguments `visible` lacks.
};

/// Returns true if a system can perform one of the actions.
bool canPerformAnyOf(const EngineTable &engines, llvm::StringRef system, Lowering &lowering,
                     const LabelMatcher &actions);
/// Searches for a run to a deadlock or to ERROR. The mark holds if there is none, and is unknown if a limit is reached.
/// It has no reason if the run ends because one of `properties` is violated.
Mark runToFailure(const EngineTable &engines, Network network, bool isDeadlock, const Budget &budget,
                  llvm::ArrayRef<Lts> properties = {}, uint64_t maxStates = 0);
/// Returns true if the networks are equal up to the order, names and strong bisimilarity of their components.
bool haveSameComponents(const Network &left, const Network &right);
/// Returns the mark for behavior if bounded searches of the networks decide it, and otherwise an unknown mark.
Mark compareUncomposed(const EngineTable &engines, const SystemVersion &own, const SystemVersion &reference,
                       bool isWeak, const Budget &budget);

constexpr const char *ExtraStepReason = "the last step should not be possible";
constexpr const char *MissingStepReason = "the last step should be possible";

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
