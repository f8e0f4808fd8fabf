//===- tenon/Support/LabelTable.h - Interned labels -----------------------===//
//
// A label is a path (LabelPath.h), and perhaps tags that tell it from other labels with that path. No source can write
// a tag. Each model interns its labels once, and everything else compares numbers or asks the table for the parts. The
// text of a label is only for printing.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_LABELTABLE_H
#define TENON_SUPPORT_LABELTABLE_H

#include "tenon/Support/LabelPath.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/Allocator.h"

#include <cstdint>
#include <vector>

namespace tenon {

/// Number of an interned label; meaningful only with the table that made it.
using LabelId = uint32_t;

struct LabelTag {
  enum class Kind : uint8_t {
    Scope,   ///< Only the leaves within one hiding or one rule have the label. It is printed as `c#2`.
    Variant, ///< The label is one of several that look alike from outside. It is printed as `c.#2`.
  };
  Kind kind = Kind::Scope;
  uint32_t number = 0;
  /// How many parts of the path stand before the tag. Those behind it are the values of a message of the tagged rule.
  uint32_t position = 0;
  /// Code that makes variants for a use of its own names that use, so that they differ from everybody else's.
  llvm::StringRef purpose = {};

  friend bool operator==(const LabelTag &, const LabelTag &) = default;
};

/// A label apart from its number. The parts that a table returns are valid as long as that table.
struct LabelParts {
  LabelPath path;
  llvm::ArrayRef<LabelTag> tags = {};
};

/// The order in which labels are listed and in which traces are "least": by their paths, then by their tags. Returns
/// <0, 0 or >0.
int compareLabels(const LabelParts &a, const LabelParts &b);

/// Interns the labels of one model. Label 0 is always `tau`, the silent action. Making or finding a label takes time
/// linear in its length.
class LabelTable {
public:
  static constexpr LabelId Tau = 0;

  LabelTable();

  /// The parts may be those of a label in another table. The path must not be empty.
  LabelId intern(const LabelParts &parts);
  LabelId intern(LabelPath path) { return intern(LabelParts{path}); }
  /// Reads a label that comes from outside, as readPath() does.
  LabelId intern(llvm::StringRef text);
  std::optional<LabelId> find(const LabelParts &parts) const;
  std::optional<LabelId> find(LabelPath path) const { return find(LabelParts{path}); }
  /// The label that is printed as `text`, if there is one.
  bool lookup(llvm::StringRef text, LabelId &id) const;
  size_t size() const { return entries.size(); }

  /// Valid as long as the table. Different labels have different texts.
  llvm::StringRef text(LabelId id) const { return entries[id].text; }
  LabelParts parts(LabelId id) const { return entries[id].parts; }
  LabelPath path(LabelId id) const { return entries[id].parts.path; }
  /// The label without its tags, which is what users call it.
  LabelId plain(LabelId id) const { return entries[id].plain; }
  llvm::StringRef plainText(LabelId id) const { return text(plain(id)); }
  bool isTagged(LabelId id) const { return plain(id) != id; }
  /// The number of its scope, or 0 if it has none.
  uint32_t scope(LabelId id) const;
  /// If the label was made by variant() for this purpose, this is the label that it was made of.
  std::optional<LabelId> original(LabelId id, llvm::StringRef purpose = {}) const;

  LabelId scoped(LabelId id, uint32_t scope);
  LabelId variant(LabelId id, size_t number, llvm::StringRef purpose = {});
  /// The label with another path, in the same scope: `c.3#1` for `c#1`.
  LabelId withPath(LabelId id, LabelPath path);
  LabelId prefixed(LabelPath prefix, LabelId id) { return withPath(id, joinedPath(prefix, path(id))); }
  LabelId extended(LabelId id, LabelPath rest) { return withPath(id, joinedPath(path(id), rest)); }
  /// The label of the steps of a rule that pass these values: `c#1.3`. For a rule without tags, it is extended().
  LabelId withValues(LabelId rule, LabelPath values);

  /// The known labels in the same scope whose paths are proper prefixes of this one's, the longest first.
  llvm::SmallVector<LabelId, 4> prefixes(LabelId id) const;
  /// Whether the two have the same scope, and the path of `label` starts with that of `prefix`. This is how hiding,
  /// relabelling and priority match (docs/processes.md, Compositions).
  bool covers(LabelId prefix, LabelId label) const {
    return startsWith(path(label), path(prefix)) && scope(prefix) == scope(label);
  }
  /// The parts of `label` that follow those of its prefix.
  LabelPath after(LabelId prefix, LabelId label) const { return path(label).drop_front(path(prefix).size()); }

  bool isBefore(LabelId a, LabelId b) const { return compareLabels(parts(a), parts(b)) < 0; }
  /// Puts labels in the order of compareLabels(), and removes repeated ones.
  void sortUnique(std::vector<LabelId> &labels) const;

private:
  LabelId tagged(LabelId id, LabelTag tag);

  struct Entry {
    llvm::StringRef text;
    LabelParts parts;
    LabelId plain = Tau;
  };
  llvm::StringMap<LabelId> ids;
  std::vector<Entry> entries;
  llvm::BumpPtrAllocator storage;
};

} // namespace tenon

#endif // TENON_SUPPORT_LABELTABLE_H
