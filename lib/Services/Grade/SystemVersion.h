//===- SystemVersion.h - One model's version of a graded system -----------===//

#ifndef TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
#define TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H

#include "tenon/Lower/Lower.h"
#include "tenon/Services/Grade/Grade.h"

namespace tenon {

/// A system of up to FewStates is composed, so that its runs are shortest. Speculative work ends after ManyStates.
constexpr uint64_t FewStates = 100'000, ManyStates = uint64_t(1) << 20;

struct SystemVersion {
  static Lowered<SystemVersion> lower(const EngineTable &engines, llvm::StringRef name, Lowering &lowering);
  /// Sets `visible` if the product has at most `maxStates` states, and fits the budget of the lowering.
  bool compose(uint64_t maxStates, Lowering &lowering);
  /// Sets `visible` if compositional minimization succeeds with bounded work.
  void minimize(bool isWeak, const Budget &budget);
  /// Returns true if one of the graded actions is a value of this name.
  bool hasValuesOf(LabelId name) const;
  /// Replaces the values of this step by its plain name in `visible`, now or when that is set.
  void ignoreArguments(LabelId step);
  /// Also removes the ignored arguments from a `network` of one component. Goals can then no longer see them.
  void dropIgnoredArguments();

  Network network; ///< The system. Its only component is the product, unless that is large.
  Mark error;      ///< A run to ERROR. The mark holds if there is none.
  Alphabet shown;  ///< The graded actions.
  LtsRef visible;  ///< Null, or an LTS that compares like the product with all other actions hidden.
  llvm::DenseSet<LabelId> plainSteps = {}; ///< The steps whose arguments `visible` lacks.
};

/// Returns true if a system can perform one of the actions.
bool doesAnyOf(const EngineTable &engines, llvm::StringRef system, Lowering &lowering, const LabelMatcher &actions);
/// Searches for a run to a deadlock or to ERROR. The mark holds if there is none, and is unknown if a limit is reached.
/// It has no reason if the run ends because one of `properties` is violated.
Mark runToFailure(const EngineTable &engines, Network network, bool isDeadlock, const Budget &budget,
                  llvm::ArrayRef<Lts> properties = {}, uint64_t maxStates = 0);
/// Returns true if the networks are equal up to the order, names and strong bisimilarity of their components.
bool haveSameParts(const Network &left, const Network &right);
/// Returns the mark for behavior if bounded searches of the networks decide it, and otherwise an unknown mark.
Mark compareParts(const EngineTable &engines, const SystemVersion &own, const SystemVersion &reference, bool isWeak,
                  const Budget &budget);

constexpr const char *ExtraStepReason = "the last step should not be possible";
constexpr const char *MissingStepReason = "the last step should be possible";

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
