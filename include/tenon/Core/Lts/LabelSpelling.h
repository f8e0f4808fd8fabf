//===- tenon/Core/Lts/LabelSpelling.h - Labels that were meant ------------===//

#ifndef TENON_CORE_LTS_LABELSPELLING_H
#define TENON_CORE_LTS_LABELSPELLING_H

#include "tenon/Core/Lts/Alphabet.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringSet.h"

#include <string>
#include <vector>

namespace tenon {

/// Finds slips in labels that are written to match those of an alphabet, by themselves or as prefixes up to a dot.
class LabelSpelling {
public:
  LabelSpelling() = default;
  explicit LabelSpelling(const Alphabet &alphabet) { add(alphabet); }
  void add(const Alphabet &alphabet);
  void add(LabelPath label);

  /// Whether a label of the alphabet starts with this path.
  bool matches(LabelPath path) const { return prefixes.contains(dottedText(path)); }

  /// How likely it is that one name is a slip for another, the most likely first.
  enum class Likeness {
    Typo,    ///< `aquire`, `gte`: a slip of the fingers.
    Related, ///< `opened` and `open`, `ping` and `pong`: both may be words.
    Faint,   ///< `pot` and `put`: names so short that many are that near.
    None,
  };
  /// The labels and prefixes that differ from `path` by a letter or two in one part, the most likely
  /// first. Each new part is compared with all names in the alphabet; there is no answer if these are more than 2,000,
  /// or after 100 parts have resembled some.
  std::vector<std::pair<Likeness, llvm::StringRef>> respellings(LabelPath path) const;
  /// The first of these, unless it is faint; otherwise empty.
  llvm::StringRef nearest(LabelPath path) const;

  /// "; did you mean 'X'?", or nothing.
  std::string suggestion(LabelPath path) const;
  /// Chooses which unmatched label a message should name: the first that has a suggestion, or else the first of all.
  LabelId mostTelling(llvm::ArrayRef<LabelId> labels, const LabelTable &table) const;

private:
  /// What rules out most pairs of names at once.
  struct Traits {
    explicit Traits(llvm::StringRef name);
    uint64_t letters = 0; ///< It has a bit for each character, whatever its case.
    std::string stem;
  };
  static Likeness likenessOf(llvm::StringRef shorter, llvm::StringRef longer, bool haveOneStem);

  llvm::StringSet<> prefixes;
  llvm::StringMap<Traits> names;
  mutable size_t resembling = 0; ///< How many parts were found to resemble a name.
  mutable llvm::StringMap<std::vector<std::pair<Likeness, llvm::StringRef>>> namesLike;
};

/// A likely typo: a label of `written` that matches nothing, but resembles one that `written` lacks. Matching nothing
/// is not a mistake in itself, because one list of labels may be written for several processes.
struct LabelSlip {
  size_t index; ///< In `written`.
  std::string meant;
};
std::vector<LabelSlip> labelSlips(llvm::ArrayRef<LabelId> written, const Alphabet &alphabet);

} // namespace tenon

#endif // TENON_CORE_LTS_LABELSPELLING_H
