//===- WatchedNames.h - What a property names in a copy of a definition ---===//
//
// A system may give the actions and variables of a definition other names, and other ones at each of its levels. A
// property then means something else for the copy than for the definition by itself. These tests read only names, and
// take two labels for the same if one begins with the other, so they also find harmless differences.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H
#define TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H

#include "Occurrences.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// The actions, steps, channels and operations of a leaf, as its definition calls them. A process has none if it cannot
/// be lowered.
std::vector<LabelId> labelsOf(const SystemLeaf &leaf, Lowering &lowering);

/// The alphabet of the property beside `subject`. It is empty if the question has no property.
Lowered<std::vector<LabelId>> actionsOfProperty(const InterfaceQuestion &question, const SystemModel &subject,
                                                Lowering &lowering);

/// The leaf of a copy that stands for this one of the definition by itself. It may be null, as for a buffer.
const SystemLeaf *counterpartOf(const SystemLeaf &general, const SystemModel &alone, const Neighborhood &place);

class WatchedNames {
public:
  /// `alone` is the component of the question by itself. It must have the variables that the property names.
  WatchedNames(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question);

  llvm::ArrayRef<LabelId> actions() const { return watched; }
  /// Whether the definition by itself has this action.
  bool isOwn(LabelId action) const;

  /// The names that the actions of the copy have at some level of its system, and not in the definition by itself.
  std::vector<LabelId> namesGivenTo(const Neighborhood &place) const;
  /// The actions of the property that can stand for something in the copy for which they do not stand by itself.
  std::vector<LabelId> gainedIn(const Neighborhood &place) const;
  /// The watched names in the definition by itself that the copy does not show, or shows under other names too.
  std::vector<LabelId> lostIn(const Neighborhood &place) const;
  /// The leaves of the definition by itself whose variables the property may read, and which have other names there.
  std::vector<const SystemLeaf *> renamedIn(const Neighborhood &place) const;

private:
  bool meetsCopyAsPart(LabelId action, const Neighborhood &place) const;

  const SystemModel &alone;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const Model &model = lowering.theModel();
  LabelTable &labels = *model.labels;
  std::vector<LabelId> watched;
};

/// It is empty unless a system has one of the component's actions under a name that the property uses and that the
/// component by itself lacks. An interface would leave that action to the environment.
std::string whyPropertyNeedsSystem(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H
