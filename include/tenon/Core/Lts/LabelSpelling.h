//===- tenon/Core/Lts/LabelSpelling.h - Suggestions for misspelled labels -===//

#ifndef TENON_CORE_LTS_LABELSPELLING_H
#define TENON_CORE_LTS_LABELSPELLING_H

#include "tenon/Core/Lts/Alphabet.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringSet.h"

#include <string>
#include <vector>

namespace tenon {

/// Finds typos in labels that are meant to match an alphabet, either exactly or as a prefix up to a dot.
class LabelSpelling {
public:
  LabelSpelling() = default;
  explicit LabelSpelling(const Alphabet &alphabet) { add(alphabet); }
  void add(const Alphabet &alphabet);
  void add(LabelPath label);

  /// Returns true if a label of the alphabet starts with this path.
  bool matches(LabelPath path) const { return prefixes.contains(dottedText(path)); }

  /// How likely it is that one name is a typo for another, the most likely first.
  enum class Likeness {
    Typo,    ///< A likely typing error, such as `aquire` for `acquire` or `gte` for `get`.
    Related, ///< Similar names that may both be real words, such as `opened` and `open`, or `ping` and `pong`.
    Faint,   ///< Names so short that the similarity is probably chance, such as `pot` and `put`.
    None,
  };
  /// Returns the labels and prefixes of the alphabet that differ from `path` by a letter or two in one dot-separated
  /// part, the most likely first. To bound the time, it finds nothing if the alphabet has more than 2,000 names, and
  /// stops looking up new parts once 100 parts have had a similar name.
  std::vector<std::pair<Likeness, llvm::StringRef>> similarLabels(LabelPath path) const;
  /// Returns the best of similarLabels(), or an empty string if there is none or it is only Likeness::Faint.
  llvm::StringRef mostSimilarLabel(LabelPath path) const;

  /// Returns "; did you mean 'X'?", or an empty string.
  std::string suggestion(LabelPath path) const;
  /// Chooses which unmatched label a message should name: the first that has a suggestion, or else the first of all.
  LabelId bestLabelToReport(llvm::ArrayRef<LabelId> labels, const LabelTable &table) const;

private:
  /// A summary of a name that quickly rules out most pairs of names.
  struct NameSummary {
    explicit NameSummary(llvm::StringRef name);
    uint64_t characterMask = 0; ///< A bit for each character of the name, ignoring case.
    /// The name without digits and single-letter words, so that `door1` and `doorB` have the same stem.
    std::string stem;
  };
  static Likeness likenessOf(llvm::StringRef shorter, llvm::StringRef longer, bool haveOneStem);

  llvm::StringSet<> prefixes;
  llvm::StringMap<NameSummary> names;
  mutable size_t similarPartCount = 0; ///< The number of label parts so far that resembled some name.
  mutable llvm::StringMap<std::vector<std::pair<Likeness, llvm::StringRef>>> similarNameCache;
};

/// A likely typo in a list of labels from the source: a label that matches nothing in the alphabet, but resembles one
/// that the list lacks. Matching nothing is not a mistake in itself, because one list may be used for several
/// processes.
struct LabelTypo {
  size_t index; ///< The index of the misspelled label in the list given to findLabelTypos().
  std::string intendedLabel;
};
std::vector<LabelTypo> findLabelTypos(llvm::ArrayRef<LabelId> written, const Alphabet &alphabet);

} // namespace tenon

#endif // TENON_CORE_LTS_LABELSPELLING_H
