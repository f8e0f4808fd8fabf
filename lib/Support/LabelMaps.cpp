//===- LabelMaps.cpp - Renaming and matching by prefix --------------------===//

#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/Twine.h"

namespace tenon {

/// Calls `visit` with each proper dot-prefix of `text` that `table` knows, the longest first, until it answers true.
template <typename Visitor> static bool anyKnownPrefix(const LabelTable &table, llvm::StringRef text, Visitor visit) {
  for (size_t dot = text.rfind('.'); dot != llvm::StringRef::npos; dot = text.substr(0, dot).rfind('.')) {
    LabelId prefix;
    if (table.lookup(text.substr(0, dot), prefix) && visit(prefix, text.substr(dot)))
      return true;
  }
  return false;
}

Relabelling::Relabelling(std::shared_ptr<LabelTable> labels, const std::vector<std::pair<LabelId, LabelId>> &oldToNew)
    : table(std::move(labels)) {
  for (auto [oldLabel, newLabel] : oldToNew) {
    auto &images = map[oldLabel];
    if (!llvm::is_contained(images, newLabel))
      images.push_back(newLabel);
  }
}

void Relabelling::apply(LabelId label, llvm::SmallVectorImpl<LabelId> &images) const {
  images.clear();
  auto exact = map.find(label);
  if (label != LabelTable::Tau && exact != map.end()) {
    images.append(exact->second.begin(), exact->second.end());
    return;
  }
  if (label != LabelTable::Tau && !map.empty()) {
    bool found = anyKnownPrefix(*table, table->text(label), [&](LabelId prefix, llvm::StringRef rest) {
      auto entry = map.find(prefix);
      if (entry == map.end())
        return false;
      for (LabelId image : entry->second)
        images.push_back(table->intern((table->text(image) + rest).str()));
      return true;
    });
    if (found)
      return;
  }
  images.push_back(label);
}

LabelMatcher::LabelMatcher(std::shared_ptr<LabelTable> labels, const std::vector<LabelId> &memberLabels)
    : table(std::move(labels)), members(memberLabels.begin(), memberLabels.end()) {}

bool LabelMatcher::matches(LabelId label) const {
  if (members.empty() || label == LabelTable::Tau)
    return false;
  return members.contains(label) || anyKnownPrefix(*table, table->text(label), [&](LabelId prefix, llvm::StringRef) {
           return members.contains(prefix);
         });
}

std::string nameOfRule(llvm::StringRef label) {
  std::string name;
  while (label.contains('#')) {
    auto [before, after] = label.split('#');
    name += before.rtrim('.');
    label = after.substr(after.find_first_of(".#"));
  }
  return name + label.str();
}

} // namespace tenon
