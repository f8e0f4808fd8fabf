//===- LabelSpelling.cpp - Suggestions for misspelled labels --------------===//

#include "tenon/Core/Lts/LabelSpelling.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static constexpr size_t MaxNamesForSuggestions = 2000, MaxSuggestedParts = 100;

/// Returns true if the names differ only by a swap of two adjacent letters.
static bool differsByTransposition(StringRef written, StringRef meant) {
  size_t i = 0;
  while (i < std::min(written.size(), meant.size()) && written[i] == meant[i])
    ++i;
  return written.size() == meant.size() && i + 1 < written.size() && written[i] == meant[i + 1] &&
         written[i + 1] == meant[i] && written.drop_front(i + 2) == meant.drop_front(i + 2);
}

/// Returns the name without digits and single-letter words. These distinguish instances and are not typos, as in
/// `door1` and `door2`, `doorA` and `doorB`, or `door_a` and `door_b`.
static std::string withoutInstanceMarkers(StringRef name) {
  std::string rest;
  for (size_t i = 0; i < name.size(); ++i) {
    bool beginsWord = i == 0 || isUpper(name[i]) || name[i - 1] == '_';
    if (!isDigit(name[i]) && !(beginsWord && (i + 1 == name.size() || !isLower(name[i + 1]))))
      rest += name[i];
  }
  return rest;
}

LabelSpelling::NameSummary::NameSummary(StringRef name) : stem(withoutInstanceMarkers(name)) {
  for (char c : name)
    characterMask |= uint64_t(1) << (static_cast<unsigned char>(toUpper(c)) % 64);
}

LabelSpelling::Likeness LabelSpelling::likenessOf(StringRef shorter, StringRef longer, bool haveOneStem) {
  if (shorter.size() > longer.size())
    std::swap(shorter, longer);
  if (shorter == longer || shorter.size() < 2 || longer.size() - shorter.size() > 3)
    return Likeness::None;
  if (shorter.equals_insensitive(longer))
    return Likeness::Typo;
  if (haveOneStem)
    return Likeness::None;
  if (differsByTransposition(shorter, longer))
    return shorter.size() > 2 ? Likeness::Typo : Likeness::Faint;
  if (StringRef ending = longer; ending.consume_front(shorter)) {
    // One extra letter is a typo, unless it is a common English suffix: `use`, `uses`, `used`, `user`.
    if (ending == shorter.take_back() ||
        (ending.size() == 1 && shorter.size() > 2 && !StringRef("dnrsy").contains(ending)))
      return Likeness::Typo;
    return shorter.size() > 3 && all_of(ending, isLower) ? Likeness::Related
           : ending.size() == 1                          ? Likeness::Faint
                                                         : Likeness::None;
  }
  unsigned distance = shorter.edit_distance_insensitive(longer, true, 2);
  // People rarely mistype the first letter, and many pairs of words differ only there: `get` and `set`.
  bool beginsAlike = shorter.front() == longer.front();
  if (distance > 1)
    return distance == 2 && beginsAlike && shorter.size() > 6 ? Likeness::Related : Likeness::None;
  if (longer.size() < 4)
    return beginsAlike && longer.size() == 3 ? Likeness::Faint : Likeness::None;
  return shorter.size() > 4 || (beginsAlike && shorter.size() < longer.size()) ? Likeness::Typo : Likeness::Related;
}

void LabelSpelling::add(const Alphabet &alphabet) {
  for (LabelId label : alphabet.labels())
    add(alphabet.table()->path(label));
}

void LabelSpelling::add(LabelPath label) {
  similarNameCache.clear();
  for (auto [i, part] : enumerate(label))
    if (prefixes.insert(dottedText(label.take_front(i + 1))).second && !part.isNumber())
      names.try_emplace(part.text(), part.text());
}

std::vector<std::pair<LabelSpelling::Likeness, StringRef>> LabelSpelling::similarLabels(LabelPath path) const {
  std::vector<std::pair<Likeness, StringRef>> found;
  if (names.size() > MaxNamesForSuggestions)
    return found;
  for (size_t at = 0; at < path.size(); ++at) {
    if (path[at].isNumber())
      continue;
    StringRef part = path[at].text();
    auto [like, isNew] = similarNameCache.try_emplace(part);
    if (isNew && similarPartCount < MaxSuggestedParts) {
      NameSummary own(part);
      for (const auto &[name, traits] : names)
        // Quick filter: similar names differ by at most two replaced or three added characters.
        if (popcount(own.characterMask ^ traits.characterMask) <= 4)
          if (Likeness likeness = likenessOf(part, name, own.stem == traits.stem); likeness != Likeness::None)
            like->second.emplace_back(likeness, name);
      similarPartCount += !like->second.empty();
    }
    PathBuffer other(path);
    for (auto [likeness, name] : like->second) {
      other[at] = PathPart(name);
      if (auto known = prefixes.find(dottedText(other)); known != prefixes.end())
        found.emplace_back(likeness, known->getKey());
    }
  }
  llvm::sort(found);
  return found;
}

StringRef LabelSpelling::mostSimilarLabel(LabelPath path) const {
  std::vector<std::pair<Likeness, StringRef>> found = similarLabels(path);
  return found.empty() || found.front().first == Likeness::Faint ? StringRef() : found.front().second;
}

std::string LabelSpelling::suggestion(LabelPath path) const {
  StringRef meant = mostSimilarLabel(path);
  return meant.empty() ? "" : ("; did you mean '" + meant + "'?").str();
}

LabelId LabelSpelling::bestLabelToReport(ArrayRef<LabelId> labels, const LabelTable &table) const {
  const auto *found = find_if(labels, [&](LabelId label) { return !mostSimilarLabel(table.path(label)).empty(); });
  return found == labels.end() ? labels.front() : *found;
}

std::vector<LabelTypo> findLabelTypos(ArrayRef<LabelId> written, const Alphabet &alphabet) {
  std::vector<LabelTypo> slips;
  if (written.size() > tuning::MaxLabelsForTypoSearch || alphabet.size() > tuning::MaxLabelsForTypoSearch)
    return slips;
  LabelSpelling spelling(alphabet);
  DenseSet<StringRef> isWritten;
  for (LabelId label : written)
    isWritten.insert(alphabet.table()->text(label));
  for (auto [index, label] : enumerate(written)) {
    LabelPath path = alphabet.table()->path(label);
    if (spelling.matches(path))
      continue;
    if (StringRef meant = spelling.mostSimilarLabel(path); !meant.empty() && !isWritten.contains(meant))
      slips.push_back({index, meant.str()});
  }
  return slips;
}

} // namespace tenon
