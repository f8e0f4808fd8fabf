//===- ParametricAlphabets.cpp - Labels that may collide for some N -------===//
//
// Two distinct labels can be equal for some N only if they agree up to a part where one has a member's index, and the
// other has a number or an index over another range.
//
//===----------------------------------------------------------------------===//

#include "ParametricLowering.h"

using namespace llvm;

namespace tenon {

using SourceRangeByLabel = std::map<LabelId, SMRange>;

static void checkMemberIndices(const SourceRangeByLabel &all, const ParametricConstant &open,
                               const LabelTable &labels) {
  StringMap<DataType> ranges; // The range of the member index after each label prefix.
  for (const auto &[label, range] : all) {
    LabelPath path = labels.path(label);
    for (size_t i = 0; i < path.size(); ++i)
      if (std::optional<MemberIndex> member = open.memberIndexIn(path[i])) {
        if (member != open.memberIndexIn(path))
          open.passContext.reportUnsupported(range, "an action has several indices that depend on " +
                                                        open.passContext.sizeConstantName);
        ranges.try_emplace(dottedText(path.take_front(i)), member->range);
      }
  }
  for (const auto &[label, range] : all) {
    LabelPath path = labels.path(label);
    for (size_t i = 0; i < path.size(); ++i) {
      auto known = ranges.find(dottedText(path.take_front(i)));
      std::optional<MemberIndex> member = open.memberIndexIn(path[i]);
      if (known == ranges.end())
        continue;
      if (member ? member->range != known->second
                 : path[i].isNumber() && path[i].number().value_or(INT64_MAX) >= known->second.low())
        open.passContext.reportUnsupported(range, "a label singles out some of the copies of '" +
                                                      lastWordOf(path.take_front(i)) + "'");
    }
  }
}

void checkParametricAlphabets(const ParametricConstant &open, ArrayRef<Program> parts, const Model &model) {
  if (open.passContext.hasPrivateActions)
    return checkMemberIndices(open.expandedLabels, open, *model.labels);
  LabelTable &labels = *model.labels;
  SourceRangeByLabel all = open.expandedLabels, ofProcesses = open.expandedLabels, carriers;
  for (size_t number = 0; number < parts.size(); ++number) {
    const SystemLeaf &leaf = open.system.leaves[number];
    auto addNames = [&](LabelId own, SourceRangeByLabel &names) {
      traceLabelRenaming(own, leaf, labels, [&](ArrayRef<LabelId> namesByLevel, size_t) {
        for (LabelId label : namesByLevel)
          names.try_emplace(labels.plain(label), leaf.range);
      });
    };
    for (LabelId event : parts[number].events) {
      addNames(event, all);
      if (leaf.kind != DefinitionKind::Component)
        addNames(event, ofProcesses);
      else if (leaf.component->isStep(event))
        addNames(event, carriers);
    }
    for (LabelId channel : parts[number].channels)
      addNames(channel, carriers);
  }
  all.insert(carriers.begin(), carriers.end());
  checkMemberIndices(all, open, labels);
  for (const auto &[label, range] : all)
    for (LabelId name : labels.prefixes(label))
      if (carriers.contains(name) && !carriers.contains(label) &&
          (ofProcesses.contains(label) || lastWordOf(labels.path(label)).ltrim('_') != "clear"))
        open.passContext.reportUnsupported(range, "a label names a value or a part of '" +
                                                      lastWordOf(labels.path(name)) + "'");
}

} // namespace tenon
