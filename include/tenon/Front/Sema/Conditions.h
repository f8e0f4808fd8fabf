//===- tenon/Front/Sema/Conditions.h - Invariants and targets -------------===//
//
// Invariants, and the *targets* that a goal wants to reach, are translated to ordinary properties. An invariant becomes
// an observer that goes to ERROR where its condition is false. A target becomes an observer that goes to ERROR where
// its condition holds, or else a property process that forbids its actions. Model::findObserver() and
// Model::findDefinition() find them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_CONDITIONS_H
#define TENON_FRONT_SEMA_CONDITIONS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The prefix of the names of the properties generated for targets. No user definition can have such a name.
constexpr llvm::StringLiteral ReachTargetPrefix = "reaches ";

inline bool isTarget(llvm::StringRef property) {
  return property.starts_with(ReachTargetPrefix);
}

inline bool isInvariant(llvm::StringRef property, const Model &model) {
  const ObserverModel *observer = model.findObserver(property);
  return observer && observer->isInvariant;
}

/// Implements bindObserver() for an invariant or a `reaches` target. The observer has one state, with a guarded
/// transition to ERROR for each condition.
std::shared_ptr<const BoundObserver> bindConditions(const ObserverModel &observer, const SystemModel &system,
                                                    DiagnosticEngine &diagnostics);

/// Returns the invariants whose variables the system has, in source order. Reports no diagnostics.
std::vector<const ObserverModel *> invariantsOf(llvm::StringRef system, const Model &model,
                                                const llvm::SourceMgr &sources);

/// Returns true if one of the systems has the invariant's variables. Otherwise reports what is missing in the system
/// that matches best.
bool checkInvariantFitsAnySystem(const ObserverModel &invariant, llvm::ArrayRef<llvm::StringRef> systems,
                                 const Model &model, DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_CONDITIONS_H
