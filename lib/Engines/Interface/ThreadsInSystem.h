//===- ThreadsInSystem.h - Interfaces over the steps that a system takes --===//

#ifndef TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H
#define TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H

#include "SystemSurvey.h"

#include "tenon/Engines/Interface/ThreadInterfaces.h"

namespace tenon {

/// Lowers a system that contains the definition, with the property as its monitor. Any other property outside the
/// definition is disabled, so that it neither fails nor synchronizes. Fails with Limit::States and a user-visible
/// message if the question does not apply to that system.
Lowered<ProgramSystem> lowerWithPropertyMonitor(const SystemModel &whole, llvm::StringRef definition,
                                                Lowering &lowering, const InterfaceQuestion &question,
                                                ConstraintReading reading);

/// Lowers the threads' system by lowerWithPropertyMonitor(), and explores it by surveySystem(). Also fails if the
/// system lacks an action of the property.
Lowered<SystemSurvey> surveyForThreads(const SpawnedThreads &threads, Lowering &lowering,
                                       const InterfaceQuestion &question, ConstraintReading reading);

/// Returns an explanation if the system contains the property with renamed actions or with arguments, so that a monitor
/// would observe other steps. Otherwise returns an empty string.
std::string whyPropertyIsRenamed(const SystemModel &whole, Lowering &lowering, const InterfaceQuestion &question);

struct InterfacesInSystem {
  /// The interfaces, or a failure with Limit::States if the threads cannot be extracted from their system.
  Lowered<std::vector<ThreadInterface>> interfaces = notLowered();
  /// True if the caller must not fall back on analyzing the isolated definition. That is the case if the user's
  /// interface is written for the threads, or if they have a fault that the definition's environment cannot prevent
  /// either.
  bool forbidsFallback = false;
  bool usesSurveyedRanges = false; ///< True if a thread was explored only within the values that it has in the system.
};

/// Like interfacesOfThreads(), but never falls back on the definition in isolation.
InterfacesInSystem interfacesInSystem(const SpawnedThreads &threads, const SystemSurvey &survey, Lowering &lowering,
                                      const InterfaceQuestion &question, const InterfaceOptions &options,
                                      const InterfaceLoader &given);

} // namespace tenon

#endif // TENON_LIB_ENGINES_INTERFACE_THREADSINSYSTEM_H
