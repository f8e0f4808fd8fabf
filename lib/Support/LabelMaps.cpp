//===- LabelMaps.cpp - Renaming and matching by prefix --------------------===//

#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/STLExtras.h"

namespace tenon {

Relabelling::Relabelling(std::shared_ptr<LabelTable> labels, const std::vector<std::pair<LabelId, LabelId>> &oldToNew)
    : table(std::move(labels)) {
  for (auto [oldLabel, newLabel] : oldToNew) {
    auto &images = newLabelsOfPrefix[oldLabel];
    if (!llvm::is_contained(images, newLabel))
      images.push_back(newLabel);
  }
}

void Relabelling::apply(LabelId label, llvm::SmallVectorImpl<LabelId> &images) const {
  images.clear();
  auto exact = newLabelsOfPrefix.find(label);
  if (label != LabelTable::Tau && exact != newLabelsOfPrefix.end()) {
    images.append(exact->second.begin(), exact->second.end());
    return;
  }
  if (!newLabelsOfPrefix.empty())
    for (LabelId prefix : table->prefixes(label))
      if (auto entry = newLabelsOfPrefix.find(prefix); entry != newLabelsOfPrefix.end()) {
        for (LabelId image : entry->second)
          images.push_back(table->extended(image, table->after(prefix, label)));
        return;
      }
  images.push_back(label);
}

LabelMatcher::LabelMatcher(std::shared_ptr<LabelTable> labels, const std::vector<LabelId> &memberLabels)
    : table(std::move(labels)), members(memberLabels.begin(), memberLabels.end()) {}

bool LabelMatcher::matches(LabelId label) const {
  if (members.empty() || label == LabelTable::Tau)
    return false;
  return members.contains(label) ||
         llvm::any_of(table->prefixes(label), [&](LabelId prefix) { return members.contains(prefix); });
}

} // namespace tenon
