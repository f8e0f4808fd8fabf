//===- DefinitionAlone.h - How a definition differs from its threads ------===//

#ifndef TENON_LIB_ENGINES_INTERFACE_DEFINITIONALONE_H
#define TENON_LIB_ENGINES_INTERFACE_DEFINITIONALONE_H

#include "Occurrences.h"
#include "SystemRuns.h"

#include "tenon/Engines/Interface/ThreadInterfaces.h"

namespace tenon {

/// Whether the system has all that the property of the question names.
bool hasPropertyNames(const SystemModel &system, const InterfaceQuestion &question, Lowering &lowering);

/// Compares some threads with their definition by itself. Only canBeAsked() may search states.
class DefinitionAlone {
public:
  DefinitionAlone(const SpawnedThreads &threads, Lowering &lowering, const InterfaceQuestion &question)
      : threads(threads), lowering(lowering), question(question) {}

  /// Whether the property means for the definition what it means for the threads. All other members need this.
  bool canBeAsked(ConstraintReading reading) const;
  const SystemModel &system() const { return *alone; }

  /// Whether a thread has a constant other than the default, so that the definition lacks some of its runs.
  bool hasOtherConstants() const;
  /// Whether the system passes any argument but the defaults, so that the definition may have runs that no thread has.
  bool hasOtherArguments() const;
  /// Whether the system tells more about the data than the types do.
  bool gainsFromSystem() const;
  /// `thread` is the number of a leaf.
  NamesAlone namesOf(uint32_t thread) const;

private:
  std::vector<Neighborhood> copies() const;
  bool hasNamesOfThreads() const;
  bool hasRestrictionsOfThreads() const;

  const SpawnedThreads &threads;
  Lowering &lowering;
  const InterfaceQuestion &question;
  const Model &model = lowering.theModel();
  const SystemModel &whole = *threads.system;
  const SystemModel *alone = model.findSystem(threads.first().definition);
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_DEFINITIONALONE_H
