//===- SystemModel.cpp - The names of leaves and of their labels ----------===//

#include "tenon/Front/Sema/Model.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::string instanceName(StringRef name, ArrayRef<Value> arguments, const LabelTable &labels) {
  SmallString<64> text(name);
  for (size_t i = 0; i < arguments.size(); ++i) {
    text.push_back(i == 0 ? '(' : ',');
    appendValue(arguments[i], labels, text);
  }
  if (!arguments.empty())
    text.push_back(')');
  return text.str().str();
}

/// Returns the name of a leaf with the prefixes of its first `levels` operations, outermost first. Unless `goesInside`
/// is set, it stops at the first nested composite.
static std::string prefixedLeafName(const SystemLeaf &leaf, const LabelTable &labels, size_t levels, bool goesInside) {
  std::string name;
  for (const LabelOperation &operation : make_pointee_range(reverse(ArrayRef(leaf.operations).take_front(levels)))) {
    auto texts = map_range(operation.labels, [&](LabelId label) { return labels.text(label); });
    if (operation.kind == LabelOperation::Kind::Prefix)
      name += join(texts, "") + ":";
    else if (operation.kind == LabelOperation::Kind::Share)
      name += "{" + join(texts, ",") + "}::";
    else if (operation.kind == LabelOperation::Kind::CompositeBoundary && !goesInside)
      return name + operation.compositeInstanceName;
    else if (operation.kind == LabelOperation::Kind::CompositeBoundary)
      (name += operation.compositeInstanceName) += '.';
  }
  return name + instanceName(leaf.definition, leaf.arguments, labels);
}

std::string SystemLeaf::ltsaName(const LabelTable &labels) const {
  return prefixedLeafName(*this, labels, operations.size(), /*goesInside=*/true);
}

std::string SystemLeaf::operandName(const LabelTable &labels, size_t levels) const {
  return prefixedLeafName(*this, labels, levels, /*goesInside=*/false);
}

/// Whether an operation leaves a label unchanged. A hidden label still gets prefixes, so that a trace shows its owner,
/// but no other operation applies to it.
static bool leavesLabelUnchanged(const LabelOperation &operation, bool isHidden) {
  return operation.kind == LabelOperation::Kind::CompositeBoundary ||
         (isHidden && operation.kind != LabelOperation::Kind::Prefix);
}

static bool isListedInHiding(const LabelOperation &hiding, LabelId label, const LabelTable &labels) {
  return hiding.listedLabelMatcher.matches(label) ||
         any_of(hiding.fullyListedChannels, [&](const ChannelModel &channel) {
           return label == channel.label ||
                  (labels.covers(channel.label, label) && channel.messageNamed(labels.after(channel.label, label)));
         });
}

static SmallVector<LabelId, 2> labelsAfterOperation(const LabelOperation &operation, LabelId label,
                                                    LabelTable &labels) {
  using Kind = LabelOperation::Kind;
  SmallVector<LabelId, 2> images;
  if (operation.kind == Kind::Relabel)
    operation.relabelling.apply(label, images);
  else if (operation.isExemptFromPrefix && operation.isExemptFromPrefix(label))
    return {label};
  else if (operation.hidingScope == 0)
    for (LabelId prefix : operation.labels)
      images.push_back(labels.prefixed(labels.path(prefix), label));
  else if (isListedInHiding(operation, label, labels) == (operation.kind == Kind::Expose))
    images.push_back(label);
  else
    images.push_back(labels.scoped(label, operation.hidingScope));
  return images;
}

void traceLabelRenaming(LabelId label, const SystemLeaf &leaf, LabelTable &labels,
                        function_ref<void(ArrayRef<LabelId>, size_t)> visit) {
  size_t count = leaf.operations.size();
  SmallVector<LabelId, 8> labelAtLevel(count + 1);
  SmallVector<std::tuple<size_t, LabelId, size_t>, 4> pending{{0, label, count}};
  while (!pending.empty()) {
    auto [level, name, hiddenAt] = pending.pop_back_val();
    labelAtLevel[level] = name;
    while (level < count && leavesLabelUnchanged(*leaf.operations[level], hiddenAt < level))
      labelAtLevel[++level] = name;
    if (level == count) {
      visit(labelAtLevel, hiddenAt);
      continue;
    }
    const LabelOperation &operation = *leaf.operations[level];
    SmallVector<LabelId, 2> images = labelsAfterOperation(operation, name, labels);
    for (LabelId image : reverse(images))
      pending.emplace_back(level + 1, image, operation.hidingScope != 0 && image != name ? level : hiddenAt);
  }
}

std::vector<LabelId> labelsInSystem(LabelId label, const SystemLeaf &leaf, LabelTable &labels) {
  SmallSetVector<LabelId, 4> images;
  traceLabelRenaming(label, leaf, labels,
                     [&](ArrayRef<LabelId> labelAtLevel, size_t) { images.insert(labelAtLevel.back()); });
  return {images.begin(), images.end()};
}

bool isBufferClearAction(LabelId action, const Model &model) {
  LabelPath owner = model.labels->path(action).drop_back();
  std::optional<LabelId> name = owner.empty() ? std::nullopt : model.labels->find(owner);
  std::optional<uint32_t> channel = name ? model.findChannel(*name) : std::nullopt;
  const ComponentModel *buffer = channel ? model.channels[*channel].buffer.get() : nullptr;
  return buffer && buffer->alphabet.front() == action;
}

bool clearsBufferAfterRenaming(LabelId action, LabelId label, const SystemLeaf &leaf, const Model &model,
                               size_t levels) {
  if (!leaf.component || !isBufferClearAction(action, model))
    return false;
  LabelTable &labels = *model.labels;
  LabelId input = labels.intern(labels.path(action).drop_back());
  LabelPath verb = labels.after(input, action);
  bool isFound = false;
  traceLabelRenaming(action, leaf, labels, [&](ArrayRef<LabelId> labelAtLevel, size_t hiddenAt) {
    if (labelAtLevel[std::min(levels, labelAtLevel.size() - 1)] != label)
      return;
    traceLabelRenaming(input, leaf, labels, [&](ArrayRef<LabelId> inputLabelAtLevel, size_t inputHiddenAt) {
      // Once the `clear` action or its channel is hidden, later renaming cannot separate the two. So compare them at
      // the first hiding.
      size_t level = std::min({levels, hiddenAt, inputHiddenAt});
      isFound |= labels.path(labelAtLevel[level]).equals(joinedPath(labels.path(inputLabelAtLevel[level]), verb));
    });
  });
  return isFound;
}

std::vector<ExtendedLabel> extendedLabelsOf(LabelId action, const SystemLeaf &leaf, LabelTable &labels) {
  std::vector<ExtendedLabel> found;
  traceLabelRenaming(action, leaf, labels, [&](ArrayRef<LabelId> labelAtLevel, size_t) {
    for (auto [operation, name] : zip(leaf.operations, labelAtLevel)) {
      if (is_contained(map_range(operation->fullyListedChannels, std::mem_fn(&ChannelModel::label)), name))
        continue;
      std::vector<LabelId> listed = operation->hidingScope != 0 ? operation->labels : std::vector<LabelId>();
      append_range(listed, make_first_range(operation->oldToNew));
      for (LabelId label : listed)
        if (label != name && labels.covers(name, label))
          found.push_back({operation, label, labels.after(name, label)});
    }
  });
  return found;
}

} // namespace tenon
