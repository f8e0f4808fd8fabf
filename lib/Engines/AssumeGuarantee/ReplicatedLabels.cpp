//===- ReplicatedLabels.cpp - Labels of replicated components -------------===//

#include "ReplicatedLabels.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

namespace tenon {

ReplicatedLabels::ReplicatedLabels(llvm::ArrayRef<LabelPath> seen, llvm::ArrayRef<LabelPath> wanted, bool carefully)
    : careful(carefully) {
  for (LabelPath label : seen)
    note(label);
  for (LabelPath label : wanted)
    note(label);
  for (LabelPath label : wanted)
    shapes.insert(shapeOf(label));
}

void ReplicatedLabels::note(LabelPath label) {
  std::string names;
  for (const PathPart &part : label) {
    if (part.isNumber() && firstValue.try_emplace(names, part.text()).first->second != part.text())
      varying.insert(names);
    names += (part.isNumber() ? "*" : part.text()).str() + '.';
  }
}

std::string ReplicatedLabels::shapeOf(LabelPath label) const {
  std::string shape, names;
  for (const PathPart &part : label) {
    bool varies = part.isNumber() && (!careful || varying.contains(names));
    shape += (varies ? "*" : part.text()).str() + '.';
    names += (part.isNumber() ? "*" : part.text()).str() + '.';
  }
  return shape;
}

std::vector<Action> withReplicas(const Alphabet &interface, llvm::ArrayRef<Action> visible,
                                 llvm::ArrayRef<Action> wanted, bool carefully) {
  std::vector<LabelPath> seenLabels, wantedLabels;
  for (Action action : visible)
    seenLabels.push_back(interface.path(action));
  for (Action action : wanted)
    wantedLabels.push_back(interface.path(action));
  ReplicatedLabels replicas(seenLabels, wantedLabels, carefully);
  std::vector<Action> hidden, chosen;
  for (Action action = 1; action <= interface.size(); ++action) {
    if (llvm::is_contained(visible, action))
      continue;
    hidden.push_back(action);
    if (replicas.contains(interface.path(action)))
      chosen.push_back(action);
  }
  bool areMost = (visible.size() + chosen.size()) * 4 >= interface.size() * 3;
  return areMost ? hidden : chosen;
}

} // namespace tenon
