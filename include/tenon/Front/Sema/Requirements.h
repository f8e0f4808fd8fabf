//===- tenon/Front/Sema/Requirements.h - Finding the requirements to check -===//
//
// A requirement is a property, an observer, an assertion, a progress test or an invariant. It is standalone unless the
// model uses it as a building block: in a composition, a formula, a contract, an interface or a comparison. `check S;`
// includes the standalone requirements that fit S. Invariants have their own functions for that, in Conditions.h.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SEMA_REQUIREMENTS_H
#define TENON_FRONT_SEMA_REQUIREMENTS_H

#include "tenon/Front/Sema/Model.h"

namespace tenon {

/// Returns the names of the processes, composites and formulas that a definition uses. For a goal, these include its
/// system and its property.
std::vector<llvm::StringRef> definitionsNamedBy(const ast::Definition &definition);

/// Returns the user-visible kind of a requirement, such as `progress test`. Empty for other definitions.
llvm::StringRef requirementKind(const ast::Definition &definition);

/// Returns the standalone requirements among the definitions, except invariants and those of the library. A model with
/// a `controllerSpec` has none. The time is linear in the text.
std::vector<const ast::Definition *> standaloneRequirements(llvm::ArrayRef<const ast::Definition *> definitions,
                                                            const Model &model);

/// Returns true if a system has all variables that a requirement reads. Only observers and assertions are tested, so
/// the result is true for other kinds. Reports no diagnostics.
bool hasVariablesFor(llvm::StringRef requirement, llvm::StringRef system, const Model &model,
                     const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_FRONT_SEMA_REQUIREMENTS_H
