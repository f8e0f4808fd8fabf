//===- PartialState.h - A state of which only a few threads are known -----===//
//
// A step is evaluated on a *configuration*: a view, extended by each further thread that the step involves. These
// *extra threads* are found one by one. When the evaluation needs a thread that is missing, it records a request and
// drops the current case. The step is then retried on each extension of the configuration by one thread.
//
// The k-th request is answered by the k-th extra thread. That is correct only if the same concrete step makes the same
// requests each time. So a request may depend on the values in the concrete state, but never on how much is known about
// them, and code that reads an extra thread before it has been requested must itself make no request.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H

#include "CaseSplitter.h"
#include "ViewProof.h"

namespace tenon {

/// The indices of a configuration's threads that are not part of the view, in the order in which the step requested
/// them.
using ExtraThreads = llvm::SmallVector<uint8_t, 4>;

/// For each field that holds the threads' shares of a counter, the least and greatest share of one thread, given the
/// shared part of the state.
using ShareBounds = std::map<FieldId, ValueBounds>;

class PartialState {
public:
  /// Uses the system and the view shape of `proof`, but not its views.
  explicit PartialState(const ViewProof &proof);

  /// Loads a view and its extra threads, and returns false if their values are contradictory. The equation of a
  /// CounterDecomposition is assumed only if `shares` has bounds for all its share fields.
  bool load(const ViewValues &given, const ExtraThreads &addedThreads, const ShareBounds &shares);
  /// Starts a new case: forgets the values that the previous case has made up, and which extra threads it has
  /// requested.
  void beginCase();

  unsigned knownThreadCount() const { return viewValues.threadFamilies.size(); }
  FamilyId familyOf(unsigned member) const { return viewValues.threadFamilies[member]; }
  const LinearValue &threadIndexOf(unsigned member) const {
    return values[slotOf(system.families[familyOf(member)].threadIndexField, member)];
  }
  /// Returns the index in `values` for a field. `member` matters only for a per-thread array, and must then be a thread
  /// of that array's family.
  size_t slotOf(FieldId field, unsigned member) const {
    return (system.fields[field].isPerThread ? member : 0) * system.fields.size() + field;
  }
  LinearValue valueOf(FieldId field, unsigned member);
  bool isKnownToEqual(size_t slot, const LinearValue &value) const { return hasValue[slot] && values[slot] == value; }
  /// Returns an element of a per-thread array. If the index is not that of a known thread, requests an extra thread,
  /// provided that `mayRequestExtraThread` is set and the limit allows one. Otherwise the value is arbitrary.
  LinearValue elementOf(FieldId column, const LinearValue &index, bool mayRequestExtraThread);

  /// Returns true if a thread belongs to the view, or is an extra thread that the current case has already requested.
  bool isInViewOrRequested(unsigned member) const {
    return !llvm::is_contained(llvm::drop_begin(extraThreads, usedExtraThreadCount), member);
  }
  bool usesAllExtraThreads() const { return usedExtraThreadCount == extraThreads.size(); }
  unsigned remainingExtraThreads() const { return maxExtraThreads - std::min(usedExtraThreadCount, maxExtraThreads); }
  /// Returns the configuration's next extra thread. If there is none, records the request and drops the current case.
  std::optional<unsigned> requestExtraThread(FamilyId family);

  CaseSplitter cases;
  ViewValues viewValues;
  ExtraThreads extraThreads;
  unsigned maxExtraThreads = 0;
  bool approximatesMissingThreads = false; ///< If true, an array element of a missing thread gets an arbitrary value,
                                           ///< and no thread is requested for it.
  llvm::SmallVector<FamilyId, 2> requestedFamilies; ///< The families from which any case has requested an extra thread,
                                                    ///< since the caller last cleared this list.

private:
  void loadThreadIndices();
  void loadRow(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ClampedValue> row, unsigned earlier,
               unsigned later);
  void assumeCounterEquation(const CounterDecomposition &decomposition, const ShareBounds &shares);
  void setSlot(size_t slot, const LinearValue &value);
  LinearValue freshValueFor(FieldId field);
  LinearValue threadCountOf(FamilyId family) const {
    return values[FamilySystem::SizeField].plus(system.families[family].threadCountMinusN);
  }

  const ViewProof &proof;
  const FamilySystem &system;
  std::vector<LinearValue> values; ///< Indexed by slotOf().
  std::vector<uint8_t> hasValue;
  std::vector<size_t> filledSlots; ///< The indices in `values` that are set, starting with those that load() has set.
  size_t loadedSlotCount = 0;
  unsigned usedExtraThreadCount = 0;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
