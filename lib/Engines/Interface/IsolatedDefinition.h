//===- IsolatedDefinition.h - How a definition differs from its threads ---===//

#ifndef TENON_LIB_ENGINES_INTERFACE_ISOLATEDDEFINITION_H
#define TENON_LIB_ENGINES_INTERFACE_ISOLATEDDEFINITION_H

#include "Occurrences.h"
#include "SystemRuns.h"

#include "tenon/Engines/Interface/ThreadInterfaces.h"

namespace tenon {

/// Returns true if the system has every name that the question's property refers to.
bool hasAllNamesUsedByProperty(const SystemModel &system, const InterfaceQuestion &question, Lowering &lowering);

/// Compares spawned threads with their definition in isolation. All tests are static, except that
/// isQuestionApplicable() may search the state space.
class IsolatedDefinition {
public:
  IsolatedDefinition(const SpawnedThreads &threads, Lowering &lowering, const InterfaceQuestion &question)
      : threads(threads), lowering(lowering), question(question) {}

  /// Returns true if the property means the same for the definition as for the threads. The other member functions may
  /// only be called if this is true.
  bool isQuestionApplicable(ConstraintReading reading) const;
  const SystemModel &system() const { return *isolatedSystem; }

  /// Returns true if a thread is spawned with a non-default constant, so that the isolated definition lacks some of its
  /// runs.
  bool threadsHaveOtherConstants() const;
  /// Returns true if the system passes a non-default argument, so that the definition may have runs that no thread has.
  bool threadsHaveOtherArguments() const;
  /// Returns true if the threads see fewer values in their system than the types allow: they get arguments, have
  /// unbounded integers, or share a container or record.
  bool isConstrainedBySystem() const;
  /// Maps the label that each action of a thread has in the system to its label in the isolated definition. `thread` is
  /// an index into the system's leaves.
  IsolatedLabelBySystemLabel isolatedLabelsOfThread(uint32_t thread) const;

private:
  std::vector<InstanceContext> instances() const;
  bool propertyNamesAgreeWithSystem() const;
  bool restrictionsAgreeWithSystem() const;

  const SpawnedThreads &threads;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const Model &model = lowering.theModel();
  const SystemModel &enclosingSystem = *threads.system;
  const SystemModel *isolatedSystem = model.findSystem(threads.firstThread().definition);
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_ISOLATEDDEFINITION_H
