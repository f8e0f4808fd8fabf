//===- Alphabet.cpp - The labels a process may engage in ------------------===//

#include "tenon/Core/Lts/Alphabet.h"

#include "llvm/ADT/STLExtras.h"

#include <numeric>

namespace tenon {

Alphabet::Alphabet() : Alphabet(std::make_shared<LabelTable>(), {}) {}

Alphabet::Alphabet(std::shared_ptr<LabelTable> table, std::vector<LabelId> labels) {
  auto fresh = std::make_shared<Data>();
  llvm::erase(labels, LabelTable::Tau);
  table->sortUnique(labels);

  fresh->labels.reserve(labels.size() + 1);
  fresh->labels.push_back(LabelTable::Tau);
  fresh->labels.insert(fresh->labels.end(), labels.begin(), labels.end());
  fresh->actions.reserve(fresh->labels.size());
  for (auto [action, label] : llvm::enumerate(fresh->labels))
    fresh->actions[label] = static_cast<Action>(action);
  fresh->table = std::move(table);
  data = std::move(fresh);
}

std::optional<Action> Alphabet::find(LabelId label) const {
  auto entry = data->actions.find(label);
  if (entry == data->actions.end())
    return std::nullopt;
  return entry->second;
}

std::optional<Action> Alphabet::find(llvm::StringRef text) const {
  LabelId label;
  if (!data->table->lookup(text, label))
    return std::nullopt;
  return find(label);
}

llvm::ArrayRef<LabelId> Alphabet::startingWith(LabelPath front) const {
  auto order = [&](LabelId label) { return comparePaths(data->table->path(label).take_front(front.size()), front); };
  llvm::ArrayRef<LabelId> visible = llvm::ArrayRef(data->labels).drop_front();
  return {llvm::partition_point(visible, [&](LabelId label) { return order(label) < 0; }),
          llvm::partition_point(visible, [&](LabelId label) { return order(label) <= 0; })};
}

std::vector<Action> Alphabet::actions() const {
  std::vector<Action> all(size());
  std::iota(all.begin(), all.end(), Action(1));
  return all;
}

bool Alphabet::operator==(const Alphabet &other) const {
  if (data == other.data)
    return true;
  if (data->table == other.data->table)
    return data->labels == other.data->labels;
  if (size() != other.size())
    return false;
  for (Action a = 1; a <= size(); ++a)
    if (text(a) != other.text(a))
      return false;
  return true;
}

} // namespace tenon
