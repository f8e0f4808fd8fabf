//===- ViewSteps.h - The successors of a view -----------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H

#include "PartialEvaluator.h"
#include "ViewStore.h"

#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// A rule, and the index of the first replicated thread that takes part in it, if any. That thread belongs to the view,
/// or is the first one that was added to it.
struct ViewMove {
  const FamilyRule *rule = nullptr;
  unsigned firstParticipant = 0;
};

/// An over-approximation of the new views that a step can produce, whichever further threads take part. The step can be
/// skipped once all these views are known.
struct SuccessorEstimate {
  bool isIncomplete = false; ///< True if the step may also fail, or produce views that are not in `missingViews`.
  std::vector<ViewConfiguration> missingViews = {};

  bool isCoveredBy(const ViewStore &store) {
    while (!missingViews.empty() && store.contains(missingViews.back()))
      missingViews.pop_back();
    return !isIncomplete && missingViews.empty();
  }
};

class ViewSteps {
public:
  /// Uses the system and the view shape of `proof`, but not its views. All arguments must outlive this object.
  ViewSteps(const ViewProof &proof, ViewStore &store, WorkMeter &meter);

  /// Adds the views of the initial states that have one thread for each entry of `families`, which must be sorted.
  void addInitialViews(llvm::ArrayRef<FamilyId> families);

  /// Sets the view and the extra threads from which the following moves start. Returns false if their values are
  /// contradictory.
  bool loadConfiguration(const ViewConfiguration &configuration, const ExtraThreads &extraThreads,
                         const ShareBounds &shares);
  /// Returns the location of a thread in the configuration.
  Location locationOf(FieldId location, unsigned member) { return state.valueOf(location, member).constant; }

  /// Adds the views that result from a move, projected onto the loaded view's own threads, and returns true if there is
  /// one. A failure rule adds no new view. Skips the cases that need fewer or more extra threads than are loaded.
  bool takeMove(const ViewMove &move);
  /// Returns the families from which the last move needed another extra thread.
  llvm::ArrayRef<FamilyId> requestedFamilies() const { return state.requestedFamilies; }
  /// Returns true if a move may be enabled, for some values of the threads outside the view.
  bool mayBeEnabled(const ViewMove &move);
  /// Over-approximates the new views that a move can produce. Like takeMove(), skips the cases that need fewer extra
  /// threads than are loaded.
  SuccessorEstimate estimateSuccessors(const ViewMove &move);

  uint64_t stepCount = 0;
  /// A field that a step may have taken out of its bounds. Views assume these bounds, so the runs after such a step
  /// would be missed.
  FieldId outOfBoundsField = NoField;
  std::vector<const FamilyRule *> approximatedRules; ///< The rules whose arithmetic was approximated.
  llvm::ArrayRef<Term> undecidedComparisons() const { return evaluator.undecidedComparisons; }

private:
  /// Splits the evaluation of a move into cases, and calls `visit` for each case in which the guard holds. Stops when
  /// `visit` returns false.
  void forEachEnabledCase(const ViewMove &move, llvm::function_ref<bool()> visit);
  /// Calls `visit` with the successor view of each case that uses all loaded extra threads. Stops when `visit` returns
  /// false.
  void forEachSuccessorView(const ViewMove &move, llvm::function_ref<bool(const ViewConfiguration &)> visit);
  void chooseParticipants(const ViewMove &move);
  std::optional<unsigned> choosePartner(FamilyId family, llvm::ArrayRef<unsigned> movers);
  void applyUpdates(const FamilyRule &rule);
  void applyUpdate(const FamilyRule::Update &update, unsigned member);
  const LinearValue *assignedValueOf(FieldId field, unsigned member) const;
  LinearValue valueAfter(FieldId field, unsigned member);
  bool isLiveAfter(FieldId field, unsigned member);
  bool recomputeRow(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ClampedValue> before, unsigned earlier,
                    unsigned later);
  ViewConfiguration viewAfter();
  void addSuccessorView(const ViewConfiguration &after);

  const ViewProof &proof;
  const FamilySystem &system;
  ViewStore &store;
  WorkMeter &meter;
  PartialState state;
  CaseSplitter &cases = state.cases;
  PartialEvaluator evaluator;
  llvm::BitVector isTrackedField; ///< For each field, true if it occurs in some difference that views record.

  ViewConfiguration view{0};                  ///< The loaded configuration without its extra threads.
  llvm::SmallVector<unsigned, 4> viewThreads; ///< The index of each thread of `view` within the loaded configuration.
  llvm::SmallVector<std::pair<size_t, LinearValue>, 8>
      assignments; ///< The step's assignments, as pairs of a PartialState::slotOf() index and the new value.
  FieldId outOfBoundsFieldInCase = NoField; ///< A field whose new value in the current case is out of bounds.
  std::vector<ClampedValue> recomputedRow;  ///< The result of recomputeRow().
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
