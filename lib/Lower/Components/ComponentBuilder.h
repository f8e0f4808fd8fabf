//===- ComponentBuilder.h - Translating a component to a program ----------===//

#ifndef TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H
#define TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H

#include "../Steps/AtomicSteps.h"

namespace tenon {

/// Translates a C-like or automaton component to a program, with a location for each point between two steps, even an
/// unreachable one. `problem` receives the error of an invalid step. `shouldContinue` is polled with the current
/// statement. If it returns false, translation stops and the program is incomplete.
Program translateComponentBody(const ComponentModel &component, const Model &model, TermContext &terms,
                               std::optional<Diagnostic> &problem,
                               llvm::function_ref<bool(llvm::SMRange)> shouldContinue,
                               const StepLoweringOptions &rules = {});

} // namespace tenon

#endif // TENON_LIB_LOWER_COMPONENTS_COMPONENTBUILDER_H
