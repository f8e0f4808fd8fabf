//===- tenon/Front/Sema/Requirements.h - What is there to be checked -----===//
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

/// The names of the definitions that this one is built from, or asks about.
std::vector<llvm::StringRef> definitionsNamedBy(const ast::Definition &definition);

/// What messages call a requirement, such as `progress test`. It is empty for all other definitions.
llvm::StringRef requirementKind(const ast::Definition &definition);

/// The standalone requirements among the definitions, apart from invariants and those of the library. A model with a
/// `controllerSpec` has none. The time is linear in the text.
std::vector<const ast::Definition *> standaloneRequirements(llvm::ArrayRef<const ast::Definition *> definitions,
                                                            const Model &model);

/// Whether a system has the variables that an observer or an assertion reads. It is true for other requirements, and
/// reports nothing.
bool hasVariablesFor(llvm::StringRef requirement, llvm::StringRef system, const Model &model,
                     const llvm::SourceMgr &sources);

} // namespace tenon

#endif // TENON_FRONT_SEMA_REQUIREMENTS_H
