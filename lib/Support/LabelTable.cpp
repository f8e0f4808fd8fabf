//===- LabelTable.cpp - Interned labels -----------------------------------===//

#include "tenon/Support/LabelTable.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static void printTag(const LabelTag &tag, SmallString<64> &text) {
  text.append({tag.kind == LabelTag::Kind::Scope ? "#" : ".#", tag.purpose, std::to_string(tag.number)});
}

static SmallString<64> printLabel(const LabelParts &label) {
  SmallString<64> text;
  text.reserve(2 * label.path.size());
  const LabelTag *tag = label.tags.begin();
  for (size_t i = 0; i < label.path.size(); ++i) {
    if (i != 0)
      text += '.';
    for (char character : label.path[i].text()) // Most parts are too short for a call of memcpy to pay.
      text += character;
    for (; tag != label.tags.end() && tag->position == i + 1; ++tag)
      printTag(*tag, text);
  }
  assert(tag == label.tags.end() && "tags stand in the order of their positions");
  return text;
}

LabelTable::LabelTable() {
  intern("tau");
}

LabelId LabelTable::intern(const LabelParts &parts) {
  assert(!parts.path.empty());
  std::optional<LabelId> untagged = parts.tags.empty() ? std::nullopt : std::optional(intern(parts.path));
  auto [known, isNew] = ids.try_emplace(printLabel(parts), static_cast<LabelId>(entries.size()));
  if (!isNew)
    return known->second;
  Entry entry{known->getKey(), {}, untagged.value_or(known->second)};
  if (untagged) {
    SmallVector<LabelTag, 2> tags(parts.tags);
    for (LabelTag &tag : tags)
      tag.purpose = tag.purpose.copy(storage);
    entry.parts = {path(*untagged), ArrayRef(tags).copy(storage)};
  } else {
    // The parts share their characters with the text.
    PathPart *own = storage.Allocate<PathPart>(parts.path.size());
    entry.parts.path = {own, parts.path.size()};
    size_t offset = 0;
    for (const PathPart &part : parts.path) {
      std::construct_at(own++, entry.text.substr(offset, part.text().size()));
      offset += part.text().size() + 1;
    }
  }
  entries.push_back(entry);
  return known->second;
}

LabelId LabelTable::intern(StringRef text) {
  LabelId known = Tau;
  return lookup(text, known) ? known : intern(readPath(text));
}

std::optional<LabelId> LabelTable::find(const LabelParts &parts) const {
  LabelId id = Tau;
  return lookup(printLabel(parts), id) ? std::optional(id) : std::nullopt;
}

bool LabelTable::lookup(StringRef text, LabelId &id) const {
  auto entry = ids.find(text);
  if (entry == ids.end())
    return false;
  id = entry->second;
  return true;
}

//===----------------------------------------------------------------------===//
// Tags
//===----------------------------------------------------------------------===//

uint32_t LabelTable::scope(LabelId id) const {
  for (const LabelTag &tag : entries[id].parts.tags)
    if (tag.kind == LabelTag::Kind::Scope)
      return tag.number;
  return 0;
}

std::optional<LabelId> LabelTable::original(LabelId id, StringRef purpose) const {
  LabelParts own = parts(id);
  if (own.tags.empty())
    return std::nullopt;
  const LabelTag &last = own.tags.back();
  if (last.kind != LabelTag::Kind::Variant || last.purpose != purpose || last.position != own.path.size())
    return std::nullopt;
  return find(LabelParts{own.path, own.tags.drop_back()});
}

/// It does not walk the path, which has a part for each place of a list in a message.
LabelId LabelTable::tagged(LabelId id, LabelTag tag) {
  SmallString<64> longer(text(id));
  printTag(tag, longer);
  auto [known, isNew] = ids.try_emplace(longer, static_cast<LabelId>(entries.size()));
  if (!isNew)
    return known->second;
  SmallVector<LabelTag, 2> tags(parts(id).tags);
  tag.position = static_cast<uint32_t>(path(id).size());
  tag.purpose = tag.purpose.copy(storage);
  tags.push_back(tag);
  entries.push_back({known->getKey(), {path(id), ArrayRef(tags).copy(storage)}, plain(id)});
  return known->second;
}

LabelId LabelTable::scoped(LabelId id, uint32_t scope) {
  assert(scope != 0);
  return tagged(id, {.kind = LabelTag::Kind::Scope, .number = scope});
}

LabelId LabelTable::variant(LabelId id, size_t number, StringRef purpose) {
  return tagged(id, {.kind = LabelTag::Kind::Variant, .number = static_cast<uint32_t>(number), .purpose = purpose});
}

//===----------------------------------------------------------------------===//
// Longer and shorter paths
//===----------------------------------------------------------------------===//

/// The tags of a label with this path and nothing but a scope, which may be 0.
static SmallVector<LabelTag, 1> tagsOfScope(uint32_t scope, LabelPath path) {
  if (scope == 0)
    return {};
  return {LabelTag{LabelTag::Kind::Scope, scope, static_cast<uint32_t>(path.size())}};
}

LabelId LabelTable::withPath(LabelId id, LabelPath path) {
  return intern(LabelParts{path, tagsOfScope(scope(id), path)});
}

LabelId LabelTable::withValues(LabelId rule, LabelPath values) {
  return intern(LabelParts{joinedPath(path(rule), values), parts(rule).tags});
}

SmallVector<LabelId, 4> LabelTable::prefixes(LabelId id) const {
  SmallVector<LabelId, 4> known;
  for (LabelPath front = path(id).drop_back(); !front.empty(); front = front.drop_back())
    if (std::optional<LabelId> prefix = find(LabelParts{front, tagsOfScope(scope(id), front)}))
      known.push_back(*prefix);
  return known;
}

//===----------------------------------------------------------------------===//
// Order
//===----------------------------------------------------------------------===//

int compareLabels(const LabelParts &a, const LabelParts &b) {
  // The variants of a label share its path, which has a part for each place of a list in a message.
  bool sharePath = a.path.data() == b.path.data() && a.path.size() == b.path.size();
  if (int order = sharePath ? 0 : comparePaths(a.path, b.path); order != 0 || a.tags == b.tags)
    return order;
  auto key = [](const LabelTag &tag) { return std::tuple(tag.position, tag.kind, tag.purpose, tag.number); };
  auto isLess = [&](const LabelTag &x, const LabelTag &y) { return key(x) < key(y); };
  return std::lexicographical_compare(a.tags.begin(), a.tags.end(), b.tags.begin(), b.tags.end(), isLess) ? -1 : 1;
}

void LabelTable::sortUnique(std::vector<LabelId> &labels) const {
  // Labels are often made in their order, and numbers are quicker to compare.
  llvm::sort(labels);
  labels.erase(llvm::unique(labels), labels.end());
  auto isEarlier = [&](LabelId a, LabelId b) { return isBefore(a, b); };
  if (!is_sorted(labels, isEarlier))
    llvm::sort(labels, isEarlier);
}

} // namespace tenon
