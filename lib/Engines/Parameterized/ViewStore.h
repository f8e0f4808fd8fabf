//===- ViewStore.h - The set of views, and their extensions ---------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H

#include "ViewProof.h"

#include "llvm/Support/Allocator.h"

namespace tenon {

/// Interns rows of codes, and numbers them in order of insertion. A row keeps its address.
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

/// A view, or an extension of one by more members. It stores the numbers of its rows of codes: the shared row, and then
/// for each member its own row and those of its pairs with the earlier members.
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

  /// Returns the projection onto the members whose bits are set.
  Configuration projectedOnto(uint32_t members) const;
  /// Returns a copy with one more member at index `place`. The new pairs get the empty row, which constrains nothing.
  Configuration withMember(unsigned place, int32_t row) const;

private:
  static size_t offsetOf(size_t member) { return 1 + member * (member + 1) / 2; }

  unsigned count = 0;
  llvm::SmallVector<int32_t, 11> rows;
};

/// Views are numbered in the order in which they are found.
using ViewId = int32_t;

/// A set of views that is closed under removing members.
class ViewStore {
public:
  explicit ViewStore(unsigned members);

  /// Returns the number of a row of codes for the shared fields or a pair. The empty row has the number 0.
  int32_t rowOf(llvm::ArrayRef<ViewCode> row) { return codes.insert(row).first; }
  int32_t memberRowOf(FamilyId family, llvm::ArrayRef<ViewCode> row);
  FamilyId familyOf(int32_t memberRow) const { return memberCodes[memberRow].front(); }
  llvm::ArrayRef<ViewCode> codesOfMember(int32_t memberRow) const { return memberCodes[memberRow].drop_front(); }
  ViewCodes codesOf(const Configuration &configuration) const;

  ViewId add(const Configuration &view);
  bool contains(const Configuration &view) const { return views.find(view.key()).has_value(); }
  ViewId size() const { return views.size(); }
  Configuration operator[](ViewId view) const { return Configuration(views[view]); }
  /// Returns the view that has only this member, which must be in the store.
  ViewId viewOfMember(const Configuration &configuration, unsigned member) const {
    return *views.find({configuration.shared(), configuration.member(member)});
  }

  /// A member that may extend a configuration at index `place`.
  struct Guest {
    ViewId singleView; ///< The view that has only this member.
    int32_t row;
    unsigned place;
  };
  /// Visits each extension of `given` by a member that `isWanted`, if all its views are in the store and at least one
  /// is not older than `since`. The views of `given` must be in the store. `visit` may add views, which may be ignored,
  /// and ends the search by returning false. Returns the number of candidates.
  uint64_t forEachExtension(const Configuration &given, ViewId since, llvm::function_ref<bool(const Guest &)> isWanted,
                            llvm::function_ref<bool(const Guest &, const Configuration &)> visit) const;

private:
  class Join;
  /// An extension of a view by one member.
  struct Completion {
    ViewId view;
    Guest guest;
  };

  const unsigned members;
  CodeRows codes, memberCodes, views;
  std::vector<std::vector<Completion>> completions; ///< Indexed by view.
  std::vector<ViewId> newestViewWith;               ///< For each one-member view, the latest view that contains it.
  /// The two-member views, keyed by the one-member views of their members.
  llvm::DenseMap<std::pair<ViewId, ViewId>, llvm::SmallVector<ViewId, 2>> pairs;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
