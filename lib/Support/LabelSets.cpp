//===- LabelSets.cpp - Sets of labels in short form -----------------------===//

#include "tenon/Support/LabelSets.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

#include <vector>

using namespace llvm;

namespace tenon {

namespace {

/// First parts with the same rests.
struct Group {
  std::vector<PathPart> heads;
  std::string rest;
};

bool follows(const PathPart &part, const PathPart &next) {
  return part.number() && next.number() == *part.number() + 1;
}

std::string braced(ArrayRef<std::string> items) {
  return items.size() == 1 ? items.front() : "{" + join(items, ", ") + "}";
}

std::string headsOf(ArrayRef<PathPart> heads) {
  std::vector<std::string> items;
  for (size_t i = 0, last; i < heads.size(); i = last + 1) {
    for (last = i; last + 1 < heads.size() && follows(heads[last], heads[last + 1]);)
      ++last;
    if (!heads[i].isNumber())
      items.push_back(heads[i].text().str());
    else
      items.push_back(("[" + heads[i].text() + (last > i ? ".." + heads[last].text() : Twine()) + "]").str());
  }
  return braced(items);
}

void addHead(std::vector<Group> &groups, const PathPart &head, const std::string &rest) {
  auto same = find_if(groups, [&](const Group &group) { return group.rest == rest; });
  if (same == groups.end())
    groups.push_back({{head}, rest});
  else
    same->heads.push_back(head);
}

std::string compact(ArrayRef<LabelPath> labels) {
  std::vector<Group> groups;
  for (size_t i = 0, next; i < labels.size(); i = next) {
    const PathPart &head = labels[i].front();
    std::vector<LabelPath> tails;
    for (next = i; next < labels.size() && labels[next].front() == head; ++next)
      if (labels[next].size() == 1)
        addHead(groups, head, "");
      else
        tails.push_back(labels[next].drop_front());
    if (!tails.empty())
      addHead(groups, head, compact(tails));
  }
  std::vector<std::string> items;
  for (const Group &group : groups) {
    bool needsDot = !group.rest.empty() && group.rest.front() != '[';
    items.push_back(headsOf(group.heads) + (needsDot ? "." : "") + group.rest);
  }
  return braced(items);
}

} // namespace

std::string formatLabelSet(ArrayRef<LabelPath> labels) {
  return labels.empty() ? "{}" : compact(labels);
}

std::string formatLabelSet(ArrayRef<std::string> labels) {
  std::vector<PathBuffer> paths;
  append_range(paths, map_range(labels, readPath));
  return formatLabelSet(std::vector<LabelPath>(paths.begin(), paths.end()));
}

std::string describeActions(llvm::ArrayRef<LabelId> actions, const LabelTable &labels) {
  constexpr size_t Line = 100;
  std::vector<LabelPath> names;
  for (LabelId label : actions)
    names.push_back(labels.path(label));
  llvm::sort(names, [](LabelPath a, LabelPath b) { return comparePaths(a, b) < 0; });
  names.erase(llvm::unique(names), names.end());
  for (size_t shown = names.size();; shown /= 2)
    if (std::string text = formatLabelSet(llvm::ArrayRef(names).take_front(shown)); text.size() <= Line || shown == 1)
      return shown == names.size() ? text : text + " and " + std::to_string(names.size() - shown) + " more";
}

} // namespace tenon
