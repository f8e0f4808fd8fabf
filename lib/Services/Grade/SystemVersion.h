//===- SystemVersion.h - One model's version of a graded system -----------===//

#ifndef TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
#define TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H

#include "tenon/Lower/Lower.h"
#include "tenon/Services/Grade/Grade.h"

namespace tenon {

/// A system of up to few states is composed, so that its runs are shortest. Work that may be in vain ends after many.
constexpr uint64_t FewStates = 100'000, ManyStates = uint64_t(1) << 20;

struct SystemVersion {
  static Lowered<SystemVersion> lower(const EngineTable &engines, llvm::StringRef name, Lowering &lowering);
  /// Sets `visible` if the product has at most so many states, and fits the budget of the lowering.
  bool compose(uint64_t maxStates, Lowering &lowering);
  /// Sets `visible` if compositional minimization gets there with bounded work.
  void minimize(bool isWeak, const Budget &budget);
  /// Whether one of the actions that count is a value of this name.
  bool hasValuesOf(LabelId name) const;
  /// Makes `visible` have the name of this step in place of its values, now or when it is set.
  void ignoreArguments(LabelId step);
  /// Takes those arguments out of a `network` of one component too. Goals can then no longer see them.
  void dropIgnoredArguments();

  Network network; ///< Its only component is the product, unless that is large.
  Mark error;      ///< A run to ERROR. It holds if there is none.
  Alphabet shown;  ///< The actions that count.
  LtsRef visible;  ///< Null, or as good for a comparison as the product in which all else is hidden.
  llvm::DenseSet<LabelId> plainSteps = {}; ///< The steps whose arguments `visible` lacks.
};

/// Whether a system can do one of the actions.
bool doesAnyOf(const EngineTable &engines, llvm::StringRef system, Lowering &lowering, const LabelMatcher &actions);
/// A run to a deadlock or to ERROR. The mark holds if there is none, and is unknown at a limit. It has no reason if the
/// run ends because one of `properties` objects.
Mark runToFailure(const EngineTable &engines, Network network, bool isDeadlock, const Budget &budget,
                  llvm::ArrayRef<Lts> properties = {}, uint64_t maxStates = 0);
/// Whether the networks are the same but for the order and names of their components, and for strong bisimilarity.
bool haveSameParts(const Network &left, const Network &right);
/// The mark for behavior as far as bounded searches of the networks tell it, and else unknown.
Mark compareParts(const EngineTable &engines, const SystemVersion &own, const SystemVersion &reference, bool isWeak,
                  const Budget &budget);

constexpr const char *IsTooMuch = "the last step should not be possible";
constexpr const char *IsTooLittle = "the last step should be possible";

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_SYSTEMVERSION_H
