//===- ViewStore.h - The set of views, and what it covers -----------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H

#include "ViewProof.h"

#include "llvm/Support/Allocator.h"

namespace tenon {

/// Numbers rows in the order in which they come. A row keeps its address.
class CodeRows {
public:
  /// The number of a row, and whether it is new.
  std::pair<int32_t, bool> insert(llvm::ArrayRef<int32_t> row);
  std::optional<int32_t> find(llvm::ArrayRef<int32_t> row) const;
  llvm::ArrayRef<int32_t> operator[](int32_t number) const { return rows[number]; }
  int32_t size() const { return static_cast<int32_t>(rows.size()); }

private:
  llvm::BumpPtrAllocator memory;
  std::vector<llvm::ArrayRef<int32_t>> rows;
  llvm::DenseMap<llvm::ArrayRef<int32_t>, int32_t> numbers;
};

/// A view, or the like with more members. It has the numbers of its rows of codes: the shared one, and then for each
/// member its own and those of its pairs with the earlier members.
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

  /// It keeps the members whose bits are set.
  Configuration part(uint32_t members) const;
  /// It gets one more member at a place. The new pairs have the empty row, which says nothing.
  Configuration with(unsigned place, int32_t row) const;

private:
  static size_t offsetOf(size_t member) { return 1 + member * (member + 1) / 2; }

  unsigned count = 0;
  llvm::SmallVector<int32_t, 11> rows;
};

/// Views are numbered in the order in which they are found.
using ViewId = int32_t;

/// With each view, it has all that have only some of its members.
class ViewStore {
public:
  explicit ViewStore(unsigned members);

  /// The number of the codes of the shared fields or of a pair. The empty row has the number 0.
  int32_t rowOf(llvm::ArrayRef<ViewCode> row) { return codes.insert(row).first; }
  int32_t memberRowOf(FamilyId family, llvm::ArrayRef<ViewCode> row);
  FamilyId familyOf(int32_t memberRow) const { return memberCodes[memberRow].front(); }
  llvm::ArrayRef<ViewCode> codesOfMember(int32_t memberRow) const { return memberCodes[memberRow].drop_front(); }
  ViewCodes codesOf(const Configuration &configuration) const;

  ViewId add(const Configuration &view);
  bool contains(const Configuration &view) const { return views.find(view.key()).has_value(); }
  ViewId size() const { return views.size(); }
  Configuration operator[](ViewId view) const { return Configuration(views[view]); }
  /// The view that has only this member, and that has to be in the store.
  ViewId viewOfMember(const Configuration &configuration, unsigned member) const {
    return *views.find({configuration.shared(), configuration.member(member)});
  }

  /// A member that may extend a configuration at a place.
  struct Guest {
    ViewId alone; ///< The view that has only this member.
    int32_t row;
    unsigned place;
  };
  /// Visits the configurations with one more member that `isWanted`, all of whose views are in the store, and not all
  /// before `since`. Those of the given configuration have to be there. A visit may add views, which need not count,
  /// and ends the search if it returns false. The result is the number of candidates.
  uint64_t forEachExtension(const Configuration &given, ViewId since, llvm::function_ref<bool(const Guest &)> isWanted,
                            llvm::function_ref<bool(const Guest &, const Configuration &)> visit) const;

private:
  class Join;
  /// A view with one more member.
  struct Completion {
    ViewId view;
    Guest guest;
  };

  const unsigned members;
  CodeRows codes, memberCodes, views;
  std::vector<std::vector<Completion>> completions; ///< By view.
  std::vector<ViewId> newest; ///< For the view of one member, the last view of which it is a part.
  /// The views of two members, by the views of each alone.
  llvm::DenseMap<std::pair<ViewId, ViewId>, llvm::SmallVector<ViewId, 2>> pairs;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWSTORE_H
