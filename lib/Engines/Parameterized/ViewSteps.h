//===- ViewSteps.h - The views after a step -------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H

#include "PartialEvaluator.h"
#include "ViewStore.h"

#include "tenon/Support/WorkMeter.h"

namespace tenon {

/// A rule, and the member that is its first mover if it has one. That is of the view, or else the first guest.
struct ViewMove {
  const FamilyRule *rule = nullptr;
  unsigned leader = 0;
};

/// At least all views that a move can give with any further guests. It is not worth taking once these are known.
struct Forecast {
  bool isOpen = false; ///< It may also fail, or give other views.
  std::vector<Configuration> missing = {};

  bool isFulfilledBy(const ViewStore &store) {
    while (!missing.empty() && store.contains(missing.back()))
      missing.pop_back();
    return !isOpen && missing.empty();
  }
};

class ViewSteps {
public:
  /// The views of the proof are not read. All arguments must outlive it.
  ViewSteps(const ViewProof &proof, ViewStore &store, WorkMeter &meter);

  /// Adds the views that members of these families, which are sorted, have in the initial states.
  void addInitialViews(llvm::ArrayRef<FamilyId> families);

  /// Sets the configuration for the next moves, and says whether some state may have it.
  bool enter(const Configuration &configuration, const Guests &guests, const ShareBounds &shares);
  /// Where a thread of the configuration is.
  Location locationOf(FieldId location, unsigned member) { return state.valueOf(location, member).constant; }

  /// Adds the views that the members other than the guests can have after a move, and says whether there is one. A rule
  /// that fails adds none. It leaves out the cases that need fewer guests, and those that need more.
  bool take(const ViewMove &move);
  /// The families of which the last move has needed another guest.
  llvm::ArrayRef<FamilyId> requests() const { return state.requests; }
  /// Whether a move may be possible, with any guests.
  bool mayTake(const ViewMove &move);
  /// It leaves out the cases that need fewer guests, as take() does.
  Forecast forecast(const ViewMove &move);

  uint64_t steps = 0;
  /// A step may have taken this field out of its bounds. No state has such a view, so the runs behind it would be lost.
  FieldId unboundedField = NoField;
  std::vector<const FamilyRule *> guessedRules; ///< Their arithmetic has lost something.
  llvm::ArrayRef<Term> openComparisons() const { return evaluator.openComparisons; }

private:
  /// Calls a function in each case in which the guard holds, until it returns false.
  void forEachCase(const ViewMove &move, llvm::function_ref<bool()> visit);
  /// Calls a function with the view after each case that meets all guests, until it returns false.
  void forEachResult(const ViewMove &move, llvm::function_ref<bool(const Configuration &)> visit);
  void chooseMovers(const ViewMove &move);
  std::optional<unsigned> choosePartner(FamilyId family, llvm::ArrayRef<unsigned> movers);
  void applyUpdates(const FamilyRule &rule);
  void applyUpdate(const FamilyRule::Update &update, unsigned member);
  const Amount *changeOf(FieldId field, unsigned member) const;
  Amount valueAfter(FieldId field, unsigned member);
  bool isLiveAfter(FieldId field, unsigned member);
  bool recode(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ViewCode> before, unsigned earlier,
              unsigned later);
  Configuration viewAfter();
  void keep(const Configuration &after);

  const ViewProof &proof;
  const FamilySystem &system;
  ViewStore &store;
  WorkMeter &meter;
  PartialState state;
  Cases &cases = state.cases;
  PartialEvaluator evaluator;
  llvm::BitVector isKept; ///< By field: whether some difference has it.

  Configuration view{0};                                   ///< The present configuration without its guests.
  llvm::SmallVector<unsigned, 4> own;                      ///< The places that its members have among all.
  llvm::SmallVector<std::pair<size_t, Amount>, 8> changes; ///< By slot.
  FieldId outOfBounds = NoField;                           ///< Its change in the present case does not fit.
  std::vector<ViewCode> row;                               ///< The result of recode().
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTEPS_H
