//===- ThreadsInSystem.h - Interfaces over the steps that a system takes --===//

#ifndef TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H
#define TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H

#include "SystemSurvey.h"

#include "tenon/Engines/Interface/ThreadInterfaces.h"

namespace tenon {

/// An answer that needs no search of a system should not wait for a large one.
constexpr Work WorkOfBriefSurvey = 100 * WorkPerMillisecond;

/// Lowers a system that has the definition, with the property as its monitor. The properties that it has beside the
/// definition neither fail nor take part in the steps of others. It fails with Limit::States and a sentence if the
/// question cannot be asked of that system.
Lowered<ProgramSystem> lowerBesideProperty(const SystemModel &whole, llvm::StringRef definition, Lowering &lowering,
                                           const InterfaceQuestion &question, ConstraintReading reading);

/// Searches that system for the threads. It also fails if the system lacks an action of the property.
Lowered<SystemSurvey> surveyForThreads(const SpawnedThreads &threads, Lowering &lowering,
                                       const InterfaceQuestion &question, ConstraintReading reading);

/// It is empty unless the system has the property as a part under other names or with arguments, so that a
/// monitor watches other steps.
std::string whyPropertyIsRenamed(const SystemModel &whole, Lowering &lowering, const InterfaceQuestion &question);

struct InterfacesInSystem {
  /// It fails with Limit::States if the threads cannot be taken from their system.
  Lowered<std::vector<ThreadInterface>> all = {};
  /// No answer for the definition may replace this one. Either a given interface is written for the threads, or they
  /// have a fault that the environment of a definition cannot prevent either.
  bool isFinal = false;
  bool isConfined = false; ///< A thread was not followed beyond the values of the system.
};

/// This is interfacesOfThreads() without regard to the definition by itself.
InterfacesInSystem interfacesInSystem(const SpawnedThreads &threads, const SystemSurvey &survey, Lowering &lowering,
                                      const InterfaceQuestion &question, const InterfaceOptions &options,
                                      const GivenInterfaces &given);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H
