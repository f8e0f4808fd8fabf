//===- ViewSteps.h - The successors of a view -----------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H

#include "PartialEvaluator.h"
#include "ViewStore.h"

#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// A rule, and its *leader*: the first member that takes part in it, if any. The leader belongs to the view, or is the
/// first guest.
struct ViewMove {
  const FamilyRule *rule = nullptr;
  unsigned leader = 0;
};

/// An over-approximation of the views that a move can produce with any further guests. The move can be skipped once all
/// of them are known.
struct Forecast {
  bool isIncomplete = false; ///< True if the move may also fail, or produce other views.
  std::vector<Configuration> missingViews = {};

  bool isCoveredBy(const ViewStore &store) {
    while (!missingViews.empty() && store.contains(missingViews.back()))
      missingViews.pop_back();
    return !isIncomplete && missingViews.empty();
  }
};

class ViewSteps {
public:
  /// Does not read the views of the proof. All arguments must outlive this object.
  ViewSteps(const ViewProof &proof, ViewStore &store, WorkMeter &meter);

  /// Adds the views of the initial states for members of these families, which must be sorted.
  void addInitialViews(llvm::ArrayRef<FamilyId> families);

  /// Sets the configuration for the next moves. Returns false if no state can have it.
  bool loadConfiguration(const Configuration &configuration, const Guests &guests, const ShareBounds &shares);
  /// Returns the location of a thread in the configuration.
  Location locationOf(FieldId location, unsigned member) { return state.valueOf(location, member).constant; }

  /// Adds the successor views of a move, over the members other than the guests, and returns true if there is one. A
  /// failure rule adds none. Skips the cases that need fewer or more guests than the configuration has.
  bool takeMove(const ViewMove &move);
  /// Returns the families from which the last move needed another guest.
  llvm::ArrayRef<FamilyId> requests() const { return state.requests; }
  /// Returns true if a move may be enabled with some guests.
  bool mayBeEnabled(const ViewMove &move);
  /// Returns the Forecast of a move. Like takeMove(), skips the cases that need fewer guests.
  Forecast forecast(const ViewMove &move);

  uint64_t steps = 0;
  /// A field that a step may have taken out of its bounds. Views assume these bounds, so the runs after such a step
  /// would be missed.
  FieldId unboundedField = NoField;
  std::vector<const FamilyRule *> approximatedRules; ///< The rules whose arithmetic was approximated.
  llvm::ArrayRef<Term> undecidedComparisons() const { return evaluator.undecidedComparisons; }

private:
  /// Calls `visit` in each case in which the guard holds, until it returns false.
  void forEachCase(const ViewMove &move, llvm::function_ref<bool()> visit);
  /// Calls `visit` with the successor view of each case that uses all guests, until it returns false.
  void forEachResult(const ViewMove &move, llvm::function_ref<bool(const Configuration &)> visit);
  void chooseMovers(const ViewMove &move);
  std::optional<unsigned> choosePartner(FamilyId family, llvm::ArrayRef<unsigned> movers);
  void applyUpdates(const FamilyRule &rule);
  void applyUpdate(const FamilyRule::Update &update, unsigned member);
  const LinearValue *changeOf(FieldId field, unsigned member) const;
  LinearValue valueAfter(FieldId field, unsigned member);
  bool isLiveAfter(FieldId field, unsigned member);
  bool recomputeCodes(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ViewCode> before, unsigned earlier,
                      unsigned later);
  Configuration viewAfter();
  void addSuccessorView(const Configuration &after);

  const ViewProof &proof;
  const FamilySystem &system;
  ViewStore &store;
  WorkMeter &meter;
  PartialState state;
  Cases &cases = state.cases;
  PartialEvaluator evaluator;
  llvm::BitVector isTrackedField; ///< For each field, true if some difference reads it.

  Configuration view{0};                      ///< The current configuration without its guests.
  llvm::SmallVector<unsigned, 4> viewMembers; ///< The indices of the members of `view` in the configuration.
  llvm::SmallVector<std::pair<size_t, LinearValue>, 8> changes; ///< Pairs of a slot and its new value.
  FieldId outOfBounds = NoField; ///< A field whose new value in the current case is out of bounds.
  std::vector<ViewCode> row;     ///< The result of recomputeCodes().
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
