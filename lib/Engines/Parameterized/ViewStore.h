//===- ViewStore.h - The set of views, and their extensions ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H

#include "ViewProof.h"

#include "llvm/Support/Allocator.h"

namespace tenon {

/// Interns rows of integers, and numbers them in order of insertion. A stored row keeps its address.
class CodeRows {
public:
  /// Returns the number of a row, and whether it is new.
  std::pair<int32_t, bool> insert(llvm::ArrayRef<int32_t> row);
  std::optional<int32_t> find(llvm::ArrayRef<int32_t> row) const;
  llvm::ArrayRef<int32_t> operator[](int32_t number) const { return rows[number]; }
  int32_t size() const { return static_cast<int32_t>(rows.size()); }

private:
  llvm::BumpPtrAllocator memory;
  std::vector<llvm::ArrayRef<int32_t>> rows;
  llvm::DenseMap<llvm::ArrayRef<int32_t>, int32_t> numbers;
};

/// A view, possibly extended by more threads. It is stored as IDs of interned rows of values: first the row of the shared fields, then for each thread its own row and one row for its relation to each earlier thread.
class Configuration {
public:
  explicit Configuration(llvm::ArrayRef<int32_t> numbers) : rows(numbers) {
    while (offsetOf(count) < rows.size())
      ++count;
  }

  unsigned size() const { return count; }
  llvm::ArrayRef<int32_t> key() const { return rows; }
  int32_t &shared() { return rows[0]; }
  int32_t shared() const { return rows[0]; }
  int32_t &member(unsigned i) { return rows[offsetOf(i)]; }
  int32_t member(unsigned i) const { return rows[offsetOf(i)]; }
  int32_t &pair(unsigned i, unsigned j) { return rows[offsetOf(std::max(i, j)) + 1 + std::min(i, j)]; }
  int32_t pair(unsigned i, unsigned j) const { return rows[offsetOf(std::max(i, j)) + 1 + std::min(i, j)]; }

  /// Returns the projection onto the threads whose bits are set in `members`.
  Configuration projectedOnto(uint32_t members) const;
  /// Returns a copy with one more thread, inserted at index `place`. Its relation to the other threads is left unconstrained.
  Configuration withMember(unsigned place, int32_t row) const;

private:
  static size_t offsetOf(size_t member) { return 1 + member * (member + 1) / 2; }

  unsigned count = 0;
  llvm::SmallVector<int32_t, 11> rows;
};

/// Views are numbered in the order in which they are found.
using ViewId = int32_t;

/// A set of views that is closed under removing threads from a view.
class ViewStore {
public:
  explicit ViewStore(unsigned members);

  /// Interns a row of values for the shared fields or for a pair of threads, and returns its ID. The empty row has the ID 0.
  int32_t rowOf(llvm::ArrayRef<ViewCode> row) { return codes.insert(row).first; }
  int32_t memberRowOf(FamilyId family, llvm::ArrayRef<ViewCode> row);
  FamilyId familyOf(int32_t memberRow) const { return memberCodes[memberRow].front(); }
  llvm::ArrayRef<ViewCode> codesOfMember(int32_t memberRow) const { return memberCodes[memberRow].drop_front(); }
  ViewCodes codesOf(const Configuration &configuration) const;

  ViewId add(const Configuration &view);
  bool contains(const Configuration &view) const { return views.find(view.key()).has_value(); }
  ViewId size() const { return views.size(); }
  Configuration operator[](ViewId view) const { return Configuration(views[view]); }
  /// Returns the ID of the configuration's projection onto one thread. That view must be in the store.
  ViewId viewOfMember(const Configuration &configuration, unsigned member) const {
    return *views.find({configuration.shared(), configuration.member(member)});
  }

  /// A thread that may be inserted into a configuration at index `insertIndex`.
  struct Guest {
    ViewId singleView; ///< The view that has only this thread.
    int32_t row;
    unsigned place;
  };
  /// Visits each extension of `given` by one thread that `isWanted` accepts, provided that all views within the extension are in the store and at least one has an ID of `since` or more. The views within `given` must be in the store. `visit` ends the search by returning false. It may add views, which this call need not consider. Returns the number of candidates tried.
  uint64_t forEachExtension(const Configuration &given, ViewId since, llvm::function_ref<bool(const Guest &)> isWanted,
                            llvm::function_ref<bool(const Guest &, const Configuration &)> visit) const;

private:
  class Join;
  /// A stored view that extends another view by one thread.
  struct Completion {
    ViewId view;
    Guest guest;
  };

  const unsigned members;
  CodeRows codes, memberCodes, views;
  std::vector<std::vector<Completion>> completions; ///< For each view, the stored views that extend it by one thread.
  std::vector<ViewId> newestViewWith; ///< For each one-thread view, the latest view that contains it.
  /// The two-thread views, keyed by the one-thread views of their two threads.
  llvm::DenseMap<std::pair<ViewId, ViewId>, llvm::SmallVector<ViewId, 2>> pairs;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
