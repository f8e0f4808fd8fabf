//===- ViewStore.h - The set of views, and their extensions ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H

#include "ViewProof.h"

#include "llvm/Support/Allocator.h"

namespace tenon {

/// Interns rows of integers, and numbers them in order of insertion. A stored row keeps its address.
class RowInterner {
public:
  /// Returns the number of a row, and whether it is new.
  std::pair<int32_t, bool> insert(llvm::ArrayRef<int32_t> row);
  std::optional<int32_t> find(llvm::ArrayRef<int32_t> row) const;
  llvm::ArrayRef<int32_t> operator[](int32_t number) const { return rows[number]; }
  int32_t size() const { return static_cast<int32_t>(rows.size()); }

private:
  llvm::BumpPtrAllocator memory;
  std::vector<llvm::ArrayRef<int32_t>> rows;
  llvm::DenseMap<llvm::ArrayRef<int32_t>, int32_t> idOfRow;
};

/// A view, possibly extended by more threads. It is stored as IDs of interned rows of values: first the row of the
/// shared fields, then for each thread its own row and one row for its relation to each earlier thread.
class ViewConfiguration {
public:
  explicit ViewConfiguration(llvm::ArrayRef<int32_t> numbers) : rowIds(numbers) {
    while (offsetOf(numThreads) < rowIds.size())
      ++numThreads;
  }

  unsigned threadCount() const { return numThreads; }
  llvm::ArrayRef<int32_t> key() const { return rowIds; }
  int32_t &sharedRow() { return rowIds[0]; }
  int32_t sharedRow() const { return rowIds[0]; }
  int32_t &threadRow(unsigned i) { return rowIds[offsetOf(i)]; }
  int32_t threadRow(unsigned i) const { return rowIds[offsetOf(i)]; }
  int32_t &pairRow(unsigned i, unsigned j) { return rowIds[offsetOf(std::max(i, j)) + 1 + std::min(i, j)]; }
  int32_t pairRow(unsigned i, unsigned j) const { return rowIds[offsetOf(std::max(i, j)) + 1 + std::min(i, j)]; }

  /// Returns the projection onto the threads whose bits are set in `members`.
  ViewConfiguration projectedOnto(uint32_t members) const;
  /// Returns a copy with one more thread, inserted at index `place`. Its relation to the other threads is left
  /// unconstrained.
  ViewConfiguration withThreadInserted(unsigned place, int32_t row) const;

private:
  static size_t offsetOf(size_t member) { return 1 + member * (member + 1) / 2; }

  unsigned numThreads = 0;
  llvm::SmallVector<int32_t, 11> rowIds;
};

/// Views are numbered in the order in which they are found.
using ViewId = int32_t;

/// A set of views that is closed under removing threads from a view.
class ViewStore {
public:
  explicit ViewStore(unsigned members);

  /// Interns a row of values for the shared fields or for a pair of threads, and returns its ID. The empty row has the
  /// ID 0.
  int32_t internRow(llvm::ArrayRef<ClampedValue> row) { return sharedAndPairRows.insert(row).first; }
  int32_t internThreadRow(FamilyId family, llvm::ArrayRef<ClampedValue> row);
  FamilyId familyOf(int32_t memberRow) const { return threadRows[memberRow].front(); }
  llvm::ArrayRef<ClampedValue> valuesOfThreadRow(int32_t memberRow) const { return threadRows[memberRow].drop_front(); }
  ViewValues valuesOf(const ViewConfiguration &configuration) const;

  ViewId add(const ViewConfiguration &view);
  bool contains(const ViewConfiguration &view) const { return views.find(view.key()).has_value(); }
  ViewId size() const { return views.size(); }
  ViewConfiguration operator[](ViewId view) const { return ViewConfiguration(views[view]); }
  /// Returns the ID of the configuration's projection onto one thread. That view must be in the store.
  ViewId singleThreadViewOf(const ViewConfiguration &configuration, unsigned member) const {
    return *views.find({configuration.sharedRow(), configuration.threadRow(member)});
  }

  /// A thread that may be inserted into a configuration at index `insertIndex`.
  struct ExtraThread {
    ViewId singleThreadView; ///< The view that has only this thread.
    int32_t row;
    unsigned insertIndex;
  };
  /// Visits each extension of `given` by one thread that `isWanted` accepts, provided that all views within the
  /// extension are in the store and at least one has an ID of `since` or more. The views within `given` must be in the
  /// store. `visit` ends the search by returning false. It may add views, which this call need not consider. Returns
  /// the number of candidates tried.
  uint64_t forEachExtension(const ViewConfiguration &given, ViewId since,
                            llvm::function_ref<bool(const ExtraThread &)> isWanted,
                            llvm::function_ref<bool(const ExtraThread &, const ViewConfiguration &)> visit) const;

private:
  class ExtensionEnumerator;
  /// A stored view that extends another view by one thread.
  struct StoredExtension {
    ViewId view;
    ExtraThread addedThread;
  };

  const unsigned threadsPerView;
  RowInterner sharedAndPairRows, threadRows, views;
  std::vector<std::vector<StoredExtension>>
      extensionsOfView;                     ///< For each view, the stored views that extend it by one thread.
  std::vector<ViewId> newestViewContaining; ///< For each one-thread view, the latest view that contains it.
  /// The two-thread views, keyed by the one-thread views of their two threads.
  llvm::DenseMap<std::pair<ViewId, ViewId>, llvm::SmallVector<ViewId, 2>> twoThreadViews;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
