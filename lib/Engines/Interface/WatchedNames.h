//===- WatchedNames.h - What a property's names mean in an instance -------===//
//
// A system may rename the actions and variables of a definition, differently at each of its levels. A property then
// means something else for the instance than for the definition in isolation. These tests look only at names, and treat
// two labels as equal if one is a prefix of the other, so they also report harmless differences.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H
#define TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H

#include "Occurrences.h"

#include "tenon/Engines/Interface/InterfaceGoals.h"

namespace tenon {

/// Returns the actions, steps, channels and operations of a leaf, as its definition names them. The result is empty for
/// a process that cannot be lowered.
std::vector<LabelId> labelsOf(const SystemLeaf &leaf, Lowering &lowering);

/// Returns the alphabet that the property has when it monitors `subject`. The result is empty if the question has no
/// property.
Lowered<std::vector<LabelId>> actionsOfProperty(const InterfaceQuestion &question, const SystemModel &subject,
                                                Lowering &lowering);

/// Returns the leaf of an instance that corresponds to the leaf `general` of the isolated definition. May return null,
/// as for a buffer.
const SystemLeaf *correspondingLeafInInstance(const SystemLeaf &general, const SystemModel &alone,
                                              const InstanceContext &place);

class WatchedNames {
public:
  /// `alone` is the question's component in isolation. It must have the variables that the property names.
  WatchedNames(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question);

  llvm::ArrayRef<LabelId> actions() const { return propertyActions; }
  /// Returns true if the isolated definition has this action.
  bool definitionHasAction(LabelId action) const;

  /// Returns the names that the instance's actions have at some level of its system, but not in the isolated
  /// definition.
  std::vector<LabelId> namesAddedIn(const InstanceContext &place) const;
  /// Returns the property's actions that, through the system's relabeling, may match an action of this instance which
  /// they do not match in the isolated definition.
  std::vector<LabelId> actionsNewlyMatchedIn(const InstanceContext &place) const;
  /// Returns the labels that the property observes in the isolated definition, but that the system hides or renames for
  /// this instance.
  std::vector<LabelId> namesHiddenOrRenamedIn(const InstanceContext &place) const;
  /// Returns the leaves of the isolated definition whose variables the property may read, and that are renamed in the
  /// instance.
  std::vector<const SystemLeaf *> leavesRenamedIn(const InstanceContext &place) const;

private:
  bool isRenamedToInstance(LabelId action, const InstanceContext &place) const;

  const SystemModel &isolatedSystem;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const Model &model = lowering.theModel();
  LabelTable &labels = *model.labels;
  std::vector<LabelId> propertyActions;
};

/// Returns an explanation if a system renames one of the component's actions to a label of the property that the
/// isolated component lacks. An interface would wrongly treat that label as an action of the environment. Otherwise
/// returns "".
std::string whyPropertyNeedsSystem(const SystemModel &alone, Lowering &lowering, const InterfaceQuestion &question);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_WATCHEDNAMES_H
