//===- tenon/Front/Sema/Conditions.h - Invariants and targets -------------===//
//
// An invariant, and what a goal wants to be reached, become properties that the engines know already. An invariant is
// an observer that goes to ERROR where the condition fails. A target is an observer that does so where its condition
// holds, or else a property process that forbids its actions. Model::findObserver() and Model::findDefinition() find
// them.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_CONDITIONS_H
#define TENON_FRONT_SEMA_CONDITIONS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// The names of the properties that stand for targets begin with this, so that no definition has them.
constexpr llvm::StringLiteral TargetPrefix = "reaches ";

inline bool isTarget(llvm::StringRef property) {
  return property.starts_with(TargetPrefix);
}

inline bool isInvariant(llvm::StringRef property, const Model &model) {
  const ObserverModel *observer = model.findObserver(property);
  return observer && observer->isInvariant;
}

/// What bindObserver() makes of an invariant or a target: one state, with a constraint into ERROR for each condition.
std::shared_ptr<const BoundObserver> bindConditions(const ObserverModel &observer, const SystemModel &system,
                                                    DiagnosticEngine &diagnostics);

/// The invariants whose variables the system has, in textual order. It reports nothing.
std::vector<const ObserverModel *> invariantsOf(llvm::StringRef system, const Model &model,
                                                const llvm::SourceMgr &sources);

/// Whether one of these systems has the variables of the invariant. If none has, it reports what the nearest lacks.
bool checkFitsAny(const ObserverModel &invariant, llvm::ArrayRef<llvm::StringRef> systems, const Model &model,
                  DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_FRONT_SEMA_CONDITIONS_H
